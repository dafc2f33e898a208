//! Incidents on the command line, at home and in a night on call.

use podlab_engine::SimDuration;
use podlab_scenario::{Run, draw};

use crate::harness::{isolated, podlab, program, slow, sweep};

#[slow]
#[test]
fn podlab_test_shows_the_proof_of_an_incident() {
    let folder = tempfile::tempdir().unwrap();
    let (code, report) = podlab(folder.path(), "test incident-1");
    insta::assert_snapshot!(report, @r#"
    incident-1
      ok    healthy  without the mistakes, every user is served
      ok    planted  A password was changed on one side only. See line 7 of `notes/manifests/store.yaml`, where minus is wrong and plus is right:
            - password: silver-canyon-30
            + password: walnut-harbour-41
      ok    symptom  most requests of the client "save" fail
      ok    cure  once they are undone, every user is served again
      ok    lint  1 warning; `podlab lint` shows what is not written yet
      ok    unsolved while nothing is done  still unsolved after 5m0s
      ok    solution undo-the-mistakes  solved in 50s
      ok    same seed, same history  917 events
    1 scenario, all pass
    "#);
    assert_eq!(code, 0);
}

#[test]
fn a_wrong_name_is_answered_with_the_form_of_names() {
    let folder = tempfile::tempdir().unwrap();
    for line in ["run incident-netwrok-1", "test incident-netwrok-1"] {
        let (code, message) = podlab(folder.path(), line);
        assert!(
            code == 2 && message.contains("the topics are images, config, network"),
            "{message}"
        );
    }
}

#[slow]
#[test]
fn a_folder_of_a_team_gets_a_mistake_and_a_complaint() {
    let folder = tempfile::tempdir().unwrap();
    let manifests = "
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: 80}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
 template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.27'}]}}}}";
    std::fs::write(folder.path().join("web.yaml"), manifests).unwrap();

    let mut command = isolated(program());
    command.args(["play", "incident-network-1", "--plain", "--from"]).arg(folder.path());
    let output =
        command.env("PODLAB_DATA", folder.path().join("data")).env("LANG", "C").output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(text.contains("My calls to the Service web fail."), "{text}");
}

#[slow]
#[test]
fn the_fifth_night_has_two_bad_releases_that_its_solution_repairs() {
    let night = draw::find("night-5").unwrap();
    let stories =
        night.spec().steps.iter().map(|step| step.say.get(podlab_scenario::Language::English));
    assert_eq!(stories.filter(|it| it.contains("is deployed from the folder")).count(), 2);

    let mut run = Run::open(night.clone(), 1).unwrap();
    if sweep(false, true) {
        let mut idle = run.clone();
        idle.run_for(SimDuration::from_secs(260));
        let lately = idle.cluster().now().saturating_sub(SimDuration::from_secs(5));
        assert!(idle.cluster().loads().iter().all(|load| load.since(lately).lost() > 0));
    }
    run.run_all(&night.spec().solutions[0].run).unwrap();
    run.run_until_solved(SimDuration::from_secs(120));
    assert!(run.lesson().is_solved());
}

#[slow]
#[test]
fn in_a_script_of_the_plain_mode_a_command_over_ssh_does_not_swallow_the_next_line() {
    let folder = tempfile::tempdir().unwrap();
    let script = folder.path().join("script");
    std::fs::write(&script, "ssh node-2 systemctl is-active kubelet\necho afterwards\n").unwrap();

    let mut command = isolated(program());
    command.args(["play", "sandbox", "--plain"]).stdin(std::fs::File::open(script).unwrap());
    let text =
        String::from_utf8(command.env("PODLAB_DATA", folder.path()).output().unwrap().stdout)
            .unwrap();
    assert!(text.ends_with("active\n$ echo afterwards\nafterwards\n"), "{text}");
}
