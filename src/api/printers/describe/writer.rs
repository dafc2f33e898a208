//! The writer for `kubectl describe` output: indented lines of tab-terminated cells.

use std::collections::BTreeMap;
use std::fmt::{Display, Write};

use podlab_engine::{SimTime, Sort};
use podlab_model::core::{Taint, Toleration};
use podlab_model::{Meta, Object, metav1, well_known};

use super::event::event_line;
use super::related::Related;
use crate::date;
use crate::field::{NONE, OptionalField};
use crate::tabwriter::{Spacing, align, escape_terminal};

/// Longer annotations start on a new line (`maxAnnotationLen`).
const ANNOTATION_LENGTH_MAX: usize = 140;

/// Collects the lines of one description. Columns are aligned only at the end.
pub(super) struct DescribeWriter {
    pub(super) now: SimTime,
    raw: String,
}

/// A condition of a workload, which is shown without its times and message.
pub(super) struct BriefCondition<'c> {
    pub(super) type_: &'c str,
    pub(super) status: &'c str,
    pub(super) reason: &'c str,
}

impl DescribeWriter {
    pub(super) fn new(now: SimTime) -> Self {
        Self { now, raw: String::new() }
    }

    /// The text with its columns aligned.
    pub(super) fn finish(self) -> String {
        align(&escape_terminal(&self.raw), Spacing::DESCRIBE)
    }

    /// The text with its tabs.
    pub(super) fn into_raw(self) -> String {
        self.raw
    }

    /// Writes a line, indented by two spaces per `level`.
    pub(super) fn line(&mut self, level: usize, line: impl Display) {
        // Writing to a `String` cannot fail.
        let _ = writeln!(self.raw, "{:width$}{line}", "", width = level * 2);
    }

    /// `Name:` and its value in the next column.
    pub(super) fn field(&mut self, level: usize, name: &str, value: impl Display) {
        self.line(level, format_args!("{name}:\t{value}"));
    }

    /// [`DescribeWriter::field`], if there is a text that is not empty.
    pub(super) fn optional(&mut self, level: usize, name: &str, value: Option<&str>) {
        if let Some(value) = value.filter(|value| !value.is_empty()) {
            self.field(level, name, value);
        }
    }

    /// [`DescribeWriter::field`], if there is a value, even a zero one.
    pub(super) fn if_set(&mut self, level: usize, name: &str, value: Option<impl Display>) {
        if let Some(value) = value {
            self.field(level, name, value);
        }
    }

    /// The table of conditions, if there are any.
    pub(super) fn conditions(&mut self, conditions: Vec<BriefCondition<'_>>) {
        if conditions.is_empty() {
            return;
        }

        self.line(0, "Conditions:");
        self.line(1, "Type\tStatus\tReason");
        self.line(1, "----\t------\t------");
        for BriefCondition { type_, status, reason } in conditions {
            self.line(1, format_args!("{type_} \t{status}\t{reason}"));
        }
    }

    /// A field of several lines, or `<none>`. Only the first line has the title.
    pub(super) fn multiline(&mut self, title: &str, lines: impl IntoIterator<Item = String>) {
        let mut prefix = format!("{title}:");
        for line in lines {
            self.line(0, format_args!("{prefix}\t{line}"));
            prefix.clear();
        }
        // The title is still unused, so there was no line.
        if !prefix.is_empty() {
            self.line(0, format_args!("{prefix}\t<none>"));
        }
    }

    pub(super) fn labels(&mut self, title: &str, labels: Option<&BTreeMap<String, String>>) {
        self.multiline(
            title,
            labels.into_iter().flatten().map(|(key, value)| format!("{key}={value}")),
        );
    }

    /// Leaves out the annotation of `kubectl apply`, which repeats the whole object.
    pub(super) fn annotations(
        &mut self,
        title: &str,
        annotations: Option<&BTreeMap<String, String>>,
    ) {
        let mut lines = Vec::new();
        for (key, value) in annotations
            .into_iter()
            .flatten()
            .filter(|(key, _)| *key != well_known::LAST_APPLIED_ANNOTATION)
        {
            let value = value.trim_suffix('\n');
            // A long value, or one of several lines, goes below its key.
            if value.len() + key.len() + 2 > ANNOTATION_LENGTH_MAX || value.contains('\n') {
                lines.push(format!("{key}:"));
                for line in value.split('\n') {
                    lines.push(format!("  {}", shorten(line, ANNOTATION_LENGTH_MAX - 2)));
                }
            } else {
                lines.push(format!("{key}: {value}"));
            }
        }

        self.multiline(title, lines);
    }

    /// Name, namespace, labels and annotations, as most descriptions begin.
    pub(super) fn header(&mut self, meta: &metav1::ObjectMeta) {
        self.field(0, "Name", meta.name());
        self.field(0, "Namespace", meta.namespace());
        self.labels("Labels", meta.labels.as_ref());
        self.annotations("Annotations", meta.annotations.as_ref());
    }

    /// [`DescribeWriter::header`] without the namespace.
    pub(super) fn cluster_header(&mut self, meta: &metav1::ObjectMeta) {
        self.field(0, "Name", meta.name());
        self.labels("Labels", meta.labels.as_ref());
        self.annotations("Annotations", meta.annotations.as_ref());
    }

    pub(super) fn taints(&mut self, taints: &[Taint]) {
        let mut taints: Vec<&Taint> = taints.iter().collect();
        taints
            .stable_sort_by(|one, other| (&one.effect, &one.key).cmp(&(&other.effect, &other.key)));
        self.multiline("Taints", taints.into_iter().map(taint_line));
    }

    pub(super) fn tolerations(&mut self, title: &str, tolerations: Option<&[Toleration]>) {
        let mut tolerations: Vec<&Toleration> = tolerations.unwrap_or_default().iter().collect();
        tolerations.stable_sort_by_key(|toleration| toleration.key.or_empty());
        self.multiline(title, tolerations.into_iter().map(toleration_line));
    }

    /// Writes the phase, or how long the object has been terminating.
    pub(super) fn status(&mut self, meta: &metav1::ObjectMeta, phase: &str) {
        match &meta.deletion_timestamp {
            Some(at) => {
                let lasts = date::since(Some(at), self.now);
                self.field(0, "Status", format_args!("Terminating (lasts {lasts})"));
            }
            None => self.field(0, "Status", phase),
        }
    }

    pub(super) fn finalizers(&mut self, meta: &metav1::ObjectMeta) {
        let finalizers = meta.finalizers.or_empty();
        self.field(0, "Finalizers", format_args!("[{}]", finalizers.join(" ")));
    }

    pub(super) fn events(&mut self, object: &Object, related: &Related<'_>) {
        if !related.with_events {
            return;
        }

        let events = related.events_of(object);
        if events.is_empty() {
            return self.field(0, "Events", NONE);
        }

        self.line(0, "Events:");
        self.line(1, "Type\tReason\tAge\tFrom\tMessage");
        self.line(1, "----\t------\t----\t----\t-------");
        for event in events {
            self.line(1, event_line(event, self.now));
        }
    }
}

/// `key=value:NoSchedule`.
fn taint_line(taint: &Taint) -> String {
    match taint.value.non_empty() {
        Some(value) => format!("{}={value}:{}", taint.key, taint.effect),
        None => format!("{}:{}", taint.key, taint.effect),
    }
}

/// `key=value:NoSchedule`, or `key:NoExecute op=Exists for 300s`.
fn toleration_line(toleration: &Toleration) -> String {
    let value = toleration.value.non_empty();
    let mut line = toleration.key.or_empty().to_owned();
    if let Some(value) = value {
        line = format!("{line}={value}");
    }
    if let Some(effect) = toleration.effect.non_empty() {
        line = format!("{line}:{effect}");
    }

    if toleration.operator.as_deref() == Some("Exists") && value.is_none() {
        line.push_str(if line.is_empty() { "op=Exists" } else { " op=Exists" });
    }
    if let Some(seconds) = toleration.toleration_seconds {
        line = format!("{line} for {seconds}s");
    }
    line
}

/// Cuts after `length_max` bytes. A line is left whole if that would split a character.
fn shorten(line: &str, length_max: usize) -> String {
    match line.get(..length_max) {
        Some(start) if line.len() > length_max => format!("{start}..."),
        _ => line.to_owned(),
    }
}

pub(super) fn or_none(text: &str) -> &str {
    if text.is_empty() { NONE } else { text }
}

pub(super) fn title_bool(value: bool) -> &'static str {
    if value { "True" } else { "False" }
}
