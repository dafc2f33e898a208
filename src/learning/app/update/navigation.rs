//! Opens and closes screens, and moves the focus.

use super::{Outcome, shell};
use crate::command::Command;
use crate::guidance::{selection, tabs};
use crate::model::App;
use crate::model::workspace::{self, LESSON_DEPTH};
use crate::screen::cluster::Topology;
use crate::screen::failures::FailureList;
use crate::screen::reference::ReferenceScreen;
use crate::screen_name::{Focus, ScreenName};
use crate::state::lab::LabCommand;
use crate::tab::Tab;
use crate::view_name::View;

/// Esc closes what is in front, or else returns from the past, or else moves the focus. It never
/// leaves a session, since people press it several times in a row.
pub(super) fn back(app: &App) -> Command {
    let workspace = &app.workspace;
    let Some(session) = app.session() else { return Command::Close };
    let is_past = session.is_in_the_past();

    if workspace.has_screen_over_view() || !is_at_tab(app) {
        Command::Close
    } else if is_past {
        Command::Lab(LabCommand::ReturnToPresent)
    } else if workspace.focus() == Focus::Shell {
        Command::Focus(Focus::Cluster)
    } else if workspace.view() != View::Lesson {
        Command::View(View::Lesson)
    } else {
        Command::Focus(Focus::Shell)
    }
}

fn is_at_tab(app: &App) -> bool {
    let context = app.context();
    let is_beside_story =
        context.sight.view.is_some_and(ScreenName::is_beside_story) && !context.is_sandbox();
    is_beside_story
        || tabs::current(&context, &tabs::offered(&context, app.space.has_side)).is_some()
}

pub(super) fn close(app: &mut App) {
    let closed = app.workspace.pop().map(|screen| screen.name());
    if closed.is_some_and(|name| !name.is_overlay()) {
        return_focus(app);
    }
}

/// To be called when screens have been closed.
pub(super) fn return_focus(app: &mut App) {
    let keeps_focus = app.context().shows_reference() || !is_at_tab(app);
    if app.active.is_some() && !keeps_focus {
        app.workspace.return_focus();
        set_focus(app, app.workspace.focus());
    }
}

/// A line that was only begun is discarded, so that the next letter starts a new command.
pub(super) fn set_focus(app: &mut App, focus: Focus) {
    if app.active.is_none() {
        return;
    }
    if focus == Focus::Cluster {
        shell::discard_line(app);
        app.in_session(|active| {
            active.view.shell.has_whole_screen = false;
            active.view.long_output.loan = None;
        });
    }
    app.workspace.set_focus(focus);
}

/// A view that has no tab takes the focus until it is closed.
pub(super) fn show(app: &mut App, view: View) {
    let Some(active) = &app.active else { return };
    let screen = workspace::screen_of(view, &app.context());
    app.workspace.show(view, screen, active);
    if !is_at_tab(app) {
        app.workspace.borrow_focus(Focus::Cluster);
    }
}

pub(super) fn show_view(app: &mut App, view: View) -> Outcome {
    if view != View::Lesson && app.session().is_some_and(|session| session.lesson().is_at_base()) {
        return Err(app.locale.text("exam-at-base"));
    }
    show(app, view);
    Ok(())
}

pub(super) fn show_tab(app: &mut App, tab: Tab) -> Outcome {
    let first = tabs::offered(&app.context(), app.space.has_side).first().copied();
    let view = match tab {
        _ if Some(tab) == first => View::Lesson,
        // In a hall, the view of that name is the floor.
        Tab::Cluster if app.context().hall().is_some() => {
            app.workspace.show_as(View::Topology, Some(Topology.into()));
            return Ok(());
        }
        Tab::Story => View::Lesson,
        Tab::Cluster | Tab::Hall => View::Topology,
        Tab::Requests => View::Load,
        Tab::Messages => View::Trace,
        Tab::Timeline => View::Timeline,
        Tab::Prevent => View::Prevent,
        Tab::Results => View::Results,
        Tab::Source => View::Source,
        Tab::Events => View::Events,
    };
    show_view(app, view)
}

pub(super) fn next_tab(app: &mut App) -> Outcome {
    let context = app.context();
    if context.active.is_none() {
        return Ok(());
    }
    if context.sight.view.is_none() && tabs::offered(&context, app.space.has_side).len() < 2 {
        return Err(context.text("said-one-tab"));
    }
    show_tab(app, tabs::next(&context, app.space.has_side))
}

/// Why the menu is opened.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Search,
    Break,
}

/// What can happen to the selection comes first. In a lesson, the learner has to have chosen it.
pub(super) fn open_menu(app: &mut App, words: &str, purpose: Purpose) {
    let context = app.context();
    let Some(active) = context.active else { return };
    let around = selection::can_act(active).then(|| selection::current(&context)).flatten();
    let mut menu = FailureList::new(around.filter(|_| !words.starts_with(':')), words);
    // A learner who looks a word up does not mean to break the lesson's cluster.
    menu.list.prefers_terms = purpose == Purpose::Search && !context.is_sandbox();
    app.workspace.push(menu);
}

/// The reference is searched at the prompt, so the shell gets the focus.
pub(super) fn open_reference(app: &mut App, name: Option<&str>) {
    if app.active.is_some() {
        let entry = name.and_then(|name| app.lesson_list.course().glossary().named(name));
        app.workspace.return_to_story();
        app.workspace.push(ReferenceScreen::new(entry));
        app.workspace.borrow_focus(Focus::Shell);
    }
}

pub(super) fn return_to_story(app: &mut App) {
    app.workspace.return_to_story();
    if app.workspace.screens().len() > LESSON_DEPTH {
        return_focus(app);
    }
}
