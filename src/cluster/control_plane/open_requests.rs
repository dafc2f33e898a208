//! The requests that wait for an answer, and the watches and streams that are open.

use podlab_apiserver::{CallId, Request};
use podlab_engine::{CauseId, SortedMap};

use crate::actor::ActorId;
use crate::index::{ControlPlaneIndex, IndexVec};

#[derive(Clone, Debug)]
pub(crate) struct OpenRequest {
    pub(crate) server: ControlPlaneIndex,
    pub(crate) is_watch: bool,
    pub(crate) cause: CauseId,
    /// Stored only for requests that are proxied to a kubelet or an aggregated API.
    pub(crate) request: Option<Box<Request>>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct OpenRequests(IndexVec<ActorId, SortedMap<CallId, OpenRequest>>);

impl OpenRequests {
    pub(crate) fn insert(&mut self, actor: ActorId, call_id: CallId, request: OpenRequest) {
        while self.0.next_index() <= actor {
            self.0.push(SortedMap::new());
        }
        self.0[actor].insert(call_id, request);
    }

    pub(crate) fn get(&self, actor: ActorId, call_id: CallId) -> Option<&OpenRequest> {
        (actor < self.0.next_index()).then(|| self.0[actor].get(&call_id))?
    }

    pub(crate) fn remove(&mut self, actor: ActorId, call_id: CallId) -> Option<OpenRequest> {
        let requests = (actor < self.0.next_index()).then(|| &mut self.0[actor])?;
        let removed = requests.remove(&call_id);
        if requests.is_empty() {
            // An empty map keeps its allocation, and every run of kubectl is an actor.
            requests.clear();
        }
        removed
    }

    pub(crate) fn remove_all(&mut self, actor: ActorId) {
        if actor < self.0.next_index() {
            self.0[actor].clear();
        }
    }

    /// By actor, then by call.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (ActorId, CallId, &OpenRequest)> {
        self.0.indices().flat_map(|actor| {
            self.0[actor].iter().map(move |(call_id, open)| (actor, *call_id, open))
        })
    }
}
