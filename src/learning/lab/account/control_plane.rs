//! Whether the API can be written to, and who leads. No object says so while etcd is down, so this
//! looks at the processes.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName, ControlPlaneProblem};

use super::chronicle::Chronicle;
use super::fact::Fact;

#[derive(Clone, Debug)]
pub(super) struct ControlPlane {
    /// What keeps kubectl from changing anything.
    obstacle: Option<Fact>,
    members: usize,
    /// A member of etcd that is cut off, and still believes that it leads.
    lone_leader: Option<Arc<str>>,
    etcd: Election,
    scheduler: Election,
    manager: Election,
}

/// Among the masters that can be reached.
#[derive(Clone, Debug)]
struct Election {
    leader: Option<Arc<str>>,
    has_candidate: bool,
}

impl ControlPlane {
    pub(super) fn of(cluster: &Cluster) -> Self {
        let components = cluster.components();
        let election = |component| {
            let own = components.iter().filter(|it| it.component == component);
            let mut running =
                own.filter(|it| it.is_up && !cluster.is_partitioned(&it.node)).peekable();
            let has_candidate = running.peek().is_some();
            Election {
                has_candidate,
                leader: running.find(|it| it.is_leader).map(|it| Arc::clone(&it.node)),
            }
        };

        let etcd = election(ComponentName::Etcd);
        let obstacle =
            cluster.control_plane_problems().into_iter().find_map(|problem| match problem {
                ControlPlaneProblem::NoQuorum { connected, voters, quorum } => {
                    Some(Fact::NoQuorum { connected, voters, quorum })
                }
                ControlPlaneProblem::NoSpace { .. } => Some(Fact::EtcdFull {}),
                ControlPlaneProblem::ExpiredCertificate {
                    component: ComponentName::KubeApiserver,
                    ..
                } => Some(Fact::CertificatesExpired {}),
                _ => None,
            });
        let obstacle = obstacle
            .or((!election(ComponentName::KubeApiserver).has_candidate)
                .then_some(Fact::NoApiServer {}))
            .or(etcd.leader.is_none().then_some(Fact::NoEtcdLeader {}));

        let mut cut_off = components.iter().filter(|it| cluster.is_partitioned(&it.node));
        let lone =
            cut_off.find(|it| it.component == ComponentName::Etcd && it.is_up && it.is_leader);
        Self {
            obstacle,
            lone_leader: lone.map(|it| Arc::clone(&it.node)),
            members: cluster.etcd_summary().connected,
            etcd,
            scheduler: election(ComponentName::KubeScheduler),
            manager: election(ComponentName::KubeControllerManager),
        }
    }

    pub(super) fn observe(&mut self, cluster: &Cluster, chronicle: &mut Chronicle) {
        let old = std::mem::replace(self, Self::of(cluster));
        if matches!(self.obstacle, Some(Fact::NoQuorum { .. })) {
            chronicle.retract(|it| matches!(it, Fact::QuorumHolds { .. }));
        }
        let mut tell = |fact| chronicle.tell(cluster.now(), fact);

        if let Some(obstacle) = self.obstacle.clone().filter(|_| self.obstacle != old.obstacle) {
            tell(obstacle);
        }
        if self.members < old.members && cluster.etcd_summary().has_quorum() {
            let voters = cluster.etcd_summary().configuration.voters.len();
            tell(Fact::QuorumHolds { connected: self.members, voters });
        }
        if let Some(node) = self.etcd.leader.clone().filter(|_| self.etcd.leader != old.etcd.leader)
        {
            tell(Fact::EtcdLeader { node });
        }
        if let Some(node) = old.lone_leader.clone().filter(|_| self.lone_leader.is_none())
            && cluster.is_on(&node)
            && cluster.is_partitioned(&node)
        {
            tell(Fact::StepsDown { node });
        }
        if self.is_writable() && !old.is_writable() {
            tell(Fact::ApiBack {});
        }

        if self.scheduler.leader != old.scheduler.leader {
            tell(
                self.scheduler
                    .leader
                    .clone()
                    .map_or(Fact::NoScheduler {}, |node| Fact::Scheduler { node }),
            );
        }
        if self.manager.leader != old.manager.leader {
            tell(
                self.manager
                    .leader
                    .clone()
                    .map_or(Fact::NoManager {}, |node| Fact::Manager { node }),
            );
        }
    }

    pub(super) fn is_writable(&self) -> bool {
        self.obstacle.is_none()
    }

    /// Whether controllers can act, so that their waits end.
    pub(super) fn has_controllers(&self) -> bool {
        self.is_writable() && self.manager.leader.is_some()
    }

    /// The first component that does not do its work.
    pub(super) fn unwell(&self) -> Option<ComponentName> {
        match &self.obstacle {
            Some(Fact::NoApiServer {} | Fact::CertificatesExpired {}) => {
                Some(ComponentName::KubeApiserver)
            }
            Some(_) => Some(ComponentName::Etcd),
            None if self.manager.leader.is_none() => Some(ComponentName::KubeControllerManager),
            None => self.scheduler.leader.is_none().then_some(ComponentName::KubeScheduler),
        }
    }

    pub(super) fn wait(&self) -> Option<Fact> {
        let is_open = |election: &Election| election.leader.is_none() && election.has_candidate;
        let waits = self.is_writable() && (is_open(&self.scheduler) || is_open(&self.manager));
        waits.then_some(Fact::WaitsForLease {})
    }
}
