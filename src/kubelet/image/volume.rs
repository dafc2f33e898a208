//! Image volumes. Unlike other volumes, they are pulled and mounted when the first container that
//! uses them starts.
//!
//! Models `getImageVolumes` in `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.

use std::sync::Arc;

use podlab_machine::{MountSource, MountedVolume, VolumeCleanup, VolumeHandle};
use podlab_model::Meta;
use podlab_model::core::ImageVolumeSource;

use crate::pod::worker::PodWorker;
use crate::shared::Scope;

impl PodWorker {
    /// The next image that a container needs, and its pull policy: those of its volumes, then its
    /// own.
    pub(crate) fn next_image(&self, slot: usize) -> (String, Option<&str>) {
        let spec = self.slots[slot].spec(&self.pod);
        let (image, policy) = match self.next_image_volume(slot) {
            Some((_, source)) => (&source.reference, &source.pull_policy),
            None => (&spec.image, &spec.image_pull_policy),
        };
        (image.clone().unwrap_or_default(), policy.as_deref())
    }

    /// Mounts [`Self::next_image`]; `false` if that is the container's own.
    pub(crate) fn mount_next_image(&mut self, slot: usize, scope: &mut Scope<'_, '_>) -> bool {
        let Some((name, source)) = self.next_image_volume(slot) else { return false };
        let name: Arc<str> = name.into();
        let handle = VolumeHandle::new(&format!("{}/{name}", self.pod.metadata.uid()));
        scope.machine.attach_image(handle.clone(), source.reference.as_deref().unwrap_or_default());
        let source = MountSource::Volume(handle.clone());
        let cleanup = VolumeCleanup::Pod(handle);
        self.volumes.mounted.insert(
            name,
            MountedVolume { source, read_only: true, is_live: false, device: None, cleanup },
        );
        true
    }

    fn next_image_volume(&self, slot: usize) -> Option<(&str, &ImageVolumeSource)> {
        let mounts = self.slots[slot].spec(&self.pod).volume_mounts.as_deref()?;
        let mut images = self
            .pod
            .spec
            .volumes
            .iter()
            .flatten()
            .filter_map(|it| Some((it.name.as_str(), it.image.as_ref()?)));
        images.find(|(name, _)| {
            mounts.iter().any(|it| it.name == *name) && !self.volumes.mounted.contains_key(*name)
        })
    }
}
