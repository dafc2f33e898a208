//! The cluster's side of the kubectl and helm processes: their connections to the API.
//!
//! Reading order: this file, `connections`, `requests`, `dial`, `raw`, `tunnels`, `refused`,
//! `config_file`.

mod config_file;
mod connections;
mod dial;
mod raw;
mod refused;
mod request_ids;
mod requests;
pub(crate) mod tunnels;

use std::sync::Arc;

use podlab_kubectl::kubeconfig::Kubeconfig;

pub use crate::workstation::invocation::RunningInvocation;
pub(crate) use config_file::ADMIN_KUBECONFIG;
use config_file::ConfigFile;
use connections::Connections;
pub use refused::{CommandFailure, FailedCommand, Obstacle, RefusedCommand, last_failed_command};
use tunnels::Tunnels;

/// Invocations and scripts from this number on belong to a scenario. They run as the administrator,
/// whoever the learner is.
pub const SCRIPTED_INVOCATIONS: u64 = 1 << 40;

/// The learner's kubeconfig, and the clients that are connected.
#[derive(Clone)]
pub(crate) struct Kubectl {
    config: Arc<Kubeconfig>,
    file: ConfigFile,
    connections: Connections,
    pub(crate) tunnels: Tunnels,
    last_refused: Option<Arc<RefusedCommand>>,
    last_failed: Option<Arc<FailedCommand>>,
}

impl Kubectl {
    pub(crate) fn new(config: Kubeconfig) -> Self {
        Self {
            config: Arc::new(config),
            file: ConfigFile::default(),
            connections: Connections::default(),
            tunnels: Tunnels::default(),
            last_refused: None,
            last_failed: None,
        }
    }

    pub(crate) fn config(&self) -> &Kubeconfig {
        &self.config
    }
}
