//! The page for the projector, and the seat cards and results to print. Only the first has a script.

mod attempts;
mod invitation;
mod projector;
mod summary;

use qrcode::QrCode;
use qrcode::render::unicode;

use podlab_scenario::Language;
use podlab_session::grade::Grade;

use super::report::{Person, Report};
pub(super) use invitation::cards;
pub(super) use projector::projector;

/// In place of a result that no replay has established.
const UNKNOWN: &str = "?";

/// A caption in English, Traditional Chinese and Simplified Chinese.
struct Words(&'static str, &'static str, &'static str);

impl Words {
    fn get(&self, language: Language) -> &'static str {
        let Self(english, traditional, simplified) = *self;
        [english, traditional, simplified][language as usize]
    }
}

fn escaped(text: &str) -> String {
    // HTML has no use for control characters, and `podlab grade -o html` may print the page to a
    // terminal.
    let text = text.replace(char::is_control, " ");
    html_escape::encode_double_quoted_attribute(&text).into_owned()
}

fn page(language: Language, head: &str, class: &str, body: &str) -> String {
    page_with_policy(language, "", head, class, body)
}

/// It has the header of the teacher's page.
fn results_page(language: Language, head: &str, body: &str) -> String {
    let logo = include_str!("../../../../web/static/icon.svg");
    page(language, head, "results", &format!("<header>{logo}podlab</header>{body}"))
}

/// `allowed` has the directives of the Content-Security-Policy that the page needs beyond styles.
fn page_with_policy(
    language: Language,
    allowed: &str,
    head: &str,
    class: &str,
    body: &str,
) -> String {
    format!(
        "<!doctype html>\n<html lang=\"{language}\"><head><meta charset=\"utf-8\">\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'{allowed}\">\
         <meta name=\"viewport\" content=\"width=device-width\">{head}<title>podlab</title><style>{}</style></head>\n\
         <body class=\"{class}\">{body}</body></html>\n",
        include_str!("style.css")
    )
}

/// A QR code for the address that fills in the class's code; `None` if that is too long.
fn qr_code(url: &str, code: &str) -> Option<QrCode> {
    QrCode::with_error_correction_level(format!("{url}#{code}"), qrcode::EcLevel::L).ok()
}

/// The QR code as text. Its colours are swapped, for light letters on a dark terminal.
#[must_use]
pub fn qr_text(url: &str, code: &str) -> String {
    let dark = unicode::Dense1x2::Light;
    let light = unicode::Dense1x2::Dark;
    qr_code(url, code)
        .map(|qr| qr.render().dark_color(dark).light_color(light).build())
        .unwrap_or_default()
}

/// A report on the people, and below it every attempt. Links lead to `results.csv` and to the
/// attempts beside the page.
#[must_use]
pub fn results(grades: &[Grade], language: Language) -> String {
    let report = Report::of_grades(grades);
    let body =
        summary::body(&report, &["results.csv"], language) + &attempts::tables(grades, language);
    results_page(language, "", &body)
}

/// The page of a class's results. It loads itself again as long as replays are missing.
pub(super) fn report(report: &Report, language: Language) -> String {
    let mut files = vec!["grades.csv", "people.csv", "hardest.csv", "results.csv", "attempts.html"];
    if report.people.iter().any(|person| person.enrolled.is_some()) {
        files.splice(1..1, ["moodle.csv", "canvas.csv"]);
    }
    let is_behind = report.people.iter().any(Person::is_behind);
    let head = if is_behind { "<meta http-equiv=\"refresh\" content=\"10\">" } else { "" };
    results_page(language, head, &summary::body(report, &files, language))
}

pub(super) fn attempts(grades: &[Grade], language: Language) -> String {
    results_page(language, "", &attempts::tables(grades, language))
}

fn captions(words: &[Words], language: Language) -> String {
    words.iter().map(|words| format!("<th>{}</th>", words.get(language))).collect()
}

/// A text of a lesson, whose backticks mark code.
fn with_code(text: &str) -> String {
    let text = escaped(text);
    let pieces = text.split('`').enumerate();
    let marked = pieces.map(|(index, piece)| match index % 2 {
        0 => piece.to_owned(),
        _ => format!("<code>{piece}</code>"),
    });
    marked.collect()
}
