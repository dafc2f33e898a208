//! A ResourceQuota: how full it is, who fills it, and what did not fit.

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::Sort;
use podlab_model::core::ResourceQuota;
use podlab_model::resources::{pod_limits, pod_requests};
use podlab_model::{Kind, Meta, Pod, Quantity, Resource};

use crate::mark::Id;
use crate::source::Source;
use crate::workload::Family;

/// More Pods than this are not told apart.
const SHARES_MAX: usize = 40;

#[derive(Clone, Debug, Serialize)]
pub struct Quota {
    pub id: Id,
    /// By the name of the resource.
    pub meters: Vec<QuotaMeter>,
}

impl Quota {
    /// Whether more of some resource is used than it allows.
    #[must_use]
    pub fn is_exceeded(&self) -> bool {
        self.meters.iter().any(|meter| meter.used.milli > meter.hard.milli)
    }
}

#[derive(Clone, Debug, Serialize)]
pub struct QuotaMeter {
    /// Such as `requests.cpu`.
    pub resource: String,
    pub used: Amount,
    pub hard: Amount,
    /// What each Pod takes. Empty unless they add up to what is used.
    pub shares: Vec<Share>,
    /// The Pod that was refused because it would exceed this limit.
    pub next: Option<Share>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Share {
    pub workload: Arc<str>,
    pub amount: Amount,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Amount {
    pub milli: i64,
    /// As kubectl writes it.
    pub text: String,
}

impl From<Quantity> for Amount {
    fn from(quantity: Quantity) -> Self {
        Self { milli: quantity.milli_value(), text: quantity.to_string() }
    }
}

pub(crate) fn all(source: &Source<'_>, namespace: &str, families: &[Family<'_>]) -> Vec<Quota> {
    let quotas: Vec<_> = source.all::<ResourceQuota>(namespace).collect();
    if quotas.is_empty() {
        return Vec::new();
    }

    let denied =
        |family: &Family<'_>| Some((family.head.shared_name(), family.denial_message(source)?));
    let denials: Vec<(Arc<str>, String)> = families.iter().filter_map(denied).collect();

    let quota = |quota: &Arc<ResourceQuota>| {
        let name = quota.metadata.name();
        let used = quota.status.as_ref().and_then(|status| status.used.as_ref());
        let limits = quota.spec.iter().flat_map(|spec| spec.hard.iter().flatten());

        let meters = limits.filter_map(|(resource, hard)| {
            let hard = Quantity::try_from(hard).ok()?;
            // Until the controller has counted, there is nothing to show.
            let used = Quantity::try_from(used?.get(resource)?).ok()?;
            let next = denials.iter().find_map(|(workload, message)| {
                let amount = requested(message, name, resource).filter(|it| used + *it > hard)?;
                Some(Share { workload: Arc::clone(workload), amount: amount.into() })
            });
            let shares = shares(resource, used, families);
            Some(QuotaMeter {
                resource: resource.clone(),
                used: used.into(),
                hard: hard.into(),
                shares,
                next,
            })
        });
        Quota { id: Id::new(Kind::ResourceQuota, namespace, name), meters: meters.collect() }
    };
    quotas.into_iter().map(quota).collect()
}

/// Whether the quota that has refused a Pod still has no room for it. A controller keeps the message
/// until its next try, which may be minutes away.
pub(crate) fn still_refuses(source: &Source<'_>, namespace: &str, message: &str) -> bool {
    source.all::<ResourceQuota>(namespace).any(|quota| {
        let used = quota.status.as_ref().and_then(|status| status.used.as_ref());
        let mut limits = quota.spec.iter().flat_map(|spec| spec.hard.iter().flatten());
        limits.any(|(resource, hard)| {
            let exceeds = || {
                let amount = requested(message, quota.metadata.name(), resource)?;
                let used = Quantity::try_from(used?.get(resource)?).ok()?;
                Some(used + amount > Quantity::try_from(hard).ok()?)
            };
            exceeds() == Some(true)
        })
    })
}

/// Reads `exceeded quota: team, requested: pods=1,requests.cpu=400m, used: …`.
fn requested(message: &str, quota: &str, resource: &str) -> Option<Quantity> {
    let (_, rest) = message.split_once(&format!("exceeded quota: {quota}, requested: "))?;
    let (list, _) = rest.split_once(", used: ")?;
    let mut pairs = list.split(',').filter_map(|pair| pair.split_once('='));
    Quantity::parse(pairs.find(|(name, _)| *name == resource)?.1).ok()
}

fn shares(resource: &str, used: Quantity, families: &[Family<'_>]) -> Vec<Share> {
    if families.iter().map(|family| family.pods.len()).sum::<usize>() > SHARES_MAX {
        return Vec::new();
    }

    let mut shares = Vec::new();
    for family in families {
        let pods = family.pods.iter().copied().filter_map(Pod::of).filter(|pod| !pod.is_terminal());
        let amounts = pods.filter_map(|pod| amount_of(pod, resource)).filter(|it| !it.is_zero());
        shares.extend(amounts.map(|amount| (family, amount)));
    }
    // A quota with scopes counts only some Pods, and its status may lag.
    if shares.iter().map(|(_, amount)| *amount).sum::<Quantity>() != used {
        return Vec::new();
    }

    shares.stable_sort_by_key(|(family, _)| family.head.created_at());
    let share = |(family, amount): (&Family<'_>, Quantity)| Share {
        workload: family.head.shared_name(),
        amount: amount.into(),
    };
    shares.into_iter().map(share).collect()
}

fn amount_of(pod: &Pod, resource: &str) -> Option<Quantity> {
    Some(match resource {
        "pods" | "count/pods" => Quantity::from_value(1),
        "cpu" | "requests.cpu" => Quantity::from_milli(pod_requests(&pod.spec).milli_cpu),
        "memory" | "requests.memory" => Quantity::from_bytes(pod_requests(&pod.spec).memory),
        "limits.cpu" => Quantity::from_milli(pod_limits(&pod.spec).milli_cpu),
        "limits.memory" => Quantity::from_bytes(pod_limits(&pod.spec).memory),
        _ => return None,
    })
}
