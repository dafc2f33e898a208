//! The place of one stored object. It changes how the object is held, but never what it is, so servers and checkpoints share it.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use podlab_etcd::Revision;
use podlab_model::packed::{PackedObject, Packer};
use podlab_model::{Kind, Object, Pod};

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
}

impl Form {
    fn unpacked(&mut self) -> &mut Object {
        if let Self::Packed(packed) = self {
            *self = Self::Plain(packed.unpack());
        }
        let Self::Plain(object) = self else { unreachable!("it has just been unpacked") };
        object
    }
}

impl ObjectCell {
    pub(crate) fn new(object: Object) -> Self {
        Self(Mutex::new(State { revision: Revision::NONE, form: Form::Plain(object) }))
    }

    /// The object, with or without a resourceVersion. A packed one stays packed.
    pub(crate) fn copy(&self) -> Object {
        match &self.lock().form {
            Form::Plain(object) => object.clone(),
            Form::Packed(packed) => packed.unpack(),
        }
    }

    /// The object and its resourceVersion, which is the `revision` of the first call.
    pub(crate) fn stamped(&self, revision: Revision) -> (Revision, Object) {
        let state = &mut *self.lock();
        // Events are read by the hundred thousand. Anything else that was read once is likely to be read again.
        if let Form::Packed(packed) = &state.form
            && packed.kind() == Kind::Event
            && state.revision != Revision::NONE
        {
            return (state.revision, packed.unpack());
        }
        let object = state.form.unpacked();
        if state.revision == Revision::NONE {
            state.revision = revision;
            object.meta_mut().resource_version = Some(revision.0.to_string());
        }
        (state.revision, object.clone())
    }

    pub(crate) fn pack(&self, packer: &mut Packer) {
        let form = &mut self.lock().form;
        if let Form::Plain(object) = form
            && let Some(packed) = packer.pack(object)
        {
            *form = Form::Packed(packed);
        }
    }

    pub(crate) fn is_shared(&self) -> bool {
        matches!(&self.lock().form, Form::Plain(object) if object.is_shared())
    }

    pub(crate) fn kind(&self) -> Kind {
        match &self.lock().form {
            Form::Plain(object) => object.kind(),
            Form::Packed(packed) => packed.kind(),
        }
    }

    /// The node of a bound Pod.
    pub(crate) fn node(&self) -> Option<Arc<str>> {
        match &self.lock().form {
            Form::Plain(object) => object.get::<Pod>()?.node().cloned(),
            Form::Packed(packed) => packed.node().cloned(),
        }
    }

    pub(crate) fn may_involve(&self, name: &str) -> bool {
        !matches!(&self.lock().form, Form::Packed(packed) if !packed.may_involve(name))
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
