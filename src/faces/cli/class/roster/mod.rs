//! Reads a roster as a registrar's spreadsheet saves it.

mod cells;
pub(super) mod changes;
mod header;
mod sheet;
pub(super) mod turnover;

use std::path::Path;

use anyhow::{Result, ensure};

use podlab_class_server::secret::{SECRET_LENGTH, random_code};
use podlab_classroom::roster::{Identifier, Person};
use podlab_engine::SortedMap;

use self::header::Header;
use self::sheet::{Row, Sheet};
use crate::failure::warn;
use crate::files;

/// As many as a class may have seats.
const PEOPLE_MAX: usize = 10_000;
const ROWS_SHOWN_MAX: usize = 10;

pub(super) struct RosterFile {
    name: String,
    pub entries: Vec<Entry>,
}

pub(super) struct Entry {
    row: usize,
    pub person: Person,
}

impl RosterFile {
    pub(super) fn people(&self) -> Vec<Person> {
        self.entries.iter().map(|entry| entry.person.clone()).collect()
    }
}

/// The people of a file, each with a secret in case they are new. An error names the rows, as a
/// spreadsheet counts them.
pub(super) fn read(path: &Path) -> Result<RosterFile> {
    let file = path.display().to_string();
    let sheet = Sheet::decode(&file, &files::read_bytes(path)?)?;
    let (header, rows) =
        Header::find(&sheet).map_err(|error| anyhow::anyhow!("{file}: {error}"))?;

    let mut people = Vec::new();
    let mut problems = Vec::new();
    let mut seen = SortedMap::new();
    for row in &rows {
        let checked = cells::person(&header, row).and_then(|person| {
            person.iter().try_for_each(|person| check_unique(person, row, &mut seen))?;
            Ok(person)
        });
        match checked {
            Ok(Some(person)) => {
                if header.has_identifier() && person.first_identifier().is_none() {
                    let Row { number, .. } = row;
                    warn(format!("{file}: row {number}: \"{}\" has only a name", person.name));
                }
                let person = Person { secret: random_code(SECRET_LENGTH), ..person };
                people.push(Entry { row: row.number, person });
            }
            Ok(None) => {}
            Err(problem) => problems.push(format!("{file}: row {}: {problem}", row.number)),
        }
    }

    refuse(problems)?;
    ensure!(!people.is_empty(), "{file}: no people are listed below the header");
    ensure!(
        people.len() <= PEOPLE_MAX,
        "{file}: a roster is limited to {PEOPLE_MAX} people, but this one lists {}; split it into \
         several classes",
        people.len()
    );

    if !header.ignored.is_empty() {
        warn(format!("{file}: these columns are not used: {}", header.ignored.join(", ")));
    }
    Ok(RosterFile { name: file, entries: people })
}

/// Fails with the first of the problems, if there are any.
fn refuse(problems: Vec<String>) -> Result<()> {
    ensure!(problems.is_empty(), "{}", shortened(problems).join("\n"));
    Ok(())
}

fn shortened(mut lines: Vec<String>) -> Vec<String> {
    if lines.len() > ROWS_SHOWN_MAX {
        let more = lines.split_off(ROWS_SHOWN_MAX).len();
        lines.push(format!("and {more} more rows"));
    }
    lines
}

fn caption(identifier: Identifier) -> &'static str {
    match identifier {
        Identifier::StudentNumber => "student number",
        Identifier::Email => "e-mail address",
        Identifier::Login => "login",
        Identifier::CanvasId => "Canvas ID",
    }
}

/// Namesakes are fine if an identifier tells them apart. `seen` has the row of each identifier, and
/// of each name that has none.
fn check_unique(
    person: &Person,
    row: &Row,
    seen: &mut SortedMap<(Option<Identifier>, String), usize>,
) -> Result<()> {
    let identifiers = Identifier::ALL.map(|which| (Some(which), person.identifier(which)));
    let name = person.first_identifier().is_none().then_some((None, person.name.as_str()));

    for (which, value) in identifiers.into_iter().chain(name).filter(|(_, it)| !it.is_empty()) {
        let first = *seen.entry((which, value.to_lowercase())).or_insert(row.number);
        let what = which.map_or("name", caption);
        ensure!(first == row.number, "the {what} \"{value}\" also appears in row {first}");
    }
    Ok(())
}
