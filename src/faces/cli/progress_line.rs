//! Says that podlab is at work whenever something keeps the screen still for long, such as the
//! start of a thousand nodes. A thread of its own writes the line, since the app cannot draw then.
//! A command without the app has the same line on standard error.

use std::io::{self, IsTerminal, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use podlab_app::locale::Locale;
use podlab_scenario::Language;

use super::event_loop::now;
use super::{terminal, threads};

/// Nobody notices a shorter wait.
const DELAY: Duration = Duration::from_millis(150);
const INTERVAL: Duration = Duration::from_millis(50);
/// The time for which each sign of the spinner is shown.
const TURN_MILLIS: u128 = 200;
const SPINNER: [char; 4] = ['|', '/', '-', '\\'];

/// What the line says.
#[derive(Clone, Copy)]
pub(crate) enum Doing {
    Simulating(Language),
    /// The `number` counts from 1.
    Scenario {
        number: usize,
        count: usize,
    },
    Testing {
        language: Language,
        done: usize,
        count: usize,
    },
}

struct Work {
    began: Instant,
    /// When the command last printed something.
    quiet_since: Instant,
    doing: Doing,
    write_line: fn(&str),
    /// Empty unless the line is on the screen.
    shown: String,
}

struct State {
    is_watched: bool,
    work: Option<Work>,
}

static STATE: Mutex<State> = Mutex::new(State { is_watched: false, work: None });

fn state() -> MutexGuard<'static, State> {
    STATE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// From now on [`during`] shows its line, if there is a terminal.
pub(super) fn watch() -> io::Result<()> {
    if io::stdout().is_terminal() { start_thread() } else { Ok(()) }
}

fn start_thread() -> io::Result<()> {
    if std::mem::replace(&mut state().is_watched, true) {
        return Ok(());
    }

    let watch = || {
        loop {
            std::thread::sleep(INTERVAL);
            if let Some(work) = &mut state().work {
                work.show();
            }
        }
    };
    threads::spawn("progress", Box::new(watch))
}

/// Runs `work`. The flag says whether the line was written over the app's screen meanwhile.
pub(super) fn during<R>(language: Language, work: impl FnOnce() -> R) -> (R, bool) {
    state().work = Some(Work::new(Doing::Simulating(language), write_line));
    let result = work();

    let was_shown = state().work.take().is_some_and(|mut work| work.erase());
    (result, was_shown)
}

/// Keeps the line on standard error until it is dropped. There is one at a time.
pub(crate) struct Progress(());

impl Progress {
    pub(super) fn begin(doing: Doing) -> io::Result<Self> {
        start_thread()?;
        state().work = Some(Work::new(doing, write_to_stderr));
        Ok(Self(()))
    }
}

/// Changes what the line says, if there is one.
pub(crate) fn say(doing: Doing) {
    if let Some(work) = &mut state().work {
        work.doing = doing;
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some(mut work) = state().work.take() {
            work.erase();
        }
    }
}

/// Takes the line away while `print` writes to the terminal.
pub(super) fn give_way<R>(print: impl FnOnce() -> R) -> R {
    let mut state = state();
    if let Some(work) = &mut state.work {
        work.erase();
        work.quiet_since = now();
    }
    print()
}

impl Work {
    fn new(doing: Doing, write_line: fn(&str)) -> Self {
        Self { began: now(), quiet_since: now(), doing, write_line, shown: String::new() }
    }

    /// Returns whether the line was shown.
    fn erase(&mut self) -> bool {
        let was_shown = !std::mem::take(&mut self.shown).is_empty();
        if was_shown {
            (self.write_line)("");
        }
        was_shown
    }

    fn show(&mut self) {
        let elapsed = now().duration_since(self.began);
        let sign = SPINNER[(elapsed.as_millis() / TURN_MILLIS) as usize % SPINNER.len()];
        if now().duration_since(self.quiet_since) < DELAY || self.shown.starts_with(sign) {
            return;
        }

        let seconds = elapsed.as_secs();
        let text = match self.doing {
            Doing::Simulating(language) => {
                Locale::new(language).with("said-busy", &[("seconds", seconds.into())])
            }
            Doing::Testing { language, done, count } => Locale::new(language)
                .with("survival-progress", &[("done", done.into()), ("all", count.into())]),
            Doing::Scenario { number, count } => {
                format!("Scenario {number} of {count}: {seconds}s")
            }
        };
        self.shown = format!("{sign} {text}");
        (self.write_line)(&self.shown);
    }
}

fn write_to_stderr(text: &str) {
    // The work goes on without a terminal.
    drop(write!(io::stderr(), "\r\x1b[2K{text}"));
}

/// Into the last row of the app's screen, or else into the row of the cursor.
fn write_line(text: &str) {
    let place = if terminal::is_taken() { "\x1b[999;1H\x1b[0m\x1b[2K " } else { "\r\x1b[2K" };
    let mut out = io::stdout();
    // A terminal that has gone is noticed by the event loop.
    drop(write!(out, "{place}{text}").and_then(|()| out.flush()));
}
