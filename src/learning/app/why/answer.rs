//! A diagnosis with the trials of its remedies, and its first three parts in words.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::{
    Change, Diagnosis, Health, Link, Outcome, Remedy, Subject, Trial, answer, handle_signal,
};
use podlab_model::Pod;
use podlab_scenario::fault_syntax;
use podlab_session::Cluster;

use super::harm::Harm;
use super::row::{self, Row};
use super::{Reader, history};
use crate::listing;
use crate::symbols::Meaning;
use crate::wording::status;

/// More remedies are neither tried nor shown.
const REMEDIES_MAX: usize = 3;
/// While time runs, an answer is at most this old.
const AGE_MAX: SimDuration = SimDuration::from_secs(1);

pub struct Answer {
    pub subject: Subject,
    pub diagnosis: Diagnosis,
    /// One for each remedy.
    trials: Vec<Progress>,
    found_at: SimTime,
    revision: u64,
    /// Whether a solved lesson has left it so; see [`Intended::judge`](super::Intended::judge).
    pub(super) is_on_purpose: bool,
    pub(super) harm: Option<Harm>,
}

/// How far the trial of a remedy has come.
enum Progress {
    /// The copy is made when it is this remedy's turn, so there is only one at a time.
    Waiting,
    Running {
        trial: Box<Trial>,
        began_at: SimTime,
    },
    Over {
        outcome: Outcome,
        began_at: SimTime,
    },
    /// The remedy is only advice.
    Impossible,
}

impl Progress {
    fn new(remedy: &Remedy) -> Self {
        if remedy.change.is_some() { Self::Waiting } else { Self::Impossible }
    }

    fn is_open(&self) -> bool {
        matches!(self, Self::Waiting | Self::Running { .. })
    }
}

impl Answer {
    /// The diagnosis, with no remedy tried yet.
    #[must_use]
    pub fn new(cluster: &Cluster, subject: Subject) -> Self {
        let mut diagnosis = answer(cluster, &subject);
        diagnosis.remedies.truncate(REMEDIES_MAX);

        let trials = diagnosis.remedies.iter().map(Progress::new).collect();
        Self {
            subject,
            diagnosis,
            trials,
            found_at: cluster.now(),
            revision: cluster.revision(),
            is_on_purpose: false,
            harm: None,
        }
    }

    /// With every remedy tried.
    #[must_use]
    pub fn complete(cluster: &Cluster, subject: Subject) -> Self {
        let mut answer = Self::new(cluster, subject);
        while answer.is_trying() {
            answer.try_remedies(cluster, u64::MAX);
        }
        answer
    }

    /// What the trial of the remedy with this index has shown.
    #[must_use]
    pub fn outcome(&self, index: usize) -> Option<&Outcome> {
        match &self.trials[index] {
            Progress::Over { outcome, .. } => Some(outcome),
            _ => None,
        }
    }

    /// What is wrong now: the cause, and then its symptom.
    #[must_use]
    pub fn summary(&self, reader: &Reader<'_>) -> Vec<String> {
        let symptom = self.diagnosis.symptom();
        let cause = self.diagnosis.cause();

        let mut sentences = Vec::from_iter(self.harm.iter().flat_map(|it| it.sentences(reader)));
        if self.diagnosis.links.len() > 1 {
            sentences.push(self.sentence_with_name(reader, cause));
        }
        sentences.push(reader.locale.finding(&symptom.finding));
        if self.is_on_purpose {
            sentences.push(reader.locale.text("why-on-purpose"));
        }
        sentences
    }

    /// A finding, after the name of its subject unless that is clear without.
    fn sentence_with_name(&self, reader: &Reader<'_>, link: &Link) -> String {
        let text = reader.locale.finding(&link.finding);
        let name = link.subject.to_string();
        let is_named = text.contains(name.rsplit('/').next().unwrap_or_default());
        // The URL of a request on the way is one that nobody has written.
        let has_name = !matches!(link.subject, Subject::Request { .. });
        if is_named || !has_name || link.subject == self.subject {
            return text;
        }
        reader.locale.with("why-about", &[("name", name.into()), ("text", text.into())])
    }

    /// What is healthy has remedies only against what it has suffered.
    fn is_after_harm(&self) -> bool {
        let Diagnosis { health, remedies, .. } = &self.diagnosis;
        self.harm.is_some() || *health == Health::Healthy && !remedies.is_empty()
    }

    fn meaning(&self) -> Meaning {
        match self.diagnosis.health {
            _ if self.is_on_purpose => Meaning::Text,
            _ if self.is_after_harm() => Meaning::Warning,
            Health::Healthy => Meaning::Good,
            Health::Progressing => Meaning::Busy,
            Health::Unwell => Meaning::Bad,
        }
    }

    pub(crate) fn title(&self, reader: &Reader<'_>) -> Row {
        let object = self.subject.key().and_then(|key| reader.cluster.object(key));
        let pod = object.as_ref().and_then(|object| object.get::<Pod>());
        let status = match pod {
            Some(pod) => status::pod_status(pod).0,
            None if self.is_after_harm() => reader.locale.text("why-after-harm"),
            None if self.diagnosis.health == Health::Healthy => reader.locale.text("why-healthy"),
            None => String::new(),
        };

        let subject = match self.subject {
            Subject::Refusal => reader.locale.text("why-command"),
            _ => self.subject.to_string(),
        };
        Row::Title { subject, status, meaning: self.meaning() }
    }

    fn problem_rows(&self, reader: &Reader<'_>) -> Vec<Row> {
        let summary = self.summary(reader).into_iter();
        let mut rows: Vec<Row> = summary.map(|text| Row::Paragraph(text, self.meaning())).collect();

        // The notes are about the cause, so they stand before a symptom that follows it.
        let place = if self.is_on_purpose { rows.len() } else { (rows.len() - 1).max(1) };
        rows.splice(place..place, self.note_rows(reader).take(self.notes_shown()));
        rows
    }

    fn evidence_rows(&self, reader: &Reader<'_>) -> Vec<Row> {
        let folded = self.note_rows(reader).skip(self.notes_shown());
        history::section(reader, "why-seen", folded.collect())
    }

    /// Without a root, what podlab has seen is all that the learner can go on, so none is folded.
    fn notes_shown(&self) -> usize {
        if self.diagnosis.root.is_some() { 1 } else { self.diagnosis.notes.len() }
    }

    /// The notes that do not stand below the root.
    fn note_rows(&self, reader: &Reader<'_>) -> impl Iterator<Item = Row> {
        let Diagnosis { notes, root, .. } = &self.diagnosis;
        let others = notes.iter().filter(move |note| root.is_none() || !note.is_about_root());
        others.map(|note| Row::Item(reader.locale.finding(note), Meaning::Text))
    }

    fn chain_rows(&self, reader: &Reader<'_>) -> Vec<Row> {
        let Diagnosis { links, root, .. } = &self.diagnosis;
        let mut rows = Vec::new();

        // The first and the last finding stand above, so here they only have their names.
        for (index, link) in links.iter().enumerate().skip(1) {
            let is_last = index + 1 == links.len();
            if is_last && links[index - 1].subject == link.subject {
                continue;
            }

            let text = if is_last { String::new() } else { reader.locale.finding(&link.finding) };
            let name = link.subject.to_string();
            rows.push(Row::Link { subject: link.subject.clone(), name, text });
        }

        if let Some(root) = root {
            rows.push(Row::Root(reader.root_sentence(root)));
            rows.extend(reader.author_sentence(root).map(|text| Row::Detail(text, Meaning::Muted)));

            let notes = self.diagnosis.notes.iter().filter(|note| note.is_about_root());
            rows.extend(notes.map(|note| Row::Detail(reader.locale.finding(note), Meaning::Text)));
        }
        history::section(reader, "why-source", rows)
    }

    fn remedy_rows(&self, reader: &Reader<'_>) -> Vec<Row> {
        let mut rows = Vec::new();
        for (remedy, progress) in self.diagnosis.remedies.iter().zip(&self.trials) {
            rows.push(Row::Item(reader.locale.finding(&remedy.advice), Meaning::Text));
            rows.extend(
                remedy.loss().map(|it| Row::Detail(reader.locale.finding(it), Meaning::Warning)),
            );
            rows.extend(self.trial_row(reader, remedy, progress));
            match remedy.edit() {
                Some(edit) => {
                    let how = reader
                        .locale
                        .with("why-change-file", &[("file", edit.file.as_str().into())]);
                    rows.push(Row::Detail(how, Meaning::Text));
                    rows.push(Row::Listing(listing::of_hunks(&edit.hunks)));
                    rows.push(Row::Command(edit.commands.clone()));
                }
                None => {
                    rows.extend(remedy.change.as_ref().and_then(Self::command).map(Row::Command))
                }
            }
        }
        if self.harm.as_ref().and_then(Harm::killed_after).is_some() {
            rows.insert(
                0,
                Row::Item(reader.locale.finding(&handle_signal().advice), Meaning::Text),
            );
        }
        history::section(reader, "why-remedies", rows)
    }

    /// The line that makes a change.
    #[must_use]
    pub fn command(change: &Change) -> Option<String> {
        match change {
            Change::Commands(commands) => Some(commands.clone()),
            Change::Repair(repair) => Some(format!("fault {}", fault_syntax::to_text(repair))),
            Change::Wait => None,
        }
    }

    fn trial_row(&self, reader: &Reader<'_>, remedy: &Remedy, progress: &Progress) -> Option<Row> {
        let locale = reader.locale;
        let (outcome, began_at) = match progress {
            Progress::Impossible => return None,
            Progress::Over { outcome, began_at } => (outcome, *began_at),
            _ => return Some(Row::Detail(locale.text("why-trying"), Meaning::Busy)),
        };

        let (text, meaning) = match outcome {
            // Time passes while the answer is read, so this names the instant.
            Outcome::Cured { after } if remedy.change == Some(Change::Wait) => {
                let clock = reader.clock(began_at + *after);
                let clock = clock.split('.').next().unwrap_or_default();
                (locale.with("why-tried-waiting", &[("at", clock.into())]), Meaning::Good)
            }
            Outcome::Cured { after } => {
                let values = [("kind", self.kind_of_cure().into()), ("after", span(*after).into())];
                (locale.with("why-tried-cured", &values), Meaning::Good)
            }
            Outcome::NotCured { after, cause } => {
                let cause = self.sentence_with_name(reader, cause);
                let values = [("after", span(*after).into()), ("cause", cause.into())];
                (locale.with("why-tried-not-cured", &values), Meaning::Warning)
            }
            Outcome::Failed { message } => {
                let values = [("message", message.as_str().into())];
                (locale.with("why-tried-failed", &values), Meaning::Warning)
            }
            Outcome::TooMuchWork => (locale.text("why-tried-too-large"), Meaning::Muted),
        };
        Some(Row::Detail(text, meaning))
    }

    /// The variant of the text about a cure.
    fn kind_of_cure(&self) -> &'static str {
        match self.subject {
            Subject::Request { .. } | Subject::Load(_) => "request",
            Subject::Refusal => "command",
            _ => "other",
        }
    }

    /// Follows a cluster that has moved on. A trial is kept while its remedy and the root are the
    /// same.
    pub fn refresh(&mut self, cluster: &Cluster) {
        let has_gone_back = cluster.now() < self.found_at;
        let is_old = cluster.now().since(self.found_at.min(cluster.now())) >= AGE_MAX;
        if !has_gone_back && !is_old && cluster.revision() == self.revision {
            return;
        }

        // Slips change with their file and not with the cluster, and finding them takes many guesses.
        if !has_gone_back && !is_old && !self.diagnosis.slips().is_empty() {
            return;
        }

        let old = std::mem::replace(self, Self::new(cluster, self.subject.clone()));
        if has_gone_back || old.diagnosis.root != self.diagnosis.root {
            return;
        }
        for (tried, progress) in old.diagnosis.remedies.iter().zip(old.trials) {
            let mut remedies = self.diagnosis.remedies.iter();
            if let Some(index) = remedies.position(|remedy| remedy.change == tried.change) {
                self.trials[index] = progress;
            }
        }
    }

    pub fn is_trying(&self) -> bool {
        self.trials.iter().any(Progress::is_open)
    }

    /// Works on the first trial that is not over.
    pub fn try_remedies(&mut self, cluster: &Cluster, signals: u64) {
        let Some(index) = self.trials.iter().position(Progress::is_open) else { return };
        let progress = &mut self.trials[index];

        if matches!(progress, Progress::Waiting) {
            let trial = Trial::begin(cluster, &self.subject, &self.diagnosis.remedies[index]);
            let trial = Box::new(trial.expect("a remedy with a change can be tried"));
            *progress = Progress::Running { trial, began_at: cluster.now() };
        }

        let Progress::Running { trial, began_at } = progress else { unreachable!("it has begun") };
        trial.advance(signals);
        if let Some(outcome) = trial.outcome().cloned() {
            *progress = Progress::Over { outcome, began_at: *began_at };
        }
    }

    pub fn rows(&self, reader: &Reader<'_>) -> Vec<Row> {
        let mut rows = vec![self.title(reader)];
        if !self.diagnosis.slips().is_empty() {
            rows.extend(row::of_slips(self.diagnosis.slips(), reader.locale));
            let advice = self.diagnosis.remedies.iter().map(|it| reader.locale.finding(&it.advice));
            rows.extend(advice.map(|text| Row::Paragraph(text, Meaning::Text)));
            return rows;
        }

        rows.extend(self.problem_rows(reader));
        rows.extend(self.chain_rows(reader));
        rows.extend(self.remedy_rows(reader));
        rows.extend(self.harm.iter().flat_map(|harm| harm.rows(reader)));
        rows.extend(self.evidence_rows(reader));

        if let Subject::Object(key) = &self.subject {
            rows.extend(history::rows(reader, key, &self.diagnosis));
        }
        rows
    }
}

/// In whole seconds.
fn span(span: SimDuration) -> String {
    SimDuration::from_secs(span.as_secs().max(1)).to_string()
}
