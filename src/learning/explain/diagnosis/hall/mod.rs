//! Examines the hall: what a server depends on, from its own board up to the feeds.
//!
//! | file | what it looks at |
//! |---|---|
//! | `server` | a machine that stands in a rack, and its repair |
//! | `equipment` | feeds, PDUs, racks, switches, the uplink and the cooling |

mod equipment;
mod server;
#[cfg(test)]
mod tests;

pub(super) use equipment::examine as examine_equipment;
pub(super) use server::{impairment, outage};
