//! The account of a failure: a handful of moments, what is being waited for, and the cost.
//!
//! Each source has a file, and tells the `chronicle` what it has seen: `writes` reads the store,
//! `causes` the trace, `stops` the machines, `control_plane` the masters and `visitors` the loads.

mod causes;
mod chronicle;
mod control_plane;
mod objects;
mod stops;
mod visitors;
mod writes;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::{Health, Message, Subject, diagnose, stand_in_images};
use podlab_model::core::Event;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Plan, workload_of};

pub(crate) use causes::{Action, actions};
pub use chronicle::{Moment, Sentence, Tone};
pub use stops::Stop;

use crate::fact::Fact;
use chronicle::Chronicle;
use control_plane::ControlPlane;
use objects::Objects;
use stops::Stops;
use visitors::Visitors;

/// All has to be well for this long, unless the failure says otherwise.
const CALM: SimDuration = SimDuration::from_secs(10);
/// The same once a container has been restarted, which may well happen again. A liveness probe with
/// the default settings takes 30 s to fail.
const CALM_AFTER_RESTART: SimDuration = SimDuration::from_secs(45);
/// A failure is called lasting no sooner than this, and only if nothing is being waited for.
const PATIENCE: SimDuration = SimDuration::from_secs(120);
const SILENCE: SimDuration = SimDuration::from_secs(45);
/// What *why* calls on its way gets this long after the last news. Source: the default of a
/// Deployment's `progressDeadlineSeconds`.
const PROGRESS_MAX: SimDuration = SimDuration::from_secs(600);
/// A little more than the six minutes after which a disk is detached by force.
const DETACH_TIME: SimDuration = SimDuration::from_secs(400);
/// No wait is sat through for longer.
const WAIT_MAX: SimDuration = SimDuration::from_secs(2 * 3_600);
const DIAGNOSIS_INTERVAL: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Debug)]
pub struct Account {
    chronicle: Chronicle,
    objects: Objects,
    stops: Stops,
    control_plane: ControlPlane,
    visitors: Visitors,
    /// A Service can be broken although it has endpoints, so *why* is asked about this one.
    service: Option<ObjectKey>,
    calm: SimDuration,
    causes_seen: usize,
    observed_at: SimTime,
    diagnosed_at: SimTime,
    attach_failed_at: Option<SimTime>,
    /// `None` while an object or a component is unwell.
    well_since: Option<SimTime>,
    outage: SimDuration,
    read_only: SimDuration,
    has_check_failed: bool,
    was_treated: bool,
    stand_ins: SortedSet<String>,
    state: State,
}

#[derive(Clone, Debug)]
enum State {
    Waiting(Fact),
    Ended(Ending),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// All has been well since this long after the failure.
    Recovered { after: SimDuration },
    /// Nothing is under way that would mend it. With what *why* says, from symptom to cause.
    Lasts { findings: Vec<Message> },
    /// Kubernetes still waits, for longer than podlab does.
    Open { wait: Message },
}

/// What a failure has cost so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub watched: SimDuration,
    pub requests_sent: u64,
    pub requests_lost: u64,
    /// Whether requests were being lost before the failure too.
    pub was_losing: bool,
    pub recovered_after: Option<SimDuration>,
    /// Whether it might still have recovered when podlab stopped waiting.
    pub is_open: bool,
    /// How long the workload had no Pod that was ready.
    pub outage: SimDuration,
    /// How long kubectl could change nothing.
    pub read_only: SimDuration,
    /// The slowest stop of one of the workload's containers.
    pub stop: Option<Stop>,
    pub has_check_failed: bool,
    /// Whether somebody has changed something since the failure.
    pub was_treated: bool,
}

impl Account {
    /// `before` is the cluster shortly before `at`, when the failure began.
    pub(crate) fn begin(before: &Cluster, at: SimTime, plan: Option<&Plan>) -> Self {
        let focus = plan.and_then(|plan| plan.site.focus());
        let mut objects = Objects::of(before);
        if let Some(target) = plan.and_then(|plan| plan.target.as_ref()) {
            objects.blame(target);
        }

        Self {
            chronicle: Chronicle::new(at, focus, objects.excused.clone()),
            objects,
            stops: Stops::default(),
            control_plane: ControlPlane::of(before),
            visitors: Visitors::new(before),
            service: plan.and_then(|it| it.target.clone()).filter(|it| it.kind == Kind::Service),
            calm: plan.and_then(|plan| plan.failure.watch).map_or(CALM, |watch| watch.0),
            causes_seen: before.trace().len(),
            observed_at: at,
            diagnosed_at: at,
            attach_failed_at: None,
            well_since: Some(at),
            outage: SimDuration::ZERO,
            read_only: SimDuration::ZERO,
            has_check_failed: false,
            was_treated: false,
            stand_ins: SortedSet::new(),
            state: State::Waiting(Fact::WaitsForCommands {}),
        }
    }

    /// Takes in what has happened since the last call. Elections and outages are timed only as
    /// exactly as this is called. While a script of the lab runs, its commands are not told.
    pub(crate) fn observe(&mut self, cluster: &Cluster, is_script_running: bool) {
        if !is_script_running {
            for action in actions(cluster, self.causes_seen) {
                self.note_action(action);
            }
        }

        self.read_store(cluster);
        self.read_trace(cluster);
        self.stops.observe(cluster, &mut self.chronicle);
        self.control_plane.observe(cluster, &mut self.chronicle);
        self.visitors.observe(cluster, &mut self.chronicle);

        self.count(cluster);
        self.judge(cluster, is_script_running);
    }

    pub(crate) fn note_action(&mut self, action: Action) {
        self.was_treated |= action.at > self.began_at();
        self.chronicle.tell_action(action.at, action.fact);
        self.state = State::Waiting(Fact::WaitsForMore {});
    }

    pub(crate) fn note_error(&mut self, at: SimTime, error: &str, is_of_check: bool) {
        self.has_check_failed |= is_of_check;
        self.chronicle.tell(at, Fact::CommandFailed { error: quotation(error) });
    }

    fn read_store(&mut self, cluster: &Cluster) {
        for write in self.objects.take_writes(cluster) {
            self.objects.apply(&write);
            writes::tell(&write, &self.objects, &mut self.chronicle);

            let event = write.new.as_ref().and_then(|new| new.get::<Event>());
            if event
                .and_then(|it| it.message.as_ref())
                .is_some_and(|it| it.starts_with("Multi-Attach"))
            {
                self.attach_failed_at.get_or_insert(write.at);
            } else if event.is_some_and(|it| it.reason.as_deref() == Some("SuccessfulAttachVolume"))
            {
                self.attach_failed_at = None;
            }
        }
    }

    fn read_trace(&mut self, cluster: &Cluster) {
        let Self { objects, stops, chronicle, .. } = self;
        let mut reader = causes::Reader { cluster, objects, stops, chronicle };
        for (id, cause) in cluster.trace().iter_from(self.causes_seen) {
            reader.read(id, cause);
        }
        self.causes_seen = cluster.trace().len();
    }

    fn count(&mut self, cluster: &Cluster) {
        let now = cluster.now();
        let passed = now.since(std::mem::replace(&mut self.observed_at, now));

        let is_out = self.focus().is_some_and(|it| !self.objects.has_ready_pod(cluster, it));
        if is_out {
            self.outage += passed;
        }
        if !self.control_plane.is_writable() {
            self.read_only += passed;
        }

        let is_well =
            self.objects.unwell().next().is_none() && self.control_plane.unwell().is_none();
        self.well_since = is_well.then(|| self.well_since.unwrap_or(now));
    }

    /// Decides whether the account has ended, or what it waits for.
    fn judge(&mut self, cluster: &Cluster, is_script_running: bool) {
        let now = cluster.now();
        let silence = now.since(self.chronicle.last_news_at());
        let served_since = self.visitors.last_loss.unwrap_or(self.began_at());
        let well_since =
            self.well_since.filter(|_| !self.visitors.are_losing).map(|it| it.max(served_since));

        let wait = self.known_wait(cluster, well_since.is_some());
        let wait = wait.or(is_script_running.then_some(Fact::WaitsForCommands {}));
        let is_restarting = self.chronicle.has_told(&Fact::Restarted {});
        let calm = if is_restarting { self.calm.max(CALM_AFTER_RESTART) } else { self.calm };
        let calm_since = well_since.filter(|since| now.since(*since) >= calm && silence >= CALM);
        let is_overdue = now.since(self.began_at()) >= PATIENCE && silence >= SILENCE;

        self.state = match (wait, calm_since, &self.state) {
            // A container that is restarted over and over is well, or being stopped, now and then.
            (_, None, State::Ended(Ending::Lasts { .. })) if is_overdue => return,
            (None, Some(_), State::Ended(Ending::Recovered { .. })) => return,
            (Some(wait), ..) if silence >= WAIT_MAX => {
                State::Ended(Ending::Open { wait: wait.into() })
            }
            (Some(wait), ..) => State::Waiting(wait),
            (None, None, _) if well_since.is_some() && silence < PROGRESS_MAX => {
                State::Waiting(Fact::WaitsForMore {})
            }
            (None, None, _) if !is_overdue => State::Waiting(Fact::WaitsForRecovery {}),
            _ if now.since(self.diagnosed_at) < DIAGNOSIS_INTERVAL => return,
            _ => self.conclude(cluster, calm_since, silence),
        };
    }

    /// A wait of Kubernetes that ends by itself.
    fn known_wait(&self, cluster: &Cluster, is_well: bool) -> Option<Fact> {
        let own = self.stops.wait().or_else(|| self.control_plane.wait());
        if own.is_some() || !self.control_plane.has_controllers() {
            return own;
        }

        let heartbeat = self.objects.wait_for_heartbeat(cluster);
        if heartbeat.is_some() || is_well {
            return heartbeat;
        }

        let is_detaching = self.attach_failed_at.is_some_and(|at| cluster.now() < at + DETACH_TIME);
        let eviction = self.objects.wait_for_eviction(cluster.now(), self.focus());
        eviction.or(is_detaching.then_some(Fact::WaitsForDisk {}))
    }

    /// Asks *why* whether what is unwell is on its way.
    fn conclude(
        &mut self,
        cluster: &Cluster,
        calm_since: Option<SimTime>,
        silence: SimDuration,
    ) -> State {
        self.diagnosed_at = cluster.now();
        let own = self.objects.pods().filter(|pod| Some(&workload_of(pod)) == self.focus());
        self.stand_ins = own.flat_map(|pod| stand_in_images(cluster, pod)).collect();

        let component = self
            .control_plane
            .unwell()
            .map(|component| Subject::Component { component, node: None });
        let (services, workloads): (Vec<_>, Vec<_>) =
            self.objects.unwell().partition(|key| key.kind == Kind::Service);
        let objects = workloads
            .into_iter()
            .chain(services)
            .chain(&self.service)
            .cloned()
            .map(Subject::Object);
        let loads = cluster.loads().iter().filter(|_| self.visitors.are_losing);
        let suspects = component
            .into_iter()
            .chain(objects)
            .chain(loads.map(|it| Subject::Load(it.spec.name.clone())));

        let found =
            suspects.map(|it| diagnose(cluster, &it)).find(|it| it.health != Health::Healthy);
        State::Ended(match (found, calm_since) {
            (Some(found), _) if found.health == Health::Progressing && silence < PROGRESS_MAX => {
                return State::Waiting(Fact::WaitsForRecovery {});
            }
            (Some(found), _) if found.health == Health::Progressing => {
                Ending::Open { wait: found.cause().finding.clone() }
            }
            (Some(found), _) => {
                let mut findings =
                    vec![found.symptom().finding.clone(), found.cause().finding.clone()];
                findings.dedup();
                Ending::Lasts { findings }
            }
            (None, Some(since)) => Ending::Recovered {
                after: SimDuration::from_secs(since.since(self.began_at()).as_secs()),
            },
            (None, None) => Ending::Lasts { findings: Vec::new() },
        })
    }

    #[must_use]
    pub fn began_at(&self) -> SimTime {
        self.chronicle.began_at
    }

    /// The workload whose Pods it tells about.
    #[must_use]
    pub fn focus(&self) -> Option<&ObjectKey> {
        self.chronicle.focus.as_ref()
    }

    /// Whether that workload itself lacks Pods, and not only a neighbour of it.
    #[must_use]
    pub fn is_focus_unwell(&self) -> bool {
        self.objects.unwell().any(|key| Some(key) == self.focus())
    }

    #[must_use]
    pub fn moments(&self) -> Vec<Moment> {
        self.chronicle.moments()
    }

    /// Whether something that ran has been stopped or cut off, as opposed to something new that was
    /// added.
    #[must_use]
    pub fn is_disturbance(&self) -> bool {
        let has_stops = self.stops.slowest.is_some() || !self.stops.open.is_empty();
        let is_fault = self.chronicle.has_told(&Fact::Fault { fault: "", target: String::new() });
        // Where nobody depends on a Pod, deleting it is only tidying up.
        let is_depended_on =
            self.visitors.since.sent > 0 && self.focus().is_some_and(|it| it.kind != Kind::Pod);
        has_stops && is_depended_on || self.visitors.since.lost > 0 || is_fault && self.length() > 1
    }

    /// How many sentences the moments have.
    #[must_use]
    pub fn length(&self) -> usize {
        self.chronicle.len()
    }

    /// What is being waited for; `None` once the account has ended.
    #[must_use]
    pub fn wait(&self) -> Option<Message> {
        let State::Waiting(fact) = &self.state else { return None };
        Some(fact.clone().into())
    }

    /// An account that has ended goes on if something more happens.
    #[must_use]
    pub fn ending(&self) -> Option<&Ending> {
        let State::Ended(ending) = &self.state else { return None };
        Some(ending)
    }

    /// The images of the workload for which a stand-in runs, so that the result depends on that.
    pub fn stand_ins(&self) -> impl Iterator<Item = &str> {
        self.stand_ins.iter().map(String::as_str)
    }

    #[must_use]
    pub fn outcome(&self) -> Outcome {
        Outcome {
            watched: self.observed_at.since(self.began_at()),
            requests_sent: self.visitors.since.sent,
            requests_lost: self.visitors.since.lost,
            was_losing: self.visitors.were_losing,
            recovered_after: match self.ending() {
                Some(Ending::Recovered { after }) => Some(*after),
                _ => None,
            },
            is_open: matches!(self.ending(), Some(Ending::Open { .. })),
            outage: self.outage,
            read_only: self.read_only,
            stop: self.stops.slowest,
            has_check_failed: self.has_check_failed,
            was_treated: self.was_treated,
        }
    }
}

/// A message or a command as one line that fits into a sentence.
fn shortened(text: &str) -> String {
    const LETTERS_MAX: usize = 180;

    let line = text.trim().replace(char::is_control, " ").replace('`', "'");
    match line.char_indices().nth(LETTERS_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// A message of Kubernetes that ends a sentence.
fn quotation(text: &str) -> String {
    let line = shortened(text);
    if line.ends_with(['.', '…']) { line } else { line + "." }
}
