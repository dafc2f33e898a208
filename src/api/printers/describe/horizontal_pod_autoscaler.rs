//! `kubectl describe` for HorizontalPodAutoscalers.

use podlab_model::Meta;
use podlab_model::autoscaling::{
    HPAScalingRules, HorizontalPodAutoscaler, MetricSpec, MetricStatus, MetricTarget,
    MetricValueStatus,
};
use podlab_model::metav1::WireQuantity;

use super::writer::DescribeWriter;
use crate::date::rfc1123;
use crate::field::{OptionalField, UNSET, shown_or};

const UNKNOWN: &str = "<unknown>";

pub(super) fn describe(text: &mut DescribeWriter, scaler: &HorizontalPodAutoscaler) {
    let meta = &scaler.metadata;
    let spec = &scaler.spec;
    let status = scaler.status.clone().unwrap_or_default();

    text.field(0, "Name", meta.name());
    text.field(0, "Namespace", meta.namespace());
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());
    text.field(0, "CreationTimestamp", rfc1123(meta.creation_timestamp.as_ref()));

    let target = &spec.scale_target_ref;
    text.field(0, "Reference", format_args!("{}/{}", target.kind, target.name));

    text.field(0, "Metrics", "( current / target )");
    let current = status.current_metrics.unwrap_or_default();

    // The controller reports the metrics in the order of the spec.
    for (index, metric) in spec.metrics.iter().flatten().enumerate() {
        text.line(1, format_metric(metric, current.get(index)));
    }

    text.field(0, "Min replicas", shown_or(spec.min_replicas, UNSET));
    text.field(0, "Max replicas", spec.max_replicas);
    if let Some(behavior) = &spec.behavior {
        text.line(0, "Behavior:");
        write_scaling_rules(text, "Scale Up", behavior.scale_up.as_ref());
        write_scaling_rules(text, "Scale Down", behavior.scale_down.as_ref());
    }

    let current = status.current_replicas.unwrap_or(0);
    let desired = status.desired_replicas;
    text.line(0, format_args!("{} pods:\t{current} current / {desired} desired", target.kind));

    if let Some(conditions) = status.conditions.non_empty() {
        text.line(0, "Conditions:");
        text.line(1, "Type\tStatus\tReason\tMessage");
        text.line(1, "----\t------\t------\t-------");
        for condition in conditions {
            let cells = [
                &condition.type_,
                &condition.status,
                condition.reason.or_empty(),
                condition.message.or_empty(),
            ];
            text.line(1, cells.join("\t"));
        }
    }
}

/// One line of `Metrics`. Each type of metric has its own wording.
fn format_metric(spec: &MetricSpec, current: Option<&MetricStatus>) -> String {
    if let Some(source) = &spec.resource {
        let current = current.and_then(|status| Some(&status.resource.as_ref()?.current));
        let label = format!("resource {} on pods", source.name);
        return format_resource_metric(&label, &source.target, current);
    }

    if let Some(source) = &spec.container_resource {
        let current = current.and_then(|status| Some(&status.container_resource.as_ref()?.current));
        let label =
            format!("resource {} of container \"{}\" on pods", source.name, source.container);
        return format_resource_metric(&label, &source.target, current);
    }

    if let Some(source) = &spec.pods {
        let current = current.and_then(|status| Some(&status.pods.as_ref()?.current));
        return format!(
            "{:?} on pods:\t{}",
            source.metric.name,
            format_average(&source.target, current)
        );
    }

    if let Some(source) = &spec.object {
        let current = current.and_then(|status| Some(&status.object.as_ref()?.current));
        let object = &source.described_object;
        return format!(
            "{:?} on {}/{} {}",
            source.metric.name,
            object.kind,
            object.name,
            format_value_or_average(&source.target, current)
        );
    }

    if let Some(source) = &spec.external {
        let current = current.and_then(|status| Some(&status.external.as_ref()?.current));
        return format!(
            "{:?} {}",
            source.metric.name,
            format_value_or_average(&source.target, current)
        );
    }

    format!("<unknown metric type {:?}>", spec.type_)
}

/// The target of a resource is an average amount, or else a percentage of the requests.
fn format_resource_metric(
    label: &str,
    target: &MetricTarget,
    current: Option<&MetricValueStatus>,
) -> String {
    if target.average_value.is_some() {
        return format!("{label}:\t{}", format_average(target, current));
    }

    let actual = match current.map(|current| (current.average_utilization, &current.average_value))
    {
        Some((Some(percent), Some(value))) => format!("{percent}% ({})", value.0),
        _ => UNKNOWN.into(),
    };
    let desired =
        target.average_utilization.map_or_else(|| "<auto>".into(), |desired| format!("{desired}%"));
    format!("{label}  (as a percentage of request):\t{actual} / {desired}")
}

/// `current / target`, as an average per Pod.
fn format_average(target: &MetricTarget, current: Option<&MetricValueStatus>) -> String {
    let actual = current
        .and_then(|current| current.average_value.as_ref())
        .map_or(UNKNOWN, |value| value.0.as_str());
    format!("{actual} / {}", quantity_or_zero(target.average_value.as_ref()))
}

fn format_value_or_average(target: &MetricTarget, current: Option<&MetricValueStatus>) -> String {
    if target.average_value.is_some() {
        return format!("(target average value):\t{}", format_average(target, current));
    }
    let actual = current
        .and_then(|current| current.value.as_ref())
        .map_or(UNKNOWN, |value| value.0.as_str());
    format!("(target value):\t{actual} / {}", quantity_or_zero(target.value.as_ref()))
}

fn quantity_or_zero(amount: Option<&WireQuantity>) -> &str {
    amount.map_or("0", |amount| amount.0.as_str())
}

fn write_scaling_rules(text: &mut DescribeWriter, name: &str, rules: Option<&HPAScalingRules>) {
    let Some(rules) = rules else { return };
    text.line(1, format_args!("{name}:"));
    if let Some(seconds) = rules.stabilization_window_seconds {
        text.line(2, format_args!("Stabilization Window: {seconds} seconds"));
    }

    let policies = rules.policies.or_empty();
    if policies.is_empty() {
        return;
    }

    let select = rules.select_policy.as_deref().unwrap_or("Max");
    text.line(2, format_args!("Select Policy: {select}"));
    text.line(2, "Policies:");
    for policy in policies {
        let type_ = &policy.type_;
        let value = policy.value;
        let period = policy.period_seconds;
        text.line(3, format_args!("- Type: {type_}\tValue: {value}\tPeriod: {period} seconds"));
    }
}
