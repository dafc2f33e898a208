//! Why a scenario does not load: in words for its author, and as data for the lint, which repairs a
//! copy so that it can read on. Other crates get the words as a [`LoadError`](crate::LoadError).

use podlab_model::yaml::Place;

use crate::lint::finding::path_of;
use crate::origins::{Location, Origins};
use crate::secrets::SecretValues;

#[derive(Clone, Debug)]
pub(crate) struct LoadFailure {
    pub(crate) file: String,
    /// From 1.
    pub(crate) line: usize,
    /// From 1, in characters.
    pub(crate) column: usize,
    /// Where in the document: `spec.steps[0].goal`.
    pub(crate) path: String,
    pub(crate) message: String,
    pub(crate) hint: Option<String>,
    pub(crate) complaint: Box<Complaint>,
}

/// The kind of a mistake, with what is needed to repair it.
#[derive(Clone, Debug)]
pub(crate) enum Complaint {
    UnknownField {
        name: String,
        /// The field with nearly that name.
        meant: Option<String>,
        /// If there is no better guess: the fields that it may stand for.
        known: Vec<String>,
    },
    MissingField(String),
    /// With the name that was meant.
    MisspeltName(String),
    NeedsQuotes,
    NeedsNoQuotes(u32),
    /// The path is that of a whole check, and the place that of a mistake in it.
    BadCheck,
    Other,
}

/// What is wrong with a value of a document, before its place in a file is looked up.
pub(crate) struct Flaw {
    pub(crate) pointer: String,
    pub(crate) message: String,
    pub(crate) hint: Option<String>,
}

impl LoadFailure {
    pub(crate) fn at(
        file: &str,
        place: Place,
        path: &str,
        message: String,
        hint: Option<String>,
    ) -> Self {
        let Place { line, column, .. } = place;
        let (file, path) = (file.to_owned(), path.to_owned());
        Self { file, line, column, path, message, hint, complaint: Box::new(Complaint::Other) }
    }

    pub(crate) fn without(self, secrets: &SecretValues) -> Self {
        let hint = self.hint.map(|hint| secrets.hide(&hint));
        Self { message: secrets.hide(&self.message), hint, ..self }
    }
}

impl Flaw {
    pub(crate) fn located(self, origins: &Origins) -> LoadFailure {
        let Location { file, place } = origins.location(&self.pointer);
        LoadFailure::at(file, place, &path_of(&self.pointer), self.message, self.hint)
    }
}
