//! Requests of clients outside the simulation, such as the real kubectl.

use podlab_apiserver::{Request, Subresource, Verb};
use podlab_cluster::Input;
use podlab_cluster::external::ExternalMessage;
use podlab_engine::SortedSet;

use super::session::Session;

impl Session {
    /// Submits an HTTP request from outside the simulation; returns its number. The answer comes
    /// out of [`Session::take_external_messages`].
    pub fn send_request(&mut self, request: Request) -> u64 {
        self.next_call += 1;
        self.submit(Input::Api { call: self.next_call, request: Box::new(request) });
        self.next_call
    }

    /// The client of a request has closed its connection.
    pub fn cancel_request(&mut self, call: u64) {
        self.submit(Input::Hangup { call });
    }

    /// Ends the watches and streams of a replayed session, whose clients are gone.
    pub fn cancel_all_requests(&mut self) {
        let mut open = SortedSet::new();
        for entry in self.journal.entries() {
            match &entry.input {
                Input::Api { call, request } if is_lasting(request) => open.insert(*call),
                Input::Hangup { call } => open.remove(call),
                _ => continue,
            };
        }

        for call in open {
            self.cancel_request(call);
        }
        // Nobody is left to take the answers.
        self.front_mut().take_external_messages();
    }

    /// The answers to requests from outside since the last call.
    pub fn take_external_messages(&mut self) -> Vec<ExternalMessage> {
        self.front_mut().take_external_messages()
    }
}

/// Whether a request stays open after its first answer.
fn is_lasting(request: &Request) -> bool {
    request.verb == Verb::Watch
        || request.subresource == Subresource::Log
        || request.subresource.is_upgraded()
}
