//! What decides the points of a scenario: its cluster, manifests, timeline and goals, without the
//! texts and answers. A lesson and a class's handout of it are therefore played alike.

use serde_json::{Value, json};

use podlab_engine::{SimDuration, SortedSet};
use podlab_model::yaml;
use podlab_scenario::{Scenario, paper, stored};
use podlab_session::attempt::scenario_hash;

/// The fields that earn no points. Any other field counts, so a new one is checked by default.
const IDLE_IN_SPEC: &[&str] = &[
    "title",
    "summary",
    "minutes",
    "maps",
    "teaches",
    "needs",
    "leaves",
    "picture",
    "small",
    "solutions",
    "wrong",
    "debrief",
];
const IDLE_IN_STEP: &[&str] = &["say", "hints", "solution", "picture", "unaided", "fails", "notes"];
const IDLE_IN_TASK: &[&str] = &["review", "explanation", "competency"];
/// The fields of a task in an exam pool that become a part of the exam's cluster.
const SET_UP_IN_POOL: &[&str] =
    &["cluster", "addons", "nodes", "images", "files", "manifests", "load", "timeline"];

/// 64 bits are too many to find another lesson with the same hash.
const HASH_DIGITS: usize = 16;

/// The `spec` of a scenario, reduced to what is played.
#[derive(PartialEq, Eq)]
pub struct Played(Value);

impl Played {
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let mut documents = yaml::read(&scenario.source, &scenario.text).expect("it was loaded");
        Self::of_document(documents.swap_remove(0).value)
    }

    #[must_use]
    pub fn of_document(mut document: Value) -> Self {
        let extra_time = paper::extra_time_of(&document);
        stored::labels_to_fields(&mut document);
        let mut spec = document["spec"].take();
        remove(&mut spec, IDLE_IN_SPEC);

        if let Some(limit) = spec.pointer_mut("/assessment/timeLimit")
            && let Some(span) = duration(limit)
        {
            *limit = json!(span.saturating_sub(extra_time).as_micros());
        }
        for entry in items(&mut spec, "timeline") {
            remove(entry, &["say"]);
        }
        let is_exam = spec["assessment"]["kind"] == "exam";
        for step in items(&mut spec, "steps") {
            reduce_step(step, is_exam);
        }
        Self(spec)
    }

    #[must_use]
    pub fn fingerprint(&self) -> String {
        hash(&self.0)
    }

    pub(super) fn has_goals(&self) -> bool {
        ["assessment", "pages"].iter().any(|field| self.0.get(field).is_some())
            || self.steps().iter().any(|step| step.get("goal").is_some())
    }

    /// The points of the task that counts most.
    pub(super) fn most_points(&self) -> Option<u64> {
        self.steps().iter().filter_map(|step| step["task"]["points"].as_u64()).max()
    }

    /// A hash of what each step of an exam asks for.
    pub(super) fn demands(&self) -> Vec<String> {
        let demand = |step: &Value| {
            let mut demand = step.clone();
            remove(&mut demand, &["task", "predict"]);
            if let Some(question) = step.get("predict") {
                let right = question["answer"].as_u64().map(|it| &question["options"][it as usize]);
                demand["question"] = question_of(&question["ask"], right.unwrap_or(&Value::Null));
            }
            hash(&demand)
        };
        self.steps().iter().map(demand).collect()
    }

    /// A hash of each node pool, manifest, file and setting of an exam, on whichever host.
    #[must_use]
    pub fn pieces(&self) -> SortedSet<String> {
        let mut pieces = SortedSet::new();
        add_pieces(&self.0, &mut pieces);
        for step in self.steps() {
            add_pieces(&step["task"]["host"], &mut pieces);
        }
        pieces
    }

    fn steps(&self) -> &[Value] {
        self.0["steps"].as_array().map_or(&[], Vec::as_slice)
    }
}

/// What a task or a question of a pool adds to an exam: its demand, and then its pieces.
#[must_use]
pub fn hashes_of_pool_entry(entry: &Value) -> Vec<String> {
    if let Some(ask) = entry.get("ask") {
        return vec![hash(&json!({"question": question_of(ask, &entry["right"])}))];
    }

    let mut spec = json!({"steps": [{"goal": entry["goal"]}]});
    for field in SET_UP_IN_POOL {
        spec[field] = entry[field].clone();
    }
    let played = Played::of_document(json!({"spec": spec}));
    played.demands().into_iter().chain(played.pieces()).collect()
}

fn reduce_step(step: &mut Value, is_exam: bool) {
    remove(step, IDLE_IN_STEP);
    if let Some(task) = step.get_mut("task") {
        remove(task, IDLE_IN_TASK);
    }
    if let Some(goal) = step.get_mut("goal") {
        remove(goal, &["title", "broken"]);
        items(goal, "parts").for_each(|part| remove(part, &["unmet", "met"]));
    }

    // Only the questions of an exam earn points.
    match step.get_mut("predict") {
        Some(question) if is_exam => remove(question, &["because"]),
        _ => remove(step, &["predict"]),
    }
}

/// A draw shuffles the options, so a question is known by its right answer.
fn question_of(ask: &Value, right: &Value) -> Value {
    json!([ask, right].map(|text| text.get("en").unwrap_or(text)))
}

fn add_pieces(set_up: &Value, pieces: &mut SortedSet<String>) {
    for (field, value) in set_up.as_object().into_iter().flatten() {
        match (field.as_str(), value) {
            // A draw chooses the name of a host, and the certificate sets the pass mark.
            ("steps" | "name" | "passMark", _) | (_, Value::Null) => {}
            ("cluster" | "assessment", _) => add_pieces(value, pieces),
            ("files", Value::Object(files)) => {
                pieces.extend(files.iter().map(|file| hash(&json!([field, file]))));
            }
            (_, Value::Array(items)) => {
                pieces
                    .extend(items.iter().map(|item| hash(&json!([field, with_plain_time(item)]))));
            }
            _ => pieces.extend([hash(&json!([field, value]))]),
        }
    }
}

/// A draw writes the time of a timeline entry anew: `60s` becomes `1m0s`.
fn with_plain_time(item: &Value) -> Value {
    let mut item = item.clone();
    if let Some(at) = duration(&item["at"]) {
        item["at"] = json!(at.as_micros());
    }
    item
}

fn duration(written: &Value) -> Option<SimDuration> {
    SimDuration::parse(written.as_str()?)
}

/// Also removes the fields that are null.
fn remove(object: &mut Value, fields: &[&str]) {
    if let Some(object) = object.as_object_mut() {
        object.retain(|field, value| !value.is_null() && !fields.contains(&field.as_str()));
    }
}

fn items<'v>(object: &'v mut Value, field: &str) -> impl Iterator<Item = &'v mut Value> {
    object.get_mut(field).and_then(Value::as_array_mut).into_iter().flatten()
}

fn hash(value: &Value) -> String {
    scenario_hash(&value.to_string())[..HASH_DIGITS].to_owned()
}
