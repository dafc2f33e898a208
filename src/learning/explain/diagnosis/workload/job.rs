//! Jobs: why one has failed, does not start, or does not end.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_controllers::job::{backoff, conditions};
use podlab_engine::{CauseId, SimDuration};
use podlab_kubectl::words::quoted;
use podlab_model::batch::{Job, JobCondition, JobSpec};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, PodPhase, time};
use serde_json::json;

use super::controller::{self, Wanted};
use super::pods::{Pods, count};
use super::stale_cache;
use crate::diagnosis::field_command::JOB_SELECTOR;
use crate::diagnosis::lookup::{controller_of, kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::pod::{Aspect, guess_in};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};
use crate::{CauseDetail, CauseVerb};

findings! {
    enum Finding {
        "job-complete" => Complete { object: ObjectKey, succeeded: usize },
        "job-running" => Running { object: ObjectKey, active: usize, succeeded: usize, wanted: usize },
        "job-incomplete" => Incomplete { object: ObjectKey, succeeded: usize, wanted: usize },
        "job-retrying" => Retrying { object: ObjectKey, failed: usize, limit: i32 },
        "job-backoff-limit" => BackoffLimit { object: ObjectKey, limit: i32 },
        "job-pods-gone" => PodsGone { restarts_in_place: bool },
        "job-container-failed" => ContainerFailed { pod: ObjectKey, code: i32, reason: String },
        "job-deadline" => Deadline { object: ObjectKey, deadline: SimDuration },
        "job-failure-policy" => FailurePolicy { object: ObjectKey, message: String },
        "job-failed" => Failed { object: ObjectKey, message: String },
        "job-suspended" => Suspended { object: ObjectKey },
        "job-no-parallelism" => NoParallelism { object: ObjectKey },
        "job-managed-elsewhere" => ManagedElsewhere { object: ObjectKey, manager: String },
        "job-sidecar" => Sidecar { pod: ObjectKey, done: String, ago: SimDuration, running: String },
        "job-resume" => Resume {},
        "job-run-one" => RunOne {},
        "job-allow-more-time" => AllowMoreTime {},
        "job-drop-deadline" => DropDeadline {},
        "job-keep-pods" => KeepPods {},
        "job-make-sidecar" => MakeSidecar { container: String },
    }
}

/// Source: `SetDefaults_Job`.
const BACKOFF_LIMIT: i32 = 6;
/// Source: `batch.JobControllerName`.
const CONTROLLER_NAME: &str = "kubernetes.io/job-controller";
/// A container that outlives the others by this much is taken for a sidecar.
const SIDECAR_AFTER: SimDuration = SimDuration::from_secs(20);
/// A remedy multiplies the deadline by this.
const DEADLINE_FACTOR: i64 = 10;

pub(super) fn examine(cluster: &Cluster, object: &Object, job: &Job) -> Verdict {
    let key = object.key();
    let default_spec = JobSpec::default();
    let spec = job.spec.as_ref().unwrap_or(&default_spec);
    let status = job.status.clone().unwrap_or_default();
    let succeeded = count(status.succeeded.unwrap_or(0));
    let pods = Pods::of(cluster, object);

    let failure = conditions::holding(job, "Failed").or(conditions::holding(job, "FailureTarget"));
    if let Some(failure) = failure {
        return failed(cluster, key, spec, failure, &pods);
    }
    if conditions::is_finished(job) {
        return Verdict::healthy(Finding::Complete { object: key, succeeded });
    }
    if let Some(verdict) = held_back(cluster, &key, spec) {
        return verdict;
    }

    let wanted = count(spec.completions.unwrap_or(1));
    let symptom =
        Verdict::progressing(Finding::Incomplete { object: key.clone(), succeeded, wanted });
    if let Some(verdict) = pods.0.iter().find_map(|pod| sidecar(cluster, object, pod, &symptom)) {
        return verdict;
    }

    let last = last_ended(&pods).filter(|pod| pod.has_phase(PodPhase::Failed));
    if let Some(pod) = last {
        let limit = spec.backoff_limit.unwrap_or(BACKOFF_LIMIT);
        let failed = count(status.failed.unwrap_or(0)).max(1);
        // A new try that has outlasted the failed one is probably past what that failed at.
        if !is_outlasted(cluster, pod, &pods) {
            return Verdict::unwell(Finding::Retrying { object: key, failed, limit })
                .because_of(pod_key(pod));
        }
    }

    if let Some(pod) = pods.unready(cluster) {
        return symptom.because_of(pod_key(pod));
    }
    if pods.active() > 0 {
        // Some Pods run, and the API may refuse the others.
        let active = pods.active();
        let left = spec.completions.map_or(usize::MAX, |_| wanted.saturating_sub(succeeded));
        let lacking = count(spec.parallelism.unwrap_or(1)).min(left).saturating_sub(active);
        let missing = Wanted::pods(object, Some(&spec.template), lacking);
        let refused =
            (lacking > 0).then(|| controller::obstacle(cluster, object, &symptom, missing));
        let running = Verdict::healthy(Finding::Running { object: key, active, succeeded, wanted });
        let guess = pods.0.iter().find_map(|it| guess_in(cluster, &pod_key(it), Aspect::Program));
        return refused.flatten().unwrap_or(running.guessing(guess));
    }

    let missing = Wanted::pods(object, Some(&spec.template), 1);
    stale_cache::examine(cluster, object, &pods, &symptom)
        .or_else(|| controller::obstacle(cluster, object, &symptom, missing))
        .unwrap_or(symptom)
}

fn last_ended(pods: &Pods) -> Option<&Arc<Pod>> {
    pods.0.iter().filter(|pod| pod.is_terminal()).max_by_key(|pod| backoff::finished_at(pod))
}

fn is_outlasted(cluster: &Cluster, failed: &Pod, pods: &Pods) -> bool {
    let Some(end) = backoff::finished_at(failed) else { return false };
    let lasted = end.since(failed.metadata.created_at());
    let mut running = pods.0.iter().filter(|pod| pod.is_active());
    running.any(|pod| cluster.now().since(pod.metadata.created_at()) > lasted * 2)
}

fn failed(
    cluster: &Cluster,
    object: ObjectKey,
    spec: &JobSpec,
    failure: &JobCondition,
    pods: &Pods,
) -> Verdict {
    let key = object.clone();
    let field = Field::new(&key, "/spec");
    let message = failure.message.clone().unwrap_or_default();
    let failed_pods = pods.only(&|pod| pod.has_phase(PodPhase::Failed));

    let finding = match (failure.reason.as_deref(), spec.active_deadline_seconds) {
        (Some("DeadlineExceeded"), Some(seconds)) => {
            let field = field.child("activeDeadlineSeconds");
            let longer = json!(seconds.saturating_mul(DEADLINE_FACTOR));
            let remedy = Remedy::set(Finding::AllowMoreTime {}, cluster, &field, longer);
            let endless = Remedy::remove(Finding::DropDeadline {}, cluster, &field);
            let deadline = SimDuration::from_secs(seconds.unsigned_abs().min(u32::MAX.into()));
            return Verdict::unwell(Finding::Deadline { object, deadline })
                .at_field(field)
                .remedy(remedy)
                .remedy(endless);
        }
        (Some("BackoffLimitExceeded"), _) => {
            Finding::BackoffLimit { object, limit: spec.backoff_limit.unwrap_or(BACKOFF_LIMIT) }
        }
        (Some("PodFailurePolicy"), _) => Finding::FailurePolicy { object, message },
        _ => Finding::Failed { object, message },
    };

    let verdict = Verdict::unwell(finding);
    if let Some(pod) = last_ended(&failed_pods) {
        return verdict.because_of(pod_key(pod));
    }

    let policy = spec.template.spec.as_ref().and_then(|spec| spec.restart_policy.as_deref());
    let restarts_in_place = policy == Some("OnFailure");
    let verdict = verdict.note(Finding::PodsGone { restarts_in_place });
    let verdict = match first_failure(cluster, &key) {
        Some((finding, exit)) => verdict.then(key, finding).rooted_in(Culprit::Action(exit)),
        None => verdict.at_field(field.child("backoffLimit")),
    };
    if restarts_in_place { verdict.remedy(Remedy::advice(Finding::KeepPods {})) } else { verdict }
}

/// How a container of a Pod that is gone has failed. The last exit may be only that of its deletion,
/// so this is the first since the Job was created.
fn first_failure(cluster: &Cluster, job: &ObjectKey) -> Option<(Finding, CauseId)> {
    let trace = cluster.trace();
    let path = job.path();
    let prefix = ObjectKey::new(Kind::Pod, job.namespace.clone(), format!("{}-", job.name)).path();

    let mut first = None;
    for (id, cause) in trace.iter().rev() {
        if CauseVerb::Create.is_of(cause) && *cause.object == *path {
            break;
        }
        if cause.object.starts_with(&prefix)
            && let Some(CauseDetail::ContainerExited { code, reason }) = trace.detail(id)
            && let Some(pod) = ObjectKey::from_path(&cause.object).filter(|_| *code != 0)
        {
            first = Some((
                Finding::ContainerFailed { pod, code: *code, reason: (*reason).to_owned() },
                id,
            ));
        }
    }
    first
}

/// Its spec tells the controller to start no Pod.
fn held_back(cluster: &Cluster, key: &ObjectKey, spec: &JobSpec) -> Option<Verdict> {
    let object = key.clone();
    if let Some(manager) = spec.managed_by.clone().filter(|name| name != CONTROLLER_NAME) {
        let verdict = Verdict::unwell(Finding::ManagedElsewhere { object, manager });
        return Some(verdict.at_field(Field::new(key, "/spec/managedBy")));
    }

    let (finding, name, advice, value) = if spec.suspend == Some(true) {
        (Finding::Suspended { object }, "suspend", Finding::Resume {}, json!(false))
    } else if spec.parallelism == Some(0) {
        (Finding::NoParallelism { object }, "parallelism", Finding::RunOne {}, json!(1))
    } else {
        return None;
    };

    let field = Field::new(key, "/spec").child(name);
    let remedy = Remedy::set(advice, cluster, &field, value);
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// One container of the Pod has done its work, and another goes on.
fn sidecar(cluster: &Cluster, job: &Object, pod: &Pod, symptom: &Verdict) -> Option<Verdict> {
    let statuses = pod.container_statuses();
    let (done, ago) = statuses.iter().find_map(|status| {
        let end = status.state.as_ref()?.terminated.as_ref().filter(|end| end.exit_code == 0)?;
        Some((status.name.clone(), time::age(end.finished_at.as_ref()?, cluster.now())))
    })?;
    let running =
        statuses.iter().find(|it| it.state.as_ref().is_some_and(|it| it.running.is_some()))?;
    let index = pod.spec.containers.iter().position(|container| container.name == running.name)?;
    if ago < SIDECAR_AFTER || !pod.is_active() {
        return None;
    }

    let advice = Finding::MakeSidecar { container: running.name.clone() };
    let filter = format!(
        ".spec.template.spec |= (.initContainers += [.containers[{index}] + \
         {{restartPolicy: \"Always\"}}] | del(.containers[{index}])) | {JOB_SELECTOR}"
    );
    let get = kubectl("get", &job.key());
    let command = format!("{get} -o json | jq {} | kubectl replace --force -f -", quoted(&filter));
    let remedy = match controller_of(cluster, job) {
        Some(_) => Remedy::advice(advice),
        None => Remedy::commands(advice, command),
    };

    let finding = Finding::Sidecar { pod: pod_key(pod), done, ago, running: running.name.clone() };
    let field = Field::new(&job.key(), format!("/spec/template/spec/containers/{index}/name"));
    let verdict = controller::unwell(symptom).then(pod_key(pod), finding).at_field(field);
    Some(verdict.guessing(guess_in(cluster, &pod_key(pod), Aspect::Program)).remedy(remedy))
}
