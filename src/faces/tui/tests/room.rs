//! The story, the picture and the shell share the room by what a step needs.

use ratatui::layout::Rect;

use podlab_app::guidance::statements::is_command;
use podlab_app::screen_name::ScreenName;
use podlab_test_macros::slow;

use super::learner::{Learner, Panes};
use super::{LARGE, SMALL, plain};
use crate::screen::story_pane::text_area;
use crate::typeset::markdown;

/// The columns of the story, and the rows of the shell.
fn sizes(learner: &Learner) -> (u16, u16) {
    let ui = learner.app.ui();
    let context = ui.context(ScreenName::Prompt);
    (crate::screen::panes::story_columns(&context, context.body), ui.layout().shell.height)
}

/// The words and quotations that the story's pane breaks in the commands of the shown step.
pub(super) fn broken_words(learner: &Learner) -> Vec<String> {
    let lesson = learner.session().lesson();
    let Some(step) = lesson.scenario().spec().steps.get(lesson.shown()) else { return Vec::new() };
    let columns = text_area(Rect::new(0, 0, sizes(learner).0, 0)).width.into();
    let passage = markdown::passage(step.say.get(learner.app.language()), columns, plain());
    let rows = Vec::from_iter(passage.lines.iter().map(ToString::to_string));

    let in_blocks = passage.code.iter().flat_map(|code| &code.commands).map(|it| &it.text);
    let in_sentences = passage.code.iter().filter(|code| !code.is_block && is_command(&code.text));
    let commands = in_blocks.chain(in_sentences.map(|code| &code.text));
    let words = commands.filter_map(|command| command.lines().next()).flat_map(|line| {
        let mut quote = None;
        line.split(move |letter| {
            if quote.take_if(|open| *open == letter).is_none() && "'\"".contains(letter) {
                quote.get_or_insert(letter);
            }
            letter == ' ' && quote.is_none()
        })
    });
    // No pane can hold what is wider than the terminal, less its margins and the bar of a block.
    let words = words.filter(|word| word.len() + 5 <= learner.size.0.into());
    words.filter(|word| !rows.iter().any(|row| row.contains(word))).map(str::to_owned).collect()
}

#[test]
fn a_story_takes_the_columns_of_a_quotation() {
    let Panes { story, side, .. } = Learner::at("volume", SMALL).panes();
    assert!(side.contains("uploads"), "{side}");
    assert!(story.contains("'echo cat | tee /tmp/photo /data/photo'"), "{story}");
}

#[slow]
#[test]
fn a_hint_takes_the_columns_of_a_quotation() {
    let mut learner = Learner::at("image-pull", LARGE);
    (0..3).for_each(|_| learner.run("hint"));
    let story = learner.panes().story;
    assert!(story.lines().any(|row| row.contains("'{") && row.contains("}'")), "{story}");
}

#[test]
fn a_quotation_in_a_sentence_stays_in_one_row() {
    let rows = markdown::lines("Now run `echo 'one two three'`, please.", 20, plain());
    let rows = Vec::from_iter(rows.iter().map(ToString::to_string));
    assert_eq!(rows, ["Now run echo", "'one two three',", "please."]);
}

#[slow]
#[test]
fn an_empty_picture_gives_up_its_room_until_there_is_something_to_draw() {
    for size in [SMALL, LARGE] {
        let mut learner = Learner::at("own-chart", size);
        let side = learner.panes().side;
        let (columns, rows) = sizes(&learner);
        assert!(side.contains("no Pods yet") && columns > size.0 / 2, "{}", learner.screen());

        learner.run("kubectl run one --image=nginx:1.27");
        let beside_pod = sizes(&learner);
        assert!(beside_pod.0 < size.0 / 2 && beside_pod.1 <= rows, "{}", learner.screen());

        // A Pod that comes and goes does not move the story to and fro.
        learner.run("kubectl delete pod one");
        assert_eq!(sizes(&learner).0, beside_pod.0);
    }
}

#[test]
fn a_narrow_picture_shows_taints() {
    let mut learner = Learner::at("taints", SMALL);
    learner.press("wait:2s enter enter '1' enter");
    let side = learner.panes().side;
    assert!(side.lines().any(|row| row.contains("taint") && row.contains("team")), "{side}");
}

#[slow]
#[test]
fn the_ruler_stays_for_a_while_after_sigkill() {
    let mut learner = Learner::at("sigterm", LARGE);
    learner.press("'1' enter");
    learner.run("kubectl delete pod -l app=worker --wait=false");
    assert!(learner.press("wait:5s").contains("SIGKILL in"));

    let screen = learner.press("wait:30s");
    assert!(screen.contains("SIGKILL sent"), "{screen}");
    assert!(!learner.press("wait:30s").contains("SIGKILL sent"));
}

#[slow]
#[test]
fn the_picture_of_an_exam_shows_the_namespace_of_the_task() {
    let side = Learner::at("exam-ckad-1", LARGE).panes().side;
    assert!(side.contains("osier") && !side.contains("holly"), "{side}");
}

#[slow]
#[test]
fn the_end_of_an_exam_closes_the_reference() {
    let mut learner = Learner::at("exam-ckad-1", LARGE);
    learner.run("docs pvc");
    assert!(learner.screen().contains("PersistentVolumeClaim"));

    learner.session_mut().perform(podlab_scenario::LessonAction::HandIn);
    let screen = learner.press("wait:5s");
    assert!(learner.session().lesson().is_finished());
    assert!(!screen.contains("PersistentVolumeClaim"), "{screen}");
}

#[test]
fn a_newcomer_who_searches_for_an_incident_finds_one() {
    let mut learner = Learner::with(super::app(podlab_scenario::Language::English, plain()), SMALL);
    let screen = learner.press("/ 'incident'");
    assert!(screen.contains("An incident with one mistake"), "{screen}");
}

#[slow]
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
    learner.press("? shift-up shift-right esc");
    assert_eq!(sizes(&learner), (columns + 4, rows + 2));

    assert!(learner.press("? z").contains("[Story]"));
    assert_eq!(sizes(&learner), (LARGE.0, 6));
    let picture = learner.press("? z");
    assert!(picture.contains("Story [Cluster]"), "{picture}");

    learner.press("? z");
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
    for keys in ["? ':scheduler' enter", "? ':etcd' enter", "? t", "? : 'storage' enter"] {
        let screen = learner.press(keys);
        assert!(screen.contains("A worker runs") && !screen.contains('╭'), "{screen}");
        assert!(!screen.contains("[Cluster]"), "{screen}");
        learner.press("esc");
    }
}

#[test]
fn a_small_shell_gives_up_the_row_that_brings_a_question_into_sight() {
    let screen = Learner::at("statefulset", SMALL).screen();
    assert!(screen.contains("PREDICT"), "{screen}");
}
