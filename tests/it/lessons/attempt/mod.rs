//! Attempts: a session that is written down and replayed is the same session.

mod grade;
mod kept;
mod key_runs;
mod provenance;
mod recorded;

use podlab_cluster::{Fault, Input};
use podlab_engine::SimDuration;
use podlab_scenario::{LessonAction, catalog};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::history::history;

use crate::harness::slow;

const SAMPLE: &str = include_str!("version-1.jsonl");

fn open(name: &str) -> Session {
    Session::open(catalog::find(name).unwrap().unwrap(), 1).unwrap()
}

fn replay(text: &str) -> Session {
    Attempt::parse("attempt", text).unwrap().replay().unwrap().finish()
}

/// Frames of uneven length, as a real clock gives them.
fn play_frames(session: &mut Session, count: u64) {
    for frame in 0..count {
        session.tick(20_000 + frame * 7_919 % 50_000);
    }
}

fn assert_replays(session: &Session) {
    let mut again = Attempt::parse("attempt", &session.attempt_text()).unwrap().replay().unwrap();
    while again.advance() {}
    assert_eq!(again.diverged_after(), None);
    let again = again.finish();
    assert_eq!(history(again.cluster()).first_divergence(&history(session.cluster())), None);
    assert_eq!((again.journal(), again.files()), (session.journal(), session.files()));
    let goals = |session: &Session| {
        session.lesson().steps().iter().map(|step| step.goal.clone()).collect::<Vec<_>>()
    };
    assert_eq!(goals(&again), goals(session));
    assert_eq!(again.attempt_text(), session.attempt_text());
}

#[test]
fn goals_are_reached_at_the_same_instants_whatever_the_frames() {
    let mut session = open("pending-cpu");
    play_frames(&mut session, 17);
    session.perform(LessonAction::Answer(0));
    session.perform(LessonAction::Advance);
    session.write_file("notes.txt", "500m are left");
    session.pace_mut().pause();
    session.kubectl_at_terminal("set resources deployment web --requests=cpu=250m");
    session.step_event();
    assert_replays(&session);
    session.pace_mut().resume();
    play_frames(&mut session, 600);
    assert!(session.lesson().is_solved());
    assert_replays(&session);
}

#[test]
fn the_timeline_is_not_the_learners_and_happens_once() {
    let mut session = open("message-trace");
    play_frames(&mut session, 100);
    assert!(!session.journal().is_empty());
    assert_eq!(session.learner_actions().count(), 0);
    session.rewind(session.arrived_at() + SimDuration::from_millis(450));
    session.kubectl("get pods");
    play_frames(&mut session, 100);
    assert_eq!(session.learner_actions().count(), 1);
    assert_replays(&session);
}

#[test]
fn version_1_opens_however_it_was_saved() {
    for text in [SAMPLE.to_owned(), format!("\u{feff}{}\r\n", SAMPLE.replace('\n', "\r\n"))] {
        let mut session = replay(&text);
        assert!(
            session.lesson().is_solved()
                && session.pace().is_paused()
                && !session.cluster().is_on("node-1")
        );
        assert_eq!(session.lesson().hints_taken(), 1);
        assert_eq!(session.cluster().outcome_of(1), Some((0, "pod/web created\n")));
        assert_eq!(session.cluster().outcome_of(2).unwrap().0, 7);
        assert_eq!(session.kubectl("get pods"), 5);
    }
}

#[test]
fn version_2_opens_with_its_files_and_its_terminal() {
    let session = replay(include_str!("version-2.jsonl"));
    assert!(session.lesson().is_solved());

    let workstation = session.cluster().workstation();
    assert_eq!(**workstation.read_file("note.txt").unwrap(), *b"applied\n");
    assert_eq!(**workstation.read_file("why.txt").unwrap(), *b"It is starting.\n");
    assert_eq!(workstation.terminal(0).unwrap().screen().commands().len(), 2);
    assert_replays(&session);
}

#[test]
fn files_that_were_edited_in_version_1_are_on_the_workstation() {
    let mut session = replay(SAMPLE);
    session.write_file("notes.txt", "kept\n");
    session.resize_terminal(0, 80, 24);
    session.type_keys(0, b"echo more >> notes.txt\r".to_vec());

    // Once copied, the file is the workstation's, also after a replay.
    let mut resumed = replay(&session.attempt_text());
    resumed.type_keys(0, b"true\r".to_vec());
    let notes = resumed.cluster().workstation().read_file("notes.txt").unwrap();
    assert_eq!(**notes, *b"kept\nmore\n");
}

#[test]
fn a_damaged_attempt_is_refused_with_its_line() {
    let error = |text: &str| Attempt::parse("a.jsonl", text).err().unwrap();
    assert_eq!(error(""), "a.jsonl:1: this is not a podlab attempt");
    assert_eq!(
        error(&SAMPLE.replace("\"version\":1", "\"version\":4")),
        "a.jsonl:1: an attempt of version 4 needs a newer podlab"
    );
    assert_eq!(
        error(&SAMPLE.replace("1500000", "5")),
        "a.jsonl:3: `at` is earlier than in the line before"
    );
    assert!(error(&SAMPLE[..SAMPLE.len() - 5]).starts_with("a.jsonl:13: damaged line"));
}

#[slow]
#[test]
fn old_heartbeats_are_forgotten_and_the_attempt_still_replays() {
    let mut session = open("pending-cpu");
    session.disable_checkpoints();
    session.submit(Input::Fault(Fault::NodeDown { node: "node-1".into() }));
    session.run_for(SimDuration::from_secs(20 * 60));
    let (recorded, kept) = (session.cluster().trace().len(), session.cluster().trace().kept_len());

    session.run_for(SimDuration::from_secs(30 * 60));
    let trace = session.cluster().trace();
    // Causes are forgotten in chunks of 1,024.
    assert!(trace.len() > recorded + 2_000, "{} after {recorded}", trace.len());
    assert!(trace.kept_len() < kept + 1_024, "{} after {kept}", trace.kept_len());
    assert!(trace.iter().any(|(_, cause)| &*cause.actor == "fault"));

    assert_replays(&session);
}
