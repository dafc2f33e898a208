//! What an experiment assumes of the programs that stand-ins replace.

use std::sync::Arc;

use podlab_engine::SimDuration;

use crate::cri::HttpResponse;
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
    /// The calls that its settings name, and that the user has switched off.
    pub skipped: Vec<Callee>,
}

/// A Service that is called for each request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Callee {
    pub namespace: Arc<str>,
    pub service: Arc<str>,
    pub host: Arc<str>,
    pub port: u16,
    /// Otherwise a connection is enough.
    pub is_http: bool,
    /// The variable or file that names it. A call with a setting is assumed, and one without is
    /// written in the scenario.
    pub setting: Option<Arc<str>>,
    pub failed_at_start: bool,
    /// The value of that variable, if the call failed at the start. A container with another value
    /// does not make the call, since somebody has corrected the address.
    pub wrong_value: Option<Arc<str>>,
}

/// Marks an error response whose only cause is a call that podlab has assumed.
pub const ASSUMED_CALL_HEADER: &str = "podlab-assumed-call";

#[must_use]
pub fn is_due_to_assumed_call(response: &HttpResponse) -> bool {
    response.headers.iter().any(|(name, _)| name.eq_ignore_ascii_case(ASSUMED_CALL_HEADER))
}

/// The calls that the stand-in of this process makes for each request.
#[must_use]
pub fn callees_of(kernel: &Kernel<'_>, process: HostPid) -> Vec<Callee> {
    let is_corrected = |callee: &Callee| {
        let Some((name, wrong)) = callee.setting.as_ref().zip(callee.wrong_value.as_ref()) else {
            return false;
        };
        let mut variables =
            kernel.container_of(process).into_iter().flat_map(|own| &own.config.env);
        !variables.any(|(own, value)| **own == **name && **value == **wrong)
    };

    let calls = conduct_of(kernel).into_iter().flat_map(|conduct| &conduct.calls);
    calls.filter(|callee| !is_corrected(callee)).cloned().collect()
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
pub(super) fn conduct_of<'k>(kernel: &'k Kernel<'_>) -> Option<&'k Conduct> {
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
