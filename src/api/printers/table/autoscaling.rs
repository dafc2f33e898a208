//! Rows of HorizontalPodAutoscalers and PodDisruptionBudgets.

use podlab_engine::SimTime;
use podlab_model::autoscaling::{
    HorizontalPodAutoscaler, MetricSpec, MetricStatus, MetricTarget, MetricValueStatus,
};
use podlab_model::metav1::{IntOrString, WireQuantity};
use podlab_model::policy::PodDisruptionBudget;

use super::{Column, age, column, name};
use crate::field::{NONE, OptionalField, UNSET, join_first, shown_or};

const UNKNOWN: &str = "<unknown>";
/// How many targets are shown.
const TARGETS_MAX: usize = 2;

pub(super) const AUTOSCALER_COLUMNS: &[Column] = &[
    column("Name"),
    column("Reference"),
    column("Targets"),
    column("MinPods"),
    column("MaxPods"),
    column("Replicas"),
    column("Age"),
];

pub(super) fn autoscaler_cells(scaler: &HorizontalPodAutoscaler, now: SimTime) -> Vec<String> {
    let spec = &scaler.spec;
    let status = scaler.status.clone().unwrap_or_default();
    vec![
        name(&scaler.metadata),
        format!("{}/{}", spec.scale_target_ref.kind, spec.scale_target_ref.name),
        format_targets(spec.metrics.or_empty(), status.current_metrics.or_empty()),
        shown_or(spec.min_replicas, UNSET),
        spec.max_replicas.to_string(),
        status.current_replicas.unwrap_or(0).to_string(),
        age(&scaler.metadata, now),
    ]
}

/// Source: `formatHPAMetrics`.
fn format_targets(specs: &[MetricSpec], current: &[MetricStatus]) -> String {
    if specs.is_empty() {
        return NONE.into();
    }

    // The controller reports the metrics in the order of the spec.
    let all: Vec<String> = specs
        .iter()
        .enumerate()
        .map(|(index, spec)| format_target(spec, current.get(index)))
        .collect();
    join_first(&all, TARGETS_MAX, ", ")
}

fn format_target(spec: &MetricSpec, current: Option<&MetricStatus>) -> String {
    if let Some(source) = &spec.resource {
        let current = current.and_then(|status| Some(&status.resource.as_ref()?.current));
        return format_resource_target(&source.name, &source.target, current);
    }
    if let Some(source) = &spec.container_resource {
        let current = current.and_then(|status| Some(&status.container_resource.as_ref()?.current));
        return format_resource_target(&source.name, &source.target, current);
    }
    if let Some(source) = &spec.pods {
        let current = current.and_then(|status| Some(&status.pods.as_ref()?.current));
        return format!(
            "{}/{}",
            average_value(current),
            quantity_or_zero(source.target.average_value.as_ref())
        );
    }

    let of_external = current.and_then(|status| Some(&status.external.as_ref()?.current));
    let of_object = current.and_then(|status| Some(&status.object.as_ref()?.current));
    let (target, current) = match (&spec.external, &spec.object) {
        (Some(source), _) => (&source.target, of_external),
        (_, Some(source)) => (&source.target, of_object),
        _ => return "<unknown type>".into(),
    };

    match &target.average_value {
        Some(desired) => format!("{}/{} (avg)", average_value(current), desired.0),
        None => {
            let actual = current
                .and_then(|current| current.value.as_ref())
                .map_or(UNKNOWN, |value| value.0.as_str());
            format!("{actual}/{}", quantity_or_zero(target.value.as_ref()))
        }
    }
}

fn format_resource_target(
    name: &str,
    target: &MetricTarget,
    current: Option<&MetricValueStatus>,
) -> String {
    match &target.average_value {
        Some(desired) => format!("{name}: {}/{}", average_value(current), desired.0),
        None => {
            let actual = current
                .and_then(|current| current.average_utilization)
                .map_or_else(|| UNKNOWN.into(), |actual| format!("{actual}%"));
            let desired = target
                .average_utilization
                .map_or_else(|| "<auto>".into(), |desired| format!("{desired}%"));
            format!("{name}: {actual}/{desired}")
        }
    }
}

fn average_value(current: Option<&MetricValueStatus>) -> String {
    current
        .and_then(|current| current.average_value.as_ref())
        .map_or_else(|| UNKNOWN.into(), |value| value.0.clone())
}

fn quantity_or_zero(amount: Option<&WireQuantity>) -> String {
    amount.map_or_else(|| "0".into(), |amount| amount.0.clone())
}

pub(super) const BUDGET_COLUMNS: &[Column] = &[
    column("Name"),
    column("Min Available"),
    column("Max Unavailable"),
    column("Allowed Disruptions"),
    column("Age"),
];

pub(super) fn budget_cells(budget: &PodDisruptionBudget, now: SimTime) -> Vec<String> {
    let spec = budget.spec.clone().unwrap_or_default();
    let allowed = budget.status.as_ref().and_then(|status| status.disruptions_allowed).unwrap_or(0);
    vec![
        name(&budget.metadata),
        budget_limit(spec.min_available),
        budget_limit(spec.max_unavailable),
        allowed.to_string(),
        age(&budget.metadata, now),
    ]
}

fn budget_limit(limit: Option<IntOrString>) -> String {
    match limit {
        None => "N/A".to_owned(),
        Some(IntOrString::Int(number)) => number.to_string(),
        Some(IntOrString::String(percent)) => percent,
    }
}
