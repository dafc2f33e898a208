//! `kubectl autoscale`.
//!
//! Source: `kubectl/pkg/cmd/autoscale/autoscale.go`.

use serde_json::{Value, json};

use super::change;
use super::create::submit_as;
use crate::failure::Failure;
use crate::flags::Flags;
use crate::session::Session;
use podlab_model::Kind;

pub const FLAGS: &[&str] = &[
    "f+filename",
    "k:kustomize",
    "R!recursive",
    "#min",
    "#max",
    ":cpu",
    ":memory",
    "#cpu-percent",
    ":name",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
    ":template",
];

pub fn run(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    if !flags.has("max") {
        return Err(Failure::client("required flag(s) \"max\" not set"));
    }
    if flags.has("cpu-percent") {
        session.err_line(
            "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for \
             utilization or '500m' for milliCPU).",
        );
    }

    let min = flags.number("min").unwrap_or(-1);
    let max = flags.number("max").unwrap_or(-1);
    if max < 1 {
        let message = format!("--max=MAXPODS is required and must be at least 1, max: {max}");
        return Err(Failure::client(message));
    }
    if max < min {
        let message = format!(
            "--max=MAXPODS must be larger or equal to --min=MINPODS, max: {max}, min: {min}"
        );
        return Err(Failure::client(message));
    }

    let metrics = metrics(flags)?;
    let found = change::fetch_targets(session, flags, &flags.args)?;
    for item in &found.items {
        let key = item.object.key();
        if !key.kind.info().subresources.contains(&"scale") {
            let message = format!(
                "cannot autoscale a {}: could not find the requested resource",
                key.kind.name()
            );
            return Err(Failure::client(message));
        }

        let name = flags.text("name").filter(|name| !name.is_empty()).unwrap_or(&key.name);
        let target = json!({"apiVersion": key.kind.api_version(), "kind": key.kind.name(), "name": &*key.name});
        let mut spec = json!({"scaleTargetRef": target, "maxReplicas": max});
        if min > 0 {
            spec["minReplicas"] = json!(min);
        }
        if !metrics.is_empty() {
            spec["metrics"] = json!(metrics);
        }
        let value = json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": name}, "spec": spec});

        submit_as(session, flags, Kind::HorizontalPodAutoscaler, value, None, "autoscaled")?;
    }

    Failure::aggregate(found.failures.clone())
}

/// The HPA's metrics: `--cpu=60%` is utilization of the request, `--memory=200Mi` an average value
/// per Pod.
fn metrics(flags: &Flags) -> Result<Vec<Value>, Failure> {
    let mut metrics = Vec::new();
    if let Some(percent) = flags.number("cpu-percent").filter(|percent| *percent > 0) {
        metrics.push(utilization("cpu", percent));
    }
    for resource in ["cpu", "memory"] {
        let Some(text) = flags.text(resource).filter(|text| !text.is_empty()) else { continue };
        metrics.push(match text.strip_suffix('%') {
            Some(percent) => match percent.parse::<i64>() {
                Ok(percent) if percent > 0 => utilization(resource, percent),
                _ => return Err(Failure::client(format!("invalid {resource} target: {text}"))),
            },
            None => json!({"type": "Resource",
                "resource": {"name": resource, "target": {"type": "AverageValue", "averageValue": text}}}),
        });
    }
    Ok(metrics)
}

fn utilization(resource: &str, percent: i64) -> Value {
    json!({"type": "Resource",
        "resource": {"name": resource, "target": {"type": "Utilization", "averageUtilization": percent}}})
}
