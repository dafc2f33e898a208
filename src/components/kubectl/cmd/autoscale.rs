//! `kubectl autoscale`.
//!
//! Source: `kubectl/pkg/cmd/autoscale/autoscale.go`.

use serde_json::{Value, json};

use podlab_model::{Kind, Quantity, conversion};

use super::create::{CreateFlags, create_object, submit_as};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::manifests::FileFlags;
use crate::output::DryRun;
use crate::resources::Query;
use crate::session::Session;

flags! {
    pub(crate) struct AutoscaleFlags {
        args: Args,
        files: FileFlags,
        min: Option<i64>,
        max: Option<i64>,
        cpu: Text,
        memory: Text,
        cpu_percent: Option<i64>,
        name: Text,
        create: CreateFlags,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &AutoscaleFlags) -> Result<(), Failure> {
    for (flag, number) in
        [("min", flags.min), ("max", flags.max), ("cpu-percent", flags.cpu_percent)]
    {
        if let Some(number) = number.filter(|number| i32::try_from(*number).is_err()) {
            return Err(Failure::client(format!(
                "invalid argument \"{number}\" for \"--{flag}\" flag: strconv.ParseInt: parsing \
                 \"{number}\": value out of range\nSee 'kubectl autoscale --help' for usage."
            )));
        }
    }
    if flags.cpu_percent.is_some() {
        session.err_line(
            "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource \
             quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
        );
    }

    let Some(max) = flags.max else {
        return Err(Failure::client("required flag(s) \"max\" not set"));
    };
    let min = flags.min.unwrap_or(-1);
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
    let found = Query::files(&flags.files).read_targets(session, &flags.args)?;
    if found.items.is_empty() && found.failures.is_empty() {
        return Err(Failure::client("no objects passed to autoscale"));
    }

    let mut failures = found.failures.clone();
    session.each(&found.items, &mut failures, |session, item| {
        let key = item.object.key();
        let info = key.kind.info();
        if !info.subresources.contains(&"scale") {
            return Err(Failure::client(format!(
                "cannot autoscale a {}: could not find scale subresource for {}/{}, Resource={} in \
                 discovery information",
                info.name, info.group, info.version, info.plural
            )));
        }

        let name = flags.name.non_empty().unwrap_or(&key.name);
        let target = json!({
            "apiVersion": key.kind.api_version(),
            "kind": key.kind.name(),
            "name": &*key.name,
        });
        let mut spec = json!({"scaleTargetRef": target, "maxReplicas": max});
        if min > 0 {
            spec["minReplicas"] = json!(min);
        }
        let value = json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": name}, "spec": spec});
        create(session, flags, value, &metrics)
    })?;
    Failure::aggregate(failures)
}

/// If the server refuses, for whatever reason, kubectl falls back on `autoscaling/v1`. It forgets
/// the target there, and reports only why that version does not do either. Source: `canCreateHPAV1`.
fn create(
    session: &mut Session<'_>,
    flags: &AutoscaleFlags,
    without_metrics: Value,
    metrics: &[Value],
) -> Result<(), Failure> {
    let operation =
        if flags.create.dry_run.parse()? == DryRun::Client { "created" } else { "autoscaled" };
    let kind = Kind::HorizontalPodAutoscaler;
    let mut value = without_metrics.clone();
    if !metrics.is_empty() {
        value["spec"]["metrics"] = json!(metrics);
    }
    match submit_as(session, &flags.create, kind, value, None, operation) {
        Err(Failure::Server(_)) => {}
        outcome => return outcome,
    }

    let why = match flags.cpu.or_empty().trim() {
        "" => "empty input",
        cpu if cpu.ends_with('%') && flags.memory.non_empty().is_none() => {
            let mut created = create_object(session, &flags.create, kind, without_metrics, None)?;
            conversion::to_served(kind, "autoscaling/v1", &mut created);
            return flags.create.print(session, kind, &created, operation);
        }
        _ => "%!w(<nil>)",
    };
    Err(Failure::client(format!(
        "failed to create autoscaling/v2 HPA and the configuration is incompatible with \
         autoscaling/v1: {why}"
    )))
}

/// The HPA's metrics: `--cpu=60%` is utilization of the request, `--memory=200Mi` an average value
/// per Pod.
fn metrics(flags: &AutoscaleFlags) -> Result<Vec<Value>, Failure> {
    let mut metrics = Vec::new();
    if let Some(percent) = flags.cpu_percent.filter(|percent| *percent > 0) {
        if flags.cpu.non_empty().is_some() {
            return Err(Failure::client("--cpu-percent and --cpu are mutually exclusive"));
        }
        metrics.push(utilization("cpu", percent));
    }

    for (resource, target, unit) in [("cpu", &flags.cpu, "m"), ("memory", &flags.memory, "Mi")] {
        if let Some(text) = target.non_empty() {
            metrics.push(parse_metric(resource, text.trim(), unit)?);
        }
    }
    Ok(metrics)
}

/// A bare number counts in `unit`. Source: `parseResourceInput`.
fn parse_metric(resource: &str, text: &str, unit: &str) -> Result<Value, Failure> {
    if let Some(number) = text.strip_suffix('%') {
        return match number.parse::<i32>() {
            Ok(percent) if percent >= 0 => Ok(utilization(resource, percent.into())),
            _ => Err(Failure::client(format!("invalid percentage value: {number}"))),
        };
    }

    let amount = if let Ok(number) = text.parse::<f64>() {
        // Go writes a very large or small number with an exponent, and no unit may follow that.
        let is_plain = number == 0.0 || (1e-4..1e6).contains(&number.abs());
        let number = if is_plain { number.to_string() } else { format!("{number:e}") };
        Quantity::canonical(&format!("{number}{unit}")).map_err(Failure::from_error)?
    } else {
        Quantity::canonical(text)
            .map_err(|_| Failure::client(format!("invalid resource {resource} value: {text}")))?
    };
    Ok(resource_metric(resource, json!({"type": "AverageValue", "averageValue": amount})))
}

fn utilization(resource: &str, percent: i64) -> Value {
    resource_metric(resource, json!({"type": "Utilization", "averageUtilization": percent}))
}

fn resource_metric(resource: &str, target: Value) -> Value {
    json!({"type": "Resource", "resource": {"name": resource, "target": target}})
}
