//! Draws [`text`](podlab_app::screen::text) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use podlab_app::command::Command;
use podlab_app::screen::Screen;
use podlab_app::screen::text::{Source, TextScreen};
use podlab_app::symbols::Meaning;
use podlab_app::wording::status;
use podlab_model::{Kind, Object, yaml};
use podlab_printers::describe::related_queries;
use podlab_printers::{Related, describe, manifest};

use super::Draw;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap::{Piece, wrap};
use crate::typeset::markdown::paint_yaml;
use crate::widget::{output, pane, scroll, text};

/// As in `Container Runtime Version`.
const NAME_WORDS_MAX: usize = 4;

impl Draw for TextScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let inside = pane::inside(context.body);
        let rows = || rows(self, context, usize::from(inside.width).saturating_sub(1));
        let height = usize::from(inside.height);
        let here =
            |count: usize| if self.follows { count.saturating_sub(height) } else { self.top };

        match command {
            Command::FindNext => {
                let rows = rows();
                let wanted = self.search.to_lowercase();
                let mut order = (here(rows.len()) + 1..rows.len()).chain(0..rows.len());
                Some(vec![Command::ScrollTo(order.find(|index| contains(&rows[*index], &wanted))?)])
            }
            Command::Bottom => None,
            _ if command.is_move() => {
                let count = rows().len();
                scroll::to(here(count), command, count, height)
            }
            _ => None,
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let inside =
            pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);
        let rows = rows(self, context, usize::from(inside.width).saturating_sub(1));
        let height = usize::from(inside.height);
        let last = rows.len().saturating_sub(height);
        let top = if self.follows { last } else { self.top.min(last) };
        let wanted = self.search.to_lowercase();

        for (number, row) in (0..inside.height).zip(rows.iter().skip(top)) {
            let mut skip = if self.wraps { 0 } else { self.shift };
            let mut line = Line::default();
            for (piece, style) in row {
                let shown: String = piece.chars().skip(skip).collect();
                skip = skip.saturating_sub(piece.chars().count());
                line.push_span(Span::styled(shown, *style));
            }
            text::put(buffer, inside, number, &line);
            if !wanted.is_empty() && contains(row, &wanted) {
                let marked = Rect { y: inside.y + number, height: 1, ..inside };
                buffer.set_style(marked, context.style(Meaning::Selected));
            }
        }
        scroll::bar(buffer, inside, context.theme, top, rows.len());
    }
}

fn rows(screen: &TextScreen, context: &ScreenContext<'_>, columns: usize) -> Vec<Vec<Piece>> {
    let rows = painted(screen, context, columns);
    if screen.wraps { rows.iter().flat_map(|row| wrap(row, columns)).collect() } else { rows }
}

fn painted(screen: &TextScreen, context: &ScreenContext<'_>, columns: usize) -> Vec<Vec<Piece>> {
    let Some(cluster) = context.cluster() else { return Vec::new() };
    let painted = match &screen.source {
        Source::Describe(key) => cluster.object(key).map(|object| {
            let mut text = described(context, &object);
            if screen.wraps {
                text = output::fitted(&text, columns, context.locale).join("\n");
            }
            paint_describe(&text, context)
        }),
        Source::Yaml(key) => cluster
            .object(key)
            .map(|object| paint_yaml(&yaml::write(&manifest::value(&object)), context.theme)),
        Source::Logs { pod, is_previous } => {
            Some(paint_log(cluster.logs(pod, *is_previous), context))
        }
    };

    painted.unwrap_or_else(|| {
        let gone = context.locale.with("text-gone", &[("object", screen.key().to_string().into())]);
        vec![vec![(gone, context.style(Meaning::Warning))]]
    })
}

/// Whether a row has this lower-case text in any case, also across its pieces.
fn contains(row: &[Piece], wanted: &str) -> bool {
    let text: String = row.iter().map(|(text, _)| text.as_str()).collect();
    text.to_lowercase().contains(wanted)
}

/// The output of `kubectl describe`.
#[must_use]
pub(crate) fn described(context: &ScreenContext<'_>, object: &Object) -> String {
    let mut kinds: Vec<Kind> = related_queries(object).iter().map(|need| need.kind).collect();
    kinds.dedup();
    let objects: Vec<Object> =
        kinds.into_iter().flat_map(|kind| context.objects(kind)).cloned().collect();
    describe(object, &Related { now: context.now(), objects: &objects, with_events: true })
}

/// Highlights field names, and status words in their colours.
fn paint_describe(text: &str, context: &ScreenContext<'_>) -> Vec<Vec<Piece>> {
    text.lines().map(|line| paint_describe_line(line, context)).collect()
}

fn paint_describe_line(line: &str, context: &ScreenContext<'_>) -> Vec<Piece> {
    // A colon within a value, as in an image or a URL, is not followed by a space.
    let field = line.split_once(':').filter(|(_, rest)| rest.is_empty() || rest.starts_with(' '));
    // Nor is the beginning of an event a name, up to a colon in its message.
    let field = field.filter(|(name, _)| name.split_whitespace().count() <= NAME_WORDS_MAX);
    let value = field.map_or(line, |(_, value)| value);

    // A line that is no field is coloured only if its first word is alarming.
    let meaning = match status::word_meaning(value.split_whitespace().next().unwrap_or("")) {
        alarming @ (Meaning::Bad | Meaning::Warning) => alarming,
        other if field.is_some() => other,
        _ => Meaning::Text,
    };

    let mut pieces = Vec::new();
    if let Some((name, _)) = field {
        pieces.push((
            format!("{name}:"),
            context.style(Meaning::Accent).remove_modifier(Modifier::BOLD),
        ));
    }
    pieces.push((value.to_owned(), context.style(meaning)));
    pieces
}

fn paint_log(log: Result<String, String>, context: &ScreenContext<'_>) -> Vec<Vec<Piece>> {
    match log {
        Ok(log) if log.is_empty() => {
            vec![vec![(context.text("text-no-log"), context.style(Meaning::Muted))]]
        }
        Ok(log) => {
            let style = context.style(Meaning::Text);
            log.lines().map(|line| vec![(text::untabbed(line).into_owned(), style)]).collect()
        }
        Err(why) => vec![vec![(why, context.style(Meaning::Warning))]],
    }
}

/// The whole text in its colours, for a front end that scrolls it itself.
pub(crate) fn pieces(screen: &TextScreen, context: &ScreenContext<'_>) -> Vec<Vec<Piece>> {
    painted(screen, context, context.body.width.into())
}
