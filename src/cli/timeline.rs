//! The timeline of a headless run: one line per event of the cluster, one per command of the
//! script, in the order of time.

use std::io::{self, Write};

use serde_json::json;

use podlab_cluster::ExceededLimit;
use podlab_engine::{SimTime, Sort};
use podlab_model::core::Event;
use podlab_scenario::run::{Run, TranscriptEntry};

use super::args::Format;

/// Prints what is new in a run.
pub struct Timeline {
    format: Format,
    /// How far events, commands and exceeded limits have been printed.
    revision: u64,
    entries: usize,
    limits: usize,
    arrived_at: SimTime,
}

impl Timeline {
    /// A timeline that begins with the run.
    #[must_use]
    pub fn new(format: Format, run: &Run) -> Self {
        Self { format, revision: 0, entries: 0, limits: 0, arrived_at: run.lesson().arrived_at() }
    }

    /// Prints what happened since the last call.
    ///
    /// # Errors
    /// When writing fails.
    pub fn print(&mut self, run: &Run, out: &mut dyn Write) -> io::Result<()> {
        let (revision, events) = run.cluster().events_after(self.revision);
        self.revision = revision;
        let events = events.into_iter().filter(|(at, event)| self.is_relevant(*at, event));
        let mut lines: Vec<(SimTime, String)> =
            events.map(|(at, event)| (at, self.event(at, &event))).collect();

        let entries = &run.transcript()[self.entries..];
        lines.extend(entries.iter().map(|entry| (entry.at, self.entry(entry))));
        self.entries += entries.len();

        let limits = &run.cluster().exceeded_limits()[self.limits..];
        lines.extend(limits.iter().map(|exceeded| (exceeded.at, self.limit(exceeded))));
        self.limits += limits.len();

        // The sort is stable: lines of one instant keep their order.
        lines.stable_sort_by_key(|(at, _)| *at);
        for (_, line) in lines {
            writeln!(out, "{line}")?;
        }
        Ok(())
    }

    /// Leaves out the events of the cluster's own start-up.
    fn is_relevant(&self, at: SimTime, event: &Event) -> bool {
        let about = &event.involved_object;
        let is_machinery = matches!(about.kind.as_deref().unwrap_or_default(), "Node" | "Lease")
            || about.namespace.as_deref() == Some("kube-system");
        at >= self.arrived_at || !is_machinery
    }

    fn event(&self, at: SimTime, event: &Event) -> String {
        let object = format!(
            "{}/{}",
            text(&event.involved_object.kind).to_lowercase(),
            text(&event.involved_object.name)
        );
        // The two APIs of events count repeats in different fields.
        let count =
            event.series.as_ref().and_then(|series| series.count).or(event.count).unwrap_or(1);

        match self.format {
            Format::Json => json!({
                "at": at.as_micros(),
                "type": event.type_,
                "reason": event.reason,
                "object": object,
                "namespace": event.involved_object.namespace,
                "message": event.message,
                "count": count,
            })
            .to_string(),
            Format::Text => {
                let again = if count > 1 { format!(" (x{count})") } else { String::new() };
                let type_ = text(&event.type_);
                let reason = text(&event.reason);
                format!("{at:>10}  {type_:<7}  {reason}  {object}  {}{again}", text(&event.message))
            }
        }
    }

    fn limit(&self, exceeded: &ExceededLimit) -> String {
        match self.format {
            Format::Json => json!({
                "at": exceeded.at.as_micros(),
                "limit": exceeded.limit.name(),
                "message": exceeded.to_string(),
            })
            .to_string(),
            Format::Text => format!("{:>10}  {exceeded}", exceeded.at),
        }
    }

    fn entry(&self, entry: &TranscriptEntry) -> String {
        match self.format {
            Format::Json => json!({
                "at": entry.at.as_micros(),
                "command": entry.command,
                "output": entry.output,
                "code": entry.code,
            })
            .to_string(),
            Format::Text => {
                let mut text = format!("{:>10}  $ {}", entry.at, entry.command.trim_end());
                for line in entry.output.lines() {
                    text.push_str(&format!("\n{:>10}  {line}", ""));
                }
                text
            }
        }
    }
}

/// An absent field is an empty string, as in Go.
fn text(field: &Option<String>) -> &str {
    field.as_deref().unwrap_or_default()
}
