//! The screen of *why*: its parts, its links, and its trials.

use insta::assert_snapshot;

use podlab_engine::SimDuration;
use podlab_scenario::{Language, teaching};
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{app, frame, plain};
use crate::TerminalApp;
use crate::capture::picture;
use crate::event::Event;

/// The lesson `pending-cpu`, paused after its question, with *why* open on the Deployment.
fn asked(language: Language) -> TerminalApp {
    let mut app = app(language, plain());
    app.open(podlab_scenario::catalog::find("pending-cpu").unwrap().unwrap()).unwrap();
    app.session_mut().unwrap().perform(podlab_scenario::LessonAction::Answer(0));
    screen(&mut app, "space ? ':deploy' enter down w");
    app
}

fn screen(app: &mut TerminalApp, keys: &str) -> String {
    picture::text(&frame(app, keys, (120, 50)))
}

#[slow]
#[test]
fn a_remedy_is_tried_between_frames_while_time_stands_still() {
    let mut app = asked(Language::English);
    let before = app.session().unwrap().cluster().revision();
    assert!(screen(&mut app, "").contains("Trying that in a copy"));
    assert!(app.needs_ticks());

    let tried = screen(&mut app, "wait:10s");
    assert!(!tried.contains("Trying that"), "{tried}");
    assert_snapshot!("tried-remedy", tried);
    assert!(!app.needs_ticks());
    assert_eq!(app.session().unwrap().cluster().revision(), before);
}

#[slow]
#[test]
fn a_link_opens_by_key_or_click_and_a_command_goes_to_the_prompt() {
    let mut app = asked(Language::English);
    assert!(screen(&mut app, "1 tab enter").contains("WHY pod/web-"));
    assert!(screen(&mut app, "esc ? y").contains("kind: Pod"));

    let row = screen(&mut app, "esc").lines().position(|line| line.contains("▶ pod/web-"));
    app.on(Event::Click { column: 10, row: row.unwrap() as u16 });
    assert!(screen(&mut app, "").contains("WHY pod/web-"));

    let prompt = screen(&mut app, "esc 2 tab enter wait:1s");
    assert!(prompt.contains("$ kubectl set resources deployment/web"), "{prompt}");
    assert!(!prompt.contains("requirements updated"), "{prompt}");
}

#[slow]
#[test]
fn the_answer_is_in_the_learners_language() {
    for language in [Language::TraditionalChinese, Language::SimplifiedChinese] {
        let screen = screen(&mut asked(language), "wait:10s");
        assert!(
            (screen.contains("複製出來") || screen.contains("复制出"))
                && !screen.contains("requests 1 cpu"),
            "{screen}"
        );
    }
}

pub(super) const WRITE_SLIP: &str =
    "kubectl run shop --image=nginx --dry-run=client -o yaml | sed 's/run: /app:/' > pod.yaml";
pub(super) const NOTE: &str = "pod.yaml, line 5: A space must follow";

fn after(lesson: &str, commands: &[&str]) -> Learner {
    let mut learner = Learner::at(lesson, (140, 50));
    commands.iter().for_each(|line| learner.run(line));
    learner
}

#[track_caller]
fn assert_has(screen: &str, text: &str) {
    assert!(screen.contains(text), "no {text:?} in\n{screen}");
}

fn help_taken(learner: &Learner) -> usize {
    learner.session().lesson().steps().iter().map(teaching::help_taken).sum()
}

#[slow]
#[test]
fn a_note_follows_a_refused_manifest_and_why_repeats_it_for_nothing() {
    let mut learner =
        after("quota", &["mkdir app; cd app", WRITE_SLIP, "kubectl apply -f pod.yaml"]);
    assert_has(&learner.screen(), "cannot unmarshal");
    assert_has(&learner.screen(), &format!("podlab: {NOTE}"));

    let screen = learner.press("alt-w");
    assert_eq!(screen.matches("5 +     app: shop").count(), 2, "{screen}");
    assert_eq!(help_taken(&learner), 0);

    let screen = learner.press("esc");
    assert!(!screen.contains("WHY") && !screen.contains("PRESS A KEY"), "{screen}");
    assert_has(&learner.press("esc"), "esc shell");
}

#[slow]
#[test]
fn a_here_document_gets_a_note_too() {
    let mut learner = after(
        "sandbox",
        &["kubectl apply -f - <<EOF\napiVersion: v1\nkind: namespace\nmetadata: {name: a}\nEOF"],
    );
    assert_has(&learner.screen(), "2 + kind: Namespace");
}

#[slow]
#[test]
fn a_script_and_an_exam_get_only_the_real_message() {
    let script = [WRITE_SLIP, "echo kubectl apply -f pod.yaml > up.sh", "sh up.sh"];
    let exam = [WRITE_SLIP, "kubectl apply -f pod.yaml"];
    for screen in [after("sandbox", &script).screen(), after("exam-ckad-1", &exam).screen()] {
        assert!(screen.contains("unmarshal") && !screen.contains(NOTE), "{screen}");
    }
}

#[slow]
#[test]
fn with_nothing_selected_why_goes_to_the_broken_service_and_not_to_an_old_typo() {
    let service = "kubectl create service clusterip lonely --tcp=80";
    let mut learner = after("sandbox", &["kubectl get pds", service]);
    assert_has(&learner.press("alt-w"), "WHY service/lonely");
}

#[slow]
#[test]
fn why_says_that_it_costs_a_hint_before_it_does() {
    let mut learner = after("pending-cpu", &[]);
    learner.press("2 enter enter");
    assert_has(&learner.press("alt-w"), "counts as a hint");
    assert_eq!(help_taken(&learner), 0);

    assert_has(&learner.press("alt-w"), "WHY");
    assert_eq!(help_taken(&learner), 1);
}

#[slow]
#[test]
fn a_bare_why_explains_commands_that_only_the_terminal_has_seen_fail() {
    let mut learner = after("sandbox", &["ssh node-1", "kubectl get pods", "exit", "why"]);
    assert_has(&learner.screen(), "found no kubeconfig");

    learner.run("kubectl run client --image=postgres:16 -- sleep 999");
    learner.run("kubectl wait --for=condition=Ready pod/client --timeout=2m");
    learner.run("kubectl exec client -- psql -h nowhere -c 'select 1'");
    assert_has(&learner.press("alt-w"), "tcp://nowhere:5432");
}

#[slow]
#[test]
fn why_knows_of_a_kill_that_is_over() {
    let create = "kubectl create deployment deaf --image=busybox -- sleep 9999";
    let mut learner =
        after("sandbox", &[create, "sleep 40", "kubectl rollout restart deploy/deaf"]);
    learner.wait(SimDuration::from_secs(60));

    learner.run("why deploy/deaf");
    assert_has(&learner.screen(), "was killed after");
    assert_has(&learner.screen(), "Make the program exit on SIGTERM");
}

#[slow]
#[test]
fn why_knows_of_a_hook_that_has_failed() {
    let hook =
        r#"{"name":"whoami","lifecycle":{"preStop":{"exec":{"command":["sh","-c","sleep 5"]}}}}"#;
    let patch = format!(
        r#"kubectl patch deploy site -p '{{"spec":{{"template":{{"spec":{{"containers":[{hook}]}}}}}}}}'"#
    );
    let create = "kubectl create deployment site --image=traefik/whoami";
    let mut learner =
        after("sandbox", &[create, &patch, "sleep 60", "kubectl rollout restart deploy/site"]);
    learner.wait(SimDuration::from_secs(30));
    super::lab::finish_work(&mut learner);

    learner.run("why deploy/site");
    assert_has(&learner.screen(), "did not shut down as its manifest");
}

#[test]
fn while_a_question_is_open_why_tells_only_the_symptom() {
    let mut learner = Learner::at("pending-cpu", (120, 36));
    assert!(learner.session().lesson().shown_question().is_some());
    for _ in 0..2 {
        learner.run("why");
        let screen = learner.screen();
        assert!(screen.contains("Answer the question first"), "{screen}");
        assert!(!screen.contains("set resources"), "{screen}");
    }
}
