//! The story, the picture and the shell share the room by what a step needs.

use podlab_app::screen_name::ScreenName;

use super::learner::Learner;
use super::{LARGE, SMALL, plain};
use crate::typeset::markdown;

/// The columns of the story, and the rows of the shell.
fn sizes(learner: &Learner) -> (u16, u16) {
    let ui = &learner.app.ui;
    let context = ui.context(ScreenName::Prompt);
    (crate::screen::panes::story_columns(&context, context.body), ui.layout().shell.height)
}

#[test]
fn a_step_shows_its_whole_story_and_neither_a_short_output_nor_an_answer_moves_a_pane() {
    let mut learner = Learner::at("sigterm", LARGE);
    let before = sizes(&learner);
    let story = learner.panes().story;
    assert!(story.contains("A worker runs") && story.contains("kubectl delete pod"), "{story}");

    let screen = learner.press("right enter wait:2s");
    assert!(screen.contains("job=0"), "the script is seen from its first line\n{screen}");

    learner.press("'1' enter alt-h");
    learner.run("kubectl scale deployment worker --replicas=12");
    learner.press("wait:3s");
    assert_eq!(sizes(&learner), before);
}

#[test]
fn keys_move_the_borders_enlarge_each_pane_and_restore_the_sizes() {
    let mut learner = Learner::at("first-pod", LARGE);
    let (columns, rows) = sizes(&learner);
    learner.press("esc shift-up shift-right esc");
    assert_eq!(sizes(&learner), (columns + 4, rows + 2));

    assert!(learner.press("esc z").contains("[Story]"));
    assert_eq!(sizes(&learner), (LARGE.0, 6));
    let picture = learner.press("esc z");
    assert!(picture.contains("Story [Cluster]"), "{picture}");

    learner.press("esc z");
    assert_eq!(sizes(&learner), (columns, rows));
}

#[test]
fn a_small_terminal_has_room_for_the_lines_of_a_manifest() {
    let mut learner = Learner::at("first-deployment", SMALL);
    let pages = [learner.screen(), learner.press("enter"), learner.press("enter")].concat();
    assert!(pages.contains("image: podlab/shop:1"), "{pages}");
}

#[test]
fn a_wrapped_line_of_yaml_cannot_be_taken_for_another_line() {
    let rows = markdown::lines("```yaml\nspec:\n      image: podlab/shop:1\n```", 25, plain());
    let rows = Vec::from_iter(rows.iter().map(ToString::to_string));
    assert_eq!(rows, ["▏ spec:", "▏       image:", "▏       ↪ podlab/shop:1"]);
}

#[test]
fn a_view_stands_beside_the_story_without_a_frame() {
    let mut learner = Learner::at("sigterm", LARGE);
    for keys in ["esc 6", "esc 7", "esc t", "esc : 'storage' enter"] {
        let screen = learner.press(keys);
        assert!(screen.contains("A worker runs") && !screen.contains('╭'), "{screen}");
        assert!(!screen.contains("[Cluster]"), "{screen}");
        learner.press("esc");
    }
}

#[test]
fn a_small_shell_gives_up_the_row_that_brings_a_question_into_sight() {
    let screen = Learner::at("statefulset", SMALL).screen();
    assert!(screen.contains("GUESS FIRST"), "{screen}");
}
