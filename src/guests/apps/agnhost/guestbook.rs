//! `agnhost guestbook`: frontend, primary and replica of a small key-value store.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::calls::Calls;
use podlab_guest_common::server::{LATENCY, Started, fail, not_found, reply};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::{parameter, split_target};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;
use podlab_pflag::{Text, flags};
use serde_json::{Value, json};

use super::{CLIENT_TIMEOUT, json_reply};

/// A replica tries to register this often, for this long. Source: `guestbook.go`.
const RETRY: SimDuration = SimDuration::from_secs(1);
const REGISTER_TIMEOUT: SimDuration = SimDuration::from_secs(15);

#[derive(Clone, Debug, Default)]
pub(super) struct Guestbook {
    backend_port: u16,
    primary: String,
    register_at: Option<SimTime>,
    replicas: Vec<String>,
    store: BTreeMap<String, String>,
    calls: Calls<Purpose>,
}

/// What to do with the answer of another server.
#[derive(Clone, Debug)]
enum Purpose {
    Register,
    Forward(SocketId),
    Replicate { socket: SocketId, target: Arc<str>, replica: usize },
}

flags! {
    pub(super) struct Flags {
        backend_port: Option<i64>,
        replicaof: Text,
    }
}

impl Guestbook {
    pub(super) fn start(flags: &Flags, ctx: &mut GuestContext<'_, '_>) -> Started {
        let primary = flags.replicaof.non_empty();
        Ok(Box::new(Self {
            backend_port: super::port(flags.backend_port.unwrap_or(6379), ctx)?,
            primary: primary.unwrap_or_default().to_owned(),
            register_at: primary.map(|_| ctx.now()),
            ..Self::default()
        }))
    }

    fn call(
        &mut self,
        server: &str,
        target: &str,
        purpose: Purpose,
        ctx: &mut GuestContext<'_, '_>,
    ) {
        let request = HttpRequest::get(self.backend_port, target);
        self.calls.start(server, request, CLIENT_TIMEOUT, purpose, ctx);
    }

    /// Passes a write on to one replica; after the last, the client gets its response.
    fn replicate(
        &mut self,
        socket: SocketId,
        target: &Arc<str>,
        replica: usize,
        ctx: &mut GuestContext<'_, '_>,
    ) {
        let Some(server) = self.replicas.get(replica).cloned() else {
            let response = HttpResponse::text(200, json!({"message": "Updated"}).to_string());
            return ctx.kernel.respond(socket, response, LATENCY);
        };
        let purpose = Purpose::Replicate { socket, target: Arc::clone(target), replica };
        self.call(&server, target, purpose, ctx);
    }
}

impl Guest for Guestbook {
    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        ctx.eprintln(&format!("GET {}", request.path));
        let (path, query) = split_target(&request.path);
        let key = parameter(request, "key");
        let command = parameter(request, "cmd").to_lowercase();

        match (path, command.as_str()) {
            ("/register", _) => {
                self.replicas.push(parameter(request, "host"));
                return json_reply(&json!({"data": self.store}));
            }
            ("/get", _) if key.is_empty() => return json_reply(&json!({"data": self.store})),
            ("/get", _) => {
                return json_reply(
                    &json!({"data": self.store.get(&key).map_or("", String::as_str)}),
                );
            }
            ("/set", _) | ("/guestbook", "set") if key.is_empty() => {
                return reply(400, "cannot set with empty key.\n");
            }
            ("/set", _) => {
                self.store.insert(key, parameter(request, "value"));
                self.replicate(socket, &request.path, 0, ctx);
            }
            ("/guestbook", "set") => self.call(
                "agnhost-primary",
                &format!("/set?{query}"),
                Purpose::Forward(socket),
                ctx,
            ),
            ("/guestbook", "get") => self.call(
                "agnhost-replica",
                &format!("/get?{query}"),
                Purpose::Forward(socket),
                ctx,
            ),
            ("/guestbook", _) => return reply(400, format!("unsupported cmd: '{command}'\n")),
            _ => return not_found(),
        }

        // The answer is sent when the other server has given its own.
        None
    }

    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if self.register_at.take_if(|at| *at <= ctx.now()).is_some() {
            if ctx.now().since(ctx.started_at()) >= REGISTER_TIMEOUT {
                return Step::Exit(fail("Timed out while registering to primary.", ctx));
            }
            let own = ctx.kernel.sandbox.config.ip.map_or_else(String::new, |ip| ip.to_string());
            let target = format!("/register?host={own}");
            self.call(&self.primary.clone(), &target, Purpose::Register, ctx);
        }

        while let Some(done) = self.calls.next_done(ctx) {
            match done {
                (Purpose::Register, Ok(response)) => {
                    // The primary answers with all that it has, and sends later writes one by one.
                    let store = serde_json::from_slice(&response.body)
                        .and_then(|body: Value| serde_json::from_value(body["data"].clone()));
                    self.store = ready!(store.map_err(|error| {
                        fail(&format!("Error while unmarshaling primary's response: {error}"), ctx)
                    }));
                    ctx.eprintln(&format!("Registered to node: {}", self.primary));
                }
                (Purpose::Register, Err(_)) => self.register_at = Some(ctx.now() + RETRY),
                (Purpose::Forward(socket), Ok(response)) => {
                    ctx.kernel.respond(socket, response, LATENCY)
                }
                (Purpose::Replicate { socket, target, replica }, Ok(_)) => {
                    self.replicate(socket, &target, replica + 1, ctx)
                }
                (Purpose::Forward(socket) | Purpose::Replicate { socket, .. }, Err(failure)) => {
                    let message = format!("encountered error: {}\n", failure.go_message());
                    ctx.kernel.respond(socket, HttpResponse::text(417, message), LATENCY);
                }
            }
        }

        Step::until_earliest(&[self.register_at, self.calls.deadline])
    }
}
