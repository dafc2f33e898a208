//! A class requires one version of podlab on its server and on every client.

use std::assert_matches;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use podlab_classroom::connection::{Call, Problem, Reply, Transport};
use podlab_classroom::protocol::PODLAB_VERSION;
use podlab_classroom::seat_client::{SavedSeat, SeatClient};
use serde_json::{Value, json};

use super::server::Server;
use crate::harness::podlab;

#[test]
fn every_request_of_another_version_is_refused_and_has_no_effect() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[]);
    let ada = server.join("Ada");

    // Up to 0.9, only the join of a terminal named a version.
    let versions = [Value::Null, json!("0.1.0"), json!("0.9.0"), json!("0.100.0")];
    let messages = versions.map(|podlab| {
        let (code, nonce) = (server.printed("Code"), "0123456789abcdef");
        let action = |action| json!({"podlab": podlab, "client": 1, "since": 0, "action": action});
        let answers = [
            ("api/join", "", json!({"podlab": podlab, "code": code, "name": "Bo", "nonce": nonce})),
            ("api/seat", &ada, action(json!({"hand": true}))),
            ("api/seat", &ada, action(json!({"anActionOfAnotherVersion": 1}))),
            ("api/teacher", server.teacher_secret(), action(json!("end"))),
        ]
        .map(|(path, secret, request)| server.request(path, secret, request));

        let (status, message) = answers[0].clone();
        assert!(answers.iter().all(|answer| *answer == answers[0]), "{answers:?}");
        // `podlab join` prints no more of a refusal than this.
        assert!(status == 400 && message.contains(PODLAB_VERSION) && message.len() <= 200);
        message
    });
    assert!(messages[..3].iter().all(|message| !message.contains("teacher")), "{messages:?}");
    assert!(messages[3].contains("teacher"), "{messages:?}");

    let request = json!({"client": 1, "since": 0});
    let (_, answer) = server.request("api/teacher", server.teacher_secret(), request);
    let view = &serde_json::from_str::<Value>(&answer).unwrap()["view"];
    let [seat] = &view["seats"].as_array().unwrap()[..] else { panic!("{view}") };
    assert_eq!(seat[1]["handSince"], Value::Null);
    assert!(view["class"]["endsAt"].as_u64() > view["class"]["now"].as_u64());
}

/// Answers as the server of podlab 0.9, which accepts the requests of any version.
struct OlderServer {
    calls: Rc<RefCell<Vec<Call>>>,
    replies: VecDeque<Reply>,
}

impl Transport for OlderServer {
    fn send(&mut self, call: Call) {
        let body = json!({"version": 7, "seat": {}, "attempt": {}, "stamp": {}}).to_string();
        self.replies.push_back(Reply { channel: call.channel, status: 200, body });
        self.calls.borrow_mut().push(call);
    }

    fn receive(&mut self) -> Option<Reply> {
        self.replies.pop_front()
    }
}

#[test]
fn a_saved_seat_uploads_nothing_to_an_older_server_and_keeps_its_work() {
    let calls = Rc::default();
    let server = OlderServer { calls: Rc::clone(&calls), replies: VecDeque::new() };
    let saved = include_str!("seat-version-1.json");
    let mut client = SeatClient::new(Box::new(server), 1, SavedSeat::parse(saved).unwrap());

    for _ in 0..5 {
        client.send();
        client.receive();
    }

    assert_matches!(client.problem(), Some(Problem::Refused(_)));
    assert_eq!(calls.borrow().len(), 1);
    let work = |text: &str| serde_json::from_str::<Value>(text).unwrap()["attempt"]["local"].take();
    assert_eq!(work(&client.saved_text())["inputs"], work(saved)["inputs"]);
}

#[test]
fn a_class_does_not_start_with_the_web_app_of_another_version() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("site")).unwrap();
    for name in ["index.html", "service-worker.js", "module-file.js"] {
        std::fs::write(folder.path().join("site").join(name), "").unwrap();
    }

    let (code, printed) = podlab(folder.path(), "classroom hello-pod --site site");
    assert!(code == 2 && printed.contains(PODLAB_VERSION), "{printed}");
    assert!(!folder.path().join("classroom.db").exists());
}
