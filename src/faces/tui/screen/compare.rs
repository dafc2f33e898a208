//! Draws [`compare`](podlab_app::screen::compare) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Constraint::{Fill, Length};
use ratatui::layout::{Layout, Rect};

use podlab_app::command::Command;
use podlab_app::pane::compare::{Branch, States, branches, differences, state_in};
use podlab_app::picture::scene;
use podlab_app::screen::compare::Compare;
use podlab_app::symbols::Meaning;
use podlab_picture::Picture;

use super::{Draw, HitAreas};
use crate::matrix::Drawing;
use crate::memory::Density;
use crate::screen_context::ScreenContext;
use crate::widget::{scroll, text};

/// Two pictures side by side need so many columns, and one above the other so many rows.
const BESIDE_WIDTH_MIN: u16 = 76;
const STACKED_HEIGHT_MIN: u16 = 28;
/// A lower pane has only the rows.
const PICTURE_HEIGHT_MIN: u16 = 10;

impl Draw for Compare {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let branches = branches(context)?;
        let rows = Areas::new(context.body, &branches).rows[0].height;
        scroll::to(self.top, command, differences(&branches).len(), rows.into())
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let Some(branches) = branches(context) else { return };
        let areas = Areas::new(area, &branches);
        draw_pictures(context, &branches, areas.pictures, buffer);

        let names = differences(&branches);
        let count = context.locale.with("compare-count", &[("count", names.len().into())]);
        let sides = format!(" {}", context.text("compare-sides"));
        let line = context.spans(vec![(count, Meaning::Accent), (sides, Meaning::Muted)]);
        text::put(buffer, areas.count, 0, &line);

        let top = self.top.min(names.len().saturating_sub(areas.rows[0].height.into()));
        for (branch, area) in branches.iter().zip(areas.rows) {
            draw_rows(context, &names[top..], &branch.states, area, buffer);
        }
    }
}

/// The parts of the screen, with A before B.
struct Areas {
    /// Empty for a picture that has no room. The first row has its caption.
    pictures: [Rect; 2],
    count: Rect,
    rows: [Rect; 2],
}

impl Areas {
    fn new(area: Rect, branches: &[Branch<'_>; 2]) -> Self {
        let below = match area.height {
            ..PICTURE_HEIGHT_MIN => area.height,
            height => (height / 4).clamp(3, 9),
        };
        let [above, count, rows] =
            Layout::vertical([Fill(1), Length(1), Length(below.saturating_sub(1))]).areas(area);
        let halves = |area| Layout::horizontal([Fill(1); 2]).spacing(2).areas(area);

        let pictures = if area.width >= BESIDE_WIDTH_MIN {
            halves(above)
        } else if area.height >= STACKED_HEIGHT_MIN {
            Layout::vertical([Fill(1); 2]).areas(above)
        } else {
            branches.each_ref().map(|it| if it.is_in_front { above } else { Rect::ZERO })
        };
        Self { pictures, count, rows: halves(rows) }
    }
}

/// Both have the same density, so that they differ only where the clusters do.
fn draw_pictures(
    context: &ScreenContext<'_>,
    branches: &[Branch<'_>; 2],
    areas: [Rect; 2],
    buffer: &mut Buffer,
) {
    let shown = branches.iter().zip(areas).filter(|(_, area)| !area.is_empty());
    let mut panes = Vec::new();
    for (branch, area) in shown {
        let meaning = if branch.is_in_front { Meaning::Accent } else { Meaning::Muted };
        let rule = context.theme.pick("─", "-").repeat(area.width.into());
        let caption = format!("{} {} ", context.theme.pointer(branch.is_in_front), branch.caption);
        text::put(
            buffer,
            area,
            0,
            &context.spans(vec![(caption, meaning), (rule, Meaning::Frame)]),
        );

        let session = branch.session;
        let picture = Picture::of(session.cluster(), &scene::options(context, session));
        let inside = Rect { y: area.y + 1, height: area.height - 1, ..area };
        panes.push((picture, scene::look(context, session), inside));
    }

    let needs = panes.iter().map(|(picture, look, area)| {
        Drawing::fit(picture, look, area.as_size(), Density::Airy).density
    });
    let Some(density) = needs.max() else { return };
    for (picture, look, area) in &panes {
        let drawing = Drawing::fit(picture, look, area.as_size(), density);
        drawing.paint(context.theme, None, 0, *area, buffer);
    }
}

/// Draws the states of one branch.
fn draw_rows(
    context: &ScreenContext<'_>,
    names: &[&String],
    own: &States,
    inside: Rect,
    buffer: &mut Buffer,
) {
    let ellipsis = context.theme.ellipsis();
    for (row, name) in (0..inside.height).zip(names) {
        let (state, meaning) = state_in(context, own, name);
        let symbol = if meaning == Meaning::Text { " " } else { context.theme.symbol(meaning) };

        // The name gets at least half of the line.
        let state = text::cut(&state, usize::from(inside.width / 2).max(10), ellipsis);
        let state_width = text::width(&state) + 2;
        let available = usize::from(inside.width).saturating_sub(state_width + 3);
        let name = text::fit(&text::squeeze(name, available, ellipsis), available, "");

        let line = context.spans(vec![
            (context.theme.pick("≠ ", "! ").to_owned(), Meaning::Warning),
            (name, Meaning::Text),
            (format!(" {symbol} {state}"), meaning),
        ]);
        text::put(buffer, inside, row, &line);
    }
}
