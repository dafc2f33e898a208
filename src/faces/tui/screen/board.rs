//! Draws the screens whose content is a [`Board`].

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::screen::dashboard::results::ResultsScreen;
use podlab_app::screen::hall::{rack, server};
use podlab_app::screen::inspector::{etcd, quota, releases, scheduler, services, storage};
use podlab_app::screen::{Screen, alerts, dns, flows, network, usage, users};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::text::{cut, width};
use podlab_app::web::board::{Board, BoardBlock};
use podlab_app::web::content::{Content, View};

use super::{Draw, lab};
use crate::hit::HitAreas;
use crate::matrix::palette::Tint;
use crate::memory::BoardScroll;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap::{self, Piece};
use crate::widget::fields::Columns;
use crate::widget::rule::{line_of, rule};
use crate::widget::{scroll, text};

/// Longer lines are hard to read.
const COLUMNS_MAX: u16 = 140;
/// It has room for the pointer.
const MARGIN: &str = "  ";
const OFFERS_PER_ROW: usize = 2;
/// However much is said about the chosen entry, its list keeps this share of the rows.
const LIST_SHARE: usize = 3;
/// In a lower area, no blank line stands before a heading.
const AIRY_ROWS_MIN: usize = 24;

macro_rules! boards {
    ($($screen:ty,)*) => {
        $(impl Draw for $screen {
            fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
                scroll_by(self, command, context).then(Vec::new)
            }

            fn paint(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer, hits: &mut HitAreas) {
                paint(self, context, area, buffer, hits);
            }
        })*
    };
}

boards! {
    alerts::AlertsScreen,
    dns::DnsScreen,
    etcd::EtcdScreen,
    flows::FlowsScreen,
    podlab_app::screen::survival::SurvivalScreen,
    podlab_app::screen::inspector::path::PathScreen,
    network::NetworkScreen,
    quota::QuotaScreen,
    releases::ReleasesScreen,
    rack::RackScreen,
    ResultsScreen,
    server::ServerScreen,
    scheduler::SchedulerScreen,
    services::ServicesScreen,
    storage::StorageScreen,
    usage::UsageScreen,
    users::UsersScreen,
}

#[derive(Default)]
struct Row {
    line: Line<'static>,
    /// The index of the entry that a click chooses.
    entry: Option<usize>,
}

/// A board, set for an area.
struct Page {
    rows: Vec<Row>,
    cursor: Option<usize>,
    offers: Vec<String>,
    /// What the offers leave of the area.
    window: Rect,
}

impl Page {
    fn of(screen: &dyn Screen, context: &ScreenContext<'_>, area: Rect) -> Self {
        let Board { blocks } = match screen.view(context) {
            Some(Content::View(View::Board(board))) => board,
            _ => Board::default(),
        };
        let (mut offers, mut cursor) = (Vec::new(), None);
        for block in &blocks {
            match block {
                BoardBlock::Offers { labels } => offers.clone_from(labels),
                BoardBlock::Table { cursor: own, .. } => cursor = cursor.or(*own),
                _ => {}
            }
        }

        let height = area.height.saturating_sub(offers.len().div_ceil(OFFERS_PER_ROW) as u16);
        let window = Rect { height, width: area.width.saturating_sub(1).min(COLUMNS_MAX), ..area };
        let (height, columns) = (usize::from(height), usize::from(window.width));

        let mut parts = Vec::from_iter(blocks.iter().map(|block| rows_of(context, block, columns)));
        for (place, rows) in parts.iter_mut().enumerate().skip(1) {
            if is_apart(&blocks[place - 1], &blocks[place], height) && !rows.is_empty() {
                rows.insert(0, Row::default());
            }
        }
        let all: usize = parts.iter().map(Vec::len).sum();
        if let Some(list) = parts
            .iter_mut()
            .find(|rows| rows.iter().any(|row| row.entry.is_some() && row.entry == cursor))
        {
            let room = height.saturating_sub(all - list.len()).max(height / LIST_SHARE + 2);
            shorten(context, list, cursor, room);
        }
        Self { rows: parts.into_iter().flatten().collect(), cursor, offers, window }
    }

    fn is_cursor(&self, row: &Row) -> bool {
        row.entry.is_some() && row.entry == self.cursor
    }

    /// Where the user has scrolled to, unless the cursor has moved since.
    fn top(&self, screen: &dyn Screen, context: &ScreenContext<'_>) -> usize {
        let height = usize::from(self.window.height);
        let top = match context.memory.board.get() {
            Some(old) if old.screen == screen.name() && old.cursor == self.cursor => old.top,
            _ => match self.rows.iter().position(|row| self.is_cursor(row)) {
                Some(row) if row > height / 2 => row - height / LIST_SHARE,
                _ => 0,
            },
        };
        top.min(self.rows.len().saturating_sub(height))
    }
}

fn is_apart(above: &BoardBlock, block: &BoardBlock, height: usize) -> bool {
    match (above, block) {
        (BoardBlock::Heading { .. }, _) => false,
        (
            BoardBlock::Table { cursor: Some(_), rows, .. },
            BoardBlock::Table { cursor: None, .. },
        ) => rows.len() > 1,
        (BoardBlock::Table { .. }, BoardBlock::Table { .. })
        | (_, BoardBlock::Table { cursor: Some(_), first: 1.., .. }) => true,
        (_, BoardBlock::Heading { .. } | BoardBlock::Table { .. }) => height >= AIRY_ROWS_MIN,
        _ => false,
    }
}

/// Keeps the rows around the cursor. An ellipsis stands for the others.
fn shorten(context: &ScreenContext<'_>, list: &mut Vec<Row>, cursor: Option<usize>, room: usize) {
    let heads = list.iter().take_while(|row| row.entry.is_none()).count();
    let (count, kept) = (list.len() - heads, room.saturating_sub(heads + 1).max(1));
    if count <= kept + 1 {
        return;
    }

    let here = list[heads..].iter().position(|row| row.entry == cursor).unwrap_or(0);
    let first = scroll::first(here, count, kept);
    list.truncate(heads + first + kept);
    list.drain(heads..heads + first);
    let line = context.line(format!("{MARGIN}{}", context.theme.ellipsis()), Meaning::Muted);
    list.insert(if first + kept < count { list.len() } else { heads }, Row { line, entry: None });
}

fn rows_of(context: &ScreenContext<'_>, block: &BoardBlock, columns: usize) -> Vec<Row> {
    let inside = columns.saturating_sub(MARGIN.len() + 1).max(1);
    let wrapped = |pieces: &[Piece]| {
        Vec::from_iter(line_wrap::wrap(pieces, inside).into_iter().map(text::spans))
    };

    let lines = match block {
        BoardBlock::Heading { text } => {
            return vec![Row { line: rule(context, text, Vec::new(), columns), entry: None }];
        }
        BoardBlock::Table { heads, rows, cursor, first } => {
            let table = Columns::fit(context, heads, rows, inside);
            let head = table.head().map(|line| Row { line: behind(MARGIN, line), entry: None });
            let body = (*first..).zip(0..rows.len()).flat_map(|(entry, index)| {
                let pointer = context.theme.pointer(*cursor == Some(entry));
                let lines = table.lines(index, cursor.is_some()).into_iter().enumerate();
                lines.map(move |(place, line)| Row {
                    line: behind(&format!("{} ", if place == 0 { pointer } else { " " }), line),
                    entry: cursor.map(|_| entry),
                })
            });
            return head.into_iter().chain(body).collect();
        }
        BoardBlock::Facts { fields } => {
            let piece = |field| (context.words_of(field) + "  ", context.style(field.meaning));
            wrapped(&Vec::from_iter(fields.iter().map(piece)))
        }
        BoardBlock::Paragraph { sentences } => wrapped(&lab::pieces(context, sentences)),
        BoardBlock::Listing { lines } => {
            lines.iter().map(|line| context.line(line, Meaning::Muted)).collect()
        }
        BoardBlock::Comparison { table } => {
            let mut lines = table.lines(inside, context.theme.ellipsis());
            lines.pop_if(|line| line.is_empty());
            lines.into_iter().map(|parts| line_of(context, parts)).collect()
        }
        // They stay in sight below the rest.
        BoardBlock::Offers { .. } => Vec::new(),
        // The screens that have these draw themselves.
        BoardBlock::Chart { .. }
        | BoardBlock::Buttons { .. }
        | BoardBlock::Tiles { .. }
        | BoardBlock::TimeLines { .. } => Vec::new(),
    };
    lines.into_iter().map(|line| Row { line: behind(MARGIN, line), entry: None }).collect()
}

fn behind(margin: &str, mut line: Line<'static>) -> Line<'static> {
    line.spans.insert(0, margin.to_owned().into());
    line
}

/// Returns whether the command has scrolled. The arrows move a cursor while that is in sight.
fn scroll_by(screen: &dyn Screen, command: &Command, context: &ScreenContext<'_>) -> bool {
    if !command.is_move() {
        return false;
    }
    let page = Page::of(screen, context, context.body);
    let (top, height) = (page.top(screen, context), usize::from(page.window.height));

    let is_for_cursor = match command {
        _ if page.cursor.is_none() => false,
        Command::Up => {
            page.cursor > Some(0) && page.rows[top..].iter().any(|row| page.is_cursor(row))
        }
        Command::Down => page.rows.iter().any(|row| row.entry > page.cursor),
        _ => page.rows.len() <= height,
    };
    let Some(top) =
        scroll::scrolled(top, command, page.rows.len(), height).filter(|_| !is_for_cursor)
    else {
        return false;
    };
    context.memory.board.set(Some(BoardScroll { screen: screen.name(), cursor: page.cursor, top }));
    true
}

fn paint(
    screen: &dyn Screen,
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let page = Page::of(screen, context, area);
    let top = page.top(screen, context);
    for (place, row) in page.window.rows().zip(&page.rows[top..]) {
        if page.is_cursor(row) {
            buffer.set_style(place, Tint::Narration.style(context.theme));
        }
        text::put(buffer, place, 0, &row.line);
        if let Some(index) = row.entry {
            hits.add(place, Target::Row { index, opens: page.is_cursor(row) });
        }
    }
    scroll::bar(buffer, page.window, context.theme, top, page.rows.len());

    let below = Rect { y: page.window.bottom(), height: area.height - page.window.height, ..area };
    paint_offers(context, &page.offers, below, buffer, hits);
}

fn paint_offers(
    context: &ScreenContext<'_>,
    labels: &[String],
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    buffer.set_style(area, Tint::Band.style(context.theme));
    let rows = usize::from(area.height).max(1);
    let first_columns = labels.iter().take(rows).map(|label| width(label) as u16 + 7).max();
    for (index, label) in labels.iter().enumerate() {
        let x = if index < rows { area.x } else { area.x + first_columns.unwrap_or(0) };
        let place =
            Rect { x, y: area.y + (index % rows) as u16, height: 1, ..area }.intersection(area);
        let label =
            cut(label, usize::from(place.width).saturating_sub(5), context.theme.ellipsis());
        let line = context
            .spans(vec![(format!("  {} ", index + 1), Meaning::Key), (label, Meaning::Text)]);
        text::put(buffer, place, 0, &line);
        let own = Rect { width: line.width() as u16, ..place }.intersection(place);
        hits.add(own, Target::Button(Command::Answer(index)));
    }
}
