//! JSON as the format of what simulated servers send and store.

use serde::Serialize;

/// Encodes a message or a file of a simulated server.
pub fn to_json(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).expect("all keys are strings")
}
