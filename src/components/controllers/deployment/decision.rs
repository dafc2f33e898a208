//! Decides the next steps for a Deployment from the state of its ReplicaSets.
//!
//! Models `pkg/controller/deployment/deployment_controller.go`, `syncDeployment`, without its
//! calls.

use std::sync::Arc;

use podlab_model::Meta;
use podlab_model::apps::{Deployment, DeploymentStatus};

use super::conditions::{self, PROGRESSING, condition, progress_reason, reason};
use super::recreate::{self, Phase};
use super::replica_sets::View;
use super::status::{is_complete, progress_deadline};
use super::step::{Decision, Finish, Step};
use super::{bounds, revision, rolling, scaling};

/// Decides what to do. `old_pods`: a Pod of an old ReplicaSet is still running.
#[must_use]
pub(crate) fn decide(view: &View, old_pods: bool) -> Decision {
    let mut view = view.clone();
    if view.deployment.metadata.is_terminating() {
        return Decision { steps: revision::sync(&mut view), finish: Finish::Counts };
    }

    let mut steps = Vec::new();
    if let Some(deployment) = with_pause_condition(&view) {
        view.deployment = Arc::new(deployment);
        steps.push(Step::Write(Arc::clone(&view.deployment)));
    }
    steps.extend(revision::sync(&mut view));

    // A paused Deployment still scales; it only starts and advances no rollout.
    if is_paused(&view.deployment) {
        steps.extend(scaling::plan(&view));
        steps.extend(rolling::surplus_history(&view));
        return Decision { steps, finish: Finish::Counts };
    }

    // A change of `spec.replicas` is handled first, and the rollout goes on in the next sync.
    if scaling::is_scaling_event(&view) {
        steps.extend(scaling::plan(&view));
        return Decision { steps, finish: Finish::Counts };
    }

    let rollout = if bounds::is_rolling(&view.deployment) {
        rolling_update(&mut view)
    } else {
        recreate(&view, old_pods)
    };

    // The history is trimmed only when the rollout is complete, so a stuck one can be rolled back.
    let waits = rollout.is_empty();
    steps.extend(rollout);
    let nothing = DeploymentStatus::default();
    if waits && is_complete(&view.deployment, view.deployment.status.as_ref().unwrap_or(&nothing)) {
        steps.extend(rolling::surplus_history(&view));
    }
    Decision { steps, finish: Finish::Rollout }
}

#[must_use]
pub fn is_paused(deployment: &Deployment) -> bool {
    deployment.spec.as_ref().is_some_and(|spec| spec.paused == Some(true))
}

fn rolling_update(view: &mut View) -> Vec<Step> {
    if view.new.is_some() {
        return rolling::plan(view);
    }

    let new = revision::new_replica_set(view);
    let create = Step::Create(Box::new(new.clone()));

    // The old ReplicaSets can be scaled down in the same sync.
    view.new = Some(Arc::new(new));
    let mut steps = vec![create];
    steps.extend(rolling::plan(view));
    steps
}

fn recreate(view: &View, old_pods: bool) -> Vec<Step> {
    match recreate::phase(view, old_pods) {
        Phase::ScaleDown(steps) => steps,
        // The sync comes again when the last old Pod is gone.
        Phase::Wait => Vec::new(),
        Phase::ScaleUp if view.new.is_none() => {
            vec![Step::Create(Box::new(revision::new_replica_set(view)))]
        }
        Phase::ScaleUp => recreate::scale_up(view),
    }
}

/// The Deployment with a condition that it was paused or resumed; `None` when the condition is
/// right.
fn with_pause_condition(view: &View) -> Option<Deployment> {
    // The condition exists so that a pause does not count against the progress deadline.
    progress_deadline(&view.deployment)?;
    let reason = progress_reason(&view.deployment);
    let (new_reason, message) = match (is_paused(&view.deployment), reason) {
        // A pause does not replace the condition of a rollout that has timed out.
        (_, reason::TIMED_OUT) | (true, reason::PAUSED) => return None,
        (true, _) => (reason::PAUSED, "Deployment is paused"),
        (false, reason::PAUSED) => (reason::RESUMED, "Deployment is resumed"),
        (false, _) => return None,
    };

    let mut deployment = (*view.deployment).clone();
    let progressing = condition(PROGRESSING, "Unknown", new_reason, message, view.now);
    conditions::set(deployment.status.get_or_insert_default(), progressing);
    Some(deployment)
}
