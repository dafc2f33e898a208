//! Tests of the controller manager against a standalone API server: the objects, statuses and
//! events it produces.

mod accounts;
mod garbage_collector;
mod harness;
mod jobs;
mod nodes;
mod services;
mod volumes;
mod workloads;
