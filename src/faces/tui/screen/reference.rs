//! Draws [`reference`](podlab_app::screen::reference) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::command::Command;
use podlab_app::pane::reference;
use podlab_app::screen::Screen;
use podlab_app::screen::reference::ReferenceScreen;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_scenario::glossary::Glossary;

use super::story_pane::text_area;
use super::{Cover, Draw, panes, story_links};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::typeset::passage::Passage;
use crate::widget::{scroll, text};

impl Draw for ReferenceScreen {
    fn cover(&self, _: &ScreenContext<'_>) -> Cover {
        Cover::Beside
    }

    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let rows = text_area(context.body);
        let (count, height) = (passage(self, context, rows.width).lines.len(), rows.height.into());
        let reads_on = *command == Command::Continue && self.top + height < count;
        scroll::to(self.top, if reads_on { &Command::PageDown } else { command }, count, height)
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = panes::paint_ground(context, area, buffer);
        let rows = text_area(area);
        let passage = passage(self, context, rows.width);
        let (count, height) = (passage.lines.len(), usize::from(rows.height));
        let top = self.top.min(count.saturating_sub(height));

        text::put_lines(buffer, rows, &passage.lines[top..]);
        scroll::bar(
            buffer,
            Rect { y: rows.y, height: rows.height, ..inside },
            context.theme,
            top,
            count,
        );
        story_links::paint(context, &passage.code, top, rows, buffer, hits);
        let glossary = context.course().glossary();
        add_targets(self, glossary, &passage, top, rows, hits);
        let prose = story_links::Prose {
            glossary,
            lines: &passage.lines,
            code: &passage.code,
            own: self.entry,
        };
        let first = top.max(1);
        let below = Rect { y: rows.y + (first - top) as u16, ..rows }.intersection(rows);
        story_links::mark_terms(&prose, first..count, below, buffer, hits);

        let has_more = top + height < count;
        hits.seen.why_sections = Some(0);
        hits.seen.has_more_reference = has_more;
        hits.seen.has_found_entry =
            self.entry.is_none() && !reference::found_at_prompt(context).is_empty();
        if has_more {
            story_links::paint_more(
                context,
                Rect { y: rows.bottom(), height: 1, ..rows }.intersection(area),
                buffer,
                hits,
            );
        }
    }
}

fn passage(screen: &ReferenceScreen, context: &ScreenContext<'_>, columns: u16) -> Passage {
    let Some(session) = context.session() else { return Passage::default() };
    let source = match screen.entry {
        Some(entry) => reference::entry(entry, context.lesson_list, context.locale),
        None => reference::searched_index(context, session.lesson()),
    };

    let label = (format!("{} ", context.text("docs-label")), context.style(Meaning::Key));
    let heading = text::spans(vec![label, (screen.title(context), context.theme.strong())]);
    let mut passage = Passage::from(vec![heading]);
    passage.append_paragraph(markdown::passage(&source, columns.into(), context.theme));
    passage
}

fn add_targets(
    screen: &ReferenceScreen,
    glossary: &Glossary,
    passage: &Passage,
    top: usize,
    rows: Rect,
    hits: &mut HitAreas,
) {
    let example = screen.entry.filter(|entry| entry.annotated().is_some());
    for code in &passage.code {
        let target = match example {
            _ if !code.is_block => glossary.named(&code.text).map(|it| Target::Term(&it.name)),
            Some(entry) if entry.annotated().map(str::trim) == Some(code.text.trim()) => {
                entry.example().map(Target::Copy)
            }
            _ => None,
        };
        let Some(target) = target else { continue };

        for place in code.places.iter().filter(|place| place.row >= top) {
            let at = Position::new(place.columns.start as u16, (place.row - top) as u16);
            hits.add_text(rows, at, place.columns.len(), target.clone());
        }
    }
}
