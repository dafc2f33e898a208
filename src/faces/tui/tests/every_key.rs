//! The table of commands: each key and each word means the same in the lab, in a lesson, in a
//! scenario and in an exam, or says why it is not available there.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use podlab_app::command::table::{Binding, Entry, Scope};
use podlab_app::command::{Command, entries};
use podlab_app::keys::layer::Layer;
use podlab_app::keys::manual;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::state::terminals::Terminals;
use podlab_app::view_name::View;
use podlab_engine::{SimDuration, SortedSet};
use podlab_model::Kind;
use podlab_scenario::{Language, catalog};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, app, plain};

fn session(name: &str) -> Session {
    let mut session = Session::open(catalog::find(name).unwrap().unwrap(), 1).unwrap();
    session.run_for(SimDuration::from_secs(3));
    session
}

static LAB: LazyLock<Session> = LazyLock::new(|| session("lab"));
static LESSON: LazyLock<Session> = LazyLock::new(|| session("zero-lost"));
static SCENARIO: LazyLock<Session> = LazyLock::new(|| session("pod-shutdown"));
static EXAM: LazyLock<Session> = LazyLock::new(|| {
    let text = include_str!("../../../../tests/it/lessons/attempt/hosts.yaml");
    Session::open(podlab_scenario::load("hosts.yaml", text).unwrap().into(), 1).unwrap()
});

fn at(session: &Session) -> Learner {
    let mut app = app(Language::English, plain());
    app.attach(session.clone());
    app.session_mut().unwrap().pace_mut().resume();
    let mut learner = Learner::with(app, LARGE);
    learner.press("");
    learner
}

/// Goes to where the keys of a scope work. `false` for the screens that have keys of their own.
fn enter(learner: &mut Learner, scope: Scope) -> bool {
    let pods = learner.session().cluster().objects(Kind::Pod);
    let pod =
        pods.iter().find(|pod| !pod.key().namespace.starts_with("kube-")).map(|pod| pod.key());
    let app = &mut learner.app;
    app.update(Command::View(View::Lesson));
    pod.into_iter().for_each(|pod| app.update(Command::SelectObject(pod)));

    match scope {
        Scope::On(_) | Scope::Question => return false,
        Scope::EmptyLine | Scope::Line | Scope::Free | Scope::Idle | Scope::Terminal => {
            app.update(Command::Focus(Focus::Shell));
        }
        Scope::Selection | Scope::View | Scope::Lists | Scope::Screens | Scope::Everywhere => {
            app.update(Command::Focus(Focus::Cluster));
        }
        Scope::Pager => _ = learner.press("? ':pods' enter"),
        Scope::Sheet => {
            app.update(Command::Focus(Focus::Cluster));
            learner.press("?");
        }
    }
    learner.press("");
    true
}

/// All that a user can notice, apart from the key sheet.
fn state(learner: &mut Learner) -> String {
    if learner.app.workspace.has_sheet() {
        learner.app.update(Command::Close);
    }
    let screen = learner.press("");
    let session = learner.app.session().map(|session| {
        (
            session.journal().entries().len(),
            session.now(),
            *session.pace(),
            session.bookmarks().len(),
        )
    });
    format!(
        "{screen}{session:?} {:?} {}",
        learner.app.workspace.focus(),
        learner.app.take_shell_request()
    )
}

/// What is wrong with a key in a session. `untouched` has the state of each scope without any key.
fn flaw(
    session: &Session,
    entry: &Entry,
    binding: Binding,
    untouched: &mut BTreeMap<Scope, String>,
) -> Option<String> {
    let mut learner = at(session);
    if !enter(&mut learner, binding.scope) {
        return None;
    }

    // An exam has no cluster to act on, so its digits are text.
    if !Layer::of(&learner.app.context()).holds(binding.scope) {
        let is_exam = session.lesson().assessment().is_some();
        return (!is_exam).then(|| "its scope does not hold".to_owned());
    }

    let command = learner.app.press(&binding.chord.0);
    // Outside a class, ctrl-o is bash's.
    if matches!((&entry.command, &command), (Command::Class(_), Some(Command::Key(_)))) {
        return None;
    }
    if command.as_ref() != Some(&entry.command) {
        return Some(format!("it means {command:?}"));
    }

    // A cursor or a text may be at its end already.
    let may_stay = entry.command.is_move()
        || matches!(entry.command, Command::Key(_) | Command::ScrollGuide { .. });
    let had_sheet = learner.app.workspace.has_sheet();
    learner.app.tui.perform(&mut learner.app.app, entry.command.clone());
    learner.app.follow_session();

    let has_sheet = learner.app.workspace.has_sheet();
    let is_silent = match entry.command {
        _ if may_stay => false,
        Command::KeySheet => !has_sheet,
        Command::Back if had_sheet => has_sheet,
        _ => {
            state(&mut learner)
                == *untouched.entry(binding.scope).or_insert_with(|| {
                    let mut idle = at(session);
                    enter(&mut idle, binding.scope);
                    state(&mut idle)
                })
        }
    };
    is_silent.then(|| "it does nothing and says nothing".to_owned())
}

fn assert_every_key_works(session: &Session) {
    let (mut flaws, mut untouched) = (Vec::new(), BTreeMap::new());
    for entry in entries::all() {
        for binding in &entry.keys {
            let name = format!("{} in {:?}", binding.chord.caption(), binding.scope);
            let found = flaw(session, entry, *binding, &mut untouched);
            flaws.extend(found.map(|flaw| format!("{name} for {:?}: {flaw}", entry.command)));
        }
    }
    assert!(flaws.is_empty(), "\n{}", flaws.join("\n"));
}

#[slow]
#[test]
fn every_key_works_in_the_lab() {
    assert_every_key_works(&LAB);
}

#[slow]
#[test]
fn every_key_works_in_a_lesson() {
    assert_every_key_works(&LESSON);
}

#[slow]
#[test]
fn every_key_works_in_a_scenario() {
    assert_every_key_works(&SCENARIO);
}

#[slow]
#[test]
fn every_key_works_in_an_exam_or_says_why_not() {
    assert_every_key_works(&EXAM);
}

/// Such a key depends on its screen alone, and not on the session.
#[test]
fn every_key_of_one_screen_is_found_there() {
    for entry in entries::all() {
        for Binding { scope, chord } in &entry.keys {
            let screens = match scope {
                Scope::On(screens) => *screens,
                Scope::Question => &[ScreenName::Tasks],
                _ => continue,
            };
            for name in screens.iter().copied() {
                let is_in_workspace = !name.is_overlay();
                let layer = Layer::Screen {
                    name,
                    is_in_workspace,
                    can_act: name.has_selection(),
                    is_at_question: true,
                };
                let found = layer.entry(*chord).map(|found| &found.command);
                assert_eq!(found, Some(&entry.command), "{} on {name:?}", chord.caption());
            }
        }
    }
}

#[slow]
#[test]
fn every_word_is_a_program_with_a_usage_and_hides_no_other() {
    let mut learner = at(&LAB);
    let programs = SortedSet::from_iter(entries::all().iter().filter_map(Entry::program));
    for program in programs.iter() {
        learner.run(&format!("clear; {program} --help | grep -ci '^usage'; kubectl {program} 2>&1 | grep -c 'unknown command'"));
        let shell = learner.panes().shell;
        let counts =
            Vec::from_iter(shell.lines().filter_map(|line| line.trim().parse::<u8>().ok()));
        assert!(matches!(counts[..], [usages, 1] if usages > 0), "{program}\n{shell}");
    }
}

fn active_failure(learner: &Learner) -> bool {
    learner.app.active.as_ref().unwrap().view().lab.undoable().is_some()
}

#[slow]
#[test]
fn words_are_commands_of_the_shell_in_the_lab_and_in_a_lesson() {
    for session in [&*LAB, &*LESSON] {
        let mut learner = at(session);
        learner.run("protect 1 || echo refused-$?");
        assert!(learner.panes().shell.contains("refused-1"), "{}", learner.screen());

        learner.press("? x 'image-pull' enter");
        learner.pass(10);
        assert!(active_failure(&learner), "{}", learner.screen());

        learner.run("true && repair");
        learner.pass(10);
        assert!(!active_failure(&learner), "{}", learner.screen());
    }
}

#[test]
fn the_menu_prefers_a_command_to_a_failure_that_is_spelt_alike() {
    let mut learner = at(&LAB);
    learner.press("/ 'faster' enter");
    assert!(learner.session().pace().speed() > 1_000 && !active_failure(&learner));
}

#[test]
fn in_a_lesson_the_menu_prefers_a_term_unless_it_was_opened_to_break_something() {
    let mut learner = at(&LESSON);
    learner.press("? / 'taint' enter");
    assert!(learner.app.context().shows_reference() && !active_failure(&learner));

    learner.press("esc ? x 'taint' enter wait:2s");
    assert!(active_failure(&learner), "{}", learner.screen());
}

#[test]
fn words_change_the_clock_and_no_message_contradicts_it() {
    let mut learner = at(&LAB);
    learner.press("'speed 2.5' enter wait:1s 'pause' enter 'true' enter");
    assert_eq!(learner.session().pace().speed(), 2_500);
    assert!(learner.app.notifier.shown().is_some() && !learner.app.is_running());

    learner.press("'resume' enter");
    assert!(learner.app.notifier.shown().is_none() && learner.app.is_running());
    learner.press("'rewind 1s' enter");
    assert!(!learner.app.is_running());
}

#[test]
fn a_bare_why_is_about_the_selection_while_nothing_is_wrong() {
    let mut learner = at(&LAB);
    learner.press("right 'why' enter");
    assert!(learner.app.workspace.sight().view.is_some(), "{}", learner.screen());
}

#[test]
fn the_menu_finds_a_term_by_any_name_that_docs_knows() {
    let mut learner = at(&LESSON);
    learner.press("? / 'ClusterIP' enter");
    assert!(learner.app.context().shows_reference(), "{}", learner.screen());
}

#[test]
fn tab_switches_the_branches_of_a_fork_from_the_shell_too() {
    let mut learner = at(&LAB);
    learner.press("? f 'true' enter tab");
    assert!(!learner.app.active.as_ref().unwrap().is_fork);
    assert!(learner.app.workspace.contains(ScreenName::Compare));
}

#[slow]
#[test]
fn in_an_exam_a_command_follows_the_choice_of_a_task_and_the_report_comes_to_the_front() {
    let mut learner = at(&EXAM);
    learner.press("? down 'ls /opt'");
    let active = learner.app.active.as_ref().unwrap();
    assert_eq!((active.task, &*active.terminal().unwrap().typed().unwrap().text), (1, "ls /opt"));

    learner.press("ctrl-u ? F");
    assert!(
        learner.app.notifier.shown().is_some() && learner.session().lesson().steps()[1].is_flagged
    );

    learner.press("enter wait:2s ':pods' enter");
    assert_eq!(learner.app.workspace.front(), ScreenName::Table);
    learner.press("? H enter");
    assert_eq!(learner.app.workspace.top().name(), ScreenName::Tasks);
}

#[test]
fn an_action_in_the_past_asks_where_to_act() {
    let mut learner = at(&LAB);
    learner.press("wait:2s ? [ esc 2");
    assert_eq!(learner.app.workspace.front(), ScreenName::Menu);
    assert!(learner.app.active.as_ref().unwrap().view().lab.live.actions().next().is_none());

    learner.press("enter wait:1s");
    assert!(!learner.session().is_in_the_past());
    assert!(learner.app.active.as_ref().unwrap().view().lab.live.actions().next().is_some());
}

#[test]
fn a_command_that_is_typed_in_the_inspector_loses_no_letter() {
    for line in ["curl api", "watch ls", "date", "ls", "echo a"] {
        let mut learner = at(&LAB);
        learner.press(&format!("enter '{line}'"));
        let terminal = learner.app.active.as_ref().unwrap().terminal().unwrap();
        assert_eq!(terminal.typed().unwrap().text, line);
    }
}

#[test]
fn beside_a_guide_a_digit_breaks_nothing_until_something_is_selected() {
    for session in [&*LESSON, &*SCENARIO] {
        let mut learner = at(session);
        learner.press("esc 2");
        assert!(learner.app.active.as_ref().unwrap().view().lab.live.actions().next().is_none());
        assert_eq!(learner.app.workspace.focus(), Focus::Shell);
    }
}

#[test]
fn the_key_reference_is_fresh() {
    const MARK: &str = "<!-- The rest of this page is generated from the table of commands. -->\n";
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/reference/keys.md");
    let page = std::fs::read_to_string(file).unwrap().replace("\r\n", "\n");

    let fresh = format!("{}{MARK}{}", page.split_once(MARK).unwrap().0, manual::tables());
    if page != fresh {
        std::fs::write(file, fresh).unwrap();
        panic!("docs/reference/keys.md was out of date, and has been rewritten");
    }
}
