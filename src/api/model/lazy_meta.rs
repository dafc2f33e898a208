//! The metadata of a Pod. The Pods of one template, and all their revisions, share everything but
//! four fields. The API's type is built only on request, by [`LazyMeta::expanded`]. Code that runs
//! for every Pod uses the methods of [`Meta`] instead, which never build it.

use std::borrow::Cow;
use std::num::NonZeroU64;
use std::sync::{Arc, OnceLock};

use podlab_engine::SimTime;

use crate::meta::Meta;
use crate::metav1::{ObjectMeta, Time};
use crate::time;

/// An [`ObjectMeta`], in the compact form if possible.
///
/// Read it through [`Meta`]; [`Meta::common`] has the fields without a method of their own.
#[derive(Debug)]
pub struct LazyMeta {
    compact: Option<CompactMeta>,
    /// Always set if there is no compact form.
    full: OnceLock<Box<ObjectMeta>>,
}

/// Shared metadata, and the fields that tell its objects apart.
#[derive(Clone, Debug, PartialEq)]
pub struct CompactMeta {
    /// Everything but the four fields below.
    common: Arc<ObjectMeta>,
    name: Option<Arc<str>>,
    uid: Option<Arc<str>>,
    /// One more than the simulated second of `creationTimestamp`.
    created: Option<NonZeroU64>,
    revision: Option<NonZeroU64>,
}

impl CompactMeta {
    /// The metadata of another object that is created at `now`.
    #[must_use]
    pub fn sibling(&self, name: &str, uid: &str, now: SimTime) -> Self {
        let name = Some(name.into());
        let uid = Some(uid.into());
        Self {
            common: Arc::clone(&self.common),
            name,
            uid,
            created: NonZeroU64::new(now.as_secs() + 1),
            revision: None,
        }
    }

    fn expand(&self) -> ObjectMeta {
        ObjectMeta {
            name: self.name.as_deref().map(str::to_owned),
            uid: self.uid.as_deref().map(str::to_owned),
            creation_timestamp: self.creation_time(),
            resource_version: self.resource_version().map(Cow::into_owned),
            ..ObjectMeta::clone(&self.common)
        }
    }
}

fn time_of(created: NonZeroU64) -> Time {
    time::time(SimTime::from_secs(created.get() - 1))
}

impl LazyMeta {
    /// Switches to the compact form, unless the creation time or the resourceVersion is not one
    /// that the API server writes. `share` may return an equal value that already exists.
    pub fn make_compact(&mut self, share: impl FnOnce(ObjectMeta) -> Arc<ObjectMeta>) {
        if self.compact.is_some() {
            return;
        }

        // The compact form holds whole simulated seconds and a number. Use it only if both convert
        // back to exactly what is there.
        let full = self.expanded();
        let created = match full.creation_timestamp {
            Some(_) => NonZeroU64::new(full.created_at().as_secs() + 1),
            None => None,
        };
        let revision = NonZeroU64::new(full.revision());
        if created.map(time_of) != full.creation_timestamp
            || revision.map(|revision| revision.to_string()) != full.resource_version
        {
            return;
        }

        let mut common = *self.full.take().expect("metadata has one of its forms");
        let name = common.name.take().map(Arc::from);
        let uid = common.uid.take().map(Arc::from);
        common.creation_timestamp = None;
        common.resource_version = None;
        self.compact = Some(CompactMeta { common: share(common), name, uid, created, revision });
    }

    #[inline]
    #[must_use]
    pub fn compact(&self) -> Option<&CompactMeta> {
        self.compact.as_ref()
    }

    /// Whether it holds both forms. A clone holds one.
    #[must_use]
    pub(crate) fn is_expanded(&self) -> bool {
        self.compact.is_some() && self.full.get().is_some()
    }

    /// The API's type. The first call on compact metadata allocates it, and it is kept.
    #[inline]
    #[must_use]
    pub fn expanded(&self) -> &ObjectMeta {
        self.full.get_or_init(|| {
            Box::new(self.compact.as_ref().expect("metadata has one of its forms").expand())
        })
    }

    /// The API's type, to change it. This gives up the compact form.
    pub fn make_mut(&mut self) -> &mut ObjectMeta {
        if let Some(compact) = self.compact.take() {
            self.full.get_or_init(|| Box::new(compact.expand()));
        }
        self.full.get_mut().expect("metadata has one of its forms")
    }

    /// The API's type, without keeping it.
    #[must_use]
    pub(crate) fn to_api(&self) -> Cow<'_, ObjectMeta> {
        match &self.compact {
            Some(compact) if self.full.get().is_none() => Cow::Owned(compact.expand()),
            _ => Cow::Borrowed(self.expanded()),
        }
    }

    /// Sets `resourceVersion`, and keeps the compact form.
    pub(crate) fn set_revision(&mut self, revision: u64) {
        match &mut self.compact {
            Some(compact) if revision != 0 => {
                compact.revision = NonZeroU64::new(revision);
                self.full.take();
            }
            _ => self.make_mut().resource_version = Some(revision.to_string()),
        }
    }
}

impl Meta for CompactMeta {
    #[inline]
    fn common(&self) -> &ObjectMeta {
        &self.common
    }

    #[inline]
    fn name(&self) -> &str {
        self.name.as_deref().unwrap_or_default()
    }

    #[inline]
    fn uid(&self) -> &str {
        self.uid.as_deref().unwrap_or_default()
    }

    fn shared_name(&self) -> Arc<str> {
        self.name.clone().unwrap_or_default()
    }

    fn shared_uid(&self) -> Arc<str> {
        self.uid.clone().unwrap_or_default()
    }

    fn creation_time(&self) -> Option<Time> {
        self.created.map(time_of)
    }

    fn resource_version(&self) -> Option<Cow<'_, str>> {
        self.revision.map(|revision| revision.to_string().into())
    }

    fn revision(&self) -> u64 {
        self.revision.map_or(0, NonZeroU64::get)
    }
}

crate::meta::delegate_meta!(LazyMeta, |this| this.compact.as_ref(), LazyMeta::expanded);

impl Clone for LazyMeta {
    fn clone(&self) -> Self {
        match &self.compact {
            Some(compact) => compact.clone().into(),
            None => self.expanded().clone().into(),
        }
    }
}

/// Equality of the API's types.
impl PartialEq for LazyMeta {
    fn eq(&self, other: &Self) -> bool {
        let (Some(one), Some(two)) = (&self.compact, &other.compact) else {
            return self.to_api() == other.to_api();
        };
        (one.revision, one.created, &one.name, &one.uid)
            == (two.revision, two.created, &two.name, &two.uid)
            && (Arc::ptr_eq(&one.common, &two.common) || one.common == two.common)
    }
}

impl Default for LazyMeta {
    fn default() -> Self {
        ObjectMeta::default().into()
    }
}

impl From<ObjectMeta> for LazyMeta {
    fn from(meta: ObjectMeta) -> Self {
        Self { compact: None, full: Box::new(meta).into() }
    }
}

impl From<CompactMeta> for LazyMeta {
    fn from(compact: CompactMeta) -> Self {
        Self { compact: Some(compact), full: OnceLock::new() }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn meta(created: &str, version: &str) -> ObjectMeta {
        let value = json!({"name": "web-1", "namespace": "shop", "uid": "u", "labels": {"app": "web"},
            "creationTimestamp": created, "resourceVersion": version});
        serde_json::from_value(value).unwrap()
    }

    fn compacted(meta: &ObjectMeta) -> LazyMeta {
        let mut lazy = LazyMeta::from(meta.clone());
        lazy.make_compact(Arc::new);
        lazy
    }

    #[test]
    fn the_methods_answer_without_the_apis_type() {
        let meta = meta("2026-01-05T08:00:07Z", "12");
        let lazy = compacted(&meta);
        assert_eq!(
            (lazy.name(), lazy.namespace(), lazy.uid(), lazy.label("app")),
            ("web-1", "shop", "u", Some("web"))
        );
        assert_eq!((lazy.created_at(), lazy.revision()), (SimTime::from_secs(7), 12));
        assert_eq!(*lazy.to_api(), meta);
        assert!(!lazy.is_expanded());
        assert_eq!(*lazy.expanded(), meta);
        assert!(lazy.is_expanded() && !lazy.clone().is_expanded());
    }

    #[test]
    fn times_and_versions_from_elsewhere_are_kept() {
        let now = "2026-01-05T08:00:07Z";
        for (created, version) in
            [("2020-01-01T00:00:00Z", "1"), (now, "007"), (now, "0"), (now, ""), (now, "x")]
        {
            assert_eq!(*compacted(&meta(created, version)).expanded(), meta(created, version));
        }
    }

    #[test]
    fn a_change_shows_in_both_forms_and_in_no_clone() {
        let before = compacted(&meta("2026-01-05T08:00:07Z", "12"));
        let mut after = before.clone();
        assert_eq!(after.expanded().resource_version.as_deref(), Some("12"));
        after.set_revision(13);
        assert_eq!(
            (after.revision(), after.expanded().resource_version.as_deref()),
            (13, Some("13"))
        );
        after.make_mut().labels = None;
        assert_eq!(
            (after.label("app"), after.name(), before.label("app")),
            (None, "web-1", Some("web"))
        );
    }
}
