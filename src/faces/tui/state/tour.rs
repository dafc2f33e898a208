//! The loop that home plays: a node loses power, requests are lost, its Pod is replaced, and time
//! rewinds. It is a real session, with the timings of Kubernetes.

use podlab_model::Kind;
use podlab_session::Fault;

use super::active_session::ActiveSession;
use crate::action::TimeCommand;

/// The node of `assets/tour.yaml` that loses power.
pub(crate) const NODE: &str = "node-2";
/// The replicas of its Deployment.
const REPLICAS: usize = 3;
/// The speed while the node controller waits, in thousandths of real time.
const WAITING_SPEED: u64 = 12_000;
/// Each look at the past is a replay, so there are fewer of them than frames.
const REWIND_STEPS: u64 = 8;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Stage {
    #[default]
    Healthy,
    PowerLost,
    Waiting,
    Replaced,
    Rewinding,
}

impl Stage {
    /// The text id of what it shows.
    pub(crate) fn caption(self) -> &'static str {
        match self {
            Self::Healthy => "tour-healthy",
            Self::PowerLost => "tour-power-lost",
            Self::Waiting => "tour-waiting",
            Self::Replaced => "tour-replaced",
            Self::Rewinding => "tour-rewinding",
        }
    }

    /// In wall time. `Waiting` ends sooner, when the new Pod is there.
    fn micros(self) -> u64 {
        match self {
            Self::Healthy => 2_500_000,
            Self::PowerLost => 3_500_000,
            Self::Waiting => 10_000_000,
            Self::Replaced => 5_000_000,
            Self::Rewinding => 2_400_000,
        }
    }
}

#[derive(Default)]
pub(crate) struct Tour {
    pub(crate) stage: Stage,
    micros_in_stage: u64,
}

impl Tour {
    pub(super) fn advance(&mut self, active: &mut ActiveSession, wall_micros: u64) {
        self.micros_in_stage += wall_micros;
        if self.stage == Stage::Rewinding {
            self.look_back(active);
        } else {
            active.tick(wall_micros);
        }
        active.refresh();

        let pods = active.object_cache.objects(Kind::Pod, active.session.cluster()).len();
        let is_replaced = self.stage == Stage::Waiting && pods > REPLICAS;
        if is_replaced || self.micros_in_stage >= self.stage.micros() {
            self.begin_next_stage(active);
        }
    }

    fn look_back(&self, active: &mut ActiveSession) {
        let session = &mut active.session;
        let step = (self.micros_in_stage * REWIND_STEPS).div_ceil(self.stage.micros());
        let back = session.elapsed() * step.min(REWIND_STEPS) / REWIND_STEPS;

        let at = session.present().saturating_sub(back);
        if at != session.now() {
            session.look_at(at);
        }
    }

    fn begin_next_stage(&mut self, active: &mut ActiveSession) {
        let session = &mut active.session;
        self.micros_in_stage = 0;
        self.stage = match self.stage {
            Stage::Healthy => {
                session
                    .fault(Fault::NodeDown { node: NODE.into() })
                    .expect("the tour has the node");
                Stage::PowerLost
            }
            Stage::PowerLost => {
                session.pace_mut().set_speed(WAITING_SPEED);
                Stage::Waiting
            }
            Stage::Waiting => {
                session.pace_mut().set_speed(1_000);
                Stage::Replaced
            }
            Stage::Replaced => Stage::Rewinding,
            Stage::Rewinding => {
                active.apply_time_command(&TimeCommand::Rewind);
                Stage::Healthy
            }
        };
        active.refresh();
    }
}
