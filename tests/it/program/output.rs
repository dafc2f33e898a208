//! What the program prints is text: a stranger's scenario cannot command the terminal, and errors
//! go to standard error.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::Arc;

use podlab_scenario::load::load;
use podlab_session::Session;

use crate::harness::{isolated, podlab, program, slow};

/// Every text sets the window's title, rings the bell and clears the screen, with ESC and with the
/// one-character form.
const HOSTILE: &str = r#"apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: hostile}
spec:
  title: &text "a\e]0;title\a\x9b2J\rb"
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  settle: 5s
  manifests:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: odd, annotations: {note: *text}}, data: {text: *text}}
  - {apiVersion: v1, kind: Event, metadata: {name: odd}, involvedObject: {kind: Pod, namespace: default, name: a}, message: *text}
  steps:
  - {say: *text, goal: {title: *text, expr: "exists('Secret', 'default', 'x')"}}
"#;

fn command(folder: &Path, line: &str) -> Command {
    let mut command = isolated(program());
    command.args(line.split(' ')).current_dir(folder).env("PODLAB_DATA", folder);
    command
}

fn run(folder: &Path, line: &str) -> Output {
    command(folder, line).output().unwrap()
}

fn write_attempt(path: &Path, scenario: &str) {
    let session = Session::open(Arc::new(load("lesson.yaml", scenario).unwrap()), 1).unwrap();
    fs::write(path, session.attempt_text()).unwrap();
}

#[slow]
#[test]
fn no_command_passes_the_escape_sequences_of_a_scenario_on() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("hostile.yaml"), HOSTILE).unwrap();
    fs::write(folder.path().join("broken.yaml"), HOSTILE.replace("settle:", r#""\e]0;title\a":"#))
        .unwrap();
    write_attempt(&folder.path().join("a.jsonl"), HOSTILE);

    for line in [
        "run hostile.yaml --until 1s",
        "run hostile.yaml --until 1s -o json",
        "run broken.yaml",
        "lint broken.yaml",
        "kubectl --in hostile.yaml -- describe configmap odd",
        "kubectl --in hostile.yaml -- get events",
        "kubectl --in hostile.yaml -- get configmap odd -o custom-columns=TEXT:.data.text",
        "grade a.jsonl -o html",
        "grade a.jsonl -o json",
    ] {
        let (_, printed) = podlab(folder.path(), line);
        assert!(printed.contains("]0;title"), "podlab {line}: {printed}");
        assert!(
            !printed.contains(|sign: char| sign.is_control() && sign != '\n'),
            "podlab {line}: {printed:?}"
        );
    }
}

#[test]
fn json_keeps_its_meaning_and_redirected_data_its_bytes() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("hostile.yaml"), HOSTILE).unwrap();
    let text = "a\u{1b}]0;title\u{7}\u{9b}2J\rb";

    let json = run(folder.path(), "kubectl --in hostile.yaml -- get configmap odd -o json").stdout;
    assert_eq!(serde_json::from_slice::<serde_json::Value>(&json).unwrap()["data"]["text"], text);

    let data = run(
        folder.path(),
        "kubectl --in hostile.yaml -- get configmap odd -o jsonpath={.data.text}",
    )
    .stdout;
    assert_eq!(data, text.as_bytes());
}

#[test]
fn kubectl_writes_its_errors_to_standard_error() {
    let folder = tempfile::tempdir().unwrap();
    let output =
        run(folder.path(), "kubectl --in hello-pod -- get namespace default absent -o name");

    assert_eq!(String::from_utf8(output.stdout).unwrap(), "namespace/default\n");
    assert_eq!(
        String::from_utf8(output.stderr).unwrap(),
        "Error from server (NotFound): namespaces \"absent\" not found\n"
    );
    assert_eq!(output.status.code(), Some(1));
}

#[slow]
#[test]
fn grades_show_chinese_names_in_a_terminal_and_in_excel() {
    let folder = tempfile::tempdir().unwrap();
    for name in ["ada.jsonl", "歐陽小明.jsonl"] {
        write_attempt(&folder.path().join(name), include_str!("../classroom/lesson.yaml"));
    }

    assert_eq!(
        podlab(folder.path(), "grade .").1,
        "\
PERSON     LESSON   POINTS   LAST GOAL   HINTS   WRONG   COMMANDS   NOTES
ada        flag     0/1      -           0       0       0
歐陽小明   flag     0/1      -           0       0       0
"
    );
    assert!(podlab(folder.path(), "grade . -o csv").1.starts_with("\u{feff}person,"));
}

/// A folder with the lesson `flag.yaml`, an attempt at it, and the manifests `app`.
fn folder_with_inputs() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let lesson = include_str!("../classroom/lesson.yaml");
    fs::write(folder.path().join("flag.yaml"), lesson).unwrap();
    write_attempt(&folder.path().join("a.jsonl"), lesson);

    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: web}, \
        spec: {containers: [{name: web, image: 'nginx:1.27'}]}}";
    fs::create_dir(folder.path().join("app")).unwrap();
    fs::write(folder.path().join("app/pod.yaml"), pod).unwrap();
    folder
}

/// Some print less than a buffer holds, and some more.
const PRINTING_COMMANDS: [&str; 12] = [
    "check app -o json",
    "run flag.yaml --until 1s",
    "--help",
    "--version",
    "completions bash",
    "man",
    "schema",
    "list",
    "grade a.jsonl -o csv",
    "kubectl --in flag.yaml -- get nodes",
    "sh --in flag.yaml -c pwd",
    "play --plain flag.yaml",
];

#[slow]
#[test]
fn a_closed_pipe_ends_a_command_quietly_but_not_with_success() {
    let folder = folder_with_inputs();
    for line in PRINTING_COMMANDS {
        let (reader, mut writer) = std::io::pipe().unwrap();
        drop(reader);
        // A process that another test is starting may still have a copy of the reader.
        while writer.write_all(b"-").is_ok() {}

        let output = command(folder.path(), line).stdout(writer).output().unwrap();
        let errors = String::from_utf8(output.stderr).unwrap();
        assert_eq!((output.status.code(), errors.as_str()), (Some(1), ""), "podlab {line}");
    }
}

#[slow]
#[test]
#[cfg(target_os = "linux")]
fn output_to_a_full_disk_is_an_error() {
    let folder = folder_with_inputs();
    for line in PRINTING_COMMANDS {
        let full = fs::File::options().write(true).open("/dev/full").unwrap();

        let output = command(folder.path(), line).stdout(full).output().unwrap();
        let errors = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(1), "podlab {line}: {errors}");
        assert!(errors.contains("No space left on device"), "podlab {line}: {errors}");
    }
}

#[test]
fn clicolor_force_gives_a_pipe_colour_except_in_json_and_under_no_color() {
    let folder = folder_with_inputs();
    let has_colour = |line: &str, force: &str, no_colour: &str| {
        let variables = [("CLICOLOR_FORCE", force), ("NO_COLOR", no_colour)];
        let output = command(folder.path(), line).envs(variables).output().unwrap();
        [output.stdout, output.stderr].concat().contains(&0x1b)
    };

    assert!(has_colour("run flag.yaml --until 1s", "1", ""));
    assert!(!has_colour("run flag.yaml --until 1s -o json", "1", ""));

    assert!(has_colour("run nothing", "1", ""));
    assert!(!has_colour("run nothing", "1", "1"));
    assert!(!has_colour("run nothing", "0", ""));
    assert!(!has_colour("run nothing", "", ""));
}
