//! The runs of one timeline side by side: a column for each set-up, and a row for each cost that any has.

use podlab_engine::SortedSet;
use podlab_lab::variants::Column;
use podlab_lab::{HarmKind, Item, Outcome, Programme, Verdict, whole_seconds};
use podlab_scenario::failure::{Plan, Protection};
use podlab_scenario::schedule::Deed;

use super::report::Sentence;
use super::results::{self, Summary};
use super::table::Table;
use super::words::{count, time};
use crate::locale::{Locale, LocaleExt};
use crate::symbols::Meaning;

/// The runs of one set-up. There are none if it could not be played.
pub struct SetUp<'p> {
    pub name: String,
    pub runs: Vec<&'p Programme>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Cost {
    Lost,
    Latency,
    NoReadyPod,
    NoChanges,
    Crashes,
    Stop,
    ExitCode,
    Data,
    Recovery,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reading {
    Figure(u64),
    Never,
    Unknown,
}

impl Cost {
    const ALL: [Self; 9] = [
        Self::Lost,
        Self::Latency,
        Self::NoReadyPod,
        Self::NoChanges,
        Self::Crashes,
        Self::Stop,
        Self::ExitCode,
        Self::Data,
        Self::Recovery,
    ];

    fn name(self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::Latency => "latency",
            Self::NoReadyPod => "no-pod",
            Self::NoChanges => "no-changes",
            Self::Crashes => "crashes",
            Self::Stop => "stop",
            Self::ExitCode => "exit-code",
            Self::Data => "data",
            Self::Recovery => "recovery",
        }
    }

    fn read(self, outcome: &Outcome) -> Reading {
        let crashes = outcome
            .harms
            .iter()
            .map(|it| if let HarmKind::Crashed { times } = it.kind { times as u64 } else { 0 });
        let figure = match self {
            Self::Lost => outcome.requests_lost.value().ok(),
            Self::Latency => outcome.latency_millis,
            Self::NoReadyPod => Some(outcome.seconds_without_pod.own),
            Self::NoChanges => outcome.seconds_without_changes.value().ok(),
            Self::Crashes => Some(crashes.sum()),
            Self::Stop => outcome.stop.map(|it| whole_seconds(it.took)),
            Self::ExitCode => outcome.stop.map(|it| it.code.unsigned_abs().into()),
            Self::Data => Some(outcome.has(&HarmKind::DataLost).into()),
            Self::Recovery if outcome.recovered_after.is_none() => return Reading::Never,
            Self::Recovery => outcome.recovered_after.map(whole_seconds),
        };
        figure.map_or(Reading::Unknown, Reading::Figure)
    }

    /// The repeats of an entry add up their losses and crashes. Of any other cost, the worst counts.
    fn of_all(self, outcomes: &[Option<&Outcome>]) -> Reading {
        let readings = outcomes.iter().map(|it| it.map_or(Reading::Unknown, |it| self.read(it)));
        let total = readings.reduce(|all, own| match (all, own) {
            (Reading::Figure(all), Reading::Figure(own))
                if matches!(self, Self::Lost | Self::Crashes) =>
            {
                Reading::Figure(all + own)
            }
            (Reading::Figure(1..), Reading::Unknown) => all,
            _ => all.max(own),
        });
        total.unwrap_or(Reading::Unknown)
    }

    fn is_news(self, outcome: &Outcome) -> bool {
        match self {
            Self::Latency => {
                outcome.harms.iter().any(|it| matches!(it.kind, HarmKind::Slow { .. }))
            }
            _ => matches!(self.read(outcome), Reading::Figure(1..) | Reading::Never),
        }
    }

    /// `3 to 5 s`
    fn text(self, locale: &Locale, readings: &SortedSet<Reading>) -> String {
        let word = |reading: &Reading, has_unit: bool| match (*reading, self) {
            (Reading::Unknown, _) => "?".to_owned(),
            (Reading::Never, _) => locale.text("variants-no-recovery"),
            (Reading::Figure(0), Self::Data) => locale.text("lab-data-kept"),
            (Reading::Figure(_), Self::Data) => locale.text("lab-data-lost"),
            (Reading::Figure(figure), Self::Lost | Self::Crashes | Self::ExitCode) => count(figure),
            (Reading::Figure(figure), _) if !has_unit => count(figure),
            (Reading::Figure(figure), Self::Latency) => format!("{} ms", count(figure)),
            (Reading::Figure(figure), _) => {
                locale.with("lab-seconds", &[("seconds", figure.into())])
            }
        };
        match readings.first().zip(readings.last()) {
            None => "-".to_owned(),
            Some((least, most @ Reading::Figure(_)))
                if least != most && !matches!(self, Self::Data | Self::ExitCode) =>
            {
                locale.sentence(
                    "lab-range",
                    &[("least", &word(least, false)), ("most", &word(most, true))],
                )
            }
            Some(_) => Vec::from_iter(readings.iter().map(|it| word(it, true))).join(", "),
        }
    }
}

/// The name of the variant that has a protection.
#[must_use]
pub fn name_of(locale: &Locale, plan: &Plan, protection: &Protection) -> String {
    let title = plan.fill(locale.read(&protection.title));
    match plan.site.focus() {
        Some(workload) if protection.masters.is_none() => format!("{}: {title}", workload.name),
        _ => title,
    }
}

#[must_use]
pub fn heading(locale: &Locale, column: &Column) -> String {
    column.variant.as_ref().map_or_else(|| locale.text("variants-as-it-is"), |it| it.name.clone())
}

#[must_use]
pub fn set_ups<'p>(locale: &Locale, columns: &'p [Column]) -> Vec<SetUp<'p>> {
    let set_up = |it: &'p Column| SetUp {
        name: heading(locale, it),
        runs: it.runs().into_iter().flatten().collect(),
    };
    columns.iter().map(set_up).collect()
}

/// The rows are those of the entries of `played`.
#[must_use]
pub fn table(locale: &Locale, played: &Programme, set_ups: &[SetUp<'_>]) -> Table {
    let mut sheet = Sheet { locale, set_ups, rows: Vec::new() };
    let mut seen = SortedSet::new();
    for item in played.items.iter().filter(|it| seen.insert(it.cue.entry)) {
        let (entry, start) = (item.cue.entry, sheet.rows.len());
        let mut runs = set_ups.iter().flat_map(|it| &it.runs);
        if !runs.any(|run| repeats(run, entry).any(Item::is_failure)) {
            continue;
        }

        for cost in Cost::ALL {
            sheet.add_cost(cost, false, &|run| {
                repeats(run, entry).map(|it| Some(&it.account()?.outcome)).collect()
            });
        }
        sheet.add_verdicts(&item.verdicts(), &|run| {
            repeats(run, entry).flat_map(Item::verdicts).collect()
        });
        if sheet.rows.len() > start {
            // Each set-up finds its own target, unless the file names one.
            let name = match &item.cue.deed {
                Deed::Break(wanted) => format!(
                    "{} {}",
                    Summary::of(locale, item).name,
                    wanted.target.as_deref().unwrap_or("")
                ),
                _ => results::title(locale, played, item),
            };
            sheet.rows.insert(
                start,
                vec![Sentence::new(format!("{} {name}", results::clock(item)), Meaning::Text)],
            );
        }
    }

    sheet.add_whole(played);
    sheet.finish()
}

/// Only the costs of the whole run, which can be compared whatever the timelines are.
#[must_use]
pub fn table_of_totals(locale: &Locale, set_ups: &[SetUp<'_>]) -> Table {
    let mut sheet = Sheet { locale, set_ups, rows: Vec::new() };
    for cost in Cost::ALL {
        sheet.add_cost(cost, cost == Cost::Lost, &whole);
    }
    sheet.add_score();
    sheet.finish()
}

fn repeats(run: &Programme, entry: usize) -> impl Iterator<Item = &Item> {
    run.items.iter().filter(move |it| it.cue.entry == entry)
}

fn whole(run: &Programme) -> Vec<Option<&Outcome>> {
    vec![run.whole.as_ref().map(|it| &it.outcome)]
}

struct Sheet<'a> {
    locale: &'a Locale,
    set_ups: &'a [SetUp<'a>],
    rows: Vec<Vec<Sentence>>,
}

impl Sheet<'_> {
    fn add(&mut self, name: String, cell: &dyn Fn(&[&Programme]) -> Sentence) {
        let mut row = vec![Sentence::new(name, Meaning::Muted)];
        for SetUp { runs, .. } in self.set_ups {
            row.push(if runs.is_empty() {
                Sentence::new("-".to_owned(), Meaning::Muted)
            } else {
                cell(runs)
            });
        }
        self.rows.push(row);
    }

    /// A cell is good or bad if its range lies clear of that of the first column.
    fn add_cost(
        &mut self,
        cost: Cost,
        is_due: bool,
        outcomes: &dyn Fn(&Programme) -> Vec<Option<&Outcome>>,
    ) {
        let mut all =
            self.set_ups.iter().flat_map(|it| &it.runs).flat_map(|run| outcomes(run)).flatten();
        if !is_due && !all.any(|it| cost.is_news(it)) {
            return;
        }

        let readings = |runs: &[&Programme]| {
            SortedSet::from_iter(runs.iter().map(|run| cost.of_all(&outcomes(run))))
        };
        let is_below = |one: &SortedSet<Reading>, other: &SortedSet<Reading>| match (
            one.last(),
            other.first(),
        ) {
            (Some(Reading::Figure(most)), Some(Reading::Figure(least))) => {
                most + least / 10 + u64::from(*most > 0) < *least
            }
            (most, least) => {
                matches!((most, least), (Some(Reading::Figure(_)), Some(Reading::Never)))
            }
        };
        let (locale, first) = (self.locale, readings(&self.set_ups[0].runs));
        self.add(locale.sentence("variants-cost", &[("cost", cost.name())]), &|runs| {
            let own = readings(runs);
            let meaning = match (is_below(&own, &first), is_below(&first, &own)) {
                // A longer stop may be just what a cleanup needs.
                _ if cost == Cost::Stop => Meaning::Text,
                (true, _) => Meaning::Good,
                (_, true) => Meaning::Bad,
                _ => Meaning::Text,
            };
            Sentence::new(cost.text(locale, &own), meaning)
        });
    }

    /// A row for each expectation that some run has missed.
    fn add_verdicts(
        &mut self,
        expected: &[Verdict],
        verdicts: &dyn Fn(&Programme) -> Vec<Verdict>,
    ) {
        let locale = self.locale;
        for expectation in expected {
            let missed = |runs: &[&Programme]| {
                let first = |run: &&Programme| {
                    verdicts(run).into_iter().find(|it| it.cost == expectation.cost && !it.is_met())
                };
                Vec::from_iter(runs.iter().filter_map(first))
            };
            if self.set_ups.iter().all(|it| missed(&it.runs).is_empty()) {
                continue;
            }

            self.add(results::expectation(locale, expectation), &|runs| {
                let missed = missed(runs);
                let (id, meaning) = match missed.len() {
                    0 => ("variants-met", Meaning::Good),
                    count if count < runs.len() => ("variants-partly-met", Meaning::Warning),
                    _ if missed.iter().all(|it| it.measured.is_err()) => {
                        ("experiment-not-measured", Meaning::Warning)
                    }
                    _ => ("variants-missed", Meaning::Bad),
                };
                Sentence::new(
                    locale.with(
                        id,
                        &[
                            ("met", (runs.len() - missed.len()).into()),
                            ("count", runs.len().into()),
                        ],
                    ),
                    meaning,
                )
            });
        }
    }

    fn add_whole(&mut self, played: &Programme) {
        let (start, expected) = (self.rows.len(), played.verdicts_of_whole());
        self.add_cost(Cost::Lost, !played.recording().clients.is_empty(), &whole);
        self.add_cost(Cost::Latency, expected.iter().any(|it| it.cost == "latencyP99"), &whole);
        self.add_verdicts(&expected, &Programme::verdicts_of_whole);
        self.add_score();
        if self.rows.len() > start {
            self.rows.insert(
                start,
                vec![Sentence::new(self.locale.text("experiment-whole-run"), Meaning::Text)],
            );
        }
    }

    /// How many expectations the worst run has met.
    fn add_score(&mut self) {
        let locale = self.locale;
        if self.set_ups.iter().flat_map(|it| &it.runs).all(|run| run.verdicts().is_empty()) {
            return;
        }
        self.add(locale.text("variants-expectations"), &|runs| {
            let count = runs[0].verdicts().len();
            let met = runs
                .iter()
                .map(|run| run.verdicts().iter().filter(|it| it.is_met()).count())
                .fold(count, usize::min);
            let text =
                locale.with("variants-score", &[("met", met.into()), ("count", count.into())]);
            Sentence::new(text, if met == count { Meaning::Good } else { Meaning::Bad })
        });
    }

    fn finish(self) -> Table {
        let names = self.set_ups.iter().map(|it| it.name.clone());
        Table { headings: [String::new()].into_iter().chain(names).collect(), rows: self.rows }
    }
}

/// How to read the table, and why a variant has no figure.
#[must_use]
pub fn notes(locale: &Locale, played: &Programme, columns: &[Column]) -> Vec<Sentence> {
    let length = time(locale, played.recording().period().length());
    let mut notes = vec![Sentence::new(
        locale.sentence("variants-legend", &[("time", &length)]),
        Meaning::Muted,
    )];
    for column in &columns[1..] {
        let reason = match column.runs() {
            Err(error) => Some(error.to_string()),
            Ok(runs) => runs.iter().find_map(|run| {
                let error = run.items.iter().find_map(Item::error).map(ToString::to_string);
                let unmeasured = run
                    .verdicts()
                    .into_iter()
                    .find(|it| it.measured.is_err() && it.cost != "check");
                let cause =
                    run.last_causes.first().filter(|_| run.last_causes != played.last_causes);
                let ending = cause.map(|it| {
                    format!("{} {}", results::ending(locale, run)[0].text, locale.finding(it))
                });
                error
                    .or(unmeasured.map(|it| results::verdict_sentence(locale, &it).text))
                    .or(ending)
            }),
        };
        if let Some(reason) = reason {
            let text = format!(
                "{}: {}",
                heading(locale, column),
                played.recording().secrets.hide(&reason)
            );
            notes.push(Sentence::new(text, Meaning::Warning));
        }
    }
    notes
}

/// The variants as lines for `spec.variants`.
#[must_use]
pub fn listing<'c>(
    played: &Programme,
    columns: impl IntoIterator<Item = &'c Column>,
) -> Vec<String> {
    let mut lines = Vec::new();
    for variant in columns.into_iter().flat_map(|it| &it.variant) {
        lines.push(format!("- name: {}", serde_json::json!(variant.name)));
        lines.extend(
            variant.cluster.iter().map(|(field, value)| format!("  cluster: {{{field}: {value}}}")),
        );
        lines.extend(variant.patches.first().map(|_| "  patches:".to_owned()));
        lines.extend(variant.patches.iter().map(|patch| {
            if patch["kind"] == "Secret" {
                format!("  # Secret {}: ***", patch["metadata"]["name"])
            } else {
                format!("  - {patch}")
            }
        }));
        lines.extend(variant.commands.iter().map(|command| format!("  # {command}")));
    }
    lines.iter().map(|it| played.recording().secrets.hide(it)).collect()
}
