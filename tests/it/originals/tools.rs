//! The tools of busybox and GNU.

use insta::assert_snapshot;

use super::run;
