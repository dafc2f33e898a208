//! The shell grows for a long output, and gives the room back.

use podlab_app::state::terminals::Terminals;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, SMALL};

fn shell_rows(learner: &Learner) -> u16 {
    learner.app.ui().layout().shell.height
}

/// Whether the output from this line on is whole, or the shell has two thirds of the height.
pub(super) fn can_be_read(learner: &mut Learner, first_line: u64) -> bool {
    let Some(terminal) = learner.app.active.as_ref().unwrap().terminal() else { return true };
    let output = terminal.text(first_line..terminal.cursor().line.max(first_line));
    let beginning = output.split_whitespace().next().unwrap_or_default();
    let beginning = String::from_iter(beginning.chars().take(20));

    let shell = learner.panes().shell;
    let is_whole = shell.contains(&beginning) && !shell.contains("more lines above");
    is_whole || 3 * shell_rows(learner) >= 2 * learner.size.1
}

#[slow]
#[test]
fn a_description_takes_all_rows_but_those_of_the_task_until_esc_is_pressed() {
    for size in [SMALL, LARGE] {
        let mut learner = Learner::at("crash-loop", size);
        let (usual, before) = (shell_rows(&learner), learner.panes());

        learner.run("kubectl describe pods");
        let panes = learner.panes();
        assert!(3 * shell_rows(&learner) >= 2 * size.1, "{}", panes.screen);
        assert_eq!(panes.task.lines().next(), before.task.lines().next());

        assert!(panes.task.contains("Press esc to show the lesson"), "{}", panes.screen);
        assert!(panes.screen.contains("esc back to lesson"), "{}", panes.screen);

        learner.run("kubectl get namespaces");
        assert!(learner.panes().story.is_empty(), "a look keeps the room");

        learner.press("esc");
        assert_eq!((shell_rows(&learner), learner.panes().story), (usual, before.story));
    }
}

#[slow]
#[test]
fn an_output_that_is_a_little_too_long_takes_only_the_rows_that_it_needs() {
    let mut learner = Learner::at("sandbox", LARGE);
    let usual = shell_rows(&learner);
    learner.run("echo one");
    assert_eq!(shell_rows(&learner), usual);

    learner.run("seq 16");
    assert_eq!(shell_rows(&learner), 18);
    assert!(learner.panes().shell.contains("seq 16"));
}

#[slow]
#[test]
fn a_change_a_watch_a_hint_and_clear_each_give_the_room_back() {
    let keys =
        ["'kubectl create ns tea' enter", "'kubectl get pods -w' enter", "alt-h", "'clear' enter"];
    for keys in keys {
        let mut learner = Learner::at("typos", LARGE);
        let usual = shell_rows(&learner);
        learner.run("seq 100");

        let screen = learner.press(&format!("{keys} wait:1s"));
        assert_eq!(shell_rows(&learner), usual, "{keys}\n{screen}");
    }
}

#[slow]
#[test]
fn enter_shows_the_story_again_before_it_leaves_a_step() {
    let text = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: tea}\nspec:\n  title: A\n  \
        settle: 1s\n  steps:\n  - say: First words\n  - say: Second words\n";
    let mut learner = Learner::of(podlab_scenario::load("tea.yaml", text).unwrap().into(), SMALL);
    learner.run("seq 100");

    assert!(learner.press("enter").contains("First words"));
    assert!(learner.press("enter").contains("Second words"));
}

#[slow]
#[test]
fn the_last_output_is_searched_and_what_was_found_stays_in_view_while_one_types() {
    let mut learner = Learner::at("sandbox", SMALL);
    learner.run("seq 200 | sed 's/.*/line & of all/'");

    let first = learner.press("ctrl-f 'LINE 5' enter");
    assert!(first.contains("match 1 of 11") && first.contains("line 5 of all"), "{first}");
    let last = learner.press("up");
    assert!(last.contains("match 11 of 11") && last.contains("line 59 of all"), "{last}");

    let typing = learner.press("'echo'");
    assert!(typing.contains("line 59 of all") && typing.contains("~ $ echo"), "{typing}");
    assert!(learner.press("ctrl-u ctrl-f 'tea' enter").contains("does not contain this text"));
}

#[slow]
#[test]
fn the_footer_of_a_search_does_not_say_that_enter_runs_the_text() {
    let mut learner = Learner::at("sandbox", SMALL);
    learner.run("seq 200");
    let screen = learner.press("ctrl-f '5'");
    assert!(screen.contains("enter search") && !screen.contains("enter run"), "{screen}");
}

#[slow]
#[test]
fn on_a_node_each_output_counts_by_itself() {
    let mut learner = Learner::in_lesson_like("sandbox", LARGE);
    let usual = shell_rows(&learner);
    learner.run("ssh node-1");
    learner.run("seq 100");
    assert!(learner.screen().contains("more lines above"));

    learner.run("touch tea");
    let screen = learner.screen();
    assert!(shell_rows(&learner) == usual && !screen.contains("more lines above"), "{screen}");
}

#[slow]
#[test]
fn a_command_that_fills_its_row_stays_apart_from_its_output() {
    let mut learner = Learner::at("sandbox", SMALL);
    learner.run("ssh node-1");
    let filling = 78 - "root@node-1:~# echo tea #".len();
    learner.run(&format!("echo tea #{}", "a".repeat(filling)));

    let terminal = learner.app.active.as_ref().unwrap().terminal().unwrap();
    let text = terminal.text(terminal.line_numbers());
    assert!(text.contains(&format!("#{}\ntea\n", "a".repeat(filling))), "{text}");
}
