//! What runs on a machine. The kernel knows no program, only the trait [`Guest`].
//!
//! A shell, `ping`, nginx and PostgreSQL are all guests. They live in the crates under
//! `src/guests`, and the kernel finds them in the [`Registry`] that comes with the machine's
//! catalogue.
//!
//! One guest may run another inside its own process, and so give it what a C library or a framework
//! would. The runner of tools writes the [output](GuestContext::out) of a [`Command`] and charges
//! for it. The interpreter of the catalogue adds to a server the log, memory and signals that its
//! image describes.

mod command;
mod context;
mod linked;
mod output;
mod reader;
mod registry;
mod service;

use std::any::Any;
use std::fmt::Debug;

pub use self::command::{CommandError, Context, INNER_NEWLINE, run_immediate};
pub use self::context::{GuestContext, format_instant, format_time, unix_millis, write_line};
pub use self::linked::LinkedGuests;
pub use self::output::Output;
pub use self::reader::{FileReader, Pace, ReadError};
pub use self::registry::{Command, Installed, Launch, Registry, Run, boxed, boxed_or_message};
pub use self::service::{ComponentUpdate, Service};
use crate::cri::{HttpRequest, HttpResponse, SignalOutcome, SocketId};
pub use crate::kernel::procfs::is_generated;
pub use crate::kernel::run::Step;
use crate::signal::Signal;
use podlab_engine::SimDuration;

/// A response and its latency. `None` leaves the connection open, for
/// [`Kernel::respond`](crate::kernel::Kernel::respond).
pub type Reply = Option<(HttpResponse, SimDuration)>;

/// The code and state of a running program.
///
/// A guest is a value, so that a machine can be copied at any instant: derive `Clone`. It never
/// blocks; it returns what it waits for, and keeps its place in its own fields.
pub trait Guest: Any + CloneGuest + Debug + Send + Sync {
    /// Runs until the guest has to wait or exits. It may be called before what it waits for has
    /// happened.
    fn step(&mut self, _ctx: &mut GuestContext<'_, '_>) -> Step {
        Step::until(None)
    }

    /// What its handler would do with `signal`; `None` if it has no handler.
    fn handles(&self, _signal: Signal) -> Option<SignalOutcome> {
        None
    }

    /// Notes a signal, to be acted on in the next step.
    fn on_signal(&mut self, _signal: Signal) {}

    /// Whether it goes on when its group is stopped for using the terminal in the background.
    fn ignores_terminal_stops(&self) -> bool {
        false
    }

    /// Takes a request to a port that it listens on.
    fn serve(
        &mut self,
        _socket: SocketId,
        _request: &HttpRequest,
        _ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        None
    }

    /// Whether a web server also wants the TCP that is not HTTP, instead of rejecting it.
    fn takes_raw_tcp(&self) -> bool {
        false
    }

    /// Whether it learns of a forwarded connection before the client has sent anything, so that it
    /// can speak first. The opening and the client's end both come as raw TCP without bytes.
    fn accepts_connections(&self) -> bool {
        false
    }

    /// Whether a port is opened for it when somebody connects.
    fn takes_any_port(&self) -> bool {
        false
    }

    /// The bytes of data that it holds in podlab's own memory, which is limited.
    fn held_bytes(&self) -> u64 {
        0
    }

    /// `Some` for a program that the catalogue describes.
    fn as_service(&self) -> Option<&dyn Service> {
        None
    }

    fn as_service_mut(&mut self) -> Option<&mut dyn Service> {
        None
    }
}

/// Makes `Box<dyn Guest>` cloneable. Every guest that is `Clone` has it.
pub trait CloneGuest {
    fn clone_guest(&self) -> Box<dyn Guest>;
}

impl<T: Guest + Clone> CloneGuest for T {
    fn clone_guest(&self) -> Box<dyn Guest> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Guest> {
    fn clone(&self) -> Self {
        (**self).clone_guest()
    }
}

/// A program that has done all its work while it started, with its exit code.
#[derive(Clone, Copy, Debug)]
pub struct Finished(pub i32);

impl Guest for Finished {
    fn step(&mut self, _ctx: &mut GuestContext<'_, '_>) -> Step {
        Step::exit(self.0)
    }
}

/// Unwraps a value that is ready, or else returns from [`Guest::step`], as `std::task::ready!` does
/// for a future.
///
/// The error is the [`Step`] to take instead, or the
/// [`ExitStatus`](crate::kernel::process::ExitStatus) of a failure.
#[macro_export]
macro_rules! ready {
    ($result:expr) => {
        match $result {
            Ok(value) => value,
            Err(stop) => return $crate::guest::Step::from(stop),
        }
    };
}
