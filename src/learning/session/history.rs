//! The history of a run, one entry per cause, to compare two runs.

pub use podlab_scenario::history::history;
