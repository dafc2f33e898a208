//! Components let go of what an object assigns to somebody else.

use crate::harness::{assert_output, booted, kubectl_ok, wait};

#[test]
fn a_scheduler_that_has_lost_its_lease_schedules_nothing() {
    let mut cluster = booted(1, 1, 60);
    let taken = r#"{"spec":{"holderIdentity":"another","leaseDurationSeconds":3600}}"#;
    kubectl_ok(&mut cluster, &format!("patch lease kube-scheduler -n kube-system -p '{taken}'"));
    wait(&mut cluster, 40);

    kubectl_ok(&mut cluster, "run web --image=nginx");
    wait(&mut cluster, 10);
    assert_output(&mut cluster, "get pod web", &["Pending"]);
}

#[test]
fn kube_proxy_leaves_a_service_to_the_proxy_that_it_names() {
    let mut cluster = booted(1, 1, 30);
    kubectl_ok(&mut cluster, "run web --image=nginx --port=80 --expose");
    let label = "label service web service.kubernetes.io/service-proxy-name";
    let request = "exec web -- curl -sS -m 2 web.default";

    kubectl_ok(&mut cluster, &format!("{label}=another"));
    wait(&mut cluster, 20);
    assert_output(&mut cluster, request, &["curl: (28)"]);

    kubectl_ok(&mut cluster, &format!("{label}-"));
    wait(&mut cluster, 5);
    assert_output(&mut cluster, request, &["Welcome to nginx"]);
}
