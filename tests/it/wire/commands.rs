//! Tests of everyday commands with the real kubectl.

use super::ServedCluster;
use crate::harness::{Judge, needs, real, slow};

#[slow(kubectl)]
#[test]
fn the_first_hour_with_the_real_kubectl() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    let succeeds = |line: &str, wanted: &str| {
        let ran = served.run(line);
        assert!(ran.out.contains(wanted), "kubectl {line}\nwanted: {wanted}\n{}", ran.out);
        assert_eq!(ran.code, 0, "kubectl {line}\n{}", ran.out);
    };
    let fails = |line: &str, wanted: &str| {
        let ran = served.run(line);
        assert!(
            ran.out.contains(wanted) && ran.code != 0,
            "kubectl {line}\nwanted: {wanted}\n{}",
            ran.out
        );
    };
    succeeds("version", "-podlab");
    succeeds("get nodes", "node-3");
    succeeds("api-resources", "deployments");
    succeeds("api-versions", "apps/v1");
    succeeds("cluster-info", "Kubernetes control plane");
    succeeds("get --raw /readyz?verbose", "readyz check passed");
    succeeds("create deployment web --image=nginx --replicas=3", "deployment.apps/web created");
    succeeds("rollout status deployment/web --timeout=60s", "successfully rolled out");
    succeeds("expose deployment web --port=80", "service/web exposed");
    succeeds("get all", "deployment.apps/web");
    succeeds("get pods -o wide", "10.244.");
    succeeds("get pods -o name", "pod/web-");
    succeeds("get deploy web -o yaml", "availableReplicas: 3");
    succeeds("get deploy web -o jsonpath={.status.readyReplicas}", "3");
    succeeds("get pods --show-labels", "app=web");
    succeeds("get pods -l app=web -o custom-columns=N:.metadata.name", "web-");
    succeeds("describe deployment web", "Available      True    MinimumReplicasAvailable");
    succeeds("describe pod -l app=web", "Controlled By:  ReplicaSet/web-");
    succeeds("describe node node-1", "Allocated resources:");
    succeeds("get events", "ScalingReplicaSet");
    succeeds("scale deployment web --replicas=2", "deployment.apps/web scaled");
    succeeds("set image deployment/web nginx=nginx:1.27", "image updated");
    succeeds("rollout status deployment/web --timeout=60s", "successfully rolled out");
    succeeds("rollout history deployment/web", "REVISION");
    succeeds("rollout undo deployment/web", "rolled back");
    succeeds("label deployment web tier=front", "labeled");
    succeeds("annotate deployment web note=hello", "annotated");
    succeeds("patch deployment web -p '{\"spec\":{\"replicas\":3}}'", "patched");
    succeeds(
        "patch deployment web --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/replicas\",\"value\":2}]'",
        "patched",
    );
    succeeds("rollout restart deployment/web", "restarted");
    succeeds("create namespace shop", "namespace/shop created");
    succeeds("create configmap conf --from-literal=a=1 -n shop", "configmap/conf created");
    succeeds("create secret generic token --from-literal=a=1 -n shop", "secret/token created");
    succeeds("create serviceaccount robot -n shop", "serviceaccount/robot created");
    succeeds("create quota small --hard=pods=1 -n shop", "resourcequota/small created");
    served.run_until("get quota small -n shop", "0/1");
    succeeds("run one --image=nginx -n shop", "pod/one created");
    fails("run two --image=nginx -n shop", "exceeded quota: small");
    succeeds("wait pod/one -n shop --for=condition=Ready --timeout=60s", "condition met");
    succeeds("logs one -n shop", "");
    succeeds(
        "drain -l kubernetes.io/os --pod-selector=run=one --force --dry-run=server",
        "evicting",
    );
    succeeds("get pod one -n shop -o jsonpath=[{.metadata.deletionTimestamp}]", "[]");
    succeeds("cordon node-1", "cordoned");
    succeeds("drain node-1 --ignore-daemonsets --delete-emptydir-data --force", "drained");
    succeeds("uncordon node-1", "uncordoned");
    succeeds("taint node node-1 a=b:NoSchedule", "tainted");
    succeeds("delete deployment web", "deleted");
    succeeds("delete namespace shop --timeout=60s", "deleted");
    fails("get pod nobody", "Error from server (NotFound): pods \"nobody\" not found");
    fails("create deployment web --image=nginx --replicas=-1", "must");
}

#[needs(kubectl)]
#[test]
fn what_the_outside_did_stands_in_the_journal_with_its_cause() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    let start = served.with_session(|session| session.present());
    assert_eq!(served.run("create configmap one --from-literal=a=1").code, 0);
    let is_traced = served.with_session(|session| {
        let trace = session.cluster().trace();
        trace
            .iter()
            .any(|(_, cause)| &*cause.actor == "kubectl (outside)" && cause.object.contains("one"))
    });
    assert!(is_traced, "the trace does not say who made the ConfigMap");
    served.with_session(move |session| session.rewind(start));
    let ran = served.run("get configmap one");
    assert!(ran.out.contains("not found"), "a rewind takes back what the outside did: {}", ran.out);
}
