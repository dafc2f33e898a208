//! Help: the keys of a screen in groups, and the marks of the picture. It fits on one screen.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::guidance::keys;
use podlab_app::screen_name::ScreenName;

use super::ui_command::UiCommand;
use super::{Cover, Screen, panes};
use crate::hit::HitAreas;
use crate::matrix;
use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::widget::{key_columns, pane, text};

/// Higher columns are harder to read than more of them.
const KEY_ROWS_MAX: u16 = 18;

/// The keys of one screen.
pub struct Help {
    screen: ScreenName,
}

impl Help {
    #[must_use]
    pub(crate) fn of(screen: ScreenName) -> Self {
        Self { screen }
    }
}

impl Screen for Help {
    fn name(&self) -> ScreenName {
        ScreenName::Help
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("key-help")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 94, height: 96 }
    }

    fn update(&mut self, action: &Action, _context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let closes = matches!(action, Action::Help | Action::Back | Action::Enter);
        Vec::from_iter(closes.then_some(UiCommand::Close))
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let has_shell = context.active.is_some() && !panes::keeps_keyboard(context, self.screen);
        let title = context.text(if has_shell { "help-after-sheet" } else { "key-help" });
        let inside = pane::popup(buffer, area, context.theme, &title).inner(Margin::new(1, 0));

        let mut groups = keys::groups(context, self.screen, None);
        if has_shell {
            groups.insert(0, keys::of_shell(context));
        }
        let columns = Rect { height: inside.height.min(KEY_ROWS_MAX), ..inside };
        let mut used =
            key_columns::paint(context, &groups, columns, buffer, &mut HitAreas::default());

        // The rest is shown as far as whole parts of it fit.
        let width = usize::from(inside.width);
        let concepts = markdown::lines(&context.text("help-concepts"), width, context.theme);
        for mut lines in [matrix::legend::lines(context, width), concepts] {
            let room = usize::from(inside.height.saturating_sub(used));
            if lines.len() > room {
                break;
            }
            if lines.len() < room {
                lines.insert(0, Line::default());
            }
            text::put_lines(buffer, Rect { y: inside.y + used, ..inside }, &lines);
            used += lines.len() as u16;
        }
    }
}
