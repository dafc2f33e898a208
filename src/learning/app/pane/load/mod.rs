//! How the requests of a client have ended over time, and which Pods were ready to answer.

pub mod pod_lines;
pub mod series;
pub mod words;
