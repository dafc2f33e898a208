//! Turns ctrl-c, SIGTERM and a closed window into a request to end, so that podlab can save and
//! clean up first.

use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use super::{NOT_MET, cleanup, terminal, threads};

/// How long podlab may take to end by itself. A simulation that hangs never looks at the request.
const GRACE: Duration = Duration::from_secs(6);

static IS_ENDING: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);
static IS_TERMINAL_LENT: AtomicBool = AtomicBool::new(false);
/// Whether ctrl-c has come since the terminal last changed hands. On Unix the signal handler itself
/// sets this, because the listener may wake only when the shell that was meant has ended.
static IS_INTERRUPTED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// Set once podlab is asked to end.
pub(crate) fn end_flag() -> &'static Arc<AtomicBool> {
    &IS_ENDING
}

pub(crate) fn is_ending() -> bool {
    IS_ENDING.load(Ordering::Relaxed)
}

/// While a shell or an editor has the terminal, ctrl-c is meant for it. Windows sends it to every
/// process of the console.
pub(crate) fn set_terminal_lent(is_lent: bool) {
    IS_INTERRUPTED.store(false, Ordering::SeqCst);
    IS_TERMINAL_LENT.store(is_lent, Ordering::SeqCst);
}

fn is_interrupt_meant_for_podlab() -> bool {
    !IS_TERMINAL_LENT.load(Ordering::SeqCst)
        && (cfg!(windows) || IS_INTERRUPTED.load(Ordering::SeqCst))
}

/// The signals are caught from when this returns.
pub(crate) fn catch() -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    // Listeners can only be made inside a runtime.
    let listeners = runtime.block_on(async { Listeners::new() })?;
    threads::spawn("signals", Box::new(move || runtime.block_on(listeners.run())))
}

#[cfg(unix)]
struct Listeners {
    interrupt: tokio::signal::unix::Signal,
    terminate: tokio::signal::unix::Signal,
    hangup: Option<tokio::signal::unix::Signal>,
}

#[cfg(windows)]
struct Listeners {
    interrupt: tokio::signal::windows::CtrlC,
    terminate: tokio::signal::windows::CtrlShutdown,
    hangup: Option<tokio::signal::windows::CtrlClose>,
}

impl Listeners {
    #[cfg(unix)]
    fn new() -> io::Result<Self> {
        use std::io::IsTerminal;
        use tokio::signal::unix::{SignalKind, signal};

        // Handlers run in the order of their registration, so the flag is set before tokio's wakes.
        signal_hook::flag::register(signal_hook::consts::SIGINT, Arc::clone(&IS_INTERRUPTED))?;

        // `nohup` takes the output off the terminal and has SIGHUP ignored, which a listener would
        // undo.
        let has_terminal = io::stdout().is_terminal() || io::stderr().is_terminal();
        let hangup = has_terminal.then(|| signal(SignalKind::hangup())).transpose()?;
        Ok(Self {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
            hangup,
        })
    }

    #[cfg(windows)]
    fn new() -> io::Result<Self> {
        use tokio::signal::windows::{ctrl_c, ctrl_close, ctrl_shutdown};

        Ok(Self { interrupt: ctrl_c()?, terminate: ctrl_shutdown()?, hangup: Some(ctrl_close()?) })
    }

    async fn run(mut self) {
        loop {
            tokio::select! {
                _ = self.interrupt.recv() => {
                    if is_interrupt_meant_for_podlab() {
                        break;
                    }
                }
                _ = self.terminate.recv() => break,
                Some(()) = async { self.hangup.as_mut()?.recv().await } => break,
            }
        }
        IS_ENDING.store(true, Ordering::Relaxed);

        // A second ctrl-c does not wait.
        _ = tokio::time::timeout(GRACE, self.interrupt.recv()).await;
        cleanup::run_all();
        terminal::restore();
        std::process::exit(NOT_MET.into());
    }
}
