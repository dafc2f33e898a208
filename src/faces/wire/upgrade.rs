//! Upgrades to WebSocket and SPDY for logs, exec, attach and port-forward.
//!
//! kubectl 1.31 and later try a WebSocket first. They fall back to SPDY if that is refused, as it
//! is for a user who may only `create` the subresource. Source:
//! `client-go/tools/remotecommand/fallback.go`, `apiserver/pkg/util/proxy/streamtranslator.go`.

use axum::body::Body;
use axum::extract::FromRequestParts;
use axum::extract::ws::{WebSocket, WebSocketUpgrade};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Response, StatusCode};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::TokioIo;

use podlab_apiserver::{Body as ApiBody, Payload, Reason, Status, StreamChunk};
use podlab_session::CallAnswer;

use super::channels::Channels;
use super::framing::Framing;
use super::handler::session_gone;
use super::query::Query;
use super::remote_command::StatusFormat;
use super::session_channel::Call;
use super::transport::Transport;
use super::{http_server, log_socket, port_forward, remote_command, reply};

/// Protocols of exec and attach, the best first. Source:
/// `apimachinery/pkg/util/remotecommand/constants.go`.
const REMOTE_COMMAND_PROTOCOLS: [&str; 3] =
    ["v5.channel.k8s.io", "v4.channel.k8s.io", FIRST_CHANNEL_PROTOCOL];
const FIRST_CHANNEL_PROTOCOL: &str = "channel.k8s.io";
/// Protocols of exec and attach over SPDY, the best first, and the one of port-forward.
const SPDY_COMMAND_PROTOCOLS: [&str; 4] =
    ["v4.channel.k8s.io", "v3.channel.k8s.io", "v2.channel.k8s.io", FIRST_CHANNEL_PROTOCOL];
const SPDY_PORT_FORWARD_PROTOCOLS: [&str; 1] = ["portforward.k8s.io"];
const SPDY_PROTOCOL_HEADER: &str = "x-stream-protocol-version";
const WEBSOCKET_PROTOCOL_HEADER: &str = "sec-websocket-protocol";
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
/// Their rejection, or 400 if the request is no upgrade.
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

    if is_spdy(&parts.headers) {
        return switch_to_spdy(parts, call, first, *body == ApiBody::PortForward);
    }
    let Ok(upgrade) = WebSocketUpgrade::from_request_parts(&mut parts, &()).await else {
        return Err(first.err().unwrap_or_else(upgrade_required));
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
            None => {
                return Err(unknown_protocol(
                    &parts.headers,
                    WEBSOCKET_PROTOCOL_HEADER,
                    &PORT_FORWARD_PROTOCOLS,
                ));
            }
        };
        let relay = move |socket: WebSocket| {
            port_forward::relay(Transport::from(socket), call, framing).boxed()
        };
        return Ok(switch_protocols(upgrade, Box::new(relay)));
    }

    let upgrade = upgrade.protocols(REMOTE_COMMAND_PROTOCOLS);
    // A client that names no protocol speaks the first version.
    if upgrade.selected_protocol().is_none()
        && parts.headers.contains_key(WEBSOCKET_PROTOCOL_HEADER)
    {
        return Err(unknown_protocol(
            &parts.headers,
            WEBSOCKET_PROTOCOL_HEADER,
            &REMOTE_COMMAND_PROTOCOLS,
        ));
    }
    let is_first_version =
        upgrade.selected_protocol().is_none_or(|chosen| chosen == FIRST_CHANNEL_PROTOCOL);
    let format = if is_first_version { StatusFormat::Text } else { StatusFormat::Json };
    let relay = move |socket| remote_command::relay(socket, call, first, format).boxed();
    Ok(switch_protocols(upgrade, Box::new(relay)))
}

/// Source: `Handshake` in `apimachinery/pkg/util/httpstream`.
fn switch_to_spdy(
    mut parts: Parts,
    call: Call,
    first: Result<StreamChunk, Box<Status>>,
    is_port_forward: bool,
) -> Result<Response<Body>, Box<Status>> {
    let known: &[&str] =
        if is_port_forward { &SPDY_PORT_FORWARD_PROTOCOLS } else { &SPDY_COMMAND_PROTOCOLS };
    let offered = offered_protocols(&parts.headers, SPDY_PROTOCOL_HEADER);
    let Some(&protocol) = known.iter().find(|protocol| offered.contains(protocol)) else {
        return Err(unknown_protocol(&parts.headers, SPDY_PROTOCOL_HEADER, known));
    };

    let on_upgrade = parts.extensions.remove::<OnUpgrade>().ok_or_else(upgrade_required)?;
    let streams = expected_streams(&Query::parse(parts.uri.query()), protocol);
    let is_newest = protocol == SPDY_COMMAND_PROTOCOLS[0];
    let format = if is_newest { StatusFormat::Json } else { StatusFormat::Text };
    http_server::spawn(Box::pin(async move {
        let Ok(upgraded) = on_upgrade.await else { return };
        let transport = Transport::Bare(TokioIo::new(upgraded));
        if is_port_forward {
            port_forward::relay(transport, call, Framing::spdy()).await;
        } else {
            let channels = Channels::spdy(transport, streams);
            remote_command::relay_over(channels, call, first, format).await;
        }
    }));

    let mut response = Response::new(Body::empty());
    *response.status_mut() = StatusCode::SWITCHING_PROTOCOLS;
    reply::append_header(&mut response, "connection", "Upgrade");
    reply::append_header(&mut response, "upgrade", "SPDY/3.1");
    reply::append_header(&mut response, SPDY_PROTOCOL_HEADER, protocol);
    Ok(response)
}

/// How many SPDY streams the client of a command opens. A terminal has no standard error of its
/// own, and since protocol v3 a stream for its size.
fn expected_streams(query: &Query, protocol: &str) -> usize {
    let has_terminal = query.is_true("tty");
    let optional = [
        query.is_true("stdin"),
        query.is_true("stdout"),
        query.is_true("stderr") && !has_terminal,
        has_terminal && SPDY_COMMAND_PROTOCOLS[..2].contains(&protocol),
    ];
    // The stream for the final status is always there.
    1 + optional.into_iter().filter(|is_opened| *is_opened).count()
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
pub(crate) fn is_websocket(headers: &HeaderMap) -> bool {
    headers.get("upgrade").is_some_and(|value| value.as_bytes().eq_ignore_ascii_case(b"websocket"))
}

pub(super) fn is_spdy(headers: &HeaderMap) -> bool {
    headers.get("upgrade").is_some_and(|value| value.as_bytes().eq_ignore_ascii_case(b"SPDY/3.1"))
}

fn upgrade_required() -> Box<Status> {
    Box::new(Status::bad_request("Upgrade request required"))
}

fn offered_protocols<'h>(headers: &'h HeaderMap, name: &str) -> Vec<&'h str> {
    let values = headers.get_all(name).iter().filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(',')).map(str::trim).collect()
}

fn unknown_protocol(headers: &HeaderMap, name: &str, known: &[&str]) -> Box<Status> {
    let offered = offered_protocols(headers, name);
    let message = format!(
        "unable to negotiate protocol: client supports {offered:?}, server accepts {known:?}"
    );
    Box::new(Status::new(403, Reason::Forbidden, message))
}
