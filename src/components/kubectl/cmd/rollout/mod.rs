//! `kubectl rollout` for Deployments, DaemonSets and StatefulSets.

mod controller_revision;
mod history;
mod pause;
mod restart;
mod revision;
mod status;
mod undo;

pub(crate) use history::{HistoryFlags, run as history};
pub(crate) use pause::{pause, resume};
pub(crate) use restart::{RestartFlags, run as restart};
pub(crate) use status::{StatusFlags, run as status};
pub(crate) use undo::{UndoFlags, run as undo};
