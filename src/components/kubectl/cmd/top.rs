//! `kubectl top node` and `kubectl top pod`.
//!
//! Source: `kubectl/pkg/cmd/top`, `kubectl/pkg/metricsutil/metrics_printer.go`. Where upstream's
//! order is unspecified (ties under `--sort-by`, nodes without metrics), rows are sorted by name.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_model::core::Node;
use podlab_model::metav1::WireQuantity;
use podlab_model::metrics::{self, NodeMetrics, PodMetrics, Usage};
use podlab_model::{FieldSelector, Kind, Meta, Object, ObjectKey, Quantity, Selector, time};
use podlab_printers::tabwriter::{Spacing, align};

use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::session::Session;

/// A Pod older than this ought to have metrics. Source: `metricsCreationDelay`.
const CREATION_DELAY: SimDuration = SimDuration::from_secs(120);
const UNKNOWN: &str = "<unknown>";

flags! {
    pub(crate) struct NodeFlags {
        args: Args,
        selector: Text as 'l',
        no_headers: bool,
        sort_by: Text,
        show_capacity: bool,
        show_swap: bool,
        _use_protocol_buffers: Ignored<bool>,
    }
}

flags! {
    pub(crate) struct PodFlags {
        args: Args,
        all_namespaces: bool as 'A',
        selector: Text as 'l',
        field_selector: Text,
        containers: bool,
        no_headers: bool,
        sort_by: Text,
        sum: bool,
        show_swap: bool,
        _use_protocol_buffers: Ignored<bool>,
    }
}

/// What the two commands have in common.
struct TopOptions<'f> {
    args: &'f [String],
    selector: Option<&'f str>,
    field_selector: Option<&'f str>,
    sort_by: &'f str,
    show_swap: bool,
}

impl TopOptions<'_> {
    /// An empty name is none.
    fn name(&self) -> Option<&str> {
        self.args.first().map(String::as_str).filter(|name| !name.is_empty())
    }
}

/// `kubectl top node`.
pub(crate) fn nodes(session: &mut Session<'_>, flags: &NodeFlags) -> Result<(), Failure> {
    let options = TopOptions {
        args: &flags.args,
        selector: flags.selector.non_empty(),
        field_selector: None,
        sort_by: flags.sort_by.or_empty(),
        show_swap: flags.show_swap,
    };
    validate(&options, "node [NAME | -l label]", "only one of NAME or --selector can be provided")?;
    let items = fetch_metrics(session, &options, metrics::node_metrics(), "")?;
    let mut measured: Vec<NodeMetrics> =
        items.iter().filter_map(NodeMetrics::from_object).collect();
    if measured.is_empty() {
        return Err(Failure::client("metrics not available yet"));
    }

    // The metrics have only the usage; the percentages need the Nodes themselves.
    let objects = match options.name() {
        Some(name) => vec![session.get(&ObjectKey::new(Kind::Node, "", name))?],
        None => session.list(Kind::Node, "", flags.selector.or_empty(), "")?.items,
    };
    let mut capacities = SortedMap::new();
    for node in objects.iter().filter_map(|object| object.get::<Node>()) {
        let status = node.status.as_ref();
        let capacity = if flags.show_capacity {
            status.and_then(|status| status.capacity.clone())
        } else {
            status.and_then(|status| status.allocatable.clone())
        };
        capacities.insert(node.metadata.name().to_owned(), capacity.unwrap_or_default());
    }

    sort(
        &mut measured,
        options.sort_by,
        |node| (String::new(), node.metadata.name().to_owned()),
        |node| node.usage,
    );

    let mut text = String::new();
    if !flags.no_headers {
        text += "NAME\tCPU(cores)\tCPU(%)\tMEMORY(bytes)\tMEMORY(%)\t\n";
    }
    for node in &measured {
        let name = node.metadata.name();
        let capacity = capacities.remove(name).unwrap_or_default();
        let [cpu, memory] = format_usage(node.usage);
        let cpu_percent = percent_cell(node.usage.cpu, &capacity, "cpu");
        let memory_percent = percent_cell(node.usage.memory, &capacity, "memory");
        text += &format!("{name}\t{cpu}\t{cpu_percent}{memory}\t{memory_percent}\n");
    }

    // What is left are nodes that have no metrics.
    for name in capacities.keys() {
        text += &format!("{name}\t{UNKNOWN}\t{UNKNOWN}\t{UNKNOWN}\t{UNKNOWN}\t\n");
    }

    session.out(&align(&text, Spacing::TABLE));
    Ok(())
}

/// `kubectl top pod`.
pub(crate) fn pods(session: &mut Session<'_>, flags: &PodFlags) -> Result<(), Failure> {
    let options = TopOptions {
        args: &flags.args,
        selector: flags.selector.non_empty(),
        field_selector: flags.field_selector.non_empty(),
        sort_by: flags.sort_by.or_empty(),
        show_swap: flags.show_swap,
    };
    validate(&options, "pod [NAME | -l label]", "only one of NAME or selector can be provided")?;
    let all_namespaces = flags.all_namespaces;
    let namespace = if all_namespaces { "".into() } else { session.namespace() };
    let items = fetch_metrics(session, &options, metrics::pod_metrics(), &namespace)?;
    let mut measured: Vec<PodMetrics> = items.iter().filter_map(PodMetrics::from_object).collect();
    if measured.is_empty() {
        return report_no_metrics(session, flags);
    }

    // Without `-A` all Pods are of one namespace, so the order is that of their names.
    sort(
        &mut measured,
        options.sort_by,
        |pod| (pod.metadata.namespace().to_owned(), pod.metadata.name().to_owned()),
        PodMetrics::total,
    );

    let by_container = flags.containers;
    let mut text = String::new();
    if !flags.no_headers {
        let namespace = if all_namespaces { "NAMESPACE\t" } else { "" };
        let pod = if by_container { "POD\t" } else { "" };
        text += &format!("{namespace}{pod}NAME\tCPU(cores)\tMEMORY(bytes)\t\n");
    }

    for pod in &measured {
        let mut prefix =
            if all_namespaces { format!("{}\t", pod.metadata.namespace()) } else { String::new() };
        prefix += &format!("{}\t", pod.metadata.name());
        if !by_container {
            text += &line(&prefix, pod.total());
            continue;
        }
        let mut containers: Vec<_> = pod.containers.iter().collect();
        sort(
            &mut containers,
            options.sort_by,
            |(name, _)| (String::new(), (*name).clone()),
            |(_, usage)| **usage,
        );
        for (name, usage) in containers {
            text += &line(&format!("{prefix}{name}\t"), *usage);
        }
    }

    if flags.sum {
        // kubectl counts the further columns while it prints their headers.
        let further = usize::from(all_namespaces) + usize::from(by_container);
        let empty = "\t".repeat(if flags.no_headers { 1 } else { 1 + further });
        text += &format!("{empty}________\t________\t\n");
        text += &line(&empty, total_usage(&measured));
    }

    session.out(&align(&text, Spacing::TABLE));
    Ok(())
}

fn total_usage(pods: &[PodMetrics]) -> Usage {
    let mut total = Usage { cpu: Quantity::ZERO, memory: Quantity::from_bytes(0) };
    for usage in pods.iter().map(PodMetrics::total) {
        total = Usage { cpu: total.cpu + usage.cpu, memory: total.memory + usage.memory };
    }
    total
}

fn validate(options: &TopOptions<'_>, usage: &str, conflict_message: &str) -> Result<(), Failure> {
    if options.args.len() > 1 {
        let command = format!("top {}", usage.split(' ').next().unwrap_or_default());
        return Err(Failure::usage(&command, usage));
    }
    if !matches!(options.sort_by, "" | "cpu" | "memory") {
        return Err(Failure::client("--sort-by accepts only cpu or memory"));
    }
    if options.name().is_some() && (options.selector.is_some() || options.field_selector.is_some())
    {
        return Err(Failure::client(conflict_message));
    }
    Selector::parse(options.selector.unwrap_or("")).map_err(Failure::from_error)?;
    FieldSelector::parse(options.field_selector.unwrap_or("")).map_err(Failure::from_error)?;
    if options.show_swap {
        return Err(Failure::not_modelled("--show-swap"));
    }
    Ok(())
}

/// The metrics of the named object, or of all that match the selectors.
fn fetch_metrics(
    session: &mut Session<'_>,
    options: &TopOptions<'_>,
    kind: Kind,
    namespace: &str,
) -> Result<Vec<Object>, Failure> {
    if !session.has_metrics()? {
        return Err(Failure::client("Metrics API not available"));
    }
    if let Some(name) = options.name() {
        if kind.is_namespaced() && namespace.is_empty() {
            return Err(Failure::client(
                "an empty namespace may not be set when a resource name is provided",
            ));
        }
        return Ok(vec![session.get(&ObjectKey::new(kind, namespace, name))?]);
    }
    let labels = options.selector.unwrap_or("");
    let fields = options.field_selector.unwrap_or("");
    Ok(session.list(kind, namespace, labels, fields)?.items)
}

/// Why there are no metrics: there are no Pods, or they are too young. Source:
/// `verifyEmptyMetrics`.
fn report_no_metrics(session: &mut Session<'_>, flags: &PodFlags) -> Result<(), Failure> {
    let namespace = session.namespace();
    let labels = flags.selector.or_empty();
    let fields = flags.field_selector.or_empty();
    let found = session.list(Kind::Pod, &namespace, labels, fields)?.items;

    for pod in &found {
        let created = pod.creation_time();
        let age = created.map(|at| session.now().since(time::sim_time(at.0))).unwrap_or_default();
        if age > CREATION_DELAY {
            let name = format!("{}/{}", pod.namespace(), pod.name());
            return Err(Failure::client(format!(
                "Metrics not available for pod {name}, age: {age}"
            )));
        }
    }

    if !found.is_empty() {
        return Err(Failure::client("metrics not available yet"));
    }
    if flags.all_namespaces {
        session.err_line("No resources found");
    } else {
        session.err_line(&format!("No resources found in {namespace} namespace."));
    }
    Ok(())
}

/// By name, or the largest first.
fn sort<T>(
    items: &mut [T],
    sort_by: &str,
    name: impl Fn(&T) -> (String, String),
    usage: impl Fn(&T) -> Usage,
) {
    // The sorts are stable, so equal usages stay in the order of their names.
    items.stable_sort_by_key(name);
    match sort_by {
        "cpu" => items.stable_sort_by_key(|item| Reverse(usage(item).cpu.milli_value())),
        "memory" => items.stable_sort_by_key(|item| Reverse(usage(item).memory.value())),
        _ => {}
    }
}

fn line(prefix: &str, usage: Usage) -> String {
    let [cpu, memory] = format_usage(usage);
    format!("{prefix}{cpu}\t{memory}\t\n")
}

fn format_usage(usage: Usage) -> [String; 2] {
    [format!("{}m", usage.cpu.milli_value()), format!("{}Mi", usage.memory.value() >> 20)]
}

/// As upstream, the cell is left out if the node does not report the resource.
fn percent_cell(
    used: Quantity,
    capacity: &BTreeMap<String, WireQuantity>,
    resource: &str,
) -> String {
    match capacity.get(resource).map(Quantity::try_from) {
        Some(Ok(capacity)) => format!("{}%\t", percent(used, capacity)),
        _ => String::new(),
    }
}

/// With floats, as upstream, where 29 of 100 comes to just under 29%.
fn percent(used: Quantity, capacity: Quantity) -> i64 {
    match capacity.milli_value() {
        0 => 0,
        capacity => (used.milli_value() as f64 / capacity as f64 * 100.0) as i64,
    }
}
