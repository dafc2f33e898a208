//! Machine-wide state shared by all sandboxes: timers, disk, memory, volumes and id counters.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{Agenda, CauseId, SimTime, VecMap};

use super::host_network::HostNetwork;
use super::host_system::{HostSystem, ServiceProcess};
use super::limits::Restrictions;
use super::process::HostPid;
use super::sandbox::Sandbox;
use super::settings::KernelSettings;
use super::shares::RunQueue;
use crate::cri::{ContainerId, ExecId, MachineConfig, MachineEvent, PullId, SandboxId, SocketId};
use crate::fs::view::ResolvedPath;
use crate::fs::{Directory, Disk, Volumes, host};
use crate::guest::Registry;
use crate::image::{Catalogue, Image};
use crate::signal::Signal;

/// The Ethernet MTU less VXLAN overhead; the network plugin may override it.
const POD_MTU: u32 = 1_450;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Wakes a process, if the number is still its `timer_generation`.
    Process(SandboxId, HostPid, u32),
    /// A request's processing time has elapsed.
    Response(SandboxId, SocketId),
    /// An image pull completes.
    Pull(PullId),
    /// An exec has taken too long.
    ExecTimeout(SandboxId, ExecId),
}

#[derive(Clone, Debug)]
pub struct Shared {
    /// The machine's name.
    pub name: Arc<str>,
    pub agenda: Agenda<Timer>,
    /// Events not yet collected.
    pub events: Vec<MachineEvent>,
    pub volumes: Volumes,
    /// The machine's own files.
    pub host: Directory,
    pub disk: Disk,
    pub settings: KernelSettings,
    /// Number of CPUs.
    pub processors: u64,
    /// Memory in bytes.
    pub memory_capacity: u64,
    /// Memory in use by containers.
    pub memory_used: u64,
    pub pod_mtu: u32,
    pub system: HostSystem,
    /// By the name of the service.
    pub(crate) service_processes: VecMap<&'static str, ServiceProcess>,
    /// The code behind executable files.
    pub guests: Arc<Registry>,
    /// The shared CPU pool; empty means all CPUs.
    pub shared_cpus: Vec<u32>,
    /// Filled only while a `hostPID` Pod runs.
    pub other_sandboxes: Vec<Arc<Sandbox>>,
    /// The machine's images; filled only while a `hostPID` Pod runs.
    pub images: Vec<Arc<Image>>,
    /// Signals from a `hostPID` Pod to processes of other sandboxes.
    pub outgoing_signals: Vec<(HostPid, Signal, CauseId)>,
    /// Those that `crictl rm` has removed, and that the kubelet has not cleaned up yet.
    pub removed_containers: Vec<ContainerId>,
    /// Ports taken in the machine's own network namespace.
    pub host_ports: BTreeMap<u16, (SandboxId, HostPid)>,
    /// The file that each process has locked.
    pub(crate) file_locks: VecMap<HostPid, ResolvedPath>,
    /// When the work of each request that waits for CPU is done; `None` if it never is.
    pub(crate) held_responses: VecMap<SocketId, Option<SimTime>>,
    pub(crate) run_queue: RunQueue,
    pub(crate) conducts: Option<Arc<[crate::runtime::stand_in::Conduct]>>,
    pub(crate) network: HostNetwork,
    pub(crate) restrictions: Restrictions,
    /// About how many bytes the processes can have stored since the machine was last measured.
    pub activity: u64,
    last_id: u64,
    last_pid: u32,
}

/// PIDs taken by the host's own processes before the first container starts.
const SYSTEM_PIDS: u32 = 1_000;

impl Shared {
    /// `first_id` separates this machine's ids from those of other machines.
    #[must_use]
    pub(crate) fn boot(config: &MachineConfig, first_id: u64, catalogue: &Catalogue) -> Self {
        Self {
            name: Arc::clone(&config.name),
            processors: config.cpu_milli.div_ceil(1_000),
            agenda: Agenda::new(),
            events: Vec::new(),
            volumes: Volumes::default(),
            host: host::root_with_tools(&config.name, catalogue),
            disk: Disk::new(config.disk_bytes),
            settings: KernelSettings::default(),
            memory_capacity: config.memory_bytes,
            memory_used: 0,
            pod_mtu: POD_MTU,
            system: HostSystem::default(),
            service_processes: VecMap::new(),
            guests: Arc::clone(catalogue.guests()),
            shared_cpus: Vec::new(),
            other_sandboxes: Vec::new(),
            images: Vec::new(),
            outgoing_signals: Vec::new(),
            removed_containers: Vec::new(),
            host_ports: BTreeMap::new(),
            file_locks: VecMap::new(),
            conducts: None,
            held_responses: VecMap::new(),
            run_queue: RunQueue::new(config.cpu_milli),
            network: HostNetwork::default(),
            restrictions: Restrictions::default(),
            activity: 0,
            last_id: first_id,
            last_pid: SYSTEM_PIDS,
        }
    }

    /// A number never given out before on this machine.
    pub fn allocate_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    /// A process number of the machine's own namespace.
    pub(crate) fn allocate_pid(&mut self) -> HostPid {
        self.last_pid += 1;
        HostPid(self.last_pid)
    }

    /// The number that the next process will have.
    #[must_use]
    pub(crate) fn next_host_pid(&self) -> u32 {
        self.last_pid + 1
    }

    pub fn schedule(&mut self, at: SimTime, timer: Timer) {
        self.agenda.push(at, timer);
    }
}
