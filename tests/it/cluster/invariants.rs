//! Cluster invariants, checked after every write under random commands and faults.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterSpec, Fault, Input, NodePool};
use podlab_engine::{Seed, SimDuration, Stream};
use podlab_model::apps::Deployment;
use podlab_model::core::Node;
use podlab_model::resources::{Resources, pod_requests};
use podlab_model::{Meta, Pod};

use crate::harness::{apply_ok, boot, slow, sweep};

/// State from earlier checks, and the violations found.
#[derive(Default)]
struct InvariantChecker {
    revision: u64,
    bound_nodes: BTreeMap<String, String>,
    available_counts: BTreeMap<String, i64>,
    terminating: BTreeMap<String, bool>,
    violations: Vec<String>,
}

impl InvariantChecker {
    /// Checks the invariants if the revision has changed.
    fn check(&mut self, cluster: &Cluster) {
        if cluster.revision() != self.revision {
            self.revision = cluster.revision();
            let nodes = cluster.all::<Node>();
            let pods = cluster.all::<Pod>();
            self.check_capacity(&nodes, &pods);
            self.check_bindings(&pods);
            self.check_min_available(&cluster.all::<Deployment>(), &pods);
        }
    }

    /// When a Pod is bound, requests do not exceed what its node offers.
    fn check_capacity(&mut self, nodes: &[Arc<Node>], pods: &[Arc<Pod>]) {
        for node in nodes {
            let name = node.metadata.name();
            let here = || pods.iter().filter(|pod| pod.node_name() == name && !pod.is_terminal());
            let allocatable =
                Resources::of(node.status.as_ref().and_then(|status| status.allocatable.as_ref()));
            let has_new = here().any(|pod| !self.bound_nodes.contains_key(pod.metadata.uid()));
            let requested = sum(here().map(|pod| pod_requests(&pod.spec)));
            for resource in ["cpu", "memory", "pods"] {
                let requested = requested.amount(resource);
                let allocatable = allocatable.amount(resource);
                if has_new && requested > allocatable {
                    self.violations
                        .push(format!("{name}: {requested} of {allocatable} {resource} bound"));
                }
            }
        }
    }

    /// The resources that a kubelet reports as allocated do not exceed the node's allocatable.
    fn check_allocations(&mut self, cluster: &Cluster) {
        let pods = cluster.all::<Pod>();
        for node in cluster.all::<Node>() {
            let name = node.metadata.name();
            let allocatable =
                Resources::of(node.status.as_ref().and_then(|status| status.allocatable.as_ref()));
            let here = pods.iter().filter(|pod| pod.node_name() == name && !pod.is_terminal());
            let allocated = sum(here.filter_map(|pod| allocated(pod)));
            if allocated.milli_cpu > allocatable.milli_cpu || allocated.memory > allocatable.memory
            {
                self.violations.push(format!(
                    "{name}: {} of {}m promised",
                    allocated.milli_cpu, allocatable.milli_cpu
                ));
            }
        }
    }

    /// A Pod that has a node keeps it.
    fn check_bindings(&mut self, pods: &[Arc<Pod>]) {
        for pod in pods.iter().filter(|pod| !pod.node_name().is_empty()) {
            let node = pod.node_name().to_owned();
            let before = self.bound_nodes.insert(pod.metadata.uid().to_owned(), node.clone());
            if before.as_ref().is_some_and(|before| *before != node) {
                self.violations
                    .push(format!("{} went from {before:?} to {node}", pod.metadata.name()));
            }
        }
    }

    /// A Deployment never deletes an available Pod if that would exceed `maxUnavailable`.
    fn check_min_available(&mut self, deployments: &[Arc<Deployment>], pods: &[Arc<Pod>]) {
        for deployment in deployments {
            let name = deployment.metadata.name();
            let replicas =
                i64::from(deployment.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1));
            let min_available = replicas - max_unavailable(deployment, replicas);
            let mine = pods.iter().filter(|pod| pod.metadata.label("app") == Some(name));
            let mut available = 0;
            let mut gone_now = false;
            for pod in mine {
                let is_ready =
                    pod.condition("Ready").is_some_and(|condition| condition.status == "True");
                let is_terminating = pod.metadata.is_terminating();
                available += i64::from(is_ready && !is_terminating);
                let before = self.terminating.insert(pod.metadata.uid().to_owned(), is_terminating);
                gone_now |= is_terminating && is_ready && before == Some(false);
            }
            if gone_now && available < min_available {
                self.violations
                    .push(format!("{name}: {available} available where {min_available} must be"));
            }
            self.available_counts.insert(name.to_owned(), available);
        }
    }
}

fn sum(all: impl Iterator<Item = Resources>) -> Resources {
    all.fold(Resources::default(), |mut sum, one| {
        sum.add(&one);
        sum.pods += 1;
        sum
    })
}

/// The Pod's `allocatedResources`; `None` until the kubelet reports them.
fn allocated(pod: &Pod) -> Option<Resources> {
    let mut spec = (*pod.spec).clone();
    for container in &mut spec.containers {
        let status =
            pod.container_statuses().iter().find(|status| status.name == container.name)?;
        container.resources.get_or_insert_default().requests =
            Some(status.allocated_resources.clone()?);
    }
    Some(pod_requests(&spec))
}

/// Rounded down, as the controller does; a Deployment that recreates may lose all.
fn max_unavailable(deployment: &Deployment, replicas: i64) -> i64 {
    let strategy = deployment.spec.as_ref().and_then(|spec| spec.strategy.as_ref());
    let rolling = strategy.and_then(|strategy| strategy.rolling_update.as_ref());
    let text = rolling
        .and_then(|rolling| rolling.max_unavailable.as_ref())
        .map(|value| format!("{value:?}"));
    let digits = |text: &str| {
        text.chars().filter(char::is_ascii_digit).collect::<String>().parse().unwrap_or(0)
    };
    match text {
        Some(text) if text.contains('%') => replicas * digits(&text) / 100,
        Some(text) => digits(&text),
        None => replicas / 4,
    }
}

fn booted_cluster(seed: u64) -> Cluster {
    let nodes = vec![
        NodePool { count: 2, allocatable: amounts("2", "4Gi", "6"), ..NodePool::default() },
        NodePool {
            name: "large-1".into(),
            count: 1,
            allocatable: amounts("4", "8Gi", "8"),
            ..NodePool::default()
        },
    ];
    let spec = ClusterSpec {
        control_planes: 1,
        control_plane_nodes: false,
        nodes,
        ..ClusterSpec::default()
    };
    boot(spec, seed, 20)
}

fn amounts(cpu: &str, memory: &str, pods: &str) -> BTreeMap<String, String> {
    let all = [("cpu", cpu), ("memory", memory), ("pods", pods), ("ephemeral-storage", "20Gi")];
    all.into_iter().map(|(name, amount)| (name.to_owned(), amount.to_owned())).collect()
}

/// Starts a command and runs for `secs` seconds, checking after every step.
fn run_command(
    cluster: &mut Cluster,
    checker: &mut InvariantChecker,
    line: &str,
    stdin: Option<String>,
    secs: u64,
) {
    let invocation = cluster.steps() + 1;
    let files = Arc::new(BTreeMap::new());
    cluster.submit(Input::Kubectl { invocation, line: line.to_owned(), files, stdin });
    run_checked(cluster, checker, secs);
}

fn run_checked(cluster: &mut Cluster, checker: &mut InvariantChecker, secs: u64) {
    let end = cluster.now() + SimDuration::from_secs(secs);
    while cluster.now() < end && cluster.step() {
        checker.check(cluster);
    }
}

fn deployment(name: &str, replicas: u64, cpu: u64, strategy: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  replicas: {replicas}
  strategy: {strategy}
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      terminationGracePeriodSeconds: 3
      containers:
      - name: app
        image: nginx:1.27
        resources: {{requests: {{cpu: {cpu}m, memory: 64Mi}}}}
        readinessProbe: {{httpGet: {{path: /, port: 80}}, periodSeconds: 1}}
"
    )
}

const CLASS: &str = "apiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: {name: urgent}\nvalue: 1000\n";

/// Runs one random command or injects one fault.
fn random_action(
    cluster: &mut Cluster,
    checker: &mut InvariantChecker,
    random: &mut Stream,
    turn: u64,
) {
    let node = ["node-1", "node-2", "large-1"][random.below(3) as usize];
    let name = ["web", "api", "batch"][random.below(3) as usize];
    let secs = 2 + random.below(12);
    match random.below(12) {
        0..3 => {
            let text = deployment(
                name,
                1 + random.below(9),
                [100, 400, 900][random.below(3) as usize],
                "{}",
            );
            run_command(cluster, checker, "apply -f -", Some(text), secs);
        }
        3 => run_command(
            cluster,
            checker,
            &format!("scale deploy {name} --replicas={}", random.below(12)),
            None,
            secs,
        ),
        4 => run_command(
            cluster,
            checker,
            &format!("set image deploy {name} app=nginx:1.2{}", turn % 8),
            None,
            secs,
        ),
        5 => run_command(
            cluster,
            checker,
            &format!("delete pod -l app={name} --wait=false"),
            None,
            secs,
        ),
        6 => run_command(cluster, checker, &format!("cordon {node}"), None, secs),
        7 => run_command(cluster, checker, &format!("uncordon {node}"), None, secs),
        8 => {
            let text = format!(
                "{CLASS}---\napiVersion: v1\nkind: Pod\nmetadata: {{name: vip-{turn}}}\nspec: {{priorityClassName: urgent, \
                 containers: [{{name: app, image: nginx, resources: {{requests: {{cpu: 1500m}}}}}}]}}\n"
            );
            run_command(cluster, checker, "apply -f -", Some(text), secs);
        }
        9 => {
            cluster.submit(Input::Fault(Fault::NodeDown { node: node.to_owned() }));
            run_checked(cluster, checker, 45 + secs);
            cluster.submit(Input::Fault(Fault::NodeUp { node: node.to_owned() }));
            run_checked(cluster, checker, secs);
        }
        10 => {
            let pods = cluster.all::<Pod>();
            let Some(pod) = pods.get(random.below(pods.len().max(1) as u64) as usize) else {
                return;
            };
            let cpu = 100 + random.below(20) * 100;
            let patch = format!(
                "{{\"spec\":{{\"containers\":[{{\"name\":\"app\",\"resources\":{{\"requests\":{{\"cpu\":\"{cpu}m\"}}}}}}]}}}}"
            );
            let line =
                format!("patch pod {} --subresource resize -p '{patch}'", pod.metadata.name());
            run_command(cluster, checker, &line, None, secs);
        }
        _ => run_command(
            cluster,
            checker,
            &format!("drain {node} --force --ignore-daemonsets --timeout=5s"),
            None,
            secs,
        ),
    }
}

#[slow]
#[test]
fn nodes_are_never_full_beyond_the_brim_and_nobody_is_bound_twice() {
    for seed in 1..=sweep(1, 3) {
        let mut cluster = booted_cluster(seed);
        let mut checker = InvariantChecker::default();
        let mut random = Seed(seed).stream("hands");
        // Start with workloads, so that every random action has something to act on.
        let all = ["web", "api", "batch"].map(|name| deployment(name, 3, 100, "{}")).join("---\n");
        run_command(&mut cluster, &mut checker, "apply -f -", Some(all), 20);
        for turn in 0..20 {
            if turn % 3 == 0 {
                run_command(&mut cluster, &mut checker, "uncordon node-1 node-2 large-1", None, 1);
            }
            random_action(&mut cluster, &mut checker, &mut random, turn);
            checker.check_allocations(&cluster);
        }
        let violations: Vec<_> = checker
            .violations
            .iter()
            .filter(|violation| !violation.contains(" available where "))
            .collect();
        assert!(violations.is_empty(), "seed {seed}: {violations:#?}");
        assert!(
            checker.bound_nodes.len() > 30,
            "seed {seed}: something went on: {}",
            checker.bound_nodes.len()
        );
    }
}

/// Random rollouts, scaling and pauses, without Pod deletions or node failures.
fn random_rollouts(seed: u64, strategy: &str) -> InvariantChecker {
    let mut cluster = booted_cluster(seed);
    let mut checker = InvariantChecker::default();
    apply_ok(&mut cluster, &deployment("web", 6, 100, strategy));
    run_checked(&mut cluster, &mut checker, 30);
    let mut random = Seed(seed).stream("hands");
    for turn in 0..16 {
        let secs = 1 + random.below(15);
        let line = match random.below(8) {
            0..4 => format!("set image deploy web app=nginx:1.2{}", turn % 8),
            4 => format!("scale deploy web --replicas={}", 3 + random.below(8)),
            5 => "rollout undo deploy web".to_owned(),
            6 => "rollout pause deploy web".to_owned(),
            _ => "rollout resume deploy web".to_owned(),
        };
        run_command(&mut cluster, &mut checker, &line, None, secs);
    }
    checker
}

#[slow]
#[test]
fn a_deployment_never_goes_below_its_floor_by_its_own_doing() {
    let strategies = [
        "{}",
        "{rollingUpdate: {maxSurge: 0, maxUnavailable: 2}}",
        "{rollingUpdate: {maxSurge: 3, maxUnavailable: 0}}",
    ];
    for (seed, strategy) in (1..=sweep(1, 3)).zip(strategies) {
        let checker = random_rollouts(seed, strategy);
        assert!(
            checker.violations.is_empty(),
            "seed {seed}, {strategy}: {:#?}",
            checker.violations
        );
        assert!(
            checker.terminating.len() > 15,
            "seed {seed}: Pods were replaced: {}",
            checker.terminating.len()
        );
    }
}

#[test]
fn the_watch_sees_what_it_watches_for() {
    let checker = random_rollouts(1, "{type: Recreate}");
    assert!(
        checker.violations.iter().any(|violation| violation.starts_with("web: 0 available where")),
        "{:?}",
        checker.violations
    );
    // Setting `nodeName` bypasses the scheduler's capacity check; the kubelet rejects the Pod only
    // later.
    let mut cluster = booted_cluster(1);
    let mut checker = InvariantChecker::default();
    let pods = (0..3).map(|number| {
        format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: p-{number}}}\nspec: {{nodeName: node-1, containers: [{{name: app, \
             image: nginx, resources: {{requests: {{cpu: '1'}}}}}}]}}\n---\n"
        )
    });
    run_command(&mut cluster, &mut checker, "apply -f -", Some(pods.collect()), 5);
    assert!(
        checker.violations.iter().any(|violation| violation == "node-1: 3000 of 2000 cpu bound"),
        "{:?}",
        checker.violations
    );
    let mut moved = (*cluster.all::<Pod>()[0]).clone();
    moved.set_node_name("node-2");
    checker.check_bindings(&[Arc::new(moved)]);
    assert!(checker.violations.last().unwrap().contains("went from"), "{:?}", checker.violations);
}
