//! Turns ctrl-c, a closed window and other signals that would end podlab into a request to end, so
//! that it can save and clean up first.

use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use tokio::sync::mpsc::{self, UnboundedReceiver, UnboundedSender};

use super::{NOT_MET, cleanup, terminal, threads};

/// How long podlab may take to end by itself. A simulation that hangs never looks at the request.
const GRACE: Duration = Duration::from_secs(6);

static IS_ENDING: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);
static IS_TERMINAL_LENT: AtomicBool = AtomicBool::new(false);
/// Whether a [`Request::Interrupt`] has come since the terminal last changed hands. On Unix the
/// signal handler itself sets this, because the listener may wake only when the shell that was meant
/// has ended.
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

/// From now on a write beyond `ulimit -f` fails as on a full disk, instead of killing podlab.
pub(crate) fn survive_file_size_limit() {
    // Without the handler, everything else still works.
    #[cfg(unix)]
    drop(signal_hook::flag::register(libc::SIGXFSZ, Arc::default()));
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Request {
    /// A key such as ctrl-c, which may be meant for a program that has borrowed the terminal.
    Interrupt,
    End,
}

/// The signals are caught from when this returns.
pub(crate) fn catch() -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let (sender, requests) = mpsc::unbounded_channel();
    // Listeners can only be made inside a runtime.
    runtime.block_on(async { listen(&sender) })?;
    threads::spawn("signals", Box::new(move || runtime.block_on(end_on_request(requests))))
}

/// Asks podlab to end once the process that has started it is gone, even if that was killed.
#[cfg(unix)]
pub(crate) fn end_with(parent: u32) -> io::Result<()> {
    let watch = move || {
        while std::os::unix::process::parent_id() == parent {
            std::thread::sleep(Duration::from_millis(250));
        }
        IS_ENDING.store(true, Ordering::Relaxed);
    };
    threads::spawn("parent", Box::new(watch))
}

/// Sends `$request` whenever `$listener` receives its signal. On Windows each has its own type.
macro_rules! forward {
    ($listener:expr, $request:expr, $sender:expr) => {{
        let (mut listener, sender) = ($listener, $sender.clone());
        tokio::spawn(async move {
            while listener.recv().await.is_some() && sender.send($request).is_ok() {}
        });
    }};
}

#[cfg(unix)]
fn listen(sender: &UnboundedSender<Request>) -> io::Result<()> {
    use tokio::signal::unix::signal;

    for number in [libc::SIGINT, libc::SIGQUIT] {
        // Handlers run in the order of their registration, so the flag is set before tokio's wakes.
        signal_hook::flag::register(number, Arc::clone(&IS_INTERRUPTED))?;
        forward!(signal(number.into())?, Request::Interrupt, sender);
    }
    for number in ending_signals() {
        forward!(signal(number.into())?, Request::End, sender);
    }
    Ok(())
}

/// The other signals that end a process by default, except those that report a faulty instruction.
#[cfg(unix)]
fn ending_signals() -> Vec<libc::c_int> {
    use libc::{SIGABRT, SIGALRM, SIGHUP, SIGPROF, SIGTERM, SIGUSR1, SIGUSR2, SIGVTALRM, SIGXCPU};
    use std::io::IsTerminal;

    let mut numbers =
        vec![SIGTERM, SIGABRT, SIGALRM, SIGPROF, SIGUSR1, SIGUSR2, SIGVTALRM, SIGXCPU];
    #[cfg(target_os = "linux")]
    numbers.extend([libc::SIGIO, libc::SIGPWR]);

    // `nohup` takes the output off the terminal and has SIGHUP ignored, which a listener would undo.
    if io::stdout().is_terminal() || io::stderr().is_terminal() {
        numbers.push(SIGHUP);
    }
    numbers
}

#[cfg(windows)]
fn listen(sender: &UnboundedSender<Request>) -> io::Result<()> {
    use tokio::signal::windows::{ctrl_break, ctrl_c, ctrl_close, ctrl_shutdown};

    forward!(ctrl_c()?, Request::Interrupt, sender);
    forward!(ctrl_break()?, Request::Interrupt, sender);
    forward!(ctrl_close()?, Request::End, sender);
    forward!(ctrl_shutdown()?, Request::End, sender);
    Ok(())
}

async fn end_on_request(mut requests: UnboundedReceiver<Request>) {
    loop {
        match requests.recv().await {
            Some(Request::Interrupt) if !is_interrupt_meant_for_podlab() => {}
            Some(_) => break,
            None => return,
        }
    }
    IS_ENDING.store(true, Ordering::Relaxed);

    // A second ctrl-c does not wait.
    let interrupted = async { while requests.recv().await == Some(Request::End) {} };
    _ = tokio::time::timeout(GRACE, interrupted).await;
    cleanup::run_all();
    terminal::restore();
    std::process::exit(NOT_MET.into());
}
