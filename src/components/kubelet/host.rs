//! What a kubelet needs besides the API: its machine and the volume plugins.

use podlab_machine::{Machine, VolumePlugins};

/// The machine and the volume plugins, for one call of the kubelet.
pub struct Host<'a> {
    pub machine: &'a mut Machine,
    pub volumes: &'a mut dyn VolumePlugins,
}
