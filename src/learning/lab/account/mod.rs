//! The account of a failure: a handful of moments, what is being waited for, and the cost.
//!
//! Each source has a file, and tells the `chronicle` what it has seen: `writes` reads the store,
//! `causes` the trace, `stops` the machines, `control_plane` the masters and `visitors` the loads.
//! What they tell is a `fact`, in which `secrets` hides the values of Secrets. `cost` adds up for how
//! long things were down, and `ending` decides when the account is over.
//!
//! The *focus* is the one workload whose Pods an account tells about: the target of the failure, or
//! else the first to which something happens.
//!
//! If something else is broken, a `control` runs beside the cluster: the same, but without the
//! failure. What happens in both are `coincidences`, and what is lost in both is no cost.

mod causes;
mod chronicle;
mod coincidences;
mod control;
mod control_plane;
mod cost;
mod ending;
mod fact;
mod objects;
mod quotation;
mod secrets;
mod sources;
mod stops;
mod visitors;
mod writes;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::Message;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Cost, Plan, Symptom, Target};

pub(crate) use causes::{Action, actions};
pub use chronicle::{Moment, Sentence, Tone};
pub use control::is_troubled;
pub(crate) use control::trouble_in;
pub use cost::{Anyway, Outcome, whole_seconds};
pub use ending::Ending;
pub use fact::{Fact, TEXTS};
pub(crate) use objects::is_rolled_out;
pub(crate) use quotation::shortened;
pub use secrets::Secrets;
pub use stops::Stop;
pub use visitors::ClientCount;
pub(crate) use visitors::is_unreached;

use crate::twin::Twin;
use chronicle::Chronicle;
use control::Control;
use cost::Downtime;
use ending::{Evidence, Judge, State};
use quotation::quotation;
use sources::Sources;
use visitors::Visitors;

/// What one failure has done, as far as the cluster has been observed.
#[derive(Clone)]
pub struct Account {
    chronicle: Chronicle,
    sources: Sources,
    pub(crate) secrets: Secrets,
    control: Option<Box<Control>>,
    /// What was broken before.
    earlier: Option<Message>,
    visitors: Visitors,
    /// Whether the failure is aimed at the focus or its node, and not at the control plane.
    is_aimed: bool,
    symptom: Option<Symptom>,
    /// Whether the failure's `check` looks for data.
    checks_data: bool,
    /// Requests that are sent after all is well again do not belong to the failure.
    clients: Vec<ClientCount>,
    /// When the failure began, or was last treated.
    pub(crate) acted_at: SimTime,
    downtime: Downtime,
    has_check_failed: bool,
    was_treated: bool,
    /// Whether no request reaches the focus, although it has a Service.
    is_unreached: bool,
    judge: Judge,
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
            chronicle.coincidences.absent_machines = control::absent_machines(before);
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
            is_aimed: is_narrow || target == Some(Target::Node),
            symptom: plan.and_then(|plan| plan.failure.symptom),
            checks_data: plan.is_some_and(|plan| plan.failure.cost == Cost::Data),
            clients: Vec::new(),
            acted_at: at,
            downtime: Downtime::new(at, others, !is_unreached),
            has_check_failed: false,
            was_treated: false,
            is_unreached,
            judge: Judge::new(at, plan),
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
        if !self.has_recovered() {
            self.clients.clone_from(&self.visitors.clients);
        }

        self.judge.decide(&Evidence {
            cluster,
            chronicle: &self.chronicle,
            sources: &self.sources,
            visitors: &self.visitors,
            control: self.control.as_deref(),
            secrets: &self.secrets,
            is_script_running,
        });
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
        self.judge.well_since.is_none() || self.visitors.are_losing
    }

    pub(crate) fn note_action(&mut self, action: Action) {
        self.was_treated |= action.at > self.began_at();
        self.acted_at = self.acted_at.max(action.at);
        self.chronicle.tell_action(action.at, action.fact);
        self.judge.state = State::Waiting(Fact::WaitsForMore {});
    }

    /// Notes that a command has failed whose success was to show that no harm was done.
    pub(crate) fn note_failed_check(&mut self, at: SimTime, error: &str) {
        self.has_check_failed = true;
        self.note_error(at, error);
    }

    pub(crate) fn note_error(&mut self, at: SimTime, error: &str) {
        self.chronicle.tell(at, Fact::CommandFailed { error: quotation(error) });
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

    /// What has happened, oldest first.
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
        let State::Waiting(fact) = &self.judge.state else { return None };
        Some(fact.clone().into())
    }

    /// An account that has ended goes on if something more happens.
    #[must_use]
    pub fn ending(&self) -> Option<&Ending> {
        let State::Ended(ending) = &self.judge.state else { return None };
        Some(ending)
    }

    /// The images of the workload for which a stand-in runs, so that the result depends on that.
    pub fn stand_ins(&self) -> impl Iterator<Item = &str> {
        self.judge.stand_ins.iter().map(String::as_str)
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

    /// What the failure has cost so far.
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
