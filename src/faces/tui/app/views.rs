//! The views that the header names, and which of them is shown.

use ratatui::layout::Rect;

use podlab_app::guidance::tabs;
use podlab_app::screen_name::{Focus, ScreenName};

use super::ui::Ui;
use crate::screen::panes;
use crate::widget::top_bar::{Current, Header};

/// The columns of the title where no story stands below it.
const TITLE_COLUMNS: u16 = 40;

pub(super) fn header(ui: &Ui<'_>) -> Header {
    // An editor leaves the header as it is.
    let mut context = ui.context(ScreenName::Lesson);
    context.app.sight.focus = Focus::Cluster;
    let halves = panes::halves(&context, Rect { width: ui.area.width, ..context.body });
    let tabs = tabs::offered(&context, halves.side.is_some());

    let current = match tabs::current(&context, &tabs) {
        Some(tab) => Current::Tab(tab),
        None => {
            let mut screens = ui.workspace.screens().iter();
            let shown = screens.rfind(|screen| Some(screen.name()) == context.sight.view);
            Current::Other(shown.map(|screen| screen.title(&context)).unwrap_or_default())
        }
    };

    let title_columns = match halves.side {
        _ if context.is_sandbox() => (ui.area.width / 4).min(TITLE_COLUMNS),
        Some(_) => halves.story.width,
        None => TITLE_COLUMNS,
    };
    Header { title_columns, tabs, current }
}
