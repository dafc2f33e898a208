//! A load client: attempts in flight, keep-alive connections, retries and statistics.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};

use super::latency::Latency;
use super::outcome::{LoadStats, Outcome};
use super::spec::LoadSpec;

#[derive(Clone, Debug)]
pub struct Load {
    pub spec: Arc<LoadSpec>,
    next: u64,
    in_flight: SortedMap<u64, Attempt>,
    connections: Vec<Option<Connection>>,
    cached_address: Option<(IpAddr, SimTime)>,
    total: LoadStats,
    /// Counts by the minute and the second in which the request was sent. Copies of the cluster share
    /// the minutes that are over.
    minutes: SortedMap<u64, Arc<SortedMap<u64, LoadStats>>>,
    latency: Latency,
    /// How many good answers have taken each number of milliseconds, rounded up.
    answer_times: SortedMap<u64, u64>,
    throttled: u64,
    retried: u64,
    last_failure: Option<(SimTime, Outcome)>,
    last_certain_failure: Option<(SimTime, Outcome)>,
}

#[derive(Clone, Copy, Debug)]
struct Attempt {
    first_sent_at: SimTime,
    /// The outcome to record if the attempt times out.
    timeout_outcome: Outcome,
    /// Retries left.
    retries: u32,
    /// Index into the connection pool.
    connection: Option<usize>,
}

/// A keep-alive connection. Later changes to kube-proxy rules do not affect it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Connection {
    pub node_index: usize,
    /// The endpoint.
    pub to: SocketAddr,
}

/// What the caller must do after an attempt has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextAction {
    /// The request is finished, or already was.
    Done,
    /// Send it again under this attempt number.
    Retry(u64),
}

impl Load {
    #[must_use]
    pub fn new(spec: LoadSpec) -> Self {
        Self {
            connections: vec![None; spec.connections as usize],
            spec: Arc::new(spec),
            next: 0,
            in_flight: SortedMap::new(),
            cached_address: None,
            total: LoadStats::default(),
            minutes: SortedMap::new(),
            latency: Latency::default(),
            answer_times: SortedMap::new(),
            throttled: 0,
            retried: 0,
            last_failure: None,
            last_certain_failure: None,
        }
    }

    /// Starts a request and returns its attempt number; `None` at the concurrency limit.
    pub fn send(&mut self, now: SimTime) -> Option<u64> {
        let limit = self.spec.concurrency as usize;
        if limit > 0 && self.in_flight.len() * self.spec.weight() as usize >= limit {
            self.throttled += u64::from(self.spec.weight());
            return None;
        }
        Some(self.start_attempt(now, self.spec.retries))
    }

    fn start_attempt(&mut self, first_sent_at: SimTime, retries: u32) -> u64 {
        self.next += 1;
        let count = self.connections.len() as u64;
        let connection = (count > 0).then(|| (self.next % count) as usize);
        self.in_flight.insert(
            self.next,
            Attempt { first_sent_at, timeout_outcome: Outcome::TimedOut, retries, connection },
        );
        self.next
    }

    /// Records why an attempt will time out.
    pub fn set_timeout_outcome(&mut self, number: u64, outcome: Outcome) {
        if let Some(attempt) = self.in_flight.get_mut(&number) {
            attempt.timeout_outcome = outcome;
        }
    }

    /// Ends an attempt whose timeout has expired.
    pub fn time_out(&mut self, number: u64, now: SimTime) -> NextAction {
        match self.in_flight.get(&number).map(|attempt| attempt.timeout_outcome) {
            Some(timeout_outcome) => self.finish(number, timeout_outcome, now),
            None => NextAction::Done,
        }
    }

    /// Records an attempt's outcome. Later outcomes for the same attempt are ignored.
    pub fn finish(&mut self, number: u64, outcome: Outcome, now: SimTime) -> NextAction {
        let Some(attempt) = self.in_flight.remove(&number) else { return NextAction::Done };
        let slot = attempt.connection.and_then(|index| self.connections.get_mut(index));
        if let Some(slot) = slot.filter(|_| !outcome.is_response()) {
            // A terminating server closes its connections. Reconnecting costs neither the request
            // nor a retry.
            if slot.take().is_some() && outcome == Outcome::Refused {
                return NextAction::Retry(
                    self.start_attempt(attempt.first_sent_at, attempt.retries),
                );
            }
        }

        // An HTTP error is an answer, and is not retried.
        if !outcome.is_response() && attempt.retries > 0 {
            self.retried += u64::from(self.spec.weight());
            return NextAction::Retry(
                self.start_attempt(attempt.first_sent_at, attempt.retries - 1),
            );
        }

        // A request counts once, in the second of its first attempt.
        let weight = self.spec.weight();
        self.total.count(outcome, weight);
        let second = attempt.first_sent_at.as_secs();
        Arc::make_mut(self.minutes.entry(second / 60).or_default())
            .entry(second)
            .or_default()
            .count(outcome, weight);
        if outcome.is_response() && outcome != Outcome::AssumedCall {
            self.latency.record(now.since(attempt.first_sent_at), weight);
        }
        if outcome == Outcome::Ok {
            let millis = now.since(attempt.first_sent_at).as_micros().div_ceil(1_000);
            *self.answer_times.entry(millis).or_default() += u64::from(weight);
        } else {
            self.last_failure = Some((now, outcome));
        }
        if outcome.is_certain_loss() {
            self.last_certain_failure = self.last_failure;
        }
        NextAction::Done
    }

    /// The attempt's pooled connection, if it is established.
    #[must_use]
    pub fn connection_of(&self, number: u64) -> Option<Connection> {
        *self.connections.get(self.in_flight.get(&number)?.connection?)?
    }

    /// Stores a new connection, if the client has a pool.
    pub fn connected(&mut self, number: u64, connection: Connection) {
        if let Some(slot) = self.slot_of(number) {
            *slot = Some(connection);
        }
    }

    /// Drops the attempt's connection after `Connection: close`.
    pub fn close(&mut self, number: u64) {
        if let Some(slot) = self.slot_of(number) {
            *slot = None;
        }
    }

    /// The attempt's place in the pool.
    fn slot_of(&mut self, number: u64) -> Option<&mut Option<Connection>> {
        self.connections.get_mut(self.in_flight.get(&number)?.connection?)
    }

    /// The cached DNS result, unless it has expired.
    #[must_use]
    pub fn cached_address(&self, now: SimTime) -> Option<IpAddr> {
        let (ip, at) = self.cached_address?;
        (now.since(at) < self.spec.dns_cache).then_some(ip)
    }

    pub fn cache_address(&mut self, ip: IpAddr, now: SimTime) {
        self.cached_address = Some((ip, now));
    }

    #[must_use]
    pub fn latency(&self) -> &Latency {
        &self.latency
    }

    /// Counts since the beginning.
    #[must_use]
    pub fn total(&self) -> LoadStats {
        self.total
    }

    /// Counts by second of sending, oldest first.
    pub fn seconds(&self) -> impl DoubleEndedIterator<Item = (u64, LoadStats)> {
        self.minutes
            .values()
            .flat_map(|minute| minute.iter())
            .map(|(second, stats)| (*second, *stats))
    }

    /// Counts of the requests sent from `since` on.
    #[must_use]
    pub fn since(&self, since: SimTime) -> LoadStats {
        let mut sum = LoadStats::default();
        let minutes = self.minutes.range(since.as_secs() / 60..);
        for (_, stats) in minutes.flat_map(|(_, minute)| minute.range(since.as_secs()..)) {
            sum.add(stats);
        }
        sum
    }

    #[must_use]
    pub fn in_flight(&self) -> usize {
        self.in_flight.len()
    }

    /// The number of requests skipped because of the concurrency limit.
    #[must_use]
    pub fn throttled(&self) -> u64 {
        self.throttled
    }

    /// The number of retries.
    #[must_use]
    pub fn retried(&self) -> u64 {
        self.retried
    }

    /// The time and outcome of the last failed request.
    #[must_use]
    pub fn last_failure(&self) -> Option<(SimTime, Outcome)> {
        self.last_failure
    }

    /// The same without the requests that failed only through an assumed call.
    #[must_use]
    pub fn last_certain_failure(&self) -> Option<(SimTime, Outcome)> {
        self.last_certain_failure
    }

    /// A latency percentile, measured from the first attempt to the response.
    #[must_use]
    pub fn percentile(&self, percent: u64) -> Option<SimDuration> {
        self.latency.percentile(percent)
    }

    /// How many good answers have taken each number of milliseconds.
    #[must_use]
    pub fn answer_times(&self) -> &SortedMap<u64, u64> {
        &self.answer_times
    }

    /// When each request that has not ended was first sent, and for how many requests it stands.
    pub fn open_requests(&self) -> impl Iterator<Item = (SimTime, u64)> {
        self.in_flight
            .values()
            .map(|attempt| (attempt.first_sent_at, u64::from(self.spec.weight())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn load(spec: LoadSpec) -> Load {
        Load::new(LoadSpec { rate: 10, ..spec })
    }

    const NOW: SimTime = SimTime::ZERO;

    #[test]
    fn a_request_counts_once_however_often_it_is_sent() {
        let mut load = load(LoadSpec { retries: 2, ..LoadSpec::default() });
        let first = load.send(NOW).unwrap();
        let NextAction::Retry(second) = load.finish(first, Outcome::Refused, NOW) else {
            panic!("it has two left")
        };
        assert_eq!(
            load.finish(first, Outcome::Ok, NOW),
            NextAction::Done,
            "the first attempt is over"
        );
        let NextAction::Retry(third) = load.time_out(second, SimTime::from_secs(2)) else {
            panic!("it has one left")
        };
        assert_eq!(load.finish(third, Outcome::Ok, SimTime::from_secs(3)), NextAction::Done);
        assert_eq!((load.total().total(), load.total().lost(), load.retried()), (1, 0, 2));
        assert!(
            load.percentile(50).unwrap() >= SimDuration::from_secs(3),
            "the client has waited for all of it"
        );
    }

    #[test]
    fn concurrency_limits_requests_in_flight() {
        let mut load = load(LoadSpec { concurrency: 2, ..LoadSpec::default() });
        let (first, _) = (load.send(NOW).unwrap(), load.send(NOW).unwrap());
        assert_eq!((load.send(NOW), load.throttled()), (None, 1));
        load.finish(first, Outcome::Ok, NOW);
        assert!(load.send(NOW).is_some());
    }

    #[test]
    fn a_kept_connection_that_was_closed_costs_nothing_and_one_that_breaks_costs_a_request() {
        let mut load = load(LoadSpec { connections: 1, ..LoadSpec::default() });
        let connection = Connection { node_index: 1, to: "10.244.1.2:80".parse().unwrap() };
        let first = load.send(NOW).unwrap();
        assert_eq!(load.connection_of(first), None);
        load.connected(first, connection);
        load.finish(first, Outcome::Ok, NOW);
        let second = load.send(NOW).unwrap();
        assert_eq!(load.connection_of(second), Some(connection));
        let NextAction::Retry(retry) = load.finish(second, Outcome::Refused, NOW) else {
            panic!("it opens another")
        };
        assert_eq!(load.connection_of(retry), None);
        assert_eq!(
            load.finish(retry, Outcome::Refused, NOW),
            NextAction::Done,
            "nobody is there at all"
        );
        let third = load.send(NOW).unwrap();
        load.connected(third, connection);
        assert_eq!(load.finish(third, Outcome::Reset, NOW), NextAction::Done);
        assert_eq!((load.total().of(Outcome::Refused), load.total().of(Outcome::Reset)), (1, 1));
    }

    #[test]
    fn high_rates_use_weighted_requests() {
        let spec = LoadSpec { rate: 5_000, one_by_one: 50, ..LoadSpec::default() };
        assert_eq!((spec.weight(), spec.interval()), (100, SimDuration::from_millis(20)));
        let mut load = Load::new(spec);
        let number = load.send(NOW).unwrap();
        load.finish(number, Outcome::Ok, NOW);
        assert_eq!(load.total().total(), 100);
    }
}
