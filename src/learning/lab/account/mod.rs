//! The account of a failure: a handful of moments, what is being waited for, and the cost.
//!
//! Each source has a file, and tells the `chronicle` what it has seen: `writes` reads the store,
//! `causes` the trace, `stops` the machines, `control_plane` the masters and `visitors` the loads.
//! `cost` adds up for how long things were down.
//!
//! If something else is broken, a `control` runs beside the cluster: the same, but without the
//! failure. What happens in both are `coincidences`, and what is lost in both is no cost.

mod causes;
mod chronicle;
mod coincidences;
mod control;
mod control_plane;
mod cost;
mod objects;
mod quotation;
mod sources;
mod stops;
mod visitors;
mod writes;

use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::{Diagnosis, Health, Message, Subject, diagnose, stand_in_images};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Cost, Plan, Symptom, Target, workload_of};

pub(crate) use causes::{Action, actions};
pub use chronicle::{Moment, Sentence, Tone};
pub use control::is_troubled;
pub(crate) use control::trouble_in;
pub use cost::{Anyway, Outcome, whole_seconds};
pub(crate) use objects::is_rolled_out;
pub(crate) use quotation::{in_one_line, shortened};
pub use stops::Stop;
pub use visitors::ClientCount;
pub(crate) use visitors::is_unreached;

use crate::fact::Fact;
use crate::secrets::Secrets;
use crate::twin::Twin;
use chronicle::Chronicle;
use control::Control;
use cost::Downtime;
use quotation::quotation;
use sources::{Sources, in_order_of_cause};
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
/// No wait is sat through for longer.
const WAIT_MAX: SimDuration = SimDuration::from_secs(2 * 3_600);
const DIAGNOSIS_INTERVAL: SimDuration = SimDuration::from_secs(10);

#[derive(Clone)]
pub struct Account {
    chronicle: Chronicle,
    sources: Sources,
    pub(crate) secrets: Secrets,
    control: Option<Box<Control>>,
    /// What was broken before.
    earlier: Option<Message>,
    visitors: Visitors,
    /// A Service can be broken although it has endpoints, so *why* is asked about this one.
    service: Option<ObjectKey>,
    /// Whether the failure is aimed at the focus or its node, and not at the control plane.
    is_aimed: bool,
    symptom: Option<Symptom>,
    /// Whether the failure's `check` looks for data.
    checks_data: bool,
    /// Requests that are sent after all is well again do not belong to the failure.
    clients: Vec<ClientCount>,
    calm: SimDuration,
    /// When the failure began, or was last treated.
    pub(crate) acted_at: SimTime,
    diagnosed_at: SimTime,
    /// `None` while an object or a component is unwell.
    well_since: Option<SimTime>,
    downtime: Downtime,
    has_check_failed: bool,
    was_treated: bool,
    stand_ins: SortedSet<String>,
    /// Whether no request reaches the focus, although it has a Service.
    is_unreached: bool,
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

impl Account {
    /// `before` is the cluster shortly before `at`, when the failure began. `twin` is the same
    /// cluster without the failure, at that instant or earlier.
    pub(crate) fn begin(
        before: &Cluster,
        at: SimTime,
        plan: Option<&Plan>,
        twin: Option<Twin>,
    ) -> Self {
        let mut sources = Sources::of(before);
        if let Some(target) = plan.and_then(|plan| plan.target.as_ref()) {
            sources.objects.blame(target);
        }

        let focus = plan.and_then(|plan| plan.site.focus());
        let target = plan.map(|plan| plan.failure.target);
        let is_narrow = matches!(target, Some(Target::Workload | Target::Service | Target::Claim));
        let others = if is_narrow { SortedSet::new() } else { sources.objects.serving(before) };

        let mut chronicle = Chronicle::new(at, focus, sources.objects.excused.clone());
        let control = twin.map(|twin| Box::new(Control::new(twin, before.now())));
        if let Some(control) = &control {
            chronicle.coincidences.troubled_pods = control.sources.objects.unready_pods();
        }

        let secrets = Secrets::of(before);
        let is_unreached = plan.is_some_and(|it| is_unreached(before, &it.site));
        Self {
            chronicle,
            sources,
            earlier: control
                .as_ref()
                .and_then(|it| control::first_trouble(&it.twin.cluster, &it.sources))
                .map(|trouble| secrets.hide_in(trouble)),
            secrets,
            control,
            visitors: Visitors::new(before),
            service: plan.and_then(|it| it.target.clone()).filter(|it| it.kind == Kind::Service),
            is_aimed: is_narrow || target == Some(Target::Node),
            symptom: plan.and_then(|plan| plan.failure.symptom),
            checks_data: plan.is_some_and(|plan| plan.failure.cost == Cost::Data),
            clients: Vec::new(),
            calm: plan.and_then(|plan| plan.failure.watch).map_or(CALM, |watch| watch.0),
            acted_at: at,
            diagnosed_at: at,
            well_since: Some(at),
            downtime: Downtime::new(at, others, !is_unreached),
            has_check_failed: false,
            was_treated: false,
            stand_ins: SortedSet::new(),
            is_unreached,
            state: State::Waiting(Fact::WaitsForCommands {}),
        }
    }

    /// Takes in what has happened since the last call. Elections and outages are timed only as
    /// exactly as this is called. While a script of the lab runs, its commands are not told.
    pub(crate) fn observe(&mut self, cluster: &Cluster, is_script_running: bool) {
        self.secrets.learn(cluster);
        if let Some(control) = &mut self.control {
            for seen in control.advance(cluster.now()) {
                self.chronicle.note_control(seen);
            }
            self.chronicle.coincidences.forget(cluster.now(), &control.sources.objects);
        }

        for action in actions(cluster, self.sources.causes_seen).filter(|_| !is_script_running) {
            // What the learner types may be the cure, even though the control gets it too.
            let is_typed = matches!(action.fact, Fact::Command { .. }) && self.is_unwell();
            if is_typed || !self.chronicle.is_coincidence(action.at, &action.fact) {
                self.note_action(action);
            }
        }

        let Self { sources, chronicle, visitors, .. } = self;
        let control = self.control.as_deref();
        sources.read(cluster, chronicle);
        sources.stops.observe(cluster, control.map(|it| &it.sources.stops), chronicle);
        sources.control_plane.observe(cluster, chronicle);
        visitors.observe(cluster, control.map(|it| &it.twin.cluster), chronicle);
        if let Some(control) = control {
            sources.objects.excuse_like(&control.sources.objects);
        }

        if chronicle.has_told(|it| matches!(it, Fact::Cordoned { .. }))
            && let Some(fact) = sources.objects.blocking_budget(cluster)
        {
            chronicle.tell(cluster.now(), fact);
        }

        self.downtime.count(cluster, sources, control, chronicle.focus.as_ref());
        let is_well =
            sources.objects.unwell().next().is_none() && self.unwell_component().is_none();
        self.well_since = is_well.then(|| self.well_since.unwrap_or(cluster.now()));
        if !self.has_recovered() {
            self.clients.clone_from(&self.visitors.clients);
        }
        self.judge(cluster, is_script_running);
    }

    fn has_recovered(&self) -> bool {
        matches!(self.ending(), Some(Ending::Recovered { .. }))
    }

    /// The cluster without the failure, if there is one.
    pub(crate) fn twin_mut(&mut self) -> Option<&mut Twin> {
        self.control.as_mut().map(|control| &mut control.twin)
    }

    /// For an account that will not be shown anything more.
    pub(crate) fn drop_twin(&mut self) {
        self.control = None;
        self.visitors.were_losing = false;
    }

    /// Whether the failure does harm at the moment.
    pub(crate) fn is_unwell(&self) -> bool {
        self.well_since.is_none() || self.visitors.are_losing
    }

    pub(crate) fn note_action(&mut self, action: Action) {
        self.was_treated |= action.at > self.began_at();
        self.acted_at = self.acted_at.max(action.at);
        self.chronicle.tell_action(action.at, action.fact);
        self.state = State::Waiting(Fact::WaitsForMore {});
    }

    pub(crate) fn note_error(&mut self, at: SimTime, error: &str, is_of_check: bool) {
        self.has_check_failed |= is_of_check;
        self.chronicle.tell(at, Fact::CommandFailed { error: quotation(error) });
    }

    /// The first component that does not do its work because of the failure.
    fn unwell_component(&self) -> Option<ComponentName> {
        let anyway = self.control.as_ref().and_then(|it| it.sources.control_plane.unwell());
        self.sources.control_plane.unwell().filter(|component| Some(*component) != anyway)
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
        let is_restarting = self.chronicle.has_told(|it| *it == Fact::Restarted {});
        let calm = if is_restarting { self.calm.max(CALM_AFTER_RESTART) } else { self.calm };
        let calm_since = well_since.filter(|since| now.since(*since) >= calm && silence >= CALM);
        let is_overdue = now.since(self.began_at()) >= PATIENCE && silence >= SILENCE;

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
            _ => self.conclude(cluster, calm_since, silence),
        };
    }

    /// A wait of Kubernetes that ends by itself, and that the failure has caused.
    fn known_wait(&self, cluster: &Cluster, is_well: bool) -> Option<Fact> {
        let control = self.control.as_deref();
        let anyway = control.map(|it| it.sources.waits(&it.twin.cluster, self.focus(), is_well));
        let is_own = |wait: &Fact| anyway.as_ref().is_none_or(|all| !all.contains(wait));

        let mut waits = self.sources.waits(cluster, self.focus(), is_well).into_iter();
        self.sources.stops.wait().or_else(|| waits.find(is_own))
    }

    /// Asks *why* whether what is unwell is on its way.
    fn conclude(
        &mut self,
        cluster: &Cluster,
        calm_since: Option<SimTime>,
        silence: SimDuration,
    ) -> State {
        self.diagnosed_at = cluster.now();
        let own = self.sources.objects.pods().filter(|pod| Some(&workload_of(pod)) == self.focus());
        self.stand_ins = own.flat_map(|pod| stand_in_images(cluster, pod)).collect();

        let component =
            self.unwell_component().map(|component| Subject::Component { component, node: None });
        let objects = in_order_of_cause(self.sources.objects.unwell().chain(&self.service));
        let loads = cluster.loads().iter().filter(|_| self.visitors.are_losing);
        let loads = loads.map(|it| Subject::Load(it.spec.name.clone()));
        let suspects = component.into_iter().chain(objects).chain(loads);

        let unhealthy = suspects.map(|subject| (diagnose(cluster, &subject), subject));
        let mut unhealthy = unhealthy.filter(|(it, _)| it.health != Health::Healthy).peekable();
        let has_cause = unhealthy.peek().is_some();
        let found = unhealthy.find(|(it, subject)| !self.has_old_cause(subject, it)).map(|it| it.0);

        State::Ended(match (found, calm_since) {
            (Some(found), _) if found.health == Health::Progressing && silence < PROGRESS_MAX => {
                return State::Waiting(Fact::WaitsForRecovery {});
            }
            (Some(found), _) if found.health == Health::Progressing => {
                Ending::Open { wait: self.secrets.hide_in(found.cause().finding.clone()) }
            }
            (Some(found), _) => {
                let mut findings = Vec::from(
                    [found.symptom(), found.cause()]
                        .map(|it| self.secrets.hide_in(it.finding.clone())),
                );
                findings.dedup();
                Ending::Lasts { findings }
            }
            (None, Some(since)) => Ending::Recovered {
                after: SimDuration::from_secs(since.since(self.began_at()).as_secs()),
            },
            (None, None) => Ending::Lasts {
                findings: Vec::from_iter(has_cause.then(|| Fact::HeldUp {}.into())),
            },
        })
    }

    /// Whether *why* gives the same reason in the control. A component is a suspect only if it works
    /// there.
    fn has_old_cause(&self, subject: &Subject, found: &Diagnosis) -> bool {
        let control =
            self.control.as_ref().filter(|_| !matches!(subject, Subject::Component { .. }));
        let anyway = control.map(|it| diagnose(&it.twin.cluster, subject));
        anyway.is_some_and(|it| it.cause().finding.id == found.cause().finding.id)
    }

    /// What was broken before the failure began. It is in no moment and no cost.
    #[must_use]
    pub fn earlier(&self) -> Option<&Message> {
        self.earlier.as_ref()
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
        self.sources.objects.unwell().any(|key| Some(key) == self.focus())
    }

    /// Whether that workload has no ready Pod at the moment.
    #[must_use]
    pub fn is_focus_down(&self) -> bool {
        self.downtime.is_out
    }

    #[must_use]
    pub fn moments(&self) -> Vec<Moment> {
        self.chronicle.moments(&self.secrets)
    }

    /// What has gone wrong while containers were stopped, short of a SIGKILL.
    #[must_use]
    pub fn failed_stops(&self) -> Vec<Message> {
        let facts = self.chronicle.facts().filter(|it| it.is_failed_stop());
        facts.map(|fact| fact.clone().into()).collect()
    }

    /// Whether something that ran has been stopped or cut off, as opposed to something new that was
    /// added.
    #[must_use]
    pub fn is_disturbance(&self) -> bool {
        let has_stops = self.sources.stops.slowest.is_some() || self.sources.stops.wait().is_some();
        let is_fault = self.chronicle.has_told(|it| matches!(it, Fact::Fault { .. }));
        // Where nobody depends on a Pod, deleting it is only tidying up.
        let is_depended_on =
            self.visitors.since().sent > 0 && self.focus().is_some_and(|it| it.kind != Kind::Pod);
        has_stops && is_depended_on
            || self.visitors.since().lost > 0
            || is_fault && self.length() > 1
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

    /// The focus, if it was hit and no request reaches it. That the visitors have lost nothing then
    /// proves nothing.
    #[must_use]
    pub fn unreached(&self) -> Option<&ObjectKey> {
        let was_hit = self.is_aimed || self.downtime.outage.as_secs() > 0;
        self.focus().filter(|_| self.is_unreached && was_hit && self.visitors.since().lost == 0)
    }

    /// The focus, if no request reaches it and visitors have lost some all the same.
    #[must_use]
    pub fn bystander(&self) -> Option<&ObjectKey> {
        self.focus()
            .filter(|_| self.is_unreached && self.is_aimed && self.visitors.since().lost > 0)
    }

    /// What the failure was meant to bring about, if that has not appeared.
    #[must_use]
    pub fn missing_symptom(&self) -> Option<Symptom> {
        self.symptom.filter(|symptom| !self.chronicle.has_any(|fact| fact.shows(*symptom)))
    }

    /// The workload beside the focus that had no ready Pod for the longest time, if that is longer
    /// than the focus had none.
    #[must_use]
    pub fn other_outage(&self) -> Option<(&ObjectKey, SimDuration)> {
        let others =
            self.downtime.of_workloads.iter().filter(|(key, _)| Some(*key) != self.focus());
        let worst = others.map(|(key, span)| (key, *span)).max_by_key(|(_, span)| *span);
        worst.filter(|(_, span)| span.as_secs() > self.downtime.outage.as_secs())
    }

    /// The longest time for which any workload had no ready Pod.
    #[must_use]
    pub fn longest_outage(&self) -> SimDuration {
        self.other_outage().map_or(self.downtime.outage, |(_, span)| span)
    }

    /// What each client has sent and lost because of the failure.
    #[must_use]
    pub fn clients(&self) -> &[ClientCount] {
        if self.has_recovered() { &self.clients } else { &self.visitors.clients }
    }

    #[must_use]
    pub fn outcome(&self) -> Outcome {
        Outcome {
            watched: self.downtime.counted_until.since(self.began_at()),
            requests_sent: self.clients().iter().map(|it| it.sent).sum(),
            has_measured_requests: self.visitors.since().sent > 0 && self.unreached().is_none(),
            requests_lost: self.visitors.since().lost,
            was_losing: self.visitors.were_losing && self.control.is_none(),
            is_losing: self.visitors.are_losing,
            anyway: Anyway { requests_lost: self.visitors.lost_anyway, ..self.downtime.anyway },
            recovered_after: match self.ending() {
                Some(Ending::Recovered { after }) => Some(*after),
                _ => None,
            },
            is_open: matches!(self.ending(), Some(Ending::Open { .. })),
            outage: self.downtime.outage,
            read_only: self.downtime.read_only,
            stop: self.sources.stops.slowest,
            has_check_failed: self.has_check_failed,
            has_lost_data: self.checks_data && self.has_check_failed
                || self
                    .chronicle
                    .has_any(|it| matches!(it, Fact::DataInPod { .. } | Fact::VolumeDeleted {})),
            has_failed_stop: self.chronicle.has_any(Fact::is_failed_stop),
            was_treated: self.was_treated,
        }
    }
}
