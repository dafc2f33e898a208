//! The lines that a kubelet writes to its journal.
//!
//! **Simplified.** It writes only what helps to find a fault of the node: nothing about single Pods.

use podlab_client::Status;

use crate::kubelet::Kubelet;
use crate::node::conditions::CNI_UNINITIALISED;
use crate::shared::{Call, Shared};

/// A line of klog, without its time and process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub is_error: bool,
    /// The file and line of upstream's source that writes it.
    pub source: &'static str,
    pub text: String,
}

impl Line {
    #[must_use]
    pub fn info(source: &'static str, text: impl Into<String>) -> Self {
        Self { is_error: false, source, text: text.into() }
    }

    #[must_use]
    pub fn error(source: &'static str, text: impl Into<String>) -> Self {
        Self { is_error: true, source, text: text.into() }
    }
}

impl Kubelet {
    /// The lines since the last call.
    pub fn take_log(&mut self) -> Vec<Line> {
        std::mem::take(&mut self.shared.log)
    }

    /// Repeats what upstream complains about periodically.
    pub(crate) fn log_lasting_problems(&mut self) {
        self.shared.log.extend(self.manifests.errors.iter().cloned());

        if self.shared.network.is_missing {
            let (_, condition) = CNI_UNINITIALISED.split_once(": ").expect("it has a prefix");
            let text =
                format!("\"Container runtime network not ready\" networkReady={condition:?}");
            self.shared.log.push(Line::error("kubelet.go:3277", text));
        }
    }
}

/// Logs a request about the Node or its Lease that has not reached the API, or was not let in.
pub(crate) fn request_failed(call: &Call, status: &Status, shared: &mut Shared) {
    let config = &shared.config;
    // A kubelet in standalone mode makes no requests.
    if !matches!(status.code, 0 | 401 | 403) || config.server_url.is_empty() {
        return;
    }

    let node = &config.node;
    let line = match call {
        Call::Lease => {
            let path = format!(
                "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/{node}?timeout=10s"
            );
            let error = client_error("Get", &path, status, shared);
            let text = format!(
                "\"Failed to ensure lease exists, will retry\" err={error:?} interval=\"7s\""
            );
            Line::error("controller.go:201", text)
        }
        Call::Node if shared.own_node.is_none() => {
            let error = client_error("Post", "/api/v1/nodes", status, shared);
            let text =
                format!("\"Unable to register node with API server\" err={error:?} node={node:?}");
            Line::error("kubelet_node_status.go:111", text)
        }
        _ => return,
    };
    shared.log.push(line);
}

pub(crate) fn registered_before(shared: &mut Shared) {
    let text = format!("\"Node was previously registered\" node={:?}", shared.config.node);
    shared.log.push(Line::info("kubelet_node_status.go:128", text));
}

/// Go's client names the request if it has had no answer.
fn client_error(method: &str, path: &str, status: &Status, shared: &Shared) -> String {
    let message = &status.message;
    if status.code != 0 || message.starts_with("Get \"") {
        return message.to_string();
    }
    format!("{method} \"{}{path}\": {message}", shared.config.server_url.trim_end_matches('/'))
}
