//! Which of the learner's failures have not been repaired yet, and which repairs are running.

use std::sync::Arc;

use podlab_cluster::kubectl::SCRIPTED_INVOCATIONS;
use podlab_cluster::{Cluster, Input};
use podlab_engine::SimDuration;
use podlab_scenario::failure::{self, Plan, Progress, Purpose};
use podlab_session::Session;

use crate::recording::Secrets;

#[derive(Clone, Default)]
pub struct Repairs {
    broken: Vec<Arc<Plan>>,
    running: Vec<Running>,
    refusal: Option<String>,
}

/// The script of a repair or a protection, with the failures that it repairs.
#[derive(Clone)]
struct Running {
    script: u64,
    plans: Vec<Arc<Plan>>,
}

impl Repairs {
    /// The failures that have a repair and have not had it, oldest first.
    #[must_use]
    pub fn broken(&self) -> &[Arc<Plan>] {
        &self.broken
    }

    /// Whether the script of a repair or a protection still runs.
    #[must_use]
    pub fn is_running(&self) -> bool {
        !self.running.is_empty()
    }

    /// The error of the last repair or protection, if it has failed.
    #[must_use]
    pub fn refusal(&self) -> Option<&str> {
        self.refusal.as_deref()
    }

    pub(super) fn is_broken(&self, plan: &Plan) -> bool {
        self.broken.iter().any(|it| it.is_like(plan))
    }

    /// The first plan knows what was there before, so it repairs a repeated failure too. What a
    /// lesson has broken is the learner's to repair, and is not added.
    pub(super) fn add(&mut self, plan: &Arc<Plan>, script: u64) {
        if script < SCRIPTED_INVOCATIONS && !plan.failure.undo.is_empty() && !self.is_broken(plan) {
            self.broken.push(Arc::clone(plan));
        }
    }

    /// For a failure that was cured in another way.
    pub(super) fn forget(&mut self, plan: &Plan) {
        self.broken.retain(|it| !it.is_like(plan));
    }

    /// A later failure of the same object is undone too, and first. Its own repair would bring
    /// back the earlier failure.
    pub(super) fn undone_by(&self, repair: &Purpose) -> Vec<Arc<Plan>> {
        if let Purpose::UndoAll { failure } = repair {
            let firsts = self.broken.iter().filter(|plan| plan.failure.name == *failure);
            return firsts.flat_map(|plan| self.undone_by(&Purpose::to_undo(plan))).collect();
        }

        let mut since =
            self.broken.iter().skip_while(|it| Purpose::to_undo(it) != *repair).peekable();
        let Some(first) = since.peek().copied() else { return Vec::new() };
        since.filter(|later| later.target == first.target).cloned().collect()
    }

    pub(super) fn begin(&mut self, repair: &Purpose, script: u64) {
        let plans = self.take(repair);
        self.running.push(Running { script, plans });
        self.refusal = None;
    }

    fn take(&mut self, repair: &Purpose) -> Vec<Arc<Plan>> {
        let plans = self.undone_by(repair);
        self.broken.retain(|plan| !plans.iter().any(|it| Arc::ptr_eq(it, plan)));
        plans
    }

    /// Forgets the scripts that have ended. The failures of one that was refused are broken again.
    pub(super) fn review(&mut self, cluster: &Cluster) {
        self.running.retain_mut(|Running { script, plans }| {
            let progress = Progress::of(cluster, *script);
            if let Progress::Refused(error) = &progress {
                self.refusal = Some(Secrets::of(cluster).hide(error));
                self.broken.append(plans);
            }
            matches!(progress, Progress::Preparing | Progress::Running)
        });
    }

    /// Reads the whole journal, and plans each failure again in the cluster of its time.
    pub(super) fn recall(&mut self, session: &Session) {
        for entry in session.journal().entries() {
            let Input::Script(script) = &entry.input else { continue };
            match Purpose::of(&entry.input) {
                Some(Purpose::Break { failure, site, repeat }) => {
                    let mut before = session.clone();
                    before.look_at(entry.at.saturating_sub(SimDuration::from_micros(1)));
                    let plan = failure::find(session.scenario(), &failure).and_then(|it| {
                        Plan::repeating(it, before.cluster(), site.as_deref(), repeat.as_ref())
                    });
                    if let Ok(plan) = plan {
                        self.add(&Arc::new(plan), script.number);
                    }
                }
                Some(repair) => drop(self.take(&repair)),
                None => {}
            }
        }
    }
}
