//! The values of a lesson that could not be read. What follows from them is not worth a finding.

use serde_json::Value;

use crate::load_failure::Complaint;
use crate::origins::pointer_step;

/// All are JSON pointers into the lesson's file.
#[derive(Debug, Default)]
pub(crate) struct Gaps {
    /// Values that were left out or replaced, and absent ones that an unknown field may stand for.
    unknown: Vec<String>,
    /// Absent values that may be a single word or number that stands in the wrong place.
    misplaced: Vec<String>,
    /// Values that are as written, but may be incomplete.
    doubtful: Vec<String>,
    /// The mappings from which an unknown field was taken.
    with_unknown_field: Vec<String>,
}

impl Gaps {
    pub(super) fn add(&mut self, pointer: String) {
        self.unknown.push(pointer);
    }

    pub(super) fn add_doubt(&mut self, pointer: String) {
        self.doubtful.push(pointer);
    }

    /// The field may be one of the `known` under another name, or be indented wrongly.
    pub(super) fn add_unknown_field(
        &mut self,
        document: &Value,
        pointer: &str,
        value: &Value,
        known: &[String],
    ) {
        let Some((parent, step)) = pointer.rsplit_once('/') else { return };
        self.with_unknown_field.push(parent.to_owned());

        let above = parent.match_indices('/').map(|(end, _)| parent[..end].to_owned());
        let fields = document.pointer(parent).and_then(Value::as_object).into_iter().flatten();
        let mappings = fields.filter(|(_, inner)| inner.is_object());
        let below = mappings.map(|(key, _)| format!("{parent}/{}", pointer_step(key)));
        let mut places: Vec<String> = above.chain(below).map(|it| format!("{it}/{step}")).collect();

        // A single word or number defines nothing that the rest of the lesson could miss.
        let gaps = if value.is_array() || value.is_object() {
            places.extend(known.iter().map(|name| format!("{parent}/{name}")));
            &mut self.unknown
        } else {
            &mut self.misplaced
        };
        gaps.extend(places.into_iter().filter(|it| document.pointer(it).is_none()));
    }

    /// Whether an error of the loader follows from an earlier one.
    pub(super) fn explain_error(&self, pointer: &str, complaint: &Complaint) -> bool {
        let (parent, step) = pointer.rsplit_once('/').unwrap_or(("", ""));
        let may_be_misnamed =
            matches!(complaint, Complaint::MissingField(_)) && self.has_unknown_field(parent);
        let lacks_its_options = step == "answer" && self.touch(&format!("{parent}/options"));

        self.cover(pointer) || may_be_misnamed || lacks_its_options
    }

    pub(crate) fn has_unknown_field(&self, mapping: &str) -> bool {
        self.with_unknown_field.iter().any(|known| known == mapping)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.unknown.is_empty() && self.doubtful.is_empty()
    }

    /// Whether the value is a gap, or lies in one.
    pub(crate) fn cover(&self, pointer: &str) -> bool {
        self.unknown.iter().chain(&self.misplaced).any(|gap| is_within(pointer, gap))
    }

    /// Whether any part of the value may differ from what its author means.
    pub(crate) fn touch(&self, pointer: &str) -> bool {
        let mut all = self.unknown.iter().chain(&self.doubtful);
        all.any(|gap| is_within(pointer, gap) || is_within(gap, pointer))
    }

    /// Like [`Self::touch`], for any of these fields of `spec`.
    pub(crate) fn touch_any(&self, fields: &[&str]) -> bool {
        fields.iter().any(|field| self.touch(&format!("/spec/{field}")))
    }
}

fn is_within(inner: &str, outer: &str) -> bool {
    inner.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
