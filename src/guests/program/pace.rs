//! A program that is short of CPU: its clock runs slow while it starts, and its requests wait.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{HttpRequest, SocketId};
use podlab_machine::guest::GuestContext;
use podlab_machine::image::spec::BuiltinKind;
use podlab_machine::image::stand_in;
use podlab_machine::kernel::bandwidth::{self, Booking, Bottleneck, Demand, START_MILLI};
use podlab_machine::kernel::{HostPid, Kernel};

use super::Program;
use super::template::Scope;

/// The CPU time until an interpreter runs its first line, and until Python has also imported
/// `http.server`. Source: measured with Python 3.11.
const INTERPRETER_COST: SimDuration = SimDuration::from_millis(20);
const HTTP_SERVER_COST: SimDuration = SimDuration::from_millis(130);
/// How often a program that starts on a saturated machine looks at its share.
const SHARE_INTERVAL: SimDuration = SimDuration::from_millis(500);

/// Converts between the time since a program began and its age, by which its description goes.
/// The two are the same unless a limit or a saturated machine slows its start.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pace {
    /// The limit in millicores.
    limit: Option<u64>,
    /// The millicores that a saturated machine gives its start, if that is less than the limit.
    share: Option<u64>,
    /// The time and the age at which it got this limit and share.
    time: SimDuration,
    age: SimDuration,
    /// The age at which its start is over.
    start: SimDuration,
    is_starting: bool,
    /// Whether the kernel knows what it uses.
    is_announced: bool,
}

impl Pace {
    /// The millicores that the start gets.
    fn speed(self) -> u64 {
        self.share.or(self.limit).map_or(START_MILLI, |limit| limit.min(START_MILLI))
    }

    /// An age that it had before this limit gives a time that has passed.
    fn time_at(self, age: SimDuration) -> SimDuration {
        let left = age.saturating_sub(self.age);
        let work = left.min(self.start.saturating_sub(self.age));
        self.time + work * START_MILLI / self.speed() + left.saturating_sub(work)
    }

    fn age_at(self, time: SimDuration) -> SimDuration {
        let started = self.time_at(self.start);
        if time < started {
            self.age + time.saturating_sub(self.time) * self.speed() / START_MILLI
        } else {
            self.start.max(self.age) + time.saturating_sub(started)
        }
    }
}

impl Program {
    /// When a delay of its description is over.
    pub(super) fn due_at(&self, after: SimDuration) -> SimTime {
        self.started_at + self.pace.time_at(after)
    }

    /// What the delays of its description are compared with.
    pub(super) fn age(&self, now: SimTime) -> SimDuration {
        self.pace.age_at(now.since(self.started_at))
    }

    /// Follows the container's limit and share. While they slow the start, returns when to call again.
    pub(super) fn keep_pace(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<SimTime> {
        let now = kernel.now;
        let limit = kernel.container_of(host).and_then(bandwidth::allowed_milli);
        let is_due = self.pace.is_starting || !self.pace.is_announced;
        if !is_due && limit == self.pace.limit {
            return None;
        }

        let share = if is_due { bandwidth::start_share(kernel, host) } else { None };
        if (limit, share) != (self.pace.limit, self.pace.share) {
            let (time, age) = (now.since(self.started_at), self.age(now));
            let start = self.start_length(share.or(limit), host, kernel);
            self.pace = Pace { limit, share, time, age, start, ..self.pace };
        }

        let started_at = self.due_at(self.pace.start);
        let is_starting = self.pace.speed() < START_MILLI && now < started_at;
        self.pace = Pace { is_starting, is_announced: true, ..self.pace };

        let (bottleneck, next_look) = match share {
            Some(_) => (Bottleneck::Machine, started_at.min(now + SHARE_INTERVAL)),
            None => (Bottleneck::Limit, started_at),
        };
        let idle_milli = self.idle_milli(&Scope::for_process(host, kernel));
        let slow_start = is_starting.then_some(bottleneck);
        bandwidth::set_demand(kernel, host, Demand { idle_milli, slow_start });
        is_starting.then_some(next_look)
    }

    /// The age at which its last port opens.
    fn start_length(
        &self,
        limit: Option<u64>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> SimDuration {
        if stand_in::is_program(&self.spec) {
            let is_tight = limit.is_some_and(|limit| limit < stand_in::ORDINARY_LIMIT);
            let is_slow = is_tight && self.spec.ends.is_none();
            return if is_slow {
                stand_in::START_COST * 1_000 / START_MILLI
            } else {
                SimDuration::ZERO
            };
        }

        if self.is_interpreter() {
            let serves =
                GuestContext::new(host, kernel).argv().iter().any(|it| it == "http.server");
            let cost = if serves { HTTP_SERVER_COST } else { INTERPRETER_COST };
            return cost * 1_000 / START_MILLI;
        }

        // A data server or a component begins its work whatever the description says of ports.
        if self.data.is_some() || self.spec.component.is_some() {
            return SimDuration::ZERO;
        }
        let delays = self
            .spec
            .listen
            .iter()
            .map(|listen| self.resolve_duration(&listen.after, host, kernel));
        delays.max().unwrap_or(SimDuration::ZERO)
    }

    /// Whether it is a stand-in whose ports have to wait for its start.
    pub(super) fn is_starting_stand_in(&self) -> bool {
        self.pace.is_starting && stand_in::is_program(&self.spec)
    }

    /// Whether it is an interpreter that has yet to get to its script.
    pub(super) fn is_starting_interpreter(&self) -> bool {
        self.pace.is_starting && self.is_interpreter()
    }

    fn is_interpreter(&self) -> bool {
        matches!(
            self.spec.builtin,
            Some(BuiltinKind::Python | BuiltinKind::Node | BuiltinKind::Ruby)
        )
    }

    /// Charges the CPU time of a request, whose response waits until the container has got that.
    pub(super) fn work_on(
        &mut self,
        host: HostPid,
        socket: SocketId,
        request: &HttpRequest,
        kernel: &mut Kernel<'_>,
    ) {
        let weight = u64::from(request.weight.max(1));
        match bandwidth::book(kernel, host, socket, self.request_cost() * weight) {
            Booking::InTime => {}
            Booking::Late(_) => self.has_waited = true,
            Booking::Dropped => return,
        }
        self.cpu_spent += self.counted_request_cost() * weight;
    }

    /// How many requests wait for CPU.
    pub(super) fn requests_held(&self, host: HostPid, kernel: &mut Kernel<'_>) -> u64 {
        match self.request_cost().as_micros() {
            0 => 0,
            _ if self.pace.limit.is_none() && !self.has_waited => 0,
            cost => bandwidth::backlog(kernel, host).as_micros().div_ceil(cost),
        }
    }

    fn request_cost(&self) -> SimDuration {
        if stand_in::is_program(&self.spec) {
            stand_in::REQUEST_COST
        } else {
            self.spec.cpu.per_request.0
        }
    }

    /// The guess about a stand-in shows in no metric before it has had an effect, so that it does
    /// not drive an autoscaler.
    pub(super) fn counted_request_cost(&self) -> SimDuration {
        if self.has_waited { self.request_cost() } else { self.spec.cpu.per_request.0 }
    }
}
