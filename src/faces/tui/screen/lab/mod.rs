//! The two panes of [the lab](podlab_app::lab), in the place of the story.

mod history;
mod list;
pub(super) mod paint;

pub(crate) use history::HistoryScreen;
pub(crate) use list::FailureList;
pub(crate) use paint::pieces;
