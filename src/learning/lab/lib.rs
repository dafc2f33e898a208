//! The lab: what failures have done to a cluster, and what would have helped.
//!
//! ```text
//! the cluster that is played ─► recording ─► an account of each failure ─► text · chart · JSON · expect
//! ```
//!
//! A [`Recording`](recording::Recording) has a lane for every client, Service, workload, Pod, claim,
//! quota, machine and leader, and knows nothing of failures. An [`Account`] is the part of it that one
//! failure or command is charged with, with a list of [`Harm`]s. Both are plain data, which the faces
//! put into a language and draw. What has not been measured is [said to be so](Unmeasured).
//!
//! # One failure, from its name to its chart
//! This is what `podlab break sigterm` does.
//!
//! 1. `sigterm` is a [`Failure`](podlab_scenario::failure::Failure), an entry of
//!    `assets/failures.yaml` that says "delete a Pod" and names no object. A
//!    [`Plan`](podlab_scenario::failure::Plan) aims it at the Deployment `web`, and has the script
//!    `kubectl delete pod web-…`. (A [`Fault`](podlab_cluster::Fault) is a smaller thing, such as a
//!    node that loses power. A script may cause one, since no kubectl can.)
//! 2. A [`Recipe`] makes that a timeline of one entry. Its [`Trial`] plays the timeline in a copy of
//!    the cluster, and a [`Programme`] records the copy: SIGTERM, refused requests, a new Pod.
//! 3. The account has its [`Ending`] when all has been well for a while, or when nothing is under way
//!    that could mend it. Its [`Outcome`] is the cost, such as 31 lost requests.
//! 4. A [`Comparison`] runs the plan again with each protection, such as a preStop sleep. Each of its
//!    rows is a [`Series`] of three trials, so that luck does not count as help.
//!
//! # The modules, lowest first
//! | module | its job |
//! |---|---|
//! | [`recording`] | the data: lanes with their spans, and lines |
//! | `recorder` | only reads a cluster, and writes the recording |
//! | `account` | divides a recording among the failures by replay, and decides what harm is |
//! | `verdict` | compares an account with an `expect` |
//! | `experiment` `trial` | a [`Programme`] records a timeline; a [`Trial`] plays one in a copy |
//! | `comparison` | trials side by side: the fixes of one failure, or the [`variants`] of a file |
//! | `run_verdict` | decides whether a run has passed, from its verdicts, its [`Mishap`]s and its warnings |
//! | `alone` | measures one workload apart from its neighbours on a node, for `--all` |
//! | `live` [`timers`] | the app: a [`LiveRun`] records the user's cluster and keeps its history; the countdowns |
//! | [`problems`] | the one list of what is wrong at an instant |
//! | [`request_path`] | the hops of a request through an application, and where it stops |
//! | [`file_fix`] | a tested change of the user's own manifests |
//! | [`board`] | a goal that asks the cluster to survive several failures |
//! | [`production`] | `podlab break --all`: four everyday failures on each workload |
//! | [`variant`] | makes a scenario of an application as it is now |
//! | [`saved_steps`] | makes an experiment of the user's steps |
//!
//! `account/tests.rs` has the rules as tables. The tests that need a cluster are in `tests/it/lab`,
//! whose `judge` checks generated experiments against kubectl.

mod account;
mod alone;
pub mod board;
mod comparison;
mod experiment;
pub mod file_fix;
mod generated_names;
mod live;
mod mishap;
pub mod problems;
pub mod production;
mod recorder;
pub mod recording;
pub mod referring;
pub mod request_path;
mod run_verdict;
pub mod saved_steps;
pub mod timers;
mod trial;
pub mod variant;
mod verdict;

pub use account::{
    Account, Assumption, Behaviour, ClientCount, Ending, Harm, HarmKind, Measure, Outcome,
    Unmeasured, Warning, whole_seconds,
};
pub use comparison::{
    Alternative, Baseline, Column, Comparison, Conclusion, Effect, Range, Row, Scale, Series,
    suggestions, variants,
};
pub use experiment::{CommandRun, Item, Programme};
pub use live::{
    Coverage, Difference, LiveRun, Retry, Review, RunRow, RunTable, Runs, Standing, Step, StepKind,
    is_observed, is_small,
};
pub use mishap::Mishap;
pub use recorder::{is_rolled_out, is_troubled};
pub use recording::{Fact, Secrets, TEXTS};
pub use run_verdict::{Case, CaseKind, RunStatus, RunVerdict};
pub use trial::{LabError, Recipe, Trial};
pub use verdict::{Figure, GOAL, Verdict};
