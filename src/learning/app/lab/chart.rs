//! A comparison of protections as a small bar chart.

use podlab_engine::SimDuration;
use podlab_lab::{Alternative, Comparison, Conclusion, Effect, HarmKind, Outcome, Range};
use podlab_scenario::failure::{Cost, Plan, Protection};
use schemars::JsonSchema;
use serde::Serialize;
use unicode_width::UnicodeWidthStr;

use super::report::Sentence;
use super::words::{count, time};
use crate::locale::{Locale, LocaleExt};
use crate::symbols::Meaning;

const TEXT_BAR_COLUMNS: usize = 16;

pub struct Chart {
    pub heading: String,
    /// What the figures are.
    pub measure: String,
    /// The first is the failure without a protection.
    pub bars: Vec<Bar>,
    /// `None` while rows are missing.
    pub conclusion: Option<Sentence>,
    /// Whether the conclusion says it all, and stands in the place of the bars.
    pub is_needless: bool,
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
        let unchanged =
            if plan.repeat.is_some() { "lab-no-further-change" } else { "lab-unchanged" };
        let mut first = Bar::of(locale, locale.text(unchanged), comparison, None);
        let measure = locale.text(measure(comparison.scale().cost));

        // These notes say why the first row differs from the account.
        let needs_note = first.note.is_empty();
        let own = comparison.scale().range(std::slice::from_ref(&comparison.baseline)).most;
        let Range { least, most } = comparison.scale().range(comparison.scale().reference);
        if needs_note && comparison.is_faster_than_account() {
            first.note = locale.text("lab-note-cached");
        } else if needs_note
            && comparison.scale().cost == Cost::Requests
            && !(least..=most).contains(&own)
        {
            first.note = locale.text("lab-note-other-instants");
        }

        let others = comparison.alternatives.iter().map(|alternative| {
            let title = plan.fill(locale.read(&alternative.protection.title));
            let note = match alternative.row.result() {
                Some(Ok(_)) => return Bar::of(locale, title, comparison, Some(alternative)),
                Some(Err(error)) => {
                    locale.sentence("lab-note-impossible", &[("error", &error.to_string())])
                }
                None => locale.text("lab-note-trying"),
            };
            Bar::without_figure(title, note)
        });

        let conclusion = comparison.conclusion();
        let mut last = conclusion.map(|it| conclude(locale, plan, it));
        let neighbours = Vec::from_iter(comparison.neighbours().iter().map(|key| &*key.name));
        if let (Some(last), Some(workload)) = (&mut last, comparison.protected_workload()) {
            let id = if neighbours.is_empty() { "lab-end-alone" } else { "lab-end-neighbours" };
            let others = neighbours.join(&locale.text("end-separator"));
            let values = [("first", &*last.text), ("name", &workload.name), ("others", &others)];
            last.text = locale.sentence(id, &values);
        }
        Self {
            heading: locale.text("lab-same-with"),
            measure,
            bars: [first].into_iter().chain(others).collect(),
            conclusion: last,
            is_needless: matches!(conclusion, Some(Conclusion::Harmless))
                || comparison.alternatives.is_empty(),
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
    fn without_figure(title: String, note: String) -> Self {
        Self { title, figure: String::new(), percent: 0, note, meaning: Meaning::Muted }
    }

    /// Without an alternative, it is the failure with nothing changed.
    fn of(
        locale: &Locale,
        title: String,
        comparison: &Comparison,
        alternative: Option<&Alternative>,
    ) -> Self {
        let own = alternative.and_then(|it| it.row.outcomes());
        let effect = own.map(|outcomes| comparison.scale().effect(outcomes));
        let is_same_size = |it| {
            comparison.scale().effect_on_size(it) == Effect::Same
                && !comparison.scale().ends_loss(it)
        };

        let outcomes = own.unwrap_or(comparison.scale().reference);
        let (range, typical) =
            (comparison.scale().range(outcomes), comparison.scale().typical(outcomes));
        let longest =
            comparison.rows().map(|it| comparison.scale().range(it).most).fold(1, u64::max);
        let percent = (range.most * 100).div_ceil(longest).try_into().expect("none is longer");
        if effect == Some(Effect::Same) && own.is_some_and(is_same_size) {
            return Self {
                percent,
                ..Self::without_figure(title, locale.text("lab-no-difference"))
            };
        }

        Self {
            title,
            figure: figure(locale, comparison.scale().cost, range, &typical),
            percent,
            note: note(locale, comparison, &typical, alternative.map(|it| &it.protection)),
            meaning: match effect {
                Some(Effect::Better) => Meaning::Good,
                Some(Effect::Same) if comparison.scale().ends_loss(outcomes) => Meaning::Text,
                _ => Meaning::Bad,
            },
        }
    }

    /// Its length where the longest has this many columns. In text, a row without a figure has only its note.
    #[must_use]
    pub fn columns(&self, longest: usize) -> usize {
        if self.figure.is_empty() {
            return 0;
        }
        (usize::from(self.percent) * longest).div_ceil(100)
    }
}

pub(super) fn measure(cost: Cost) -> &'static str {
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

pub(super) fn figure(locale: &Locale, cost: Cost, range: Range, typical: &Outcome) -> String {
    let amount = |size| match cost {
        Cost::Requests => count(size),
        _ => time(locale, SimDuration::from_secs(size)),
    };

    match (cost, typical.has(&HarmKind::CommandFailed)) {
        (Cost::Recovery, _) if typical.is_open => format!("> {}", time(locale, typical.watched)),
        (Cost::Recovery, _) if typical.recovered_after.is_none() => locale.text("lab-never"),
        (Cost::Data, true) => locale.text("lab-data-lost"),
        (Cost::Data, false) => locale.text("lab-data-kept"),
        (Cost::Check, true) => locale.text("lab-check-fails"),
        (Cost::Check, false) => locale.text("lab-check-works"),
        _ if range.least == range.most => amount(range.most),
        _ => locale.sentence(
            "lab-range",
            &[("least", &amount(range.least)), ("most", &amount(range.most))],
        ),
    }
}

fn note(
    locale: &Locale,
    comparison: &Comparison,
    outcome: &Outcome,
    protection: Option<&Protection>,
) -> String {
    let timed = |id, span| locale.sentence(id, &[("time", &time(locale, span))]);
    let lasts = outcome.recovered_after.is_none();
    match comparison.scale().cost {
        _ if outcome.has(&HarmKind::DataLost) && !comparison.baseline.has(&HarmKind::DataLost) => {
            locale.text("brief-data-lost")
        }
        Cost::Stopping if let Some(stop) = outcome.stop => {
            locale.with("lab-note-exit", &[("code", stop.code.into())])
        }
        Cost::Recovery | Cost::Check | Cost::Api if outcome.requests_lost.own > 0 => {
            locale.sentence("lab-note-also-lost", &[("lost", &count(outcome.requests_lost.own))])
        }
        // The figure of a cure is mostly its own delay.
        _ if let Some((delay, recovery)) =
            protection.and_then(|it| it.after).zip(outcome.recovered_after)
            && recovery >= delay.0 =>
        {
            timed("lab-note-after-cure", recovery.saturating_sub(delay.0))
        }
        Cost::Recovery | Cost::Data | Cost::Check => String::new(),
        Cost::Requests if lasts && outcome.requests_lost.own > 0 => {
            let is_cut = comparison.baseline.recovered_after.is_none();
            timed(
                "lab-note-lasts",
                if is_cut { comparison.baseline.watched } else { outcome.watched },
            )
        }
        _ if lasts => locale.text("lab-note-stuck"),
        _ if outcome.has(&HarmKind::CommandFailed) => locale.text("lab-note-check"),
        _ => String::new(),
    }
}

fn conclude(locale: &Locale, plan: &Plan, conclusion: Conclusion<'_>) -> Sentence {
    let (id, protection, meaning) = match conclusion {
        Conclusion::Harmless => ("lab-end-harmless", None, Meaning::Text),
        Conclusion::Prevents(it) => ("lab-end-prevents", Some(it), Meaning::Good),
        Conclusion::Shields(it) => ("lab-end-shields", Some(it), Meaning::Good),
        Conclusion::Ends(it) => ("lab-end-ends", Some(it), Meaning::Text),
        Conclusion::HelpsMost(it) => ("lab-end-helps-most", Some(it), Meaning::Text),
        Conclusion::OnlyCures(it) => ("lab-end-only-cures", Some(it), Meaning::Text),
        Conclusion::LosesData => ("lab-end-loses-data", None, Meaning::Bad),
        Conclusion::MayHelp(it) => ("lab-end-may-help", Some(it), Meaning::Text),
        Conclusion::AlwaysKilled => ("lab-end-always-killed", None, Meaning::Text),
        Conclusion::NothingHelps => ("lab-end-nothing-helps", None, Meaning::Text),
        Conclusion::NothingOffered => ("lab-end-nothing-offered", None, Meaning::Text),
    };
    let title = protection.map_or_else(String::new, |it| plan.fill(locale.read(&it.title)));
    Sentence::new(locale.sentence(id, &[("title", &title)]), meaning)
}
