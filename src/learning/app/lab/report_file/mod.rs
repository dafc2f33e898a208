//! A result as one file to pass on: a page that needs nothing else, or JUnit for a CI system.

mod chart;
pub mod junit;
mod page;

use podlab_cluster::Cluster;
use podlab_lab::recording::{Period, Recording};
use podlab_lab::variants::Column;
use podlab_lab::{Account, Programme};
use podlab_scenario::failure::Plan;

pub use page::{Page, STYLE};

use super::chart::Chart;
use super::report::{self, Report, Sentence};
use super::sections::{self, Entry, Happening, Section};
use super::table::Table;
use super::time_chart::{Frame, Mark, TimeChart};
use super::{assumptions, closing, overview, results, variants, words};
use crate::locale::{Locale, LocaleExt};
use crate::symbols::Meaning;

/// The second line of both kinds of file. Only a file that has it is ever replaced.
pub const MARK: &str = "<!-- podlab report -->";
/// A page has room for finer cells than a terminal.
const CHART_COLUMNS: usize = 150;

/// `start` is the cluster before the timeline. `columns` is empty if nothing is compared.
#[must_use]
pub fn of_experiment<'l>(
    locale: &'l Locale,
    played: &Programme,
    start: &Cluster,
    columns: &[Column],
) -> Page<'l> {
    let mut page = Page::new(
        locale,
        locale.read(&played.scenario.spec().title),
        results::conclusion(locale, played),
    );
    let mut cluster = overview::sentences(locale, &played.scenario, start);
    cluster.extend(overview::troubles(locale, start));
    page.sentences(&[Sentence::new(cluster.join(" "), Meaning::Muted)]);
    page.sentences(&results::ending(locale, played));
    page.chart(Section::whole(played).chart(locale, played, CHART_COLUMNS));
    if let Some(table) = closing::table(played, locale) {
        page.table(&table);
    }

    if !columns.is_empty() {
        page.heading(&locale.text("variants-title"));
        page.table(&variants::table(locale, played, &variants::set_ups(locale, columns)));
        page.sentences(&variants::notes(locale, played, columns));
        page.code(&variants::listing(played, columns));
    }

    let sections = sections::of(played);
    let has_own_charts = sections.iter().filter(|it| !it.entries.is_empty()).count() > 1;
    for section in &sections {
        write_section(section, played, has_own_charts, &mut page);
    }
    page.assumptions(assumptions::sentences(locale, start));
    page
}

/// Returns the page of a run that ended with an error instead of a result.
#[must_use]
pub fn of_error(locale: &Locale, title: &str, error: &str) -> String {
    let verdict = Sentence::new(locale.text("report-error"), Meaning::Bad);
    let mut page = Page::new(locale, title, Some(verdict));
    page.code(&[error.to_owned()]);
    page.into_document()
}

fn write_section(section: &Section<'_>, played: &Programme, has_chart: bool, page: &mut Page<'_>) {
    let (locale, secrets) = (page.locale, &played.recording().secrets);
    let numbered = Vec::from_iter(
        section.entries.iter().filter_map(|Entry { number, item }| Some(((*number)?, *item))),
    );
    for (number, item) in &numbered {
        page.heading(&format!("{number} {}", results::title(locale, played, item)));
        page.code(&Vec::from_iter(
            item.plan().iter().flat_map(|it| it.causes()).map(|it| secrets.hide(&it)),
        ));
    }

    if has_chart {
        page.chart(section.chart(locale, played, CHART_COLUMNS));
    }
    page.happenings(&section.happenings(locale, played), played.started_at);
    for (number, item) in &numbered {
        let report = results::report(locale, played, item);
        page.result(*number, &[report.result, report.verdicts].concat());
    }
}

#[must_use]
pub fn of_failure<'l>(
    locale: &'l Locale,
    plan: &Plan,
    account: &Account,
    recording: &Recording,
    compared: &Chart,
) -> Page<'l> {
    let (report, zero) = (Report::new(locale, Some(plan), account), account.began_at);
    let mut page = Page::new(locale, words::title(locale, &plan.failure), None);
    page.code(&Vec::from_iter(plan.causes().iter().map(|it| recording.secrets.hide(it))));
    page.sentences(report.earlier.map(|it| Sentence::new(it, Meaning::Muted)).as_slice());

    let (period, marks) =
        (Period { from: zero, ..recording.period() }, &[Mark { at: zero, text: "1".to_owned() }]);
    page.chart(TimeChart::new(
        locale,
        recording,
        &Frame { period, zero, marks, columns: CHART_COLUMNS },
    ));
    let lines = report::lines(locale, Some(plan), account, zero);
    page.happenings(&Vec::from_iter(lines.into_iter().map(Happening::Fact)), zero);
    page.result(1, &report.result);

    if !compared.is_needless {
        let rows = compared.bars.iter().map(|bar| {
            vec![
                Sentence::new(bar.title.clone(), Meaning::Text),
                Sentence::new(format!("{} {}", bar.figure, bar.note), bar.meaning),
            ]
        });
        page.heading(&locale.text("variants-title"));
        page.table(&Table {
            headings: vec![compared.heading.clone(), compared.measure.clone()],
            rows: rows.collect(),
        });
        page.sentences(compared.conclusion.as_slice());
    }
    page
}
