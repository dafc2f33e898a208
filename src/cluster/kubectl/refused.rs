//! Remembers the last kubectl or helm that has failed, of the learner and of each Pod, for *why*.
//!
//! Nothing in the simulation reads this, so it is no part of any history.

use std::sync::Arc;

use podlab_apiserver::{Outcome, Reason, Request, Status, Verb};
use podlab_engine::{SimTime, SortedMap};
use podlab_model::{Kind, ObjectKey};

use super::Kubectl;
use super::dial::Refusal;
use crate::channels::{MachineId, Peer};
use crate::index::NodeIndex;
use crate::state::Cluster;
use crate::trace::last_request::is_started_by_learner;

/// A command of kubectl or helm that did not get what it asked for.
#[derive(Clone, Debug)]
pub struct RefusedCommand {
    pub at: SimTime,
    /// `kubectl get pods -n shop`
    pub line: Arc<str>,
    pub failure: CommandFailure,
}

#[derive(Clone, Debug)]
pub enum CommandFailure {
    /// An API server has refused the request, which has the credentials that the server saw.
    Refused { request: Box<Request>, status: Box<Status> },
    /// No API server has read the request.
    Unreached {
        /// The `server` of the kubeconfig.
        url: String,
        obstacle: Obstacle,
        message: String,
    },
    /// A manifest has a kind that the server does not serve in that version.
    UnknownKind { api_version: String, kind: String },
}

/// What lies between a client and the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The kubeconfig names no server, or a place where no API server belongs.
    Address,
    /// The address is right, but nothing answers there.
    Silence,
    /// The server's certificate is not valid at this time.
    ServerCertificate,
    /// The client does not trust the server, or cannot load its own key.
    Trust,
    /// The client's certificate is valid until this Unix time, or is not valid yet.
    ClientCertificateDate(i64),
    /// Another authority has signed the client's certificate.
    ForeignCertificate,
}

/// A command of the learner that has failed although the API has refused nothing.
#[derive(Clone, Debug)]
pub struct FailedCommand {
    pub at: SimTime,
    pub line: Arc<str>,
    /// What it has last written to its standard error.
    pub error: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Runner {
    Learner,
    /// A program in a Pod on this node.
    Pod(NodeIndex),
}

/// What is known about a running command.
#[derive(Clone, Debug)]
pub(super) struct CommandLog {
    runner: Runner,
    line: Arc<str>,
    unanswered: SortedMap<u64, Request>,
    last_failure: Option<Arc<RefusedCommand>>,
}

impl CommandLog {
    pub(super) fn new(runner: Runner, program: &str, arguments: &str) -> Self {
        let line = format!("{program} {arguments}").into();
        Self { runner, line, unanswered: SortedMap::new(), last_failure: None }
    }

    pub(super) fn note_request(&mut self, id: u64, request: &Request) {
        self.unanswered.insert(id, request.clone());
    }

    /// `apply` reads an object that it then creates, and helm retries after a conflict.
    fn note_success(&mut self, request: &Request) {
        self.last_failure.take_if(|command| match &command.failure {
            CommandFailure::Refused { request: refused, status } => {
                let is_creation = request.verb == Verb::Create && request.kind == refused.kind;
                may_be_expected(status) && (is_creation || request.key() == refused.key())
            }
            _ => false,
        });
    }

    /// When an object is not found, kubectl asks whether its namespace exists. If it may not know
    /// that, it reports the first error.
    fn is_checking_namespace(&self, request: &Request) -> bool {
        let last = self.last_failure.as_ref().map(|command| &command.failure);
        let Some(CommandFailure::Refused { request: first, status }) = last else { return false };
        status.reason == Reason::NotFound
            && request.verb == Verb::Get
            && request.key() == ObjectKey::new(Kind::Namespace, "", &*first.key().namespace)
    }

    /// The refusal that has made the command fail. helm asks for much that it can do without, so
    /// there only a refusal counts that its error quotes.
    fn reason_of_failure(&self, error: &str) -> Option<Arc<RefusedCommand>> {
        let command = self.last_failure.clone()?;
        match &command.failure {
            CommandFailure::Refused { status, .. } if self.line.starts_with("helm ") => {
                error.contains(&status.message).then_some(command)
            }
            // Before kubectl gives up on a kind, it looks whether the metrics API has it.
            CommandFailure::Refused { request, status }
                if request.kind == Kind::APIService && status.reason == Reason::NotFound =>
            {
                (!error.contains("doesn't have a resource type")).then_some(command)
            }
            _ => Some(command),
        }
    }
}

/// Commands provoke these on purpose, so only the exit code tells whether one is a refusal.
fn may_be_expected(status: &Status) -> bool {
    matches!(status.reason, Reason::NotFound | Reason::AlreadyExists | Reason::Conflict)
}

impl Cluster {
    /// The last command of the workstation that the API has refused, unless the same line has
    /// succeeded since.
    #[must_use]
    pub fn last_refused_command(&self) -> Option<&RefusedCommand> {
        self.kubectl.last_refused.as_deref()
    }

    /// `None` for a command that the learner runs there with `kubectl exec`.
    pub(super) fn runner_in_pod(&self, peer: Peer) -> Option<Runner> {
        let MachineId::Node(node) = peer.machine else { return None };
        let sandbox = self.nodes[node].machine.sandbox(peer.sandbox).filter(|it| !it.is_login())?;
        let process = podlab_machine::kernel::channel::process_of(sandbox, peer.channel)?;
        (!is_started_by_learner(sandbox, process)).then_some(Runner::Pod(node))
    }

    /// `error` is what the command has last written to its standard error.
    pub(super) fn note_command_exit(&mut self, peer: Peer, code: i32, error: &str) {
        let at = self.now;
        if let Some(failure) = unknown_kind(error).filter(|_| code != 0) {
            self.kubectl.note_failure(peer, failure, at);
        }

        let Some(log) = self.kubectl.connection(peer).log.take() else { return };
        let refusal = log.reason_of_failure(error).filter(|_| code != 0);
        let last_refused = match log.runner {
            Runner::Learner => &mut self.kubectl.last_refused,
            Runner::Pod(node) => {
                &mut self.contacts.of_pod(node, &self.nodes[node], peer.sandbox).refused
            }
        };
        match &refusal {
            Some(refusal) => *last_refused = Some(Arc::clone(refusal)),
            None => drop(last_refused.take_if(|command| command.line == log.line)),
        }

        if log.runner == Runner::Learner {
            self.kubectl.last_failed.take_if(|command| command.line == log.line);
            // `diff` and `exec` have other exit codes than 0 without having failed themselves.
            let is_error = error.get(..5).is_some_and(|word| word.eq_ignore_ascii_case("error"));
            if code != 0 && is_error && refusal.is_none() {
                let command = FailedCommand { at, line: log.line, error: error.to_owned() };
                self.kubectl.last_failed = Some(Arc::new(command));
            }
        }
    }
}

/// The learner's last kubectl or helm that has failed for a reason of its own, such as a file that
/// it cannot read, unless the same line has succeeded since.
#[must_use]
pub fn last_failed_command(cluster: &Cluster) -> Option<&FailedCommand> {
    cluster.kubectl.last_failed.as_deref()
}

impl Kubectl {
    pub(super) fn note_outcome(&mut self, peer: Peer, id: u64, outcome: &Outcome, at: SimTime) {
        let Some(log) = &mut self.connection(peer).log else { return };
        let Some(request) = log.unanswered.remove(&id) else { return };
        match outcome {
            Ok(_) => log.note_success(&request),
            Err(status) if log.is_checking_namespace(&request) && !may_be_expected(status) => {}
            Err(status) => {
                let request = Box::new(request);
                self.note_failure(
                    peer,
                    CommandFailure::Refused { request, status: status.clone() },
                    at,
                );
            }
        }
    }

    pub(super) fn note_failure(&mut self, peer: Peer, failure: CommandFailure, at: SimTime) {
        let Some(log) = &mut self.connection(peer).log else { return };
        let is_doubtful =
            matches!(&failure, CommandFailure::Refused { status, .. } if may_be_expected(status));
        let command = Arc::new(RefusedCommand { at, line: Arc::clone(&log.line), failure });

        // A later 404, as when the command cleans up, must not hide the real refusal.
        let has_certain = log.last_failure.as_ref().is_some_and(|last| {
            !matches!(&last.failure, CommandFailure::Refused { status, .. } if may_be_expected(status))
        });
        if !(is_doubtful && has_certain) {
            log.last_failure = Some(Arc::clone(&command));
        }

        // `drain` tries again until it is interrupted, so a refusal counts before the exit.
        if !is_doubtful && log.runner == Runner::Learner {
            self.last_refused = Some(command);
        }
    }

    pub(super) fn note_unreached(&mut self, peer: Peer, url: &str, refusal: &Refusal, at: SimTime) {
        let failure = CommandFailure::Unreached {
            url: url.to_owned(),
            obstacle: refusal.obstacle,
            message: refusal.status.message.clone(),
        };
        self.note_failure(peer, failure, at);
    }
}

/// The client finds this out by discovery and sends no request, so only its words tell.
fn unknown_kind(error: &str) -> Option<CommandFailure> {
    let (_, rest) = error.split_once("no matches for kind \"")?;
    let (kind, rest) = rest.split_once("\" in version \"")?;
    let (api_version, _) = rest.split_once('"')?;
    Some(CommandFailure::UnknownKind { api_version: api_version.to_owned(), kind: kind.to_owned() })
}
