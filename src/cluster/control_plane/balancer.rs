//! The load balancer in front of the API servers: polls `/readyz` and sends new connections to the
//! healthy ones.
//!
//! Models HAProxy with kubeadm's recommended configuration: a check every [`CHECK_PERIOD`], down
//! after [`FALL`] failures, up after [`RISE`] successes; and `option redispatch` with `retries 1`:
//! a refused connection is retried once on the next server.
//!
//! **Not modelled.** The five seconds (`timeout connect`) until HAProxy gives up on a machine that
//! does not answer at all.

use podlab_engine::SimDuration;

use crate::index::ControlPlaneIndex;

pub(crate) use podlab_host::balancer::{ADDRESS, NAME, URL};

/// Time between two checks. Source: HAProxy's default `inter 2s`.
pub(crate) const CHECK_PERIOD: SimDuration = SimDuration::from_secs(2);
/// Consecutive failures that mark a server down. Source: HAProxy's default `fall 3`.
const FALL: u8 = 3;
/// Consecutive successes that mark it up again. Source: HAProxy's default `rise 2`.
const RISE: u8 = 2;

#[derive(Clone, Debug)]
pub(crate) struct Balancer {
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
    pub(crate) fn new(count: usize) -> Self {
        Self { servers: vec![Backend { is_healthy: true, streak: 0 }; count], next: 0 }
    }

    /// Records a health check result and returns whether the server's state changed.
    pub(crate) fn record_check(&mut self, server: ControlPlaneIndex, is_ready: bool) -> bool {
        let backend = &mut self.servers[server.0];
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
    pub(crate) fn pick(&mut self) -> Option<ControlPlaneIndex> {
        let count = self.servers.len();
        let chosen = (0..count)
            .map(|offset| (self.next + offset) % count)
            .find(|&server| self.servers[server].is_healthy)?;
        self.next = (chosen + 1) % count;
        Some(ControlPlaneIndex(chosen))
    }

    #[must_use]
    pub(crate) fn is_healthy(&self, server: ControlPlaneIndex) -> bool {
        self.servers[server.0].is_healthy
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_leaves_after_three_failures_and_returns_after_two_successes() {
        let mut balancer = Balancer::new(2);
        assert_eq!(
            (balancer.pick(), balancer.pick(), balancer.pick()),
            (Some(ControlPlaneIndex(0)), Some(ControlPlaneIndex(1)), Some(ControlPlaneIndex(0)))
        );
        assert_eq!(
            (0..3).map(|_| balancer.record_check(ControlPlaneIndex(1), false)).collect::<Vec<_>>(),
            [false, false, true]
        );
        assert_eq!(
            (balancer.pick(), balancer.pick()),
            (Some(ControlPlaneIndex(0)), Some(ControlPlaneIndex(0)))
        );
        assert_eq!(
            (0..2).map(|_| balancer.record_check(ControlPlaneIndex(1), true)).collect::<Vec<_>>(),
            [false, true]
        );
        assert!(balancer.is_healthy(ControlPlaneIndex(1)));
    }

    #[test]
    fn pick_returns_none_without_a_healthy_server() {
        let mut balancer = Balancer::new(1);
        for _ in 0..3 {
            balancer.record_check(ControlPlaneIndex(0), false);
        }
        assert_eq!(balancer.pick(), None);
    }
}
