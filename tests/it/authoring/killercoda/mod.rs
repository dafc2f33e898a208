//! Scenarios in Killercoda's format. Those in `course/` are our own.

mod app;
mod commands;
mod conversion;
mod verdicts;

use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

use podlab_cli::sources;
use podlab_scenario::Scenario;
use podlab_session::Session;

fn course() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/authoring/killercoda/course")
}

fn shop() -> Arc<Scenario> {
    sources::scenario(course().join("shop").to_str().unwrap()).unwrap()
}

/// The shop as the learner finds it, booted once.
fn shop_session() -> Session {
    static START: LazyLock<Session> = LazyLock::new(|| Session::open(shop(), 1).unwrap());
    START.clone()
}
