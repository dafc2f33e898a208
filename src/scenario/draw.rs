//! Draws exams and on-call nights from the pools in `assets/pools`. A draw is an ordinary scenario,
//! and its name holds its seed: `exam-cka-7`, `night-7`.

use std::cmp::Reverse;
use std::sync::Arc;

use serde::Deserialize;
use serde_json::{Value, json};

use podlab_engine::random::Stream;
use podlab_engine::{Seed, SimDuration, Sort};
use podlab_model::yaml;

use super::learning_path::{self, LearningPath};
use super::load::{decode_asset, read};
use super::scenario::Scenario;
use super::spec::Duration;
use super::text::{Language, Text};
use super::typed_solution::typed;

const EXAM: &str = include_str!("../../assets/pools/exam.yaml");
const NIGHT: &str = include_str!("../../assets/pools/night.yaml");
const EXAM_TASKS: u32 = 10;
/// Each has a namespace, two nodes, customers, and one incident a night.
const TEAMS: [&str; 3] = ["shop", "search", "payments"];
/// The earliest and the latest second of each incident. A slow repair overlaps with the next one.
const INCIDENT_SECONDS: [(u64, u64); 3] = [(10, 20), (70, 110), (150, 200)];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Pool {
    /// The scenario without any task.
    base: Value,
    tasks: Vec<PoolTask>,
}

/// What a task adds to the scenario.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct PoolTask {
    name: String,
    maps: Vec<String>,
    review: Vec<String>,
    nodes: Vec<Value>,
    manifests: Vec<Value>,
    load: Vec<Value>,
    /// Entries of the timeline; `at` counts from the start of the incident.
    timeline: Vec<Value>,
    say: Value,
    goal: Value,
    cause: Text,
    solution: Vec<String>,
}

#[must_use]
pub fn exam_name(path: &LearningPath, seed: u64) -> String {
    format!("exam-{}-{seed}", path.name)
}

#[must_use]
pub fn night_name(seed: u64) -> String {
    format!("night-{seed}")
}

/// The exam or night of that name; without a number, the first.
#[must_use]
pub fn find(name: &str) -> Option<Arc<Scenario>> {
    let numbered = name.rsplit_once('-').and_then(|(kind, seed)| Some((kind, seed.parse().ok()?)));
    let (kind, seed) = numbered.unwrap_or((name, 1));
    if kind == "night" {
        return Some(night(seed));
    }

    let certificate = kind.strip_prefix("exam-")?;
    let path = learning_path::all()
        .iter()
        .find(|path| path.name == certificate && path.pass_mark.is_some())?;
    Some(exam(path, seed))
}

/// Each domain gets its share of the tasks, and these share its weight as points.
fn exam(path: &LearningPath, seed: u64) -> Arc<Scenario> {
    let mut stream = Seed(seed).stream(&path.name);
    let text = EXAM
        .replace("${number}", &seed.to_string())
        .replace("${exam}", path.title.get(Language::English));
    let Pool { base: mut spec, tasks: mut pool } = decode_asset(&text);
    shuffle(&mut pool, &mut stream);

    let weights: Vec<u32> =
        path.sections.iter().map(|domain| domain.weight.expect("a domain has one")).collect();
    let mut drawn = Vec::new();
    for ((domain, weight), count) in path.sections.iter().zip(&weights).zip(apportion(&weights)) {
        let tasks = pool.iter().filter(|task| domain.is_mapped_by(&task.maps));
        // Adding the task's number spreads the remainder, so the points add up to the weight.
        drawn.extend(tasks.zip((0..count).map(|number| (weight + number) / count)));
    }

    // Shuffled again, so that the tasks do not come domain by domain.
    shuffle(&mut drawn, &mut stream);

    spec["assessment"]["passMark"] = json!(path.pass_mark);
    for (task, points) in drawn {
        add_task(&mut spec, task, points, SimDuration::ZERO);
    }
    finish(&exam_name(path, seed), &spec)
}

/// An exam of the whole pool. If it can be solved, so can every draw.
#[must_use]
pub fn all_exam_tasks() -> Arc<Scenario> {
    let Pool { base: mut spec, tasks } = decode_asset(EXAM);
    for task in &tasks {
        add_task(&mut spec, task, 1, SimDuration::ZERO);
    }
    finish("all-tasks", &spec)
}

/// Nights with consecutive seeds go through the whole pool before an incident returns.
fn night(seed: u64) -> Arc<Scenario> {
    let Pool { base: mut spec, tasks } =
        decode_asset(&NIGHT.replace("${number}", &seed.to_string()));

    let nights_per_round = (tasks.len() / TEAMS.len()) as u64;
    // All nights of a round share one order of the pool, and each takes its own part.
    let round = seed.wrapping_sub(1) / nights_per_round;
    let place = seed.wrapping_sub(1) % nights_per_round;

    let mut order: Vec<usize> = (0..tasks.len()).collect();
    shuffle(&mut order, &mut Seed(round).stream("incidents"));

    let mut stream = Seed(seed).stream("night");
    let mut teams = TEAMS;
    let mut previous_start = 0;
    shuffle(&mut teams, &mut stream);
    for ((team, (earliest, latest)), index) in
        teams.iter().zip(INCIDENT_SECONDS).zip(&order[place as usize * TEAMS.len()..])
    {
        // The pool is decoded for each team, because its placeholders are replaced in the text.
        let pool: Pool = decode_asset(&NIGHT.replace("${team}", team));
        let start = earliest + stream.below(latest - earliest);
        // The recorded solution acts once the page has come.
        let wait = start - previous_start + if previous_start == 0 { 30 } else { 0 };
        extend(&mut spec["solutions"][0]["run"], [json!(format!("wait {wait}s"))]);
        add_task(&mut spec, &pool.tasks[*index], 1, SimDuration::from_secs(start));
        previous_start = start;
    }

    finish(&night_name(seed), &spec)
}

fn add_task(spec: &mut Value, task: &PoolTask, points: u32, start: SimDuration) {
    extend(&mut spec["cluster"]["nodes"], task.nodes.clone());
    extend(&mut spec["manifests"], task.manifests.clone());
    extend(&mut spec["load"], task.load.clone());

    for mut entry in task.timeline.clone() {
        let after = Duration::deserialize(&entry["at"])
            .unwrap_or_else(|error| panic!("{}: {error}", task.name));
        entry["at"] = json!(Duration(start + after.0));
        extend(&mut spec["timeline"], [entry]);
    }

    extend(&mut spec["solutions"][0]["run"], task.solution.iter().map(|line| json!(line)));

    let commands = format!("```sh\n{}\n```", typed(&task.solution));
    let explained = |language: Language| {
        (language.tag(), format!("{}\n\n{commands}", task.cause.get(language)))
    };
    let explanation: Value = Language::ALL.into_iter().map(explained).collect();

    let load = task.load.first().map(|load| &load["name"]);
    let scoring =
        json!({"points": points, "review": task.review, "load": load, "explanation": explanation});
    extend(&mut spec["steps"], [json!({"say": task.say, "goal": task.goal, "task": scoring})]);
}

fn extend(list: &mut Value, items: impl IntoIterator<Item = Value>) {
    list.as_array_mut().expect("the base of a pool has every list").extend(items);
}

fn finish(name: &str, spec: &Value) -> Arc<Scenario> {
    let file = json!({"apiVersion": "podlab.dev/v1", "kind": "Scenario", "metadata": {"name": name}, "spec": spec});
    Arc::new(
        read(&format!("{name}.yaml"), &yaml::write(&file))
            .expect("a test loads every task of the pools"),
    )
}

/// Divides the tasks of an exam among weights in percent, by largest remainder.
fn apportion(weights: &[u32]) -> Vec<u32> {
    let mut counts: Vec<u32> = weights.iter().map(|weight| weight * EXAM_TASKS / 100).collect();
    let mut by_remainder: Vec<usize> = (0..weights.len()).collect();
    by_remainder
        .stable_sort_by_key(|index| (Reverse(weights[*index] * EXAM_TASKS % 100), weights[*index]));

    let left = EXAM_TASKS - counts.iter().sum::<u32>();
    for index in by_remainder.into_iter().take(left as usize) {
        counts[index] += 1;
    }
    counts
}

fn shuffle<T>(items: &mut [T], stream: &mut Stream) {
    for last in (1..items.len()).rev() {
        items.swap(last, stream.below(last as u64 + 1) as usize);
    }
}
