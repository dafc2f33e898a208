//! Which parts of a missed task earn their points, and which of them its report names.

use schemars::JsonSchema;
use serde::Deserialize;

use podlab_model::suggest;

use super::format::GoalPart;
use super::lesson::Lesson;
use super::text::Text;
use super::unmet::Unmet;

/// Which parts of a task that is not solved earn their points.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) enum Scoring {
    /// Those before the first that does not hold.
    #[default]
    InOrder,
    /// Each that holds, with all that it `needs`. A part without points that no other needs has to
    /// hold for any to count.
    Independent,
}

/// A part of a goal that does not hold.
#[derive(Clone, Copy, Debug)]
pub struct MissedPart<'l> {
    pub unmet: &'l Text,
    pub loss: Loss,
}

/// What a missed part costs besides its own points.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    Nothing,
    /// The points of the parts that need it.
    Dependents,
    /// It is a guard.
    WholeTask,
}

/// The parts of a goal with independent scoring, and how they stand.
pub(super) struct IndependentParts<'l, 'f> {
    pub(super) parts: &'l [GoalPart],
    /// The indices of those that do not hold.
    pub(super) failing: &'f [usize],
}

impl<'l> IndependentParts<'l, '_> {
    /// The parts whose points count.
    pub(super) fn earning(&self) -> Vec<&'l GoalPart> {
        if self.failing.iter().any(|index| self.loss(*index) == Loss::WholeTask) {
            return Vec::new();
        }

        let parts = self.parts.iter().zip(self.have_what_they_need()).enumerate();
        let earning = parts.filter(|(index, (_, has))| *has && !self.failing.contains(index));
        earning.map(|(_, (part, _))| part).collect()
    }

    /// A part whose needs are not met is left out, since its `unmet` may rely on them.
    fn missed(&self) -> Vec<MissedPart<'l>> {
        let has_needs = self.have_what_they_need();
        let missed = self.failing.iter().copied().filter(|index| has_needs[*index]);
        missed
            .map(|index| MissedPart { unmet: &self.parts[index].unmet, loss: self.loss(index) })
            .collect()
    }

    /// For each part, whether all that it needs hold, and all that those need.
    fn have_what_they_need(&self) -> Vec<bool> {
        let mut answers: Vec<bool> = Vec::new();
        for part in self.parts {
            let is_met = |earlier: usize| answers[earlier] && !self.failing.contains(&earlier);
            let needed = (0..answers.len()).filter(|earlier| needs(part, &self.parts[*earlier]));
            let has_all = needed.into_iter().all(is_met);
            answers.push(has_all);
        }
        answers
    }

    fn loss(&self, index: usize) -> Loss {
        let part = &self.parts[index];
        if self.parts.iter().any(|other| needs(other, part)) {
            Loss::Dependents
        } else if part.points == 0 {
            Loss::WholeTask
        } else {
            Loss::Nothing
        }
    }
}

fn needs(part: &GoalPart, other: &GoalPart) -> bool {
    other.name.as_ref().is_some_and(|name| part.needs.contains(name))
}

impl Lesson {
    /// `None` unless the goal of the step has independent scoring and a part that does not hold.
    pub(super) fn independent_parts(&self, step: usize) -> Option<IndependentParts<'_, '_>> {
        let is_independent = self.scenario.scoring(step) == Scoring::Independent;
        (is_independent && matches!(self.unmet(step), Some(Unmet::Part(_)))).then(|| {
            let failing = &self.steps[step].watch.failing_parts;
            IndependentParts { parts: self.scenario.goal_parts(step), failing }
        })
    }
}

/// What a task with independent scoring lacks. For any other goal this is empty, and
/// [`Lesson::unmet`] says all that is known.
#[must_use]
pub fn missed_parts(lesson: &Lesson, step: usize) -> Vec<MissedPart<'_>> {
    lesson.independent_parts(step).map_or_else(Vec::new, |parts| parts.missed())
}

/// Checks that each part has a name of its own and needs only earlier ones.
pub(super) fn check_needs(parts: &[GoalPart], scoring: Scoring) -> Result<(), String> {
    let mut earlier: Vec<&str> = Vec::new();
    for part in parts {
        if scoring == Scoring::InOrder && !part.needs.is_empty() {
            return Err("`needs` takes `scoring: independent` in the goal; without that, a part \
                        needs all before it"
                .to_owned());
        }

        if let Some(unknown) = part.needs.iter().find(|name| !earlier.contains(&name.as_str())) {
            let close = suggest::closest(unknown, earlier.iter().copied());
            let hint = close.map_or(String::new(), |close| format!("; did you mean `{close}`?"));
            return Err(format!(
                "a part needs `{unknown}`, and no part before it has that name{hint}"
            ));
        }

        if let Some(name) = part.name.as_deref() {
            if earlier.contains(&name) {
                return Err(format!("two parts have the name `{name}`"));
            }
            earlier.push(name);
        }
    }
    Ok(())
}
