//! A cache of admission results. The server clears it when an object changes that a built-in
//! plug-in may read, and does not use it while there are webhooks or policies.

use std::sync::Arc;

use podlab_engine::{FastMap, SimTime, Stream};
use podlab_model::per_pod_spec::{TOKEN_VOLUME_PREFIX, TOKEN_VOLUME_SUFFIX_LENGTH};
use podlab_model::{Kind, Meta, Pod};

use crate::managed_fields::{Ownership, same_meta};
use crate::request::{Request, User};
use crate::{registry, storage_key};

/// Cache capacity; larger than the number of owners that create Pods at the same time.
const TEMPLATES_MAX: usize = 64;

/// Most writes are of these kinds. Admission reads none of them for a Pod without a node.
const UNREAD_KINDS: [Kind; 6] =
    [Kind::Pod, Kind::Event, Kind::Lease, Kind::ReplicaSet, Kind::Deployment, Kind::Node];

/// Whether a change of this key leaves admission, flow control and the RBAC rules as they are.
pub(crate) fn is_frequent_key(key: &str) -> bool {
    UNREAD_KINDS.iter().any(|kind| key.starts_with(storage_key::prefix(*kind)))
}

#[derive(Clone, Debug, Default)]
pub(crate) struct AdmissionCache {
    /// The namespaces that exist and are not terminating, and whether each has a ResourceQuota.
    pub(super) active_namespaces: FastMap<Arc<str>, bool>,
    /// The last admitted Pod for each `generateName`.
    templates: FastMap<String, AdmittedPod>,
}

/// A Pod of a controller, before and after a creation without warnings or quota charges.
#[derive(Clone, Debug)]
pub(crate) struct AdmittedPod {
    pub(crate) user: Arc<User>,
    pub(crate) submitted: Arc<Pod>,
    pub(crate) admitted: Arc<Pod>,
    pub(crate) ownership: Ownership,
}

impl AdmissionCache {
    pub(crate) fn is_active(&self, namespace: &str) -> bool {
        self.active_namespaces.contains_key(namespace)
    }

    pub(super) fn lacks_quotas(&self, namespace: &str) -> bool {
        self.active_namespaces.get(namespace) == Some(&false)
    }

    /// Whether other Pods may be submitted exactly like this one. A controller sends its Pods with
    /// one shared spec.
    pub(crate) fn may_repeat(pod: &Pod, request: &Request) -> bool {
        pod.metadata.common().generate_name.as_ref().is_some_and(|prefix| !prefix.is_empty())
            && pod.metadata.name().is_empty()
            && pod.metadata.common().managed_fields.is_none()
            && pod.node().is_none()
            && request.options.field_manager.is_none()
            && Arc::strong_count(&pod.spec) > 1
    }

    /// Keeps a creation if [`Self::admit_again`] can repeat it.
    pub(crate) fn insert(&mut self, pod: AdmittedPod) {
        let before = &pod.submitted;
        let after = &pod.admitted;
        let has_new_token = before.per_pod_spec().token_volume().is_none()
            && after.per_pod_spec().token_volume().is_some();

        // A gated Pod cannot be repeated: its condition carries the time of its creation.
        if !has_new_token
            || after.status.expanded().conditions.is_some()
            || !same_meta(&before.metadata, &after.metadata)
        {
            return;
        }

        // Starting over is cheaper than tracking which template was used last.
        if self.templates.len() >= TEMPLATES_MAX {
            self.templates.clear();
        }

        self.templates
            .insert(before.metadata.common().generate_name.clone().unwrap_or_default(), pod);
    }

    /// If an equal Pod has been admitted, gives this one the same result, with the draws from
    /// `random` that a full admission would make.
    pub(crate) fn admit_again(
        &mut self,
        pod: &mut Arc<Pod>,
        request: &Request,
        now: SimTime,
        random: &mut Stream,
    ) -> Option<Ownership> {
        let (_, prefix, known) =
            self.templates.get_full_mut(pod.metadata.common().generate_name.as_deref()?)?;
        let metadata = known.admitted.metadata.compact()?;

        // A controller reuses its user and spec, so comparing pointers rules out most misses.
        let is_equal = Arc::ptr_eq(&known.user, &request.user)
            && Arc::ptr_eq(&known.submitted.spec, &pod.spec);
        if !is_equal
            || *request.namespace != *known.admitted.metadata.namespace()
            || !registry::pod::same_content(&known.submitted, pod)
        {
            return None;
        }

        // The draws come in the order of a full admission: token volume, UID, name.
        let pod = Arc::make_mut(pod);
        pod.spec = Arc::clone(&known.admitted.spec);
        pod.status = Arc::clone(&known.admitted.status);
        let suffix = random.name_suffix(TOKEN_VOLUME_SUFFIX_LENGTH);
        pod.set_token_volume([TOKEN_VOLUME_PREFIX, &suffix].concat());

        let uid = random.uuid();
        let name = registry::generate_name(prefix, random);
        pod.metadata = metadata.sibling(&name, &uid, now).into();
        known.ownership = known.ownership.created_again(now);
        Some(known.ownership.clone())
    }
}
