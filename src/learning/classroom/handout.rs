//! A lesson without its answers. It builds the same cluster as the whole one, and has the same goals
//! unless it is [an exam](class_exam).

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use podlab_model::yaml;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::{Language, Scenario, Text, class_exam, load_stored, notes, paper};

const PLACEHOLDER: &str = "*Waiting for the class's server…*";
const WITHHELD_SOLUTION: &str = "# Waiting for the class's server";
/// What a seat has in place of an expression that is withheld.
const NEVER: &str = "false";
/// The fields of an exam's `task` that a seat needs. Any other may tell what to look for.
const OPEN_TASK_FIELDS: [&str; 3] = ["points", "host", "load"];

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
        // `vary` has the answers of all papers, so a handout is made from the first.
        let text = paper::Source::varied(&scenario)
            .map_or_else(|| scenario.text.to_string(), |papers| papers.text(0));
        let document =
            yaml::read("lesson.yaml", &text).map_err(|error| error.message)?.swap_remove(0).value;
        Ok(Self { scenario, document })
    }
}

impl From<ClassLesson> for String {
    fn from(lesson: ClassLesson) -> Self {
        lesson.text().to_owned()
    }
}

impl ClassLesson {
    #[must_use]
    pub fn name(&self) -> &str {
        self.scenario.name()
    }

    /// With the notes for the trainer, so it is not for a seat.
    pub(super) fn text(&self) -> &str {
        notes::text_with_notes(&self.scenario)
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
        let mut document = self.without_texts(disclosed);
        if self.is_exam() {
            let answers =
                if disclosed.debrief { class_exam::INCLUDED } else { class_exam::WITHHELD };
            document["metadata"]["labels"][class_exam::LABEL] = json!(answers);
            if !disclosed.debrief {
                withhold_goals(&mut document["spec"]);
            }
        }
        format!("{document:#}")
    }

    /// For the attempts that were begun before exams withheld their goals.
    pub(super) fn handout_with_goals(&self, disclosed: &Disclosed) -> String {
        format!("{:#}", self.without_texts(disclosed))
    }

    /// The document without its solutions, and without the texts that are not disclosed.
    fn without_texts(&self, disclosed: &Disclosed) -> Value {
        let mut document = self.document.clone();
        let spec = &mut document["spec"];
        // Even an empty list would make a lesson of an experiment.
        if !is_stepless(&self.scenario) {
            spec["solutions"] = json!([]);
        }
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
            if let Some(fields) = step.as_object_mut() {
                fields.remove("solution");
            }
            withhold_in_step(step, index, disclosed, is_exam_over);
        }
        for (entry, step) in items(spec, "timeline").enumerate() {
            let Some(index) = self.scenario.spec().step_of_entry(entry) else { continue };
            let hints = self.scenario.spec().steps[index].hints.len();
            let is_shown = disclosed.hints.get(&index).is_some_and(|count| *count > hints);
            if let Some(solution) = step.get_mut("solution").filter(|_| !is_shown) {
                *solution = json!([WITHHELD_SOLUTION]);
            }
            withhold_in_step(step, index, disclosed, false);
        }

        document
    }
}

/// Leaves an exam with what it asks, and with nothing that tells how that is checked.
fn withhold_goals(spec: &mut Value) {
    if let Some(fields) = spec.as_object_mut() {
        // These name mistakes and causes, and a seat has no use for them during an exam.
        fields.remove("wrong");
        fields.remove("leaves");
    }

    for step in items(spec, "steps") {
        if let Some(goal) = step.get_mut("goal").filter(|goal| goal.is_object()) {
            *goal = json!({"title": goal["title"], "expr": NEVER});
        }
        if let Some(task) = step.get_mut("task").and_then(Value::as_object_mut) {
            task.retain(|field, _| OPEN_TASK_FIELDS.contains(&field.as_str()));
        }
        // An exam does not evaluate the conditions of hints.
        for condition in items(step, "hints").filter_map(|hint| hint.get_mut("when")) {
            *condition = json!(NEVER);
        }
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

    if let Some(options) = step.pointer("/predict/options").and_then(Value::as_array).map(Vec::len)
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

#[must_use]
pub fn is_solution_withheld(solution: &[String]) -> bool {
    solution == [WITHHELD_SOLUTION]
}

fn placeholder() -> Value {
    json!({"en": PLACEHOLDER, "zh-Hant": "*正在等待課堂的伺服器…*", "zh-Hans": "*正在等待课堂的服务器…*"})
}
