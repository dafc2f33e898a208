//! The review, from solving a lesson to mastering it.

use std::cell::Cell;
use std::rc::Rc;

use podlab_app::Start;
use podlab_app::locale::Locale;
use podlab_app::state::course::{self, Mark};
use podlab_app::state::lesson_list::LessonList;
use podlab_app::update::review;
use podlab_engine::{Seed, SimDuration};
use podlab_scenario::teaching::Asked;
use podlab_scenario::{Language, Lesson, catalog};
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, SMALL, plain, suggestions};
use crate::app::TerminalApp;

const DAY: u64 = 86_400;

struct Device {
    learner: Learner,
    seconds: Rc<Cell<u64>>,
}

impl Device {
    /// At the course page of home, with these lessons solved today in a file of version 1.
    fn with_solved(lessons: &[(&str, usize)]) -> Self {
        let list = LessonList::built_in(None).unwrap();
        let mut app = TerminalApp::new(
            list,
            plain(),
            Locale::new(Language::English),
            Start { seed: 1, speed: 1_000 },
        );
        let seconds = Rc::new(Cell::new(1_800_000_000));
        let clock = Rc::clone(&seconds);
        review::keep(&mut app, Box::new(move || clock.get()), None);

        let mut progress = podlab_session::Progress::default();
        for (name, hints) in lessons {
            progress.record(name, 1, true, *hints, 60);
        }
        review::merge(&mut app, &progress.to_json()).unwrap();
        let mut learner = Learner::with(app, LARGE);
        learner.press("3");
        Self { learner, seconds }
    }

    fn sleep(&mut self, days: u64) {
        self.seconds.set(self.seconds.get() + days * DAY);
        self.learner.app.go_home();
    }

    fn mark(&self, lesson: &str) -> Mark {
        course::mark(self.learner.app.lesson_list(), lesson)
    }

    /// Types the solution of the open task.
    fn solve(&mut self) {
        for line in self.learner.session().scenario().spec().solutions[0].run.clone() {
            self.learner.run(&line);
        }
        self.learner.wait(SimDuration::from_secs(40));
        self.learner.leave_step();
    }

    /// Goes through the open card or lesson with the first option, the suggestions and all hints.
    fn press_keys(&mut self) {
        for _ in 0..self.learner.session().lesson().steps().len() {
            if self.learner.session().lesson().shown_question().is_some() {
                self.learner.press("'1' enter");
            }
            suggestions::follow(&mut self.learner);
            self.learner.wait(SimDuration::from_secs(20));
            if !self.learner.session().lesson().is_behind() {
                self.learner.press("alt-h alt-h alt-h");
                suggestions::follow(&mut self.learner);
            }
            self.learner.leave_step();
        }
    }

    #[track_caller]
    fn sees(&mut self, expected: &str) {
        let screen = self.learner.screen();
        assert!(screen.contains(expected), "{expected}\n{screen}");
    }
}

#[slow]
#[test]
fn a_lesson_that_needed_hints_comes_back_the_next_day_and_its_task_masters_it() {
    let mut device = Device::with_solved(&[("first-service", 2)]);
    device.sees("There is nothing more to review");

    device.sleep(1);
    device.sees("solved with help yesterday");
    device.learner.press("r");
    device.solve();
    device.sees("Mastered. This task comes back in");

    device.sleep(0);
    device.sees("1 of 100 solved, 1 mastered");
    assert_eq!(device.learner.app.lesson_list().progress.scenarios.len(), 1);
}

#[slow]
#[test]
fn the_three_choices_offer_a_due_review_with_one_key() {
    let mut device = Device::with_solved(&[("first-service", 2)]);
    device.sleep(1);
    device.learner.press("esc");
    device.sees("1 of 100 solved");
    device.sees("r  Review: ");

    device.learner.press("r");
    assert!(device.learner.session().scenario().name().starts_with("review-"));
}

#[slow]
#[test]
fn cards_are_counted_and_the_last_one_sums_up_the_review() {
    let mut device = Device::with_solved(&[("first-service", 2), ("first-pod", 2)]);
    device.sleep(1);
    let count = device.learner.app.lesson_list().review().standing().due.len();
    assert!(count > 1);

    for number in 1..=count {
        device.sleep(0);
        device.learner.press("r");
        device.sees(&format!(" {number}/{count} "));
        if device.learner.session().lesson().goals().next().is_some() {
            device.solve();
        } else {
            device.learner.leave_step();
        }
        device.sees(&format!(" {number}/{count} "));
    }
    device.sees(&format!("Today's review is done: you passed {count} of {count}."));
}

#[slow]
#[test]
fn asking_why_counts_as_help_like_a_hint() {
    for keys in ["alt-h", "'why' enter wait:1s 'why' enter", "alt-w alt-w"] {
        let mut device = Device::with_solved(&[("crash-loop", 1)]);
        device.sleep(1);
        device.learner.press("r");
        device.learner.wait(SimDuration::from_secs(20));
        device.learner.press(keys);
        device.solve();

        assert!(device.learner.session().lesson().is_solved());
        assert_eq!((keys, device.mark("crash-loop")), (keys, Mark::Solved));
        device.sleep(1);
        device.sees("you missed it yesterday");
    }
}

#[slow]
#[test]
fn somebody_who_knows_the_topic_skips_to_the_task() {
    let mut device = Device::with_solved(&[]);
    device.learner.press("t");
    device.solve();

    assert_eq!(device.mark("first-pod"), Mark::Mastered);
    device.sees("Next: Manifests and labels");
}

#[slow]
#[test]
fn a_script_that_only_presses_keys_masters_no_lesson() {
    let mut device =
        Device::with_solved(&[("first-deployment", 0), ("first-service", 3), ("typos", 0)]);
    for keys in ["enter", "t"] {
        device.learner.press(keys);
        device.press_keys();
        device.sleep(0);
    }

    let mut cards = 0;
    for days in [3, 1, 1] {
        device.sleep(days);
        while device.learner.app.lesson_list().next_card().is_some() {
            device.learner.press("r");
            device.press_keys();
            device.sleep(0);
            cards += 1;
        }
    }
    assert!(cards >= 9, "{cards}");
    device.sees("3 of 100 solved, 0 mastered");
}

#[slow]
#[test]
fn always_choosing_the_same_option_scores_no_better_than_chance() {
    let any_cluster = podlab_session::Session::open(catalog::tour().unwrap(), 1).unwrap();
    let lessons = catalog::all().unwrap().into_iter();
    let lessons = Vec::from_iter(lessons.map(|it| Lesson::begin(it, any_cluster.cluster())));

    // 1 is the seed of everybody who names none. Chance itself scatters by 4 % for one seed.
    for (seeds, percent_max) in [(1..2, 42), (2..30, 36)] {
        let mut right = [0; 4];
        for (lesson, seed) in
            lessons.iter().flat_map(|it| seeds.clone().map(move |seed| (it, seed)))
        {
            for asked in
                (0..lesson.steps().len()).filter_map(|it| Asked::of(lesson, it, Seed(seed)))
            {
                right[asked.order.iter().position(|it| *it == asked.predict.answer).unwrap()] += 1;
            }
        }
        let count: usize = right.iter().sum();
        assert!(count >= 150 && right.iter().all(|it| it * 100 < count * percent_max), "{right:?}");
    }
}

/// The state of the mock-up `11-home`.
#[slow]
#[test]
fn home_shows_the_next_lesson_the_review_and_the_chapters() {
    let solved = [("first-pod", 0), ("first-manifest", 0), ("first-deployment", 2)];
    let mut device = Device::with_solved(&solved);
    device.sleep(1);
    device.learner.press("r");
    device.solve();
    device.sleep(3);

    for size in [LARGE, SMALL] {
        device.learner.size = size;
        device.learner.screen();
        let screen = device.learner.press("down up wait:8s");
        insta::assert_snapshot!(format!("home-with-review-{}x{}", size.0, size.1), screen);
    }
}
