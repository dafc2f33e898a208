//! `--report`: one file to pass on.

use std::fs;

use super::command::folder_with;
use super::experiments::experiment;
use crate::harness::{podlab, slow};

const SPEC: &str = r#"title: <i>Friday</i>
  duration: 20s
  expect: {requestsLost: 50%}
  manifests: [{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {word: open-sesame}}]
  timeline:
  - {at: 1s, break: sigterm, expect: {requestsLost: 0, exitCode: 0}}
  - {at: 2s, run: ["echo '<script>' open-sesame; kubectl get secret key -o yaml"]}
  - {at: 3s, check: "get('Secret', 'default', 'key').data.word == '<script>'"}
  variants: [{name: <script>, cluster: {nodes: 1}}]"#;

#[test]
fn a_report_has_names_and_logs_as_text_and_no_value_of_a_secret() {
    let folder = folder_with("day.yaml", &experiment(SPEC));
    let (code, output) = podlab(folder.path(), "run day.yaml --report a.html --report a.xml");
    assert_eq!(code, 1, "{output}");

    let [page, junit] =
        ["a.html", "a.xml"].map(|it| fs::read_to_string(folder.path().join(it)).unwrap());
    for forbidden in ["<script", "<i>", "open-sesame", "b3Blbi1zZXNhbWU", "src=", "href="] {
        assert!(!page.contains(forbidden) && !junit.contains(forbidden), "{forbidden}");
    }
    for part in [
        "&lt;i&gt;Friday",
        "<th>&lt;script&gt;",
        "data-look=\"failed\"",
        "gets SIGTERM",
        "from outside",
    ] {
        assert!(page.contains(part), "{part}");
    }
    insta::assert_snapshot!(junit);
}

#[slow]
#[test]
fn a_report_replaces_only_another_report() {
    let folder = folder_with("index.html", "mine");
    let (code, output) = podlab(folder.path(), "run pod-shutdown --report index.html");
    assert!(
        code == 2 && output.contains("no report of podlab's") && !output.contains("SIGTERM"),
        "{output}"
    );
    assert_eq!(fs::read_to_string(folder.path().join("index.html")).unwrap(), "mine");

    assert_eq!(podlab(folder.path(), "run full-quota --report a.html").0, 0);
    assert_eq!(podlab(folder.path(), "break sigterm --report a.html").0, 0);
    assert!(fs::read_to_string(folder.path().join("a.html")).unwrap().contains("a preStop sleep"));
}
