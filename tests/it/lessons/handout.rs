//! `podlab handout`: what a page to print has, and what it keeps from learners.

use std::fs;

use tempfile::TempDir;

use crate::harness::{podlab, slow};

const LESSON: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: own}
spec:
  title: {en: '</style><script>Fish & chips', de: Fisch}
  settle: 1s
  cluster: {nodes: [{name: node, count: 1}]}
  steps:
  - say: 'Run <img src=x onerror=alert(1)> [it](javascript:alert(1)) ![far](https://example.org/a.png)'
    goal: {title: It runs, expr: \"pods('default', 'run=kettle').exists(p, p.ready)\"}
  - say: Remove it.
    goal: {title: It is gone, expr: \"pods('default', 'run=kettle').size() == 0\"}
  solutions:
  - {name: plain, run: ['kubectl run kettle --image=nginx:1.27', kubectl delete pod kettle]}
";

fn folder_with(lesson: &str) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("own.yaml"), lesson).unwrap();
    folder
}

#[track_caller]
fn handout(arguments: &str) -> String {
    let folder = folder_with(LESSON);
    let language = if arguments.contains("--lang") { "" } else { " --lang en" };
    let (code, said) = podlab(folder.path(), &format!("handout {arguments} -o a.html{language}"));
    assert_eq!((code, &*said), (0, "Wrote a.html. Open it in a browser to print it.\n"));
    fs::read_to_string(folder.path().join("a.html")).unwrap()
}

/// Asserts that both have what is `shared`, and that only the teacher has the `secrets`.
#[track_caller]
fn assert_editions(lesson: &str, shared: &[&str], secrets: &[&str]) {
    let (learners, teacher) = (handout(lesson), handout(&format!("{lesson} --teacher")));
    for text in shared {
        assert!(learners.contains(text) && teacher.contains(text), "{text} is missing");
    }
    for text in secrets {
        assert!(teacher.contains(text), "the teacher lacks {text}");
        assert!(!learners.contains(text), "learners are told {text}");
    }
}

#[slow]
#[test]
fn learners_get_story_and_questions_and_the_teacher_the_answers_too() {
    assert_editions(
        "pending-cpu",
        &["kubectl describe node node-1", "the scheduler place the Pod", "<svg", "reports"],
        &[
            "--requests=cpu=250m",
            "class=\"right\"",
            "The scheduler adds up the requests",
            "The scheduler never reads usage metrics",
            "Every node has 500m left",
            "Each replica has the same request",
            "counts requests, not actual usage",
        ],
    );
}

#[slow]
#[test]
fn each_step_has_its_own_picture_and_its_own_part_of_the_solution() {
    let page = handout("own.yaml --teacher");
    let sections: Vec<&str> = page.split("<section>").collect();
    let picture = |step: usize| {
        let (_, rest) = sections[step].split_once("<svg").unwrap();
        rest.split_once("</svg>").unwrap().0
    };

    assert!(!picture(1).contains("kettle") && picture(2).contains("kettle"));
    assert!(sections[1].contains("kubectl run kettle") && !sections[1].contains("delete pod"));
    assert!(sections[2].contains("kubectl delete pod kettle"));
}

#[slow]
#[test]
fn exams_and_nights_keep_their_answers_from_learners() {
    assert_editions("exam-cka-1", &["Task 10", "Pass mark: 66%"], &[">Solution<"]);
    assert_editions("exam-kcna-full-1", &["Question 1"], &["class=\"right\"", "class=\"key\""]);
    assert_editions("night-1", &["<svg"], &["Task 1"]);
}

#[slow]
#[test]
fn the_folds_of_a_killercoda_scenario_are_for_the_teacher() {
    let course = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/authoring/killercoda/course");
    assert_editions(&format!("{course}/shop"), &["Step 1"], &["<aside>"]);
}

#[slow]
#[test]
fn several_lessons_have_a_list_of_contents_in_the_language_that_is_asked_for() {
    let page = handout("pending-cpu own.yaml --lang zh-Hant");
    assert!(page.contains("<h1>從「") && page.contains("href=\"#lesson-2\""));
    assert!(page.contains("id=\"lesson-1\" lang=\"zh-Hant\""));

    let page = handout("own.yaml --lang de");
    assert!(page.contains("<h1>Fisch</h1>") && page.contains("id=\"lesson-1\" lang=\"de\""));
    assert!(page.contains("Step 1") && !page.contains("<nav>"));
}

#[test]
fn what_an_author_writes_stays_text_and_nothing_is_loaded() {
    let page = handout("own.yaml");
    assert!(page.contains("Fish &amp; chips") && page.contains("&lt;img src=x"));
    for markup in ["<script", "<img", "javascript:"] {
        assert!(!page.contains(markup), "{markup}");
    }
    assert_eq!(page.matches("</style>").count(), 1);
}

#[slow]
#[test]
fn only_a_handout_is_overwritten() {
    let folder = folder_with(LESSON);
    let run = |line| podlab(folder.path(), line);
    let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();

    let (code, said) = run("handout own.yaml -o own.yaml");
    assert!(code == 2 && said.contains("is not a handout"), "{said}");
    assert_eq!(read("own.yaml"), LESSON);

    fs::write(folder.path().join("handout.html"), "mine").unwrap();
    for _ in 0..2 {
        assert!(run("handout own.yaml").1.starts_with("Wrote handout-2.html"));
    }
    assert_eq!(run("handout own.yaml -o handout-2.html").0, 0);
    assert_eq!(read("handout.html"), "mine");
}

#[slow]
#[test]
fn a_solution_that_does_not_work_is_named() {
    let folder = folder_with(&LESSON.replace("nginx:1.27", "nginx:1.27 --dry-run=client"));
    let (code, said) = podlab(folder.path(), "handout own.yaml");
    assert!(code == 0 && said.contains("own: its first solution does not solve it"), "{said}");
}
