//! Stops a container: preStop hook, stop signal, grace period, SIGKILL.
//!
//! Models `killContainer` in
//! `pkg/kubelet/kuberuntime/kuberuntime_container.go` and containerd's `container_stop.go`.

use std::sync::Arc;

use podlab_client::{CauseDetail, EventType};
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::Signal;
use podlab_model::Pod;

use crate::container::hook::{Hook, HookResult, HookRun};
use crate::container::slot::{ContainerSlot, Role};
use crate::pod::sandbox::PodSandbox;
use crate::shared::{PodNumber, Requester, Scope};
use crate::trace_path::TracePath;

/// The shortest grace period, in seconds, after a preStop hook. Source:
/// `minimumGracePeriodInSeconds`.
pub(crate) const MINIMUM_GRACE: u64 = 2;

/// How far the stop of one container has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kill {
    pub phase: KillPhase,
    pub(crate) began_at: SimTime,
    /// In seconds, from the beginning.
    pub(crate) grace: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KillPhase {
    /// The preStop hook runs until it ends, or until this time.
    Hook(HookRun, SimTime),
    /// A sidecar waits for the containers after it to end.
    WaitingForOthers,
    /// The stop signal was sent. SIGKILL follows at this time.
    Signalled(SimTime),
    Killed,
}

/// Stops the containers of one Pod. How far each has come is in its [`ContainerSlot::kill`].
pub(crate) struct Killer<'a> {
    pub(crate) number: PodNumber,
    pub(crate) pod: &'a Arc<Pod>,
    pub(crate) slots: &'a mut [ContainerSlot],
    /// For `httpGet` hooks.
    pub(crate) sandbox: Option<PodSandbox>,
    /// The whole Pod is being stopped, and not only a container that is to be restarted.
    pub(crate) is_terminating: bool,
}

impl<'a> Killer<'a> {
    /// Begins to stop a container, which has `grace` seconds to end.
    pub(crate) fn begin(
        &mut self,
        slot: usize,
        message: &str,
        grace: u64,
        scope: &mut Scope<'_, '_>,
    ) {
        let now = scope.now();
        scope.container_event(self.pod, &self.slots[slot], EventType::Normal, "Killing", message);
        let detail =
            CauseDetail::ContainerStopping { message: message.into(), grace_seconds: grace };
        scope.ctx.record_detail(self.path(slot), detail);

        let mut kill = Kill { phase: KillPhase::WaitingForOthers, began_at: now, grace };
        self.slots[slot].kill = Some(kill);

        let hook = Hook::pre_stop(self.slots[slot].spec(self.pod));
        // Without a grace period there is no time for a hook.
        let Some(hook) = hook.filter(|_| grace > 0) else {
            self.signal_or_wait(slot, scope);
            return;
        };

        scope.ctx.record_detail(self.path(slot), CauseDetail::PreStopStarted);
        let requester = Requester::Hook(self.number, slot);
        let Some(run) = hook.begin(requester, self.slots[slot].current, self.sandbox, scope) else {
            self.pre_stop_failed(slot, "its container is gone, or has no such port", scope);
            return;
        };

        // A `sleep` ends by itself. Any hook is given up when the grace period is over.
        let pause = hook.sleep_seconds().unwrap_or(u64::MAX);
        let until = now + SimDuration::from_secs(grace.min(pause));
        kill.phase = KillPhase::Hook(run, until);
        self.slots[slot].kill = Some(kill);
        scope.wake(self.number, until);
    }

    pub(crate) fn on_pre_stop(
        &mut self,
        slot: usize,
        run: HookRun,
        result: &HookResult,
        scope: &mut Scope<'_, '_>,
    ) {
        let phase = self.slots[slot].kill.map(|kill| kill.phase);
        let is_awaited = matches!(phase, Some(KillPhase::Hook(mine, _)) if mine == run);
        match (result, is_awaited) {
            (HookResult::Done, true) => {
                scope.ctx.record_detail(self.path(slot), CauseDetail::PreStopEnded);
                self.signal_or_wait(slot, scope);
            }
            (HookResult::Failed { error, .. }, true) => {
                self.pre_stop_failed(slot, error.trim(), scope)
            }
            // A hook that has outlasted the grace period runs on, usually until its container ends.
            (HookResult::Failed { .. }, false) => self.report_failed_hook(slot, scope),
            (HookResult::Done, false) => {}
        }
    }

    fn pre_stop_failed(&mut self, slot: usize, error: &str, scope: &mut Scope<'_, '_>) {
        self.report_failed_hook(slot, scope);
        scope
            .ctx
            .record_detail(self.path(slot), CauseDetail::PreStopFailed { error: error.to_owned() });
        self.signal_or_wait(slot, scope);
    }

    fn report_failed_hook(&self, slot: usize, scope: &mut Scope<'_, '_>) {
        let (reason, message) = ("FailedPreStopHook", "PreStopHook failed");
        scope.container_event(self.pod, &self.slots[slot], EventType::Warning, reason, message);
    }

    /// Sends the stop signal, unless a sidecar has to wait for other containers.
    fn signal_or_wait(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        // When a Pod terminates, its sidecars stop last, in reverse order.
        let must_wait = self.slots[slot].role == Role::Sidecar
            && self.is_terminating
            && self.slots[slot + 1..]
                .iter()
                .filter(|later| matches!(later.role, Role::App | Role::Sidecar))
                .any(|later| later.is_running(scope.machine));
        if must_wait {
            if let Some(kill) = &mut self.slots[slot].kill {
                kill.phase = KillPhase::WaitingForOthers;
                let until = kill.began_at + SimDuration::from_secs(kill.grace);
                scope.wake(self.number, until);
            }
            return;
        }

        self.send_stop_signal(slot, scope);
    }

    fn send_stop_signal(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let Some(status) = self.slots[slot].status(scope.machine) else { return };
        let Some(kill) = &mut self.slots[slot].kill else { return };

        // The grace period includes the time of the hook, but at least two seconds are left.
        let spent = now.since(kill.began_at).as_secs();
        let remaining = kill.grace.saturating_sub(spent).max(MINIMUM_GRACE);
        let kill_at = now + SimDuration::from_secs(remaining);
        kill.phase = KillPhase::Signalled(kill_at);

        // `lifecycle.stopSignal` takes precedence over the image's.
        let spec = self.slots[slot].spec(self.pod);
        let custom_signal = spec.lifecycle.as_ref().and_then(|hooks| hooks.stop_signal.as_deref());
        let signal = custom_signal.and_then(|name| name.parse().ok()).unwrap_or(status.stop_signal);
        let name = &spec.name;

        let text = format!("sent {signal} to PID 1 of {name} (SIGKILL in {remaining}s)");
        let cause = scope.ctx.record("send signal", self.path(slot), text);
        // The process may have ended at this very moment.
        _ = scope.machine.signal(now, status.id, signal, cause);
        scope.wake(self.number, kill_at);
    }

    /// Continues with the stops whose time has come.
    pub(crate) fn process_due(&mut self, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        for slot in 0..self.slots.len() {
            let Some(kill) = self.slots[slot].kill else { continue };
            match kill.phase {
                KillPhase::Hook(run, until) if until <= now => {
                    if run != HookRun::Sleep {
                        let detail = CauseDetail::PreStopCutShort { grace_seconds: kill.grace };
                        scope.ctx.record_detail(self.path(slot), detail);
                    }
                    self.signal_or_wait(slot, scope);
                }
                KillPhase::WaitingForOthers
                    if kill.began_at + SimDuration::from_secs(kill.grace) <= now =>
                {
                    self.send_stop_signal(slot, scope);
                }
                KillPhase::Signalled(at) if at <= now => self.force_kill(slot, scope),
                _ => {}
            }
        }
    }

    fn force_kill(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let Some(id) = self.slots[slot].current else { return };
        if let Some(kill) = &mut self.slots[slot].kill {
            kill.phase = KillPhase::Killed;
        }

        let name = self.slots[slot].spec(self.pod).name.clone();
        let text = format!("the grace period is over: SIGKILL for {name}");
        let cause = scope.ctx.record("send signal", self.path(slot), text);
        // The process may have ended at this very moment.
        _ = scope.machine.signal(now, id, Signal::Kill, cause);
    }

    /// Signals the sidecars that no longer have to wait.
    pub(crate) fn signal_waiting_sidecars(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in (0..self.slots.len()).rev() {
            if self.slots[slot].kill.is_some_and(|kill| kill.phase == KillPhase::WaitingForOthers) {
                self.signal_or_wait(slot, scope);
            }
        }
    }

    fn path(&self, slot: usize) -> TracePath<'a> {
        self.slots[slot].trace_path(self.pod)
    }
}
