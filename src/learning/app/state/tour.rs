//! The loop that home plays: a node loses power, requests are lost, its Pod is replaced, and time
//! rewinds. It is a real session, with the timings of Kubernetes. On a web page the visitor can take it
//! over.

use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_picture::Picture;
use podlab_picture::lane::Power;
use podlab_session::Fault;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::active_session::ActiveSession;
use super::time_command::TimeCommand;

/// The node of `assets/tour.yaml` that loses power.
pub const NODE: &str = "node-2";
/// The replicas of its Deployment.
const REPLICAS: usize = 3;
/// The speed while the node controller waits, in thousandths of real time.
const WAITING_SPEED: u64 = 12_000;
/// Each look at the past is a replay, so there are fewer of them than frames.
const REWIND_STEPS: u64 = 8;
/// The speed after a visitor has cut the power, at which the wait can still be followed.
const VISITORS_SPEED: u64 = 5_000;
/// No registry has this image.
const BAD_RELEASE: &str = "set image deployment/web web=nginx:1.99";

/// What a visitor can do to the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Deed {
    DeletePod,
    PowerOff,
    PowerOn,
    BadRelease,
    Rewind,
    Why,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    #[default]
    Healthy,
    PowerLost,
    Waiting,
    Replaced,
    Rewinding,
    /// A visitor has taken over.
    Yours,
}

impl Stage {
    /// The text id of what it shows.
    pub fn caption(self) -> &'static str {
        match self {
            Self::Healthy => "tour-healthy",
            Self::PowerLost => "tour-power-lost",
            Self::Waiting => "tour-waiting",
            Self::Replaced => "tour-replaced",
            Self::Rewinding => "tour-rewinding",
            Self::Yours => "tour-healthy",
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
            Self::Yours => u64::MAX,
        }
    }
}

#[derive(Default)]
pub struct Tour {
    pub stage: Stage,
    micros_in_stage: u64,
    /// Whether the visitor's last deed was to ask why.
    pub asks_why: bool,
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

    /// The first fault of a visitor strikes a healthy cluster, wherever the tour was.
    pub(super) fn act(&mut self, deed: Deed, active: &mut ActiveSession) {
        let was_touring = std::mem::replace(&mut self.stage, Stage::Yours) != Stage::Yours;
        self.asks_why = deed == Deed::Why;
        if deed == Deed::Rewind || was_touring && deed != Deed::Why {
            active.session.look_at(active.session.arrived_at());
        }
        if active.session.is_in_the_past() {
            active.apply_time_command(&TimeCommand::Rewind);
        }

        let session = &mut active.session;
        let pod =
            session.cluster().all::<Pod>().into_iter().find(|it| !it.metadata.is_terminating());
        let fault = match deed {
            Deed::DeletePod => pod.map(|pod| Fault::DeletePod {
                namespace: pod.metadata.namespace().into(),
                pod: pod.metadata.name().into(),
            }),
            Deed::PowerOff => Some(Fault::NodeDown { node: NODE.into() }),
            Deed::PowerOn => Some(Fault::NodeUp { node: NODE.into() }),
            Deed::BadRelease | Deed::Rewind | Deed::Why => None,
        };
        if let Some(fault) = fault {
            session.fault(fault).expect("the tour has the node and the Pod");
        }
        if deed == Deed::BadRelease {
            session.kubectl(BAD_RELEASE);
        }

        session.pace_mut().set_speed(if deed == Deed::PowerOff { VISITORS_SPEED } else { 1_000 });
        session.pace_mut().resume();
        active.refresh();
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
            Stage::Yours => Stage::Yours,
        };
        active.refresh();
    }
}

pub fn is_off(picture: &Picture) -> bool {
    picture.lanes.iter().any(|lane| lane.power == Power::Off)
}

/// What a visitor who asks why most likely means.
pub fn most_troubled(picture: &Picture) -> ObjectKey {
    let node = picture.lanes.iter().find(|lane| lane.power == Power::Off).map(|lane| &lane.node);
    let pod = picture.pods().filter(|pod| !pod.mark.is_well()).max_by_key(|pod| pod.mark);
    let deployment = || ObjectKey::new(Kind::Deployment, "default", "web");
    node.or(pod.map(|pod| &pod.id)).map_or_else(deployment, |id| id.0.clone())
}
