//! `cordon`, `drain` and `taint`.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn drain_refuses_a_pod_whose_daemonset_is_gone() {
    let script = r#"
        k run orphan --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'
        k patch pod orphan -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1",
          "kind":"DaemonSet","name":"gone","uid":"1","controller":true}]}}' > /dev/null
        k drain node-1 --ignore-daemonsets --pod-selector=run=orphan --dry-run=client"#;
    assert_snapshot!(run(script), @r#"
    pod/orphan created
    node/node-1 cordoned (dry run)
    error: unable to drain node "node-1" due to error: cannot delete daemonsets.apps "gone" not found: default/orphan, continuing command...
    There are pending nodes to be drained:
     node-1
    cannot delete daemonsets.apps "gone" not found: default/orphan
    [exit 1]
    "#);
}

#[test]
fn cordon_and_taint_take_only_nodes() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        k cordon deploy/web
        k cordon -l ''
        k taint node node-1 a=b:NoSchedule --dry-run=client"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    error: expected resource of type node, got "apps/v1, Resource=deployments"
    error: You must provide one or more resources by argument or filename.
    Example resource specifications include:
       '-f rsrc.yaml'
       '--filename=rsrc.json'
       '<resource> <name>'
       '<resource>'
    node/node-1 tainted
    "#);
}
