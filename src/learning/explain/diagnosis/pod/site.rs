//! A Pod and its containers as their node knows them, which may be newer than the Pod's status.

use podlab_cluster::{Cluster, ClusterNode};
use podlab_engine::{SimDuration, SimTime};
use podlab_kubelet::container::slot::{ContainerSlot, Role};
use podlab_kubelet::pod::worker::{Activity, PodWorker, Source, Step};
use podlab_machine::kernel::Container as Instance;
use podlab_machine::{LogStream, Machine};
use podlab_model::core::Container;
use podlab_model::time::sim_time;
use podlab_model::{Meta, Object, ObjectKey, Pod};

use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{pod_key, warnings};
use crate::diagnosis::message::findings;

findings! {
    #[derive(Clone)]
    pub(super) enum Quotation {
        "last-words" => LastWords { container: String, words: String },
        "log-line" => Line { text: String },
        "pod-warning" => Warning { reason: String, message: String },
    }
}

/// A quotation is cut to this many characters.
const QUOTATION_MAX: usize = 200;
/// The last words are chosen from this many lines.
const LAST_LINES: usize = 12;
/// Of a crash that nothing explains, so many lines are shown.
const LINES_SHOWN: usize = 5;
/// Programs put these into the line that says what is wrong, and often go on with advice.
const ALARMS: [&str; 6] = ["error", "fatal", "emerg", "panic", "exception", "denied"];
/// Tools of the shell say that something is wrong without any of those.
const COMPLAINTS: [&str; 7] =
    ["no such", "can't", "cannot", "not set", "failed", "read-only", "auth"];

/// A Pod that a kubelet has taken up.
#[derive(Clone, Copy)]
pub(super) struct Site<'c> {
    pub(super) cluster: &'c Cluster,
    /// As the API has it.
    pub(super) pod: &'c Pod,
    pub(super) node: &'c ClusterNode,
    pub(super) worker: &'c PodWorker,
}

/// One container of such a Pod.
#[derive(Clone, Copy)]
pub(super) struct Member<'c> {
    pub(super) site: Site<'c>,
    pub(super) slot: &'c ContainerSlot,
    pub(super) spec: &'c Container,
}

impl<'c> Site<'c> {
    pub(super) fn find(cluster: &'c Cluster, pod: &'c Pod) -> Option<Self> {
        let node = cluster.node(pod.node_name())?;
        let worker = node.kubelet.workers().find(|worker| {
            worker.api_pod().is_some_and(|known| known.metadata.has_same_uid(&pod.metadata))
        })?;
        Some(Self { cluster, pod, node, worker })
    }

    pub(super) fn key(self) -> ObjectKey {
        pod_key(self.pod)
    }

    pub(super) fn machine(self) -> &'c Machine {
        &self.node.machine
    }

    pub(super) fn is_static(self) -> bool {
        matches!(self.worker.source, Source::File { .. })
    }

    /// In the order in which they start. Ephemeral containers do not count for a Pod's health.
    pub(super) fn members(self) -> impl Iterator<Item = Member<'c>> {
        let slots = self.worker.slots.iter().filter(|slot| slot.role != Role::Ephemeral);
        slots.map(move |slot| Member { site: self, slot, spec: slot.spec(&self.worker.pod) })
    }
}

impl<'c> Member<'c> {
    pub(super) fn name(self) -> String {
        self.spec.name.clone()
    }

    pub(super) fn cluster(self) -> &'c Cluster {
        self.site.cluster
    }

    /// `pointer` is relative to the container: `/image`.
    pub(super) fn field(self, pointer: &str) -> Field {
        let list = if self.slot.is_init() { "initContainers" } else { "containers" };
        field_of(self.site.pod, &format!("/spec/{list}/{}{pointer}", self.slot.index))
    }

    /// The field that decides what it runs.
    pub(super) fn program_field(self) -> Field {
        match (&self.spec.command, &self.spec.args) {
            (_, Some(_)) => self.field("/args"),
            (Some(_), None) => self.field("/command"),
            (None, None) => self.field("/image"),
        }
    }

    /// The newest instance.
    pub(super) fn current(self) -> Option<&'c Instance> {
        self.site.machine().container(self.slot.current?)
    }

    /// The instance before the newest one.
    pub(super) fn previous(self) -> Option<&'c Instance> {
        self.site.machine().container(self.slot.last?)
    }

    pub(super) fn is_running(self) -> bool {
        self.slot.is_running(self.site.machine())
    }

    /// What the kubelet is doing for it, while it is starting it.
    pub(super) fn step(self) -> Option<&'c Step> {
        let Activity::Container(index, step) = &self.site.worker.activity else { return None };
        std::ptr::eq(&self.site.worker.slots[*index], self.slot).then_some(step)
    }

    pub(super) fn restarts(self) -> u32 {
        self.slot.restart_count(self.site.machine())
    }

    /// How long an instance has run, or ran.
    pub(super) fn lifetime(self, instance: &Instance) -> SimDuration {
        let end = instance.exit.as_ref().map_or(self.cluster().now(), |exit| exit.at);
        end.since(instance.started_at.unwrap_or(end))
    }
}

pub(super) fn field_of(pod: &Pod, pointer: &str) -> Field {
    Field::new(&pod_key(pod), pointer)
}

pub(super) fn age_of(cluster: &Cluster, pod: &Pod) -> SimDuration {
    cluster.now().since(pod.metadata.created_at())
}

/// The message of a Pod's latest Warning that has one of these reasons.
pub(super) fn latest_warning(cluster: &Cluster, pod: &Pod, reasons: &[&str]) -> Option<Quotation> {
    warning_until(cluster, pod, reasons, SimTime::MAX)
}

/// What a probe said last before the kubelet stopped an instance.
pub(super) fn last_probe_warning(member: Member<'_>, instance: &Instance) -> Option<Quotation> {
    let stopped_at = instance.signal_records.first()?.at;
    warning_until(member.cluster(), member.site.pod, &["Unhealthy"], stopped_at)
}

fn warning_until(
    cluster: &Cluster,
    pod: &Pod,
    reasons: &[&str],
    end: SimTime,
) -> Option<Quotation> {
    let object: Object = cluster.object(&pod_key(pod))?;
    warnings(cluster, &object).iter().find_map(|event| {
        let reason = event.reason.clone().filter(|reason| reasons.contains(&reason.as_str()))?;
        let is_in_time = event.last_timestamp.as_ref().is_none_or(|at| sim_time(at.0) <= end);
        let message = one_line(innermost(event.message.as_deref().filter(|_| is_in_time)?));
        Some(Quotation::Warning { reason, message })
    })
}

/// As much of the end of an error as can be quoted: Go puts the cause after what has failed.
fn innermost(mut error: &str) -> &str {
    while error.len() > QUOTATION_MAX
        && let Some((_, cause)) = error.split_once(": ")
    {
        error = cause;
    }
    error
}

/// The line near the end of a log that most likely says why the process has ended or waits.
pub(super) fn last_words(instance: &Instance) -> Option<Quotation> {
    let newest = instance.log.lines().rev().filter(|line| !line.text.trim().is_empty());
    let lines: Vec<_> = newest.take(LAST_LINES).collect();
    let last = lines.first()?;

    // What was written long before the end belongs to something else.
    let final_lines = || lines.iter().take_while(|line| last.at.since(line.at).as_secs() == 0);
    let alarm = final_lines().find(|line| {
        let text = line.text.to_lowercase();
        ALARMS.iter().any(|word| text.contains(word))
    });
    let line = alarm.or_else(|| final_lines().find(|line| line.stream == LogStream::Stderr));

    let words = one_line(&line.unwrap_or(last).text);
    Some(Quotation::LastWords { container: instance.config.name.to_string(), words })
}

/// Whether a line of a log reports an error.
pub(in crate::diagnosis) fn is_alarm(line: &str) -> bool {
    let line = line.to_lowercase();
    ALARMS.iter().chain(&COMPLAINTS).any(|word| line.contains(word))
}

/// The last lines of a log, for a container of which podlab can say no more.
pub(super) fn log_end(instance: &Instance) -> Vec<Quotation> {
    let newest = instance.log.lines().rev().filter(|line| !line.text.trim().is_empty());
    let mut lines: Vec<_> =
        newest.take(LINES_SHOWN).map(|it| Quotation::Line { text: one_line(&it.text) }).collect();
    lines.reverse();
    lines
}

/// A text of any length, made fit for a sentence.
pub(super) fn one_line(text: &str) -> String {
    let line = text.split_whitespace().take(QUOTATION_MAX).collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(QUOTATION_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// Whether its image stands for a component of the cluster, such as CoreDNS.
pub(super) fn is_component(instance: &Instance) -> bool {
    instance.image.spec.programs.iter().any(|program| program.component.is_some())
}
