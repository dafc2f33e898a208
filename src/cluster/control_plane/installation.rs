//! What `kubeadm init`, `join` and `reset` do to the control plane: a new etcd with its first
//! objects, members that come and go, and a machine that has none of it.

use std::sync::Arc;

use podlab_apiserver::{Body, Request, Verb};
use podlab_engine::CauseId;
use podlab_etcd::MemberId;
use podlab_machine::data::etcd::Call;
use podlab_model::Object;

use super::bootstrap::Bootstrap;
use super::etcd_data;
use super::static_pods::COMPONENTS;
use super::{Etcd, first_objects, standard_objects};
use crate::actor::{ActorId, Role};
use crate::index::ControlPlaneIndex;
use crate::state::Cluster;

/// A machine's place among the members of etcd.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Seat {
    pub(crate) id: MemberId,
    pub(crate) is_voter: bool,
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

    /// The next etcd that starts without data on this machine begins a new cluster.
    pub(crate) fn allow_new_etcd(&mut self, host: ControlPlaneIndex) {
        self.control_plane.etcd_disks.founder = Some(host);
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
        let hooks = self.hooks_actor();
        self.transport().stop_actor(hooks);

        for id in self.actors.indices() {
            if self.actors[id].role.is_shared() && !self.actors[id].is_up {
                // The load balancer has not noticed the server yet.
                self.actors[id].server = Some(host);
                self.on_start(id, self.actors[id].incarnation);
            }
        }
    }

    fn hooks_actor(&self) -> ActorId {
        self.actors.position(|actor| actor.role == Role::Bootstrap).expect("every cluster has it")
    }

    pub(crate) fn write_as_api_server(&mut self, verb: Verb, object: Object) {
        let id = self.hooks_actor();
        if verb == Verb::Create {
            // This one is tried until it succeeds.
            let mut ctx = self.actors[id].context(self.now, CauseId::NONE, &mut self.trace);
            self.control_plane.bootstrap.create(object, &mut ctx);
            return self.transport().apply_effects(id);
        }

        let identity = &self.actors[id].identity;
        let request =
            Request::new(&identity.user, &identity.agent, verb, object.kind(), object.namespace());
        self.send_as_api_server(request.named(object.name()).body(Body::Object(object)));
    }

    /// Nobody waits for the answer.
    pub(crate) fn send_as_api_server(&mut self, mut request: Request) {
        let id = self.hooks_actor();
        request.user = Arc::clone(&self.actors[id].identity.user);
        request.agent = Arc::clone(&self.actors[id].identity.agent);
        self.transport().send_as(id, CauseId::NONE, request);
    }

    /// The member that has this machine's address, whether it has started or not.
    pub(crate) fn etcd_seat_of(&self, host: ControlPlaneIndex) -> Option<Seat> {
        let address = self.control_plane[host].address.to_string();
        let configuration = self.etcd_summary().configuration;
        let peers = &self.control_plane.etcd_peers;
        let id = configuration.members().find(|id| peers.get(*id).address == address)?;
        Some(Seat { id, is_voter: configuration.is_voter(id) })
    }

    /// The value of etcd's `--initial-cluster` for a member that has been added.
    pub(crate) fn etcd_initial_cluster(&self) -> String {
        let hosts = self.control_plane.nodes.iter_enumerated();
        let members = hosts.filter(|(index, _)| self.etcd_seat_of(*index).is_some());
        let entries =
            members.map(|(_, host)| format!("{}=https://{}:2380", host.name, host.address));
        entries.collect::<Vec<_>>().join(",")
    }

    /// The address of a voter that does not answer this machine.
    pub(crate) fn silent_etcd_voter(&mut self, from: ControlPlaneIndex) -> Option<String> {
        let configuration = self.etcd_summary().configuration;
        let Etcd { members, .. } = self.control_plane.etcd(&self.networking.fabric);
        let silent =
            configuration.voters.iter().find(|id| members.reachable(from, **id).is_none())?;
        Some(members.peers.get(*silent).address.clone())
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
