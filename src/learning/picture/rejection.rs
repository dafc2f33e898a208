//! The last command that did not get what it asked the API for.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_cluster::kubectl::CommandFailure;
use podlab_engine::SimTime;

#[derive(Clone, Debug)]
pub struct Rejection {
    pub at: SimTime,
    /// `kubectl apply -f web.yaml`
    pub line: Arc<str>,
    /// The HTTP status, if an API server has answered.
    pub code: Option<u16>,
    pub message: String,
}

impl Rejection {
    /// `None` also if the client has given up before it sent a request.
    #[must_use]
    pub fn last(cluster: &Cluster) -> Option<Self> {
        let command = cluster.last_refused_command()?;
        let (code, message) = match &command.failure {
            CommandFailure::Refused { status, .. } => (Some(status.code), status.message.clone()),
            CommandFailure::Unreached { message, .. } => (None, message.clone()),
            CommandFailure::UnknownKind { .. } => return None,
        };
        Some(Self { at: command.at, line: Arc::clone(&command.line), code, message })
    }
}
