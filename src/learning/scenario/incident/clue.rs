//! The shortest way from a symptom to its mistake, with the tools that a real cluster has. It is
//! read off the broken cluster, so what it quotes is what the learner sees.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::core::{Event, PersistentVolumeClaim, Service};
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use super::operator::Mistake;
use super::site::Edit;
use super::stage::{Stage, Symptom, has_restarted, namespace_option, pods_of};

/// A quotation is cut to this many characters.
const QUOTATION_MAX: usize = 260;
/// An error counts only if it is logged again within this time.
const LOG_TIME: SimDuration = SimDuration::from_secs(5);
/// Of the workloads that log errors, the way visits no more than these.
const LOGS_MAX: usize = 2;
/// Programs put one of these into a line that says what is wrong.
const ALARMS: [&str; 8] =
    ["error", "fatal", "emerg", "denied", "can't", "cannot", "not set", "failed"];

pub(super) struct Clue {
    pub(super) looks: Vec<Look>,
}

/// A command, and the part of its output that leads on.
pub(super) struct Look {
    pub(super) command: String,
    pub(super) sight: Option<String>,
}

impl Look {
    fn at(command: String) -> Self {
        Self { command, sight: None }
    }

    fn seeing(command: String, sight: &str) -> Self {
        let mut words = sight.split_whitespace().collect::<Vec<_>>().join(" ");
        if let Some((end, _)) = words.char_indices().nth(QUOTATION_MAX) {
            words.replace_range(end.., "…");
        }
        Self { command, sight: Some(words) }
    }
}

impl Clue {
    pub(super) fn find(
        stage: &Stage<'_>,
        cluster: &Cluster,
        symptom: &Symptom,
        mistake: &Mistake,
    ) -> Self {
        if let Some(fault) = mistake.fault() {
            let commands = ["kubectl get nodes".to_owned(), fault.evidence.clone()];
            return Self { looks: commands.map(Look::at).into() };
        }

        let namespaces = stage.namespaces(cluster);
        let jobs =
            cluster.objects(Kind::Job).into_iter().filter(|it| namespaces.contains(it.namespace()));
        let workloads: Vec<Object> = stage.workloads(cluster).collect();
        let workers: Vec<Object> = jobs.chain(workloads.iter().cloned()).collect();
        let pods: Vec<_> = workers.iter().flat_map(|it| pods_of(cluster, it)).collect();
        let is_stuck = |pod: &&Arc<Pod>| !pod.is_ready() || has_restarted(pod, cluster.now());
        let stuck: Vec<&Arc<Pod>> = pods.iter().filter(is_stuck).collect();

        // What cannot even start is nearer to the cause than what fails for the lack of it.
        let mut looks = refused_pods(cluster, &workloads)
            .or_else(|| stuck.iter().find_map(|pod| not_started(cluster, pod)))
            .or_else(|| stuck.iter().find_map(|pod| ended(cluster, pod)))
            .or_else(|| stuck.iter().find_map(|pod| failing_probe(cluster, pod)))
            .or_else(|| empty_service(stage, cluster))
            .or_else(|| logged_errors(cluster, &workers))
            .unwrap_or_else(|| request(stage, symptom));

        looks.extend(mistake.edit().map(|edit| at_mistake(stage, cluster, edit)));
        Self { looks }
    }
}

/// The command that shows the mistake itself.
fn at_mistake(stage: &Stage<'_>, cluster: &Cluster, edit: &Edit) -> Look {
    let Some(object) = &edit.object else {
        return Look::at(format!("cat ~/{}", stage.application.path(&edit.file)));
    };

    let all = Kind::from_word(&object.kind).into_iter().flat_map(|kind| cluster.objects(kind));
    let mut named = all.filter(|it| it.name() == object.name).map(|it| it.key());
    Look::at(match named.find(|key| &*key.namespace != "default") {
        Some(key) => format!("kubectl get {key}{} -o yaml", namespace_option(&key)),
        // It is missing, in the wrong namespace, or of a kind that the cluster has defined.
        None => format!("kubectl get {} -A", object.kind),
    })
}

fn last_warning(cluster: &Cluster, key: &ObjectKey) -> Option<Arc<Event>> {
    let warnings = cluster.events_about(key).into_iter().filter(|event| {
        let is_only_a_delay = event.reason.as_deref() == Some("BackOff");
        let message = event.message.as_deref().unwrap_or_default();
        event.type_.as_deref() == Some("Warning") && !is_only_a_delay && !message.contains("Image")
    });
    warnings.max_by_key(|event| event.metadata.revision())
}

fn pod_key(pod: &Pod) -> ObjectKey {
    ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name())
}

fn list_pods(pod: &Pod) -> Look {
    Look::at(format!("kubectl get pods -n {}", pod.metadata.namespace()))
}

/// Names the Pod by a label, since its name depends on the seed.
fn pod_command(verb: &str, pod: &Pod) -> String {
    let labels = pod.metadata.label_map().iter();
    let mut own = labels.filter(|(key, _)| {
        ["app", "component", "job-name"].contains(&key.as_str()) || key.ends_with("/name")
    });
    let target = match own.next() {
        Some((key, value)) => format!("-l {key}={value}"),
        None => pod.metadata.name().to_owned(),
    };
    format!("kubectl {verb} {target} -n {}", pod.metadata.namespace())
}

fn refused_pods(cluster: &Cluster, workloads: &[Object]) -> Option<Vec<Look>> {
    let lacks_pods = |workload: &&Object| {
        let wanted = workload.to_value()["spec"]["replicas"].as_u64().unwrap_or(1);
        (pods_of(cluster, workload).len() as u64) < wanted
    };
    let namespace = workloads.iter().find(lacks_pods)?.namespace();

    let refusal =
        cluster.latest_events().find(|it| it.reason.as_deref() == Some("FailedCreate"))?;
    let message = refusal.message.as_deref()?;
    let events = format!("kubectl get events -n {namespace} --field-selector reason=FailedCreate");
    Some(vec![
        Look::at(format!("kubectl get all -n {namespace}")),
        Look::seeing(events, message.split_once("forbidden: ").map_or(message, |(_, why)| why)),
    ])
}

fn not_started(cluster: &Cluster, pod: &Pod) -> Option<Vec<Look>> {
    let warning = last_warning(cluster, &pod_key(pod))?;
    let message =
        warning.message.as_deref().filter(|_| warning.reason.as_deref() != Some("Unhealthy"))?;
    let has_run = pod.container_statuses().iter().any(|it| it.restart_count > 0);
    let is_stale = pod.phase() == "Running" && !has_run;
    let is_placed =
        warning.reason.as_deref() == Some("FailedScheduling") && !pod.node_name().is_empty();
    let looks = [list_pods(pod), Look::seeing(pod_command("describe pods", pod), message)];
    (!is_stale && !is_placed)
        .then(|| looks.into_iter().chain(unbound_claim(cluster, pod)).collect())
}

fn unbound_claim(cluster: &Cluster, pod: &Pod) -> Option<Look> {
    let namespace = pod.metadata.namespace();
    cluster.all::<PersistentVolumeClaim>().iter().find_map(|claim| {
        let is_unbound =
            claim.metadata.namespace() == namespace && claim.spec.as_ref()?.volume_name.is_none();
        let key = ObjectKey::new(Kind::PersistentVolumeClaim, namespace, claim.metadata.name());
        let warning = last_warning(cluster, &key).filter(|_| is_unbound)?;
        Some(Look::seeing(
            format!("kubectl describe pvc -n {namespace}"),
            warning.message.as_deref()?,
        ))
    })
}

fn ended(cluster: &Cluster, pod: &Pod) -> Option<Vec<Look>> {
    let mut last_states = pod.container_statuses().iter().filter_map(|it| it.last_state.as_ref());
    let end = last_states.find_map(|state| state.terminated.as_ref())?;
    let describe = pod_command("describe pods", pod);
    if end.reason.as_deref() == Some("OOMKilled") {
        return Some(vec![list_pods(pod), Look::seeing(describe, "Reason: OOMKilled")]);
    }

    let warning = last_warning(cluster, &pod_key(pod));
    let message = warning.as_ref().and_then(|it| it.message.as_deref());
    let look = match message.filter(|it| it.starts_with("Liveness") || it.starts_with("Startup")) {
        Some(message) => Look::seeing(describe, message),
        None => {
            let log = cluster.logs(&pod_key(pod), true).ok()?;
            let line = error_in(&log).or(log.lines().next_back())?;
            Look::seeing(pod_command("logs", pod), line)
        }
    };
    Some(vec![list_pods(pod), look])
}

fn failing_probe(cluster: &Cluster, pod: &Pod) -> Option<Vec<Look>> {
    let warning = last_warning(cluster, &pod_key(pod))?;
    let look = Look::seeing(pod_command("describe pods", pod), warning.message.as_deref()?);
    Some(vec![list_pods(pod), look])
}

fn empty_service(stage: &Stage<'_>, cluster: &Cluster) -> Option<Vec<Look>> {
    let namespaces = stage.namespaces(cluster);
    let slices = cluster.all::<EndpointSlice>();
    let service = cluster.all::<Service>().into_iter().find(|service| {
        let name = Some(service.metadata.name());
        let mut own =
            slices.iter().filter(|it| it.metadata.label("kubernetes.io/service-name") == name);
        let leads_on = own.any(|it| it.endpoints.iter().flatten().next().is_some());
        namespaces.contains(service.metadata.namespace()) && !leads_on
    })?;

    let [name, namespace] = [service.metadata.name(), service.metadata.namespace()];
    Some(vec![
        Look::seeing(format!("kubectl get endpoints -n {namespace}"), &format!("{name} <none>")),
        Look::at(format!("kubectl get pods -n {namespace} --show-labels")),
    ])
}

fn logged_errors(cluster: &Cluster, workloads: &[Object]) -> Option<Vec<Look>> {
    let mut later = cluster.clone();
    later.run_until(cluster.now() + LOG_TIME);

    let looks = workloads.iter().filter_map(|workload| {
        pods_of(cluster, workload).iter().find_map(|pod| {
            let [old, new] = [cluster, &later].map(|it| it.logs(&pod_key(pod), false).ok());
            let news = new.as_deref()?.strip_prefix(old.as_deref()?)?;
            Some(Look::seeing(pod_command("logs", pod), error_in(news)?))
        })
    });
    Some(looks.take(LOGS_MAX).collect::<Vec<_>>()).filter(|looks| !looks.is_empty())
}

fn error_in(log: &str) -> Option<&str> {
    log.lines().rev().find(|line| ALARMS.iter().any(|word| line.to_lowercase().contains(word)))
}

/// Nothing in the application complains, so the request does not get that far.
fn request(stage: &Stage<'_>, symptom: &Symptom) -> Vec<Look> {
    let Symptom::Journey(name) = symptom else { return Vec::new() };
    let journey = stage.journeys.iter().filter(|it| it.name == *name && !it.is_internal);
    journey.map(|journey| Look::at(format!("curl -i -m 3 {}", journey.url))).collect()
}
