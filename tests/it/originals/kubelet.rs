//! The kubelet and storage.

use insta::assert_snapshot;

use super::run;
