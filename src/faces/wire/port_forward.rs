//! Port forwarding from local connections to a Pod. kubectl opens any number of connections, each a
//! pair of SPDY streams; client libraries open one per port, as a pair of channels.
//!
//! Each connection is dialled into the sandbox immediately, as the runtime does. HTTP/1.1 is passed
//! on request by request, anything else as it arrives. Source:
//! `kubelet/pkg/cri/streaming/portforward/{httpstream,websocket}.go`.

use podlab_cluster::streams::{ForwardOutcome, HttpResponse, RAW_TCP};
use podlab_cluster::{ForwardedRequest, Input};
use podlab_engine::SortedMap;
use podlab_session::CallAnswer;

use super::framing::{ClientEvent, Framing};
use super::http1::{self, Parsed};
use super::session_channel::Call;
use super::transport::Transport;

/// Concurrent connections per port-forward; a podlab limit.
const CONNECTIONS_MAX: usize = 256;

/// One port-forward of a client.
struct Tunnel {
    call: Call,
    framing: Framing,
    /// Keyed by data stream ID.
    connections: SortedMap<u32, Connection>,
    /// Messages to be sent.
    out: Vec<Vec<u8>>,
}

/// One forwarded TCP connection.
struct Connection {
    error_stream: u32,
    port: u16,
    input: Vec<u8>,
    state: State,
    /// The client will send no more.
    is_ended: bool,
    /// The client has sent something that is not HTTP.
    is_raw: bool,
    /// The server has answered the opening of the connection, and is to be told of its end too.
    reports_end: bool,
    /// How many bytes of the awaited response the client has already.
    sent_ahead: usize,
}

impl Connection {
    /// The part of the body that was not sent ahead.
    fn take_unsent<'r>(&mut self, response: &'r HttpResponse) -> &'r [u8] {
        &response.body[std::mem::take(&mut self.sent_ahead)..]
    }
}

enum State {
    Connecting,
    Idle,
    /// `is_head`: the response has no body. `closes`: the connection closes after it.
    AwaitingResponse {
        is_head: bool,
        closes: bool,
    },
}

/// Runs a port-forward until the client disconnects or, with channel framing, all connections are
/// closed.
pub(crate) async fn relay(transport: impl Into<Transport>, call: Call, framing: Framing) {
    let mut transport = transport.into();
    let mut tunnel = Tunnel { call, framing, connections: SortedMap::new(), out: Vec::new() };
    tunnel.start();

    loop {
        for message in std::mem::take(&mut tunnel.out) {
            if transport.send(message).await.is_err() {
                return;
            }
        }

        if tunnel.framing.ends_with_its_connections() && tunnel.connections.is_empty() {
            break;
        }

        let keep_open = tokio::select! {
            reply = tunnel.call.next() => match reply.map(|reply| reply.response) {
                Some(CallAnswer::Forwarded { connection, outcome }) => {
                    tunnel.on_forwarded(connection, outcome);
                    true
                }
                Some(CallAnswer::Outcome(Err(_))) | None => false,
                Some(_) => true,
            },
            bytes = transport.receive() => match bytes {
                Ok(bytes) => tunnel.on_message(&bytes),
                Err(_) => return,
            },
        };
        if !keep_open {
            break;
        }
    }

    // A bare connection has no closing handshake, and ends when it is dropped.
    if matches!(transport, Transport::WebSocket(_)) {
        drop(tunnel);
        transport.close().await;
    }
}

impl Tunnel {
    /// Opens connections to the ports named in the upgrade request.
    fn start(&mut self) {
        let opened = self.framing.handshake(&mut self.out);
        for event in opened {
            self.on_event(event);
        }
    }

    /// Returns `false` on a protocol error.
    fn on_message(&mut self, bytes: &[u8]) -> bool {
        let Ok(events) = self.framing.decode(bytes, &mut self.out) else { return false };
        for event in events {
            self.on_event(event);
        }
        true
    }

    fn on_event(&mut self, event: ClientEvent) {
        match event {
            ClientEvent::Opened { stream, error_stream, port, is_ended } => {
                self.open(stream, error_stream, port, is_ended)
            }
            ClientEvent::Data { stream, bytes, is_ended } => self.on_data(stream, &bytes, is_ended),
            ClientEvent::Reset(stream) => drop(self.connections.remove(&stream)),
        }
    }

    fn open(&mut self, stream: u32, error_stream: u32, port: u16, is_ended: bool) {
        let connection = Connection {
            error_stream,
            port,
            input: Vec::new(),
            state: State::Connecting,
            is_ended,
            is_raw: false,
            reports_end: false,
            sent_ahead: 0,
        };
        self.connections.insert(stream, connection);

        // It is listed first, so that `close` finds its error stream.
        if self.connections.len() > CONNECTIONS_MAX {
            return self.close(stream, "too many connections over one port-forward");
        }
        self.submit(stream, port, None);
    }

    /// Sends a request into the Pod; without one, dials the port.
    fn submit(&self, connection: u32, port: u16, request: Option<ForwardedRequest>) {
        let input = Input::Forward { call: self.call.id(), connection, port, request };
        self.call.sender().act(move |session| session.submit(input));
    }

    fn submit_bytes(&self, stream: u32, port: u16, body: Vec<u8>) {
        // The path only tells the connection apart from others.
        let path = format!("{}/{stream}", self.call.id());
        let method = RAW_TCP.to_owned();
        let request = ForwardedRequest { method, path, headers: Vec::new(), body };
        self.submit(stream, port, Some(request));
    }

    fn on_data(&mut self, stream: u32, bytes: &[u8], is_ended: bool) {
        let Some(connection) = self.connections.get_mut(&stream) else { return };
        connection.input.extend_from_slice(bytes);
        connection.is_ended |= is_ended;
        self.send_next_request(stream);
    }

    /// Does nothing unless a complete request is buffered and none is in flight.
    fn send_next_request(&mut self, stream: u32) {
        let Some(connection) = self.connections.get_mut(&stream) else { return };
        if !matches!(connection.state, State::Idle) {
            return;
        }

        let port = connection.port;
        let parsed =
            if connection.is_raw { Parsed::NotHttp } else { http1::parse(&connection.input) };
        match parsed {
            Parsed::Request { request, length, closes } => {
                connection.input.drain(..length);
                connection.state =
                    State::AwaitingResponse { is_head: request.method == "HEAD", closes };
                self.submit(stream, port, Some(request));
            }
            _ if connection.input.is_empty() && connection.is_ended => {
                if connection.reports_end {
                    self.submit_bytes(stream, port, Vec::new());
                }
                self.close(stream, "");
            }
            _ if connection.input.is_empty() => {}
            Parsed::Incomplete if !connection.is_ended => {}
            Parsed::Incomplete | Parsed::NotHttp => {
                // From here on the connection is relayed as bytes.
                connection.is_raw = true;
                connection.state = State::AwaitingResponse { is_head: false, closes: false };
                let bytes = std::mem::take(&mut connection.input);
                self.submit_bytes(stream, port, bytes);
            }
        }
    }

    fn on_forwarded(&mut self, stream: u32, outcome: ForwardOutcome) {
        let Some(connection) = self.connections.get_mut(&stream) else { return };
        match outcome {
            ForwardOutcome::Connected => {
                connection.state = State::Idle;
                self.send_next_request(stream);
            }
            ForwardOutcome::Part(bytes) => {
                // The body of an HTTP response has to wait for its head.
                if connection.is_raw || matches!(connection.state, State::Connecting) {
                    connection.sent_ahead += bytes.len();
                    self.framing.encode(stream, &bytes, false, &mut self.out);
                }
            }
            ForwardOutcome::Response(greeting) if matches!(connection.state, State::Connecting) => {
                connection.state = State::Idle;
                connection.is_raw = true;
                connection.reports_end = true;
                let rest = connection.take_unsent(&greeting);
                self.write(stream, rest, ends_raw_connection(&greeting));
            }
            ForwardOutcome::Response(response) => {
                let State::AwaitingResponse { is_head, closes } = connection.state else { return };
                connection.state = State::Idle;
                if connection.is_raw {
                    let rest = connection.take_unsent(&response);
                    self.write(stream, rest, ends_raw_connection(&response));
                } else {
                    self.write(stream, &http1::write(&response, is_head, closes), closes);
                }
            }
            ForwardOutcome::Refused(text) => self.close(stream, &text),
            ForwardOutcome::Closed => self.close(stream, ""),
        }
    }

    fn write(&mut self, stream: u32, bytes: &[u8], closes: bool) {
        if !bytes.is_empty() {
            self.framing.encode(stream, bytes, false, &mut self.out);
        }
        if closes {
            self.close(stream, "");
        } else {
            self.send_next_request(stream);
        }
    }

    /// Closes a connection; a non-empty `error` goes to its error stream.
    fn close(&mut self, stream: u32, error: &str) {
        let Some(connection) = self.connections.remove(&stream) else { return };
        self.framing.encode(connection.error_stream, error.as_bytes(), true, &mut self.out);
        self.framing.encode(stream, b"", true, &mut self.out);
    }
}

/// A web server closes the connection after its 400; another server says so.
fn ends_raw_connection(response: &HttpResponse) -> bool {
    response.status != 200 || response.header("Connection") == Some("close")
}
