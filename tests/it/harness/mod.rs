//! What the tests share: a cluster, the lessons, the app, the program with and without a terminal,
//! and the real programs that judge it.

mod app;
mod cluster;
mod environment;
mod judges;
mod lesson;
mod memo;
mod program;
#[path = "../../macros/sample.rs"]
mod sample;
mod script;
mod sweep;
mod terminal;
mod workloads;

pub(crate) use app::{app_with, assert_shows, at_home, keys_in, press};
pub(crate) use cluster::{
    api_server, apply_ok, boot, booted, booted_with, kubectl, kubectl_ok, kubectl_with_stdin, wait,
    wait_until,
};
pub(crate) use environment::{cli_main, isolated, isolated_in_terminal, new_app};
pub(crate) use judges::{Judge, real};
pub(crate) use lesson::{lesson_start, play_solution, small_lesson};
pub(crate) use memo::Memo;
pub(crate) use podlab_test_macros::{each_lesson, needs, slow};
pub(crate) use program::{NEW_CLUSTER, podlab, program};
pub(crate) use sample::is_sampled;
pub(crate) use script::{play, play_ok};
pub(crate) use sweep::sweep;
pub(crate) use terminal::Terminal;
#[cfg(unix)]
pub(crate) use terminal::command;
pub(crate) use workloads::{assert_no_failing_controllers, assert_output, settled_cluster};

/// All fields of a value, to compare types that have no `==`.
pub(crate) fn fields(value: &impl std::fmt::Debug) -> String {
    format!("{value:?}")
}
