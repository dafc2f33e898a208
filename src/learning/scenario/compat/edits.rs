//! Carries a program's edits of the released types over to the complete [`format`](mod@crate::format).
//!
//! What has not been edited keeps the fields that the released types lack. Steps, images and entries
//! of the timeline are paired by their places.

use super::spec::{Goal, Host, Predict, ScenarioSpec, Step, Task, TimelineEntry};
use crate::format::{self, Choice, Image, Offset, RightOption};
use crate::text::Text;

/// `whole` agrees with `old` before, and with `new` afterwards.
pub(crate) fn apply(old: &ScenarioSpec, new: &ScenarioSpec, whole: &mut format::ScenarioSpec) {
    let new = new.clone();
    let kept = std::mem::take(whole);

    let mut written = kept.steps.into_iter().zip(&old.steps);
    let steps = new.steps.into_iter().map(|it| step(it, written.next())).collect();
    let mut bases = kept.images.into_iter().map(|it| it.from);
    let images = new.images.into_iter().map(|spec| Image { from: bases.next().flatten(), spec });

    *whole = format::ScenarioSpec {
        title: new.title,
        summary: new.summary,
        minutes: new.minutes,
        maps: new.maps,
        cluster: new.cluster,
        manifests: new.manifests,
        images: images.collect(),
        behaviours: new.behaviours,
        snapshot: new.snapshot,
        files: new.files,
        load: new.load,
        settle: new.settle,
        fast_start: new.fast_start,
        timeline: timeline(new.timeline, kept.timeline),
        steps,
        assessment: new.assessment,
        solutions: new.solutions,
        wrong: new.wrong,
        debrief: new.debrief,
        ..kept
    };
}

fn timeline(
    new: Vec<TimelineEntry>,
    written: Vec<format::TimelineEntry>,
) -> Vec<format::TimelineEntry> {
    let mut written = written.into_iter();
    let entry = |TimelineEntry { at: span, fault, apply, run }| match written.next() {
        Some(kept) => {
            format::TimelineEntry { at: Offset { span, ..kept.at }, fault, apply, run, ..kept }
        }
        None => format::TimelineEntry {
            at: Offset { span, is_before_arrival: false },
            fault,
            apply,
            run,
            ..format::TimelineEntry::default()
        },
    };
    new.into_iter().map(entry).collect()
}

/// `written` is the step that was in its place, in both types.
fn step(new: Step, written: Option<(format::Step, &Step)>) -> format::Step {
    let (kept, old) = written.unzip();
    let kept = kept.unwrap_or_default();
    let has_same_question = old.is_some_and(|old| old.predict == new.predict);
    format::Step {
        say: new.say,
        predict: if has_same_question { kept.predict } else { new.predict.map(predict) },
        goal: new.goal.map(|it| goal(it, kept.goal)),
        hints: new.hints,
        task: new.task.map(|it| task(it, kept.task)),
        ..kept
    }
}

fn predict(Predict { ask, options, answer, because }: Predict) -> format::Predict {
    let options = options.into_iter().map(|say| Choice { say, reply: Text::Empty }).collect();
    format::Predict { ask, options, answer: RightOption::Index(answer), because }
}

fn goal(
    Goal { title, expr, hold, within, always }: Goal,
    written: Option<format::Goal>,
) -> format::Goal {
    // The parts of a goal add up to its expression, so they do not belong to another.
    let kept = written.filter(|it| it.expr == expr).unwrap_or_default();
    format::Goal { title, expr, hold, within, always, ..kept }
}

fn task(new: Task, written: Option<format::Task>) -> format::Task {
    let Task { points, review, load, explanation, competency, host } = new;
    let host = host.map(|host| {
        let Host { name, cluster, manifests, files, load, timeline: entries } = *host;
        let kept = written.and_then(|it| it.host).map_or_else(Vec::new, |it| it.timeline);
        let timeline = timeline(entries, kept);
        Box::new(format::Host { name, cluster, manifests, files, load, timeline })
    });
    format::Task { points, review, load, explanation, competency, host }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use crate::format::ScenarioSpec;
    use crate::{Run, load};

    #[test]
    fn a_run_plays_the_edits_of_a_program_and_keeps_the_fields_that_it_cannot_see() {
        let text = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: tea}\nspec:\n  title: A\n  \
            settle: 1s\n  steps:\n  - say: Make it.\n    unaided: true\n    goal:\n      title: Tea\n      \
            parts: [{expr: \"exists('Namespace', 'tea')\", unmet: There is none.}]\n";
        let mut scenario = load("tea.yaml", text).unwrap();
        let spec = &mut Arc::make_mut(&mut scenario.file).spec;
        spec.minutes = 9;
        spec.steps[0].goal.as_mut().unwrap().expr = "exists('Namespace', 'default')".into();

        let run = Run::open(Arc::new(scenario), 1).unwrap();
        assert!(run.lesson().is_solved());
        let spec = ScenarioSpec::of(run.scenario());
        assert_eq!((spec.minutes, spec.steps[0].unaided), (9, true));
    }
}
