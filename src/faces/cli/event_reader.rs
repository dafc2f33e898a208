//! Reads the terminal's events on a thread of its own.
//!
//! crossterm never returns from reading a terminal that is gone, so the app must not be the one
//! that waits in it.

use std::io::{self, IsTerminal};
use std::sync::atomic::Ordering;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::time::Duration;

use crossterm::event::{self, Event, KeyCode};

use super::key_releases::KeyReleases;
use super::{signals, threads};

/// How often a waiting app checks whether it has to end.
const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// When more text keys than this arrive at once, they are the beginning of a paste.
const TYPED_KEYS_MAX: usize = 8;
/// A paste arrives in pieces, and is over after this long a pause.
const PASTE_PAUSE: Duration = Duration::from_millis(10);
/// The largest number of events between two frames.
pub(crate) const BURST_EVENTS_MAX: usize = 1 << 21;

/// It reads only when it is asked to, so that it takes nothing from a shell that has the terminal.
pub(crate) struct EventReader {
    timeouts: Sender<Option<Duration>>,
    bursts: Receiver<io::Result<Vec<Event>>>,
}

impl EventReader {
    pub(crate) fn start() -> io::Result<Self> {
        let (timeouts, requests) = mpsc::channel();
        let (answers, bursts) = mpsc::channel();
        let answer = move || {
            let mut releases = KeyReleases::default();
            for timeout in requests {
                if answers.send(read_burst(timeout, &mut releases)).is_err() {
                    return;
                }
            }
        };
        threads::spawn("keys", Box::new(answer))?;
        Ok(Self { timeouts, bursts })
    }

    /// The events that arrive together, or none if `timeout` passes first. `None` when the app has
    /// to end.
    pub(crate) fn read(&self, timeout: Option<Duration>) -> io::Result<Option<Vec<Event>>> {
        if signals::is_ending() {
            return Ok(None);
        }
        self.timeouts.send(timeout).map_err(io::Error::other)?;

        loop {
            match self.bursts.recv_timeout(CHECK_INTERVAL) {
                Ok(burst) => return burst.map(Some),
                Err(RecvTimeoutError::Timeout) if has_to_end() => return Ok(None),
                Err(RecvTimeoutError::Timeout) => {}
                Err(error) => return Err(io::Error::other(error)),
            }
        }
    }
}

/// Whether a signal has asked podlab to end, or the terminal that it had is gone. That counts as
/// such a signal.
pub(crate) fn has_to_end() -> bool {
    if !io::stdin().is_terminal() {
        signals::end_flag().store(true, Ordering::Relaxed);
    }
    signals::is_ending()
}

/// Waits up to `timeout` for one event, then takes all that follow without a pause.
fn read_burst(timeout: Option<Duration>, releases: &mut KeyReleases) -> io::Result<Vec<Event>> {
    let mut events = Vec::new();
    let mut text_keys = 0;
    let mut timeout = timeout;

    while events.len() < BURST_EVENTS_MAX && timeout.map_or(Ok(true), event::poll)? {
        if let Some(event) = releases.filter(event::read()?) {
            let code = event.as_key_event().map(|key| key.code);
            text_keys += usize::from(matches!(code, Some(KeyCode::Char(_) | KeyCode::Enter)));
            events.push(event);
        }
        timeout = Some(if text_keys > TYPED_KEYS_MAX { PASTE_PAUSE } else { Duration::ZERO });
    }
    Ok(events)
}
