//! The timeline of a headless run: one line per event of the cluster, one per command of the
//! script, in the order of time.

use std::io::{self, Write};

use serde_json::json;

use podlab_cluster::ExceededLimit;
use podlab_engine::{SimTime, Sort, SortedMap, SortedSet};
use podlab_model::core::Event;
use podlab_scenario::host::RunningHost;
use podlab_scenario::run::{Run, TranscriptEntry};
use podlab_scenario::{GoalState, Language};

use super::args::Format;
use super::unseen::Unseen;

/// Prints what is new in a run.
pub struct Timeline {
    format: Format,
    /// How far commands have been printed.
    entries: usize,
    /// The steps whose goals have been printed as reached.
    goals: SortedSet<usize>,
    /// By the step of a task's host; `None` is the scenario's own cluster.
    printed: SortedMap<Option<usize>, Printed>,
}

/// How far the events and the exceeded limits of a cluster have been printed.
#[derive(Default)]
struct Printed {
    revision: u64,
    limits: usize,
    unseen: Unseen,
}

impl Timeline {
    /// A timeline that begins with the run.
    #[must_use]
    pub fn new(format: Format, _: &Run) -> Self {
        Self { format, entries: 0, goals: SortedSet::new(), printed: SortedMap::new() }
    }

    /// Prints what happened since the last call.
    ///
    /// # Errors
    /// When writing fails.
    pub fn print(&mut self, run: &Run, out: &mut dyn Write) -> io::Result<()> {
        let mut lines = Vec::new();
        // These follow a command of the same instant.
        let mut effects = Vec::new();
        let steps = [None].into_iter().chain(run.lesson().hosts().map(|(step, _)| Some(step)));
        for (step, cluster) in steps.zip(run.clusters()) {
            // The host of a task has a clock of its own.
            let host = step.and_then(|step| run.lesson().host(step));
            let on_clock = |at| host.map_or(at, |host| host.exam_time(at));
            let arrived_at = host.map_or(run.lesson(), RunningHost::lesson).arrived_at();

            let printed = self.printed.entry(step).or_default();
            let (revision, events) = cluster.events_after(printed.revision);
            let exceeded = &cluster.exceeded_limits()[printed.limits..];
            printed.revision = revision;
            printed.limits += exceeded.len();
            // Programs read the JSON, and expect no lines of other kinds.
            let unseen =
                if self.format == Format::Text { printed.unseen.take(cluster) } else { Vec::new() };

            let events =
                events.into_iter().filter(|(at, it)| *at >= arrived_at || !is_machinery(it));
            lines.extend(events.map(|(at, it)| (on_clock(at), self.event(on_clock(at), &it))));
            let unseen = unseen.iter().filter(|it| it.at >= arrived_at);
            effects.extend(
                unseen.map(|it| (on_clock(it.at), format!("{:>10}  {}", on_clock(it.at), it.what))),
            );
            effects.extend(
                exceeded.iter().map(|it| (on_clock(it.at), self.limit(on_clock(it.at), it))),
            );
        }

        let entries = &run.transcript()[self.entries..];
        lines.extend(entries.iter().map(|entry| (entry.at, self.entry(entry))));
        self.entries += entries.len();
        lines.append(&mut effects);

        for (step, title, state) in run.lesson().tasks().filter(|_| self.format == Format::Text) {
            if let GoalState::Reached { at } = *state
                && self.goals.insert(step)
            {
                lines.push((
                    at,
                    format!("{at:>10}  Goal     Reached  {}", title.get(Language::English)),
                ));
            }
        }

        // The sort is stable: lines of one instant keep their order.
        lines.stable_sort_by_key(|(at, _)| *at);
        for (_, line) in lines {
            writeln!(out, "{line}")?;
        }
        Ok(())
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

    fn limit(&self, at: SimTime, exceeded: &ExceededLimit) -> String {
        match self.format {
            Format::Json => json!({
                "at": at.as_micros(),
                "limit": exceeded.limit.name(),
                "message": exceeded.to_string(),
            })
            .to_string(),
            Format::Text => format!("{at:>10}  {exceeded}"),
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

/// The events of the cluster's own start-up are left out.
fn is_machinery(event: &Event) -> bool {
    let about = &event.involved_object;
    matches!(about.kind.as_deref().unwrap_or_default(), "Node" | "Lease")
        || about.namespace.as_deref() == Some("kube-system")
}

/// An absent field is an empty string, as in Go.
fn text(field: &Option<String>) -> &str {
    field.as_deref().unwrap_or_default()
}
