//! What a web page shows and sends, as plain data. [`Page`](crate::app::web::Page) puts it together,
//! and `web/page/protocol.ts` has the same types for the page.
//!
//! | module | its job |
//! |---|---|
//! | [`command`] | what the page can ask for. A button carries its command, so the page decides nothing |
//! | `markup` `markdown` | a text as a tree of elements, and how Markdown becomes one |
//! | `cells` | text in the colours of a terminal |
//! | `content` | what a screen gives the page in place of cells |

pub(crate) mod cells;
pub mod command;
pub(crate) mod content;
pub(crate) mod markdown;
pub(crate) mod markup;

pub use content::ForPage;

/// Keeps what is at its default out of the JSON.
pub(crate) use crate::matrix::figure::is_default;
