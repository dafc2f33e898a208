//! Cluster boot: builds the machines and processes of a spec and schedules their start.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;

use podlab_apiserver::{ApiServer, User};
use podlab_client::{EffectBuffer, Identity};
use podlab_engine::trace::Recording;
use podlab_engine::{Agenda, CauseId, Seed, SimDuration, SimTime, SortedMap, Trace};
use podlab_etcd::{Member, MemberId, Settings, Store};
use podlab_host::manifests::Manifest;
use podlab_host::state::Hosts;
use podlab_kubelet::{Kubelet, KubeletConfig, NodeNetwork};
use podlab_machine::{Catalogue, Machine, fs};
use podlab_model::jwt::Key;
use podlab_model::{Meta, Pod};
use podlab_scheduler::Scheduler;

use crate::actor::{Actor, ActorId, Role};
use crate::control_plane::ControlPlane;
use crate::control_plane::installation::Installation;
use crate::control_plane::launch::Controllers;
use crate::control_plane::manager::new_manager;
use crate::control_plane::node::ControlPlaneNode;
use crate::control_plane::server_files::AuditSink;
use crate::control_plane::standard_objects;
use crate::control_plane::static_pods::StaticPods;
use crate::external::ExternalClients;
use crate::fast_start::FastStart;
use crate::host::sshd;
use crate::host::sshd::SshServers;
use crate::index::{ControlPlaneIndex, IndexVec};
use crate::kubectl::Kubectl;
use crate::limits::Limits;
use crate::monitoring::Monitoring;
use crate::networking::Networking;
use crate::networking::load_clients::LoadClients;
use crate::networking::reverse_proxy::ReverseProxy;
use crate::nodes::hardware::{control_plane_pool, kubelet_config, machine_config};
use crate::nodes::node::ClusterNode;
use crate::nodes::{Nodes, Placement};
use crate::pki::Pki;
use crate::signal::Signal;
use crate::spec::{ClusterSpec, NodePool, SpecError};
use crate::state::Cluster;
use crate::storage::Storage;
use crate::trace::contacts::Contacts;
use crate::trace::last_request::LastRequest;
use crate::workstation::{self, Workplace, WorkstationState};

/// When the hooks of kube-apiserver run after its start, and when the other components come up.
const HOOKS_DELAY: SimDuration = SimDuration::from_millis(5);
const START_DELAY: SimDuration = SimDuration::from_millis(20);

impl Cluster {
    /// Builds a cluster and schedules the start of every component, without running anything.
    ///
    /// # Errors
    /// If the spec is invalid.
    pub fn boot(
        mut spec: ClusterSpec,
        catalogue: Arc<Catalogue>,
        seed: Seed,
        recording: Recording,
    ) -> Result<Self, SpecError> {
        spec.check()?;
        spec.add_defaults_of_profile();
        spec.add_internet_names();
        if spec.is_bare() {
            // No network plugin is built into a bare machine.
            spec.network.get_or_insert_default();
        }

        let catalogue = if spec.profile.is_some() {
            Arc::new(catalogue.with_public_stand_ins())
        } else if spec.stand_in_images {
            Arc::new(catalogue.with_stand_ins())
        } else {
            catalogue
        };

        let hosts = Hosts::new(spec.blueprint(), seed);
        let mut cluster = Self {
            now: spec.start_time(),
            agenda: Agenda::new(),
            seed,
            trace: Trace::new(recording),
            actors: IndexVec::default(),
            control_plane: ControlPlane::new(&spec),
            nodes: Nodes::default(),
            hall: None,
            pki: Pki::new(spec.control_planes as usize, spec.start_time(), &hosts.authority),
            hosts,
            tools: SortedMap::new(),
            sshd: SshServers::default(),
            networking: Networking::new(&spec, seed),
            loads: LoadClients::new(&spec.dns.domain),
            reverse_proxy: ReverseProxy::default(),
            last_request: LastRequest::default(),
            contacts: Contacts::default(),
            rehearsal: None,
            monitoring: Monitoring::default(),
            storage: Storage::new(signing_key(&spec, seed), &spec.disks),
            workstation: WorkstationState::default(),
            workplace: Workplace::own(workstation::NAME, &catalogue),
            kubectl: Kubectl::new(spec.kubeconfig()),
            external: ExternalClients::default(),
            limits: Limits::default(),
            steps: 0,
            fast_start: FastStart::default(),
            spec: Arc::new(spec),
        };

        cluster.kubeconfig_file().install();

        // The order of the actors decides their numbers, and so their random streams and start
        // times.
        cluster.add_control_plane_nodes();
        cluster.add_actor(
            Role::Bootstrap,
            "kube-apiserver",
            "kube-apiserver",
            "",
            "system:apiserver",
            &["system:masters"],
        );
        cluster.add_actor(
            Role::Network,
            "kube-proxy",
            "kube-proxy",
            "",
            "system:kube-proxy",
            &["system:node-proxier"],
        );
        cluster.add_actor(
            Role::Provisioner,
            "podlab-disk provisioner",
            "podlab-disk",
            "",
            "system:serviceaccount:kube-system:podlab-disk",
            &[],
        );

        cluster.add_nodes(&catalogue);
        cluster.leave_machines_bare();
        cluster.set_up_profile();
        for index in cluster.nodes.indices() {
            write_host_files(&cluster.spec, &mut cluster.nodes[index].machine)?;
        }
        cluster.build_hall();
        standard_objects::install(&mut cluster);
        let groups = ["system:masters"];
        cluster.add_actor(
            Role::ApiServices,
            "kube-aggregator",
            "kube-aggregator",
            "",
            "system:apiserver",
            &groups,
        );

        cluster.start_everything();
        Ok(cluster)
    }

    fn add_control_plane_nodes(&mut self) {
        let names: Vec<String> = self.spec.control_plane_names().collect();
        let ids: Vec<MemberId> = (1..=names.len() as u64).map(MemberId).collect();
        let settings = Settings {
            fsync: SimDuration::from_micros(self.spec.delays.disk),
            ..Settings::default()
        };
        let key = signing_key(&self.spec, self.seed);
        let pods = Some(self.spec.pod_subnet());

        for (index, name) in names.iter().enumerate() {
            let scheduler = self.add_leader_elected_actor(
                Role::Scheduler(ControlPlaneIndex(index)),
                "kube-scheduler",
                name,
            );
            let manager = self.add_leader_elected_actor(
                Role::ControllerManager(ControlPlaneIndex(index)),
                "kube-controller-manager",
                name,
            );

            let random = self.seed.stream(&format!("kube-apiserver {name}"));
            let mut server = ApiServer::new(name.as_str(), random);
            server.configure(self.spec.server_options().expect("the spec has been validated"));
            let server = server.with_signing_key(key.clone());
            let server = server.with_feature_gates(self.spec.feature_gates);

            let founders = &ids[..self.spec.joined_control_planes()];
            let mut etcd = match founders.get(index) {
                Some(id) => Member::bootstrap(*id, founders, Store::new(), settings, self.seed),
                None => Member::joining(ids[index], settings, self.seed),
            };
            etcd.set_quota(self.spec.etcd_quota_bytes().expect("the spec has been validated"));

            self.control_plane.nodes.push(ControlPlaneNode {
                name: name.as_str().into(),
                address: self.spec.control_plane_address(ControlPlaneIndex(index)),
                etcd,
                server,
                scheduler: (scheduler, new_scheduler(self.spec.scheduler.as_ref())),
                manager: (
                    manager,
                    new_manager(&self.spec, self.seed, &Controllers::default(), pods),
                ),
                is_installed: true,
                is_on: true,
                etcd_is_up: true,
                server_is_up: true,
                server_incarnation: 0,
                etcd_wake_at: None,
                server_wake_at: None,
                etcd_group: 0,
                audit_sink: AuditSink::default(),
                static_pods: StaticPods::new(Installation {
                    host: ControlPlaneIndex(index),
                    version: self.spec.release(None),
                    spec: &self.spec,
                }),
            });
        }
    }

    fn add_leader_elected_actor(&mut self, role: Role, program: &str, host: &str) -> ActorId {
        let actor = if self.spec.control_planes > 1 {
            format!("{program} {host}")
        } else {
            program.to_owned()
        };
        self.add_actor(role, &actor, program, host, &format!("system:{program}"), &[])
    }

    pub(crate) fn add_actor(
        &mut self,
        role: Role,
        actor: &str,
        agent: &str,
        host: &str,
        user: &str,
        groups: &[&str],
    ) -> ActorId {
        let id = self.actors.next_index();
        let groups =
            groups.iter().chain(&["system:authenticated"]).map(|group| Arc::from(*group)).collect();
        let user = Arc::new(User { name: user.into(), groups, ..User::default() });
        let identity =
            Identity { actor: actor.into(), user, agent: agent.into(), host: host.into() };

        let mut effects = EffectBuffer::default();
        effects.set_fast_start(self.fast_start.is_on);

        self.actors.push(Actor {
            id,
            role,
            identity,
            effects,
            random: self.seed.stream(&format!("{actor} {}", id.0)),
            is_up: false,
            incarnation: 0,
            server: None,
            crashes: 0,
            started_at: SimTime::ZERO,
        });
        id
    }

    /// Adds the actor of a program in a container, authenticated as the Pod's ServiceAccount.
    pub(crate) fn add_pod_actor(
        &mut self,
        placement: Placement,
        role: Role,
        agent: &str,
    ) -> Option<(ActorId, Arc<Pod>)> {
        let pod = Arc::clone(self.nodes.pod_of(placement)?);
        let host = Arc::clone(&self.nodes[placement.node].name);
        let namespace = pod.metadata.namespace();
        let account = pod.spec.service_account_name.as_deref().unwrap_or("default");
        let user = format!("system:serviceaccount:{namespace}:{account}");
        let groups = ["system:serviceaccounts", &format!("system:serviceaccounts:{namespace}")];

        let id = self.add_actor(role, pod.metadata.name(), agent, &host, &user, &groups);
        self.actors[id].is_up = true;
        self.actors[id].started_at = self.now;
        Some((id, pod))
    }

    fn add_nodes(&mut self, catalogue: &Arc<Catalogue>) {
        let spec = Arc::clone(&self.spec);
        if spec.control_plane_nodes {
            for (index, name) in spec.control_plane_names().enumerate() {
                let mut pool = control_plane_pool();
                if spec.profile.is_some() && spec.worker_count() == 0 {
                    pool.taints.clear();
                }
                pool.labels
                    .extend(spec.hall.iter().flat_map(|hall| hall.control_plane_labels(index)));
                let manifests =
                    self.control_plane[ControlPlaneIndex(index)].installation(&spec).manifests();
                self.add_node(
                    &name,
                    spec.control_plane_address(ControlPlaneIndex(index)),
                    &pool,
                    &manifests,
                    catalogue,
                );
            }
        }

        let mut number = 0;
        for pool in spec.pools() {
            for name in pool.names() {
                self.add_node(&name, spec.worker_address(number), &pool, &[], catalogue);
                number += 1;
            }
        }
    }

    pub(crate) fn add_node(
        &mut self,
        name: &str,
        address: IpAddr,
        pool: &NodePool,
        manifests: &[Manifest],
        catalogue: &Arc<Catalogue>,
    ) {
        let groups = ["system:nodes"];
        let index = self.nodes.next_index();
        let actor = self.add_actor(
            Role::Kubelet(index),
            &format!("kubelet {name}"),
            "kubelet",
            name,
            &format!("system:node:{name}"),
            &groups,
        );

        let mut machine = Machine::new(machine_config(name, pool), Arc::clone(catalogue));
        // kubeadm pulls the images of the control plane before it writes the manifests
        // (`preflight`, `ImagePullCheck`).
        for manifest in manifests {
            // An image missing from the catalogue is pulled normally, and the Pod reports the
            // failure.
            drop(machine.preload_image(&manifest.image));
            manifest.install(&mut machine);
        }
        if !manifests.is_empty() && self.spec.profile.is_none() {
            sshd::install_etcdctl_variables(&mut machine);
        }
        for image in &pool.images {
            // An image missing from the catalogue is pulled normally, and the Pod reports the
            // failure.
            drop(machine.import_image(image));
        }

        let network =
            NodeNetwork { is_missing: self.spec.network.is_some(), ..NodeNetwork::default() };
        let cluster_domain = self.spec.dns.domain.as_str().into();
        let config = KubeletConfig {
            network,
            version: self.spec.release(Some(pool)),
            cluster_domain,
            ..kubelet_config(name, address, pool)
        };
        let config = Arc::new(config);

        let mut kubelet = Kubelet::new(Arc::clone(&config));
        if !manifests.is_empty() {
            podlab_kubelet::probe::control_plane::presume_started(&mut kubelet);
        }

        let node = ClusterNode {
            name: name.into(),
            actor,
            kubelet,
            config,
            machine,
            is_on: true,
            wake_at: None,
            sockets: BTreeMap::new(),
            streams: BTreeMap::new(),
        };

        self.nodes.push(node);
        let node_count = self.limits.add_node(pool);
        for host in self.control_plane.nodes.iter_mut() {
            host.server.set_limits_for_nodes(node_count);
        }
        self.install_host_files(index, pool);
    }

    fn start_everything(&mut self) {
        let joined = self.spec.joined_control_planes();
        for control_plane in self.control_plane.nodes.indices().take(joined) {
            self.boot_etcd(control_plane);
        }
        for control_plane in self.control_plane.nodes.indices().take(joined) {
            self.boot_server(control_plane);
        }

        for index in self.actors.indices() {
            let actor = &self.actors[index];
            if self.waits_for_kubeadm(actor.role) {
                continue;
            }

            // kube-apiserver's post-start hooks run before any client connects.
            let delay = if actor.role == Role::Bootstrap { HOOKS_DELAY } else { START_DELAY };

            // Stagger the starts, as machines are powered on one after another.
            let after = delay + SimDuration::from_micros(137 * u64::from(index.0));
            let signal = Signal::Start { actor: actor.id, incarnation: actor.incarnation };
            self.schedule_after(after, signal);
        }
        self.schedule_after(crate::control_plane::balancer::CHECK_PERIOD, Signal::BalancerCheck);
    }

    /// Starts a process with fresh in-memory state.
    pub(crate) fn on_start(&mut self, id: ActorId, incarnation: u32) {
        let actor = &self.actors[id];
        // The process may have been started, or stopped again, since this start was scheduled.
        if actor.is_up || actor.incarnation != incarnation {
            return;
        }

        // An actor without a host stands for something that all machines share.
        let role = actor.role;
        let host = &actor.identity.host;
        if !host.is_empty() && !self.is_on(host) {
            return;
        }

        if let Role::Kubelet(node) = role
            && incarnation == 0
            && !self.hosts.is_as_kubeadm_left_it(self.nodes[node].view())
        {
            return self.boot_services(node);
        }

        let actor = &mut self.actors[id];
        actor.is_up = true;
        actor.started_at = self.now;

        // A restarted process has lost its memory, and reads its kubeconfig anew.
        if incarnation > 0 {
            self.pki.load_client(&mut self.actors[id], &self.nodes);
            match role {
                Role::Scheduler(control_plane) => {
                    let host = &mut self.control_plane[control_plane];
                    let config = host.static_pods.scheduler.as_ref();
                    host.scheduler.1 = new_scheduler(config.or(self.spec.scheduler.as_ref()));
                }
                Role::ControllerManager(control_plane) => {
                    let pods = self.control_plane[control_plane].pod_subnet();
                    let host = &mut self.control_plane[control_plane];
                    host.manager.1 =
                        new_manager(&self.spec, self.seed, &host.static_pods.controllers, pods);
                }
                _ => {}
            }
        }

        self.call_actor(id, CauseId::NONE, None);
    }
}

pub(crate) fn write_host_files(spec: &ClusterSpec, machine: &mut Machine) -> Result<(), SpecError> {
    for (path, text) in &spec.host_files {
        let file = fs::Node::File(fs::File::new(text.as_bytes(), 0o600));
        let replaced = machine.host_files_mut().put(&fs::path::parts("/", path), file);
        if !path.starts_with('/') || matches!(replaced, Err(_) | Ok(Some(fs::Node::Directory(_)))) {
            return Err(SpecError::HostFile(path.clone()));
        }
    }
    Ok(())
}

fn new_scheduler(config: Option<&podlab_scheduler::Configuration>) -> Scheduler {
    match config {
        Some(config) => Scheduler::configured(config).expect("it has been validated"),
        None => Scheduler::default(),
    }
}

/// The ServiceAccount token signing key, shared by the API servers and controller managers.
pub(crate) fn signing_key(spec: &ClusterSpec, seed: Seed) -> Key {
    spec.signing_key
        .clone()
        .unwrap_or_else(|| Key::new(seed.stream("service account signing key").uuid().as_bytes()))
}

pub(crate) fn manager_options(spec: &ClusterSpec) -> podlab_controllers::Options {
    podlab_controllers::Options::for_nodes(
        spec.worker_count() as usize + spec.control_planes as usize,
    )
}
