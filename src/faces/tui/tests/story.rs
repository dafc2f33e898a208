//! Tests of the story: what is shown, which keys it names, and what the prompt suggests.

use std::sync::{Arc, LazyLock};

use podlab_app::Start;
use podlab_app::locale::Locale;
use podlab_app::state::lesson_list::LessonList;
use podlab_scenario::{Language, catalog, load};
use podlab_session::{Progress, ProgressStore, Session};
use podlab_test_macros::slow;

use super::{LARGE, SMALL, app, frame, plain};
use crate::app::TerminalApp;
use crate::capture::picture;

/// A lesson of two steps, each solved by creating a namespace.
const TEA: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  summary: A room for tea.
  minutes: 1
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  files: {tea.yaml: "env:\n- name: A\n"}
  steps:
  - say: |
      Make a room. The cup is made anew.

          kubectl delete configmap cup
          kubectl create configmap cup
    goal: {title: there is a room for tea, expr: "exists('Namespace', 'tea')"}
    hints: [One., Two., Three.]
  - say: Now one for cake.
    goal: {title: there is a room for cake, expr: "exists('Namespace', 'cake')", hold: 1m}
    hints: [One., Two., Three.]
  solutions: [{name: both, run: [kubectl create namespace tea, kubectl create namespace cake, wait 2m]}]
  debrief: |
    first

    a

    b

    c

    d

    e

    f

    g

    h

    i

    j

    last
"#;

static ROOM: LazyLock<Session> = LazyLock::new(|| {
    let mut session = Session::open(Arc::new(load("tea.yaml", TEA).unwrap()), 1).unwrap();
    session.pace_mut().pause();
    session
});

fn tea() -> TerminalApp {
    let mut app = app(Language::English, plain());
    app.attach(ROOM.clone());
    app.follow_session();
    app
}

fn seen(keys: &str, size: (u16, u16)) -> String {
    picture::text(&frame(&mut tea(), keys, size))
}

/// Clones share the progress, as two starts of the app share a file.
#[derive(Clone, Default)]
struct MemoryStore(std::rc::Rc<std::cell::RefCell<Progress>>);

impl ProgressStore for MemoryStore {
    fn load(&self) -> Result<Progress, String> {
        Ok(self.0.borrow().clone())
    }

    fn save(&self, progress: &Progress) -> Result<(), String> {
        self.0.replace(progress.clone());
        Ok(())
    }
}

#[test]
fn home_remembers_which_lesson_was_played_last() {
    let store = MemoryStore::default();
    let lesson_list = || {
        let lessons = ["one-roof", "hello-pod", "naked-pod"]
            .map(|name| catalog::find(name).unwrap().unwrap());
        LessonList::open(lessons.to_vec(), Some(Box::new(store.clone()))).unwrap()
    };
    let seen = |lesson_list: LessonList, keys: &str| {
        let mut app = TerminalApp::new(
            lesson_list,
            plain(),
            Locale::new(Language::English),
            Start { seed: 1, speed: 1_000 },
        );
        picture::text(&frame(&mut app, keys, SMALL))
    };
    let hello = "▶     ○ Restart policies";
    assert!(!seen(lesson_list(), "3").contains(hello));
    let back = seen(lesson_list(), "3 down enter down enter ? q down enter enter");
    assert!(back.contains(hello), "{back}");
    let restarted = seen(lesson_list(), "3");
    assert!(restarted.contains(hello), "{restarted}");
    // After it is solved, the next one is selected.
    let mut solved = lesson_list();
    solved.progress.record("hello-pod", 3, true, 0, 60);
    let next = seen(solved, "3");
    assert!(next.contains("▶     ○ Pods with several containers"), "{next}");
}

#[slow]
#[test]
fn the_screen_says_what_the_keys_do_that_are_pressed_now() {
    let says = |keys: &str, what: &str| {
        let shown = seen(keys, LARGE);
        assert!(shown.contains(what), "{keys}: {what} is missing\n{shown}");
    };
    says("", "If you are stuck, type hint.");
    says("", "? h hint");
    says("'vi tea.yaml' enter", "shift-up/down scroll text");
    let holds =
        "'create namespace tea' enter enter 'create namespace cake' enter ? , , , esc space";
    says(holds, "? + faster");
}

#[test]
fn a_small_screen_names_the_task_and_counts_the_steps() {
    let shown = seen("? ;", SMALL);
    assert!(shown.contains("●○ 1/2") && shown.contains("TASK  there is a room for tea"), "{shown}");
}

#[slow]
#[test]
fn what_was_made_is_offered_again_behind_what_deletes_it() {
    let shown = seen("'create configmap cup' enter 'delete configmap cup' enter", SMALL);
    assert!(shown.contains(" kubectl create configmap cup  (right arrow inserts it)"), "{shown}");
}

#[slow]
#[test]
fn a_small_screen_shows_the_story_above_the_editor_and_scrolls_it() {
    let edits = "'vi tea.yaml' enter";
    let first = super::seen(edits, SMALL);
    assert!(first.contains("yours to experiment") && first.contains(" NORMAL "), "{first}");

    let next = super::seen(&format!("{edits} shift-down"), SMALL);
    assert!(!next.contains("yours to experiment") && next.contains("? tab goes"), "{next}");
    assert!(next.contains(" NORMAL "), "{next}");
}

#[slow]
#[test]
fn yaml_is_written_in_line_and_lines_are_cut_whole() {
    let writes = "'nano new.yaml' enter 'env:' enter '- name: A' enter 'value: b' enter backspace backspace 'ports: []' ctrl-s ctrl-x 'cat new.yaml' enter";
    let shown = seen(writes, LARGE);
    for line in ["\n env:", "\n   - name: A", "\n     value: b", "\n ports: []"] {
        assert!(shown.contains(line), "{line} is missing\n{shown}");
    }
    let cut = seen("'nano tea.yaml' enter down ctrl-k ctrl-s ctrl-x 'cat tea.yaml' enter", LARGE);
    assert!(cut.contains("\n env:") && !cut.contains("name: A"), "{cut}");
}

#[slow]
#[test]
fn a_command_that_is_longer_than_its_row_is_shown_whole() {
    let long = "get pods --all-namespaces --selector=app=a-very-long-name-of-an-app --output=wide";
    let shown = seen(&format!("? ; '{long}'"), SMALL);
    assert!(shown.replace("\n ", "").contains(long), "{shown}");
}

#[test]
fn whoever_ran_time_to_wait_reads_on_at_the_usual_pace() {
    let mut app = tea();
    frame(&mut app, "? + + + esc", SMALL);
    assert_eq!(app.session().unwrap().pace().speed(), 10_000);
    frame(&mut app, "'create namespace tea' enter esc ? , esc", SMALL);
    assert_eq!(
        (app.session().unwrap().lesson().current(), app.session().unwrap().pace().speed()),
        (1, 1_000)
    );
}

#[slow]
#[test]
fn nobody_goes_home_before_the_debrief_was_read() {
    let solves = "'create namespace tea' enter enter 'create namespace cake' enter ? + + + + + + esc space wait:1s enter";
    let mut app = tea();
    frame(&mut app, solves, SMALL);
    let shown = picture::text(&frame(&mut app, "1 enter", SMALL));
    assert!(shown.contains("read the rest of the summary") && !shown.contains("last"), "{shown}");
    let shown = picture::text(&frame(&mut app, "enter", SMALL));
    assert!(shown.contains("Press enter for the lesson list") && shown.contains("last"), "{shown}");
    frame(&mut app, "enter", SMALL);
    assert!(app.session().is_none());
}
