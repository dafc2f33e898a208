//! Tests of the `why` explanations: rollout status, deletion order, preemption and absent
//! components.

use std::assert_matches;

use podlab_cluster::{Cluster, ComponentName, Fault, Input};
use podlab_engine::SimDuration;
use podlab_explain::pod_termination::pod_terminations;
use podlab_explain::why::why;
use podlab_explain::{AbsentComponent, TerminationEvent, TimedEvent, Why};
use podlab_model::{Kind, ObjectKey, Pod, Resource};
use podlab_session::{DeletionCriterion, PreemptionCriterion, RolloutStatus};

use crate::harness::{apply_ok, kubectl_ok, settled_cluster, wait};

const WEB: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}
";

fn explain(cluster: &Cluster, kind: Kind, name: &str) -> Why {
    why(cluster, &ObjectKey::new(kind, "default", name))
}

fn pods(cluster: &Cluster) -> Vec<String> {
    cluster
        .objects(Kind::Pod)
        .iter()
        .filter_map(Pod::of)
        .filter_map(|pod| pod.metadata.expanded().name.clone())
        .collect()
}

#[test]
fn a_rollout_says_what_it_waits_for() {
    let mut cluster = settled_cluster(WEB);
    assert_eq!(explain(&cluster, Kind::Deployment, "web").standing, Some(RolloutStatus::Complete));
    kubectl_ok(&mut cluster, "set image deployment/web web=nginx:nope");
    wait(&mut cluster, 20);
    let Some(RolloutStatus::WaitsForNewPods(waiting)) =
        explain(&cluster, Kind::Deployment, "web").standing
    else {
        panic!("a rollout with an image that does not exist waits");
    };
    assert_eq!((waiting.updated, waiting.total, waiting.available), ((1, 3), (4, 4), (3, 3)));
    assert_eq!(waiting.pods.len(), 1);
    assert!(waiting.pods[0].reason.contains("Image"), "{waiting:?}");
    kubectl_ok(&mut cluster, "rollout pause deployment/web");
    wait(&mut cluster, 2);
    assert_eq!(explain(&cluster, Kind::Deployment, "web").standing, Some(RolloutStatus::Paused));
}

#[test]
fn who_goes_first_is_known_before_and_after() {
    let mut cluster = settled_cluster(WEB);
    let names = pods(&cluster);
    kubectl_ok(
        &mut cluster,
        &format!("annotate pod {} controller.kubernetes.io/pod-deletion-cost=-5", names[1]),
    );
    wait(&mut cluster, 2);
    for (kind, name) in [(Kind::Deployment, "web"), (Kind::Pod, &*names[0])] {
        let order = explain(&cluster, kind, name).order;
        assert_eq!(
            order[0],
            (names[1].clone(), Some(DeletionCriterion::DeletionCost)),
            "{order:?}"
        );
        assert_eq!((order.len(), order[2].1), (3, None));
    }
    kubectl_ok(&mut cluster, "scale deployment web --replicas=2");
    wait(&mut cluster, 1);
    let chain = explain(&cluster, Kind::Pod, &names[1]).chain;
    let text = format!("3 Pods, 2 wanted: deleting {} (DeletionCost)", names[1]);
    assert!(chain.iter().any(|link| *link.text == *text), "{chain:?}");
}

#[test]
fn room_is_explained_to_both_sides() {
    let full = |name: &str, priority: &str| {
        format!(
            "apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec: {{priorityClassName: {priority}, containers: [{{name: c, image: busybox, command: [sleep, '3600'], resources: {{requests: {{cpu: '2500m'}}}}}}]}}
---
"
        )
    };
    let classes = "apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: low}
value: 10
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: middle}
value: 20
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 30
---
";
    let manifests =
        format!("{classes}{}{}{}", full("a", "middle"), full("b", "low"), full("c", "middle"));
    let mut cluster = settled_cluster(&manifests);
    let nodes = cluster.nodes().len();
    assert_eq!(nodes, 3);
    apply_ok(&mut cluster, &full("vip", "high"));
    wait(&mut cluster, 3);
    for name in ["b", "vip"] {
        let (preemptor, preemption) = explain(&cluster, Kind::Pod, name)
            .room
            .unwrap_or_else(|| panic!("{name} knows of room"));
        assert_eq!(
            (&*preemptor, &preemption.victims[..]),
            ("default/vip", &[("default/b".to_owned(), 10)][..])
        );
        assert_eq!(preemption.rivals.len(), 2);
        assert!(
            preemption
                .rivals
                .iter()
                .all(|rival| rival.measure == PreemptionCriterion::HighestPriority)
        );
    }
    assert!(
        explain(&cluster, Kind::Pod, "b")
            .state
            .starts_with("PreemptionByScheduler: default-scheduler: preempting")
    );
}

#[test]
fn whoever_would_have_to_act_and_does_not_is_named() {
    let mut cluster = settled_cluster(WEB);
    for component in [ComponentName::KubeScheduler, ComponentName::KubeControllerManager] {
        cluster.submit(Input::Fault(Fault::StopComponent { component, node: None }));
    }
    wait(&mut cluster, 5);
    kubectl_ok(&mut cluster, "run lonely --image=nginx");
    kubectl_ok(&mut cluster, "scale deployment web --replicas=5");
    wait(&mut cluster, 5);
    assert_eq!(
        explain(&cluster, Kind::Pod, "lonely").absent,
        Some(AbsentComponent::Component(ComponentName::KubeScheduler))
    );
    assert_eq!(
        explain(&cluster, Kind::Deployment, "web").absent,
        Some(AbsentComponent::Component(ComponentName::KubeControllerManager))
    );
    cluster.run_until(cluster.now() + SimDuration::from_secs(1));
}

#[test]
fn jobs_and_sets_say_what_they_wait_for() {
    let mut cluster = settled_cluster(
        "apiVersion: batch/v1
kind: Job
metadata: {name: never}
spec:
  template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ['false']}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: 'nginx:nope'}]}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: '0 3 * * *'
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}
",
    );
    let status = |kind, name| explain(&cluster, kind, name).standing;
    assert!(
        matches!(status(Kind::Job, "never"), Some(RolloutStatus::BacksOff(3, at)) if at > cluster.now())
    );
    match status(Kind::StatefulSet, "db") {
        Some(RolloutStatus::WaitsForPod(blocked)) => assert_eq!(blocked.pod, "db-0"),
        other => panic!("{other:?}"),
    }
    assert_matches!(status(Kind::CronJob, "nightly"), Some(RolloutStatus::SleepsUntil(_)));
    kubectl_ok(&mut cluster, "get pods");
}

const POLITE: &str = "apiVersion: v1
kind: Pod
metadata: {name: polite}
spec:
  containers:
  - {name: app, image: 'busybox:1.36', command: [sh, -c, 'trap leaving=yes TERM; while [ -z \"$leaving\" ]; do sleep 1; done']}
---
apiVersion: v1
kind: Pod
metadata: {name: deaf}
spec:
  terminationGracePeriodSeconds: 3
  containers:
  - {name: app, image: 'busybox:1.36', command: [sh, -c, 'while true; do sleep 1; done']}
";

#[test]
fn who_left_when_asked_says_who_asked() {
    let mut cluster = settled_cluster(POLITE);
    kubectl_ok(&mut cluster, "delete pod polite --wait=false");
    wait(&mut cluster, 5);
    let chain = explain(&cluster, Kind::Pod, "polite").chain;
    let verbs: Vec<&str> = chain.iter().map(|link| link.verb).collect();
    assert!(verbs.contains(&"container exited") && verbs.contains(&"send signal"), "{verbs:?}");
    assert!(chain.last().unwrap().text.contains("delete pod polite"), "{chain:?}");
}

#[test]
fn an_end_is_told_in_the_order_of_causes() {
    let mut cluster = settled_cluster(POLITE);
    kubectl_ok(&mut cluster, "delete pod deaf --wait=false");
    wait(&mut cluster, 8);
    let end = pod_terminations(&cluster).remove(0);
    let position = |is_it: fn(&TimedEvent<TerminationEvent>) -> bool| {
        end.moments.iter().position(is_it).unwrap()
    };
    let killed = position(TimedEvent::is_kill);
    assert!(
        killed < position(|moment| matches!(moment.what, TerminationEvent::Exited { .. })),
        "{:?}",
        end.moments
    );
    let TerminationEvent::Signalled(_, outcome) = &end.moments[killed].what else {
        panic!("{:?}", end.moments)
    };
    // SIGKILL reaches every process.
    assert!(outcome.not_forwarded_to.is_empty(), "{outcome:?}");
}
