//! Scripts that ask for much, or never end.

use podlab_engine::SimDuration;
use podlab_session::script::{Dialect, Script, ScriptEvent, Signal};

use super::FILL_FILES;
use crate::harness::slow;

/// One line for each event. The script is killed after `seconds`.
fn run(text: &str, seconds: u64) -> String {
    let script = Script {
        text: text.to_owned(),
        file: None,
        arguments: Vec::new(),
        dialect: Some(Dialect::Bash),
        signals: vec![(SimDuration::from_secs(seconds), Signal::Kill)],
        timeout: SimDuration::from_secs(seconds + 1),
    };

    let mut lines = String::new();
    for event in script.run().unwrap() {
        match event.what {
            ScriptEvent::Output(text) | ScriptEvent::Error(text) => lines += &format!("{text}\n"),
            ScriptEvent::Note(text) => lines += &format!("note: {text}\n"),
            ScriptEvent::Exit(code, reason) => lines += &format!("exit {code} {reason}\n"),
            ScriptEvent::Signal(_) => {}
        }
    }
    lines
}

#[track_caller]
fn assert_prints(text: &str, expected: &str) {
    let printed = run(text, 600);
    assert!(printed.contains(expected), "{text}\n{printed:.2000}");
}

#[test]
fn a_large_range_is_whole_and_a_huge_one_is_refused() {
    assert_prints("set -- {1..30000}; echo $# ${30000}", "30000 30000\n");
    assert_prints(&format!("set -- {}; echo $#", "{a,b}".repeat(14)), "16384\n");

    let refusal =
        format!("a brace expansion of more than {} words", podlab_model::limits::SHELL_WORDS);
    assert_prints("echo {1..100000000}", &refusal);
    assert_prints("echo {1..2000}{1..2000}", &refusal);
    assert_prints("echo {1..1000} {1..999999}", &refusal);
}

#[test]
fn tools_do_not_cut_their_work_short() {
    assert_prints("printf '%10000s' x | wc -c", "10000\n");
    assert_prints("head -c 1M /dev/zero | wc -c", "1048576\n");
    assert_prints("truncate -s 2M /f; cat /f | wc -c", "2097152\n");
    assert_prints("truncate -s 5M /f; echo end >> /f; tail -c 4 /f", "end\n");
    assert_prints("head -c 1200000 /dev/zero | base64 -w 0 | wc -c", "1600000\n");
}

#[test]
fn where_podlab_stops_it_says_so() {
    assert_prints("printf '%100000s' x", "podlab does not model a width or precision above");
    assert_prints(
        "awk 'BEGIN { printf \"%100000s\", 1 }'",
        "podlab does not model a width or precision above",
    );
    assert_prints(
        "truncate -s 16M /f; echo more >> /f",
        "podlab: only the first 16 MiB of /f are stored",
    );
    assert_prints("x=a; while :; do x=$x$x; done", "podlab's limits: 8 MiB in a string");
    assert_prints("echo a > /f; sed -i ':a;ba' /f; cat /f", "/f is unchanged\na\n");
}

#[test]
fn the_usual_ways_to_burn_a_processor_run_for_hours_until_they_are_killed() {
    for command in [
        "dd if=/dev/zero of=/dev/null",
        "dd if=/dev/urandom bs=1M > /dev/null",
        "sha1sum /dev/zero",
        "sha256sum < /dev/zero",
        "md5sum /dev/urandom",
        "wc /dev/zero",
        "cat /dev/zero > /dev/null",
        "yes > /dev/null",
    ] {
        let script = format!("{command} & sleep 3h; kill $!; wait $!; echo $?");
        assert!(run(&script, 4 * 3_600).ends_with("143\nexit 0 Completed\n"), "{command}");
    }

    for pipeline in ["cat /dev/urandom | md5sum", "dd if=/dev/zero | sha1sum", "yes | sha256sum"] {
        assert_eq!(run(pipeline, 3 * 3_600), "exit 137 Error\n", "{pipeline}");
    }
}

#[test]
fn devices_give_as_much_as_is_asked_for() {
    assert_prints("dd if=/dev/zero bs=1k count=3 | wc -c", "3+0 records out\n3072\n");
    assert_prints(
        "dd if=/dev/zero of=/dev/null bs=1M count=20000; echo $SECONDS",
        "20000+0 records out\n2\n",
    );
    assert_prints("cat /dev/zero | head -c 5 | wc -c", "5\n");
    assert_prints("tr '\\0' x < /dev/zero | head -c 3", "xxx\n");
    assert_prints("tail /dev/zero", "exit 137 OOMKilled");
}

#[slow]
#[test]
fn files_stop_growing_at_the_limit() {
    let printed = run(&format!("{FILL_FILES}; echo $i files"), 60);
    assert!(printed.contains("note: podlab holds at most 256 MiB of files and logs"), "{printed}");
    assert!(printed.contains("No space left on device"), "{printed}");

    let files: u32 =
        printed.lines().find_map(|line| line.strip_suffix(" files")?.parse().ok()).unwrap();
    assert!((17..30).contains(&files), "{files}");
}

#[test]
fn copies_of_a_file_count_once() {
    let script = "truncate -s 15M /f; echo x >> /f; for i in {1..60}; do cp /f /f$i || exit; done";
    assert_eq!(run(script, 60), "exit 0 Completed\n");
}

#[test]
fn processes_that_hold_too_much_together_are_killed() {
    let script = "x=a; for i in {1..22}; do x=$x$x; done; a=$x b=$x c=$x d=$x; \
                  for i in {1..60}; do { sleep 1h; :; } & done; wait";
    assert_prints(script, "note: podlab holds at most 384 MiB of variables, buffers and databases");
    assert_prints(script, "exit 137 OOMKilled");
}
