//! `stop`, `rm` and `wait`, which wait for containers to end.
//!
//! Source: moby, `daemon/{stop,delete}.go`; podman, `libpod/oci_conmon_common.go`.

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::{MachineEventKind, Signal};

use super::Job;
use super::containers::{operands, signal};
use crate::cli::Verb;
use crate::daemon::container::{Container, State};
use crate::daemon::{Call, Event, Outcome, Turn};
use crate::protocol::{ToClient, ToDaemon};
use crate::tool::{Failure, Tool};

/// A longer timeout is taken for none.
const SECONDS_MAX: u64 = 1 << 32;

#[derive(Clone, Debug, Default)]
pub(crate) struct Watch {
    /// In the order of the command line, in which they are also reported.
    watched: Vec<Watched>,
    /// The command's own exit code.
    code: i32,
}

#[derive(Clone, Debug)]
struct Watched {
    /// As the user has named it.
    typed: String,
    container: Container,
    exit_code: Option<i32>,
    /// The seconds that it has to stop, and when they are over.
    grace: Option<(u64, SimTime)>,
}

pub(super) fn stop(call: &mut Call<'_>) -> Turn {
    let first = signal(call)?;
    Watch::begin(call, &|call, watched| {
        watched.stop(call, first);
        Ok(())
    })
}

pub(super) fn wait(call: &mut Call<'_>) -> Turn {
    Watch::begin(call, &|_, _| Ok(()))
}

pub(super) fn remove(call: &mut Call<'_>) -> Turn {
    Watch::begin(call, &|call, watched| match (watched.exit_code, call.line.flags.force) {
        (None, false) => Err(is_running(call.tool, watched)),
        // Docker kills at once, and podman stops.
        _ => {
            watched.stop(call, call.tool.pick(Some(Signal::Kill), None));
            Ok(())
        }
    })
}

fn is_running(tool: Tool, watched: &Watched) -> Failure {
    let failure = tool.daemon_error(
        &format!(
            "cannot remove container \"{}\": container is running: stop the container before \
             removing or force remove",
            watched.typed
        ),
        &format!(
            "cannot remove container {} as it is running - running or paused containers cannot be \
             removed without force: container state improper",
            watched.container.id
        ),
    );
    // Source: podman-rm(1), "Exit status".
    Failure { code: tool.pick(1, 2), ..failure }
}

/// What a command does to each container before it waits.
type Prepare<'a> = &'a dyn Fn(&mut Call<'_>, &mut Watched) -> Result<(), Failure>;

impl Watch {
    fn begin(call: &mut Call<'_>, prepare: Prepare<'_>) -> Turn {
        let mut all = Vec::new();
        let code = call.each(&operands(call)?, &mut |call, typed| {
            let Some(mut watched) = Watched::find(call, typed)? else { return Ok(()) };
            prepare(call, &mut watched)?;
            all.push(watched);
            Ok(())
        });
        Self { watched: all, code }.report(call)
    }

    pub(super) fn resume(mut self, call: &mut Call<'_>, event: Event<'_>) -> Turn {
        for watched in &mut self.watched {
            match event {
                Event::Client(ToDaemon::Woken) => watched.kill_if_late(call),
                Event::Machine(MachineEventKind::ContainerExited { container, exit })
                    if *container == watched.container.run() =>
                {
                    watched.exit_code = Some(exit.code);
                }
                _ => {}
            }
        }
        self.report(call)
    }

    fn report(mut self, call: &mut Call<'_>) -> Turn {
        while let Some(code) = self.watched.first().and_then(|first| first.exit_code) {
            let Watched { typed, container, .. } = self.watched.remove(0);
            if call.line.verb == Verb::Rm {
                let store = call.daemon.store_mut(call.tool);
                store.remove_container(&container.id, call.machine, call.now);
            }
            call.println(&if call.line.verb == Verb::Wait { code.to_string() } else { typed });
        }
        if self.watched.is_empty() {
            return Ok(Outcome::Exit(self.code));
        }

        let deadlines = self.watched.iter().filter_map(|watched| watched.grace);
        if let Some(at) = deadlines.map(|(_, at)| at).min() {
            call.send(ToClient::WakeAt(at));
        }
        Ok(Outcome::Continue(Job::Watch(self)))
    }
}

impl Watched {
    /// `None` for one that `rm -f` does not find.
    fn find(call: &mut Call<'_>, typed: &str) -> Result<Option<Self>, Failure> {
        let container = match call.store().container(call.tool, typed) {
            Ok(container) => container,
            Err(failure) if call.line.flags.force => {
                if call.tool == Tool::Docker {
                    call.eprintln(&failure.text);
                }
                return Ok(None);
            }
            Err(failure) if call.line.verb == Verb::Rm => {
                return Err(Failure { code: 1, ..failure });
            }
            Err(failure) => return Err(failure),
        };

        let exit_code = match container.state(call.machine) {
            State::Running { .. } => None,
            State::Exited { code, .. } => Some(code),
            State::Created => Some(0),
        };
        Ok(Some(Self { typed: typed.to_owned(), container, exit_code, grace: None }))
    }

    /// `first` replaces the container's own stop signal.
    fn stop(&mut self, call: &mut Call<'_>, first: Option<Signal>) {
        let given = call.line.flags.timeout.or(call.line.flags.time);
        let seconds = u64::try_from(given.unwrap_or(self.container.stop_timeout)).ok();
        let seconds = seconds.filter(|seconds| *seconds < SECONDS_MAX);

        if self.send(call, first.unwrap_or(self.container.stop_signal())) {
            self.grace = seconds.map(|it| (it, call.now + SimDuration::from_secs(it)));
        }
    }

    fn kill_if_late(&mut self, call: &mut Call<'_>) {
        let Some((seconds, _)) = self.grace.take_if(|(_, at)| *at <= call.now) else { return };
        if self.send(call, Signal::Kill) && call.tool == Tool::Podman && seconds > 0 {
            call.eprintln(&format!(
                "WARN[{seconds:04}] StopSignal {} failed to stop container {} in {seconds} seconds, \
                 resorting to SIGKILL",
                self.container.stop_signal(),
                self.container.name
            ));
        }
    }

    /// Returns whether it was still running.
    fn send(&self, call: &mut Call<'_>, signal: Signal) -> bool {
        call.machine.signal(call.now, self.container.run(), signal, CauseId::NONE).is_ok()
    }
}
