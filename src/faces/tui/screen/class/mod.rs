//! Draws the screens of a class.

mod answers;
mod message;
mod results;
mod roster;
mod votes;
