//! `kubectl create job` and `kubectl create cronjob`.
//!
//! Source: `kubectl/pkg/cmd/create/create_{job,cronjob}.go`.

use serde_json::{Value, json};

use super::{name_arg, submit};
use crate::failure::Failure;
use crate::flags::Flags;
use crate::resources;
use crate::session::Session;
use podlab_model::batch::CronJob;
use podlab_model::{Kind, Meta, Object, ObjectKey};

/// Flags of `create job`.
pub const JOB_FLAGS: &[&str] = &[
    ":image",
    ":from",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
    ":template",
];

/// Flags of `create cronjob`.
pub const CRON_JOB_FLAGS: &[&str] = &[
    ":image",
    ":schedule",
    ":restart",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
    ":template",
];

/// `kubectl create job`.
pub fn job(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create job")?;
    let image = flags.text_or_empty("image");
    let from = flags.text_or_empty("from");
    if image.is_empty() == from.is_empty() {
        return Err(Failure::client("either --image or --from must be specified"));
    }
    let command = flags.args.get(1..).unwrap_or_default();
    if !command.is_empty() && !from.is_empty() {
        return Err(Failure::client("cannot specify --from and command"));
    }

    let value = if from.is_empty() {
        json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name},
            "spec": {"template": {"spec": pod_spec(name, image, command, "Never")}}})
    } else {
        let parent = fetch_cron_job(session, from)?;
        job_from_cron_job(name, &parent)
    };
    submit(session, flags, Kind::Job, value, Some("failed to create job"))
}

/// The CronJob that `--from` names.
fn fetch_cron_job(session: &mut Session<'_>, from: &str) -> Result<CronJob, Failure> {
    let (type_, name) = from.split_once('/').unwrap_or(("", from));
    let not_cron_job = || Failure::client("from must be an existing cronjob");
    let kind = resources::builtin_kind(type_)?;
    let object: Object = session.get(&ObjectKey::new(kind, session.namespace(), name))?;
    object.get::<CronJob>().map(|job| (**job).clone()).ok_or_else(not_cron_job)
}

/// A Job from the CronJob's template, annotated as manually instantiated.
fn job_from_cron_job(name: &str, parent: &CronJob) -> Value {
    let template = &parent.spec.job_template;
    let meta = template.metadata.clone().unwrap_or_default();
    let mut annotations = json!({"cronjob.kubernetes.io/instantiate": "manual"});
    for (key, value) in meta.annotations.unwrap_or_default() {
        annotations[key] = json!(value);
    }

    let owner = json!({"apiVersion": "batch/v1", "kind": "CronJob", "name": parent.metadata.name(),
        "uid": parent.metadata.uid(), "controller": true});
    let mut metadata =
        json!({"name": name, "annotations": annotations, "ownerReferences": [owner]});
    if let Some(labels) = meta.labels {
        metadata["labels"] = json!(labels);
    }
    json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": template.spec})
}

fn pod_spec(name: &str, image: &str, command: &[String], restart: &str) -> Value {
    let mut container = json!({"name": name, "image": image});
    if !command.is_empty() {
        container["command"] = json!(command);
    }
    json!({"containers": [container], "restartPolicy": restart})
}

/// `kubectl create cronjob`.
pub fn cron_job(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let missing: Vec<String> = ["image", "schedule"]
        .iter()
        .filter(|flag| !flags.has(flag))
        .map(|flag| format!("{flag:?}"))
        .collect();
    if !missing.is_empty() {
        return Err(Failure::client(format!("required flag(s) {} not set", missing.join(", "))));
    }

    let name = name_arg(flags, "create cronjob")?;
    let restart = flags.text("restart").unwrap_or("OnFailure");
    let command = flags.args.get(1..).unwrap_or_default();
    let template = json!({"spec": pod_spec(name, flags.text_or_empty("image"), command, restart)});
    let value = json!({"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": name}, "spec": {
        "schedule": flags.text_or_empty("schedule"),
        "jobTemplate": {"metadata": {"name": name}, "spec": {"template": template}},
    }});
    submit(session, flags, Kind::CronJob, value, Some("failed to create cronjob"))
}
