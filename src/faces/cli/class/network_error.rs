//! Remembers why the class was not reached, to tell the user once the app has left the terminal.

use std::cell::RefCell;
use std::rc::Rc;

use podlab_classroom::connection::{Call, NO_ANSWER, Reply, Transport};

use crate::failure::warn;

/// The status with which the server refuses a secret.
const UNAUTHORIZED: u16 = 401;

/// The reply to the last call, if that has failed.
#[derive(Clone, Default)]
pub(super) struct NetworkError(Rc<RefCell<Option<Reply>>>);

impl NetworkError {
    pub(super) fn watch(&self, transport: Box<dyn Transport>) -> Box<dyn Transport> {
        Box::new(Watched { transport, error: self.clone() })
    }

    pub(super) fn report(&self) {
        if let Some(reply) = self.0.take().filter(|reply| reply.status == NO_ANSWER) {
            warn(reply.body);
        }
    }

    pub(super) fn is_rejected(&self) -> bool {
        self.0.borrow().as_ref().is_some_and(|reply| reply.status == UNAUTHORIZED)
    }
}

struct Watched {
    transport: Box<dyn Transport>,
    error: NetworkError,
}

impl Transport for Watched {
    fn send(&mut self, call: Call) {
        self.transport.send(call);
    }

    fn receive(&mut self) -> Option<Reply> {
        let reply = self.transport.receive()?;
        self.error.0.replace((reply.status != 200).then(|| reply.clone()));
        Some(reply)
    }
}
