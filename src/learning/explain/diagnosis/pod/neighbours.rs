//! A Pod that other Pods keep from the nodes: by a host port, affinity, anti-affinity or spread.

use std::sync::Arc;

use podlab_model::{ObjectKey, Pod};
use podlab_scheduler::PodInfo;
use podlab_scheduler::demand::Term;
use podlab_scheduler::framework::Rejection;
use podlab_scheduler::node_info::NodeInfo;
use podlab_scheduler::plugins::inter_pod_affinity::{REASON_AFFINITY, REASON_ANTI_AFFINITY};
use podlab_scheduler::plugins::pod_topology_spread::REASON_LABEL;

use super::obstacle::Case;
use super::shortage;
use super::site::field_of;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::pod_key;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum NeighbourFinding {
        "pod-host-port-taken" => HostPort {
            port: i32,
            count: usize,
            node: Arc<str>,
            holder: ObjectKey,
        },
        "pod-affinity-has-no-partner" => NoPartner { selector: String },
        "pod-affinity-partner-elsewhere" => PartnerElsewhere {
            selector: String,
            key: String,
            partner: ObjectKey,
        },
        "pod-anti-affinity" => Avoids { selector: String, key: String, count: usize },
        "pod-is-avoided" => Avoided { other: ObjectKey, selector: String, key: String },
        "pod-topology-key-missing" => NoKey { key: String },
        "pod-spread-too-uneven" => Uneven { key: String, skew: i64 },
    }
}

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

pub(super) fn host_port(case: &Case<'_>, nodes: &[&NodeInfo]) -> Option<Verdict> {
    let node = nodes.first()?;
    let (port, holder) = case.info.demand.host_ports.iter().find_map(|own| {
        let mut others = node.pods.iter();
        let holder = others.find(|it| it.demand.host_ports.iter().any(|it| it.conflicts(own)))?;
        Some((own.port, pod_key(&holder.pod)))
    })?;

    let node = Arc::clone(&node.name);
    let verdict =
        Verdict::unwell(NeighbourFinding::HostPort { port, count: nodes.len(), node, holder });
    Some(host_port_field(case.pod, port).into_iter().fold(verdict, Verdict::at_field))
}

pub(super) fn host_port_field(pod: &Pod, number: i32) -> Option<Field> {
    // In the node's own network every port is a host port.
    if pod.spec.host_network == Some(true) {
        return Some(field_of(pod, "/spec/hostNetwork"));
    }

    pod.spec.containers.iter().enumerate().find_map(|(container, spec)| {
        let port = spec.ports.iter().flatten().position(|it| it.host_port == Some(number))?;
        Some(field_of(pod, &format!("/spec/containers/{container}/ports/{port}/hostPort")))
    })
}

pub(super) fn term_field(pod: &Pod, is_anti: bool, index: usize) -> Field {
    let kind = if is_anti { "podAntiAffinity" } else { "podAffinity" };
    field_of(pod, &format!("/spec/affinity/{kind}/{REQUIRED}/{index}"))
}

pub(super) fn affinity(case: &Case<'_>, why: &Rejection, nodes: &[&NodeInfo]) -> Option<Verdict> {
    let terms = &case.info.demand.terms;
    match &**why.reasons.first()? {
        REASON_AFFINITY => {
            let mut all = terms.affinity.iter().enumerate();
            let lonely = all.clone().find(|(_, term)| partner(case, term).is_none());
            let (index, term) = lonely.or_else(|| all.next())?;
            Some(wants_partner(case, term, nodes, term_field(case.pod, false, index)))
        }
        REASON_ANTI_AFFINITY => {
            let mut all = terms.anti_affinity.iter().enumerate();
            let (index, term) = all.find(|(_, term)| partner(case, term).is_some())?;
            let selector = term.selector.to_string();
            let finding =
                NeighbourFinding::Avoids { selector, key: term.key.clone(), count: nodes.len() };
            let verdict = Verdict::unwell(finding).at_field(term_field(case.pod, true, index));
            Some(shortage::fewer_replicas(case).into_iter().fold(verdict, Verdict::remedy))
        }
        _ => avoided(case),
    }
}

fn placed<'a>(case: &Case<'a>) -> impl Iterator<Item = &'a Arc<PodInfo>> {
    case.snapshot.nodes().flat_map(|node| &node.pods)
}

/// A Pod on a node that a term matches.
fn partner<'a>(case: &Case<'a>, term: &Term) -> Option<&'a Arc<PodInfo>> {
    placed(case).find(|other| term.matches(&other.pod, &case.snapshot.namespaces))
}

fn wants_partner(case: &Case<'_>, term: &Term, nodes: &[&NodeInfo], field: Field) -> Verdict {
    let key = term.key.clone();
    if !nodes.iter().any(|node| node.labels().contains_key(&key)) {
        return Verdict::unwell(NeighbourFinding::NoKey { key })
            .at_field(field.child("topologyKey"));
    }

    let selector = term.selector.to_string();
    match partner(case, term).map(|other| pod_key(&other.pod)) {
        Some(partner) => {
            Verdict::unwell(NeighbourFinding::PartnerElsewhere { selector, key, partner })
                .at_field(field)
        }
        None => Verdict::unwell(NeighbourFinding::NoPartner { selector })
            .at_field(field.child("labelSelector")),
    }
}

/// By the anti-affinity of a Pod that is there already.
fn avoided(case: &Case<'_>) -> Option<Verdict> {
    placed(case).find_map(|other| {
        let mut terms = other.demand.terms.anti_affinity.iter().enumerate();
        let (index, term) =
            terms.find(|(_, it)| it.matches(case.pod, &case.snapshot.namespaces))?;
        let selector = term.selector.to_string();
        let finding = NeighbourFinding::Avoided {
            other: pod_key(&other.pod),
            selector,
            key: term.key.clone(),
        };
        Some(Verdict::unwell(finding).at_field(term_field(&other.pod, true, index)))
    })
}

pub(super) fn spread(case: &Case<'_>, why: &Rejection, nodes: &[&NodeInfo]) -> Option<Verdict> {
    let all = case.pod.spec.topology_spread_constraints.iter().flatten().enumerate();
    let mut hard = all.filter(|(_, it)| it.when_unsatisfiable == "DoNotSchedule");
    let place = |index| field_of(case.pod, &format!("/spec/topologySpreadConstraints/{index}"));

    if why.reasons.first()? == REASON_LABEL {
        let labels = nodes.last()?.labels();
        let (index, constraint) = hard.find(|(_, it)| !labels.contains_key(&it.topology_key))?;
        let finding = NeighbourFinding::NoKey { key: constraint.topology_key.clone() };
        return Some(Verdict::unwell(finding).at_field(place(index).child("topologyKey")));
    }

    let (index, constraint) = hard.next()?;
    let key = constraint.topology_key.clone();
    let finding = NeighbourFinding::Uneven { key, skew: constraint.max_skew.into() };
    Some(Verdict::unwell(finding).at_field(place(index)))
}
