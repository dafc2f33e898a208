//! Explains a refused manifest as a compiler would: the line, what is wrong, and the line corrected.
//!
//! The `judge` finds the first flaw, from the parser, the schema or the API server. Small changes
//! around it are then guessed, and judged in turn. A correction is shown only if the server has
//! accepted the whole document with it, so no guess has to be right by itself.
//!
//! | file | its job |
//! |---|---|
//! | `source` | the files that a command has read |
//! | `draft` | a text as lines, which need not be YAML, and changes of it |
//! | `judge`, `shape` | what the server and the schema have against a text |
//! | `punctuation`, `layout`, `fields`, `values` | the guesses |
//! | `search` | chooses among them |
//! | `overwritten` | what a manifest loses although it is accepted |
//! | `rewrite` | the lines that give a document another value, for remedies |

mod draft;
mod fields;
mod judge;
mod layout;
mod overwritten;
mod punctuation;
mod rewrite;
mod search;
mod shape;
mod source;
mod values;

use std::ops::RangeInclusive;

use podlab_cluster::Cluster;
use podlab_engine::SimTime;
use podlab_model::ObjectKey;

pub use draft::Hunk;
pub use overwritten::{Overwritten, overwritten};
pub(super) use rewrite::rewrite;

use super::message::Message;
use super::origin::HomeFile;
use judge::Judge;
use source::Invocation;

/// More would push kubectl's own message out of sight.
const SLIPS_MAX: usize = 4;

crate::messages! {
    /// Each text begins with the `file` and the `line`, which a [`Slip`] adds.
    #[derive(Clone)]
    enum Finding {
        "slip-syntax" => Syntax {},
        "slip-tab" => Tab {},
        "slip-space-after" => SpaceAfter { sign: &'static str },
        "slip-colon" => Colon { name: String },
        "slip-unpaired" => Unpaired { sign: String },
        "slip-stray" => Stray { sign: String },
        "slip-stray-line" => StrayLine {},
        "slip-inner-space" => InnerSpace {},
        "slip-key-above" => KeyAbove { name: String },
        "slip-comma" => Comma {},
        "slip-wide-sign" => WideSign { sign: String },
        "slip-special-value" => SpecialValue {},
        "slip-own-line" => OwnLine { name: String },
        "slip-separator" => Separator {},
        "slip-object-lost" => ObjectLost { object: String },
        "slip-key-twice" => KeyTwice { name: String, other: usize },
        "slip-indent" => Indent { name: String, parent: String, spaces: usize, found: usize, lines: usize },
        "slip-indent-top" => IndentTop { name: String, spaces: usize, found: usize, lines: usize },
        "slip-no-dash" => NoDash { parent: String },
        "slip-extra-dash" => ExtraDash { name: String },
        "slip-unknown-field" => UnknownField { name: String, path: String },
        "slip-misspelt-field" => MisspeltField { name: String, meant: String },
        "slip-misplaced" => Misplaced { name: String, parent: String },
        "slip-extra-level" => ExtraLevel { name: String },
        "slip-name-and-value" => NameAndValue {},
        "slip-missing" => Missing { name: String },
        "slip-type" => Type { name: String, wanted: &'static str, found: &'static str },
        "slip-unquoted" => Unquoted { name: String, found: &'static str },
        "slip-quantity" => Quantity { value: String },
        "slip-base64" => Base64 { name: String },
        "slip-kind" => Kind { kind: String },
        "slip-misspelt" => Misspelt { value: String, meant: String },
        "slip-version" => Version { kind: &'static str, served: String },
        "slip-choice" => Choice { name: String, choices: Vec<String> },
        "slip-name" => Name { value: String },
        "slip-twin" => Twin { name: String, other: usize },
        "slip-invalid" => Invalid { name: String, problem: String },
        "slip-then-replace" => ThenReplace { object: ObjectKey, command: String },
        "slip-then-unknown" => ThenUnknown {},
        "slip-then-refused" => ThenRefused { message: String },
    }
}

/// One mistake in a manifest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slip {
    /// As the command names it.
    pub file: String,
    /// Counted from 1.
    pub line: usize,
    /// That line as it is written.
    pub text: String,
    pub finding: Message,
    /// Empty if podlab cannot know what was meant.
    pub correction: Vec<Hunk>,
    /// What stands in the way of the corrected manifest, although nothing is wrong with its text.
    pub obstacle: Option<Message>,
    /// Whether it is in a Secret, whose lines belong neither on a projector nor in a log.
    pub is_secret: bool,
}

/// The slips in the manifests of the learner's last failed kubectl, if it has failed in this time.
#[must_use]
pub fn slips(cluster: &Cluster, during: RangeInclusive<SimTime>) -> Vec<Slip> {
    let Some(invocation) = Invocation::last_failed(cluster, &during) else { return Vec::new() };
    let files = invocation.files(cluster);
    let judge = Judge::new(cluster, &invocation, &files);
    files.iter().flat_map(|file| search::in_file(&judge, file)).take(SLIPS_MAX).collect()
}

/// The manifests that the learner's kubectl was told to send in this time, whatever came of it.
#[must_use]
pub fn sent_files(cluster: &Cluster, during: &RangeInclusive<SimTime>) -> Vec<HomeFile> {
    Invocation::all(cluster, during).iter().flat_map(|it| it.files(cluster)).collect()
}

#[cfg(test)]
#[test]
fn every_slip_has_its_text_in_every_language() {
    for (id, values) in <Finding as super::Sentences>::ALL {
        super::lab::check_text(id, &[values, &["file", "line"][..]].concat());
    }
}
