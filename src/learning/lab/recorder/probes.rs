//! Finds out whether each Service answers, even if no traffic reaches it.
//!
//! A probe sends nothing, so it cannot change the simulation. It looks whether a ready endpoint
//! listens on the port, on a node that has power and a network. It ignores NetworkPolicies.

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_machine::runtime::stand_in::server_for;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Meta, Object, ObjectKey, Pod};

use super::pods::Pods;
use super::services::{Services, endpoints};
use crate::recording::{Fact, Recording, State, Subject};

/// A Pod without a readiness probe is an endpoint a few seconds before it listens.
pub(crate) const SILENCE_MIN: SimDuration = SimDuration::from_secs(5);
/// podlab's own limit, since every observation probes them all.
const SERVICES_MAX: usize = 300;

#[derive(Clone, Default)]
pub(super) struct Probes {
    by_service: SortedMap<ObjectKey, Probe>,
}

#[derive(Clone, Default)]
struct Probe {
    /// The names of the ports that have answered. podlab may not simulate the others.
    known_ports: SortedSet<Option<String>>,
    silent_since: Option<SimTime>,
}

impl Probes {
    pub(super) fn observe(
        &mut self,
        cluster: &Cluster,
        services: &Services,
        pods: &Pods,
        recording: &mut Recording,
    ) {
        let now = cluster.now();
        for (key, slices) in services.slices.iter().take(SERVICES_MAX) {
            let lane = recording.lane(Subject::Service(key.clone()));
            let probe = self.by_service.entry(key.clone()).or_default();
            let State::Endpoints {
                ready: ready @ 1..,
                leaving,
                is_misrouted,
                is_silent: was_silent,
            } = recording[lane].last().state
            else {
                probe.silent_since = None;
                continue;
            };

            let answers = probe.send(cluster, slices.values(), pods);
            probe.silent_since = if answers { None } else { probe.silent_since.or(Some(now)) };
            let since = probe.silent_since.filter(|since| now.since(*since) >= SILENCE_MIN);
            let is_silent = since.is_some();
            if is_silent == was_silent {
                continue;
            }

            let at = since.unwrap_or(now);
            recording.set(at, lane, State::Endpoints { ready, leaving, is_misrouted, is_silent });
            if !is_misrouted {
                recording.say(
                    at,
                    lane,
                    if is_silent { Fact::Silent {} } else { Fact::AnswersAgain {} },
                );
            }
        }
    }
}

impl Probe {
    /// Returns whether every known port answers.
    fn send<'s>(
        &mut self,
        cluster: &Cluster,
        slices: impl Iterator<Item = &'s Object>,
        pods: &Pods,
    ) -> bool {
        let mut answers: SortedMap<&Option<String>, bool> = SortedMap::new();
        for slice in slices {
            let ports = slice.get::<EndpointSlice>().and_then(|slice| slice.ports.as_ref());
            for port in ports.into_iter().flatten() {
                let Some(number) = port.port.and_then(|number| u16::try_from(number).ok()) else {
                    continue;
                };
                let ready = endpoints(slice).filter(|endpoint| endpoint.is_ready);
                let mut backends = ready.filter_map(|endpoint| pods.get(&endpoint.pod?));
                *answers.entry(&port.name).or_default() |=
                    backends.any(|known| accepts(cluster, &known.pod, number));
            }
        }

        let open = answers.iter().filter(|(_, is_open)| **is_open);
        self.known_ports.extend(open.map(|(name, _)| (*name).clone()));
        answers.iter().all(|(name, is_open)| *is_open || !self.known_ports.contains(*name))
    }
}

fn accepts(cluster: &Cluster, pod: &Pod, port: u16) -> bool {
    let name = pod.node_name();
    let node = cluster.node(name).filter(|_| cluster.is_on(name) && !cluster.is_partitioned(name));
    let mut sandboxes =
        node.into_iter().flat_map(|node| node.machine.sandboxes_of(pod.metadata.uid()));
    sandboxes.any(|sandbox| sandbox.listens_externally(port) || server_for(sandbox, port).is_some())
}
