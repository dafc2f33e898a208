//! Keystrokes are stored in runs, and replay exactly as they were typed.

use podlab_engine::{Seed, SimDuration};
use podlab_session::Session;
use podlab_session::attempt::{Attempt, without_last_input};

use super::{assert_replays, open, replay};
use crate::harness::{keys_in, slow, sweep};

const SAMPLE: &str = include_str!("version-3.jsonl");

fn at_the_prompt() -> Session {
    let mut session = open("pending-cpu");
    session.resize_terminal(0, 80, 24);
    session
}

#[test]
fn version_3_opens_with_each_key_at_its_instant() {
    let session = replay(SAMPLE);
    assert_eq!(session.lesson().score().points, 1);
    assert_replays(&session);

    let instants =
        session.learner_inputs().map(|entry| entry.at.since(session.arrived_at()).as_micros());
    let first_keys: Vec<u64> = instants.skip(2).take(5).collect();
    assert_eq!(first_keys, [2_000_000, 2_000_001, 2_000_033, 2_001_057, 2_001_057]);
}

#[slow]
#[test]
fn a_typed_command_takes_less_than_250_bytes() {
    let mut session = at_the_prompt();
    let empty = session.attempt_text().len();
    let mut random = Seed(54).stream("typing");

    let commands = sweep(20, 200);
    for number in 0..commands {
        for key in format!("kubectl get pods -o wide | grep -c w{number:03}\r").bytes() {
            session.run_for(SimDuration::from_micros(40_000 + random.below(300_000)));
            session.type_keys(0, vec![key]);
        }
    }

    let bytes = session.attempt_text().len() - empty;
    assert!(bytes < 230 * commands, "{bytes} bytes for {commands} commands");
    assert_replays(&session);
}

#[test]
fn any_keys_come_back_as_they_were_sent() {
    let keys: [&[u8]; 16] = [
        b"a",
        b"[",
        b"O",
        b"5",
        b"~",
        b"\"",
        b"\x1b",
        b"\x1b[A",
        b"\x1bOP",
        b"\x1b[1;5C",
        b"\x1b[",
        b"\x1bb",
        "個".as_bytes(),
        b"\xff",
        b"pasted",
        b"",
    ];
    let mut session = at_the_prompt();
    session.resize_terminal(1, 80, 24);
    let mut random = Seed(54).stream("keys");

    for _ in 0..1_000 {
        let gap = [0, 0, 1, 31, 32, 1_024, 70_000][random.below(7) as usize];
        session.run_for(SimDuration::from_micros(gap));
        let terminal = u8::from(random.below(20) == 0);
        session.type_keys(terminal, keys[random.below(16) as usize].to_vec());
    }

    assert!(session.attempt_text().contains("keyRun"));
    assert_replays(&session);
}

#[test]
fn a_damaged_run_is_refused_with_its_line() {
    let header = SAMPLE.lines().next().unwrap();
    let error = |at: u64, fields: &str| {
        let line = format!(r#"{{"at":{at},"input":{{"keyRun":{{"terminal":0,{fields}}}}}}}"#);
        Attempt::parse("a", &format!("{header}\n{line}\n")).err().unwrap()
    };

    let gaps = "a:2: damaged line: the `gaps` of the run do not fit its keys";
    for wrong in ["BB", "g", "!", "////////////////"] {
        assert_eq!(error(0, &format!(r#""keys":"ab","gaps":"{wrong}""#)), gaps);
    }
    assert_eq!(error(u64::MAX, r#""keys":"ab","gaps":"B""#), gaps);

    let length = "a:2: damaged line: a run has 1 to 256 keys";
    assert_eq!(error(0, r#""keys":"""#), length);
    assert_eq!(error(0, &format!(r#""keys":"{}""#, "a".repeat(257))), length);
    assert_eq!(
        error(0, r#""keys":"ab\u001b[1""#),
        "a:2: damaged line: the run ends within an escape sequence"
    );
    assert!(error(0, r#""gaps":"B""#).contains("missing field `keys`"));
}

#[test]
fn dropping_the_last_input_keeps_the_rest_of_its_run() {
    let (header, lines) = SAMPLE.split_once('\n').unwrap();
    let shorter = format!("{header}\n{}", without_last_input(lines));

    assert_eq!(keys_in(&shorter) + "\r", keys_in(SAMPLE));
}
