//! Generated incidents: how they are played, and how well *why* does on them.

mod judge;
mod play;
mod why;
