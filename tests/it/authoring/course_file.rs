//! A folder with a `course.yaml`, from `podlab new` to home, the site and the handout.

use std::fs;

use podlab_app::state::lesson_list::LessonList;
use podlab_app::update::course;
use podlab_app::update::review;
use podlab_scenario::course::{Course, CourseFolder};
use podlab_session::attempt::Summary;
use podlab_tui::TerminalApp;

use super::{Folder, LESSON, assert_has, lesson_with};
use crate::harness::{assert_shows, at_home, press, slow, sweep};

const COURSE: &str = "\
apiVersion: podlab.dev/v1
kind: Course
title: Tea <b>time
notes: SECRET plan
chapters:
- {title: Brewing, lessons: [small], notes: SECRET break}
images:
- {name: acme/pot, from: 'nginx:1.27', tags: ['1']}
terms: [terms.yaml]
cards:
- name: tea
  title: Tea
  lessons: [small]
  say: Make ${app}.
  goal: {title: Made, expr: \"exists('ConfigMap', 'default', '${app}')\"}
  hint: Create it.
  solution: ['kubectl create configmap ${app}']
";

fn folder_with(course: &str) -> Folder {
    Folder::with(&[
        ("tea/course.yaml", course),
        ("tea/terms.yaml", "- {name: steep, title: Steeping, is: Leaves soak.}"),
        ("tea/day/one.yaml", &lesson_with(&[("settle: 1s", "settle: 1s\n  images: [acme/pot]")])),
        ("site/index.html", include_str!("../../../web/static/index.html")),
        ("site/service-worker.js", ""),
        ("site/lessons.json", ""),
    ])
}

fn example_at_home() -> TerminalApp {
    let folder = podlab_cli::disk_folder::open("examples/course".as_ref()).unwrap();
    let loaded = CourseFolder::load(&folder).unwrap();
    let mut app = at_home();
    course::open(&mut app, loaded.course, loaded.lessons);
    app
}

fn enter(app: &mut TerminalApp, command: &str, seconds: u64) {
    let session = app.session_mut().unwrap();
    session.kubectl(command);
    session.run_for(podlab_engine::SimDuration::from_secs(seconds));
    app.follow_session();
}

#[slow]
#[test]
fn the_example_of_the_guide_passes() {
    let folder = Folder::with(&[]);
    assert_eq!(folder.podlab("lint examples/course"), "4 files, no problems\n[exit 0]");

    let line = sweep(
        "run examples/course/bakery-port.yaml --solution",
        "test examples/course --clumsy --strict",
    );
    assert_has(&folder.podlab(line), &["[exit 0]"]);
}

#[test]
fn the_cards_of_a_course_are_tested_with_its_lessons() {
    assert_has(
        &folder_with(COURSE).podlab("test @tea"),
        &["review-tea-1", "2 scenarios, all pass"],
    );
}

#[test]
fn a_learner_plays_the_example_looks_up_its_term_and_gets_its_card_a_week_later() {
    let mut app = example_at_home();
    review::keep(&mut app, Box::new(|| 1_800_000_000), None);
    let home = press(&mut app, "");
    assert_has(&home, &["Keep the bakery open", "Opening day", "Bad days", "0 of 6 solved"]);
    assert!(!home.contains("CKA") && !home.contains("Your lessons"), "{home}");

    assert_shows(&mut app, "down down down enter", "Start two copies");
    assert_shows(&mut app, "'docs blast radius | head -3' enter", "All that stops working");
    enter(&mut app, "create deployment bakery --image=acme/bakery:1 --replicas=2", 15);
    enter(&mut app, "expose deployment bakery --port=80 --target-port=8080", 40);
    app.go_home();
    assert_shows(&mut app, "", "1 of 6 solved");

    review::keep(&mut app, Box::new(|| 1_800_000_000 + 7 * 86_400), None);
    assert_shows(&mut app, "r", "Open a branch");
    assert!(app.session().unwrap().scenario().text.contains("Fresh bread"));
}

#[test]
fn a_mistake_in_a_course_gets_its_line_and_a_suggestion() {
    for (right, wrong, line, advice) in [
        ("chapters:", "chapter:", 5, "did you mean `chapters`?"),
        ("[small], notes", "[small, frist-pod], notes", 6, "did you mean first-pod?"),
        ("[small], notes", "[one.yaml], notes", 6, "did you mean small?"),
        ("[small], notes", "[small, small], notes", 6, "twice"),
        ("nginx:1.27", "ngnix:1.27", 8, "did you mean nginx?"),
        ("terms.yaml", "term.yaml", 9, "did you mean terms.yaml?"),
        ("[small]\n", "[smal]\n", 13, "did you mean small?"),
        ("say:", "vary: {a: []}\n  say:", 14, "lists of equal length"),
        ("exists(", "exist(", 15, "did you mean `exists()`?"),
        ("hint:", "hnit:", 16, "did you mean `hint`?"),
    ] {
        let found = folder_with(&COURSE.replacen(right, wrong, 1)).podlab("lint @tea");
        assert_has(&found, &[&format!("tea/course.yaml:{line}:"), advice, "[exit 2]"]);
    }
}

#[test]
fn the_site_and_the_handout_have_the_course_and_only_the_trainer_has_its_notes() {
    let folder = folder_with(&format!("\u{feff}{}", COURSE.replace('\n', "\r\n")));
    let written = |line: &str, file: &str| {
        assert_has(&folder.podlab(line), &["[exit 0]"]);
        fs::read_to_string(folder.0.path().join(file)).unwrap()
    };

    let learners = written("handout @tea -o @a.html", "a.html");
    assert_has(&learners, &["<h1>Tea &lt;b&gt;time</h1>", "Brewing", "Leaves soak."]);
    assert_has(
        &written("handout @tea --teacher -o @a.html", "a.html"),
        &["SECRET plan", "SECRET break"],
    );

    let site = written("web @tea --site @site --export @public", "public/lessons.json");
    let page = written("web @tea --site @site --export @other", "other/index.html");
    let title = "Tea &lt;b&gt;time";
    assert_has(
        &page,
        &[&format!("<title>{title}</title>"), &format!("title\" content=\"{title}\"")],
    );
    assert!(!page.contains("safe to break") && !page.contains("Break a simulated"), "{page}");
    assert!(!learners.contains("SECRET") && !site.contains("SECRET"));
    let site: serde_json::Value = serde_json::from_str(&site).unwrap();
    let course = Course::from_text(site["course"].as_str().unwrap()).unwrap();
    assert!(site["version"] == 2 && course.glossary().named("steep").is_some());
    assert_eq!(course.own_cards().len(), 1);
}

#[slow]
#[test]
fn a_new_course_is_clean_and_a_copied_lesson_is_missed_until_a_chapter_has_it() {
    let folder = Folder::with(&[]);
    assert_has(&folder.podlab("new @day --course"), &["Wrote day/course.yaml"]);
    assert_eq!(folder.podlab("lint @day"), "1 file, no problems\n[exit 0]");
    assert_has(&folder.podlab("new @day --course"), &["already exists", "[exit 2]"]);

    assert_has(&folder.podlab("new @day/mine --copy frist-pod"), &["did you mean first-pod?"]);
    assert_has(&folder.podlab("new @day/mine --copy first-pod"), &["Add mine to a chapter"]);
    assert_has(
        &folder.podlab("lint @day"),
        &["no chapter lists this lesson", "1 finding\n[exit 0]"],
    );
}

#[test]
fn a_folder_whose_course_file_is_something_else_still_opens() {
    assert_has(&Folder::with(&[("course.yaml", LESSON)]).podlab("lint @"), &["1 file", "[exit 0]"]);

    let folder = Folder::with(&[("course.yaml", "chapters: []"), ("a.yaml", LESSON)]);
    let (code, printed) = crate::harness::podlab(folder.0.path(), "lint .");
    assert!(code == 0 && printed.contains("this file is ignored"), "{printed}");
}

#[test]
fn the_report_of_an_exam_recommends_a_lesson_of_its_author() {
    let exam = lesson_with(&[
        ("{name: small}", "{name: exam}"),
        ("minutes: 0", "assessment: {kind: exam, timeLimit: 5s, passMark: 50}"),
        ("hints: [a, b, c]", "task: {points: 1, review: [smal]}"),
    ]);
    let folder = Folder::with(&[("a.yaml", LESSON), ("exam.yaml", &exam)]);
    assert_has(&folder.podlab("lint @"), &["there is no lesson \"smal\"", "did you mean small?"]);

    let mut app = crate::harness::app_with(Some(
        podlab_scenario::load::load("exam.yaml", &exam).unwrap().into(),
    ));
    enter(&mut app, "get pods", 6);
    assert_shows(&mut app, "", "smal");
}

#[test]
fn a_course_continues_its_own_unfinished_lesson_and_not_a_later_one_from_outside() {
    let begun =
        Some(Summary { at: podlab_engine::SimDuration::from_secs(5), step: 0, finished: false });
    let folder = podlab_cli::disk_folder::open("examples/course".as_ref()).unwrap();
    let loaded = CourseFolder::load(&folder).unwrap();
    let own = loaded.lessons[1].name().to_owned();

    let mut list = LessonList::open(Vec::new(), None).unwrap();
    list.set_attempt(&own, begun);
    list.set_attempt("incident-1", begun);
    assert_eq!(list.last_unfinished(), Some("incident-1"));

    list.open_course(loaded.course, loaded.lessons);
    assert_eq!(list.last_unfinished(), Some(own.as_str()));
    list.set_attempt(&own, None);
    assert_eq!(list.last_unfinished(), None);
}

#[test]
fn a_course_that_is_taken_for_a_lesson_is_refused_with_what_to_do() {
    let folder = Folder::with(&[("tea/course.yml", COURSE)]);
    assert_has(&folder.podlab("lint @tea"), &["named course.yaml", "[exit 2]"]);
    assert_has(&folder.podlab("watch @tea"), &["specify a lesson file", "[exit 2]"]);
}
