//! Draws the visible part of the layout.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::{Line, Span};

use podlab_model::resources::pod_requests;
use podlab_model::{Meta, Pod, Resources, well_known};
use podlab_session::{Cluster, ComponentName, ComponentState};

use super::activity;
use super::layout::{
    COMPONENTS, Layout, NodeBox, PodDisplay, TopologyItem, WIDE_ROW, behind_long_name,
    component_cell,
};
use crate::guidance::waits;
use crate::hit::{HitAreas, Target};
use crate::screen_context::ScreenContext;
use crate::state::flows::Flows;
use crate::theme::Meaning;
use crate::widget::{gauge, pane, scroll, text};
use crate::wording::status;

#[expect(deprecated, reason = "the released path has to resolve")]
pub use crate::compat::drawing::topology as draw;

/// The part of a layout that is visible: its rows from `top` on, in `area`.
#[derive(Clone, Copy)]
pub(crate) struct Window {
    pub(crate) top: u16,
    pub(crate) area: Rect,
}

pub(crate) fn paint(
    context: &ScreenContext<'_>,
    layout: &Layout<'_>,
    selected: Option<&TopologyItem>,
    window: Window,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(cluster) = context.cluster() else { return };
    let Window { top, area } = window;
    let states = cluster.components();
    for (name, row) in &layout.control_plane {
        if let Some(row) = shift(*row, top, area).filter(|row| row.height == 1) {
            draw_control_plane_node(context, cluster, &states, name, selected, row, buffer);
        }
    }

    let flows = Flows::of(cluster);
    let between = Rect::new(0, layout.control_plane.len() as u16, area.width, 1);
    if let Some(row) = shift(between, top, area) {
        activity::draw_load(context, &flows, row, buffer, hits);
    }

    for node_box in &layout.boxes {
        let is_seen = node_box.area.bottom() > top && node_box.area.y < top + area.height;
        if is_seen {
            draw_box(context, cluster, node_box, selected, window, buffer);
            draw_pods(context, &flows, node_box, selected, window, buffer);
        }
    }
    scroll::bar(buffer, area, context.theme, usize::from(top), usize::from(layout.height));

    add_items(layout, selected, window, hits);
}

/// All of a box that is no Pod stands for its node.
fn add_items(
    layout: &Layout<'_>,
    selected: Option<&TopologyItem>,
    window: Window,
    hits: &mut HitAreas,
) {
    let mut add = |item: &TopologyItem, sheet: Rect| {
        if let Some(area) = shift(sheet, window.top, window.area) {
            hits.add(
                area,
                Target::Item { item: item.clone(), is_selected: selected == Some(item) },
            );
        }
    };

    for node_box in layout.boxes.iter().filter(|node_box| !node_box.name.is_empty()) {
        add(&TopologyItem::Node(Arc::clone(&node_box.name)), node_box.area);
    }
    for (item, sheet) in &layout.items {
        add(item, *sheet);
    }
}

/// Converts an area of the layout to an area of the screen; `None` if its first row is not visible.
fn shift(sheet: Rect, top: u16, area: Rect) -> Option<Rect> {
    let y = sheet.y.checked_sub(top)?;
    let height = sheet.height.min(area.height.checked_sub(y)?);
    let width = sheet.width.min(area.width.checked_sub(sheet.x)?);
    (height > 0).then_some(Rect { x: area.x + sheet.x, y: area.y + y, width, height })
}

fn draw_control_plane_node(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    states: &[ComponentState],
    name: &Arc<str>,
    selected: Option<&TopologyItem>,
    row: Rect,
    buffer: &mut Buffer,
) {
    let (symbol, meaning) = match (cluster.is_on(name), cluster.is_partitioned(name)) {
        (false, _) => (context.theme.symbol(Meaning::Bad), Meaning::Bad),
        (true, true) => (context.theme.pick("≠", "/"), Meaning::Warning),
        (true, false) => (context.theme.pick("◆", "*"), Meaning::Accent),
    };
    text::put_at(buffer, row, (0, 0), &format!("{symbol} {name}"), context.style(meaning));

    let row = behind_long_name(row, name);
    for (index, component) in COMPONENTS.into_iter().enumerate() {
        let cell = component_cell(row, index);
        let Some(state) =
            states.iter().find(|state| state.component == component && state.node == *name)
        else {
            continue;
        };
        let meaning = match waits::lease(context, states) {
            _ if !state.is_up => Meaning::Bad,
            Some((waiting, _)) if waiting == component => Meaning::Busy,
            _ => Meaning::Good,
        };
        let leads = if state.is_leader { context.theme.pick(" ★", " L") } else { "" };
        let shown =
            format!("{} {}{leads}", context.theme.symbol(meaning), short(component, row.width));
        let here = TopologyItem::Component { node: Arc::clone(name), component };
        let style = if selected == Some(&here) {
            context.style(Meaning::Selected)
        } else {
            context.style(meaning)
        };
        text::put_at(buffer, cell, (0, 0), &text::cut(&shown, usize::from(cell.width), ""), style);
    }
}

fn short(component: ComponentName, width: u16) -> &'static str {
    match component {
        ComponentName::Etcd => "etcd",
        ComponentName::KubeApiserver if width < WIDE_ROW => "api",
        ComponentName::KubeApiserver => "apiserver",
        ComponentName::KubeScheduler => "scheduler",
        ComponentName::KubeControllerManager if width < WIDE_ROW => "ctrl",
        ComponentName::KubeControllerManager => "controllers",
        ComponentName::Kubelet => "kubelet",
        ComponentName::KubeProxy => "kube-proxy",
    }
}

fn draw_box(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    node_box: &NodeBox<'_>,
    selected: Option<&TopologyItem>,
    Window { top, area }: Window,
    buffer: &mut Buffer,
) {
    let here = TopologyItem::Node(Arc::clone(&node_box.name));
    let (caption, border) = caption(context, cluster, node_box, selected == Some(&here));
    // A box that begins above the visible part has no frame, but its lines are drawn.
    if let Some(frame) = shift(node_box.area, top, area).filter(|frame| frame.height >= 2) {
        let framed =
            if frame.height < node_box.area.height { pane::open_below } else { pane::framed };
        framed(buffer, frame, context.theme, &caption, border);
    }

    if !node_box.name.is_empty() {
        let line = Rect {
            x: node_box.area.x + 1,
            y: node_box.area.y + 1,
            width: node_box.area.width.saturating_sub(2),
            height: 1,
        };
        if let Some(line) = shift(line, top, area) {
            resources(context, node_box, line, buffer);
        }
    }

    let lower_edge = Rect { y: node_box.area.bottom() - 1, height: 1, ..node_box.area };
    if let Some(edge) = shift(lower_edge, top, area) {
        activity::draw_gone(context, &node_box.name, edge, buffer);
    }
}

fn draw_pods(
    context: &ScreenContext<'_>,
    flows: &Flows,
    node_box: &NodeBox<'_>,
    selected: Option<&TopologyItem>,
    Window { top, area }: Window,
    buffer: &mut Buffer,
) {
    for (index, pod) in node_box.pods.iter().enumerate() {
        let Some(cell) = node_box.cell(index).and_then(|cell| shift(cell, top, area)) else {
            continue;
        };
        let is_selected = selected == Some(&TopologyItem::of_pod(pod));
        let used = draw_pod(context, pod, node_box.pod_display, is_selected, cell, buffer);
        activity::draw_on_pod(context, pod, flows, (cell, used), buffer);
    }
}

fn caption<'l>(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    node_box: &NodeBox<'_>,
    is_selected: bool,
) -> (Line<'l>, Style) {
    let (name, state, meaning) = if node_box.name.is_empty() {
        (context.text("topology-waiting"), node_box.pods.len().to_string(), Meaning::Warning)
    } else {
        let (state, meaning) = status::machine_state(context, cluster, &node_box.name);
        (node_box.name.to_string(), state, meaning)
    };

    let name_style =
        if is_selected { context.style(Meaning::Selected) } else { context.style(Meaning::Text) };
    let line = Line::from(vec![
        Span::styled(name, name_style),
        Span::styled(format!(" {} {state}", context.theme.symbol(meaning)), context.style(meaning)),
    ]);

    let border = match meaning {
        Meaning::Good if is_selected => context.style(Meaning::FocusFrame),
        Meaning::Good => context.style(Meaning::Frame),
        other => context.style(other),
    };
    (line, border)
}

/// `cpu ███░░ 1.5/4`: the requests of the Pods and the allocatable amount.
fn resources(context: &ScreenContext<'_>, node_box: &NodeBox<'_>, line: Rect, buffer: &mut Buffer) {
    let node = status::find_node(context, &node_box.name);
    let Some(status) = node.and_then(|node| node.status.as_ref()) else { return };
    let allocatable = Resources::of(status.allocatable.as_ref());
    // Pods that have ended no longer hold their requests.
    let live = node_box.pods.iter().filter(|pod| !pod.is_terminal());
    let mut requested = Resources::default();
    for pod in live {
        requested.add(&pod_requests(&pod.spec));
    }
    let Resources { milli_cpu: cpu, memory, .. } = requested;

    let short = format!("{}/{}", cores(cpu), cores(allocatable.milli_cpu));
    // The two gauges share what their labels and the figures leave.
    let bar = usize::from(line.width).saturating_sub(2 * 4 + text::width(&short) + 3) / 2;
    let bar = bar.clamp(2, 10);

    let pieces = vec![
        ("cpu ".to_owned(), Meaning::Muted),
        requests_gauge(context, cpu, allocatable.milli_cpu, bar),
        (format!(" {short}"), Meaning::Muted),
        ("  mem ".to_owned(), Meaning::Muted),
        requests_gauge(context, memory, allocatable.memory, bar),
    ];
    text::put(buffer, line, 0, &context.spans(pieces));
}

fn requests_gauge(
    context: &ScreenContext<'_>,
    requested: i64,
    allocatable: i64,
    columns: usize,
) -> (String, Meaning) {
    let requested = u64::try_from(requested).unwrap_or(0);
    let allocatable = u64::try_from(allocatable).unwrap_or(0);
    (
        gauge::bar(context.theme, requested, allocatable, columns),
        gauge::meaning(requested, allocatable),
    )
}

/// Thousandths of a CPU as `1.5`, `0.25`, `4`.
fn cores(milli: i64) -> String {
    let fraction = format!("{:03}", milli % 1_000);
    let fraction = fraction.trim_end_matches('0');
    if fraction.is_empty() {
        (milli / 1_000).to_string()
    } else {
        format!("{}.{fraction}", milli / 1_000)
    }
}

/// Returns the number of columns that it has used.
fn draw_pod(
    context: &ScreenContext<'_>,
    pod: &Pod,
    pod_display: PodDisplay,
    is_selected: bool,
    cell: Rect,
    buffer: &mut Buffer,
) -> usize {
    let (status, meaning) = status::pod_status(pod);
    let style = if is_selected {
        context.theme.on_selected(context.style(meaning))
    } else {
        context.style(meaning)
    };
    let symbol = if status::is_terminating(pod) {
        context.theme.pick("▽", "v")
    } else {
        context.theme.symbol(meaning)
    };
    text::put_at(buffer, cell, (0, 0), symbol, style);
    if pod_display == PodDisplay::Symbols {
        return 1;
    }

    let available = usize::from(cell.width).saturating_sub(2);
    let ellipsis = context.theme.ellipsis();
    // Healthy Pods are shown without their status, so that there is more space for the name.
    let word = if meaning == Meaning::Good { String::new() } else { status };
    // Only the hash in the name gives way to the status.
    let hash = pod
        .metadata
        .label(well_known::POD_TEMPLATE_HASH_LABEL)
        .map_or(0, |hash| hash.len().saturating_sub(1));
    let least = pod.metadata.name().len().saturating_sub(hash).min(available);
    let name_room = if word.is_empty() {
        available
    } else {
        available.saturating_sub(text::width(&word) + 1).max(least)
    };

    let name = text::pod_name(pod.metadata.name(), name_room, ellipsis);
    let name_style =
        if is_selected { context.style(Meaning::Selected) } else { context.style(Meaning::Text) };
    text::put_at(buffer, cell, (2, 0), &name, name_style);

    let column = 3 + text::width(&name);
    let word = text::cut(&word, usize::from(cell.width).saturating_sub(column), ellipsis);
    text::put_at(buffer, cell, (column as u16, 0), &word, style);
    if word.is_empty() { column - 1 } else { column + text::width(&word) }
}
