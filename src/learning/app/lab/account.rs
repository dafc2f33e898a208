//! The pane with the account of the last failure, and the comparison of its protections.

use podlab_lab::{Account, Comparison, Conclusion, Ending};
use podlab_scenario::failure::{Change, Plan};
use podlab_session::Session;

use super::chart::Chart;
use super::dial::{Dial, Reading};
use super::pane::{LabBlock, Offer, Pane};
use super::report::Report;
use super::state::Lab;
use super::{board, programme, runs, words};
use crate::context::Context;
use crate::guidance::{assessment, secrets};
use crate::state::active_session::ActiveSession;
use crate::symbols::Meaning;
use crate::web::command::Key;

/// Whether an account would give away what the learner is to guess or to find.
#[must_use]
pub fn is_secret(session: &Session) -> bool {
    secrets::is_cause_secret(session) || assessment::running(session).is_some()
}

/// `None` before the failure has begun, and while it is secret.
#[must_use]
pub fn report(context: &Context<'_>) -> Option<Report> {
    let lab = &context.active.filter(|it| !is_secret(&it.session))?.view.lab;
    Some(Report::new(context.locale, lab.plan().map(AsRef::as_ref), lab.follower.account()?))
}

#[must_use]
pub fn pane(context: &Context<'_>, active: &ActiveSession) -> Pane {
    let lab = &active.view.lab;
    if let Some(view) = board::shown(active) {
        return board::pane(context, active, view);
    }
    if let Some(programme) = programme::shown(active) {
        return programme::pane(context, active, programme);
    }
    if let Some(pane) = lab.repairs.pane(context, lab.follower.trouble()) {
        return pane;
    }

    let plan = lab.plan().filter(|_| !is_secret(&active.session));
    let title = plan.map_or_else(
        || context.text("lab-what-happened"),
        |it| words::title(context.locale, &it.failure).to_owned(),
    );

    let say = |id| vec![LabBlock::say(context.text(id), Meaning::Muted)];
    let blocks = match (lab.follower.trouble(), report(context)) {
        (None, _) => say("lab-nothing-yet"),
        (_, Some(report)) => blocks(context, active, report),
        (Some(trouble), _) if let Some(error) = trouble.watch.refusal() => {
            vec![LabBlock::say(context.sentence("lab-refused", &[("error", error)]), Meaning::Bad)]
        }
        _ if is_secret(&active.session) => say("lab-secret"),
        _ => say("lab-preparing"),
    };
    Pane { title, blocks, offers: offers(context, active), ..Pane::default() }
}

fn blocks(context: &Context<'_>, active: &ActiveSession, report: Report) -> Vec<LabBlock> {
    let lab = &active.view.lab;
    let mut blocks = Vec::from_iter(lab.repairs.remark(context, lab.follower.trouble()));
    blocks.extend(LabBlock::of_report(context, &active.session, report, 0));

    let has_runs = runs_chart(context, lab).is_some();
    blocks.extend(runs(context, lab));

    // After a run without harm, the runs have said all.
    let compared = if has_runs { comparison(lab) } else { ended_comparison(lab) };
    if let Some((plan, comparison)) = lab.plan().zip(compared.filter(|it| !it.may_be_needless())) {
        blocks.extend(chart(context, active, plan, comparison));
    }
    if let Some(plan) = cure(lab) {
        blocks.push(LabBlock::say(context.text("lab-cure"), Meaning::Muted));
        blocks.push(LabBlock::commands(
            &lab.follower.repair_commands(plan, active.session.cluster()),
        ));
    }
    blocks
}

/// The user's runs of the present failure side by side, and what has changed since the last.
pub(crate) fn runs(context: &Context<'_>, lab: &Lab) -> Vec<LabBlock> {
    let mut blocks = Vec::new();
    if let Some(Chart { heading, measure, bars, conclusion, .. }) = runs_chart(context, lab) {
        blocks.push(LabBlock::ChartHeading { title: heading, measure });
        blocks.extend(bars.into_iter().map(|bar| LabBlock::Bar {
            index: None,
            bar,
            is_chosen: false,
        }));
        blocks.extend(conclusion.map(|it| LabBlock::Paragraph { sentences: vec![it] }));
    }
    blocks.extend(edits(context, lab).map(|text| LabBlock::say(text, Meaning::Accent)));
    blocks
}

/// The runs of the present failure, once its account has ended.
pub(super) fn runs_chart(context: &Context<'_>, lab: &Lab) -> Option<Chart> {
    let trouble = lab.follower.trouble().filter(|it| it.is_learners && it.comparison.is_some())?;
    runs::chart(context.locale, &lab.follower, trouble.watch.plan.as_ref()?)
}

/// What the learner has changed since the last run, and how to try it.
pub(super) fn edits(context: &Context<'_>, lab: &Lab) -> Option<String> {
    let plan = lab.plan().filter(|_| !lab.follower.edits().is_empty())?;
    let changes = runs::differences(context.locale, lab.follower.edits(), plan);
    Some(context.sentence("lab-edited", &[("changes", &changes)]))
}

/// The plan whose repair is to be shown, because the failure lasts.
pub(super) fn cure(lab: &Lab) -> Option<&Plan> {
    let lasts =
        matches!(lab.follower.account().and_then(Account::ending), Some(Ending::Lasts { .. }));
    lab.undoable().filter(|_| lasts).map(AsRef::as_ref)
}

/// While a repair is being watched, the chart makes room for that.
pub(super) fn ended_comparison(lab: &Lab) -> Option<&Comparison> {
    let trouble = lab.follower.trouble().filter(|it| it.watch.has_ended())?;
    trouble.comparison.as_ref().filter(|it| !it.alternatives.is_empty())
}

/// The comparison whose rows can be chosen.
#[must_use]
pub fn comparison(lab: &Lab) -> Option<&Comparison> {
    ended_comparison(lab).filter(|it| {
        !it.may_be_needless() && !matches!(it.conclusion(), Some(Conclusion::Harmless))
    })
}

pub(crate) fn chart(
    context: &Context<'_>,
    active: &ActiveSession,
    plan: &Plan,
    comparison: &Comparison,
) -> Vec<LabBlock> {
    let Chart { heading, measure, bars, conclusion, is_needless } =
        Chart::new(context.locale, plan, comparison);
    let conclusion = conclusion.map(|it| LabBlock::Paragraph { sentences: vec![it] });
    if is_needless {
        return Vec::from_iter(conclusion);
    }

    let mut blocks = vec![LabBlock::ChartHeading { title: heading, measure }];
    for (place, bar) in bars.into_iter().enumerate() {
        let index = place.checked_sub(1);
        let chosen = active.view.lab.protection.as_ref().filter(|it| index == Some(it.index));
        blocks.push(LabBlock::Bar { index, bar, is_chosen: chosen.is_some() });
        blocks.extend(chosen.into_iter().flat_map(|dial| changes(context, plan, dial)));
    }
    blocks.extend(conclusion);
    blocks
}

fn changes(context: &Context<'_>, plan: &Plan, dial: &Dial) -> Vec<LabBlock> {
    let protection = &dial.protection;
    let changes = protection.run.iter().map(|change| match change {
        Change::Edit(edit) => LabBlock::Manifest { text: plan.manifest(edit) },
        Change::Command(_) => LabBlock::commands(&plan.commands(std::slice::from_ref(change))),
    });
    let masters = dial.reading().filter(|_| protection.masters.is_some()).into_iter().flat_map(
        |Reading { name, value }| {
            let id =
                if can_change_masters(context) { "lab-new-cluster" } else { "lab-only-compared" };
            [
                LabBlock::Manifest { text: format!("{name}: {value}") },
                LabBlock::say(context.text(id), Meaning::Muted),
            ]
        },
    );
    let explanation = (!protection.say.is_empty())
        .then(|| LabBlock::say(context.read(&protection.say).to_owned(), Meaning::Text));
    let turned = dial.is_turned.then(|| LabBlock::Remark { text: context.text("lab-own-value") });
    explanation.into_iter().chain(changes).chain(masters).chain(turned).collect()
}

/// That takes a new cluster, which would end a lesson, and which a class does not allow.
#[must_use]
pub fn can_change_masters(context: &Context<'_>) -> bool {
    context.class.is_none() && context.session().is_some_and(|it| it.lesson().is_sandbox())
}

/// What enter does in the account.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnEnter {
    ReturnToPresent,
    Skip,
    Apply,
    ReturnToStory,
}

/// Whoever skips presses enter many times, so at the end of an account it changes nothing.
#[must_use]
pub fn on_enter(context: &Context<'_>, active: &ActiveSession) -> Option<OnEnter> {
    let lab = &active.view.lab;
    match lab.follower.trouble() {
        _ if active.session.is_in_the_past() => Some(OnEnter::ReturnToPresent),
        _ if let Some(shown) = programme::shown(active) => {
            (!shown.is_over()).then_some(OnEnter::Skip)
        }
        _ if lab.repairs.is_under_way() => None,
        Some(trouble) if !is_secret(&active.session) && !active.session.lesson().is_behind() => {
            let can_apply = lab
                .chosen_protection()
                .is_some_and(|it| it.masters.is_none() || can_change_masters(context));
            if trouble.watch.has_ended() {
                can_apply.then_some(OnEnter::Apply)
            } else {
                Some(OnEnter::Skip)
            }
        }
        _ => Some(OnEnter::ReturnToStory),
    }
}

/// The lesson of the present failure, where the learner is free to go there.
#[must_use]
pub fn lesson<'a>(context: &Context<'_>, active: &'a ActiveSession) -> Option<&'a str> {
    let name = active.view.lab.plan()?.failure.lesson.as_deref()?;
    let is_free =
        context.class.is_none() && !active.view.is_only_lesson && !is_secret(&active.session);
    (is_free && name != active.session.scenario().name()).then_some(name)
}

#[must_use]
pub fn offers(context: &Context<'_>, active: &ActiveSession) -> Vec<Offer> {
    let lab = &active.view.lab;
    let enter = on_enter(context, active).map(|effect| match effect {
        OnEnter::ReturnToPresent => "key-present",
        OnEnter::Skip => "key-lab-skip",
        OnEnter::Apply if lab.chosen_protection().is_some_and(|it| it.after.is_some()) => {
            "key-lab-apply"
        }
        OnEnter::Apply => "key-lab-try",
        OnEnter::ReturnToStory => "key-back-to-story",
    });
    if lab.protection.as_ref().is_some_and(|it| it.reading().is_some()) {
        let less = Offer {
            key: Key::Left,
            name: context.symbols.pick("? ←", "? left"),
            hint: "key-lab-less",
        };
        let more = Offer {
            key: Key::Right,
            name: context.symbols.pick("? →", "? right"),
            hint: "key-lab-more",
        };
        return enter.map(Offer::enter).into_iter().chain([less, more]).collect();
    }

    let has_result = lab.follower.trouble().is_some_and(|it| it.watch.has_ended())
        && lab.follower.runs().last_plan().is_some()
        && !is_secret(&active.session);
    let again =
        has_result.then_some(Offer { key: Key::RunAgain, name: "? a", hint: "key-lab-again" });
    let repair =
        lab.undoable().map(|_| Offer { key: Key::Repair, name: "? p", hint: "key-lab-repair" });
    let save = has_result.then_some(Offer { key: Key::SaveRun, name: "? s", hint: "key-lab-save" });
    let lesson = lesson(context, active).map(|_| Offer {
        key: Key::Lesson,
        name: "? l",
        hint: "key-lab-lesson",
    });
    // A narrow footer has room only for the first.
    let [first, second] = if cure(lab).is_some() { [repair, again] } else { [again, repair] };
    [enter.map(Offer::enter), first, second, lesson, save, has_result.then_some(Offer::REPORT)]
        .into_iter()
        .flatten()
        .collect()
}
