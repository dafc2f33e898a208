//! Seeded sessions that try to break podlab itself, for `podlab fuzz`.
//!
//! A [`trial`] plays [`Step`]s in the app: commands, faults, keys, rewinds and waits. They come
//! from a seed or from a file. After each step the invariants must hold. At the end a replay must
//! give the same history, and the cluster must settle once its faults are repaired. A panic ends
//! the process, so the caller runs trials in a process of their own.
//!
//! Reading order: [`step`], [`trial`], [`player`]; what is played: [`generator`], [`template`],
//! [`numbers`]; what is checked: [`invariants`], [`settling`]; then [`mod@shrink`].
//!
//! [`clumsy`] is seeded too, but looks for the dead ends of a lesson, for `podlab test`.
//! [`story`] looks for the commands of a lesson that cannot work.

mod choice;
pub mod clumsy;
mod generator;
mod invariants;
mod numbers;
mod player;
mod settling;
mod shrink;
mod step;
pub mod story;
mod template;
mod trial;

pub use generator::lesson_of_seed;
pub use shrink::shrink;
pub use step::{Step, parse_script};
pub use trial::{Finding, Outcome, Plan, play};

#[cfg(test)]
podlab_guests::link!();
