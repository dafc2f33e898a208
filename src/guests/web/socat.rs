//! `socat TCP-LISTEN:port,fork TCP:server:port`: passes connections on to another server.

use podlab_engine::SimDuration;
use podlab_guest_common::calls::Calls;
use podlab_guest_common::server::{Started, fail, not_modelled};
use podlab_machine::cri::{HttpRequest, SocketId, SocketOutcome};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::kernel::run::Step;

/// How long Linux tries to connect (`tcp_syn_retries`).
const TIMEOUT: SimDuration = SimDuration::from_secs(127);

#[derive(Clone, Debug)]
struct Socat {
    server: String,
    port: u16,
    calls: Calls<SocketId>,
}

pub fn start(ctx: &mut GuestContext<'_, '_>) -> Started {
    let (own_port, socat) = parse(&ctx.argv()).ok_or_else(|| {
        not_modelled("of socat only TCP-LISTEN:port TCP:server:port is modelled.", ctx)
    })?;
    ctx.listen(own_port)
        .map_err(|error| fail(&format!("socat: E bind(0.0.0.0:{own_port}): {error}"), ctx))?;
    Ok(Box::new(socat))
}

/// Returns the port to listen on, and the server. The options after a comma are ignored.
fn parse(argv: &[String]) -> Option<(u16, Socat)> {
    let [.., from, to] = argv else { return None };
    let both = format!("{}:{}", from.split(',').next()?, to.split(',').next()?).to_lowercase();
    let ["tcp-listen" | "tcp4-listen" | "tcp-l", own, "tcp" | "tcp4" | "tcp-connect", server, port] =
        both.split(':').collect::<Vec<_>>()[..]
    else {
        return None;
    };

    let socat =
        Socat { server: server.to_owned(), port: port.parse().ok()?, calls: Calls::default() };
    Some((own.parse().ok()?, socat))
}

impl Guest for Socat {
    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let request = HttpRequest { port: self.port, ..request.clone() };
        self.calls.start(&self.server, request, TIMEOUT, socket, ctx);
        None
    }

    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        while let Some((socket, result)) = self.calls.next_done(ctx) {
            match result {
                Ok(response) => ctx.kernel.respond(socket, response, SimDuration::ZERO),
                Err(_) => ctx.kernel.finish_socket(socket, SocketOutcome::Reset, None),
            }
        }
        Step::until(self.calls.deadline)
    }

    fn takes_raw_tcp(&self) -> bool {
        true
    }
}
