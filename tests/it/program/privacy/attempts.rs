//! An attempt with the user's Secrets or files is passed on only once they agree.

use std::fs;

use podlab_app::outgoing::{Consent, attempt_text};
use podlab_cluster::Input;
use podlab_scenario::bundle::bundle;
use podlab_scenario::{Folder, catalog};
use podlab_session::Session;

use super::{LESSON, folder_with, session_of};
use crate::harness::{Terminal, podlab, slow};

fn sandbox_with(lines: &[&str]) -> Session {
    session_of(catalog::find("empty-sandbox").unwrap().unwrap(), lines)
}

#[test]
fn a_link_lists_the_secrets_and_files_of_the_user_however_they_were_entered() {
    let session = sandbox_with(&["kubectl create configmap plain", "kubectl get secret other"]);
    assert!(attempt_text(&session, Consent::NotGiven).is_ok());

    let mut session = sandbox_with(&[
        "kubectl create secret generic deleted --from-literal=a=MARKER; kubectl delete secret deleted",
        "kubectl -n nowhere create secret generic refused --from-literal=a=MARKER",
        "kind=secret; kubectl create $kind generic indirect --from-literal=a=MARKER",
        "cat > s.yaml <<EOF\rkind: Secret\rmetadata:\r  name: pasted\rstringData: {a: MARKER}\rEOF",
        "kubectl create secter\x7f\x7f\x7fret generic cancelled --from-literal=a=MARKER\x03",
    ]);
    session.submit(Input::WriteFile { name: "./notes.txt".into(), bytes: b"mine".to_vec() });

    let disclosure = attempt_text(&session, Consent::NotGiven).unwrap_err();
    let secrets = Vec::from_iter(disclosure.secrets);
    assert_eq!(secrets, ["cancelled", "deleted", "indirect", "pasted", "refused"]);
    assert_eq!(Vec::from_iter(disclosure.files), ["notes.txt"]);
    assert_eq!(attempt_text(&session, Consent::Given).unwrap(), session.attempt_text());
}

#[test]
fn a_link_lists_the_ignored_files_of_a_folder_that_was_dropped_on_the_page() {
    let files = [
        ("lesson.yaml", LESSON),
        (".gitignore", ".env"),
        ("app/.env", "A=b"),
        ("app/kustomization.yaml", "secretGenerator: [{name: login, envs: [.env]}]"),
    ];
    let scenario = bundle(&Folder::in_memory("", files), "lesson.yaml").unwrap();

    let disclosure =
        attempt_text(&session_of(scenario.into(), &[]), Consent::NotGiven).unwrap_err();
    assert_eq!(disclosure.ignored_files, ["app/.env"]);
}

#[slow]
#[test]
fn a_report_is_written_only_once_the_user_agrees() {
    let session =
        sandbox_with(&["kind=secret; kubectl create $kind generic db --from-literal=a=MARKER"]);
    let folder = folder_with(&[("a.jsonl", &session.attempt_text())]);
    let is_written = || fs::remove_file(folder.path().join("podlab-report.jsonl")).is_ok();

    let (code, output) = podlab(folder.path(), "report a.jsonl");
    assert!(code == 2 && output.contains("Secret db") && !is_written(), "{output}");

    for (answer, is_agreed) in [("\r", false), ("y\r", true)] {
        let mut terminal = Terminal::start(folder.path(), "report a.jsonl");
        terminal.sees("Secret db").sees("[y/N]").types(answer).ends();
        assert_eq!(is_written(), is_agreed);
    }

    assert!(podlab(folder.path(), "report a.jsonl --keep-values").0 == 0 && is_written());
}

#[test]
fn the_secrets_of_a_scenario_need_consent_only_if_the_attempt_does_not_record_their_source() {
    let lesson = LESSON.replace("[app]", "[{apiVersion: v1, kind: Secret, metadata: {name: db}}]");
    let scenario = podlab_scenario::load::load("mine.yaml", &lesson).unwrap();
    let text = podlab_session::attempt::Header::new(&scenario, 1).line();
    let earlier = text.replace(r#""ignoredFiles":[],"#, "");
    let folder = folder_with(&[("now.jsonl", &text), ("earlier.jsonl", &earlier)]);

    assert_eq!(podlab(folder.path(), "report now.jsonl").0, 0);
    let (code, output) = podlab(folder.path(), "report earlier.jsonl");
    assert!(code == 2 && output.contains("Secret db"), "{output}");
}
