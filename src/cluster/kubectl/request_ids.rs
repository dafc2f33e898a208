//! A program numbers its requests itself; the transport knows them by call IDs.

use podlab_apiserver::CallId;
use podlab_client::Incoming;
use podlab_engine::SortedMap;
use podlab_kubectl::Reply;

#[derive(Clone, Debug, Default)]
pub(super) struct RequestIds(SortedMap<CallId, u64>);

impl RequestIds {
    pub(super) fn insert(&mut self, id: u64, call_id: CallId) {
        self.0.insert(call_id, id);
    }

    pub(super) fn calls(&self) -> impl Iterator<Item = CallId> {
        self.0.keys().copied()
    }

    /// The call behind one of the program's requests.
    pub(super) fn call_of(&self, id: u64) -> Option<CallId> {
        self.0.iter().find(|(_, known)| **known == id).map(|(call_id, _)| *call_id)
    }

    /// Replaces the call ID by the program's own number for the request.
    pub(super) fn translate(&self, incoming: Incoming) -> Option<Reply> {
        Some(match incoming {
            Incoming::Response { ticket: call_id, outcome } => {
                Reply::Response { id: *self.0.get(&call_id)?, outcome }
            }
            Incoming::Watch { ticket: call_id, events } => {
                Reply::Watch { id: *self.0.get(&call_id)?, events }
            }
            Incoming::WatchClosed { ticket: call_id, status } => {
                Reply::WatchClosed { id: *self.0.get(&call_id)?, status }
            }
            Incoming::Stream { ticket: call_id, chunk } => {
                Reply::Stream { id: *self.0.get(&call_id)?, chunk }
            }
            Incoming::Timer(timer) => Reply::Timer { id: timer.number },
        })
    }
}
