//! Information in a YAML text that kubectl silently drops.

use super::span::Place;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub file: String,
    /// The position of the tag.
    pub place: Place,
    pub kind: LossKind,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LossKind {
    /// The tag as it is written, such as `!include`.
    #[error("the YAML tag `{0}` has no effect")]
    IgnoredTag(String),
    #[error("bytes of this `!!binary` value are not UTF-8 and become U+FFFD")]
    BinaryNotText,
}

impl LossKind {
    /// What to write instead.
    #[must_use]
    pub const fn remedy(&self) -> &'static str {
        match self {
            Self::IgnoredTag(_) => {
                "write the value itself; put a text that begins with `!` in double quotes"
            }
            Self::BinaryNotText => {
                "remove the tag: `binaryData`, and `data` of a Secret, take base64 as it is"
            }
        }
    }
}
