//! Says that podlab is at work whenever something keeps the screen still for long, such as the
//! start of a thousand nodes. A thread of its own writes the line, since the app cannot draw then.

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

struct Work {
    began: Instant,
    language: Language,
    /// Empty until the line has been written.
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
    if !io::stdout().is_terminal() || std::mem::replace(&mut state().is_watched, true) {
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
    state().work = Some(Work { began: now(), language, shown: String::new() });
    let result = work();

    let was_shown = state().work.take().is_some_and(|work| !work.shown.is_empty());
    if was_shown {
        write_line("");
    }
    (result, was_shown)
}

impl Work {
    fn show(&mut self) {
        let elapsed = now().duration_since(self.began);
        let sign = SPINNER[(elapsed.as_millis() / TURN_MILLIS) as usize % SPINNER.len()];
        if elapsed < DELAY || self.shown.starts_with(sign) {
            return;
        }

        let seconds = [("seconds", elapsed.as_secs().into())];
        self.shown = format!("{sign} {}", Locale::new(self.language).with("said-busy", &seconds));
        write_line(&self.shown);
    }
}

/// Into the last row of the app's screen, or else into the row of the cursor.
fn write_line(text: &str) {
    let place = if terminal::is_taken() { "\x1b[999;1H\x1b[0m\x1b[2K " } else { "\r\x1b[2K" };
    let mut out = io::stdout();
    // A terminal that has gone is noticed by the event loop.
    drop(write!(out, "{place}{text}").and_then(|()| out.flush()));
}
