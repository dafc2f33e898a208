//! `kubectl describe` for PodDisruptionBudgets, LimitRanges and NetworkPolicies.

use podlab_engine::SortedSet;
use podlab_model::Meta;
use podlab_model::core::{LimitRange, LimitRangeItem};
use podlab_model::metav1::LabelSelector;
use podlab_model::networking::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::selector::format_typed;

use super::container::int_or_string;
use super::writer::DescribeWriter;
use crate::field::{NIL, OptionalField, UNSET};

pub(super) fn describe_disruption_budget(text: &mut DescribeWriter, budget: &PodDisruptionBudget) {
    let spec = budget.spec.clone().unwrap_or_default();
    let status = budget.status.clone().unwrap_or_default();

    text.field(0, "Name", budget.metadata.name());
    text.field(0, "Namespace", budget.metadata.namespace());
    match (&spec.min_available, &spec.max_unavailable) {
        (Some(min), _) => text.field(0, "Min available", int_or_string(min)),
        (None, Some(max)) => text.field(0, "Max unavailable", int_or_string(max)),
        (None, None) => {}
    }
    let selector = spec
        .selector
        .as_ref()
        .map_or_else(|| UNSET.into(), |selector| format_typed(Some(selector)));
    text.field(0, "Selector", selector);

    text.line(0, "Status:");
    text.field(2, "Allowed disruptions", status.disruptions_allowed.unwrap_or(0));
    text.field(2, "Current", status.current_healthy.unwrap_or(0));
    text.field(2, "Desired", status.desired_healthy.unwrap_or(0));
    text.field(2, "Total", status.expected_pods.unwrap_or(0));
}

pub(super) fn describe_limit_range(text: &mut DescribeWriter, range: &LimitRange) {
    text.field(0, "Name", range.metadata.name());
    text.field(0, "Namespace", range.metadata.namespace());
    write_limits(text, range, "");
}

/// The table of limits, also as part of a Namespace.
pub(super) fn write_limits(text: &mut DescribeWriter, range: &LimitRange, indent: &str) {
    let titles =
        "Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio";
    text.line(0, format_args!("{indent}{titles}"));
    let ruler = "----\t--------\t---\t---\t---------------\t-------------\t-----------------------";
    text.line(0, format_args!("{indent}{ruler}"));
    write_limit_rows(text, range, indent);
}

pub(super) fn write_limit_rows(text: &mut DescribeWriter, range: &LimitRange, indent: &str) {
    for item in range.spec.iter().flat_map(|spec| &spec.limits) {
        write_item_rows(text, item, indent);
    }
}

/// One row for each resource that any column of the item names.
fn write_item_rows(text: &mut DescribeWriter, item: &LimitRangeItem, indent: &str) {
    let columns =
        [&item.min, &item.max, &item.default_request, &item.default, &item.max_limit_request_ratio];
    let resources: SortedSet<&String> =
        columns.iter().flat_map(|amounts| amounts.iter().flatten()).map(|(key, _)| key).collect();
    for resource in resources {
        let amounts = columns.map(|amounts| {
            let amount = amounts.as_ref().and_then(|amounts| amounts.get(resource));
            amount.map_or("-", |amount| amount.0.as_str())
        });
        text.line(0, format_args!("{indent}{}\t{resource}\t{}", item.type_, amounts.join("\t")));
    }
}

pub(super) fn describe_network_policy(text: &mut DescribeWriter, policy: &NetworkPolicy) {
    let meta = &policy.metadata;
    let spec = policy.spec.clone().unwrap_or_default();

    text.field(0, "Name", meta.name());
    text.field(0, "Namespace", meta.namespace());
    // Unlike other descriptions, this one prints the time in Go's default format.
    let created = meta
        .creation_timestamp
        .as_ref()
        .map(|at| at.0.strftime("%Y-%m-%d %H:%M:%S +0000 UTC").to_string());
    text.field(0, "Created on", created.unwrap_or_default());
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());

    text.line(0, "Spec:");
    let all = "<none> (Allowing the specific traffic to all pods in this namespace)";
    let selector = spec.pod_selector.as_ref().filter(|selector| !selects_all(selector));
    let selector = selector.map_or_else(|| all.to_owned(), |selector| format_typed(Some(selector)));
    text.line(1, format_args!("PodSelector:     {selector}"));

    // Rules of a direction that `policyTypes` does not list have no effect, and are not shown.
    let types = spec.policy_types.or_empty();
    if types.iter().any(|type_| type_ == "Ingress") {
        text.line(1, "Allowing ingress traffic:");
        let rules = spec
            .ingress
            .or_empty()
            .iter()
            .map(|rule| Rule { ports: rule.ports.or_empty(), peers: rule.from.or_empty() });
        write_rules(text, &rules.collect::<Vec<_>>(), &INGRESS);
    } else {
        text.line(1, "Not affecting ingress traffic");
    }

    if types.iter().any(|type_| type_ == "Egress") {
        text.line(1, "Allowing egress traffic:");
        let rules = spec
            .egress
            .or_empty()
            .iter()
            .map(|rule| Rule { ports: rule.ports.or_empty(), peers: rule.to.or_empty() });
        write_rules(text, &rules.collect::<Vec<_>>(), &EGRESS);
    } else {
        text.line(1, "Not affecting egress traffic");
    }

    text.line(1, format_args!("Policy Types: {}", types.join(", ")));
}

fn selects_all(selector: &LabelSelector) -> bool {
    selector.match_labels.as_ref().is_none_or(|labels| labels.is_empty())
        && selector.match_expressions.as_ref().is_none_or(Vec::is_empty)
}

/// The wording that differs between ingress and egress rules.
struct Direction {
    name: &'static str,
    peer_label: &'static str,
    peer_role: &'static str,
}

const INGRESS: Direction = Direction { name: "ingress", peer_label: "From", peer_role: "source" };
const EGRESS: Direction = Direction { name: "egress", peer_label: "To", peer_role: "destination" };

/// An ingress or an egress rule.
struct Rule<'r> {
    ports: &'r [NetworkPolicyPort],
    peers: &'r [NetworkPolicyPeer],
}

fn write_rules(text: &mut DescribeWriter, rules: &[Rule<'_>], direction: &Direction) {
    let Direction { name, peer_label, peer_role } = direction;
    // A direction without any rule allows nothing.
    if rules.is_empty() {
        return text
            .line(2, format_args!("<none> (Selected pods are isolated for {name} connectivity)"));
    }

    for (index, &Rule { ports, peers }) in rules.iter().enumerate() {
        if index > 0 {
            text.line(2, "----------");
        }

        // In a rule, an empty list allows everything.
        if ports.is_empty() {
            text.line(2, "To Port: <any> (traffic allowed to all ports)");
        }
        for port in ports {
            let number = port.port.as_ref().map_or_else(|| NIL.into(), int_or_string);
            let protocol = port.protocol.as_deref().unwrap_or("TCP");
            match port.end_port {
                Some(end) => text.line(2, format_args!("To Port Range: {number}-{end}/{protocol}")),
                None => text.line(2, format_args!("To Port: {number}/{protocol}")),
            }
        }

        if peers.is_empty() {
            text.line(
                2,
                format_args!("{peer_label}: <any> (traffic not restricted by {peer_role})"),
            );
        }
        for peer in peers {
            text.line(2, format_args!("{peer_label}:"));
            write_peer(text, peer);
        }
    }
}

fn write_peer(text: &mut DescribeWriter, peer: &NetworkPolicyPeer) {
    if let Some(selector) = &peer.namespace_selector {
        text.line(3, format_args!("NamespaceSelector: {}", format_typed(Some(selector))));
    }
    if let Some(selector) = &peer.pod_selector {
        text.line(3, format_args!("PodSelector: {}", format_typed(Some(selector))));
    }
    if let Some(block) = &peer.ip_block {
        text.line(3, "IPBlock:");
        text.line(4, format_args!("CIDR: {}", block.cidr));
        text.line(4, format_args!("Except: {}", block.except.or_empty().join(", ")));
    }
}
