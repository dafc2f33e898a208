//! The screens of a class.

pub mod answers;
pub mod message;
pub mod results;
pub mod roster;
pub mod votes;
