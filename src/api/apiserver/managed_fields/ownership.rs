//! The field ownership of one stored object: a chain of write records from which `managedFields` is
//! computed on demand.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::metav1::ManagedFieldsEntry;
use podlab_model::{Kind, Meta, Object};

use super::manager::{Managers, entry_time};
use super::snapshot::{Snapshot, same_meta};
use super::update::{WriteTarget, to_go_value, zero_value};
use crate::pod_interner::PodInterner;
use crate::stored::Stored;

/// A chain of this length is collapsed, which bounds the number of old states retained.
const CHAIN_DEPTH_MAX: u8 = 6;
/// A Node has six records as soon as it has joined. Collapsing them costs more than all of its
/// start, and its states are packed.
const NODE_CHAIN_DEPTH_MAX: u8 = 16;

/// The field ownership of an object. Cloning it copies a pointer.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ownership(Option<Arc<Node>>);

#[derive(Debug)]
enum Node {
    /// `metadata.managedFields` as JSON.
    Computed(Box<str>),
    Deferred(WriteRecord),
}

#[derive(Clone, Debug)]
struct WriteRecord {
    manager: Arc<str>,
    subresource: &'static str,
    at: SimTime,
    /// The state before the write; `None` for a create.
    from: Option<Snapshot>,
    /// The state written; `None` if it is the current object or the next record's `from`.
    to: Option<Snapshot>,
    previous: Ownership,
    /// The length of the chain, including this record.
    depth: u8,
}

/// The field manager, subresource and time of a write.
#[derive(Clone, Debug)]
pub(crate) struct Writer {
    pub(crate) manager: Arc<str>,
    pub(crate) subresource: &'static str,
    pub(crate) now: SimTime,
}

/// How the object of an update relates to the one that will be stored.
#[derive(Clone, Copy)]
pub(crate) enum Submitted<'a> {
    /// It is a status or scale, whose consecutive updates coalesce into one record.
    Subresource,
    /// It is stored as it is.
    Final,
    /// Admission may still change it.
    Preliminary(&'a Object),
}

/// Kinds whose objects are stored as submitted, apart from unmanaged fields.
fn is_stored_as_sent(kind: Kind) -> bool {
    matches!(kind, Kind::Event | Kind::Lease | Kind::EndpointSlice)
}

impl Ownership {
    /// The creator owns everything that it sent, including defaults but not what admission adds.
    pub(crate) fn after_create(writer: Writer, sent: &Object, interner: &mut PodInterner) -> Self {
        let to = (!is_stored_as_sent(sent.kind())).then(|| Snapshot::capture(sent, None, interner));
        let created = Self::default().with_record(writer, None, to);

        // An object with no fields set has no manager. Only kinds that are likely to be empty are
        // checked.
        let may_be_empty = matches!(
            sent.kind(),
            Kind::ServiceAccount | Kind::ConfigMap | Kind::Node | Kind::Endpoints
        );
        let may_be_empty = may_be_empty && sent.label_map().is_empty();
        if may_be_empty && created.managers(sent).is_empty() { Self::default() } else { created }
    }

    /// The ownership of a new object that is stored as it was sent.
    pub(crate) fn of_creator(writer: Writer) -> Self {
        Self::default().with_record(writer, None, None)
    }

    /// The ownership of an equal object that the same manager creates at `now`. `self` must be that
    /// of a new object.
    pub(crate) fn created_again(&self, now: SimTime) -> Self {
        match self.0.as_deref() {
            Some(Node::Deferred(first)) if first.at.as_secs() != now.as_secs() => {
                Self(Some(Arc::new(Node::Deferred(WriteRecord { at: now, ..first.clone() }))))
            }
            _ => self.clone(),
        }
    }

    /// Records a client's update of `old`, which was read from `stored`.
    pub(crate) fn after_update(
        &self,
        writer: Writer,
        (stored, old): (&Stored, &Object),
        sent: Submitted<'_>,
        next: &Object,
        interner: &mut PodInterner,
    ) -> Self {
        // An object without managers stays untracked until its first apply.
        let Some(node) = &self.0 else { return Self::default() };

        let to = match sent {
            Submitted::Subresource => None,
            Submitted::Final => Some(Snapshot::Next),
            Submitted::Preliminary(sent) if is_stored_as_sent(sent.kind()) => None,
            Submitted::Preliminary(sent) => Some(Snapshot::capture(sent, Some(sent), interner)),
        };

        let depth_max =
            if old.kind() == Kind::Node { NODE_CHAIN_DEPTH_MAX } else { CHAIN_DEPTH_MAX };
        match &**node {
            // Consecutive writes by one manager are coalesced.
            Node::Deferred(last) if to.is_none() && last.to.is_none() && last.is_by(&writer) => {
                // `managedFields` show whole seconds.
                let is_same = last.at.as_secs() == writer.now.as_secs();
                if is_same {
                    self.clone()
                } else {
                    last.previous.with_record(writer, last.from.clone(), None)
                }
            }
            Node::Deferred(last) if last.depth >= depth_max => {
                let computed = Self::from_managers(&self.managers(old));
                // The stored value would keep the whole chain alive.
                computed.with_record(writer, Some(Snapshot::capture(old, Some(next), interner)), to)
            }
            _ => {
                self.with_record(writer, Some(Snapshot::of_stored(stored, old, next, interner)), to)
            }
        }
    }

    /// Records a change that has no manager: a binding, or the start of a deletion.
    pub(crate) fn after_untracked_update(
        &self,
        old: &Object,
        new: &Object,
        interner: &mut PodInterner,
    ) -> Self {
        match self.0.as_deref() {
            Some(Node::Deferred(last))
                if matches!(last.to, None | Some(Snapshot::Next))
                    && !differs_only_in_deletion(old, new) =>
            {
                let to = Some(Snapshot::capture(old, Some(new), interner));
                Self(Some(Arc::new(Node::Deferred(WriteRecord { to, ..last.clone() }))))
            }
            _ => self.clone(),
        }
    }

    /// Drops the copy of the submitted object if admission has left it unchanged. Only for large
    /// kinds, which no write changes without a record.
    pub(crate) fn deduplicate(&mut self, stored: &Object) {
        if let Some(Node::Deferred(last)) = self.0.as_mut().and_then(Arc::get_mut)
            && matches!(stored.kind(), Kind::Node | Kind::Endpoints)
            && matches!(&last.to, Some(Snapshot::Object(sent)) if sent.copy().as_ref() == Some(stored))
        {
            last.to = Some(Snapshot::Next);
            // They are written for each change of a Pod, and are large.
            if stored.kind() == Kind::Endpoints {
                last.absorb_previous();
            }
        }
    }

    /// The copy that the last write keeps of what its client sent, unless that is a Pod.
    pub(crate) fn submitted_object(&self) -> Option<&Stored> {
        match self.0.as_deref()? {
            Node::Deferred(WriteRecord { to: Some(Snapshot::Object(sent)), .. }) => Some(sent),
            _ => None,
        }
    }

    pub(crate) fn from_managers(managers: &Managers) -> Self {
        if managers.is_empty() {
            return Self::default();
        }
        let entries = serde_json::to_value(managers.encode()).expect("entries are plain data");
        let text = entries.to_string();
        Self(Some(Arc::new(Node::Computed(text.into()))))
    }

    /// Whether a request explicitly set managers that differ from `before`.
    pub(crate) fn differs(&self, before: &Self, object: &Object) -> bool {
        match (self.0.as_deref(), before.0.as_deref()) {
            (None, None) | (Some(Node::Deferred(_)), _) => false,
            (Some(Node::Computed(one)), Some(Node::Computed(other))) if one == other => false,
            _ => !self.managers(object).eq_ignoring_times(&before.managers(object)),
        }
    }

    /// Computes the managers; `object` must be the one that this is stored with.
    pub(crate) fn managers(&self, object: &Object) -> Managers {
        match self.0.as_deref() {
            None => Managers::default(),
            Some(Node::Computed(text)) => {
                // This fails only for fields that are nested deeper than JSON is parsed. The object
                // then has no managers, as upstream with invalid entries.
                let value = serde_json::from_str(text).unwrap_or_default();
                let entries: Vec<ManagedFieldsEntry> =
                    podlab_model::from_value(value).unwrap_or_default();
                Managers::decode(&entries).unwrap_or_default()
            }
            Some(Node::Deferred(record)) => {
                let to = record.to.as_ref().map_or_else(|| object.clone(), |to| to.restore(object));
                let from = record.from.as_ref().map(|from| from.restore(&to));
                let before =
                    from.as_ref().map(|from| record.previous.managers(from)).unwrap_or_default();
                record.replay(before, from.as_ref(), &to)
            }
        }
    }

    /// The managers of a new object whose creator submitted `managedFields`.
    pub(crate) fn managers_on_top_of(&self, given: Managers, object: &Object) -> Managers {
        match self.0.as_deref() {
            Some(Node::Deferred(record)) => {
                let to = record.to.as_ref().map_or_else(|| object.clone(), |to| to.restore(object));
                record.replay(given, None, &to)
            }
            _ => given,
        }
    }

    #[must_use]
    pub(crate) fn with_managed_fields(&self, object: Object) -> Object {
        if self.0.is_none() {
            return object;
        }

        let entries = self.managers(&object).encode();
        let mut object = object;
        object.meta_mut().managed_fields = (!entries.is_empty()).then_some(entries);
        object
    }

    fn with_record(&self, writer: Writer, from: Option<Snapshot>, to: Option<Snapshot>) -> Self {
        let depth = match self.0.as_deref() {
            Some(Node::Deferred(last)) => last.depth + 1,
            _ => 1,
        };
        let Writer { manager, subresource, now } = writer;
        Self(Some(Arc::new(Node::Deferred(WriteRecord {
            manager,
            subresource,
            at: now,
            from,
            to,
            previous: self.clone(),
            depth,
        }))))
    }
}

impl WriteRecord {
    fn is_by(&self, writer: &Writer) -> bool {
        self.manager == writer.manager && self.subresource == writer.subresource
    }

    /// Makes one record of this and the previous one, if that is by the same manager and was stored
    /// as it was sent.
    fn absorb_previous(&mut self) {
        if let Some(Node::Deferred(previous)) = self.previous.clone().0.as_deref()
            && previous.manager == self.manager
            && previous.subresource == self.subresource
            && matches!(previous.to, Some(Snapshot::Next))
        {
            *self = Self { at: self.at, ..previous.clone() };
        }
    }

    /// Applies this write to the previous managers.
    fn replay(&self, before: Managers, from: Option<&Object>, to: &Object) -> Managers {
        let target = WriteTarget { kind: to.kind(), subresource: self.subresource };
        let shape = target.shape();
        let old = from.map_or_else(|| zero_value(shape), |from| to_go_value(from, shape));
        // Upstream loses the time of a manager that scales for the first time.
        let time = (self.subresource != "scale").then(|| entry_time(self.at));
        before.after_update(&old, &to_go_value(to, shape), &self.manager, target, time)
    }
}

/// Whether the only difference is the deletion metadata; detected for Pods only.
fn differs_only_in_deletion(old: &Object, new: &Object) -> bool {
    match (old, new) {
        (Object::Pod(one), Object::Pod(other)) => {
            Arc::ptr_eq(&one.spec, &other.spec)
                && Arc::ptr_eq(&one.status, &other.status)
                && same_meta(&one.metadata, &other.metadata)
        }
        _ => false,
    }
}
