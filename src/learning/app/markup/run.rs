//! Text in the colours of a terminal, for the shell, for code, and for views that are drawn in cells.

use crate::text::is_default;
use podlab_model::yaml::Class;
use schemars::JsonSchema;
use serde::Serialize;

/// Text in one style. Colours are those of xterm's 256, which the page maps to its own.
#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
pub struct Run {
    pub text: String,
    #[serde(skip_serializing_if = "is_default")]
    pub ink: Option<u8>,
    #[serde(skip_serializing_if = "is_default")]
    pub ground: Option<u8>,
    #[serde(skip_serializing_if = "is_default")]
    pub traits: Vec<Trait>,
    /// Where columns have to line up although a font may draw a sign wider: how many it has.
    #[serde(skip_serializing_if = "is_default")]
    pub columns: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Trait {
    Bold,
    Dim,
    Italic,
    Underlined,
    Reversed,
    Cursor,
}

impl Run {
    /// Text without a colour.
    pub fn plain(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// A piece of YAML, in the colours that a terminal gives it.
    pub fn of_yaml(text: &str, class: Option<Class>) -> Self {
        let ink = match class {
            None => 253,
            Some(Class::Key) => 75,
            Some(Class::Number | Class::Keyword) => 215,
            Some(Class::String) => 114,
            Some(Class::Anchor) => 183,
            Some(Class::Comment | Class::Punctuation) => 248,
        };
        let traits = Vec::from_iter(matches!(class, Some(Class::Anchor)).then_some(Trait::Bold));
        Self { ink: Some(ink), traits, ..Self::plain(text) }
    }

    pub fn with_cursor(mut self) -> Self {
        self.traits.push(Trait::Cursor);
        self
    }

    /// A sign beyond ASCII may come from another font, so it shares a run only with its like.
    pub fn takes(&self, next: &Self) -> bool {
        let is_alike = self.text.is_ascii() && next.text.is_ascii()
            || next.columns == 1 && self.text.ends_with(&next.text);
        is_alike && (self.ink, self.ground, &self.traits) == (next.ink, next.ground, &next.traits)
    }
}
