//! The load balancer in front of the API servers: polls `/readyz` and sends new connections to the healthy ones.
//!
//! Models HAProxy with kubeadm's recommended configuration: a check every [`CHECK_PERIOD`], down after [`FALL`] failures, up
//! after [`RISE`] successes; and `option redispatch` with `retries 1`: a refused connection is retried once on the next server.
//!
//! **Not modelled.** The five seconds (`timeout connect`) until HAProxy gives up a machine that does not answer at all.

use podlab_engine::SimDuration;

/// Time between two checks. Source: kubeadm's HA considerations, `option httpchk`, `inter 10s` is HAProxy's default of 2 s.
pub const CHECK_PERIOD: SimDuration = SimDuration::from_secs(2);
/// Consecutive failures that mark a server down. Source: HAProxy's default `fall 3`.
const FALL: u8 = 3;
/// Consecutive successes that mark it up again. Source: HAProxy's default `rise 2`.
const RISE: u8 = 2;

#[derive(Clone, Debug)]
pub struct Balancer {
    servers: Vec<Backend>,
    next: usize,
}

#[derive(Clone, Debug)]
struct Backend {
    is_healthy: bool,
    streak: u8,
}

impl Balancer {
    /// All `count` servers start out healthy.
    #[must_use]
    pub fn new(count: usize) -> Self {
        Self { servers: vec![Backend { is_healthy: true, streak: 0 }; count], next: 0 }
    }

    /// Records a health check result and returns whether the server's state changed.
    pub fn record_check(&mut self, server: usize, is_ready: bool) -> bool {
        let backend = &mut self.servers[server];
        if backend.is_healthy == is_ready {
            backend.streak = 0;
            return false;
        }
        backend.streak += 1;
        let changed = backend.streak >= if is_ready { RISE } else { FALL };
        if changed {
            backend.is_healthy = is_ready;
            backend.streak = 0;
        }
        changed
    }

    /// Picks a healthy server, round robin.
    pub fn pick(&mut self) -> Option<usize> {
        let count = self.servers.len();
        let chosen =
            (0..count).map(|offset| (self.next + offset) % count).find(|&server| self.servers[server].is_healthy)?;
        self.next = (chosen + 1) % count;
        Some(chosen)
    }

    #[must_use]
    pub fn is_healthy(&self, server: usize) -> bool {
        self.servers[server].is_healthy
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_leaves_after_three_failures_and_returns_after_two_successes() {
        let mut balancer = Balancer::new(2);
        assert_eq!((balancer.pick(), balancer.pick(), balancer.pick()), (Some(0), Some(1), Some(0)));
        assert_eq!((0..3).map(|_| balancer.record_check(1, false)).collect::<Vec<_>>(), [false, false, true]);
        assert_eq!((balancer.pick(), balancer.pick()), (Some(0), Some(0)));
        assert_eq!((0..2).map(|_| balancer.record_check(1, true)).collect::<Vec<_>>(), [false, true]);
        assert!(balancer.is_healthy(1));
    }

    #[test]
    fn pick_returns_none_without_a_healthy_server() {
        let mut balancer = Balancer::new(1);
        (0..3).for_each(|_| {
            balancer.record_check(0, false);
        });
        assert_eq!(balancer.pick(), None);
    }
}
