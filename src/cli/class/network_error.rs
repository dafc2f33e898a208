//! Remembers why the class was not reached, to tell the user once the app has left the terminal.

use std::cell::RefCell;
use std::rc::Rc;

use podlab_classroom::connection::{Call, NO_ANSWER, Reply, Transport};

use crate::failure::warn;

/// The error of the last call, if that got no answer.
#[derive(Clone, Default)]
pub(super) struct NetworkError(Rc<RefCell<Option<String>>>);

impl NetworkError {
    pub(super) fn watch(&self, transport: Box<dyn Transport>) -> Box<dyn Transport> {
        Box::new(Watched { transport, error: self.clone() })
    }

    pub(super) fn report(&self) {
        if let Some(error) = self.0.take() {
            warn(error);
        }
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
        self.error.0.replace((reply.status == NO_ANSWER).then(|| reply.body.clone()));
        Some(reply)
    }
}
