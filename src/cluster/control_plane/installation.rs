//! What `kubeadm init`, `join` and `reset` do to the control plane: a new etcd with its first
//! objects, members that come and go, and a machine that has none of it.

use podlab_apiserver::{Body, Request, Verb};
use podlab_engine::CauseId;
use podlab_host::link::EtcdMember;
use podlab_host::manifests::{Manifest, Manifests};
use podlab_machine::data::etcd::Call;
use podlab_model::version::Version;
use podlab_model::{Object, ObjectKey};

use super::bootstrap::Bootstrap;
use super::etcd_data;
use super::etcd_membership::EtcdSummary;
use super::static_pods::COMPONENTS;
use super::transport::Transport;
use super::{ControlPlane, Etcd, first_objects, standard_objects};
use crate::actor::{ActorId, Actors, Role};
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::networking::fabric::Fabric;
use crate::spec::ClusterSpec;
use crate::state::Cluster;

/// What kubeadm knows when it writes the manifests of a machine.
#[derive(Clone, Copy)]
pub(crate) struct Installation<'a> {
    pub(crate) host: ControlPlaneIndex,
    pub(crate) version: Version,
    pub(crate) spec: &'a ClusterSpec,
}

impl Installation<'_> {
    pub(crate) fn manifests(self) -> Vec<Manifest> {
        COMPONENTS.map(|component| self.manifest(component)).into()
    }

    pub(crate) fn manifest(self, component: ComponentName) -> Manifest {
        let blueprint = &self.spec.blueprint();
        Manifests { host: self.host.0, version: self.version, blueprint }.of(component)
    }

    pub(super) fn default_flags(self, component: ComponentName) -> Vec<String> {
        let blueprint = &self.spec.blueprint();
        Manifests { host: self.host.0, version: self.version, blueprint }.default_flags(component)
    }
}

impl ControlPlane {
    /// The next etcd that starts without data on this machine begins a new cluster.
    pub(crate) fn allow_new_etcd(&mut self, host: ControlPlaneIndex) {
        self.etcd_disks.founder = Some(host);
    }

    /// The members of a summary as the machine `from` finds them.
    pub(crate) fn etcd_members(
        &self,
        summary: &EtcdSummary,
        from: &str,
        fabric: &Fabric,
    ) -> Vec<EtcdMember> {
        let members = summary.configuration.members().map(|id| EtcdMember {
            id: id.0,
            address: self.etcd_peers.get(id).address.clone(),
            is_voter: summary.configuration.is_voter(id),
            is_reachable: self.nodes.iter().any(|host| {
                host.etcd.id() == id && host.is_etcd_running() && fabric.can_reach(from, &host.name)
            }),
        });
        members.collect()
    }
}

impl Transport<'_> {
    pub(crate) fn update_as_api_server(&mut self, object: Object) {
        self.send_as_api_server(Verb::Update, &object.key(), Body::Object(object));
    }

    /// Nobody waits for the answer.
    pub(crate) fn send_as_api_server(&mut self, verb: Verb, key: &ObjectKey, body: Body) {
        let id = hooks_actor(self.actors);
        let identity = &self.actors[id].identity;
        let request =
            Request::new(&identity.user, &identity.agent, verb, key.kind, &*key.namespace);
        self.send_as(id, CauseId::NONE, request.named(&*key.name).body(body));
    }
}

pub(super) fn hooks_actor(actors: &Actors) -> ActorId {
    actors.position(|actor| actor.role == Role::Bootstrap).expect("every cluster has it")
}

impl Cluster {
    /// Whether any machine has been set up to run the control plane.
    #[must_use]
    pub fn has_control_plane(&self) -> bool {
        self.control_plane.nodes.iter().any(|host| host.is_installed)
    }

    /// Stops the four components for good, and lets the machine forget its etcd member.
    pub(crate) fn uninstall_control_plane(&mut self, host: ControlPlaneIndex, cause: CauseId) {
        for component in COMPONENTS {
            self.stop_process(component, host, cause);
            self.control_plane[host].static_pods.apply(component, None);
            self.control_plane[host].static_pods.unpark(component);
        }
        self.control_plane[host].is_installed = false;

        // Data that is still on the disk stays that of its member.
        let node = self.machine_of(host).expect("kubeadm runs on a machine");
        if etcd_data::read(&self.nodes[node], etcd_data::DATA_DIR).is_none() {
            let Etcd { mut members, disks, .. } = self.control_plane.etcd(&self.networking.fabric);
            disks.vacate(host, &mut members, self.seed);
        }
    }

    /// Runs periodically. The first API server of a new cluster creates the first objects, and what
    /// all machines share begins to watch.
    pub(super) fn complete_new_cluster(&mut self) {
        let Some(host) = self.control_plane.etcd_disks.founded else { return };
        if !self.control_plane[host].is_server_running() {
            return;
        }
        self.control_plane.etcd_disks.founded = None;

        let servers = vec![self.control_plane[host].address];
        self.control_plane.bootstrap = Bootstrap::new(servers, first_objects(&self.spec));
        standard_objects::install_flow_control(self);
        let hooks = hooks_actor(&self.actors);
        self.transport().stop_actor(hooks);

        for id in self.actors.indices() {
            if self.actors[id].role.is_shared() && !self.actors[id].is_up {
                // The load balancer has not noticed the server yet.
                self.actors[id].server = Some(host);
                self.on_start(id, self.actors[id].incarnation);
            }
        }
    }

    /// Proposes a change to etcd's leader, and does not wait for it.
    pub(crate) fn change_etcd_members(
        &mut self,
        from: ControlPlaneIndex,
        call: &Call,
    ) -> Result<(), String> {
        let Etcd { mut members, etcdctl, .. } = self.control_plane.etcd(&self.networking.fabric);
        let leader =
            members.hosts.iter().find(|host| host.is_etcd_running() && host.etcd.is_leader());
        let leader = leader.and_then(|host| members.reachable(from, host.etcd.id()));
        let leader = leader.ok_or("context deadline exceeded")?;

        let change = members.change_for(leader, call).map_err(|error| error.to_string())?;
        let change = change.expect("only changes of members are asked for");
        let request = etcdctl.next_request();
        self.with_etcd(leader.etcd(), |member, now, out| {
            member.change_membership(now, request, change, out)
        });
        Ok(())
    }
}
