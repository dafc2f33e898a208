//! What the kubelet keeps in its Node and Lease, and its credentials for images.

use insta::assert_snapshot;
use podlab_cluster::{Fault, Input};

use crate::workstation::{empty_sandbox, run, sh};

#[test]
fn a_patched_status_is_corrected_within_seconds_but_keeps_unknown_resources() {
    assert_snapshot!(run(r#"
kubectl patch node node-1 --subresource=status -p '{"status": {"capacity": {"cpu": "100"}}}' >/dev/null
kubectl patch node node-2 --subresource=status -p '{"status": {"capacity": {"dongle": "2"}}}' >/dev/null
sleep 12
kubectl get node node-1 -o jsonpath='{.status.capacity.cpu}{"\n"}'
kubectl get node node-2 -o jsonpath='{.status.allocatable.dongle} {.status.features}{"\n"}'
"#), @r#"
    4
    2 {"supplementalGroupsPolicy":true}
    "#);
}

#[test]
fn a_status_report_that_failed_is_repeated_within_seconds() {
    let pressure = r#"kubectl get node node-1 -o jsonpath='{.status.conditions[?(@.type=="DiskPressure")].status}'"#;
    let mut cluster = empty_sandbox();
    cluster.submit(Input::Fault(Fault::Partition { nodes: vec!["node-1".into()] }));
    cluster.submit(Input::Fault(Fault::FillDisk { node: "node-1".into() }));
    assert_eq!(sh(&mut cluster, &format!("sleep 15; {pressure}")).trim(), "False");

    cluster.submit(Input::Fault(Fault::Heal));
    assert_eq!(sh(&mut cluster, &format!("sleep 25; {pressure}")).trim(), "True");
}

#[test]
fn a_new_kubelet_restores_its_annotation_and_reports_swap() {
    assert_snapshot!(run(r#"
kubectl annotate node node-1 volumes.kubernetes.io/controller-managed-attach-detach- >/dev/null
ssh node-1 bash >/dev/null <<'END'
printf SWAPSPACE2 > /swap.img; swapon /swap.img
echo 'failSwapOn: false' >> /var/lib/kubelet/config.yaml
systemctl restart kubelet
END
sleep 15; kubectl get node node-1 -o yaml | grep -o -e 'attach-detach.*' -e 'swap:'
"#), @r#"
    attach-detach: "true"
    swap:
    "#);
}

#[test]
fn a_lease_that_was_edited_is_renewed_in_time_and_keeps_its_holder() {
    assert_snapshot!(run(r#"
lease() { kubectl -n kube-node-lease get lease node-1 -o jsonpath="{.spec.$1}"; }
kubectl -n kube-node-lease patch lease node-1 -p '{"spec": {"holderIdentity": "other"}}' >/dev/null
before=$(lease renewTime)
sleep 11; [ "$(lease renewTime)" != "$before" ] && echo "renewed by $(lease holderIdentity)"
"#), @r#"
    renewed by other
    "#);
}

#[test]
fn a_pull_secret_of_the_wrong_shape_fails_every_pull_whatever_its_case() {
    assert_snapshot!(run(r#"
kubectl create secret generic s --type=kubernetes.io/dockerconfigjson \
  --from-literal=.dockerconfigjson='{"Auths": {"r.example": "abc"}}' >/dev/null
kubectl run p --image=httpd --overrides='{"spec": {"imagePullSecrets": [{"name": "s"}]}}' >/dev/null
sleep 20; kubectl get pod p -o jsonpath='{..waiting.message}{"\n"}'
"#), @r#"
    json: cannot unmarshal string into Go value of type credentialprovider.dockerConfigEntryWithAuth
    "#);
}

#[test]
fn the_kubelet_reports_a_cordon_and_restores_the_label_of_its_system() {
    assert_snapshot!(run(r#"
for verb in cordon uncordon; do kubectl $verb node-1 >/dev/null; sleep 15; done
kubectl get events -o jsonpath='{range .items[*]}{.message}{"\n"}{end}' | grep Schedulable
kubectl label node node-1 kubernetes.io/os- >/dev/null; sleep 15
kubectl get node node-1 -o jsonpath='{.metadata.labels.kubernetes\.io/os}{"\n"}'
"#), @r#"
    Node node-1 status is now: NodeNotSchedulable
    Node node-1 status is now: NodeSchedulable
    linux
    "#);
}
