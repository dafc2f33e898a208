//! Following the suggestions of the prompt leads through a step, and then ends.

use podlab_app::guidance::story_commands;
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::terminals::Terminals;
use podlab_engine::SimDuration;
use podlab_scenario::Language;
use podlab_session::Session;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, app, plain};
use crate::event::Event;

/// No step has so many commands.
const LINES_MAX: usize = 25;

/// Enters what the prompt suggests until it suggests nothing, and returns those lines. An editor is
/// left at once, and a command that takes long is interrupted.
pub(super) fn follow(learner: &mut Learner) -> Vec<String> {
    follow_and_read(learner, &mut |_, _, _| {})
}

/// Is called with a command that has ended by itself, and the number of the first line of its output.
pub(super) type Read<'r> = dyn FnMut(&mut Learner, &str, u64) + 'r;

fn follow_and_read(learner: &mut Learner, read: &mut Read<'_>) -> Vec<String> {
    let mut lines = Vec::new();
    while lines.len() < LINES_MAX
        && let Some(line) = story_commands::suggested(&learner.app.ui().context(ScreenName::Prompt))
        && !is_refused_file(learner, &line)
    {
        learner.app.on(Event::Paste(line.clone()));
        let typed_in = learner.app.active.as_ref().unwrap().terminal().unwrap().cursor().line;
        let mut was_stopped = false;
        learner.app.on(Event::Key(KeyEvent::new(KeyCode::Enter, KeyModifiers::NONE)));
        for millis in [200, 500, 1_000, 3_000, 0] {
            learner.wait(SimDuration::from_millis(millis));
            let terminal = learner.app.active.as_ref().unwrap().terminal().unwrap();
            let keys = match terminal.is_full_screen() {
                true if terminal.screen().iter().any(|it| it.text().contains("^X Exit")) => {
                    "ctrl-x"
                }
                true => "ctrl-c ':q!' enter",
                _ if terminal.is_at_prompt() || terminal.is_at_prompt_of_program() => break,
                _ if millis == 0 => "ctrl-c",
                _ => continue,
            };
            learner.press(keys);
            was_stopped = true;
        }
        if !was_stopped {
            read(learner, &line, typed_in + 1);
        }
        lines.push(line);
    }
    lines
}

/// Such a command is suggested until its file is mended, which this learner never does.
fn is_refused_file(learner: &Learner, line: &str) -> bool {
    let last = learner.app.active.as_ref().unwrap().commands().last();
    let ending = last.filter(|it| *it.line == *line).and_then(|it| it.ending);
    ending.is_some_and(|it| it.status != Some(0))
        && (line.contains(" -f ") || line.contains(" -k "))
}

/// What goes wrong for somebody who follows the suggestions of the shown step and of all its hints.
pub(super) fn dead_end(session: &Session, size: (u16, u16), read: &mut Read<'_>) -> Option<String> {
    let mut copy = app(Language::English, plain());
    copy.attach(session.clone());
    let mut learner = Learner::with(copy, size);
    let step = session.lesson().shown();
    learner.session_mut().stay_at_step();

    let mut lines = follow_and_read(&mut learner, read);
    let lesson = learner.session().lesson();
    if let Some(answer) = lesson.shown_question().map(|it| lesson.answer_action(it.answer)) {
        learner.session_mut().perform(answer);
        lines.extend(follow_and_read(&mut learner, read));
    }
    while learner.session().lesson().hints_left() > 0
        && learner.session().lesson().current() == step
    {
        learner.session_mut().perform(podlab_scenario::LessonAction::Hint);
    }
    learner.app.follow_session();
    lines.extend(follow_and_read(&mut learner, read));

    let screen = learner.screen();
    let flaw = match () {
        () if lines.len() >= LINES_MAX => "they do not end",
        () if screen.contains("command not found") => "one is for another machine",
        () => return None,
    };
    let lesson = session.scenario().name();
    Some(format!("{lesson}, step {}: of the suggestions {lines:#?} {flaw}\n{screen}", step + 1))
}

#[slow]
#[test]
fn a_login_that_the_next_step_needs_is_kept() {
    let mut learner = Learner::at("api-down", LARGE);
    learner.press("'1' enter");
    let first = follow(&mut learner);
    assert_eq!(
        (first[0].as_str(), first.last().unwrap().as_str()),
        ("ssh master-1", "kubectl get nodes")
    );

    learner.wait(SimDuration::from_secs(30));
    assert_eq!(follow(&mut learner), [""; 0]);
    learner.leave_step();
    assert_eq!(follow(&mut learner)[0], "crictl ps -a --name apiserver");
}

#[slow]
#[test]
fn the_command_of_a_hint_for_the_same_node_comes_before_exit() {
    let text = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: tea}\nspec:\n  title: A\n  \
        settle: 1s\n  steps:\n  \
        - say: \"One\\n\\n    ssh master-1\\n    crictl ps\\n    exit\"\n    \
          hints: ['Run `ssh master-1`, `crictl images` and `exit`.']\n    \
          goal: {title: A, expr: \"exists('Namespace', 'a')\"}\n";
    let mut learner = Learner::of(podlab_scenario::load("tea.yaml", text).unwrap().into(), LARGE);
    learner.press("alt-h");

    assert_eq!(follow(&mut learner), ["ssh master-1", "crictl ps", "crictl images", "exit"]);
}

#[slow]
#[test]
fn each_step_suggests_its_own_commands_and_none_that_was_skipped_before() {
    let text = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: tea}\nspec:\n  title: A\n  \
        settle: 1s\n  steps:\n  \
        - say: \"One\\n\\n    kubectl create ns a\\n    kubectl get ns\\n    kubectl get nodes\"\n    \
          goal: {title: A, expr: \"exists('Namespace', 'a')\"}\n  \
        - say: \"Two\\n\\n    kubectl get ns\\n    kubectl create ns b\\n    kubectl get ns\"\n    \
          goal: {title: B, expr: \"exists('Namespace', 'c')\"}\n";
    let mut learner = Learner::of(podlab_scenario::load("tea.yaml", text).unwrap().into(), LARGE);
    learner.run("kubectl create ns a");
    learner.run("kubectl get ns");
    learner.press("enter");

    assert_eq!(follow(&mut learner), ["kubectl get ns", "kubectl create ns b", "kubectl get ns"]);
}

fn reading(say: &str, hint: &str) -> Learner {
    let text = format!(
        "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: tea}}\nspec:\n  title: A\n  \
        settle: 1s\n  steps:\n  - say: {say:?}\n    hints: [{hint:?}]\n    \
        goal: {{title: A, expr: \"exists('Namespace', 'a')\"}}\n"
    );
    Learner::of(podlab_scenario::load("tea.yaml", &text).unwrap().into(), LARGE)
}

#[slow]
#[test]
fn fenced_commands_are_suggested_without_their_comments_and_output() {
    let say = "1. First\n\n   ```sh\n   # Look around.\n   uname -s\n   kubectl create \\\n     ns b\n   \
        namespace/b created\n   ```\n\n~~~console\n$ whoami\nroot\n~~~\n\n\
        ```text\nkubectl get KIND\n```\n\n```yaml\nargs:\n    cat /etc/hosts\n```";
    let mut learner = reading(say, "Try this:\n\n```bash\nkubectl get ns\n```");
    assert_eq!(follow(&mut learner), ["uname -s", "kubectl create ns b", "whoami"]);

    learner.press("alt-h");
    assert_eq!(follow(&mut learner), ["kubectl get ns"]);
}

#[slow]
#[test]
fn the_usual_tools_of_a_shell_are_suggested_in_their_order() {
    let commands = ["mkdir site", "echo hi > site/a", "time kubectl get ns", "cat site/a"];
    let say = format!("Run:\n\n    {}\n    echo   1/1   Running", commands.join("\n    "));
    assert_eq!(follow(&mut reading(&say, "None.")), commands);
}

#[test]
fn the_lines_within_a_here_document_or_a_loop_are_no_commands_of_their_own() {
    let say = "```sh\ncat > a <<EOF\necho a\n\nkubectl get ns\nEOF\nfor a in 1 2\ndo\necho $a\ndone\nsh a\n```";
    let commands = story_commands::all(&reading(say, "None.").app.ui().context(ScreenName::Prompt));
    assert_eq!(commands, ["cat > a <<EOF", "for a in 1 2", "sh a"]);
}

#[slow]
#[test]
fn a_command_that_fails_on_a_node_is_suggested_once_more() {
    let mut learner =
        reading("Run:\n\n    ssh master-1\n    cp a b\n    echo error\n    exit", "None.");
    assert_eq!(follow(&mut learner), ["ssh master-1", "cp a b", "cp a b", "echo error", "exit"]);
}
