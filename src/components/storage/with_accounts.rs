//! The volume plugins of a cluster, whose tokens name their ServiceAccounts by UID.
//!
//! A real kubelet gets such a token from the API server. Here the cluster lends the plugins its
//! accounts for the length of a call, which spares every Pod a request.

use podlab_machine::{
    ContainerId, Machine, MountedVolume, VolumeError, VolumeHandle, VolumeObjects, VolumePlugins,
    VolumeRequest,
};
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::storage::CSINodeDriver;

use crate::backend::VolumeBackend;
use crate::plugin::payload;
use crate::plugin::service_account_token::Accounts;

pub struct WithAccounts<'a> {
    pub backend: &'a mut VolumeBackend,
    pub accounts: Accounts<'a>,
}

impl VolumePlugins for WithAccounts<'_> {
    fn set_up(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) -> Result<MountedVolume, VolumeError> {
        if payload::supports(request.volume) {
            self.backend.write_files(request, objects, machine, self.accounts)
        } else {
            self.backend.set_up(request, objects, machine)
        }
    }

    fn advice(
        &self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
    ) -> Option<String> {
        self.backend.advice(request, objects)
    }

    fn expand(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) -> Option<PersistentVolumeClaim> {
        self.backend.expand(request, objects, machine)
    }

    fn node_plugin(
        &self,
        container: ContainerId,
        zone: Option<&str>,
        machine: &Machine,
    ) -> Option<CSINodeDriver> {
        self.backend.node_plugin(container, zone, machine)
    }

    fn refresh(
        &mut self,
        request: &VolumeRequest<'_>,
        objects: &mut dyn VolumeObjects,
        machine: &mut Machine,
    ) {
        self.backend.write_files(request, objects, machine, self.accounts).ok();
    }

    fn snapshot_sub_path(
        &mut self,
        mounted: &MountedVolume,
        path: &str,
        copy: &VolumeHandle,
        machine: &mut Machine,
    ) -> bool {
        self.backend.snapshot_sub_path(mounted, path, copy, machine)
    }

    fn tear_down(&mut self, mounted: &MountedVolume, machine: &mut Machine) {
        self.backend.tear_down(mounted, machine);
    }

    fn sync_disks(&mut self, machine: &mut Machine) {
        self.backend.sync_disks(machine);
    }
}
