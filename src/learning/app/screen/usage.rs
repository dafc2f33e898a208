//! CPU and memory usage of nodes and Pods over the last minutes.

use podlab_engine::{Sort, SortedMap};
use podlab_model::core::Node;
use podlab_model::resources::pod_limits;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Resource};
use podlab_session::{Sample, Session};

use super::{Screen, objects, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::pane::quota::milli;
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::Board;
use crate::web::content::Content;

#[derive(Default)]
pub struct UsageScreen {
    pub cursor: usize,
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
fn pod_rows(context: &Context<'_>, session: &Session, nodes: &[Row]) -> Vec<Row> {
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

fn rows(context: &Context<'_>) -> Vec<Row> {
    let Some(session) = context.session() else { return Vec::new() };
    let nodes = context.objects(Kind::Node).iter().filter_map(Node::of);
    let mut rows: Vec<Row> = nodes.map(|node| node_row(node, session)).collect();
    rows.extend(pod_rows(context, session, &rows));
    rows
}

impl Screen for UsageScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Usage
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-usage")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let rows = rows(context);
        if let Some(cursor) = scroll::moved(self.cursor, command, rows.len(), context.rows / 2) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        let Some(row) = rows.get(self.cursor) else { return Vec::new() };
        match command {
            Command::Enter if row.key.kind == Kind::Pod => {
                objects::commands(&Command::Processes, &row.key)
            }
            _ => objects::commands(command, &row.key),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let heads =
            vec!["NAME".to_owned(), context.text("inside-cpu"), context.text("inside-memory")];

        let mut board = Board::default();
        board.facts([Field::muted(context.text("usage-caption"))]);
        board.choices(heads, &rows(context), self.cursor, Row::fields);
        board.into()
    }
}
