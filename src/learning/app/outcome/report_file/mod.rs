//! A result as one file to pass on: a page that needs nothing else, or JUnit for a CI system.

mod chart;
pub mod junit;
mod page;

use podlab_cluster::Cluster;
use podlab_lab::recording::{Period, Recording};
use podlab_lab::variants::Variants;
use podlab_lab::{Account, Programme, RunVerdict};
use podlab_scenario::bundle::references;
use podlab_scenario::failure::Plan;

use super::chart::Chart;
use super::report::{self, Report, Sentence};
use super::sections::{self, Entry, Happening, Section};
use super::table::Table;
use super::time_chart::{Frame, Mark, TimeChart};
use super::variants::{self, Rows};
use super::{assumptions, closing, headline, overview, results, verdict, words};
use crate::locale::Locale;
use crate::private_values::PrivateValues;
use crate::symbols::Meaning;
use crate::text::escaped_html;
pub use page::Page;
pub(crate) use page::STYLE;

/// The second line of both kinds of file. Only a file that has it is ever replaced.
pub const MARK: &str = "<!-- podlab report -->";
/// A page has room for finer cells than a terminal.
const CHART_COLUMNS: usize = 150;

/// Returns a text as it goes into either kind of file: without private values, and escaped_html.
fn safe_text(private: &PrivateValues, text: &str) -> String {
    escaped_html(&private.hide(text))
}

/// `start` is the cluster before the timeline. It has the order of the printed report.
#[must_use]
pub fn of_experiment<'l>(
    locale: &'l Locale,
    private: &'l PrivateValues,
    played: &Programme,
    start: &Cluster,
    compared: Option<&Variants>,
) -> Page<'l> {
    let mut page = Page::new(
        locale,
        private,
        locale.read(&played.scenario.spec().title),
        verdict::conclusion(locale, &RunVerdict::of(played, compared)),
    );
    let mut cluster = overview::sentences(locale, &played.scenario, start);
    cluster.extend(overview::troubles(locale, start));
    page.sentences(&[Sentence::new(cluster.join(" "), Meaning::Muted)]);

    for section in &sections::of(played) {
        write_section(section, played, &mut page);
    }

    page.heading(&locale.text("experiment-whole-run"));
    if sections::of(played).iter().filter(|section| !section.entries.is_empty()).count() > 1 {
        page.chart(Section::whole(played).chart(locale, played, CHART_COLUMNS));
    }
    if let Some(table) = closing::table(played, locale) {
        page.table(&table);
    }
    page.sentences(&results::brief_ending(locale, played));

    if let Some(compared) = compared {
        write_variants(played, compared, &mut page);
    }
    let takeaways = results::takeaways(locale, played);
    if !takeaways.is_empty() {
        page.heading(&locale.text("playback-takeaways"));
    }
    for text in takeaways {
        page.sentences(&[Sentence::new(text, Meaning::Text)]);
    }
    page.assumptions(assumptions::sentences(locale, start));
    page
}

/// Names the files that the run was built from. Their contents may include passwords.
pub fn write_source(played: &Programme, page: &mut Page<'_>) {
    let scenario = &played.scenario;
    if !references::has_folder(scenario) {
        return;
    }

    let mut paths = vec![scenario.source.to_string()];
    paths.extend(references::paths(scenario).into_iter().filter(|path| **path != *scenario.source));
    page.heading(&page.locale.text("report-source"));
    page.code(&paths);
}

/// Each variant gets the chart of its first run, below that of the baseline.
fn write_variants(played: &Programme, all: &Variants, page: &mut Page<'_>) {
    let locale = page.locale;
    let compared = variants::compared(locale, played, all, Rows::All);
    page.heading(&locale.text("variants-title"));
    if let Some(table) = &compared.table {
        page.table(table);
    }
    page.sentences(&compared.notes);
    page.code(&compared.listing);

    let columns = variants::shown(all);
    for column in columns.iter().filter(|_| columns.len() > 1) {
        let Some(run) = column.runs().first() else { continue };
        if let Some(chart) = Section::whole(run).chart(locale, run, CHART_COLUMNS) {
            page.subheading(&variants::heading(locale, column));
            page.chart(Some(chart));
        }
    }
}

/// Returns the page of a run that ended with an error instead of a result.
#[must_use]
pub fn of_error(locale: &Locale, private: &PrivateValues, title: &str, error: &str) -> String {
    let verdict = Sentence::new(locale.text("report-error"), Meaning::Bad);
    let mut page = Page::new(locale, private, title, Some(verdict));
    page.code(&[error.to_owned()]);
    page.into_document()
}

fn write_section(section: &Section<'_>, played: &Programme, page: &mut Page<'_>) {
    let locale = page.locale;
    for Entry { number, item } in &section.entries {
        let say = results::say(locale, played, item).map(|say| Sentence::new(say, Meaning::Accent));
        let Some(number) = number else {
            page.sentences(say.as_slice());
            continue;
        };
        page.heading(&format!("{number} {}", results::title_with_target(locale, played, item)));
        page.sentences(say.as_slice());
        page.paragraphs(&results::brief(locale, played, item));
        page.sentences(&results::report(locale, played, item).verdicts);
    }

    let chart = section.chart(locale, played, CHART_COLUMNS);
    let mut happenings = section.happenings(locale, played);
    happenings.retain(|happening| chart.is_none() || !happening.is_detail());
    page.chart(chart);
    page.happenings(&happenings, played.started_at);
}

#[must_use]
pub fn of_failure<'l>(
    locale: &'l Locale,
    private: &'l PrivateValues,
    plan: &Plan,
    account: &Account,
    recording: &Recording,
    compared: &Chart,
) -> Page<'l> {
    let (report, zero) = (Report::new(locale, Some(plan), account), account.began_at);
    let mut page = Page::new(locale, private, words::title(locale, &plan.failure), None);
    page.paragraphs(&headline::of(locale, Some(plan), account, recording));
    page.code(&Vec::from_iter(plan.causes().iter().map(|it| recording.secrets.hide(it))));
    page.sentences(report.earlier.map(|it| Sentence::new(it, Meaning::Muted)).as_slice());

    let (period, marks) =
        (Period { from: zero, ..recording.period() }, &[Mark { at: zero, text: "1".to_owned() }]);
    page.chart(TimeChart::new(
        locale,
        recording,
        &Frame { period, zero, marks, columns: CHART_COLUMNS },
    ));
    let mut lines = report::lines(locale, Some(plan), account, zero);
    lines.retain(|line| !line.is_detail);
    page.happenings(&Vec::from_iter(lines.into_iter().map(Happening::Fact)), zero);

    if !compared.is_needless {
        let headings = [&compared.heading, &compared.measure].into_iter();
        let headings = Vec::from_iter(headings.chain(&compared.other_measures).cloned());
        let rows = compared.bars.iter().map(|bar| {
            let figure = if bar.figure.is_empty() { &bar.note } else { &bar.figure };
            let cells = [figure].into_iter().chain(&bar.cells);
            let mut row = vec![Sentence::new(bar.title.clone(), Meaning::Text)];
            row.extend(cells.map(|cell| Sentence::new(cell.clone(), bar.meaning)));
            row.resize(headings.len(), Sentence::new(String::new(), Meaning::Text));
            row
        });
        page.heading(&locale.text("variants-title"));
        page.table(&Table { rows: rows.collect(), headings });
        let remarks = compared.remarks.iter().map(|it| Sentence::new(it.clone(), Meaning::Muted));
        page.sentences(&Vec::from_iter(remarks));
    }
    page.sentences(compared.conclusion.as_slice());
    page
}
