//! Persistent storage: the disks, the volume plugins of the nodes, and the controllers of CSI
//! drivers and snapshots.

use podlab_client::{Ctx, Incoming};
use podlab_engine::CauseId;
use podlab_model::jwt::Key;
use podlab_storage::driver::Service;
use podlab_storage::{ControllerProcess, DiskSpec, Disks, Driver, VolumeBackend};

use crate::actor::Role;
use crate::index::{IndexVec, StorageAddonIndex};
use crate::nodes::Placement;
use crate::state::Cluster;

const SNAPSHOT_CONTROLLER: &str = "snapshot-controller";
const LOCAL_PATH: &str = "local-path-provisioner";
/// Component names in the image catalogue.
pub(crate) const COMPONENTS: [&str; 4] =
    [Driver::GcePd.name(), Driver::AwsEbs.name(), SNAPSHOT_CONTROLLER, LOCAL_PATH];

#[derive(Clone)]
pub(crate) struct Storage {
    built_in: ControllerProcess,
    addons: IndexVec<StorageAddonIndex, StorageAddon>,
    pub(crate) volumes: VolumeBackend,
}

/// A controller that works for as long as its container runs.
#[derive(Clone)]
struct StorageAddon {
    placement: Placement,
    process: ControllerProcess,
}

impl Storage {
    pub(crate) fn new(signing_key: Key, disks: &[DiskSpec]) -> Self {
        let mut volumes = VolumeBackend::new(signing_key);
        for spec in disks {
            let (id, disk) = spec.build().expect("the cluster spec has been checked");
            volumes.disks.declare(id, disk);
        }
        Self { built_in: ControllerProcess::built_in(), addons: IndexVec::default(), volumes }
    }

    pub(crate) fn placement(&self, index: StorageAddonIndex) -> Placement {
        self.addons[index].placement
    }

    pub(crate) fn call_built_in(&mut self, incoming: Option<Incoming>, ctx: &mut Ctx<'_>) {
        self.built_in.call(incoming, &mut self.volumes.disks, ctx);
    }

    pub(crate) fn call_addon(
        &mut self,
        index: StorageAddonIndex,
        incoming: Option<Incoming>,
        ctx: &mut Ctx<'_>,
    ) {
        self.addons[index].process.call(incoming, &mut self.volumes.disks, ctx);
    }
}

impl Cluster {
    #[must_use]
    pub fn disks(&self) -> &Disks {
        &self.storage.volumes.disks
    }

    pub(crate) fn start_storage_addon(&mut self, placement: Placement, cause: CauseId) {
        let Placement { node, container } = placement;
        let machine = &self.nodes[node].machine;
        let (agent, process) = match Driver::in_container(container, Service::Controller, machine) {
            Some(driver) => (driver.name(), ControllerProcess::driver(driver)),
            None if machine.component_of(container) == Some(SNAPSHOT_CONTROLLER) => {
                (SNAPSHOT_CONTROLLER, ControllerProcess::snapshot_controller())
            }
            None if machine.component_of(container) == Some(LOCAL_PATH) => {
                (LOCAL_PATH, ControllerProcess::local_path())
            }
            // The kubelet finds node plugins by itself.
            None => return,
        };

        let role = Role::StorageAddon(self.storage.addons.next_index());
        let Some((actor, _)) = self.add_pod_actor(placement, role, agent) else {
            return;
        };
        self.storage.addons.push(StorageAddon { placement, process });
        self.call_actor(actor, cause, None);
    }
}
