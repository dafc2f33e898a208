//! Parts of screens without a state of their own.

pub(crate) mod fields;
pub mod footer;
pub mod grid;
pub(crate) mod key_columns;
pub mod output;
pub mod pane;
pub(crate) mod rule;
pub mod scroll;
pub mod shared_screen;
pub mod sparkline;
pub(crate) mod task_bar;
pub mod termination_lanes;
pub mod text;
pub mod time_bar;
pub mod top_bar;
