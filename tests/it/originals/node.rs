//! kubeadm, docker and the programs of a node.

use insta::assert_snapshot;

use super::run;
