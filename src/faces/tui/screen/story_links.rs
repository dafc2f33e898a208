//! What can be clicked in a story: commands, with marks for those that were run and the next one,
//! keys, and the terms that the reference explains.

use std::ops::Range;

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::guidance::story_code::{BlockCommand, is_inline_command, named_key};
use podlab_app::guidance::story_commands;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_scenario::glossary::{Entry, Glossary};

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::typeset::passage::{Code, Place};
use crate::widget::text;

/// The bar before a row of code, and its space.
const BAR_WIDTH: usize = 2;

/// `top` is the row of the passage that is shown at the top of `area`.
pub(super) fn paint(
    context: &ScreenContext<'_>,
    code: &[Code],
    top: usize,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let theme = context.theme;
    let shown = top..top + usize::from(area.height);
    let is_shown = |place: &&Place| shown.contains(&place.row);
    let at = |place: &Place| Position::new(place.columns.start as u16, (place.row - top) as u16);
    let next = story_commands::suggested(context);

    for code in code.iter().filter(|code| code.places.iter().any(|place| is_shown(&place))) {
        let places = code.places.iter().filter(is_shown);
        if !code.is_block {
            let Some(target) = inline_target(&code.text, context) else { continue };
            places.for_each(|it| hits.add_text(area, at(it), it.columns.len(), target.clone()));
            continue;
        }

        for place in places {
            let row = Rect { y: area.y + at(place).y, height: 1, ..area };
            buffer.set_style(row, theme.surface(Surface::Shell));
        }
        for command in &code.commands {
            let mark = if next.as_ref().is_some_and(|next| command.is(next)) {
                Some((theme.pick("▸", ">"), Meaning::Key))
            } else {
                let has_run = story_commands::has_run(context, &command.text);
                has_run.then(|| (theme.symbol(Meaning::Good), Meaning::Good))
            };
            let first = places_of(code, command).next().filter(is_shown);
            if let Some(((mark, meaning), place)) = mark.zip(first) {
                let column = place.columns.start.saturating_sub(BAR_WIDTH) as u16;
                text::put_at(buffer, area, (column, at(place).y), mark, theme.style(meaning));
            }

            for place in places_of(code, command).filter(is_shown) {
                let Position { x, y } = at(place);
                let cells = Rect::new(area.x + x, area.y + y, place.columns.len() as u16, 1);
                buffer.set_style(cells.intersection(area), theme.command());

                let (line, node) = (command.text.clone(), command.node.clone());
                hits.add_text(area, at(place), cells.width.into(), Target::Command { line, node });
            }
        }
    }
}

/// A text in which terms are looked for.
pub(super) struct Prose<'p> {
    pub(super) glossary: &'p Glossary,
    pub(super) lines: &'p [Line<'static>],
    pub(super) code: &'p [Code],
    /// The entry whose text it is.
    pub(super) own: Option<&'static Entry>,
}

/// Underlines the first mention of each term in the `rows` that begin at the top of `area`.
pub(super) fn mark_terms(
    prose: &Prose<'_>,
    rows: Range<usize>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let mut marked: Vec<&str> = prose.own.iter().map(|entry| &*entry.name).collect();
    for (cells, row) in area.rows().zip(rows) {
        let line = prose.lines[row].to_string();
        for mention in prose.glossary.mentions(&line) {
            let column = text::width(&line[..mention.bytes.start]);
            let mut code = prose.code.iter().flat_map(|code| &code.places);
            if code.any(|place| place.row == row && place.columns.contains(&column)) {
                continue;
            }

            let (name, width) = (&*mention.entry.name, text::width(&line[mention.bytes]) as u16);
            let word = Rect { x: cells.x + column as u16, width, ..cells }.intersection(cells);
            hits.add(word, Target::Term(name));
            if !marked.contains(&name) {
                marked.push(name);
                buffer.set_style(word, Modifier::UNDERLINED);
            }
        }
    }
}

/// Says in one row that the text above goes on, and by which key.
pub(super) fn paint_more(
    context: &ScreenContext<'_>,
    row: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let id = if context.is_beside_program() { "story-more-beside" } else { "story-more" };
    let more = format!("{} {}", context.theme.pick("↓", "v"), context.text(id));
    text::put_at(buffer, row, (0, 0), &more, context.style(Meaning::Key));
    hits.add(row, Target::Button(Command::PageDown));
}

pub(super) struct PlacedCommand {
    pub(super) command: BlockCommand,
    pub(super) rows: Range<usize>,
}

/// The commands of the blocks that begin within some rows.
pub(super) fn commands_within(code: &[Code], rows: &Range<usize>) -> Vec<PlacedCommand> {
    let is_within = |code: &&Code| code.places.first().is_some_and(|it| rows.contains(&it.row));
    let mut commands = Vec::new();
    for code in code.iter().filter(|code| code.is_block).filter(is_within) {
        for command in &code.commands {
            let rows: Vec<usize> = places_of(code, command).map(|place| place.row).collect();
            let rows = rows.first().zip(rows.last()).map(|(first, last)| *first..last + 1);
            commands.extend(rows.map(|rows| PlacedCommand { command: command.clone(), rows }));
        }
    }
    commands
}

fn places_of<'c>(code: &'c Code, command: &BlockCommand) -> impl Iterator<Item = &'c Place> {
    code.places.iter().filter(|place| command.lines.contains(&place.line))
}

fn inline_target(code: &str, context: &ScreenContext<'_>) -> Option<Target> {
    if let Some(entry) =
        code.strip_prefix("docs ").and_then(|word| context.course().glossary().find(word))
    {
        return Some(Target::Term(&entry.name));
    }
    if is_inline_command(code) {
        return Some(Target::Command { line: code.to_owned(), node: None });
    }
    named_key(code).map(|key| Target::Key(key.action))
}
