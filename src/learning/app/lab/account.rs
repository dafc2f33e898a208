//! The pane with the account of the last failure, and the comparison of its protections.

use podlab_lab::{Account, Comparison, Conclusion, Ending};
use podlab_scenario::failure::{Change, Plan, Protection};
use podlab_session::Session;

use super::chart::Chart;
use super::pane::{LabBlock, Offer, Pane};
use super::report::Report;
use super::state::Lab;
use super::{programme, words};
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

    if let Some((plan, comparison)) = lab.plan().zip(ended_comparison(lab)) {
        blocks.extend(chart(context, lab, plan, comparison));
    }
    if let Some(plan) = cure(lab) {
        blocks.push(LabBlock::say(context.text("lab-cure"), Meaning::Muted));
        blocks.push(LabBlock::commands(&plan.commands(&plan.failure.undo)));
    }
    blocks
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
    ended_comparison(lab).filter(|it| !matches!(it.conclusion(), Some(Conclusion::Harmless)))
}

fn chart(context: &Context<'_>, lab: &Lab, plan: &Plan, comparison: &Comparison) -> Vec<LabBlock> {
    let Chart { heading, measure, bars, conclusion, is_needless } =
        Chart::new(context.locale, plan, comparison);
    let conclusion = conclusion.map(|it| LabBlock::Paragraph { sentences: vec![it] });
    if is_needless {
        return Vec::from_iter(conclusion);
    }

    let mut blocks = vec![LabBlock::ChartHeading { title: heading, measure }];
    for (place, bar) in bars.into_iter().enumerate() {
        let index = place.checked_sub(1);
        let chosen = lab.chosen_protection().filter(|_| index == lab.protection);
        blocks.push(LabBlock::Bar { index, bar, is_chosen: chosen.is_some() });
        blocks.extend(chosen.into_iter().flat_map(|protection| changes(context, plan, protection)));
    }
    blocks.extend(conclusion);
    blocks
}

fn changes(context: &Context<'_>, plan: &Plan, protection: &Protection) -> Vec<LabBlock> {
    let changes = protection.run.iter().map(|change| match change {
        Change::Edit(edit) => LabBlock::Manifest { text: plan.manifest(edit) },
        Change::Command(_) => LabBlock::commands(&plan.commands(std::slice::from_ref(change))),
    });
    let remark = protection
        .masters
        .map(|_| LabBlock::say(context.text("lab-only-compared"), Meaning::Muted));
    let explanation = (!protection.say.is_empty())
        .then(|| LabBlock::say(context.read(&protection.say).to_owned(), Meaning::Text));
    explanation.into_iter().chain(changes).chain(remark).collect()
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
pub fn on_enter(active: &ActiveSession) -> Option<OnEnter> {
    let lab = &active.view.lab;
    match lab.follower.trouble() {
        _ if active.session.is_in_the_past() => Some(OnEnter::ReturnToPresent),
        _ if let Some(shown) = programme::shown(active) => {
            (!shown.is_over()).then_some(OnEnter::Skip)
        }
        _ if lab.repairs.is_under_way() => None,
        Some(trouble) if !is_secret(&active.session) && !active.session.lesson().is_behind() => {
            let can_apply = lab.chosen_protection().is_some_and(|it| it.masters.is_none());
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
    let enter = on_enter(active).map(|effect| match effect {
        OnEnter::ReturnToPresent => "key-present",
        OnEnter::Skip => "key-lab-skip",
        OnEnter::Apply => "key-lab-apply",
        OnEnter::ReturnToStory => "key-back-to-story",
    });
    let undo = active.view.lab.undoable().map(|_| Offer {
        key: Key::Undo,
        name: "esc u",
        hint: "key-lab-undo",
    });
    let lesson = lesson(context, active).map(|_| Offer {
        key: Key::Lesson,
        name: "esc l",
        hint: "key-lab-lesson",
    });
    [enter.map(Offer::enter), undo, lesson].into_iter().flatten().collect()
}
