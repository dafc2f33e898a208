//! Components let go of what an object assigns to somebody else.

use crate::harness::{apply_ok, assert_output, booted, booted_with, kubectl, kubectl_ok, wait};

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
fn the_container_of_a_scheduler_whose_lease_was_taken_exits_and_is_restarted() {
    let mut cluster = booted_with(1, 1, 60, |spec| spec.control_plane_nodes = true);
    let taken = r#"{"spec":{"holderIdentity":"another","leaseDurationSeconds":60}}"#;
    kubectl_ok(&mut cluster, &format!("patch lease kube-scheduler -n kube-system -p '{taken}'"));
    wait(&mut cluster, 30);

    let scheduler = "-n kube-system -l component=kube-scheduler";
    let status = "-o 'jsonpath=restarts={..restartCount} exit={..lastState..exitCode}'";
    assert_output(&mut cluster, &format!("get pod {scheduler} {status}"), &["restarts=1 exit=1"]);
    assert_output(&mut cluster, &format!("logs --previous {scheduler}"), &["Leaderelection lost"]);

    kubectl_ok(&mut cluster, "run web --image=nginx");
    wait(&mut cluster, 70);
    assert_output(&mut cluster, "get pod web", &["Running"]);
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

#[test]
fn kube_proxy_leaves_out_a_slice_that_is_labelled_headless() {
    let mut cluster = booted(1, 1, 30);
    kubectl_ok(&mut cluster, "run web --image=nginx");
    kubectl_ok(&mut cluster, "create service clusterip front --tcp=80");
    wait(&mut cluster, 20);
    let address = kubectl(&mut cluster, "get pod web -o jsonpath={.status.podIP}");
    let slice = format!(
        "{{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,
          metadata: {{name: own, labels: {{kubernetes.io/service-name: front}}}},
          ports: [{{name: '80', port: 80}}], endpoints: [{{addresses: [{}]}}]}}",
        address.trim()
    );
    let request = "exec web -- curl -sS -m 2 front.default";

    apply_ok(&mut cluster, &slice);
    wait(&mut cluster, 5);
    assert_output(&mut cluster, request, &["Welcome to nginx"]);

    kubectl_ok(&mut cluster, "label endpointslice own service.kubernetes.io/headless=");
    wait(&mut cluster, 5);
    assert_output(&mut cluster, request, &["curl: (7)"]);
}
