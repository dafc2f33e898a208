//! Resolves the function calls of an expression, from the observed objects and the cluster.

use cel::common::value::CowVal;
use cel::context::VariableResolver;
use podlab_cluster::ControlPlaneNode;
use podlab_cluster::ControlPlaneProblem;
use podlab_cluster::access::Permission;
use podlab_cluster::view::ComponentState;
use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::SimTime;
use podlab_guest_program::prometheus::AlertInstance;
use podlab_machine::Machine;
use podlab_machine::cri::{ContainerId, ContainerState};
use podlab_model::Object;
use podlab_model::cel::value::{Any, List, Map, count, flag, number, text};
use podlab_network::{Load, LoadStats, Outcome};

use super::call::{self, Argument, Call};
use super::field::Reading;
use super::hall_value;
use super::machine_value;
use super::observed_objects::{ObservedObject, ObservedObjects};
use super::rights::{self, Grant};
use super::target::Lookup;

/// Gives expressions their values, from the observed objects and the cluster.
pub(super) struct Resolver<'c> {
    pub(super) cluster: &'c Cluster,
    pub(super) observed: &'c ObservedObjects,
    pub(super) arrived_at: SimTime,
}

impl VariableResolver for Resolver<'_> {
    fn resolve<'b>(&'b self, variable: &str) -> Option<CowVal<'b, 'b>> {
        let call = call::decode(variable)?;
        self.resolve_call(&call).map(CowVal::Owned)
    }
}

impl Resolver<'_> {
    /// The result of a call; `None` when there is no such thing (yet).
    fn resolve_call(&self, call: &Call) -> Option<Any> {
        let seconds = |at: SimTime| count(at.as_secs());
        Some(match call {
            Call::List { kind, namespace, selector } => {
                let all = self.observed.list(*kind, namespace);
                list(all.filter(|observed| super::call::selects(selector, &observed.object)))
            }
            Call::Get { kind, namespace, name } => {
                boxed(self.observed.get(*kind, namespace, name)?.value())
            }
            Call::Exists { kind, namespace, name } => {
                flag(self.observed.get(*kind, namespace, name).is_some())
            }
            Call::TargetExists(target) => {
                flag(!matches!(target.find(&target.kinds(), self.observed), Lookup::Missing))
            }
            Call::Field { target, field, default } => {
                match (field.read(target, self.observed), default.clone()) {
                    (Reading::Number(value), _)
                    | (Reading::Unset, Some(Argument::Number(value))) => number(value),
                    (Reading::Text(value), _) | (Reading::Unset, Some(Argument::Text(value))) => {
                        text(value)
                    }
                    _ => return None,
                }
            }
            Call::Events { namespace, reason } => {
                let is_wanted = |observed: &&ObservedObject| match &observed.object {
                    Object::Event(event) => reason.is_none() || event.reason == *reason,
                    _ => false,
                };
                list(self.observed.list(podlab_model::Kind::Event, namespace).filter(is_wanted))
            }
            Call::Load(name) => load_value(self.load(name)?),
            Call::LoadSince { load, seconds, lost_only } => {
                let span = podlab_engine::SimDuration::from_secs(*seconds);
                let stats = self.load(load)?.since(self.cluster.now().saturating_sub(span));
                count(if *lost_only { stats.lost() } else { stats.total() })
            }
            Call::LoadSinceArrival { load, lost_only } => {
                // Requests are counted by the second, and that of the arrival has earlier ones too.
                let first_second = self.arrived_at.as_micros().div_ceil(1_000_000);
                let stats = self.load(load)?.since(SimTime::from_secs(first_second));
                count(if *lost_only { stats.lost() } else { stats.total() })
            }
            Call::Components(name) => self.components(name.as_deref()),
            Call::Leader(name) => text(self.leader(name)),
            Call::Etcd => self.etcd(),
            Call::Hall => hall_value::hall(self.cluster.hall()?),
            Call::Racks => hall_value::racks(self.cluster.hall()?),
            Call::Servers => hall_value::servers(self.cluster.hall()?),
            Call::Machine(name) => machine_value::machine(self.cluster, name)?,
            Call::Problems => self.problems(),
            Call::Exits { namespace, pods } => {
                self.observed.exits().to_value(namespace, pods, self.arrived_at)
            }
            Call::Alerts(name) => self.alerts(name.as_deref()),
            Call::Can { who, verb, kind, namespace } => {
                self.can(who, Permission { verb, kind: *kind, namespace })?
            }
            Call::CanOnly { who, grants } => self.can_only(who, grants)?,
            Call::WhoAmI(context) => self.whoami(context.as_deref()),
            Call::Listed(user) => count(self.listed(user)?),
            Call::Logs { namespace, pod, container } => {
                text(self.logs(namespace, pod, container.as_deref())?)
            }
            Call::File { namespace, pod, container, path } => {
                text(self.file(namespace, pod, container, path)?)
            }
            Call::Written { namespace, pod, container, path } => {
                count(self.written(namespace, pod, container, path)?.as_secs())
            }
            Call::WorkstationFile(path) => {
                text(String::from_utf8_lossy(&self.cluster.workstation().read_file(path)?))
            }
            Call::FileExists(path) => flag(self.cluster.workstation().has_file(path)),
            Call::Script(script) => flag(self.observed.scripts.outcome(script)?.code == Some(0)),
            Call::StepBegan => seconds(self.observed.step_began_at.max(self.arrived_at)),
            Call::Now => seconds(self.cluster.now()),
            Call::SinceArrival => count(self.cluster.now().since(self.arrived_at).as_secs()),
            Call::Milli(amount) | Call::Amount(amount) => number(*amount),
        })
    }

    /// Neither true nor false while no API server runs.
    fn can(&self, who: &str, permission: Permission<'_>) -> Option<Any> {
        let is_allowed =
            self.cluster.check_permission(&self.cluster.credentials_of(who), permission).is_ok();
        self.cluster.deciding_server().is_server_running().then(|| flag(is_allowed))
    }

    /// Neither true nor false while no API server runs.
    fn can_only(&self, who: &str, grants: &[Grant]) -> Option<Any> {
        let is_running = self.cluster.deciding_server().is_server_running();
        is_running.then(|| flag(rights::excess(self.cluster, who, grants).is_none()))
    }

    /// Empty if the credentials are rejected.
    fn whoami(&self, context: Option<&str>) -> Any {
        let credentials = self
            .cluster
            .credentials_of(context.unwrap_or(self.cluster.kubeconfig().current_name()));
        text(&*self.cluster.identify(&credentials).unwrap_or_default().name)
    }

    /// Each API server counts for itself, so this is the largest of their last lists.
    fn listed(&self, user: &str) -> Option<u64> {
        let nodes = self.cluster.control_plane_nodes().iter();
        nodes.filter_map(|node| Some(node.server.flow_control().usage().get(user)?.last_list)).max()
    }

    fn load(&self, name: &str) -> Option<&Load> {
        self.cluster.loads().iter().find(|load| *load.spec.name == *name)
    }

    fn components(&self, name: Option<&str>) -> Any {
        let states = self.cluster.components().into_iter();
        let states =
            states.filter(|state| name.is_none_or(|name| name == state.component.as_str()));
        Box::new(List::new(states.map(|state| component_value(&state))))
    }

    fn alerts(&self, name: Option<&str>) -> Any {
        let pages = self
            .cluster
            .pages()
            .iter()
            .filter(|alert| name.is_none_or(|name| *alert.name == *name));
        Box::new(List::new(pages.map(alert_value)))
    }

    fn leader(&self, component: &str) -> String {
        let mut states = self.cluster.components().into_iter();
        let leader = states.find(|state| state.is_leader && state.component.as_str() == component);
        let node = leader.map(|state| state.node.to_string());

        // A leader of etcd without a majority still reports itself as leader until its next
        // heartbeat.
        let lacks_quorum =
            component == ComponentName::Etcd.as_str() && !self.cluster.etcd_summary().has_quorum();
        node.filter(|_| !lacks_quorum).unwrap_or_default()
    }

    fn etcd(&self) -> Any {
        let summary = self.cluster.etcd_summary();
        let control_planes = self.cluster.control_plane_nodes();
        let members = control_planes.iter().map(|node| {
            member_value(node, summary.configuration.is_voter(node.etcd.status().raft.id))
        });

        map([
            ("members", Box::new(List::new(members)) as Any),
            ("up", count(self.running_members() as u64)),
            ("size", count(summary.configuration.voters.len() as u64)),
            ("snapshots", count(summary.snapshots as u64)),
            ("leader", text(self.leader(ComponentName::Etcd.as_str()))),
            ("quorum", flag(summary.has_quorum())),
        ])
    }

    fn running_members(&self) -> usize {
        self.cluster
            .control_plane_nodes()
            .iter()
            .filter(|control_plane| control_plane.is_etcd_running())
            .count()
    }

    fn problems(&self) -> Any {
        Box::new(List::new(self.cluster.control_plane_problems().iter().map(problem_value)))
    }

    /// The logs of one container or of all, including instances that have exited.
    fn logs(&self, namespace: &str, pod: &str, container: Option<&str>) -> Option<String> {
        let node = self.node_of(namespace, pod)?;
        let sandbox = sandbox_of(&node.machine, namespace, pod)?;
        let is_wanted = |name: &str| container.is_none_or(|container| container == name);
        let containers =
            node.machine.containers().filter(|c| c.sandbox == sandbox && is_wanted(&c.config.name));

        let mut written = String::new();
        for line in containers.flat_map(|container| container.log.lines()) {
            written.push_str(&line.text);
            written.push('\n');
        }
        Some(written)
    }

    fn file(&self, namespace: &str, pod: &str, container: &str, path: &str) -> Option<String> {
        let (machine, id) = self.running(namespace, pod, container)?;
        // Reading advances the machine to the present. A goal must not change anything, so it reads
        // from a copy.
        let bytes = machine.clone().read_file(self.cluster.now(), id, path).ok()?;
        Some(String::from_utf8_lossy(&bytes).into_owned())
    }

    fn written(&self, namespace: &str, pod: &str, container: &str, path: &str) -> Option<SimTime> {
        let (machine, id) = self.running(namespace, pod, container)?;
        machine.clone().modified_at(self.cluster.now(), id, path).ok()
    }

    /// A node that is powered off may still have the sandbox of an earlier Pod of the same name.
    fn node_of(&self, namespace: &str, pod: &str) -> Option<&podlab_cluster::ClusterNode> {
        let nodes = self
            .cluster
            .nodes()
            .iter()
            .filter(|node| sandbox_of(&node.machine, namespace, pod).is_some());
        nodes.min_by_key(|node| !node.is_on).map(|node| &**node)
    }

    fn running(
        &self,
        namespace: &str,
        pod: &str,
        container: &str,
    ) -> Option<(&Machine, ContainerId)> {
        let node = self.node_of(namespace, pod)?;
        let sandbox = sandbox_of(&node.machine, namespace, pod)?;
        let found = node.machine.containers().find(|candidate| {
            candidate.sandbox == sandbox
                && *candidate.config.name == *container
                && candidate.state == ContainerState::Running
        })?;
        Some((&node.machine, found.id))
    }
}

/// The newest sandbox of a Pod.
pub(super) fn sandbox_of(
    machine: &podlab_machine::Machine,
    namespace: &str,
    pod: &str,
) -> Option<podlab_machine::cri::SandboxId> {
    machine
        .sandboxes()
        .filter(|sandbox| *sandbox.config.namespace == *namespace && *sandbox.config.name == *pod)
        .map(|sandbox| sandbox.id)
        .last()
}

fn component_value(state: &ComponentState) -> Any {
    map([
        ("component", text(state.component.as_str())),
        ("node", text(&*state.node)),
        ("up", flag(state.is_up)),
        ("leads", flag(state.is_leader)),
    ])
}

fn alert_value(alert: &AlertInstance) -> Any {
    map([
        ("name", text(&*alert.name)),
        ("summary", text(&*alert.summary)),
        ("firing", flag(alert.is_firing())),
        ("since", seconds_or_never(Some(alert.since))),
        ("fired", seconds_or_never(alert.fired_at)),
        ("ended", seconds_or_never(alert.ended_at)),
    ])
}

/// Goals see -1 for what has not happened.
fn seconds_or_never(at: Option<SimTime>) -> Any {
    number(at.and_then(|at| i64::try_from(at.as_secs()).ok()).unwrap_or(-1))
}

fn member_value(node: &ControlPlaneNode, is_voter: bool) -> Any {
    let podlab_etcd::Status { raft, db_size, db_in_use, quota, .. } = node.etcd.status();
    map([
        ("name", text(&*node.name)),
        ("up", flag(node.is_etcd_running())),
        ("role", text(format!("{:?}", raft.role).to_lowercase())),
        ("term", count(raft.term.0)),
        ("voter", flag(is_voter)),
        ("dbSize", count(db_size)),
        ("inUse", count(db_in_use)),
        ("quota", count(quota)),
    ])
}

fn problem_value(problem: &ControlPlaneProblem) -> Any {
    let (kind, component, node) = problem.subject();
    map([("kind", text(kind)), ("component", text(component)), ("node", text(node))])
}

fn load_value(load: &Load) -> Any {
    let stats = load.total();
    let of = |outcome| count(LoadStats::of(&stats, outcome));
    let millis = |percent| {
        count(load.percentile(percent).map_or(0, |span| span.as_micros().div_ceil(1_000)))
    };
    map([
        ("name", text(&*load.spec.name)),
        ("total", count(stats.total())),
        ("lost", count(stats.lost())),
        ("ok", of(Outcome::Ok)),
        ("wrong", count(stats.of(Outcome::Wrong) + stats.of(Outcome::AssumedCall))),
        ("noName", of(Outcome::NoName)),
        ("refused", of(Outcome::Refused)),
        ("reset", of(Outcome::Reset)),
        ("timedOut", of(Outcome::TimedOut)),
        ("denied", of(Outcome::Denied)),
        ("untrusted", of(Outcome::Untrusted)),
        ("held", count(load.throttled())),
        ("retried", count(load.retried())),
        ("p50", millis(50)),
        ("p95", millis(95)),
        ("p99", millis(99)),
    ])
}

/// The fields of the values that [`Resolver`] makes, for the type check.
pub(super) const LOAD_FIELDS: &[&str] = &[
    "name",
    "total",
    "lost",
    "ok",
    "wrong",
    "noName",
    "refused",
    "reset",
    "timedOut",
    "denied",
    "untrusted",
    "held",
    "retried",
    "p50",
    "p95",
    "p99",
];
pub(super) const COMPONENT_FIELDS: &[&str] = &["component", "node", "up", "leads"];
pub(super) const ALERT_FIELDS: &[&str] = &["name", "summary", "firing", "since", "fired", "ended"];
pub(super) const ETCD_FIELDS: &[&str] = &["members", "up", "size", "leader", "quorum", "snapshots"];
pub(super) const PROBLEM_FIELDS: &[&str] = &["kind", "component", "node"];

pub(super) fn map<const N: usize>(fields: [(&str, Any); N]) -> Any {
    Box::new(Map::new(fields.map(|(name, value)| (name.to_owned(), value))))
}

fn list<'s>(observed: impl Iterator<Item = &'s ObservedObject>) -> Any {
    Box::new(List::new(observed.map(|observed| boxed(observed.value()))))
}

fn boxed(map: &Map) -> Any {
    Box::new(map.clone())
}
