//! The guide of a narrated scenario: the steps so far, what the present one does, and its key.

use super::story::Story;
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;
use std::ops::Range;

use podlab_app::command::Command;
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::narration::{Clock, Narration, introduction};
use podlab_app::dashboard::scene::Scene;
use podlab_app::keys::offer::Key;
use podlab_app::outcome::report::Sentence;
use podlab_app::screen_name::Focus;
use podlab_app::story::Part;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::text::{cut, fit, width};

use super::lab::pieces;
use super::panes;
use super::story_pane::text_area;
use crate::hit::HitAreas;
use crate::memory::NarrationScroll;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap;
use crate::widget::{scroll, text};

struct Page {
    lines: Vec<Line<'static>>,
    /// The rows of the history for which the first lines stand.
    rows: Vec<usize>,
    /// The lines of each option of an open question.
    options: Vec<Range<usize>>,
    parts: Option<Vec<Part>>,
    /// The first line in sight until the user scrolls.
    first_top: usize,
    clock: Option<Clock>,
}

impl Page {
    fn of(context: &ScreenContext<'_>, scene: &Scene<'_>, area: Rect) -> Self {
        let columns = usize::from(area.width).max(1);
        let prose = |words: String, meaning| {
            let pieces = pieces(context, &[Sentence::new(words, meaning)]);
            line_wrap::wrap(&pieces, columns).into_iter().map(text::spans)
        };

        let (history, narration) = (History::of(scene), Narration::of(scene));
        let begun = Vec::from_iter(
            history.rows.iter().filter(|row| row.has_begun() && row.number.is_some()),
        );
        let mut lines = Vec::from_iter(begun.iter().map(|row| {
            let (label, figure) = (format!("#{} ", row.number.unwrap_or(0)), row.figure(scene));
            let failed = match history.total_text(scene, "history-failed") {
                Some(unit) if !figure.is_empty() => format!(" {figure} {unit}"),
                _ => String::new(),
            };
            let room = columns.saturating_sub(width(&label) + width(&failed));
            let title = fit(&row.title(scene), room, context.theme.ellipsis());
            context.spans(vec![
                (label, Meaning::Muted),
                (title, Meaning::Text),
                (failed, Meaning::Muted),
            ])
        }));
        if begun.is_empty() || narration.is_none() {
            lines.extend((!lines.is_empty()).then(Line::default));
            let meaning = if narration.is_some() { Meaning::Muted } else { Meaning::Text };
            lines.extend(prose(introduction(scene).unwrap_or_default(), meaning));
        }

        let (mut first_top, mut options) = (0, Vec::new());
        let parts = narration.as_ref().map(|told| {
            podlab_app::story::parts_of_narration(
                &scene.context,
                scene.active.session.lesson(),
                told,
            )
        });
        if let Some((Narration { heading, title, last_words, .. }, parts)) =
            narration.as_ref().zip(parts.as_ref())
        {
            lines.push(Line::default());
            let start = lines.len();
            lines.push(context.line(heading.to_uppercase(), Meaning::Key));

            let story = Story { context, lesson: scene.active.session.lesson(), columns };
            let step = story.excerpt(parts);
            let last_words = Vec::from_iter(
                last_words.iter().flat_map(|words| prose(words.clone(), Meaning::Text)),
            );

            // The Source tab has the whole of a long command. A question needs the rows more.
            let free = usize::from(area.height).saturating_sub(step.lines.len() + 2);
            let room = if step.question.is_some() { free } else { free.max(1) };
            let mut title = Vec::from_iter(
                text::wrap(title, columns).into_iter().filter(|row| !row.is_empty() && room > 0),
            );
            if title.len() > room {
                let rest = title.split_off(room - 1).join(" ");
                title.push(cut(&rest, columns, context.theme.ellipsis()));
            }
            let has_gap = !title.is_empty() || free > 0;
            lines.extend(title.into_iter().map(|row| text::line(row, context.theme.strong())));
            lines.extend(has_gap.then(Line::default));
            if !last_words.is_empty() {
                lines.extend(last_words);
                lines.extend((!step.lines.is_empty()).then(Line::default));
            }

            // What is newest has to be in sight: the options, the answer, or the last hint.
            let offset = lines.len();
            let newest = step.question.or(step.remark).or(step.explanation);
            let latest_top = newest.map_or(start, |rows| rows.start + offset);
            options =
                step.options.iter().map(|rows| rows.start + offset..rows.end + offset).collect();
            lines.extend(step.lines);
            first_top = lines.len().saturating_sub(area.height.into()).min(latest_top);
        }

        Self {
            lines,
            rows: begun.iter().map(|row| row.index).collect(),
            first_top,
            clock: narration.as_ref().map(|step| step.clock),
            options,
            parts,
        }
    }

    fn top(&self, context: &ScreenContext<'_>, area: Rect) -> usize {
        let scrolled = context.memory.narration.borrow();
        let own = scrolled.as_ref().filter(|scrolled| scrolled.parts == self.parts);
        let last = self.lines.len().saturating_sub(area.height.into());
        own.map_or(self.first_top, |scrolled| scrolled.top).min(last)
    }
}

/// Returns whether the command is one that scrolls.
pub(super) fn scroll(command: &Command, context: &ScreenContext<'_>, area: Rect) -> bool {
    let Some(scene) = Scene::of(context).filter(|_| !area.is_empty()) else { return false };
    let area = text_area(area);
    let page = Page::of(context, &scene, area);

    let top =
        scroll::scrolled(page.top(context, area), command, page.lines.len(), area.height.into());
    if let Some(top) = top {
        context.memory.narration.replace(Some(NarrationScroll { parts: page.parts, top }));
    }
    top.is_some()
}

pub(super) fn paint(
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(scene) = Scene::of(context) else { return };
    let ground = panes::paint_ground(context, area, buffer);
    let inside = text_area(area);
    let page = Page::of(context, &scene, inside);

    let top = page.top(context, inside);
    text::put_lines(buffer, inside, &page.lines[top..]);
    let bar = Rect { y: inside.y, height: inside.height, ..ground };
    scroll::bar(buffer, bar, context.theme, top, page.lines.len());
    for (place, index) in inside.rows().zip(page.rows.iter().skip(top)) {
        hits.add(place, Target::Key(Command::ShowRow(*index)));
    }

    for (line, place) in (top..).zip(inside.rows()) {
        if let Some(option) = page.options.iter().position(|rows| rows.contains(&line)) {
            hits.add(place, Target::Button(Command::Answer(option)));
        }
    }

    if let Some(clock) = page.clock {
        let below_text = (page.lines.len() - top + 1).min(inside.height.into()) as u16;
        let row = Rect { y: inside.y + below_text, height: 1, ..inside }.intersection(area);
        paint_clock(context, &scene, clock, row, buffer, hits);
    }
}

/// What the clock does, and the key that changes that.
fn paint_clock(
    context: &ScreenContext<'_>,
    scene: &Scene<'_>,
    clock: Clock,
    row: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let mut parts =
        Vec::from_iter(clock.text(scene).map(|text| (format!("{text}  "), Meaning::Accent)));
    let command = match clock.way_on() {
        Some(_) if context.sight.focus == Focus::Shell => Command::Continue,
        Some(command) => command,
        None => Command::ToggleFasterWaits,
    };

    if let Some((offer, key)) = clock.offer().zip(Key::of(context, command.clone())) {
        let offer =
            [(format!("{} ", key.name), Meaning::Key), (context.text(offer), Meaning::Text)];
        // The header shows the speed too, so the key comes first if there is room for only one.
        if parts.iter().chain(&offer).map(|(words, _)| width(words)).sum::<usize>()
            > row.width.into()
        {
            parts.clear();
        }
        parts.extend(offer);
        hits.add(row, Target::Key(command));
    }
    text::put(buffer, row, 0, &context.spans(parts));
}
