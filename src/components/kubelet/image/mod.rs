//! Images: pulls, their credentials, and garbage collection.

pub mod gc;
pub mod pull;
pub mod pull_secrets;
