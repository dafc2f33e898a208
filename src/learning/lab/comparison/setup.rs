//! Puts a fix in place in a copy of a running cluster, and waits until that serves again.

use std::sync::Arc;

use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::ObjectKey;
use podlab_scenario::Scenario;
use podlab_scenario::assumptions::markers;
use podlab_scenario::failure::{Plan, Progress, Script, Starter};
use podlab_scenario::player::Player;

use crate::account::COMMAND_TIME_MAX;
use crate::recorder::is_rolled_out;
use crate::recording::Secrets;
use crate::trial::{LabError, STEPS_MAX};

/// For so long the script waits for its rollout.
const ROLLOUT_TIMEOUT: SimDuration = SimDuration::from_secs(5 * 60);
/// A copy serves again when it has lost nothing for this long. A request takes 2 s to time out.
const SERVING_TIME: SimDuration = SimDuration::from_secs(3);
/// The fix may be the reason why it never does.
const SERVING_WAIT_MAX: SimDuration = SimDuration::from_secs(3 * 60);

#[derive(Clone)]
pub(crate) enum Setup {
    RollingOut(Box<Rollout>),
    Ready(Box<Cluster>),
}

#[derive(Clone)]
pub(crate) struct Rollout {
    player: Player,
    scenario: Arc<Scenario>,
    script: u64,
    workload: Option<ObjectKey>,
    /// Until it has been checked that their workloads still run on the node that the failure hits.
    unplaced: Vec<Plan>,
    /// The indices of the loads that were served before.
    served: Vec<usize>,
    started_at: SimTime,
    last_step: u64,
}

impl Setup {
    pub(super) fn by_script(
        scenario: &Arc<Scenario>,
        cluster: &Cluster,
        plan: &Plan,
        script: Script,
    ) -> Self {
        let mut copy = cluster.clone();
        copy.restore_workstation_programs();
        let number = start(script, &mut copy);

        Self::RollingOut(Box::new(Rollout {
            player: Player::new(scenario, copy, Vec::new()),
            scenario: Arc::clone(scenario),
            script: number,
            unplaced: vec![plan.clone()],
            workload: plan.site.workload_key(),
            served: (0..cluster.loads().len()).filter(|load| is_served(cluster, *load)).collect(),
            started_at: cluster.now(),
            last_step: cluster.steps() + STEPS_MAX,
        }))
    }

    /// The script also changes the workloads of these plans.
    pub(super) fn placing(mut self, others: &[Plan]) -> Self {
        if let Self::RollingOut(rollout) = &mut self {
            rollout.unplaced.extend_from_slice(others);
        }
        self
    }

    /// Handles about this many steps of the simulation.
    pub(super) fn advance(&mut self, steps: u64) -> Result<(), LabError> {
        let Self::RollingOut(rollout) = self else { return Ok(()) };
        let pause_at = rollout.player.cluster().steps().saturating_add(steps);
        while !rollout.is_done()? {
            if rollout.player.cluster().steps() >= pause_at {
                return Ok(());
            }
            rollout.player.run_for(SimDuration::from_secs(1));
        }

        let mut cluster = rollout.player.cluster().clone();
        while let Some(plan) = rollout.unplaced.pop() {
            let Some(script) = Script::to_return_to_node(&plan, &cluster) else { continue };
            (rollout.script, rollout.started_at) = (start(script, &mut cluster), cluster.now());
            rollout.player = Player::new(&rollout.scenario, cluster, Vec::new());
            return Ok(());
        }

        // The rollout may have cost a database its marker.
        if stand_ins::assumed(&cluster).is_some() {
            markers::store(&mut cluster);
        }
        *self = Self::Ready(cluster.into());
        Ok(())
    }
}

impl Rollout {
    fn is_done(&self) -> Result<bool, LabError> {
        let cluster = self.player.cluster();
        let elapsed = cluster.now().since(self.started_at);
        let is_stuck = |key: &&ObjectKey| {
            elapsed >= ROLLOUT_TIMEOUT
                && cluster.object(key).is_some_and(|workload| !is_rolled_out(&workload))
        };

        match Progress::of(cluster, self.script) {
            _ if cluster.steps() >= self.last_step => Err(LabError::TooMuchWork),
            Progress::Refused(error) => Err(match self.workload.as_ref().filter(is_stuck) {
                Some(key) => LabError::NotRolledOut(Arc::clone(&key.name)),
                None => LabError::Refused(Secrets::of(cluster).hide(&error)),
            }),
            Progress::Preparing | Progress::Running if elapsed >= COMMAND_TIME_MAX => {
                Err(LabError::NeverBegins)
            }
            Progress::Preparing | Progress::Running => Ok(false),
            Progress::Done | Progress::CheckFailed(_) => Ok(elapsed >= SERVING_WAIT_MAX
                || self.served.iter().all(|load| is_served(cluster, *load))),
        }
    }
}

/// Returns the number of the script.
fn start(script: Script, cluster: &mut Cluster) -> u64 {
    let number = Script::next_number(cluster, Starter::Learner);
    cluster.submit(script.into_input(cluster, Starter::Learner));
    number
}

fn is_served(cluster: &Cluster, load: usize) -> bool {
    cluster.loads()[load].last_failure().is_none_or(|(at, _)| at + SERVING_TIME <= cluster.now())
}
