//! Programs in Pods as clients of the API.

use podlab_cluster::Cluster;

use super::{agnhost, apply, cluster_with};
use crate::harness::{booted_with, kubectl, kubectl_ok, kubectl_with_stdin, wait};

const CLIENT: &str = "apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: main, image: 'nginx:1.27'}]}";
const FOLDER: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
const TOKEN: &str = r#"-H "Authorization: Bearer $(cat token)""#;
const CONFIG_MAPS: &str = "/api/v1/namespaces/default/configmaps";

#[track_caller]
fn assert_curl(cluster: &mut Cluster, options: &str, path: &str, wanted: &str) {
    let script = format!(
        "cd {FOLDER}; curl -sS -H \"User-Agent: curl/8\" --cacert ca.crt {options} https://kubernetes.default.svc{path}"
    );
    let output = kubectl(cluster, &format!("exec client -- sh -c '{script}'"));
    assert!(output.contains(wanted), "{output}");
}

#[test]
fn a_pod_may_do_what_its_account_may() {
    let cluster = &mut cluster_with(CLIENT);
    assert_curl(cluster, "", "/version", "gitVersion");
    assert_curl(cluster, "", "/api", r#"User \"system:anonymous\" cannot get path"#);
    assert_curl(cluster, TOKEN, "/api", r#""kind": "APIVersions""#);
    assert_curl(
        cluster,
        TOKEN,
        "/.well-known/openid-configuration",
        "https://kubernetes.default.svc.cluster.local",
    );
    assert_curl(
        cluster,
        TOKEN,
        CONFIG_MAPS,
        r#"system:serviceaccount:default:default\" cannot list"#,
    );
    kubectl_ok(
        cluster,
        "create rolebinding edit --clusterrole=edit --serviceaccount=default:default",
    );
    let post = TOKEN.to_owned()
        + r#" -H "Content-Type: application/yaml" -d "metadata: {name: made}" -w %{http_code}"#;
    assert_curl(cluster, &post, CONFIG_MAPS, "}201");
    assert_curl(cluster, TOKEN, CONFIG_MAPS, r#""name": "made""#);
    assert_curl(cluster, TOKEN, "/api/v1/watch/pods", "is not modelled");
    kubectl_ok(cluster, "delete serviceaccount default");
    wait(cluster, 5);
    assert_curl(cluster, TOKEN, CONFIG_MAPS, "Unauthorized");
}

#[test]
fn the_token_of_a_pod_names_it_and_ends_with_it() {
    let cluster = &mut cluster_with(CLIENT);
    let token = kubectl(cluster, &format!("exec client -- cat {FOLDER}/token"));
    let review =
        format!("apiVersion: authentication.k8s.io/v1\nkind: TokenReview\nspec:\n  token: {token}");
    let output = kubectl_with_stdin(cluster, "create -f - -o jsonpath={.status}", Some(&review));
    for wanted in
        [r#""authenticated":true"#, r#"pod-name":["client"]"#, r#"node-name":["node-1"]"#, "JTI="]
    {
        assert!(output.contains(wanted), "{output}");
    }
    kubectl_ok(cluster, "delete pod client");
    let output = kubectl_with_stdin(cluster, "create -f - -o jsonpath={.status}", Some(&review));
    assert!(output.contains("has been invalidated"), "{output}");
}

#[test]
fn the_root_certificate_comes_back() {
    let cluster = &mut cluster_with(CLIENT);
    for line in
        ["delete cm kube-root-ca.crt", r#"patch cm kube-root-ca.crt -p '{"data":{"ca.crt":""}}'"#]
    {
        kubectl_ok(cluster, line);
        wait(cluster, 2);
        assert!(kubectl(cluster, "get cm kube-root-ca.crt -o yaml").contains("BEGIN CERTIFICATE"));
    }
}

#[test]
fn a_token_is_verified_with_the_published_key() {
    let key = podlab_wire::token_key::generate().unwrap();
    let cluster = &mut booted_with(1, 1, 25, |spec| spec.signing_key = Some(key));
    apply(cluster, &agnhost("client", "args: [inclusterclient, --poll-interval=2]", ""));
    let log = kubectl(cluster, "logs client");
    assert!(log.contains("calling /healthz\nauthz_header=") && !log.contains("failed"), "{log}");
    let [vault, other] = ["vault", "other"]
        .map(|it| kubectl(cluster, &format!("create token default --audience={it}")));
    let forged =
        format!("{}.{}", vault.rsplit_once('.').unwrap().0, other.rsplit_once('.').unwrap().1);
    for (token, wanted) in [
        (vault, "OK: Validated signature"),
        (other, "expected audience"),
        (forged, "failed to verify"),
    ] {
        let verify =
            "/agnhost test-service-account-issuer-discovery --token-path=/token --audience=vault";
        let output = kubectl(
            cluster,
            &format!("exec client -- sh -c 'echo {} > /token; {verify}'", token.trim()),
        );
        assert!(output.contains(wanted), "{output}");
    }
}
