//! The small servers of agnhost: `porter`, `serve-hostname` and `nettest`.

use podlab_engine::SortedMap;
use podlab_guest_common::server::{LATENCY, Started, fail, not_found, reply};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::split_target;
use podlab_pflag::flags;
use serde_json::{Value, json};

use super::{json_reply, load_certificate};

/// Answers on each port with the value of a variable.
#[derive(Clone, Debug)]
struct Porter {
    bodies: SortedMap<u16, String>,
    is_json: bool,
}

flags! { pub(super) struct PorterFlags { json_response: bool } }

pub(super) fn start_porter(flags: &PorterFlags, ctx: &mut GuestContext<'_, '_>) -> Started {
    let env = ctx.env();
    let mut bodies = SortedMap::new();
    for (name, body) in env.iter() {
        let secure = name.strip_prefix("SERVE_TLS_PORT_");
        let Some(Ok(port)) = secure.or(name.strip_prefix("SERVE_PORT_")).map(str::parse) else {
            continue;
        };

        if ctx.listen(port).is_err() {
            ctx.eprintln(&format!(
                "server on port \"{port}\" failed: listen tcp 0.0.0.0:{port}: bind: address already in use"
            ));
            continue;
        }
        if let Some(file) = secure.and(env.get("CERT_FILE")) {
            load_certificate(port, file, ctx);
        }
        bodies.insert(port, body.clone());
    }
    Ok(Box::new(Porter { bodies, is_json: flags.json_response }))
}

impl Guest for Porter {
    fn serve(
        &mut self,
        _socket: SocketId,
        request: &HttpRequest,
        _ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let body = self.bodies.get(&request.port)?;
        if self.is_json {
            return json_reply(&json!({"Method": *request.method, "Body": body}));
        }

        // Go guesses the type from the content, and the API server's proxy rewrites links only in
        // HTML.
        let kind = if body.trim_start().starts_with('<') {
            "text/html; charset=utf-8"
        } else {
            "text/plain; charset=utf-8"
        };
        Some((HttpResponse::text(200, body).with_header("Content-Type", kind), LATENCY))
    }
}

#[derive(Clone, Debug)]
struct ServeHostname {
    is_raw: bool,
}

flags! {
    pub(super) struct ServeHostnameFlags {
        port: Option<i64>,
        http: Option<bool>,
        tcp: bool,
        udp: bool,
    }
}

pub(super) fn start_serve_hostname(
    flags: &ServeHostnameFlags,
    ctx: &mut GuestContext<'_, '_>,
) -> Started {
    let port = super::port(flags.port.unwrap_or(9376), ctx)?;
    if flags.udp {
        ctx.listen_udp(port);
    }
    if flags.tcp || flags.http.unwrap_or(true) {
        ctx.listen(port)
            .map_err(|_| fail(&format!("listen tcp :{port}: bind: address already in use"), ctx))?;
    }
    ctx.eprintln(&format!("Serving on port {port}."));
    Ok(Box::new(ServeHostname { is_raw: flags.tcp }))
}

impl Guest for ServeHostname {
    fn serve(
        &mut self,
        _socket: SocketId,
        _request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        reply(200, ctx.hostname())
    }

    fn takes_raw_tcp(&self) -> bool {
        self.is_raw
    }
}

/// Counts who has written to it. It does not look for peers.
#[derive(Clone, Debug, Default)]
pub(super) struct Nettest {
    received: SortedMap<String, u64>,
}

impl Guest for Nettest {
    fn serve(
        &mut self,
        _socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        match split_target(&request.path).0 {
            "/write" => {
                let post: Value = serde_json::from_slice(&request.body).unwrap_or_default();
                if let Some(source) = post["Source"].as_str() {
                    *self.received.entry(source.to_owned()).or_default() += 1;
                }
                json_reply(&json!({"Hostname": ctx.hostname()}))
            }
            "/read" => json_reply(&json!({
                "Hostname": ctx.hostname(),
                "Sent": null,
                "Received": self.received,
                "Errors": null,
                "Log": ["podlab does not model contacting peers"],
                "StillContactingPeers": true,
            })),
            "/status" => reply(200, "running"),
            _ => not_found(),
        }
    }
}
