//! Programs backed by the code that their spec names in `builtin`, which answers their requests.

use std::sync::Arc;

use podlab_guest_common::server::LATENCY;
use podlab_machine::cri::{HttpRequest, RAW_TCP, SocketId};
use podlab_machine::guest::{GuestContext, Reply};
use podlab_machine::http;
use podlab_machine::kernel::run::Step;
use podlab_machine::kernel::{HostPid, Kernel};

use super::Program;

impl Program {
    pub(super) fn step_builtin(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        let Some(kind) = self.spec.builtin else { return Step::until(None) };
        if self.is_starting_interpreter() {
            return Step::until(None);
        }
        let ctx = &mut GuestContext::new(host, kernel);

        // It starts in the first step, because only then has it a process to read its arguments
        // from.
        let next = match &mut self.builtin {
            Some(builtin) => builtin.step(ctx),
            None => {
                let guests = Arc::clone(&ctx.kernel.shared.guests);
                self.builtin.insert(guests.start_builtin(kind, ctx)).step(ctx)
            }
        };
        // A connection that the program has reset gets no response that would count it off.
        self.in_flight = self.in_flight.min(kernel.sandbox.connections.len() as u64);
        next
    }

    pub(super) fn forward_to_builtin(
        &mut self,
        host: HostPid,
        socket: SocketId,
        request: &HttpRequest,
        kernel: &mut Kernel<'_>,
    ) -> Reply {
        let weight = self.count_request(request);
        self.work_on(host, socket, request, kernel);

        // It may have started a call, whose deadline only its next step can return.
        kernel.sandbox.make_ready(host);
        let builtin = self.builtin.as_mut()?;
        let (response, latency) = if *request.method == *RAW_TCP && !builtin.takes_raw_tcp() {
            (http::bad_request(), LATENCY)
        } else {
            builtin.serve(socket, request, &mut GuestContext::new(host, kernel))?
        };
        self.count_response(response.status, latency, weight);
        Some((response, latency))
    }
}
