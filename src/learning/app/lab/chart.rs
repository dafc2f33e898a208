//! A comparison of protections as a small bar chart.

use podlab_lab::{Alternative, Comparison, Outcome};
use podlab_scenario::failure::{Cost, Plan};
use schemars::JsonSchema;
use serde::Serialize;
use unicode_width::UnicodeWidthStr;

use super::words::{count, time, whole_seconds};
use crate::locale::{Locale, LocaleExt};
use crate::symbols::Meaning;

const TEXT_BAR_COLUMNS: usize = 16;

pub struct Chart {
    pub heading: String,
    /// What the figures are.
    pub measure: String,
    /// The first is the failure without a protection.
    pub bars: Vec<Bar>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Bar {
    pub title: String,
    /// Empty while there is none.
    pub figure: String,
    /// Of the longest bar.
    pub percent: u8,
    /// What the figure alone would hide.
    pub note: String,
    pub meaning: Meaning,
}

impl Chart {
    #[must_use]
    pub fn new(locale: &Locale, plan: &Plan, comparison: &Comparison) -> Self {
        let cost = comparison.cost();
        let baseline = &comparison.baseline;
        let longest = comparison.outcomes().map(|it| size(cost, it)).max().unwrap_or(0).max(1);

        let bar = |title: String, outcome: &Outcome| {
            // Two runs differ by a few percent anyway, since heartbeats and probes fall differently.
            let helps = size(cost, outcome) * 10 <= size(cost, baseline) * 8;
            Bar {
                title,
                figure: figure(locale, cost, outcome),
                percent: (size(cost, outcome) * 100)
                    .div_ceil(longest)
                    .try_into()
                    .expect("none is longer"),
                note: note(locale, cost, outcome),
                meaning: match outcome.stop {
                    Some(stop) if cost == Cost::Stopping && stop.was_killed => Meaning::Bad,
                    _ if helps => Meaning::Good,
                    _ => Meaning::Bad,
                },
            }
        };

        let others = comparison.alternatives.iter().map(|Alternative { protection, result }| {
            let title = plan.fill(locale.read(&protection.title));
            let note = match result {
                Some(Ok(outcome)) => return bar(title, outcome),
                Some(Err(error)) => {
                    locale.sentence("lab-note-impossible", &[("error", &error.to_string())])
                }
                None => locale.text("lab-note-trying"),
            };
            Bar { title, figure: String::new(), percent: 0, note, meaning: Meaning::Muted }
        });

        let first =
            locale.text(if baseline.was_treated { "lab-your-run" } else { "lab-unchanged" });
        Self {
            heading: locale.text("lab-same-with"),
            measure: locale.text(measure(cost)),
            bars: [bar(first, baseline)].into_iter().chain(others).collect(),
        }
    }

    /// As lines for a terminal. A screen reader is better off without the bars.
    #[must_use]
    pub fn lines(&self, has_bars: bool) -> Vec<String> {
        let widest =
            |part: fn(&Bar) -> &str| self.bars.iter().map(|it| part(it).width()).max().unwrap_or(0);
        let titles = (widest(|bar| &bar.title) + 2).max(self.heading.width());
        let figures = widest(|bar| &bar.figure);

        let gap = |columns: usize| " ".repeat(columns);
        let head =
            format!("{}{}  {}", self.heading, gap(titles - self.heading.width()), self.measure);
        let rows = self.bars.iter().map(|bar| {
            let Bar { title, figure, note, .. } = bar;
            let drawn = "█".repeat(if has_bars { bar.columns(TEXT_BAR_COLUMNS) } else { 0 });
            let gap = gap(titles - title.width() + figures - figure.width());
            format!("  {title}{gap}{figure}  {}", format!("{drawn} {note}").trim())
                .trim_end()
                .to_owned()
        });
        [head].into_iter().chain(rows).collect()
    }
}

impl Bar {
    /// Its length where the longest has this many columns.
    #[must_use]
    pub fn columns(&self, longest: usize) -> usize {
        (usize::from(self.percent) * longest).div_ceil(100)
    }
}

fn measure(cost: Cost) -> &'static str {
    match cost {
        Cost::Requests => "lab-by-requests",
        Cost::Recovery => "lab-by-recovery",
        Cost::Outage => "lab-by-outage",
        Cost::Stopping => "lab-by-stopping",
        Cost::Api => "lab-by-api",
        Cost::Data => "lab-by-data",
        Cost::Check => "lab-by-check",
    }
}

/// In requests or in seconds.
fn size(cost: Cost, outcome: &Outcome) -> u64 {
    match cost {
        Cost::Requests => outcome.requests_lost,
        Cost::Recovery => whole_seconds(outcome.recovered_after.unwrap_or(outcome.watched)),
        Cost::Outage => whole_seconds(outcome.outage),
        Cost::Stopping => outcome.stop.map_or(0, |stop| whole_seconds(stop.took)),
        Cost::Api => whole_seconds(outcome.read_only),
        Cost::Data | Cost::Check => outcome.has_check_failed.into(),
    }
}

fn figure(locale: &Locale, cost: Cost, outcome: &Outcome) -> String {
    match (cost, outcome.has_check_failed) {
        (Cost::Requests, _) => count(outcome.requests_lost),
        (Cost::Recovery, _) if outcome.is_open => format!("> {}", time(locale, outcome.watched)),
        (Cost::Recovery, _) if outcome.recovered_after.is_none() => locale.text("lab-never"),
        (Cost::Data, true) => locale.text("lab-data-lost"),
        (Cost::Data, false) => locale.text("lab-data-kept"),
        (Cost::Check, true) => locale.text("lab-check-fails"),
        (Cost::Check, false) => locale.text("lab-check-works"),
        _ => time(locale, podlab_engine::SimDuration::from_secs(size(cost, outcome))),
    }
}

fn note(locale: &Locale, cost: Cost, outcome: &Outcome) -> String {
    let lasts = outcome.recovered_after.is_none();
    match cost {
        Cost::Stopping if let Some(stop) = outcome.stop => {
            locale.with("lab-note-exit", &[("code", stop.code.into())])
        }
        Cost::Recovery if outcome.requests_lost > 0 => {
            locale.sentence("lab-note-lost", &[("lost", &count(outcome.requests_lost))])
        }
        Cost::Recovery | Cost::Data | Cost::Check => String::new(),
        Cost::Requests if lasts && outcome.requests_lost > 0 => {
            locale.sentence("lab-note-lasts", &[("time", &time(locale, outcome.watched))])
        }
        _ if lasts => locale.text("lab-note-stuck"),
        _ if outcome.has_check_failed => locale.text("lab-note-check"),
        _ => String::new(),
    }
}
