//! The channels of exec and attach: numbered messages of a WebSocket, or streams of SPDY.
//!
//! Source: `apimachinery/pkg/util/remotecommand/constants.go`,
//! `kubelet/pkg/cri/streaming/remotecommand/{websocket,httpstream}.go`.

use std::time::Duration;

use podlab_engine::SortedMap;

use super::spdy::{Frame, Reader, Writer};
use super::transport::{Gone, Transport};

pub(super) const STDIN: u8 = 0;
pub(super) const STDOUT: u8 = 1;
pub(super) const STDERR: u8 = 2;
/// Carries the final status; since protocol v4, that of a success too.
pub(super) const ERROR: u8 = 3;
pub(super) const RESIZE: u8 = 4;
/// Protocol v5: the peer has closed the channel whose number follows.
pub(super) const CLOSE: u8 = 255;
/// The header `streamType` of each channel's SPDY stream.
const STREAM_TYPES: [(&str, u8); 5] = [
    ("stdin", STDIN),
    ("stdout", STDOUT),
    ("stderr", STDERR),
    ("error", ERROR),
    ("resize", RESIZE),
];

/// kubectl creates its channels after the handshake and drops data for those that do not exist yet.
/// A real container takes longer than this to start a command.
const START_DELAY: Duration = Duration::from_millis(200);
/// Source: `DefaultStreamCreationTimeout`.
const STREAM_CREATION_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) struct Channels {
    transport: Transport,
    /// `None` in a WebSocket.
    spdy: Option<Box<Streams>>,
}

#[derive(Default)]
struct Streams {
    reader: Reader,
    writer: Writer,
    /// How many streams the client will open.
    expected: usize,
    by_channel: SortedMap<u8, u32>,
}

impl Channels {
    pub(super) fn numbered(transport: Transport) -> Self {
        Self { transport, spdy: None }
    }

    pub(super) fn spdy(transport: Transport, expected: usize) -> Self {
        Self { transport, spdy: Some(Box::new(Streams { expected, ..Streams::default() })) }
    }

    /// Waits until the client can take output. Returns what it has sent in the meantime.
    pub(super) async fn open(&mut self) -> Result<Vec<Vec<u8>>, Gone> {
        if self.spdy.is_none() {
            tokio::time::sleep(START_DELAY).await;
        }

        let mut messages = Vec::new();
        while self.spdy.as_ref().is_some_and(|spdy| spdy.by_channel.len() < spdy.expected) {
            let bytes = tokio::time::timeout(STREAM_CREATION_TIMEOUT, self.transport.receive());
            let bytes = bytes.await.map_err(|_| Gone)??;
            messages.extend(self.decode(bytes).await?);
        }
        Ok(messages)
    }

    /// Input for [`Self::decode`]. Nothing is lost if it is cancelled.
    pub(super) async fn receive(&mut self) -> Result<Vec<u8>, Gone> {
        self.transport.receive().await
    }

    /// The client's messages, each of which begins with its channel as in a WebSocket.
    pub(super) async fn decode(&mut self, bytes: Vec<u8>) -> Result<Vec<Vec<u8>>, Gone> {
        let Some(spdy) = &mut self.spdy else { return Ok(vec![bytes]) };
        spdy.reader.feed(&bytes);

        let mut messages = Vec::new();
        while let Some(frame) = spdy.reader.next_frame().map_err(|_| Gone)? {
            match frame {
                Frame::Open { stream, headers, .. } => {
                    let type_ = headers.get("streamtype").ok_or(Gone)?;
                    let known = STREAM_TYPES.iter().find(|(name, _)| name == type_);
                    spdy.by_channel.insert(known.ok_or(Gone)?.1, stream);
                    self.transport.send(spdy.writer.accept(stream)).await?;
                }
                Frame::Data { stream, bytes, is_ended } => {
                    let found = spdy.by_channel.iter().find(|(_, id)| **id == stream);
                    let Some((&channel, _)) = found else { continue };
                    messages.push([&[channel], &bytes[..]].concat());
                    if is_ended {
                        messages.push(vec![CLOSE, channel]);
                    }
                }
                Frame::Ping(number) => self.transport.send(Writer::ping(number)).await?,
                Frame::Reset(_) | Frame::GoAway | Frame::Other => {}
            }
        }
        Ok(messages)
    }

    /// Output for a stream that the client has not opened is dropped.
    pub(super) async fn send(&mut self, channel: u8, bytes: &[u8]) -> Result<(), Gone> {
        let message = match &self.spdy {
            None => [&[channel], bytes].concat(),
            Some(spdy) => match spdy.by_channel.get(&channel) {
                Some(stream) => Writer::data(*stream, bytes, false),
                None => return Ok(()),
            },
        };
        self.transport.send(message).await
    }

    pub(super) async fn close(mut self) -> Result<(), Gone> {
        if let Some(spdy) = &self.spdy {
            let ends = spdy.by_channel.values().flat_map(|stream| Writer::data(*stream, b"", true));
            let ends = ends.collect();
            self.transport.send(ends).await?;
        }
        self.transport.close().await;
        Ok(())
    }
}
