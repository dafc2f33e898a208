//! The choice of a server from a pool, by weighted round robin, and the health checks that it rests
//! on.

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_guest_common::connection::Connection;
use podlab_machine::cri::{HttpRequest, RAW_TCP};
use podlab_machine::guest::GuestContext;

use super::super::addresses::Addresses;
use super::settings::{Check, Member, Pool, Settings};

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
    /// Chooses one of the weighted pools, and one of its members; `None` if none can take a
    /// request.
    pub(super) fn choose<'s>(
        &mut self,
        pools: &[(String, u32)],
        settings: &'s Settings,
    ) -> Option<(&'s Pool, &'s Member)> {
        let weights = pools.iter().map(|(_, weight)| *weight).collect();
        let (name, _) = &pools[self.next_turn(format!("{pools:?}"), weights)?];
        let pool = settings.pools.get(name)?;

        // Backups get requests only while all other members are down.
        let needs_backup =
            pool.members.iter().all(|member| member.is_backup || !self.is_up(name, member));
        let mut weights = Vec::new();
        for member in &pool.members {
            let is_eligible = self.is_up(name, member) && member.is_backup == needs_backup;
            weights.push(if is_eligible { member.weight } else { 0 });
        }
        Some((pool, &pool.members[self.next_turn(name.clone(), weights)?]))
    }

    /// A member counts as up until a check has failed.
    fn is_up(&self, pool: &str, member: &Member) -> bool {
        let health = self.health.get(&format!("{pool}/{}", member.name));
        health.is_none_or(|health| health.is_up != Some(false))
    }

    /// Smooth weighted round robin: every candidate earns its weight, and the richest pays for all.
    fn next_turn(&mut self, choice: String, weights: Vec<u32>) -> Option<usize> {
        let credits = self.credits.entry(choice).or_default();
        credits.resize(weights.len(), 0);
        for (credit, weight) in credits.iter_mut().zip(&weights) {
            *credit += i64::from(*weight);
        }

        // In reverse, because `max_by_key` takes the last of equals and the first should win.
        let chosen =
            (0..weights.len()).rev().filter(|at| weights[*at] > 0).max_by_key(|at| credits[*at])?;
        credits[chosen] -= weights.into_iter().map(i64::from).sum::<i64>();
        Some(chosen)
    }

    /// Runs the checks that are due, and logs changes of health. Returns when to run again.
    pub(super) fn run_checks(
        &mut self,
        settings: &Settings,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<SimTime> {
        let mut changes = Vec::new();
        for (pool_name, pool) in &settings.pools {
            for member in &pool.members {
                let Some(check) = &member.check else { continue };
                let name = format!("{pool_name}/{}", member.name);
                let server = self.addresses.target(&member.host);
                let health = self.health.entry(name.clone()).or_default();

                if let Some(result) = health.probe(&server, member.port, check, ctx)
                    && health.record(result.is_ok(), check)
                {
                    changes.push(match result {
                        Ok(()) => format!("Server {name} is UP."),
                        Err(why) => format!("Server {name} is DOWN, reason: {why}."),
                    });
                }
            }
        }

        for line in changes {
            ctx.eprintln(&line);
        }
        self.health.values().map(|health| health.wake_at).min()
    }
}

impl Health {
    /// Starts a check if one is due, and returns the result of one that has ended.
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
            let request = check.path.as_ref().map(|path| HttpRequest::get(port, path));
            connection.send_request(request, ctx.host, ctx.kernel);
        }

        let result = match self.connection.as_mut()?.poll(ctx.host, ctx.kernel) {
            Ok(Ok(Some(response))) if response.status >= 400 => {
                Err(format!("Layer7 wrong status, code: {}", response.status))
            }
            Ok(Ok(_)) => Ok(()),
            Ok(Err(failure)) => {
                Err(format!("Layer4 connection problem, info: \"{}\"", failure.error_message()))
            }
            Err(waiting) => {
                self.wake_at = waiting.deadline;
                return None;
            }
        };

        self.connection = None;
        self.wake_at = ctx.now() + interval;
        Some(result)
    }

    /// Returns whether the member was taken out or brought back.
    fn record(&mut self, has_passed: bool, check: &Check) -> bool {
        self.contrary_results =
            if self.is_up == Some(has_passed) { 0 } else { self.contrary_results + 1 };
        let needed = if has_passed { check.rise } else { check.fall };
        if self.is_up.is_some() && self.contrary_results < needed {
            return false;
        }

        self.contrary_results = 0;
        self.is_up.replace(has_passed).unwrap_or(true) != has_passed
    }
}
