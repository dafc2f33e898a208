//! What the loads of a cluster have noticed since a failure.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_cluster::trace::contacts_of;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Pod;
use podlab_network::{Load, LoadStats, Outcome};
use podlab_scenario::failure::{Site, workload_of};

use super::chronicle::Chronicle;
use super::fact::Fact;

/// Visitors count as served once none has lost a request for this long, beyond their timeout.
const QUIET: SimDuration = SimDuration::from_secs(2);
/// Losses that begin again after so long are another event, and not more of the same.
const RELAPSE_GAP: SimDuration = SimDuration::from_secs(60);
/// For this many seconds after the control has lost a request, it may lose more by chance.
const UNSTEADY_SECONDS: u64 = 5;
/// A Pod that has not called a server for this long does not need it for its visitors.
const CALL_INTERVAL_MAX: SimDuration = SimDuration::from_secs(5);

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Requests {
    pub(super) sent: u64,
    pub(super) lost: u64,
}

/// The part of one client in the requests since a failure.
#[derive(Clone, Debug)]
pub struct ClientCount {
    /// What it asks for: the path, after the host unless all clients call the same one.
    pub address: Arc<str>,
    pub sent: u64,
    pub lost: u64,
    before: Requests,
    doubt: Doubt,
}

#[derive(Clone, Debug)]
pub(super) struct Visitors {
    /// In the order of the cluster's loads.
    pub(super) clients: Vec<ClientCount>,
    /// Those that were lost too, and would have been without the failure.
    pub(super) lost_anyway: u64,
    pub(super) were_losing: bool,
    pub(super) are_losing: bool,
    /// The end of the last second in which a request was sent and lost.
    pub(super) last_loss: Option<SimTime>,
    /// The first second that has not been compared with the control.
    next_second: u64,
    last_loss_of_control: Option<u64>,
    /// Only the first relapse is told, or the account of a crash loop would never end.
    has_relapsed: bool,
}

/// The losses of the last seconds in which chance decided who was served, in both clusters.
#[derive(Clone, Copy, Debug, Default)]
struct Doubt {
    with: u64,
    without: u64,
}

impl Doubt {
    /// The losses beyond the control's, once they are three standard deviations more than chance.
    fn take_excess(&mut self) -> u64 {
        let excess = self.with.saturating_sub(self.without);
        let is_certain = excess.saturating_mul(excess) > 9 * (self.with + self.without);
        if is_certain || excess == 0 {
            *self = Self::default();
        }
        if is_certain { excess } else { 0 }
    }
}

/// Whether a load has lost a request in the last few seconds.
pub(super) fn is_losing(load: &Load, now: SimTime) -> bool {
    load.since(now.saturating_sub(load.spec.timeout + QUIET)).lost() > 0
}

/// Whether a workload is there to be called, and neither a visitor nor a Pod has called it of late.
/// A stand-in calls nobody, so the database behind one is such a workload.
pub(crate) fn is_unreached(cluster: &Cluster, site: &Site) -> bool {
    let service = site.service_key().and_then(|key| cluster.object(&key));
    let Some((service, workload)) = service.zip(site.focus()) else { return false };

    let pods = cluster.all::<Pod>();
    let own = pods.iter().filter(|pod| workload_of(pod) == workload);
    let mut addresses = Vec::from_iter(own.map(|pod| pod.ip().to_owned()));
    addresses.extend(service.to_value()["spec"]["clusterIP"].as_str().map(str::to_owned));

    let of_visitors = cluster.recent_requests().filter_map(|request| request.endpoint);
    let of_pods = cluster.nodes().iter().flat_map(|node| {
        node.machine.sandboxes().filter_map(move |sandbox| contacts_of(cluster, node, sandbox.id))
    });
    let contacts = of_pods.flat_map(|it| &it.contacts);
    let recent = contacts.filter(|it| cluster.now().since(it.at) <= CALL_INTERVAL_MAX);
    let mut called = of_visitors.chain(recent.filter_map(|it| Some(it.to?.ip())));
    !called.any(|address| addresses.contains(&address.to_string()))
}

impl Visitors {
    pub(super) fn new(before: &Cluster) -> Self {
        let now = before.now();
        let were_losing = before.loads().iter().any(|load| is_losing(load, now));
        let client = |load: &Load| ClientCount {
            address: match before.loads().iter().all(|it| it.spec.host == load.spec.host) {
                true => Arc::clone(&load.spec.path),
                false => format!("{}{}", load.spec.host, load.spec.path).into(),
            },
            sent: 0,
            lost: 0,
            before: totals(load),
            doubt: Doubt::default(),
        };
        Self {
            clients: before.loads().iter().map(client).collect(),
            lost_anyway: 0,
            were_losing,
            are_losing: false,
            last_loss: None,
            next_second: now.as_secs(),
            last_loss_of_control: were_losing.then(|| now.as_secs()),
            has_relapsed: false,
        }
    }

    /// Those of all clients since the failure.
    pub(super) fn since(&self) -> Requests {
        Requests {
            sent: self.clients.iter().map(|it| it.sent).sum(),
            lost: self.clients.iter().map(|it| it.lost).sum(),
        }
    }

    pub(super) fn observe(
        &mut self,
        cluster: &Cluster,
        control: Option<&Cluster>,
        chronicle: &mut Chronicle,
    ) {
        let timeouts =
            cluster.loads().iter().map(|it| it.spec.timeout * u64::from(it.spec.retries + 1));
        let Some(timeout) = timeouts.max() else { return };

        match control {
            // One cluster may refuse a request at once that times out in the other, so a second is
            // compared only when all its requests have ended.
            Some(control) => {
                while SimTime::from_secs(self.next_second + 1) + timeout <= cluster.now() {
                    self.compare_second(cluster, control, chronicle);
                }
            }
            None => self.count(cluster, chronicle),
        }

        if let Some(last) = self.last_loss.filter(|last| cluster.now() >= *last + timeout + QUIET)
            && std::mem::take(&mut self.are_losing)
            && !self.is_control_losing()
        {
            chronicle.tell(last, Fact::ServedAgain {});
        }
    }

    fn count(&mut self, cluster: &Cluster, chronicle: &mut Chronicle) {
        let lost_before = self.since().lost;
        for (client, now) in self.clients.iter_mut().zip(cluster.loads().iter().map(totals)) {
            client.sent = now.sent - client.before.sent;
            client.lost = now.lost - client.before.lost;
        }
        self.last_loss_of_control = None;
        if self.since().lost <= lost_before {
            return;
        }

        let known = self.last_loss.unwrap_or(chronicle.began_at).as_secs();
        for load in cluster.loads() {
            let new = load.seconds().rev().take_while(|(second, _)| *second >= known);
            let bad = Vec::from_iter(new.filter(|(_, counts)| counts.lost() > 0));
            for (second, counts) in bad.into_iter().rev() {
                self.note_loss(load, second, &counts, chronicle);
            }
        }
    }

    fn compare_second(&mut self, cluster: &Cluster, control: &Cluster, chronicle: &mut Chronicle) {
        let second = self.next_second;
        self.next_second += 1;

        let pairs = cluster.loads().iter().zip(control.loads()).take(self.clients.len());
        for (index, (load, twin)) in pairs.enumerate() {
            let [with, without] = [load, twin].map(|it| counts_in(it, second));
            if without.lost() > 0 {
                self.last_loss_of_control = Some(second);
            }

            // Where the control is sound, or nothing gets through any more, there is no doubt.
            let is_plain = !self.is_control_losing() || with.lost() == with.total();
            let excess = if is_plain {
                with.lost().saturating_sub(without.lost())
            } else {
                let doubt = &mut self.clients[index].doubt;
                doubt.with += with.lost();
                doubt.without += without.lost();
                doubt.take_excess()
            };

            self.clients[index].sent += with.total();
            self.clients[index].lost += excess;
            self.lost_anyway = (self.lost_anyway + with.lost()).saturating_sub(excess);
            if excess > 0 {
                self.note_loss(load, second, &with, chronicle);
            }
        }
    }

    fn is_control_losing(&self) -> bool {
        self.last_loss_of_control.is_some_and(|last| self.next_second <= last + UNSTEADY_SECONDS)
    }

    /// Loads count by the second in which a request was sent. A loss is dated to the end of that
    /// second, so that it is never told before its cause.
    fn note_loss(
        &mut self,
        load: &Load,
        second: u64,
        counts: &LoadStats,
        chronicle: &mut Chronicle,
    ) {
        let end = SimTime::from_secs(second + 1);
        let is_relapse = self.last_loss.is_some_and(|last| end > last + RELAPSE_GAP);
        self.last_loss = self.last_loss.max(Some(end));
        if std::mem::replace(&mut self.are_losing, true) {
            return;
        }

        let losses = Outcome::ALL.into_iter().filter(|outcome| *outcome != Outcome::Ok);
        let commonest = losses.max_by_key(|outcome| counts.of(*outcome));
        let how = match commonest {
            Some(Outcome::Refused) => "refused",
            Some(Outcome::TimedOut | Outcome::Denied) => "timeout",
            Some(Outcome::NoName) => "name",
            Some(Outcome::Wrong) => "error",
            _ => "other",
        };
        if is_relapse && !std::mem::replace(&mut self.has_relapsed, true) {
            chronicle
                .allow_again(|it| matches!(it, Fact::ServedAgain {} | Fact::RequestsFail { .. }));
        }
        chronicle.retract(|it| *it == Fact::ServedAgain {});

        let at = end.saturating_sub(SimDuration::from_micros(1));
        chronicle.tell(at, Fact::RequestsFail { how });
        let seconds = load.spec.dns_cache.as_secs();
        if commonest == Some(Outcome::NoName) && seconds > 0 {
            chronicle.tell(at, Fact::AddressWasCached { seconds });
        }
    }
}

fn counts_in(load: &Load, second: u64) -> LoadStats {
    let found = load.seconds().rev().find(|(own, _)| *own <= second);
    found.filter(|(own, _)| *own == second).map_or_else(LoadStats::default, |(_, counts)| counts)
}

fn totals(load: &Load) -> Requests {
    Requests { sent: load.total().total(), lost: load.total().lost() }
}
