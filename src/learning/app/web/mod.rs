//! What a web page shows and sends, as plain data. `faces/tui/app/web` puts it together,
//! and `web/page/protocol.ts` is generated from these types.
//!
//! | module | its job |
//! |---|---|
//! | [`command`] | what the page can ask for. A button carries its command, so the page decides nothing |
//! | `markup` `markdown` | a text as a tree of elements, and how Markdown becomes one |
//! | `run` | text in the colours of a terminal |
//! | `content` | what a screen gives the page in place of cells |
//! | `story` `pages` `exam` `buttons` | a lesson, a story in pages and an exam as documents |

pub mod buttons;
pub mod command;
pub mod content;
pub mod exam;
pub mod markdown;
pub mod markup;
pub mod pages;
pub mod run;
pub mod story;

pub use crate::picture::figure::is_default;
