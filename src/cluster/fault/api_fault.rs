//! The faults that are a request to the API. Like a user's command, they fail while it is down.

use std::sync::Arc;

use serde_json::json;

use podlab_apiserver::server::CauseDetail;
use podlab_apiserver::{Body, DeleteOptions, PatchType, Request, User, Verb};
use podlab_kubectl::kubeconfig::ADMIN;
use podlab_model::Kind;

use crate::actor::Role;
use crate::state::Cluster;

pub(super) fn delete_pod(namespace: &str, name: &str) -> Request {
    let body = Body::Delete(DeleteOptions::default());
    request(Verb::Delete, Kind::Pod, namespace).named(name).body(body)
}

pub(super) fn cordon(node: &str, is_cordoned: bool) -> Request {
    let patch = json!({"spec": {"unschedulable": is_cordoned.then_some(true)}});
    request(Verb::Patch, Kind::Node, "").named(node).body(Body::Patch(PatchType::Strategic, patch))
}

fn request(verb: Verb, kind: Kind, namespace: &str) -> Request {
    let user = Arc::new(User::new(ADMIN, &[User::MASTERS, User::AUTHENTICATED]));
    Request::new(&user, &"kubectl".into(), verb, kind, namespace)
}

impl Cluster {
    /// `line` is the command of kubectl that would do the same.
    pub(super) fn send_for_fault(&mut self, line: &str, request: Request) {
        let actor =
            self.add_actor(Role::Kubectl(0), "fault", "kubectl", "", ADMIN, &[User::MASTERS]);
        self.actors[actor].is_up = true;

        let detail = CauseDetail::ScenarioCommand { command_line: line.into() };
        let cause = self.timeline().record_input("fault", "", line, detail);
        self.transport().send_as(actor, cause, request);
    }
}
