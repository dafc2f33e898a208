//! A Pod whose containers all run: its readiness gates, a resize, and what it has suffered of late.

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_cluster::trace::Source;
use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::{SimDuration, Sort};
use podlab_kubectl::words::quoted;
use podlab_kubelet::container::slot::Role;
use podlab_machine::ExitReason;
use podlab_model::Pod;
use serde_json::{Value, json};

use super::calls::{self, FailedCall};
use super::site::{Member, Site, field_of, last_probe_warning, last_words, one_line};
use super::{cpu, crash, data, own_image, probe};
use crate::diagnosis::lookup::{kubectl, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Health, network};

findings! {
    enum RunningFinding {
        "pod-is-ready" => Ready { node: Arc<str>, containers: usize },
        "pod-has-restarted" => Restarted {
            container: String,
            restarts: u32,
            ago: SimDuration,
            why: String,
            code: i32,
        },
        "pod-suffers" => Suffers { node: Arc<str> },
        "pod-status-lags" => StatusLags {},
        "pod-is-finishing" => Finishing {},
        "pod-partly-done" => PartlyDone { container: String },
        "readiness-gate" => Gate { gate: String, is_set: bool },
        "resize-is-stuck" => Resize { reason: String, message: String },
        "set-gate" => SetGate { gate: String },
        "take-resize-back" => TakeBack {},
    }
}

/// The Pods of a workload are alike, so only a few are examined.
const PODS_EXAMINED: usize = 3;
/// A restart is worth telling of for this long.
const LATELY: SimDuration = SimDuration::from_secs(30 * 60);

pub(super) fn examine(site: Site<'_>) -> Verdict {
    let apps: Vec<_> = site.members().filter(|member| member.slot.role == Role::App).collect();
    if !apps.iter().any(|member| member.is_running()) {
        return Verdict::progressing(RunningFinding::Finishing {});
    }
    if let Some(verdict) = closed_gate(site).or_else(|| stuck_resize(site)) {
        return verdict;
    }

    // Such a Pod is not Ready any more, and need not be.
    if let Some(done) = apps.iter().find(|member| !member.is_running()) {
        return Verdict::healthy(RunningFinding::PartlyDone { container: done.name() });
    }
    if !site.pod.is_ready() {
        let server = Subject::Component { component: ComponentName::KubeApiserver, node: None };
        return Verdict::progressing(RunningFinding::StatusLags {}).because_of(server);
    }

    suffering(site).or_else(|| site.members().find_map(restarted)).unwrap_or_else(|| {
        let containers = site.members().filter(|member| member.is_running()).count();
        Verdict::healthy(RunningFinding::Ready { node: Arc::clone(&site.node.name), containers })
    })
}

/// What goes wrong in a Pod that is ready, and that its status does not show.
fn suffering(site: Site<'_>) -> Option<Verdict> {
    let cause = site
        .members()
        .find_map(keeps_ending)
        .or_else(|| site.members().find_map(calls::refused_by_api))
        .or_else(|| calls::failed(site).iter().find(|it| it.is_certain()).map(FailedCall::verdict));
    let verdict = Verdict::unwell(RunningFinding::Suffers { node: Arc::clone(&site.node.name) });
    if let Some(cause) = cause {
        return Some(verdict.followed_by(site.key(), cause));
    }
    if let Some((service, cause)) = network::missed_by_service(site.cluster, site.pod) {
        return Some(verdict.followed_by(service, cause));
    }

    // A limit is there to hold a container back, so its author may want just this.
    let throttled = site.members().find_map(|member| cpu::of_running(member, &|_| true))?;
    Some(verdict.followed_by(site.key(), throttled).minor())
}

/// A container that its probe or its memory limit has ended more than once, and that is not yet
/// older than it became the last time.
fn keeps_ending(member: Member<'_>) -> Option<Verdict> {
    let (current, previous) = (member.current()?, member.previous()?);
    let exit = previous.exit.as_ref()?;
    let is_killed =
        exit.reason == ExitReason::OomKilled || probe::killer(member, previous).is_some();
    let is_young = member.lifetime(current) <= member.lifetime(previous);
    let is_same = previous.config.image == current.config.image;

    // Once may be an accident, unless a rehearsal shows that the probe will fail again.
    let is_habit = member.restarts() > 1 || probe::fails_again(member, previous);
    (is_killed && is_young && is_same && is_habit)
        .then(|| crash::examine(member, previous, exit))?
}

/// Turns the verdict on a workload whose Pods are all ready, if one of them is in trouble.
pub(in crate::diagnosis) fn with_trouble_of(
    cluster: &Cluster,
    pods: &[Arc<Pod>],
    verdict: Verdict,
) -> Verdict {
    let restarts = |pod: &Pod| pod.container_statuses().iter().map(|it| it.restart_count).max();
    let mut pods: Vec<&Arc<Pod>> = pods.iter().filter(|pod| pod.is_active()).collect();
    pods.stable_sort_by_key(|pod| Reverse(restarts(pod)));
    pods.truncate(PODS_EXAMINED);

    let mut verdicts = pods.iter().map(|pod| (pod, super::examine(cluster, pod)));
    match verdicts.find(|(_, own)| own.health == Health::Unwell) {
        Some((pod, own)) => Verdict { health: Health::Unwell, is_minor: own.is_minor, ..verdict }
            .because_of(pod_key(pod)),
        None => verdict
            .note_if(pods.first().and_then(|pod| own_image::rebuilt_in(Site::find(cluster, pod)?)))
            .note_if(pods.first().and_then(|pod| data::missed_claim(Site::find(cluster, pod)?)))
            .note_if(pods.first().and_then(|pod| data::left_on_node(Site::find(cluster, pod)?)))
            .note_if(pods.first().and_then(|pod| super::stand_in_note(cluster, pod))),
    }
}

fn restarted(member: Member<'_>) -> Option<Verdict> {
    let previous = member.previous().filter(|_| member.is_running())?;
    let exit = previous.exit.as_ref()?;
    let ago = Some(member.cluster().now().since(exit.at)).filter(|ago| *ago < LATELY)?;

    let killer = probe::killer(member, previous);
    let why = match (killer, exit.reason) {
        (Some(check), _) => check.name(),
        _ if Some(&*previous.config.image) != member.spec.image.as_deref() => "image".to_owned(),
        (None, ExitReason::OomKilled) => "memory".to_owned(),
        (None, ExitReason::Unknown) => "node".to_owned(),
        _ if !previous.signal_records.is_empty() => "signal".to_owned(),
        _ => "exit".to_owned(),
    };
    let note = match why.as_str() {
        "exit" => last_words(previous),
        _ => killer.and_then(|_| last_probe_warning(member, previous)),
    };

    let container = member.name();
    let restarts = member.restarts();
    let finding = RunningFinding::Restarted { container, restarts, ago, why, code: exit.code };
    let verdict = Verdict::healthy(finding).note_if(note);
    Some(crash::with_fault_behind(member, exit, verdict))
}

fn closed_gate(site: Site<'_>) -> Option<Verdict> {
    let mut gates = site.pod.spec.readiness_gates.iter().flatten().enumerate();
    let (index, gate) = gates.find(|(_, it)| {
        site.pod.condition(&it.condition_type).is_none_or(|it| it.status != "True")
    })?;

    let gate = gate.condition_type.clone();
    let patch = json!({"status": {"conditions": [{"type": gate, "status": "True"}]}});
    let command = patch_command(site, "status", &patch);
    let is_set = site.pod.condition(&gate).is_some();
    let verdict = Verdict::unwell(RunningFinding::Gate { gate: gate.clone(), is_set })
        .at_field(field_of(site.pod, &format!("/spec/readinessGates/{index}/conditionType")));
    Some(verdict.remedy(Remedy::commands(RunningFinding::SetGate { gate }, command)))
}

fn stuck_resize(site: Site<'_>) -> Option<Verdict> {
    let failed = site
        .pod
        .condition("PodResizeInProgress")
        .filter(|it| it.reason.as_deref() == Some("Error"));
    let condition = site.pod.condition("PodResizePending").or(failed)?;
    let finding = RunningFinding::Resize {
        reason: condition.reason.clone().unwrap_or_default(),
        message: one_line(condition.message.as_deref().unwrap_or_default()),
    };

    // The worker's Pod has the resources that are allocated, and its slots those that are in force.
    let changed = site.members().find_map(|member| {
        let wanted = member.slot.spec(site.pod).resources.as_ref();
        let actual = member.slot.actual_resources.as_deref().or(member.spec.resources.as_ref());
        (wanted != actual).then_some((member, actual))
    });
    let Some((member, actual)) = changed else { return Some(Verdict::unwell(finding)) };

    let list = if member.slot.is_init() { "initContainers" } else { "containers" };
    let patch = json!({"spec": {list: [{"name": member.spec.name, "resources": actual}]}});
    let remedy =
        Remedy::commands(RunningFinding::TakeBack {}, patch_command(site, "resize", &patch));
    Some(Verdict::unwell(finding).at_field(member.field("/resources")).remedy(remedy))
}

fn patch_command(site: Site<'_>, subresource: &str, patch: &Value) -> String {
    let patch = quoted(&patch.to_string());
    format!("{} --subresource={subresource} -p {patch}", kubectl("patch", &site.key()))
}

/// The last request in the access log of a Pod, if that has got 403.
pub(in crate::diagnosis) fn forbidden_request(cluster: &Cluster, pod: &Pod) -> Option<Subject> {
    let site = Site::find(cluster, pod)?;
    site.members().find_map(|member| {
        let instance = member.current()?;
        let mut requests = instance.log.lines().filter(|line| !line.text.contains("kube-probe"));
        let last = requests.rfind(|line| line.text.contains("\"GET /"))?;
        let (path, rest) = last.text.split_once("\"GET ")?.1.split_once(' ')?;
        rest.split(' ').nth(1).filter(|status| *status == "403")?;

        let declared = member.spec.ports.iter().flatten().next();
        let url =
            format!("http://{}:{}{path}", pod.ip(), declared.map_or(80, |it| it.container_port));
        Some(Subject::Request { from: Source::Node(Arc::clone(&site.node.name)), url })
    })
}
