//! Every task of the review is played: untouched, wrongly, and with its solution.

use podlab_engine::{SimDuration, SortedSet};

use super::card::{Card, CardDraw};
use crate::course::Course;
use crate::lint::course::{Placed, lint_course};
use crate::{Language, Run, Severity, catalog, lint};

fn draw(card: &'static Card, seed: u64) -> CardDraw {
    CardDraw { card, seed, skips: None }
}

#[test]
fn every_lesson_has_a_task_every_concept_three_cards_and_most_cards_are_tasks() {
    let (course, cards) = (Course::get(), Card::all());
    let tasks = || cards.iter().filter(|card| card.is_task());
    assert!(2 * tasks().count() >= cards.len());
    assert_eq!(SortedSet::from_iter(cards.iter().map(|it| &it.name)).len(), cards.len());

    for lesson in course.lessons() {
        assert!(tasks().any(|card| card.lessons.iter().any(|it| it == lesson)), "{lesson}");
    }
    for concept in &course.concepts {
        let count = cards.iter().filter(|card| card.concept == concept.name).count();
        assert!(count >= 3, "{}", concept.name);
    }
    for card in cards {
        assert!(course.concept(&card.concept).is_some(), "{}", card.name);
        assert!(
            card.lessons.iter().all(|it| course.lessons().any(|own| own == it)),
            "{}",
            card.name
        );
    }
}

#[test]
fn every_card_is_well_written_and_differs_from_draw_to_draw() {
    let mut found = Vec::new();
    for card in Card::all() {
        let draws = [1, 2, 3].map(|seed| draw(card, seed).scenario());
        assert!(Language::ALL.iter().all(|it| card.title.has(*it)), "{}", card.name);
        assert_eq!(catalog::find(draws[0].name()).unwrap().unwrap().text, draws[0].text);

        let says = SortedSet::from_iter(draws.iter().map(|it| format!("{:?}", it.spec().steps[0])));
        if says.len() == 1 {
            found.push(format!("{} is always the same", card.name));
        }
        if let Some(question) = draw(card, 1).content().question {
            assert!(
                question.wrong.len() == 2
                    && question.wrong.iter().all(|it| it["reply"].is_object())
            );
        }

        // A question has no goal and no solution, and the second hint of a task is its solution.
        let mut findings = lint(&draws[0]);
        findings.retain(|it| {
            it.is_about_translations()
                || it.severity == Severity::Error && !it.is_about_unwritten_part()
        });
        findings.retain(|it| it.path != "spec.steps[0].hints[1]" || it.is_about_translations());
        found.extend(findings.iter().map(ToString::to_string));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn no_card_uses_a_term_before_its_first_lesson_has_introduced_it() {
    let mut cards = Vec::from_iter(Card::all().iter().map(|card| (card, draw(card, 1).scenario())));
    let mut order = Vec::new();
    for lesson in catalog::all().unwrap() {
        let is_extra = Course::get().is_extra(lesson.name());
        let own = Vec::from_iter(
            cards.extract_if(.., |(it, _)| it.lessons.iter().any(|it| it == lesson.name())),
        );
        order.extend(
            [lesson].into_iter().chain(own.into_iter().map(|it| it.1)).map(|it| (it, is_extra)),
        );
    }

    let placed = order.iter().map(|(lesson, is_extra)| Placed { lesson, is_extra: *is_extra });
    let found =
        Vec::from_iter(lint_course(&Vec::from_iter(placed)).iter().map(ToString::to_string));
    assert!(found.is_empty(), "{}", found.join("\n"));
}

fn play(half: usize) {
    // `cargo test-all` plays all of them.
    let stride = if option_env!("PODLAB_SWEEPS").is_some() { 2 } else { 20 };
    let tasks = Card::all().iter().filter(|card| card.is_task());
    let mut found = Vec::new();

    for (seed, card) in (0..).zip(tasks.skip(half).step_by(stride)) {
        let scenario = draw(card, seed).scenario();
        let mut run = Run::open(scenario.clone(), 1).unwrap();

        // What is solved by waiting would be solved after the wrong attempt too.
        let mut wrong = run.clone();
        wrong.run_for(SimDuration::from_secs(20));
        wrong.run_all(&draw(card, seed).content().wrong).unwrap();
        wrong.run_for(SimDuration::from_secs(20));

        run.run_all(&scenario.spec().solutions[0].run).unwrap();
        run.run_until_solved(SimDuration::from_secs(300));
        if (wrong.lesson().is_solved(), run.lesson().is_solved()) != (false, true) {
            found.push(format!(
                "{}: solved wrongly: {}",
                scenario.name(),
                wrong.lesson().is_solved()
            ));
        }
    }
    assert_eq!(found, [""; 0]);
}

#[test]
fn one_half_of_the_tasks_pass_with_their_solution_and_not_with_the_wrong_attempt() {
    play(0);
}

#[test]
fn the_other_half_of_the_tasks_pass_with_their_solution_and_not_with_the_wrong_attempt() {
    play(1);
}
