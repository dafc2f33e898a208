//! A program of the catalogue as the kernel and the runtime see it.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::cri::{HttpRequest, SignalOutcome, SocketId, SocketOutcome};
use podlab_machine::guest::{ComponentUpdate, Guest, GuestContext, Reply, Service, Step};
use podlab_machine::kernel::Process;
use podlab_machine::signal::Signal;

use super::Program;
use super::template::Scope;

impl Guest for Program {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        self.advance(ctx.host, ctx.kernel)
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        Program::handles(self, signal).then_some(SignalOutcome::Handled)
    }

    fn takes_any_port(&self) -> bool {
        podlab_machine::image::stand_in::takes_any_port(&self.spec)
    }

    fn accepts_connections(&self) -> bool {
        self.builtin.as_ref().is_some_and(|builtin| builtin.accepts_connections())
    }

    fn on_signal(&mut self, signal: Signal) {
        self.queue_signal(signal);
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        if !self.speaks_protocol_of(request) {
            ctx.kernel.finish_socket(socket, SocketOutcome::Reset, None);
            return None;
        }
        Program::serve(self, ctx.host, socket, request, ctx.kernel)
    }

    fn held_bytes(&self) -> u64 {
        // What a component holds is only a figure; a data server holds real bytes.
        if self.data.is_some() { self.held_bytes } else { 0 }
    }

    fn as_service(&self) -> Option<&dyn Service> {
        Some(self)
    }

    fn as_service_mut(&mut self) -> Option<&mut dyn Service> {
        Some(self)
    }
}

impl Service for Program {
    fn reaps_children(&self) -> bool {
        self.reaps()
    }

    fn finish_request(&mut self) {
        Program::finish_request(self);
    }

    fn cpu_milli(&self, process: &Process, hostname: &Arc<str>) -> u64 {
        Program::cpu_milli(self, &Scope::from_environment(&process.argv, &process.env, hostname))
    }

    fn cpu_spent(&self, now: SimTime, process: &Process, hostname: &Arc<str>) -> u64 {
        let scope = Scope::from_environment(&process.argv, &process.env, hostname);
        Program::cpu_spent(self, now, &scope)
    }

    fn responses_by_status(&self) -> &BTreeMap<u16, u64> {
        &self.responses_by_status
    }

    fn sighup_count(&self) -> u32 {
        self.sighup_count
    }

    fn component(&self) -> Option<&str> {
        Program::component(self)
    }

    fn update(&mut self, now: SimTime, update: ComponentUpdate) {
        match update {
            ComponentUpdate::Ready(is_ready) => self.set_ready(is_ready),
            ComponentUpdate::Memory(bytes) => self.set_held_bytes(bytes),
            ComponentUpdate::Cpu(duration) => self.add_cpu_time(duration),
            ComponentUpdate::Exit(code) => self.quit(now, code),
        }
    }
}
