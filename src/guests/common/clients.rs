//! What a server remembers of the connections of real clients, which come through forwarded ports
//! and outlast a request.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_machine::cri::HttpRequest;

/// A server is not told when a client leaves, so beyond this podlab limit it forgets the one that
/// has been silent longest.
const CLIENTS_MAX: usize = 256;
/// The longest message; a podlab limit.
const UNREAD_MAX: usize = 16 << 20;

#[derive(Clone, Debug)]
pub struct Client<State> {
    id: Arc<str>,
    /// What has arrived and is not a whole message yet.
    pub unread: Vec<u8>,
    pub state: State,
}

#[derive(Clone, Debug)]
pub struct Clients<State>(VecDeque<Client<State>>);

impl<State> Default for Clients<State> {
    fn default() -> Self {
        Self(VecDeque::new())
    }
}

impl<State> Clients<State> {
    /// The sender of the request, with its bytes appended. `None` if it has sent too much.
    pub fn take(
        &mut self,
        request: &HttpRequest,
        new: impl FnOnce() -> State,
    ) -> Option<Client<State>> {
        let index = self.0.iter().position(|client| client.id == request.path);
        let known = index.and_then(|index| self.0.remove(index));
        let mut client = known.unwrap_or_else(|| Client {
            id: Arc::clone(&request.path),
            unread: Vec::new(),
            state: new(),
        });

        if client.unread.len() > UNREAD_MAX {
            self.keep(client);
            return None;
        }
        client.unread.extend_from_slice(&request.body);
        Some(client)
    }

    /// Puts a client back. One without an id has made a single request, and is forgotten.
    pub fn keep(&mut self, client: Client<State>) {
        if !client.id.is_empty() {
            self.0.push_front(client);
            self.0.truncate(CLIENTS_MAX);
        }
    }
}
