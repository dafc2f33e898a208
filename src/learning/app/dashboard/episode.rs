//! The latest action of the user or the timeline, and what was recorded since.

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::recording::{Line, Requests};
use podlab_lab::{Item, Step, StepKind};
use podlab_scenario::failure::{Plan, Progress, Purpose, Target};

use super::scene::Scene;

/// A step continues the one before it only within this time.
const CHAIN_GAP_MAX: SimDuration = SimDuration::from_secs(90);

pub(super) struct Episode<'a> {
    /// The first of the steps that belong together, such as a failure and its repair.
    pub(super) from: SimTime,
    /// The latest step. For a failure that is prepared first, the instant when it hit.
    pub(super) acted_at: SimTime,
    pub(super) origin: Origin<'a>,
}

#[derive(Clone, Copy)]
pub(super) enum Origin<'a> {
    User(&'a Step),
    Timeline(&'a Item),
}

impl<'a> Episode<'a> {
    /// `None` before the first action.
    pub(super) fn of(scene: &Scene<'a>) -> Option<Self> {
        let by_user = Self::of_user(scene);
        let by_timeline = Self::of_timeline(scene);
        by_user.into_iter().chain(by_timeline).max_by_key(|episode| episode.acted_at)
    }

    fn of_user(scene: &Scene<'a>) -> Option<Self> {
        let steps = scene.steps();
        let last = steps.last()?;
        let links = steps.windows(2).rev().take_while(|pair| continues(scene, &pair[0], &pair[1]));
        let first = links.last().map_or(last, |pair| &pair[0]);

        let mut episode = Self { from: first.at, acted_at: last.at, origin: Origin::User(last) };
        let is_prepared = episode.plan(scene).is_some_and(|it| !it.failure.prepare.is_empty());
        let hit_at = scene.active.view.lab.follower.account().map(|account| account.began_at);
        if let Some(at) = hit_at.filter(|at| is_prepared && (last.at..=scene.now()).contains(at)) {
            (episode.from, episode.acted_at) = (at, at);
        }
        Some(episode)
    }

    fn of_timeline(scene: &Scene<'a>) -> Option<Self> {
        let timeline = scene.active.view.lab.timeline()?;
        let start = |item: &Item| {
            item.account().map_or(timeline.started_at + item.cue.at, |account| account.began_at)
        };
        let has_acted =
            |item: &&Item| item.has_begun() && !item.only_looks() && start(item) <= scene.now();
        let item = timeline.items.iter().rfind(has_acted)?;
        Some(Self { from: start(item), acted_at: start(item), origin: Origin::Timeline(item) })
    }

    pub(super) fn step(&self) -> Option<&'a Step> {
        let Origin::User(step) = self.origin else { return None };
        Some(step)
    }

    /// The failure that the latest action injected.
    pub(super) fn plan(&self, scene: &Scene<'a>) -> Option<&'a Plan> {
        match self.origin {
            Origin::Timeline(item) => item.plan(),
            Origin::User(step) => {
                let plan = scene.active.view.lab.plan()?;
                let is_meant = step.kind == StepKind::Typed
                    && step.at <= scene.now()
                    && scene
                        .active
                        .view
                        .lab
                        .follower
                        .account()
                        .is_some_and(|it| it.began_at >= step.at);
                (is_meant || step.failure() == Some(&plan.failure.name)).then_some(&**plan)
            }
        }
    }

    pub(super) fn is_repair(&self, scene: &Scene<'_>) -> bool {
        match self.origin {
            Origin::User(step) => step.is_repair(),
            Origin::Timeline(item) => {
                item.repaired_after().is_some_and(|after| self.acted_at + after <= scene.now())
            }
        }
    }

    /// How far the script of the latest step has come.
    pub(super) fn progress(&self, scene: &Scene<'_>) -> Option<Progress> {
        let StepKind::Script { number, .. } = self.step()?.kind else { return None };
        Some(Progress::of(scene.cluster, number))
    }

    pub(super) fn lines(&self, scene: &Scene<'a>) -> &'a [Line] {
        scene.recording().map_or(&[], |it| it.lines_in(scene.period_since(self.from)))
    }

    pub(super) fn requests(&self, scene: &Scene<'_>) -> Requests {
        let period = scene.period_since(self.from);
        scene.recording().map_or_else(Requests::default, |it| it.requests_in(period))
    }
}

/// A repair continues its failure, and so do repeated actions that add up.
fn continues(scene: &Scene<'_>, earlier: &Step, later: &Step) -> bool {
    if later.at.since(earlier.at) > CHAIN_GAP_MAX {
        return false;
    }

    let is_command = |step: &Step| step.purpose() == Some(&Purpose::Command);
    let hits_master = |step: &Step| {
        let scenario = scene.active.session.scenario();
        let failure =
            step.failure().and_then(|name| podlab_scenario::failure::find(scenario, name).ok());
        failure.is_some_and(|failure| failure.target == Target::Master)
    };
    later.is_repair()
        || is_command(later) && (is_command(earlier) || earlier.failure() == Some("sigterm"))
        || hits_master(earlier) && hits_master(later)
}
