//! The picture of the cluster at the viewed instant, with the selected object.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_lab::problems::{Sight, is_silent};
use podlab_lab::recording::{LaneId, Period, Recording, State, Subject};
use podlab_lab::timers::{self, Timer, TimerKind};
use podlab_lab::{Item, Step, is_small};
use podlab_model::{Kind, ObjectKey, Pod};
use podlab_picture::claim::Claim;
use podlab_picture::control_plane::{Duty, Machine};
use podlab_picture::lane::Lane;
use podlab_picture::pod::PodCard;
use podlab_picture::quota::Quota;
use podlab_picture::service::Service;
use podlab_picture::workload::Workload;
use podlab_picture::{Mark, Options, Picture};
use podlab_scenario::failure::workload_of;
use podlab_session::session::Branch;

pub use podlab_lab::problems::node_key;

use super::duration;
use crate::context::Context;
use crate::picture::ink::Ink;
use crate::picture::look::{Countdown, Look};
use crate::picture::phrase::Phrase;
use crate::picture::scene;
use crate::secrets;
use crate::state::active_session::ActiveSession;
use crate::state::dashboard::Selection;

pub struct Scene<'a> {
    pub context: Context<'a>,
    pub active: &'a ActiveSession,
    pub cluster: &'a Cluster,
    pub picture: Arc<Picture>,
    /// Whether the lesson hides the state of some objects.
    pub is_veiled: bool,
    /// `None` in a cluster without any object or machine.
    pub selected: Option<ObjectKey>,
}

/// A key and its frame make several scenes of one instant, which share a picture.
#[derive(Clone, PartialEq)]
pub(super) struct PictureKey {
    branch: Branch,
    at: SimTime,
    inputs: usize,
    causes: usize,
    options: Options,
}

/// The kinds of object that have different actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Pod,
    Workload,
    Service,
    Claim,
    Master,
    Node,
    Quota,
    Other,
}

impl<'a> Scene<'a> {
    /// `None` without a session.
    #[must_use]
    pub fn of(context: &Context<'a>) -> Option<Self> {
        let active = context.active?;
        let selection = active.view.dashboard.selection.as_ref();

        let mut options = Options::default();
        options.show.calls = is_small(active.session.cluster());
        if !active.session.lesson().is_sandbox() {
            let Options { veil, symptoms_only, .. } = scene::options(context, &active.session);
            (options.veil, options.symptoms_only) =
                (veil, symptoms_only || secrets::hides_results(&active.session));
        }
        let is_veiled = !options.veil.is_empty();

        let (session, cluster) = (&active.session, active.session.cluster());
        let key = PictureKey {
            branch: Branch::of(session),
            at: cluster.now(),
            inputs: session.journal().entries().len(),
            causes: cluster.trace().len(),
            options: options.clone(),
        };
        let draw = |mut options| scene::picture(context, session, &mut options, None);
        let picture = active.view.memos.recall(key.clone(), || draw(options.clone()));
        let mut scene =
            Self { context: *context, active, cluster, picture, is_veiled, selected: None };

        // The picture is drawn again only for a selection that it has left out. A machine would open
        // the system namespaces, whose Pods it runs.
        let named = selection.into_iter().flat_map(|it| [&it.key].into_iter().chain(&it.owner));
        let kept = Vec::from_iter(named.filter(|key| key.kind != Kind::Node).cloned());
        if kept.iter().any(|key| !scene.shows(key)) {
            scene.picture =
                active.view.memos.recall((key, kept.clone()), || draw(Options { kept, ..options }));
        }
        scene.selected = selection.and_then(|it| scene.follow(it)).or_else(|| scene.first_object());
        Some(scene)
    }

    fn shows(&self, key: &ObjectKey) -> bool {
        self.workload(key).is_some() || self.service(key).is_some() || self.quota(key).is_some()
    }

    /// What to remember when the user selects an object.
    #[must_use]
    pub fn selection_of(&self, key: &ObjectKey) -> Selection {
        let object = self.cluster.object(key);
        let owner = object.as_ref().and_then(|it| it.get::<Pod>()).map(|pod| workload_of(pod));
        Selection {
            key: key.clone(),
            owner: owner.filter(|owner| owner != key),
            selected_at: self.active.session.present(),
            component: None,
        }
    }

    fn follow(&self, selection: &Selection) -> Option<ObjectKey> {
        if let Some(pod) = self.new_pending_pod(selection) {
            return Some(pod.id.0.clone());
        }

        let key = &selection.key;
        if self.cluster.object(key).is_some()
            || self.master(key).is_some()
            || self.claim(key).is_some()
        {
            return Some(key.clone());
        }

        let workload = self.workload(selection.owner.as_ref()?)?;
        let staying = workload.pods.iter().filter(|pod| pod.mark != Mark::Terminating);
        let newest = staying.max_by_key(|pod| pod.placed_at.unwrap_or(self.picture.now));
        Some(newest.map_or(&workload.id, |pod| &pod.id).0.clone())
    }

    /// A running Pod cannot become Pending, so an action on it leaves a new Pod without a node.
    /// That is the Pod which the user wants to inspect.
    fn new_pending_pod(&self, selection: &Selection) -> Option<&PodCard> {
        let step = self.steps().next_back().filter(|step| step.at >= selection.selected_at)?;
        let workload = self.workload(selection.owner.as_ref()?)?;
        let is_refused = |pod: &&PodCard| pod.node.is_none() && !pod.refusals.is_empty();
        // The API's timestamps are whole seconds.
        let is_new = |pod: &&PodCard| pod.since + SimDuration::from_secs(1) > step.at;
        workload.pods.iter().filter(is_refused).find(is_new)
    }

    /// The picture starts with the workload that clients reach.
    fn first_object(&self) -> Option<ObjectKey> {
        let bands = self.picture.bands.iter().filter(|band| !band.is_system);
        match bands.flat_map(|band| band.workloads()).next() {
            Some(workload) => {
                let leftmost =
                    workload.pods.iter().min_by_key(|pod| pod.lane.unwrap_or(usize::MAX));
                Some(leftmost.map_or(&workload.id, |pod| &pod.id).0.clone())
            }
            None => self.picture.lanes.first().map(|lane| lane.node.0.clone()),
        }
    }

    #[must_use]
    pub fn look(&self) -> Look<'a> {
        scene::look(&self.context, &self.active.session)
    }

    /// Whether only symptoms may be shown: in an exam, an incident, a puzzle or an open question.
    #[must_use]
    pub fn is_secret(&self) -> bool {
        secrets::hides_results(&self.active.session)
    }

    /// Text from the cluster as one line, without the values of Secrets.
    pub(crate) fn printable(&self, text: &str) -> String {
        super::printable(self.recording(), text)
    }

    #[must_use]
    pub(crate) fn role(&self, key: &ObjectKey) -> Role {
        match key.kind {
            Kind::Pod => Role::Pod,
            Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet => {
                Role::Workload
            }
            Kind::Service => Role::Service,
            Kind::PersistentVolumeClaim => Role::Claim,
            Kind::ResourceQuota => Role::Quota,
            Kind::Node if self.master(key).is_some() => Role::Master,
            Kind::Node => Role::Node,
            _ => Role::Other,
        }
    }

    /// The workload with this key, or the one that has this Pod or PVC.
    #[must_use]
    pub fn workload(&self, key: &ObjectKey) -> Option<&Workload> {
        self.picture.workload(key)
    }

    pub(super) fn pod(&self, key: &ObjectKey) -> Option<&PodCard> {
        self.picture.pod(key)
    }

    pub(super) fn service(&self, key: &ObjectKey) -> Option<&Service> {
        self.picture.services().find(|service| service.id.0 == *key)
    }

    pub(super) fn claim(&self, key: &ObjectKey) -> Option<&Claim> {
        self.picture.claim(key)
    }

    /// The Service that a client calls, directly or through an Ingress or a route.
    pub(super) fn service_of_client(&self, name: &str) -> Option<&Service> {
        let direct = self
            .picture
            .services()
            .find(|service| service.clients.iter().any(|client| *client.name == *name));
        direct.or_else(|| {
            self.service(
                self.recording()?
                    .clients
                    .iter()
                    .find(|client| *client.name == *name)?
                    .service
                    .as_ref()?,
            )
        })
    }

    pub(super) fn quotas(&self) -> impl Iterator<Item = &Quota> {
        self.picture.bands.iter().flat_map(|band| &band.quotas)
    }

    pub(super) fn quota(&self, key: &ObjectKey) -> Option<&Quota> {
        self.picture.quota(key)
    }

    pub(super) fn master(&self, key: &ObjectKey) -> Option<&Machine> {
        self.picture.master(key)
    }

    pub(super) fn lane(&self, key: &ObjectKey) -> Option<&Lane> {
        self.picture.lane(key)
    }

    /// What the list of problems is made of.
    pub(crate) fn sight(&self) -> Sight<'_> {
        let is_secret = self.is_secret();
        Sight {
            cluster: self.cluster,
            picture: &self.picture,
            recording: self.recording(),
            own: self.active.session.lesson().scenario().own_manifests().map(|own| &**own),
            is_secret,
            examines_all: !is_secret && !self.is_veiled && is_small(self.cluster),
        }
    }

    /// Whether a machine is powered off or disconnected.
    #[must_use]
    pub(crate) fn is_silent(&self, machine: &str) -> bool {
        is_silent(self.cluster, machine)
    }

    #[must_use]
    pub fn now(&self) -> SimTime {
        self.picture.now
    }

    /// From `from` up to and including the viewed instant.
    pub(super) fn period_since(&self, from: SimTime) -> Period {
        Period { from, to: self.now().max(from) + SimDuration::from_micros(1) }
    }

    /// The user's steps up to the viewed instant.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = &'a Step> + use<'a> {
        let now = self.now();
        self.active
            .view
            .lab
            .live
            .actions()
            .filter_map(Item::step)
            .filter(move |step| step.at <= now)
    }

    pub(super) fn recording(&self) -> Option<&'a Recording> {
        self.active.view.lab.live.recording()
    }

    pub(super) fn lane_of(&self, subject: &Subject) -> Option<LaneId> {
        self.recording()?.find(subject)
    }

    /// The recorded state at the viewed instant.
    pub(super) fn state_of(&self, subject: &Subject) -> Option<&'a State> {
        self.recording()?.state_at(subject, self.now())
    }

    /// Whether kubectl can change anything.
    pub(super) fn is_writable(&self) -> bool {
        self.state_of(&Subject::Api).is_none_or(|state| !state.is_unwell())
    }

    /// When the recorded state last changed; zero if it never did.
    pub(super) fn changed_at(&self, subject: &Subject) -> SimTime {
        let lane = self.recording().zip(self.lane_of(subject)).map(|(all, id)| &all[id]);
        let changes = lane.into_iter().flat_map(|lane| lane.spans.iter().skip(1));
        changes.map(|span| span.from).rfind(|at| *at <= self.now()).unwrap_or(SimTime::ZERO)
    }

    /// What the Pods and the nodes of a picture are waiting for.
    #[must_use]
    pub fn countdowns(&self, picture: &Picture) -> Vec<Countdown> {
        let nodes = picture.lanes.iter().map(|lane| &lane.node.0);
        let objects = picture.pods().map(|pod| &pod.id.0).chain(nodes);
        let countdown =
            |key: &ObjectKey| Some(Countdown { object: key.clone(), words: self.countdown(key)? });
        objects.filter_map(countdown).collect()
    }

    /// What a Pod or a machine is waiting for, such as `SIGKILL in 12s`.
    #[must_use]
    pub fn countdown(&self, key: &ObjectKey) -> Option<Phrase> {
        let timer = self.timer(key)?;
        let left = duration(SimDuration::from_secs(timer.seconds_left(self.now())?));
        let id = match timer.kind {
            TimerKind::Sigkill => "dashboard-timer-sigkill",
            TimerKind::Restart => "dashboard-timer-restart",
            TimerKind::Eviction => "dashboard-timer-eviction",
            TimerKind::NotReady => "dashboard-timer-not-ready",
            TimerKind::Lease => "dashboard-timer-lease",
        };
        let say =
            |id: &str, time: &str| Ink::Busy.say(self.context.sentence(id, &[("time", time)]));
        let short = format!("{id}-short");
        if timer.is_exact {
            return Some(say(id, &left).or(say(&short, &left)));
        }
        let (about, terse) = (
            self.context.sentence("dashboard-timer-about", &[("time", &left)]),
            format!("~{left}"),
        );
        Some(say(id, &about).or(say(id, &terse)).or(say(&short, &terse)))
    }

    pub(super) fn timer(&self, key: &ObjectKey) -> Option<Timer> {
        if let Some(master) = self.master(key) {
            let expiries = master.parts.iter().filter_map(|duty| match duty {
                Duty::StaleLease { until, .. } => Some(*until),
                _ => None,
            });
            return Some(Timer {
                kind: TimerKind::Lease,
                ends_at: expiries.max()?,
                is_exact: false,
            });
        }
        match key.kind {
            Kind::Pod => timers::of_pod(self.cluster, key),
            Kind::Node => timers::of_node(self.cluster, &key.name),
            _ => None,
        }
    }

    /// `web…78q8t`. A name without an ellipsis works in kubectl.
    pub(super) fn short_name(&self, pod: &ObjectKey) -> String {
        self.pod_name(pod, self.workload(pod).map_or(pod, |workload| &workload.id.0))
    }

    pub(super) fn pod_name(&self, pod: &ObjectKey, workload: &ObjectKey) -> String {
        match pod.name.rsplit_once('-') {
            Some((_, suffix)) if workload.kind == Kind::Deployment => {
                format!("{}{}{suffix}", workload.name, self.context.symbols.ellipsis())
            }
            _ => pod.name.to_string(),
        }
    }
}
