//! The terminal app (ratatui): screens that show a session and turn keys into commands.
//!
//! In go key presses and a [`Session`](podlab_session::Session). Out come cells on a terminal, and
//! [`UiCommand`]s that [`App`] executes on the session. A screen is a state, an `update` that
//! answers an action with commands, and a `draw` that takes `&self`: any instant of the past can be
//! drawn.
//!
//! **Invariants.** Screens hold no state of the cluster and never change it. Keys become actions in
//! one table, [`podlab_app::keymap`], and clicks in another, [`hit`]. Nothing is shown by colour alone. The crate uses no terminal, disk,
//! socket, clock or thread: its caller has the event loop.
//!
//! What the screens show comes from [`podlab_app`]; this crate lays it out in cells.
//!
//! The modules, lowest layer first. Each uses only what stands above it in this list.
//!
//! | module | what it is |
//! |---|---|
//! | [`event`] [`theme`] | what a terminal reports; its colours |
//! | [`hit`] | what a click means in each cell |
//! | [`typeset`] | wrapping, and Markdown as lines |
//! | [`screen_context`] | what a screen may read |
//! | [`widget`] `cells` | parts of screens; cells for a web page |
//! | `matrix` | the picture of the cluster, drawn in cells |
//! | [`screen`] | the screens, and the commands that they return |
//! | [`app`] | events in, frames out; start reading here |
//! | [`capture`] | frames without a terminal |
//! | [`plain`] | the same app as lines of text, without screens |

pub mod app;
pub mod capture;
mod cells;
pub mod event;
pub mod hit;
mod matrix;
pub mod plain;
pub mod screen;
pub mod screen_context;
pub mod theme;
pub mod typeset;
pub mod widget;

pub use app::App;
pub use app::author_pane;
pub use capture::picture;
pub use capture::screenshot::{Screenshot, ScreenshotError};
pub use matrix::print::print_picture;
pub use screen::ui_command::UiCommand;

#[cfg(test)]
mod tests;

#[cfg(test)]
podlab_guests::link!();

/// The same allocator as the binary, with which the tests run faster.
#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
