//! The cluster's name servers, when they are silent, slow or wrong.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_cluster::{Cluster, NameServerState};
use podlab_engine::SimDuration;
use podlab_model::{Kind, ObjectKey};
use podlab_network::CLUSTER_DNS;
use serde_json::json;

use super::objects::sandbox_key;
use super::walk::{Failure, Symptom, Walk};
use crate::diagnosis::lookup::workload_of;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "name-server-silent" => Silent { server: String },
        "name-server-upstream" => Upstream { host: String, upstream: String },
        "name-server-fails" => Fails { host: String },
        "name-server-ignorant" => Ignorant { host: String, service: ObjectKey },
        "name-server-check-corefile" => CheckCorefile {},
        "name-server-overloaded" => Overloaded { pod: ObjectKey, wait: SimDuration },
        "name-server-limit" => Limit { limit: String },
        "name-server-search-list" => SearchList { host: String, names: usize },
        "name-server-more-cpu" => MoreCpu {},
        "name-server-fewer-questions" => FewerQuestions {},
        "name-server-race" => Race { node: Arc<str>, lost: u64, timeout: SimDuration },
        "name-server-one-at-a-time" => OneAtATime {},
        "name-server-local-cache" => LocalCache {},
    }
}

/// Source: kubeadm's CoreDNS add-on.
const NAMESPACE: &str = "kube-system";
/// A name server that has queries for this long waiting is overloaded.
const QUEUE_MAX: SimDuration = SimDuration::from_millis(100);

/// Puts the step "the name server does not answer" before the reason.
pub(super) fn behind(server: IpAddr, mut failure: Box<Failure>) -> Box<Failure> {
    // A policy says by itself that it is DNS which it drops.
    let subject =
        failure.subject.take_if(|it| it.key().is_none_or(|key| key.kind != Kind::NetworkPolicy));
    if let Some(subject) = subject {
        let step = Verdict::unwell(Finding::Silent { server: server.to_string() });
        failure.verdict = step.followed_by(subject, failure.verdict);
    }
    failure
}

/// No path to it is broken, and yet no answer comes.
pub(super) fn silent(cluster: &Cluster, server: IpAddr) -> Box<Failure> {
    let verdict = Verdict::unwell(Finding::Silent { server: server.to_string() });
    let mut states = cluster.name_servers().into_iter();
    let down = states.find(|state| !state.is_ready && cluster.object(&state.pod).is_some());

    let service =
        (server == CLUSTER_DNS).then(|| ObjectKey::new(Kind::Service, NAMESPACE, "kube-dns"));
    let is_deleted = service.as_ref().is_some_and(|key| cluster.object(key).is_none());
    let suspect = down.filter(|_| !is_deleted).map(|state| state.pod).or(service);
    Failure::new(Symptom::NoName, suspect.into_iter().fold(verdict, Verdict::because_of))
}

pub(super) fn failing(cluster: &Cluster, host: &str, upstream: Option<IpAddr>) -> Box<Failure> {
    let host = host.to_owned();
    let finding = match upstream {
        Some(upstream) => Finding::Upstream { host, upstream: upstream.to_string() },
        None => Finding::Fails { host },
    };
    Failure::new(Symptom::NoName, at_corefile(cluster, Verdict::unwell(finding)))
}

/// The name server denies a Service that exists.
pub(super) fn ignorant(cluster: &Cluster, host: &str, service: &ObjectKey) -> Box<Failure> {
    let verdict =
        Verdict::unwell(Finding::Ignorant { host: host.to_owned(), service: service.clone() });
    Failure::new(Symptom::NoName, at_corefile(cluster, verdict))
}

fn at_corefile(cluster: &Cluster, verdict: Verdict) -> Verdict {
    let key = ObjectKey::new(Kind::ConfigMap, NAMESPACE, "coredns");
    if cluster.object(&key).is_none() {
        return verdict;
    }
    verdict
        .at_field(Field::new(&key, "/data/Corefile"))
        .remedy(Remedy::advice(Finding::CheckCorefile {}))
}

/// The lookup takes so long that the client gives up.
pub(super) fn too_slow(walk: &Walk<'_>, host: &str, took: SimDuration) -> Option<Box<Failure>> {
    let limit = walk.patience.min(walk.client.dns()?.timeout());
    (took >= limit).then(|| overloaded(walk, host))?
}

pub(super) fn overloaded(walk: &Walk<'_>, host: &str) -> Option<Box<Failure>> {
    let cluster = walk.cluster;
    let states = cluster.name_servers().into_iter().filter(|it| it.is_up && it.wait >= QUEUE_MAX);
    let NameServerState { pod, wait, .. } = states.max_by_key(|state| state.wait)?;
    let mut verdict = Verdict::unwell(Finding::Overloaded { pod: pod.clone(), wait });

    let field = Field::new(&pod, "/spec/containers/0/resources/limits/cpu");
    if let Some(limit) = field.value(cluster) {
        let remedy = Remedy::remove(Finding::MoreCpu {}, cluster, &field);
        let limit = limit.as_str().unwrap_or_default().to_owned();
        verdict = verdict.note(Finding::Limit { limit }).at_field(field).remedy(remedy);
    }

    // The names of the search list that come before the host itself are asked for in vain.
    let names = walk.client.dns()?.search_names(host).iter().position(|name| name == host);
    if let Some(names) = names.filter(|names| *names > 0 && host.matches('.').count() > 1) {
        verdict = verdict
            .note(Finding::SearchList { host: host.to_owned(), names })
            .remedy(Remedy::advice(Finding::FewerQuestions {}));
    }
    Some(Failure::at(Symptom::Timeout, pod, verdict))
}

/// The kernel of the client's node loses one of two queries that leave a socket together.
pub(super) fn conntrack_race(walk: &Walk<'_>) -> Option<Box<Failure>> {
    let cluster = walk.cluster;
    let node = walk.client.node()?;
    let dns = walk.client.dns()?;
    let lost = cluster.network().conntrack.insert_failed(node);

    let is_avoided =
        dns.options.iter().any(|it| it.starts_with("single-request") || it == "use-vc");
    let caches = cluster.name_servers();
    let has_cache =
        caches.iter().any(|it| it.is_up && it.node == *node && is_daemon(cluster, &it.pod));
    if lost == 0 || is_avoided || has_cache {
        return None;
    }

    let mut verdict =
        Verdict::unwell(Finding::Race { node: Arc::clone(node), lost, timeout: dns.timeout() });
    if let Some(pod) = walk.client.sandbox().map(sandbox_key) {
        let field = Field::new(&pod, "/spec/dnsConfig/options/-");
        let option = json!({"name": "single-request-reopen"});
        verdict = verdict.remedy(Remedy::set(Finding::OneAtATime {}, cluster, &field, option));
    }
    Some(Failure::new(Symptom::Flaky, verdict.remedy(Remedy::advice(Finding::LocalCache {}))))
}

fn is_daemon(cluster: &Cluster, pod: &ObjectKey) -> bool {
    workload_of(cluster, pod).kind == Kind::DaemonSet
}
