//! The place of a guest in the process table.

use std::any::Any;

use crate::cri::SignalOutcome;
use crate::guest::{Guest, Service};
use crate::signal::Signal;

/// The code that a process executes.
#[derive(Clone, Debug)]
pub enum Body {
    Guest(Box<dyn Guest>),
    /// Does nothing until a signal ends it: a worker whose parent does the work.
    Idle,
    /// Placeholder while the guest is moved out, so that it can borrow the kernel.
    Running,
}

impl Body {
    pub fn new(guest: impl Guest) -> Self {
        Self::Guest(Box::new(guest))
    }

    /// The guest, if it is a `T` and is not the one that is running.
    #[must_use]
    pub fn get<T: Guest>(&self) -> Option<&T> {
        (self.guest()? as &dyn Any).downcast_ref()
    }

    pub fn get_mut<T: Guest>(&mut self) -> Option<&mut T> {
        (self.guest_mut()? as &mut dyn Any).downcast_mut()
    }

    /// The outcome of the handler for `signal`; `None` if there is no handler.
    #[must_use]
    pub(crate) fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        self.guest()?.handles(signal)
    }

    /// Queues a signal for its handler.
    pub(crate) fn queue_signal(&mut self, signal: Signal) {
        if let Some(guest) = self.guest_mut() {
            guest.on_signal(signal);
        }
    }

    /// Whether exited children are reaped without an explicit `wait`.
    #[must_use]
    pub(crate) fn auto_reaps(&self) -> bool {
        self.service().is_some_and(Service::reaps_children)
    }

    pub(crate) fn service(&self) -> Option<&dyn Service> {
        self.guest()?.as_service()
    }

    pub(crate) fn service_mut(&mut self) -> Option<&mut dyn Service> {
        self.guest_mut()?.as_service_mut()
    }

    /// Whether it is a shell or a tool, whose use of CPU and memory is measured.
    pub(crate) fn is_command(&self) -> bool {
        self.guest().is_some_and(|guest| guest.as_service().is_none())
    }

    pub(crate) fn takes_any_port(&self) -> bool {
        self.guest().is_some_and(Guest::takes_any_port)
    }

    pub(crate) fn guest(&self) -> Option<&dyn Guest> {
        match self {
            Self::Guest(guest) => Some(&**guest),
            Self::Idle | Self::Running => None,
        }
    }

    pub(super) fn guest_mut(&mut self) -> Option<&mut dyn Guest> {
        match self {
            Self::Guest(guest) => Some(&mut **guest),
            Self::Idle | Self::Running => None,
        }
    }
}
