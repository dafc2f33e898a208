//! Events in, frames out. It turns keys and clicks into commands for the [`App`], and draws what
//! that has open. Each module uses only those before it in this table.
//!
//! | module | its job |
//! |---|---|
//! | `burst` `selection` | keys that turn out to be a paste; selected text |
//! | `layout` `ui` `views` `frame` | where the bars and screens are; draws them |
//! | `long_output` `resize` `translate` | the commands whose meaning depends on the cells |
//! | `click` `mouse` | what a click means; presses and drags |
//! | [`panel`] | one screen in cells, for a front end that has no drawing of its own for it |
//! | [`author_pane`] | the parts of the goal, for the author of a lesson |
//! | `terminal_app` | the app together with this front end |

pub mod author_pane;
mod burst;
mod click;
mod frame;
pub(crate) mod layout;
mod long_output;
mod mouse;
pub mod panel;
mod resize;
mod selection;
mod terminal_app;
mod translate;
pub(crate) mod ui;
mod views;

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::command::chord::Chord;
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::keys::layer::Layer;
use podlab_app::model::Space;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::CellSize;
use podlab_app::state::terminals::Terminals;

use crate::event::{Event, MouseAction};
use crate::hit::HitAreas;
use crate::memory::Memory;
use crate::screen::{panes, prompt};
use crate::theme::Theme;
use layout::Layout;
use mouse::Mouse;
pub use terminal_app::TerminalApp;
use ui::Ui;

pub struct Tui {
    pub(crate) theme: Theme,
    /// Clicks and keys are judged by the area of the last frame.
    area: Rect,
    /// The rows that the lines of a class, or about unsaved work, took from it.
    class_rows: u16,
    memory: Memory,
    /// The number of the session that `memory` is about.
    session: u64,
    mouse: Mouse,
    /// Those of the last frame.
    hits: HitAreas,
}

impl Tui {
    #[must_use]
    pub fn new(theme: Theme) -> Self {
        Self {
            theme,
            area: Rect::new(0, 0, 80, 24),
            class_rows: 0,
            memory: Memory::default(),
            session: 0,
            mouse: Mouse::default(),
            hits: HitAreas::default(),
        }
    }

    pub fn on(&mut self, app: &mut App, event: Event) {
        if matches!(event, Event::Key(_) | Event::Paste(_) | Event::Resize(..)) {
            self.mouse.forget();
        }
        if !matches!(event, Event::Focus(_)) {
            app.is_dirty |= app.preview.note_input(true);
        }
        if self.session != app.sessions_opened {
            self.follow(app);
        }
        let is_in_shell = app.workspace.front() == ScreenName::Prompt;

        match event {
            Event::Resize(width, height) => {
                self.area = Rect::new(0, 0, width, height.saturating_sub(self.class_rows));
                app.follow_session();
            }
            Event::Key(key) => self.press(app, &key),
            _ if app.loading.is_some() => return,
            Event::Paste(_) | Event::ScrollUp | Event::ScrollDown if app.is_covered() => return,
            Event::Paste(text) => self.perform(app, Command::Paste(text)),
            Event::Click { column, row } => {
                self.on(app, Event::Mouse { action: MouseAction::Press, column, row });
                self.on(app, Event::Mouse { action: MouseAction::Release, column, row });
            }
            Event::Mouse { action, column, row } => {
                let (mut mouse, seen) =
                    (std::mem::take(&mut self.mouse), std::mem::take(&mut self.hits));
                let has_changed =
                    mouse.handle(self, app, action, Position::new(column, row), &seen);
                (self.mouse, self.hits) = (mouse, seen);
                if !has_changed {
                    return;
                }
            }
            Event::ScrollUp => {
                self.perform(app, if is_in_shell { Command::WheelUp } else { Command::Up })
            }
            Event::ScrollDown => {
                self.perform(app, if is_in_shell { Command::WheelDown } else { Command::Down })
            }
            Event::Focus(has_focus) => return app.note_focus(has_focus),
            Event::Ignored => return,
        }

        app.is_dirty = true;
        self.follow(app);
    }

    /// Handles events in order. Keys that nobody can have typed so fast count as a paste, where
    /// that differs from typing only in speed and in the editor's indentation.
    ///
    /// Once it `is_late`, repeats of a command's key are dropped, since a held key would pile up.
    pub fn on_burst(&mut self, app: &mut App, mut events: Vec<Event>, is_late: &dyn Fn() -> bool) {
        events.retain(|event| *event != Event::Ignored);
        let mut rest = events.as_slice();

        // Each event may bring another screen to the front.
        while let Some(event) = burst::take_event(&mut rest, burst::pasted_keys(app)) {
            let is_command = matches!(&event, Event::Key(key) if is_key_of_command(app, key));
            let repeats =
                if is_command { rest.iter().take_while(|next| **next == event).count() } else { 0 };
            self.on(app, event);
            if repeats > 0 && is_late() {
                rest = &rest[repeats..];
            }
        }
    }

    fn press(&mut self, app: &mut App, key: &KeyEvent) {
        // A terminal sends esc and a letter that come together as it sends that letter with alt.
        if key.modifiers.alt
            && matches!(key.code, KeyCode::Char('a'..='z'))
            && !has_use_for_alt(app, key)
        {
            self.press(app, &KeyEvent::new(KeyCode::Esc, KeyModifiers::NONE));
            return self.press(app, &KeyEvent::new(key.code, KeyModifiers::NONE));
        }
        if let Some(command) = app.press(key) {
            self.perform(app, command);
        }
    }

    /// Carries out a command as if its key were pressed.
    pub fn perform(&mut self, app: &mut App, command: Command) {
        if let Command::Then(commands) = &command
            && commands.first() == Some(&Command::Close)
        {
            return self.perform_all(app, commands.clone());
        }

        self.follow_story(app);
        for command in self.translate(app, command) {
            app.update(command);
        }
    }

    fn perform_all(&mut self, app: &mut App, commands: Vec<Command>) {
        commands.into_iter().for_each(|command| self.perform(app, command));
    }

    fn follow_story(&self, app: &App) {
        let has_question =
            app.session().is_some_and(|session| session.lesson().shown_question().is_some());
        if has_question {
            let context = self.ui(app).context(app.workspace.front());
            let mut story = self.memory.story.get();
            story.follow(&context, panes::halves(&context, context.body).story);
            self.memory.story.set(story);
        }
    }

    /// Advances the app with wall time.
    pub fn tick(&mut self, app: &mut App, wall_micros: u64) {
        self.mouse.tick(wall_micros);
        if app.active.is_none() && app.loading.is_none() {
            self.follow(app);
        }
        app.tick(wall_micros);
        if app.is_dirty && app.active.is_some() {
            self.follow(app);
        }
    }

    /// Tells the app how much room there is for what it has open now.
    pub fn follow(&mut self, app: &mut App) {
        if std::mem::replace(&mut self.session, app.sessions_opened) != app.sessions_opened {
            self.memory = Memory::default();
        }
        let ui = self.ui(app);
        let Some(active) = &app.active else {
            let lesson = ui.preview_place().and_then(|place| place.lesson);
            app.preview.choose(lesson);
            return;
        };

        let context = ui.context_in(self.area, ScreenName::Prompt);
        let around = Layout::around_terminal(&context, active.terminal());
        let (shell, body) = (prompt::inside(&context, around.shell), ui.layout().body);
        let has_side = panes::has_side(&context, Rect { width: self.area.width, ..body });
        let shell = CellSize { columns: shell.width, rows: shell.height };

        app.set_space(Space { shell, rows: body.height.into(), has_side });
        self.follow_output(app);
        self.follow_search(app);
    }

    /// Draws everything; returns the position of the text cursor.
    pub fn draw(&mut self, app: &mut App, area: Rect, buffer: &mut Buffer) -> Option<Position> {
        if self.session != app.sessions_opened {
            self.memory = Memory::default();
        }
        let mut hits = HitAreas::default();
        let drawn = frame::draw(&Ui { area, ..self.ui(app) }, buffer, &mut hits);
        self.hits = hits;

        if let Some(own) = drawn.area {
            (self.area, self.class_rows) = (own, area.height - own.height);
            let has_place = self.ui(app).preview_place().is_some();
            app.preview.set_place(has_place && app.loading.is_none());
            frame::share(app, own, buffer);
        }
        self.mouse.draw(&self.hits, self.theme, buffer);
        drawn.cursor
    }

    /// The frame as it is now, for a click. Events that arrive together have no frame between them.
    fn redraw(&self, app: &App) -> (Buffer, HitAreas) {
        let area = Rect { height: self.area.height + self.class_rows, ..self.area };
        let (mut buffer, mut hits) = (Buffer::empty(area), HitAreas::default());
        frame::draw(&Ui { area, ..self.ui(app) }, &mut buffer, &mut hits);
        (buffer, hits)
    }

    pub(crate) fn ui<'a>(&'a self, app: &'a App) -> Ui<'a> {
        Ui { app, theme: self.theme, area: self.area, memory: &self.memory }
    }
}

/// Whether repeats of this key may be dropped. Text, enter and cursor moves always have to arrive.
fn is_key_of_command(app: &App, key: &KeyEvent) -> bool {
    let entry = Layer::of(&app.context()).entry(Chord::of(key));
    key.code != KeyCode::Enter
        && entry.is_some_and(|entry| {
            !entry.command.is_move() && !matches!(entry.command, Command::Key(_))
        })
}

/// Whether a key with alt is one of the app's own, or there is a line for bash to edit with it.
fn has_use_for_alt(app: &App, key: &KeyEvent) -> bool {
    match Layer::of(&app.context()) {
        layer @ Layer::Shell { is_empty: true, .. } => layer.entry(Chord::of(key)).is_some(),
        Layer::Shell { .. } | Layer::Program => true,
        _ => false,
    }
}
