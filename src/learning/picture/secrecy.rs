//! Takes out of a picture what would give an answer away. No other module knows of secrets, so
//! this one has to name every field that holds a reason.

use crate::Picture;
use crate::band::{Band, Group};
use crate::claim::Claim;
use crate::client::{Loss, Traffic};
use crate::mark::{Id, Mark, Spread};
use crate::options::Options;
use crate::pod::{Hindrance, PodCard};
use crate::ruler::Stop;
use crate::service::{Gap, LinkState, Service};
use crate::workload::{Progress, Workload};

pub(crate) fn apply(picture: &mut Picture, options: &Options) {
    if options.symptoms_only {
        keep_symptoms(picture);
    }

    let is_veiled = |id: &Id| options.veil.contains(id);
    for group in picture.bands.iter_mut().flat_map(|band| &mut band.groups) {
        veil(group, is_veiled);
    }
    let is_hidden = |id: &Id| picture.pods().any(|pod| pod.id == *id && pod.mark == Mark::Veiled);
    if picture.ruler.as_ref().is_some_and(|ruler| is_hidden(&ruler.pod)) {
        picture.ruler = None;
    }
}

/// What stays is what `kubectl get` prints, and what clients notice.
fn keep_symptoms(picture: &mut Picture) {
    picture.show.ports = false;
    picture.show.labels = false;
    picture.show.taints = false;
    picture.lanes.iter_mut().for_each(|lane| lane.taints.clear());
    picture.stray_clients.iter_mut().for_each(|client| as_clients_see(&mut client.traffic));
    if let Some(Stop::Sent { is_ignored, .. }) = picture.ruler.as_mut().map(|it| &mut it.stop) {
        *is_ignored = false;
    }
    picture.bands.iter_mut().for_each(band_symptoms);
}

fn band_symptoms(band: &mut Band) {
    for meter in band.quotas.iter_mut().flat_map(|quota| &mut quota.meters) {
        meter.shares.clear();
        meter.next = None;
    }
    for entrance in &mut band.entrances {
        entrance.clients.iter_mut().for_each(|client| as_clients_see(&mut client.traffic));
        entrance.routes.iter_mut().for_each(|route| as_clients_see(&mut route.traffic));
        entrance.controllers.iter_mut().for_each(pod_symptoms);
    }
    for group in &mut band.groups {
        group.workloads.iter_mut().for_each(workload_symptoms);
        group.services.iter_mut().for_each(|service| service_symptoms(service, &group.workloads));
    }
    band.spare_claims.iter_mut().for_each(claim_symptoms);
}

/// A client cannot tell a NetworkPolicy from any other silence.
fn as_clients_see(traffic: &mut Traffic) {
    if traffic.loss == Some(Loss::Denied) {
        traffic.loss = Some(Loss::TimedOut);
    }
}

fn service_symptoms(service: &mut Service, workloads: &[Workload]) {
    service.selector.clear();
    as_clients_see(&mut service.traffic);
    service.clients.iter_mut().for_each(|client| as_clients_see(&mut client.traffic));
    service.gap = match service.gap {
        Some(Gap::PicksNoPod | Gap::NoneReady) => Some(Gap::NoEndpoints),
        Some(Gap::NoPort(_)) => None,
        other => other,
    };

    for link in &mut service.links {
        let card = workloads.iter().flat_map(|it| &it.pods).find(|card| card.id == link.pod);
        let loss =
            card.and_then(|card| card.traffic.total_loss()).filter(|_| link.state.is_broken());
        link.state = loss.map_or(LinkState::Open, LinkState::Lost);
        link.port = None;
    }
}

fn workload_symptoms(workload: &mut Workload) {
    workload.labels.clear();
    workload.denial = None;
    workload.attachments.clear();
    workload.pods.iter_mut().for_each(pod_symptoms);
    workload.claims.iter_mut().for_each(claim_symptoms);
}

fn pod_symptoms(pod: &mut PodCard) {
    pod.hindrance = pod.hindrance.filter(|hindrance| *hindrance == Hindrance::Unconfirmed);
    pod.refusals.clear();
    pod.listens.clear();
    as_clients_see(&mut pod.traffic);
    for container in &mut pod.containers {
        container.image.clear();
        container.probes.clear();
    }
}

fn claim_symptoms(claim: &mut Claim) {
    claim.fault = None;
    claim.zone = None;
    claim.fill = None;
    claim.mounts.retain(|mount| mount.fault.is_none());
}

fn veil(group: &mut Group, is_veiled: impl Fn(&Id) -> bool) {
    for workload in &mut group.workloads {
        let is_whole = is_veiled(&workload.id);
        for pod in workload.pods.iter_mut().filter(|pod| is_whole || is_veiled(&pod.id)) {
            veil_pod(pod);
        }

        // Whatever sums up its Pods would tell how the veiled ones are.
        if is_whole || workload.pods.iter().any(|pod| pod.mark == Mark::Veiled) {
            workload_symptoms(workload);
            workload.mark = Mark::Veiled;
            workload.progress = Progress::Veiled;
            workload.missing = 0;
            workload.claims.clear();
            veil_spread(&mut workload.spread);
        }
    }

    let pods = || group.workloads.iter().flat_map(|workload| &workload.pods);
    for service in &mut group.services {
        let is_whole = is_veiled(&service.id);
        for link in &mut service.links {
            if is_whole || pods().any(|pod| pod.id == link.pod && pod.mark == Mark::Veiled) {
                link.state = LinkState::Veiled;
                link.port = None;
            }
        }
        if is_whole || pods().any(|pod| pod.mark == Mark::Veiled) {
            service.selector.clear();
            service.gap = None;
        }
    }
}

fn veil_pod(pod: &mut PodCard) {
    pod_symptoms(pod);
    pod.mark = Mark::Veiled;
    pod.status.clear();
    pod.hindrance = None;
    pod.restarts = 0;
    pod.containers.clear();
    pod.traffic = Traffic::default();
    pod.grace = None;
}

fn veil_spread(spread: &mut Spread) {
    for tally in spread.lanes.iter_mut().chain([&mut spread.all]) {
        tally.well = tally.count;
        tally.worst = tally.worst.map(|_| Mark::Veiled);
    }
}
