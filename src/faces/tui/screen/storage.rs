//! Storage: for each volume the chain from Pod to claim, volume, disk and node, and the link at
//! which the Pod waits.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::pane::storage::{caption, chain, meaning, sentence, starts};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, Field, ROWS_MAX};
use podlab_app::web::content::Content;
use podlab_explain::volume_chain::{Stage, VolumeChain};
use podlab_model::{Kind, ObjectKey};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{gauge, pane, scroll, text};

/// The rows that the details keep: their frame, five links, the gauge, and five rows of
/// explanation.
const DETAILS_MIN: u16 = 13;
/// Column widths of the details.
const CAPTION: usize = 8;
const GAUGE: usize = 24;
/// The columns of a list row that are not cells: cursor, symbol, four arrows and the scroll bar.
const DECORATION: usize = 17;

#[derive(Default)]
pub(crate) struct StorageScreen {
    cursor: usize,
    /// How often Tab has moved on among the objects of the selected chain.
    turns: usize,
}

/// One chain in one line. The arrow into the link that does not hold is replaced by a symbol.
fn row(
    context: &ScreenContext<'_>,
    chain: &VolumeChain<'_>,
    is_selected: bool,
    cell: usize,
) -> Line<'static> {
    let theme = context.theme;
    let problem = chain.problem();
    let overall = problem.as_ref().map_or(Meaning::Good, meaning);

    let mut pieces = vec![(theme.pointer(is_selected).to_owned(), Style::new())];
    for stage in Stage::ALL {
        let link = link_field(chain, stage);
        pieces.push(if link.has_mark || stage == Stage::Pod {
            (format!(" {} ", theme.symbol(overall)), context.style(overall))
        } else {
            (theme.pick(" → ", " > ").to_owned(), context.style(Meaning::Muted))
        });
        pieces.push((text::fit(&link.text, cell, theme.ellipsis()), context.style(link.meaning)));
    }

    if is_selected {
        for (_, style) in &mut pieces {
            *style = theme.on_selected(*style);
        }
    }
    text::spans(pieces)
}

fn usage_text(used: u64, size: u64) -> String {
    let (shift, unit) = if size < 10 << 20 { (10, "Ki") } else { (20, "Mi") };
    format!("{}{unit} / {}{unit}", used >> shift, size >> shift)
}

/// The name of a link. The one that does not hold has a mark.
fn link_field(chain: &VolumeChain<'_>, stage: Stage) -> Field {
    let name = chain.link(stage).map_or_else(|| "-".to_owned(), |link| link.name);
    match chain.problem().filter(|problem| problem.stage() == stage) {
        Some(problem) => Field::marked(name, meaning(&problem)),
        None => Field::plain(name),
    }
}

fn usage_line(context: &ScreenContext<'_>, (used, size): (u64, u64)) -> Line<'static> {
    let bar = gauge::bar(context.theme, used, size, GAUGE);
    let line = format!("{:CAPTION$}   {bar} {}", "", usage_text(used, size));
    context.line(line, gauge::meaning(used, size))
}

fn link_line(
    context: &ScreenContext<'_>,
    chain: &VolumeChain<'_>,
    stage: Stage,
    selected: Option<&ObjectKey>,
    columns: usize,
) -> Line<'static> {
    let link = chain.link(stage);
    let broken =
        chain.problem().filter(|problem| problem.stage() == stage).map(|problem| meaning(&problem));
    let is_selected =
        link.as_ref().is_some_and(|link| link.object.is_some() && link.object.as_ref() == selected);
    let (name, facts) = link
        .map_or_else(|| ("-".to_owned(), String::new()), |link| (link.name, link.facts.join("  ")));
    let room = columns.saturating_sub(CAPTION + 5 + text::width(&facts)).max(GAUGE);

    context.spans(vec![
        (
            format!("{} ", broken.map_or(" ", |meaning| context.theme.symbol(meaning))),
            broken.unwrap_or(Meaning::Text),
        ),
        (text::fit(&caption(context, stage), CAPTION, ""), broken.unwrap_or(Meaning::Muted)),
        (context.theme.pointer(is_selected).to_owned(), Meaning::Accent),
        (
            text::squeeze(&name, room, context.theme.ellipsis()),
            if is_selected { Meaning::Accent } else { Meaning::Text },
        ),
        (format!("  {facts}"), Meaning::Muted),
    ])
}

impl StorageScreen {
    /// The object that keys such as `d` and `y` act on.
    fn selected_object(&self, chain: &VolumeChain<'_>) -> Option<ObjectKey> {
        let objects: Vec<_> =
            Stage::ALL.into_iter().filter_map(|stage| chain.link(stage)?.object).collect();
        objects.get(self.turns.checked_rem(objects.len())?).cloned()
    }

    fn details(
        &self,
        context: &ScreenContext<'_>,
        chain: &VolumeChain<'_>,
        columns: usize,
    ) -> Vec<Line<'static>> {
        let mut lines = Vec::new();
        let selected = self.selected_object(chain);
        for stage in Stage::ALL {
            lines.push(link_line(context, chain, stage, selected.as_ref(), columns));
            if stage == Stage::Disk
                && let Some(usage) = chain.usage()
            {
                lines.push(usage_line(context, usage));
            }
        }

        let Some(problem) = chain.problem() else { return lines };
        let style = context.style(meaning(&problem));
        lines.push(Line::default());
        lines.extend(text::paragraph(&sentence(context, &problem), columns, style));

        // The event has Kubernetes' own words for it.
        if let Some(event) = chain.last_event(context.objects(Kind::Event)) {
            lines.extend(text::paragraph(
                &event.replace('\n', " "),
                columns,
                context.style(Meaning::Muted),
            ));
        }
        lines
    }
}

impl Screen for StorageScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Storage
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-storage")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let starts = starts(context);
        // The list may have become shorter since the last key.
        self.cursor = self.cursor.min(starts.len().saturating_sub(1));
        if let Some(cursor) =
            scroll::moved(self.cursor, action, starts.len(), usize::from(context.body.height) / 3)
        {
            *self = Self { cursor, turns: 0 };
            return vec![UiCommand::Handled];
        }

        if *action == Action::Cycle && !starts.is_empty() {
            self.turns += 1;
            return vec![UiCommand::Handled];
        }

        let selected =
            starts.get(self.cursor).and_then(|start| self.selected_object(&chain(context, start)?));
        selected.map_or_else(Vec::new, |key| object_actions::commands(action, &key, context))
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let starts = starts(context);
        let title = self.title(context);
        let cursor = self.cursor.min(starts.len().saturating_sub(1));
        let Some(selected) = starts.get(cursor).and_then(|start| chain(context, start)) else {
            let inside = pane::section(buffer, area, context.theme, &title, pane::Focus::Here);
            return text::put_at(
                buffer,
                inside,
                (2, 1),
                &context.text("storage-none"),
                context.style(Meaning::Muted),
            );
        };

        // The frame and the captions take three rows.
        let wanted = u16::try_from(starts.len() + 3).unwrap_or(u16::MAX);
        let height = wanted.min(area.height.saturating_sub(DETAILS_MIN).max(5)).min(area.height);
        let list = pane::section(
            buffer,
            Rect { height, ..area },
            context.theme,
            &title,
            pane::Focus::Here,
        );
        let cell = usize::from(list.width).saturating_sub(DECORATION) / Stage::ALL.len();
        let captions =
            Stage::ALL.map(|stage| text::fit(&caption(context, stage), cell, "")).join("   ");
        text::put_at(buffer, list, (4, 0), &captions, context.style(Meaning::Muted));

        let rows = Rect { y: list.y + 1, height: list.height.saturating_sub(1), ..list };
        let first = scroll::first(cursor, starts.len(), rows.height.into());
        let visible = starts.iter().enumerate().skip(first).take(rows.height.into());
        let lines = visible.filter_map(|(index, start)| {
            Some(row(context, &chain(context, start)?, index == cursor, cell))
        });
        text::put_lines(buffer, rows, &lines.collect::<Vec<_>>());
        scroll::bar(buffer, rows, context.theme, first, starts.len());
        hits.add_rows(rows, first..starts.len(), cursor);

        let below = Rect { y: area.y + height, height: area.height - height, ..area };
        let name =
            self.selected_object(&selected).map(|key| key.namespaced_name()).unwrap_or_default();
        let inside = pane::section(buffer, below, context.theme, &name, pane::Focus::Elsewhere);
        let inside = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };
        text::put_lines(buffer, inside, &self.details(context, &selected, inside.width.into()));
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let starts = Some(starts(context)).filter(|starts| starts.len() <= ROWS_MAX)?;
        let chains = Vec::from_iter(starts.iter().filter_map(|start| chain(context, start)));
        let cursor = self.cursor.min(chains.len().saturating_sub(1));
        let mut board = Board::default();
        let Some(selected) = chains.get(cursor) else {
            board.facts([Field::muted(context.text("storage-none"))]);
            return board.into();
        };

        let rows = chains.iter().map(|it| Stage::ALL.map(|stage| link_field(it, stage)).into());
        board.table(Stage::ALL.map(|it| caption(context, it)).into(), rows.collect(), Some(cursor));
        if let Some(problem) = selected.problem() {
            board.facts([Field::marked(sentence(context, &problem), meaning(&problem))]);
            board.facts(selected.last_event(context.objects(Kind::Event)).map(Field::muted));
        }

        if let Some(key) = self.selected_object(selected) {
            board.heading(key.namespaced_name());
        }
        board.list(Stage::ALL.map(|stage| {
            let usage = selected.usage().filter(|_| stage == Stage::Disk);
            let facts = selected.link(stage).into_iter().flat_map(|link| link.facts);
            let facts =
                Vec::from_iter(facts.chain(usage.map(|(used, size)| usage_text(used, size))));
            vec![
                Field::muted(caption(context, stage)),
                link_field(selected, stage),
                Field::muted(facts.join(" · ")),
            ]
        }));
        board.into()
    }
}
