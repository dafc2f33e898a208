//! API Priority and Fairness. A FlowSchema assigns a request to a priority level, where it takes
//! seats, waits in a queue or gets 429. Without fairness there are two plain limits, one for reads
//! and one for writes.
//!
//! It is off while a cluster has only the default objects and limits, so that such a cluster pays
//! nothing for it.
//!
//! Source: `apiserver/pkg/util/flowcontrol`, `apiserver/pkg/server/filters/maxinflight.go`. **Not
//! modelled:** borrowing between levels; seats that are held while etcd or a webhook is slow.
//!
//! Reading order: `configuration`, `work`, `level`, `retry_after`.

mod configuration;
pub mod dangling;
mod level;
mod retry_after;
mod work;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_etcd::Store;
use podlab_model::Kind;

use crate::authorization::Attributes;
use crate::effect::Inbound;
use crate::status::Status;
use crate::stored::Stored;
use configuration::Configuration;
use work::Work;

/// Whether a request may go on.
type Verdict = Result<(), Box<Status>>;

pub use configuration::{DEFAULT_OBJECTS, default_objects};
pub(crate) use configuration::{MANDATORY, is_configuration_key};
pub use level::Level;

/// The settings of one server that flow control depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// `--max-requests-inflight`.
    pub read_only: u32,
    /// `--max-mutating-requests-inflight`.
    pub mutating: u32,
    /// `--enable-priority-and-fairness`.
    pub has_fairness: bool,
    /// How long a list takes for each Pod that it reads.
    pub micros_per_pod: u32,
}

impl Default for Limits {
    /// The defaults of the flags.
    fn default() -> Self {
        Self {
            read_only: 400,
            mutating: 200,
            has_fairness: true,
            micros_per_pod: work::MICROS_PER_OBJECT,
        }
    }
}

impl Limits {
    /// With fairness, the two limits only add up to the seats that the levels share.
    pub(crate) fn total(self) -> u64 {
        u64::from(self.read_only) + u64::from(self.mutating)
    }
}

/// The requests of one user since the server started.
#[derive(Clone, Debug, Default)]
pub struct Usage {
    /// The FlowSchema of the last request.
    pub schema: Arc<str>,
    pub served: u64,
    pub rejected: u64,
    /// Seats multiplied by the time for which they were held.
    pub seat_time: SimDuration,
    /// How many objects the last list had to read.
    pub last_list: u64,
}

/// The UIDs of the objects that a request was assigned to, as its response names them. They are
/// UIDs because the client may not be allowed to know the names.
#[derive(Clone, Debug)]
pub struct Classification {
    pub schema_uid: String,
    pub level_uid: String,
}

/// The priority levels of one server, with the requests that they hold.
#[derive(Clone, Debug, Default)]
pub struct FlowControl {
    limits: Limits,
    /// `None` while flow control is off.
    configuration: Option<Arc<Configuration>>,
    /// False once the stored configuration may have changed; the next request then reloads it.
    is_current: bool,
    levels: BTreeMap<Arc<str>, Level>,
    usage: BTreeMap<Arc<str>, Usage>,
}

impl FlowControl {
    pub(crate) fn new(limits: Limits) -> Self {
        Self { limits, ..Self::default() }
    }

    /// The limited levels by name; none while flow control is off.
    #[must_use]
    pub fn levels(&self) -> &BTreeMap<Arc<str>, Level> {
        &self.levels
    }

    /// By user name. Exempt requests are not counted.
    #[must_use]
    pub fn usage(&self) -> &BTreeMap<Arc<str>, Usage> {
        &self.usage
    }

    pub(crate) fn invalidate(&mut self) {
        self.is_current = false;
    }

    /// Returns an exempt request at once. Any other comes back from `take_due`, unless it is
    /// rejected here.
    pub(crate) fn admit(
        &mut self,
        inbound: Box<Inbound>,
        store: &Store<Stored>,
        now: SimTime,
    ) -> Result<Option<Box<Inbound>>, Box<Status>> {
        if !self.is_current {
            self.reload(store, now);
        }

        let request = &inbound.request;
        // Long-running requests such as exec are not limited.
        let flow = match &self.configuration {
            Some(configuration) if !request.subresource.is_stream() => {
                configuration.classify(&Attributes::from_request(request, &request.user))
            }
            _ => None,
        };
        let Some(flow) = flow else { return Ok(Some(inbound)) };

        let level = self.levels.get_mut(&flow.level).expect("every limited level has been loaded");
        let work = Work::estimate(request, store, self.limits, level.capacity());
        let usage = self.usage.entry(Arc::clone(&request.user.name)).or_default();
        usage.schema = flow.schema;
        usage.last_list = work.objects.unwrap_or(usage.last_list);

        if level.offer(inbound, work, &flow.id, now) {
            return Ok(None);
        }
        usage.rejected += 1;
        Err(too_many_requests(level, self.limits, now))
    }

    /// `None` while flow control is off.
    pub(crate) fn classify(
        &self,
        request: &Attributes<'_>,
        store: &Store<Stored>,
    ) -> Option<Classification> {
        let configuration = if self.is_current {
            self.configuration.clone()?
        } else {
            Arc::new(Configuration::load(store, self.limits)?)
        };

        let (name, spec) = configuration.schema_for(request)?;
        let level = &spec.priority_level_configuration.name;
        Some(Classification {
            schema_uid: configuration::uid(Kind::FlowSchema, name, store)?,
            level_uid: configuration::uid(Kind::PriorityLevelConfiguration, level, store)?,
        })
    }

    pub(crate) fn next_wake(&self) -> Option<SimTime> {
        if self.levels.is_empty() {
            return None;
        }
        self.levels.values().filter_map(Level::next_wake).min()
    }

    /// The requests whose work is done, and with an error those that have waited too long.
    pub(crate) fn take_due(&mut self, now: SimTime) -> Vec<(Box<Inbound>, Verdict)> {
        let mut due = Vec::new();
        for level in self.levels.values_mut() {
            for (inbound, work) in level.take_due(now) {
                let usage = self.usage.entry(Arc::clone(&inbound.request.user.name)).or_default();
                if let Some(work) = work {
                    usage.served += 1;
                    usage.seat_time += work.seat_time();
                    due.push((inbound, Ok(())));
                } else {
                    usage.rejected += 1;
                    due.push((inbound, Err(too_many_requests(level, self.limits, now))));
                }
            }
        }
        due
    }

    /// A deleted level still serves the requests that it has accepted.
    fn reload(&mut self, store: &Store<Stored>, now: SimTime) {
        self.is_current = true;
        self.configuration = Configuration::load(store, self.limits).map(Arc::new);
        let wanted = self.configuration.as_ref().map(|configuration| &configuration.levels);
        self.levels.retain(|name, level| {
            level.next_wake().is_some() || wanted.is_some_and(|levels| levels.contains_key(name))
        });
        for (name, capacity) in wanted.into_iter().flatten() {
            self.levels.entry(Arc::clone(name)).or_default().resize(*capacity, now);
        }
    }
}

/// As client-go words the server's plain-text response.
fn too_many_requests(level: &mut Level, limits: Limits, now: SimTime) -> Box<Status> {
    let message = "the server has received too many requests and has asked us to try again later";
    let seconds = if limits.has_fairness { level.retry_after.reject(now) } else { 1 };
    Box::new(Status::retry_after(message, seconds))
}
