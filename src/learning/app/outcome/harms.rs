//! A harm in words: as a sentence, and as a phrase for a table.

use podlab_engine::SimDuration;
use podlab_lab::recording::{Subject, Who};
use podlab_lab::{Behaviour, Harm, HarmKind, Outcome};

use super::words::{self, count, time};
use crate::locale::Locale;

/// `web had no ready Pod for 2 s.`
#[must_use]
pub(crate) fn sentence(locale: &Locale, harm: &Harm) -> String {
    text(locale, "harm", harm)
}

/// `no ready Pod for 2 s`
#[must_use]
pub fn phrase(locale: &Locale, harm: &Harm) -> String {
    text(locale, "brief", harm)
}

/// The ids of its texts end in this, and JSON has it.
#[must_use]
pub fn name(kind: &HarmKind) -> &'static str {
    match kind {
        HarmKind::DataLost => "data-lost",
        HarmKind::VolumeFull { .. } => "volume-full",
        HarmKind::NoChanges { .. } => "no-changes",
        HarmKind::NoLeader { .. } => "no-leader",
        HarmKind::Stuck { .. } => "stuck",
        HarmKind::Refused => "refused",
        HarmKind::Crashed { .. } => "crashed",
        HarmKind::JobFailed => "job-failed",
        HarmKind::Killed { .. } => "killed",
        HarmKind::FailedStop => "failed-stop",
        HarmKind::NoReadyPod { .. } => "no-ready-pod",
        HarmKind::FewReplicas { .. } => "few-replicas",
        HarmKind::Unreachable { .. } => "unreachable",
        HarmKind::Slow { .. } => "slow",
        HarmKind::CommandFailed => "command-failed",
        HarmKind::RequestsLost { .. } => "requests-lost",
        HarmKind::Lasts => "lasts",
    }
}

/// Those that a reader has not got elsewhere: lost requests and the ending have places of their own,
/// and the Service of a workload without a ready Pod leads nowhere as a matter of course.
pub(crate) fn notable(outcome: &Outcome) -> impl Iterator<Item = &Harm> {
    // Each client has its own latency, but the sentence names no client.
    let slowest =
        outcome.harms.iter().filter(|harm| matches!(harm.kind, HarmKind::Slow { .. })).max();

    // How slow a program gets would rest on figures that podlab has invented.
    let is_speed_unknown = matches!(outcome.unknown(), Some(Behaviour::Load | Behaviour::Cpu));

    outcome.harms.iter().filter(move |harm| match harm.kind {
        HarmKind::Slow { .. } | HarmKind::Unreachable { .. } if is_speed_unknown => false,
        HarmKind::RequestsLost { .. } | HarmKind::Lasts => false,
        HarmKind::Slow { .. } => Some(*harm) == slowest,
        HarmKind::Unreachable { seconds } => {
            seconds > outcome.seconds_without_pod.own + 1 || outcome.seconds_without_pod.own == 0
        }
        _ => true,
    })
}

fn text(locale: &Locale, prefix: &str, harm: &Harm) -> String {
    let mut values = Vec::new();
    values.extend(harm.object.as_ref().map(|key| ("name", key.name.to_string().into())));
    values.extend(
        harm.kind.seconds().map(|it| ("time", time(locale, SimDuration::from_secs(it)).into())),
    );
    match &harm.kind {
        HarmKind::NoLeader { component, .. } => values
            .push(("name", words::who(locale, &Who::Other(Subject::Leader(*component))).into())),
        HarmKind::Stuck { pods, status, .. } => {
            let is_running = **status == *"Running";
            values.push(("running", if is_running { "yes" } else { "no" }.into()));
            let status =
                if is_running { locale.text("lane-not-ready") } else { status.to_string() };
            values.extend([("count", (*pods).into()), ("status", status.into())]);
        }
        HarmKind::NoChanges { seconds, seconds_without_reads: unread } => {
            let reads = match *unread {
                0 => "served",
                _ if unread == seconds => "failed",
                _ => "mixed",
            };
            let unread = time(locale, SimDuration::from_secs(*unread));
            values.extend([("reads", reads.into()), ("unread", unread.into())]);
        }
        HarmKind::Slow { millis, .. } => values.push(("millis", count(*millis).into())),
        HarmKind::Crashed { times } => values.push(("count", (*times).into())),
        HarmKind::FewReplicas { ready, wanted, .. } => {
            values.extend([("ready", (*ready).into()), ("wanted", (*wanted).into())])
        }
        HarmKind::RequestsLost { count: lost } => values.push(("lost", count(*lost).into())),
        _ => {}
    }
    locale.with(&format!("{prefix}-{}", name(&harm.kind)), &values)
}
