//! An upgraded connection: a WebSocket, or the bare stream that SPDY runs on.

use std::time::Duration;

use axum::extract::ws::{CloseFrame, Message, WebSocket, close_code};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

const READ_SIZE: usize = 32 * 1024;
/// How long a client gets to read the end and close its side.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(30);

pub enum Transport {
    WebSocket(Box<WebSocket>),
    Bare(TokioIo<Upgraded>),
}

/// The client has disconnected.
pub(super) struct Gone;

impl From<WebSocket> for Transport {
    fn from(socket: WebSocket) -> Self {
        Self::WebSocket(Box::new(socket))
    }
}

impl Transport {
    pub(super) async fn send(&mut self, bytes: Vec<u8>) -> Result<(), Gone> {
        match self {
            Self::WebSocket(socket) => socket.send(Message::binary(bytes)).await.map_err(|_| Gone),
            Self::Bare(stream) => {
                stream.write_all(&bytes).await.map_err(|_| Gone)?;
                stream.flush().await.map_err(|_| Gone)
            }
        }
    }

    /// The next message, or the next bytes of a bare stream. Nothing is lost if it is cancelled.
    pub(super) async fn receive(&mut self) -> Result<Vec<u8>, Gone> {
        match self {
            Self::WebSocket(socket) => loop {
                match socket.recv().await {
                    Some(Ok(Message::Binary(bytes))) => return Ok(bytes.into()),
                    // The Python client sends strings as text. Go's server reads both kinds alike.
                    Some(Ok(Message::Text(text))) => return Ok(text.as_bytes().to_vec()),
                    Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                    Some(Ok(Message::Close(_)) | Err(_)) | None => return Err(Gone),
                }
            },
            Self::Bare(stream) => {
                let mut bytes = Vec::with_capacity(READ_SIZE);
                match stream.read_buf(&mut bytes).await {
                    Ok(1..) => Ok(bytes),
                    _ => Err(Gone),
                }
            }
        }
    }

    /// Waits for the client to close its side, so that no data in flight is lost.
    pub(super) async fn close(mut self) {
        if let Self::WebSocket(socket) = &mut self {
            let frame = CloseFrame { code: close_code::NORMAL, reason: "".into() };
            // The client may be gone already.
            drop(socket.send(Message::Close(Some(frame))).await);
        }

        let drained = async { while self.receive().await.is_ok() {} };
        tokio::time::timeout(CLOSE_TIMEOUT, drained).await.unwrap_or_default();
    }
}
