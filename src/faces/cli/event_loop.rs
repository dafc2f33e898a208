//! The event loop: waits for an event or the next frame, updates the app, draws. While time is
//! paused it only waits for events.

use std::collections::VecDeque;
use std::io;
use std::time::{Duration, Instant};

use crossterm::event::Event;
use ratatui::Terminal;
use ratatui::backend::Backend;

use podlab_tui::TerminalApp;

use super::event_reader::{BURST_EVENTS_MAX, EventReader};
use super::{progress_line, signals, terminal};

/// Time between two frames while the simulation runs: thirty a second.
const FRAME: Duration = Duration::from_millis(33);
/// The same while the learner only watches. Requests move by one cell in this time.
const CALM_FRAME: Duration = Duration::from_millis(150);
/// So long after the last key, the learner counts as only watching.
const CALM_AFTER_MICROS: u64 = 2_000_000;
/// The longest wall time that one frame simulates. On a slow machine the simulation falls behind,
/// and keys still work.
const FRAME_TIME_MAX_MICROS: u64 = 100_000;

/// How often the API server is polled while nothing else happens.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// The result of waiting for an event.
#[derive(Debug)]
pub enum Next {
    /// A key, paste, mouse or resize event.
    Event(Event),
    /// The timeout passed without an event.
    Nothing,
    /// There will be no more events.
    End,
}

/// A source of terminal events and wall time: the real terminal, or a script.
pub trait InputSource {
    /// Waits for an event, at most as long as `timeout`; without one, forever.
    fn next(&mut self, timeout: Option<Duration>) -> io::Result<Next>;

    /// An event that has already arrived. All of them are handled before the next frame, so that
    /// fast typing does not wait for frames.
    fn pending_event(&mut self) -> io::Result<Option<Event>> {
        Ok(None)
    }

    /// Microseconds of wall time since the last call.
    fn elapsed(&mut self) -> u64;

    fn sleep(&mut self, _span: Duration) {}

    /// Puts a text into the clipboard.
    fn copy(&mut self, _text: &str) -> io::Result<()> {
        Ok(())
    }

    /// Restores the terminal for another process.
    fn release_terminal(&mut self) -> io::Result<()> {
        Ok(())
    }

    /// Takes the terminal over again.
    fn reclaim_terminal(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The events of the real terminal. They end when it is gone, or when a signal asks podlab to end.
pub struct Keyboard {
    last: Instant,
    /// Started on first use.
    reader: Option<EventReader>,
    arrived: VecDeque<Event>,
}

impl Keyboard {
    #[must_use]
    pub fn new() -> Self {
        Self { last: now(), reader: None, arrived: VecDeque::new() }
    }
}

impl Default for Keyboard {
    fn default() -> Self {
        Self::new()
    }
}

#[expect(
    clippy::disallowed_methods,
    reason = "the pace of frames is the one thing here that follows real time"
)]
pub(super) fn now() -> Instant {
    Instant::now()
}

impl InputSource for Keyboard {
    fn next(&mut self, timeout: Option<Duration>) -> io::Result<Next> {
        if self.arrived.is_empty() {
            let reader = match &self.reader {
                Some(reader) => reader,
                None => self.reader.insert(EventReader::start()?),
            };
            let Some(burst) = reader.read(timeout)? else { return Ok(Next::End) };
            self.arrived = burst.into();
        }
        Ok(self.arrived.pop_front().map_or(Next::Nothing, Next::Event))
    }

    fn pending_event(&mut self) -> io::Result<Option<Event>> {
        Ok(self.arrived.pop_front())
    }

    fn elapsed(&mut self) -> u64 {
        let now = now();
        let micros = now.duration_since(self.last).as_micros();
        self.last = now;
        u64::try_from(micros).unwrap_or(u64::MAX)
    }

    fn sleep(&mut self, span: Duration) {
        std::thread::sleep(span);
    }

    fn copy(&mut self, text: &str) -> io::Result<()> {
        terminal::copy(text)
    }

    fn release_terminal(&mut self) -> io::Result<()> {
        signals::set_terminal_lent(true);
        terminal::restore();
        Ok(())
    }

    fn reclaim_terminal(&mut self) -> io::Result<()> {
        terminal::enter().inspect(|()| signals::set_terminal_lent(false))
    }
}

/// The event loop: runs until the user leaves the app or the input ends.
///
/// # Errors
/// When the terminal is gone.
pub fn run<B: Backend>(
    app: &mut TerminalApp,
    terminal: &mut Terminal<B>,
    input: &mut impl InputSource,
) -> io::Result<()>
where
    B::Error: Send + Sync + 'static,
{
    let mut micros_since_event: u64 = 0;
    while !app.is_over() {
        if app.take_dirty() {
            draw(app, terminal)?;
        }

        let is_calm = micros_since_event >= CALM_AFTER_MICROS && app.is_only_watched();
        let timeout = if is_calm { Some(CALM_FRAME) } else { wait_time(app) };

        match input.next(timeout)? {
            Next::Event(event) => {
                micros_since_event = 0;
                let mut burst = vec![event];
                while burst.len() < BURST_EVENTS_MAX
                    && let Some(event) = input.pending_event()?
                {
                    burst.push(event);
                }
                let began = now();
                let is_late = || now().duration_since(began) > FRAME;
                if progress_line::during(app.language(), || app.on_burst_until(burst, &is_late)).1 {
                    forget_screen(terminal)?;
                }
                if let Some(text) = app.take_copied() {
                    input.copy(&text)?;
                }
            }
            Next::Nothing => {}
            Next::End => break,
        }

        // The clock is read even while paused, so that the pause is not simulated afterwards.
        let elapsed = input.elapsed();
        if let Some(timeout) = timeout {
            let waited = if is_calm { timeout.as_micros() as u64 } else { 0 };
            micros_since_event = micros_since_event.saturating_add(elapsed);
            app.tick(elapsed.min(waited + FRAME_TIME_MAX_MICROS));
        }
        app.handle_requests();

        if app.take_shell_request() {
            lend_terminal(app, terminal, input)?;
        }
    }

    // The input has ended, perhaps right after a change.
    if app.take_dirty() && !app.is_over() {
        draw(app, terminal)?;
    }
    Ok(())
}

/// How long the loop may wait for an event; `None` for as long as it takes.
fn wait_time(app: &TerminalApp) -> Option<Duration> {
    if app.is_loading() {
        Some(Duration::ZERO)
    } else if app.is_serving() {
        // Requests to the API server must not wait for a frame or a key.
        Some(POLL_INTERVAL)
    } else {
        app.needs_ticks().then(|| app.idle_tick_micros().map_or(FRAME, Duration::from_micros))
    }
}

/// Runs the user's shell in the terminal. The cluster runs on meanwhile.
fn lend_terminal<B: Backend>(
    app: &mut TerminalApp,
    terminal: &mut Terminal<B>,
    input: &mut impl InputSource,
) -> io::Result<()>
where
    B::Error: Send + Sync + 'static,
{
    input.release_terminal()?;
    if let Some(mut shell) = app.start_shell() {
        while !shell.has_exited() && !signals::is_ending() {
            input.sleep(POLL_INTERVAL);
            app.tick(input.elapsed());
            app.handle_requests();
        }
    }
    input.reclaim_terminal()?;
    forget_screen(terminal)
}

/// Makes the next frame a whole one.
fn forget_screen<B: Backend>(terminal: &mut Terminal<B>) -> io::Result<()>
where
    B::Error: Send + Sync + 'static,
{
    // `clear` would ask the terminal for its cursor and wait, for ever if it has gone away.
    terminal.size().and_then(|size| terminal.resize(size.into())).map_err(io::Error::other)
}

fn draw<B: Backend>(app: &mut TerminalApp, terminal: &mut Terminal<B>) -> io::Result<()>
where
    B::Error: Send + Sync + 'static,
{
    let drawn = terminal.draw(|frame| {
        let area = frame.area();
        if let Some(cursor) = app.draw(area, frame.buffer_mut()) {
            frame.set_cursor_position(cursor);
        }
    });
    drawn.map(|_| ()).map_err(io::Error::other)
}
