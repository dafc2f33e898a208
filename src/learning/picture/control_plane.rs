//! The control plane: what each of its parts does on each of its machines.

use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::view::ComponentState;
use podlab_cluster::{Cluster, ComponentName, ControlPlaneNode, ControlPlaneProblem};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::coordination::Lease;
use podlab_model::flowcontrol::FlowSchema;
use podlab_model::{Kind, ObjectKey, time};

use crate::lane::Power;
use crate::mark::Mark;
use crate::source::Source;

/// In the order of a request, and of [`Machine::parts`].
pub const PARTS: [ComponentName; 4] = [
    ComponentName::KubeApiserver,
    ComponentName::Etcd,
    ComponentName::KubeControllerManager,
    ComponentName::KubeScheduler,
];

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ControlPlane {
    pub machines: Vec<Machine>,
    pub quorum: Quorum,
}

#[derive(Clone, Debug, Serialize)]
pub struct Machine {
    pub name: Arc<str>,
    pub power: Power,
    pub parts: [Duty; 4],
    pub ailments: [Option<Ailment>; 4],
}

/// What is wrong with a part that runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Ailment {
    /// The API server can neither read nor write, since etcd has no quorum.
    NoEtcd,
    ExpiredCertificate,
    /// Requests wait in the queues of the API server.
    Overloaded,
    SlowDisk,
    /// The database of etcd has taken nine tenths of its quota.
    NearlyFull,
    /// etcd has raised the alarm NOSPACE, and takes no writes.
    NoSpace,
    /// Any of these, in a picture that shows only symptoms.
    Unnamed,
}

impl Ailment {
    #[must_use]
    pub fn mark(self) -> Mark {
        match self {
            Self::NoEtcd | Self::ExpiredCertificate | Self::NoSpace => Mark::Broken,
            _ => Mark::Starting,
        }
    }

    fn of(
        cluster: &Cluster,
        node: &ControlPlaneNode,
        part: ComponentName,
        problems: &[ControlPlaneProblem],
    ) -> Option<Self> {
        use ComponentName::{Etcd, KubeApiserver};
        let known = problems.iter().find_map(|problem| match (problem, part) {
            (ControlPlaneProblem::NoQuorum { .. }, KubeApiserver) => Some(Self::NoEtcd),
            (ControlPlaneProblem::NoSpace { .. }, Etcd) => Some(Self::NoSpace),
            (ControlPlaneProblem::SlowDisk { node: name, .. }, Etcd) => {
                (*name == node.name).then_some(Self::SlowDisk)
            }
            (ControlPlaneProblem::ExpiredCertificate { component, node: name, .. }, _) => {
                (*component == part && *name == node.name).then_some(Self::ExpiredCertificate)
            }
            _ => None,
        });

        let database = node.etcd.store().backend();
        known.or(match part {
            Etcd if database.size() > database.quota() / 10 * 9 => Some(Self::NearlyFull),
            KubeApiserver if is_overloaded(cluster, node) => Some(Self::Overloaded),
            _ => None,
        })
    }
}

/// The members of etcd that may vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Quorum {
    pub connected: usize,
    pub needed: usize,
    pub voters: usize,
}

/// What a part of the control plane does on one machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Duty {
    Serves,
    /// The API server runs, but the load balancer does not call it.
    TakenOut,
    Leader,
    Follower,
    /// The member of etcd runs, but has no leader to follow.
    Leaderless,
    HoldsLease,
    /// It no longer works, and the others wait until its lease runs out.
    StaleLease {
        from: SimTime,
        until: SimTime,
    },
    StandsBy,
    /// It is no member of etcd any more.
    Removed,
    Down,
}

impl Duty {
    #[must_use]
    pub fn mark(self) -> Mark {
        match self {
            Self::Serves | Self::Leader | Self::Follower | Self::HoldsLease | Self::StandsBy => {
                Mark::Ready
            }
            Self::Removed => Mark::Done,
            Self::Leaderless | Self::StaleLease { .. } => Mark::Waiting,
            Self::TakenOut | Self::Down => Mark::Broken,
        }
    }
}

impl Quorum {
    #[must_use]
    pub fn holds(self) -> bool {
        self.connected >= self.needed
    }
}

impl Machine {
    #[must_use]
    pub fn mark(&self) -> Mark {
        let parts = self.parts.iter().map(|duty| duty.mark());
        let parts = parts.chain(self.ailments.iter().flatten().map(|ailment| ailment.mark()));
        parts.fold(if self.power == Power::On { Mark::Ready } else { Mark::Broken }, Mark::max)
    }
}

impl ControlPlane {
    /// What one part does on each machine.
    pub fn duties(&self, part: ComponentName) -> impl Iterator<Item = Duty> {
        let index = PARTS.iter().position(|other| *other == part);
        self.machines.iter().filter_map(move |machine| Some(machine.parts[index?]))
    }

    /// What is wrong with one part on each machine.
    pub fn ailments(&self, part: ComponentName) -> impl Iterator<Item = Option<Ailment>> {
        let index = PARTS.iter().position(|other| *other == part);
        self.machines.iter().map(move |machine| machine.ailments[index?])
    }

    /// Whether a part does its work on any machine.
    #[must_use]
    pub fn works(&self, part: ComponentName) -> bool {
        self.duties(part).any(|duty| matches!(duty, Duty::Serves | Duty::Leader | Duty::HoldsLease))
    }

    #[must_use]
    pub fn is_well(&self) -> bool {
        self.machines.iter().all(|machine| machine.mark().is_well())
            && PARTS.into_iter().all(|part| self.works(part))
    }

    pub(crate) fn of(source: &Source<'_>) -> Option<Self> {
        let cluster = source.cluster;
        if !cluster.has_control_plane() {
            return None;
        }

        let summary = cluster.etcd_summary();
        let quorum = Quorum {
            connected: summary.connected,
            needed: summary.configuration.quorum(),
            voters: summary.configuration.voters.len(),
        };

        // Those of the control plane come first.
        let mut states = cluster.components();
        states.truncate(cluster.control_plane_nodes().len() * PARTS.len());

        let problems = cluster.control_plane_problems();
        let nodes = cluster.control_plane_nodes().iter().enumerate();
        let machines = nodes.filter(|(_, node)| node.is_installed()).map(|(index, node)| {
            let power = Power::of(cluster, &node.name);
            let duty = |part| {
                let own = states.iter().find(|it| it.component == part && it.node == node.name);
                let Some(own) = own else { return Duty::Down };
                let is_member = summary.configuration.members().any(|it| it == node.etcd.id());
                match part {
                    ComponentName::Etcd if !is_member => Duty::Removed,
                    ComponentName::KubeApiserver | ComponentName::Etcd if !own.is_up => Duty::Down,
                    ComponentName::KubeApiserver if cluster.is_in_rotation(index) => Duty::Serves,
                    ComponentName::KubeApiserver => Duty::TakenOut,
                    ComponentName::Etcd if !quorum.holds() => Duty::Leaderless,
                    ComponentName::Etcd if own.is_leader => Duty::Leader,
                    ComponentName::Etcd if power == Power::CutOff => Duty::Leaderless,
                    ComponentName::Etcd => Duty::Follower,
                    _ => elected_duty(cluster, own),
                }
            };
            let parts = PARTS.map(duty);
            let ailments = std::array::from_fn(|index| match parts[index] {
                Duty::Down | Duty::Removed => None,
                _ => Ailment::of(cluster, node, PARTS[index], &problems),
            });
            Machine { name: Arc::clone(&node.name), power, parts, ailments }
        });
        Some(Self { machines: machines.collect(), quorum })
    }
}

/// Whether requests wait in a priority level that several users share. The level of a single user
/// may be full by design.
fn is_overloaded(cluster: &Cluster, node: &ControlPlaneNode) -> bool {
    let flows = node.server.flow_control();
    let leads_to = |schema: &str, level: &str| {
        let object = cluster.object(&ObjectKey::new(Kind::FlowSchema, "", schema));
        let spec = object.as_ref().and_then(|it| it.get::<FlowSchema>()?.spec.as_ref());
        spec.is_some_and(|spec| spec.priority_level_configuration.name == level)
    };
    let mut queued = flows.levels().iter().filter(|(_, level)| level.waiting() > 0);
    queued.any(|(name, _)| {
        flows.usage().values().filter(|it| leads_to(&it.schema, name)).nth(1).is_some()
    })
}

fn elected_duty(cluster: &Cluster, state: &ComponentState) -> Duty {
    match (state.is_leader, state.is_up) {
        (true, _) => Duty::HoldsLease,
        (false, is_up) => {
            stale_lease(cluster, state).unwrap_or(if is_up { Duty::StandsBy } else { Duty::Down })
        }
    }
}

/// `None` unless the lease names this machine, and has not run out.
fn stale_lease(cluster: &Cluster, state: &ComponentState) -> Option<Duty> {
    let key = ObjectKey::new(Kind::Lease, "kube-system", state.component.as_str());
    let object = cluster.object(&key)?;
    let spec = object.get::<Lease>()?.spec.as_ref()?;

    // The holder is `master-1_UID`.
    let (holder, _) = spec.holder_identity.as_ref()?.split_once('_')?;
    let from = time::sim_time(spec.renew_time.as_ref()?.0);
    let until = from + SimDuration::from_secs(spec.lease_duration_seconds?.unsigned_abs().into());
    (holder == &*state.node && until > cluster.now()).then_some(Duty::StaleLease { from, until })
}
