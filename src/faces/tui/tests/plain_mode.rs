//! Transcripts of the plain mode.

use podlab_app::Start;
use podlab_app::locale::Locale;
use podlab_app::plain::block::{self, Block};
use podlab_app::state::lesson_list::LessonList;
use podlab_plain::PlainMode;
use podlab_scenario::Language;
use podlab_test_macros::slow;

use crate::app::TerminalApp;
use crate::theme::Theme;

struct Learner {
    app: TerminalApp,
    plain: PlainMode,
}

impl Learner {
    fn new() -> Self {
        let lessons = LessonList::built_in(None).unwrap();
        let start = Start { seed: 1, speed: 1_000 };
        let mut app = TerminalApp::new(
            lessons,
            Theme::detect(|_| None),
            Locale::new(Language::English),
            start,
        );
        let mut plain = PlainMode::default();
        plain.poll(&mut app);
        Self { app, plain }
    }

    /// Types the lines, a second apart.
    fn types(&mut self, lines: &[&str]) -> String {
        let mut transcript = String::new();
        for line in lines {
            let mut blocks = self.plain.enter(&mut self.app, line);
            self.app.tick(1_000_000);
            blocks.extend(self.plain.poll(&mut self.app));
            transcript += &format!("> {line}\n");
            transcript.extend(blocks.iter().map(Block::to_string));
        }
        transcript
    }
}

#[test]
fn a_lesson_is_played_line_by_line() {
    let mut learner = Learner::new();
    insta::assert_snapshot!(learner.types(&[
        "pending-cup",
        "pending-cpu",
        "kubectl get deployments",
        "next",
        "7",
        "1",
        "next",
        "next",
        "hint",
        "why deployment/web",
        "scale deployment web --replicas=3",
        "rewind 2s",
        "set resources deployment web --requests=cpu=250m",
        "wait 30s",
    ]));
    assert!(learner.types(&["home"]).contains("  pending-cpu: Pending on idle nodes (solved)\n"));
}

#[slow]
#[test]
fn shells_editors_faults_and_screens_are_within_reach() {
    let mut learner = Learner::new();
    learner.types(&["sandbox", "run box --image=busybox -- sleep 999", "wait 20s", "vi a.txt"]);
    assert_eq!(learner.app.edited_text().as_deref(), Some(""));
    learner.app.close_editor(Some("hello\n".to_owned()));
    insta::assert_snapshot!(learner.types(&[
        "cat a.txt",
        "exec -it box -- sh",
        "echo $((6*7))",
        "exit",
        "get pod box -w",
        "stop",
        "fault cordon",
        "fault cordon node-2",
        "fault nonsense",
        "keys : 'nodes' enter",
    ]));
}

#[slow]
#[test]
fn shell_lines_are_printed_without_prompts_or_echo() {
    let mut learner = Learner::new();
    learner.types(&["sandbox"]);
    insta::assert_snapshot!(learner.types(&[
        "cat > a.txt <<EOF",
        "  one",
        "quit",
        "EOF",
        "for n in 1 2; do",
        "cat a.txt; done | wc -l",
        "sort",
        "b",
        "a",
        "eof",
        "why node/none 2>&1 | head -1",
        "pause; echo still",
        "resume; echo running",
        "fault SlowDisk master-1 5",
    ]));
}

#[slow]
#[test]
fn words_follow_the_rules_of_an_exam_and_are_replayed() {
    let mut learner = Learner::new();
    learner.types(&["exam-ckad-1"]);
    let transcript = learner.types(&["true; fault Heal", "true; why pod/a", "true; rewind 1s"]);
    assert!(transcript.contains("fault: not during an exam"), "{transcript}");
    assert_eq!(transcript.matches("not available while the clock runs").count(), 2, "{transcript}");

    learner.types(&["true; finish"]);
    let session = learner.app.session().unwrap();
    let attempt = podlab_session::attempt::Attempt::parse("a", &session.attempt_text()).unwrap();
    let mut replay = attempt.replay().unwrap();
    while replay.advance() {}
    assert_eq!(replay.diverged_after(), None);
    assert!(session.lesson().ended_at().is_some());
    assert_eq!(replay.session().lesson().ended_at(), session.lesson().ended_at());
}

#[test]
fn markup_and_control_characters_of_a_scenario_stay_text() {
    let blocks = block::from_markdown(
        "<b>bold</b> \u{1b}]0;title\u{7} [link](javascript:x)\n\n1. one\n2. two",
    );
    assert_eq!(
        blocks.iter().map(Block::to_string).collect::<String>(),
        "<b>bold</b> ]0;title link\n1. one\n2. two\n"
    );
}

#[test]
fn commands_for_a_node_are_indented_like_the_others() {
    let story = "    ssh node-1\n    crictl ps\n    exit\n    A=b kubectl edit pod c\n    d: e\n";
    let printed: String = block::from_markdown(story).iter().map(Block::to_string).collect();
    assert_eq!(printed, "  ssh node-1\n  crictl ps\n  exit\n  A=b kubectl edit pod c\nd: e\n");
}

#[test]
fn a_here_document_is_one_command() {
    let blocks = block::from_markdown("```sh\ncat > a <<EOF\nkubectl: b\nEOF\ncat a\n```");
    assert_eq!(blocks, ["cat > a <<EOF\nkubectl: b\nEOF", "cat a"].map(Block::command));
}

#[test]
fn the_picture_is_read_out_without_the_answer_to_a_question() {
    let mut learner = Learner::new();
    learner.types(&["pending-cpu"]);
    let before = learner.types(&["picture"]);
    assert!(before.contains("Pending") && !before.contains("no room"), "{before}");

    learner.types(&["1"]);
    insta::assert_snapshot!(learner.types(&["picture"]));
}

#[slow]
#[test]
fn the_note_on_a_refused_manifest_is_read_out_once() {
    let write = "echo '{apiVersion: v1, kind: namespace, metadata: {name: a}}' > a.yaml";
    let transcript = Learner::new().types(&["sandbox", write, "kubectl apply -f a.yaml", "ls"]);
    assert_eq!(transcript.matches("podlab: a.yaml, line 1").count(), 1, "{transcript}");
}

#[slow]
#[test]
fn an_account_misses_nothing_that_happens_during_one_long_wait() {
    let transcript = Learner::new().types(&["lab", "fault sigterm", "wait 20s"]);
    assert!(transcript.contains("ready 5s after the deletion."), "{transcript}");
}

#[slow]
#[test]
fn why_says_that_it_costs_a_hint_before_it_does() {
    let mut learner = Learner::new();
    let first = learner.types(&["pending-cpu", "1", "next", "why deployment/web"]);
    assert!(first.contains("counts as a hint"), "{first}");
    assert_eq!(learner.app.session().unwrap().lesson().hints_taken(), 0);

    learner.types(&["why deployment/web"]);
    assert_eq!(learner.app.session().unwrap().lesson().hints_taken(), 1);
}

#[slow]
#[test]
fn the_keys_that_a_message_recommends_can_be_typed_as_a_line() {
    let mut learner = Learner::new();
    assert!(learner.types(&["pending-cpu", "fault power off node-1"]).contains("? x"));
    assert!(learner.types(&["? x"]).contains("fault power on"));
    assert!(learner.types(&["? :storage"]).contains("[Storage]"));
}

#[slow]
#[test]
fn the_plain_mode_runs_a_failure_again_with_a_value_of_the_learners() {
    let lines = ["lab", "fault sigterm", "wait 20s", "protect 9", "protect 1 15", "wait 40s"];
    let transcript = Learner::new().types(&lines);
    for expected in
        ["has no such fix", "Run 2: preStop.sleep.seconds: 15", "No impact was measured"]
    {
        assert!(transcript.contains(expected), "{expected}\n{transcript}");
    }
}

#[track_caller]
fn assert_has(transcript: &str, expected: &[&str]) {
    for text in expected {
        assert!(transcript.contains(text), "{text}\n{transcript}");
    }
}

#[slow]
#[test]
fn an_object_is_selected_by_name_broken_and_repaired() {
    let mut learner = Learner::new();
    assert_has(&learner.types(&["lab"]), &["`objects`", "`select NAME`"]);
    assert_has(&learner.types(&["help"]), &["`headline`, `chart`"]);
    let listed = ["select pod/web-", "select pvc/", "select quota/", "select node/master-3"];
    assert_has(&learner.types(&["objects"]), &listed);
    assert_has(&learner.types(&["select web"]), &["select deployment/web", "select service/web"]);
    assert_has(
        &learner.types(&["select svc/web"]),
        &["Selected: service/web", "1: wrong selector"],
    );

    let broken = learner.types(&["1", "wait 10s"]);
    assert_has(&broken, &["Status: Service web has no ready endpoints", "0: restore the selector"]);
    let chart = learner.types(&["chart"]);
    assert_has(&chart, &["#1 at 0:0", "served from 0:0", ", failed"]);
    assert!(!chart.contains(|sign| ('─'..='◿').contains(&sign)), "{chart}");

    let repaired = learner.types(&["0", "wait 30s"]);
    assert_has(&repaired, &["Status: Everything is healthy", "requests failed."]);
    assert_has(&learner.types(&["headline"]), &["wrong selector (repaired"]);
}

#[slow]
#[test]
fn scaling_is_undone_and_a_counter_does_not_repeat_the_headline() {
    let mut learner = Learner::new();
    let replicas = "get deployment web -o jsonpath='replicas={.spec.replicas}'";
    learner.types(&["lab", "select deployment/web"]);
    assert_has(&learner.types(&["+", replicas]), &["replicas=3"]);
    assert_has(&learner.types(&["undo", "resume", replicas]), &["replicas=2"]);

    assert_has(&learner.types(&["4", "wait 10s"]), &["is Pending", "Insufficient cpu"]);
    let later = learner.types(&["wait 5s", "wait 1m"]);
    assert!(!later.contains("Status:"), "{later}");
    assert_has(&learner.types(&["headline"]), &["Status: web", "is Pending"]);
}

#[slow]
#[test]
fn headline_prints_the_status_before_the_history() {
    let mut learner = Learner::new();
    learner.types(&[
        "lab",
        "select svc/web",
        "1",
        "wait 10s",
        "label node node-1 rack=a",
        "wait 10s",
    ]);
    let printed = learner.types(&["headline"]);
    assert!(printed.starts_with("> headline\nStatus: Service web"), "{printed}");

    let (status, history) = printed.split_once("History").expect(&printed);
    assert_has(status, &["app=typo", "11 of 11"]);
    assert_has(history, &["#1 ", "wrong selector (active", "#2 ", "label node node-1"]);
}

#[slow]
#[test]
fn the_result_of_an_overlapping_failure_is_printed_by_the_wait_in_which_it_ends() {
    let mut learner = Learner::new();
    learner.types(&["lab", "select svc/web", "1", "wait 5s", "select pod/worker", "1"]);
    let blocks = learner.plain.enter(&mut learner.app, "wait 1m");
    let printed = String::from_iter(blocks.iter().map(Block::to_string));
    assert_eq!(printed.matches("#2 ").count(), 1, "{printed}");
    assert_has(&printed, &["SIGTERM"]);
    assert!(!learner.types(&["wait 10s"]).contains("#2 "));
}

#[slow]
#[test]
fn a_failure_in_a_lesson_prints_the_status_without_the_numbers_of_the_dashboard() {
    let mut learner = Learner::new();
    learner.types(&["pending-cpu", "1", "next"]);
    let printed = learner.types(&["fault node-down", "wait 5s"]);
    assert_has(&printed, &["is off"]);
    assert!(!printed.contains("  0: ") && !printed.contains("  9: "), "{printed}");
}

#[slow]
#[test]
fn the_best_fix_is_applied_and_the_failure_is_injected_again() {
    let mut learner = Learner::new();
    learner.types(&["lab", "actions", "1", "wait 10s"]);
    assert_has(&learner.types(&["9", "wait 40s"]), &["preStop hook", "→ 0 failed requests"]);
}

#[slow]
#[test]
fn a_number_does_nothing_without_a_selection_or_says_why_not() {
    let mut learner = Learner::new();
    assert_has(&learner.types(&["lab", "1"]), &["Select an object first"]);
    assert_has(&learner.types(&["select nonsense"]), &["No object has that name"]);
    assert_has(&learner.types(&["0"]), &["no repair to offer"]);
    assert_has(&learner.types(&["2"]), &["Select an object first"]);

    learner.types(&["select master-2", "1"]);
    assert_has(&learner.types(&["actions"]), &["1: power on", "2: cut network (not available)"]);
    assert_has(&learner.types(&["2"]), &["master-2 is powered off"]);
}

#[slow]
#[test]
fn lessons_and_the_loop_of_bash_keep_their_words() {
    let lesson = Learner::new().types(&["pending-cpu", "objects", "9"]);
    assert_has(&lesson, &["$ objects", "There is no such option"]);
    assert!(!lesson.contains("`select NAME`"), "{lesson}");

    let shell = Learner::new().types(&["sandbox", "select name in a b"]);
    assert!(!shell.contains("No object"), "{shell}");
}
