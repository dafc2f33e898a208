//! A cluster for benchmarks, with any number of nodes and Pods, in the shape of Kubernetes'
//! `scheduler_perf`.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterSpec, Input, NodePool, SpecError};
use podlab_engine::trace::Recording;
use podlab_engine::{Seed, SimDuration, SimTime};
use podlab_machine::Catalogue;
use podlab_model::Pod;
use podlab_model::apps::ReplicaSet;
use podlab_scenario::Scenario;
use podlab_scenario::load::{LoadError, load};

/// A node has 4 CPUs, and each Pod requests 100m.
pub const PODS_PER_NODE: u32 = 40;

const REPLICAS_MAX: u32 = 1_000;
/// By then every node is Ready.
const BOOT: SimDuration = SimDuration::from_secs(30);
/// A run is given up after this much simulated time.
const TIMEOUT: SimDuration = SimDuration::from_secs(3_600);

/// Half of what the scheduler binds in a simulated second of a fast start.
const PODS_PER_SECOND: u32 = 50_000;
/// By then a bound Pod is running.
const START_SECONDS: u32 = 5;

/// A cluster under load, for benchmarks.
pub struct Bench {
    cluster: Cluster,
    pods: u32,
}

impl Bench {
    /// Builds the cluster: nodes of 4 CPU, 32Gi and 110 Pods (the shape of `scheduler_perf`).
    ///
    /// # Errors
    /// When no such cluster can be built.
    pub fn new(nodes: u32, control_planes: u32) -> Result<Self, SpecError> {
        let allocatable =
            [("cpu", "4"), ("memory", "32Gi"), ("pods", "110"), ("ephemeral-storage", "100Gi")];
        let mut pool = NodePool { count: nodes, ..NodePool::default() };
        pool.allocatable.clear();
        pool.allocatable
            .extend(allocatable.map(|(name, amount)| (name.to_owned(), amount.to_owned())));

        let spec = ClusterSpec {
            control_planes,
            control_plane_nodes: false,
            nodes: vec![pool],
            // A hundred thousand Pods with their Events exceed the default quota. 8Gi is the
            // largest that etcd recommends.
            etcd_quota: "8Gi".into(),
            ..ClusterSpec::default()
        };

        let catalogue = Catalogue::built_in().map_err(SpecError::Images)?;
        let mut cluster = Cluster::boot(spec, Arc::new(catalogue), Seed(1), Recording::Off)?;
        cluster.run_until(SimTime::ZERO + BOOT);
        Ok(Self { cluster, pods: 0 })
    }

    /// Applies Deployments with `pods` Pods of 100m and 500Mi in all.
    pub fn apply(&mut self, pods: u32) {
        self.pods += pods;
        let manifests = deployments(pods).map(|text| text + "---\n").collect();
        let line = "apply -f -".to_owned();
        self.cluster.submit(Input::Kubectl {
            invocation: 1,
            line,
            files: Arc::default(),
            stdin: Some(manifests),
        });
    }

    /// Runs until every Pod is Running; returns how much simulated time that took, or `None` after
    /// [`TIMEOUT`].
    pub fn run(&mut self) -> Option<SimDuration> {
        let started_at = self.cluster.now();
        while !self.all_run() {
            if self.cluster.now().since(started_at) > TIMEOUT {
                return None;
            }
            self.cluster.run_until(self.cluster.now() + SimDuration::from_secs(1));
        }
        Some(self.cluster.now().since(started_at))
    }

    /// Asks the ReplicaSets first: to count all Pods every second would be part of the measurement.
    fn all_run(&self) -> bool {
        let sets = self.cluster.all::<ReplicaSet>();
        let ready: i32 = sets.iter().filter_map(|set| set.status.as_ref()?.ready_replicas).sum();
        ready.unsigned_abs() >= self.pods && self.running() >= self.pods as usize
    }

    #[must_use]
    pub fn running(&self) -> usize {
        self.cluster.count::<Pod>(|pod| pod.phase() == "Running")
    }

    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }
}

/// A scenario with the cluster and the Pods of a [`Bench`], and a goal that reads every Node.
///
/// # Errors
/// When no such cluster can be built.
pub fn scenario(nodes: u32, control_planes: u32, pods: u32) -> Result<Scenario, LoadError> {
    let manifests: String = deployments(pods)
        .map(|text| format!("\n  - {}", text.trim_end().replace('\n', "\n    ")))
        .collect();
    let manifests = if pods == 0 { " []" } else { &manifests };
    let settle = START_SECONDS + pods / PODS_PER_SECOND;

    let text = format!(
        "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: bench}}
spec:
  title: {{en: Bench}}
  summary: {{en: A cluster to measure.}}
  minutes: 1
  cluster:
    controlPlanes: {control_planes}
    controlPlaneNodes: false
    etcdQuota: 8Gi
    nodes: [{{count: {nodes}, allocatable: {{cpu: '4', memory: 32Gi, pods: '110', ephemeral-storage: 100Gi}}}}]
  settle: {settle}s
  fastStart: true
  steps:
  - say: {{en: Cordon a node.}}
    goal: {{title: {{en: A node is cordoned}}, expr: 'nodes().exists(n, !n.schedulable)'}}
  manifests:{manifests}
"
    );
    load("bench", &text)
}

fn deployments(pods: u32) -> impl Iterator<Item = String> {
    (1..=pods)
        .rev()
        .step_by(REPLICAS_MAX as usize)
        .map(|left| deployment(left, left.min(REPLICAS_MAX)))
}

fn deployment(number: u32, replicas: u32) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: load-{number}, labels: {{app: load-{number}}}}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: load-{number}}}}}
  template:
    metadata: {{labels: {{app: load-{number}}}}}
    spec:
      containers:
      - name: pause
        image: registry.k8s.io/pause:3.10
        resources: {{requests: {{cpu: 100m, memory: 500Mi}}}}
"
    )
}
