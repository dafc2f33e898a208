//! The controllers.

use insta::assert_snapshot;

use super::run;
