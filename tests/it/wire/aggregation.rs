//! API servers behind an APIService.

use super::ServedCluster;
use crate::harness::{Judge, real, slow};

const API_SERVICE: &str = "apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1alpha1.wardle.example.com}
spec:
  group: wardle.example.com
  version: v1alpha1
  groupPriorityMinimum: 2000
  versionPriority: 200
  insecureSkipTLSVerify: true
  service: {namespace: default, name: wardle}";
const FLUNDER: &str =
    "apiVersion: wardle.example.com/v1alpha1\nkind: Flunder\nmetadata: {name: first}";

#[slow(kubectl)]
#[test]
fn their_resources_are_discovered_and_served_to_those_who_may() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    let assert_says = |line: &str, stdin: &str, wanted: &str| {
        let ran = served.run_with_stdin(line, stdin);
        assert!(ran.out.contains(wanted), "{line}: {ran:?}");
    };
    assert_says("create --validate=false -f -", API_SERVICE, "created");
    assert_says("get --raw /apis/wardle.example.com/v1alpha1", "", "(ServiceUnavailable)");
    served.run_ok("run wardle --image=registry.k8s.io/e2e-test-images/sample-apiserver:1.29.2 --port=443 --expose");
    served.skip(15);
    assert_says("api-resources", "", "Flunder");
    assert_says(
        "create --validate=false -f -",
        FLUNDER,
        "flunder.wardle.example.com/first created",
    );
    assert_says("label flunder first size=big", "", "labeled");
    assert_says("get flunders -A -l size=big", "", "default     first");
    assert_says("get flunders --as=ann", "", r#"User "ann" cannot list resource "flunders""#);
    assert_says("delete flunder first", "", "deleted");
    assert_says("get flunder first", "", r#"flunders.wardle.example.com "first" not found"#);
}
