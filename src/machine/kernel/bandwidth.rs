//! The CPU limit of a container, as it holds back the work that its programs' descriptions give.
//!
//! A container may use its quota in each period of 100 ms. Constant usage takes its part first,
//! requests get the rest in the order of their arrival, and what does not fit waits for later
//! periods. Source: `Documentation/scheduler/sched-bwc.rst` of Linux.
//!
//! No timer runs for a period: those that have passed are worked out when somebody asks. Shells and
//! tools are measured and not described, and wait in their [own account](super::cpu). If a saturated
//! machine gives a container less than its limit, the work waits for that share instead.

use podlab_engine::{SimDuration, SimTime, VecMap};

use super::cgroup::{CFS_PERIOD, quota_of};
use super::period_timer::PeriodTimer;
use super::shares::RunQueue;
use super::{Container, HostPid, Kernel, Sandbox};
use crate::cri::SocketId;

/// The millicores that a program is taken to use until its last port is open. No description says
/// how much of a start is waiting, so this is a guess, and on the low side.
pub const START_MILLI: u64 = 250;
/// With more work than this in its queue, a server drops requests unanswered, as the kernel drops
/// connections when the backlog of a listener is full. The figure is podlab's own.
pub(super) const BACKLOG_MAX: SimDuration = SimDuration::from_secs(30);
/// A wait is remembered for longer than the usual period of a probe.
const LATELY: SimDuration = SimDuration::from_secs(15);
/// A shorter wait for a saturated machine explains nothing.
const NOTICEABLE: SimDuration = SimDuration::from_millis(10);
const PERIOD: SimDuration = SimDuration::from_micros(CFS_PERIOD);
/// The microseconds that one millicore is of a period.
const MILLICORE: u64 = CFS_PERIOD / 1_000;
/// The quota of a container whose limit has been removed.
const NO_QUOTA: u64 = u64::MAX;

/// What a program uses apart from its requests.
#[derive(Clone, Copy, Debug)]
pub struct Demand {
    pub idle_milli: u64,
    /// Set while it is starting, and wants more for that than it gets.
    pub slow_start: Option<Bottleneck>,
}

/// What keeps CPU time from a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bottleneck {
    Limit,
    /// Its share of a saturated machine.
    Machine,
}

/// What becomes of the work of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Booking {
    InTime,
    /// Its response is held back for this long.
    Late(SimDuration),
    /// It gets no response.
    Dropped,
}

/// What waits for a container's CPU time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Throttling {
    Start,
    /// With the wait of the last one that had to.
    Requests(SimDuration),
    /// Shells or tools that compute without a pause.
    Commands,
    /// The constant usage of a program.
    Background,
}

/// What a container has used of its limit.
#[derive(Clone, Debug, Default)]
pub(crate) struct Bandwidth {
    pub(super) timer: PeriodTimer,
    work: Option<Box<DescribedWork>>,
    /// Set if it has last waited for the machine, and not for its limit.
    shortage: Option<Shortage>,
}

#[derive(Clone, Copy, Debug)]
enum Shortage {
    Start,
    Request { done_at: SimTime, wait: SimDuration },
}

/// Only a container with a limit and a described program has this.
#[derive(Clone, Debug)]
struct DescribedWork {
    demands: VecMap<HostPid, Demand>,
    periods: Periods,
    /// When the last wait of a request ends, and how long it is.
    last_wait: Option<(SimTime, SimDuration)>,
}

/// What holds for every period until something changes. Amounts are microseconds of CPU time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Terms {
    quota: u64,
    idle: u64,
    is_starting: bool,
}

/// The current period, and the totals of those before it.
#[derive(Clone, Copy, Debug)]
struct Periods {
    terms: Terms,
    began_at: SimTime,
    /// The work of requests for this period and later ones.
    owed: u64,
    throttled: Throttled,
}

/// The totals of the periods in which the quota ran out.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Throttled {
    pub(super) periods: u64,
    pub(super) micros: u64,
    /// The CPU time that the programs have counted for them.
    counted: u64,
    /// The CPU time that they really got.
    granted: u64,
    start_delay: SimDuration,
}

impl Terms {
    /// Whether the quota runs out even without requests.
    fn is_saturated(self) -> bool {
        self.is_starting || self.idle > self.quota
    }

    /// Whether some of a quota is used even without requests.
    fn uses_every_period(self) -> bool {
        self.quota != NO_QUOTA && (self.is_starting || self.idle > 0)
    }

    /// What requests get of a period. The scheduler is fair, so other work leaves them at least half.
    fn share(self) -> u64 {
        let rest = if self.is_starting { 0 } else { self.quota.saturating_sub(self.idle) };
        rest.max(self.quota / 2)
    }
}

impl Periods {
    /// Goes on to the period in which `now` lies.
    fn at(mut self, now: SimTime) -> Self {
        let passed = now.since(self.began_at).as_micros() / CFS_PERIOD;
        let share = self.terms.share();
        let with_work_left = self.owed.saturating_sub(1) / share;
        let throttled = if self.terms.is_saturated() { passed } else { passed.min(with_work_left) };

        // The quota lasts for whole processors and a part of one more, which waits for the rest.
        self.throttled.periods += throttled;
        self.throttled.micros += throttled * (CFS_PERIOD - self.terms.quota % CFS_PERIOD);
        self.use_up(throttled * CFS_PERIOD, self.owed.min(share.saturating_mul(throttled)));

        self.owed = self.owed.saturating_sub(share.saturating_mul(passed));
        self.began_at += PERIOD * passed;
        self
    }

    /// Ends the current period at `now`.
    fn ended_at(self, now: SimTime) -> Self {
        let mut ended = self.at(now);
        let served = ended.owed.min(ended.terms.share());
        if ended.terms.is_saturated() {
            ended.use_up(now.since(ended.began_at).as_micros(), served);
        }
        Self { owed: ended.owed - served, began_at: now, ..ended }
    }

    /// Notes that the whole quota was used for `micros`, `served` of it for requests.
    fn use_up(&mut self, micros: u64, served: u64) {
        let Terms { quota, idle, is_starting } = self.terms;
        let totals = &mut self.throttled;
        let counted = scaled(micros, idle, CFS_PERIOD).saturating_add(served);
        totals.counted = totals.counted.saturating_add(counted);
        totals.granted = totals.granted.saturating_add(scaled(micros, quota, CFS_PERIOD));
        if is_starting {
            let progress = scaled(micros, quota, START_MILLI * MILLICORE);
            totals.start_delay += SimDuration::from_micros(micros.saturating_sub(progress));
        }
    }

    fn book(&mut self, now: SimTime, work: SimDuration) -> Booking {
        *self = self.at(now);
        let share = self.terms.share();
        if PERIOD * (self.owed / share) > BACKLOG_MAX {
            return Booking::Dropped;
        }

        self.owed = self.owed.saturating_add(work.as_micros());
        let later = self.owed.saturating_sub(1) / share;
        let last_slice = SimDuration::from_micros(self.owed - later * share).min(work);
        // The latency of a response already includes the time of the work itself.
        match (self.began_at + PERIOD * later + last_slice).since(now + work) {
            SimDuration::ZERO => Booking::InTime,
            wait => Booking::Late(wait),
        }
    }
}

impl Bandwidth {
    /// Takes a process that has exited out of the account.
    pub(super) fn forget(&mut self, now: SimTime, host: HostPid) {
        let Some(work) = &mut self.work else { return };
        if work.demands.remove(&host).is_some() {
            work.revise(now, work.periods.terms.quota);
            self.timer.set_always_busy(now, work.periods.terms.uses_every_period());
        }
    }

    fn note_wait(&mut self, now: SimTime, wait: SimDuration, bottleneck: Bottleneck) {
        let done_at = now + wait;
        match (bottleneck, &mut self.work) {
            (Bottleneck::Machine, _) if wait >= NOTICEABLE => {
                self.shortage = Some(Shortage::Request { done_at, wait });
            }
            (Bottleneck::Limit, Some(work)) => {
                work.last_wait = Some((done_at, wait));
                self.shortage = None;
            }
            _ => {}
        }
    }
}

impl DescribedWork {
    fn new(now: SimTime, quota: u64) -> Self {
        let terms = Terms { quota, idle: 0, is_starting: false };
        let periods = Periods { terms, began_at: now, owed: 0, throttled: Throttled::default() };
        Self { demands: VecMap::new(), periods, last_wait: None }
    }

    fn revise(&mut self, now: SimTime, quota: u64) {
        let idle_milli = self.demands.values().map(|it| it.idle_milli).fold(0, u64::saturating_add);
        let is_starting = self.demands.values().any(|it| it.slow_start == Some(Bottleneck::Limit));
        let terms = Terms { quota, idle: idle_milli.saturating_mul(MILLICORE), is_starting };

        // A wait under another limit says nothing about this one.
        if quota != self.periods.terms.quota {
            self.last_wait = None;
        }
        if terms != self.periods.terms {
            self.periods = Periods { terms, ..self.periods.ended_at(now) };
        }
    }
}

impl Container {
    /// The CPU time that it has got, of all that its processes have `counted` since its start.
    /// `run_queue` has advanced to `now`.
    pub(crate) fn granted_cpu(&self, now: SimTime, counted: u64, run_queue: &RunQueue) -> u64 {
        let throttled = self.throttled(now);
        let withheld = [throttled.counted, self.backlog(now, run_queue), run_queue.lost(self.id)];
        withheld.into_iter().fold(counted.saturating_add(throttled.granted), u64::saturating_sub)
    }

    /// The work of requests that waits for its limit or for the machine, in microseconds.
    fn backlog(&self, now: SimTime, run_queue: &RunQueue) -> u64 {
        let owed = self.bandwidth.work.as_ref().map_or(0, |it| it.periods.ended_at(now).owed);
        owed.max(run_queue.backlog(now, self.id))
    }

    pub(super) fn throttled(&self, now: SimTime) -> Throttled {
        self.bandwidth
            .work
            .as_ref()
            .map(|it| it.periods.ended_at(now).throttled)
            .unwrap_or_default()
    }

    pub(crate) fn is_starting_slowly(&self) -> bool {
        self.bandwidth.work.as_ref().is_some_and(|it| it.periods.terms.is_starting)
    }
}

/// The millicores that a container's quota allows: its limit, but at least 10.
#[must_use]
pub fn allowed_milli(container: &Container) -> Option<u64> {
    let limit = container.config.cpu_limit_milli.filter(|limit| *limit > 0)?;
    Some(quota_of(limit) / MILLICORE)
}

/// The millicores that a start gets, if the machine is so busy that this slows it more than a limit.
pub fn start_share(kernel: &mut Kernel<'_>, host: HostPid) -> Option<u64> {
    let container = container_mut(kernel.sandbox, host)?;
    kernel.shared.run_queue.share(kernel.now, container).filter(|share| *share < START_MILLI)
}

/// Says what a program uses from now on. It has to say so again when the limit has changed.
pub fn set_demand(kernel: &mut Kernel<'_>, host: HostPid, demand: Demand) {
    let now = kernel.now;
    let Some(container) = container_mut(kernel.sandbox, host) else { return };
    kernel.shared.run_queue.set_demand(now, container, host, demand);

    let limit = allowed_milli(container);
    let Bandwidth { timer, work, shortage } = &mut container.bandwidth;
    *shortage = (demand.slow_start == Some(Bottleneck::Machine)).then_some(Shortage::Start);
    if limit.is_none() && work.is_none() {
        return;
    }

    let quota = limit.map_or(NO_QUOTA, quota_of);
    let work = work.get_or_insert_with(|| DescribedWork::new(now, quota).into());
    work.demands.insert(host, demand);
    work.revise(now, quota);
    timer.set_always_busy(now, work.periods.terms.uses_every_period());
}

/// Queues the work of a request, and holds its response back until that is done.
pub fn book(
    kernel: &mut Kernel<'_>,
    host: HostPid,
    socket: SocketId,
    work: SimDuration,
) -> Booking {
    let now = kernel.now;
    let Some(container) = container_mut(kernel.sandbox, host) else { return Booking::InTime };
    let has_limit = allowed_milli(container).is_some();
    if has_limit {
        container.bandwidth.timer.note_work(now, now + work);
    }
    if work == SimDuration::ZERO {
        return Booking::InTime;
    }

    let run_queue = &mut kernel.shared.run_queue;
    let (booking, bottleneck) = match run_queue.book(now, container, work) {
        Some(booking) => (booking, Bottleneck::Machine),
        None => {
            let described = container.bandwidth.work.as_mut().filter(|_| has_limit);
            let booking = described.map_or(Booking::InTime, |it| it.periods.book(now, work));
            if booking == Booking::Dropped {
                run_queue.cancel(container.id, work);
            }
            (booking, Bottleneck::Limit)
        }
    };

    let (wait, until) = match booking {
        Booking::InTime => return booking,
        Booking::Late(wait) => (wait, Some(now + wait)),
        Booking::Dropped => (BACKLOG_MAX, None),
    };
    if has_limit {
        container.bandwidth.timer.note_work(now, now + wait + work);
    }
    container.bandwidth.note_wait(now, wait, bottleneck);
    kernel.shared.held_responses.insert(socket, until);
    booking
}

/// The work of requests that has to wait in the container of a process.
pub fn backlog(kernel: &mut Kernel<'_>, host: HostPid) -> SimDuration {
    let Some(container) = container_mut(kernel.sandbox, host) else { return SimDuration::ZERO };
    kernel.shared.run_queue.advance(kernel.now);
    SimDuration::from_micros(container.backlog(kernel.now, &kernel.shared.run_queue))
}

/// How much longer the limit has made the start of a container.
#[must_use]
pub fn start_delay(container: &Container, now: SimTime) -> SimDuration {
    container.throttled(now).start_delay
}

/// What the start or the requests of a container have last waited for.
#[must_use]
pub fn bottleneck(container: &Container) -> Bottleneck {
    if container.bandwidth.shortage.is_some() { Bottleneck::Machine } else { Bottleneck::Limit }
}

/// `None` if nothing is held back at `now`, or has just been.
#[must_use]
pub fn throttling(sandbox: &Sandbox, container: &Container, now: SimTime) -> Option<Throttling> {
    match container.bandwidth.shortage {
        Some(Shortage::Start) => return Some(Throttling::Start),
        Some(Shortage::Request { done_at, wait }) if now < done_at + LATELY => {
            return Some(Throttling::Requests(wait));
        }
        _ => {}
    }

    let allowed = allowed_milli(container)?;
    let work = container.bandwidth.work.as_ref();
    let last_wait = work.and_then(|it| it.last_wait).filter(|(end, _)| now < *end + LATELY);
    let processes = sandbox.processes_of(container.id);
    let commands = processes.filter(|it| it.is_alive() && it.body.is_command());

    if container.is_starting_slowly() {
        Some(Throttling::Start)
    } else if let Some((_, wait)) = last_wait {
        Some(Throttling::Requests(wait))
    } else if commands.map(|it| it.cpu_milli(&sandbox.config.hostname)).sum::<u64>() > allowed {
        Some(Throttling::Commands)
    } else {
        work?.periods.terms.is_saturated().then_some(Throttling::Background)
    }
}

fn container_mut(sandbox: &mut Sandbox, host: HostPid) -> Option<&mut Container> {
    let id = sandbox.processes.get(&host)?.container?;
    sandbox.containers.get_mut(&id)
}

/// `amount × numerator ÷ denominator`, without overflow.
pub(crate) fn scaled(amount: u64, numerator: u64, denominator: u64) -> u64 {
    let exact = u128::from(amount) * u128::from(numerator) / u128::from(denominator);
    u64::try_from(exact).unwrap_or(u64::MAX)
}
