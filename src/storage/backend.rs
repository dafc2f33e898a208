//! Dispatches the kubelet's volume operations to the plugin for each volume type.
//!
//! Models `pkg/volume/plugins.go`.

use podlab_machine::{
    Machine, MountedVolume, VolumeCleanup, VolumeError, VolumeHandle, VolumeObjects, VolumeOptions, VolumePlugins,
    VolumeRequest,
};
use podlab_model::core::Volume;
use podlab_model::jwt::Key;

use super::disks::Disks;
use super::plugin::{atomic_writer, claim, empty_dir, fs_group, host_path, nfs, payload};

/// The plugins of all nodes, and the disks behind them.
#[derive(Clone, Debug, Default)]
pub struct VolumeBackend {
    pub disks: Disks,
    contents: atomic_writer::ContentCache,
    signing_key: Key,
}

impl VolumeBackend {
    /// `signing_key` is the one with which the API servers verify service account tokens.
    #[must_use]
    pub fn new(signing_key: Key) -> Self {
        Self { signing_key, ..Self::default() }
    }
}

impl VolumePlugins for VolumeBackend {
    fn set_up(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) -> Result<MountedVolume, VolumeError> {
        let volume = request.volume;
        if let Some(source) = &volume.empty_dir {
            return Ok(empty_dir::set_up(request, source, machine));
        }
        if let Some(source) = &volume.host_path {
            return host_path::set_up(&volume.name, &source.path, source.type_.as_deref(), machine);
        }
        if payload::supports(volume) {
            let payload = payload::build(request, objects, &mut self.contents, &self.signing_key)?;
            let handle = empty_dir::handle(request);
            let in_memory = volume.secret.is_some() || volume.projected.is_some();
            let options = VolumeOptions { size_limit: None, in_memory };
            let mut contents = atomic_writer::directory(&payload, request.now);
            fs_group::apply(request, &mut contents, true);
            machine.attach_volume(handle.clone(), contents, options);
            let source = podlab_machine::MountSource::Volume(handle.clone());
            return Ok(MountedVolume {
                source,
                read_only: true,
                is_live: true,
                device: None,
                cleanup: VolumeCleanup::Pod(handle),
            });
        }
        if let Some(source) = &volume.nfs {
            let read_only = source.read_only == Some(true);
            return Ok(nfs::set_up(request, &source.server, &source.path, read_only, &mut self.disks, machine));
        }
        if let Some(source) = &volume.persistent_volume_claim {
            let read_only = source.read_only == Some(true);
            return claim::set_up(request, &source.claim_name, read_only, objects, &mut self.disks, machine);
        }
        if volume.ephemeral.is_some() {
            let pod = request.pod.metadata.name.as_deref().unwrap_or_default();
            let name = format!("{pod}-{}", volume.name);
            return claim::set_up(request, &name, false, objects, &mut self.disks, machine);
        }
        Err(unsupported_volume_error(volume))
    }

    fn refresh(&mut self, request: &VolumeRequest<'_>, objects: &mut dyn VolumeObjects, machine: &mut Machine) {
        // If the source object was deleted, keep the files, as the kubelet does.
        if let Ok(payload) = payload::build(request, objects, &mut self.contents, &self.signing_key) {
            let handle = empty_dir::handle(request);
            let mut fresh = atomic_writer::directory(&payload, request.now);
            fs_group::apply(request, &mut fresh, true);
            let is_same =
                machine.volume(&handle).is_some_and(|volume| atomic_writer::is_same(&volume.directory, &fresh));
            if !is_same {
                machine.update_volume(&handle, fresh);
            }
        }
    }

    fn snapshot_sub_path(
        &mut self,
        mounted: &MountedVolume,
        path: &str,
        copy: &VolumeHandle,
        machine: &mut Machine,
    ) -> bool {
        let VolumeCleanup::Pod(handle) = &mounted.cleanup else { return false };
        let Some(contents) =
            machine.volume(handle).and_then(|volume| atomic_writer::copy_sub_path(&volume.directory, path))
        else {
            return false;
        };
        machine.attach_volume(copy.clone(), contents, VolumeOptions::default());
        true
    }

    fn tear_down(&mut self, mounted: &MountedVolume, machine: &mut Machine) {
        match &mounted.cleanup {
            VolumeCleanup::Nothing => {}
            VolumeCleanup::Pod(handle) => drop(machine.detach_volume(handle)),
            VolumeCleanup::Disk(handle, user) => self.disks.disconnect(handle, user, machine),
        }
    }

    fn sync_disks(&mut self, machine: &mut Machine) {
        self.disks.sync(machine);
    }
}

/// The error for a volume type that Kubernetes has removed or that podlab does not model.
fn unsupported_volume_error(volume: &Volume) -> VolumeError {
    let name = &volume.name;
    let is_removed = volume.glusterfs.is_some()
        || volume.rbd.is_some()
        || volume.cephfs.is_some()
        || volume.flocker.is_some()
        || volume.quobyte.is_some()
        || volume.storageos.is_some()
        || volume.scale_io.is_some()
        || volume.photon_persistent_disk.is_some();
    if is_removed {
        let text = format!("failed to get Plugin from volumeSpec for volume \"{name}\" err=no volume plugin matched");
        return VolumeError::Process(text);
    }
    if volume.git_repo.is_some() {
        let text = "git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`";
        return VolumeError::Operation("MountVolume.SetUp", name.clone(), text.to_owned());
    }
    VolumeError::NotModelled(format!("volume \"{name}\" is of a type that is not modelled; the Pod waits for it"))
}
