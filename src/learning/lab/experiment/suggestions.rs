//! podlab's own protections, as variants of an experiment.

use std::cmp::Reverse;

use podlab_cluster::{Cluster, Fault};
use podlab_engine::Sort;
use podlab_scenario::failure::{self, Change, Plan, Protection, Survey};
use podlab_scenario::schedule::Deed;
use podlab_scenario::variant::{VARIANTS_MAX, Variant};

use super::variants::{Column, strikes};
use super::{Item, Programme};
use crate::account::HarmKind;

/// The entries that are worth a protection, the worst first.
#[must_use]
pub fn harmful(played: &Programme) -> Vec<&Item> {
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

/// A column for each protection against the harmful entries. `name` puts one into words.
#[must_use]
pub fn columns(
    played: &Programme,
    settled: &Cluster,
    name: &dyn Fn(&Plan, &Protection) -> String,
) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    for item in harmful(played) {
        let Some(plan) = item.plan().cloned().or_else(|| nearest_plan(item, played, settled))
        else {
            continue;
        };
        let is_more = |masters: u32| masters > settled.spec().control_planes;
        for protection in plan
            .failure
            .protections
            .iter()
            .filter(|it| it.after.is_none() && it.masters.is_none_or(is_more))
        {
            let variant = variant(&plan, protection, name(&plan, protection));
            if columns.len() == VARIANTS_MAX
                || columns.iter().flat_map(|it| &it.variant).any(|it| it.name == variant.name)
            {
                continue;
            }

            // The preparation of a failure would overwrite the protection, so that follows it.
            let (mut strikes, mut applied) = (strikes(played), variant.clone());
            if !plan.failure.prepare.is_empty() {
                applied = Variant::default();
                for (_, repeat) in strikes
                    .iter_mut()
                    .filter(|(index, _)| played.items[**index].cue.entry == item.cue.entry)
                {
                    repeat.changes = plan.commands(&protection.run);
                }
            }
            let mut column = Column::of(&applied, strikes, played, settled);
            (column.variant, column.is_suggested) = (Some(variant), true);
            columns.push(column);
        }
    }
    columns
}

/// A command or a fault has no protections of its own, and borrows those of a like failure.
fn nearest_plan(item: &Item, played: &Programme, settled: &Cluster) -> Option<Plan> {
    let account = item.account()?;
    let has =
        |is_such: fn(&HarmKind) -> bool| account.outcome.harms.iter().any(|it| is_such(&it.kind));
    if has(|it| matches!(it, HarmKind::NoChanges { .. })) {
        return Plan::new(failure::find(&played.scenario, "master-down").ok()?, settled, None).ok();
    }

    let name = match item.cue.deed {
        Deed::Fault(Fault::KillContainer { .. } | Fault::DeletePod { .. }) => "sigterm",
        Deed::Fault(_) => "node-down",
        _ if has(|it| matches!(it, HarmKind::Crashed { .. })) => "crash-loop",
        _ => "sigterm",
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
            Change::Command(_) => {
                variant.commands.extend(plan.commands(std::slice::from_ref(change)))
            }
        }
    }
    variant
}
