//! Draws the key sheet, and the help with the signs of the cluster view.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::text::Line;

use podlab_app::context::Context;
use podlab_app::keys::layer::Layer;
use podlab_app::keys::sheet;
use podlab_app::screen::help::{Help, KeySheet};
use podlab_app::screen_name::Sight;
use podlab_app::symbols::Meaning;

use super::{Cover, Draw};
use crate::hit::HitAreas;
use crate::matrix;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::typeset::markdown;
use crate::widget::{key_columns, pane, text};

/// Higher columns are harder to read than more of them.
const KEY_ROWS_MAX: u16 = 18;

impl Draw for Help {
    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 94, height: 96 }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let title = context.text("key-help");
        let inside = pane::popup(buffer, area, context.theme, &title).inner(Margin::new(1, 0));

        // The keys are those of what lies behind the help.
        let sight = Sight { below_sheet: self.about, ..context.sight };
        let behind = Context { front: self.about, sight, ..context.app };
        let mut groups = sheet::groups(&behind);
        if context.active.is_some() && !self.about.is_overlay() {
            groups
                .iter_mut()
                .flat_map(|group| &mut group.keys)
                .for_each(|key| key.name.insert_str(0, "? "));
            groups.insert(0, sheet::without_sheet(&behind));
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

impl Draw for KeySheet {
    fn cover(&self, _: &ScreenContext<'_>) -> Cover {
        Cover::Sheet
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        buffer.set_style(area, context.theme.surface(Surface::Sheet));
        let inside = area.inner(Margin::new(1, 0));
        let label = (format!("{}  ", context.text("sheet-label")), Meaning::Key);
        let has_session_keys = Layer::of(context) == Layer::Sheet { has_session_keys: true };
        let rule = has_session_keys.then(|| (context.text("sheet-rule"), Meaning::Muted));
        text::put(buffer, inside, 0, &context.spans([label].into_iter().chain(rule).collect()));

        let below = Rect { y: inside.y + 1, ..inside }.intersection(inside);
        key_columns::paint(context, &sheet::groups(context), below, buffer, hits);
    }
}
