//! The fixes that podlab tries for an experiment: *why*'s remedies for what is still unhealthy at
//! the end, and the stock protections against the harm that was observed.

use std::cmp::Reverse;

use podlab_cluster::{Cluster, Fault};
use podlab_engine::Sort;
use podlab_explain::diagnosis::Message;
use podlab_scenario::failure::{self, Change, Plan, Protection, Survey};
use podlab_scenario::schedule::Deed;
use podlab_scenario::variant::{VARIANTS_MAX, Variant};

use crate::account::HarmKind;
use crate::experiment::{Item, Programme};

/// Where a suggestion comes from, so that a face can name it.
pub enum Origin<'a> {
    Remedy(&'a Message),
    Protection(&'a Plan, &'a Protection),
}

/// Whether the run has shown anything that a fix could improve.
#[must_use]
pub fn are_worthwhile(played: &Programme) -> bool {
    !played.remedies.is_empty() || !harmful(played).is_empty()
}

/// The entries that are worth a protection, the worst first.
fn harmful(played: &Programme) -> Vec<&Item> {
    let has_missed = |item: &Item| item.verdicts().iter().any(|it| !it.is_met());
    let mut items = Vec::from_iter(played.items.iter().filter(|item| {
        item.account().is_some_and(|it| has_missed(item) || it.outcome.damage().next().is_some())
            && !item.only_looks()
    }));
    items.stable_sort_by_key(|it| {
        Reverse((has_missed(it), it.account().map(|it| it.outcome.requests_lost.own)))
    });
    items
}

#[must_use]
pub fn of(
    played: &Programme,
    settled: &Cluster,
    name: &dyn Fn(Origin<'_>) -> String,
) -> Vec<Variant> {
    let remedies = played.remedies.iter();
    let mut variants = Vec::from_iter(remedies.map(|(advice, variant)| Variant {
        name: name(Origin::Remedy(advice)),
        ..variant.clone()
    }));

    // Undoing the failure is not a fix, so the cures are left out.
    let is_fix = |protection: &&Protection| {
        protection.after.is_none()
            && protection.masters.is_none_or(|count| count > settled.spec().control_planes)
    };
    for item in harmful(played) {
        let Some(plan) = item.plan().cloned().or_else(|| nearest_plan(item, played, settled))
        else {
            continue;
        };
        for protection in plan.failure.protections.iter().filter(is_fix) {
            variants.push(variant(&plan, protection, name(Origin::Protection(&plan, protection))));
        }
    }

    // A printed suggestion has no values of Secrets, and could then not be pasted.
    let secrets = &played.recording().secrets;
    let mut chosen: Vec<Variant> = Vec::new();
    for variant in variants {
        let text = serde_json::json!(variant).to_string();
        let has_secret = secrets.hide(&text) != text
            || variant.patches.iter().any(|patch| patch["kind"] == "Secret");
        if !has_secret
            && chosen.len() < VARIANTS_MAX
            && chosen.iter().all(|other| other.name != variant.name)
        {
            chosen.push(variant);
        }
    }
    chosen
}

/// A command or a fault has no protections of its own, and borrows those of a failure that does the
/// same harm. A Pod that cannot start has no such failure, and is left to *why*.
fn nearest_plan(item: &Item, played: &Programme, settled: &Cluster) -> Option<Plan> {
    let account = item.account()?;
    let has =
        |is_such: fn(&HarmKind) -> bool| account.outcome.harms.iter().any(|it| is_such(&it.kind));
    if has(|it| matches!(it, HarmKind::NoChanges { .. })) {
        return Plan::new(failure::find(&played.scenario, "master-down").ok()?, settled, None).ok();
    }

    let name = match item.cue.deed {
        Deed::Fault(Fault::KillContainer { .. }) => "crash",
        Deed::Fault(Fault::DeletePod { .. }) => "sigterm",
        Deed::Fault(_) => "node-down",
        _ if has(|it| matches!(it, HarmKind::Crashed { .. })) => "crash-loop",
        _ if account.outcome.stop.is_some() => "sigterm",
        _ => return None,
    };
    let survey = Survey::around(settled, account.focus.as_ref()?);
    Plan::choices(failure::find(&played.scenario, name).ok()?, settled, &survey, 1).ok()?.pop()
}

fn variant(plan: &Plan, protection: &Protection, name: String) -> Variant {
    let mut variant = Variant { name, ..Variant::default() };
    variant
        .cluster
        .extend(protection.masters.map(|count| ("controlPlanes".to_owned(), count.into())));
    for change in &protection.run {
        match change {
            Change::Edit(edit) => variant.patches.push(plan.patch(edit)),
            Change::Command(_) => variant.run.extend(plan.commands(std::slice::from_ref(change))),
        }
    }
    variant
}
