//! A cache of the objects that Pods refer to, such as Secrets, with one watch per object.
//!
//! Models `pkg/kubelet/util/manager/watch_based_manager.go`.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_client::{Ctx, Delta, Incoming, Informer};
use podlab_engine::VecMap;
use podlab_machine::Lookup;
use podlab_model::{Kind, Object, ObjectKey};

use crate::shared::PodNumber;

/// Smaller numbers belong to the informers of Pods, Services and the Node.
const FIRST_NUMBER: u16 = 16;

/// The objects that the Pods of a node refer to.
#[derive(Clone, Debug, Default)]
pub struct ObjectCache {
    watched: VecMap<ObjectKey, WatchedObject>,
    next_number: u16,
}

#[derive(Clone, Debug)]
struct WatchedObject {
    informer: Informer,
    pods: BTreeSet<PodNumber>,
    /// An object that was read while it was immutable. The node keeps it for as long as a Pod there
    /// refers to it, even if it is deleted and created again.
    immutable: Option<Object>,
}

impl ObjectCache {
    /// Looks an object up for a Pod. Begins to watch it if necessary.
    pub(crate) fn lookup(
        &mut self,
        pod: PodNumber,
        kind: Kind,
        namespace: &str,
        name: &str,
        ctx: &mut Ctx<'_>,
    ) -> Lookup {
        // Not `get_mut`: to make a key for every lookup would allocate.
        let known = self.watched.iter_mut().find(|(key, _)| {
            key.kind == kind && *key.name == *name && *key.namespace == *namespace
        });
        if let Some((_, watched)) = known {
            watched.pods.insert(pod);
            return watched.lookup(namespace, name);
        }

        let number = FIRST_NUMBER + self.next_number % (u16::MAX - FIRST_NUMBER);
        self.next_number = self.next_number.wrapping_add(1);
        let selector = format!("metadata.name={name}");
        let mut informer =
            Informer::new(number, kind).in_namespace(Arc::from(namespace)).with_fields(selector);

        // An informer clears the cause, which the Pod still needs.
        let cause = ctx.cause;
        informer.start(ctx);
        ctx.cause = cause;

        let mut pods = BTreeSet::new();
        pods.insert(pod);
        self.watched.insert(
            ObjectKey::new(kind, namespace, name),
            WatchedObject { informer, pods, immutable: None },
        );
        Lookup::Unknown
    }

    /// Stops watching the objects that only this Pod needed.
    pub fn release(&mut self, pod: PodNumber, ctx: &mut Ctx<'_>) {
        self.watched.retain(|_, watched| {
            let needed = !watched.pods.remove(&pod) || !watched.pods.is_empty();
            if !needed {
                watched.informer.stop(ctx);
            }
            needed
        });
    }

    #[must_use]
    pub(crate) fn expects(&self, incoming: &Incoming) -> bool {
        self.watched.values().any(|watched| watched.informer.expects(incoming))
    }

    /// Returns the changes, and the Pods that use the object.
    pub fn handle(
        &mut self,
        incoming: Incoming,
        ctx: &mut Ctx<'_>,
    ) -> (Vec<Delta>, BTreeSet<PodNumber>) {
        let Some(watched) =
            self.watched.values_mut().find(|watched| watched.informer.expects(&incoming))
        else {
            return (Vec::new(), BTreeSet::new());
        };

        let was_known = watched.informer.has_synced();
        let deltas = watched.informer.handle(incoming, ctx);
        // The end of the first list is news too: it shows that the object is missing.
        let news = !deltas.is_empty() || was_known != watched.informer.has_synced();
        (deltas, if news { watched.pods.clone() } else { BTreeSet::new() })
    }
}

impl WatchedObject {
    fn lookup(&mut self, namespace: &str, name: &str) -> Lookup {
        let latest = self.informer.store().get(namespace, name);
        if self.immutable.is_none() {
            self.immutable = latest.filter(|object| is_immutable(object)).cloned();
        }

        match self.immutable.as_ref().or(latest) {
            Some(object) => Lookup::Found(object.clone()),
            None if self.informer.has_synced() => Lookup::Missing,
            None => Lookup::Unknown,
        }
    }
}

fn is_immutable(object: &Object) -> bool {
    match object {
        Object::ConfigMap(map) => map.immutable == Some(true),
        Object::Secret(secret) => secret.immutable == Some(true),
        _ => false,
    }
}
