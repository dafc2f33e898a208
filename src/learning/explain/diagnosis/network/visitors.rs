//! How the visitors of a Pod, a workload or a Service have fared, although its status is fine.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::core::Service;
use podlab_model::{Kind, ObjectKey, Pod};

use super::load::departure;
use super::objects::{selected_pods, service_key};
use crate::diagnosis::lookup::{in_namespace, pod_key, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::pod::forbidden_request;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Health, Remedy, Subject, examine};

findings! {
    enum Finding {
        "visitors-are-forbidden" => Forbidden { object: ObjectKey },
    }
}

/// Lost requests are told of for this long.
const LATELY: SimDuration = SimDuration::from_secs(10 * 60);
/// The Pods behind one object are alike.
const PODS_MAX: usize = 10;

/// Like the examiner of the subject, which has the last word unless it finds it healthy.
pub(in crate::diagnosis) fn examine(cluster: &Cluster, subject: &Subject) -> Verdict {
    let mut verdict = examine::examine(cluster, subject);
    let Some(key) = subject.key().filter(|_| verdict.health == Health::Healthy) else {
        return verdict;
    };
    let pods = pods_of(cluster, key);

    if let Some(request) = pods.iter().find_map(|pod| forbidden_request(cluster, pod)) {
        let again = examine::examine(cluster, &request);
        if again.health == Health::Unwell {
            return Verdict { finding: Finding::Forbidden { object: key.clone() }.into(), ..again };
        }
    }

    if let Some(loss) = pods.first().and_then(|pod| recent_loss(cluster, pod)) {
        verdict.notes.insert(0, loss.finding);
        // A trial would call anything a cure, since nothing is wrong now.
        verdict.remedies.extend(loss.remedies.into_iter().map(|it| Remedy::advice(it.advice)));
    }
    verdict
}

/// Whether an object is this workload, one of its Pods, or a Service in front of it.
#[must_use]
pub fn stands_for(cluster: &Cluster, key: &ObjectKey, workload: &ObjectKey) -> bool {
    key == workload
        || pods_of(cluster, key).iter().any(|it| workload_of(cluster, &pod_key(it)) == *workload)
}

fn pods_of(cluster: &Cluster, key: &ObjectKey) -> Vec<Arc<Pod>> {
    let ObjectKey { kind, namespace, name } = key;
    match kind {
        Kind::Pod => Vec::from_iter(read::<Pod>(cluster, namespace, name)),
        Kind::Service => {
            let service = read::<Service>(cluster, namespace, name);
            service.iter().flat_map(|it| selected_pods(cluster, it)).take(PODS_MAX).collect()
        }
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet => {
            let all = in_namespace::<Pod>(cluster, namespace).into_iter();
            let is_own = |pod: &ObjectKey| {
                pod.name.starts_with(&**name) && workload_of(cluster, pod) == *key
            };
            all.filter(|pod| is_own(&pod_key(pod))).take(PODS_MAX).collect()
        }
        _ => Vec::new(),
    }
}

/// Requests that were lost while a sibling of this Pod left their Service.
fn recent_loss(cluster: &Cluster, pod: &Pod) -> Option<Verdict> {
    let key = pod_key(pod);
    cluster.loads().iter().find_map(|load| {
        load.last_failure().filter(|(at, _)| cluster.now().since(*at) < LATELY)?;
        let service = read::<Service>(cluster, &key.namespace, load.spec.host.split('.').next()?)?;
        selected_pods(cluster, &service).iter().find(|it| pod_key(it) == key)?;
        Some(departure(cluster, load, &[service_key(&service)])?.verdict)
    })
}
