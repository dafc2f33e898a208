//! The resource quota controller: computes the usage of a namespace. Admission only raises it; this
//! controller lowers it when objects are deleted.
//!
//! Models `pkg/controller/resourcequota` and `apiserver/pkg/quota/v1`, `CalculateUsage`.
//!
//! **Simplified.** Admission charges a quota before the object is stored. A recount in between takes
//! the charge back, and the quota then admits one object too many. `syncResourceQuota` does not
//! prevent that. But simulated components react in lockstep, and would hit that moment in most
//! bursts, so this controller lets a charge settle before it counts.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use podlab_client::quota::{Usage, applies, usage_of};
use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::core::{ResourceQuota, ResourceQuotaStatus};
use podlab_model::metav1::WireQuantity;
use podlab_model::resize::resized;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Quantity, time};

use crate::calls::status_update;
use crate::keys::key_of;
use crate::rest_mapper::preferred_kind;

/// `--resource-quota-sync-period`.
const RESYNC: SimDuration = SimDuration::from_secs(300);
/// Several times as long as a write takes with a healthy etcd.
const SETTLING_TIME: SimDuration = SimDuration::from_millis(50);

/// All namespaced kinds but Events.
static COUNTED: LazyLock<Vec<Kind>> = LazyLock::new(|| {
    Kind::all().filter(|kind| kind.is_namespaced() && *kind != Kind::Event).collect()
});

/// What follows the name of a StorageClass or DeviceClass in the name of a resource.
const BY_CLASS: [&str; 3] = [
    ".storageclass.storage.k8s.io/persistentvolumeclaims",
    ".storageclass.storage.k8s.io/requests.storage",
    ".deviceclass.resource.k8s.io/devices",
];

#[derive(Clone, Debug, Default)]
pub(crate) struct ResourceQuotaController {
    /// When the latest charge to each quota has settled.
    settled_at: SortedMap<ObjectKey, SimTime>,
}

impl Controller for ResourceQuotaController {
    fn name(&self) -> &'static str {
        "resourcequota-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &COUNTED
    }

    fn watches_custom(&self) -> bool {
        true
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        // A change of the status alone comes from admission or from this controller.
        if let Some(quota) = delta.new.as_ref().and_then(|new| new.get::<ResourceQuota>()) {
            let old = delta.old.as_ref().and_then(|old| old.get::<ResourceQuota>());
            if old.is_none_or(|old| hard(old) != hard(quota)) {
                enqueue.add(delta.object().key());
            }
            if old.is_some_and(|old| is_charged(old, quota)) {
                self.settled_at.retain(|_, at| *at > enqueue.now);
                self.settled_at.insert(delta.object().key(), enqueue.now + SETTLING_TIME);
            }
        }

        let mut quotas = caches.list::<ResourceQuota>(delta.object().namespace()).peekable();
        if quotas.peek().is_some() && releases(delta) {
            for quota in quotas {
                enqueue.add(key_of(Kind::ResourceQuota, &quota.metadata));
            }
        }
    }

    fn period(&self) -> Option<SimDuration> {
        Some(RESYNC)
    }

    fn on_tick(&mut self, caches: &Caches, enqueue: &mut Enqueue, _: &mut Ctx<'_>) {
        for quota in caches.all::<ResourceQuota>() {
            enqueue.add(key_of(Kind::ResourceQuota, &quota.metadata));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(quota) = caches.get::<ResourceQuota>(&key.namespace, &key.name) else {
            return Plan::none();
        };

        let hard = hard(quota).cloned().unwrap_or_default();
        let mut used = usage(quota, caches, ctx.now);
        let status = quota.status.clone().unwrap_or_default();

        // What nothing measures keeps the amount that it has.
        for (resource, amount) in status.used.iter().flatten() {
            if hard.contains_key(resource)
                && let Ok(amount) = Quantity::try_from(amount)
            {
                used.entry(resource.clone()).or_insert(amount);
            }
        }

        // A new limit applies at once.
        if status.hard.unwrap_or_default() == hard {
            if same(&status.used.unwrap_or_default(), &used) {
                return Plan::none();
            }
            if let Some(at) = self.settled_at.get(key).filter(|at| **at > ctx.now) {
                return Plan::after(at.since(ctx.now));
            }
        }

        let mut amounts = BTreeMap::new();
        for (resource, amount) in used {
            amounts.insert(resource, amount.into());
        }
        let mut quota = (**quota).clone();
        let [hard, used] = [hard, amounts].map(|all| Some(all).filter(|all| !all.is_empty()));
        quota.status = Some(ResourceQuotaStatus { hard, used });
        Plan::call(status_update(quota, ctx))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

fn hard(quota: &ResourceQuota) -> Option<&BTreeMap<String, WireQuantity>> {
    quota.spec.as_ref()?.hard.as_ref()
}

/// Whether the usage of any resource has risen.
fn is_charged(old: &ResourceQuota, new: &ResourceQuota) -> bool {
    let used = |quota: &ResourceQuota, resource: &str| {
        Quantity::try_from(quota.status.as_ref()?.used.as_ref()?.get(resource)?).ok()
    };
    hard(new).into_iter().flat_map(BTreeMap::keys).any(|resource| {
        used(old, resource).zip(used(new, resource)).is_some_and(|(before, after)| after > before)
    })
}

/// The usage of every known resource that the quota limits.
#[must_use]
pub fn usage(quota: &ResourceQuota, caches: &Caches, now: SimTime) -> Usage {
    let hard = quota.spec.iter().flat_map(|spec| spec.hard.iter().flatten());
    let mut used = Usage::new();
    let known = hard.filter(|(resource, _)| is_known(resource, caches));
    used.extend(known.map(|(resource, _)| (resource.clone(), Quantity::ZERO)));

    let namespace = quota.metadata.namespace();
    for store in caches.stores() {
        for object in store.in_namespace(namespace).filter(|object| applies(quota, object)) {
            let is_overdue = is_overdue_pod(object, now);
            for (resource, amount) in usage_of(object) {
                if (!is_overdue || resource == "count/pods")
                    && let Some(sum) = used.get_mut(&resource)
                {
                    *sum += amount;
                }
            }
        }
    }
    used
}

/// Whether anything measures a resource. Source: `MatchingResources` of each evaluator.
fn is_known(resource: &str, caches: &Caches) -> bool {
    if let Some(name) = resource.strip_prefix("count/") {
        let definitions = caches.all::<CustomResourceDefinition>();
        let custom = definitions.filter_map(|definition| preferred_kind(definition));
        let mut kinds = COUNTED.iter().copied().chain(custom);
        return kinds.any(|kind| kind.is_namespaced() && kind.group_resource() == name);
    }

    // The API server accepts only standard names without a slash.
    !resource.contains('/')
        || (resource.starts_with("requests.") && !resource.contains(".kubernetes.io/"))
        || resource.starts_with("requests.deviceclass.resource.kubernetes.io/")
        || BY_CLASS.iter().any(|suffix| resource.ends_with(suffix))
}

/// A Pod whose grace period is over counts only as an object, even if its kubelet has not confirmed
/// its end.
/// Source: `pkg/quota/v1/evaluator/core/pods.go`, `QuotaV1Pod`.
fn is_overdue_pod(object: &Object, now: SimTime) -> bool {
    if object.kind() != Kind::Pod {
        return false;
    }
    let meta = object.meta();
    let (Some(at), Some(grace)) = (&meta.deletion_timestamp, meta.deletion_grace_period_seconds)
    else {
        return false;
    };

    let grace = SimDuration::from_secs(u64::try_from(grace).unwrap_or(0));
    time::sim_time(at.0) + grace < now
}

fn same(status: &BTreeMap<String, WireQuantity>, used: &Usage) -> bool {
    status.len() == used.len()
        && status.iter().all(|(resource, amount)| {
            Quantity::parse(&amount.0).ok() == used.get(resource).copied()
        })
}

/// Whether a change may lower the usage.
fn releases(delta: &Delta) -> bool {
    let (Some(old), Some(new)) = (&delta.old, &delta.new) else { return delta.is_removal() };
    match (old, new) {
        (Object::Pod(old), Object::Pod(new)) => {
            (!Pod::is_terminal(old) && new.is_terminal()) || counts_differently(old, new)
        }
        (Object::Service(old), Object::Service(new)) => {
            old.spec.as_ref().map(|spec| &spec.type_) != new.spec.as_ref().map(|spec| &spec.type_)
        }
        (Object::PersistentVolumeClaim(old), Object::PersistentVolumeClaim(new)) => {
            let [old, new] = [old, new].map(|claim| {
                let spec = claim.spec.as_ref();
                spec.map(|spec| (&spec.resources, &spec.volume_attributes_class_name))
            });
            old != new
        }
        _ => false,
    }
}

/// Whether a Pod was resized, or has entered the scope `Terminating`. Source: `DefaultUpdateFilter`.
fn counts_differently(old: &Pod, new: &Pod) -> bool {
    if resized(old) != resized(new) {
        return true;
    }
    if Arc::ptr_eq(&old.spec, &new.spec) {
        return false;
    }
    let [before, after] = [&old.spec, &new.spec].map(|spec| {
        let containers = spec.containers.iter().chain(spec.init_containers.iter().flatten());
        containers.map(|container| &container.resources).chain([&spec.resources])
    });
    before.ne(after)
        || old.spec.active_deadline_seconds.is_some() != new.spec.active_deadline_seconds.is_some()
}
