//! Turns a row of a roster into a person.

use anyhow::{Result, bail, ensure};

use podlab_classroom::roster::{ExtraTime, Person};

use super::header::{Field, Header};
use super::sheet::Row;

const CELL_CHARACTERS_MAX: usize = 100;
const EXTRA_MINUTES_MAX: u16 = 600;
const EXTRA_PERCENT_MAX: u16 = 300;
/// After a comma, these are no first name.
const NAME_SUFFIXES: [&str; 6] = ["jr", "sr", "ii", "iii", "iv", "phd"];
/// What spreadsheets and databases write for nothing.
const BLANKS: [&str; 7] = ["-", "–", "—", "n/a", "#n/a", "null", "none"];

/// `None` for a row that is no person.
pub(super) fn person(header: &Header, row: &Row) -> Result<Option<Person>> {
    let is_blank_or_rule = !row.cells.iter().any(|cell| cell.contains(char::is_alphanumeric));
    if is_blank_or_rule || header.is_repeated_by(row) {
        return Ok(None);
    }
    let mut beyond = row.cells.iter().skip(header.captions.len());
    ensure!(
        beyond.all(|cell| cell.trim().is_empty()),
        "it has more cells than the header; a name with a comma needs quotes around it"
    );

    let cell = |field| {
        let written = header.column(field).and_then(|column| row.cells.get(column));
        written.map_or(Ok(String::new()), |written| cleaned(written))
    };
    let mut person = Person {
        student_number: student_number(&cell(Field::StudentNumber)?)?,
        email: email(&cell(Field::Email)?)?,
        login: unless_blank(&cell(Field::Login)?).to_owned(),
        canvas_id: unless_blank(&cell(Field::CanvasId)?).to_owned(),
        ..named(cell(Field::Name)?, cell(Field::FirstName)?, cell(Field::LastName)?)
    };

    let has_identifier = person.first_identifier().is_some();
    // Canvas enrols this one when a teacher looks at the course as a student.
    let is_test_student = header.column(Field::CanvasId).is_some() && person.name == "Test Student"
        || cell(Field::Name)? == "Student, Test";
    if is_test_student || !has_identifier && is_nobody(&person.name) {
        return Ok(None);
    }
    ensure!(!person.name.is_empty(), "it has no name");

    if let Some(column) = header.column(Field::ExtraTime) {
        person.extra_time = extra_time(&cell(Field::ExtraTime)?, &header.captions[column])?;
    }
    Ok(Some(person))
}

/// With single spaces, and without invisible characters.
fn cleaned(cell: &str) -> Result<String> {
    ensure!(!cell.trim().contains('\n'), "a cell spans several lines; is a closing quote missing?");

    let is_invisible = |sign: char| {
        sign.is_control() && !sign.is_whitespace()
            || matches!(sign, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}')
            || matches!(sign, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let text = cell.replace(is_invisible, "").split_whitespace().collect::<Vec<_>>().join(" ");
    ensure!(
        text.chars().count() <= CELL_CHARACTERS_MAX,
        "a cell has more than {CELL_CHARACTERS_MAX} characters"
    );
    Ok(text)
}

fn unless_blank(cell: &str) -> &str {
    if BLANKS.contains(&cell.to_lowercase().as_str()) { "" } else { cell }
}

/// No name at all, a comment, a sum, or the second row of an export of Canvas.
fn is_nobody(name: &str) -> bool {
    let name = name.to_lowercase();
    let first_word = name.split([' ', ':']).next().unwrap_or_default();
    name.starts_with('#') || name == "points possible" || ["", "total"].contains(&first_word)
}

/// A person with only the fields of the name.
fn named(whole: String, first: String, last: String) -> Person {
    let (first_name, last_name) = match (first.is_empty(), last.is_empty()) {
        (false, false) => (first, last),
        _ if whole.is_empty() => (first, last),
        _ if let Some(parts) = last_first(&whole) => parts,
        // Beside a column for one part of the name, "Name" is the other part.
        (false, true) if !whole.contains(&first) => (first, whole),
        (true, false) if !whole.contains(&last) => (whole, last),
        _ => {
            return Person { name: whole, first_name: first, last_name: last, ..Person::default() };
        }
    };

    let is_han = |part: &str| part.chars().all(|sign| ('\u{3400}'..='\u{9fff}').contains(&sign));
    let name = if is_han(&first_name) && is_han(&last_name) {
        format!("{last_name}{first_name}")
    } else {
        format!("{first_name} {last_name}").trim().to_owned()
    };
    Person { name, first_name, last_name, ..Person::default() }
}

/// The first and the last name of "Last, First".
fn last_first(whole: &str) -> Option<(String, String)> {
    let (last, first) = whole.split_once(',')?;
    let is_suffix = NAME_SUFFIXES.contains(&first.trim().replace('.', "").to_lowercase().as_str());
    (!is_suffix && !first.contains(',')).then(|| (first.trim().to_owned(), last.trim().to_owned()))
}

/// It stays text, with its leading zeros.
fn student_number(cell: &str) -> Result<String> {
    // Two ways to keep a spreadsheet from dropping those zeros.
    let formula = cell.strip_circumfix("=\"", '"');
    let number = unless_blank(formula.or(cell.strip_prefix('\'')).unwrap_or(cell));

    let is_number = |text: &str| text.replace(',', ".").parse::<f64>().is_ok();
    ensure!(
        !(number.to_uppercase().contains("E+") && is_number(number)),
        "the spreadsheet has rounded the student number to {number}; format its column as text"
    );
    Ok(number.to_owned())
}

fn email(cell: &str) -> Result<String> {
    // As a mail program copies it: `Ada <ada@example.edu>`.
    let bracketed = cell.strip_suffix('>').and_then(|rest| rest.rsplit_once('<'));
    let address = unless_blank(bracketed.map_or(cell, |(_, address)| address));
    let address = address.trim_prefix("mailto:");

    let parts: Vec<&str> = address.split('@').collect();
    let is_address = parts.len() == 2 && !parts.contains(&"") && !address.contains([' ', ',', ';']);
    ensure!(address.is_empty() || is_address, "\"{cell}\" is not a single e-mail address");
    Ok(address.to_owned())
}

/// The unit is in the cell, or else in the caption of its column.
fn extra_time(cell: &str, caption: &str) -> Result<Option<ExtraTime>> {
    let text = unless_blank(cell).trim_start_matches('+').to_lowercase();
    let (digits, unit) =
        text.split_at(text.find(|it: char| !it.is_ascii_digit()).unwrap_or(text.len()));
    // A spreadsheet may show 25 % as 25.00%.
    let unit =
        unit.strip_prefix(['.', ',']).map_or(unit, |rest| rest.trim_start_matches('0')).trim();
    let caption = caption.to_lowercase();

    let extra = match (digits.parse::<u16>(), unit) {
        _ if text.is_empty() || text == "no" => return Ok(None),
        (Ok(0), "") => return Ok(None),
        (Ok(percent), "%") => ExtraTime::Percent(percent),
        (Ok(minutes), "m" | "min" | "mins" | "minutes" | "分鐘" | "分钟") => {
            ExtraTime::Minutes(minutes)
        }
        (Ok(percent), "") if caption.contains('%') || caption.contains("percent") => {
            ExtraTime::Percent(percent)
        }
        (Ok(minutes), "") if caption.contains("min") => ExtraTime::Minutes(minutes),
        _ => bail!("invalid extra time \"{cell}\"; expected a value such as \"15 min\" or \"25%\""),
    };

    let is_within = match extra {
        ExtraTime::Minutes(minutes) => minutes <= EXTRA_MINUTES_MAX,
        ExtraTime::Percent(percent) => percent <= EXTRA_PERCENT_MAX,
    };
    ensure!(is_within, "extra time cannot exceed {EXTRA_MINUTES_MAX} min or {EXTRA_PERCENT_MAX}%");
    Ok(Some(extra))
}
