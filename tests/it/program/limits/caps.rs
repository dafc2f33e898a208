//! Runs the shipped program under caps on memory and time, which only Linux enforces.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::harness::{isolated, program};

/// 2 GiB of address space, of which the allocator reserves one at a time, and five minutes of
/// processor time.
pub(super) fn podlab(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = isolated("sh");
    command
        .args(["-c", "ulimit -v 2097152 && ulimit -t 300 && exec \"$@\"", "sh"])
        .arg(program())
        .args(arguments);
    command.current_dir(folder).env("PODLAB_DATA", folder).env("LANG", "C.UTF-8");
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// Standard output, then standard error.
pub(super) fn output(mut command: Command, input: &str) -> String {
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();

    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.code().is_some(), "{}\n{text}", output.status);
    text
}

/// What a script prints on the workstation of a lesson, with its errors in their places.
pub(super) fn on_workstation(lesson: &str, script: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let script = format!("exec 2>&1\n{script}");
    output(podlab(folder.path(), &["sh", "--in", lesson, "--until", "10h", "-c", &script]), "")
}

/// Runs each command after `setup` in one sandbox, and checks that it prints the text beside it. A
/// command that fails prints `failed`.
#[track_caller]
pub(super) fn assert_each_prints(setup: &str, cases: &[(&str, &str)]) {
    const SEPARATOR: &str = "=====";
    let commands =
        cases.iter().map(|(line, _)| format!("echo {SEPARATOR}; {line} || echo failed\n"));
    let printed = on_workstation("sandbox", &format!("{setup}\n{}", commands.collect::<String>()));

    let outputs: Vec<&str> = printed.split(SEPARATOR).skip(1).collect();
    assert_eq!(outputs.len(), cases.len(), "{printed:.4000}");
    for ((line, expected), output) in cases.iter().zip(outputs) {
        assert!(output.contains(expected), "{line}\nshould print {expected:?}, not {output:.2000}");
    }
}
