//! Exec and attach: relays the standard streams of a process, and its exit status.
//!
//! Source: `kubelet/pkg/cri/streaming/remotecommand`.

use axum::extract::ws::WebSocket;
use serde::Deserialize;
use serde_json::{Value, json};

use podlab_apiserver::{Status, StreamChunk};
use podlab_cluster::Input;
use podlab_session::CallAnswer;

use super::channels::{CLOSE, Channels, ERROR, RESIZE, STDERR, STDIN, STDOUT};
use super::session_channel::Call;
use super::transport::Gone;

/// Messages are no longer than this. Source: `client-go/transport/websocket/roundtripper.go`,
/// `DataBufferSize`.
const MESSAGE_MAX: usize = 32 * 1024;

/// What the error channel carries at the end.
#[derive(Clone, Copy, Debug)]
pub(crate) enum StatusFormat {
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
pub(crate) async fn relay(
    socket: WebSocket,
    call: Call,
    first: Result<StreamChunk, Box<Status>>,
    format: StatusFormat,
) {
    relay_over(Channels::numbered(socket.into()), call, first, format).await;
}

/// Like [`relay`], over any channels.
pub(super) async fn relay_over(
    mut channels: Channels,
    call: Call,
    first: Result<StreamChunk, Box<Status>>,
    format: StatusFormat,
) {
    if exchange(&mut channels, call, first, format).await.is_ok() {
        // The client may be gone already.
        channels.close().await.unwrap_or_default();
    }
}

async fn exchange(
    channels: &mut Channels,
    mut call: Call,
    first: Result<StreamChunk, Box<Status>>,
    format: StatusFormat,
) -> Result<(), Gone> {
    for message in channels.open().await? {
        handle_client_message(&call, &message);
    }
    let mut is_over = match &first {
        Ok(chunk) => send_chunk(channels, format, chunk).await?,
        Err(status) => send_final_status(channels, format, &failure(status)).await?,
    };

    while !is_over {
        is_over = tokio::select! {
            reply = call.next() => match reply.map(|reply| reply.response) {
                Some(CallAnswer::Stream(chunk)) => send_chunk(channels, format, &chunk).await?,
                Some(CallAnswer::Outcome(Err(status))) => {
                    send_final_status(channels, format, &failure(&status)).await?
                }
                Some(_) => false,
                None => true,
            },
            bytes = channels.receive() => {
                for message in channels.decode(bytes?).await? {
                    handle_client_message(&call, &message);
                }
                false
            },
        };
    }
    Ok(())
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
    channels: &mut Channels,
    format: StatusFormat,
    chunk: &StreamChunk,
) -> Result<bool, Gone> {
    for (channel, bytes) in [(STDOUT, &chunk.stdout), (STDERR, &chunk.stderr)] {
        for piece in bytes.chunks(MESSAGE_MAX) {
            channels.send(channel, piece).await?;
        }
    }
    match chunk.exit_code {
        None => Ok(false),
        Some(code) => send_final_status(channels, format, &exit_status(code)).await,
    }
}

/// Returns `true`, since the command is over.
async fn send_final_status(
    channels: &mut Channels,
    format: StatusFormat,
    status: &Value,
) -> Result<bool, Gone> {
    match (format, status["message"].as_str()) {
        (StatusFormat::Json, _) => channels.send(ERROR, status.to_string().as_bytes()).await?,
        (StatusFormat::Text, Some(message)) => channels.send(ERROR, message.as_bytes()).await?,
        (StatusFormat::Text, None) => {}
    }
    Ok(true)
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

/// The final status of a command that could not be run.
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
