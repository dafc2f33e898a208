//! A class is deleted only if its teacher has asked for that.

use std::fs;
use std::path::Path;
use std::time::Duration;

use podlab_class_server::now;
use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::stored::LogVersion;
use serde_json::{Value, json};

use super::access::action;
use super::server::Server;
use crate::harness::{isolated, program, slow};

const ENDED: [&str; 2] = ["--duration", "0s"];

/// The exit code and the output of `podlab classroom --delete`.
fn delete(folder: &Path, arguments: &[&str]) -> (i32, String) {
    let mut command = isolated(program());
    command.args(["classroom", "--delete"]).args(arguments).env("PODLAB_DATA", folder);
    let output = command.output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

fn code_of(folder: &Path, arguments: &[&str]) -> String {
    Server::start(folder, arguments).printed("Code").to_owned()
}

/// The class after the rows of a sample.
fn replayed(sample: &str, version: LogVersion) -> Class {
    let mut rows = sample.lines().map(|row| serde_json::from_str::<Value>(row).unwrap());
    let mut class: Class = serde_json::from_value(rows.next().unwrap()["snapshot"].take()).unwrap();
    for mut row in rows {
        let events: Vec<Event> = serde_json::from_value(row["batch"]["events"].take()).unwrap();
        for event in events {
            event.apply(&mut class, row["batch"]["at"].as_u64().unwrap(), version.rules()).unwrap();
        }
    }
    class
}

#[test]
fn a_stored_class_expires_only_from_version_6_of_the_log() {
    let earlier = replayed(include_str!("class-version-5.jsonl"), LogVersion::V5);
    assert!(!earlier.has_expired(u64::MAX));

    let class = replayed(include_str!("class-version-6.jsonl"), LogVersion::V6);
    let expiry = class.ends_at + 30 * 86_400;
    assert!(!class.has_expired(expiry - 1) && class.has_expired(expiry));
}

/// podlab 0.9 wrote the sample with `--class old --duration 1s --keep 1s`.
#[slow]
#[test]
fn a_class_of_an_earlier_release_is_listed_and_outlasts_its_time() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("classroom.db"), include_bytes!("expired-0.9.db")).unwrap();

    let other = Server::start(folder.path(), &[]);
    assert!(other.greeting.contains("  old: ended"), "{}", other.greeting);

    let old = Server::start(folder.path(), &["--class", "old"]);
    assert!(
        old.greeting.contains("Resuming") && old.greeting.contains("are kept"),
        "{}",
        old.greeting
    );
}

#[slow]
#[test]
fn a_class_that_has_ended_takes_a_new_lesson_only_if_it_is_reopened() {
    let folder = tempfile::tempdir().unwrap();
    let code = code_of(folder.path(), &ENDED);

    assert!(Server::refusal(folder.path(), &["worker-dies"]).contains("--class"));

    assert_eq!(code_of(folder.path(), &["worker-dies", "--duration", "1h"]), code);
}

#[slow]
#[test]
fn an_expired_class_is_deleted_by_another_but_not_while_it_is_opened() {
    let folder = tempfile::tempdir().unwrap();
    let options = |name| ["--class", name, "--duration", "0s", "--keep", "3s"];
    let opened = code_of(folder.path(), &options("opened"));
    let forgotten = code_of(folder.path(), &options("forgotten"));
    let expiry = now() + 3;
    while now() <= expiry {
        std::thread::sleep(Duration::from_millis(100));
    }

    let server = Server::start(folder.path(), &options("opened"));
    assert_eq!(server.printed("Code"), opened);
    assert!(server.greeting.contains("forgotten: deleted now"), "{}", server.greeting);
    // A request lets the server look whether the class has expired.
    assert_eq!(server.request("readyz", "", Value::Null).0, 200);
    drop(server);

    assert_ne!(code_of(folder.path(), &["--class", "forgotten"]), forgotten);
    let kept = Server::start(folder.path(), &["--class", "opened", "--keep", "forever"]);
    assert_eq!(kept.printed("Code"), opened);
    assert!(kept.greeting.contains("are kept"), "{}", kept.greeting);
}

#[slow]
#[test]
fn a_class_is_deleted_on_request_once_it_has_ended() {
    let folder = tempfile::tempdir().unwrap();
    let bystander = code_of(folder.path(), &ENDED);
    let mut server = Server::start(folder.path(), &["--class", "monday"]);
    server.join("Short-lived");

    assert_eq!(delete(folder.path(), &["monday"]).0, 2);
    server.request("api/teacher", server.teacher_secret(), action(json!("end")));
    assert_eq!(delete(folder.path(), &["monday", "--keep", "1h"]).0, 2);
    let (code, output) = delete(folder.path(), &["munday"]);
    assert!(code == 2 && output.contains("default, monday"), "{output}");

    assert_eq!(delete(folder.path(), &["monday"]).0, 0);
    // Its server does not take that for a failover, which it would repair.
    assert!(server.child.wait().unwrap().success());
    let files = fs::read_dir(&folder).unwrap().flat_map(|it| fs::read(it.unwrap().path()).unwrap());
    assert!(!String::from_utf8_lossy(&Vec::from_iter(files)).contains("Short-lived"));
    assert_eq!(code_of(folder.path(), &[]), bystander);
}

#[test]
fn a_truncated_database_is_left_as_it_is() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("classroom.db");
    let truncated = &include_bytes!("expired-0.9.db")[..5_000];
    fs::write(&file, truncated).unwrap();

    let error = Server::refusal(folder.path(), &[]);
    assert!(error.contains("is damaged"), "{error}");
    assert_eq!(fs::read(&file).unwrap(), truncated);
}

#[slow]
#[test]
fn a_participant_whose_membership_file_is_truncated_can_join_again() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[]);
    let join = || {
        let mut command = isolated(program());
        command.args(["join", server.printed("Address"), server.printed("Code"), "--plain"]);
        command.args(["--name", "Ada", "--fingerprint", server.printed("Certificate")]);
        let output = command.env("PODLAB_DATA", folder.path()).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    };
    join();

    let file = fs::read_dir(folder.path().join("classes")).unwrap().next().unwrap().unwrap().path();
    fs::write(&file, "{\"version\":").unwrap();
    join();
    assert_eq!(fs::read(file.with_added_extension("damaged")).unwrap(), b"{\"version\":");
}
