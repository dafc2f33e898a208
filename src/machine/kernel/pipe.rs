//! The buffer of a pipe.

use std::collections::VecDeque;

/// What Linux lets a pipe hold before the writer waits.
const CAPACITY: usize = 65_536;

/// The bytes in a pipe, and how many open files hold each of its ends.
#[derive(Clone, Debug, Default)]
pub struct Pipe {
    bytes: VecDeque<u8>,
    pub(super) readers: u32,
    pub(super) writers: u32,
}

impl Pipe {
    pub(super) fn held_bytes(&self) -> u64 {
        self.bytes.len() as u64
    }

    pub(super) fn is_empty(&self) -> bool {
        self.bytes.is_empty()
    }

    /// How many bytes a process may write without waiting.
    pub(super) fn free(&self) -> usize {
        CAPACITY.saturating_sub(self.bytes.len())
    }

    /// Appends bytes, whether they fit or not.
    pub(super) fn push(&mut self, bytes: &[u8]) {
        self.bytes.extend(bytes);
    }

    pub(super) fn take(&mut self, limit: usize) -> Vec<u8> {
        self.bytes.drain(..self.bytes.len().min(limit)).collect()
    }

    /// Makes bytes that were taken the next to be read.
    pub(super) fn put_back(&mut self, bytes: &[u8]) {
        for byte in bytes.iter().rev() {
            self.bytes.push_front(*byte);
        }
    }
}
