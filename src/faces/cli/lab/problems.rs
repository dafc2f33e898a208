//! The result of an experiment without a timeline: what is unhealthy, why, and how to fix it.

use std::io;

use podlab_app::locale::Locale;
use podlab_app::outcome::problem as words;
use podlab_app::outcome::report::Sentence;
use podlab_app::outcome::words::target;
use podlab_app::plain::why::blocks;
use podlab_app::symbols::Meaning;
use podlab_app::why::{Answer, Reader, row};
use podlab_explain::diagnosis::{Diagnosis, Slip, Subject};
use podlab_lab::Secrets;
use podlab_lab::problems::{Evidence, Problem, Severity};
use podlab_scenario::Run;
use serde_json::{Value, json};

use super::page::Page;

/// A problem in words.
pub(super) struct Entry {
    subject: String,
    severity: Severity,
    /// The kind of its cause, for programs.
    reason: &'static str,
    /// The file as the user would type it, and the line.
    place: Option<(String, usize)>,
    /// The symptom, its cause, and the field that sets it.
    explanation: Vec<String>,
    /// Lines of the user's file, with their corrections.
    listing: Vec<String>,
    fix: Option<String>,
    command: Option<String>,
}

impl Entry {
    pub(super) fn new(problem: &Problem, run: &Run, locale: &Locale) -> Self {
        let cluster = run.cluster();
        let reader = Reader { cluster, locale, arrived_at: run.lesson().arrived_at() };
        let secrets = Secrets::of(cluster);
        let place = problem.place.as_ref().zip(run.scenario().own_manifests());
        let mut entry = Self {
            subject: match problem.subject(cluster) {
                Some(Subject::Object(key)) => target(&key),
                other => other.map(|subject| subject.to_string()).unwrap_or_default(),
            },
            severity: problem.severity,
            reason: "refused",
            place: place.map(|(place, own)| (own.path_on_disk(&place.file), place.line)),
            explanation: Vec::new(),
            listing: Vec::new(),
            fix: None,
            command: None,
        };

        match &problem.evidence {
            Evidence::Rejected(rejection) => {
                entry.subject = rejection.name();
                entry.explanation.push(rejection.message.clone());
                entry.add_slips(&rejection.slips, &reader);
                if let Some(found) = &rejection.diagnosis {
                    let findings = [&found.cause().finding].into_iter().chain(&found.notes);
                    entry.explanation.extend(findings.map(|finding| locale.finding(finding)));
                    entry.fix = found.remedies.first().map(|remedy| locale.finding(&remedy.advice));
                }
            }
            Evidence::Overwritten(lost) => {
                (entry.subject, entry.reason) = (lost.slip.file.clone(), lost.slip.finding.id);
                entry.add_slips(std::slice::from_ref(&lost.slip), &reader);
            }
            Evidence::Seen(_) | Evidence::Diagnosed(_) | Evidence::Risk(_) => {
                let found = problem.explanation(cluster).expect("it is not a mistake in a file");
                entry.add_diagnosis(problem, &found, &reader, &secrets);
            }
        }

        entry.explanation.extend(problem.doubt.iter().map(|doubt| words::doubt(locale, doubt)));
        entry.explanation.iter_mut().for_each(|text| *text = secrets.hide(text));
        entry
    }

    fn add_slips(&mut self, slips: &[Slip], reader: &Reader<'_>) {
        let rows = row::of_slips(slips, reader.locale).into_iter();
        self.listing
            .extend(rows.flat_map(|row| blocks(reader, row)).map(|block| block.to_string()));
    }

    fn add_diagnosis(
        &mut self,
        problem: &Problem,
        found: &Diagnosis,
        reader: &Reader<'_>,
        secrets: &Secrets,
    ) {
        let locale = reader.locale;
        self.reason = found.cause().finding.id;
        self.explanation.extend([
            words::symptom(locale, problem, found),
            locale.finding(&found.cause().finding),
        ]);
        self.explanation.dedup();
        if let Some(root) = &found.root {
            self.explanation
                .push(locale.sentence("problem-root", &[("root", &reader.root_sentence(root))]));
        }

        let remedy = found.remedies.first();
        self.fix = remedy.map(|remedy| locale.finding(&secrets.hide_in(remedy.advice.clone())));
        self.command = remedy
            .and_then(|remedy| Answer::command(remedy.change.as_ref()?))
            .map(|command| secrets.hide(&command));
    }

    pub(super) fn write(&self, number: usize, page: &mut Page<'_, '_>) -> io::Result<()> {
        let head = format!("{number}  ");
        let indent = " ".repeat(head.len());
        let severity =
            page.locale.sentence("problem-severity", &[("severity", self.severity.name())]);
        let place =
            String::from_iter(self.place.iter().map(|(file, line)| format!("  {file}:{line}")));
        page.out.heading(format_args!("{head}{} ({severity}){place}", self.subject))?;

        for line in self.explanation.iter().flat_map(|text| text.lines()) {
            page.paragraph(&indent, &[Sentence::new(line.to_owned(), Meaning::Text)])?;
        }
        for line in self.listing.iter().flat_map(|text| text.lines()) {
            page.out.line(Meaning::Text, format_args!("{indent}{line}"))?;
        }
        if let Some(fix) = &self.fix {
            let text = page.locale.sentence("problem-fix", &[("fix", fix)]);
            page.paragraph(&indent, &[Sentence::new(text, Meaning::Text)])?;
        }
        page.commands(&indent, self.command.as_slice())?;
        page.gap()
    }

    pub(super) fn to_json(&self) -> Value {
        let explanation = [&self.explanation[..], &self.listing].concat();
        json!({ "subject": self.subject, "severity": self.severity.name(), "reason": self.reason,
"place": self.place.as_ref().map(|(file, line)| json!({"file": file, "line": line})),
"explanation": explanation, "fix": self.fix, "command": self.command })
    }
}
