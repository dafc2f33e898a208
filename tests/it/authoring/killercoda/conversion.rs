//! From a folder to the text of a scenario.

use podlab_scenario::Folder;
use podlab_scenario::killercoda::{Converted, convert};
use podlab_scenario::load::load;

const BACKEND: &str = r#""backend": {"imageid": "kubernetes-kubeadm-1node"}"#;

fn converted(files: &[(&str, &str)]) -> Vec<Converted> {
    convert(&Folder::in_memory("course", files.iter().copied())).unwrap()
}

fn index(details: &str) -> String {
    format!("{{\"title\": \"Pods\",\n\"details\": {details},\n{BACKEND}}}")
}

#[test]
fn subfolders_are_a_course_in_counting_order_with_names_of_their_own() {
    let index = index("{}");
    let all = converted(&[
        ("day10/index.json", &index),
        ("day2/index.json", &index),
        ("web/index.json", "[]"),
    ]);

    let listed = all.iter().map(|it| format!("{} {}", it.source, it.load().unwrap().name()));
    assert_eq!(listed.collect::<Vec<_>>(), ["course/day2 kc-pods", "course/day10 kc-pods-2"]);
}

#[test]
fn a_scenario_is_the_same_however_its_files_were_saved() {
    let index = index(r#"{"steps": [{"text": "a.md", "verify": "a.sh"}]}"#);
    let on_linux = [("index.json", index.as_str()), ("a.md", "a\nb\n"), ("a.sh", "true\n")];
    let saved = on_linux.map(|(_, text)| format!("\u{feff}{}", text.replace('\n', "\r\n")));
    let on_windows = [("index.json", &*saved[0]), ("a.md", &*saved[1]), ("a.sh", &*saved[2])];

    let text = converted(&on_linux).remove(0).text.unwrap();
    assert_eq!(converted(&on_windows).remove(0).text.unwrap(), text);
}

#[test]
fn a_file_that_is_missing_or_outside_is_named_with_its_line() {
    let index = index(r#"{"intro": {"text": "gone.md", "background": "../../secret.sh"}}"#);
    let error = converted(&[("a/index.json", &index)])[0].load().unwrap_err();

    insta::assert_snapshot!(error, @r"
    course/a/index.json:2: gone.md: no such file or folder
    course/a/index.json:2: ../../secret.sh: it is outside the folder, where podlab does not read; copy it into the folder
    ");
}

#[test]
fn lint_names_a_script_that_does_not_parse() {
    let index = index(r#"{"intro": {"background": "a.sh"}}"#);
    let findings = converted(&[("index.json", &index), ("a.sh", "true\nfi\n")])[0].lint();

    let finding = findings[0].to_string();
    assert!(finding.starts_with("course/a.sh:2:1: error: the script does not parse"), "{finding}");
}

#[test]
fn pages_can_be_written_by_hand_as_the_manual_shows() {
    let manual = include_str!("../../../../docs/reference/special-scenarios.md");
    let sample = manual.split("```yaml\n").nth(1).unwrap().split("```").next().unwrap();

    let scenario = load("sample.yaml", sample).unwrap();
    assert_eq!(scenario.spec().steps.len(), 2);
    assert!(scenario.spec().steps[1].goal.is_some());

    let error = load("sample.yaml", &format!("{sample}  steps: []\n")).unwrap_err();
    assert!(error.message.contains("take the place of `steps`"), "{error}");
}
