//! The Fixes tab: the same failure with each fix, and the user's earlier runs.

use podlab_lab::{Comparison, Conclusion};
use podlab_scenario::failure::{Change, Plan};

use super::history::History;
use super::scene::Scene;
use crate::button::Key;
use crate::context::Context;
use crate::markup::lab_pane::{LabBlock, Offer, Pane};
use crate::outcome::chart::Chart;
use crate::outcome::{runs, words};
use crate::secrets::hides_results;
use crate::state::active_session::ActiveSession;
use crate::state::lab::dial::{Dial, Reading};
use crate::state::lab::fix_tests;
use crate::symbols::Meaning;

#[must_use]
pub fn pane(scene: &Scene<'_>) -> Pane {
    let context = &scene.context;
    let Some(plan) = scene.active.view.lab.plan().filter(|_| !scene.is_secret()) else {
        let id = if scene.is_secret() { "said-not-in-puzzle" } else { "dashboard-prevent-empty" };
        let blocks = vec![LabBlock::say(context.text(id), Meaning::Muted)];
        return Pane { title: context.text("dashboard-tab-prevent"), blocks, ..Pane::default() };
    };
    let title = words::title(context.locale, &plan.failure).to_owned();
    Pane { title, blocks: of_failure(scene), offers: offers(scene), ..Pane::default() }
}

/// What can be done with the chosen fix, or else with the result of the failure.
fn offers(scene: &Scene<'_>) -> Vec<Offer> {
    let (context, lab) = (&scene.context, &scene.active.view.lab);
    let mut offers = Vec::new();
    if let Some(dial) = &lab.protection {
        let hint = if dial.protection.after.is_some() { "key-lab-apply" } else { "key-lab-try" };
        let can_apply = dial.protection.masters.is_none() || can_change_masters(context);
        offers.extend(can_apply.then(|| Offer::enter(hint)));
        if dial.reading().is_some() {
            offers.extend([
                Offer::of(Key::Left, "key-lab-less"),
                Offer::of(Key::Right, "key-lab-more"),
            ]);
        }
        return offers;
    }

    if lab.live.last_failure().is_some_and(|item| item.is_over()) {
        offers.push(Offer::of(Key::RunAgain, "key-lab-again"));
        offers.push(Offer::of(Key::SaveRun, "key-lab-save"));
        offers.push(Offer::of(Key::SaveReport, "key-lab-report"));
    }
    offers.extend(lesson(context).map(|_| Offer::of(Key::Lesson, "key-lab-lesson")));
    offers
}

/// The lesson of the latest failure, where the learner is free to go there.
#[must_use]
pub fn lesson<'a>(context: &Context<'a>) -> Option<&'a str> {
    let active = context.active?;
    let name = active.view.lab.plan()?.failure.lesson.as_deref()?;
    let is_free =
        context.class.is_none() && !active.view.is_only_lesson && !hides_results(&active.session);
    (is_free && name != active.session.scenario().name()).then_some(name)
}

/// The user's runs of the latest failure side by side, and then its tested fixes.
fn of_failure(scene: &Scene<'_>) -> Vec<LabBlock> {
    let (context, lab) = (&scene.context, &scene.active.view.lab);
    let Some(plan) = lab.plan() else { return Vec::new() };

    let mut blocks = Vec::new();
    if let Some(Chart { heading, measure, bars, conclusion, .. }) =
        runs::chart(context.locale, lab.live.runs(), plan)
    {
        blocks.push(LabBlock::ChartHeading { title: heading, measure });
        blocks.extend(bars.into_iter().map(|bar| LabBlock::Bar {
            index: None,
            bar,
            is_chosen: false,
        }));
        blocks.extend(conclusion.map(|it| LabBlock::Paragraph { sentences: vec![it] }));
    }
    blocks.extend(
        runs::edits(context.locale, &lab.live, scene.cluster)
            .map(|text| LabBlock::say(text, Meaning::Accent)),
    );

    let say = |id| LabBlock::say(context.text(id), Meaning::Muted);
    let is_retry = lab.live.last_failure().is_some_and(|item| item.retry.is_some());
    match lab.comparison() {
        // A fix has worked, so the run before it is the one to compare with.
        Some(comparison)
            if is_retry && matches!(comparison.conclusion(), Some(Conclusion::Harmless)) =>
        {
            let sentences = History::of(scene).featured().map(|row| row.result(scene));
            blocks.extend(sentences.map(|sentences| LabBlock::Paragraph { sentences }));
        }
        Some(comparison) => blocks.extend(chart(context, scene.active, plan, comparison)),
        None if lab.fix_tests.is_incomplete(&lab.live) => {
            blocks.push(say("dashboard-testing-fixes"));
            let titles =
                plan.failure.protections.iter().map(|fix| plan.fill(context.read(&fix.title)));
            blocks.extend(
                (1..)
                    .zip(titles)
                    .map(|(number, title)| LabBlock::Remark { text: format!("{number}) {title}") }),
            );
        }
        None if fix_tests::plan(&lab.live).is_some() => {
            blocks.push(say("dashboard-fixes-untested"))
        }
        None => blocks.push(say("dashboard-no-fixes")),
    }
    blocks
}

fn chart(
    context: &Context<'_>,
    active: &ActiveSession,
    plan: &Plan,
    comparison: &Comparison,
) -> Vec<LabBlock> {
    let Chart { heading, measure, bars, remarks, conclusion, is_needless, .. } =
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
    blocks.extend(remarks.into_iter().map(|text| LabBlock::Remark { text }));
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
