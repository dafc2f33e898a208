//! How a cluster stands at the end of a recording, in one sentence.

use podlab_engine::Sort;
use podlab_lab::recording::{Ailment, Lane, LaneId, Machine, Phase, Recording, State, Who};
use podlab_model::Kind;

use super::report::Sentence;
use super::words;
use crate::locale::Locale;
use crate::symbols::Meaning;

const CLAUSES_MAX: usize = 6;

/// `At the end, all 3 Pods are ready, and master-3 is still off.`
#[must_use]
pub fn sentence(locale: &Locale, recording: &Recording) -> Sentence {
    let states = || recording.lanes().map(|(_, lane)| &lane.last().state);
    let is_of_pods = |state: &&State| state.pod().is_some() || state.replicas().is_some();

    let mut clauses = Vec::new();
    if !states().filter(is_of_pods).any(State::is_unwell) {
        let ready: u32 = recording.lanes().map(|(id, _)| ready_pods(recording, id)).sum();
        clauses.push(locale.with("end-all-ready", &[("count", ready.into())]));
    }

    let mut lanes = Vec::from_iter(recording.lanes());
    lanes.stable_sort_by_key(|(_, lane)| {
        Ailment::ALL.iter().position(|it| lane.last().state.has(*it)).unwrap_or(usize::MAX)
    });
    clauses.extend(lanes.iter().filter_map(|(id, _)| clause(locale, recording, *id)));
    if clauses.len() > CLAUSES_MAX {
        let more = clauses.drain(CLAUSES_MAX - 1..).count();
        clauses.push(locale.with("end-more", &[("count", more.into())]));
    }

    let last = clauses.pop().expect("Pods are ready or not");
    let id = if clauses.is_empty() { "end-one" } else { "end-several" };
    let text = locale
        .sentence(id, &[("first", &clauses.join(&locale.text("end-separator"))), ("last", &last)]);
    Sentence::new(
        text,
        if states().any(State::is_unwell) { Meaning::Warning } else { Meaning::Text },
    )
}

/// A Job has no replicas, so its Pods count for themselves.
fn ready_pods(recording: &Recording, id: LaneId) -> u32 {
    let is_of_job =
        recording.workload_of(id).is_some_and(|it| matches!(it.kind, Kind::Job | Kind::CronJob));
    match &recording[id].last().state {
        State::Replicas(replicas) => replicas.ready,
        State::Pod(pod) if is_of_job && pod.phase == Phase::Ready => 1,
        _ => 0,
    }
}

/// `None` for a lane that is well, and for one that another clause covers.
fn clause(locale: &Locale, recording: &Recording, id: LaneId) -> Option<String> {
    let state = &recording[id].last().state;
    if !state.is_unwell() && *state != State::Machine(Machine::Cordoned) {
        return None;
    }

    let mut values = vec![("name", words::who(locale, &Who::of(recording, id)).into())];
    let is_read_only = || recording.lanes().any(|(_, it)| it.last().state.has(Ailment::ReadOnly));
    let is_deleted_pod = || {
        let has_pod =
            |(_, lane): (LaneId, &Lane)| lane.group == id && lane.last().state.pod().is_some();
        recording.workload_of(id).is_some_and(|key| key.kind == Kind::Pod)
            && !recording.lanes().any(has_pod)
    };
    let text = match state {
        State::Replicas(_) if is_deleted_pod() => "end-deleted",
        State::Replicas(replicas) => {
            values.extend([("ready", replicas.ready.into()), ("wanted", replicas.wanted.into())]);
            if replicas.ready < replicas.wanted { "end-few-replicas" } else { "end-rolling-out" }
        }
        State::Pod(_) if recording[recording[id].group].last().state.is_unwell() => return None,
        State::Pod(_) => "end-not-ready",
        State::Machine(machine) => {
            values.push(("state", machine.name().into()));
            "end-machine"
        }
        State::Leader(_) if is_read_only() => return None,
        State::Leader(_) => "end-no-leader",
        State::Api { is_readable: true, .. } => "end-no-changes",
        State::Api { .. } => "end-no-api",
        State::FailedJob => "end-job-failed",
        State::Losing { .. } => "end-losing",
        State::Latency { .. } => "end-slow",
        State::Endpoints { .. } => "end-unreachable",
        State::Claim { is_full: true, .. } => "end-full",
        State::Claim { phase, .. } => {
            values.push(("status", phase.to_string().into()));
            "end-claim"
        }
        State::Absent | State::Served { .. } | State::Quota { .. } => return None,
    };
    Some(locale.with(text, &values))
}
