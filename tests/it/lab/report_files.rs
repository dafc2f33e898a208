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
        code == 2 && output.contains("not a podlab report") && !output.contains("SIGTERM"),
        "{output}"
    );
    assert_eq!(fs::read_to_string(folder.path().join("index.html")).unwrap(), "mine");

    assert_eq!(podlab(folder.path(), "run full-quota --report a.html").0, 0);
    assert_eq!(podlab(folder.path(), "break sigterm --report a.html").0, 0);
    assert!(
        fs::read_to_string(folder.path().join("a.html")).unwrap().contains("a 10s preStop sleep")
    );
}

#[test]
fn an_error_replaces_the_report_of_an_earlier_run() {
    let text = experiment("duration: 1s");
    let folder = folder_with("day.yaml", &text);
    let run = || podlab(folder.path(), "run day.yaml --report r.xml --report r.html").0;
    let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();

    assert_eq!(run(), 0);
    assert_eq!(read("r.xml").matches("<testcase ").count(), 1);

    fs::write(folder.path().join("day.yaml"), text.replace("containers", "contaners")).unwrap();
    assert_eq!(run(), 2);
    assert!(read("r.xml").contains(r#"errors="1""#));
    assert!(read("r.xml").contains("contaners") && read("r.html").contains("contaners"));

    assert_eq!(podlab(folder.path(), "break no-such-failure --report r.html").0, 2);
    assert!(read("r.html").contains("no-such-failure"));
}

#[test]
fn similar_entries_get_different_names_in_junit() {
    let spec = "duration: 6s\n  timeline: [{at: 1s, check: 1 < 2}, {at: 1s, check: 1 < 2}]";
    let folder = folder_with("day.yaml", &experiment(spec));
    podlab(folder.path(), "run day.yaml --report r.xml");

    let report = fs::read_to_string(folder.path().join("r.xml")).unwrap();
    let cases =
        Vec::from_iter(report.split("<testcase ").skip(1).map(|case| case.split('>').next()));
    assert!(cases.len() == 2 && cases[0] != cases[1], "{report}");
}

#[slow]
#[test]
#[cfg(unix)]
fn a_report_that_cannot_be_written_leaves_the_earlier_one_intact() {
    use crate::harness::{isolated, program};

    let folder = folder_with("day.yaml", &experiment("duration: 1s"));
    podlab(folder.path(), "run day.yaml --report r.html");
    let earlier = fs::read(folder.path().join("r.html")).unwrap();

    // With this limit, writes fail as they do on a full disk.
    let script = r#"trap '' XFSZ; ulimit -f 0; exec "$0" run day.yaml --report r.html"#;
    let output = isolated("sh").args(["-c", script]).arg(program()).current_dir(&folder).output();

    assert_eq!(output.unwrap().status.code(), Some(2));
    assert!(fs::read(folder.path().join("r.html")).unwrap() == earlier);
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 2);
}
