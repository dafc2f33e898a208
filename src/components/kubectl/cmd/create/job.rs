//! `kubectl create job` and `kubectl create cronjob`.
//!
//! Source: `kubectl/pkg/cmd/create/create_{job,cronjob}.go`.

use serde_json::{Value, json};

use podlab_model::batch::CronJob;
use podlab_model::{Kind, Meta};

use super::{CreateFlags, possibly_empty_name_arg, submit};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::resources::Query;
use crate::session::Session;

flags! {
    pub(crate) struct JobFlags {
        args: Args,
        image: Text,
        from: Text,
        create: CreateFlags,
    }
}

flags! {
    pub(crate) struct CronJobFlags {
        args: Args,
        image: Text,
        schedule: Text,
        restart: Text,
        create: CreateFlags,
    }
}

/// `kubectl create job`.
pub(crate) fn job(session: &mut Session<'_>, flags: &JobFlags) -> Result<(), Failure> {
    let name = possibly_empty_name_arg(&flags.args, "create job")?;
    let image = flags.image.or_empty();
    let from = flags.from.or_empty();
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
    submit(session, &flags.create, Kind::Job, value, Some("failed to create job"))
}

/// The CronJob that `--from` names.
fn fetch_cron_job(session: &mut Session<'_>, from: &str) -> Result<CronJob, Failure> {
    let found = Query::default().fetch_targets(session, &[from.to_owned()])?;
    Failure::aggregate(found.failures.clone())?;
    let [item] = &found.items[..] else {
        return Err(Failure::client("from must be an existing cronjob"));
    };

    let object = &item.object;
    let kind = object.kind();
    match object.get::<CronJob>() {
        Some(cron_job) => Ok(CronJob::clone(cron_job)),
        None => Err(Failure::client(format!(
            "unknown object type *{}.{}",
            kind.info().version,
            kind.name()
        ))),
    }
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
pub(crate) fn cron_job(session: &mut Session<'_>, flags: &CronJobFlags) -> Result<(), Failure> {
    let missing: Vec<String> = [("image", &flags.image), ("schedule", &flags.schedule)]
        .iter()
        .filter(|(_, value)| !value.is_given())
        .map(|(name, _)| format!("{name:?}"))
        .collect();
    if !missing.is_empty() {
        return Err(Failure::client(format!("required flag(s) {} not set", missing.join(", "))));
    }

    let name = possibly_empty_name_arg(&flags.args, "create cronjob")?;
    let restart = flags.restart.non_empty().unwrap_or("OnFailure");
    let command = flags.args.get(1..).unwrap_or_default();
    let template = json!({"spec": pod_spec(name, flags.image.or_empty(), command, restart)});
    let value = json!({
        "apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": name},
        "spec": {
            "schedule": flags.schedule.or_empty(),
            "jobTemplate": {"metadata": {"name": name}, "spec": {"template": template}},
        },
    });
    submit(session, &flags.create, Kind::CronJob, value, Some("failed to create cronjob"))
}
