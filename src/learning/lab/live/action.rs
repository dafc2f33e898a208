//! Follows one action of the user from its first command until its result is final.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::failure::{self, Plan, Progress, Symptom};

use super::footprint::{Change, Footprint, Presence};
use super::setup::Difference;
use super::steps::{self, Step, StepKind};
use crate::account::{Act, CALM, Ending, Replay};
use crate::experiment::{Item, Stage};
use crate::recording::{Recording, Subject};

/// A typed command that fails within this time without a write was refused, and is not listed.
const REFUSAL_TIME: SimDuration = SimDuration::from_secs(2);

/// How far a row of the history has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// An entry of the timeline that is not due yet.
    #[default]
    Coming,
    /// Its commands are running.
    Running,
    /// It is still in effect, or what it has broken has not recovered.
    Active,
    /// Nothing of it is left, but its result may still change.
    Settling,
    Repaired,
    Finished,
    /// One of its commands has failed.
    Refused,
}

/// A failure that was injected again, to see what a change does.
#[derive(Clone, Debug)]
pub struct Retry {
    /// When the run before it began, unless that was in another cluster.
    pub earlier_at: Option<SimTime>,
    pub changes: Vec<Difference>,
}

#[derive(Clone)]
pub(super) struct Action {
    pub(super) item: Item,
    /// The index of its act.
    pub(super) act: usize,
    pub(super) is_listed: bool,
    pub(super) plan: Option<Arc<Plan>>,
    pub(super) footprint: Footprint,
    repair: Repair,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Repair {
    /// It has left nothing that could be repaired.
    Needless,
    Due,
    /// With the number of the script.
    Running(u64),
    Refused,
    /// By its own repair, or by any other command.
    Done,
}

impl Action {
    /// `repaired` is the index of the action that it repairs. Its impact is then part of that one's.
    pub(super) fn begin(
        step: Step,
        plan: Option<Arc<Plan>>,
        replay: Option<Replay>,
        repaired: Option<usize>,
        stage: &mut Stage<'_>,
    ) -> Self {
        let mut footprint = Footprint::default();
        let full = plan.as_ref().filter(|plan| plan.failure.symptom == Some(Symptom::VolumeFull));
        if let Some((claim, user)) =
            full.and_then(|plan| plan.target.clone().zip(plan.site.focus()))
        {
            footprint.add_full_claim(claim, user);
        }

        let (act, is_listed) = (stage.acts.len(), step.kind != StepKind::Typed);
        let item = Item::of_step(step, plan.clone(), replay, repaired.is_some(), stage);
        Self { item, act, is_listed, plan, footprint, repair: Repair::Needless }
    }

    fn step(&self) -> &Step {
        self.item.step().expect("an action is made from a step")
    }

    pub(super) fn at(&self) -> SimTime {
        self.step().at
    }

    /// The failure, while it is in effect and nobody is repairing it.
    pub(super) fn broken(&self) -> Option<&Arc<Plan>> {
        self.plan.as_ref().filter(|_| matches!(self.repair, Repair::Due | Repair::Refused))
    }

    pub(super) fn can_repair(&self, recording: &Recording, is_api_served: bool) -> bool {
        let is_read_only = recording
            .find(&Subject::Api)
            .is_some_and(|lane| recording[lane].last().state.is_unwell());
        self.broken().is_some()
            && self.footprint.is_reachable(recording, is_read_only || !is_api_served)
    }

    pub(super) fn was_repair_refused(&self) -> bool {
        self.repair == Repair::Refused
    }

    /// A script names what it changes. A typed command may have it in a file.
    pub(super) fn may_have_made(&self, change: &Change) -> bool {
        let Step { kind, commands, .. } = self.step();
        let mentions = |word: &str| commands.iter().any(|command| command.contains(word));
        match (change, kind) {
            (Change::Fault(_), _) => mentions("fault "),
            (Change::Write { .. }, StepKind::Typed) => true,
            (Change::Write { key, .. }, _) => mentions(&key.name) || mentions("--all"),
        }
    }

    pub(super) fn begin_repair(&mut self, at: SimTime, script: u64, stage: &mut Stage<'_>) {
        self.repair = Repair::Running(script);
        self.item.begin_repair(at, script, &mut stage.acts[self.act]);
    }

    /// Takes it off the list, because it has done nothing.
    pub(super) fn discard(&mut self, acts: &mut [Act]) {
        let act = &mut acts[self.act];
        (act.only_looks, act.replay) = (true, None);
        act.closed_at = Some(act.at);
        act.done_at = act.closed_at;
        (self.is_listed, self.item.closed_at) = (false, act.closed_at);
    }

    /// Call this after each observation. `later` are the actions after it.
    pub(super) fn follow(
        &mut self,
        cluster: &Cluster,
        recording: &Recording,
        later: &[Self],
        acts: &mut [Act],
    ) {
        if self.item.is_final() {
            return;
        }
        if self.plan.is_none() && acts[self.act].done_at.is_none() {
            self.follow_commands(cluster, recording, acts);
        }

        let act = &mut acts[self.act];
        self.follow_repair(cluster, recording, later, act);
        self.item.standing = self.standing(act);
        // A repair has no result of its own.
        if act.only_looks && act.done_at.is_some() {
            self.close(act, cluster.now());
        }
    }

    fn follow_commands(&mut self, cluster: &Cluster, recording: &Recording, acts: &mut [Act]) {
        let (now, at) = (cluster.now(), self.at());
        let has_ended = match self.step().kind {
            StepKind::Fault(_) => now > at,
            StepKind::Script { number, .. } => match Progress::of(cluster, number) {
                Progress::Preparing | Progress::Running => false,
                Progress::Done => true,
                Progress::Refused(error) | Progress::CheckFailed(error) => {
                    self.item.refusal = Some(recording.secrets.hide(&error));
                    true
                }
            },
            StepKind::Typed => {
                let ending = steps::ending_of(cluster, self.step());
                let is_refused = ending
                    .is_some_and(|ending| !ending.is_success && ending.at.since(at) < REFUSAL_TIME);
                if is_refused && self.footprint.is_empty() {
                    return self.discard(acts);
                }
                self.is_listed = ending.is_some() || now.since(at) >= REFUSAL_TIME;
                ending.is_some()
            }
        };
        acts[self.act].done_at = has_ended.then_some(now);
    }

    fn follow_repair(
        &mut self,
        cluster: &Cluster,
        recording: &Recording,
        later: &[Self],
        act: &mut Act,
    ) {
        if let Repair::Running(script) = self.repair {
            self.repair = match Progress::of(cluster, script) {
                Progress::Preparing | Progress::Running => return,
                Progress::Done => Repair::Done,
                Progress::Refused(_) | Progress::CheckFailed(_) => Repair::Refused,
            };
            act.awaits_repair = false;
        }
        if self.repair == Repair::Done {
            return;
        }

        let is_overwritten = later.iter().any(|other| {
            other.repair != Repair::Done
                && other.is_repairable()
                && other.footprint.overlaps(&self.footprint)
        });
        let has_recovered =
            self.item.account().is_some_and(|it| it.outcome.recovered_after.is_some());
        let is_in_effect = match self.footprint.presence(cluster, recording) {
            _ if is_overwritten => true,
            // A command has no repair that would be offered too early.
            _ if self.plan.is_none() && self.footprint.awaits_deletion(cluster) => true,
            Presence::Intact => true,
            // The user has set another value, which may or may not work.
            Presence::Altered => !has_recovered,
            Presence::Gone => false,
            // Only the author of a failure knows what its commands do.
            Presence::Unknown => self.plan.as_ref().is_some_and(|plan| {
                !failure::built_in().iter().any(|known| known.name == plan.failure.name)
            }),
        };

        if is_in_effect && self.is_repairable() && self.repair == Repair::Needless {
            self.repair = Repair::Due;
        } else if !is_in_effect && act.done_at.is_none() {
            self.repair = Repair::Needless;
        } else if !is_in_effect
            && (self.broken().is_some() || self.plan.is_none() && self.footprint.has_marks())
        {
            self.repair = Repair::Done;
            act.repairs.push(cluster.now());
        }
    }

    fn is_repairable(&self) -> bool {
        self.plan.as_ref().is_some_and(|plan| !plan.failure.undo.is_empty())
    }

    fn standing(&self, act: &Act) -> Standing {
        let has_effects = self.item.account().is_some_and(|account| account.settled_at.is_none());
        match self.repair {
            Repair::Due | Repair::Refused | Repair::Running(_) => Standing::Active,
            Repair::Done => Standing::Repaired,
            _ if self.item.refusal.is_some() || self.item.error().is_some() => Standing::Refused,
            _ if act.done_at.is_none() => Standing::Running,
            _ if has_effects => Standing::Active,
            _ => Standing::Settling,
        }
    }

    /// Call this when its account has been worked out for the instant `at`.
    pub(super) fn close_if_over(&mut self, act: &mut Act, at: SimTime, is_overlapped: bool) {
        self.item.standing = self.standing(act);
        let Some(done_at) = act.done_at.map(|done_at| done_at.max(act.last_at())) else { return };
        if !matches!(self.repair, Repair::Needless | Repair::Done) || at < done_at {
            return;
        }
        let Some(account) = self.item.account() else {
            return self.close(act, at);
        };

        let is_repaired = self.repair == Repair::Done;
        let quiet_since = account.settled_at.map(|settled_at| settled_at.max(done_at));
        match account.ending() {
            Some(Ending::Recovered { .. }) => self.close(act, at),
            Some(_) if is_repaired => self.close(act, at),
            // Requests that still fail have another cause.
            None if is_repaired
                && is_overlapped
                && quiet_since.is_some_and(|since| at >= since + CALM) =>
            {
                self.item.end_account(quiet_since.unwrap_or(at));
                self.close(act, at);
            }
            _ => {}
        }
    }

    fn close(&mut self, act: &mut Act, at: SimTime) {
        (act.closed_at, self.item.closed_at) = (Some(at), Some(at));
        if !matches!(self.item.standing, Standing::Repaired | Standing::Refused) {
            self.item.standing = Standing::Finished;
        }
    }
}
