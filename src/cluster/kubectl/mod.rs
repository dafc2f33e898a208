//! Runs kubectl invocations: sends their requests through the API load balancer and collects their
//! output.
//!
//! Reading order: this file, `invocation`, `raw`; `link` carries out the steps that a command asks
//! for.

mod config_file;
mod connections;
mod dial;
mod invocation;
mod link;
mod raw;
mod refused;
mod request_ids;
mod requests;
pub(crate) mod tunnels;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_kubectl::kubeconfig::Kubeconfig;
use podlab_kubectl::{Defaults, Invocation, Workspace};

pub use config_file::ADMIN_KUBECONFIG;
use config_file::ConfigFile;
use connections::Connections;
pub use invocation::RunningInvocation;
pub use refused::{CommandFailure, Obstacle, RefusedCommand};
use tunnels::Tunnels;

/// Invocations from this number on belong to a scenario or a fault. They run as the administrator,
/// whoever the learner is.
pub const SCRIPTED_INVOCATIONS: u64 = 1 << 40;
/// Those of faults take the upper half of the range, above every number that an input gives.
const FAULT_INVOCATIONS: u64 = u64::MAX / 2;

/// The learner's kubectl: its configuration, and every command that it has run.
#[derive(Clone)]
pub(crate) struct Kubectl {
    config: Arc<Kubeconfig>,
    file: ConfigFile,
    invocations: SortedMap<u64, RunningInvocation>,
    connections: Connections,
    tunnels: Tunnels,
    /// Files that commands have written for the learner.
    written_files: Vec<(String, String)>,
    last_refused: Option<Arc<RefusedCommand>>,
}

impl Kubectl {
    pub(crate) fn new(config: Kubeconfig) -> Self {
        Self {
            config: Arc::new(config),
            file: ConfigFile::default(),
            invocations: SortedMap::new(),
            connections: Connections::default(),
            tunnels: Tunnels::default(),
            written_files: Vec::new(),
            last_refused: None,
        }
    }

    pub(crate) fn config(&self) -> &Kubeconfig {
        &self.config
    }

    pub(crate) fn output_bytes(&self) -> u64 {
        self.invocations.values().map(|running| running.output().len() as u64).sum()
    }

    pub(crate) fn write_file(&mut self, name: String, text: String) {
        self.written_files.push((name, text));
    }

    fn next_fault_number(&self) -> u64 {
        let last = self.invocations.last_key_value();
        last.map_or(FAULT_INVOCATIONS, |(number, _)| FAULT_INVOCATIONS.max(*number) + 1)
    }

    fn new_program(&self, number: u64, line: &str, workspace: Workspace) -> Invocation {
        let kubeconfig = if number < SCRIPTED_INVOCATIONS {
            Arc::clone(&self.config)
        } else {
            Arc::new(Kubeconfig::admin(&self.config.current().namespace))
        };
        Invocation::new(line, workspace, Defaults { kubeconfig, ..Defaults::admin() })
    }

    /// Saves the kubeconfig that an invocation has changed.
    fn save_config(&mut self, number: u64, config: Arc<Kubeconfig>) {
        if number < SCRIPTED_INVOCATIONS {
            self.config = config;
        } else {
            // A script has the administrator's kubeconfig, which must not replace the learner's.
            Arc::make_mut(&mut self.config).set_namespace(&config.current().namespace);
        }
    }
}

/// What a command finds around it.
pub(crate) fn workspace(
    files: &BTreeMap<String, String>,
    stdin: Option<String>,
    has_terminal: bool,
) -> Workspace {
    let mut shared = BTreeMap::new();
    for (name, text) in files {
        shared.insert(name.clone(), text.as_str().into());
    }
    Workspace { files: shared, stdin: stdin.map(Into::into), has_terminal }
}
