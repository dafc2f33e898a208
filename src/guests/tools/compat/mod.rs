//! Items of earlier releases, which the traits [`Guest`] and `Filter` have replaced.

pub mod filter;

use podlab_machine::Signal;
use podlab_machine::cri::{HttpRequest, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Output, Step};
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::{HostPid, Kernel};

use crate::ToolProcess;
use crate::net::NetTool;
use crate::net::listener::Listener;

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
        if let Some(listener) = self.guest_mut::<Listener>() {
            listener.accept(socket, request);
        }
    }
}

#[expect(deprecated, reason = "it returns the old type")]
impl NetTool {
    #[deprecated(note = "use `Guest::step`")]
    pub fn step(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut [Vec<u8>; 2],
    ) -> Result<i32, podlab_machine::compat::Step> {
        let [stdout, stderr] = std::mem::take(out);
        let mut ctx = GuestContext { host, kernel, out: Output { stdout, stderr } };
        let step = Guest::step(self, &mut ctx);
        *out = [ctx.out.stdout, ctx.out.stderr];

        match step {
            Step::Exit(ExitStatus::Code(code)) => Ok(code),
            step => Err(step.into()),
        }
    }
}

#[expect(deprecated, reason = "it returns the old type")]
impl ToolProcess {
    #[deprecated(note = "use `Guest::step`")]
    pub fn step(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> podlab_machine::compat::Step {
        self.run_until_blocked(host, kernel).into()
    }
}
