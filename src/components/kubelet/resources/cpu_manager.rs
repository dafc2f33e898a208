//! The CPU manager. With `cpuManagerPolicy: static`, containers of Guaranteed Pods that request
//! whole CPUs get them exclusively; all others share the rest.
//!
//! Models `pkg/kubelet/cm/cpumanager/policy_static.go`. **Not modelled:** sockets, hyper-threading,
//! NUMA nodes, policy options, and the checksum of the state file. CPUs are assigned in the order
//! of their numbers.

use std::sync::Arc;

use serde_json::Value;

use podlab_engine::{Sort, SortedMap};
use podlab_machine::Machine;
use podlab_machine::fs::{File, Node};
use podlab_model::core::Container;
use podlab_model::resources::{QosClass, is_sidecar, qos_class};
use podlab_model::{Meta, Pod};

use crate::configuration::Settings;
use crate::container::config::request_of;

pub const STATE_FILE: &str = "/var/lib/kubelet/cpu_manager_state";
/// The parts of that path.
const STATE: [&str; 4] = ["var", "lib", "kubelet", "cpu_manager_state"];

#[derive(Clone, Debug, Default)]
pub struct CpuManager {
    /// The number of CPUs that are reserved for the system. `None` with the policy `none`.
    reserved: Option<u32>,
    all: u32,
    entries: Assignments,
}

/// Exclusive CPUs by UID of the Pod and name of the container.
type Assignments = SortedMap<(Arc<str>, Arc<str>), Vec<u32>>;

/// What the state file says.
struct State {
    policy: String,
    shared: Vec<u32>,
    entries: Assignments,
}

impl State {
    /// `None` if there is no file.
    fn read(machine: &Machine) -> Result<Option<Self>, &'static str> {
        let Some(text) = machine.host_files().text(STATE_FILE) else { return Ok(None) };
        Self::parse(&text).map(Some).ok_or("checkpoint is corrupted")
    }

    fn parse(text: &str) -> Option<Self> {
        let state: Value = serde_json::from_str(text).ok()?;
        let cpus = |list: &Value| super::cpu_list::parse(list.as_str()?).ok();

        let mut entries = Assignments::new();
        for (uid, containers) in state["entries"].as_object().into_iter().flatten() {
            for (name, list) in containers.as_object()? {
                entries.insert((uid.as_str().into(), name.as_str().into()), cpus(list)?);
            }
        }
        let policy = state["policyName"].as_str()?.to_owned();
        Some(Self { policy, shared: cpus(&state["defaultCpuSet"])?, entries })
    }
}

fn cpu_count(machine: &Machine) -> u32 {
    u32::try_from(machine.config().cpu_milli / 1_000).unwrap_or(0)
}

/// How many exclusive CPUs a container gets: its request, if the Pod is Guaranteed and the request
/// is a whole number. A Pod with resources of its own gets none.
fn exclusive_cpus(pod: &Pod, container: &Container) -> u32 {
    let cpu = request_of(container.resources.as_ref(), "cpu").map_or(0, |cpu| cpu.milli_value());
    let is_whole = qos_class(&pod.spec) == QosClass::Guaranteed && cpu % 1_000 == 0;
    if is_whole && pod.spec.resources.is_none() {
        u32::try_from(cpu / 1_000).unwrap_or(0)
    } else {
        0
    }
}

impl CpuManager {
    /// `reserved` is the number of CPUs for the system, or `None` with the policy `none`.
    #[must_use]
    pub fn new(reserved: Option<u32>) -> Self {
        Self { reserved, ..Self::default() }
    }

    /// Takes over the assignments in the state file, and writes it anew.
    pub(crate) fn start(&mut self, machine: &mut Machine) {
        self.all = cpu_count(machine);
        // `check_state` has refused a file that cannot be read.
        if let Ok(Some(state)) = State::read(machine) {
            self.entries = state.entries;
        }
        self.write_state(machine);
    }

    /// The CPUs that are not exclusive.
    fn shared_cpus(&self) -> Vec<u32> {
        (0..self.all)
            .filter(|cpu| !self.entries.values().any(|taken| taken.contains(cpu)))
            .collect()
    }

    /// Allocates the exclusive CPUs of a Pod.
    ///
    /// # Errors
    /// The message of the kubelet if too few are free.
    pub(crate) fn allocate(&mut self, pod: &Pod, machine: &mut Machine) -> Result<(), String> {
        let Some(reserved) = self.reserved else { return Ok(()) };

        let uid: Arc<str> = pod.metadata.uid().into();
        let before = self.entries.clone();
        let inits = pod.spec.init_containers.as_deref().unwrap_or_default();
        // Later containers take over the CPUs of init containers that have ended by then.
        let mut reusable: Vec<u32> = Vec::new();
        for (index, container) in inits.iter().chain(&pod.spec.containers).enumerate() {
            let count = exclusive_cpus(pod, container);
            let key = (Arc::clone(&uid), Arc::from(container.name.as_str()));
            if count == 0 || self.entries.contains_key(&key) {
                continue;
            }

            // Reserved CPUs stay in the shared pool, and nobody gets them exclusively.
            let shared = self.shared_cpus().into_iter().filter(|cpu| *cpu >= reserved);
            let free: Vec<u32> = reusable.iter().copied().chain(shared).collect();
            if free.len() < count as usize {
                // A Pod gets all of its CPUs or none.
                self.entries = before;
                return Err(format!(
                    "Allocate failed due to not enough cpus available to satisfy request: requested={count}, available={}, which is unexpected",
                    free.len()
                ));
            }

            let mut taken = free[..count as usize].to_vec();
            taken.stable_sort();
            reusable.retain(|cpu| !taken.contains(cpu));
            if index < inits.len() && !is_sidecar(container) {
                reusable.extend(&taken);
            }
            self.entries.insert(key, taken);
        }

        if self.entries != before {
            self.write_state(machine);
        }
        Ok(())
    }

    pub fn release(&mut self, uid: &str, machine: &mut Machine) {
        self.release_all(&|owner| owner == uid, machine);
    }

    /// Releases the CPUs of the Pods whose UIDs `is_gone` holds for.
    pub(crate) fn release_all(&mut self, is_gone: &dyn Fn(&str) -> bool, machine: &mut Machine) {
        let before = self.entries.len();
        self.entries.retain(|(owner, _), _| !is_gone(owner));
        if self.entries.len() != before {
            self.write_state(machine);
        }
    }

    /// Empty if the container uses the shared CPUs.
    #[must_use]
    pub(crate) fn exclusive_cpus_of(&self, uid: &str, container: &str) -> Vec<u32> {
        let found =
            self.entries.iter().find(|((owner, name), _)| **owner == *uid && **name == *container);
        found.map(|(_, cpus)| cpus.clone()).unwrap_or_default()
    }

    /// Writes the state file, and applies the shared CPUs to the machine.
    fn write_state(&self, machine: &mut Machine) {
        if self.reserved.is_none() {
            return put_state(r#"{"defaultCpuSet":"","policyName":"none"}"#.to_owned(), machine);
        }

        let mut entries = serde_json::Map::new();
        for ((uid, container), cpus) in &self.entries {
            let of_pod = entries.entry(uid.to_string()).or_insert_with(|| serde_json::json!({}));
            of_pod[&**container] = cpu_list(cpus).into();
        }

        let shared = self.shared_cpus();
        let mut state =
            serde_json::json!({"policyName": "static", "defaultCpuSet": cpu_list(&shared)});
        if !entries.is_empty() {
            state["entries"] = entries.into();
        }

        put_state(state.to_string(), machine);
        machine.set_shared_cpus(shared);
    }
}

fn put_state(text: String, machine: &mut Machine) {
    // Only the next kubelet reads it, so this one does without it if it cannot be written.
    _ = machine.host_files_mut().put(&STATE, Node::File(File::new(text, 0o600)));
}

/// Whether a kubelet with these settings accepts the state file that an earlier one has left.
///
/// # Errors
/// The message of the kubelet. Source: `restoreState` in `cpumanager/state/state_checkpoint.go`.
pub fn check_state(settings: &Settings, machine: &Machine) -> Result<(), String> {
    let policy = if settings.reserved_cpus.is_some() { "static" } else { "none" };
    let error = match State::read(machine) {
        Ok(None) => return Ok(()),
        Ok(Some(state)) if state.policy == policy => {
            let reserved: Vec<u32> = (0..settings.reserved_cpus.unwrap_or(0)).collect();
            // An empty pool is filled anew.
            if state.shared.is_empty() || reserved.iter().all(|cpu| state.shared.contains(cpu)) {
                return Ok(());
            }
            // Source: `validateState`.
            return Err(format!(
                "start cpu manager error: not all reserved cpus: {:?} are present in defaultCpuSet: {:?}",
                cpu_list(&reserved),
                cpu_list(&state.shared)
            ));
        }
        Ok(Some(state)) => {
            format!(
                "configured policy {policy:?} differs from state checkpoint policy {:?}",
                state.policy
            )
        }
        Err(error) => error.to_owned(),
    };

    Err(format!(
        "start cpu manager error: could not restore state from checkpoint: {error}, please drain \
         this node and delete the CPU manager checkpoint file {STATE_FILE:?} before restarting Kubelet"
    ))
}

fn cpu_list(cpus: &[u32]) -> String {
    podlab_machine::kernel::cgroup::format_cpu_list(cpus)
}
