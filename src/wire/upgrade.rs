//! WebSocket upgrades for logs, exec, attach and port-forward.
//!
//! kubectl 1.31 and later try a WebSocket first and fall back to SPDY, which podlab rejects with an
//! explanation. Source: `client-go/tools/remotecommand/fallback.go`,
//! `apiserver/pkg/util/proxy/streamtranslator.go`.

use axum::body::Body;
use axum::extract::FromRequestParts;
use axum::extract::ws::{WebSocket, WebSocketUpgrade};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Response};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;

use podlab_apiserver::{Body as ApiBody, Payload, Reason, Status, StreamChunk};
use podlab_session::CallAnswer;

use super::framing::Framing;
use super::handler::session_gone;
use super::remote_command::StatusFormat;
use super::session_channel::Call;
use super::{log_socket, port_forward, remote_command};

/// Protocols of exec and attach, the best first. Source:
/// `apimachinery/pkg/util/remotecommand/constants.go`.
const REMOTE_COMMAND_PROTOCOLS: [&str; 3] =
    ["v5.channel.k8s.io", "v4.channel.k8s.io", FIRST_CHANNEL_PROTOCOL];
const FIRST_CHANNEL_PROTOCOL: &str = "channel.k8s.io";
/// Protocols of logs. Source: `apimachinery/pkg/util/httpstream/wsstream/stream.go`.
const LOG_PROTOCOLS: [&str; 2] = ["binary.k8s.io", BASE64_LOG_PROTOCOL];
const BASE64_LOG_PROTOCOL: &str = "base64.binary.k8s.io";
/// SPDY/3.1 in a WebSocket. Source: `apimachinery/pkg/util/portforward/constants.go`.
const SPDY_TUNNEL_PROTOCOL: &str = "SPDY/3.1+portforward.k8s.io";
/// Protocols of port-forward: that of kubectl, and that of client libraries.
const PORT_FORWARD_PROTOCOLS: [&str; 2] = [SPDY_TUNNEL_PROTOCOL, "v4.channel.k8s.io"];
/// Kubelet errors are sent inside the WebSocket, because the real API server upgrades the
/// connection before it contacts the kubelet.
const KUBELET_ERROR_PREFIX: &str = "Internal error occurred: ";
/// Each port has two channels, and a channel's number is one byte.
const PORTS_MAX: usize = 127;

/// Waits for the API server and the kubelet to process a streaming request, then upgrades the
/// connection.
///
/// # Errors
/// Their rejection, or 400 if the request is not a WebSocket upgrade.
pub async fn handle(
    mut parts: Parts,
    mut call: Call,
    body: &ApiBody,
    ports: Vec<u16>,
) -> Result<Response<Body>, Box<Status>> {
    // For exec and attach, an error of the kubelet is kept for the WebSocket's error channel.
    let first = match wait_for_stream(&mut call).await {
        Err(rejection)
            if matches!(body, ApiBody::PortForward | ApiBody::Log(_))
                || !rejection.message.starts_with(KUBELET_ERROR_PREFIX) =>
        {
            return Err(rejection);
        }
        first => first,
    };

    let Ok(upgrade) = WebSocketUpgrade::from_request_parts(&mut parts, &()).await else {
        return Err(first.err().unwrap_or_else(|| websocket_required(&parts.headers)));
    };

    if matches!(body, ApiBody::Log(_)) {
        let upgrade = upgrade.protocols(LOG_PROTOCOLS);
        let first = first?;
        let is_base64 =
            upgrade.selected_protocol().is_some_and(|chosen| chosen == BASE64_LOG_PROTOCOL);
        let relay = move |socket| log_socket::relay(socket, call, first, is_base64).boxed();
        return Ok(switch_protocols(upgrade, Box::new(relay)));
    }

    if *body == ApiBody::PortForward {
        let upgrade = upgrade.protocols(PORT_FORWARD_PROTOCOLS);
        let framing = match upgrade.selected_protocol() {
            Some(chosen) if *chosen == SPDY_TUNNEL_PROTOCOL => Framing::spdy(),
            Some(_) if ports.is_empty() => {
                return Err(Box::new(Status::bad_request("query parameter \"ports\" is required")));
            }
            Some(_) if ports.len() > PORTS_MAX => {
                return Err(Box::new(Status::bad_request(format!(
                    "more than {PORTS_MAX} ports in one request"
                ))));
            }
            Some(_) => Framing::Channels(ports),
            None => return Err(unknown_protocol(&parts.headers, &PORT_FORWARD_PROTOCOLS)),
        };
        let relay = move |socket| port_forward::relay(socket, call, framing).boxed();
        return Ok(switch_protocols(upgrade, Box::new(relay)));
    }

    let upgrade = upgrade.protocols(REMOTE_COMMAND_PROTOCOLS);
    // A client that names no protocol speaks the first version.
    if upgrade.selected_protocol().is_none() && parts.headers.contains_key("sec-websocket-protocol")
    {
        return Err(unknown_protocol(&parts.headers, &REMOTE_COMMAND_PROTOCOLS));
    }
    let is_first_version =
        upgrade.selected_protocol().is_none_or(|chosen| chosen == FIRST_CHANNEL_PROTOCOL);
    let format = if is_first_version { StatusFormat::Text } else { StatusFormat::Json };
    let relay = move |socket| remote_command::relay(socket, call, first, format).boxed();
    Ok(switch_protocols(upgrade, Box::new(relay)))
}

/// `relay` is boxed because `on_upgrade` compiles a task of its own for each type of callback.
fn switch_protocols(
    upgrade: WebSocketUpgrade,
    relay: Box<dyn FnOnce(WebSocket) -> BoxFuture<'static, ()> + Send>,
) -> Response<Body> {
    upgrade.on_upgrade(relay)
}

/// Waits until the kubelet has accepted the request.
async fn wait_for_stream(call: &mut Call) -> Result<StreamChunk, Box<Status>> {
    match call.next().await.ok_or_else(session_gone)?.response {
        CallAnswer::Stream(chunk) => Ok(chunk),
        CallAnswer::Outcome(Ok(response)) => match response.payload {
            Payload::Stream(chunk) => Ok(chunk),
            _ => Err(session_gone()),
        },
        CallAnswer::Outcome(Err(rejection)) => Err(rejection),
        _ => Err(session_gone()),
    }
}

#[must_use]
pub fn is_websocket(headers: &HeaderMap) -> bool {
    headers.get("upgrade").is_some_and(|value| value.as_bytes().eq_ignore_ascii_case(b"websocket"))
}

fn websocket_required(headers: &HeaderMap) -> Box<Status> {
    let wanted = headers.get("upgrade").and_then(|value| value.to_str().ok()).unwrap_or_default();
    let message = if wanted.is_empty() {
        "Upgrade request required".to_owned()
    } else {
        format!(
            "podlab answers streams over WebSockets only, and was asked for {wanted}; kubectl 1.31 and later use WebSockets"
        )
    };
    Box::new(Status::new(400, Reason::BadRequest, message))
}

fn unknown_protocol(headers: &HeaderMap, known: &[&str]) -> Box<Status> {
    let offered: Vec<&str> = headers
        .get_all("sec-websocket-protocol")
        .iter()
        .filter_map(|value| value.to_str().ok())
        .collect();
    let message = format!(
        "unable to negotiate protocol: client supports {offered:?}, server accepts {known:?}"
    );
    Box::new(Status::new(403, Reason::Forbidden, message))
}
