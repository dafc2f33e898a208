//! Tests that run command lines against a standalone API server and compare the output.

mod auth;
mod changes;
mod console;
mod flags;
mod kinds;
mod kubeconfig;
mod random;
mod transcripts;
