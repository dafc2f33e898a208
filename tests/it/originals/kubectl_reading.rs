//! The commands of kubectl that read, wait and connect.

use insta::assert_snapshot;

use super::run;
