//! The fault palette: the faults and repairs that are possible now, with a filter and a preview of
//! what they affect.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_engine::Sort;
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Object, Pod, Resource};
use podlab_session::{Cluster, ComponentName, Fault};

use super::ui_command::UiCommand;
use super::{Cover, Screen, ScreenName, hall};
use crate::action::Action;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::input::Input;
use crate::widget::{pane, scroll, text};
pub use crate::wording::fault_effect::caption;
use crate::wording::fault_effect::{self, DISK_MILLIS, STALLING_DISK_MILLIS};

/// The write latency of a slow disk; etcd warns from 100 ms on.
const SLOW_DISK_MILLIS: u64 = 500;
/// The lifetime of kubeadm's certificates.
const CERTIFICATE_DAYS: u16 = 365;

/// The speed of a slow registry: a pull takes twenty times as long.
const SLOW_REGISTRY_PERCENT: u32 = 5;
/// The latency to another continent.
const SLOW_NETWORK_MILLIS: u64 = 150;
/// The loss of a broken cable.
const LOSS_PERCENT: u32 = 30;
/// The MTU of a tunnel that the nodes do not know about.
const SMALL_MTU: u32 = 1_400;

/// The column of the names of faults.
const NAME_WIDTH: usize = 28;
/// A rule, three rows for the effect and one for the way back.
const PREVIEW_ROWS: u16 = 5;

pub struct FaultPalette {
    cursor: usize,
    filter: Input,
    /// The selected item of the screen behind; its faults come first.
    target: Option<String>,
}

/// An entry of the palette.
pub(crate) struct FaultOption {
    pub(crate) fault: Fault,
    pub(crate) target: String,
    pub(super) is_repair: bool,
}

impl FaultOption {
    pub(super) fn fault(fault: Fault, target: impl ToString) -> Self {
        Self { fault, target: target.to_string(), is_repair: false }
    }

    pub(super) fn repair(fault: Fault, target: impl ToString) -> Self {
        Self { fault, target: target.to_string(), is_repair: true }
    }

    fn hits_control_plane(&self, cluster: &Cluster) -> bool {
        let nodes = cluster.control_plane_nodes();
        !self.is_repair && nodes.iter().any(|node| self.target.contains(&*node.name))
    }
}

impl FaultPalette {
    /// The palette with the faults of `target` at the top.
    #[must_use]
    pub fn new(target: Option<String>) -> Self {
        Self { cursor: 0, filter: Input::default(), target }
    }

    pub(crate) fn filtered(words: &str) -> Self {
        Self { filter: Input::of(words), ..Self::new(None) }
    }

    pub(crate) fn options(&self, context: &ScreenContext<'_>) -> Vec<FaultOption> {
        let Some(cluster) = context.cluster() else { return Vec::new() };
        let mut options = Vec::new();
        let wanted = self.filter.search_text().to_lowercase();
        let mut named: Vec<&str> =
            wanted.split_whitespace().chain(self.target.as_deref()).collect();
        named.dedup();
        // A hall has too many servers and Pods to list: only a server that is selected or typed
        // appears.
        let is_listed = |name: &str| {
            named.contains(&name)
                || cluster.hall().is_none_or(|hall| hall.find_server(name).is_none())
        };

        machines(context, cluster, is_listed, &mut options);
        components(cluster, is_listed, &mut options);
        if let Some(hall) = cluster.hall() {
            hall::faults::add(hall, &named, &mut options);
            for node in named.iter().filter(|name| cluster.node(name).is_some()) {
                pods(cluster.pods_on(node).iter(), &mut options);
            }
        } else {
            pods(context.objects(Kind::Pod).iter().filter_map(Pod::of), &mut options);
        }
        registries(&mut options);
        control_plane(cluster, &mut options);

        options.retain(|option| {
            let shown = format!("{} {}", context.text(caption(&option.fault)), option.target)
                .to_lowercase();
            wanted.split_whitespace().all(|word| shown.contains(word))
        });

        // Repairs first, then the faults of the selected item, then by rank.
        options.stable_sort_by_key(|option| {
            let is_selected =
                self.target.as_ref().is_some_and(|target| option.target.contains(target));
            (rank(option) > 0, !is_selected, rank(option), option.hits_control_plane(cluster))
        });

        // `x` and enter, pressed out of curiosity, must not take kubectl away.
        if wanted.is_empty()
            && let Some(first) =
                options.iter().position(|option| !option.hits_control_plane(cluster))
        {
            options[..=first].rotate_right(1);
        }
        options
    }
}

/// The order of the faults: repairs first, then frequent faults, disks and registries last.
fn rank(option: &FaultOption) -> u8 {
    match caption(&option.fault) {
        "fault-heal" | "fault-node-up" | "fault-start" | "fault-uncordon"
        | "fault-equipment-up" => 0,
        "fault-node-down" | "fault-node-shutdown" | "fault-equipment-down" => 1,
        "fault-partition" => 2,
        "fault-stop" => 3,
        "fault-kill" => 4,
        "fault-delete-pod" => 5,
        "fault-cordon" => 6,
        _ => 7,
    }
}

fn control_plane(cluster: &Cluster, options: &mut Vec<FaultOption>) {
    let mut faults = vec![
        (Fault::FillEtcd, String::new()),
        (Fault::AgeCertificates { days: CERTIFICATE_DAYS }, format!("{CERTIFICATE_DAYS}d")),
    ];
    for node in cluster.control_plane_nodes().iter().map(|host| host.name.to_string()) {
        faults.push((
            Fault::SlowDisk { node: node.clone(), millis: STALLING_DISK_MILLIS },
            node.clone(),
        ));
        faults.push((Fault::LoseEtcdData { node: node.clone() }, node));
    }
    let possible = faults.into_iter().filter(|(fault, _)| cluster.preview(fault).is_ok());
    options.extend(possible.map(|(fault, target)| FaultOption::fault(fault, target)));
}

/// Faults of all image registries at once.
fn registries(options: &mut Vec<FaultOption>) {
    let faults = [
        Fault::RegistryDown { registry: None },
        Fault::RegistryTimesOut { registry: None },
        Fault::RegistrySlow { registry: None, percent: SLOW_REGISTRY_PERCENT },
        Fault::RegistryRateLimited { registry: None },
        Fault::RegistryPrivate { registry: None },
    ];
    options.extend(faults.map(|fault| FaultOption::fault(fault, "")));
    options.push(FaultOption::repair(Fault::RegistryUp { registry: None }, ""));
}

/// Faults of the network of a node.
fn network_faults(node: &str) -> [Fault; 5] {
    [
        Fault::SlowNetwork { nodes: vec![node.to_owned()], millis: SLOW_NETWORK_MILLIS },
        Fault::LossyNetwork { nodes: vec![node.to_owned()], percent: LOSS_PERCENT },
        Fault::SmallPackets { nodes: vec![node.to_owned()], mtu: SMALL_MTU },
        Fault::LoseNetworkPlugin { node: node.to_owned() },
        Fault::BreakNetworkPlugin { node: node.to_owned() },
    ]
}

fn machines(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    is_listed: impl Fn(&str) -> bool,
    options: &mut Vec<FaultOption>,
) {
    let control_planes =
        cluster.control_plane_nodes().iter().map(|control_plane| Arc::clone(&control_plane.name));
    let nodes = cluster.nodes().iter().map(|node| Arc::clone(&node.name));
    let mut names: Vec<Arc<str>> = control_planes.collect();
    names.extend(nodes.filter(|name| {
        !cluster.control_plane_nodes().iter().any(|control_plane| control_plane.name == *name)
    }));

    let cut_off: Vec<String> = names
        .iter()
        .filter(|name| cluster.is_named_in_partition(name))
        .map(ToString::to_string)
        .collect();
    let disturbed = cluster.degraded_links();
    if !cut_off.is_empty() || !disturbed.is_empty() {
        let target = cut_off.iter().cloned().chain(disturbed).collect::<Vec<_>>().join(", ");
        options.push(FaultOption::repair(Fault::Heal, target));
    }

    for name in names.iter().filter(|name| is_listed(name)) {
        machine(context, cluster, name, &cut_off, options);
    }
}

/// The faults and repairs of one machine. `cut_off` lists the machines behind the partition.
fn machine(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    name: &str,
    cut_off: &[String],
    options: &mut Vec<FaultOption>,
) {
    let node = || name.to_owned();
    if cluster.is_on(name) {
        options.push(FaultOption::fault(Fault::NodeDown { node: node() }, name));
        options.push(FaultOption::fault(Fault::NodeShutdown { node: node() }, name));
    } else {
        options.push(FaultOption::repair(Fault::NodeUp { node: node() }, name));
    }

    if !cluster.is_partitioned(name) {
        // A new partition replaces the old one, so it names the nodes that are cut off already.
        let nodes = cut_off.iter().cloned().chain([node()]).collect();
        options.push(FaultOption::fault(Fault::Partition { nodes }, name));
    }

    // A control-plane node need not have a kubelet.
    if cluster.node(name).is_some() {
        let mut nodes = context.objects(Kind::Node).iter().filter_map(Object::get::<Node>);
        let is_cordoned =
            nodes.any(|object| object.metadata.name() == name && object.is_unschedulable());
        options.extend([
            if is_cordoned {
                FaultOption::repair(Fault::Uncordon { node: node() }, name)
            } else {
                FaultOption::fault(Fault::Cordon { node: node() }, name)
            },
            FaultOption::fault(Fault::FillDisk { node: node() }, name),
            FaultOption::fault(Fault::FillInodes { node: node() }, name),
            FaultOption::repair(Fault::FreeDisk { node: node() }, name),
        ]);
        options.extend(network_faults(name).map(|fault| FaultOption::fault(fault, name)));
        options.push(FaultOption::repair(Fault::MendNetworkPlugin { node: node() }, name));
    }

    if cluster.control_plane_nodes().iter().any(|control_plane| &*control_plane.name == name) {
        options.extend([
            FaultOption::fault(Fault::SlowDisk { node: node(), millis: SLOW_DISK_MILLIS }, name),
            FaultOption::repair(Fault::SlowDisk { node: node(), millis: DISK_MILLIS }, name),
        ]);
    }
}

fn components(cluster: &Cluster, is_listed: impl Fn(&str) -> bool, options: &mut Vec<FaultOption>) {
    for state in cluster
        .components()
        .into_iter()
        .filter(|state| is_listed(&state.node) && cluster.is_on(&state.node))
    {
        let component = state.component;
        let node = Some(state.node.to_string());
        let target = format!("{} on {}", ComponentName::as_str(component), state.node);
        options.push(if state.is_up {
            FaultOption::fault(Fault::StopComponent { component, node }, target)
        } else {
            FaultOption::repair(Fault::StartComponent { component, node }, target)
        });
    }
}

fn pods<'p>(pods: impl Iterator<Item = &'p Arc<Pod>>, options: &mut Vec<FaultOption>) {
    for pod in pods {
        let namespace = pod.metadata.namespace().to_owned();
        let name = pod.metadata.name().to_owned();
        for status in pod.container_statuses() {
            let is_running = status.state.as_ref().is_some_and(|state| state.running.is_some());
            if is_running {
                let container = Some(status.name.clone());
                let target = format!("{namespace}/{name}/{}", status.name);
                let fault = Fault::KillContainer {
                    namespace: namespace.clone(),
                    pod: name.clone(),
                    container,
                };
                options.push(FaultOption::fault(fault, target));
            }
        }

        let target = format!("{namespace}/{name}");
        options.push(FaultOption::fault(Fault::DeletePod { namespace, pod: name }, target));
    }
}

impl Screen for FaultPalette {
    fn name(&self) -> ScreenName {
        ScreenName::Fault
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("fault-title")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 70, height: 90 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let options = self.options(context);
        if let Some(cursor) =
            scroll::moved(self.cursor, action, options.len(), usize::from(context.body.height))
        {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        match action {
            Action::Enter => match options.into_iter().nth(self.cursor) {
                Some(option) => vec![UiCommand::Close, UiCommand::InjectFault(option.fault)],
                None => vec![UiCommand::Close],
            },
            Action::Back => vec![UiCommand::Close],
            Action::Key(key) => {
                if self.filter.key(key) {
                    self.cursor = 0;
                }
                vec![UiCommand::Handled]
            }
            Action::Paste(pasted) => {
                self.filter.insert(pasted);
                self.cursor = 0;
                vec![UiCommand::Handled]
            }
            _ => Vec::new(),
        }
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let (typed, _) = self.filter.window(area.width.into());
        let filter_text =
            if typed.is_empty() { context.text("fault-type") } else { format!("{typed}_") };
        let inside = pane::popup(
            buffer,
            area,
            context.theme,
            &format!("{}: {filter_text}", self.title(context)),
        );

        let options = self.options(context);
        let cursor = self.cursor.min(options.len().saturating_sub(1));
        let list = Rect { height: inside.height.saturating_sub(PREVIEW_ROWS), ..inside };
        let first = scroll::first(cursor, options.len(), usize::from(list.height));
        for (row, (index, option)) in (0..list.height).zip(options.iter().enumerate().skip(first)) {
            text::put(
                buffer,
                list,
                row,
                &option_line(context, option, index == cursor, list.width),
            );
        }

        scroll::bar(buffer, list, context.theme, first, options.len());

        if let Some(option) = options.get(cursor) {
            let below = Rect { y: list.bottom(), height: inside.height - list.height, ..inside };
            draw_preview(context, option, below, buffer);
        }
    }
}

fn option_line(
    context: &ScreenContext<'_>,
    option: &FaultOption,
    is_selected: bool,
    width: u16,
) -> Line<'static> {
    let (symbol, symbol_meaning) = if option.is_repair {
        (context.theme.symbol(Meaning::Good), Meaning::Good)
    } else {
        (context.theme.pick("✂", "x"), Meaning::Warning)
    };
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Text };

    // A long target moves to the left, since its end tells the machine.
    let name = context.text(caption(&option.fault));
    let room = usize::from(width).saturating_sub(text::width(&option.target) + 4);
    let name = text::fit(&name, room.min(NAME_WIDTH).max(text::width(&name) + 1), "");

    context.spans(vec![
        (format!("{} ", context.theme.pointer(is_selected)), meaning),
        (format!("{symbol} "), symbol_meaning),
        (name, meaning),
        (option.target.clone(), if is_selected { meaning } else { Meaning::Muted }),
    ])
}

/// Draws what the fault would affect and how to undo it, or why it is not possible.
fn draw_preview(
    context: &ScreenContext<'_>,
    option: &FaultOption,
    area: Rect,
    buffer: &mut Buffer,
) {
    let Some(cluster) = context.cluster() else { return };
    let rule = context.theme.pick("─", "-").repeat(usize::from(area.width));
    text::put_at(buffer, area, (0, 0), &rule, context.style(Meaning::Frame));

    let (text, meaning) = match cluster.preview(&option.fault) {
        // A repair affects nothing.
        Ok(_) if option.is_repair => return,
        Ok(hit) => {
            let effect = fault_effect::effect(context, &option.fault);
            let text = effect.unwrap_or_else(|| format!("{} {hit}", context.text("fault-hits")));
            (text, Meaning::Warning)
        }
        Err(error) => (error.to_string(), Meaning::Bad),
    };

    let rows = text::wrap(&text, usize::from(area.width).saturating_sub(2));
    let effect = rows.into_iter().map(|row| (row, meaning));
    let undo = fault_effect::undo(context.locale, &option.fault).map(|row| (row, Meaning::Muted));
    for (row, (text, meaning)) in (1..).zip(effect.chain(undo)) {
        text::put_at(buffer, area, (1, row), &text, context.style(meaning));
    }
}
