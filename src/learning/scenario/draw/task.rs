//! A task of a pool: its variants, and what it adds to a scenario.

use serde::Deserialize;
use serde_json::{Map, Value, json};

use podlab_engine::SimDuration;

use super::topic;
use crate::format::Duration;
use crate::host::OWN_FIELDS;
use crate::incident::Release;
use crate::text::{Language, Text};
use crate::typed_solution::typed;

/// Each key of a task's `vary` has so many values.
pub(super) const VARIANTS: usize = 3;

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct PoolTask {
    pub(super) name: String,
    /// At most one competency of each certificate.
    pub(super) maps: Vec<String>,
    pub(super) review: Vec<String>,
    /// Its key term.
    pub(super) topic: Option<String>,
    /// Whether it harms other tasks in its cluster. It is then drawn only where each has its own.
    pub(super) alone: bool,
    /// For a task that is alone: fields that replace those of the base's cluster.
    pub(super) cluster: Map<String, Value>,
    addons: Vec<Value>,
    nodes: Vec<Value>,
    images: Vec<Value>,
    files: Map<String, Value>,
    manifests: Vec<Value>,
    load: Vec<Value>,
    /// Entries of the timeline; `at` counts from the start of the incident.
    timeline: Vec<Value>,
    say: Value,
    pub(super) goal: Value,
    pub(super) cause: Text,
    /// The report prints it.
    pub(super) solution: Vec<String>,
    /// What it prints instead, where the solution writes whole files.
    #[serde(skip)]
    printed: Option<String>,
    /// Another right way, and a plausible wrong one. Only the tests play them.
    pub(super) alternative: Vec<String>,
    pub(super) wrong: Vec<String>,
}

impl PoolTask {
    pub(super) fn variant(written: &Value, index: usize) -> Self {
        podlab_model::from_value(filled(written, index))
            .expect("a test reads every variant of every task")
    }

    pub(super) fn with_release(self, release: Release) -> Self {
        Self {
            files: release.files.into_iter().map(|(path, text)| (path, json!(text))).collect(),
            timeline: vec![json!({"at": "0s", "run": [release.script]})],
            cause: release.cause,
            solution: release.solution,
            printed: Some(release.deploy),
            ..self
        }
    }

    pub(super) fn add_to(&self, spec: &mut Value, points: u32, start: SimDuration) {
        self.set_up(spec, start);
        self.add_step(spec, points);
    }

    /// Adds it with a cluster of its own, which is that of the exam `base` with what the task adds.
    pub(super) fn add_on_host(&self, spec: &mut Value, base: &Value, name: &str, points: u32) {
        let mut own = base.clone();
        self.set_up(&mut own, SimDuration::ZERO);
        let mut host = json!({"name": name});
        for field in OWN_FIELDS {
            host[field] = own[field].take();
        }
        for image in &self.images {
            extend_once(&mut spec["images"], image);
        }

        extend(&mut spec["solutions"][0]["run"], [json!(format!("ssh {name}"))]);
        self.add_step(spec, points);
        extend(&mut spec["solutions"][0]["run"], [json!("exit")]);
        last_task(spec)["host"] = host;
    }

    fn add_step(&self, spec: &mut Value, points: u32) {
        extend(&mut spec["solutions"][0]["run"], self.solution.iter().map(|line| json!(line)));

        let commands = format!(
            "```sh\n{}\n```",
            self.printed.clone().unwrap_or_else(|| typed(&self.solution))
        );
        let entry = topic::entry(self.topic.as_deref());
        let explained = |language: Language| {
            let mut paragraphs = vec![self.cause.get(language).to_owned(), commands.clone()];
            paragraphs.extend(entry.map(|entry| topic::reading(entry, language)));
            (language.tag(), paragraphs.join("\n\n"))
        };
        let explanation: Value = Language::ALL.into_iter().map(explained).collect();

        let load = self.load.first().map(|load| &load["name"]);
        let scoring = json!({"points": points, "review": self.review, "load": load, "explanation": explanation});
        extend(&mut spec["steps"], [json!({"say": self.say, "goal": self.goal, "task": scoring})]);
    }

    fn set_up(&self, spec: &mut Value, start: SimDuration) {
        for (field, value) in &self.cluster {
            spec["cluster"][field] = value.clone();
        }
        extend(&mut spec["cluster"]["nodes"], self.nodes.clone());
        extend(&mut spec["manifests"], self.manifests.clone());
        extend(&mut spec["load"], self.load.clone());

        for addon in &self.addons {
            extend_once(&mut spec["cluster"]["addons"], addon);
        }
        for image in &self.images {
            extend_once(&mut spec["images"], image);
        }
        for (name, text) in &self.files {
            spec["files"][name] = text.clone();
        }

        for mut entry in self.timeline.clone() {
            let after = Duration::deserialize(&entry["at"])
                .unwrap_or_else(|error| panic!("{}: {error}", self.name));
            entry["at"] = json!(Duration(start + after.0));
            extend(&mut spec["timeline"], [entry]);
        }
    }
}

/// Every variant of a task as it is written in a pool.
pub fn variants_of(written: &Value) -> impl Iterator<Item = Value> {
    (0..VARIANTS).map(|index| filled(written, index))
}

/// Puts the values of one variant in place of each `${key}`.
fn filled(written: &Value, index: usize) -> Value {
    let mut task = written.clone();
    let vary = task.as_object_mut().and_then(|fields| fields.remove("vary"));
    for (key, values) in vary.iter().filter_map(Value::as_object).flatten() {
        fill(&mut task, &format!("${{{key}}}"), &values[index]);
    }
    task
}

/// A string that is nothing but the placeholder becomes the value, which may be a number.
pub(crate) fn fill(template: &mut Value, placeholder: &str, value: &Value) {
    let word = || value.as_str().map_or_else(|| value.to_string(), str::to_owned);

    match template {
        Value::String(text) if text == placeholder => *template = value.clone(),
        Value::String(text) => *text = text.replace(placeholder, &word()),
        Value::Array(items) => items.iter_mut().for_each(|item| fill(item, placeholder, value)),
        Value::Object(fields) => {
            for (key, mut field) in std::mem::take(fields) {
                fill(&mut field, placeholder, value);
                fields.insert(key.replace(placeholder, &word()), field);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

pub(super) fn extend(list: &mut Value, items: impl IntoIterator<Item = Value>) {
    list.as_array_mut().expect("the base of a pool has every list").extend(items);
}

/// The field `task` of the step that was added last.
pub(super) fn last_task(spec: &mut Value) -> &mut Value {
    let step = spec["steps"].as_array_mut().and_then(|steps| steps.last_mut());
    &mut step.expect("a step has been added")["task"]
}

/// For what several tasks may need.
fn extend_once(list: &mut Value, item: &Value) {
    if !list.as_array().is_some_and(|items| items.contains(item)) {
        extend(list, [item.clone()]);
    }
}
