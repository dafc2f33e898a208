//! The views that the header names, and which of them is shown.

use ratatui::layout::Rect;

use podlab_app::action::View;
use podlab_app::guidance::tabs;
use podlab_app::screen_name::ScreenName;
use podlab_app::tab::Tab;

use super::screen_stack::LESSON_DEPTH;
use super::task_hosts;
use super::ui::Ui;
use crate::screen::topology::Topology;
use crate::screen::{Cover, panes};
use crate::widget::top_bar::{Current, Header};

/// The columns of the title where no story stands below it.
const TITLE_COLUMNS: u16 = 40;

pub(super) fn header(ui: &Ui) -> Header {
    // An editor leaves the header as it is.
    let context = ui.context(ScreenName::Lesson);
    let halves = panes::halves(&context, Rect { width: ui.area.width, ..context.body });
    let tabs = tabs::offered(&context, halves.side.is_some());

    let mut screens = ui.stack.screens().iter().skip(LESSON_DEPTH);
    let shown = screens.rfind(|it| is_beside(it.name()) && it.cover(&context) == Cover::Whole);
    let current = match shown.map(|screen| (screen.name(), screen)) {
        None | Some((ScreenName::Lesson | ScreenName::Tasks | ScreenName::Dashboard, _)) => {
            Current::Tab(tabs[0])
        }
        Some((ScreenName::Timeline, _)) => Current::Tab(Tab::Timeline),
        Some((ScreenName::Prevent, _)) => Current::Tab(Tab::Prevent),
        Some((ScreenName::Results, _)) => Current::Tab(Tab::Results),
        Some((ScreenName::Source, _)) => Current::Tab(Tab::Source),
        Some((ScreenName::Views, _)) => Current::Tab(Tab::More),
        Some((ScreenName::Events, _)) if tabs.contains(&Tab::Events) => Current::Tab(Tab::Events),
        Some((ScreenName::Topology, _)) => Current::Tab(Tab::Cluster),
        Some((ScreenName::Hall, _)) => Current::Tab(Tab::Hall),
        Some((ScreenName::Load, _)) if tabs.contains(&Tab::Requests) => Current::Tab(Tab::Requests),
        Some((ScreenName::Trace, _)) if tabs.contains(&Tab::Messages) => {
            Current::Tab(Tab::Messages)
        }
        Some((_, screen)) => Current::Other(screen.title(&context)),
    };

    let title_columns = match halves.side {
        _ if super::dashboard::is_shown(ui) => (ui.area.width / 4).min(TITLE_COLUMNS),
        Some(_) => halves.story.width,
        None => TITLE_COLUMNS,
    };
    Header { title_columns, tabs, current }
}

pub(super) fn show(ui: &mut Ui, tab: Tab) {
    match tab {
        _ if tab == header(ui).tabs[0] => ui.show(View::Lesson),
        Tab::Story => ui.show(View::Lesson),
        // In a hall, the view of that name is the floor.
        Tab::Cluster if !task_hosts::is_at_base(ui) => {
            ui.stack.show_as(View::Topology, Box::new(Topology::default()));
        }
        Tab::Cluster | Tab::Hall => ui.show(View::Topology),
        Tab::Requests => ui.show(View::Load),
        Tab::Messages => ui.show(View::Trace),
        Tab::Timeline | Tab::Results | Tab::Prevent | Tab::Source | Tab::More
            if !super::dashboard::is_shown(ui) => {}
        Tab::Timeline => ui.show(View::Timeline),
        Tab::Prevent => ui.show(View::Prevent),
        Tab::Results => ui.show(View::Results),
        Tab::Source => ui.show(View::Source),
        Tab::Events => ui.show(View::Events),
        Tab::More => ui.show(View::More),
    }
}

pub(super) fn show_next(ui: &mut Ui) {
    let Header { tabs, current, .. } = header(ui);
    let place = tabs.iter().position(|tab| current == Current::Tab(*tab));
    show(ui, tabs[place.map_or(0, |place| (place + 1) % tabs.len())]);
}

/// Tells the layout when a view needs more room than the step has left to the picture.
pub(super) fn settle(ui: &mut Ui) {
    let context = ui.context_in(ui.area, ScreenName::Lesson);
    let shows_table = ui.stack.screens().iter().skip(LESSON_DEPTH + 1).any(|screen| {
        let name = screen.name();
        is_beside(name) && !panes::is_beside_story(name) && screen.cover(&context) == Cover::Whole
    });
    let covers_lesson = ui.stack.screens().iter().skip(LESSON_DEPTH + 1).any(|screen| {
        let is_box = matches!(screen.cover(&context), Cover::Box { .. } | Cover::Line);
        screen.name() != ScreenName::Prompt && !is_box
    });
    let shows_lanes = ui.stack.view() == View::Load && podlab_app::lab::lanes::exist(&context);
    ui.in_session(|active| {
        let view = active.view_mut();
        view.shows_lanes = shows_lanes;
        (view.shows_table, view.covers_lesson) = (shows_table, covers_lesson);
    });
}

fn is_beside(name: ScreenName) -> bool {
    name != ScreenName::Prompt && !name.replaces_story()
}
