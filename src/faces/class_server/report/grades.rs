//! A person's grade: the weighted mean of the lessons, or in a class without weights the share of
//! all points.

use podlab_classroom::weights::{Percent, Weighed};
use podlab_scenario::assessment::Score;

use super::{Cell, Column, Person, Report, Verdict, has_work, sum};

/// A lesson that counts for a person.
struct Counted<'r> {
    column: &'r Column,
    cell: &'r Cell,
    score: Score,
    weight: u64,
}

/// A pass mark that a person has missed.
pub(crate) struct Shortfall<'r> {
    /// Its title. `None` for the other lessons together.
    pub assessment: Option<&'r str>,
    pub reached: Percent,
    pub mark: u32,
}

impl Column {
    fn weighed(&self) -> Weighed<'_> {
        Weighed { name: &self.name, is_exam: self.is_exam }
    }
}

impl Report {
    /// A lesson without points has no weight, and takes none from the others.
    fn weights_of(&self, columns: &[&Column]) -> Vec<u64> {
        let Some(weights) = &self.weights else {
            return columns.iter().map(|column| column.points_max.into()).collect();
        };

        let scored = columns.iter().filter(|column| column.points_max > 0);
        let mut found = weights.of(&Vec::from_iter(scored.map(|it| it.weighed()))).into_iter();
        let weight = |column: &&Column| (column.points_max > 0).then(|| found.next()).flatten();
        columns.iter().map(weight).map(|weight| weight.unwrap_or(0)).collect()
    }

    /// By column: its share of the grade of somebody for whom every lesson counts.
    pub(crate) fn shares(&self) -> Vec<Percent> {
        let weights = self.weights_of(&Vec::from_iter(&self.lessons));
        let whole: u64 = weights.iter().sum();
        let share = |weight: u64| Percent::of(weight.into(), whole.into()).unwrap_or_default();
        weights.into_iter().map(share).collect()
    }

    fn counted<'r>(&'r self, person: &'r Person) -> Vec<Counted<'r>> {
        let mut counted = Vec::new();
        for (column, cell) in self.lessons.iter().zip(&person.cells) {
            counted.extend(cell.score(column).map(|score| Counted {
                column,
                cell,
                score,
                weight: 0,
            }));
        }

        let weights = self.weights_of(&Vec::from_iter(counted.iter().map(|it| it.column)));
        for (lesson, weight) in counted.iter_mut().zip(weights) {
            lesson.weight = weight;
        }
        counted
    }

    /// Of those lessons for which `holds`. `None` if they have no points to earn.
    fn mean(&self, person: &Person, holds: fn(&Counted<'_>) -> bool) -> Option<Percent> {
        let lessons = self.counted(person).into_iter().filter(holds);
        if self.weights.is_some() {
            return Percent::mean(lessons.map(|lesson| (lesson.score, lesson.weight)));
        }

        // Rounded down, as in the releases without weights.
        let total = sum(lessons.map(|lesson| lesson.score));
        (total.points_max > 0).then(|| Percent { hundredths: 100 * total.percent() })
    }

    /// Whether a lesson for which `matters` has unknown points.
    fn lacks_points(&self, person: &Person, matters: fn(&Counted<'_>) -> bool) -> bool {
        // Without a class, only a replay tells what a lesson is worth.
        let is_from_files = self.heading.is_none();
        let mut lessons = self.counted(person).into_iter();
        lessons.any(|lesson| lesson.cell.error().is_some() && (is_from_files || matters(&lesson)))
    }

    /// `None` if a failed replay leaves it unknown.
    pub(crate) fn total(&self, person: &Person) -> Option<Score> {
        if self.lacks_points(person, |lesson| lesson.score.points_max > 0) {
            return None;
        }
        Some(sum(self.counted(person).into_iter().map(|lesson| lesson.score)))
    }

    pub(crate) fn points_max(&self, person: &Person) -> u32 {
        sum(self.counted(person).into_iter().map(|lesson| lesson.score)).points_max
    }

    /// A lesson that counts and was not done has no points. `None` if a failed replay leaves the
    /// grade unknown.
    pub(crate) fn grade(&self, person: &Person) -> Option<Percent> {
        if self.lacks_points(person, |lesson| lesson.weight > 0) {
            return None;
        }
        Some(self.mean(person, |_| true).unwrap_or_default())
    }

    /// Of the lessons that the person has worked on, so the pace of the class does not change it.
    pub(crate) fn grade_so_far(&self, person: &Person) -> Option<Percent> {
        self.grade(person)?;
        self.mean(person, |lesson| lesson.cell.sound_grade().is_some_and(has_work))
    }

    /// Each assessment has to be passed by its own mark, and the other lessons together by that of
    /// the class. One with the weight 0 is practice.
    pub(crate) fn shortfalls<'r>(&'r self, person: &'r Person) -> Vec<Shortfall<'r>> {
        let assessments = self.counted(person).into_iter().filter_map(|lesson| {
            let is_practice =
                lesson.score.points_max == 0 || self.weights.is_some() && lesson.weight == 0;
            Some(Shortfall {
                assessment: Some(&lesson.column.title),
                reached: Percent { hundredths: 100 * lesson.score.percent() },
                mark: lesson.column.pass_mark.filter(|_| !is_practice)?,
            })
        });
        let lessons = self.mean(person, |lesson| lesson.column.pass_mark.is_none());
        let lessons =
            lessons.map(|reached| Shortfall { assessment: None, reached, mark: self.pass_mark });

        assessments.chain(lessons).filter(|it| it.reached < Percent::whole(it.mark)).collect()
    }

    pub(crate) fn verdict(&self, person: &Person) -> Verdict {
        // An attempt that was not replayed may add to the maximum, too.
        let is_maximum_unknown = self.heading.is_none() && person.has_errors();
        if is_maximum_unknown || self.mean(person, |_| true).is_none() {
            Verdict::Open
        } else if self.shortfalls(person).is_empty() {
            Verdict::Passed
        } else if person.cells.iter().any(Cell::is_uncertain) {
            Verdict::Open
        } else {
            Verdict::Failed
        }
    }
}
