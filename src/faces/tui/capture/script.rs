//! Plays a script of keys, clicks and waits on the app, and films it.
//!
//! A script has one step on each line. `docs/reference/commands.md` lists them.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::symbols::Meaning;
use podlab_engine::SimDuration;
use podlab_scenario::LanguageTag;

use super::film::Film;
use super::picture;
use super::screenshot::{self, KeyStep, Keys, Screenshot};
use crate::app::TerminalApp;
use crate::event::{Event, MouseAction};
use crate::widget::text;

/// Five frames a second.
const FRAME: SimDuration = SimDuration::from_millis(200);
/// The time that a key takes, and for which the mouse points at something before it clicks.
const KEY_TIME: SimDuration = SimDuration::from_millis(30);
const CLICK_TIME: SimDuration = SimDuration::from_millis(400);
/// A drag has so many frames.
const DRAG_FRAMES: u16 = 8;
/// The longest film.
const DURATION_MAX: SimDuration = SimDuration::from_secs(300);

#[derive(Debug, thiserror::Error)]
#[error("{line}: {problem}")]
pub struct ScriptError {
    /// Counts from 1.
    line: usize,
    problem: Problem,
}

#[derive(Debug, thiserror::Error)]
enum Problem {
    #[error(
        "\"{0}\" is not a step; write say TEXT, keys KEYS, wait 2s, click TEXT or drag TEXT COLUMNS"
    )]
    UnknownStep(String),
    #[error(transparent)]
    Screenshot(#[from] screenshot::ScreenshotError),
    #[error("\"{text}\" is not on the screen:\n{screen}")]
    NotShown { text: String, screen: String },
    #[error("the film would be longer than {DURATION_MAX}; shorten its waits")]
    TooLong,
    #[error("the film is empty; end the script with a step like `wait 2s`")]
    Empty,
}

/// Plays `script` from the screen that `shot` shows, with time running.
///
/// # Errors
/// With the number of a line that is no step, or whose text is not on the screen.
pub fn film_in(
    shot: Screenshot,
    script: &str,
    preferred: LanguageTag,
) -> Result<Film, ScriptError> {
    let at_start = |problem: Problem| ScriptError { line: 1, problem };
    let (width, height) = shot.size;
    let keys = Keys::parse(&shot.keys).map_err(|error| at_start(error.into()))?;
    let mut app = screenshot::open(shot, preferred).map_err(|error| at_start(error.into()))?;

    let screen = screenshot::run_keys(&mut app, keys, (width, height));
    if let Some(session) = app.session_mut() {
        session.pace_mut().resume();
    }

    let mut player =
        Player { app, screen, caption: String::new(), mouse: None, film: Film::default() };
    for (line, text) in (1..).zip(script.lines()) {
        player.play(text.trim()).map_err(|problem| ScriptError { line, problem })?;
    }

    if player.film.duration() == SimDuration::ZERO {
        return Err(at_start(Problem::Empty));
    }
    Ok(player.film)
}

struct Player {
    app: TerminalApp,
    /// The last frame.
    screen: Buffer,
    caption: String,
    /// Where the film shows the mouse.
    mouse: Option<Position>,
    film: Film,
}

impl Player {
    fn play(&mut self, line: &str) -> Result<(), Problem> {
        let (word, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let rest = rest.trim_start();

        match word {
            _ if line.is_empty() || line.starts_with('#') => Ok(()),
            "say" => {
                self.caption = rest.replace(char::is_control, " ");
                Ok(())
            }
            "keys" => self.press(Keys::parse(rest)?),
            "wait" if let Some(span) = SimDuration::parse(rest) => self.wait(span),
            "click" if !rest.is_empty() => self.click(self.find(rest)?),
            "drag"
                if let Some((text, columns)) = rest.rsplit_once(' ')
                    && let Ok(columns) = columns.parse() =>
            {
                self.drag(self.find(text.trim_end())?, columns)
            }
            _ => Err(Problem::UnknownStep(line.to_owned())),
        }
    }

    fn press(&mut self, keys: Keys) -> Result<(), Problem> {
        for step in keys.0 {
            match step {
                KeyStep::Key(key) => {
                    self.app.on(Event::Key(key));
                    self.app.refuse_shell_request();
                    self.wait(KEY_TIME)?;
                }
                KeyStep::Wait(span) => self.wait(span)?,
            }
        }
        Ok(())
    }

    fn click(&mut self, position: Position) -> Result<(), Problem> {
        self.send(MouseAction::Move, position);
        self.wait(CLICK_TIME)?;

        self.send(MouseAction::Press, position);
        self.send(MouseAction::Release, position);
        self.mouse = None;
        self.draw();
        Ok(())
    }

    fn drag(&mut self, from: Position, columns: i16) -> Result<(), Problem> {
        self.send(MouseAction::Press, from);

        let mut to = from;
        for frame in 1..=DRAG_FRAMES {
            let moved = i32::from(columns) * i32::from(frame) / i32::from(DRAG_FRAMES);
            to.x = from.x.saturating_add_signed(moved as i16);
            self.send(MouseAction::Drag, to);
            self.wait(FRAME)?;
        }

        self.send(MouseAction::Release, to);
        self.mouse = None;
        Ok(())
    }

    fn send(&mut self, action: MouseAction, position: Position) {
        self.mouse = Some(position);
        self.app.on(Event::Mouse { action, column: position.x, row: position.y });
    }

    fn wait(&mut self, span: SimDuration) -> Result<(), Problem> {
        if span > DURATION_MAX.saturating_sub(self.film.duration()) {
            return Err(Problem::TooLong);
        }

        let mut left = span;
        while left > SimDuration::ZERO {
            let step = left.min(FRAME);
            self.draw();
            self.film.add(&self.with_mouse(), &self.caption, step);
            screenshot::wait(&mut self.app, step);
            left = left.saturating_sub(step);
        }
        self.draw();
        Ok(())
    }

    fn draw(&mut self) {
        self.screen = screenshot::draw(&mut self.app, self.screen.area);
    }

    /// The screen, with an arrow that points at the mouse's cell from below, or else from above.
    fn with_mouse(&self) -> Buffer {
        let mut screen = self.screen.clone();
        if let Some(Position { x, y }) = self.mouse {
            let is_low = y + 2 >= screen.area.height;
            let (row, arrow) = if is_low { (y.saturating_sub(1), "▼") } else { (y + 1, "▲") };
            let style = self.app.tui.theme.style(Meaning::Key);
            text::put_at(&mut screen, Rect::new(x, row, 1, 1), (0, 0), arrow, style);
        }
        screen
    }

    fn find(&self, text: &str) -> Result<Position, Problem> {
        picture::find(&self.screen, text).ok_or_else(|| Problem::NotShown {
            text: text.to_owned(),
            screen: picture::text(&self.screen),
        })
    }
}
