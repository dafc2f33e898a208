//! Scales a Deployment, also during a rollout: all its ReplicaSets are scaled in proportion.
//!
//! Models `pkg/controller/deployment/sync.go`, `scale`.

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::apps::ReplicaSet;

use super::annotations::{DESIRED_REPLICAS, MAX_REPLICAS, number};
use super::bounds;
use super::replica_sets::{View, available, by_creation, replicas};
use super::step::Step;

/// Whether `spec.replicas` has changed since the ReplicaSets were scaled.
#[must_use]
pub(crate) fn is_scaling_event(view: &View) -> bool {
    let wanted = bounds::replicas(&view.deployment);
    view.active().filter_map(|rs| number(rs, DESIRED_REPLICAS)).any(|desired| desired != wanted)
}

#[must_use]
pub fn plan(view: &View) -> Vec<Step> {
    let wanted = bounds::replicas(&view.deployment);
    let active: Vec<&Arc<ReplicaSet>> = view.active().collect();
    match active[..] {
        // Scaled up from zero: the new ReplicaSet gets the Pods, or else the youngest old one.
        [] => match view.new.as_ref().or(view.old.last()) {
            Some(rs) => to_size(rs, wanted),
            None => Vec::new(),
        },
        [only] => to_size(only, wanted),
        _ if is_saturated(view) => view.old.iter().rev().flat_map(|rs| to_size(rs, 0)).collect(),
        _ if bounds::is_rolling(&view.deployment) => in_proportion(view, active),
        _ => Vec::new(),
    }
}

fn to_size(rs: &ReplicaSet, size: i32) -> Vec<Step> {
    if replicas(rs) == size { Vec::new() } else { vec![Step::scale(rs, size)] }
}

/// Whether the new ReplicaSet has all desired Pods, and they are available.
fn is_saturated(view: &View) -> bool {
    let wanted = bounds::replicas(&view.deployment);
    view.new.as_ref().is_some_and(|rs| {
        replicas(rs) == wanted
            && number(rs, DESIRED_REPLICAS) == Some(wanted)
            && available(rs) == wanted
    })
}

fn in_proportion(view: &View, mut active: Vec<&Arc<ReplicaSet>>) -> Vec<Step> {
    let wanted = bounds::replicas(&view.deployment);
    let allowed = if wanted > 0 { bounds::max_total(&view.deployment) } else { 0 };
    let to_add = allowed.wrapping_sub(view.total(replicas));

    // The largest ReplicaSet comes first. Among equals, new Pods go to the newer one and deletions
    // hit the older one.
    active.stable_sort_by(|one, two| {
        let age = by_creation(one, two);
        let newer_first = if to_add > 0 { age.reverse() } else { age };
        Reverse(replicas(one)).cmp(&Reverse(replicas(two))).then(newer_first)
    });

    let mut added = 0_i32;
    let mut sizes: Vec<i32> = Vec::new();
    for rs in &active {
        let share = share(view, rs, to_add, added);
        added = added.wrapping_add(share);
        sizes.push(replicas(rs).wrapping_add(share));
    }

    // What rounding has left over goes to the largest ReplicaSet.
    if to_add != 0
        && let Some(largest) = sizes.first_mut()
    {
        *largest = largest.wrapping_add(to_add).wrapping_sub(added).max(0);
    }

    // ReplicaSets that keep their size are written, too, for their annotations.
    active.iter().zip(sizes).map(|(rs, size)| Step::scale(rs, size)).collect()
}

/// The share of one ReplicaSet in `to_add` Pods, of which `added` are distributed already.
fn share(view: &View, rs: &ReplicaSet, to_add: i32, added: i32) -> i32 {
    let size = replicas(rs);
    if size == 0 || to_add == 0 || to_add == added {
        return 0;
    }

    let fraction = fraction(view, rs);
    let left = to_add.wrapping_sub(added);
    if to_add > 0 { fraction.min(left) } else { fraction.max(left) }
}

/// By how many Pods a ReplicaSet must change to keep its share of the total. Source:
/// `getReplicaSetFraction`.
fn fraction(view: &View, rs: &ReplicaSet) -> i32 {
    let wanted = bounds::replicas(&view.deployment);
    let size = replicas(rs);
    if wanted == 0 {
        return -size;
    }

    // The annotation has the total that the ReplicaSet was last scaled for.
    let status = view.deployment.status.as_ref().and_then(|status| status.replicas);
    let before = number(rs, MAX_REPLICAS).filter(|max| *max != 0).or(status).unwrap_or(0);
    if before == 0 {
        return 0;
    }

    let product = i64::from(size.wrapping_mul(bounds::max_total(&view.deployment)));
    let before = i64::from(before);
    // Rounded half away from zero.
    let rounded = (2 * product + product.signum() * before) / (2 * before);
    (rounded as i32).wrapping_sub(size)
}
