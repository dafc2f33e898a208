//! The real programs that tests compare podlab with.

#[path = "../../macros/judge.rs"]
mod judge;

use std::path::PathBuf;

pub(crate) use judge::Judge;

/// Where a judge is. A test that calls this says so with [`needs`](super::needs).
#[track_caller]
pub(crate) fn real(judge: Judge) -> PathBuf {
    judge.find().unwrap_or_else(|| panic!("this test {}", judge.advice()))
}
