//! The log of a container as the messages of a WebSocket.

use axum::extract::ws::{Message, WebSocket};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use podlab_apiserver::StreamChunk;
use podlab_session::CallAnswer;

use super::session_channel::Call;
use super::transport::Transport;

/// Sends the log until it ends or the client disconnects.
pub(crate) async fn relay(
    mut socket: WebSocket,
    mut call: Call,
    mut chunk: StreamChunk,
    is_base64: bool,
) {
    loop {
        let message = if is_base64 {
            Message::text(STANDARD.encode(&chunk.stdout))
        } else {
            Message::binary(chunk.stdout.to_vec())
        };
        if !chunk.stdout.is_empty() && socket.send(message).await.is_err() {
            return;
        }
        if chunk.exit_code.is_some() {
            break;
        }

        chunk = tokio::select! {
            reply = call.next() => match reply.map(|reply| reply.response) {
                Some(CallAnswer::Stream(next)) => next,
                _ => break,
            },
            message = socket.recv() => match message {
                Some(Ok(Message::Close(_)) | Err(_)) | None => return,
                // Anything else from the client is ignored; an empty chunk sends nothing.
                Some(Ok(_)) => StreamChunk::default(),
            },
        };
    }

    Transport::from(socket).close().await;
}
