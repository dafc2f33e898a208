//! The learner's own machine, with its terminals and the scripts that run on it.
//!
//! It stands outside the cluster: it has no kubelet, no fault reaches it, and it has no route to
//! Pods or Services. It does nothing until it is first used. A cluster with a
//! [`Profile`](crate::Profile) has no such machine, and all this is on its control plane: `on_node`.
//!
//! Reading order: this file, `files`, `terminal`, `script`, `script_control`, `invocation`, `words`,
//! `network`, `downloads`, `docker`; `link` connects it to the cluster, and `logins` to the other hosts of an
//! exam.

mod docker;
mod downloads;
mod files;
pub(crate) mod invocation;
mod invocation_folder;
mod link;
mod logins;
mod network;
mod on_node;
mod script;
mod script_control;
mod terminal;
mod words;

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime, SortedMap};
use podlab_guest_docker::Daemon;
use podlab_machine::fs::Directory;
use podlab_machine::runtime::login::HostEnvironment;
use podlab_machine::{
    Catalogue, ContainerId, ContainerState, DnsConfig, ExecConfig, ExecId, Machine, MachineConfig,
    MachineEventKind,
};

pub use downloads::offer_downloads;
pub(crate) use files::install_profile;
pub use files::{HOME, absolute_path};
use invocation::RunningInvocation;
pub use logins::Login;
pub use podlab_guest_docker::{LocalImage, Tool as ImageTool};
pub use podlab_machine::LogStream;
pub use script::{AS_ADMINISTRATOR, ScriptInput, ScriptRun};
pub use terminal::{TERMINALS_MAX, Terminal};
pub use words::{WordCall, WordReply, add_app_words, app_words, word_call, word_calls};

use crate::channels::Peer;
use crate::index::NodeIndex;
use crate::kubectl::SCRIPTED_INVOCATIONS;
use crate::networking::connection_path::EXTERNAL_IP;
use crate::nodes::Nodes;
use crate::state::Cluster;

pub(crate) const NAME: &str = "workstation";
/// Why no session starts on a node.
const SWITCHED_OFF: &str = "the machine is switched off";

/// The detail in the trace of a command that was run in a Pod or on a node.
#[derive(PartialEq, Eq)]
pub struct RunElsewhere;

/// The variables of every session, before its shell has read the profile.
const VARIABLES: [(&str, &str); 5] = [
    ("HOME", HOME),
    ("USER", "root"),
    ("SHELL", "/bin/bash"),
    ("LANG", "C.UTF-8"),
    ("TERM", "xterm-256color"),
];

/// The machine on which the learner works.
#[derive(Clone)]
pub(crate) enum Workplace {
    /// Shared with checkpoints until it changes.
    Own(Arc<Machine>),
    Node(NodeIndex),
}

/// What the workstation has besides its machine.
#[derive(Clone, Default)]
pub(crate) struct WorkstationState {
    /// All sessions run in one container, so that they see each other's processes and ports.
    container: Option<ContainerId>,
    /// The earliest scheduled wake-up.
    wake_at: Option<SimTime>,
    terminals: SortedMap<u8, Arc<Terminal>>,
    scripts: SortedMap<u64, Arc<ScriptRun>>,
    invocations: SortedMap<u64, Arc<RunningInvocation>>,
    /// The files that invocations have written for the learner.
    written: Vec<(String, String)>,
    /// Whose each running exec is.
    sessions: SortedMap<ExecId, Session>,
    calls: words::Calls,
    /// Whether somebody answers the calls for downloads.
    offers_downloads: bool,
    /// The last one.
    refused_download: Option<downloads::Wish>,
    logins: logins::Logins,
    /// Of `docker` and `podman`, from the first use of one.
    daemon: Option<Arc<Daemon>>,
}

/// A look at the workstation.
#[derive(Clone, Copy)]
pub struct Workstation<'a> {
    state: &'a WorkstationState,
    machine: &'a Machine,
}

/// The workstation, borrowed to change it.
struct WorkstationMut<'a> {
    state: &'a mut WorkstationState,
    machine: &'a mut Machine,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Session {
    Terminal(u8),
    Script(u64),
    Invocation(u64),
}

impl Session {
    pub(crate) fn is_invocation(self) -> bool {
        matches!(self, Self::Invocation(_))
    }

    pub(crate) fn is_of_scenario(self) -> bool {
        matches!(self, Self::Script(number) | Self::Invocation(number) if number >= SCRIPTED_INVOCATIONS)
    }
}

impl Workplace {
    pub(crate) fn own(name: &str, catalogue: &Arc<Catalogue>) -> Self {
        Self::Own(Arc::new(new_machine(name, catalogue)))
    }

    pub(crate) fn is_node(&self, node: NodeIndex) -> bool {
        matches!(self, Self::Node(own) if *own == node)
    }

    pub(crate) fn machine_mut<'a>(&'a mut self, nodes: &'a mut Nodes) -> &'a mut Machine {
        match self {
            Self::Own(machine) => Arc::make_mut(machine),
            Self::Node(node) => &mut nodes[*node].machine,
        }
    }
}

fn new_machine(name: &str, catalogue: &Arc<Catalogue>) -> Machine {
    let mut machine = Machine::new(MachineConfig::worker(name), Arc::clone(catalogue));
    install(machine.host_files_mut());
    files::install_minikube(machine.host_files_mut());
    machine
}

/// Adds what the learner's machine has and a node lacks.
fn install(root: &mut Directory) {
    words::install(root);
    docker::install(root);
    install_profile(root);
}

impl<'a> Workstation<'a> {
    #[must_use]
    pub fn machine(self) -> &'a Machine {
        self.machine
    }

    /// The session from which the process behind a channel of this machine descends.
    fn session_behind(self, peer: Peer) -> Option<Session> {
        let exec = self.machine.sandbox(peer.sandbox)?.session_of_channel(peer.channel)?;
        self.state.sessions.get(&exec).copied()
    }
}

impl Cluster {
    #[must_use]
    pub fn workstation(&self) -> Workstation<'_> {
        let machine = match &self.workplace {
            Workplace::Own(machine) => &**machine,
            Workplace::Node(node) => &self.nodes[*node].machine,
        };
        Workstation { state: &self.workstation, machine }
    }

    fn workstation_mut(&mut self) -> WorkstationMut<'_> {
        let machine = self.workplace.machine_mut(&mut self.nodes);
        WorkstationMut { state: &mut self.workstation, machine }
    }

    pub(crate) fn workstation_machine_mut(&mut self) -> &mut Machine {
        self.workstation_mut().machine
    }

    /// Starts a command, even if the learner has deleted bash. `None` if the machine is off.
    fn start_session(&mut self, session: Session, command: ExecConfig) -> Option<ExecId> {
        let now = self.now;
        let container = match self.workplace {
            Workplace::Own(_) => self.workstation_mut().running_container(now),
            Workplace::Node(node) if self.nodes[node].is_on => self.sshd().user_space_of(node),
            Workplace::Node(_) => return None,
        };

        let WorkstationMut { state, machine } = self.workstation_mut();
        machine.repair_programs();
        let exec = machine.exec(now, container, command, CauseId::NONE);
        state.container = Some(container);
        state.sessions.insert(exec, session);
        Some(exec)
    }
}

impl WorkstationMut<'_> {
    /// The container ends if it runs out of memory, and the next session then gets a new one.
    fn running_container(&mut self, now: SimTime) -> ContainerId {
        let existing = self.state.container.and_then(|id| self.machine.container(id));
        match existing.map(|container| (container.id, container.sandbox, container.state)) {
            Some((id, _, ContainerState::Running)) => return id,
            Some((_, sandbox, _)) => self.machine.remove_sandbox(now, sandbox, CauseId::NONE),
            None => {}
        }

        let environment = HostEnvironment {
            address: EXTERNAL_IP,
            dns: DnsConfig { nameservers: vec![network::RESOLVER], ..DnsConfig::default() },
            env: variables().collect(),
        };
        self.machine.start_user_space(now, environment)
    }

    /// Gives the output or the end of a command to its terminal or script.
    fn on_session_event(&mut self, exec: ExecId, event: MachineEventKind, now: SimTime) {
        let Some(session) = self.state.sessions.get(&exec).copied() else { return };
        if !matches!(event, MachineEventKind::ExecOutput { .. }) {
            self.state.sessions.remove(&exec);
        }

        match session {
            Session::Terminal(number) => self.state.on_terminal_event(number, event, now),
            Session::Script(number) => self.on_script_event(number, event, now),
            Session::Invocation(number) => self.on_invocation_event(number, event, now),
        }
    }
}

pub(crate) fn variables() -> impl Iterator<Item = (String, String)> {
    VARIABLES.into_iter().map(|(name, value)| (name.to_owned(), value.to_owned()))
}
