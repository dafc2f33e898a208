//! A few words in their colours, with shorter wordings for when room is short.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Serialize, Serializer};

use super::ink::Ink;
use crate::symbols::Symbols;
use crate::text;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Phrase {
    pieces: Vec<(String, Ink)>,
    shorter: Option<Box<Phrase>>,
}

impl Ink {
    pub fn say(self, words: impl Into<String>) -> Phrase {
        Phrase { pieces: vec![(words.into(), self)], shorter: None }
    }
}

impl Phrase {
    /// Appends the first wording of `other`, without a space.
    pub fn join(mut self, other: Self) -> Self {
        self.pieces.extend(other.pieces);
        self
    }

    /// Appends `other` after a space, unless one of the two is empty.
    pub fn and(self, other: Self) -> Self {
        let has_both = self.width() > 0 && other.width() > 0;
        if has_both { self.join(Ink::Plain.say(" ")).join(other) } else { self.join(other) }
    }

    /// Adds a wording that is used if none of those before it fits.
    pub fn or(mut self, other: Self) -> Self {
        self.shorter = Some(Box::new(match self.shorter.take() {
            Some(shorter) => shorter.or(other),
            None => other,
        }));
        self
    }

    pub fn width(&self) -> u16 {
        let columns: usize = self.pieces.iter().map(|(words, _)| text::width(words)).sum();
        u16::try_from(columns).unwrap_or(u16::MAX)
    }

    /// The first wording that fits, if any does.
    pub fn whole(mut self, columns: u16) -> Option<Self> {
        let shorter = self.shorter.take();
        if self.width() <= columns { Some(self) } else { shorter?.whole(columns) }
    }

    /// The first wording that fits, or else the beginning of the last.
    pub fn fit(mut self, columns: u16, symbols: Symbols) -> Self {
        let shorter = self.shorter.take();
        if self.width() <= columns {
            return self;
        }
        if let Some(shorter) = shorter {
            return shorter.fit(columns, symbols);
        }

        let mut room = usize::from(columns);
        let mut pieces = Vec::new();
        for (words, ink) in self.pieces {
            let width = text::width(&words);
            if width >= room {
                // The space makes sure that a piece which just fits gets the ellipsis too.
                pieces.push((text::cut(&format!("{words} "), room, symbols.ellipsis()), ink));
                break;
            }
            room -= width;
            pieces.push((words, ink));
        }
        Self { pieces, shorter: None }
    }

    /// The words of its first wording, with their colours.
    pub fn pieces(&self) -> &[(String, Ink)] {
        &self.pieces
    }

    /// The characters of its first wording.
    pub fn letters(&self) -> impl Iterator<Item = (char, Ink)> {
        self.pieces.iter().flat_map(|(words, ink)| words.chars().map(move |letter| (letter, *ink)))
    }

    /// Changes each of its wordings.
    pub fn each(mut self, change: impl Fn(Self) -> Self) -> Self {
        let shorter = self.shorter.take();
        let changed = change(self);
        match shorter {
            Some(shorter) => changed.or(shorter.each(change)),
            None => changed,
        }
    }
}

/// Its first wording, without colours.
impl std::fmt::Display for Phrase {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.pieces.iter().try_for_each(|(words, _)| out.write_str(words))
    }
}

/// A list of its wordings, of which each is a list of words with their ink.
impl Serialize for Phrase {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let wordings = std::iter::successors(Some(self), |it| it.shorter.as_deref());
        serializer.collect_seq(wordings.map(|it| &it.pieces))
    }
}

impl JsonSchema for Phrase {
    fn schema_name() -> Cow<'static, str> {
        "Phrase".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        <Vec<Vec<(String, Ink)>>>::json_schema(generator)
    }
}
