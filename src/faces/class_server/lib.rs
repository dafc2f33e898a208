//! A class over HTTPS, and the client that the terminal app reaches it with.
//!
//! The database holds a class as a log of events. Every server appends to it and keeps the result
//! of all events in memory, so any number of servers can stand behind a balancer, and any of them
//! may be killed.
//!
//! **Invariants.** Nothing is acknowledged before it is committed. A seat's inputs are never
//! simulated in this process: the [`Grader`](results::Grader) does that in one of its own. An event
//! is appended only to a log that still has the state for which it was made; see
//! [`podlab_classroom::recovery`].
//!
//! Reading order: [`database`], `postgres`, [`replica`], [`server`], `api`, `receipt`,
//! `rate_limit`, `entrance`, `guest_name`, [`links`], `deadlines`, [`results`], `report`, [`pages`], [`tls`], [`secret`], [`client`].

mod api;
pub mod client;
pub mod database;
mod deadlines;
mod entrance;
mod guest_name;
pub mod links;
pub mod pages;
mod postgres;
mod rate_limit;
mod receipt;
pub mod replica;
mod report;
pub mod results;
pub mod secret;
pub mod server;
pub mod tls;

use std::sync::{Mutex, MutexGuard};
use std::time::{SystemTime, UNIX_EPOCH};

/// Seconds since 1970.
#[must_use]
#[expect(clippy::disallowed_methods, reason = "a class takes place in real time")]
pub fn now() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs())
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no thread panics while it holds a lock")
}
