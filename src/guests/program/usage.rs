//! A program's memory and CPU usage.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::image::spec::{Template, parse_bytes, parse_cpu};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid};

use super::Program;
use super::template::{Scope, fill};

/// How often growing memory is updated.
const GROWTH_STEP: SimDuration = SimDuration::from_millis(250);

/// A program takes its memory page by page, the kernel reclaims what it can before it kills, and the
/// runtime has to notice. So the kubelet may see a container running that has no room to start. The
/// figure is an estimate: on v1.34, the report of a SIGKILL alone took 0.3 s or more.
const STARVING_TIME: SimDuration = SimDuration::from_millis(500);

/// The memory of a program over time, in bytes, without that of its requests and its data.
#[derive(Clone, Copy, Debug)]
pub(super) struct MemoryCurve {
    start: u64,
    growth: Option<Growth>,
}

#[derive(Clone, Copy, Debug)]
struct Growth {
    target: u64,
    from: SimTime,
    span: SimDuration,
}

impl Program {
    /// When it will be killed, if it is starting and its container has no room for that.
    pub(super) fn starves_at(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<SimTime> {
        if kernel.now > self.started_at {
            return None;
        }
        let limit = kernel.container_of(host)?.config.memory_limit?;
        if self.memory_usage(host, kernel) <= limit {
            return None;
        }
        Some(kernel.now + STARVING_TIME)
    }

    /// Charges the current memory usage. Returns the next update time, or `Err` after an OOM kill.
    pub(super) fn update_memory(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Option<SimTime>, ExitStatus> {
        let bytes = self.memory_usage(host, kernel);
        if kernel.set_memory_usage(host, bytes) {
            return Err(ExitStatus::OomKilled);
        }

        let end_of_growth =
            self.memory_curve(host, kernel).growth.map(|growth| growth.from + growth.span);
        let until = end_of_growth.filter(|until| *until > kernel.now);
        Ok(until.map(|until| until.min(kernel.now + GROWTH_STEP)))
    }

    fn memory_usage(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> u64 {
        let MemoryCurve { start, growth } = self.memory_curve(host, kernel);
        let used =
            self.leaked_bytes + self.held_bytes + self.spec.memory.per_request.0 * self.in_flight;
        let Some(Growth { target, from, span }) = growth else { return start + used };

        // Memory grows in a straight line from `start` to `target`.
        let over = span.as_micros().max(1);
        let grown = kernel.now.since(from).as_micros().min(over);
        let gain = u128::from(target.saturating_sub(start)) * u128::from(grown) / u128::from(over);
        start + u64::try_from(gain).unwrap_or(u64::MAX) + used
    }

    /// Its templates depend only on the arguments and the environment, which a running program keeps.
    fn memory_curve(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> MemoryCurve {
        if let Some(curve) = self.memory_curve {
            return curve;
        }
        let memory = &self.spec.memory;
        let growth = memory.grow_to.as_ref().map(|target| Growth {
            target: self.resolve_bytes(target, host, kernel),
            from: self.started_at + self.resolve_duration(&memory.after, host, kernel),
            span: self.resolve_duration(&memory.over, host, kernel),
        });
        let start = self.resolve_bytes(&memory.start, host, kernel);
        *self.memory_curve.insert(MemoryCurve { start, growth })
    }

    /// Current CPU usage in millicores.
    #[must_use]
    pub(crate) fn cpu_milli(&self, scope: &Scope) -> u64 {
        self.idle_milli(scope) + self.in_flight * self.millicores_per_request
    }

    /// CPU time demanded since the start, in microseconds: idle usage plus requests.
    #[must_use]
    pub(crate) fn cpu_spent(&self, now: SimTime, scope: &Scope) -> u64 {
        let idle = self.idle_milli(scope);
        let idle_micros =
            u128::from(idle) * u128::from(now.since(self.started_at).as_micros()) / 1_000;
        u64::try_from(idle_micros).unwrap_or(u64::MAX).saturating_add(self.cpu_spent.as_micros())
    }

    pub(super) fn idle_milli(&self, scope: &Scope) -> u64 {
        parse_cpu(&scope.expand(&self.spec.cpu.idle.0)).unwrap_or(0)
    }

    /// Sets the memory held by the backing component.
    pub(crate) fn set_held_bytes(&mut self, bytes: u64) {
        self.held_bytes = bytes;
    }

    /// Adds CPU time used by the backing component.
    pub(crate) fn add_cpu_time(&mut self, duration: SimDuration) {
        self.cpu_spent += duration;
    }

    fn resolve_bytes(&self, template: &Template, host: HostPid, kernel: &mut Kernel<'_>) -> u64 {
        parse_bytes(&fill(template, host, kernel)).unwrap_or(0)
    }
}
