//! A deterministic discrete-event simulation engine, independent of Kubernetes.
//!
//! Input: timestamped signals (simulation events), external inputs and a seed. Output: the signals
//! in order, random numbers and a causal trace.
//!
//! **Invariants.** Nothing here depends on a clock, a thread, the environment or hash order.
//! Signals due at the same instant are delivered in insertion order. Every value is `Clone + Send`,
//! so a checkpoint is a clone.
//!
//! Reading order: [`time`], [`agenda`], [`random`], [`trace`], [`journal`], [`history`],
//! [`sorted`], [`vec_map`], [`fast_map`], [`sequence_map`], [`sort`], [`fnv`], [`hex`],
//! [`go_parse`], [`memo`].

pub mod agenda;
pub mod fast_map;
pub mod fnv;
pub mod go_parse;
pub mod hex;
pub mod history;
pub mod journal;
pub mod memo;
pub mod percent;
pub mod random;
pub mod sequence_map;
pub mod sort;
pub mod sorted;
pub mod time;
pub mod trace;
pub mod vec_map;

pub use agenda::Agenda;
pub use fast_map::{FastMap, FastSet};
pub use history::{Divergence, History};
pub use journal::Journal;
pub use memo::Memo;
pub use random::{Seed, Stream};
pub use sequence_map::SequenceMap;
pub use sort::Sort;
pub use sorted::{SortedMap, SortedSet};
pub use time::{SimDuration, SimTime};
pub use trace::{Cause, CauseId, Trace};
pub use vec_map::VecMap;
