//! Compares the two copies of a session after a fork, object by object.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_engine::{Sort, SortedMap};
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_printers::{cells, columns};
use podlab_session::Cluster;

use super::ui_command::{TimeCommand, UiCommand};
use super::{Screen, ScreenName};
use crate::action::Action;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::{pane, scroll, text};
use crate::wording::status;

#[derive(Default)]
pub struct Compare {
    top: usize,
}

/// What each row says in one branch, by its name.
type States = SortedMap<String, (String, Meaning)>;

struct Row {
    name: String,
    differs: bool,
}

/// Kinds that change all the time, or whose state is shown by another row.
const IGNORED_KINDS: &[Kind] = &[
    Kind::Pod,
    Kind::Node,
    Kind::Event,
    Kind::Lease,
    Kind::EndpointSlice,
    Kind::ServiceAccount,
    Kind::Namespace,
];

/// The shortest name of an object: Pods without their kind, and no namespace if it is that of the
/// context.
fn short_name(key: &ObjectKey, cluster: &Cluster) -> String {
    let kind = if key.kind == Kind::Pod {
        String::new()
    } else {
        format!("{}/", key.kind.info().singular)
    };
    let is_usual = key.namespace.is_empty() || *key.namespace == *cluster.namespace();
    let namespace = if is_usual { String::new() } else { format!("{}/", key.namespace) };
    format!("{kind}{namespace}{}", key.name)
}

/// The columns of `kubectl get` without name and age.
fn row(object: &Object, cluster: &Cluster) -> String {
    let text = columns(object.kind()).iter().zip(cells(object, cluster.now()));
    let text = text.filter(|(column, _)| !column.wide && !["Name", "Age"].contains(&column.name));
    text.map(|(_, cell)| cell).collect::<Vec<_>>().join(" ")
}

/// The rows to compare: Pods with status and node, nodes, lost requests, and the `kubectl get`
/// columns of other objects.
fn states(cluster: &Cluster) -> States {
    let mut states = States::new();
    // Read from the cluster and not from the cache, which holds only the branch in front.
    for pod in cluster.all::<Pod>().into_iter().filter(|pod| !status::is_static_pod(pod)) {
        let (status, meaning) = status::pod_status(&pod);
        let node = if pod.node_name().is_empty() {
            String::new()
        } else {
            format!(" {}", pod.node_name())
        };
        let key = ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name());
        states.insert(short_name(&key, cluster), (format!("{status}{node}"), meaning));
    }

    for node in cluster.all::<Node>() {
        states.insert(format!("node/{}", node.metadata.name()), status::node_status(&node));
    }

    for kind in Kind::all().filter(|kind| !IGNORED_KINDS.contains(kind)) {
        for object in cluster.objects(kind) {
            states
                .insert(short_name(&object.key(), cluster), (row(&object, cluster), Meaning::Text));
        }
    }

    for load in cluster.loads() {
        let sent = load.total().total();
        let lost = load.total().lost();
        let meaning = if lost == 0 { Meaning::Good } else { Meaning::Bad };
        states.insert(
            format!("load/{}", load.spec.name),
            (format!("{lost} of {sent} lost"), meaning),
        );
    }
    states
}

/// The rows of both branches, those that differ first.
fn rows(here: &States, there: &States) -> Vec<Row> {
    let mut names: Vec<&String> = here.keys().chain(there.keys()).collect();
    names.stable_sort();
    names.dedup();

    let mut rows = Vec::new();
    for name in names {
        let own = here.get(name);
        let other = there.get(name);
        let differs = own.map(|(state, _)| state) != other.map(|(state, _)| state);

        // Equal rows are left out, except those of Pods, nodes and clients.
        let has_status = own.or(other).is_some_and(|(_, meaning)| *meaning != Meaning::Text);
        if differs || has_status {
            rows.push(Row { name: name.clone(), differs });
        }
    }
    rows.stable_sort_by_key(|row| !row.differs);
    rows
}

/// Draws the states of one branch.
fn draw_rows(
    context: &ScreenContext<'_>,
    rows: &[Row],
    own: &States,
    inside: Rect,
    buffer: &mut Buffer,
) {
    let ellipsis = context.theme.ellipsis();
    for (row, Row { name, differs }) in (0..inside.height).zip(rows) {
        let (state, meaning) = own
            .get(name)
            .cloned()
            .unwrap_or_else(|| (context.text("compare-absent"), Meaning::Gone));
        let mark = if *differs { context.theme.pick("≠", "!") } else { " " };
        let symbol = if meaning == Meaning::Text { " " } else { context.theme.symbol(meaning) };

        // The name gets at least half of the line.
        let state = text::cut(&state, usize::from(inside.width / 2).max(10), ellipsis);
        let state_width = text::width(&state) + 2;
        let available = usize::from(inside.width).saturating_sub(state_width + 4);
        let name = text::fit(&text::squeeze(name, available, ellipsis), available, "");

        let line = context.spans(vec![
            (format!("{mark} "), Meaning::Warning),
            (name, if *differs { Meaning::Text } else { Meaning::Muted }),
            (format!(" {symbol} {state}"), meaning),
        ]);
        text::put(buffer, inside, row, &line);
    }
}

impl Screen for Compare {
    fn name(&self) -> ScreenName {
        ScreenName::Compare
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("compare-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let count = match context
            .active
            .and_then(|active| Some((active.session.cluster(), active.other.as_ref()?.cluster())))
        {
            Some((here, there)) => rows(&states(here), &states(there)).len(),
            None => 0,
        };

        if let Some(top) = scroll::scrolled(
            self.top,
            action,
            count,
            usize::from(context.body.height).saturating_sub(4),
        ) {
            self.top = top;
            return vec![UiCommand::Handled];
        }

        match action {
            Action::SwapBranches => vec![UiCommand::Time(TimeCommand::SwapBranches)],
            Action::DropBranch => vec![UiCommand::Time(TimeCommand::DropBranch)],
            _ => Vec::new(),
        }
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let Some(active) = context.active else { return };
        let Some(other) = &active.other else { return };

        let here = states(active.session.cluster());
        let there = states(other.cluster());
        let rows = rows(&here, &there);
        let differs = rows.iter().filter(|row| row.differs).count();
        let text = context.locale.with("compare-count", &[("count", differs.into())]);
        text::put_at(buffer, area, (1, 0), &text, context.style(Meaning::Accent));

        let area = Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area };
        let top =
            self.top.min(rows.len().saturating_sub(usize::from(area.height).saturating_sub(2)));
        let left = Rect { width: area.width / 2, ..area };
        let right = Rect { x: left.right(), width: area.width - left.width, ..area };

        // A stays on the left; the focus shows which branch gets the keys.
        for (name, half, is_in_front) in
            [("A", left, !active.is_fork), ("B", right, active.is_fork)]
        {
            let (session, states) =
                if is_in_front { (&active.session, &here) } else { (other, &there) };
            let caption = format!("{name}  {}", context.session_clock(session.now()));
            let focus = pane::Focus::here_if(is_in_front);
            let inside = pane::frame(buffer, half, context.theme, &caption, focus);
            draw_rows(context, &rows[top..], states, inside, buffer);
        }
    }
}
