//! ResourceQuotas and LimitRanges. One that is merely used up does its job; it is unwell while it
//! keeps a workload from its Pods.

use podlab_cluster::Cluster;
use podlab_model::core::ResourceQuota;
use podlab_model::{Object, ObjectKey, Quantity};

use super::controller;
use crate::diagnosis::Subject;
use crate::diagnosis::any_object;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum Finding {
        "limits-refuse" => Refuse { object: ObjectKey, workload: ObjectKey },
        "limits-quota-usage" => QuotaUsage { object: ObjectKey, usage: Vec<String> },
        "limits-quota-used-up" => QuotaUsedUp { resources: Vec<String> },
        "limits-quota-not-counted" => QuotaNotCounted { object: ObjectKey },
    }
}

/// So many of the failing workloads of a namespace are examined.
const WORKLOADS_MAX: usize = 8;

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    if let Some(workload) = refused_workload(cluster, &object.key()) {
        let finding = Finding::Refuse { object: object.key(), workload: workload.clone() };
        return Verdict::unwell(finding).because_of(workload);
    }

    match object {
        Object::ResourceQuota(quota) => usage(cluster, object, quota),
        _ => any_object::examine(cluster, object),
    }
}

fn refused_workload(cluster: &Cluster, limit: &ObjectKey) -> Option<ObjectKey> {
    let runners = cluster.leading_manager()?.runners().iter();
    let failing = runners.flat_map(|runner| runner.failing()).map(|(key, _)| key);
    let workloads =
        failing.filter(|key| key.namespace == limit.namespace && key.kind != limit.kind);

    let this = Subject::Object(limit.clone());
    let mut objects = workloads.filter_map(|key| cluster.object(key)).take(WORKLOADS_MAX);
    let refused = objects.find(|object| {
        let is_limit = matches!(object, Object::ResourceQuota(_) | Object::LimitRange(_));
        !is_limit && super::examine(cluster, object).further.iter().any(|link| link.subject == this)
    })?;
    Some(refused.key())
}

fn usage(cluster: &Cluster, object: &Object, quota: &ResourceQuota) -> Verdict {
    let status = quota.status.clone().unwrap_or_default();
    let wanted = quota.spec.as_ref().and_then(|spec| spec.hard.clone()).unwrap_or_default();
    if wanted.is_empty() {
        return any_object::examine(cluster, object);
    }
    if status.hard.as_ref() != Some(&wanted) {
        let symptom = Verdict::progressing(Finding::QuotaNotCounted { object: object.key() });
        return controller::absent(cluster, object, &symptom).unwrap_or(symptom);
    }

    let mut usage = Vec::new();
    let mut resources = Vec::new();
    for (resource, hard) in &wanted {
        let used = status.used.as_ref().and_then(|used| used.get(resource));
        let used = used.and_then(|used| Quantity::try_from(used).ok()).unwrap_or(Quantity::ZERO);
        usage.push(format!("{resource} {used}/{}", hard.0));
        if Quantity::try_from(hard).is_ok_and(|hard| used >= hard) {
            resources.push(resource.clone());
        }
    }

    let note = (!resources.is_empty()).then_some(Finding::QuotaUsedUp { resources });
    Verdict::healthy(Finding::QuotaUsage { object: object.key(), usage }).note_if(note)
}
