//! Long texts: descriptions, manifests, logs. They are made anew for every frame, so they are
//! always up to date.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::content::{Content, View};
use podlab_app::wording::status;
use podlab_model::{Kind, Object, ObjectKey, yaml};
use podlab_printers::describe::related_queries;
use podlab_printers::{Related, describe, manifest};

use super::filter::Filter;
use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::cells;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap::{Piece, wrap};
use crate::typeset::markdown::paint_yaml;
use crate::widget::{output, pane, scroll, text};

/// As in `Container Runtime Version`.
const NAME_WORDS_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    Describe(ObjectKey),
    /// `kubectl get -o yaml`.
    Yaml(ObjectKey),
    Logs {
        pod: ObjectKey,
        /// Of the previous instance of the container.
        is_previous: bool,
    },
}

pub(crate) struct TextScreen {
    source: Source,
    top: usize,
    shift: usize,
    follows: bool,
    wraps: bool,
    /// The text that is searched for.
    search: String,
}

impl TextScreen {
    /// Shows a text from its beginning, a log from its end.
    #[must_use]
    pub(crate) fn new(source: Source) -> Self {
        let follows = matches!(source, Source::Logs { .. });
        let wraps = !matches!(source, Source::Yaml(_));
        Self { source, top: 0, shift: 0, follows, wraps, search: String::new() }
    }

    fn key(&self) -> &ObjectKey {
        match &self.source {
            Source::Describe(key) | Source::Yaml(key) | Source::Logs { pod: key, .. } => key,
        }
    }

    fn rows(&self, context: &ScreenContext<'_>, columns: usize) -> Vec<Vec<Piece>> {
        let rows = self.painted(context, columns);
        if self.wraps { rows.iter().flat_map(|row| wrap(row, columns)).collect() } else { rows }
    }

    fn painted(&self, context: &ScreenContext<'_>, columns: usize) -> Vec<Vec<Piece>> {
        let Some(cluster) = context.cluster() else { return Vec::new() };
        let painted = match &self.source {
            Source::Describe(key) => cluster.object(key).map(|object| {
                let mut text = described(context, &object);
                if self.wraps {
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
            let gone =
                context.locale.with("text-gone", &[("object", self.key().to_string().into())]);
            vec![vec![(gone, context.style(Meaning::Warning))]]
        })
    }

    fn find(&mut self, rows: &[Vec<Piece>], from: usize) {
        let wanted = self.search.to_lowercase();

        // The search wraps around to the beginning.
        let mut order = (from..rows.len()).chain(0..rows.len());
        if let Some(index) = order.find(|index| contains(&rows[*index], &wanted)) {
            self.top = index;
            self.follows = false;
        }
    }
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

impl Screen for TextScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Text
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        let id = match &self.source {
            Source::Describe(_) => "text-describe",
            Source::Yaml(_) => "text-yaml",
            Source::Logs { is_previous: false, .. } => "text-logs",
            Source::Logs { is_previous: true, .. } => "text-previous",
        };
        format!("{} {}", context.text(id), self.key())
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let inside = pane::inside(context.body);
        let rows = self.rows(context, usize::from(inside.width).saturating_sub(1));
        let height = usize::from(inside.height);
        let here = if self.follows { rows.len().saturating_sub(height) } else { self.top };
        if let Some(top) = scroll::scrolled(here, action, rows.len(), height) {
            self.top = top;
            // Going to the end follows a growing log again; any other move stops that.
            self.follows = *action == Action::Bottom;
            return vec![UiCommand::Handled];
        }

        match action {
            Action::Left => self.shift = self.shift.saturating_sub(8),
            Action::Right => self.shift += 8,
            Action::Wrap => self.wraps.toggle(),
            Action::Follow => self.follows.toggle(),
            Action::FindNext => self.find(&rows, here + 1),
            Action::Filter => return vec![UiCommand::Open(Box::new(Filter::new(&self.search)))],
            Action::Why => return object_actions::commands(action, self.key(), context),
            _ => return Vec::new(),
        }
        vec![UiCommand::Handled]
    }

    fn receive_text(&mut self, word: &str) {
        word.clone_into(&mut self.search);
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
        let rows = self.rows(context, usize::from(inside.width).saturating_sub(1));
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

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let lines =
            self.painted(context, context.body.width.into()).into_iter().map(cells::of_pieces);
        View::Text { lines: lines.collect(), follows: self.follows }.into()
    }
}
