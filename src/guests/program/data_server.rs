//! Programs backed by a data server, which controls their lifecycle.

use podlab_engine::SimDuration;
use podlab_machine::cri::{HttpRequest, HttpResponse, RAW_TCP, SocketId};
use podlab_machine::guest::GuestContext;
use podlab_machine::image::spec::DataServerKind;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use super::Program;

/// The latency of a small in-memory request. Source: `redis-benchmark` with one client.
const LATENCY: SimDuration = SimDuration::from_micros(100);

impl Program {
    /// Whether it can read a request. If not, it closes the connection.
    #[must_use]
    pub(crate) fn speaks_protocol_of(&self, request: &HttpRequest) -> bool {
        self.spec.keeps.is_none_or(|kind| {
            *request.method == *kind.protocol()
                || *request.method == *RAW_TCP
                    && (kind == DataServerKind::Redis || !request.path.is_empty())
        })
    }

    /// Steps the server and accounts for the memory of its data.
    pub(super) fn step_data_server(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        let signals = std::mem::take(&mut self.signals);
        let Some(data) = &mut self.data else { return Step::Exit(ExitStatus::Code(1)) };
        for signal in signals {
            data.on_signal(signal);
        }
        let next = match data.step(&mut GuestContext::new(host, kernel)) {
            Step::Wait(_, next) => next,
            step => return step,
        };

        // Data that grows takes podlab's own memory, so the machine is due to be measured sooner.
        kernel.shared.activity += data.held_bytes().saturating_sub(self.held_bytes);
        self.held_bytes = data.held_bytes();
        let next_growth = ready!(self.update_memory(host, kernel));
        Step::until_earliest(&[next, next_growth])
    }

    /// `None` if the server closes the connection without a response, as it does when it exits.
    pub(super) fn forward_to_data_server(
        &mut self,
        host: HostPid,
        socket: SocketId,
        request: &HttpRequest,
        kernel: &mut Kernel<'_>,
    ) -> Option<(HttpResponse, SimDuration)> {
        self.requests += 1;
        self.in_flight += 1;
        self.work_on(host, socket, request, kernel);
        let response =
            self.data.as_mut()?.serve(socket, request, &mut GuestContext::new(host, kernel));
        kernel.sandbox.make_ready(host);
        let (response, latency) = response?;
        Some((response, LATENCY + latency))
    }
}
