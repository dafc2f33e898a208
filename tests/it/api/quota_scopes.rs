//! Objects that move from the scope of one quota into that of another.

use super::{agnhost, cluster_with};
use crate::harness::{assert_output, kubectl_ok, wait};

#[test]
fn a_pod_that_gets_a_deadline_is_charged_to_the_quota_of_terminating_pods() {
    let pods = agnhost("first", "args: [pause]", "") + &agnhost("second", "args: [pause]", "");
    let cluster = &mut cluster_with(&pods);
    kubectl_ok(cluster, "create quota batch --hard=pods=1 --scopes=Terminating");
    wait(cluster, 2);

    let deadline = r#"-p '{"spec":{"activeDeadlineSeconds":3600}}'"#;
    kubectl_ok(cluster, &format!("patch pod first {deadline}"));
    assert_output(cluster, &format!("patch pod second {deadline}"), &["exceeded quota: batch"]);
}
