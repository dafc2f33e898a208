//! Messages between a process and the simulation around its machine.
//!
//! They stand for protocols whose bytes teach nothing, such as the HTTP/2 of kubectl or the
//! packets of ssh. The machine carries them without knowing their types.

use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// A value of any type. Its receiver asks for the types that it knows.
#[derive(Clone)]
pub struct Message {
    value: Arc<dyn Any + Send + Sync>,
    /// The bytes of data that it carries, if they are many.
    pub(crate) size: usize,
}

impl Message {
    pub fn new(value: impl Any + Send + Sync) -> Self {
        Self::with_size(value, 0)
    }

    /// A message with a piece of a stream, which counts towards what may stay unread.
    pub fn with_size(value: impl Any + Send + Sync, size: usize) -> Self {
        Self { value: Arc::new(value), size }
    }

    /// The value, if it is a `T`.
    #[must_use]
    pub fn get<T: Any>(&self) -> Option<&T> {
        self.value.downcast_ref()
    }
}

/// A message is equal only to its own copies.
impl PartialEq for Message {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.value, &other.value)
    }
}

impl Eq for Message {}

impl fmt::Debug for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Message")
    }
}
