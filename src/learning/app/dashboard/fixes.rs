//! The key `9`, which applies the best tested fix, and the variants of an experiment.

use podlab_lab::{Comparison, Conclusion, Programme};
use podlab_scenario::schedule::Deed;

use super::duration;
use super::narration::Narration;
use super::scene::Scene;
use crate::locale::Locale;
use crate::outcome::{results, verdict, words};
use crate::picture::scene::shows_own_failure;
use crate::state::lab::fix_tests;
use crate::symbols::Meaning;

/// What `9` has to do next.
pub enum Next {
    Wait,
    /// The alternative with this index.
    Apply(usize),
    /// There is no fix to apply, for this reason.
    Refuse(String),
}

/// The index among the alternatives of the fix that `9` applies.
fn best_index(comparison: &Comparison) -> Option<usize> {
    let best = comparison.fix_to_try()?;
    comparison.alternatives.iter().position(|it| it.protection == *best)
}

/// What `9` offers.
pub enum Offer {
    /// The fixes are still being tested. `9` would wait for that.
    Testing,
    /// With the title of the fix.
    Fix(String),
}

impl Offer {
    /// `None` if no fix helps.
    #[must_use]
    pub fn of(scene: &Scene<'_>) -> Option<Self> {
        let lab = &scene.active.view.lab;
        if scene.is_secret() || lab.is_repairing() || scene.active.session.is_in_the_past() {
            return None;
        }
        if scene.active.session.lesson().has_goal_ahead() {
            return None;
        }
        // The lesson has gone on to something else.
        if !scene.context.is_sandbox() && !shows_own_failure(&scene.context) {
            return None;
        }
        match next(scene) {
            Next::Wait => {
                lab.comparison().is_none_or(|it| !it.may_be_needless()).then_some(Self::Testing)
            }
            Next::Apply(index) => {
                let fix = &lab.comparison()?.alternatives[index].protection;
                Some(Self::Fix(lab.plan()?.fill(scene.context.read(&fix.title))))
            }
            Next::Refuse(_) => None,
        }
    }

    #[must_use]
    pub fn label(&self, scene: &Scene<'_>) -> String {
        match self {
            Self::Testing => scene.context.text("dashboard-fix-testing"),
            Self::Fix(title) => scene.context.sentence("dashboard-fix-try", &[("fix", title)]),
        }
    }
}

#[must_use]
pub fn next(scene: &Scene<'_>) -> Next {
    let lab = &scene.active.view.lab;
    let refuse = |id| Next::Refuse(scene.context.text(id));
    if fix_tests::plan(&lab.live).is_none() {
        return refuse(if lab.plan().is_some() {
            "dashboard-no-fixes"
        } else {
            "dashboard-fix-needs-failure"
        });
    }
    if lab.is_skipping() || lab.fix_tests.is_incomplete(&lab.live) {
        return Next::Wait;
    }

    let Some(comparison) = lab.comparison() else { return refuse("dashboard-fixes-untested") };
    let is_cure = |index: usize| comparison.alternatives[index].protection.after.is_some();
    match (comparison.conclusion(), best_index(comparison)) {
        (_, Some(index)) if is_cure(index) && lab.undoable().is_none() => {
            refuse("dashboard-fix-repaired")
        }
        (_, Some(index)) => Next::Apply(index),
        (Some(Conclusion::Harmless), _) => refuse("dashboard-fix-needless"),
        _ => refuse("dashboard-no-fix-helps"),
    }
}

/// The line above the chart: what podlab is busy with, or what the timeline does next.
#[must_use]
pub fn hint(scene: &Scene<'_>) -> Option<(String, Meaning)> {
    let context = &scene.context;
    if scene.active.view.dashboard.fixes.is_wanted {
        return Some((context.text("dashboard-testing-fixes"), Meaning::Busy));
    }
    if scene.active.view.lab.is_repairing() {
        return Some((context.text("lab-repeating"), Meaning::Busy));
    }

    let timeline = scene.active.view.lab.programme().filter(|it| !it.items.is_empty())?;
    if Narration::of(scene).is_some() {
        return None;
    }
    if let Some(text) = next_entry(scene, timeline) {
        return Some((text, Meaning::Accent));
    }

    let run = timeline.is_over().then(|| scene.active.view.dashboard.fixes.verdict(timeline));
    let verdict = run.and_then(|run| verdict::conclusion(context.locale, &run));
    let last_run = scene.active.view.lab.draft.last_run.as_deref().filter(|_| timeline.is_over());
    if let Some(text) = last_run.and_then(|last| beside_last_run(context.locale, timeline, last)) {
        return Some((text, verdict.map_or(Meaning::Accent, |verdict| verdict.meaning)));
    }
    match verdict {
        Some(verdict) => Some((
            context.sentence("dashboard-timeline-ended", &[("verdict", &verdict.text)]),
            verdict.meaning,
        )),
        None if timeline.is_over() => {
            Some((context.sentence("dashboard-timeline-ended", &[("verdict", "")]), Meaning::Muted))
        }
        None => None,
    }
}

/// The countdown to the next entry of a timeline.
pub(crate) fn next_entry(scene: &Scene<'_>, timeline: &Programme) -> Option<String> {
    let due = |item: &podlab_lab::Item| timeline.started_at + item.cue.at;
    let is_check = |item: &podlab_lab::Item| matches!(item.cue.deed, Deed::Check(_));
    let item = timeline.items.iter().find(|item| due(item) > scene.now() && !is_check(item))?;

    let left =
        duration(due(item).since(scene.now()) + podlab_engine::SimDuration::from_millis(999));
    let title = super::one_line(&results::title(scene.context.locale, timeline, item));
    Some(scene.context.sentence("dashboard-next-entry", &[("time", &left), ("title", &title)]))
}

/// The totals of a run, each with that of the last one. `None` if there is nothing to count.
fn beside_last_run(locale: &Locale, played: &Programme, last: &Programme) -> Option<String> {
    let requests = |run: &Programme| run.recording().requests_in(run.recording().period());
    let score = |run: &Programme| {
        let verdicts = run.verdicts();
        format!("{}/{}", verdicts.iter().filter(|verdict| verdict.is_met()).count(), verdicts.len())
    };

    let mut sentences = Vec::new();
    if requests(played).sent > 0 {
        let [now, before] = [played, last].map(|run| words::count(requests(run).lost));
        sentences.push(
            locale.sentence("dashboard-requests-compared", &[("now", &now), ("before", &before)]),
        );
    }
    if !played.verdicts().is_empty() {
        let [now, before] = [played, last].map(score);
        sentences.push(
            locale.sentence("dashboard-score-compared", &[("now", &now), ("before", &before)]),
        );
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
