//! `agnhost port-forward-tester`: takes one connection, checks what the client sends, writes some
//! chunks and exits.

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::server::{Started, not_modelled, reply, reset};
use podlab_machine::cri::{HttpRequest, HttpResponse, RAW_TCP, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::format_request;
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::run::Step;

/// Between the end of the data and the exit. Source: `rstAvoidanceDelay`.
const LINGER: SimDuration = SimDuration::from_millis(500);
/// Of all chunks together; podlab's own limit.
const BYTES_MAX: u64 = 1 << 20;

#[derive(Clone, Debug)]
struct PortForwardTester {
    expected: String,
    chunks: u16,
    chunk_size: u16,
    interval: SimDuration,
    stage: Stage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Listening,
    Reading,
    /// `left` counts the chunk that is due at `next`.
    Writing {
        socket: SocketId,
        next: SimTime,
        left: u16,
    },
    LingeringUntil(SimTime),
    Failed(i32),
}

pub(super) fn start(ctx: &mut GuestContext<'_, '_>) -> Started {
    let port = number("BIND_PORT", ctx)?;
    let chunks = number("CHUNKS", ctx)?;
    let chunk_size = number("CHUNK_SIZE", ctx)?;
    let interval = number("CHUNK_INTERVAL", ctx)?;

    let length = u64::from(chunks) * u64::from(chunk_size);
    if length > BYTES_MAX {
        return Err(not_modelled("more than 1 MiB of chunks is not modelled.", ctx));
    }

    let env = ctx.env();
    let address = env.get("BIND_ADDRESS").map_or("", String::as_str);
    let is_loopback = matches!(address, "" | "localhost" | "127.0.0.1");
    if let Err((_, error)) = ctx.set_listeners(&[(port, is_loopback)]) {
        ctx.println(&format!("Error listening: listen tcp :{port}: bind: {}", error.go_message()));
        return Err(ExitStatus::Code(1));
    }

    Ok(Box::new(PortForwardTester {
        expected: env.get("EXPECTED_CLIENT_DATA").cloned().unwrap_or_default(),
        chunks,
        chunk_size,
        interval: SimDuration::from_millis(u64::from(interval)),
        stage: Stage::Listening,
    }))
}

fn number(variable: &str, ctx: &mut GuestContext<'_, '_>) -> Result<u16, ExitStatus> {
    let text = ctx.env().get(variable).cloned().unwrap_or_default();
    match text.parse::<i64>().map(u16::try_from) {
        Ok(Ok(number)) => Ok(number),
        Ok(Err(_)) => Err(not_modelled(&format!("{variable} must be from 0 to 65535."), ctx)),
        Err(_) => {
            let error = format!("strconv.Atoi: parsing {text:?}: invalid syntax");
            ctx.println(&format!("Error parsing {variable} {text:?}: {error}"));
            Err(ExitStatus::Code(1))
        }
    }
}

impl PortForwardTester {
    /// Fails with the exit code. No bytes are the end of the connection.
    fn check(&self, bytes: &[u8], ctx: &mut GuestContext<'_, '_>) -> Result<(), i32> {
        let expected = &self.expected;
        let Some(read) = bytes.get(..expected.len()) else {
            let error = if bytes.is_empty() { "EOF" } else { "<nil>" };
            ctx.println(&format!(
                "Expected to read {} bytes from client, but got {} instead. err={error}",
                expected.len(),
                bytes.len()
            ));
            return Err(2);
        };
        if read != expected.as_bytes() {
            let read = String::from_utf8_lossy(read);
            ctx.println(&format!("Expect to read {expected:?}, but got {read:?}. err=<nil>"));
            return Err(3);
        }

        ctx.println("Received expected client data");
        Ok(())
    }
}

impl Guest for PortForwardTester {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        match self.stage {
            Stage::Listening | Stage::Reading => Step::until(None),
            Stage::Writing { next: due, .. } | Stage::LingeringUntil(due) if ctx.now() < due => {
                Step::until(Some(due))
            }
            Stage::Writing { socket, next, left: left @ 2.. } => {
                let chunk = vec![b'x'; usize::from(self.chunk_size)];
                ctx.kernel.send_part(socket, chunk.into());

                let next = next + self.interval;
                self.stage = Stage::Writing { socket, next, left: left - 1 };
                Step::until(Some(next))
            }
            Stage::Writing { socket, .. } => {
                let all = "x".repeat(usize::from(self.chunks) * usize::from(self.chunk_size));
                let response = HttpResponse::text(200, all).with_header("Connection", "close");
                ctx.kernel.respond(socket, response, SimDuration::ZERO);

                ctx.println("Shutting down connection");
                let end = ctx.now() + LINGER;
                self.stage = Stage::LingeringUntil(end);
                Step::until(Some(end))
            }
            Stage::LingeringUntil(_) => {
                ctx.println("Done");
                Step::exit(0)
            }
            Stage::Failed(code) => Step::exit(code),
        }
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let is_raw = *request.method == *RAW_TCP;
        let bytes = if is_raw { request.body.clone() } else { format_request(request) };

        match self.stage {
            Stage::Listening => {
                ctx.println("Accepted client connection");
                if bytes.is_empty() && !self.expected.is_empty() {
                    self.stage = Stage::Reading;
                    return reply(200, "");
                }
            }
            Stage::Reading => {}
            // A second connection is never accepted.
            _ => return None,
        }

        if !self.expected.is_empty()
            && let Err(code) = self.check(&bytes, ctx)
        {
            self.stage = Stage::Failed(code);
            return reset(socket, ctx);
        }

        self.stage = Stage::Writing { socket, next: ctx.now(), left: self.chunks };
        ctx.kernel.sandbox.make_ready(ctx.host);
        None
    }

    fn takes_raw_tcp(&self) -> bool {
        true
    }

    fn accepts_connections(&self) -> bool {
        true
    }
}
