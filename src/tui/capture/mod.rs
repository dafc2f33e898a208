//! Frames without a terminal: the app driven by a list of keys, and a frame as text or SVG.

pub mod picture;
pub mod screenshot;
