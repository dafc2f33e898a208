//! Tries a remedy in a copy of the cluster.

use std::sync::Arc;

use podlab_cluster::workstation::{AS_ADMINISTRATOR, ScriptInput};
use podlab_cluster::{Cluster, Input};
use podlab_controllers::job::conditions;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::batch::Job;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_network::Load;

use super::examine::examine;
use super::lookup::{read, workload_of};
use super::network::visitors;
use super::remedy::{Change, Remedy};
use super::subject::Subject;
use super::{Health, Link, diagnose};

/// Above the numbers of all other scripts.
const FIRST_SCRIPT: u64 = 3 << 61;
/// Longer than the longest waits of Kubernetes that end by themselves: five minutes of back-off or
/// of toleration, and six minutes until a volume is detached by force.
const TIME_MAX: SimDuration = SimDuration::from_secs(7 * 60);
/// A subject is cured once it has been healthy for this long. A liveness probe with the default
/// settings takes 30 seconds to fail.
const HEALTHY_FOR: SimDuration = SimDuration::from_secs(40);
/// The subject is examined this often at first, and less often the longer the trial takes.
const INTERVAL_MIN: SimDuration = SimDuration::from_secs(1);
/// A client is judged by its requests in this time.
const LOAD_WINDOW: SimDuration = SimDuration::from_secs(5);
/// podlab's own limit, for large clusters.
const SIGNALS_MAX: u64 = 500_000;

/// A copy of the cluster in which a remedy is being tried.
#[derive(Clone)]
pub struct Trial {
    copy: Cluster,
    goal: Goal,
    /// The clients that have to be served: those that are, and those that fail for the same root.
    loads: Vec<Arc<str>>,
    began_at: SimTime,
    /// It is given up after this time, which a Job with a deadline extends.
    time_max: SimDuration,
    signals_left: u64,
    /// The script that makes the change, while it runs.
    change: Option<u64>,
    scripts: u64,
    examined_next: SimTime,
    healthy_since: Option<SimTime>,
    outcome: Option<Outcome>,
}

/// What the copy has shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It was healthy after this time, and stayed so.
    Cured { after: SimDuration },
    /// It was still unwell after this time, with this cause.
    NotCured { after: SimDuration, cause: Link },
    /// A command failed, with this last line.
    Failed { message: String },
    /// The cluster is too large for a trial.
    TooMuchWork,
}

/// What has to be true for the subject to be cured.
#[derive(Clone)]
enum Goal {
    Healthy {
        subject: Subject,
        /// It speaks for an object that it has replaced.
        owner: Option<ObjectKey>,
        /// Whether the object is being deleted, so that it is cured when it is gone.
        is_leaving: bool,
        /// Whether the problem to cure is itself a minor one.
        is_minor: bool,
    },
    Succeeds {
        subject: Subject,
        script: String,
        running: Option<u64>,
    },
}

impl Trial {
    /// `None` for a remedy that cannot be tried.
    #[must_use]
    pub fn begin(cluster: &Cluster, subject: &Subject, remedy: &Remedy) -> Option<Self> {
        let change = remedy.change.as_ref()?;
        let mut copy = cluster.clone();
        copy.restore_workstation_programs();

        let mut trial = Self {
            copy,
            goal: Goal::new(cluster, subject, remedy),
            loads: loads_to_serve(cluster, subject),
            began_at: cluster.now(),
            time_max: TIME_MAX,
            signals_left: SIGNALS_MAX,
            change: None,
            scripts: 0,
            examined_next: cluster.now() + INTERVAL_MIN,
            healthy_since: None,
            outcome: None,
        };

        match change {
            _ if let Some(edit) = remedy.edit() => {
                trial.change = Some(trial.start_script(&edit.script()))
            }
            Change::Commands(commands) => trial.change = Some(trial.start_script(commands)),
            Change::Repair(repair) => trial.copy.submit(Input::Fault(repair.clone())),
            Change::Wait => {}
        }
        Some(trial)
    }

    #[must_use]
    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }

    /// Runs it to its end.
    #[must_use]
    pub fn finish(mut self) -> Outcome {
        self.advance(u64::MAX);
        self.outcome.expect("a trial is limited")
    }

    /// Handles about this many signals, so that a screen can draw in between.
    pub fn advance(&mut self, signals: u64) {
        /// An examination costs about as much as this many signals.
        const EXAMINATION: u64 = 20;

        let mut spent = 0;
        while self.outcome.is_none() && spent < signals {
            if self.signals_left == 0 {
                self.outcome = Some(Outcome::TooMuchWork);
            } else if self.copy.next_at().is_some_and(|next| next <= self.examined_next) {
                self.copy.step();
                self.signals_left -= 1;
                spent += 1;
            } else {
                self.copy.run_until(self.examined_next);
                self.outcome = self.judge();
                spent += EXAMINATION;
            }
        }
    }

    fn judge(&mut self) -> Option<Outcome> {
        let now = self.copy.now();
        let elapsed = now.since(self.began_at);
        let interval = SimDuration::from_secs(elapsed.as_secs() / 10).max(INTERVAL_MIN);
        self.examined_next = now + interval;

        if let Some(message) = self.failure_of_change() {
            return Some(Outcome::Failed { message });
        }

        // Until the commands have ended, the subject may only look healthy because it is gone.
        let is_cured = self.change.is_none() && self.is_cured() && self.failing_load().is_none();
        if is_cured && self.runs_against_deadline() {
            self.time_max = self.time_max.max(elapsed + interval);
            self.healthy_since = None;
            return None;
        }

        self.healthy_since = is_cured.then(|| self.healthy_since.unwrap_or(now));
        match self.healthy_since {
            Some(since) => {
                let is_proved = matches!(self.goal, Goal::Succeeds { .. });
                let has_lasted = is_proved || now.since(since) >= HEALTHY_FOR;
                has_lasted.then(|| Outcome::Cured { after: since.since(self.began_at) })
            }
            None if elapsed >= self.time_max => {
                let is_well = self.is_cured();
                let load = self.failing_load().filter(|_| is_well).map(Subject::Load);
                let judged = load.unwrap_or_else(|| self.goal.judged(&self.copy));
                let cause = diagnose(&self.copy, &judged).cause().clone();
                Some(Outcome::NotCured { after: self.time_max, cause })
            }
            None => None,
        }
    }

    /// A Job that runs well may still not be done in time, so only its end proves a cure.
    fn runs_against_deadline(&self) -> bool {
        let judged = self.goal.judged(&self.copy);
        let key = judged.key().filter(|key| key.kind == Kind::Job);
        key.and_then(|key| read::<Job>(&self.copy, &key.namespace, &key.name)).is_some_and(|job| {
            job.spec.as_ref().is_some_and(|spec| spec.active_deadline_seconds.is_some())
                && !conditions::is_finished(&job)
        })
    }

    fn failing_load(&self) -> Option<Arc<str>> {
        let mut loads = self.copy.loads().iter().filter(|it| self.loads.contains(&it.spec.name));
        loads.find(|load| is_losing(&self.copy, load)).map(|load| Arc::clone(&load.spec.name))
    }

    /// Notes the end of the commands, and returns their last line if they have failed.
    fn failure_of_change(&mut self) -> Option<String> {
        let script = self.copy.workstation().script(self.change?)?;
        let code = script.exit_code()?;
        self.change = None;

        let output = String::from_utf8_lossy(script.output());
        (code != 0).then(|| output.trim_end().lines().last().unwrap_or_default().to_owned())
    }

    fn is_cured(&mut self) -> bool {
        let script = match &mut self.goal {
            Goal::Healthy { subject, is_leaving: true, .. } if is_gone(&self.copy, subject) => {
                return true;
            }
            Goal::Healthy { is_minor, .. } => {
                let tolerates_minor = !*is_minor;
                let verdict = visitors::examine(&self.copy, &self.goal.judged(&self.copy));
                return verdict.health == Health::Healthy || verdict.is_minor && tolerates_minor;
            }
            Goal::Succeeds { script, running: None, .. } => script.clone(),
            Goal::Succeeds { running, .. } => {
                let run = running.and_then(|number| self.copy.workstation().script(number));
                let code = run.and_then(|run| run.exit_code());
                if code.is_some() {
                    *running = None;
                }
                return code == Some(0);
            }
        };

        let number = self.start_script(&script);
        if let Goal::Succeeds { running, .. } = &mut self.goal {
            *running = Some(number);
        }
        false
    }

    fn start_script(&mut self, commands: &str) -> u64 {
        let number = FIRST_SCRIPT + self.scripts;
        self.scripts += 1;

        let text = format!("{AS_ADMINISTRATOR}; set -eo pipefail\n{commands}");
        self.copy.submit(Input::Script(ScriptInput { number, text, ..ScriptInput::default() }));
        number
    }
}

impl Goal {
    fn new(cluster: &Cluster, subject: &Subject, remedy: &Remedy) -> Self {
        // Only the Pod can say whether its volume works.
        let subject = match subject {
            Subject::Volume { pod, .. } => Subject::Object(pod.clone()),
            other => other.clone(),
        };
        if let Some(script) = &remedy.proof {
            return Self::Succeeds { subject, script: script.clone(), running: None };
        }

        let object = subject.key().and_then(|key| cluster.object(key));
        let is_leaving = object.is_some_and(|object| object.meta().is_terminating());
        let owner = subject.key().map(|key| workload_of(cluster, key));
        let owner = owner.filter(|owner| Some(owner) != subject.key());
        let is_minor = examine(cluster, &subject).is_minor;
        Self::Healthy { subject, owner, is_leaving, is_minor }
    }

    /// The subject, or its owner once that has replaced it.
    fn judged(&self, copy: &Cluster) -> Subject {
        match self {
            Self::Healthy { subject, owner: Some(owner), .. } if is_replaced(copy, subject) => {
                Subject::Object(owner.clone())
            }
            Self::Healthy { subject, .. } | Self::Succeeds { subject, .. } => subject.clone(),
        }
    }
}

/// A few lost requests are normal while Pods are replaced.
fn is_losing(cluster: &Cluster, load: &Load) -> bool {
    let recent = load.since(cluster.now().saturating_sub(LOAD_WINDOW));
    recent.lost() * 4 > recent.total()
}

fn loads_to_serve(cluster: &Cluster, subject: &Subject) -> Vec<Arc<str>> {
    let culprit = |subject: &Subject| diagnose(cluster, subject).root.map(|root| root.culprit);
    let counts = |load: &&Load| {
        let same_root = || {
            culprit(&Subject::Load(Arc::clone(&load.spec.name)))
                .is_some_and(|it| Some(it) == culprit(subject))
        };
        !is_losing(cluster, load) || same_root()
    };
    cluster.loads().iter().filter(counts).map(|load| Arc::clone(&load.spec.name)).collect()
}

fn is_gone(cluster: &Cluster, subject: &Subject) -> bool {
    subject.key().is_some_and(|key| cluster.object(key).is_none())
}

/// Whether an object is gone, or is a Pod or a Job that has failed for good.
fn is_replaced(cluster: &Cluster, subject: &Subject) -> bool {
    let Some(key) = subject.key() else { return false };
    let Some(object) = cluster.object(key) else { return true };
    match object.get::<podlab_model::Pod>() {
        Some(pod) => pod.is_terminal() || pod.metadata.is_terminating(),
        None => matches!(key.kind, Kind::Job | Kind::ReplicaSet),
    }
}
