//! One learner, one cluster, one journal: the interface that the terminal app, the API server and
//! the command line use.
//!
//! In go inputs (kubectl lines, faults, edits) and the passing of wall time. Out come the
//! [`Cluster`] and the state of the [`Lesson`], at the present or at any instant of the past.
//!
//! **Invariants.** A session is `(scenario, seed, journal)`: opening the same three again gives the
//! same history. Viewing the past changes nothing; rewinding truncates the journal.
//!
//! Reading order: [`session`], `front`, `note`, `terminal`, `time_travel`, [`undo`], `written_files`,
//! [`forecast`], [`checkpoints`], [`pace`], [`attempt`],
//! [`teacher`], [`grade`]; measurements: [`time_series`], [`usage`], [`releases`]; then [`progress`], [`help`], [`review`].

pub mod app_words;
pub mod attempt;
pub mod bench;
pub mod catch_up;
pub mod checkpoints;
pub mod editor;
mod external_requests;
mod files;
pub mod forecast;
mod front;
pub mod grade;
pub mod help;
pub mod history;
mod note;
pub mod pace;
pub mod past;
pub mod progress;
pub mod recording;
pub mod releases;
mod reload;
pub mod review;
pub mod script;
pub mod session;
pub mod teacher;
mod terminal;
pub mod time_series;
mod time_travel;
pub mod undo;
pub mod usage;
pub mod written_files;

pub use pace::Pace;
pub use progress::{Progress, ProgressStore};
pub use releases::{Release, ReleaseHistory, Version};
pub use session::{Branch, Session, SessionError};
pub use terminal::{await_echo, word_for_face};
pub use usage::{Sample, UsageHistory};

pub use podlab_cluster::ControlPlaneProblem;
pub use podlab_cluster::access;
pub use podlab_cluster::external::{ExternalMessage, ExternalResponse as CallAnswer};
pub use podlab_cluster::hall;
pub use podlab_cluster::trace::{
    Source as TraceSource, Target as TraceTarget, Trace as RequestTrace, Waypoint,
};
pub use podlab_cluster::view::ComponentState;
pub use podlab_cluster::workstation;
pub use podlab_cluster::{
    Cluster, ComponentName, ControlPlaneNode, ExceededLimit, Fault, Input, MachineNetwork,
    NameServerState, is_system_namespace,
};
pub use podlab_controllers::replicaset::ranking::DeletionCriterion;
pub use podlab_controllers::{RollingUpdateStatus, RolloutStatus};
pub use podlab_etcd::raft::Payload;
pub use podlab_guest_program::prometheus::{AlertInstance, Monitor};
pub use podlab_kubectl::StreamName;
pub use podlab_kubectl::completion::complete;
pub use podlab_kubectl::words::is_ssh;
pub use podlab_kubectl::words::{commands, quoted};
pub use podlab_kubectl::workspace;
pub use podlab_machine::cri::{DnsData, DnsOutcome};
pub use podlab_machine::{
    ContainerState, LogLine, ProcessInfo, SignalOutcome, SignalRecord, SignalSender,
};
pub use podlab_network::proxy::cost::{Cost as ProxyCost, compare as compare_proxies};
pub use podlab_network::{Load, LoadStats, Outcome};
pub use podlab_scenario::{Language, Lesson, Scenario};
pub use podlab_scheduler::{
    AlternativeNode, Attempt, AttemptOutcome, Counterfactual, FilterRejection, PreemptionCriterion,
    PreemptionInfo, Verdict,
};
