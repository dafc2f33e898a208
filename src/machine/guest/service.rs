//! What the kernel and the runtime ask of a program that the catalogue describes.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};

use crate::kernel::Process;

/// A guest whose use of CPU and memory is described and not measured, and which the cluster may
/// steer because it stands for one of its components.
pub trait Service {
    /// Whether its children are reaped without a `wait`.
    fn reaps_children(&self) -> bool;

    /// A request has been answered, or its client has gone.
    fn finish_request(&mut self);

    /// Current CPU usage in millicores.
    fn cpu_milli(&self, process: &Process, hostname: &Arc<str>) -> u64;

    /// CPU time demanded since the start, in microseconds.
    fn cpu_spent(&self, now: SimTime, process: &Process, hostname: &Arc<str>) -> u64;

    fn responses_by_status(&self) -> &BTreeMap<u16, u64>;

    /// How often it was asked to reload its configuration.
    fn sighup_count(&self) -> u32;

    /// The cluster component that it stands for, if any.
    fn component(&self) -> Option<&str>;

    /// Changes it on behalf of that component.
    fn update(&mut self, now: SimTime, update: ComponentUpdate);
}

/// What the simulation of a component tells the process that stands for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComponentUpdate {
    Ready(bool),
    /// Bytes of memory in addition to the program's own.
    Memory(u64),
    /// CPU time that it has used.
    Cpu(SimDuration),
    /// It exits at once with this code.
    Exit(i32),
}
