//! CPU and memory usage of nodes and Pods over the last minutes.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::pane::quota::milli;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, Field, ROWS_MAX};
use podlab_app::web::content::Content;
use podlab_engine::{Sort, SortedMap};
use podlab_model::core::Node;
use podlab_model::resources::pod_limits;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Resource};
use podlab_session::{Sample, Session};

use super::inspect::InspectScreen;
use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::plot::Plot;
use crate::widget::{pane, scroll, sparkline, text};

/// Column widths.
const NAME: usize = 26;
const NUMBER: usize = 8;

/// The smallest height at which the selected row gets a plot.
const PLOT_FROM: u16 = 16;

#[derive(Default)]
pub(crate) struct UsageScreen {
    cursor: usize,
}

/// A node or Pod with its usage over time.
struct Row {
    key: ObjectKey,
    samples: Vec<Sample>,
    /// The most that it can use, in thousandths of a CPU.
    cpu_capacity: u64,
    /// Likewise, in bytes.
    memory_capacity: u64,
}

impl Row {
    fn name(&self) -> String {
        let kind = if self.key.kind == Kind::Node { "node/" } else { "" };
        format!("{kind}{}", self.key.name)
    }

    fn fields(&self) -> Vec<Field> {
        let last = self.samples.last().copied().unwrap_or_default();
        let cpu = Field::new(format!("{}m", last.cpu), Meaning::Accent);
        let memory = Field::new(format!("{}Mi", last.memory >> 20), Meaning::Good);
        vec![
            Field::plain(self.name()),
            cpu.with_history(&self.cpu(), self.cpu_capacity),
            memory.with_history(&self.memory(), self.memory_capacity),
        ]
    }

    fn cpu(&self) -> Vec<u64> {
        self.samples.iter().map(|sample| sample.cpu).collect()
    }

    fn memory(&self) -> Vec<u64> {
        self.samples.iter().map(|sample| sample.memory).collect()
    }
}

fn node_row(node: &Node, session: &Session) -> Row {
    let capacity = node.status.as_ref().and_then(|status| status.capacity.as_ref());
    Row {
        key: ObjectKey::new(Kind::Node, "", node.metadata.name()),
        samples: session.usage().of_node(node.metadata.name(), session.cluster().now()),
        cpu_capacity: milli(capacity.and_then(|capacity| capacity.get("cpu"))),
        memory_capacity: milli(capacity.and_then(|capacity| capacity.get("memory"))) / 1_000,
    }
}

/// The usage of a Pod: the sum of its containers at each instant.
fn pod_samples(pod: &Pod, session: &Session) -> Vec<Sample> {
    let namespace = pod.metadata.namespace();
    let name = pod.metadata.name();
    let mut sums: Vec<Sample> = Vec::new();
    for container in pod.container_statuses() {
        for sample in
            session.usage().of_container(namespace, name, &container.name, session.cluster().now())
        {
            match sums.iter_mut().find(|sum| sum.at == sample.at) {
                Some(sum) => {
                    sum.cpu += sample.cpu;
                    sum.memory += sample.memory;
                }
                None => sums.push(sample),
            }
        }
    }
    sums
}

/// The most that a Pod can use of a resource: its limit, or all that its node has.
fn pod_capacity(pod: &Pod, resource: &str, of_node: u64) -> u64 {
    let is_limited = pod.spec.containers.iter().all(|container| {
        let limits = container.resources.as_ref().and_then(|all| all.limits.as_ref());
        limits.is_some_and(|limits| limits.contains_key(resource))
    });
    let limit = u64::try_from(pod_limits(&pod.spec).amount(resource)).unwrap_or(0);
    if is_limited && limit > 0 { limit } else { of_node }
}

/// Pods, sorted by memory usage.
fn pod_rows(context: &ScreenContext<'_>, session: &Session, nodes: &[Row]) -> Vec<Row> {
    let nodes: SortedMap<&str, &Row> = nodes.iter().map(|row| (&*row.key.name, row)).collect();

    let mut rows: Vec<Row> = Vec::new();
    for pod in context.objects(Kind::Pod).iter().filter_map(Pod::of) {
        let samples = pod_samples(pod, session);
        if !samples.is_empty() {
            let node = nodes.get(pod.node_name());
            rows.push(Row {
                key: ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name()),
                samples,
                cpu_capacity: pod_capacity(pod, "cpu", node.map_or(0, |it| it.cpu_capacity)),
                memory_capacity: pod_capacity(
                    pod,
                    "memory",
                    node.map_or(0, |it| it.memory_capacity),
                ),
            });
        }
    }

    rows.stable_sort_by_key(|row| {
        std::cmp::Reverse(row.samples.last().map(|last| (last.memory, last.cpu)))
    });
    rows
}

fn rows(context: &ScreenContext<'_>) -> Vec<Row> {
    let Some(session) = context.session() else { return Vec::new() };
    let nodes = context.objects(Kind::Node).iter().filter_map(Node::of);
    let mut rows: Vec<Row> = nodes.map(|node| node_row(node, session)).collect();
    rows.extend(pod_rows(context, session, &rows));
    rows
}

/// The latest values as bars, scaled to `capacity` or to the largest value if that is more.
fn history(context: &ScreenContext<'_>, values: &[u64], capacity: u64, columns: usize) -> String {
    let max = capacity.max(values.iter().copied().max().unwrap_or(0));
    let latest = &values[values.len().saturating_sub(columns)..];
    text::fit(&sparkline::bars(context.theme, latest, max).concat(), columns, "")
}

fn line(context: &ScreenContext<'_>, row: &Row, is_selected: bool, width: usize) -> Line<'static> {
    let ellipsis = context.theme.ellipsis();
    let available = (width.saturating_sub(3 + NAME + 2 * (NUMBER + 2)) / 2).max(4);
    let cpu = history(context, &row.cpu(), row.cpu_capacity, available);
    let memory = history(context, &row.memory(), row.memory_capacity, available);

    let last = row.samples.last().copied().unwrap_or_default();
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Text };
    let symbol = context.theme.pointer(is_selected);
    let name = text::fit(&text::squeeze(&row.name(), NAME, ellipsis), NAME, "");
    context.spans(vec![
        (format!("{symbol} {name} "), meaning),
        (format!("{:>NUMBER$} ", format!("{}m", last.cpu)), Meaning::Text),
        (cpu, Meaning::Accent),
        (format!(" {:>NUMBER$} ", format!("{}Mi", last.memory >> 20)), Meaning::Text),
        (memory, Meaning::Good),
    ])
}

/// Plots of CPU and memory of the selected row.
fn plots(context: &ScreenContext<'_>, row: &Row, area: Rect, buffer: &mut Buffer) {
    let half = Rect { width: area.width / 2, ..area };
    let plot = Plot {
        caption: format!("{} {}", row.key.name, context.text("inside-cpu")),
        values: &row.cpu(),
        most: row.cpu_capacity,
        shown: |milli| format!("{milli}m"),
        meaning: Meaning::Accent,
    };
    plot.paint(context, Rect { width: half.width.saturating_sub(1), ..half }, buffer);

    let plot = Plot {
        caption: format!("{} {}", row.key.name, context.text("inside-memory")),
        values: &row.memory(),
        most: row.memory_capacity,
        shown: |bytes| format!("{}Mi", bytes >> 20),
        meaning: Meaning::Good,
    };
    plot.paint(context, Rect { x: half.right(), width: area.width - half.width, ..area }, buffer);
}

impl Screen for UsageScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Usage
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-usage")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let rows = rows(context);
        if let Some(cursor) =
            scroll::moved(self.cursor, action, rows.len(), usize::from(context.body.height) / 2)
        {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        let Some(row) = rows.get(self.cursor) else { return Vec::new() };
        match action {
            Action::Enter if row.key.kind == Kind::Pod => {
                vec![UiCommand::Open(Box::new(InspectScreen::of(row.key.clone())))]
            }
            _ => object_actions::commands(action, &row.key, context),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = pane::section(
            buffer,
            area,
            context.theme,
            &context.text("view-usage"),
            pane::Focus::Here,
        );
        let rows = rows(context);
        let text = context.text("usage-caption");
        text::put_at(buffer, inside, (2, 0), &text, context.style(Meaning::Muted));

        let plot = if inside.height >= PLOT_FROM { inside.height / 3 } else { 0 };
        let list =
            Rect { y: inside.y + 1, height: inside.height.saturating_sub(1 + plot), ..inside };
        let height = usize::from(list.height);
        if let Some(row) = rows.get(self.cursor).filter(|_| plot > 0) {
            plots(context, row, Rect { y: list.bottom(), height: plot, ..inside }, buffer);
        }

        let first = scroll::first(self.cursor, rows.len(), height);
        for (number, (index, row)) in (0..).zip(rows.iter().enumerate().skip(first).take(height)) {
            text::put(
                buffer,
                list,
                number,
                &line(context, row, index == self.cursor, usize::from(list.width)),
            );
        }
        scroll::bar(buffer, list, context.theme, first, rows.len());
        hits.add_rows(list, first..rows.len(), self.cursor);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let rows = Some(rows(context)).filter(|rows| rows.len() <= ROWS_MAX)?;
        let heads =
            vec!["NAME".to_owned(), context.text("inside-cpu"), context.text("inside-memory")];

        let mut board = Board::default();
        board.facts([Field::muted(context.text("usage-caption"))]);
        board.table(heads, rows.iter().map(Row::fields).collect(), Some(self.cursor));
        board.into()
    }
}
