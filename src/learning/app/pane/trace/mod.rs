//! Who has talked to whom, summarised from the trace of the cluster.

pub mod diagram;
pub mod digest;
pub mod gist;
pub mod origin;
pub mod words;
