//! Classes, served by the real program.

mod access;
mod answers;
mod course;
mod demonstrations;
mod deployment;
mod entrance;
mod exams;
#[cfg(unix)] // The tests start PostgreSQL through `sh`.
mod failover;
mod guests;
mod hidden_screens;
mod homework;
mod kinds;
mod load;
mod own_pace;
mod panics;
#[cfg(unix)]
mod postgres;
mod presence;
mod programme;
mod records;
mod resending;
mod restarts;
mod results;
mod retention;
mod room;
mod roster;
pub(crate) mod server;
mod sittings;
mod teacher_terminal;
mod versions;
mod votes;
mod weights;
mod workshop;
