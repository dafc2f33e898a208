//! The terminal app (ratatui): screens that show a session and turn keys into commands.
//!
//! In go key presses and a [`Session`](podlab_session::Session). Out come cells on a terminal, and
//! [`UiCommand`]s that [`App`] executes on the session. A screen is a state, an `update` that
//! answers an action with commands, and a `draw` that takes `&self`: any instant of the past can be
//! drawn.
//!
//! **Invariants.** Screens hold no state of the cluster and never change it. Keys become actions in
//! one table, [`keymap`]. Nothing is shown by colour alone. The crate uses no terminal, disk,
//! socket, clock or thread: its caller has the event loop.
//!
//! Reading order: [`event`], [`app`], [`ui_command`] and [`execute`], [`frame`], [`action`],
//! [`mod@keymap`], [`screen_context`], [`active_session`], [`screen`], [`widget`]. What they use:
//!
//! | module | what it is |
//! |---|---|
//! | [`object_cache`] [`console`] [`lesson_list`] | state of the app beside the session |
//! | [`author_pane`] | the parts of the goal, for the author of a lesson |
//! | [`attempts`] [`assessment`] [`class`] | kept attempts, exams, and the app in a class |
//! | [`notification`] | messages in the last line |
//! | [`tabs`] [`waits`] | which views are offered; countdowns while nothing seems to happen |
//! | [`host_services`] | the API server for the real kubectl, and the user's shell |
//! | [`status`] [`theme`] | from the status of an object to colour and sign |
//! | [`locale`] [`explanation`] [`cause_sentence`] [`signal_outcome`] [`fault_effect`] | texts in the user's language |
//! | [`markdown`] [`markdown_table`] [`line_wrap`] [`story_commands`] [`completion`] | text of lessons and of the prompt |
//! | [`screenshot`](mod@screenshot) [`picture`] | where frames go |
//! | [`plain`] | the same app as lines of text, without screens |

pub mod action;
pub mod active_session;
pub mod app;
pub mod assessment;
pub mod attempts;
pub mod author_pane;
mod autosave;
mod burst;
pub mod cause_sentence;
mod chinese_emphasis;
pub mod class;
pub mod completion;
pub mod console;
mod control_plane_problem;
mod early_command;
mod embedding;
pub mod event;
pub mod exceeded_limit;
mod execute;
pub mod explanation;
pub mod fault_effect;
pub mod frame;
pub mod host_services;
pub mod keymap;
mod leaving;
pub mod lesson_list;
pub mod line_wrap;
pub mod locale;
pub mod markdown;
pub mod markdown_table;
pub mod notification;
pub mod object_cache;
pub mod picture;
pub mod plain;
mod saving;
pub mod screen;
pub mod screen_context;
pub mod screenshot;
pub mod signal_outcome;
pub mod status;
pub mod story_commands;
pub mod tabs;
pub mod theme;
mod time_keys;
pub mod ui_command;
pub mod waits;
pub mod widget;

pub use app::App;
pub use screenshot::{Screenshot, ScreenshotError, screenshot};
pub use ui_command::UiCommand;

#[cfg(test)]
mod tests;
