//! Decides when an account is over, and how it has ended.
//!
//! Silence proves nothing in Kubernetes: after a node has died, nothing happens for five minutes. So
//! an account waits for every timer that it knows to be running, and then asks *why* whether what is
//! still unwell is on its way.

use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::{Diagnosis, Health, Message, Subject, diagnose, stand_in_images};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Plan, workload_of};

use super::chronicle::Chronicle;
use super::control::Control;
use super::fact::Fact;
use super::secrets::Secrets;
use super::sources::{Sources, in_order_of_cause};
use super::visitors::Visitors;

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
/// No wait is sat through for longer.
const WAIT_MAX: SimDuration = SimDuration::from_secs(2 * 3_600);
const DIAGNOSIS_INTERVAL: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Debug)]
pub(super) enum State {
    Waiting(Fact),
    Ended(Ending),
}

/// How an account has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// All has been well since this long after the failure.
    Recovered { after: SimDuration },
    /// Nothing is under way that would mend it. With what *why* says, from symptom to cause.
    Lasts { findings: Vec<Message> },
    /// Kubernetes still waits, for longer than podlab does.
    Open { wait: Message },
}

#[derive(Clone)]
pub(super) struct Judge {
    pub(super) state: State,
    /// `None` while an object or a component is unwell.
    pub(super) well_since: Option<SimTime>,
    /// The images of the focus for which a stand-in ran when *why* was last asked.
    pub(super) stand_ins: SortedSet<String>,
    /// For how long all has to be well.
    calm: SimDuration,
    /// A Service can be broken although it has endpoints, so *why* is asked about this one.
    service: Option<ObjectKey>,
    diagnosed_at: SimTime,
}

/// What an account knows at one observation.
pub(super) struct Evidence<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) chronicle: &'a Chronicle,
    pub(super) sources: &'a Sources,
    pub(super) visitors: &'a Visitors,
    pub(super) control: Option<&'a Control>,
    pub(super) secrets: &'a Secrets,
    pub(super) is_script_running: bool,
}

impl Judge {
    pub(super) fn new(at: SimTime, plan: Option<&Plan>) -> Self {
        Self {
            state: State::Waiting(Fact::WaitsForCommands {}),
            well_since: Some(at),
            stand_ins: SortedSet::new(),
            calm: plan.and_then(|plan| plan.failure.watch).map_or(CALM, |watch| watch.0),
            service: plan.and_then(|it| it.target.clone()).filter(|it| it.kind == Kind::Service),
            diagnosed_at: at,
        }
    }

    /// Decides whether the account has ended, or what it waits for.
    pub(super) fn decide(&mut self, seen: &Evidence<'_>) {
        let now = seen.cluster.now();
        let is_well =
            seen.sources.objects.unwell().next().is_none() && seen.unwell_component().is_none();
        self.well_since = is_well.then(|| self.well_since.unwrap_or(now));

        let silence = now.since(seen.chronicle.last_news_at());
        let served_since = seen.visitors.last_loss.unwrap_or(seen.chronicle.began_at);
        let well_since =
            self.well_since.filter(|_| !seen.visitors.are_losing).map(|it| it.max(served_since));

        let wait = seen.known_wait(well_since.is_some());
        let wait = wait.or(seen.is_script_running.then_some(Fact::WaitsForCommands {}));
        let is_restarting = seen.chronicle.has_told(|it| *it == Fact::Restarted {});
        let calm = if is_restarting { self.calm.max(CALM_AFTER_RESTART) } else { self.calm };
        let calm_since = well_since.filter(|since| now.since(*since) >= calm && silence >= CALM);
        let is_overdue = now.since(seen.chronicle.began_at) >= PATIENCE && silence >= SILENCE;

        self.state = match (wait, calm_since, &self.state) {
            // A container that is restarted over and over is well, or being stopped, now and then.
            (_, None, State::Ended(Ending::Lasts { .. })) if is_overdue => return,
            // It has recovered, and nothing has disturbed it since.
            (None, Some(_), State::Ended(Ending::Recovered { .. })) => return,
            // Kubernetes would wait for longer than anybody watches.
            (Some(wait), ..) if silence >= WAIT_MAX => {
                State::Ended(Ending::Open { wait: wait.into() })
            }
            // The end of a wait may change everything.
            (Some(wait), ..) => State::Waiting(wait),
            // All is well, but not yet for long enough to trust it.
            (None, None, _) if well_since.is_some() && silence < PROGRESS_MAX => {
                State::Waiting(Fact::WaitsForMore {})
            }
            // Something is unwell, and still gets its chance to recover.
            (None, None, _) if !is_overdue => State::Waiting(Fact::WaitsForRecovery {}),
            // Only *why* can decide now, and asking it at every observation would be slow.
            _ if now.since(self.diagnosed_at) < DIAGNOSIS_INTERVAL => return,
            _ => self.conclude(seen, calm_since, silence),
        };
    }

    /// Asks *why* whether what is unwell is on its way.
    fn conclude(
        &mut self,
        seen: &Evidence<'_>,
        calm_since: Option<SimTime>,
        silence: SimDuration,
    ) -> State {
        let cluster = seen.cluster;
        self.diagnosed_at = cluster.now();
        let own = seen
            .sources
            .objects
            .pods()
            .filter(|pod| Some(&workload_of(pod)) == seen.chronicle.focus.as_ref());
        self.stand_ins = own.flat_map(|pod| stand_in_images(cluster, pod)).collect();

        let component =
            seen.unwell_component().map(|component| Subject::Component { component, node: None });
        let objects = in_order_of_cause(seen.sources.objects.unwell().chain(&self.service));
        let loads = cluster.loads().iter().filter(|_| seen.visitors.are_losing);
        let loads = loads.map(|it| Subject::Load(it.spec.name.clone()));
        let suspects = component.into_iter().chain(objects).chain(loads);

        let unhealthy = suspects.map(|subject| (diagnose(cluster, &subject), subject));
        let mut unhealthy = unhealthy.filter(|(it, _)| it.health != Health::Healthy).peekable();
        let has_cause = unhealthy.peek().is_some();
        let found = unhealthy.find(|(it, subject)| !seen.has_old_cause(subject, it)).map(|it| it.0);

        State::Ended(match (found, calm_since) {
            // A rollout or a pull may simply be slow.
            (Some(found), _) if found.health == Health::Progressing && silence < PROGRESS_MAX => {
                return State::Waiting(Fact::WaitsForRecovery {});
            }
            (Some(found), _) if found.health == Health::Progressing => {
                Ending::Open { wait: seen.secrets.hide_in(found.cause().finding.clone()) }
            }
            (Some(found), _) => {
                let mut findings = Vec::from(
                    [found.symptom(), found.cause()]
                        .map(|it| seen.secrets.hide_in(it.finding.clone())),
                );
                findings.dedup();
                Ending::Lasts { findings }
            }
            (None, Some(since)) => Ending::Recovered {
                after: SimDuration::from_secs(since.since(seen.chronicle.began_at).as_secs()),
            },
            // It is unwell for no reason of its own, so what was broken before holds it up.
            (None, None) => Ending::Lasts {
                findings: Vec::from_iter(has_cause.then(|| Fact::HeldUp {}.into())),
            },
        })
    }
}

impl Evidence<'_> {
    /// The first component that does not do its work because of the failure.
    fn unwell_component(&self) -> Option<ComponentName> {
        let anyway = self.control.and_then(|it| it.sources.control_plane.unwell());
        self.sources.control_plane.unwell().filter(|component| Some(*component) != anyway)
    }

    /// A wait of Kubernetes that ends by itself, and that the failure has caused.
    fn known_wait(&self, is_well: bool) -> Option<Fact> {
        let focus = self.chronicle.focus.as_ref();
        let anyway = self.control.map(|it| it.sources.waits(&it.twin.cluster, focus, is_well));
        let is_own = |wait: &Fact| anyway.as_ref().is_none_or(|all| !all.contains(wait));

        let mut waits = self.sources.waits(self.cluster, focus, is_well).into_iter();
        self.sources.stops.wait().or_else(|| waits.find(is_own))
    }

    /// Whether *why* gives the same reason in the control. A component is a suspect only if it works
    /// there.
    fn has_old_cause(&self, subject: &Subject, found: &Diagnosis) -> bool {
        let control = self.control.filter(|_| !matches!(subject, Subject::Component { .. }));
        let anyway = control.map(|it| diagnose(&it.twin.cluster, subject));
        anyway.is_some_and(|it| it.cause().finding.id == found.cause().finding.id)
    }
}
