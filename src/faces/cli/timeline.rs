//! The timeline of a headless run: one line per event of the cluster, one per command of the
//! script, in the order of time.

use std::io::{self, Write};

use serde_json::json;

use podlab_app::locale::minutes_and_seconds;
use podlab_app::symbols::Meaning;
use podlab_cluster::ExceededLimit;
use podlab_engine::{SimTime, Sort, SortedMap, SortedSet};
use podlab_lab::Secrets;
use podlab_model::core::Event;
use podlab_scenario::host::RunningHost;
use podlab_scenario::run::{Run, TranscriptEntry};
use podlab_scenario::{GoalState, Language};

use super::args::Format;
use super::console::Console;
use super::unseen::Unseen;

/// The reasons of the Events that any healthy Pod causes when it comes or goes.
const ROUTINE: [&str; 13] = [
    "ScalingReplicaSet",
    "SuccessfulCreate",
    "SuccessfulDelete",
    "Scheduled",
    "ExternalProvisioning",
    "Provisioning",
    "ProvisioningSucceeded",
    "SuccessfulAttachVolume",
    "Pulling",
    "Pulled",
    "Created",
    "Started",
    "Killing",
];

/// Prints what is new in a run.
pub struct Timeline {
    format: Format,
    /// How far commands have been printed.
    entries: usize,
    /// The steps whose goals have been printed as reached.
    goals: SortedSet<usize>,
    /// By the step of a task's host; `None` is the scenario's own cluster.
    printed: SortedMap<Option<usize>, Printed>,
    /// `None` prints every Event.
    filter: Option<Filter>,
    /// What it must not print. Only an experiment has any.
    secrets: Option<Secrets>,
    /// In an experiment: the instant from which the times of its file count.
    zero: Option<SimTime>,
}

/// Leaves out the routine Events, and those that repeat an earlier one.
#[derive(Default)]
struct Filter {
    told: SortedSet<String>,
    has_left_out: bool,
}

impl Filter {
    fn admits(&mut self, event: &Event) -> bool {
        let reason = text(&event.reason);
        let is_routine = text(&event.type_) == "Normal" && ROUTINE.contains(&reason);
        let place = text(&event.involved_object.namespace);
        let news = format!("{place} {} {reason} {}", object(event), text(&event.message));

        let is_admitted = !is_routine && self.told.insert(news);
        self.has_left_out |= !is_admitted;
        is_admitted
    }
}

/// A line of JSON, or what follows the time in a line of text.
struct Line {
    at: SimTime,
    meaning: Meaning,
    text: String,
    /// What a command has printed.
    below: String,
}

impl Line {
    fn new(at: SimTime, meaning: Meaning, text: String) -> Self {
        Self { at, meaning, text, below: String::new() }
    }

    fn print(
        &self,
        format: Format,
        zero: Option<SimTime>,
        out: &mut Console<'_>,
    ) -> io::Result<()> {
        if format == Format::Json {
            return writeln!(out, "{}", self.text);
        }
        let clock = zero.map_or(self.at.to_string(), |zero| {
            let (sign, time) =
                if self.at < zero { ("-", zero - self.at) } else { ("", self.at - zero) };
            format!("{sign}{}.{:03}", minutes_and_seconds(time), time.as_millis() % 1_000)
        });
        out.paint(Meaning::Muted, format_args!("{clock:>10}  "))?;
        out.line(self.meaning, &self.text)?;
        self.below.lines().try_for_each(|line| writeln!(out, "{:>10}  {line}", ""))
    }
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
        Self {
            format,
            entries: 0,
            goals: SortedSet::new(),
            printed: SortedMap::new(),
            filter: None,
            secrets: None,
            zero: None,
        }
    }

    pub(crate) fn of_experiment(format: Format, run: &Run) -> Self {
        Self {
            secrets: Some(Secrets::default()),
            zero: Some(run.lesson().arrived_at()),
            ..Self::new(format, run)
        }
    }

    fn hide(&self, text: &str) -> String {
        self.secrets.as_ref().map_or_else(|| text.to_owned(), |secrets| secrets.hide(text))
    }

    pub(crate) fn leave_out_routine(&mut self) {
        self.filter = Some(Filter::default());
    }

    pub(crate) fn has_left_out(&self) -> bool {
        self.filter.as_ref().is_some_and(|filter| filter.has_left_out)
    }

    /// Prints what happened since the last call.
    ///
    /// # Errors
    /// When writing fails.
    pub fn print(&mut self, run: &Run, out: &mut dyn Write) -> io::Result<()> {
        self.show(run, &mut Console::plain(out))
    }

    /// Like [`Self::print`], in colour.
    pub(crate) fn show(&mut self, run: &Run, out: &mut Console<'_>) -> io::Result<()> {
        if let Some(secrets) = &mut self.secrets {
            secrets.learn(run.cluster());
        }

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
            let (revision, mut events) = cluster.events_after(printed.revision);
            let exceeded = &cluster.exceeded_limits()[printed.limits..];
            printed.revision = revision;
            printed.limits += exceeded.len();
            // Programs read the JSON, and expect no lines of other kinds.
            let unseen =
                if self.format == Format::Text { printed.unseen.take(cluster) } else { Vec::new() };

            events.retain(|(at, it)| *at >= arrived_at || !is_machinery(it));
            if let Some(filter) = &mut self.filter {
                events.retain(|(_, it)| filter.admits(it));
            }
            lines.extend(events.iter().map(|(at, it)| self.event(on_clock(*at), it)));
            let unseen = unseen.into_iter().filter(|it| it.at >= arrived_at);
            effects.extend(
                unseen.map(|it| Line::new(on_clock(it.at), it.meaning, self.hide(&it.text))),
            );
            effects.extend(exceeded.iter().map(|it| self.limit(on_clock(it.at), it)));
        }

        let entries = &run.transcript()[self.entries..];
        lines.extend(entries.iter().map(|entry| self.entry(entry)));
        self.entries += entries.len();
        lines.append(&mut effects);

        for (step, title, state) in run.lesson().tasks().filter(|_| self.format == Format::Text) {
            if let GoalState::Reached { at } = *state
                && self.goals.insert(step)
            {
                let text = format!("Goal     Reached  {}", title.get(Language::English));
                lines.push(Line::new(at, Meaning::Good, text));
            }
        }

        // The sort is stable: lines of one instant keep their order.
        lines.stable_sort_by_key(|line| line.at);
        lines.iter().try_for_each(|line| line.print(self.format, self.zero, out))
    }

    fn event(&self, at: SimTime, event: &Event) -> Line {
        let object = object(event);
        // The two APIs of events count repeats in different fields.
        let count =
            event.series.as_ref().and_then(|series| series.count).or(event.count).unwrap_or(1);
        let meaning =
            if text(&event.type_) == "Warning" { Meaning::Warning } else { Meaning::Text };

        let text = match self.format {
            Format::Json => json!({
                "at": at.as_micros(),
                "type": event.type_,
                "reason": event.reason,
                "object": object,
                "namespace": event.involved_object.namespace,
                "message": event.message.as_deref().map(|it| self.hide(it)),
                "count": count,
            })
            .to_string(),
            Format::Text => {
                let again = if count > 1 { format!(" (x{count})") } else { String::new() };
                let type_ = text(&event.type_);
                let reason = text(&event.reason);
                format!(
                    "{type_:<7}  {reason}  {object}  {}{again}",
                    self.hide(text(&event.message))
                )
            }
        };
        Line::new(at, meaning, text)
    }

    fn limit(&self, at: SimTime, exceeded: &ExceededLimit) -> Line {
        let text = match self.format {
            Format::Json => json!({
                "at": at.as_micros(),
                "limit": exceeded.limit.name(),
                "message": exceeded.to_string(),
            })
            .to_string(),
            Format::Text => exceeded.to_string(),
        };
        Line::new(at, Meaning::Bad, text)
    }

    fn entry(&self, entry: &TranscriptEntry) -> Line {
        let text = match self.format {
            Format::Json => json!({
                "at": entry.at.as_micros(),
                "command": self.hide(&entry.command),
                "output": self.hide(&entry.output),
                "code": entry.code,
            })
            .to_string(),
            Format::Text => format!("$ {}", self.hide(entry.command.trim_end())),
        };
        Line { at: entry.at, meaning: Meaning::Accent, text, below: self.hide(&entry.output) }
    }
}

fn object(event: &Event) -> String {
    let about = &event.involved_object;
    format!("{}/{}", text(&about.kind).to_lowercase(), text(&about.name))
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
