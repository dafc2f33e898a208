//! Changes the sizes of the panes by key.

use podlab_app::App;
use podlab_app::command::{Command, Resize};
use podlab_app::state::preferences::Preferences;
use podlab_app::tab::Tab;

use super::{Tui, views};
use crate::screen::panes;
use crate::widget::top_bar::{Current, Header};

impl Tui {
    /// Returns the command that shows the enlarged pane, if that is another one.
    pub(super) fn resize(&self, app: &mut App, resize: Resize) -> Option<Command> {
        let area = self.area;
        self.give_room_back(app);
        match resize {
            Resize::Enlarge => return self.enlarge(app),
            Resize::StoryBy { columns } => {
                set_enlarged(app, false);
                let context = self.ui(app).context(app.workspace.front());
                let halves = panes::halves(&context, context.body);
                if halves.story.is_empty() || halves.side.is_none() {
                    return Some(Command::ShowMessage(context.text("said-one-pane")));
                }
                let width =
                    panes::story_columns(&context, context.body).saturating_add_signed(columns);
                app.change_preferences(|it| it.set_story_width(width, area.width));
            }
            Resize::ShellBy { rows } => {
                set_enlarged(app, false);
                let height = self.ui(app).layout().shell.height.saturating_add_signed(rows);
                app.change_preferences(|it| it.set_shell_height(height, area.height));
            }
        }
        None
    }

    fn enlarge(&self, app: &mut App) -> Option<Command> {
        let active = app.active.as_ref()?;
        if active.session.lesson().is_sandbox() {
            return Some(Command::ShowMessage(app.locale.text("said-one-pane")));
        }
        if !active.view().is_enlarged {
            set_enlarged(app, true);
            return None;
        }

        let Header { tabs, current, .. } = views::header(&self.ui(app));
        if let Some(picture) = tabs.get(1).filter(|_| current == Current::Tab(Tab::Story)) {
            return Some(Command::ShowTab(*picture));
        }
        set_enlarged(app, false);
        app.change_preferences(Preferences::forget_sizes);
        Some(Command::ShowTab(Tab::Story))
    }
}

pub(super) fn set_enlarged(app: &mut App, is_enlarged: bool) {
    app.in_session(|active| active.view_mut().is_enlarged = is_enlarged);
}
