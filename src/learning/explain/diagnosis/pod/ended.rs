//! A Pod that has ended for good: it has succeeded or failed, or its kubelet has ended or refused
//! it.

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Meta, Pod};

use super::container;
use super::site::{Site, field_of, one_line};
use crate::diagnosis::Health;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{kubectl, node_key, pod_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    pub(super) enum EndFinding {
        "pod-succeeded" => Succeeded {},
        "pod-failed" => Failed { message: String },
        "pod-not-restarted" => NotRestarted {},
        "pod-deadline-exceeded" => Deadline { deadline: SimDuration },
        "pod-evicted" => Evicted { node: String, message: String },
        "pod-over-storage-limit" => OverLimit { message: String },
        "pod-rejected" => Rejected { node: String, message: String },
        "pod-rejected-for-label" => NodeLacksLabel { node: String, label: String },
        "pod-rejected-for-affinity" => NodeDidNotMatch { node: String },
        "pod-rejected-at-restart" => RejectedAtRestart {},
        "pod-ended-by-kubelet" => Ended { node: String, message: String },
        "pod-preempted" => Preempted { preemptor: String, priority: i32, own: i32 },
        "pod-disrupted" => Disrupted { reason: String, message: String },
        "raise-deadline" => RaiseDeadline {},
        "raise-storage-limit" => RaiseLimit {},
        "request-what-it-uses" => RequestUsage {},
        "unbind-pod" => Unbind {},
        "drop-sysctl" => DropSysctl {},
        "replace-rejected-pod" => Replace {},
        "delete-ended-pod" => Delete {},
    }
}

/// The status of a Pod that was never admitted is marked only by how its message begins.
/// Source: `rejectPod` in `pkg/kubelet/kubelet.go`.
const REJECTED: &str = "Pod was rejected: ";

pub(super) fn examine(cluster: &Cluster, pod: &Pod) -> Verdict {
    if pod.phase() == "Succeeded" {
        return Verdict::healthy(EndFinding::Succeeded {});
    }

    let status = pod.status.expanded();
    let message = one_line(status.message.as_deref().unwrap_or_default());
    if let Some(reason) = &status.reason {
        let is_rejection = message.starts_with(REJECTED);
        return by_reason(cluster, pod, reason, message, is_rejection);
    }

    let site = Site::find(cluster, pod);
    let mut members = site.into_iter().flat_map(Site::members);
    let failure = members.find_map(|member| {
        let instance =
            member.current().filter(|it| it.exit.as_ref().is_some_and(|it| it.code != 0))?;
        // A sidecar is stopped when the others have ended.
        (member.spec.restart_policy.as_deref() != Some("Always"))
            .then(|| container::ended(member, instance))?
    });
    let verdict =
        failure.unwrap_or_else(|| Verdict::unwell(EndFinding::Failed { message: last_exit(pod) }));
    let verdict = Verdict { health: Health::Unwell, ..verdict };
    verdict.note_if(disruption(cluster, pod)).note(EndFinding::NotRestarted {})
}

/// From the status, for a Pod of which its node knows nothing any more.
fn last_exit(pod: &Pod) -> String {
    let inits = pod.status.expanded().init_container_statuses.iter().flatten();
    let exits = inits.chain(pod.container_statuses()).filter_map(|status| {
        let end = status.state.as_ref()?.terminated.as_ref().filter(|end| end.exit_code != 0)?;
        Some(format!("{}: {} ({})", status.name, end.reason.as_deref()?, end.exit_code))
    });
    let text = exits.collect::<Vec<_>>().join(", ");
    if text.is_empty() { pod.phase().to_owned() } else { text }
}

/// For a Pod that its kubelet is ending, although the status does not say so yet.
pub(super) fn by_kubelet(site: Site<'_>) -> Option<Verdict> {
    if let Some(end) = &site.worker.termination {
        let message = one_line(&end.message);
        return Some(by_reason(site.cluster, site.pod, &end.reason, message, end.is_rejection));
    }

    // Its containers have ended, and it loses its sandbox.
    site.worker.report.final_phase?;
    Some(container::first_problem(site).unwrap_or(Verdict::healthy(EndFinding::Succeeded {})))
}

/// `reason` is that of the Pod's status.
fn by_reason(
    cluster: &Cluster,
    pod: &Pod,
    reason: &str,
    message: String,
    is_rejection: bool,
) -> Verdict {
    let node = pod.node_name().to_owned();
    let machine = Subject::Machine(pod.node_name().into());
    let verdict = match reason {
        "DeadlineExceeded" => return deadline(cluster, pod),
        _ if is_rejection => return rejected(cluster, pod, reason, message),
        // Only a Pod that is evicted for the node's sake counts as disrupted.
        "Evicted"
            if pod.condition("DisruptionTarget").is_none() && storage_limit(pod).is_some() =>
        {
            let verdict = Verdict::unwell(EndFinding::OverLimit { message });
            let verdict = storage_limit(pod).into_iter().fold(verdict, Verdict::at_field);
            verdict.remedy(Remedy::advice(EndFinding::RaiseLimit {}))
        }
        "Evicted" => evicted(cluster, pod, message),
        _ => Verdict::unwell(EndFinding::Ended { node, message }).because_of(machine),
    };

    if pod.metadata.controller().is_none() {
        return verdict;
    }
    verdict.remedy(Remedy::commands(EndFinding::Delete {}, kubectl("delete", &pod_key(pod))))
}

fn evicted(cluster: &Cluster, pod: &Pod, message: String) -> Verdict {
    let name = pod.node_name();
    let verdict = Verdict::unwell(EndFinding::Evicted { node: name.to_owned(), message });
    let node = read::<Node>(cluster, "", name);
    let is_disk_short =
        node.is_some_and(|it| it.condition("DiskPressure").is_some_and(|it| it.status == "True"));
    if is_disk_short {
        return verdict.because_of(node_key(name));
    }

    // The kubelet picks the Pod that is furthest above its requests.
    verdict
        .at_field(field_of(pod, "/spec/containers/0/resources"))
        .remedy(Remedy::advice(EndFinding::RequestUsage {}))
}

fn storage_limit(pod: &Pod) -> Option<Field> {
    let mut volumes = pod.spec.volumes.iter().flatten();
    let sized =
        volumes.position(|it| it.empty_dir.as_ref().is_some_and(|it| it.size_limit.is_some()));
    let limited = pod.spec.containers.iter().position(|container| {
        let limits = container.resources.as_ref().and_then(|it| it.limits.as_ref());
        limits.is_some_and(|limits| limits.contains_key("ephemeral-storage"))
    });

    let of_volume = sized.map(|index| format!("/spec/volumes/{index}/emptyDir/sizeLimit"));
    let of_container =
        limited.map(|index| format!("/spec/containers/{index}/resources/limits/ephemeral-storage"));
    Some(field_of(pod, &of_volume.or(of_container)?))
}

fn deadline(cluster: &Cluster, pod: &Pod) -> Verdict {
    let seconds = pod.spec.active_deadline_seconds.unwrap_or_default().unsigned_abs();
    let field = field_of(pod, "/spec/activeDeadlineSeconds");
    let remedy = Remedy::remove(EndFinding::RaiseDeadline {}, cluster, &field);
    let deadline = SimDuration::from_secs(seconds);
    Verdict::unwell(EndFinding::Deadline { deadline }).at_field(field).remedy(remedy)
}

fn rejected(cluster: &Cluster, pod: &Pod, reason: &str, message: String) -> Verdict {
    let node = pod.node_name().to_owned();
    let message = message.trim_start_matches(REJECTED).to_owned();
    let has_run = Site::find(cluster, pod)
        .is_some_and(|site| site.machine().sandboxes_of(pod.metadata.uid()).next().is_some());

    // A Pod that never ran keeps `pod-rejected`, the id that released JSON output has for it.
    let verdict = Verdict::unwell(match reason {
        "NodeAffinity" if has_run => match missing_label(cluster, pod) {
            Some(label) => EndFinding::NodeLacksLabel { node, label },
            None => EndFinding::NodeDidNotMatch { node },
        },
        _ => EndFinding::Rejected { node, message },
    });

    match reason {
        _ if has_run => {
            let remedy = match pod.metadata.controller() {
                Some(_) => {
                    Remedy::commands(EndFinding::Delete {}, kubectl("delete", &pod_key(pod)))
                }
                None => Remedy::advice(EndFinding::Replace {}),
            };
            verdict.note(EndFinding::RejectedAtRestart {}).remedy(remedy)
        }
        "Evicted" | "NodeShutdown" => verdict.because_of(node_key(pod.node_name())),
        "SysctlForbidden" => {
            let field = field_of(pod, "/spec/securityContext/sysctls");
            verdict
                .remedy(Remedy::remove(EndFinding::DropSysctl {}, cluster, &field))
                .at_field(field)
        }
        // The scheduler would have seen it, so the Pod has passed the scheduler by.
        _ if cluster.decision(pod.metadata.namespace(), pod.metadata.name()).is_none() => {
            let field = field_of(pod, "/spec/nodeName");
            verdict.remedy(Remedy::remove(EndFinding::Unbind {}, cluster, &field)).at_field(field)
        }
        _ => verdict.because_of(node_key(pod.node_name())),
    }
}

/// A label in the Pod's `nodeSelector` that its node lacks now, as `key=value`.
fn missing_label(cluster: &Cluster, pod: &Pod) -> Option<String> {
    let node = read::<Node>(cluster, "", pod.node_name())?;
    let mut wanted = pod.spec.node_selector.iter().flatten();
    let (key, value) = wanted.find(|(key, value)| node.metadata.label(key) != Some(value))?;
    Some(format!("{key}={value}"))
}

/// Who has taken a Pod away that nobody has deleted by hand.
pub(super) fn disruption(cluster: &Cluster, pod: &Pod) -> Option<EndFinding> {
    let condition = pod.condition("DisruptionTarget").filter(|it| it.status == "True")?;
    let reason = condition.reason.clone().unwrap_or_default();
    if reason == "PreemptionByScheduler"
        && let Some((preemptor, info)) = cluster.recent_preemption(&pod_key(pod))
    {
        return Some(EndFinding::Preempted {
            preemptor,
            priority: info.priority,
            own: pod.priority(),
        });
    }

    let message = one_line(condition.message.as_deref().unwrap_or_default());
    Some(EndFinding::Disrupted { reason, message })
}
