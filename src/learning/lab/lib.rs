//! The lab: what a failure has done to a cluster, and what would have helped.
//!
//! In goes a cluster and a failure. Out comes plain data, which the faces put into a language and
//! draw. Nothing here knows any particular failure: every sentence and every figure is read from
//! the cluster, and what has not been measured is [said to be so](Unmeasured).
//!
//! # One failure, from its name to its chart
//! This is what `podlab break sigterm` does.
//!
//! 1. `sigterm` is a [`Failure`](podlab_scenario::failure::Failure), an entry of
//!    `assets/failures.yaml` that says "delete a Pod" and names no object. A
//!    [`Plan`](podlab_scenario::failure::Plan) aims it at the Deployment `web`, and has the script
//!    `kubectl delete pod web-…`. (A [`Fault`](podlab_cluster::Fault) is a smaller thing, such as a
//!    node that loses power. A script may cause one, since no kubectl can.)
//! 2. A [`Rehearsal`] copies the cluster, and runs the script in the copy.
//! 3. Its [`Watch`] follows the script, and begins an [`Account`] at the instant of the deletion.
//! 4. The account reads the copy several times a simulated second, and keeps a few [`Fact`]s: the
//!    kubelet sends SIGTERM, requests are refused, a new Pod is ready. It has its [`Ending`] when
//!    all has been well for a while, or when nothing is under way that could mend it. Its
//!    [`Outcome`] is the cost, such as 31 lost requests.
//! 5. A [`Comparison`] rehearses the plan again with each protection, such as a preStop sleep. Each
//!    row of its chart is a [`Series`] of three rehearsals, so that luck does not count as help.
//!
//! # Who else asks for an account
//! | who | type | how it differs |
//! |---|---|---|
//! | `podlab run`, for a file with a timeline | [`Programme`] | Each entry gets a *trial* in two copies, one with it and one without. A [`Verdict`] compares the difference with the entry's `expect`. |
//! | the app | [`Follower`] | It watches the learner's own cluster, where any command may begin a failure. The latest one is its [`Trouble`], and [`Runs`] remembers the earlier ones. |
//! | a goal that asks the cluster to survive | [`board::Board`] | It rehearses several failures, one after the other, while the lesson goes on. |
//! | `podlab break --all` | [`production`] | It rehearses four everyday failures on each workload. |
//!
//! So two types run a copy: a rehearsal causes the failure itself, and a *twin* goes on as the
//! original would. The twin without the failure is the *control*, and what happens there too is left
//! out of the account. A watch and an account only observe, and the other types keep several of these.
//!
//! # The modules, lowest first
//! | module | its job |
//! |---|---|
//! | `twin` | a copy of a cluster that runs on by itself, such as the one without the failure |
//! | `account` | only reads a cluster, and tells what has happened, what it waits for and what it cost |
//! | `watch` `rehearsal` | find the instant at which a failure strikes; cause one in a copy |
//! | `verdict` `comparison` | compare a cost with what was expected, and with other costs |
//! | [`production`] | gives an application visitors, and rehearses the everyday failures |
//! | [`variant`] | makes a scenario of an application as it is now |
//! | `experiment` `follower` [`board`] | the other callers, as in the table above |
//!
//! The tests need the texts and the command line, and are in `tests/it/lab`. Begin with
//! `accounts.rs`, which checks what is told against the cluster's own Events.

mod account;
pub mod board;
mod comparison;
mod experiment;
mod follower;
pub mod production;
mod rehearsal;
mod twin;
pub mod variant;
mod verdict;
mod watch;

pub use account::{
    Account, Anyway, ClientCount, Ending, Fact, Moment, Outcome, Secrets, Sentence, Stop, TEXTS,
    Tone, is_troubled, whole_seconds,
};
pub use comparison::{Alternative, Comparison, Conclusion, Effect, Range, Series};
pub use experiment::{Item, Programme};
pub use follower::{Difference, Follower, Repairs, RunRow, RunTable, Runs, Trouble};
pub use rehearsal::{LabError, Rehearsal};
pub use verdict::{Figure, Unmeasured, Verdict};
pub use watch::Watch;
