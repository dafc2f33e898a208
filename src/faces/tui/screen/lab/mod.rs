//! The panes of [the lab](podlab_app::lab).

mod challenge;
mod failures;
pub(super) mod paint;

pub(crate) use paint::pieces;
