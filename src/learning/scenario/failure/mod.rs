//! The failures of the lab as data, and the commands that cause one in a given cluster.
//!
//! A [`Failure`] names no object. A [`Survey`] of a cluster has the [`Site`]s at which it could
//! happen, and a [`Plan`] is the failure at one of them, with its variables filled in. Its script
//! is an ordinary input of the cluster, so it is journalled and replayed like any other.
//!
//! What then happens is not written down anywhere. The crate `podlab-lab` observes it.

mod application;
mod catalogue;
mod database;
pub mod foreign;
mod manifest;
mod need;
mod plan;
mod repeat;
mod script;
mod site;
mod spec;
mod stopping;
mod survey;
mod timed;
mod variable;

pub use application::{is_installed, is_of_application, is_pod_of_application};
pub use catalogue::{
    BUILT_IN_TEXT, CauseFixes, all, built_in, cause_fixes, find, is_guessed, is_named, search,
};
pub(crate) use database::{DATABASE_PORTS, is_server};
pub use database::{UnkeptData, host_data_folder, is_database, unkept_data};
pub use manifest::{budgets_of, hook_lacks_shell};
pub use need::Need;
pub(crate) use need::policies_of;
pub use plan::{Plan, PlanError};
pub use repeat::Repeat;
pub use script::{Progress, Purpose, Script, Starter};
pub(crate) use site::instance_of;
pub use site::{Site, workload_of};
pub use spec::{Change, Cost, Edit, Failure, Form, Group, Protection, Symptom, Target};
pub(crate) use survey::BARE_KINDS;
pub use survey::{Survey, find_object, selects};
pub use timed::{Break, Repair, TimedFailure};
pub use variable::{unknown_variables, variable_names};
