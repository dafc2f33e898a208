//! Methods of earlier releases, which podlab itself no longer uses.

use std::any::Any;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::compat::MonitorAccess;
use podlab_machine::cri::{ContainerId, HttpRequest, SignalOutcome, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Launch, Reply, Step};
use podlab_machine::image::spec::DataServerKind;
use podlab_machine::image::{Executable, ProgramSpec};
use podlab_machine::kernel::{HostPid, Kernel};
use podlab_machine::{Machine, Signal};

use crate::prometheus::Monitor;
use crate::{Monitors, Program};

impl Program {
    #[deprecated(note = "use `Program::load`")]
    #[must_use]
    pub fn new(spec: Arc<ProgramSpec>, now: SimTime) -> Self {
        let data = spec.keeps.map(|kind| Box::new(LateServer::new(kind)) as Box<dyn Guest>);
        Self::with_data_server(spec, data, now)
    }

    #[deprecated(note = "use `Guest::step`")]
    #[expect(deprecated, reason = "it returns the old type")]
    pub fn step(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> podlab_machine::compat::Step {
        self.advance(host, kernel).into()
    }
}

/// The data server of [`Program::new`], which has no registry to load it from. It is loaded from
/// that of the first kernel that runs it.
#[derive(Clone, Debug)]
struct LateServer {
    kind: DataServerKind,
    server: Option<Box<dyn Guest>>,
    /// What has arrived before the server was loaded.
    signals: Vec<Signal>,
}

impl LateServer {
    fn new(kind: DataServerKind) -> Self {
        Self { kind, server: None, signals: Vec::new() }
    }

    fn loaded(&mut self, ctx: &GuestContext<'_, '_>) -> Option<&mut Box<dyn Guest>> {
        if self.server.is_none() {
            // The registry hands out a data server only inside a program.
            let spec = ProgramSpec { keeps: Some(self.kind), ..ProgramSpec::default() };
            let executable = &Executable::Program(Arc::new(spec));
            let launch =
                Launch { executable, argv: &[], env: &ctx.env(), pid: ctx.pid(), now: ctx.now() };
            let program: Box<dyn Any> = ctx.kernel.shared.guests.load(&launch);

            let mut server = program.downcast::<Program>().ok()?.data?;
            for signal in self.signals.drain(..) {
                server.on_signal(signal);
            }
            self.server = Some(server);
        }
        self.server.as_mut()
    }
}

impl Guest for LateServer {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        self.loaded(ctx).map_or(Step::exit(1), |server| server.step(ctx))
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        if let Some(server) = &self.server {
            return server.handles(signal);
        }
        let signals: &[Signal] = match self.kind {
            DataServerKind::Redis => &[Signal::Term, Signal::Int],
            DataServerKind::Postgres => &[Signal::Term, Signal::Int, Signal::Quit, Signal::Hup],
        };
        signals.contains(&signal).then_some(SignalOutcome::Handled)
    }

    fn on_signal(&mut self, signal: Signal) {
        match &mut self.server {
            Some(server) => server.on_signal(signal),
            None => self.signals.push(signal),
        }
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        self.loaded(ctx)?.serve(socket, request, ctx)
    }

    fn held_bytes(&self) -> u64 {
        self.server.as_ref().map_or(0, |server| server.held_bytes())
    }
}

impl MonitorAccess<Monitor> for Machine {
    fn get(&self, id: ContainerId) -> Option<&Monitor> {
        self.prometheus(id)
    }

    fn change<R>(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(&mut Monitor) -> R,
    ) -> Option<R> {
        self.with_prometheus(now, id, act)
    }
}
