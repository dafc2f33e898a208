//! Raft tests on a network that drops, duplicates, delays and reorders, with the safety properties
//! checked after every step.

mod checker;
mod elections;
mod fuzz_tests;
mod membership;
mod network;
mod reads;
mod replication;
