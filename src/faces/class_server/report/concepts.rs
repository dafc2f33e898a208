//! Which concepts a class finds hard.

use std::cmp::Reverse;

use podlab_engine::{Sort, SortedMap};
use podlab_session::grade::{GoalResult, Grade};

use super::{Report, has_work, questions};

/// A concept, among the people who have worked on a lesson about it.
#[derive(Default)]
pub(crate) struct Difficulty<'r> {
    pub concept: &'r str,
    pub people: usize,
    /// Those who took help, answered a question wrongly, or tried a goal in vain.
    pub struggling: usize,
    pub wrong_answers: usize,
    pub hints: usize,
}

impl Report {
    /// The concepts that anybody has struggled with, the hardest first.
    pub(crate) fn hard_concepts(&self) -> Vec<Difficulty<'_>> {
        let mut all = SortedMap::<&str, Difficulty<'_>>::new();
        for person in &self.people {
            let mut own = SortedMap::<&str, Vec<&Grade>>::new();
            for grade in person.grades().filter(|grade| has_work(grade)) {
                grade.concepts().iter().for_each(|it| own.entry(it).or_default().push(grade));
            }
            for (concept, grades) in own {
                all.entry(concept)
                    .or_insert(Difficulty { concept, ..Difficulty::default() })
                    .add(&grades);
            }
        }

        let mut hard = Vec::from_iter(all.into_values().filter(|it| it.struggling > 0));
        hard.stable_sort_by_key(|it| {
            Reverse(
                [it.struggling, it.wrong_answers + it.hints].map(|count| count * 1_000 / it.people),
            )
        });
        hard
    }
}

impl Difficulty<'_> {
    /// Adds one person.
    fn add(&mut self, grades: &[&Grade]) {
        let goals = || grades.iter().flat_map(|grade| &grade.goals);
        let answered = grades.iter().flat_map(|it| questions(it)).filter(|it| it.chosen.is_some());
        let wrong_answers = answered.filter(|question| !question.is_right()).count();
        let hints: usize = goals().map(|goal| goal.hints).sum();
        let is_stuck =
            goals().any(|it| it.result == GoalResult::NotReached && !it.commands.is_empty());

        self.people += 1;
        self.struggling += usize::from(is_stuck || wrong_answers + hints > 0);
        self.wrong_answers += wrong_answers;
        self.hints += hints;
    }
}
