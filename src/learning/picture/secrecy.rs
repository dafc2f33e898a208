//! Takes out of a picture what would give an answer away. No other module knows of secrets, so
//! this one has to name every field that holds a reason.

use crate::Picture;
use crate::access::{Access, Subject};
use crate::band::{Band, Group};
use crate::claim::Claim;
use crate::client::{Client, Loss, Traffic};
use crate::control_plane::Ailment;
use crate::echo::{Echo, Fate};
use crate::entrance::Acceptance;
use crate::mark::{Id, Mark, Spread};
use crate::obstacle::Obstacle;
use crate::options::{Options, Show};
use crate::pod::{Hindrance, PodCard};
use crate::ruler::Stop;
use crate::service::{Gap, LinkState, Service};
use crate::workload::{Progress, Workload};

/// Whether a failure may bring rows into the picture that point to its reason.
pub(crate) fn tells_reasons(options: &Options) -> bool {
    !options.symptoms_only
}

pub(crate) fn apply(picture: &mut Picture, options: &Options) {
    if options.symptoms_only {
        keep_symptoms(picture);
    }

    let is_veiled = |id: &Id| options.veil.contains(id);
    picture.bands.retain(|band| !is_veiled(&band.id));
    for group in picture.bands.iter_mut().flat_map(|band| &mut band.groups) {
        veil(group, is_veiled);
    }

    let hidden = picture.pods().filter(|pod| pod.mark == Mark::Veiled);
    let hidden: Vec<Id> = hidden.map(|pod| pod.id.clone()).collect();
    picture.ruler.take_if(|ruler| hidden.contains(&ruler.pod));

    // How far a lost request has come is more than its sender knows.
    if let Some(Echo::Request(journey)) = &mut picture.echo {
        let has_secrets = options.symptoms_only || !options.veil.is_empty();
        let is_answered = matches!(journey.fate, Fate::Answered(_));
        journey.pod.take_if(|pod| has_secrets && !is_answered || hidden.contains(pod));
    }

    // A client must not tell what is wrong with a veiled Pod, policy or DNS server.
    let dns = picture.services().find(|service| service.is_dns());
    let hides_dns = hidden.iter().any(|pod| dns.is_some_and(|it| it.id.namespace == pod.namespace));
    for client in clients(picture) {
        let is_secret = match &client.obstacle {
            Some(Obstacle::Policy(it)) => {
                hidden.contains(&it.pod) || it.policies.iter().any(is_veiled)
            }
            Some(Obstacle::Lookup(_)) => hides_dns,
            None => false,
        };
        if is_secret {
            client_symptoms(client);
        }
    }
    veil_access(&mut picture.access, |id| is_veiled(id) || hidden.contains(id));
}

fn clients(picture: &mut Picture) -> impl Iterator<Item = &mut Client> {
    let in_bands = picture.bands.iter_mut().flat_map(|band| {
        let services = band.groups.iter_mut().flat_map(|group| &mut group.services);
        let outer = band.entrances.iter_mut().flat_map(|entrance| &mut entrance.clients);
        services.flat_map(|service| &mut service.clients).chain(outer)
    });
    in_bands.chain(&mut picture.stray_clients)
}

/// What stays is what `kubectl get` prints, and what clients notice.
fn keep_symptoms(picture: &mut Picture) {
    picture.show.ports = false;
    picture.show.labels = false;
    picture.show.taints = false;
    picture.lanes.iter_mut().for_each(|lane| lane.taints.clear());
    let machines = picture.control_plane.iter_mut().flat_map(|plane| &mut plane.machines);
    for ailment in machines.flat_map(|machine| &mut machine.ailments).flatten() {
        // The quorum is drawn anyway.
        if *ailment != Ailment::NoEtcd {
            *ailment = Ailment::Unnamed;
        }
    }
    clients(picture).for_each(client_symptoms);
    access_symptoms(&mut picture.access);
    if let Some(Stop::Sent { is_ignored, .. }) = picture.ruler.as_mut().map(|it| &mut it.stop) {
        *is_ignored = false;
    }
    picture.bands.iter_mut().for_each(|band| band_symptoms(band, picture.show));
}

/// What stays is the error that the learner's own command has printed.
fn access_symptoms(access: &mut Access) {
    access.more = 0;
    access.holders.retain(|holder| holder.forbidden.as_ref().is_some_and(|it| it.pod.is_none()));
    for holder in &mut access.holders {
        holder.grants.clear();
        holder.more_grants = 0;
        holder.is_unbound = false;
    }
}

fn band_symptoms(band: &mut Band, show: Show) {
    band.spare_configs.retain(|_| show.uses);
    band.ending.iter_mut().for_each(Vec::clear);
    for meter in band.quotas.iter_mut().flat_map(|quota| &mut quota.meters) {
        meter.shares.clear();
        meter.next = None;
    }
    for entrance in &mut band.entrances {
        entrance.routes.iter_mut().for_each(|route| as_clients_see(&mut route.traffic));
        if entrance.acceptance != Acceptance::Accepted {
            entrance.acceptance = Acceptance::Open;
        }
        entrance.controllers.iter_mut().for_each(pod_symptoms);
    }
    for group in &mut band.groups {
        group.workloads.iter_mut().for_each(|workload| workload_symptoms(workload, show));
        group.services.iter_mut().for_each(|service| service_symptoms(service, &group.workloads));
    }
    band.spare_claims.iter_mut().for_each(claim_symptoms);
}

fn client_symptoms(client: &mut Client) {
    as_clients_see(&mut client.traffic);
    client.obstacle = None;
}

/// A client cannot tell a NetworkPolicy from any other silence.
fn as_clients_see(traffic: &mut Traffic) {
    if traffic.loss == Some(Loss::Denied) {
        traffic.loss = Some(Loss::TimedOut);
    }
}

fn service_symptoms(service: &mut Service, workloads: &[Workload]) {
    service.selector.clear();
    service.stale_endpoints = 0;
    as_clients_see(&mut service.traffic);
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

fn workload_symptoms(workload: &mut Workload, show: Show) {
    workload.labels.clear();
    workload.denial = None;
    workload.failure = None;
    workload.attachments.retain(|it| show.uses && !it.is_missing() && it.budget.is_none());
    workload.empty_dirs.retain(|_| show.uses);
    workload.autoscaler.iter_mut().for_each(|autoscaler| autoscaler.blindness = None);
    workload.sets.iter_mut().for_each(|set| set.image = None);
    workload.gates.clear();
    workload.calls.clear();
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
        workload.gates.retain(|gate| !gate.policies.iter().any(&is_veiled));
        let is_whole = is_veiled(&workload.id);
        for pod in workload.pods.iter_mut().filter(|pod| is_whole || is_veiled(&pod.id)) {
            veil_pod(pod);
        }

        // Whatever sums up its Pods would tell how the veiled ones are.
        if is_whole || workload.pods.iter().any(|pod| pod.mark == Mark::Veiled) {
            workload_symptoms(workload, Show::default());
            workload.mark = Mark::Veiled;
            workload.progress = Progress::Veiled;
            workload.missing = 0;
            workload.claims.clear();
            veil_spread(&mut workload.spread);
            workload.sets.iter_mut().for_each(|set| veil_spread(&mut set.spread));
        }
    }

    let pods = || group.workloads.iter().flat_map(|workload| &workload.pods);
    for service in &mut group.services {
        let is_whole = is_veiled(&service.id);
        service.clients.iter_mut().filter(|_| is_whole).for_each(client_symptoms);
        for link in &mut service.links {
            if is_whole || pods().any(|pod| pod.id == link.pod && pod.mark == Mark::Veiled) {
                link.state = LinkState::Veiled;
                link.port = None;
            }
        }
        if is_whole || pods().any(|pod| pod.mark == Mark::Veiled) {
            service.selector.clear();
            service.gap = None;
            service.stale_endpoints = 0;
        }
    }
}

fn veil_access(access: &mut Access, is_veiled: impl Fn(&Id) -> bool) {
    access.holders.retain(|holder| {
        let pod = holder.forbidden.as_ref().and_then(|forbidden| forbidden.pod.as_ref());
        !pod.is_some_and(&is_veiled)
            && !matches!(&holder.subject, Subject::Account(id) if is_veiled(id))
    });
    for holder in &mut access.holders {
        holder.grants.retain(|grant| !is_veiled(&grant.binding) && !is_veiled(&grant.role));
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
