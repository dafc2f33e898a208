//! Differential tests: the same scripts run in podlab's shell and in the host's real shells must
//! give identical output.
//!
//! `scripts/` has one file per topic; each script follows a line that begins with `###`. No
//! expected output is stored: the real dash, bash and busybox run every time,
//! with `sleep` shortened by [`MILLIS_PER_SECOND`]. A title that ends in `(not busybox)` skips that
//! shell.

mod fuzz;
mod grammar;
mod pid_one;
mod podlab_shell;
mod real_shell;
mod refusals;

use std::path::Path;

use podlab_engine::Sort;

use podlab_shell::Sandbox;
use real_shell::RealShell;

use crate::harness::slow;

/// Real milliseconds per second of `sleep`, for the first attempt and each retry.
const MILLIS_PER_SECOND: [u32; 3] = [50, 200, 800];

struct Case {
    name: String,
    script: String,
}

#[derive(Debug, PartialEq, Eq)]
struct ScriptOutput {
    stdout: String,
    stderr: String,
    code: Option<i32>,
}

impl std::fmt::Display for ScriptOutput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}[stderr]\n{}[exit {}]", self.stdout, self.stderr, self.code.unwrap_or(-1))
    }
}

/// Process numbers differ from run to run: `12345 Killed` becomes `PID Killed`.
fn without_pids(text: &str) -> String {
    let is_number = |word: &str| word.len() > 1 && word.chars().all(|c| c.is_ascii_digit());
    let line = |line: &str| match line.split_once(": line ") {
        Some((before, rest)) => {
            let words: Vec<&str> = rest.split_whitespace().collect();
            match words.as_slice() {
                [number, pid, tail @ ..]
                    if number.ends_with(':')
                        && (is_number(pid) || pid.parse::<u8>().is_ok())
                        && !tail.is_empty() =>
                {
                    format!("{before}: line {number} PID {}", tail.join(" "))
                }
                _ => line.to_owned(),
            }
        }
        None => line.to_owned(),
    };
    text.split_inclusive('\n')
        .map(|text| {
            line(text.trim_end_matches('\n')) + if text.ends_with('\n') { "\n" } else { "" }
        })
        .collect()
}

fn cases(subject: &Path) -> Vec<Case> {
    let text = std::fs::read_to_string(subject).unwrap();
    let subject = subject.file_stem().unwrap().to_string_lossy().into_owned();
    let case = |part: &str| {
        let (title, script) = part.split_once('\n').unwrap();
        Case {
            name: format!("{subject}: {}", title.trim()),
            script: script.trim_end_matches('\n').to_owned() + "\n",
        }
    };
    text.split("\n### ")
        .enumerate()
        .map(|(index, part)| case(if index == 0 { part.trim_start_matches("### ") } else { part }))
        .collect()
}

/// Runs all scripts in one family of shells and lists where podlab's differs.
fn differences(dialect: &str) -> String {
    let real = RealShell::find(dialect);
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/workstation/shell/scripts");
    let mut files: Vec<_> =
        std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.stable_sort();
    let all = files.iter().flat_map(|file| cases(file));
    let cases: Vec<Case> =
        all.filter(|case| !case.name.ends_with(&format!("(not {dialect})"))).collect();
    assert!(cases.len() >= 200, "{} scripts", cases.len());
    let scripts: Vec<&str> = cases.iter().map(|case| case.script.as_str()).collect();
    let real_outputs = real.run(&scripts, MILLIS_PER_SECOND[0]);
    let mut sandbox = Sandbox::new(dialect);
    let mut found = String::new();
    for (case, mut expected) in cases.iter().zip(real_outputs) {
        let ours = sandbox.run(&case.script);
        // On a busy host the timing may be off, so retry the real shell with longer sleeps.
        for scale in &MILLIS_PER_SECOND[1..] {
            if ours != expected && case.script.contains("sleep") {
                expected = real.run(&[&case.script], *scale).remove(0);
            }
        }
        if ours != expected {
            found += &format!(
                "=== {dialect} · {}\n{}--- real\n{expected}\n--- podlab\n{ours}\n",
                case.name, case.script
            );
        }
    }
    found
}

#[slow(dash)]
#[test]
fn dash_does_what_dash_does() {
    let found = differences("dash");
    assert!(found.is_empty(), "{found}");
}

#[slow(bash)]
#[test]
fn bash_does_what_bash_does() {
    let found = differences("bash");
    assert!(found.is_empty(), "{found}");
}

#[slow(busybox)]
#[test]
fn busybox_does_what_busybox_does() {
    let found = differences("busybox");
    assert!(found.is_empty(), "{found}");
}
