//! The runs of one timeline side by side: a column for each set-up, and a row for each cost that any has.

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_lab::suggestions::{self, Origin};
use podlab_lab::variants::{Column, Variants};
use podlab_lab::{HarmKind, Item, Outcome, Programme, Range, Verdict, whole_seconds};
use podlab_model::yaml;
use podlab_scenario::schedule::Deed;
use podlab_scenario::variant::Variant;

use super::report::Sentence;
use super::results::{self, Summary};
use super::table::Table;
use super::verdict;
use super::words::{count, time};
use crate::locale::Locale;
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

    fn is_time(self) -> bool {
        matches!(self, Self::NoReadyPod | Self::NoChanges | Self::Stop | Self::Recovery)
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

/// The variants that podlab suggests, each named after what it changes.
#[must_use]
pub fn suggested(locale: &Locale, played: &Programme, settled: &Cluster) -> Vec<Variant> {
    suggestions::of(played, settled, &|origin| match origin {
        Origin::Remedy(advice) => locale.finding(advice).trim_end_matches(['.', '。']).to_owned(),
        Origin::Protection(plan, protection) => {
            let title = plan.fill(locale.read(&protection.title));
            match plan.site.focus() {
                Some(workload) if protection.masters.is_none() => {
                    format!("{}: {title}", workload.name)
                }
                _ => title,
            }
        }
    })
}

/// The baseline, the file's own variants, and the suggestions that have helped.
#[must_use]
pub(crate) fn shown(variants: &Variants) -> Vec<&Column> {
    let own = variants.columns.iter().filter(|column| !column.is_suggested);
    own.chain(variants.helpful()).collect()
}

#[must_use]
pub fn heading(locale: &Locale, column: &Column) -> String {
    column.variant.as_ref().map_or_else(|| locale.text("lab-unchanged"), |it| it.name.clone())
}

fn set_ups<'p>(locale: &Locale, columns: &[&'p Column]) -> Vec<SetUp<'p>> {
    let set_up = |column: &&'p Column| SetUp {
        name: heading(locale, column),
        runs: column.runs().iter().collect(),
    };
    columns.iter().map(set_up).collect()
}

/// Which rows a table has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Rows {
    All,
    Differing,
}

/// The rows are those of the entries of `played`.
fn table(locale: &Locale, played: &Programme, set_ups: &[SetUp<'_>], wanted: Rows) -> Table {
    let mut sheet = Sheet { locale, set_ups, wanted, rows: Vec::new() };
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
pub(crate) fn table_of_totals(locale: &Locale, set_ups: &[SetUp<'_>]) -> Table {
    let mut sheet = Sheet { locale, set_ups, wanted: Rows::All, rows: Vec::new() };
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
    wanted: Rows,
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
        if self.wanted == Rows::All || row[1..].iter().any(|cell| cell.text != row[1].text) {
            self.rows.push(row);
        }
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
                let [own, others] = [*most, *least].map(|size| Range { least: size, most: size });
                own.is_clearly_below(others, cost.is_time() && *most > 0)
            }
            (most, least) => {
                matches!((most, least), (Some(Reading::Figure(_)), Some(Reading::Never)))
            }
        };
        let (locale, first) = (self.locale, readings(&self.set_ups[0].runs));
        let differs = |set_up: &SetUp<'_>| {
            let own = readings(&set_up.runs);
            let is_exact = matches!(cost, Cost::Stop | Cost::ExitCode | Cost::Data);
            is_below(&own, &first)
                || is_below(&first, &own)
                || is_exact && own != first
                || own.last() == Some(&Reading::Figure(0)) && first.last() > own.last()
        };
        if self.wanted == Rows::Differing && !self.set_ups.iter().any(differs) {
            return;
        }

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
        for expectation in expected.iter().filter(|expectation| !expectation.is_mark()) {
            let missed = |runs: &[&Programme]| {
                let first = |run: &&Programme| {
                    verdicts(run).into_iter().find(|it| it.cost == expectation.cost && !it.is_met())
                };
                Vec::from_iter(runs.iter().filter_map(first))
            };
            if self.set_ups.iter().all(|it| missed(&it.runs).is_empty()) {
                continue;
            }

            self.add(verdict::expectation(locale, expectation), &|runs| {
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
        if played.items.is_empty() {
            self.add_health();
        }
        self.add_verdicts(&expected, &Programme::verdicts_of_whole);
        self.add_score();
        if self.rows.len() > start {
            self.rows.insert(
                start,
                vec![Sentence::new(self.locale.text("experiment-whole-run"), Meaning::Text)],
            );
        }
    }

    /// Without a timeline, all that can differ is whether the application works.
    fn add_health(&mut self) {
        let locale = self.locale;
        self.add(locale.text("variants-health"), &|runs| {
            let is_healthy = |run: &&Programme| {
                whole(run).iter().flatten().all(|all| all.recovered_after.is_some())
            };
            match runs.iter().all(is_healthy) {
                true => Sentence::new(locale.text("variants-healthy"), Meaning::Good),
                false => Sentence::new(locale.text("variants-unhealthy"), Meaning::Bad),
            }
        });
    }

    /// How many expectations the worst run has met.
    fn add_score(&mut self) {
        let locale = self.locale;
        if self.set_ups.iter().flat_map(|it| &it.runs).all(|run| run.scored_verdicts().is_empty()) {
            return;
        }
        self.add(locale.text("variants-expectations"), &|runs| {
            let count = runs[0].scored_verdicts().len();
            let met = runs
                .iter()
                .map(|run| run.scored_verdicts().iter().filter(|it| it.is_met()).count())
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
fn notes(locale: &Locale, played: &Programme, columns: &[&Column]) -> Vec<Sentence> {
    let length = time(locale, played.recording().period().length());
    let legend =
        Sentence::new(locale.sentence("variants-legend", &[("time", &length)]), Meaning::Muted);
    let mut notes = Vec::from_iter((!played.items.is_empty()).then_some(legend));
    for column in &columns[1..] {
        let reason = match column.series.result() {
            Some(Err(error)) => Some(error.to_string()),
            _ => column.runs().iter().find_map(|run| {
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
                error.or(unmeasured.map(|it| verdict::sentence(locale, &it).text)).or(ending)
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

/// What has come of the suggestions that the table does not show.
fn rest_of_suggestions(locale: &Locale, variants: &Variants) -> Option<Sentence> {
    let helpful = variants.helpful();
    // Nothing is known of one in which a failure could not happen.
    let suggested =
        variants.columns.iter().filter(|column| column.is_suggested && column.is_comparable());
    let others = suggested.filter(|column| !helpful.iter().any(|own| std::ptr::eq(*own, *column)));
    let names = Vec::from_iter(others.map(|column| heading(locale, column)));

    let id = match (helpful.is_empty(), names.is_empty()) {
        (false, true) => return None,
        (true, true) => "variants-none",
        (false, false) => "variants-also-tried",
        (true, false) => "variants-nothing-helped",
    };
    let text =
        locale.sentence(id, &[("names", &names.join(&locale.text("picture-read-separator")))]);
    Some(Sentence::new(text, Meaning::Text))
}

fn listing(variants: &Variants) -> Vec<String> {
    let mut lines = Vec::new();
    for variant in variants.helpful().iter().flat_map(|column| &column.variant) {
        let mut fields = serde_json::json!(variant);
        lines.push(format!("- name: {}", fields["name"]));
        fields.as_object_mut().and_then(|fields| fields.remove("name"));
        lines.extend(yaml::write(&fields).lines().map(|line| format!("  {line}")));
    }
    lines
}

/// Variants side by side.
#[derive(Default)]
pub struct Compared {
    /// `None` if only the baseline is left to show, or nothing differs.
    pub table: Option<Table>,
    pub notes: Vec<Sentence>,
    /// The suggestions that have helped, as YAML for `spec.variants`.
    pub listing: Vec<String>,
}

#[must_use]
pub fn compared(
    locale: &Locale,
    played: &Programme,
    variants: &Variants,
    wanted: Rows,
) -> Compared {
    let columns = shown(variants);
    let (mut compared, mut sentences) = (None, Vec::new());
    if columns.len() > 1 {
        compared = Some(table(locale, played, &set_ups(locale, &columns), wanted))
            .filter(|all| !all.rows.is_empty());
        sentences.extend(
            compared.is_none().then(|| Sentence::new(locale.text("variants-same"), Meaning::Text)),
        );
        sentences.extend(notes(locale, played, &columns));
    }
    if variants.columns.iter().any(|column| column.is_suggested) {
        sentences.extend(rest_of_suggestions(locale, variants));
    }

    let listing = listing(variants);
    if !listing.is_empty() {
        sentences.push(Sentence::new(locale.text("variants-to-keep"), Meaning::Text));
    }
    Compared { table: compared, notes: sentences, listing }
}
