//! Frames without a terminal: the app driven by a list of keys, and a frame as text or SVG.

pub mod film;
pub mod picture;
pub mod screenshot;
pub mod script;
