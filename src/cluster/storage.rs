//! Persistent storage: the disks, the volume plugins of the nodes, and the controllers of CSI
//! drivers and snapshots.

use podlab_engine::CauseId;
use podlab_machine::ContainerId;
use podlab_model::jwt::Key;
use podlab_storage::driver::Service;
use podlab_storage::{ControllerProcess, DiskSpec, Disks, Driver, VolumeBackend};

use crate::actor::Role;
use crate::index::{IndexVec, NodeIndex, StorageAddonIndex};
use crate::state::Cluster;

const SNAPSHOT_CONTROLLER: &str = "snapshot-controller";
/// Component names in the image catalogue.
pub(crate) const COMPONENTS: [&str; 3] =
    [Driver::GcePd.name(), Driver::AwsEbs.name(), SNAPSHOT_CONTROLLER];

#[derive(Clone)]
pub(crate) struct Storage {
    pub(crate) built_in: ControllerProcess,
    pub(crate) addons: IndexVec<StorageAddonIndex, StorageAddon>,
    pub(crate) volumes: VolumeBackend,
}

/// A controller that works for as long as its container runs.
#[derive(Clone)]
pub(crate) struct StorageAddon {
    node_index: NodeIndex,
    container: ContainerId,
    pub(crate) process: ControllerProcess,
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
}

impl Cluster {
    #[must_use]
    pub fn disks(&self) -> &Disks {
        &self.storage.volumes.disks
    }

    pub(crate) fn start_storage_addon(
        &mut self,
        node_index: NodeIndex,
        container: ContainerId,
        cause: CauseId,
    ) {
        let machine = &self.nodes[node_index].machine;
        let (agent, process) = match Driver::in_container(container, Service::Controller, machine) {
            Some(driver) => (driver.name(), ControllerProcess::driver(driver)),
            None if machine.component_of(container) == Some(SNAPSHOT_CONTROLLER) => {
                (SNAPSHOT_CONTROLLER, ControllerProcess::snapshot_controller())
            }
            // The kubelet finds node plugins by itself.
            None => return,
        };
        let role = Role::StorageAddon(self.storage.addons.next_index());
        let Some((actor, _)) = self.add_pod_actor(node_index, container, role, agent) else {
            return;
        };
        self.storage.addons.push(StorageAddon { node_index, container, process });
        self.call_actor(actor, cause, None);
    }

    pub(crate) fn is_storage_addon_up(&self, index: StorageAddonIndex) -> bool {
        let addon = &self.storage.addons[index];
        self.nodes.is_running(addon.node_index, addon.container)
    }
}
