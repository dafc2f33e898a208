//! `podlab fuzz`: random sessions meet no bug, and a bug that they meet comes out as a short file.

use std::fs;

use crate::harness::{podlab, slow, sweep};

fn assert_seeds_pass(first: u64, count: u64) {
    let folder = tempfile::tempdir().unwrap();
    let (_, printed) = podlab(
        folder.path(),
        &format!("fuzz --seed {first} --seeds {count} --jobs 1 --timeout 5m"),
    );
    assert_eq!(printed, format!("{count} of {count} seeds passed\n"));
}

#[slow]
#[test]
fn seeds_in_the_first_lessons_pass() {
    assert_seeds_pass(1, sweep(2, 12));
}

#[slow]
#[test]
fn seeds_in_the_middle_lessons_pass() {
    assert_seeds_pass(31, sweep(2, 12));
}

#[slow]
#[test]
fn seeds_in_the_control_plane_the_hall_an_exam_and_the_sandbox_pass() {
    assert_seeds_pass(62, sweep(3, 12));
}

/// Seed 72: the timeline's script was recorded as the learner's, and ran twice in the replay.
#[slow]
#[test]
fn a_file_that_is_written_before_a_script_of_the_timeline_does_not_repeat_it() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("steps.do"), "write note.txt <<END\nhello\nEND\nwait 2s\n")
        .unwrap();

    let (code, printed) = podlab(folder.path(), "fuzz helm --seed 72 --do steps.do");
    assert_eq!(code, 0, "{printed}");
}

#[slow]
#[test]
#[cfg(debug_assertions)]
fn a_panic_is_shrunk_to_the_step_that_causes_it_and_no_file_is_replaced() {
    let folder = tempfile::tempdir().unwrap();
    let script = "kubectl get pods\npress 80x24 ? down\nkubectl get podlab-test-panic\nrewind 1s\n";
    fs::write(folder.path().join("fuzz-7.do"), script).unwrap();

    let (code, printed) = podlab(folder.path(), "fuzz hello-pod --seed 7 --do fuzz-7.do");

    assert_eq!(code, 1, "{printed}");
    assert!(printed.starts_with("seed 7 in hello-pod: panic at src"), "{printed}");
    assert!(
        printed.contains("shrunk from 3 steps to 1: podlab fuzz hello-pod --seed 7 --do "),
        "{printed}"
    );
    assert!(printed.ends_with("0 of 1 seeds passed\n"), "{printed}");

    let shrunk = fs::read_to_string(folder.path().join("fuzz-7-2.do")).unwrap();
    assert!(
        shrunk.ends_with(": a panic for the tests\nkubectl get podlab-test-panic\n"),
        "{shrunk}"
    );
    assert_eq!(fs::read_to_string(folder.path().join("fuzz-7.do")).unwrap(), script);
}

#[test]
fn bad_input_is_refused_before_anything_is_played() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("a.do"), "hint\nrewind soon\n").unwrap();

    let refusal = |line: &str| podlab(folder.path(), line);
    assert_eq!(
        refusal("fuzz hello-pod --do a.do"),
        (2, "error: a.do:2: for example: `rewind 10s`\n".into())
    );
    assert_eq!(
        refusal("fuzz helo-pod"),
        (2, "error: there is no scenario \"helo-pod\"; did you mean hello-pod?\n".into())
    );
    assert_eq!(refusal("fuzz -o absent"), (2, "error: absent: no such folder\n".into()));
}
