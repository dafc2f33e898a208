//! Somebody at a terminal, for whom a moment passes after each list of keys.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::guidance::shortcut;
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::terminals::Terminals;
use podlab_engine::SimDuration;
use podlab_scenario::{Command as Line, Language, Scenario, catalog};
use podlab_session::Session;

use super::{app, plain};
use crate::app::TerminalApp;
use crate::capture::picture;
use crate::capture::screenshot::{self, KeyStep, Keys};
use crate::event::Event;
use crate::screen::panes;

/// Enough for the shell to answer.
const PAUSE: SimDuration = SimDuration::from_millis(400);

pub(super) struct Learner {
    pub(super) app: TerminalApp,
    pub(super) size: (u16, u16),
}

pub(super) type Look<'l> = dyn FnMut(&mut Learner, Option<&str>) + 'l;

/// The text of the whole screen, and of each pane.
pub(super) struct Panes {
    pub(super) screen: String,
    pub(super) story: String,
    /// The last column of the story's pane.
    pub(super) edge: String,
    pub(super) side: String,
    /// The lower part of `side`.
    pub(super) status: String,
    pub(super) task: String,
    pub(super) shell: String,
}

pub(super) fn lesson_like(sandbox: &str) -> Arc<Scenario> {
    let text =
        catalog::find(sandbox).unwrap().unwrap().text.replace("track: sandbox", "track: failures");
    podlab_scenario::load("lesson.yaml", &text).unwrap().into()
}

impl Learner {
    pub(super) fn at(lesson: &str, size: (u16, u16)) -> Self {
        Self::of(catalog::find(lesson).unwrap().unwrap(), size)
    }

    /// A lesson with the cluster of this sandbox. It has a story where the sandbox has the dashboard.
    pub(super) fn in_lesson_like(sandbox: &str, size: (u16, u16)) -> Self {
        Self::of(lesson_like(sandbox), size)
    }

    pub(super) fn of(scenario: Arc<Scenario>, size: (u16, u16)) -> Self {
        let mut app = app(Language::English, plain());
        app.open(scenario).unwrap();
        Self::with(app, size)
    }

    pub(super) fn with(mut app: TerminalApp, size: (u16, u16)) -> Self {
        app.on(Event::Resize(size.0, size.1));
        Self { app, size }
    }

    pub(super) fn resize(&mut self, size: (u16, u16)) {
        self.size = size;
        self.app.on(Event::Resize(size.0, size.1));
    }

    pub(super) fn session(&self) -> &Session {
        self.app.session().unwrap()
    }

    pub(super) fn session_mut(&mut self) -> &mut Session {
        self.app.session_mut().unwrap()
    }

    /// Presses keys in the syntax of `podlab shot`, with no time between them but a pause after
    /// the last. Returns the screen.
    pub(super) fn press(&mut self, keys: &str) -> String {
        for step in Keys::parse(keys).unwrap().0 {
            match step {
                KeyStep::Key(key) => self.app.on(Event::Key(key)),
                KeyStep::Wait(span) => screenshot::wait(&mut self.app, span),
            }
        }
        screenshot::wait(&mut self.app, PAUSE);
        self.screen()
    }

    /// Enters a command, and waits until it has ended.
    pub(super) fn run(&mut self, line: &str) {
        // A solution's `write` reads the lines after it, which a terminal would end with ctrl-d.
        let line = match Line::parse(line) {
            Ok(Line::Write { name, text }) => format!("cat > {name} <<'END'\n{text}END"),
            _ => line.to_owned(),
        };
        self.app.on(Event::Paste(line.clone()));
        self.app.on(Event::Key(KeyEvent::new(KeyCode::Enter, KeyModifiers::NONE)));
        for round in 1..300 {
            self.wait(SimDuration::from_millis(100 * (1 + round * round / 100).min(100)));
            let terminal = self.app.active.as_ref().unwrap().terminal();
            if terminal.is_none_or(|it| it.is_at_prompt() || it.is_at_prompt_of_program()) {
                return;
            }
        }
        panic!("{line} does not end\n{}", self.screen());
    }

    /// Answers the question of the step, and goes on if nothing else is left to do.
    pub(super) fn leave_step(&mut self) {
        let lesson = self.session().lesson();
        if let Some(action) = lesson.shown_question().map(|it| lesson.answer_action(it.answer)) {
            self.session_mut().perform(action);
        }
        if let Some(action) = self.session().lesson().next_action() {
            self.session_mut().perform(action);
        }
        self.wait(SimDuration::from_millis(1));
    }

    /// Goes on to the step that a line of a solution is for, and enters the line. `look` is called
    /// at the beginning of each step, and with the line after it has run.
    pub(super) fn follow(&mut self, line: &str, look: &mut Look<'_>) {
        let is_reached = line.starts_with("wait-goal") && self.session().lesson().is_behind();
        self.go_on(look);
        if is_reached {
            return;
        }

        let shown = self.session().lesson().shown();
        self.run(line);
        look(self, Some(line));
        if self.session().lesson().shown() != shown {
            look(self, None);
        }
    }

    /// Leaves the steps that are done, and those that only tell or ask.
    pub(super) fn go_on(&mut self, look: &mut Look<'_>) {
        while self.session().lesson().is_behind() || self.session().lesson().awaits_reading() {
            self.leave_step();
            look(self, None);
        }
    }

    pub(super) fn wait(&mut self, span: SimDuration) {
        self.session_mut().run_for(span);
        self.app.follow_session();
    }

    /// Presses enter once the app knows for how long there is nothing to do but wait.
    pub(super) fn skip_ahead(&mut self) {
        for _ in 0..1_000 {
            if shortcut::wait(&self.app.ui().context(ScreenName::Lesson)).is_some() {
                // The story is read first.
                while self.press("").contains("enter shows more") {
                    self.press("enter");
                }
                self.press("enter");
                return;
            }
            shortcut::look_ahead(self.app.active.as_mut().unwrap());
        }
        panic!("there is no wait to skip\n{}", self.screen());
    }

    pub(super) fn click(&mut self, text: &str) -> String {
        let frame = self.frame();
        let at = picture::find(&frame, text);
        let at = at.unwrap_or_else(|| panic!("no {text:?} in\n{}", picture::text(&frame)));
        self.app.on(Event::Click { column: at.x, row: at.y });
        self.screen()
    }

    /// Pages through the story as enter does, until its question is in view.
    pub(super) fn read_to_question(&mut self) {
        let context = self.app.ui().context_at(1);
        while crate::screen::workspace::for_guide(&Command::Continue, &context)
            .is_some_and(|rest| rest.is_empty())
        {}
    }

    pub(super) fn frame(&mut self) -> Buffer {
        let area = Rect::new(0, 0, self.size.0, self.size.1);
        let mut buffer = Buffer::empty(area);
        self.app.draw(area, &mut buffer);
        buffer
    }

    pub(super) fn screen(&mut self) -> String {
        picture::text(&self.frame())
    }

    pub(super) fn panes(&mut self) -> Panes {
        let frame = self.frame();
        let text = |area: Rect| {
            let mut part = Buffer::empty(Rect { x: 0, y: 0, ..area });
            for (cell, position) in part.content.iter_mut().zip(area.positions()) {
                cell.clone_from(&frame[position]);
            }
            if area.is_empty() { String::new() } else { picture::text(&part) }
        };

        let layout = self.app.ui().layout();
        let halves = panes::halves(&self.app.ui().context(ScreenName::Prompt), layout.body);
        let story = Rect { width: halves.story.width.saturating_sub(1), ..halves.story };
        Panes {
            screen: picture::text(&frame),
            story: text(story),
            edge: text(Rect { x: story.right(), width: 1, ..story }),
            side: text(halves.side.unwrap_or_default()),
            status: text(
                panes::Panes::of(&self.app.ui().context(ScreenName::Prompt), layout.body).status,
            ),
            task: text(layout.task),
            shell: text(layout.shell),
        }
    }
}
