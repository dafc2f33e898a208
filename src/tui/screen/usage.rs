//! CPU and memory usage of nodes and Pods over the last minutes.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_engine::Sort;
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Resource};
use podlab_session::{Sample, Session};

use super::inspect::InspectScreen;
use super::quota::milli;
use super::ui_command::UiCommand;
use super::{Screen, ScreenName, object_actions};
use crate::action::Action;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::plot::Plot;
use crate::widget::{pane, scroll, sparkline, text};

/// Column widths.
const NAME: usize = 26;
const NUMBER: usize = 8;

/// The smallest height at which the selected row gets a plot.
const PLOT_FROM: u16 = 16;

#[derive(Default)]
pub struct UsageScreen {
    cursor: usize,
}

/// A node or Pod with its usage over time.
struct Row {
    key: ObjectKey,
    samples: Vec<Sample>,
    /// In thousandths of a CPU; 0 for a Pod.
    cpu_capacity: u64,
    /// In bytes; 0 for a Pod.
    memory_capacity: u64,
}

fn nodes(context: &ScreenContext<'_>, session: &Session) -> Vec<Row> {
    let row = |node: &Node| {
        let capacity = node.status.as_ref().and_then(|status| status.capacity.as_ref());
        let of = |name: &str| milli(capacity.and_then(|capacity| capacity.get(name)));
        Row {
            key: ObjectKey::new(Kind::Node, "", node.metadata.name()),
            samples: session.usage().of_node(node.metadata.name(), session.now()),
            cpu_capacity: of("cpu"),
            memory_capacity: of("memory") / 1_000,
        }
    };
    context.objects(Kind::Node).iter().filter_map(Node::of).map(|node| row(node)).collect()
}

/// Pods, sorted by memory usage.
fn pods(context: &ScreenContext<'_>, session: &Session) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for pod in context.objects(Kind::Pod).iter().filter_map(Pod::of) {
        let namespace = pod.metadata.namespace();
        let name = pod.metadata.name();
        let mut samples: Vec<Sample> = Vec::new();
        // The usage of a Pod is the sum of its containers at each instant.
        for container in pod.container_statuses() {
            for sample in
                session.usage().of_container(namespace, name, &container.name, session.now())
            {
                match samples.iter_mut().find(|sum| sum.at == sample.at) {
                    Some(sum) => {
                        sum.cpu += sample.cpu;
                        sum.memory += sample.memory;
                    }
                    None => samples.push(sample),
                }
            }
        }
        if !samples.is_empty() {
            rows.push(Row {
                key: ObjectKey::new(Kind::Pod, namespace, name),
                samples,
                cpu_capacity: 0,
                memory_capacity: 0,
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
    let mut rows = nodes(context, session);
    rows.extend(pods(context, session));
    rows
}

fn line(context: &ScreenContext<'_>, row: &Row, is_selected: bool, width: usize) -> Line<'static> {
    let ellipsis = context.theme.ellipsis();
    let name = if row.key.kind == Kind::Node {
        format!("node/{}", row.key.name)
    } else {
        row.key.name.to_string()
    };

    let available = (width.saturating_sub(3 + NAME + 2 * (NUMBER + 2)) / 2).max(4);
    let drawn = |value: fn(&Sample) -> u64, most: u64| {
        let values: Vec<u64> = row.samples.iter().map(value).collect();
        let most = most.max(values.iter().copied().max().unwrap_or(0));
        let symbols =
            sparkline::bars(context.theme, &values[values.len().saturating_sub(available)..], most);
        text::fit(&symbols.concat(), available, "")
    };

    let last = row.samples.last().copied().unwrap_or_default();
    let style = context.style(if is_selected { Meaning::Selected } else { Meaning::Text });
    let symbol = context.theme.pointer(is_selected);
    text::spans(vec![
        (
            format!("{symbol} {} ", text::fit(&text::squeeze(&name, NAME, ellipsis), NAME, "")),
            style,
        ),
        (format!("{:>NUMBER$} ", format!("{}m", last.cpu)), context.style(Meaning::Text)),
        (drawn(|sample| sample.cpu, row.cpu_capacity), context.style(Meaning::Accent)),
        (
            format!(" {:>NUMBER$} ", format!("{}Mi", last.memory >> 20)),
            context.style(Meaning::Text),
        ),
        (drawn(|sample| sample.memory, row.memory_capacity), context.style(Meaning::Good)),
    ])
}

/// Plots of CPU and memory of the selected row.
fn plots(context: &ScreenContext<'_>, row: &Row, area: Rect, buffer: &mut Buffer) {
    let cpu: Vec<u64> = row.samples.iter().map(|sample| sample.cpu).collect();
    let memory: Vec<u64> = row.samples.iter().map(|sample| sample.memory).collect();
    let half = Rect { width: area.width / 2, ..area };
    let of = |id: &str| format!("{} {}", row.key.name, context.text(id));
    let plot = Plot {
        caption: of("inside-cpu"),
        values: &cpu,
        most: row.cpu_capacity,
        shown: |milli| format!("{milli}m"),
        meaning: Meaning::Accent,
    };
    plot.draw(context, Rect { width: half.width.saturating_sub(1), ..half }, buffer);

    let plot = Plot {
        caption: of("inside-memory"),
        values: &memory,
        most: row.memory_capacity,
        shown: |bytes| format!("{}Mi", bytes >> 20),
        meaning: Meaning::Good,
    };
    plot.draw(context, Rect { x: half.right(), width: area.width - half.width, ..area }, buffer);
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

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let inside = pane::frame(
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
    }
}
