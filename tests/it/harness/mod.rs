//! What the tests share: a cluster, the app, the program with and without a terminal, and the real
//! programs that judge it.

mod app;
mod cluster;
mod judges;
mod program;
mod terminal;

pub(crate) use app::{assert_shows, at_home, press};
pub(crate) use cluster::{
    apply_ok, cluster, cluster_with, kubectl, kubectl_ok, kubectl_with_stdin, wait, wait_until,
};
pub(crate) use judges::{Judge, real};
pub(crate) use podlab_test_macros::{each_lesson, needs};
pub(crate) use program::{podlab, program};
pub(crate) use terminal::Terminal;
#[cfg(unix)]
pub(crate) use terminal::command;
