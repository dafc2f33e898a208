//! Draws exams, drills and on-call nights from the pools in `assets/pools`. A draw is an ordinary
//! scenario, and its name holds its seed: `exam-cka-7`, `exam-cka-full-7`, `night-7`.

pub mod card;
#[cfg(test)]
mod card_tests;
mod full;
mod night;
mod question;
#[cfg(test)]
mod question_tests;
mod task;
#[cfg(test)]
mod tests;
mod topic;
#[cfg(test)]
mod topic_tests;

use std::cmp::Reverse;
use std::sync::{Arc, LazyLock};

use serde_json::{Value, json};

use podlab_engine::random::Stream;
use podlab_engine::{Seed, SimDuration, Sort};
use podlab_model::yaml;

use self::card::CardDraw;
pub use self::full::{competency_title, drill_name, full_exam_name};
pub(crate) use self::task::fill;
pub use self::task::variants_of;
use self::task::{PoolTask, VARIANTS, last_task};
use super::learning_path::{self, LearningPath, Section};
use super::load::{decode_asset, read};
use super::scenario::Scenario;
use super::text::Language;

const EXAM: &str = include_str!("../../../../assets/pools/exam.yaml");
/// The tasks of exams, by subject.
const EXAM_TASK_FILES: [&str; 17] = [
    include_str!("../../../../assets/pools/exam/api-server.yaml"),
    include_str!("../../../../assets/pools/exam/basics.yaml"),
    include_str!("../../../../assets/pools/exam/cluster.yaml"),
    include_str!("../../../../assets/pools/exam/configuration.yaml"),
    include_str!("../../../../assets/pools/exam/control-plane.yaml"),
    include_str!("../../../../assets/pools/exam/delivery.yaml"),
    include_str!("../../../../assets/pools/exam/etcd.yaml"),
    include_str!("../../../../assets/pools/exam/images.yaml"),
    include_str!("../../../../assets/pools/exam/kubelet.yaml"),
    include_str!("../../../../assets/pools/exam/machines.yaml"),
    include_str!("../../../../assets/pools/exam/nodes.yaml"),
    include_str!("../../../../assets/pools/exam/observation.yaml"),
    include_str!("../../../../assets/pools/exam/routing.yaml"),
    include_str!("../../../../assets/pools/exam/security.yaml"),
    include_str!("../../../../assets/pools/exam/services.yaml"),
    include_str!("../../../../assets/pools/exam/storage.yaml"),
    include_str!("../../../../assets/pools/exam/workloads.yaml"),
];
const EXAM_TASKS: u32 = 10;

/// The tasks of all files, before a variant is chosen.
static EXAM_POOL: LazyLock<Vec<Value>> =
    LazyLock::new(|| EXAM_TASK_FILES.into_iter().flat_map(decode_asset::<Vec<Value>>).collect());

/// A task or a question that an exam has drawn.
#[derive(Clone, Copy)]
struct Drawn<'p> {
    written: &'p Value,
    competency: &'p str,
    points: u32,
}

impl Drawn<'_> {
    /// To be called when its step has just been added.
    fn name_competency(&self, spec: &mut Value) {
        last_task(spec)["competency"] = json!(self.competency);
    }
}

#[must_use]
pub fn exam_name(path: &LearningPath, seed: u64) -> String {
    format!("exam-{}-{seed}", path.name)
}

#[must_use]
pub fn night_name(seed: u64) -> String {
    format!("night-{seed}")
}

/// The exam, drill, night or card of that name; without a number, the first exam, drill or night.
#[must_use]
pub fn find(name: &str) -> Option<Arc<Scenario>> {
    if let Some(card) = CardDraw::named(name) {
        return Some(card.scenario());
    }

    if let ("night", seed) = kind_and_seed(name) {
        return Some(night::night(seed));
    }
    exam_file(name, 0).map(|file| load_drawn(&file))
}

/// Whether the name is that of an exam or a drill, which are drawn from the same pools.
#[must_use]
pub fn is_exam_name(name: &str) -> bool {
    exam_file(name, 0).is_some()
}

fn kind_and_seed(name: &str) -> (&str, u64) {
    let numbered = name.rsplit_once('-').and_then(|(kind, seed)| Some((kind, seed.parse().ok()?)));
    numbered.unwrap_or((name, 1))
}

/// To be called once the tasks are drawn: the first paper goes on with their stream, and each other
/// takes its names and numbers from one of its own.
fn turn_to_paper(stream: &mut Stream, paper: usize) {
    if paper > 0 {
        *stream = Seed(stream.bits()).stream(&format!("paper {paper}"));
    }
}

/// One of the [papers](crate::paper) of the exam or drill of that name, from 0.
pub(crate) fn exam_file(name: &str, paper: usize) -> Option<Value> {
    let (kind, seed) = kind_and_seed(name);
    if let Some(competency) = kind.strip_prefix("drill-") {
        return full::drill(competency, seed, paper);
    }

    let form = kind.strip_prefix("exam-")?;
    let full = form.strip_suffix("-full");
    let path = learning_path::all()
        .iter()
        .find(|path| path.name == full.unwrap_or(form) && path.pass_mark.is_some())?;
    Some(if full.is_some() { full::full_exam(path, seed, paper) } else { exam(path, seed, paper) })
}

/// The short form, whose tasks share a cluster.
fn exam(path: &LearningPath, seed: u64, paper: usize) -> Value {
    let mut stream = Seed(seed).stream(&path.name);
    let mut spec = exam_base(path.title.get(Language::English), seed);
    spec["assessment"]["passMark"] = json!(path.pass_mark);

    let tasks = draw_by_weight(path, sharing_tasks(), EXAM_TASKS, &mut stream);
    turn_to_paper(&mut stream, paper);
    for drawn in tasks {
        let task = PoolTask::variant(drawn.written, stream.below(VARIANTS as u64) as usize);
        task.add_to(&mut spec, drawn.points, SimDuration::ZERO);
        drawn.name_competency(&mut spec);
    }
    file(&exam_name(path, seed), &spec)
}

/// The tasks that do no harm to others in their cluster.
fn sharing_tasks<'p>() -> impl Iterator<Item = &'p Value> {
    EXAM_POOL.iter().filter(|task| task["alone"] != true)
}

/// Each domain gets its share of `total` entries, and these share its weight as points.
fn draw_by_weight<'p>(
    path: &LearningPath,
    pool: impl Iterator<Item = &'p Value>,
    total: u32,
    stream: &mut Stream,
) -> Vec<Drawn<'p>> {
    let mut pool: Vec<&Value> = pool.collect();
    shuffle(&mut pool, stream);

    let (domains, weights): (Vec<&Section>, Vec<u32>) =
        path.sections.iter().filter_map(|section| Some((section, section.weight?))).unzip();
    let mut drawn = Vec::new();
    for ((domain, weight), count) in domains.iter().zip(&weights).zip(apportion(&weights, total)) {
        for (entry, number) in entries_of(domain, &pool).into_iter().zip(0..count) {
            // Adding the entry's number spreads the remainder, so the points add up to the weight.
            drawn.push(Drawn { points: (weight + number) / count, ..entry });
        }
    }

    // Shuffled again, so that they do not come domain by domain.
    shuffle(&mut drawn, stream);
    drawn
}

/// The scenario without any task.
fn exam_base(title: &str, number: u64) -> Value {
    decode_asset(&EXAM.replace("${number}", &number.to_string()).replace("${exam}", title))
}

fn maps_of(entry: &Value) -> impl Iterator<Item = &str> {
    entry["maps"].as_array().into_iter().flatten().filter_map(Value::as_str)
}

/// In the order of the pool, except that each competency has an entry before any has its second.
fn entries_of<'p>(domain: &Section, pool: &[&'p Value]) -> Vec<Drawn<'p>> {
    let mut ranked: Vec<(usize, Drawn<'p>)> = Vec::new();
    for &written in pool {
        let Some(competency) = maps_of(written).find(|map| domain.has_map(map)) else { continue };
        let rank = ranked.iter().filter(|(_, earlier)| earlier.competency == competency).count();
        ranked.push((rank, Drawn { written, competency, points: 0 }));
    }

    ranked.stable_sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, entry)| entry).collect()
}

/// An exam of all tasks that can share a cluster, with the first variant of each.
#[must_use]
pub fn all_exam_tasks() -> Arc<Scenario> {
    let tasks: Vec<PoolTask> = sharing_tasks().map(|task| PoolTask::variant(task, 0)).collect();
    exam_of(&tasks)
}

fn exam_of(tasks: &[PoolTask]) -> Arc<Scenario> {
    let mut spec = exam_base("All", 1);

    // A node runs 110 Pods, and a task has a few.
    let count = &mut spec["cluster"]["nodes"][0]["count"];
    *count = json!(count.as_u64().max(Some(tasks.len() as u64 / 15)));

    for task in tasks {
        task.add_to(&mut spec, 1, SimDuration::ZERO);
    }
    finish("all-tasks", &spec)
}

pub(super) fn finish(name: &str, spec: &Value) -> Arc<Scenario> {
    load_drawn(&file(name, spec))
}

fn file(name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "podlab.dev/v1", "kind": "Scenario", "metadata": {"name": name}, "spec": spec})
}

fn load_drawn(file: &Value) -> Arc<Scenario> {
    let name = file["metadata"]["name"].as_str().expect("every draw has a name");
    Arc::new(
        read(&format!("{name}.yaml"), &yaml::write(file))
            .expect("a test loads every task of the pools"),
    )
}

/// Divides `total` among weights in percent, by largest remainder.
fn apportion(weights: &[u32], total: u32) -> Vec<u32> {
    let mut counts: Vec<u32> = weights.iter().map(|weight| weight * total / 100).collect();
    let mut by_remainder: Vec<usize> = (0..weights.len()).collect();
    by_remainder
        .stable_sort_by_key(|index| (Reverse(weights[*index] * total % 100), weights[*index]));

    let left = total - counts.iter().sum::<u32>();
    for index in by_remainder.into_iter().take(left as usize) {
        counts[index] += 1;
    }
    counts
}

pub(super) fn shuffle<T>(items: &mut [T], stream: &mut Stream) {
    for last in (1..items.len()).rev() {
        items.swap(last, stream.below(last as u64 + 1) as usize);
    }
}
