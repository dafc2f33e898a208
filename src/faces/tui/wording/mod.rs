//! From the data of a cluster to sentences in the user's language, and to the meaning that gives
//! them colour and symbol.

pub(crate) mod activity;
mod cause_remark;
pub mod cause_sentence;
pub(crate) mod control_plane_problem;
pub(crate) mod exceeded_limit;
pub mod explanation;
pub mod fault_effect;
pub(crate) mod reference;
pub mod signal_outcome;
pub mod status;
