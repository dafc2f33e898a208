//! The band between the cluster and the status that says what a step of a scenario does.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::dashboard::Command;
use podlab_app::dashboard::narration::Narration;
use podlab_app::dashboard::scene::Scene;
use podlab_app::lab::report::Sentence;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_app::text::{cut, width};

use crate::hit::HitAreas;
use crate::matrix::palette::Tint;
use crate::screen::lab::pieces;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap;
use crate::widget::text;

/// The Source tab has the whole of a longer text.
const SAY_ROWS_MAX: usize = 5;
const COMMAND_ROWS_MAX: usize = 3;
/// The step's number and its key take about this much of the heading.
const HEADING_COLUMNS: usize = 38;

pub(super) struct Band {
    narration: Narration,
    say: Vec<Line<'static>>,
    /// The title, if the step waits and its command is too long for the heading.
    command: Vec<String>,
    has_source: bool,
}

impl Band {
    /// A low screen has the text only while the step waits, and no YAML.
    pub(super) fn new(
        context: &ScreenContext<'_>,
        narration: Narration,
        columns: u16,
        is_tall: bool,
    ) -> Self {
        let mut say = Vec::new();
        if is_tall || narration.is_waiting() {
            let pieces = pieces(context, &[Sentence::new(narration.say.clone(), Meaning::Text)]);
            let rows = line_wrap::wrap(&pieces, usize::from(columns).saturating_sub(3).max(1));
            say.extend(rows.into_iter().map(text::spans));
        }
        if say.len() > SAY_ROWS_MAX {
            say.truncate(SAY_ROWS_MAX);
            say[SAY_ROWS_MAX - 1].push_span(context.theme.ellipsis());
        }

        let (title, columns) = (&narration.title, usize::from(columns));
        let mut command = Vec::new();
        if narration.is_waiting() && width(title) + HEADING_COLUMNS > columns {
            let room = columns.saturating_sub(4).max(1);
            command = text::wrap(title, room);
            if command.len() > COMMAND_ROWS_MAX {
                let rest = command.split_off(COMMAND_ROWS_MAX - 1).join(" ");
                command.push(cut(&rest, room, context.theme.ellipsis()));
            }
        }
        let has_source = is_tall && narration.source.is_some() && command.is_empty();
        Self { narration, say, command, has_source }
    }

    pub(super) fn height(&self) -> u16 {
        1 + (self.say.len() + self.command.len()) as u16 + u16::from(self.has_source)
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.narration.is_waiting()
    }

    pub(super) fn paint(
        &self,
        context: &ScreenContext<'_>,
        scene: &Scene<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let tint = if self.is_waiting() { Tint::Narration } else { Tint::Band };
        buffer.set_style(area, tint.style(context.theme));
        let (inside, ellipsis) = (area.inner(Margin::new(1, 0)), context.theme.ellipsis());
        let Narration { heading, title, source, clock, .. } = &self.narration;

        let mut right = Vec::from_iter(clock.text(scene).map(|text| (text, Meaning::Accent)));
        let (key, action) = match self.is_waiting() {
            true => ("space", Action::TogglePause),
            false => ("8", Action::Dashboard(Command::ToggleFasterWaits)),
        };
        if let Some(offer) = clock.offer() {
            right.extend([
                (format!("  {key} "), Meaning::Key),
                (context.text(offer), Meaning::Text),
            ]);
        }
        let right = context.spans(right);
        let column = inside.width.saturating_sub(right.width() as u16);
        let place = Rect { x: inside.x + column, height: 1, ..inside }.intersection(inside);
        text::put(buffer, place, 0, &right);
        if clock.offer().is_some() {
            hits.add(place, Target::AppButton(action));
        }

        let heading = heading.to_uppercase();
        let room = usize::from(column).saturating_sub(width(&heading) + 3);
        let title = if self.command.is_empty() { title.as_str() } else { "" };
        let left = text::spans(vec![
            (heading, context.style(Meaning::Key)),
            (format!("  {}", cut(title, room, ellipsis)), context.theme.strong()),
        ]);
        text::put(buffer, Rect { width: column, ..inside }, 0, &left);

        for (row, line) in (1..).zip(&self.say) {
            text::put(buffer, inside, row, line);
        }
        for (row, words) in (1 + self.say.len() as u16..).zip(&self.command) {
            text::put_at(buffer, inside, (2, row), words, context.theme.strong());
        }
        if let Some(source) = source.as_ref().filter(|_| self.has_source) {
            let room = usize::from(inside.width).saturating_sub(width(&source.place) + 2);
            let line = context.spans(vec![
                (format!("{}  ", source.place), Meaning::Muted),
                (cut(&source.yaml, room, ellipsis), Meaning::Muted),
            ]);
            let place = Rect { y: inside.y + self.height() - 1, ..inside }.intersection(inside);
            text::put(buffer, place, 0, &line);
            hits.add(place, Target::Tab(Tab::Source));
        }
    }
}
