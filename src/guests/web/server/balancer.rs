//! The choice of a server from a pool, by weighted round robin, and the health checks that it rests
//! on.

use super::super::addresses::Addresses;
use super::settings::{Check, Member, Pool, Settings};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_guest_common::connection::Connection;
use podlab_machine::cri::{HttpRequest, RAW_TCP};
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::run::Step;

/// podlab's own limit.
const INTERVAL_MIN: SimDuration = SimDuration::from_millis(100);

#[derive(Clone, Debug, Default)]
pub(super) struct Balancer {
    pub(super) addresses: Addresses,
    /// By `pool/member`.
    health: SortedMap<String, Health>,
    /// What each candidate of a choice is owed.
    credits: SortedMap<String, Vec<i64>>,
}

#[derive(Clone, Debug, Default)]
struct Health {
    /// `None` until the first check, which decides alone.
    is_up: Option<bool>,
    contrary_results: u32,
    connection: Option<Connection>,
    wake_at: SimTime,
}

impl Balancer {
    pub(super) fn choose<'s>(
        &mut self,
        pools: &[(String, u32)],
        settings: &'s Settings,
    ) -> Option<(&'s Pool, &'s Member)> {
        let name = &pools[self
            .next_turn(format!("{pools:?}"), pools.iter().map(|(_, weight)| *weight).collect())?]
        .0;
        let pool = settings.pools.get(name)?;
        let is_up = |member: &Member| {
            self.health
                .get(&format!("{name}/{}", member.name))
                .is_none_or(|it| it.is_up != Some(false))
        };
        let needs_backup = pool.members.iter().all(|member| member.is_backup || !is_up(member));
        let weights = pool
            .members
            .iter()
            .map(|it| if is_up(it) && it.is_backup == needs_backup { it.weight } else { 0 })
            .collect();
        Some((pool, &pool.members[self.next_turn(name.clone(), weights)?]))
    }

    fn next_turn(&mut self, choice: String, weights: Vec<u32>) -> Option<usize> {
        let credits = self.credits.entry(choice).or_default();
        credits.resize(weights.len(), 0);
        credits.iter_mut().zip(&weights).for_each(|(credit, weight)| *credit += i64::from(*weight));
        let chosen =
            (0..weights.len()).rev().filter(|at| weights[*at] > 0).max_by_key(|at| credits[*at])?;
        credits[chosen] -= weights.into_iter().map(i64::from).sum::<i64>();
        Some(chosen)
    }

    /// Returns when to run again, and the changes of health.
    pub(super) fn run_checks(
        &mut self,
        settings: &Settings,
        ctx: &mut GuestContext<'_, '_>,
    ) -> (Option<SimTime>, Vec<String>) {
        let mut changes = Vec::new();
        for (pool, member) in settings
            .pools
            .iter()
            .flat_map(|(name, pool)| pool.members.iter().map(move |it| (name, it)))
        {
            let Some(check) = &member.check else { continue };
            let name = format!("{pool}/{}", member.name);
            let health = self.health.entry(name.clone()).or_default();
            if let Some(result) =
                health.probe(&self.addresses.target(&member.host), member.port, check, ctx)
                && health.record(result.is_ok(), check)
            {
                changes.push(format!(
                    "Server {name} is {}.",
                    result.map_or_else(|why| format!("DOWN, reason: {why}"), |()| "UP".into())
                ));
            }
        }

        (self.health.values().map(|health| health.wake_at).min(), changes)
    }
}

impl Health {
    fn probe(
        &mut self,
        server: &str,
        port: u16,
        check: &Check,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Result<(), String>> {
        let interval = check.interval.max(INTERVAL_MIN);
        if self.connection.is_none() && self.wake_at <= ctx.now() {
            let connection = self.connection.insert(Connection::new(server, port, RAW_TCP));
            connection.timeout = interval;
            connection.send_request(
                check.path.as_ref().map(|path| HttpRequest::get(port, path)),
                ctx.host,
                ctx.kernel,
            );
        }

        let result = match self.connection.as_mut()?.receive_response(ctx.host, ctx.kernel) {
            Ok(Ok(Some(response))) if response.status >= 400 => {
                Err(format!("Layer7 wrong status, code: {}", response.status))
            }
            Ok(Ok(_)) => Ok(()),
            Ok(Err(failure)) => {
                Err(format!("Layer4 connection problem, info: \"{}\"", failure.error_message()))
            }
            Err(Step::Wait(_, Some(until))) => {
                self.wake_at = until;
                return None;
            }
            Err(step) => unreachable!("a connection only waits, but it asked for {step:?}"),
        };

        (self.connection, self.wake_at) = (None, ctx.now() + interval);
        Some(result)
    }

    /// Returns whether the member was taken out or brought back.
    fn record(&mut self, has_passed: bool, check: &Check) -> bool {
        self.contrary_results =
            if self.is_up == Some(has_passed) { 0 } else { self.contrary_results + 1 };
        if self.is_up.is_some()
            && self.contrary_results < if has_passed { check.rise } else { check.fall }
        {
            return false;
        }
        self.contrary_results = 0;
        self.is_up.replace(has_passed).unwrap_or(true) != has_passed
    }
}
