//! HorizontalPodAutoscalers. Source: `pkg/apis/autoscaling/v2/defaults.go`,
//! `pkg/apis/autoscaling/validation`.

use podlab_engine::SimTime;
use podlab_model::autoscaling::{
    ContainerResourceMetricSource, CrossVersionObjectReference, HPAScalingPolicy, HPAScalingRules,
    HorizontalPodAutoscaler, HorizontalPodAutoscalerStatus, MetricIdentifier, MetricSpec,
    MetricTarget, ResourceMetricSource,
};
use podlab_model::{Quantity, names};

use super::{Strategy, resources};
use crate::field_errors::Errors;
use crate::field_path::Path;

/// Source: `autoscaling.DefaultCPUUtilization`.
const DEFAULT_CPU_PERCENT: i32 = 80;
/// Source: `MaxStabilizationWindowSeconds`, `MaxPeriodSeconds`.
const WINDOW_MAX: i32 = 3600;
const PERIOD_MAX: i32 = 1800;
const METRIC_TYPES: [&str; 5] = ["ContainerResource", "External", "Object", "Pods", "Resource"];

impl Strategy for HorizontalPodAutoscaler {
    has_status!(starts_as HorizontalPodAutoscalerStatus::default());

    fn set_defaults(&mut self) {
        let spec = &mut self.spec;
        spec.min_replicas.get_or_insert(1);
        // An autoscaler without metrics aims at a CPU utilization.
        if spec.metrics.as_ref().is_none_or(Vec::is_empty) {
            let target = MetricTarget {
                type_: "Utilization".into(),
                average_utilization: Some(DEFAULT_CPU_PERCENT),
                ..MetricTarget::default()
            };
            spec.metrics = Some(vec![MetricSpec {
                type_: "Resource".into(),
                resource: Some(ResourceMetricSource { name: "cpu".into(), target }),
                ..MetricSpec::default()
            }]);
        }
        for metric in spec.metrics.iter_mut().flatten() {
            canonicalize_target(metric);
        }

        let Some(behavior) = &mut spec.behavior else { return };
        // Once `behavior` is set, both directions get default rules.
        let up = behavior.scale_up.get_or_insert_default();
        up.stabilization_window_seconds.get_or_insert(0);
        default_rules(up, vec![default_policy("Pods", 4), default_policy("Percent", 100)]);
        // The window for scaling down gets no default here: it is a flag of the controller manager.
        let down = behavior.scale_down.get_or_insert_default();
        default_rules(down, vec![default_policy("Percent", 100)]);
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = &self.spec;
        let min = spec.min_replicas.unwrap_or(1);
        if min < 1 {
            errors.invalid("spec.minReplicas", min, "must be greater than or equal to 1");
        }
        if spec.max_replicas == 0 {
            errors.required("spec.maxReplicas", "must be set and greater than 0");
        } else if spec.max_replicas < 0 {
            let detail = "must be greater than or equal to 1";
            errors.invalid("spec.maxReplicas", spec.max_replicas, detail);
        }
        if spec.max_replicas < min {
            let detail = "must be greater than or equal to `minReplicas`";
            errors.invalid("spec.maxReplicas", spec.max_replicas, detail);
        }

        let target = &spec.scale_target_ref;
        validate_reference(target, Path::new("spec.scaleTargetRef"), errors);
        // ReplicationController is the only scalable kind of the core group.
        let version = target.api_version.as_deref().unwrap_or_default();
        let has_group = version.contains('/') && !version.starts_with('/');
        if !has_group && target.kind != "ReplicationController" {
            errors.invalid(
                "spec.scaleTargetRef.apiVersion",
                version,
                "apiVersion must specify API group",
            );
        }

        let metrics = Path::new("spec.metrics");
        for (index, metric) in spec.metrics.iter().flatten().enumerate() {
            validate_metric(metric, metrics.index(index), errors);
        }

        // Without Pods there are no per-Pod metrics, so nothing would scale up again.
        let mut types = spec.metrics.iter().flatten().map(|metric| metric.type_.as_str());
        if min == 0 && !types.any(|type_| matches!(type_, "Object" | "External")) {
            let detail = "must specify at least one Object or External metric to support scaling \
                to zero replicas";
            errors.forbidden(metrics, detail);
        }

        let Some(behavior) = &spec.behavior else { return };
        if let Some(rules) = &behavior.scale_up {
            validate_rules(rules, Path::new("spec.behavior.scaleUp"), errors);
        }
        if let Some(rules) = &behavior.scale_down {
            validate_rules(rules, Path::new("spec.behavior.scaleDown"), errors);
        }
    }
}

/// `10.5` is stored as `10500m`.
fn canonicalize_target(metric: &mut MetricSpec) {
    let targets = [
        metric.resource.as_mut().map(|source| &mut source.target),
        metric.container_resource.as_mut().map(|source| &mut source.target),
        metric.pods.as_mut().map(|source| &mut source.target),
        metric.object.as_mut().map(|source| &mut source.target),
        metric.external.as_mut().map(|source| &mut source.target),
    ];
    for target in targets.into_iter().flatten() {
        for quantity in target.value.iter_mut().chain(&mut target.average_value) {
            if let Ok(text) = Quantity::canonical(&quantity.0) {
                quantity.0 = text;
            }
        }
    }
}

/// Source: `validateScalingRules`.
fn validate_rules(rules: &HPAScalingRules, field: Path<'_>, errors: &mut Errors) {
    let window = field.child("stabilizationWindowSeconds");
    match rules.stabilization_window_seconds {
        Some(seconds) if seconds < 0 => {
            errors.invalid(window, seconds, "must be greater than or equal to zero")
        }
        Some(seconds) if seconds > WINDOW_MAX => {
            errors.invalid(window, seconds, format!("must be less than or equal to {WINDOW_MAX}"));
        }
        _ => {}
    }

    errors.one_of(
        field.child("selectPolicy"),
        rules.select_policy.as_deref(),
        &["Disabled", "Max", "Min"],
    );

    let list = field.child("policies");
    if rules.policies.as_ref().is_none_or(Vec::is_empty) {
        errors.required(list, "must specify at least one Policy");
    }
    for (index, policy) in rules.policies.iter().flatten().enumerate() {
        let field = list.index(index);
        errors.one_of(field.child("type"), Some(&policy.type_), &["Percent", "Pods"]);
        for (name, number) in [("value", policy.value), ("periodSeconds", policy.period_seconds)] {
            if number <= 0 {
                errors.invalid(field.child(name), number, "must be greater than zero");
            }
        }
        if policy.period_seconds > PERIOD_MAX {
            let detail = format!("must be less than or equal to {PERIOD_MAX}");
            errors.invalid(field.child("periodSeconds"), policy.period_seconds, detail);
        }
    }

    if let Some(tolerance) = &rules.tolerance
        && Quantity::parse(&tolerance.0).is_ok_and(|quantity| quantity.sign() < 0)
    {
        let detail = "must be greater than or equal to 0";
        errors.invalid(field.child("tolerance"), tolerance.0.as_str(), detail);
    }
}

/// Source: `ValidateCrossVersionObjectReference`.
fn validate_reference(
    reference: &CrossVersionObjectReference,
    field: Path<'_>,
    errors: &mut Errors,
) {
    for (name, text) in [("kind", &reference.kind), ("name", &reference.name)] {
        errors.required_name(field.child(name), text, names::path_segment_name);
    }

    if let Some(version) = reference.api_version.as_deref()
        && version.matches('/').count() > 1
    {
        let detail = format!("unexpected GroupVersion string: {version}");
        errors.invalid(field.child("apiVersion"), version, detail);
    }
}

fn default_rules(rules: &mut HPAScalingRules, policies: Vec<HPAScalingPolicy>) {
    rules.select_policy.get_or_insert_with(|| "Max".into());
    rules.policies.get_or_insert(policies);
}

fn default_policy(type_: &str, value: i32) -> HPAScalingPolicy {
    HPAScalingPolicy { type_: type_.into(), value, period_seconds: 15 }
}

/// Source: `validateMetricSpec`.
fn validate_metric(metric: &MetricSpec, field: Path<'_>, errors: &mut Errors) {
    if metric.type_.is_empty() {
        errors.required(field.child("type"), "must specify a metric source type");
    }

    let given = [
        ("object", metric.object.is_some()),
        ("external", metric.external.is_some()),
        ("pods", metric.pods.is_some()),
        ("resource", metric.resource.is_some()),
        ("containerResource", metric.container_resource.is_some()),
    ];
    let given: Vec<_> =
        given.iter().filter(|(_, is_given)| *is_given).map(|(name, _)| *name).collect();
    // Only the first source is validated; any other is an error in itself.
    if let Some(first) = given.first() {
        validate_source(metric, first, field.child(first), errors);
    }

    errors.one_of(field.child("type"), Some(&metric.type_), &METRIC_TYPES);
    // The type names the one field that must be filled in.
    let expected = lower_camel(&metric.type_);
    if METRIC_TYPES.contains(&metric.type_.as_str()) && !given.contains(&expected.as_str()) {
        errors.required(
            field.child(&expected),
            "must populate information for the given metric source",
        );
    }

    if given.len() > 1 {
        for other in given.iter().filter(|name| **name != expected) {
            errors.forbidden(field.child(other), "must populate the given metric source only");
        }
    }
}

fn validate_source(metric: &MetricSpec, name: &str, field: Path<'_>, errors: &mut Errors) {
    let target = field.child("target");
    match name {
        "object" => {
            let Some(source) = &metric.object else { return };
            validate_reference(&source.described_object, field.child("describedObject"), errors);
            validate_name(&source.metric, field, errors);
            validate_target(&source.target, target, errors);
            if source.target.value.is_none() && source.target.average_value.is_none() {
                errors.required(
                    target.child("averageValue"),
                    "must set either a target value or averageValue",
                );
            }
        }
        "external" => {
            let Some(source) = &metric.external else { return };
            validate_name(&source.metric, field, errors);
            validate_target(&source.target, target, errors);
            match (&source.target.value, &source.target.average_value) {
                (None, None) => {
                    let detail = "must set either a target value for metric or a per-pod target";
                    errors.required(target.child("averageValue"), detail);
                }
                (Some(_), Some(_)) => {
                    let detail = "may not set both a target value for metric and a per-pod target";
                    errors.forbidden(target.child("value"), detail);
                }
                _ => {}
            }
        }
        "pods" => {
            let Some(source) = &metric.pods else { return };
            validate_name(&source.metric, field, errors);
            validate_target(&source.target, target, errors);
            if source.target.average_value.is_none() {
                errors.required(
                    target.child("averageValue"),
                    "must specify a positive target averageValue",
                );
            }
        }
        // `resource` and `containerResource` have the same rules.
        _ => {
            let of_pod = metric.resource.as_ref().map(|source| (&source.name, &source.target));
            let of_container =
                metric.container_resource.as_ref().map(|source| (&source.name, &source.target));
            let Some((name, given)) = of_pod.or(of_container) else { return };

            if name.is_empty() {
                errors.required(field.child("name"), "must specify a resource name");
            }
            if let (None, Some(source)) = (of_pod, &metric.container_resource) {
                validate_container(source, field, errors);
            }
            validate_target(given, target, errors);
            validate_resource_target(given, target, errors);
        }
    }
}

fn validate_container(
    source: &ContainerResourceMetricSource,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if !source.name.is_empty() {
        resources::validate_container_name(&source.name, field.child("name"), errors);
    }

    let field = field.child("container");
    match source.container.as_str() {
        "" => errors.required(field, "must specify a container"),
        name => errors.all_invalid(field, name, names::dns1123_label(name)),
    }
}

fn validate_name(metric: &MetricIdentifier, field: Path<'_>, errors: &mut Errors) {
    let field = field.child("metric");
    match metric.name.as_str() {
        "" => errors.required(field.child("name"), "must specify a metric name"),
        name => errors.all_invalid(field.child("name"), name, names::path_segment_name(name)),
    }
}

/// Source: `validateMetricTarget`.
fn validate_target(target: &MetricTarget, field: Path<'_>, errors: &mut Errors) {
    if target.type_.is_empty() {
        errors.required(field.child("type"), "must specify a metric target type");
    }
    if !["Utilization", "Value", "AverageValue"].contains(&target.type_.as_str()) {
        let detail = "must be either Utilization, Value, or AverageValue";
        errors.invalid(field.child("type"), target.type_.as_str(), detail);
    }

    for (name, amount) in [("value", &target.value), ("averageValue", &target.average_value)] {
        if let Some(amount) = amount
            && Quantity::parse(&amount.0).is_ok_and(|quantity| quantity.sign() <= 0)
        {
            errors.invalid(field.child(name), amount.0.as_str(), "must be positive");
        }
    }
    if let Some(percent) = target.average_utilization.filter(|percent| *percent < 1) {
        errors.invalid(field.child("averageUtilization"), percent, "must be greater than 0");
    }
}

/// Exactly one of `averageUtilization` and `averageValue` must be set.
fn validate_resource_target(target: &MetricTarget, field: Path<'_>, errors: &mut Errors) {
    match (target.average_utilization, &target.average_value) {
        (None, None) => {
            let detail = "must set either a target raw value or a target utilization";
            errors.required(field.child("averageUtilization"), detail);
        }
        (Some(_), Some(_)) => {
            let detail = "may not set both a target raw value and a target utilization";
            errors.forbidden(field.child("averageValue"), detail);
        }
        _ => {}
    }
}

/// `ContainerResource` becomes `containerResource`.
fn lower_camel(name: &str) -> String {
    let mut letters = name.chars();
    letters.next().map_or_else(String::new, |first| first.to_lowercase().chain(letters).collect())
}
