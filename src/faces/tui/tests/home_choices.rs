//! A learner's home: the three choices, and the pages behind them.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use podlab_app::Start;
use podlab_app::locale::Locale;
use podlab_app::pane::home::scenarios::subject_heading;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::scenario_folder::{FolderListing, ScenarioFile, ScenarioFolder};
use podlab_app::symbols::Glyphs;
use podlab_app::update::course;
use podlab_scenario::{Language, Scenario, Text, catalog};
use podlab_session::Progress;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, SMALL, plain, showing};
use crate::app::TerminalApp;
use crate::theme::Theme;

const TEA: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec: {title: Tea time, steps: [{say: Hello.}]}
";

/// Of its files, only `tea.yaml` loads.
#[derive(Default)]
struct Folder(RefCell<FolderListing>);

impl Folder {
    fn add(&self, name: &str, title: &str) {
        self.0.borrow_mut().files.push(Arc::new(ScenarioFile {
            file_name: format!("{name}.yaml"),
            name: name.to_owned(),
            title: Text::Plain(title.to_owned()),
            summary: Text::Empty,
        }));
    }
}

impl ScenarioFolder for Folder {
    fn list(&self) -> FolderListing {
        self.0.borrow().clone()
    }

    fn load(&self, file: &ScenarioFile) -> Result<Arc<Scenario>, String> {
        match file.file_name.as_str() {
            "tea.yaml" => Ok(podlab_scenario::load("tea.yaml", TEA).unwrap().into()),
            other => Err(format!("{other}:3: unknown field")),
        }
    }
}

fn app_in(language: Language, theme: Theme) -> TerminalApp {
    let list = LessonList::built_in(None).unwrap();
    TerminalApp::new(list, theme, Locale::new(language), Start { seed: 1, speed: 1_000 })
}

fn newcomer() -> Learner {
    Learner::with(app_in(Language::English, plain()), SMALL)
}

fn newcomer_in(folder: &Rc<Folder>) -> Learner {
    let mut learner = newcomer();
    course::list_scenarios_of(&mut learner.app, Rc::<Folder>::clone(folder));
    learner
}

#[track_caller]
fn shows(learner: &mut Learner, keys: &str, expected: &[&str]) -> String {
    showing(learner.press(keys), keys, expected)
}

#[track_caller]
fn assert_opens(learner: &mut Learner, keys: &str, name: &str) {
    let screen = learner.press(keys);
    let opened = learner.app.session().map(|session| session.scenario().name());
    assert_eq!(opened, Some(name), "after {keys}\n{screen}");
}

#[test]
fn home_begins_with_three_choices_and_nothing_else_to_choose() {
    for size in [SMALL, LARGE] {
        let mut learner = Learner::with(app_in(Language::English, plain()), size);
        learner.screen();

        let screen = shows(&mut learner, "", &["1 [Lab]", "2  Scenarios", "3  Course", "node-2"]);

        assert!(!screen.contains("CKA") && !screen.contains("Test yourself"), "{screen}");
        insta::assert_snapshot!(format!("choices-{}x{}", size.0, size.1), screen);
    }
}

#[slow]
#[test]
fn each_choice_opens_by_its_number_by_arrows_and_by_a_click() {
    for (keys, name) in [
        ("enter", "lab"),
        ("3 1", "lab"),
        ("tab tab tab enter", "lab"),
        ("2 enter", "pending-pod"),
        ("right enter enter", "pending-pod"),
        ("2 end up enter", "empty-sandbox"),
        ("3 enter", "first-pod"),
        ("down down down enter enter", "first-pod"),
    ] {
        assert_opens(&mut newcomer(), keys, name);
    }

    let mut learner = newcomer();
    assert!(learner.click("Scenarios").contains("pending-pod"));
    learner.click("‹ podlab");
    assert!(learner.click("Learn Kubernetes").contains("Build a shop"));
    learner.click("‹ podlab");
    learner.click("Break a running");
    assert_eq!(learner.session().scenario().name(), "lab");
}

#[test]
fn the_scenario_list_shows_each_experiment_below_its_subject_with_its_whole_summary() {
    let locale = Locale::new(Language::English);
    let words = |text: &str| String::from_iter(text.replace('`', "").split_whitespace());
    let mut learner = newcomer();
    let mut screen = learner.press("2");

    let mut headings = Vec::new();
    for experiment in catalog::experiments().unwrap() {
        let summary = experiment.spec().summary.get(Language::English);
        assert!(!summary.is_empty() && words(&screen).contains(&words(summary)), "{screen}");

        let heading = locale.text(subject_heading(&experiment));
        let above = screen.rsplit_once(experiment.name()).unwrap().0;
        assert!(above.lines().any(|line| line.trim().starts_with(&heading)), "{screen}");

        headings.push(heading);
        screen = learner.press("down");
    }

    headings.dedup();
    let subjects = "Pending Pods, SIGTERM, Services, Volumes, HA masters, Quotas, Several subjects";
    assert_eq!(headings.join(", "), subjects);
}

#[test]
fn exams_and_paths_are_in_the_course_and_experiments_are_not() {
    let mut learner = newcomer();

    let screen = shows(&mut learner, "3 end", &["CKAD", "Test yourself"]);
    assert!(!screen.contains("Experiments"), "{screen}");

    shows(&mut learner, "enter", &["Practice exam: CKA"]);
    shows(&mut learner, "esc", &["3 [Course]"]);
}

#[test]
fn a_returning_learner_reaches_the_next_lesson_with_two_keys() {
    let mut learner = newcomer();
    let mut progress = Progress::default();
    progress.record("first-pod", 1, true, 0, 60);
    progress.last = Some("first-pod".to_owned());
    learner.app.set_progress(progress);

    shows(&mut learner, "", &["3 [Course]", "1 of 100 solved", "Next: Manifests and"]);
    assert_opens(&mut learner, "enter enter", "first-manifest");
}

#[slow]
#[test]
fn leaving_returns_to_the_page_that_lists_what_was_left() {
    for (keys, expected) in
        [("1", "1 [Lab]"), ("2 end up enter", "▶     ○ Empty sandbox"), ("3 enter", "[Chapters]")]
    {
        let mut learner = newcomer();
        learner.press(keys);
        learner.app.go_home();
        shows(&mut learner, "", &[expected]);
    }
}

#[test]
fn the_files_of_the_folder_come_first_and_a_new_one_appears() {
    let folder = Rc::new(Folder::default());
    folder.add("broken", "");
    let mut learner = newcomer_in(&folder);
    shows(&mut learner, "", &["1 in this folder"]);

    folder.add("tea", "Tea time");
    insta::assert_snapshot!("scenarios-80x24", shows(&mut learner, "2", &["Tea time"]));

    shows(&mut learner, "enter", &["broken.yaml:3: unknown field"]);
    assert_opens(&mut learner, "down enter", "tea");
}

#[test]
fn a_search_covers_all_choices_and_esc_returns_to_them() {
    let folder = Rc::new(Folder::default());
    folder.add("tea", "Tea time");
    let mut learner = newcomer_in(&folder);

    shows(&mut learner, "/ 'sandbox' enter", &["Empty sandbox"]);
    shows(&mut learner, "esc", &["1 [Lab]"]);
    shows(&mut learner, "/ 'quorum' esc", &["1 [Lab]"]);
    assert_opens(&mut learner, "/ 'tea.yaml' enter enter", "tea");
}

#[test]
fn every_card_is_whole_in_each_language() {
    for language in Language::ALL {
        let locale = Locale::new(language);
        let screen = Learner::with(app_in(language, plain()), SMALL).screen();

        let rows = screen.lines().filter(|line| line.starts_with(" │"));
        let mut cards = [const { String::new() }; 3];
        for row in rows {
            for (card, part) in cards.iter_mut().zip(row.split('│').skip(1).step_by(2)) {
                card.extend(part.split_whitespace());
            }
        }

        for (card, choice) in cards.iter().zip(["lab", "scenarios", "course"]) {
            let purpose = locale.text(&format!("home-{choice}-purpose")).replace(' ', "");
            assert!(card.contains(&purpose) && !card.contains('…'), "{purpose}\n{screen}");
        }
    }
}

#[test]
fn every_page_draws_in_ascii_and_at_any_size() {
    let theme = Theme { glyphs: Glyphs::Ascii, ..plain() };
    let mut learner = Learner::with(app_in(Language::English, theme), SMALL);

    for keys in ["", "2", "3"] {
        learner.press(keys);
        for size in [SMALL, LARGE, (200, 50), (66, 12), (50, 24), (20, 8)] {
            learner.size = size;
            let screen = learner.screen();
            assert!(screen.is_ascii(), "{screen}");
            assert!(!keys.is_empty() || screen.contains("3  Course"), "{screen}");
        }
    }
}
