//! A node that fails takes other workloads along. A row of `podlab break --all` is about one of
//! them, so that is measured at its own Service, and calls nobody.

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_model::{ObjectKey, Pod};
use podlab_scenario::assumptions::{self, visitors};
use podlab_scenario::failure::{Site, workload_of};

use crate::account::{Account, HarmKind, Unmeasured};

pub(crate) struct Alone {
    workload: ObjectKey,
    has_service: bool,
    /// The indices of the loads whose requests end at its own Pods.
    clients: SortedSet<usize>,
}

impl Alone {
    /// Sets a copy of the cluster up. `None` for a site without a Pod.
    pub(crate) fn arrange(copy: &mut Cluster, site: &Site, path: Option<&str>) -> Option<Self> {
        let (workload, service) = (site.focus()?, site.service_key());
        assumptions::drop_calls(copy);
        if own_clients(copy, &workload).is_empty() {
            visitors::send_to(copy, service.as_slice(), path);
        }
        Some(Self {
            clients: own_clients(copy, &workload),
            has_service: service.is_some(),
            workload,
        })
    }

    /// Leaves out the requests and the harms of all others.
    pub(crate) fn narrow(&self, account: &mut Account) {
        let counts = || self.clients.iter().map(|it| &account.clients[*it]);
        let (sent, lost) = (counts().map(|it| it.sent).sum(), counts().map(|it| it.lost).sum());
        let assumed = counts().map(|count| count.lost_if_assumed).sum();
        let is_unreached = self.has_service && self.clients.is_empty();
        account.unreached = is_unreached.then(|| self.workload.clone());

        let outcome = &mut account.outcome;
        outcome.requests_sent = sent;
        outcome.lost_if_assumed = assumed;
        outcome.requests_lost.own = lost;
        outcome.requests_lost.gap = if sent == 0 { Some(Unmeasured::Unreached) } else { None };
        outcome.harms.retain_mut(|harm| match (&mut harm.kind, &harm.object) {
            (HarmKind::RequestsLost { count }, _) => {
                *count = lost;
                lost > 0
            }
            (_, Some(object)) => *object == self.workload,
            (kind, None) => *kind != HarmKind::Lasts,
        });
        outcome.requests_lost.still_grows &= outcome.has(&HarmKind::Lasts);
        if let Some(after) = account.focus_recovered_after {
            outcome.recovered_after = Some(after);
        }
    }
}

fn own_clients(cluster: &Cluster, workload: &ObjectKey) -> SortedSet<usize> {
    let pods = cluster.all::<Pod>();
    let own =
        Vec::from_iter(pods.iter().filter(|it| workload_of(it) == *workload).map(|it| it.ip()));
    let requests = cluster.recent_requests();
    requests
        .filter(|it| it.endpoint.is_some_and(|ip| own.contains(&&*ip.to_string())))
        .map(|it| it.load)
        .collect()
}
