//! A saved session repeats what the user has done, without the values that they have kept private.

use podlab_app::outgoing::{Consent, FileCheck, HomeFile};
use podlab_app::state::origin::Origin;
use podlab_engine::SimDuration;
use podlab_model::yaml;
use podlab_scenario::Folder;
use podlab_scenario::bundle::bundle;
use podlab_scenario::failure::{self, Plan, Script, Starter};
use podlab_scenario::load::load;
use podlab_session::Session;
use serde_json::{Value, json};

use super::{MARKER, folder_with, has_marker, session_of};
use crate::harness::{podlab, slow};

const EXPERIMENT: &str = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: day}
spec: {cluster: {nodes: 1}, manifests: [app.yaml]}
";

const APPLICATION: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: nginx:1.27, env: [{name: DB, value: 'postgres://app:MARKER@db'}]}
";

fn session_with(lines: &[&str]) -> Session {
    let application = APPLICATION.replace("MARKER", MARKER);
    let folder = Folder::in_memory("", [("day.yaml", EXPERIMENT), ("app.yaml", &application)]);
    session_of(bundle(&folder, "day.yaml").unwrap().into(), lines)
}

/// The text as it is saved where it cannot refer to the files.
fn saved(session: &Session) -> String {
    let text = podlab_lab::saved_steps::write(session, "saved").unwrap();
    let origin = Origin::of(session.scenario());
    let file = FileCheck::new(&origin, session).recorded_experiment("saved.yaml", &text, None);
    String::from_utf8(file.content().to_vec()).unwrap()
}

fn timeline(text: &str) -> Vec<Value> {
    load("saved.yaml", text).unwrap();
    yaml::read("", text).unwrap()[0].value["spec"]["timeline"].as_array().unwrap().clone()
}

fn marks(timeline: &[Value]) -> Vec<bool> {
    timeline.iter().map(|entry| entry["expect"] == json!({"checkFailed": true})).collect()
}

#[slow]
#[test]
fn exactly_the_commands_that_failed_are_marked() {
    let text = saved(&session_with(&[
        "kubectl create configmap first",
        "kubectl exec deploy/web -- touch /nowhere/file",
        "kubectl create configmap second",
    ]));

    assert_eq!(marks(&timeline(&text)), [false, true, false], "{text}");
    let (code, output) = podlab(folder_with(&[("saved.yaml", &text)]).path(), "run saved.yaml");
    assert_eq!(code, 0, "{output}");
}

#[slow]
#[test]
fn a_repair_that_was_refused_does_not_end_its_failure() {
    let mut session = session_with(&[]);
    let scenario = session.scenario().clone();
    let plan =
        Plan::new(failure::find(&scenario, "pending").unwrap(), session.cluster(), None).unwrap();
    let start = |session: &mut Session, script: Script| {
        session.submit(script.into_input(session.cluster(), Starter::Learner));
        session.run_for(SimDuration::from_secs(5));
    };

    start(&mut session, Script::to_break(&plan));
    session.type_keys(0, b"kubectl delete deployment web\r".to_vec());
    session.run_for(SimDuration::from_secs(5));
    start(&mut session, Script::to_undo(&plan, plan.commands(&plan.failure.undo)));

    let text = saved(&session);
    let timeline = timeline(&text);
    assert!(timeline[0]["break"] == "pending" && timeline[0].get("for").is_none(), "{text}");
    assert_eq!(marks(&timeline), [false, false, true], "{text}");
}

#[slow]
#[test]
fn a_typed_secret_is_applied_with_placeholders() {
    let text = saved(&session_with(&[
        "kubectl create secret generic typed --from-literal=password=MARKERtyped",
        "kubectl create secret generic dry --from-literal=password=MARKERdry --dry-run=client -o yaml > s",
        "kubectl set env deployment/web MODE=unusual",
    ]));

    let timeline = timeline(&text);
    assert!(!has_marker(&text), "{text}");
    assert_eq!(timeline[0]["apply"][0]["metadata"]["name"], "typed", "{text}");
    assert_eq!(timeline[1]["run"][0], "kubectl set env deployment/web MODE=unusual", "{text}");
}

#[slow]
#[test]
fn a_command_whose_file_is_not_saved_is_replaced_by_what_it_applied() {
    let mut session = session_with(&[]);
    session.save_on_workstation(
        "map.yaml",
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: mine}\n",
    );
    session.run_for(SimDuration::from_secs(1));
    session.type_keys(0, b"kubectl apply -f map.yaml\r".to_vec());
    session.run_for(SimDuration::from_secs(2));

    let text = saved(&session);
    assert_eq!(timeline(&text)[0]["apply"][0]["metadata"]["name"], "mine", "{text}");
}

#[slow]
#[test]
fn a_file_with_a_password_from_another_file_is_saved_only_once_the_user_agrees() {
    let session = session_with(&[]);
    let origin = Origin::of(session.scenario());
    let save = |text: &str, consent| {
        let content = text.replace("MARKER", MARKER).into_bytes();
        let file = HomeFile {
            source: "a",
            path: "a",
            content: &content,
            original: Vec::new(),
            folder: None,
        };
        let saved = FileCheck::new(&origin, &session).home_file(&file, consent);
        saved.map(|saved| assert_eq!(saved.content(), content)).is_some()
    };

    assert!(save("password: my-own", Consent::NotGiven));
    assert!(!save(APPLICATION, Consent::NotGiven) && save(APPLICATION, Consent::Given));
}
