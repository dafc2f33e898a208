//! Multiplexing of port-forward connections over one connection: as SPDY streams or as numbered
//! channels.
//!
//! Sources:
//! `client-go/tools/portforward/tunneling_dialer.go`, and `kubelet/pkg/cri/streaming/portforward/websocket.go`,
//! where each port has a channel for data and one for errors, and the first message of each names
//! the port.

use std::collections::BTreeMap;

use super::spdy::{Frame, Headers, Reader, SpdyError, Writer};

/// Messages are no longer than this. Source: `client-go/transport/websocket/roundtripper.go`,
/// `DataBufferSize`.
const MESSAGE_MAX: usize = 32 * 1024;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientEvent {
    /// The client opened a connection.
    Opened {
        /// The ID of the data stream.
        stream: u32,
        error_stream: u32,
        /// The port of the Pod.
        port: u16,
        /// The client will send nothing on it.
        is_ended: bool,
    },
    Data {
        stream: u32,
        bytes: Vec<u8>,
        /// The client will send no more.
        is_ended: bool,
    },
    Reset(u32),
}

/// The multiplexing protocol and its state.
pub(crate) enum Framing {
    /// SPDY/3.1, bare or in a WebSocket.
    Spdy {
        reader: Box<Reader>,
        writer: Writer,
        /// Error streams whose data stream has not come yet, by the request's id.
        waiting: BTreeMap<String, u32>,
    },
    /// A pair of channels for each of these ports, in order.
    Channels(Vec<u16>),
}

impl Framing {
    #[must_use]
    pub(crate) fn spdy() -> Self {
        Self::Spdy { reader: Box::default(), writer: Writer::default(), waiting: BTreeMap::new() }
    }

    /// Whether the WebSocket is closed when all connections are.
    #[must_use]
    pub(crate) fn ends_with_its_connections(&self) -> bool {
        matches!(self, Self::Channels(_))
    }

    /// Queues the initial messages and returns the connections that are open from the start.
    pub(crate) fn handshake(&self, out: &mut Vec<Vec<u8>>) -> Vec<ClientEvent> {
        let Self::Channels(ports) = self else { return Vec::new() };

        let mut opened = Vec::new();
        for (stream, port) in (0u8..).step_by(2).zip(ports) {
            let [low, high] = port.to_le_bytes();
            out.extend([vec![stream, low, high], vec![stream + 1, low, high]]);
            let stream = u32::from(stream);
            let error_stream = stream + 1;
            opened.push(ClientEvent::Opened { stream, error_stream, port: *port, is_ended: false });
        }

        opened
    }

    /// Decodes a client message; immediate protocol replies are appended to `out`.
    pub(crate) fn decode(
        &mut self,
        bytes: &[u8],
        out: &mut Vec<Vec<u8>>,
    ) -> Result<Vec<ClientEvent>, SpdyError> {
        match self {
            Self::Channels(_) => Ok(match bytes {
                [channel, bytes @ ..] if channel % 2 == 0 => {
                    vec![ClientEvent::Data {
                        stream: u32::from(*channel),
                        bytes: bytes.to_vec(),
                        is_ended: false,
                    }]
                }
                _ => Vec::new(),
            }),
            Self::Spdy { reader, writer, waiting } => {
                let mut events = Vec::new();
                reader.feed(bytes);
                while let Some(frame) = reader.next_frame()? {
                    match frame {
                        Frame::Open { stream, headers, is_ended } => {
                            out.push(writer.accept(stream));
                            events.extend(pair_streams(waiting, stream, &headers, is_ended));
                        }
                        Frame::Data { stream, bytes, is_ended } => {
                            events.push(ClientEvent::Data { stream, bytes, is_ended })
                        }
                        Frame::Reset(stream) => events.push(ClientEvent::Reset(stream)),
                        Frame::Ping(number) => out.push(Writer::ping(number)),
                        Frame::GoAway | Frame::Other => {}
                    }
                }
                Ok(events)
            }
        }
    }

    /// Appends data for a stream to `out`; `is_ended` closes the stream.
    pub(crate) fn encode(&self, stream: u32, bytes: &[u8], is_ended: bool, out: &mut Vec<Vec<u8>>) {
        match self {
            Self::Spdy { .. } => out.push(Writer::data(stream, bytes, is_ended)),
            // The channel protocol cannot signal the end of a stream.
            Self::Channels(_) => out.extend(bytes.chunks(MESSAGE_MAX).map(|piece| {
                let channel = u8::try_from(stream).unwrap_or(u8::MAX);
                [&[channel], piece].concat()
            })),
        }
    }
}

/// Two streams with one request id make a connection: first the one for errors, then the one for
/// data.
fn pair_streams(
    waiting: &mut BTreeMap<String, u32>,
    stream: u32,
    headers: &Headers,
    is_ended: bool,
) -> Option<ClientEvent> {
    let header = |name: &str| headers.get(name).cloned().unwrap_or_default();
    let request = header("requestid");
    match header("streamtype").as_str() {
        "error" => {
            waiting.insert(request, stream);
            None
        }
        "data" => {
            let error_stream = waiting.remove(&request)?;
            Some(ClientEvent::Opened {
                stream,
                error_stream,
                port: header("port").parse().unwrap_or(0),
                is_ended,
            })
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn channels_name_their_port_first() {
        let mut framing = Framing::Channels(vec![80, 8080]);
        let mut out = Vec::new();
        let opened = framing.handshake(&mut out);
        assert_eq!(
            opened[1],
            ClientEvent::Opened { stream: 2, error_stream: 3, port: 8080, is_ended: false }
        );
        assert_eq!(out, [vec![0, 80, 0], vec![1, 80, 0], vec![2, 0x90, 0x1f], vec![3, 0x90, 0x1f]]);
        let events = framing.decode(b"\x02GET", &mut out).unwrap();
        assert_eq!(
            events,
            [ClientEvent::Data { stream: 2, bytes: b"GET".to_vec(), is_ended: false }]
        );
        assert_eq!(framing.decode(b"", &mut out), Ok(vec![]));
    }
}
