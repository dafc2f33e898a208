//! Reads and writes YAML as go-yaml does for yq, with styles, anchors and comments.

mod comments;
mod read;
mod split;
mod write;
mod write_scalar;

pub(super) use self::comments::leading_to_head;
pub(super) use self::read::read;
pub(super) use self::split::{Document, Splitter};
pub(super) use self::write::{Layout, as_comment, write};
