//! The frontend of the guestbook tutorial: it writes to the Redis leader and reads from the
//! followers.

use podlab_engine::SimDuration;
use podlab_guest_common::calls::Calls;
use podlab_guest_common::server::{LATENCY, log_request, reply};
use podlab_guest_redis::{PROTOCOL, resp};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::{parameter, split_target};
use podlab_machine::kernel::run::Step;

/// The defaults of its client library, Predis.
const TIMEOUT: SimDuration = SimDuration::from_secs(5);
const PORT: u16 = 6379;

#[derive(Clone, Debug, Default)]
pub(super) struct Guestbook {
    /// With the server that was asked.
    calls: Calls<(SocketId, String)>,
}

impl Guest for Guestbook {
    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let path = split_target(&request.path).0;
        if path != "/guestbook.php" {
            let page = ctx.read(&format!(".{}", if path == "/" { "/index.html" } else { path }));
            let (status, body) = page.map_or((404, Default::default()), |bytes| (200, bytes));
            log_request(request, status, ctx);
            return reply(status, &*body);
        }

        log_request(request, 200, ctx);
        let env = ctx.env();
        let value = parameter(request, "value");
        let mut bytes = Vec::new();
        let (role, command): (_, &[&str]) = if parameter(request, "cmd") == "set" {
            ("leader", &["SET", "guestbook", &value])
        } else {
            ("follower", &["GET", "guestbook"])
        };
        resp::write_command(command, &mut bytes);

        // The tutorial's `GET_HOSTS_FROM=env` is for clusters without DNS.
        let server = match env.get("GET_HOSTS_FROM").map(String::as_str) {
            Some("env") => env
                .get(&format!("REDIS_{}_SERVICE_HOST", role.to_uppercase()))
                .cloned()
                .unwrap_or_default(),
            _ => format!("redis-{role}"),
        };
        let command = HttpRequest::with_protocol(PORT, PROTOCOL, bytes);
        self.calls.start(&server, command, TIMEOUT, (socket, server.clone()), ctx);
        None
    }

    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        while let Some(((socket, server), result)) = self.calls.next_done(ctx) {
            let body = match result.map(|response| resp::Reader::new(&response.body).reply()) {
                Ok(Some(resp::Reply::ReceivedStatus(_))) => r#"{"message": "Updated"}"#.to_owned(),
                Ok(Some(resp::Reply::Text(text))) => {
                    let text = serde_json::Value::from(String::from_utf8_lossy(&text));
                    format!(r#"{{"data": {text}}}"#)
                }
                Ok(Some(resp::Reply::Error(text))) => fatal_error(&text, &server),
                Ok(_) => r#"{"data": ""}"#.to_owned(),
                Err(failure) => fatal_error(failure.error_message(), &server),
            };
            ctx.kernel.respond(socket, HttpResponse::text(200, body), LATENCY);
        }
        Step::until(self.calls.deadline)
    }
}

/// How PHP shows an exception of the client library.
fn fatal_error(text: &str, server: &str) -> String {
    format!("<b>Fatal error</b>:  Uncaught exception: {text} [tcp://{server}:{PORT}]\n")
}
