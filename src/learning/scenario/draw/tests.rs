//! Every task of the exams is played: untouched, by two routes, and with a wrong answer. The tasks
//! of a file share a cluster, as those of a short exam do; one that is `alone` has a host.

use serde::Deserialize;

use podlab_engine::{SortedMap, SortedSet};

use super::question::{PoolQuestion, QUESTION_POOL};
use super::*;
use crate::{GoalState, Run, Text, catalog, lint};

/// Set by `.ci/run`.
const HAS_SWEEPS: bool = option_env!("PODLAB_SWEEPS").is_some();

const HOST: &str = "alone";

fn tasks(written: &[Value], variant: usize) -> Vec<PoolTask> {
    written.iter().map(|task| PoolTask::variant(task, variant)).collect()
}

fn all_tasks() -> Vec<PoolTask> {
    tasks(&EXAM_POOL, 0)
}

fn on_host(task: &PoolTask) -> Arc<Scenario> {
    let base = exam_base("All", 1);
    let mut spec = base.clone();
    // With one point, no part would have a share.
    task.add_on_host(&mut spec, &base, HOST, 100);
    finish("one-task", &spec)
}

fn open(tasks: &[PoolTask]) -> Run {
    let scenario = if tasks[0].alone { on_host(&tasks[0]) } else { exam_of(tasks) };
    assert_eq!(lint(&scenario).iter().map(ToString::to_string).collect::<Vec<_>>(), [""; 0]);

    let mut run = Run::open(scenario, 1).unwrap();
    if tasks[0].alone {
        run.run_all(&[format!("ssh {HOST}")]).unwrap();
    }
    run.run_for(SimDuration::from_secs(5));
    run
}

fn play(run: &mut Run, tasks: &[PoolTask], route: fn(&PoolTask) -> &Vec<String>) {
    run.run_all(&tasks.iter().flat_map(route).cloned().collect::<Vec<_>>()).unwrap();
    assert_eq!(run.transcript().iter().find(|entry| entry.code != 0), None);
}

/// The names of the tasks that are solved, or of those that are not.
fn names<'t>(run: &Run, tasks: &'t [PoolTask], are_solved: bool) -> Vec<&'t str> {
    let states = run.lesson().goals().map(|goal| matches!(goal.2, GoalState::Reached { .. }));
    let chosen = tasks.iter().zip(states).filter(|(_, is_solved)| *is_solved == are_solved);
    chosen.map(|(task, _)| task.name.as_str()).collect()
}

fn prove_file(file: usize) {
    let written: Vec<Value> = decode_asset(EXAM_TASK_FILES[file]);
    let (alone, sharing): (Vec<_>, Vec<_>) =
        written.into_iter().partition(|it| it["alone"] == true);

    // Each needs a cluster, so only `cargo test-all` plays more than one of a file.
    alone.chunks(1).take(if HAS_SWEEPS { usize::MAX } else { 1 }).for_each(prove);
    if !sharing.is_empty() {
        prove(&sharing);
    }
}

fn assert_no_points_untouched(start: &Run, tasks: &[PoolTask]) {
    let mut untouched = start.clone();
    untouched.run_all(&["wait 20s", "finish", "wait 1s"].map(str::to_owned)).unwrap();
    assert!(untouched.lesson().is_finished());

    let with_points = (0..tasks.len()).filter(|step| untouched.lesson().points_earned(*step) > 0);
    let names: Vec<&str> = with_points.map(|step| &*tasks[step].name).collect();
    assert_eq!(names, [""; 0], "points for doing nothing");
}

/// Each of the three plays has another variant.
fn prove(written: &[Value]) {
    let first = tasks(written, 0);
    let mut run = open(&first);
    assert_no_points_untouched(&run, &first);
    play(&mut run, &first, |task| &task.solution);
    run.run_until_solved(SimDuration::from_secs(120));
    assert_eq!(names(&run, &first, false), [""; 0], "not solved by the solution");
    if !HAS_SWEEPS {
        return;
    }

    let second = tasks(written, 1);
    let mut run = open(&second);
    assert_no_points_untouched(&run, &second);
    play(&mut run, &second, |task| &task.alternative);
    run.run_until_solved(SimDuration::from_secs(120));
    assert_eq!(names(&run, &second, false), [""; 0], "not solved by the alternative");

    let third = tasks(written, 2);
    let mut run = open(&third);
    assert_no_points_untouched(&run, &third);
    play(&mut run, &third, |task| &task.wrong);
    run.run_for(SimDuration::from_secs(45));
    assert_eq!(names(&run, &third, true), [""; 0], "solved by the wrong answer");
}

macro_rules! prove_each_file {
    ($($name:ident)*) => {
        const FILE_NAMES: [&str; EXAM_TASK_FILES.len()] = [$(stringify!($name)),*];
        $(
            #[test]
            fn $name() {
                prove_file(FILE_NAMES.iter().position(|name| *name == stringify!($name)).unwrap());
            }
        )*
    };
}

// In the order of `EXAM_TASK_FILES`.
prove_each_file!(
    api_server basics cluster configuration control_plane delivery etcd images kubelet
    machines nodes observation routing security services storage workloads
);

#[test]
fn every_task_is_complete() {
    let tasks = all_tasks();
    for (task, written) in tasks.iter().zip(&*EXAM_POOL) {
        let name = &task.name;
        assert_eq!(tasks.iter().filter(|other| other.name == *name).count(), 1, "{name}");
        assert!(task.alone || task.cluster.is_empty(), "{name}");
        assert!(task.maps.iter().all(|map| competency_title(map).is_some()), "{name}");
        assert!(!task.cause.is_empty() && !task.wrong.is_empty(), "{name}");
        assert!(!task.alternative.is_empty() && task.alternative != task.solution, "{name}");
        assert!(
            task.goal["parts"].as_array().unwrap().last().unwrap()["points"].is_u64(),
            "{name}"
        );

        assert_eq!(task.goal["scoring"], "independent", "{name}");

        // The requirements are a list, which is as long in every language.
        let items = Language::ALL.map(|language| {
            written["say"][language.tag()].as_str().unwrap().matches("\n- ").count()
        });
        assert!(items.iter().all(|count| *count >= 2 && *count == items[0]), "{name}");

        for values in written["vary"].as_object().into_iter().flat_map(|vary| vary.values()) {
            assert_eq!(values.as_array().unwrap().len(), VARIANTS, "{name}");
        }
        for lesson in &task.review {
            let file = format!("scenarios/{lesson}.yaml");
            assert!(catalog::FILES.iter().any(|(known, _)| *known == file), "{name}: {lesson}");
        }
    }
}

#[test]
fn no_task_of_the_ckad_needs_a_node_or_the_gateway_api() {
    for task in all_tasks() {
        let solution = task.solution.concat();
        let is_beyond =
            ["ssh ", "gateway.networking", "httproute"].iter().any(|it| solution.contains(it));
        let is_of_ckad = task.maps.iter().any(|map| map.starts_with("CKAD/"));
        assert!(!(is_of_ckad && is_beyond), "{}", task.name);
    }
}

#[test]
fn every_question_is_complete() {
    for written in &*QUESTION_POOL {
        let question = PoolQuestion::read(written);
        let ask = question.ask.get(Language::English);
        assert_eq!(QUESTION_POOL.iter().filter(|other| other["ask"] == written["ask"]).count(), 1);
        assert!(maps_of(written).all(|map| competency_title(map).is_some()), "{ask}");
        assert!(question.wrong.len() == 3 && !question.wrong.contains(&question.right), "{ask}");

        // An option may be a name, which is the same in every language.
        let options = question.wrong.iter().chain([&question.right]);
        let sentences = options.filter(|option| !matches!(option, Text::Plain(_)));
        for text in sentences.chain([&question.ask, &question.because]) {
            assert!(Language::ALL.iter().all(|language| text.has(*language)), "{ask}");
        }
        for lesson in &question.review {
            let file = format!("scenarios/{lesson}.yaml");
            assert!(catalog::FILES.iter().any(|(known, _)| *known == file), "{ask}: {lesson}");
        }
    }
}

/// How many steps each domain has, and what they count.
fn domains(name: &str) -> String {
    let exam = find(name).unwrap();
    let mut sums = SortedMap::<&str, (u32, u32)>::new();
    for step in &exam.spec().steps {
        let sum = sums.entry(step.competency().unwrap().split('/').nth(1).unwrap()).or_default();
        *sum = (sum.0 + 1, sum.1 + step.points());
    }

    let lines = sums.iter().map(|(domain, (count, points))| format!("{count} {domain}: {points}"));
    lines.collect::<Vec<_>>().join(", ")
}

#[test]
fn a_full_exam_follows_the_weights_of_its_curriculum() {
    assert_eq!(
        domains("exam-cka-full-7"),
        "4 cluster-architecture: 25, 3 services-networking: 20, 2 storage: 10, \
         5 troubleshooting: 30, 2 workloads-scheduling: 15"
    );
    assert_eq!(
        domains("exam-kcna-full-7"),
        "7 cloud-native-architecture: 7, 10 cloud-native-delivery: 10, \
         17 container-orchestration: 17, 26 fundamentals: 26"
    );
}

#[test]
fn the_right_option_of_a_question_moves_with_the_seed() {
    let mut places = SortedSet::new();
    for seed in 1..=4 {
        let drill = find(&drill_name("KCNA/cloud-native-architecture/community", seed)).unwrap();
        let questions = drill.spec().steps.iter().filter_map(|step| step.predict.as_ref());
        let first = questions.min_by_key(|question| question.ask.get(Language::English)).unwrap();
        places.insert(first.answer);
    }
    assert!(places.len() > 1);
}

#[test]
fn a_variant_fills_texts_keys_and_numbers() {
    let written = json!({
        "vary": {"app": ["a", "b", "c"], "count": [1, 2, 3]},
        "goal": {"${app}": "${count}"},
        "solution": ["kubectl scale deploy ${app} --replicas=${count} -n ${HOME}"],
    });

    let task = PoolTask::variant(&written, 1);
    assert_eq!(task.goal, json!({"b": 2}));
    assert_eq!(task.solution, ["kubectl scale deploy b --replicas=2 -n ${HOME}"]);
}

#[derive(Deserialize)]
struct Competency {
    map: String,
    title: String,
    lessons: Vec<String>,
}

#[test]
fn the_docs_have_the_lessons_and_tasks_of_every_competency() {
    let competencies: Vec<Competency> = decode_asset(include_str!("curriculum.yaml"));
    let tasks = all_tasks();
    for map in tasks.iter().flat_map(|task| &task.maps).filter(|map| !map.starts_with("KCNA/")) {
        assert!(competencies.iter().any(|competency| competency.map == *map), "{map}");
    }

    let mut tables = String::new();
    for certificate in ["CKA", "CKAD"] {
        tables +=
            &format!("\n## {certificate}\n\n| competency | lessons | tasks |\n|---|---|---|\n");
        let own = competencies.iter().filter(|it| it.map.split('/').next() == Some(certificate));
        for Competency { map, title, lessons } in own {
            for lesson in lessons {
                assert!(catalog::find(lesson).is_ok(), "{lesson}");
            }

            let count = tasks.iter().filter(|task| task.maps.contains(map)).count();
            assert!(!lessons.is_empty() && count >= 2, "{map} needs a lesson and two tasks");

            let lessons: Vec<String> = lessons.iter().map(|name| format!("`{name}`")).collect();
            let lessons = lessons.join(", ");
            tables += &format!("| {title} | {lessons} | {count} |\n");
        }
    }

    let page = include_str!("../../../../docs/reference/curriculum.md").replace("\r\n", "\n");
    assert!(page.ends_with(&tables), "docs/reference/curriculum.md has to end with:\n{tables}");
}
