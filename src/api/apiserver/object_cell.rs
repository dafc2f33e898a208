//! A cell that holds one stored object, plain or packed. Only the representation ever changes,
//! never the value, so servers and checkpoints can share the cell.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use podlab_etcd::Revision;
use podlab_model::packed::{PackedObject, Packer};
use podlab_model::pod_event::StoredPodEvent;
use podlab_model::{Kind, Meta, Object, Pod};

#[derive(Debug)]
pub(crate) struct ObjectCell(Mutex<State>);

#[derive(Debug)]
struct State {
    /// The resourceVersion in the object; [`Revision::NONE`] until it is first read from etcd.
    revision: Revision,
    form: Form,
}

#[derive(Debug)]
enum Form {
    Plain(Object),
    Packed(PackedObject),
    PodEvent(Box<StoredPodEvent>),
}

impl Form {
    fn copy(&self) -> Object {
        match self {
            Self::Plain(object) => object.clone(),
            Self::Packed(packed) => packed.unpack(),
            Self::PodEvent(event) => event.to_event().into(),
        }
    }

    fn kind(&self) -> Kind {
        match self {
            Self::Plain(object) => object.kind(),
            Self::Packed(packed) => packed.kind(),
            Self::PodEvent(_) => Kind::Event,
        }
    }
}

impl ObjectCell {
    pub(crate) fn new(object: Object) -> Self {
        Self::of(Form::Plain(object))
    }

    pub(crate) fn of_event(event: StoredPodEvent) -> Self {
        Self::of(Form::PodEvent(Box::new(event)))
    }

    fn of(form: Form) -> Self {
        Self(Mutex::new(State { revision: Revision::NONE, form }))
    }

    /// The object, with or without a resourceVersion. A packed one stays packed.
    pub(crate) fn copy(&self) -> Object {
        self.lock().form.copy()
    }

    /// The object with `revision` as its resourceVersion.
    pub(crate) fn at(&self, revision: Revision) -> Object {
        let state = &mut *self.lock();
        // Events are read by the hundred thousand. Anything else that was read once is likely to be
        // read again.
        if matches!(&state.form, Form::Packed(packed) if packed.kind() != Kind::Event) {
            state.form = Form::Plain(state.form.copy());
        }

        // The revision is known only once etcd has applied the write.
        if let (Form::Plain(object), Revision::NONE) = (&mut state.form, state.revision) {
            state.revision = revision;
            object.set_revision(revision.0);
        }

        let mut object = state.form.copy();
        // Another fork of the world may have applied the same value at another revision.
        if state.revision != revision {
            object.set_revision(revision.0);
        }
        object
    }

    /// Whether [`Self::pack`] would save memory.
    pub(crate) fn can_pack(&self) -> bool {
        match &self.lock().form {
            Form::Plain(Object::Pod(pod)) => pod.is_expanded(),
            Form::Plain(object) => PackedObject::supports(object.kind()),
            Form::Packed(_) | Form::PodEvent(_) => false,
        }
    }

    pub(crate) fn pack(&self, packer: &mut Packer) {
        let form = &mut self.lock().form;
        if let Form::Plain(Object::Pod(pod)) = form {
            *pod = Arc::new(pod.shrunk());
        } else if let Form::Plain(object) = form
            && let Some(packed) = packer.pack(object)
        {
            *form = Form::Packed(packed);
        }
    }

    pub(crate) fn is_shared(&self) -> bool {
        matches!(&self.lock().form, Form::Plain(object) if object.is_shared())
    }

    pub(crate) fn kind(&self) -> Kind {
        self.lock().form.kind()
    }

    /// The node of a bound Pod.
    pub(crate) fn node(&self) -> Option<Arc<str>> {
        let Form::Plain(object) = &self.lock().form else { return None };
        object.get::<Pod>()?.node().cloned()
    }

    pub(crate) fn may_involve(&self, name: &str) -> bool {
        match &self.lock().form {
            Form::Plain(_) => true,
            Form::Packed(packed) => packed.may_involve(name),
            Form::PodEvent(stored) => stored.event.pod.name() == name,
        }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
