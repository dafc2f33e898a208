//! Manifests: YAML read and written exactly as kubectl does it.
//!
//! kubectl converts YAML to JSON by the rules of goyaml.v2 (YAML 1.1: `yes` is true, `0777` is
//! octal) before it considers any type, which is why a cluster rejects `value: 8080`. [`read`] does
//! the same and records source spans, so that an error about `/spec/containers/0/env/0/value` can
//! point at a line and column. [`write()`] is `-o yaml`. [`highlight()`] tokenizes for syntax
//! highlighting.
//!
//! **Why no library.** `granit-parser` does the parsing. The serde crates for YAML accept `value:
//! 8080` as a string, which kubectl refuses, and they write other quotes and line breaks than `-o
//! yaml`.
//!
//! **Not modelled:** `!!timestamp` (it is ignored like an unknown tag), and the messages of rare
//! scanner errors (they come from `granit_parser`).
//!
//! Reading order: [`span`], `documents`, `builder`, `resolve`, `budget`, `loss`, [`error`],
//! [`writer`], [`mod@highlight`]. The image catalogue has simpler rules, those of [`plain`].

mod budget;
mod builder;
mod documents;
pub mod error;
pub mod highlight;
mod json;
pub mod json_error;
pub mod kyaml;
pub mod limits;
mod loss;
mod oversize;
pub mod plain;
mod resolve;
pub mod span;
pub mod writer;

use podlab_engine::SortedMap;
use serde_json::Value;

use budget::{Budget, Size};
use json::Fallback;

pub use error::ReadError;
pub use highlight::{Class, Piece, highlight};
pub use loss::{Loss, LossKind};
pub use span::{EntrySpan, Place, Span, Spans};
pub use writer::{general_number_text, number_text, write};

/// One parsed YAML document.
#[derive(Clone, Debug)]
pub struct Document {
    pub value: Value,
    /// The source positions of its values.
    pub spans: Spans,
    /// Keys that appear twice in one mapping; the last one won.
    pub duplicates: Vec<Duplicate>,
}

/// A key that was given before in the same mapping.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Duplicate {
    /// JSON pointer of the value, as in `/metadata/name`.
    pub pointer: String,
    /// The key given first, whose value is lost.
    pub first: Span,
    /// The key given last, whose value counts.
    pub again: Span,
}

/// Parses all documents in `text`, skipping empty and `null` ones. `file` names the input in error
/// messages (`STDIN`).
///
/// A text that starts with `{` is a stream of JSON, as for `kubectl patch`; see also
/// [`Reader::read_manifests`].
///
/// # Errors
/// kubectl's message, with the position in the file; or podlab's own for a text beyond its
/// [limits].
pub fn read(file: &str, text: &str) -> Result<Vec<Document>, ReadError> {
    Reader::default().read(file, text)
}

/// Reads texts like [`read`], and records each [`Loss`]. The [limits] apply to all
/// texts of one reader together.
#[derive(Clone, Debug, Default)]
pub struct Reader {
    budget: Budget,
    /// A value with an anchor is held a second time, whether an alias follows or not.
    anchor_budget: Budget,
    losses: Vec<Loss>,
    dialect: Dialect,
    spellings: SortedMap<String, kyaml::Spelling>,
}

/// The rules by which unquoted scalars get their types.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Dialect {
    #[default]
    Kubectl,
    /// For the resources of kustomize; see [`kyaml`].
    Kustomize,
}

impl Reader {
    /// # Errors
    /// As [`read`].
    pub fn read(&mut self, file: &str, text: &str) -> Result<Vec<Document>, ReadError> {
        self.read_with(file, text, Fallback::None)
    }

    /// Like [`Self::read`], for the files of `kubectl -f`: a text that starts with `{` but is not
    /// JSON is read as YAML.
    ///
    /// Source: `apimachinery/pkg/util/yaml/decoder.go`, `YAMLOrJSONDecoder`.
    ///
    /// # Errors
    /// As [`read`].
    pub fn read_manifests(&mut self, file: &str, text: &str) -> Result<Vec<Document>, ReadError> {
        self.read_with(file, text, Fallback::Yaml)
    }

    fn read_with(
        &mut self,
        file: &str,
        text: &str,
        fallback: Fallback,
    ) -> Result<Vec<Document>, ReadError> {
        let known_losses = self.losses.len();
        let documents = self.documents(text.strip_prefix('\u{feff}').unwrap_or(text), fallback);

        for loss in &mut self.losses[known_losses..] {
            file.clone_into(&mut loss.file);
        }
        documents.map_err(|error| error.in_file(file))
    }

    /// The first losses in all that was read.
    #[must_use]
    pub fn losses(&self) -> &[Loss] {
        &self.losses
    }

    fn documents(&mut self, text: &str, fallback: Fallback) -> Result<Vec<Document>, ReadError> {
        self.budget.spend(Size::of_bytes(text.len()), Place::START)?;
        oversize::check(text)?;

        if text.trim_start().starts_with('{') {
            json::read(text, fallback, self)
        } else {
            documents::read(text, Place::START, self)
        }
    }

    /// Chooses how the following texts are read.
    pub fn set_dialect(&mut self, dialect: Dialect) {
        self.dialect = dialect;
    }
}

#[cfg(test)]
mod tests;
