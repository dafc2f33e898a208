//! A text with its meaning.

use schemars::JsonSchema;
use serde::Serialize;

use crate::symbols::Meaning;
use crate::text::is_default;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Remark {
    pub text: String,
    pub meaning: Meaning,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Field {
    pub text: String,
    pub meaning: Meaning,
    /// Whether the mark of its meaning stands before it.
    #[serde(skip_serializing_if = "is_default")]
    pub has_mark: bool,
    /// The bars of a small chart before it.
    #[serde(skip_serializing_if = "is_default")]
    pub percents: Vec<u8>,
    /// How full a gauge before it is, in percent.
    #[serde(skip_serializing_if = "is_default")]
    pub gauge: Option<u8>,
}
