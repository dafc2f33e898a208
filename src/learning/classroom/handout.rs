//! A lesson without its answers. It builds the same cluster and has the same goals as the whole
//! one.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use podlab_model::yaml;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::{Language, Scenario, Text, load_stored};

const PLACEHOLDER: &str = "*Waiting for the class's server…*";

/// The parts of a lesson that a seat may read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Disclosed {
    /// How many hints it has asked for, by step.
    pub hints: BTreeMap<usize, usize>,
    /// Its first choice, by step; in return it gets the right answer.
    pub answers: BTreeMap<usize, usize>,
    /// The wrong answers that a replay has caught.
    pub mistakes: BTreeSet<usize>,
    /// Whether a replay has reached the end.
    pub debrief: bool,
}

/// A lesson of the programme. It is stored as its text.
#[derive(Clone, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct ClassLesson {
    pub scenario: Scenario,
    document: Value,
}

impl TryFrom<String> for ClassLesson {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let scenario = load_stored("lesson.yaml", &text).map_err(|error| error.to_string())?;
        let document =
            yaml::read("lesson.yaml", &text).map_err(|error| error.message)?.swap_remove(0).value;
        Ok(Self { scenario, document })
    }
}

impl From<ClassLesson> for String {
    fn from(lesson: ClassLesson) -> Self {
        lesson.scenario.text.to_string()
    }
}

impl ClassLesson {
    #[must_use]
    pub fn name(&self) -> &str {
        self.scenario.name()
    }

    #[must_use]
    pub fn is_exam(&self) -> bool {
        self.scenario.spec().assessment.is_some_and(|it| it.kind == AssessmentKind::Exam)
    }

    /// The index of the wrong answer with this name.
    pub(super) fn wrong_answer(&self, name: &str) -> Option<usize> {
        self.scenario.spec().wrong.iter().position(|wrong| wrong.name == name)
    }

    /// The text of a scenario file.
    #[must_use]
    pub fn handout(&self, disclosed: &Disclosed) -> String {
        let mut document = self.document.clone();
        let spec = &mut document["spec"];
        spec["solutions"] = json!([]);
        // A class plays one size, and the values of the other could give answers away.
        if let Some(spec) = spec.as_object_mut() {
            spec.remove("small");
        }

        if !disclosed.debrief {
            withhold(spec, "debrief");
            // The debrief tells a seat whether it has the answers, so an exam needs one.
            if self.is_exam() {
                spec["debrief"] = placeholder();
            }
        }

        for (index, wrong) in items(spec, "wrong").enumerate() {
            // Even the name would give the wrong answer away.
            wrong["name"] = json!(index.to_string());
            wrong["run"] = json!([]);
            if !disclosed.mistakes.contains(&index) {
                withhold(wrong, "because");
            }
        }

        let is_exam_over = disclosed.debrief && self.scenario.spec().assessment.is_some();
        for (index, step) in items(spec, "steps").enumerate() {
            withhold_in_step(step, index, disclosed, is_exam_over);
        }

        format!("{document:#}")
    }
}

fn withhold_in_step(step: &mut Value, index: usize, disclosed: &Disclosed, is_exam_over: bool) {
    for hint in items(step, "hints").skip(disclosed.hints.get(&index).copied().unwrap_or(0)) {
        // A hint with a condition keeps that, since the seat evaluates it.
        if hint.get("when").is_some() {
            withhold(hint, "say");
            withhold(hint, "otherwise");
        } else {
            *hint = placeholder();
        }
    }

    if let Some(options) = step["predict"].get("options").and_then(Value::as_array).map(Vec::len)
        && !disclosed.answers.contains_key(&index)
        && !is_exam_over
    {
        // No option has this number.
        step["predict"]["answer"] = json!(options);
        step["predict"]["because"] = placeholder();
        withhold_replies(&mut step["predict"]);
    }

    if !disclosed.debrief
        && let Some(task) = step.get_mut("task").filter(|task| task.is_object())
    {
        withhold(task, "explanation");
        task["review"] = json!([]);
    }
}

/// The option without a reply would be the right one, so all get one.
fn withhold_replies(predict: &mut Value) {
    if items(predict, "options").all(|option| option.get("reply").is_none()) {
        return;
    }
    for option in items(predict, "options") {
        let say = option.get("say").unwrap_or(option).clone();
        *option = json!({"say": say, "reply": placeholder()});
    }
}

fn items<'v>(object: &'v mut Value, field: &str) -> impl Iterator<Item = &'v mut Value> {
    object.get_mut(field).and_then(Value::as_array_mut).into_iter().flatten()
}

fn withhold(object: &mut Value, field: &str) {
    if let Some(text) = object.get_mut(field) {
        *text = placeholder();
    }
}

#[must_use]
pub fn is_withheld(text: &Text) -> bool {
    text.get(Language::English) == PLACEHOLDER
}

fn placeholder() -> Value {
    json!({"en": PLACEHOLDER, "zh-Hant": "*正在等待課堂的伺服器…*", "zh-Hans": "*正在等待课堂的服务器…*"})
}
