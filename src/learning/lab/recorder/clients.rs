//! The lanes of the loads: their own counters, and the spans in which they lose requests.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_network::{Load, Outcome};

use super::latency::Stopwatch;
use crate::recording::{
    AssumedLosses, Client, Count, Fact, Loss, Recording, Requests, SharedLog, State, Subject,
};

/// A client counts as served once it has lost no request for this long.
const QUIET: SimDuration = SimDuration::from_secs(2);
/// So many requests are not lost in a row by chance.
const STREAK_MIN: u64 = 8;
const INSTANT: SimDuration = SimDuration::from_micros(1);

#[derive(Clone)]
pub(super) struct Clients {
    /// In the order of the cluster's loads.
    meters: Vec<Meter>,
}

#[derive(Clone)]
struct Meter {
    stopwatch: Stopwatch,
    first: Requests,
    last: Requests,
    /// How many of its lost requests have failed only through an assumed call.
    assumed_losses: u64,
    /// How many of the requests from well before the recording have timed out.
    stale: u64,
    /// The losses since a request was last served.
    streak: Option<Streak>,
    is_served_since_loss: bool,
    /// When the last of the lost requests was sent.
    failing_until: SimTime,
}

#[derive(Clone, Copy)]
struct Streak {
    from: SimTime,
    lost: u64,
}

impl Clients {
    pub(super) fn new(cluster: &Cluster, recording: &mut Recording) -> Self {
        let (now, loads) = (cluster.now(), cluster.loads());
        let mut meters = Vec::new();
        for (index, load) in loads.iter().enumerate() {
            let (spec, mut streak) = (&load.spec, None);
            let state = match load.last_failure() {
                Some((at, outcome)) if now < at + QUIET => {
                    let mut recent = cluster.recent_requests().filter(|it| it.load == index);
                    if recent.all(|it| it.outcome != Outcome::Ok) {
                        streak = Some(Streak { from: now, lost: STREAK_MIN });
                    }
                    State::Losing { how: loss_of(outcome), is_total: streak.is_some() }
                }
                _ => State::Served { lead: SimDuration::ZERO },
            };

            let address = match loads.iter().all(|it| it.spec.host == spec.host) {
                true => Arc::clone(&spec.path),
                false => format!("{}{}", spec.host, spec.path).into(),
            };
            let lane = recording.lane_from(Subject::Client(index), None, state);
            let (name, patience) =
                (Arc::clone(&spec.name), spec.timeout * (u64::from(spec.retries) + 1));
            recording.clients.push(Client {
                name,
                address,
                lane,
                service: spec.route.as_ref().map(|route| route.service.clone()),
                patience,
                counts: SharedLog::default(),
                assumed_losses: Vec::new(),
                durations: SharedLog::default(),
            });
            let stale = stale_timeouts(load, now);
            let first = counters(load, stale);
            meters.push(Meter {
                stopwatch: Stopwatch::new(index, load, stale),
                first,
                last: first,
                assumed_losses: load.total().of(Outcome::AssumedCall),
                stale,
                streak,
                is_served_since_loss: false,
                failing_until: now,
            });
        }
        Self { meters }
    }

    pub(super) fn count_open_requests(&self, cluster: &Cluster, recording: &mut Recording) {
        for (meter, load) in self.meters.iter().zip(cluster.loads()) {
            meter.stopwatch.count_open(load, recording);
        }
    }

    pub(super) fn observe(&mut self, cluster: &Cluster, recording: &mut Recording) {
        for (index, (meter, load)) in self.meters.iter_mut().zip(cluster.loads()).enumerate() {
            if recording.until <= recording.from + recording.clients[index].patience {
                meter.stale = stale_timeouts(load, recording.from);
            }
            meter.stopwatch.observe(cluster.now(), load, meter.stale, recording);
            let before = std::mem::replace(&mut meter.last, counters(load, meter.stale));
            let lost = meter.last.lost - before.lost;
            let served = meter.last.sent - before.sent - lost;
            if served > 0 {
                meter.streak = None;
            }

            // A count with losses is dated to the last of them, so that it lies within their span.
            let mut at = cluster.now();
            match load.last_failure() {
                Some((last, outcome)) if lost > 0 => {
                    at = last;
                    let own = cluster
                        .recent_requests()
                        .filter(|it| it.load == index && it.outcome != Outcome::Ok);
                    let patience = recording.clients[index].patience;
                    let sent = own
                        .map(|it| sent_at(it.at, it.outcome, patience))
                        .chain([sent_at(last, outcome, patience)]);
                    meter.failing_until = sent.fold(meter.failing_until, SimTime::max);

                    let slice = Slice { cluster, index, lost, served, how: loss_of(outcome) };
                    meter.note_losses(&slice, recording);
                }
                _ => {
                    meter.is_served_since_loss |= served > 0;
                    meter.note_calm(at, index, load, recording);
                }
            }

            let requests = Requests {
                sent: meter.last.sent - meter.first.sent,
                lost: meter.last.lost - meter.first.lost,
            };
            recording.clients[index].counts.push(Count { at, requests });

            let assumed = load.total().of(Outcome::AssumedCall);
            let count = assumed - std::mem::replace(&mut meter.assumed_losses, assumed);
            recording.clients[index]
                .assumed_losses
                .extend((count > 0).then_some(AssumedLosses { at, count }));
        }
    }
}

/// The requests of one client that have ended since the last observation.
struct Slice<'a> {
    cluster: &'a Cluster,
    index: usize,
    lost: u64,
    served: u64,
    how: Loss,
}

impl Meter {
    fn note_losses(&mut self, slice: &Slice<'_>, recording: &mut Recording) {
        let (lane, since) = (recording.clients[slice.index].lane, recording.until);
        let mut requests = slice.cluster.recent_requests();
        let first = requests
            .find(|it| it.load == slice.index && it.at > since && it.outcome != Outcome::Ok);
        let from = first.map_or(since, |it| it.at);

        self.is_served_since_loss = false;
        if slice.served == 0 {
            self.streak.get_or_insert(Streak { from, lost: 0 }).lost += slice.lost;
        }
        let total = self.streak.filter(|streak| streak.lost >= STREAK_MIN);

        let (at, how, is_news) = match (&recording[lane].last().state, total) {
            (State::Losing { is_total: false, .. }, Some(streak)) => {
                (streak.from, slice.how, false)
            }
            // Timeouts of earlier requests may come between the refusals of later ones.
            (State::Losing { how, is_total: true }, Some(_)) if *how != slice.how => {
                let mut own = slice.cluster.recent_requests().filter(|it| it.load == slice.index);
                if own.any(|it| loss_of(it.outcome) != slice.how) {
                    return;
                }
                (from, slice.how, false)
            }
            (State::Losing { is_total: true, .. }, None) => (from, slice.how, false),
            (State::Losing { .. }, _) => return,
            _ => (from, first.map_or(slice.how, |it| loss_of(it.outcome)), true),
        };

        let load = &slice.cluster.loads()[slice.index];
        recording.set(at, lane, State::Losing { how, is_total: total.is_some() });

        if is_news {
            recording.say(at, lane, Fact::RequestsFail { how: how.name() });
            let seconds = load.spec.dns_cache.as_secs();
            if how == Loss::NoName && seconds > 0 {
                recording.say(at, lane, Fact::AddressWasCached { seconds });
            }
        }
    }

    fn note_calm(&self, now: SimTime, index: usize, load: &Load, recording: &mut Recording) {
        let lane = recording.clients[index].lane;
        let Some((last, _)) = load.last_failure() else { return };
        if !recording[lane].last().state.is_unwell()
            || !self.is_served_since_loss
            || now < last + QUIET
        {
            return;
        }

        let lead = last.since(self.failing_until);
        recording.set(last + INSTANT, lane, State::Served { lead });
        recording.say(
            recording[lane].last().from,
            lane,
            Fact::ServedAgain { is_after_timeout: lead.as_millis() >= 500 },
        );
    }
}

fn counters(load: &Load, stale: u64) -> Requests {
    Requests { sent: load.total().total() - stale, lost: load.total().lost() - stale }
}

/// A patient client gives up on what it sent while the cluster was starting long after the start.
fn stale_timeouts(load: &Load, start: SimTime) -> u64 {
    let (all, recent) = (load.total(), load.since(start.saturating_sub(QUIET)));
    [Outcome::TimedOut, Outcome::Denied].into_iter().map(|it| all.of(it) - recent.of(it)).sum()
}

fn sent_at(ended_at: SimTime, outcome: Outcome, patience: SimDuration) -> SimTime {
    if loss_of(outcome) == Loss::Timeout { ended_at.saturating_sub(patience) } else { ended_at }
}

fn loss_of(outcome: Outcome) -> Loss {
    match outcome {
        Outcome::Refused => Loss::Refused,
        Outcome::Reset => Loss::Reset,
        Outcome::TimedOut | Outcome::Denied => Loss::Timeout,
        Outcome::NoName => Loss::NoName,
        Outcome::Untrusted => Loss::Untrusted,
        Outcome::Wrong | Outcome::AssumedCall | Outcome::Ok => Loss::ErrorPage,
    }
}
