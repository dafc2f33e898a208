//! The reference in the app: by its word, its key and the terms of a story, also in an exam.

use insta::assert_snapshot;
use ratatui::style::Modifier;

use podlab_app::locale::Locale;
use podlab_app::pane::reference;
use podlab_app::plain::block::Block;
use podlab_plain::PlainMode;
use podlab_scenario::{Language, glossary};
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, SMALL, plain, sandbox};
use crate::capture::picture;
use crate::typeset::markdown;

fn in_lesson(size: (u16, u16)) -> Learner {
    Learner::with(super::in_lesson_layout(), size)
}

fn file(learner: &Learner, name: &str) -> String {
    let content = learner.session().cluster().workstation().read_file(name).unwrap();
    String::from_utf8(content.to_vec()).unwrap()
}

fn example(name: &str) -> String {
    glossary::named(name).unwrap().example().unwrap()
}

#[slow]
#[test]
fn an_entry_takes_the_place_of_the_story_until_enter_has_paged_through_it() {
    let mut learner = in_lesson(LARGE);
    learner.run("docs svc");
    assert_snapshot!("service", learner.screen());

    let mut pages = String::new();
    for _ in 0..8 {
        pages += &learner.press("enter");
    }
    assert!(pages.contains("targetPort") && pages.contains("https://kubernetes.io/"), "{pages}");
    assert!(!learner.screen().contains("DOCS"));
}

#[test]
fn a_term_of_the_story_is_underlined_and_opens_its_entry() {
    let mut learner = in_lesson(LARGE);
    let frame = learner.frame();
    let term = picture::find(&frame, "Service, and").unwrap();
    assert!(frame[term].modifier.contains(Modifier::UNDERLINED));

    assert!(learner.click("Service, and").contains("DOCS Service"));
}

#[slow]
#[test]
fn the_index_lists_the_terms_of_the_step_first() {
    let mut learner = Learner::at("naked-pod", SMALL);
    assert_snapshot!("index", learner.press("'docs' enter"));
    assert!(learner.click("kubectl,").contains("DOCS kubectl"));
    assert!(!learner.press("esc").contains("DOCS"));
}

#[slow]
#[test]
fn an_example_is_saved_by_a_flag_or_pasted_into_the_editor_by_a_click() {
    let mut learner = in_lesson((120, 60));
    learner.run("docs service --yaml > saved.yaml");
    assert!(!learner.screen().contains("DOCS"));
    assert_eq!(file(&learner, "saved.yaml"), example("service"));
    assert!(!example("service").contains('#'));

    learner.run("docs service");
    learner.press("'vim pasted.yaml' enter i");
    learner.click("kind: Service");
    learner.press("esc ':wq' enter");
    assert_eq!(file(&learner, "pasted.yaml").trim_end(), example("service").trim_end());
}

#[test]
fn the_reference_is_open_in_an_exam_and_does_not_list_the_terms_of_a_task() {
    let exam = include_str!("../../../../tests/it/lessons/attempt/hosts.yaml");
    let mut learner = Learner::of(podlab_scenario::load("exam.yaml", exam).unwrap().into(), LARGE);
    let index = learner.press("'docs' enter");
    assert!(index.contains("DOCS All terms") && !index.contains("In this step"), "{index}");

    learner.press("'ssh one' enter wait:1s");
    assert!(learner.press("'docs configmap' enter wait:1s").contains("DOCS ConfigMap"));
}

#[test]
fn the_plain_mode_prints_an_entry_or_says_what_may_be_meant() {
    let mut app = sandbox(plain(), Language::English);
    let mut mode = PlainMode::default();
    mode.poll(&mut app);

    let lines =
        ["docs configmap", "docs deploymnet", "docs xylophone", "docs etcd --yaml", "docs -x"];
    let blocks = lines.into_iter().flat_map(|line| mode.enter(&mut app, line));
    assert_snapshot!("plain", blocks.map(|block| Block::to_string(&block)).collect::<String>());
}

#[test]
fn no_diagram_and_no_manifest_is_wrapped_in_the_pane() {
    let mut wrapped = Vec::new();
    let list = podlab_app::state::lesson_list::LessonList::open(Vec::new(), None).unwrap();
    for entry in glossary::entries() {
        let source = reference::entry(entry, &list, &Locale::new(Language::English));
        let rows = markdown::lines(&source, 49, plain());
        let rows: Vec<String> = rows.iter().map(ToString::to_string).collect();

        let code = entry.diagram.iter().map(String::as_str).chain(entry.annotated());
        let cut =
            code.flat_map(str::lines).filter(|line| !rows.iter().any(|row| row.contains(line)));
        // This one field is longer than the pane is wide.
        let cut =
            cut.filter(|line| line.trim() != "requiredDuringSchedulingIgnoredDuringExecution:");
        wrapped.extend(cut.map(|line| format!("{}: {line}", entry.name)));
    }
    assert!(wrapped.is_empty(), "{}", wrapped.join("\n"));
}
