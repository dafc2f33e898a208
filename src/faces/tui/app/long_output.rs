//! Lets the shell grow for a long output, and gives the room back.

use podlab_app::App;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::long_output;
use podlab_app::target::Body;

use super::Tui;
use crate::memory::Prompt;
use crate::screen::prompt;

impl Tui {
    pub(super) fn follow_output(&self, app: &mut App) {
        let screens = app.workspace.sight();
        let Some(lines) =
            app.active.as_mut().and_then(|active| long_output::follow(active, screens))
        else {
            return;
        };

        let ui = self.ui(app);
        let rows = prompt::rows_for(
            &ui.context_in(ui.area, ScreenName::Prompt),
            ui.layout().shell,
            lines.clone(),
        );
        app.in_session(|active| active.view_mut().long_output.borrow(lines.start, rows));
    }

    /// Returns how much of the story and the picture could be seen until now.
    pub(crate) fn give_room_back(&self, app: &mut App) -> Body {
        let body = self.ui(app).layout().kept;
        app.in_session(|active| active.view_mut().long_output.loan = None);

        // The smaller pane has neither been scrolled nor searched.
        if body != Body::Whole {
            self.memory.shell.replace(Prompt::default());
        }
        body
    }
}
