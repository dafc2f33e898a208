//! Methods of earlier releases, which the trait [`Guest`] has replaced.

use crate::ToolProcess;
use crate::net::NetTool;
use podlab_engine::SimTime;
use podlab_machine::guest::{Guest, GuestContext, Output, Step};
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::{HostPid, Kernel, Sandbox, Shared};
use podlab_machine::{
    Catalogue, HttpRequest, MachineConfig, SandboxConfig, SandboxId, Signal, SocketId,
};

impl ToolProcess {
    #[deprecated(note = "use `Guest::handles`")]
    #[must_use]
    pub fn handles_signal(&self, signal: Signal) -> bool {
        self.handles(signal).is_some()
    }

    #[deprecated(note = "use `Guest::on_signal`")]
    pub fn on_signal(&mut self, signal: Signal) {
        Guest::on_signal(self, signal);
    }

    /// Queues a connection to the port that the tool listens on.
    #[deprecated(note = "use `Guest::serve`")]
    pub fn accept(&mut self, socket: SocketId, request: &HttpRequest) {
        // A tool only queues the request and answers in its next step, so any kernel will do.
        let now = SimTime::ZERO;
        let sandbox = &mut Sandbox::new(SandboxId(0), SandboxConfig::default(), now);
        let shared = &mut Shared::new(&MachineConfig::worker(""), 0, &Catalogue::default());
        let kernel = &mut Kernel { now, sandbox, shared, root: "".into() };
        self.serve(socket, request, &mut GuestContext::new(HostPid(0), kernel));
    }
}

impl NetTool {
    #[deprecated(note = "use `Guest::step`")]
    pub fn step(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut [Vec<u8>; 2],
    ) -> Result<i32, Step> {
        let [stdout, stderr] = std::mem::take(out);
        let mut ctx = GuestContext { host, kernel, out: Output { stdout, stderr } };
        let step = Guest::step(self, &mut ctx);
        *out = [ctx.out.stdout, ctx.out.stderr];

        match step {
            Step::Exit(ExitStatus::Code(code)) => Ok(code),
            step => Err(step),
        }
    }
}
