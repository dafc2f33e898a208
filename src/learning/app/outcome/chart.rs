//! A comparison of fixes as a table, whose first column is also drawn as bars.

use podlab_engine::SimDuration;
use podlab_lab::{Assumption, Column, Comparison, Conclusion, Effect, HarmKind, Outcome, Range};
use podlab_scenario::failure::{Cost, Plan};
use schemars::JsonSchema;
use serde::Serialize;
use unicode_width::UnicodeWidthStr;

use super::assumptions;
use super::report::Sentence;
use super::words::{count, time};
use crate::locale::Locale;
use crate::symbols::Meaning;

const TEXT_BAR_COLUMNS: usize = 16;

pub struct Chart {
    pub heading: String,
    /// What the figures are.
    pub measure: String,
    /// The headings of the further columns.
    pub other_measures: Vec<String>,
    /// The first is the failure without a protection.
    pub bars: Vec<Bar>,
    /// Why the first row differs from the result above it, and what only the rows assume.
    pub remarks: Vec<String>,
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
    /// The further columns with their headings, or why there is no figure.
    pub note: String,
    /// One for each further column.
    #[serde(skip)]
    pub cells: Vec<String>,
    pub meaning: Meaning,
}

impl Chart {
    #[must_use]
    pub fn new(locale: &Locale, plan: &Plan, comparison: &Comparison) -> Self {
        let unchanged =
            if plan.repeat.is_some() { "lab-no-further-change" } else { "lab-unchanged" };
        let columns = comparison.columns();
        let first = Bar::of(locale, locale.text(unchanged), comparison, &columns, None);

        let others = comparison.alternatives.iter().map(|alternative| {
            let title = plan.fill(locale.read(&alternative.protection.title));
            let note = match alternative.row.result() {
                Some(Ok(runs)) => return Bar::of(locale, title, comparison, &columns, Some(runs)),
                Some(Err(error)) => {
                    locale.sentence("lab-note-impossible", &[("error", &error.to_string())])
                }
                None => locale.text("lab-note-trying"),
            };
            Bar::without_figure(title, note)
        });

        let conclusion = comparison.conclusion();
        let is_needless = matches!(conclusion, Some(Conclusion::Harmless | Conclusion::CannotTell))
            || comparison.alternatives.is_empty();
        Self {
            heading: match comparison.protected_workload() {
                Some(workload) => locale.sentence("lab-fixes-for", &[("name", &workload.name)]),
                None => locale.text("lab-same-with"),
            },
            measure: heading(locale, columns[0]),
            other_measures: columns[1..].iter().map(|column| heading(locale, *column)).collect(),
            bars: [first].into_iter().chain(others).collect(),
            remarks: [on_baseline, on_neighbours, on_blocker, on_data]
                .into_iter()
                .filter_map(|remark| remark(locale, comparison))
                .collect(),
            conclusion: conclusion.map(|found| conclude(locale, plan, comparison, &found)),
            is_needless,
        }
    }

    /// For an application to which podlab itself has added what fails. Nothing is recommended.
    #[must_use]
    pub fn withheld(self, locale: &Locale) -> Self {
        let conclusion = Sentence::new(locale.text("lab-end-demonstration"), Meaning::Text);
        Self { conclusion: Some(conclusion), is_needless: true, ..self }
    }

    /// As lines for a terminal. A screen reader is better off without the bars.
    #[must_use]
    pub fn lines(&self, has_bars: bool) -> Vec<String> {
        let widest =
            |part: fn(&Bar) -> &str| self.bars.iter().map(|it| part(it).width()).max().unwrap_or(0);
        let titles = (widest(|bar| &bar.title) + 2).max(self.heading.width());
        let figures = widest(|bar| &bar.figure);

        let gap = |columns: usize| " ".repeat(columns);
        let column_width = |(index, name): (usize, &String)| {
            let cells = self.bars.iter().filter_map(|bar| bar.cells.get(index));
            cells.map(|cell| cell.width()).fold(name.width(), usize::max)
        };
        let widths = Vec::from_iter(self.other_measures.iter().enumerate().map(column_width));
        let aligned = |cells: &[String]| {
            let each = cells.iter().zip(&widths);
            String::from_iter(
                each.map(|(cell, own)| format!("  {}{cell}", gap(own - cell.width()))),
            )
        };

        let (heading, measure) = (&self.heading, &self.measure);
        let others = aligned(&self.other_measures);
        let head = format!("{heading}{}  {measure}{others}", gap(titles - heading.width()));
        let rows = self.bars.iter().map(|bar| {
            let Bar { title, figure, note, cells, .. } = bar;
            let drawn = "█".repeat(if has_bars { bar.columns(TEXT_BAR_COLUMNS) } else { 0 });
            let (figures, rest) = match cells[..] {
                [] if figure.is_empty() => (0, note.clone()),
                [] => (figures, format!("  {}", format!("{drawn} {note}").trim())),
                _ => (figures.max(measure.width()), aligned(cells)),
            };
            let gap = gap(titles - title.width() + figures - figure.width());
            format!("  {title}{gap}{figure}{rest}").trim_end().to_owned()
        });
        [head].into_iter().chain(rows).collect()
    }
}

impl Bar {
    fn without_figure(title: String, note: String) -> Self {
        Self {
            title,
            figure: String::new(),
            percent: 0,
            note,
            cells: Vec::new(),
            meaning: Meaning::Muted,
        }
    }

    /// Without outcomes of its own, it is the baseline.
    fn of(
        locale: &Locale,
        title: String,
        comparison: &Comparison,
        columns: &[Column],
        own: Option<&[Outcome]>,
    ) -> Self {
        let scale = comparison.scale();
        let outcomes = own.unwrap_or(scale.reference);
        let longest = comparison.rows().map(|row| scale.range(row).most).fold(1, u64::max);
        let percent = (scale.range(outcomes).most * 100).div_ceil(longest);

        let cell = |column: &Column| {
            let range = column.range(scale, outcomes);
            match column {
                Column::Size(cost) => figure(locale, *cost, range, &scale.typical(outcomes)),
                _ => locale.text(flag(range)),
            }
        };
        let cells = Vec::from_iter(columns[1..].iter().map(cell));
        let labelled = columns[1..].iter().zip(&cells);
        // A harm that every run had, or none, needs no yes or no.
        let labelled = labelled.filter_map(|(column, cell)| {
            let (name, range) = (heading(locale, *column), column.range(scale, outcomes));
            match column {
                Column::Size(_) => Some(format!("{name}: {cell}")),
                _ if range.most == 0 => None,
                _ if range.least == 0 => Some(format!("{name}: {cell}")),
                _ => Some(name),
            }
        });
        Self {
            title,
            figure: cell(&columns[0]),
            percent: percent.try_into().expect("none is longer"),
            note: Vec::from_iter(labelled).join(&locale.text("end-separator")),
            cells,
            meaning: match own.map(|outcomes| scale.effect(outcomes)) {
                Some(Effect::Better) => Meaning::Good,
                Some(Effect::Same) => Meaning::Text,
                Some(Effect::Worse) | None => Meaning::Bad,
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

pub(crate) fn measure(cost: Cost) -> &'static str {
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

pub(crate) fn figure(locale: &Locale, cost: Cost, range: Range, typical: &Outcome) -> String {
    let amount = |size| match cost {
        Cost::Requests => count(size),
        _ => time(locale, SimDuration::from_secs(size)),
    };

    match (cost, typical.has(&HarmKind::CommandFailed)) {
        (Cost::Recovery, _) if typical.recovered_after.is_none() => {
            format!("> {}", amount(range.least))
        }
        (Cost::Stopping, _) if typical.stop.is_some_and(|stop| stop.was_killed) => {
            format!("> {}", amount(range.least))
        }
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

fn heading(locale: &Locale, column: Column) -> String {
    locale.text(match column {
        Column::Size(cost) => measure(cost),
        Column::Unrecovered => "lab-by-lasting",
        Column::DataLost => "brief-data-lost",
        Column::Killed => "lab-all-killed",
        Column::CommandFailed => "brief-command-failed",
    })
}

/// Whether the runs of a row had a harm.
fn flag(range: Range) -> &'static str {
    match (range.least, range.most) {
        (_, 0) => "page-no",
        (0, _) => "lab-flag-some",
        _ => "page-yes",
    }
}

fn on_neighbours(locale: &Locale, comparison: &Comparison) -> Option<String> {
    let names = Vec::from_iter(comparison.neighbours().iter().map(|key| &*key.name));
    let others = names.join(&locale.text("end-separator"));
    (!names.is_empty()).then(|| locale.sentence("lab-note-neighbours", &[("others", &others)]))
}

fn on_blocker(locale: &Locale, comparison: &Comparison) -> Option<String> {
    Some(locale.sentence("lab-end-blocked", &[("name", &comparison.blocker()?.name)]))
}

fn on_data(locale: &Locale, comparison: &Comparison) -> Option<String> {
    let mut all = comparison.rows().flatten().flat_map(|outcome| &outcome.assumptions);
    let is_new = |own: &&Assumption| {
        matches!(own, Assumption::Data { .. }) && !comparison.baseline.assumptions.contains(own)
    };
    Some(assumptions::named(locale, all.find(is_new).into_iter())?.text)
}

fn on_baseline(locale: &Locale, comparison: &Comparison) -> Option<String> {
    let scale = comparison.scale();
    let own = scale.range(std::slice::from_ref(&comparison.baseline)).most;
    let Range { least, most } = scale.range(scale.reference);
    if comparison.is_faster_than_account() {
        return Some(locale.text("lab-note-cached"));
    }
    (!(least..=most).contains(&own)).then(|| locale.text("lab-note-other-instants"))
}

fn conclude(
    locale: &Locale,
    plan: &Plan,
    comparison: &Comparison,
    conclusion: &Conclusion<'_>,
) -> Sentence {
    let (text, meaning) = match conclusion {
        Conclusion::Harmless => (locale.text("lab-end-harmless"), Meaning::Text),
        Conclusion::CannotTell => (locale.text("lab-end-cannot-tell"), Meaning::Text),
        Conclusion::NothingOffered => (locale.text("lab-end-nothing-offered"), Meaning::Text),
        _ if plan.is_demonstration() => (locale.text("lab-end-demonstration"), Meaning::Text),
        Conclusion::NoWinner => (locale.text("lab-end-no-winner"), Meaning::Text),
        Conclusion::NothingHelps => {
            let cost = locale.text(measure(comparison.scale().cost));
            (locale.sentence("lab-end-nothing-helps", &[("measure", &cost)]), Meaning::Text)
        }
        Conclusion::Best(fixes) => {
            let titles = fixes.iter().map(|fix| plan.fill(locale.read(&fix.title)));
            let titles = Vec::from_iter(titles).join(&locale.text("picture-read-separator"));
            let mut text = locale.sentence("lab-end-best", &[("titles", &titles)]);
            // The title alone hides what a fix changes, and what it costs.
            if let [only] = fixes[..]
                && !only.say.is_empty()
            {
                text = format!("{text} {}", locale.read(&only.say));
            }
            (text, Meaning::Good)
        }
    };

    Sentence::new(text, meaning)
}
