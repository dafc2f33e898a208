//! Tests of every workload kind in a whole cluster under default RBAC, where each controller has
//! only the role of its ServiceAccount.

use podlab_engine::SimDuration;

use podlab_model::feature_gates::FeatureGates;

use crate::harness::{
    apply_ok, assert_no_failing_controllers, assert_output, booted, booted_with, kubectl,
    settled_cluster, wait,
};

#[test]
fn a_daemon_set_runs_on_every_node_and_is_renewed() {
    let mut cluster = settled_cluster(
        "apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: nginx}]}}
",
    );
    assert_output(&mut cluster, "get ds", &["agent 3 3 3 3 3 <none>"]);
    assert_output(&mut cluster, "get controllerrevisions", &["daemonset.apps/agent 1"]);
    assert_output(&mut cluster, "set image ds/agent agent=nginx:1.27", &["image updated"]);
    assert_output(&mut cluster, "rollout status ds/agent", &["successfully rolled out"]);
    assert_output(
        &mut cluster,
        "rollout history ds/agent",
        &["daemonset.apps/agent REVISION CHANGE-CAUSE 1 <none> 2 <none>"],
    );
    assert_output(
        &mut cluster,
        "rollout history ds/agent --revision=1",
        &["with revision #1", "Image: nginx"],
    );
    assert_output(&mut cluster, "rollout undo ds/agent", &["daemonset.apps/agent rolled back"]);
    assert_output(&mut cluster, "rollout status ds/agent", &["successfully rolled out"]);
    assert_output(
        &mut cluster,
        "rollout history ds/agent",
        &["REVISION CHANGE-CAUSE 2 <none> 3 <none>"],
    );
    assert_output(
        &mut cluster,
        "describe ds agent",
        &["Number of Nodes Scheduled with Up-to-date Pods: 3"],
    );
    assert_output(&mut cluster, "taint node node-2 only=others:NoExecute", &["tainted"]);
    wait(&mut cluster, 20);
    assert_output(&mut cluster, "get ds", &["agent 2 2 2 2 2 <none>"]);
    // A NoSchedule taint does not evict the Pod, and a tainted node without a Pod does not block
    // the update.
    assert_output(&mut cluster, "taint node node-3 no=news:NoSchedule", &["tainted"]);
    wait(&mut cluster, 5);
    assert_output(&mut cluster, "get ds", &["agent 2 2 2 2 2 <none>"]);
    assert_output(
        &mut cluster,
        "delete pod -l app=agent --field-selector spec.nodeName=node-3",
        &["deleted"],
    );
    assert_output(&mut cluster, "set image ds/agent agent=nginx:1.28", &["image updated"]);
    assert_output(&mut cluster, "rollout status ds/agent", &["successfully rolled out"]);
    assert_output(&mut cluster, "get ds", &["agent 1 1 1 1 1 <none>"]);
    assert_no_failing_controllers(&cluster);
}

#[test]
fn a_stateful_set_makes_its_pods_in_order_each_with_its_claim() {
    let mut cluster = settled_cluster(
        "apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: podlab.dev/disk
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
",
    );
    assert_output(&mut cluster, "get sts", &["db 2/2"]);
    assert_output(&mut cluster, "get pvc", &["data-db-0 Bound", "data-db-1 Bound"]);
    assert_output(
        &mut cluster,
        "get events --field-selector=involvedObject.kind=StatefulSet",
        &[
            "Create Claim data-db-0 Pod db-0 in StatefulSet db success",
            "Create Pod db-1 in StatefulSet db successful",
        ],
    );
    assert_output(&mut cluster, "delete pod db-1", &["deleted"]);
    assert_output(&mut cluster, "rollout status sts/db", &["partitioned roll out complete"]);
    assert_output(&mut cluster, "rollout restart sts/db", &["statefulset.apps/db restarted"]);
    let expected = [
        "Waiting for 1 pods to be ready...",
        "partitioned roll out complete: 2 new pods have been updated...",
    ];
    assert_output(&mut cluster, "rollout status sts/db", &expected);
    assert_output(
        &mut cluster,
        "rollout history sts db",
        &["statefulset.apps/db REVISION CHANGE-CAUSE 1 <none> 2 <none>"],
    );
    assert_output(&mut cluster, "scale sts db --replicas=1", &["scaled"]);
    wait(&mut cluster, 40);
    assert_output(&mut cluster, "get sts", &["db 1/1"]);
    assert_output(&mut cluster, "get pvc", &["data-db-1 Bound"]);
    assert_no_failing_controllers(&cluster);
}

/// Updates a StatefulSet of four and returns the Pods that are terminating two seconds later.
fn terminating_during_update(gates: FeatureGates) -> Vec<String> {
    let mut cluster = booted_with(1, 3, 25, |spec| spec.feature_gates = gates);
    let set = "apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 4
  podManagementPolicy: Parallel
  updateStrategy: {rollingUpdate: {maxUnavailable: 50%}}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: nginx, lifecycle: {preStop: {sleep: {seconds: 5}}}}]}
";
    apply_ok(&mut cluster, set);
    wait(&mut cluster, 60);
    assert_output(&mut cluster, "set image sts/db db=nginx:1.27", &["image updated"]);
    wait(&mut cluster, 2);
    let path = "{range .items[?(@.metadata.deletionTimestamp)]}{.metadata.name} {end}";
    let terminating = kubectl(&mut cluster, &format!("get pods -o jsonpath='{path}'"));
    wait(&mut cluster, 60);
    assert_output(&mut cluster, "rollout status sts/db", &["4 new pods have been updated..."]);
    terminating.split_whitespace().map(str::to_owned).collect()
}

#[test]
fn a_stateful_set_renews_several_pods_at_a_time_where_the_feature_is_on() {
    assert_eq!(terminating_during_update(FeatureGates::default()), ["db-3"]);
    assert_eq!(
        terminating_during_update(FeatureGates { max_unavailable_stateful_set: true }),
        ["db-2", "db-3"]
    );
}

/// The scheduler is quicker than adoption: the surplus Pod has a node by then, whose kubelet takes
/// its time.
#[test]
fn a_replica_set_adopts_a_stray_pod_and_takes_its_leave_of_it() {
    let mut cluster = settled_cluster(
        "apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: trio}
spec:
  replicas: 3
  selector: {matchLabels: {app: trio}}
  template: {metadata: {labels: {app: trio}}, spec: {containers: [{name: app, image: nginx}]}}
",
    );
    assert_output(
        &mut cluster,
        "run stray --image=nginx --labels=app=trio",
        &["pod/stray created"],
    );
    cluster.run_until(cluster.now() + SimDuration::from_millis(100));
    assert_output(&mut cluster, "get pods stray", &["stray 0/1 Terminating 0 0s"]);
    assert_output(&mut cluster, "describe rs trio", &["SuccessfulDelete", "Deleted pod: stray"]);
    wait(&mut cluster, 60);
    assert_output(&mut cluster, "get pods stray", &["pods \"stray\" not found"]);
}

#[test]
fn a_job_counts_its_pods_waits_after_failures_and_gives_up() {
    let mut cluster = settled_cluster(
        "apiVersion: batch/v1
kind: Job
metadata: {name: good}
spec:
  completions: 3
  parallelism: 2
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, 'sleep 1']}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: numbered}
spec:
  completions: 3
  parallelism: 3
  completionMode: Indexed
  template:
    spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, 'echo at $JOB_COMPLETION_INDEX']}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: doomed}
spec:
  backoffLimit: 2
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, 'exit 3']}]}}
",
    );
    assert_output(
        &mut cluster,
        "get jobs",
        &["good Complete 3/3", "numbered Complete 3/3", "doomed Failed 0/1"],
    );
    assert_output(
        &mut cluster,
        "get job numbered -o jsonpath={.status.completedIndexes}",
        &["0-2"],
    );
    assert_eq!(kubectl(&mut cluster, "get job doomed -o jsonpath={.status.failed}"), "3");
    assert_output(
        &mut cluster,
        "logs -l batch.kubernetes.io/job-name=numbered",
        &["at 0", "at 1", "at 2"],
    );
    assert_output(&mut cluster, "describe job doomed", &["Warning BackoffLimitExceeded"]);
    assert_output(&mut cluster, "delete jobs --all", &["deleted"]);
    wait(&mut cluster, 10);
    assert_output(&mut cluster, "get pods", &["No resources found"]);
    assert_no_failing_controllers(&cluster);
}

#[test]
fn a_cron_job_makes_a_job_a_minute_and_keeps_a_few() {
    let mut cluster = settled_cluster(
        "apiVersion: batch/v1
kind: CronJob
metadata: {name: tick}
spec:
  schedule: '* * * * *'
  successfulJobsHistoryLimit: 2
  jobTemplate:
    spec:
      template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, 'exit 0']}]}}
",
    );
    wait(&mut cluster, 240);
    let jobs = kubectl(&mut cluster, "get jobs");
    assert_eq!(jobs.matches("Complete").count(), 2, "{jobs}");
    assert_output(
        &mut cluster,
        "describe cj tick",
        &["SuccessfulCreate", "SawCompletedJob", "SuccessfulDelete"],
    );
    // Only a manually created Job causes an UnexpectedJob event.
    assert_output(&mut cluster, "create job extra --from=cj/tick", &["created"]);
    wait(&mut cluster, 1);
    let events = kubectl(
        &mut cluster,
        "get events --field-selector reason=UnexpectedJob -o custom-columns=M:.message",
    );
    assert_eq!(
        events.lines().skip(1).collect::<Vec<_>>(),
        ["Saw a job that the controller did not create or forgot: extra"]
    );
    assert_no_failing_controllers(&cluster);
}

#[test]
fn a_replication_controller_replaces_what_is_lost() {
    let mut cluster = settled_cluster(
        "apiVersion: v1
kind: ReplicationController
metadata: {name: old}
spec:
  replicas: 2
  template: {metadata: {labels: {app: old}}, spec: {containers: [{name: a, image: nginx}]}}
",
    );
    assert_output(&mut cluster, "get rc", &["old 2 2 2"]);
    assert_output(&mut cluster, "delete pod -l app=old", &["deleted"]);
    wait(&mut cluster, 10);
    assert_output(&mut cluster, "get rc", &["old 2 2 2"]);
    assert_output(&mut cluster, "scale rc old --replicas=1", &["scaled"]);
    wait(&mut cluster, 10);
    assert_output(&mut cluster, "get rc", &["old 1 1 1"]);
    assert_no_failing_controllers(&cluster);
}

#[test]
fn a_budget_counts_what_may_go() {
    let mut cluster = settled_cluster(
        "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
",
    );
    assert_output(&mut cluster, "get pdb", &["web N/A 1 1"]);
    assert_output(&mut cluster, "drain node-1 --timeout=60s", &["drained"]);
    assert_eq!(kubectl(&mut cluster, "get pdb -o jsonpath={.items[0].status.desiredHealthy}"), "2");
    assert_no_failing_controllers(&cluster);
}

#[test]
fn every_controller_acts_as_an_account_that_has_a_role() {
    let mut cluster = booted(1, 1, 25);
    let bound = kubectl(&mut cluster, "get clusterrolebindings -o name");
    for controller in podlab_controllers::all(&podlab_controllers::Options::default()) {
        let account = controller.account();
        let binding =
            format!("clusterrolebinding.rbac.authorization.k8s.io/system:controller:{account}");
        assert!(
            account.is_empty() || bound.lines().any(|line| line == binding),
            "{} acts as {account}",
            controller.name()
        );
    }
}
