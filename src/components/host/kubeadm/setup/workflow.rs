//! The steps of one run of kubeadm, and the loop that carries them out.

use std::collections::VecDeque;

use serde_json::Value;

use podlab_apiserver::{Credentials, Outcome};
use podlab_engine::{SimDuration, SimTime, Stream};
use podlab_model::klog;

use super::arguments::Arguments;
use super::client::Question;
use super::configuration::Configuration;
use super::upgrade::Progress;
use crate::blueprint::Blueprint;
use crate::link::Link;
use crate::node::{NodeMut, NodeRef};
use crate::protocol::{FromHost, Launch};
use crate::run::Sent;
use crate::services;
use crate::systemd::Unit;

/// Source: `KubernetesAPICallRetryInterval` in `constants/constants.go`.
pub(super) const RETRY_INTERVAL: SimDuration = SimDuration::from_millis(500);

pub(crate) type Attempt = Result<(), Failure>;
pub(super) type Action = fn(&mut Workflow<'_>) -> Attempt;

#[derive(Clone, Debug)]
pub(crate) enum Failure {
    /// In kubeadm's words.
    Fatal(String),
    /// The real kubeadm would go on.
    NotModelled(String),
    NotYet(Box<Retry>),
}

/// An error that ends the run only if it lasts.
#[derive(Clone, Debug)]
pub(crate) struct Retry {
    pub(super) error: String,
    pub(super) interval: SimDuration,
    pub(super) timeout: SimDuration,
    /// What kubeadm prints when it gives up.
    pub(super) advice: String,
}

impl Retry {
    pub(super) fn new(error: String, timeout: SimDuration) -> Self {
        Self { error, interval: RETRY_INTERVAL, timeout, advice: String::new() }
    }
}

impl Failure {
    /// As Go wraps an error.
    pub(crate) fn behind(self, context: &str) -> Self {
        match self {
            Self::Fatal(error) => Self::Fatal(format!("{context}: {error}")),
            other => other,
        }
    }
}

impl From<Retry> for Failure {
    fn from(retry: Retry) -> Self {
        Self::NotYet(Box::new(retry))
    }
}

impl From<String> for Failure {
    fn from(error: String) -> Self {
        Self::Fatal(error)
    }
}

/// A row of the table of a command.
#[derive(Clone, Copy)]
pub(super) struct Phase {
    /// Such as `certs/ca`. A row without a name belongs to the one before, and cannot be skipped.
    pub(super) name: &'static str,
    pub(super) action: Action,
}

#[derive(Clone)]
pub(super) enum Step {
    Begin(Phase),
    Do(Action),
    Say(String),
    Fail(String),
    Pause(SimDuration),
    Ask(Box<Question>),
    /// Goes on only if the user says yes to this.
    Confirm(&'static str),
}

/// What a step has waited for.
pub(crate) enum Arrival {
    PauseOver,
    Response(Outcome),
    Line(String),
}

/// One kubeadm that runs.
#[derive(Clone)]
pub(crate) struct Run {
    pub(super) launch: Launch,
    pub(super) arguments: Arguments,
    pub(super) configuration: Configuration,
    /// Whether an unknown field in the configuration is an error.
    pub(super) is_strict: bool,
    pub(super) phase: &'static str,
    /// Where the requests go, and as whom.
    pub(super) server: String,
    pub(super) credentials: Credentials,
    /// In PEM, as the discovery has found it.
    pub(super) authority: String,
    /// What the next step needs of an earlier answer.
    pub(super) fetched: Value,
    pub(super) requests: u64,
    /// Whether it has made sure that `admin.conf` has its rights.
    pub(super) has_bound_administrators: bool,
    /// Whether it has read all that the cluster knows about itself and this machine.
    pub(super) has_stored_configuration: bool,
    pub(super) upgrade: Progress,
    steps: VecDeque<Step>,
    /// What the current step has added. They come next if it succeeds.
    added: Vec<Step>,
    /// When the current step was first tried.
    step_began: SimTime,
}

impl Run {
    pub(crate) fn new(launch: Launch, now: SimTime) -> Self {
        Self {
            launch,
            arguments: Arguments::default(),
            configuration: Configuration::default(),
            is_strict: false,
            phase: "",
            server: String::new(),
            credentials: Credentials::default(),
            authority: String::new(),
            fetched: Value::Null,
            requests: 0,
            has_bound_administrators: false,
            has_stored_configuration: false,
            upgrade: Progress::default(),
            steps: [Step::Do(super::commands::start)].into(),
            added: Vec::new(),
            step_began: now,
        }
    }

    /// Carries out steps until one has to wait, or the run has ended.
    pub(crate) fn advance(&mut self, arrival: Option<Arrival>, link: &mut dyn Link) -> Vec<Sent> {
        let mut workflow = Workflow { link, run: self, sent: Vec::new() };
        if let Some(code) = workflow.advance(arrival) {
            if code == 0 {
                workflow.note_error(None);
            }
            workflow.tell(FromHost::Exit(code));
        }
        workflow.sent
    }

    /// Whether it waits for the response to this request.
    pub(crate) fn awaits(&self, id: u64) -> bool {
        self.requests == id
    }
}

/// A run with its machine and cluster.
pub(super) struct Workflow<'a> {
    pub(super) link: &'a mut dyn Link,
    pub(super) run: &'a mut Run,
    pub(super) sent: Vec<Sent>,
}

impl Workflow<'_> {
    /// Returns the exit code if the run has ended.
    fn advance(&mut self, mut arrival: Option<Arrival>) -> Option<i32> {
        while let Some(step) = self.run.steps.front().cloned() {
            let attempt = match (step, arrival.take()) {
                (Step::Begin(phase), _) => {
                    if !phase.name.is_empty() {
                        self.run.phase = phase.name;
                    }
                    (phase.action)(self)
                }
                (Step::Do(action), _) => action(self),
                (Step::Say(text), _) => {
                    self.say(&text);
                    Ok(())
                }
                (Step::Fail(error), _) => Err(error.into()),
                (Step::Pause(_), Some(_)) => Ok(()),
                (Step::Pause(span), None) => return self.wait_for(FromHost::Pause(span)),
                (Step::Ask(question), Some(Arrival::Response(outcome))) => {
                    self.on_response(&question, outcome)
                }
                (Step::Ask(question), _) => {
                    self.send_request(&question);
                    return None;
                }
                (Step::Confirm(_), Some(Arrival::Line(line))) => {
                    confirm(&line).map_err(Failure::from)
                }
                (Step::Confirm(question), _) => {
                    return self.wait_for(FromHost::Ask(format!("{question} [y/N]: ")));
                }
            };

            let added = std::mem::take(&mut self.run.added);
            if let Err(failure) = attempt {
                return self.fail(failure);
            }

            self.run.steps.pop_front();
            for step in added.into_iter().rev() {
                self.run.steps.push_front(step);
            }
            self.run.step_began = self.now();
        }
        Some(0)
    }

    fn wait_for(&mut self, message: FromHost) -> Option<i32> {
        self.tell(message);
        None
    }

    fn tell(&mut self, message: FromHost) {
        self.sent.push(Sent::ToProcess(message));
    }

    fn fail(&mut self, failure: Failure) -> Option<i32> {
        let error = match failure {
            Failure::NotModelled(text) => {
                self.complain(&format!("podlab: {text}\n"));
                return Some(1);
            }
            Failure::NotYet(retry) if self.waited() < retry.timeout => {
                self.note_error(Some(&retry.error));
                return self.wait_for(FromHost::Pause(retry.interval));
            }
            Failure::NotYet(retry) => {
                self.print(&retry.advice);
                retry.error
            }
            Failure::Fatal(error) => error,
        };

        self.note_error(Some(&error));
        let phase = self.run.phase;
        let place = if phase.is_empty() {
            String::new()
        } else {
            format!("error execution phase {phase}: ")
        };
        self.complain(&format!(
            "error: {place}{error}\nTo see the stack trace of this error execute with --v=5 or higher\n"
        ));
        Some(1)
    }

    /// Keeps the outcome of `init` or `join` for *why*.
    fn note_error(&mut self, error: Option<&str>) {
        if self.run.arguments.sets_machine_up() {
            self.link.system().host().setup_error = error.map(Into::into);
        }
    }

    /// How long the current step has been tried.
    pub(super) fn waited(&self) -> SimDuration {
        self.now().since(self.run.step_began)
    }

    /// Adds a step after the current one, and after those that this has added.
    pub(super) fn then(&mut self, step: Step) {
        self.run.added.push(step);
    }

    pub(super) fn then_do(&mut self, action: Action) {
        self.then(Step::Do(action));
    }

    pub(super) fn then_say(&mut self, line: &str) {
        self.then(Step::Say(line.to_owned()));
    }

    /// Fails unless every name of `--skip-phases` is a phase of `table`, or the parent of some.
    pub(super) fn check_skipped_phases(&self, table: &[Phase]) -> Attempt {
        let is_known = |name: &&String| match name.strip_suffix("/all") {
            Some(parent) => table.iter().any(|it| it.name != parent && it.belongs_to(parent)),
            None => table.iter().any(|phase| phase.belongs_to(name)),
        };
        match self.run.configuration.list("/skipPhases").iter().find(|name| !is_known(name)) {
            Some(name) => Err(format!("invalid phase name: {name}").into()),
            None => Ok(()),
        }
    }

    pub(super) fn skips(&self, phase: &str) -> bool {
        let skipped = self.run.configuration.list("/skipPhases");
        skipped.iter().any(|name| is_part_of(phase, name))
    }

    /// Adds the phases of a table but those of `--skip-phases`.
    pub(super) fn then_phases(&mut self, table: &[Phase]) {
        for phase in table {
            if !self.skips(phase.name) {
                self.then(Step::Begin(*phase));
            }
        }
    }

    pub(super) fn print(&mut self, text: &str) {
        self.tell(FromHost::Output { stdout: text.to_owned(), stderr: String::new() });
    }

    pub(super) fn say(&mut self, line: &str) {
        self.print(&format!("{line}\n"));
    }

    pub(super) fn complain(&mut self, text: &str) {
        self.tell(FromHost::Output { stdout: String::new(), stderr: text.to_owned() });
    }

    /// A line of klog. `level` is `I` or `W`, and `source` the place in kubeadm.
    pub(super) fn log(&mut self, level: char, source: &str, text: &str) {
        let line = klog::line(level, self.now(), self.run.launch.pid, source, text);
        self.complain(&format!("{line}\n"));
    }

    pub(super) fn now(&self) -> SimTime {
        self.link.now()
    }

    pub(super) fn node(&self) -> NodeRef<'_> {
        self.link.node()
    }

    pub(super) fn node_mut(&mut self) -> NodeMut<'_> {
        self.link.system().node
    }

    pub(super) fn blueprint(&self) -> &Blueprint {
        &self.link.hosts().blueprint
    }

    pub(super) fn write_file(&mut self, file: &str, text: &str) {
        let now = self.now();
        self.node_mut().write_file(file, text, now);
    }

    /// As `systemctl restart` does. The journal says why a start has failed.
    pub(super) fn restart_kubelet(&mut self) {
        services::stop(self.link, Unit::Kubelet);
        drop(services::start(self.link, Unit::Kubelet));
    }

    /// For one token or key.
    pub(super) fn random(&mut self) -> Stream {
        self.link.system().hosts.next_random()
    }
}

impl Phase {
    pub(super) const fn new(name: &'static str, action: Action) -> Self {
        Self { name, action }
    }

    /// A step that `--skip-phases` cannot name.
    pub(super) const fn unnamed(action: Action) -> Self {
        Self::new("", action)
    }

    /// Whether it is this phase, or a part of it.
    pub(super) fn belongs_to(self, name: &str) -> bool {
        is_part_of(self.name, name)
    }
}

fn is_part_of(phase: &str, name: &str) -> bool {
    let rest = phase.strip_prefix(name).filter(|_| !name.is_empty());
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn confirm(answer: &str) -> Result<(), String> {
    if ["y", "yes"].contains(&answer.trim_end_matches('\r').to_lowercase().as_str()) {
        return Ok(());
    }
    Err("won't proceed; the user didn't answer (Y|y) in order to continue".to_owned())
}
