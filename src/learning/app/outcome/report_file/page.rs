//! Writes the HTML of a report. Every text goes through [`safe_text`], and the page has no script.

use podlab_engine::SimTime;

use super::{MARK, chart, safe_text};
use crate::locale::{Locale, minutes_and_seconds};
use crate::outcome::report::Sentence;
use crate::outcome::sections::Happening;
use crate::outcome::table::Table;
use crate::outcome::time_chart::TimeChart;
use crate::private_values::PrivateValues;
use crate::symbols::Meaning;
use crate::text::escaped_html;

/// All its rules are for the class `results`, so another page can have them too.
pub(crate) const STYLE: &str = include_str!("../../../../../assets/report/results.css");
const PAGE_STYLE: &str = include_str!("../../../../../assets/report/page.css");

pub struct Page<'l> {
    pub(super) locale: &'l Locale,
    private: &'l PrivateValues,
    title: String,
    verdict: Option<Sentence>,
    body: String,
}

impl<'l> Page<'l> {
    #[must_use]
    pub fn new(
        locale: &'l Locale,
        private: &'l PrivateValues,
        title: &str,
        verdict: Option<Sentence>,
    ) -> Self {
        Self { locale, private, title: title.to_owned(), verdict, body: String::new() }
    }

    #[must_use]
    pub fn with_verdict(self, verdict: Option<Sentence>) -> Self {
        Self { verdict, ..self }
    }

    pub(super) fn heading(&mut self, text: &str) {
        self.body += &format!("<h2>{}</h2>\n", safe_text(self.private, text));
    }

    pub fn sentences(&mut self, sentences: &[Sentence]) {
        self.body.extend(sentences.iter().map(|it| element(self.private, "p", it) + "\n"));
    }

    pub(super) fn subheading(&mut self, text: &str) {
        self.body += &format!("<h3>{}</h3>\n", safe_text(self.private, text));
    }

    pub(super) fn paragraphs(&mut self, paragraphs: &[Vec<Sentence>]) {
        for sentences in paragraphs {
            let spans = Vec::from_iter(
                sentences.iter().map(|sentence| element(self.private, "span", sentence)),
            );
            self.body += &format!("<p class=\"headline\">{}</p>\n", spans.join(" "));
        }
    }

    pub(super) fn code(&mut self, lines: &[String]) {
        if !lines.is_empty() {
            self.body += &format!("<pre>{}</pre>\n", safe_text(self.private, &lines.join("\n")));
        }
    }

    pub(super) fn chart(&mut self, chart: Option<TimeChart>) {
        self.body.extend(chart.map(|it| chart::html(&it, self.locale, self.private)));
    }

    pub fn table(&mut self, table: &Table) {
        self.body += "<table><thead><tr>";
        for heading in &table.headings {
            self.body += &if heading.is_empty() {
                "<td></td>".to_owned()
            } else {
                format!("<th>{}</th>", safe_text(self.private, heading))
            };
        }
        self.body += "</tr></thead>\n";
        for row in &table.rows {
            let cells = match &row[..] {
                [only] => format!(
                    "<td class=\"group\" colspan=\"{}\">{}</td>",
                    table.headings.len(),
                    safe_text(self.private, &only.text)
                ),
                _ => row.iter().map(|it| element(self.private, "td", it)).collect(),
            };
            self.body += &format!("<tr>{cells}</tr>\n");
        }
        self.body += "</table>\n";
    }

    pub(super) fn happenings(&mut self, all: &[Happening<'_>], zero: SimTime) {
        let mut shown = String::new();
        for happening in all {
            let clock = minutes_and_seconds(happening.at().since(zero));
            self.body += &format!(
                "<div class=\"fact\"><span>{}</span>",
                if clock == shown { "" } else { &clock }
            );
            shown = clock;

            match happening {
                Happening::Fact(line) => {
                    let text = Vec::from_iter(
                        [&line.what.text].into_iter().chain(&line.repeats).map(String::as_str),
                    )
                    .join(" ");
                    self.body += &format!("<b>{}</b>", safe_text(self.private, &line.who));
                    self.sentences(&[Sentence::new(text, line.what.meaning)]);
                }
                Happening::Command { run, .. } => {
                    let mut lines = vec![format!("$ {}", run.line)];
                    lines.extend(run.output.lines().map(str::to_owned));
                    match run.exit_code {
                        Some(0) => {}
                        Some(code) => lines.push(
                            self.locale.with("experiment-exit-code", &[("code", code.into())]),
                        ),
                        None => lines.push(self.locale.text("experiment-still-runs")),
                    }
                    self.code(&lines);
                }
            }
            self.body += "</div>\n";
        }
    }

    pub fn assumptions(&mut self, sentences: Vec<String>) {
        if !sentences.is_empty() {
            self.heading(&self.locale.text("report-assumed"));
        }
        self.sentences(&Vec::from_iter(
            sentences.into_iter().map(|it| Sentence::new(it, Meaning::Text)),
        ));
    }

    /// Without its title, for a page that has [`STYLE`].
    #[must_use]
    pub(crate) fn into_fragment(self) -> String {
        let verdict = String::from_iter(self.verdict.map(|it| element(self.private, "p", &it)));
        format!("<div class=\"results\">{verdict}{}</div>\n", self.body)
    }

    /// `command` gives the same result again. There is none for what somebody has played in the app.
    #[must_use]
    pub fn into_file(mut self, command: Option<&str>) -> String {
        self.heading(&self.locale.text("report-again"));
        let id = if command.is_some() { "report-origin" } else { "report-origin-app" };
        let origin = self.locale.with(id, &[("version", env!("CARGO_PKG_VERSION").into())]);
        self.sentences(&[Sentence::new(origin, Meaning::Text)]);
        self.code(command.map(str::to_owned).as_slice());
        self.into_document()
    }

    pub(super) fn into_document(self) -> String {
        let (title, language) =
            (safe_text(self.private, &self.title), self.locale.language().tag());
        let verdict = String::from_iter(self.verdict.map(|it| element(self.private, "p", &it)));
        format!(
            r#"<!doctype html>
{MARK}
<html lang="{language}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>{title}</title><style>{STYLE}{PAGE_STYLE}</style></head>
<body><main class="results"><header><h1>{title}</h1>{verdict}</header>
{}</main></body></html>
"#,
            self.body
        )
    }
}

/// What stands between backticks is set as code.
fn element(private: &PrivateValues, tag: &str, sentence: &Sentence) -> String {
    let class = match sentence.meaning {
        Meaning::Good => "good",
        Meaning::Warning | Meaning::Busy => "warning",
        Meaning::Bad => "bad",
        Meaning::Muted => "muted",
        _ => "text",
    };
    let text = private.hide(&sentence.text);
    let parts = text.split('`').map(escaped_html).enumerate();
    let html = String::from_iter(
        parts.map(|(index, it)| if index % 2 == 1 { format!("<code>{it}</code>") } else { it }),
    );
    format!("<{tag} class=\"{class}\">{html}</{tag}>")
}
