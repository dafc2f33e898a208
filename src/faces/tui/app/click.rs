//! What a click, a drag or the wheel does to the [target](Target) that it hits. Nearly all of it
//! becomes the commands that keys stand for, so the rules of an exam hold for the mouse too.

use podlab_app::update::questions;
use ratatui::layout::Position;

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::model::workspace::LESSON_DEPTH;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::state::reading::{Look, PageCommand, Place};
use podlab_app::state::time_command::TimeCommand;
use podlab_app::target::{Border, Target};

use super::{Tui, resize};
use crate::hit::{HitArea, Zone};
use crate::widget::time_bar;

/// The commands of a click, in order.
pub(crate) fn commands(app: &App, hit: &HitArea) -> Vec<Command> {
    let to_screen = |commands: &[Command]| give(app, hit, commands);
    match &hit.target {
        Target::Command { line, node } => {
            vec![Command::OfferLine { line: line.clone(), node: node.clone(), runs: false }]
        }
        Target::OnPage { item, top } => {
            let place = Place { look: Look::Row(*top), selected: None };
            vec![Command::Page(PageCommand::Move(place)), Command::Page(PageCommand::Choose(*item))]
        }
        Target::Term(name) => vec![Command::OpenReference(Some(name))],
        Target::Copy(text) => vec![Command::CopyFile(text.clone())],
        Target::Outside => vec![Command::Back],
        Target::Time | Target::Border(_) => Vec::new(),
        Target::Key(command) => vec![command.clone()],

        Target::Tab(_) | Target::Home if !is_free_to_leave(app) => Vec::new(),
        Target::Tab(tab) => vec![Command::ShowTab(*tab)],
        // As the key does, this asks first if something would be lost.
        Target::Home => vec![Command::CloseAbove(LESSON_DEPTH), questions::go_home(app)],

        Target::Pane => to_screen(&[]),
        Target::Button(command) | Target::Cluster(command) => {
            to_screen(std::slice::from_ref(command))
        }
        Target::Row { index, opens: false } => to_screen(&[Command::Select(*index)]),
        Target::Row { index, opens: true } | Target::Choice(index) => {
            to_screen(&[Command::Select(*index), Command::Enter])
        }
        Target::Item { is_selected: true, .. } => open_menu(app, hit),
        Target::Item { item, .. } => to_screen(&[Command::SelectItem(item.clone())]),
    }
}

/// For a click in the same cell as the one before, which has hit `first`. `None` if it is to count
/// as a new click.
pub(super) fn repeated(app: &App, first: &HitArea, is_double: bool) -> Option<Vec<Command>> {
    Some(match &first.target {
        Target::Command { .. } if app.workspace.front() == ScreenName::Prompt => {
            commands(app, first)
        }
        Target::Row { opens: false, .. } => give(app, first, &[Command::Enter]),
        Target::Item { is_selected: false, .. } => open_menu(app, first),
        Target::OnPage { .. } | Target::Term(_) | Target::Copy(_) if is_double => Vec::new(),
        // Whoever double-clicks a lesson does not mean the answer that has appeared there.
        Target::Choice(_) | Target::Cluster(_) | Target::Row { opens: true, .. } if is_double => {
            Vec::new()
        }
        Target::Button(Command::Answer(_)) if is_double => Vec::new(),
        _ => return None,
    })
}

pub(super) fn open_menu(app: &App, hit: &HitArea) -> Vec<Command> {
    let Target::Item { item, .. } = &hit.target else { return Vec::new() };
    give(app, hit, &[Command::SelectItem(item.clone()), Command::ItemMenu])
}

/// The editor has text that would be lost, and a question wants its answer.
fn is_free_to_leave(app: &App) -> bool {
    !matches!(app.workspace.front(), ScreenName::Editor | ScreenName::Confirm)
}

/// Gives commands to the screen that was hit, and closes the screens that lie over it. A view stays
/// beside the story, and the answer of *why* beside the picture.
fn give(app: &App, hit: &HitArea, commands: &[Command]) -> Vec<Command> {
    if hit.zone == Some(Zone::Shell) {
        return commands.to_vec();
    }
    let screens = app.workspace.screens();
    let Some(depth) = hit.screen.filter(|depth| *depth < screens.len()) else {
        return commands.to_vec();
    };
    if depth < app.workspace.top_depth() && !is_free_to_leave(app) {
        return Vec::new();
    }

    let is_kept = |name: ScreenName| {
        name.replaces_story() || name.is_beside_story() || name == ScreenName::Sheet
    };
    let is_covered = screens[depth + 1..].iter().any(|screen| !is_kept(screen.name()));
    let is_in_dashboard = screens[depth].name() == ScreenName::Lesson && app.context().is_sandbox();

    let mut all =
        Vec::from_iter((is_covered && !commands.is_empty()).then_some(Command::CloseAbove(depth)));
    all.extend(is_in_dashboard.then_some(Command::Focus(Focus::Cluster)));
    all.extend(commands.iter().map(|command| match command {
        // The story is scrolled by the terminal.
        Command::PageDown if hit.zone == Some(Zone::Story) => Command::ScrollGuide { is_up: false },
        _ => command.clone().at(depth),
    }));
    all
}

impl Tui {
    /// Scrolls the pane under the mouse.
    pub(super) fn wheel(&mut self, app: &mut App, pane: Option<&HitArea>, direction: Command) {
        let depth = pane.and_then(|pane| pane.screen).unwrap_or(app.workspace.top_depth());
        let is_text = matches!(
            app.workspace.screens()[depth].name(),
            ScreenName::Home
                | ScreenName::Why
                | ScreenName::Challenge
                | ScreenName::Reference
                | ScreenName::Text
                | ScreenName::Tasks
                | ScreenName::Lesson
                | ScreenName::Inspector
        );

        let commands = match pane.and_then(|pane| pane.zone) {
            Some(Zone::Shell) if app.workspace.front() == ScreenName::Prompt => vec![direction],
            Some(Zone::Shell) => Vec::new(),
            Some(Zone::Story) => self.for_guide(app, direction),
            _ if is_text => vec![direction.at(depth)],
            _ => vec![direction.wheel_as_arrow().clone().at(depth)],
        };
        self.perform_all(app, commands);
    }

    /// Moves the time bar's knob or a border to the mouse.
    pub(super) fn drag(&mut self, app: &mut App, handle: &HitArea, to: Position) {
        let (layout, area) = (self.ui(app).layout(), self.area);
        let body = layout.body;

        match handle.target {
            Target::Time => {
                let Some(session) = app.session() else { return };
                let at = time_bar::instant_at(to.x, session, handle.area);
                if at != session.now() {
                    self.perform(app, Command::Time(TimeCommand::LookAt(at)));
                }
            }
            Target::Border(Border::Story) => {
                app.change_preferences(|it| {
                    it.set_story_width(to.x.saturating_sub(body.x), body.width)
                });
            }
            Target::Border(Border::Shell) => {
                let rows = layout.footer.y.saturating_sub(to.y + layout.task.height);
                resize::set_enlarged(app, false);
                app.change_preferences(|it| it.set_shell_height(rows, area.height));
            }
            _ => unreachable!("nothing else is held"),
        }
    }
}
