//! What a whole run has cost, whichever entry is to blame.

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_network::{Load, Outcome};

use super::item::Item;
use super::model;
use crate::account::{Account, Act, HarmKind, Measure, Unmeasured, accounts, latency};
use crate::recorder::{Findings, Recorder};
use crate::recording::Ailment;

/// That of one act which stands for the whole timeline.
pub(super) fn account(recorder: &Recorder, items: &[Item], cluster: &Cluster) -> Account {
    let recording = &recorder.recording;
    let lacks_call = model::lacks_call(cluster, &recorder.backends(cluster));
    let act = Act {
        started_at: recording.from,
        at: recording.from,
        done_at: Some(recording.from),
        lacks_call,
        ..Act::default()
    };
    let mut whole = accounts(recorder, &[act], &mut Findings::default(), cluster, true)
        .swap_remove(0)
        .expect("it is open");
    let parts = || items.iter().filter_map(Item::account).map(|it| &it.outcome);

    let (outcome, requests) = (&mut whole.outcome, recording.requests_in(recording.period()));
    // That nobody calls a worker takes nothing from the visitors' count, unless only such have failed.
    let mut failures =
        items.iter().filter(|it| it.is_failure()).filter_map(Item::account).peekable();
    let is_unreached =
        failures.peek().is_some() && failures.all(|it| it.outcome.requests_lost.gap.is_some());
    outcome.requests_lost = Measure {
        own: requests.lost,
        still_grows: recording
            .clients
            .iter()
            .any(|it| recording[it.lane].last().state.has(Ailment::Losing)),
        gap: if requests.sent == 0 {
            Some(Unmeasured::NoVisitors)
        } else {
            is_unreached.then_some(Unmeasured::Unreached)
        },
        ..Measure::default()
    };
    outcome.lost_if_assumed = recording
        .clients
        .iter()
        .map(|client| client.assumed_losses_in(recording.period()))
        .sum::<u64>()
        .min(outcome.requests_lost.own);
    outcome.requests_sent = requests.sent;
    outcome.latency_millis = latency(recording, recording.period());
    outcome.watched = recording.period().length();
    outcome.has_data |= recording.databases.is_empty() && parts().any(|it| it.has_data);
    outcome.stop = recording.stops.iter().max_by_key(|it| it.took).copied();
    outcome.seconds_without_pod.own = parts()
        .map(|it| it.seconds_without_pod.own)
        .fold(outcome.seconds_without_pod.own, u64::max);
    if recording.lanes().any(|(id, _)| recording.workload_of(id).is_some()) {
        outcome.seconds_without_pod.gap = None;
    }

    // The time is that of the entry which was slowest to recover.
    let recoveries: Option<Vec<_>> = parts().map(|it| it.recovered_after).collect();
    outcome.recovered_after = outcome
        .recovered_after
        .zip(recoveries)
        .map(|(own, all)| all.into_iter().max().unwrap_or(own));
    let of_commands = parts()
        .flat_map(|it| &it.harms)
        .filter(|it| matches!(it.kind, HarmKind::DataLost | HarmKind::CommandFailed));
    outcome.harms.extend(of_commands.cloned());

    // Only an entry knows whether it was meant to block its rollout, and what it is waiting for.
    whole.doubts.retain(|doubt| !matches!(doubt, Unmeasured::Blocked | Unmeasured::StillWaiting));
    whole.doubts.splice(..0, items.iter().flat_map(doubts));
    whole.is_running = items.iter().filter_map(Item::account).any(|it| it.is_running);
    whole
}

/// How many of the requests that are open in this cluster will time out.
pub(super) fn late_timeouts(cluster: &Cluster) -> u64 {
    let timeouts =
        |load: &Load| load.total().of(Outcome::TimedOut) + load.total().of(Outcome::Denied);
    let (mut copy, mut late) = (cluster.clone(), 0);
    for limit in SortedSet::from_iter(cluster.loads().iter().map(|load| load.spec.timeout)) {
        copy.run_until(cluster.now() + limit);
        let pairs =
            cluster.loads().iter().zip(copy.loads()).filter(|(load, _)| load.spec.timeout == limit);
        late += pairs.map(|(before, after)| timeouts(after) - timeouts(before)).sum::<u64>();
    }
    late
}

/// The doubts about an entry that extend to the whole run.
fn doubts(item: &Item) -> Vec<Unmeasured> {
    if item.error().is_some() {
        return vec![Unmeasured::CommandFailed];
    }
    let Some(account) = item.account().filter(|_| !item.only_looks()) else { return Vec::new() };

    let mut doubts = account.doubts.clone();
    if let Some(expected) = &item.cue.expect {
        doubts.retain(|doubt| !doubt.is_intended_by(expected));
    }
    // A needless command that names no workload, such as an uncordon, was not meant as a rollout.
    if account.focus.is_none() {
        doubts.retain(|doubt| *doubt != Unmeasured::NothingChanged);
    }
    doubts
}
