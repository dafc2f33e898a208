//! Compares the two copies of a session after a fork: their pictures, and the objects that differ.

use ratatui::buffer::Buffer;
use ratatui::layout::Constraint::{Fill, Length};
use ratatui::layout::{Layout, Rect};

use podlab_app::action::Action;
use podlab_app::pane::compare::{Branch, States, branches, differences, state_in};
use podlab_app::picture::figure::Figure;
use podlab_app::picture::scene;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::command::{Button, Command, Key};
use podlab_app::web::content::{self, Content, Difference, Remark, View};
use podlab_picture::Picture;

use super::Screen;
use super::ui_command::{TimeCommand, UiCommand};
use crate::hit::HitAreas;
use crate::matrix::{Density, Drawing};
use crate::screen_context::ScreenContext;
use crate::widget::{scroll, text};

#[derive(Default)]
pub struct Compare {
    top: usize,
}

/// Two pictures side by side need so many columns, and one above the other so many rows.
const BESIDE_WIDTH_MIN: u16 = 76;
const STACKED_HEIGHT_MIN: u16 = 28;
/// A lower pane has only the rows.
const PICTURE_HEIGHT_MIN: u16 = 10;

/// The parts of the screen, with A before B.
struct Areas {
    /// Empty for a picture that has no room. The first row has its caption.
    pictures: [Rect; 2],
    count: Rect,
    rows: [Rect; 2],
}

impl Areas {
    /// They do not depend on the number of rows, so that the pictures keep their size.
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

impl Screen for Compare {
    fn name(&self) -> ScreenName {
        ScreenName::Compare
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("compare-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let (count, page) = branches(context).map_or((0, 0), |branches| {
            (differences(&branches).len(), Areas::new(context.body, &branches).rows[0].height)
        });
        if let Some(top) = scroll::scrolled(self.top, action, count, page.into()) {
            self.top = top;
            return vec![UiCommand::Handled];
        }

        match action {
            Action::SwapBranches => vec![UiCommand::Time(TimeCommand::SwapBranches)],
            Action::DropBranch => vec![UiCommand::Time(TimeCommand::DropBranch)],
            _ => Vec::new(),
        }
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

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let both = branches(context)?;
        let differences = differences(&both).into_iter().map(|name| {
            let states = both.iter().map(|branch| state_in(context, &branch.states, name));
            Difference {
                name: name.clone(),
                states: states.map(|(text, meaning)| Remark { text, meaning }).collect(),
            }
        });
        let differences: Vec<Difference> = differences.collect();

        let branches = both.iter().map(|Branch { caption, session, is_in_front, .. }| {
            let picture = Picture::of(session.cluster(), &scene::options(context, session));
            let figure = Figure::of(&picture, &scene::look(context, session));
            content::Branch { name: caption.clone(), is_in_front: *is_in_front, figure }
        });
        let button = |text, key| Button::new(context.text(text), Command::Press { key });
        View::Branches {
            branches: branches.collect(),
            summary: context.locale.with("compare-count", &[("count", differences.len().into())]),
            differences,
            buttons: vec![
                button("page-swap", Key::SwapBranches),
                button("page-drop", Key::DropBranch),
            ],
        }
        .into()
    }
}
