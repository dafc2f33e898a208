//! External inputs. They are journalled: scenario, seed and inputs fully determine a run.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_apiserver::Request;

use super::fault::Fault;
use super::workstation::{ScriptInput, WordReply};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Input {
    /// Keystrokes for a terminal of the workstation. They open it if it has no shell.
    Keys {
        terminal: u8,
        /// As an xterm sends them.
        #[serde(with = "base64_text")]
        bytes: Vec<u8>,
    },
    /// A terminal of the workstation gets a new size, which opens it too.
    TerminalSize {
        terminal: u8,
        columns: u16,
        rows: u16,
    },
    /// Puts a file on the workstation. A relative path begins in the home folder.
    WriteFile {
        name: String,
        #[serde(with = "base64_text")]
        bytes: Vec<u8>,
    },
    /// Runs a script on the workstation.
    Script(ScriptInput),
    /// The reply of the lesson or the app to one of podlab's own words, such as `why`.
    WordReply(WordReply),
    /// Runs kubectl, `ssh`, `scp` or `dcim` on the workstation, without a shell or a terminal.
    Kubectl {
        /// Identifies the invocation and its output.
        invocation: u64,
        /// The line, with or without `kubectl` in front.
        line: String,
        /// Files in the working directory, by name.
        files: Arc<BTreeMap<String, String>>,
        #[serde(default)]
        stdin: Option<String>,
    },
    /// Like [`Self::Kubectl`], but later keystrokes reach a shell that the command opens. The app
    /// sends [`Self::Keys`] instead.
    AtTerminal {
        /// Identifies the invocation and its output.
        invocation: u64,
        /// The line, with or without `kubectl` in front.
        line: String,
        /// Files in the working directory, by name.
        files: Arc<BTreeMap<String, String>>,
    },
    /// Keystrokes for a running kubectl.
    Typed {
        invocation: u64,
        /// Raw terminal input.
        #[serde(with = "base64_text")]
        bytes: Vec<u8>,
    },
    /// An editor that kubectl opened was closed, with this text.
    Edited {
        invocation: u64,
        /// `None` if the edit was cancelled.
        text: Option<String>,
    },
    /// Ctrl-C to a kubectl that is running.
    Interrupt {
        invocation: u64,
    },
    Fault(Fault),
    /// An API request from an external client.
    Api {
        /// Correlates the responses with the request.
        call: u64,
        request: Box<Request>,
    },
    /// An external client closed a watch or stream.
    Hangup {
        call: u64,
    },
    /// Stdin data from an external client for a command in a container.
    StreamData {
        call: u64,
        #[serde(with = "base64_text")]
        bytes: Vec<u8>,
    },
    /// An external client closed stdin.
    StreamEnd {
        call: u64,
    },
    /// An external client's terminal was resized.
    Resize {
        call: u64,
        columns: u16,
        rows: u16,
    },
    /// A connection is made through a forwarded port, or a request sent over it.
    Forward {
        /// The port-forward request.
        call: u64,
        connection: u32,
        /// The port of the Pod.
        port: u16,
        /// The request; `None` only connects.
        request: Option<ForwardedRequest>,
    },
    /// Starts a load client.
    StartLoad {
        /// The client's index in the scenario.
        load: usize,
    },
    /// A journal entry without effect on the cluster: a lesson step, a prediction, a hint taken.
    Note(String),
}

/// An HTTP request that came over a forwarded port.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForwardedRequest {
    /// `GET`, `POST`…
    pub method: String,
    /// Path and query.
    pub path: String,
    pub headers: Vec<(String, String)>,
    #[serde(with = "base64_text")]
    pub body: Vec<u8>,
}

/// Bytes as text, so that journals stay small and readable.
pub(crate) mod base64_text {
    use base64::Engine;
    use base64::engine::general_purpose::STANDARD;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(crate) fn serialize<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&STANDARD.encode(bytes))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Vec<u8>, D::Error> {
        let text = String::deserialize(deserializer)?;
        STANDARD.decode(text).map_err(D::Error::custom)
    }
}
