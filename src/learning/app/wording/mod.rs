//! From the data of a cluster to sentences in the user's language, and to the meaning that gives
//! them colour and symbol.

pub mod activity;
mod cause_remark;
pub mod cause_sentence;
pub mod control_plane_problem;
pub mod exceeded_limit;
pub mod explanation;
pub mod fault_effect;
pub mod signal_outcome;
pub mod status;
