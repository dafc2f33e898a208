//! Dispatches the kubelet's volume operations to the plugin for each volume type.
//!
//! Models `pkg/volume/plugins.go`.

use podlab_machine::{
    ContainerId, Machine, MountedVolume, VolumeCleanup, VolumeError, VolumeHandle, VolumeObjects,
    VolumeOptions, VolumePlugins, VolumeRequest,
};
use podlab_model::claim::name_for;
use podlab_model::core::{PersistentVolumeClaim, Volume};
use podlab_model::jwt::Key;
use podlab_model::storage::CSINodeDriver;

use super::disks::Disks;
use super::driver::{Driver, Service};
use super::plugin::atomic_writer::FileData;
use super::plugin::removed::RemovedType;
use super::plugin::service_account_token::Accounts;
use super::plugin::{atomic_writer, claim, empty_dir, fs_group, host_path, payload, remote};
use super::sidecar::finish_on_node;
use super::volume_spec::VolumeSpec;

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

    /// Creates or updates a volume whose files are made from API objects.
    pub(crate) fn write_files(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
        accounts: Accounts<'_>,
    ) -> Result<MountedVolume, VolumeError> {
        let mut payload = payload::build(request, objects, &mut self.contents, &self.signing_key)?;
        for (_, (data, _)) in payload.iter_mut() {
            if let FileData::Token(token) = data {
                token.bind_to_account(accounts);
            }
        }

        // All but ConfigMaps are kept in a tmpfs, so that secrets never reach the node's disk.
        let in_memory = request.volume.config_map.is_none();
        if in_memory {
            payload::check_room(&payload, request)?;
        }

        let handle = empty_dir::handle(request);
        let before = machine.volume(&handle).map(|volume| volume.directory.clone());
        if let Some(before) = &before {
            atomic_writer::keep_fresh_tokens(&mut payload, before);
        }
        let mut contents = atomic_writer::directory(payload, request.now);
        fs_group::apply(request, &mut contents, true);

        match before {
            // Unchanged files are left alone, so that they keep their times.
            Some(before) if atomic_writer::is_same(&before, &contents) => {}
            Some(_) => machine.update_volume(&handle, contents),
            None => {
                let options = VolumeOptions { size_limit: None, in_memory };
                machine.attach_volume(handle.clone(), contents, options);
            }
        }

        // ConfigMaps, Secrets and the like are always mounted read-only, and follow their source.
        Ok(MountedVolume {
            source: podlab_machine::MountSource::Volume(handle.clone()),
            read_only: true,
            is_live: true,
            device: None,
            cleanup: VolumeCleanup::Pod(handle),
        })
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
            empty_dir::check_medium(request, source)?;
            return Ok(empty_dir::set_up(request, source, machine));
        }
        if let Some(source) = &volume.host_path {
            return host_path::set_up(&volume.name, &source.path, source.type_.as_deref(), machine);
        }

        if payload::supports(volume) {
            return self.write_files(request, objects, machine, &|_, _| None);
        }

        if let Some(spec) = VolumeSpec::inline(volume) {
            return remote::set_up(request, &spec, objects, &mut self.disks, machine);
        }
        if let Some(name) = name_for(request.pod, volume) {
            return claim::set_up(request, &name, objects, &mut self.disks, machine);
        }
        Err(unsupported_volume_error(volume))
    }

    fn advice(
        &self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
    ) -> Option<String> {
        if let Some(removed) = RemovedType::of_inline(request.volume) {
            return Some(removed.advice());
        }
        let volume = match name_for(request.pod, request.volume) {
            Some(name) => claim::resolve(request, &name, objects).ok()?.1,
            None => VolumeSpec::inline(request.volume)?,
        };
        RemovedType::of_persistent(&volume.spec)
            .map(RemovedType::advice)
            .or_else(|| remote::advice(&volume, objects))
    }

    fn expand(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) -> Option<PersistentVolumeClaim> {
        let (claim, volume) =
            claim::resolve(request, &name_for(request.pod, request.volume)?, objects).ok()?;
        let expanded = finish_on_node(&claim, &volume, &mut self.disks)?;
        // The machine learns the new size only by a sync.
        self.disks.sync(machine);
        Some(expanded)
    }

    fn node_plugin(
        &self,
        container: ContainerId,
        zone: Option<&str>,
        machine: &Machine,
    ) -> Option<CSINodeDriver> {
        Some(
            Driver::in_container(container, Service::Node, machine)?
                .node_info(&machine.config().name, zone),
        )
    }

    fn refresh(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) {
        // After an error the files stay as they are. `set_up` does the same, and returns it.
        self.write_files(request, objects, machine, &|_, _| None).ok();
    }

    fn snapshot_sub_path(
        &mut self,
        mounted: &MountedVolume,
        path: &str,
        copy: &VolumeHandle,
        machine: &mut Machine,
    ) -> bool {
        let VolumeCleanup::Pod(handle) = &mounted.cleanup else { return false };
        let Some(contents) = machine
            .volume(handle)
            .and_then(|volume| atomic_writer::copy_sub_path(&volume.directory, path))
        else {
            return false;
        };
        machine.attach_volume(copy.clone(), contents, VolumeOptions::default());
        true
    }

    fn tear_down(&mut self, mounted: &MountedVolume, machine: &mut Machine) {
        match &mounted.cleanup {
            VolumeCleanup::Nothing => {}
            VolumeCleanup::Pod(handle) => {
                machine.detach_volume(handle);
            }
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
    if let Some(removed) = RemovedType::of_inline(volume) {
        return removed.error(name);
    }
    VolumeError::NotModelled(format!(
        "volume \"{name}\" is of a type that is not modelled; the Pod waits for it"
    ))
}
