//! Lets a process see the content of every simulated file that is read. `podlab report` finds with
//! it which of the learner's files a replay needs.
//!
//! Like a panic hook, it belongs to the process and has no effect on the simulation. It is called
//! before the reader gets the bytes, so it also sees the file that makes a program crash.

use std::sync::OnceLock;

type Hook = Box<dyn Fn(&[u8]) + Send + Sync>;

static HOOK: OnceLock<Hook> = OnceLock::new();

/// Only the first hook of a process counts.
pub fn set(hook: Hook) {
    HOOK.get_or_init(|| hook);
}

pub(crate) fn tell(content: &[u8]) {
    if let Some(hook) = HOOK.get() {
        hook(content);
    }
}
