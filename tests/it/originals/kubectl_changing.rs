//! The commands of kubectl that change objects.

use insta::assert_snapshot;

use super::run;
