//! Methods of [`PodWorker`] whose work is now done by the parts that it lends its state to.

use std::sync::Arc;

use podlab_model::core::LifecycleHandler;

use crate::container::hook::{Hook, HookResult, HookRun};
use crate::pod::worker::PodWorker;
use crate::shared::{Requester, Scope};

impl PodWorker {
    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn begin_kill(
        &mut self,
        slot: usize,
        message: &str,
        grace: u64,
        scope: &mut Scope<'_, '_>,
    ) {
        self.killer().begin(slot, message, grace, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn pre_stop_ended(
        &mut self,
        slot: usize,
        run: HookRun,
        result: HookResult,
        scope: &mut Scope<'_, '_>,
    ) {
        self.killer().on_pre_stop(slot, run, &result, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn process_due_kills(&mut self, scope: &mut Scope<'_, '_>) {
        self.killer().process_due(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn shorten_kill(&mut self, slot: usize, grace: u64, scope: &mut Scope<'_, '_>) {
        self.killer().shorten(slot, grace, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn signal_waiting_sidecars(&mut self, scope: &mut Scope<'_, '_>) {
        self.killer().signal_waiting_sidecars(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn set_waiting_reason(
        &mut self,
        slot: usize,
        reason: &'static str,
        message: impl Into<Arc<str>>,
    ) {
        self.slots[slot].set_waiting(reason, message);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn begin_hook(
        &mut self,
        slot: usize,
        handler: &LifecycleHandler,
        scope: &mut Scope<'_, '_>,
    ) -> Option<HookRun> {
        let state = &self.slots[slot];
        let hook = Hook { handler, container: state.spec(&self.pod) };
        hook.begin(Requester::Hook(self.number, slot), state.current, self.sandbox, scope)
    }
}
