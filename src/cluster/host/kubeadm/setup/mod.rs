//! Setting machines up with kubeadm: `init`, `join`, `reset`, `token` and `config`.
//!
//! A run is a queue of steps, most of which come from a table of phases. Unlike the other tools it
//! is a client of the API, so it has the whole cluster at hand. Source: `cmd/kubeadm/app`.
//!
//! Reading order:
//! 1. `workflow` carries out steps; `link` connects it to the process, and `client` to the API.
//! 2. From words to steps: `arguments`, `configuration` with `fields`, `commands`.
//! 3. The commands: `init`, `join` with `discovery`, `reset`, `token`.
//! 4. What they share: `preflight`, `certificates`, `shared_keys`, `control_plane`, `kubelet`,
//!    `objects`.
//! 5. Before and after a run: `bare`, `pod_network`.

mod arguments;
mod bare;
mod certificates;
mod client;
mod commands;
mod configuration;
mod control_plane;
mod discovery;
mod fields;
mod init;
mod join;
mod kubelet;
mod link;
pub(crate) mod objects;
pub(crate) mod pod_network;
mod preflight;
mod reset;
mod shared_keys;
mod token;
mod workflow;

use std::sync::Arc;

use podlab_engine::{SortedMap, SortedSet};

pub use self::bare::{BareMachine, Setup};
pub use self::pod_network::FlannelProblem;
use self::workflow::Run;
use crate::channels::Peer;
use crate::index::NodeIndex;

/// The runs of kubeadm, and what they have made of the machines.
#[derive(Clone, Default)]
pub(crate) struct Installer {
    runs: SortedMap<Peer, Run>,
    /// The machines on which no `init` or `join` has got as far as the kubelet.
    bare: SortedSet<NodeIndex>,
    /// Why the last `init` or `join` on a machine has failed, or is still trying.
    errors: SortedMap<NodeIndex, Arc<str>>,
    /// Why flannel's agent on a machine has exited at its last start.
    flannel: SortedMap<NodeIndex, FlannelProblem>,
    /// Whether kubeadm's ConfigMaps and roles have been created.
    has_objects: bool,
    /// Whether somebody has made the cluster with `kubeadm init`.
    is_home_made: bool,
    /// How many tokens and keys have been made.
    secrets: u64,
}
