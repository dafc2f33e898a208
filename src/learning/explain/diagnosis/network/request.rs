//! Examines a request as if it were sent now.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_cluster::trace::{Prober, Source, Target};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::application::note_on_waiting;
use super::link;
use super::walk::{Failure, Symptom, Walk, http_request};
use crate::diagnosis::Subject;
use crate::diagnosis::lookup::{in_namespace, pod_key, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum Finding {
        "request-answered" => Answered { url: String, from: String, status: u16, backends: Vec<String> },
        "request-arrives" => Arrives { url: String, from: String, backends: Vec<String> },
        "request-fails" => Fails { url: String, from: String, symptom: &'static str, status: u16 },
        "request-share" => Share { failing: usize, backends: usize },
        "request-no-sender" => NoSender { from: String },
        "request-no-url" => NoUrl { url: String },
        "request-sibling" => Sibling { pod: String, sibling: ObjectKey },
        "request-stand-in" => StandIn { pod: String, namespace: Arc<str> },
    }
}

/// How long a person waits for `curl`.
const PATIENCE: SimDuration = SimDuration::from_secs(10);

pub(in crate::diagnosis) fn examine(cluster: &Cluster, source: &Source, url: &str) -> Verdict {
    // `tcp://` is a connection in another protocol than HTTP.
    let bare = url.strip_prefix("tcp://");
    let Some(target) = Target::parse(bare.unwrap_or(url)) else {
        return Verdict::unwell(Finding::NoUrl { url: url.to_owned() });
    };
    let (client, note) = match client_of(cluster, source) {
        Some(found) => found,
        None => return no_sender(cluster, source),
    };

    let request = bare.is_none().then(|| http_request(&client, &target));
    let walk = Walk {
        cluster,
        client,
        request,
        patience: PATIENCE,
        proxies: 0,
        asks_servers: true,
        checks_certificates: true,
    };
    let own = cluster.last_failed_request().filter(|last| last.url == url && last.from == *source);
    let walked = match own.and_then(|last| last.address) {
        Some(address) => walk.to_address(address, target.port),
        None => walk.to_host(target.host, target.port),
    };

    let from = source_text(source);
    let subject = Subject::Request { from: source.clone(), url: url.to_owned() };
    let url = url.to_owned();
    let verdict = match walked {
        Ok(arrival) => {
            let waiting = note_on_waiting(cluster, &arrival);
            let finding = match arrival.status {
                Some(status) => Finding::Answered { url, from, status, backends: arrival.backends },
                None => Finding::Arrives { url, from, backends: arrival.backends },
            };
            Verdict::healthy(finding).note_if(waiting)
        }
        Err(failure) => {
            let status = if let Symptom::Status(status) = failure.symptom { status } else { 0 };
            let finding = Finding::Fails { url, from, symptom: failure.symptom.as_str(), status };
            with_failure(Verdict::unwell(finding), subject, *failure)
        }
    };
    verdict.note_if(note)
}

/// Adds the reason to the verdict about a request, or about a client's requests.
pub(super) fn with_failure(verdict: Verdict, own: Subject, failure: Failure) -> Verdict {
    let share = failure.share.map(|(failing, backends)| Finding::Share { failing, backends });
    verdict.note_if(share).followed_by(failure.subject.unwrap_or(own), failure.verdict)
}

/// `outside` for a text to choose by, or what kubectl calls it.
fn source_text(source: &Source) -> String {
    match source {
        Source::Pod(_, name) => format!("pod/{name}"),
        Source::Node(name) => name.to_string(),
        Source::Outside => "outside".to_owned(),
    }
}

pub(super) fn no_sender(cluster: &Cluster, source: &Source) -> Verdict {
    let verdict = Verdict::unwell(Finding::NoSender { from: source_text(source) });
    match source {
        Source::Pod(namespace, name) => {
            verdict.because_of(ObjectKey::new(Kind::Pod, &**namespace, &**name))
        }
        Source::Node(name) => {
            link::absent_machine(cluster, name).into_iter().fold(verdict, Verdict::because_of)
        }
        Source::Outside => verdict,
    }
}

/// The sender, or one like it in place of a Pod that has ended: that of `kubectl run --rm`, or one
/// that a rollout has replaced.
fn client_of<'c>(cluster: &'c Cluster, source: &Source) -> Option<(Prober<'c>, Option<Finding>)> {
    let Source::Pod(namespace, name) = source else { return Some((cluster.prober(source)?, None)) };
    if let Some(client) = cluster.prober(source) {
        return Some((client, None));
    }
    if read::<Pod>(cluster, namespace, name).is_some_and(|pod| pod.is_active()) {
        return None;
    }

    let pod = source_text(source);
    let pods = in_namespace::<Pod>(cluster, namespace);
    let Some(sibling) =
        pods.iter().filter(|it| it.is_active()).find(|it| is_sibling(cluster, it, name))
    else {
        let note = Finding::StandIn { pod, namespace: Arc::clone(namespace) };
        return Some((stand_in(cluster, namespace)?, Some(note)));
    };

    let key = pod_key(sibling);
    let client = cluster.prober(&Source::Pod(Arc::clone(namespace), Arc::clone(&key.name)))?;
    Some((client, Some(Finding::Sibling { pod, sibling: key })))
}

/// Whether a Pod belongs to the workload after which another was named.
fn is_sibling(cluster: &Cluster, pod: &Pod, name: &str) -> bool {
    let Some(owner) = pod.metadata.controller() else { return false };
    let stem = name.split('-').next().unwrap_or(name);
    owner.name.starts_with(stem) && {
        let workload = workload_of(cluster, &pod_key(pod));
        name.starts_with(&format!("{}-", workload.name))
    }
}

/// A client on a working node that resolves names as a Pod of the namespace does.
pub(super) fn stand_in<'c>(cluster: &'c Cluster, namespace: &str) -> Option<Prober<'c>> {
    let node =
        cluster.nodes().iter().find(|node| link::absent_machine(cluster, &node.name).is_none())?;
    Some(cluster.prober(&Source::Node(Arc::clone(&node.name)))?.in_namespace(namespace))
}
