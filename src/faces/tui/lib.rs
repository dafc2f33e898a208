//! The terminal front end (ratatui): it turns keys and clicks into the commands of [`podlab_app`],
//! and draws that app's screens in cells.
//!
//! **Invariants.** Drawing never changes the cluster, so any instant of the past can be drawn. Nothing
//! is shown by colour alone. The crate uses no terminal, disk, socket, clock or thread: its caller has
//! the event loop.
//!
//! Each module uses only those before it in this table. `tests/it/project/module_order.rs` checks that.
//!
//! | module | its job |
//! |---|---|
//! | [`event`] [`theme`] | what a terminal reports; its colours |
//! | [`hit`] [`memory`] | what a click means in each cell; how far the panes are scrolled |
//! | [`typeset`] | wrapping, and Markdown as lines |
//! | [`screen_context`] | what a screen may read |
//! | [`cells`] [`widget`] | cells for a web page; parts of screens |
//! | `matrix` | the picture of the cluster, drawn in cells |
//! | [`screen`] | draws the screens of the app |
//! | [`app`] | events in, frames out; start reading here |
//! | [`capture`] | frames without a terminal |

pub mod app;
pub mod capture;
pub mod cells;
pub mod event;
pub mod hit;
mod matrix;
pub mod memory;
pub mod screen;
pub mod screen_context;
pub mod theme;
pub mod typeset;
pub mod widget;

pub use app::author_pane;
pub use app::{TerminalApp, Tui};
pub use capture::picture;
pub use capture::screenshot::{Screenshot, ScreenshotError};
pub use matrix::print::print_picture;

#[cfg(test)]
mod tests;

#[cfg(test)]
podlab_guests::link!();

/// The same allocator as the binary, with which the tests run faster.
#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
