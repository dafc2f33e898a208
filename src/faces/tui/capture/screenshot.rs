//! Renders a screen without a terminal: the app, driven by a list of keys.

use std::io;
use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::locale::Locale;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::preview;
use podlab_app::update::language;
use podlab_app::{App, Start};
use podlab_engine::SimDuration;
use podlab_scenario::{Language, LanguageTag, Scenario};

use crate::app::{TerminalApp, Tui};
use crate::event::Event;
use crate::theme::Theme;

/// What to show in a screenshot.
#[derive(Clone, Debug)]
pub struct Screenshot {
    /// `None` shows the home screen.
    pub scenario: Option<Arc<Scenario>>,
    /// Time after the learner's arrival.
    pub at: SimDuration,
    /// The keys to press then, in the format of [`Keys::parse`].
    pub keys: String,
    /// Columns and rows.
    pub size: (u16, u16),
    pub seed: u64,
    pub language: Language,
    pub theme: Theme,
}

#[derive(Debug, thiserror::Error)]
pub enum ScreenshotError {
    #[error(
        "\"{word}\" is not a key; write letters, words in quotes, or enter, esc, tab, space, up, down, left, right, pgup, pgdn, home, end, backspace, f2, ctrl-x, alt-x, shift-up, wait:2s"
    )]
    Key { word: String },
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// Renders a screen without a terminal, for a learner who prefers lessons in that language.
///
/// # Errors
/// When a key does not exist or the scenario's cluster cannot be built.
pub fn screenshot_in(shot: Screenshot, preferred: LanguageTag) -> Result<Buffer, ScreenshotError> {
    let keys = Keys::parse(&shot.keys)?;
    let size = shot.size;
    Ok(run_keys(&mut open(shot, preferred)?, keys, size))
}

/// The app before the keys of a screenshot, with time paused.
pub(super) fn open(
    shot: Screenshot,
    preferred: LanguageTag,
) -> Result<TerminalApp, ScreenshotError> {
    let lesson_list = LessonList::built_in(None).map_err(io::Error::other)?;
    let mut app = TerminalApp::new(
        lesson_list,
        shot.theme,
        Locale::new(shot.language),
        Start { seed: shot.seed, speed: 1_000 },
    );
    language::prefer(&mut app, preferred);

    if let Some(scenario) = shot.scenario {
        app.open(scenario).map_err(io::Error::other)?;
    }
    if let Some(session) = app.session_mut() {
        session.run_for(shot.at);
        session.pace_mut().pause();
    }

    app.follow_session();
    // Home builds its cluster right after its first frame.
    if app.session().is_none() {
        draw(&mut app, Rect::new(0, 0, shot.size.0, shot.size.1));
        app.tick(preview::FRAME_MICROS);
    }
    Ok(app)
}

/// A waiting time is simulated in steps of this length.
const WAIT_STEP_MICROS: u64 = 50_000;

/// Presses the keys and returns the last frame. Wall time passes only during `wait:`.
pub fn run_keys(app: &mut TerminalApp, keys: Keys, size: (u16, u16)) -> Buffer {
    press_keys(&mut app.tui, &mut app.app, keys, size);
    draw(app, Rect::new(0, 0, size.0, size.1))
}

/// The same for an app that has no terminal of its own.
pub fn press_keys(tui: &mut Tui, app: &mut App, keys: Keys, (width, height): (u16, u16)) -> Buffer {
    // Some screens scroll while they are drawn, so every key gets its frame.
    let frame = |tui: &mut Tui, app: &mut App| {
        let mut buffer = Buffer::empty(Rect::new(0, 0, width, height));
        tui.draw(app, buffer.area, &mut buffer);
        buffer
    };

    tui.on(app, Event::Resize(width, height));
    let mut last = frame(tui, app);
    for step in keys.0 {
        match step {
            KeyStep::Key(key) => tui.on(app, Event::Key(key)),
            KeyStep::Wait(span) => ticks(span).for_each(|micros| tui.tick(app, micros)),
        }
        app.refuse_shell_request();
        if app.is_over() {
            break;
        }
        last = frame(tui, app);
    }
    last
}

fn ticks(span: SimDuration) -> impl Iterator<Item = u64> {
    let whole = (0..span.as_micros() / WAIT_STEP_MICROS).map(|_| WAIT_STEP_MICROS);
    whole.chain([span.as_micros() % WAIT_STEP_MICROS])
}

pub(crate) fn wait(app: &mut TerminalApp, span: SimDuration) {
    ticks(span).for_each(|micros| app.tick(micros));
}

pub(super) fn draw(app: &mut TerminalApp, area: Rect) -> Buffer {
    let mut buffer = Buffer::empty(area);
    app.draw(area, &mut buffer);
    buffer
}

/// A list of keys and waiting times.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keys(pub(crate) Vec<KeyStep>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum KeyStep {
    Key(KeyEvent),
    Wait(SimDuration),
}

impl Keys {
    /// Parses `"down enter 'kubectl get pods' enter wait:2s ctrl-c"`: names of keys, letters, texts in
    /// quotes, spans of wall time.
    ///
    /// # Errors
    /// With the word that is no key.
    pub fn parse(text: &str) -> Result<Self, ScreenshotError> {
        let mut steps = Vec::new();
        let mut rest = text.trim_start();
        while let Some(first) = rest.chars().next() {
            // A quote without its partner is an ordinary key.
            if matches!(first, '\'' | '"')
                && let Some((quoted, tail)) = rest[1..].split_once(first)
            {
                steps.extend(
                    quoted.chars().map(|letter| KeyStep::Key(plain(KeyCode::Char(letter)))),
                );
                rest = tail.trim_start();
                continue;
            }

            let (word, tail) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
            steps.push(step(word).ok_or_else(|| ScreenshotError::Key { word: word.to_owned() })?);
            rest = tail.trim_start();
        }
        Ok(Self(steps))
    }
}

fn plain(code: KeyCode) -> KeyEvent {
    KeyEvent::new(code, KeyModifiers::NONE)
}

fn step(word: &str) -> Option<KeyStep> {
    if let Some(span) = word.strip_prefix("wait:") {
        return SimDuration::parse(span).map(KeyStep::Wait);
    }

    let (modifiers, name) = match word.split_once('-') {
        Some(("ctrl", name)) => (KeyModifiers::CONTROL, name),
        Some(("alt", name)) => (KeyModifiers { alt: true, ..KeyModifiers::NONE }, name),
        Some(("shift", name)) => (KeyModifiers { shift: true, ..KeyModifiers::NONE }, name),
        _ => (KeyModifiers::NONE, word),
    };

    let code = match name {
        "enter" => KeyCode::Enter,
        "esc" => KeyCode::Esc,
        "tab" => KeyCode::Tab,
        "space" => KeyCode::Char(' '),
        "up" => KeyCode::Up,
        "down" => KeyCode::Down,
        "left" => KeyCode::Left,
        "right" => KeyCode::Right,
        "pgup" => KeyCode::PageUp,
        "pgdn" => KeyCode::PageDown,
        "home" => KeyCode::Home,
        "end" => KeyCode::End,
        "backspace" => KeyCode::Backspace,
        "delete" => KeyCode::Delete,
        _ if let Some(Ok(number @ 1..=12)) = name.strip_prefix('f').map(str::parse) => {
            KeyCode::Function(number)
        }
        other => KeyCode::Char(single_char(other)?),
    };
    Some(KeyStep::Key(KeyEvent::new(code, modifiers)))
}

fn single_char(word: &str) -> Option<char> {
    let mut letters = word.chars();
    letters.next().filter(|_| letters.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_read_as_they_are_said() {
        let keys = Keys::parse("g ; 'get po' enter ctrl-c wait:2s").unwrap();
        assert_eq!(keys.0.len(), 11);
        assert_eq!(
            keys.0[9],
            KeyStep::Key(KeyEvent::new(KeyCode::Char('c'), KeyModifiers::CONTROL))
        );
        assert_eq!(
            Keys::parse("entre").unwrap_err().to_string().split(';').next(),
            Some("\"entre\" is not a key")
        );
    }
}
