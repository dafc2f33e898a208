//! The way of a client's requests through an application: from the Ingress to the last Service that
//! a placeholder calls, and where they stop.

use std::sync::Arc;

use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{Health, Message, Subject, diagnose};
use podlab_model::{Kind, ObjectKey, Pod};
use podlab_network::Load;
use podlab_scenario::assumptions::{AssumedCall, assumed_calls};
use podlab_scenario::failure::{selects, workload_of};

/// A request that has failed within this time counts as failing.
const RECENT: SimDuration = SimDuration::from_secs(3);

pub struct RequestPath {
    pub client: Arc<str>,
    /// The host and the path.
    pub address: String,
    pub hops: Vec<Hop>,
}

pub struct Hop {
    pub object: ObjectKey,
    /// How many calls lie before it.
    pub depth: usize,
    pub kind: HopKind,
    pub state: HopState,
}

pub enum HopKind {
    Ingress,
    Service {
        endpoints: usize,
    },
    Workload {
        ready: usize,
    },
    /// `None` for a call that the scenario has written.
    Call(Option<AssumedCall>),
}

#[derive(PartialEq)]
pub enum HopState {
    Passed,
    /// With the cause that *why* has found.
    Stops(Message),
    NotReached,
}

/// One for each client that podlab has derived from the manifests.
#[must_use]
pub fn all(cluster: &Cluster) -> Vec<RequestPath> {
    let (calls, pods) = (assumed_calls(cluster), cluster.all::<Pod>());
    cluster
        .loads()
        .iter()
        .filter_map(|load| {
            Walk { cluster, calls: &calls, pods: &pods, hops: Vec::new() }.along(load)
        })
        .collect()
}

struct Walk<'a> {
    cluster: &'a Cluster,
    calls: &'a [AssumedCall],
    pods: &'a [Arc<Pod>],
    hops: Vec<Hop>,
}

impl Walk<'_> {
    fn along(mut self, load: &Load) -> Option<RequestPath> {
        let route = load.spec.route.as_ref()?;
        let passed = |object: &ObjectKey, kind| Hop {
            object: object.clone(),
            depth: 0,
            kind,
            state: HopState::Passed,
        };
        self.hops.extend(route.ingress.iter().map(|ingress| passed(ingress, HopKind::Ingress)));
        let workloads = self.behind(&route.service);
        let (service_hop, endpoints) =
            (self.hops.len(), workloads.iter().map(|(_, ready)| ready).sum());
        self.hops.push(passed(&route.service, HopKind::Service { endpoints }));
        self.hops.extend(
            workloads.iter().map(|(key, ready)| passed(key, HopKind::Workload { ready: *ready })),
        );

        let is_failing = load
            .last_certain_failure()
            .is_some_and(|(at, _)| self.cluster.now().since(at) <= RECENT);
        let found =
            is_failing.then(|| diagnose(self.cluster, &Subject::Load(Arc::clone(&load.spec.name))));
        if let Some(cause) = found.as_ref().map(|found| found.cause()) {
            // Whatever is not in the Ingress or the Service keeps the request from a Pod.
            let own = self.hops.iter().position(|hop| Some(&hop.object) == cause.subject.key());
            let last = if endpoints == 0 { service_hop } else { self.hops.len() - 1 };
            let stop = own.unwrap_or(service_hop + 1).min(last);
            self.hops[stop].state = HopState::Stops(cause.finding.clone());
            self.hops[stop + 1..].iter_mut().for_each(|hop| hop.state = HopState::NotReached);
        }

        for (workload, _) in &workloads {
            self.add_calls(workload, 1, !is_failing);
        }
        Some(RequestPath {
            client: Arc::clone(&load.spec.name),
            address: format!("{}{}", load.spec.host, load.spec.path),
            hops: self.hops,
        })
    }

    /// The workloads whose Pods a Service selects, each with the number of its ready ones.
    fn behind(&self, service: &ObjectKey) -> Vec<(ObjectKey, usize)> {
        let service = self.cluster.object(service);
        let mut workloads: Vec<(ObjectKey, usize)> = Vec::new();
        for pod in self.pods.iter().filter(|pod| {
            pod.is_active() && service.as_ref().is_some_and(|service| selects(service, pod))
        }) {
            let (key, ready) = (workload_of(pod), usize::from(pod.is_ready()));
            match workloads.iter_mut().find(|(known, _)| *known == key) {
                Some((_, count)) => *count += ready,
                None => workloads.push((key, ready)),
            }
        }
        workloads
    }

    fn add_calls(&mut self, caller: &ObjectKey, depth: usize, is_reached: bool) {
        let conducts = stand_ins::assumed(self.cluster).into_iter().flatten();
        let own = conducts.filter(|conduct| {
            conduct.workload == caller.name && conduct.namespace == caller.namespace
        });
        for callee in own.flat_map(|conduct| conduct.calls.iter().chain(&conduct.skipped)) {
            let call =
                self.calls.iter().find(|call| call.workload == *caller && call.callee == *callee);
            if call.is_none() && callee.setting.is_some() {
                continue;
            }

            let is_made = is_reached && call.is_none_or(|call| call.is_on);
            let found =
                call.filter(|_| is_made).map(|call| diagnose(self.cluster, &call.request()));
            let state = match found.filter(|found| found.health == Health::Unwell) {
                Some(found) => HopState::Stops(found.cause().finding.clone()),
                None if is_made => HopState::Passed,
                None => HopState::NotReached,
            };

            let service = ObjectKey::new(Kind::Service, &*callee.namespace, &*callee.service);
            // What lies behind a Service is listed only the first time.
            let is_new = self.hops.iter().all(|hop| hop.object != service);
            let is_passed = state == HopState::Passed;
            self.hops.push(Hop {
                object: service.clone(),
                depth,
                kind: HopKind::Call(call.cloned()),
                state,
            });
            for (workload, _) in self.behind(&service).iter().filter(|_| is_new) {
                self.add_calls(workload, depth + 1, is_passed);
            }
        }
    }
}
