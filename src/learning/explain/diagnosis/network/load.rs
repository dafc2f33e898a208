//! Examines the requests of a scenario's client: what it has lost lately, and why.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_cluster::trace::{Source, Target, visitor};
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::kernel::bandwidth::Throttling;
use podlab_model::core::Service;
use podlab_model::{Kind, ObjectKey};
use podlab_network::{Load, LoadSource, LoadStats, Outcome};

use super::objects::selected_pods;
use super::request::{no_sender, with_failure};
use super::walk::{Failure, Symptom, Walk, Walked, http_request};
use super::{application, dns, name_server};
use crate::diagnosis::lookup::{pod_key, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::pod::{is_too_slow, throttled_in};
use crate::diagnosis::verdict::{Because, Verdict};
use crate::diagnosis::{Culprit, Field, Health, Remedy, Root, Subject, diagnose};

findings! {
    enum Finding {
        "load-works" => Works { name: Arc<str>, url: String, requests: u64, window: SimDuration },
        "load-recovered" => Recovered { name: Arc<str>, url: String },
        "load-idle" => Idle { name: Arc<str>, url: String },
        "load-unknown" => Unknown { name: Arc<str> },
        "load-loses" => Loses { name: Arc<str>, url: String, lost: u64, requests: u64, outcome: &'static str },
        "load-waits" => Waits { name: Arc<str>, url: String },
        "load-lost-earlier" => LostEarlier { lost: u64, ago: SimDuration },
        "load-not-now" => NotNow {},
        "load-keeps-connections" => KeepsConnections { connections: u32 },
        "load-server-falls-behind" => FallsBehind { pod: ObjectKey },
        "load-pod-left" => PodLeft { pod: ObjectKey, service: ObjectKey, outcome: &'static str },
        "load-only-pod" => OnlyPod { workload: ObjectKey, pod: ObjectKey },
        "load-two-replicas" => TwoReplicas { workload: ObjectKey },
        "load-pre-stop" => PreStop { workload: ObjectKey },
        "load-drain" => Drain {},
        "load-readiness" => Readiness { workload: ObjectKey },
    }
}

/// A client is judged by what it has sent in this time.
const WINDOW: SimDuration = SimDuration::from_secs(10);
/// If nothing is found, a client is well again once it has lost nothing for this long.
const CALM: SimDuration = SimDuration::from_secs(3);
/// A Pod can lose requests until its grace period ends. Source: the default of
/// `terminationGracePeriodSeconds`, and a second for the client to notice.
const LEAVING_MAX: SimDuration = SimDuration::from_secs(31);
/// It refuses new connections only until the rules of every node have dropped it.
const STALE_RULES_MAX: SimDuration = SimDuration::from_secs(6);

pub(in crate::diagnosis) fn examine(cluster: &Cluster, name: &Arc<str>) -> Verdict {
    let Some(load) = cluster.loads().iter().find(|load| load.spec.name == *name) else {
        return Verdict::unwell(Finding::Unknown { name: Arc::clone(name) });
    };
    let spec = &load.spec;
    let source = match &spec.stand {
        LoadSource::Node(node) => Source::Node(Arc::clone(node)),
        LoadSource::Pod(namespace, pod) => Source::Pod(Arc::clone(namespace), Arc::clone(pod)),
        LoadSource::Outside => Source::Outside,
    };
    let Some(client) = visitor(cluster, spec).or_else(|| cluster.prober(&source)) else {
        return no_sender(cluster, &source);
    };

    let recent = load.since(cluster.now().saturating_sub(WINDOW + spec.timeout));
    let failed_ago = load.last_failure().map(|(at, _)| cluster.now().since(at));
    let has_failed = failed_ago.is_some_and(|ago| ago < WINDOW);

    let target =
        Target { host: &spec.host, port: spec.port, path: &spec.path, is_secure: spec.is_secure };
    let client = client.in_namespace(&spec.namespace);
    let request = Some(http_request(&client, &target));
    let walk = Walk {
        cluster,
        client,
        request,
        patience: spec.timeout,
        proxies: 0,
        asks_servers: has_failed,
        checks_certificates: spec.route.is_none(),
    };
    let walked = walk.to_host(&spec.host, spec.port);

    if has_failed || recent.total() == 0 {
        return judge_losses(&walk, load, recent, walked);
    }
    let requests = load.since(cluster.now().saturating_sub(WINDOW)).total();
    let finding =
        Finding::Works { name: Arc::clone(name), url: url_of(load), requests, window: WINDOW };
    let arrival = walked.unwrap_or_default();
    let verdict =
        Verdict::healthy(finding).note_if(application::note_on_waiting(cluster, &arrival));
    with_past(cluster, verdict, load, &arrival.services)
}

fn judge_losses(walk: &Walk<'_>, load: &Load, recent: LoadStats, walked: Walked) -> Verdict {
    let cluster = walk.cluster;
    let name = Arc::clone(&load.spec.name);
    let subject = Subject::Load(Arc::clone(&name));
    let url = url_of(load);

    let Some((failed_at, outcome)) = load.last_failure().filter(|_| recent.lost() > 0) else {
        return match walked {
            Ok(_) if recent.total() > 0 => Verdict::healthy(Finding::Recovered { name, url }),
            Ok(_) => Verdict::progressing(Finding::Idle { name, url }),
            Err(failure) => {
                with_failure(Verdict::unwell(Finding::Waits { name, url }), subject, *failure)
            }
        };
    };

    let is_calm = cluster.now().since(failed_at) >= CALM;
    let failure = match walked {
        // A gap that is closing by itself comes from the Pod that has left.
        Err(failure) => Some(gap(cluster, load, &failure).unwrap_or(failure)),
        Ok(arrival) => match sporadic(walk, load, outcome) {
            None if is_calm => {
                let verdict = Verdict::healthy(Finding::Recovered { name, url });
                return with_past(cluster, verdict, load, &arrival.services);
            }
            found => found
                .or_else(|| throttled(walk, outcome, &arrival.throttled))
                .or_else(|| departure(cluster, load, suspects(load, &arrival.services))),
        },
    };

    let lost = Outcome::ALL.into_iter().filter(|outcome| *outcome != Outcome::Ok);
    let commonest = lost.max_by_key(|outcome| recent.of(*outcome)).unwrap_or(outcome);
    let verdict = Verdict::unwell(Finding::Loses {
        name,
        url,
        lost: recent.lost(),
        requests: recent.total(),
        outcome: outcome_name(commonest),
    });

    let connections = load.spec.connections;
    let verdict =
        verdict.note_if((connections > 0).then_some(Finding::KeepsConnections { connections }));
    match failure {
        Some(failure) => with_failure(verdict, subject, *failure),
        None => verdict.note(Finding::NotNow {}),
    }
}

/// What fails only some lookups, so that a single one may well succeed.
fn sporadic(walk: &Walk<'_>, load: &Load, outcome: Outcome) -> Option<Box<Failure>> {
    let host = &load.spec.host;
    if !matches!(outcome, Outcome::NoName | Outcome::TimedOut)
        || podlab_cluster::entrance_of(walk.cluster, &load.spec).is_some()
        || host.parse::<std::net::IpAddr>().is_ok()
    {
        return None;
    }

    let server = *walk.client.dns()?.nameservers.first()?;
    name_server::overloaded(walk, host)
        .or_else(|| dns::unreachable_server(walk, server))
        .or_else(|| name_server::conntrack_race(walk))
}

/// A server that lacks CPU still answers some requests, so a single one may well succeed.
fn throttled(walk: &Walk<'_>, outcome: Outcome, pods: &[ObjectKey]) -> Option<Box<Failure>> {
    // With `Wrong`, its queue has been full.
    let is_cause = |_: &str, throttling| match (outcome, throttling) {
        (Outcome::TimedOut, _) => is_too_slow(throttling, walk.patience),
        (Outcome::Wrong, Throttling::Requests(_)) => true,
        _ => false,
    };
    pods.iter().find_map(|pod| {
        let cause = throttled_in(walk.cluster, pod, &is_cause)?;
        let verdict = Verdict::unwell(Finding::FallsBehind { pod: pod.clone() });
        Some(Failure::at(Symptom::Flaky, pod.clone(), verdict.followed_by(pod.clone(), cause)))
    })
}

/// Tells a client that is well of what it has lost before.
fn with_past(cluster: &Cluster, verdict: Verdict, load: &Load, services: &[ObjectKey]) -> Verdict {
    let Some((at, _)) = load.last_failure() else { return verdict };
    let mut verdict = verdict
        .note(Finding::LostEarlier { lost: load.total().lost(), ago: cluster.now().since(at) });

    if let Some(failure) = departure(cluster, load, suspects(load, services)) {
        verdict.notes.push(failure.verdict.finding);
        verdict.notes.extend(failure.verdict.remedies.into_iter().map(|remedy| remedy.advice));
    }
    verdict
}

/// An HTTP error was an answer from the first Service, so no Pod that left it was the cause.
fn suspects<'s>(load: &Load, services: &'s [ObjectKey]) -> &'s [ObjectKey] {
    match (load.last_failure(), services) {
        (Some((_, Outcome::Wrong | Outcome::AssumedCall)), [_, behind @ ..]) => behind,
        _ => services,
    }
}

/// The last request was lost while a Pod left its Service, as in a rollout. The remedies cannot be
/// tried, since the losses end by themselves when the rollout does.
pub(super) fn departure(
    cluster: &Cluster,
    load: &Load,
    services: &[ObjectKey],
) -> Option<Box<Failure>> {
    let (failed_at, outcome) = load.last_failure()?;
    let (key, removed) = cluster
        .network()
        .removed_endpoints()
        .filter_map(|removed| {
            let (namespace, name) = &removed.service;
            let key =
                services.iter().find(|key| key.namespace == *namespace && key.name == *name)?;
            is_about_then(removed.at, failed_at, outcome, load).then_some((key, removed))
        })
        .last()?;

    let pod = ObjectKey::new(Kind::Pod, &*key.namespace, &*removed.pod);
    let finding =
        Finding::PodLeft { pod: pod.clone(), service: key.clone(), outcome: outcome_name(outcome) };
    let mut verdict = Verdict::unwell(finding);

    let service = read::<Service>(cluster, &key.namespace, &key.name)?;
    let sibling = selected_pods(cluster, &service).into_iter().find(|pod| pod.is_active())?;
    let workload = workload_of(cluster, &pod_key(&sibling));
    let container = sibling.spec.containers.first()?;
    let field = Field::new(&pod_key(&sibling), "/spec/containers/0");

    // A Pod that is still there was not stopped: it has become unready.
    if read::<podlab_model::Pod>(cluster, &pod.namespace, &pod.name)
        .is_some_and(|pod| pod.is_active())
    {
        return Some(Failure::at(Symptom::Flaky, key.clone(), verdict.because_of(pod)));
    }
    // With one Pod there is a gap until the next is ready, however gracefully it leaves.
    if let Some(single) = single_replica(cluster, &workload, &pod) {
        return Some(Failure::at(Symptom::Flaky, key.clone(), single));
    }
    if outcome == Outcome::Reset {
        verdict = verdict.remedy(Remedy::advice(Finding::Drain {}));
    }
    if container.lifecycle.as_ref().is_none_or(|hooks| hooks.pre_stop.is_none()) {
        let advice = Remedy::advice(Finding::PreStop { workload: workload.clone() });
        verdict = verdict.at_field(field.child("lifecycle").child("preStop")).remedy(advice);
    }
    if container.readiness_probe.is_none() {
        verdict = verdict.remedy(Remedy::advice(Finding::Readiness { workload }));
    }
    Some(Failure::at(Symptom::Flaky, key.clone(), verdict))
}

/// For a Service that has no endpoints while the only Pod of its workload is being replaced.
fn gap(cluster: &Cluster, load: &Load, failure: &Failure) -> Option<Box<Failure>> {
    let service = failure.subject.as_ref()?.key().filter(|key| key.kind == Kind::Service)?;
    let is_waiting = match &failure.verdict.because {
        Because::Of(next) => diagnose(cluster, next).health != Health::Unwell,
        Because::Unknown | Because::Root(_) => failure.verdict.health != Health::Unwell,
    };
    let left = departure(cluster, load, std::slice::from_ref(service)).filter(|_| is_waiting)?;
    matches!(&left.verdict.because, Because::Root(Culprit::Field(it)) if it.pointer == "/spec/replicas").then_some(left)
}

/// `None` unless the workload has one replica, whose Pod was evicted or deleted. In a rollout the
/// new Pod comes first.
fn single_replica(cluster: &Cluster, workload: &ObjectKey, pod: &ObjectKey) -> Option<Verdict> {
    let field = Field::new(workload, "/spec/replicas");
    field.value(cluster).filter(|replicas| *replicas == 1)?;
    let deletion = Root::find(cluster, Culprit::deletion(cluster, pod)?).cause?;
    if cluster.trace().get(deletion)?.actor.contains("controller") {
        return None;
    }

    let remedy =
        Remedy::set(Finding::TwoReplicas { workload: workload.clone() }, cluster, &field, 2.into());
    let finding = Finding::OnlyPod { workload: workload.clone(), pod: pod.clone() };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// A process stops a moment before the EndpointSlice says so.
fn is_about_then(removed_at: SimTime, failed_at: SimTime, outcome: Outcome, load: &Load) -> bool {
    let longest = if outcome == Outcome::Refused { STALE_RULES_MAX } else { LEAVING_MAX };
    removed_at <= failed_at + SimDuration::from_secs(1)
        && failed_at <= removed_at + longest + load.spec.timeout
}

/// For a text to choose by.
fn outcome_name(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok | Outcome::Wrong | Outcome::AssumedCall => "status",
        Outcome::NoName => "name",
        Outcome::Refused => "refused",
        Outcome::Reset => "reset",
        Outcome::TimedOut | Outcome::Denied => "timeout",
        Outcome::Untrusted => "tls",
    }
}

fn url_of(load: &Load) -> String {
    let spec = &load.spec;
    let (scheme, usual) = if spec.is_secure { ("https", 443) } else { ("http", 80) };
    let port = if spec.port == usual { String::new() } else { format!(":{}", spec.port) };
    format!("{scheme}://{}{port}{}", spec.host, spec.path.trim_end_matches('/'))
}
