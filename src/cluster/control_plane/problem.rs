//! What is wrong with the control plane, for screens and goals.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_model::version::{KUBELET_SKEW_MAX, Version};

use crate::control_plane::node::ControlPlaneNode;
use crate::fault::ComponentName;
use crate::state::Cluster;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ControlPlaneProblem {
    NoQuorum {
        connected: usize,
        voters: usize,
        quorum: usize,
    },
    /// Its member runs, but in another group than the last leader.
    SeparateEtcd {
        node: Arc<str>,
    },
    UnstartedMember {
        id: u64,
        address: String,
    },
    /// In bytes.
    NoSpace {
        in_use: u64,
        quota: u64,
    },
    /// One write takes longer than the heartbeat interval.
    SlowDisk {
        node: Arc<str>,
        fsync: SimDuration,
    },
    CannotStart {
        component: ComponentName,
        node: Arc<str>,
        error: String,
    },
    /// `is_renewed`: the file is valid again, but the process has not read it.
    ExpiredCertificate {
        component: ComponentName,
        node: Arc<str>,
        is_renewed: bool,
    },
    ExpiredKubeconfig,
    /// A component is newer or older than the version skew policy allows beside an API server.
    VersionSkew {
        component: ComponentName,
        node: Arc<str>,
        version: Version,
        server: Version,
    },
}

impl ControlPlaneProblem {
    /// Its name in goals, and the component and machine concerned, which may be empty.
    #[must_use]
    pub fn subject(&self) -> (&'static str, &'static str, &str) {
        match self {
            Self::NoQuorum { .. } => ("NoQuorum", "etcd", ""),
            Self::SeparateEtcd { node } => ("SeparateEtcd", "etcd", node),
            Self::UnstartedMember { .. } => ("UnstartedMember", "etcd", ""),
            Self::NoSpace { .. } => ("NoSpace", "etcd", ""),
            Self::SlowDisk { node, .. } => ("SlowDisk", "etcd", node),
            Self::CannotStart { component, node, .. } => ("CannotStart", component.as_str(), node),
            Self::ExpiredCertificate { component, node, .. } => {
                ("ExpiredCertificate", component.as_str(), node)
            }
            Self::ExpiredKubeconfig => ("ExpiredCertificate", "kubectl", ""),
            Self::VersionSkew { component, node, .. } => ("VersionSkew", component.as_str(), node),
        }
    }
}

impl Cluster {
    #[must_use]
    pub fn control_plane_problems(&self) -> Vec<ControlPlaneProblem> {
        let mut problems = self.etcd_problems();
        for host in self.control_plane.nodes.iter().filter(|host| host.is_on) {
            problems.extend(self.process_problems(host));
        }
        let servers = &self.control_plane.nodes;
        problems.extend(self.pki.problems(servers, &self.actors, &self.nodes, self.now));
        problems.extend(self.version_problems());
        problems
    }

    fn etcd_problems(&self) -> Vec<ControlPlaneProblem> {
        let summary = self.etcd_summary();
        let mut problems = Vec::new();
        let members = &summary.configuration;
        if !summary.has_quorum() {
            problems.push(ControlPlaneProblem::NoQuorum {
                connected: summary.connected,
                voters: members.voters.len(),
                quorum: members.quorum(),
            });
        }

        for id in members.members() {
            let peer = self.control_plane.etcd_peers.get(id);
            if peer.host.is_none() {
                problems.push(ControlPlaneProblem::UnstartedMember {
                    id: id.0,
                    address: peer.address.clone(),
                });
            }
        }

        if let Some(store) = self.store().filter(|store| store.is_read_only()) {
            problems.push(ControlPlaneProblem::NoSpace {
                in_use: store.backend().in_use(),
                quota: store.backend().quota(),
            });
        }
        problems
    }

    fn process_problems(&self, host: &ControlPlaneNode) -> Vec<ControlPlaneProblem> {
        let node = || Arc::clone(&host.name);
        let settings = host.etcd.raft().settings();
        let mut problems = Vec::new();

        for (component, error) in &host.static_pods.failures {
            problems.push(ControlPlaneProblem::CannotStart {
                component: *component,
                node: node(),
                error: error.clone(),
            });
        }

        if host.is_etcd_running() && host.etcd_group != self.control_plane.etcd_peers.current_group
        {
            problems.push(ControlPlaneProblem::SeparateEtcd { node: node() });
        }
        if host.is_etcd_running() && settings.fsync > settings.heartbeat {
            problems.push(ControlPlaneProblem::SlowDisk { node: node(), fsync: settings.fsync });
        }
        problems
    }

    /// Source: the version skew policy.
    fn version_problems(&self) -> Vec<ControlPlaneProblem> {
        let servers: Vec<Version> =
            self.control_plane.nodes.iter().map(ControlPlaneNode::server_version).collect();
        let mut problems = Vec::new();

        let mut check = |component,
                         node: &Arc<str>,
                         version: Version,
                         servers: &[Version],
                         (older, newer): (u32, u32)| {
            let unsupported = servers.iter().find(|server| {
                version.minor + older < server.minor || version.minor > server.minor + newer
            });
            problems.extend(unsupported.map(|&server| ControlPlaneProblem::VersionSkew {
                component,
                node: Arc::clone(node),
                version,
                server,
            }));
        };

        for host in self.control_plane.nodes.iter() {
            for (&component, &version) in &host.static_pods.versions {
                match component {
                    ComponentName::KubeApiserver => {
                        check(component, &host.name, version, &servers, (1, 1))
                    }
                    // They talk to the API server of their own machine.
                    _ => check(component, &host.name, version, &[host.server_version()], (1, 0)),
                }
            }
        }

        for node in self.nodes.iter() {
            check(
                ComponentName::Kubelet,
                &node.name,
                node.config.version,
                &servers,
                (KUBELET_SKEW_MAX, 0),
            );
        }

        problems
    }
}
