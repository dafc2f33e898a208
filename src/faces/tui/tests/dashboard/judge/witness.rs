//! What the judge sees for itself: the API's objects, kubectl's answers, the machines' power and the
//! clients' counters.
//!
//! It reads the objects from the store, because kubectl cannot while the API is down.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::{Kind, ObjectKey};
use podlab_session::{Cluster, ContainerState, Fault, Input};
use serde_json::{Value, json};

const WORKLOADS: [Kind; 3] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];
/// Nothing is known about a longer gap between two looks, as when the app skips time.
const GAP_MAX: SimDuration = SimDuration::from_millis(1_500);
/// The numbers of the judge's commands, which no other command has.
const FIRST_INVOCATION: u64 = 900_000;

pub(super) type Objects = Arc<Vec<(ObjectKey, Value)>>;
/// What people set in a cluster, by object and field.
pub(super) type Settings = SortedMap<(ObjectKey, &'static str), Value>;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Defect {
    Unready(ObjectKey),
    MachineOut(ObjectKey),
    /// The selector matches no Pod, the port is wrong, or a policy denies all traffic to its Pods.
    Unreachable(ObjectKey),
    BadClaim(ObjectKey),
    NoWrites,
}

#[derive(Clone, Debug)]
pub(super) struct Broken {
    pub(super) defect: Defect,
    /// Its own names, and those of the objects that could be its cause.
    pub(super) names: Vec<ObjectKey>,
}

#[derive(Clone)]
pub(super) struct Look {
    pub(super) at: SimTime,
    pub(super) broken: Vec<Broken>,
    /// For each client, since the cluster started.
    pub(super) counters: Vec<Counter>,
    /// `None` unless kubectl was tried, which takes a copy of the cluster.
    probed: Option<Vec<Broken>>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Counter {
    pub(super) ended: u64,
    pub(super) lost: u64,
}

#[derive(Default)]
pub(super) struct Witness {
    /// Oldest first.
    pub(super) looks: Vec<Look>,
    /// With the revision of their kind.
    objects: SortedMap<Kind, (u64, Objects)>,
}

pub(super) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(super) fn read(cluster: &Cluster, kind: Kind) -> Objects {
    Arc::new(cluster.objects(kind).iter().map(|object| (object.key(), object.to_value())).collect())
}

fn node(name: &str) -> ObjectKey {
    ObjectKey::new(Kind::Node, "", name)
}

pub(super) fn masters(cluster: &Cluster) -> Vec<ObjectKey> {
    cluster.control_plane_nodes().iter().map(|master| node(&master.name)).collect()
}

fn machines(cluster: &Cluster) -> Vec<ObjectKey> {
    let mut all = Vec::from_iter(cluster.nodes().iter().map(|worker| node(&worker.name)));
    all.retain(|key| !masters(cluster).contains(key));
    [all, masters(cluster)].concat()
}

fn is_ready(object: &Value) -> bool {
    let conditions = list(&object["status"]["conditions"]);
    conditions.iter().any(|condition| condition["type"] == "Ready" && condition["status"] == "True")
}

fn is_terminating(object: &Value) -> bool {
    !object["metadata"]["deletionTimestamp"].is_null()
}

fn selects(selector: &Value, owner: &ObjectKey, (key, pod): &(ObjectKey, Value)) -> bool {
    let mut labels = selector.as_object().into_iter().flatten();
    key.namespace == owner.namespace
        && labels.all(|(name, value)| pod["metadata"]["labels"][name] == *value)
}

/// Runs kubectl in a copy of the cluster, and returns the output of each line that has succeeded.
pub(super) fn kubectl(cluster: &Cluster, lines: &[String]) -> Vec<Option<String>> {
    let mut copy = cluster.clone();
    let numbers = FIRST_INVOCATION..FIRST_INVOCATION + lines.len() as u64;
    for (invocation, line) in numbers.clone().zip(lines) {
        let line = line.clone();
        copy.submit(Input::Kubectl { invocation, line, files: Arc::default(), stdin: None });
    }

    let end = copy.now() + SimDuration::from_secs(3);
    while copy.now() < end && numbers.clone().any(|number| copy.outcome_of(number).is_none()) {
        assert!(copy.step());
    }
    let output = |number| copy.outcome_of(number).filter(|(code, _)| *code == 0);
    numbers.map(|number| output(number).map(|(_, text)| text.to_owned())).collect()
}

/// Whether the machine of a Pod runs any of its containers.
pub(super) fn is_running(cluster: &Cluster, pod: &Value) -> bool {
    let Some(node) = cluster.node(text(&pod["spec"]["nodeName"])) else { return false };
    let sandboxes = node.machine.sandboxes_of(text(&pod["metadata"]["uid"]));
    let mut containers = sandboxes.flat_map(|sandbox| sandbox.containers.values());
    containers.any(|container| container.state == ContainerState::Running)
}

impl Witness {
    pub(super) fn objects(&mut self, cluster: &Cluster, kind: Kind) -> Objects {
        let revision = cluster.revision_of(kind);
        if self.objects.get(&kind).is_none_or(|(known, _)| *known != revision) {
            self.objects.insert(kind, (revision, read(cluster, kind)));
        }
        Arc::clone(&self.objects.get(&kind).unwrap().1)
    }

    pub(super) fn workloads(&mut self, cluster: &Cluster) -> Vec<(ObjectKey, Value)> {
        WORKLOADS.iter().flat_map(|kind| self.objects(cluster, *kind).to_vec()).collect()
    }

    pub(super) fn look(&mut self, cluster: &Cluster) {
        let at = cluster.now();
        if self.looks.last().is_some_and(|look| look.at > at) {
            self.objects = SortedMap::new();
        }
        self.looks.retain(|look| look.at < at);

        let mut broken = self.machines_out(cluster);
        broken.extend(self.unready_workloads(cluster));
        broken.extend(self.unreachable_services(cluster));
        for (key, claim) in self.objects(cluster, Kind::PersistentVolumeClaim).iter() {
            if is_terminating(claim) || claim["status"]["phase"] == "Lost" {
                broken.push(Broken {
                    defect: Defect::BadClaim(key.clone()),
                    names: vec![key.clone()],
                });
            }
        }

        let totals = cluster.loads().iter().map(|load| load.total());
        let counters = totals.map(|total| Counter { ended: total.total(), lost: total.lost() });
        self.looks.push(Look { at, broken, counters: counters.collect(), probed: None });
    }

    /// Adds to the latest look whether the API accepts writes, and which volumes are full.
    pub(super) fn probe(&mut self, cluster: &Cluster) -> Vec<Broken> {
        // The load balancer may still send a request to a master that has just failed.
        let writes = cluster.control_plane_nodes().len();
        let mut lines =
            Vec::from_iter((0..writes).map(|n| format!("kubectl create configmap judge-{n}")));
        let mut claims = Vec::new();
        for (key, pod) in self.objects(cluster, Kind::Pod).iter() {
            for mount in list(&pod["spec"]["containers"][0]["volumeMounts"]) {
                let volume =
                    list(&pod["spec"]["volumes"]).iter().find(|it| it["name"] == mount["name"]);
                let name = volume.and_then(|it| it["persistentVolumeClaim"]["claimName"].as_str());
                if let Some(name) = name.filter(|_| is_running(cluster, pod)) {
                    let path = text(&mount["mountPath"]);
                    lines.push(format!(
                        "kubectl -n {} exec {} -- df {path}",
                        key.namespace, key.name
                    ));
                    claims.push(ObjectKey::new(Kind::PersistentVolumeClaim, &*key.namespace, name));
                }
            }
        }

        let answers = kubectl(cluster, &lines);
        let mut broken = Vec::new();
        if answers[..writes].iter().all(Option::is_none) {
            broken.push(Broken { defect: Defect::NoWrites, names: masters(cluster) });
        }
        for (claim, answer) in claims.into_iter().zip(&answers[writes..]) {
            if answer.as_ref().is_some_and(|output| output.contains("100%")) {
                broken.push(Broken { defect: Defect::BadClaim(claim.clone()), names: vec![claim] });
            }
        }
        self.looks.last_mut().unwrap().probed = Some(broken.clone());
        broken
    }

    fn machines_out(&mut self, cluster: &Cluster) -> Vec<Broken> {
        let nodes = self.objects(cluster, Kind::Node);
        let mut broken = Vec::new();
        for key in machines(cluster) {
            let mut names = vec![key.clone()];
            if cluster.is_on(&key.name) && !cluster.is_partitioned(&key.name) {
                if nodes.iter().all(|(other, node)| *other != key || is_ready(node)) {
                    continue;
                }
                // A kubelet cannot report that it is back while the API is down.
                names.extend(masters(cluster));
            }
            broken.push(Broken { defect: Defect::MachineOut(key), names });
        }
        broken
    }

    fn unready_workloads(&mut self, cluster: &Cluster) -> Vec<Broken> {
        let pods = self.objects(cluster, Kind::Pod);
        let mut broken = Vec::new();
        for kind in WORKLOADS {
            for (key, workload) in self.objects(cluster, kind).iter() {
                let selector = &workload["spec"]["selector"]["matchLabels"];
                let own = Vec::from_iter(pods.iter().filter(|pod| selects(selector, key, pod)));
                let wanted = workload["spec"]["replicas"].as_u64();
                let wanted = wanted.or(workload["status"]["desiredNumberScheduled"].as_u64());
                let ready = own.iter().filter(|(_, pod)| is_ready(pod) && !is_terminating(pod));
                if ready.count() as u64 >= wanted.unwrap_or(0) {
                    continue;
                }

                let mut names = vec![key.clone()];
                for (key, pod) in
                    own.iter().filter(|(_, pod)| !is_ready(pod) || is_terminating(pod))
                {
                    names.extend([key.clone(), node(text(&pod["spec"]["nodeName"]))]);
                }
                broken.push(Broken { defect: Defect::Unready(key.clone()), names });
            }
        }
        broken
    }

    fn unreachable_services(&mut self, cluster: &Cluster) -> Vec<Broken> {
        let (pods, policies) =
            (self.objects(cluster, Kind::Pod), self.objects(cluster, Kind::NetworkPolicy));
        // A node whose watch hangs on a master that is cut off does not learn of a new policy.
        let is_enforced =
            masters(cluster).iter().all(|master| !cluster.is_partitioned(&master.name));
        let mut broken = Vec::new();
        for (key, service) in self.objects(cluster, Kind::Service).iter() {
            let selector = &service["spec"]["selector"];
            if selector.is_null() || key.namespace.ends_with("-system") {
                continue;
            }
            let own = Vec::from_iter(pods.iter().filter(|pod| selects(selector, key, pod)));
            let target = &service["spec"]["ports"][0]["targetPort"];
            let is_closed = |pod: &&(ObjectKey, Value)| {
                let ports = list(&pod.1["spec"]["containers"][0]["ports"]);
                let denies = |(key, policy): &(ObjectKey, Value)| {
                    list(&policy["spec"]["ingress"]).is_empty()
                        && selects(&policy["spec"]["podSelector"]["matchLabels"], key, pod)
                };
                ports.first().is_some_and(|port| port["containerPort"] != *target)
                    || is_enforced && policies.iter().any(denies)
            };
            if !own.iter().all(is_closed) {
                continue;
            }

            // In these applications, a Service and its workload have the same name.
            let mut names = Vec::from_iter(own.iter().map(|(key, _)| key.clone()));
            let kinds = WORKLOADS.into_iter().chain([Kind::Service]);
            names.extend(kinds.map(|kind| ObjectKey { kind, ..key.clone() }));
            broken.push(Broken { defect: Defect::Unreachable(key.clone()), names });
        }
        broken
    }

    pub(super) fn latest(&self) -> &Look {
        self.looks.last().unwrap()
    }

    /// All that the latest look has found.
    pub(super) fn broken_now(&self) -> impl Iterator<Item = &Broken> {
        self.latest().broken.iter().chain(self.latest().probed.iter().flatten())
    }

    /// The looks that cover the last `span`; `None` if they leave a gap.
    pub(super) fn looks_over(&self, span: SimDuration) -> Option<&[Look]> {
        let first = self.looks.iter().rposition(|look| look.at + span <= self.latest().at)?;
        let looks = &self.looks[first..];
        looks.windows(2).all(|pair| pair[1].at.since(pair[0].at) <= GAP_MAX).then_some(looks)
    }

    /// What has been broken at every look in the last `span`.
    pub(super) fn broken_for(&self, span: SimDuration) -> Vec<&Broken> {
        let Some(looks) = self.looks_over(span) else { return Vec::new() };
        let has = |all: &[Broken], own: &Broken| all.iter().any(|other| other.defect == own.defect);
        let lasting = self
            .latest()
            .broken
            .iter()
            .filter(|own| looks.iter().all(|look| has(&look.broken, own)));

        let since =
            self.looks.iter().rposition(|look| look.at <= looks[0].at && look.probed.is_some());
        let probes =
            move || self.looks[since.unwrap_or(0)..].iter().filter_map(|look| look.probed.as_ref());
        let probed = self.latest().probed.iter().flatten();
        lasting
            .chain(probed.filter(|own| since.is_some() && probes().all(|all| has(all, own))))
            .collect()
    }

    /// The fewest and the most requests of a client that can have ended in the last `span`.
    pub(super) fn within(&self, client: usize, span: SimDuration) -> (Counter, Counter) {
        let (now, from) = (self.latest(), self.latest().at.saturating_sub(span));
        let since = |look: Option<&Look>| {
            let (last, first) = (
                now.counters[client],
                look.map_or_else(Counter::default, |it| it.counters[client]),
            );
            Counter { ended: last.ended - first.ended, lost: last.lost - first.lost }
        };
        (
            since(self.looks.iter().find(|look| look.at >= from)),
            since(self.looks.iter().rfind(|look| look.at <= from)),
        )
    }

    /// All that a failure or a repair can change, except for the contents of volumes.
    pub(super) fn settings(&mut self, cluster: &Cluster) -> Settings {
        let mut settings = Settings::new();
        let mut set = |key: &ObjectKey, field, value: Value| {
            let is_empty = value.is_null() || value == false || value == json!([]);
            if is_empty {
                settings.remove(&(key.clone(), field))
            } else {
                settings.insert((key.clone(), field), value)
            }
        };

        for (key, mut workload) in self.workloads(cluster) {
            set(&key, "replicas", workload["spec"]["replicas"].take());
            set(&key, "template", workload["spec"]["template"]["spec"].take());
            set(&key, "restart", workload["spec"]["template"]["metadata"].take());
        }
        for kind in [Kind::Service, Kind::NetworkPolicy, Kind::LimitRange, Kind::ResourceQuota] {
            for (key, object) in self.objects(cluster, kind).iter() {
                set(key, "spec", object["spec"].clone());
            }
        }
        for kind in [
            Kind::PersistentVolumeClaim,
            Kind::Secret,
            Kind::RoleBinding,
            Kind::HorizontalPodAutoscaler,
        ] {
            for (key, object) in self.objects(cluster, kind).iter() {
                set(key, "exists", (!is_terminating(object)).into());
            }
        }
        for (key, pod) in self.objects(cluster, Kind::Pod).iter() {
            let names =
                pod["metadata"]["annotations"].as_object().into_iter().flat_map(|all| all.keys());
            set(
                key,
                "annotations",
                names.filter(|name| name.starts_with("podlab.dev/")).cloned().collect(),
            );
            set(key, "exists", (&*key.name == "crowd").into());
        }
        for (key, node) in self.objects(cluster, Kind::Node).iter() {
            let is_own = |taint: &&Value| !text(&taint["key"]).contains("kubernetes.io");
            set(
                key,
                "taints",
                list(&node["spec"]["taints"]).iter().filter(is_own).cloned().collect(),
            );
            set(key, "cordoned", node["spec"]["unschedulable"].clone());
        }

        for key in machines(cluster) {
            set(&key, "off", (!cluster.is_on(&key.name)).into());
            set(&key, "cut off", cluster.is_partitioned(&key.name).into());
        }
        let problems = cluster.control_plane_problems();
        set(&node(""), "problems", problems.iter().map(|problem| format!("{problem:?}")).collect());
        // These show in no object.
        let trace = cluster.trace();
        for fault in trace.iter_from(0).filter_map(|(id, _)| trace.detail::<Fault>(id)) {
            let (name, field, is_broken) = match fault {
                Fault::SlowDisk { node, millis } => (node.as_str(), "slow disk", *millis > 100),
                Fault::LossyNetwork { nodes, percent } => {
                    (nodes[0].as_str(), "packet loss", *percent > 0)
                }
                Fault::FillDisk { node } => (node.as_str(), "full disk", true),
                Fault::FreeDisk { node } => (node.as_str(), "full disk", false),
                Fault::RegistryDown { .. } => ("", "registry down", true),
                Fault::RegistryUp { .. } => ("", "registry down", false),
                _ => continue,
            };
            set(&node(name), field, is_broken.into());
        }
        for process in cluster.components() {
            let key = node(&format!("{} {}", process.node, process.component.as_str()));
            set(&key, "stopped", (!process.is_up).into());
        }
        settings
    }
}
