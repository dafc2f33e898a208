//! What a web page shows and sends, as plain data. `faces/page` puts it together,
//! and `web/page/protocol.ts` is generated from these types.
//!
//! | module | its job |
//! |---|---|
//! | `markdown` | how Markdown becomes a tree of elements |
//! | `desk` | the teacher's page |
//! | `content` | what a screen gives the page in place of cells |
//! | `board` `messages` `termination` `reference` | a view of tables and tiles; two diagrams; the search of the reference |
//! | `dashboard` | the actions of a clicked object, the headline and its chart |
//! | `editor` | the files that the editor offers, and their mistakes |
//! | `story` `pages` `exam` `buttons` | a lesson, a story in pages and an exam as documents |

pub mod board;
pub mod buttons;
pub mod content;
pub mod dashboard;
pub mod desk;
pub mod editor;
pub mod exam;
pub mod guide;
pub mod markdown;
pub mod messages;
pub mod pages;
pub mod reference;
pub mod story;
pub mod termination;
