//! The papers of an exam: the same tasks with other names and numbers, for the seats of a class.
//!
//! A paper is a scenario of its own. Its labels say which one it is and how much extra time it has,
//! so that it can be made again from the teacher's file.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use podlab_engine::SimDuration;
use podlab_model::yaml;

use super::draw;
use super::load_failure::Flaw;
use super::scenario::Scenario;

const DRAWN_PAPERS: usize = 30;
const VARIED_PAPERS_MAX: usize = 100;
/// Its value counts from 1.
const PAPER_LABEL: &str = "podlab.dev/paper";
const EXTRA_TIME_LABEL: &str = "podlab.dev/extra-time";

/// In an exam: for each key, its value in each paper. It takes the place of `${key}`. The seats of
/// a class get the papers in turn, and everybody else the first.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(transparent)]
#[schemars(extend("additionalProperties" = {"type": "array", "items": {"type": ["string", "number"]}}))]
pub struct Vary(BTreeMap<String, Vec<Value>>);

/// What the papers of an exam are made from.
pub enum Source {
    /// The name of an exam that is drawn from the pools.
    Drawn(String),
    /// An author's file without its `vary`, and that.
    Varied(Value, Vary),
}

impl Vary {
    fn count(&self) -> usize {
        self.0.values().next().map_or(0, Vec::len)
    }

    pub(super) fn flaw(&self, spec: &Value) -> Option<Flaw> {
        let flaw =
            |message: String| Some(Flaw { pointer: "/spec/vary".to_owned(), message, hint: None });
        if spec["assessment"]["kind"] != "exam" {
            return flaw("only an exam can have `vary`".to_owned());
        }
        if !(2..=VARIED_PAPERS_MAX).contains(&self.count()) {
            return flaw(format!("each key of `vary` needs 2 to {VARIED_PAPERS_MAX} values"));
        }

        let written = spec.to_string();
        for (key, values) in &self.0 {
            if values.len() != self.count() {
                return flaw("all keys of `vary` need the same number of values".to_owned());
            }
            if !values.iter().all(|value| value.is_string() || value.is_number()) {
                return flaw(format!("the values of \"{key}\" must be strings or numbers"));
            }
            if !written.contains(&placeholder(key)) {
                return flaw(format!("{} is not used in the exam", placeholder(key)));
            }
        }
        None
    }

    /// `number` counts from 0.
    pub(super) fn fill(&self, spec: &mut Value, number: usize) {
        for (key, values) in &self.0 {
            draw::fill(spec, &placeholder(key), &values[number]);
        }
    }
}

fn placeholder(key: &str) -> String {
    format!("${{{key}}}")
}

fn document(text: &str) -> Option<Value> {
    Some(yaml::read("exam.yaml", text).ok()?.pop()?.value)
}

impl Source {
    /// `None` if the scenario is the same for everybody.
    #[must_use]
    pub fn of(exam: &Scenario) -> Option<Self> {
        let name = exam.name();
        let is_drawn =
            || draw::exam_file(name, 0).is_some_and(|file| yaml::write(&file) == *exam.text);
        Self::varied(exam).or_else(|| is_drawn().then(|| Self::Drawn(name.to_owned())))
    }

    /// `None` unless the scenario has `vary`.
    #[must_use]
    pub fn varied(exam: &Scenario) -> Option<Self> {
        let vary = exam.spec().vary.clone()?;
        let mut file = document(&exam.text)?;
        file.get_mut("spec")?.as_object_mut()?.remove("vary");
        Some(Self::Varied(file, vary))
    }

    #[must_use]
    pub fn count(&self) -> usize {
        match self {
            Self::Drawn(_) => DRAWN_PAPERS,
            Self::Varied(_, vary) => vary.count(),
        }
    }

    /// `number` counts from 0, and is below [`Source::count`].
    #[must_use]
    pub fn text(&self, number: usize) -> String {
        let mut file = match self {
            Self::Drawn(name) => draw::exam_file(name, number).expect("it was drawn before"),
            Self::Varied(file, vary) => {
                let mut file = file.clone();
                vary.fill(&mut file["spec"], number);
                file
            }
        };
        file["metadata"]["labels"][PAPER_LABEL] = json!((number + 1).to_string());
        yaml::write(&file)
    }
}

/// The text of an exam with a longer time limit. `None` if it is no exam.
#[must_use]
pub fn with_extra_time(text: &str, extra: SimDuration) -> Option<String> {
    if extra == SimDuration::ZERO {
        return Some(text.to_owned());
    }

    let mut file = document(text)?;
    let limit = file.pointer_mut("/spec/assessment/timeLimit")?;
    let micros = SimDuration::parse(limit.as_str()?)?.as_micros().saturating_add(extra.as_micros());
    *limit = json!(SimDuration::from_micros(micros).to_string());
    file["metadata"]["labels"][EXTRA_TIME_LABEL] = json!(extra.to_string());
    Some(yaml::write(&file))
}

/// How much of the time limit in an exam's document is extra time.
#[must_use]
pub fn extra_time_of(document: &Value) -> SimDuration {
    let label = document["metadata"]["labels"][EXTRA_TIME_LABEL].as_str();
    label.and_then(SimDuration::parse).unwrap_or(SimDuration::ZERO)
}

/// The text of `known` as the paper that was `played`, and with its extra time. `None` if that was
/// no paper and had none, or if `known` has no such paper.
#[must_use]
pub fn as_played(known: &Scenario, played: &Scenario) -> Option<String> {
    let labels = &played.metadata().labels;
    let paper = match labels.get(PAPER_LABEL) {
        Some(label) => {
            let number = label.parse::<usize>().ok()?.checked_sub(1)?;
            Some(Source::of(known).filter(|source| number < source.count())?.text(number))
        }
        None => None,
    };

    let Some(extra) = labels.get(EXTRA_TIME_LABEL) else { return paper };
    with_extra_time(paper.as_deref().unwrap_or(&known.text), SimDuration::parse(extra)?)
}
