//! The lab: what a failure has done to a cluster, and what would have helped.
//!
//! In goes a cluster in which something has been broken, by a
//! [plan](podlab_scenario::failure::Plan) or by any command. Out comes plain data, which the faces
//! put into a language and draw.
//!
//! **Invariants.** An [`Account`] only reads, and has no knowledge of any particular failure: every
//! moment and every figure comes from the trace, the store, the machines and the loads. An
//! [`Experiment`] changes only its own copy of the cluster.
//!
//! | module | its job |
//! |---|---|
//! | `fact` | the sentences of an account, before they are put into a language |
//! | `account` | observes a cluster from a failure on: moments, waits and costs |
//! | `secrets` | keeps the values of Secrets out of what is quoted |
//! | `watch` | begins an account when the script of a failure strikes |
//! | `experiment` | runs a failure in a copy, with or without a protection |
//! | `series` | repeats an experiment at several instants, after one preparation |
//! | `comparison` | one series for each protection, and which differences count |
//! | `follower` | keeps the account of a session in step with what the learner does |
//! | `runs` | the failures that the learner has caused, so that one can be repeated and its runs compared |
//! | `setup` | what has been changed in an application between two runs |
//! | [`variant`] | the scenario with the application as it is now: with other masters, or as an experiment's file |
//! | `twin` | a copy of a cluster that runs on by itself, such as the one without the failure |
//! | `trial` | follows one entry of an experiment's timeline, in a twin with it and a twin without |
//! | `programme` | one trial for each entry |
//! | `verdict` | compares a cost with what the entry expects |
//! | [`board`] | tries the failures that a goal asks the cluster to survive |
//! | `rules` | what a cluster has to keep for that to count |
//! | [`production`] | what happens to any application: a rollout, a deleted Pod, a drain, a dead node |
//!
//! Its tests need the texts and the command line, and are in `tests/it/lab`.

mod account;
pub mod board;
mod comparison;
mod experiment;
mod fact;
mod follower;
pub mod production;
mod programme;
mod rules;
mod runs;
mod secrets;
mod series;
mod setup;
mod trial;
mod twin;
pub mod variant;
mod verdict;
mod watch;

pub use account::{
    Account, Anyway, ClientCount, Ending, Moment, Outcome, Sentence, Stop, Tone, is_troubled,
    whole_seconds,
};
pub use comparison::{Alternative, Comparison, Conclusion, Effect, Range};
pub use experiment::{Experiment, ExperimentError};
pub use fact::{Fact, TEXTS};
pub use follower::{Follower, Trouble};
pub use programme::{Item, Programme};
pub use runs::{RunRow, RunTable, Runs};
pub use secrets::Secrets;
pub use series::Series;
pub use setup::Difference;
pub use verdict::{Figure, Unmeasured, Verdict};
pub use watch::Watch;
