//! The result of an experiment without a timeline: what is unhealthy, why, and how to fix it.

use std::io;

use podlab_app::locale::Locale;
use podlab_app::outcome::report::Sentence;
use podlab_app::symbols::Meaning;
use podlab_app::why::{Answer, Reader};
use podlab_explain::diagnosis::{Diagnosis, Subject};
use podlab_lab::Secrets;
use podlab_scenario::Run;
use serde_json::{Value, json};

use super::page::Page;
use crate::applied_folder::problems_in;

pub(super) struct Problem {
    subject: String,
    /// The symptom, its cause, and the field that sets it.
    explanation: Vec<String>,
    fix: Option<String>,
    command: Option<String>,
}

impl Problem {
    /// One for each cause.
    pub(super) fn all_in(run: &Run, locale: &Locale) -> Vec<Self> {
        let reader =
            Reader { cluster: run.cluster(), locale, arrived_at: run.lesson().arrived_at() };
        let secrets = Secrets::of(run.cluster());

        // A workload without replicas is a problem only where visitors miss it.
        let mut found = problems_in(run, Vec::new());
        found.retain(|problem| problem.symptom().finding.id != "workload-zero");
        found.iter().map(|problem| Self::new(problem, &reader, &secrets)).collect()
    }

    fn new(problem: &Diagnosis, reader: &Reader<'_>, secrets: &Secrets) -> Self {
        let locale = reader.locale;
        let (symptom, cause) = (problem.symptom(), problem.cause());
        let links =
            [symptom, cause].map(|link| locale.finding(&secrets.hide_in(link.finding.clone())));

        let mut explanation = Vec::from(links);
        explanation.dedup();
        if let Some(root) = &problem.root {
            let root = secrets.hide(&reader.root_sentence(root));
            explanation.push(locale.sentence("problem-root", &[("root", &root)]));
        }

        let remedy = problem.remedies.first();
        let command = remedy.and_then(|remedy| Answer::command(remedy.change.as_ref()?));
        Self {
            subject: match &symptom.subject {
                Subject::Object(key) => podlab_app::outcome::words::target(key),
                other => other.to_string(),
            },
            explanation,
            fix: remedy.map(|remedy| locale.finding(&secrets.hide_in(remedy.advice.clone()))),
            command: command.map(|command| secrets.hide(&command)),
        }
    }

    pub(super) fn write(&self, number: usize, page: &mut Page<'_, '_>) -> io::Result<()> {
        let head = format!("{number}  ");
        let indent = " ".repeat(head.len());
        page.out.heading(format_args!("{head}{}", self.subject))?;

        for text in &self.explanation {
            page.paragraph(&indent, &[Sentence::new(text.clone(), Meaning::Text)])?;
        }
        if let Some(fix) = &self.fix {
            let text = page.locale.sentence("problem-fix", &[("fix", fix)]);
            page.paragraph(&indent, &[Sentence::new(text, Meaning::Text)])?;
        }
        page.commands(&indent, self.command.as_slice())?;
        page.gap()
    }

    pub(super) fn to_json(&self) -> Value {
        json!({"subject": self.subject, "explanation": self.explanation, "fix": self.fix, "command": self.command})
    }
}
