//! How long the requests of one client take, and the spans in which they are slow.

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_network::{Load, Outcome};

use crate::recording::{Durations, Fact, Recording, State, Subject, percentile};

/// An answer is slow if it takes twice as long as usual, and this much more.
const MARGIN_MILLIS: u64 = 50;
/// Fewer slow answers are a hiccup, such as the first of a new Pod.
const STREAK_MIN: u64 = 8;
/// A streak ends when no answer has been slow for this long.
const QUIET: SimDuration = SimDuration::from_secs(3);
/// When most requests fail, answers are rare, and a short pause does not show that they are fast.
const SPARSE_QUIET: SimDuration = SimDuration::from_secs(10);

#[derive(Clone)]
pub(super) struct Stopwatch {
    client: usize,
    /// The client's own counters at the last observation.
    answers: SortedMap<u64, u64>,
    timeouts: u64,
    /// What nine of ten answers took at most, when there first were any.
    usual_millis: Option<u64>,
    streak: Option<Streak>,
}

#[derive(Clone)]
struct Streak {
    from: SimTime,
    last: SimTime,
    answers: SortedMap<u64, u64>,
    /// The fast answers since the last slow one.
    fast_answers: u64,
    is_told: bool,
}

impl Streak {
    fn new(at: SimTime) -> Self {
        Self { from: at, last: at, answers: SortedMap::new(), fast_answers: 0, is_told: false }
    }

    fn has_ended(&self, now: SimTime) -> bool {
        let is_sparse = !self.is_told && self.fast_answers < STREAK_MIN;
        now >= self.last + if is_sparse { SPARSE_QUIET } else { QUIET }
    }
}

impl Stopwatch {
    /// `stale` counts the timeouts of requests from well before the recording.
    pub(super) fn new(client: usize, load: &Load, stale: u64) -> Self {
        let answers = load.answer_times().clone();
        Self {
            client,
            usual_millis: percentile(&answers, 90),
            answers,
            timeouts: timeouts(load) - stale,
            streak: None,
        }
    }

    pub(super) fn observe(
        &mut self,
        at: SimTime,
        load: &Load,
        stale: u64,
        recording: &mut Recording,
    ) {
        let client = &mut recording.clients[self.client];
        let before = std::mem::replace(&mut self.timeouts, timeouts(load) - stale);
        if self.timeouts > before {
            client.durations.push(Durations {
                at,
                millis: client.patience.as_millis(),
                count: self.timeouts - before,
            });
        }

        self.usual_millis = self.usual_millis.or_else(|| percentile(load.answer_times(), 90));
        let Some(usual) = self.usual_millis else { return };
        let mut is_answered = false;
        for (&millis, &total) in load.answer_times().iter() {
            let count = total - self.answers.insert(millis, total).unwrap_or(0);
            if count == 0 {
                continue;
            }

            is_answered = true;
            client.durations.push(Durations { at, millis, count });
            if millis >= usual * 2 + MARGIN_MILLIS {
                let streak = self.streak.get_or_insert_with(|| Streak::new(at));
                streak.last = at;
                streak.fast_answers = 0;
                *streak.answers.entry(millis).or_default() += count;
            } else if let Some(streak) = &mut self.streak {
                streak.fast_answers += count;
            }
        }
        self.record(at, usual, is_answered, recording);
    }

    /// Counts the requests that are already slow with the time that they have waited so far.
    pub(super) fn count_open(&self, load: &Load, recording: &mut Recording) {
        let (Some(usual), now) = (self.usual_millis, recording.until) else { return };
        let open = load.open_requests().filter(|(sent_at, _)| *sent_at >= recording.from);
        let open = open.map(|(sent_at, count)| Durations {
            at: now,
            millis: now.since(sent_at).as_millis(),
            count,
        });
        let slow = Vec::from_iter(open.filter(|open| open.millis >= usual * 2 + MARGIN_MILLIS));
        let client = &mut recording.clients[self.client];
        client.durations.extend(slow.iter().copied());

        let own_lane = client.lane;
        let is_told = recording[own_lane].last().state.is_unwell()
            || self.streak.as_ref().is_some_and(|streak| streak.is_told);
        if let Some(millis) = slow.iter().map(|open| open.millis).max()
            && slow.iter().map(|open| open.count).sum::<u64>() >= STREAK_MIN
            && !is_told
        {
            let from = now.saturating_sub(SimDuration::from_millis(millis));
            let fast = State::Latency { millis: usual, is_slow: false };
            let lane = recording.lane_from(Subject::Latency(self.client), None, fast);
            recording.set(from, lane, State::Latency { millis, is_slow: true });
            recording.say(from, lane, Fact::RequestsSlow { millis, usual });
        }
    }

    fn record(&mut self, now: SimTime, usual: u64, is_answered: bool, recording: &mut Recording) {
        let Some(streak) = &mut self.streak else { return };
        let fast = State::Latency { millis: usual, is_slow: false };
        let is_quiet = streak.has_ended(now);

        if is_quiet && streak.is_told {
            // Without answers, the client's own lane tells what has become of them.
            let lane = recording.lane(Subject::Latency(self.client));
            recording.set(streak.last, lane, if is_answered { fast } else { State::Absent });
            if is_answered {
                recording.say(streak.last, lane, Fact::FastAgain {});
            }
        } else if !streak.is_told
            && streak.answers.values().sum::<u64>() >= STREAK_MIN
            && streak.last.since(streak.from).as_secs() > 0
            && let Some(millis) = percentile(&streak.answers, 50)
        {
            streak.is_told = true;
            let lane = recording.lane_from(Subject::Latency(self.client), None, fast);
            recording.set(streak.from, lane, State::Latency { millis, is_slow: true });
            recording.say(streak.from, lane, Fact::RequestsSlow { millis, usual });
        }
        if is_quiet {
            self.streak = None;
        }
    }
}

fn timeouts(load: &Load) -> u64 {
    load.total().of(Outcome::TimedOut) + load.total().of(Outcome::Denied)
}
