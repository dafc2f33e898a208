//! The `Environment` section of `kubectl describe`, with the values that kubectl can resolve
//! client-side.

use podlab_model::core::{
    ConfigMapKeySelector, Container, EnvFromSource, EnvVar, EnvVarSource, ResourceFieldSelector,
    SecretKeySelector,
};
use podlab_model::selector::Labels;
use podlab_model::{Meta, Pod, Quantity};

use super::writer::DescribeWriter;
use crate::field::OptionalField;

pub(super) fn describe(text: &mut DescribeWriter, container: &Container, pod: Option<&Pod>) {
    if let Some(sources) = container.env_from.non_empty() {
        text.line(2, "Environment Variables from:");
        for source in sources {
            text.line(3, env_from_line(source));
        }
    }

    let variables = container.env.or_empty();
    text.line(2, if variables.is_empty() { "Environment:\t<none>" } else { "Environment:" });
    for variable in variables {
        match &variable.value_from {
            Some(source) => write_value_from(text, variable, source, container, pod),
            None => {
                // Further lines of a value stay in its column.
                let mut lines = variable.value.or_empty().split('\n');
                text.field(3, &variable.name, lines.next().unwrap_or_default());
                for line in lines {
                    text.line(3, format_args!("\t{line}"));
                }
            }
        }
    }
}

fn env_from_line(source: &EnvFromSource) -> String {
    let (from, name, optional) = match (&source.config_map_ref, &source.secret_ref) {
        (Some(map), _) => ("ConfigMap", map.name.as_str(), map.optional),
        (None, Some(secret)) => ("Secret", secret.name.as_str(), secret.optional),
        (None, None) => ("", "", None),
    };
    let prefix = source
        .prefix
        .non_empty()
        .map_or_else(String::new, |prefix| format!(" with prefix '{prefix}'"));
    format!("{name}\t{from}{prefix}\tOptional: {}", optional.unwrap_or(false))
}

fn write_value_from(
    text: &mut DescribeWriter,
    variable: &EnvVar,
    source: &EnvVarSource,
    container: &Container,
    pod: Option<&Pod>,
) {
    let value = if let Some(field) = &source.field_ref {
        // A template has no Pod from which to take the value.
        let value = pod.map_or_else(String::new, |pod| pod_field(pod, &field.field_path));
        format!("{value} ({}:{})", field.api_version.or_empty(), field.field_path)
    } else if let Some(field) = &source.resource_field_ref {
        format!("{} ({})", resource_field(container, field), field.resource)
    } else if let Some(secret) = &source.secret_key_ref {
        let SecretKeySelector { key, name, optional } = secret;
        let optional = optional.unwrap_or(false);
        format!("<set to the key '{key}' in secret '{name}'>\tOptional: {optional}")
    } else if let Some(map) = &source.config_map_key_ref {
        let ConfigMapKeySelector { key, name, optional } = map;
        let optional = optional.unwrap_or(false);
        format!("<set to the key '{key}' of config map '{name}'>\tOptional: {optional}")
    } else {
        return;
    };
    text.field(3, &variable.name, value);
}

/// kubectl resolves only metadata fields (`ExtractFieldPathAsString`).
fn pod_field(pod: &Pod, path: &str) -> String {
    let meta = &pod.metadata;
    match path {
        "metadata.name" => meta.name().to_owned(),
        "metadata.namespace" => meta.namespace().to_owned(),
        "metadata.uid" => meta.uid().to_owned(),
        "metadata.labels" => format_map(meta.common().labels.as_ref()),
        "metadata.annotations" => format_map(meta.common().annotations.as_ref()),
        _ => {
            let value = match path.strip_suffix("']").and_then(|rest| rest.split_once("['")) {
                Some(("metadata.labels", key)) => meta.label(key),
                Some(("metadata.annotations", key)) => meta.annotation(key),
                _ => None,
            };
            value.unwrap_or("").to_owned()
        }
    }
}

fn format_map(map: Option<&Labels>) -> String {
    let lines = map.into_iter().flatten().map(|(key, value)| format!("{key}={value:?}"));
    lines.collect::<Vec<_>>().join("\n")
}

/// A limit or request in units of the divisor, rounded up.
fn resource_field(container: &Container, field: &ResourceFieldSelector) -> String {
    let resources = container.resources.clone().unwrap_or_default();
    let (side, resource) = field.resource.split_once('.').unwrap_or_default();
    let amounts = if side == "limits" { resources.limits } else { resources.requests };
    let amount = amounts
        .and_then(|amounts| Quantity::try_from(amounts.get(resource)?).ok())
        .unwrap_or_default();

    let divisor = field
        .divisor
        .as_ref()
        .and_then(|divisor| Quantity::try_from(divisor).ok())
        .unwrap_or_default();
    let divisor = if divisor.is_zero() { Quantity::from_value(1) } else { divisor };

    let (amount, divisor) = match resource {
        "cpu" => (amount.milli_value(), divisor.milli_value()),
        _ => (amount.value(), divisor.value()),
    };

    // Rounded up, as the kubelet does.
    let units = amount.div_euclid(divisor) + i64::from(amount.rem_euclid(divisor) > 0);
    match field.resource.as_str() {
        // Without a limit, the container gets the node's allocatable amount, which kubectl does not
        // know.
        "limits.cpu" | "limits.memory" if units == 0 => "node allocatable".into(),
        _ => units.to_string(),
    }
}
