//! What an experiment assumes of the programs that stand-ins replace.

use std::sync::Arc;

use podlab_engine::SimDuration;

use crate::kernel::{HostPid, Kernel};
use crate::runtime::Machine;

/// How the stand-ins in the Pods of one workload behave.
#[derive(Clone, Debug)]
pub struct Conduct {
    pub namespace: Arc<str>,
    pub workload: Arc<str>,
    /// The names of its Pods are its own with so many more parts: 2 for `web-6f488d4bd7-78q8t`.
    pub name_parts: usize,
    /// The images for which stand-ins run.
    pub images: Vec<Arc<str>>,
    pub starts_after: SimDuration,
    pub calls: Vec<Callee>,
    /// Those that its settings name, and that did not answer to begin with.
    pub unanswered: Vec<Callee>,
}

/// A Service that is called for each request.
#[derive(Clone, Debug)]
pub struct Callee {
    pub namespace: Arc<str>,
    pub service: Arc<str>,
    pub host: Arc<str>,
    pub port: u16,
    /// Otherwise a connection is enough.
    pub is_http: bool,
    /// The variable or file that names it, if one does.
    pub setting: Option<Arc<str>>,
}

pub fn assume(machine: &mut Machine, conducts: &Arc<[Conduct]>) {
    machine.shared.conducts = Some(Arc::clone(conducts));
}

/// `None` until something has been assumed.
#[must_use]
pub fn assumed(machine: &Machine) -> Option<&[Conduct]> {
    machine.shared.conducts.as_deref()
}

/// That of the kernel's Pod.
#[must_use]
pub fn conduct_of<'k>(kernel: &'k Kernel<'_>) -> Option<&'k Conduct> {
    let pod = &kernel.sandbox.config;
    kernel.shared.conducts.as_deref()?.iter().find(|it| {
        it.namespace == pod.namespace
            && pod.name.rsplitn(it.name_parts + 1, '-').nth(it.name_parts) == Some(&it.workload)
    })
}

impl Kernel<'_> {
    /// Whether a stand-in that has begun with this process would not listen yet.
    pub(super) fn is_stand_in_starting(&self, process: HostPid) -> bool {
        conduct_of(self)
            .is_some_and(|it| self.now < self.process_start_time(process) + it.starts_after)
    }
}
