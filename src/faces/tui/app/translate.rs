//! Turns a command whose meaning depends on the cells into those that the app understands: page down
//! into a line to scroll to, or an arrow into the object that lies there.

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::guidance::{shortcut, timed_event};
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::model::workspace::LESSON_DEPTH;
use podlab_app::screen::open::OpenScreen;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::target::Body;

use super::Tui;
use crate::memory::Search;
use crate::screen::open::drawing;
use crate::screen::workspace;

impl Tui {
    pub(super) fn translate(&self, app: &mut App, command: Command) -> Vec<Command> {
        let is_in_shell = app.workspace.front() == ScreenName::Prompt;
        let is_searching_output =
            app.workspace.focus() == Focus::Shell && app.workspace.front() == ScreenName::Filter;
        let is_scrolled = is_in_shell || is_searching_output && command.is_move();
        if is_scrolled
            && !matches!(command, Command::At(..))
            && let Some(commands) = self.for_shell(app, &command)
        {
            return commands;
        }

        let translated = match &command {
            Command::Resize(resize) => {
                Some([command.clone()].into_iter().chain(self.resize(app, *resize)).collect())
            }
            Command::Back if is_searching_output => {
                self.memory.shell.borrow_mut().search = None;
                None
            }
            Command::Enter if is_searching_output => Some(vec![Command::Close]),
            Command::Back if is_in_shell => self.shrink(app).then(Vec::new),
            Command::WholeScreen => (self.give_room_back(app) == Body::Hidden).then(Vec::new),
            Command::SearchOutput => {
                app.in_session(|active| active.view_mut().long_output.borrow(0, u16::MAX));
                Some(vec![Command::OpenFilter(String::new())])
            }
            // Nobody leaves a step whose story is out of sight.
            Command::Continue | Command::ScrollGuide { .. }
                if self.give_room_back(app) == Body::Hidden =>
            {
                Some(Vec::new())
            }
            Command::Continue => self.read_on(app),
            Command::ScrollGuide { is_up } => {
                Some(self.for_guide(app, if *is_up { Command::PageUp } else { Command::PageDown }))
            }
            Command::Hint => self.for_screen(app, LESSON_DEPTH, &command),
            Command::At(depth, inner) => self.for_screen(app, *depth, inner),
            // The arrows move in a list while its search is typed.
            _ if command.is_move() && app.workspace.front() == ScreenName::Filter => {
                self.for_screen(app, app.workspace.top_depth() - 1, &command)
            }
            _ => self.for_screen(app, app.workspace.top_depth(), &command),
        };
        translated.unwrap_or_else(|| vec![command])
    }

    /// The pane shows what its search field has at present.
    pub(super) fn follow_search(&self, app: &App) {
        if let (Focus::Shell, OpenScreen::Filter(filter)) =
            (app.workspace.focus(), app.workspace.top())
        {
            let (mut pane, search) =
                (self.memory.shell.borrow_mut(), Search::of(&filter.input.search_text()));
            if pane.search.as_ref().map(|it| &it.wanted) != search.as_ref().map(|it| &it.wanted) {
                pane.search = search;
            }
        }
    }

    fn for_shell(&self, app: &App, command: &Command) -> Option<Vec<Command>> {
        let ui = self.ui(app);
        let context = ui.context_in(ui.layout().shell, ScreenName::Prompt);
        // In vim, the wheel is an arrow key.
        let arrow = |code| Some(vec![Command::Key(KeyEvent::new(code, KeyModifiers::NONE))]);
        match command {
            Command::WheelUp if context.is_in_program() => arrow(KeyCode::Up),
            Command::WheelDown if context.is_in_program() => arrow(KeyCode::Down),
            _ => self.memory.shell.borrow_mut().follow(command, &context).then(Vec::new),
        }
    }

    pub(super) fn for_screen(
        &self,
        app: &App,
        depth: usize,
        command: &Command,
    ) -> Option<Vec<Command>> {
        let screen = app.workspace.screens().get(depth)?;
        if matches!(command, Command::Key(_) | Command::Paste(_)) {
            return None;
        }
        let commands = drawing(screen).translate(command, &self.ui(app).context_at(depth))?;
        Some(commands.into_iter().map(|command| command.at(depth)).collect())
    }

    /// Scrolls the story, or what has taken its place.
    pub(super) fn for_guide(&self, app: &App, command: Command) -> Vec<Command> {
        let depth = app.workspace.story_depth();
        match app.workspace.screens().get(depth) {
            Some(OpenScreen::Lesson(_)) => {
                workspace::for_guide(&command, &self.ui(app).context_at(depth)).unwrap_or_default()
            }
            None => Vec::new(),
            Some(_) => {
                self.for_screen(app, depth, &command).unwrap_or_else(|| vec![command.at(depth)])
            }
        }
    }

    /// Enter shows the rest of a text before it does anything else, but a wait is skipped at once.
    fn read_on(&self, app: &App) -> Option<Vec<Command>> {
        let depth = app.workspace.story_depth();
        let active = app.active.as_ref().filter(|active| !active.session.is_in_the_past())?;
        if app.workspace.screens()[depth].name() != ScreenName::Lesson {
            return self.for_screen(app, depth, &Command::Continue);
        }

        let context = self.ui(app).context_at(depth);
        let is_skipped =
            shortcut::skippable(&context).is_some() && !timed_event::is_shown(&context);
        if is_skipped || active.view().shell.has_asked_in_vain {
            return None;
        }
        workspace::for_guide(&Command::Continue, &context)
    }

    /// Esc first gives back the room that a long output or an enlarged pane has taken.
    fn shrink(&self, app: &mut App) -> bool {
        let has_story = app.session().is_some_and(|session| !session.lesson().is_sandbox());
        let was_lent = self.give_room_back(app) != Body::Whole;
        let view = app.active.as_mut().map(|active| active.view_mut());
        has_story && (was_lent || view.is_some_and(|view| std::mem::take(&mut view.is_enlarged)))
    }
}
