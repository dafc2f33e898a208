//! What each ResourceQuota allows, how much of that is used, and whom it has refused.

use podlab_model::core::ResourceQuota;
use podlab_model::metav1::WireQuantity;
use podlab_model::{Kind, Meta, Object, Quantity, Resource};
use podlab_session::RolloutStatus;

use crate::context::Context;

pub struct Quota {
    /// `NAMESPACE/NAME`
    pub name: String,
    pub limits: Vec<Limit>,
    /// For each workload that gets no Pods because of it: `deployment/web: ERROR`.
    pub refusals: Vec<String>,
}

pub struct Limit {
    /// `requests.cpu`
    pub resource: String,
    pub used: Amount,
    pub hard: Amount,
}

pub struct Amount {
    /// As the object has it, or `?` while the controller has not counted.
    pub text: String,
    pub thousandths: u64,
}

impl Amount {
    fn of(quantity: Option<&WireQuantity>) -> Self {
        Self { text: quantity.map_or("?", |it| &it.0).to_owned(), thousandths: milli(quantity) }
    }
}

/// A quantity in thousandths; 0 if it is absent, invalid or negative.
#[must_use]
pub fn milli(quantity: Option<&WireQuantity>) -> u64 {
    let read = quantity.and_then(|wire| Quantity::try_from(wire).ok());
    read.map_or(0, |quantity| u64::try_from(quantity.milli_value()).unwrap_or(0))
}

/// By namespace and name.
#[must_use]
pub fn all(context: &Context<'_>) -> Vec<Quota> {
    let objects = context.objects(Kind::ResourceQuota).iter().filter_map(ResourceQuota::of);
    objects.map(|it| Quota::of(context, it)).collect()
}

impl Quota {
    fn of(context: &Context<'_>, quota: &ResourceQuota) -> Self {
        let hard = quota.spec.as_ref().and_then(|spec| spec.hard.as_ref());
        let used = quota.status.as_ref().and_then(|status| status.used.as_ref());
        let limits = hard.into_iter().flatten().map(|(resource, hard)| Limit {
            resource: resource.clone(),
            used: Amount::of(used.and_then(|used| used.get(resource))),
            hard: Amount::of(Some(hard)),
        });

        Self {
            name: format!("{}/{}", quota.metadata.namespace(), quota.metadata.name()),
            limits: limits.collect(),
            refusals: refusals(context, quota),
        }
    }
}

fn refusals(context: &Context<'_>, quota: &ResourceQuota) -> Vec<String> {
    let Some(cluster) = context.cluster() else { return Vec::new() };
    // Kubernetes keeps only the message. The comma keeps the quota `a` from matching that of `ab`.
    let marker = format!("exceeded quota: {},", quota.metadata.name());

    let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Job];
    let workloads = kinds.into_iter().flat_map(|kind| context.objects(kind)).map(Object::key);
    let own = workloads.filter(|key| *key.namespace == *quota.metadata.namespace());
    let refusal = |key| match cluster.rollout_status(&key)? {
        RolloutStatus::CreateFailed(text) if text.contains(&marker) => {
            Some(format!("{key}: {text}"))
        }
        _ => None,
    };
    own.filter_map(refusal).collect()
}
