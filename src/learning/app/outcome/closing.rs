//! The closing table of an experiment. Its lost requests add up to the clients' own count.

use podlab_lab::Programme;

use super::report::Sentence;
use super::results::Summary;
use super::sections;
use super::table::Table;
use super::words::{count, time};
use crate::locale::Locale;
use crate::symbols::Meaning;

pub const UNKNOWN: &str = "?";

#[derive(Default)]
pub struct Row {
    /// Empty in the headings and the sums.
    pub number: String,
    pub name: String,
    pub target: String,
    pub result: String,
    pub lost: String,
    pub is_met: Option<bool>,
}

/// The headings, the entries and the sums. None if there is nothing to tell.
#[must_use]
pub fn rows(programme: &Programme, locale: &Locale) -> Vec<Row> {
    let (mut rows, mut unexplained) = (Vec::new(), programme.unexplained_losses());
    for entry in sections::entries(programme) {
        let Some(number) = entry.number else { continue };
        let Summary { name, target, result, requests_lost, is_met } =
            Summary::of(locale, entry.item);
        let is_counted = entry.item.account().is_some() && entry.item.cue.goal.is_none();
        let unknown = if is_counted { UNKNOWN } else { "" };
        let lost = requests_lost.map_or(unknown.to_owned(), count);
        let outcome = entry.item.account().map(|account| &account.outcome);
        let [setup, repair] = outcome.map_or([0, 0], |own| [own.lost_in_setup, own.lost_in_repair]);
        let rollout = |id, lost| {
            (lost > 0).then(|| Row {
                target: target.clone(),
                result: locale.text(id),
                lost: count(lost),
                ..Row::default()
            })
        };
        let (before, after) =
            (rollout("experiment-setup", setup), rollout("experiment-repair", repair));

        rows.extend(before);
        rows.push(Row { number: number.to_string(), name, target, result, lost, is_met });
        rows.extend(after);
        unexplained -= setup + repair;
    }
    let from_start = lost_by_dead_clients(programme).min(unexplained);
    let rest = [
        ("experiment-from-start", from_start),
        ("experiment-unexplained", unexplained - from_start),
    ];
    for (id, lost) in rest.into_iter().filter(|(_, lost)| *lost > 0) {
        rows.push(Row { result: locale.text(id), lost: count(lost), ..Row::default() });
    }
    if rows.is_empty() {
        return rows;
    }

    let [name, target, result, lost] = ["failure", "target", "result", "lost"]
        .map(|it| locale.text(&format!("experiment-column-{it}")));
    rows.insert(0, Row { name, target, result, lost, ..Row::default() });

    let recording = programme.recording();
    if recording.clients.is_empty() {
        rows.iter_mut().for_each(|row| row.lost.clear());
    } else {
        let requests = recording.requests_in(recording.period());
        let values = [
            ("sent", &*count(requests.sent)),
            ("time", &time(locale, recording.period().length())),
        ];
        rows.push(Row {
            name: locale.text("experiment-column-total"),
            result: locale.sentence("experiment-total", &values),
            lost: count(requests.lost),
            ..Row::default()
        });
    }
    rows
}

/// The requests of the clients that have never had an answer.
#[must_use]
pub fn lost_by_dead_clients(programme: &Programme) -> u64 {
    let (recording, period) = (programme.recording(), programme.recording().period());
    let clients = recording.clients.iter().enumerate();
    let dead = clients.filter(|(index, _)| recording.is_dead_client(*index, period.to));
    dead.map(|(_, client)| client.requests_in(period).lost).sum()
}

/// The rows in three columns, where cells can be wrapped.
#[must_use]
pub fn table(programme: &Programme, locale: &Locale) -> Option<Table> {
    let mut rows = rows(programme, locale).into_iter();
    let first = rows.next()?;
    let columns = if first.lost.is_empty() { 2 } else { 3 };

    let cells = rows.map(|row| {
        let name = format!("{} {} {}", row.number, row.name, row.target).trim().to_owned();
        let result = match row.is_met {
            Some(false) => Sentence::new(
                locale.sentence("brief-missed", &[("result", &row.result)]),
                Meaning::Bad,
            ),
            _ => Sentence::new(row.result, Meaning::Text),
        };
        let meaning =
            if ["", "0", UNKNOWN].contains(&&*row.lost) { Meaning::Muted } else { Meaning::Bad };
        [Sentence::new(name, Meaning::Text), result, Sentence::new(row.lost, meaning)][..columns]
            .to_vec()
    });
    Some(Table {
        headings: [first.name, first.result, first.lost][..columns].to_vec(),
        rows: cells.collect(),
    })
}
