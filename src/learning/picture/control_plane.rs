//! The control plane: what each of its parts does on each of its machines.

use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::view::ComponentState;
use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::coordination::Lease;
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
    Down,
}

impl Duty {
    #[must_use]
    pub fn mark(self) -> Mark {
        match self {
            Self::Serves | Self::Leader | Self::Follower | Self::HoldsLease | Self::StandsBy => {
                Mark::Ready
            }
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
        parts.fold(if self.power == Power::On { Mark::Ready } else { Mark::Broken }, Mark::max)
    }
}

impl ControlPlane {
    /// What one part does on each machine.
    pub fn duties(&self, part: ComponentName) -> impl Iterator<Item = Duty> {
        let index = PARTS.iter().position(|other| *other == part);
        self.machines.iter().filter_map(move |machine| Some(machine.parts[index?]))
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

        let nodes = cluster.control_plane_nodes().iter().enumerate();
        let machines = nodes.filter(|(_, node)| node.is_installed()).map(|(index, node)| {
            let power = Power::of(cluster, &node.name);
            let duty = |part| {
                let own = states.iter().find(|it| it.component == part && it.node == node.name);
                let Some(own) = own else { return Duty::Down };
                match part {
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
            Machine { name: Arc::clone(&node.name), power, parts: PARTS.map(duty) }
        });
        Some(Self { machines: machines.collect(), quorum })
    }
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
