//! The shell has the keyboard, `?` opens the key sheet, and no slip changes the cluster.

use podlab_app::command::entries;
use podlab_app::keys::offer::Key;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::terminals::Terminals;
use podlab_model::{Kind, Meta};
use podlab_scenario::{Language, catalog};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, LESSON, SMALL, app, plain};
use crate::TerminalApp;

fn in_lesson(size: (u16, u16)) -> Learner {
    let mut learner = Learner::with(app_at(&LESSON), size);
    learner.session_mut().pace_mut().resume();
    learner
}

fn app_at(session: &Session) -> TerminalApp {
    let mut app = app(Language::English, plain());
    app.attach(session.clone());
    app
}

fn typed(learner: &Learner) -> String {
    let terminal = learner.app.active.as_ref().unwrap().terminal().unwrap();
    terminal.typed().unwrap().text
}

#[slow]
#[test]
fn letters_are_text_with_or_without_a_stray_esc() {
    let lines = [
        "ssh node-1 hostname",
        "watch ls",
        "x",
        "ls ?",
        "history",
        "find .",
        "helm ls",
        "rm -r a",
        "ls",
        "echo a",
        "k get po",
        "cd",
        "date",
    ];
    let opened = Learner::at("service", LARGE).session().clone();
    for before in ["", "esc", "esc esc", "esc esc esc", "? d esc", "? esc"] {
        for line in lines {
            let mut learner = Learner::with(app_at(&opened), LARGE);
            learner.press(&format!("{before} '{line}'"));
            assert_eq!(typed(&learner), line, "after {before:?}\n{}", learner.screen());
            assert_eq!(learner.session().lesson().hints_taken(), 0);
            assert!(learner.app.active.as_ref().unwrap().other.is_none());
        }
    }
}

#[slow]
#[test]
fn the_habits_of_vim_delete_and_break_nothing() {
    let habits = [
        "esc ':wq' enter",
        "esc ':q' enter",
        "esc ':q!' enter",
        "esc 'dd' enter",
        "esc x enter enter",
        "esc ctrl-d enter",
        "esc 'ZZ' enter",
        "esc u enter",
        "esc 'gg' 'dG' enter",
        "esc r wait:1s enter",
        "esc enter enter",
        "? x enter enter",
        "? ctrl-d enter",
    ];
    for habit in habits {
        let mut learner = in_lesson(SMALL);
        let pods = |it: &Learner| {
            let pods = it.session().cluster().objects(Kind::Pod);
            pods.iter().map(|pod| (pod.key(), pod.revision())).collect::<Vec<_>>()
        };
        let before = pods(&learner);

        let screen = learner.press(&format!("{habit} wait:2s"));
        assert!(!learner.app.is_over(), "{habit}");
        assert_eq!(pods(&learner), before, "{habit}\n{screen}");
        let mut inputs = learner.session().learner_inputs();
        assert!(!inputs.any(|it| matches!(it.input, podlab_session::Input::Fault(_))), "{habit}");
    }
}

#[test]
fn a_key_of_the_sheet_works_once_and_then_the_shell_has_the_keyboard() {
    let mut learner = Learner::at("service", LARGE);
    assert!(learner.press("?").contains("PRESS A KEY"));

    let screen = learner.press("h");
    assert!(screen.contains("Hint 1") && !screen.contains("PRESS A KEY"), "{screen}");
    learner.press("h");
    assert_eq!((typed(&learner).as_str(), learner.session().lesson().hints_taken()), ("h", 1));

    assert!(learner.press("alt-h").contains("Hint 2"));
}

#[test]
fn arrows_and_the_keys_of_time_keep_the_sheet_open() {
    let mut learner = in_lesson(LARGE);
    let screen = learner.press("? + + - up");
    assert!(screen.contains("PRESS A KEY") && screen.contains("2×"), "{screen}");
    assert!(!learner.press("esc").contains("PRESS A KEY"));
}

#[test]
fn only_what_was_chosen_can_be_deleted() {
    let mut learner = in_lesson(LARGE);
    assert!(learner.press("? ctrl-d").contains("Choose an object with the arrows first"));
    assert!(learner.press("? right ctrl-d").contains("Delete pod"));
    assert!(learner.press("enter").contains("deleted"));
}

#[slow]
#[test]
fn a_number_answers_and_enter_goes_on_but_a_step_never_goes_by_itself() {
    let mut learner = Learner::at("service", LARGE);
    assert!(learner.press("2 enter").contains("Your guess is noted"));
    assert_eq!(typed(&learner), "");

    learner.press("'kubectl delete pods -l app=web' enter wait:15s");
    assert!(learner.panes().task.contains("Goal reached"), "{}", learner.screen());
    assert_eq!(learner.session().lesson().shown(), 0);

    for _ in 0..3 {
        if learner.session().lesson().shown() == 0 {
            learner.press("enter");
        }
    }
    assert!(learner.panes().task.contains("There is no Service web yet."), "{}", learner.screen());
}

#[test]
fn the_end_of_a_long_output_is_shown_below_the_task() {
    for size in [SMALL, LARGE] {
        let mut learner = in_lesson(size);
        let before = learner.panes();
        learner.press("'seq 100; echo the end' enter");

        let after = learner.panes();
        assert_eq!(before.task.lines().next(), after.task.lines().next());
        assert!(
            after.shell.lines().next().unwrap().contains("more lines above"),
            "{}",
            after.shell
        );
        assert!(after.shell.contains("the end"), "{}", after.shell);
        assert!(learner.press("pgup").contains("more lines below"));
    }
}

#[slow]
#[test]
fn an_editor_covers_neither_story_nor_task_and_keeps_esc() {
    for size in [SMALL, LARGE] {
        let mut learner = in_lesson(size);
        learner.press("'vim a.yaml' enter wait:1s i 'kind: Pod' esc");

        let panes = learner.panes();
        assert!(panes.shell.contains("kind: Pod") && panes.shell.lines().count() > 11);
        assert!(
            panes.story.contains("cluster") && panes.task.contains("READ"),
            "{}",
            learner.screen()
        );
        assert!(learner.press("ctrl-]").contains("PRESS A KEY"));
        assert!(learner.press("esc ':wq' enter wait:1s 'cat a.yaml' enter").contains("kind: Pod"));
    }
}

#[test]
fn tab_goes_through_the_views_by_their_names() {
    let mut learner = in_lesson(LARGE);
    learner.press("?");
    let mut header = || learner.press("tab").lines().next().unwrap().to_owned();
    for name in ["[Requests]", "[Messages]", "[Cluster]"] {
        assert!(header().contains(name), "{name}");
    }
}

#[test]
fn a_narrow_terminal_has_the_story_as_a_view() {
    let mut learner = Learner::at("service", (60, 24));
    assert!(learner.screen().contains("[Story]"));
    let screen = learner.press("? tab esc");
    assert!(
        screen.contains("node-1") && screen.contains("TASK") && screen.contains("~ $"),
        "{screen}"
    );
}

#[slow]
#[test]
fn the_answer_of_why_unfolds_by_number_and_its_fix_costs_a_hint() {
    let mut learner = Learner::at("pending-cpu", LARGE);
    assert!(learner.press("2 enter enter 'why deployment/web' enter").contains("counts as a hint"));
    learner.press("up enter");
    let panes = learner.panes();
    assert!(panes.story.contains("WHY") && panes.side.contains("node-1"), "{}", learner.screen());
    assert!(!learner.screen().contains("kubectl set resources"));

    learner.press("2 enter");
    assert!(learner.panes().story.contains("kubectl set resources"), "{}", learner.screen());
    assert_eq!(learner.session().lesson().hints_taken(), 1);

    assert!(!learner.press("enter").contains("WHY"));
    assert!(learner.press("'why deployment/web | wc -l' enter").contains("TASK"));
    assert!(!learner.screen().contains("WHY"));
}

#[slow]
#[test]
fn why_at_the_end_of_a_longer_line_answers_beside_the_picture() {
    let mut learner = Learner::at("pending-cpu", LARGE);
    assert!(!learner.press("2 enter enter 'why deployment/web; true' enter").contains("WHY"));

    learner.press("'true && why deployment/web' enter");
    assert!(learner.panes().story.contains("WHY"), "{}", learner.screen());
}

#[test]
fn a_lesson_that_is_only_read_has_an_empty_journal() {
    let mut learner = Learner::of(catalog::find("service").unwrap().unwrap(), LARGE);
    assert!(learner.press("wait:1s").contains("~ $"));
    assert_eq!(learner.session().learner_inputs().count(), 0);
}

#[test]
fn the_footer_of_the_shell_has_six_keys_at_most() {
    let screen = Learner::at("service", (200, 50)).screen();
    assert_eq!(screen.lines().last().unwrap().split("    ").count(), 6, "{screen}");
}

#[slow]
#[test]
fn the_key_sheet_has_all_common_keys_in_a_small_terminal() {
    for name in ["service", "lab", "pod-shutdown"] {
        let mut learner = Learner::at(name, SMALL);
        for language in Language::ALL {
            learner.app.set_language(language);
            let sheet = learner.press("?");

            let context = learner.app.context();
            let keys =
                podlab_app::keys::sheet::groups(&context).into_iter().flat_map(|group| group.keys);
            let is_common =
                |key: &Key| !entries::of(key.command.as_ref().unwrap()).unwrap().is_rare;
            for key in keys.filter(is_common) {
                assert!(sheet.contains(&context.text(key.hint)), "{}\n{sheet}", key.hint);
            }
            learner.press("esc");
        }
    }
}

#[test]
fn the_keys_in_the_footer_and_on_the_sheet_can_be_clicked() {
    let mut learner = in_lesson(LARGE);
    assert!(learner.click("? help").contains("PRESS A KEY"));
    assert!(learner.click("pause").contains("paused"));
    assert!(!learner.click("esc close").contains("PRESS A KEY"));
    assert!(learner.click("Requests  Messages").contains("[Requests]"));
}

#[test]
fn the_sheet_opens_in_a_session_that_has_arrived_paused_since_the_last_key() {
    let mut learner = Learner::with(app(Language::English, plain()), LARGE);
    learner.app.attach(LESSON.clone());
    assert!(learner.press("?").contains("PRESS A KEY"));
}

#[test]
fn help_at_the_prompt_shows_the_keys_of_podlab() {
    let mut learner = Learner::at("first-pod", LARGE);
    let screen = learner.press("'help' enter");
    assert!(screen.contains("rewind") && !screen.contains("kubectl [flags]"), "{screen}");
}

#[test]
fn a_typed_hint_is_seen_whatever_stood_in_the_place_of_the_story() {
    for line in ["why node/node-1", "docs pod"] {
        let mut learner = Learner::at("first-pod", LARGE);
        learner.run(line);
        learner.run("hint");
        assert!(learner.panes().story.contains("Run the three commands"), "{}", learner.screen());
    }
}

#[slow]
#[test]
fn a_question_mark_opens_the_sheet_wherever_it_cannot_be_text() {
    for (before, opens) in [
        ("", true),
        ("'ssh node-1' enter wait:1s", true),
        ("'kubectl get pods -w' enter wait:1s", true),
        ("'sleep 100' enter wait:1s", true),
        ("'ls '", false),
        ("'ssh node-1' enter wait:1s 'ls '", false),
        ("'cat <<END' enter wait:1s", false),
        ("'cat' enter wait:1s", false),
        ("'vim a' enter wait:1s", false),
    ] {
        for key in ["?", "？", "f1", "ctrl-]"] {
            let mut learner = in_lesson(LARGE);
            let screen = learner.press(&format!("{before} {key}"));
            let is_expected = opens || key.len() > 1 && key.is_ascii();
            assert_eq!(screen.contains("PRESS A KEY"), is_expected, "{before} {key}\n{screen}");
        }
    }
}

#[test]
fn esc_and_a_letter_that_a_terminal_sends_together_are_two_keys() {
    for before in ["", "? ':pods' enter", "'docs pvc' enter"] {
        let mut learner = in_lesson(LARGE);
        learner.press(&format!("{before} alt-s 'sh node-1 hostname'"));
        assert_eq!(typed(&learner), "ssh node-1 hostname", "{before}");
    }
}

#[test]
fn esc_with_nothing_open_moves_the_focus_back_and_forth() {
    let mut learner = in_lesson(SMALL);
    assert!(learner.press("esc").lines().last().unwrap().contains("esc shell"));
    assert_eq!(learner.app.workspace.front(), ScreenName::Lesson);
    learner.press("esc");
    assert_eq!(learner.app.workspace.front(), ScreenName::Prompt);
}

#[test]
fn the_reference_closes_as_a_pager_does() {
    for key in ["esc", "ctrl-c", "q enter"] {
        let mut learner = in_lesson(SMALL);
        assert!(learner.press("'docs pvc' enter").contains("DOCS"));
        assert!(!learner.press(key).contains("DOCS"), "{key}");
    }
}

#[test]
fn an_editor_is_left_for_good_with_the_keys_of_the_footer() {
    let mut learner = in_lesson(SMALL);
    let screen = learner.press("'vim a' enter wait:1s");
    assert!(screen.contains("ctrl-] help  ctrl-] ctrl-q quit"), "{screen}");
    learner.press("ctrl-] ctrl-q enter");
    assert!(learner.app.is_over());
}

#[test]
fn the_keys_of_an_older_story_are_shown_as_they_are_pressed_now() {
    let text = "
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: old}
spec:
  title: Old
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  steps:
  - say: Press `esc x`. Leave vim with `esc :wq`.
";
    let mut learner =
        Learner::of(podlab_scenario::load("old.yaml", text).unwrap().into(), (200, 50));
    let story = learner.panes().story;
    assert!(story.contains("Press ? x") && story.contains("esc :wq"), "{story}");
}
