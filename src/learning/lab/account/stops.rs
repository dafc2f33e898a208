//! How containers are stopped: the signals, what became of them, and the exit.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_machine::{Signal, SignalOutcome, SignalRecord, SignalSender};
use podlab_model::ObjectKey;

use super::chronicle::Chronicle;
use super::coincidences::TOLERANCE;
use super::fact::Fact;
use super::shortened;

/// A stop whose exit has not been seen this long after its grace period is given up.
const EXIT_TIME_MAX: SimDuration = SimDuration::from_secs(10);
const PROMPT: SimDuration = SimDuration::from_millis(500);
/// The higher ones stand for a signal.
const ERROR_CODES: std::ops::Range<i32> = 1..128;

/// How a container has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    /// From the kubelet's decision to the exit, with the preStop hook.
    pub took: SimDuration,
    pub code: i32,
    pub was_killed: bool,
}

/// A container that the kubelet has begun to stop.
#[derive(Clone, Debug)]
pub(super) struct Stopping {
    pub(super) workload: Arc<str>,
    pub(super) pod: ObjectKey,
    pub(super) container: Arc<str>,
    /// Whether the Pod has more containers, so that a sentence has to name this one.
    pub(super) has_siblings: bool,
    pub(super) node: Arc<str>,
    pub(super) since: SimTime,
    pub(super) grace_seconds: u64,
    /// Whether the control stops it too, so that it is not told.
    pub(super) is_foreign: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Stops {
    pub(super) open: Vec<Stopping>,
    pub(super) slowest: Option<Stop>,
    /// When the last stop of each Pod was over.
    ended: SortedMap<ObjectKey, SimTime>,
}

impl Stops {
    pub(super) fn observe(
        &mut self,
        cluster: &Cluster,
        control: Option<&Self>,
        chronicle: &mut Chronicle,
    ) {
        self.open.retain_mut(|stopping| {
            stopping.is_foreign |= control.is_some_and(|it| it.has_twin_of(stopping));
            let stop = if stopping.is_foreign {
                stopping.follow(cluster, &mut Chronicle::log())
            } else {
                let stop = stopping.follow(cluster, chronicle);
                self.slowest = self.slowest.into_iter().chain(stop).max_by_key(|it| it.took);
                stop
            };
            self.ended.extend(stop.map(|it| (stopping.pod.clone(), stopping.since + it.took)));

            let deadline = stopping.since + SimDuration::from_secs(stopping.grace_seconds);
            stop.is_none()
                && cluster.is_on(&stopping.node)
                && cluster.now() < deadline + EXIT_TIME_MAX
        });
    }

    fn has_twin_of(&self, other: &Stopping) -> bool {
        self.open.iter().any(|stopping| stopping.pod == other.pod)
            || self.ended.get(&other.pod).is_some_and(|end| *end + TOLERANCE >= other.since)
    }

    /// Whether an exit that the kubelet notices at this time, up to a second late, is one that it
    /// has brought about.
    pub(super) fn has_stopped(&self, pod: &ObjectKey, at: SimTime) -> bool {
        self.open.iter().any(|stopping| stopping.pod == *pod)
            || self.ended.get(pod).is_some_and(|end| at.since(*end).as_secs() <= 1)
    }

    pub(super) fn wait(&self) -> Option<Fact> {
        let first = self.open.iter().find(|stopping| !stopping.is_foreign)?;
        Some(Fact::WaitsForExit { name: Arc::clone(&first.workload), seconds: first.grace_seconds })
    }
}

impl Stopping {
    /// Tells what the machine has recorded so far. `None` until the container has exited.
    fn follow(&self, cluster: &Cluster, chronicle: &mut Chronicle) -> Option<Stop> {
        let records = cluster
            .node(&self.node)?
            .machine
            .termination_records(&self.pod.namespace, &self.pod.name);
        let record = records.iter().find(|record| {
            record.container == self.container
                && record.exit.as_ref().is_none_or(|exit| exit.at >= self.since)
        })?;

        let signals = record.signal_records.iter();
        let mut signals =
            signals.filter(|it| it.sender == SignalSender::Runtime && it.at >= self.since);
        if let Some(first) = signals.clone().find(|it| it.signal != Signal::Kill) {
            // A container that exits at once needs only one sentence.
            let is_prompt = |at: SimTime| at.since(first.at) < PROMPT;
            match &record.exit {
                None if is_prompt(cluster.now()) => {}
                Some(exit) if is_prompt(exit.at) => {
                    let (name, signal) = (Arc::clone(&self.workload), first.signal.to_string());
                    let (container, code) = (Arc::clone(&self.container), exit.code);
                    let fact = if self.has_siblings {
                        Fact::ContainerExitedAtOnce { container, signal, code }
                    } else {
                        Fact::ExitedAtOnce { name, signal, code }
                    };
                    chronicle.tell(first.at, fact);
                    return Some(Stop {
                        took: exit.at.since(self.since),
                        code: exit.code,
                        was_killed: false,
                    });
                }
                _ => chronicle.tell(first.at, self.delivery(first)),
            }
        }

        let exit = record.exit.as_ref()?;
        let was_killed = signals.any(|it| it.signal == Signal::Kill);
        if was_killed {
            chronicle.tell(exit.at, Fact::Killed { seconds: self.grace_seconds, code: exit.code });
            if let Some(last) = record.lines.last() {
                chronicle.tell(exit.at, Fact::LastWords { line: shortened(&last.text) });
            }
        } else if self.has_siblings {
            let (container, code) = (Arc::clone(&self.container), exit.code);
            chronicle
                .tell(exit.at, Fact::ContainerExited { container: Arc::clone(&container), code });

            let left_first = records.iter().find(|other| {
                other.exit.as_ref().is_some_and(|it| it.at >= self.since && it.at < exit.at)
            });
            if let Some(first) = left_first.filter(|_| ERROR_CODES.contains(&code)) {
                let first = Arc::clone(&first.container);
                chronicle.tell(exit.at, Fact::LeftFirst { first, container });
            }
        } else {
            chronicle.tell(exit.at, Fact::Exited { code: exit.code });
        }
        Some(Stop { took: exit.at.since(self.since), code: exit.code, was_killed })
    }

    fn delivery(&self, record: &SignalRecord) -> Fact {
        let (name, signal) = (Arc::clone(&self.workload), record.signal.to_string());
        match &record.outcome {
            SignalOutcome::IgnoredByPidOne => {
                Fact::SignalLost { signal, command: record.brief_command() }
            }
            SignalOutcome::Ignored => Fact::SignalIgnored { name, signal },
            SignalOutcome::WaitsForCommand { command } => {
                Fact::SignalWaits { name, signal, command: shortened(command).into() }
            }
            _ if self.has_siblings => {
                Fact::ContainerSignalled { container: Arc::clone(&self.container), signal }
            }
            SignalOutcome::Handled | SignalOutcome::Terminated | SignalOutcome::NoEffect => {
                Fact::Signalled { name, signal }
            }
        }
    }
}
