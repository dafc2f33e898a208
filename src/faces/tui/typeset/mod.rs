//! From text to styled lines of a given width, by the rules of English and Chinese.

mod code_places;
pub mod line_wrap;
pub mod markdown;
pub mod markdown_table;
pub(crate) mod passage;
pub(crate) mod shell_wrap;
