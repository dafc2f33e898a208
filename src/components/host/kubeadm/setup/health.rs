//! Whether a cluster is well enough to be upgraded.
//!
//! Source: `phases/upgrade/health.go`.

use serde_json::{Value, json};

use podlab_apiserver::Verb;
use podlab_engine::SimDuration;
use podlab_model::Kind;
use podlab_model::time::timestamp;

use super::client::{self, Answer, Question};
use super::control_plane::{ROLE, SERVERS};
use super::objects::SYSTEM;
use super::preflight::{PAUSE, Report};
use super::workflow::{Attempt, Retry, Workflow};
use crate::manifests::manifest_file;

const JOB: &str = "upgrade-health-check";
const TIMEOUT: SimDuration = SimDuration::from_secs(60);
const INTERVAL: SimDuration = SimDuration::from_secs(1);
/// In seconds: how long the Job may run, and how long it stays afterwards.
const LIFETIME: u64 = TIMEOUT.as_secs() + 5;

/// It leaves the Nodes in [`Progress::nodes`](super::upgrade::Progress::nodes).
pub(super) fn check(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[upgrade] Running cluster health checks");
    let context = "could not check if there is at least one Node that can schedule a test Pod";
    workflow.then_ask(client::request(Verb::List, Kind::Node, "", ""), context, create_job);
    Ok(())
}

fn create_job(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let nodes = match answer {
        Ok(list) => client::items(&list).to_vec(),
        Err(error) => return retry_or_judge(workflow, error.message),
    };
    let has_room = nodes.iter().any(|node| node["spec"]["unschedulable"] != true);
    workflow.run.upgrade.nodes = nodes;

    if !has_room {
        let text = "The preflight check \"CreateJob\" was skipped because there are no schedulable \
            Nodes in the cluster.";
        workflow.log('W', "health.go:134", text);
        return judge(workflow, None);
    }

    let name = format!("{JOB}-{}", timestamp(workflow.now()).as_millisecond());
    let context = format!("could not create Job {name:?} in the namespace {SYSTEM:?}");
    workflow.then_ask(client::creation(job(&name)), &context, on_created);
    Ok(())
}

fn job(name: &str) -> Value {
    let pod = json!({
        "containers": [{"name": JOB, "image": format!("registry.k8s.io/{PAUSE}"), "args": ["-v"]}],
        "restartPolicy": "Never",
        "securityContext": {"runAsUser": 999, "runAsGroup": 999, "runAsNonRoot": true},
        "tolerations": [{"key": ROLE, "effect": "NoSchedule"}],
    });
    json!({
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": name, "namespace": SYSTEM},
        "spec": {
            "activeDeadlineSeconds": LIFETIME,
            "backoffLimit": 0,
            "template": {"spec": pod},
            "ttlSecondsAfterFinished": LIFETIME,
        },
    })
}

fn on_created(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    if let Err(error) = answer {
        return retry_or_judge(workflow, error.message);
    }

    let name = question.name();
    let context = format!("Job {name:?} in the namespace {SYSTEM:?} did not complete in {TIMEOUT}");
    workflow.then_ask(client::request(Verb::Get, Kind::Job, SYSTEM, name), &context, on_job);
    Ok(())
}

fn on_job(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    let error = match answer {
        Ok(job) if condition(&job, "Complete").is_some() => return judge(workflow, None),
        Ok(_) => format!("{}: no condition of type Complete", question.context()),
        Err(error) => error.message,
    };
    retry_or_judge(workflow, error)
}

fn condition<'a>(object: &'a Value, type_: &str) -> Option<&'a Value> {
    client::items(&object["status"]["conditions"]).iter().find(|it| it["type"] == type_)
}

fn retry_or_judge(workflow: &mut Workflow<'_>, error: String) -> Attempt {
    if workflow.waited() < TIMEOUT {
        return Err(Retry { interval: INTERVAL, ..Retry::new(error, TIMEOUT) }.into());
    }
    judge(workflow, Some(error))
}

fn judge(workflow: &mut Workflow<'_>, job_error: Option<String>) -> Attempt {
    let mut report = Report::default();
    if let Some(error) = job_error {
        report.error("CreateJob", error);
    }

    let servers =
        workflow.run.upgrade.nodes.iter().filter(|it| it["metadata"]["labels"][ROLE] == "");
    let unready =
        servers.filter(|node| condition(node, "Ready").is_some_and(|it| it["status"] != "True"));
    let names: Vec<&str> = unready.filter_map(|node| node["metadata"]["name"].as_str()).collect();
    if !names.is_empty() {
        let text =
            format!("there are NotReady control-planes in the cluster: [{}]", names.join(" "));
        report.error("ControlPlaneNodesReady", text);
    }

    let mut missing = SERVERS.map(manifest_file).to_vec();
    missing.retain(|file| !workflow.has_file(file));
    if !missing.is_empty() {
        report.error(
            "StaticPodManifest",
            format!("manifest files not found: [{}]", missing.join(" ")),
        );
    }

    // `upgrade plan` has no phases, which would say where the error comes from.
    match workflow.judge(report) {
        Err(failure) if workflow.run.phase.is_empty() => {
            Err(failure.behind("[upgrade/health] FATAL"))
        }
        other => other,
    }
}
