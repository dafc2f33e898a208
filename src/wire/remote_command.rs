//! Exec and attach: standard streams as channels of a WebSocket.
//!
//! Each binary message begins with the number of its channel. Source:
//! `apimachinery/pkg/util/remotecommand/constants.go`, `kubelet/pkg/cri/streaming/remotecommand/websocket.go`.

use std::time::Duration;

use axum::extract::ws::{CloseFrame, Message, WebSocket, close_code};
use serde::Deserialize;
use serde_json::{Value, json};

use podlab_apiserver::{Status, StreamChunk};
use podlab_cluster::Input;
use podlab_session::CallAnswer;

use super::session_channel::Call;

const STDIN: u8 = 0;
const STDOUT: u8 = 1;
const STDERR: u8 = 2;
const ERROR: u8 = 3;
const RESIZE: u8 = 4;
/// Protocol v5: the peer has closed the channel whose number follows.
const CLOSE: u8 = 255;
/// Messages are no longer than this. Source: `client-go/transport/websocket/roundtripper.go`,
/// `DataBufferSize`.
const MESSAGE_MAX: usize = 32 * 1024;
/// kubectl creates its channels after the handshake and drops data for those that do not exist yet.
/// A real container takes longer than this to start a command.
const START_DELAY: Duration = Duration::from_millis(200);

/// What the error channel carries at the end.
#[derive(Clone, Copy, Debug)]
pub enum StatusFormat {
    /// Before protocol v4: the message of a failure, and nothing on success.
    Text,
    Json,
}

/// A message of the resize channel.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct TerminalSize {
    width: u16,
    height: u16,
}

/// Relays data in both directions until the command exits or the client disconnects.
pub async fn relay(
    mut socket: WebSocket,
    mut call: Call,
    first: Result<StreamChunk, Box<Status>>,
    format: StatusFormat,
) {
    tokio::time::sleep(START_DELAY).await;
    let first_sent = match &first {
        Ok(chunk) => send_chunk(&mut socket, format, chunk).await,
        Err(status) => send_final_status(&mut socket, format, &failure(status)).await,
    };
    let Ok(mut is_over) = first_sent else { return };

    while !is_over {
        let done = tokio::select! {
            reply = call.next() => match reply.map(|reply| reply.response) {
                Some(CallAnswer::Stream(chunk)) => send_chunk(&mut socket, format, &chunk).await,
                Some(CallAnswer::Outcome(Err(status))) => {
                    send_final_status(&mut socket, format, &failure(&status)).await
                }
                Some(_) => Ok(false),
                None => Ok(true),
            },
            message = socket.recv() => match message {
                Some(Ok(Message::Binary(bytes))) => {
                    handle_client_message(&call, &bytes);
                    Ok(false)
                }
                Some(Ok(Message::Close(_)) | Err(_)) | None => return,
                Some(Ok(_)) => Ok(false),
            },
        };
        let Ok(now_over) = done else { return };
        is_over = now_over;
    }

    close(socket).await;
}

pub(super) async fn close(mut socket: WebSocket) {
    let close_frame = CloseFrame { code: close_code::NORMAL, reason: "".into() };
    // The client may be gone already.
    drop(socket.send(Message::Close(Some(close_frame))).await);
    // Wait for the peer's close frame, so that no data in flight is lost.
    while let Some(Ok(_)) = socket.recv().await {}
}

/// Submits a client message to the session as an input.
fn handle_client_message(call: &Call, bytes: &[u8]) {
    let call_id = call.id();
    let input = match bytes {
        [STDIN, data @ ..] if !data.is_empty() => {
            Input::StreamData { call: call_id, bytes: data.to_vec() }
        }
        [CLOSE, STDIN] => Input::StreamEnd { call: call_id },
        [RESIZE, size @ ..] => {
            let Ok(TerminalSize { width, height }) = serde_json::from_slice(size) else { return };
            Input::Resize { call: call_id, columns: width, rows: height }
        }
        _ => return,
    };

    call.sender().act(move |session| session.submit(input));
}

/// Sends stdout and stderr; returns whether the command has exited.
async fn send_chunk(
    socket: &mut WebSocket,
    format: StatusFormat,
    chunk: &StreamChunk,
) -> Result<bool, axum::Error> {
    for (channel, bytes) in [(STDOUT, &chunk.stdout), (STDERR, &chunk.stderr)] {
        for piece in bytes.chunks(MESSAGE_MAX) {
            send(socket, channel, piece).await?;
        }
    }
    match chunk.exit_code {
        None => Ok(false),
        Some(code) => send_final_status(socket, format, &exit_status(code)).await,
    }
}

async fn send_final_status(
    socket: &mut WebSocket,
    format: StatusFormat,
    status: &Value,
) -> Result<bool, axum::Error> {
    match (format, status["message"].as_str()) {
        (StatusFormat::Json, _) => send(socket, ERROR, status.to_string().as_bytes()).await?,
        (StatusFormat::Text, Some(message)) => send(socket, ERROR, message.as_bytes()).await?,
        (StatusFormat::Text, None) => {}
    }
    Ok(true)
}

async fn send(socket: &mut WebSocket, channel: u8, bytes: &[u8]) -> Result<(), axum::Error> {
    let mut message = Vec::with_capacity(bytes.len() + 1);
    message.push(channel);
    message.extend_from_slice(bytes);
    socket.send(Message::Binary(message.into())).await
}

/// The `Status` for an exit code. Source: `kubelet/pkg/cri/streaming/remotecommand/exec.go`.
fn exit_status(code: i32) -> Value {
    if code == 0 {
        return json!({"metadata": {}, "status": "Success"});
    }
    json!({
        "metadata": {},
        "status": "Failure",
        "message": format!("command terminated with non-zero exit code: command terminated with exit code {code}"),
        "reason": "NonZeroExitCode",
        "details": {"causes": [{"reason": "ExitCode", "message": code.to_string()}]}
    })
}

fn failure(status: &Status) -> Value {
    json!({
        "metadata": {},
        "status": "Failure",
        "message": status.message,
        "reason": "InternalError",
        "details": {"causes": [{"message": status.message}]},
        "code": 500,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_exit_code_is_a_cause() {
        assert_eq!(exit_status(0)["status"], "Success");
        assert_eq!(exit_status(3)["details"]["causes"][0]["message"], "3");
    }
}
