//! What a trainer adds to a course: an introduction, notes on steps, and failures that lessons share.

use std::fs;
use std::sync::Arc;

use podlab_scenario::bundle::bundle;
use podlab_scenario::{Scenario, Size, failure, load_stored, notes};
use podlab_session::Session;

use super::{Folder, assert_has, lesson_with};
use crate::harness::slow;

const INTRODUCTION: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: welcome}
spec:
  title: Welcome
  settle: 1s
  steps:
  - {say: Hello., notes: SECRET greeting}
  - {say: Goodbye., setup: [kubectl create namespace tea], notes: {from: notes.md}}
  small: {set: {/steps/0/notes: SECRET whisper}}
";

const COURSE: &str = "\
apiVersion: podlab.dev/v1
kind: Course
title: Tea
chapters: [{title: Brewing, lessons: [welcome, small]}]
failures:
- name: spilt
  title: The tea is spilt
  target: cluster
  say: The settings are gone.
  run: [kubectl delete configmap settings -n default]
";

fn course_with(course: &str, failures: &str) -> Folder {
    Folder::with(&[
        ("tea/course.yaml", course),
        ("tea/welcome.yaml", INTRODUCTION),
        ("tea/notes.md", "SECRET farewell"),
        ("tea/small.yaml", &lesson_with(&[("settle: 1s", &format!("settle: 1s\n  {failures}"))])),
        ("site/index.html", ""),
        ("site/service-worker.js", ""),
        ("site/lessons.json", ""),
    ])
}

fn lesson_in(folder: &Folder, file: &str) -> Arc<Scenario> {
    let course = podlab_cli::disk_folder::open(&folder.0.path().join("tea")).unwrap();
    Arc::new(bundle(&course, file).unwrap())
}

#[test]
fn a_lesson_that_is_only_read_passes_unless_its_goal_was_forgotten() {
    let folder = course_with(COURSE, "failures: [spilt]");
    assert_eq!(folder.podlab("lint @tea/welcome.yaml"), "1 file, no problems\n[exit 0]");
    assert_has(
        &folder.podlab("test @tea/welcome.yaml --strict --mutate"),
        &["can be read to its end", "[exit 0]"],
    );

    let with = |change: &str| {
        let lesson =
            INTRODUCTION.replace("notes: {from: notes.md}", "").replace("setup: [", change);
        Folder::with(&[("a.yaml", &lesson)]).podlab("test @a.yaml")
    };
    assert_has(&with("hints: ["), &["nothing has to be done", "[exit 1]"]);
    assert_has(&with("setup: [kubectl delete pod gone, "), &["FAIL  only read", "[exit 1]"]);
}

#[slow]
#[test]
fn only_the_handout_of_the_teacher_has_the_notes_of_steps() {
    let folder = course_with(COURSE, "failures: [spilt]");
    let written = |line: &str, file: &str| {
        assert_has(&folder.podlab(line), &["[exit 0]"]);
        fs::read_to_string(folder.0.path().join(file)).unwrap()
    };
    let teachers = written("handout @tea --teacher -o @a.html", "a.html");
    assert_has(&teachers, &["SECRET whisper", "SECRET farewell"]);

    let full = lesson_in(&folder, "welcome.yaml");
    assert!(notes::of_step(&full, 0).is_some());
    let attempt = Session::open(Arc::clone(&full), 1).unwrap().attempt_text();
    let learners = written("handout @tea -o @a.html", "a.html");
    let site = written("web @tea --site @site --export @public", "public/lessons.json");
    for text in [attempt, learners, site] {
        assert!(text.contains("Goodbye") && !text.contains("SECRET"), "{text}");
    }
    Arc::new(load_stored("a.yaml", &full.text).unwrap()).in_size(Size::Small).unwrap();
}

#[test]
fn a_lesson_takes_a_failure_of_its_course_and_keeps_it_without_the_course() {
    let folder = course_with(COURSE, "failures: [spilt]\n  timeline: [{at: 1h, break: spilt}]");
    assert_has(&folder.podlab("lint @tea"), &["1 finding\n[exit 0]"]);
    assert_has(&folder.podlab("break --in @tea/small.yaml"), &["The tea is spilt"]);
    assert_has(
        &folder.podlab("break spilt --in @tea/small.yaml"),
        &["settings are gone", "[exit 0]"],
    );

    let stored = load_stored("a.yaml", &lesson_in(&folder, "small.yaml").text).unwrap();
    assert!(failure::all(&stored).iter().any(|it| it.name == "spilt"));
}

#[test]
fn a_mistake_about_a_shared_failure_is_told_where_it_is_written() {
    let lint = |course: &str, failures| course_with(course, failures).podlab("lint @tea");
    assert_has(&lint(COURSE, "failures: [spillt]"), &["small.yaml:8:", "did you mean spilt?"]);
    assert_has(&lint(COURSE, ""), &["course.yaml:6:9: warning: no lesson uses", "[exit 0]"]);
    assert_has(
        &lint(&COURSE.replace("delete", "delte"), "failures: [spilt]"),
        &["course.yaml:10:", "unknown command"],
    );
    assert_has(&lint(&COURSE.replace("say:", "sya:"), ""), &["course.yaml:9:", "[exit 2]"]);
}
