//! Persistent storage: the volumes that nodes mount, and their provisioner.

use podlab_model::jwt::Key;
use podlab_storage::{Provisioner, VolumeBackend};

#[derive(Clone)]
pub(crate) struct Storage {
    pub(crate) provisioner: Provisioner,
    pub(crate) volumes: VolumeBackend,
}

impl Storage {
    pub(crate) fn new(signing_key: Key) -> Self {
        Self { provisioner: Provisioner::new(), volumes: VolumeBackend::new(signing_key) }
    }
}
