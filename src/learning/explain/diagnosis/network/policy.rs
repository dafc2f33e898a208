//! Examines a NetworkPolicy: whether anything enforces it, what it selects and what it shuts out.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::core::Service;
use podlab_model::metav1::{IntOrString, LabelSelector};
use podlab_model::networking::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use podlab_model::selector::{Labels, format_typed};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Selector};
use podlab_network::Direction;
use serde_json::json;

use super::denial::{self, Packet, Party};
use super::objects::{
    declared_ports, gets_requests, pods_matching, ports_of, protocol_of, selected_pods,
    service_key, target_in,
};
use super::selector::{self, Candidate, Likeness};
use crate::diagnosis::lookup::{in_namespace, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Message, Remedy};

findings! {
    enum Finding {
        "policy-works" => Works { policy: ObjectKey, pods: usize },
        "policy-direction" => Allows { direction: &'static str, rules: usize },
        "policy-allows-all" => AllowsAll { direction: &'static str },
        "policy-blocks-dns" => BlocksDns { pod: ObjectKey },
        "policy-peer-matches-nothing" => NoPeer { selector: String },
        "policy-not-enforced" => NotEnforced { policy: ObjectKey, plugin: &'static str },
        "policy-use-plugin" => UsePlugin {},
        "policy-selects-nothing" => SelectsNothing { policy: ObjectKey, selector: String },
        "policy-type-missing" => TypeMissing { policy: ObjectKey, direction: &'static str },
        "policy-add-type" => AddType { direction: &'static str },
        "policy-shuts-service" => ShutsService { service: ObjectKey, port: u16, policy: ObjectKey },
    }
}

const DIRECTIONS: [Direction; 2] = [Direction::Ingress, Direction::Egress];

/// An ingress or egress rule. An empty list stands for all.
pub(super) struct Rule<'a> {
    pub(super) ports: &'a [NetworkPolicyPort],
    pub(super) peers: &'a [NetworkPolicyPeer],
    pub(super) field: Field,
}

impl Rule<'_> {
    /// `receiver` gives the names of ports their numbers.
    pub(super) fn allows_port(&self, protocol: &str, number: u16, receiver: Option<&Pod>) -> bool {
        let number = i32::from(number);
        let mut ports = self.ports.iter();
        self.ports.is_empty()
            || ports.any(|port| {
                let is_number = match &port.port {
                    None => true,
                    Some(IntOrString::Int(first)) => {
                        (*first..=port.end_port.unwrap_or(*first)).contains(&number)
                    }
                    Some(IntOrString::String(name)) => receiver
                        .into_iter()
                        .flat_map(declared_ports)
                        .any(|own| own.name.as_ref() == Some(name) && own.container_port == number),
                };
                is_number && port.protocol.as_deref().unwrap_or("TCP") == protocol
            })
    }
}

pub(super) fn key_of(policy: &NetworkPolicy) -> ObjectKey {
    ObjectKey::new(Kind::NetworkPolicy, policy.metadata.namespace(), policy.metadata.name())
}

/// The list of rules: `ingress` or `egress`.
pub(super) fn rules_field(policy: &NetworkPolicy, direction: Direction) -> Field {
    Field::new(&key_of(policy), format!("/spec/{}", direction.as_str().to_lowercase()))
}

pub(super) fn rules_of(policy: &NetworkPolicy, direction: Direction) -> Vec<Rule<'_>> {
    let Some(spec) = &policy.spec else { return Vec::new() };
    let lists: Vec<_> = match direction {
        Direction::Ingress => {
            spec.ingress.iter().flatten().map(|it| (&it.ports, &it.from)).collect()
        }
        Direction::Egress => spec.egress.iter().flatten().map(|it| (&it.ports, &it.to)).collect(),
    };

    let field = rules_field(policy, direction);
    let rules = lists.into_iter().enumerate().map(|(index, (ports, peers))| Rule {
        ports: ports.as_deref().unwrap_or_default(),
        peers: peers.as_deref().unwrap_or_default(),
        field: field.child(&index.to_string()),
    });
    rules.collect()
}

pub(super) fn selects(selector: &LabelSelector, labels: &Labels) -> bool {
    Selector::from_typed(Some(selector)).is_ok_and(|selector| selector.matches(labels))
}

pub(super) fn pod_selector(policy: &NetworkPolicy) -> LabelSelector {
    policy.spec.as_ref().and_then(|spec| spec.pod_selector.clone()).unwrap_or_default()
}

fn has_type(policy: &NetworkPolicy, direction: Direction) -> bool {
    let mut types = policy.spec.iter().flat_map(|spec| spec.policy_types.iter().flatten());
    types.any(|name| name == direction.as_str())
}

/// The policies by which only what one of their rules allows passes.
pub(super) fn isolating(
    cluster: &Cluster,
    pod: &Pod,
    direction: Direction,
) -> Vec<Arc<NetworkPolicy>> {
    let mut policies = in_namespace::<NetworkPolicy>(cluster, pod.metadata.namespace());
    policies.retain(|it| {
        has_type(it, direction) && selects(&pod_selector(it), pod.metadata.label_map())
    });
    policies
}

/// The Pods of a Job or a CronJob exist only for a while.
fn selects_job(cluster: &Cluster, namespace: &str, selector: &Selector) -> bool {
    let places =
        [(Kind::Job, "/spec/template"), (Kind::CronJob, "/spec/jobTemplate/spec/template")];
    places.into_iter().any(|(kind, template)| {
        let mut own = cluster.objects(kind).into_iter().filter(|job| job.namespace() == namespace);
        own.any(|job| {
            let labels = job.to_value().pointer(&format!("{template}/metadata/labels")).cloned();
            labels
                .and_then(|labels| podlab_model::from_value::<Labels>(labels).ok())
                .is_some_and(|labels| selector.matches(&labels))
        })
    })
}

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    let policy = object.get::<NetworkPolicy>().expect("only NetworkPolicies come here");
    let key = object.key();
    if !cluster.enforces_policies() {
        let node = cluster.nodes().first();
        let plugin = node.and_then(|node| cluster.network_of(&node.name).plugin).unwrap_or("none");
        let verdict = Verdict::unwell(Finding::NotEnforced { policy: key, plugin });
        return verdict.remedy(Remedy::advice(Finding::UsePlugin {}));
    }

    let typed = pod_selector(policy);
    let selector = Selector::from_typed(Some(&typed)).ok();
    let pods =
        selector.as_ref().map(|it| pods_matching(cluster, &key.namespace, it)).unwrap_or_default();
    // A policy for a whole namespace, or for a workload, may be there before the Pods.
    let is_early = selector.is_some_and(|selector| {
        selector.is_empty()
            || selector::workload_for(cluster, &key.namespace, &selector).is_some()
            || selects_job(cluster, &key.namespace, &selector)
    });
    if pods.is_empty() && !is_early {
        return selects_nothing(cluster, key, &typed);
    }

    let problem = DIRECTIONS.into_iter().find_map(|direction| {
        ignored_rules(cluster, policy, direction)
            .or_else(|| misspelt_peer(cluster, policy, direction))
    });
    if let Some(problem) = problem {
        return problem;
    }

    let mut verdict = Verdict::healthy(Finding::Works { policy: key, pods: pods.len() });
    for direction in DIRECTIONS.into_iter().filter(|direction| has_type(policy, *direction)) {
        verdict.notes.extend(direction_notes(cluster, policy, direction));
    }
    let asker = pods.first().filter(|_| has_type(policy, Direction::Egress));
    let blind = asker.filter(|pod| !may_ask_dns(cluster, pod));
    verdict.note_if(blind.map(|pod| Finding::BlocksDns { pod: pod_key(pod) }))
}

fn selects_nothing(cluster: &Cluster, key: ObjectKey, typed: &LabelSelector) -> Verdict {
    let field = Field::new(&key, "/spec/podSelector");
    if let Some(labels) = &typed.match_labels {
        let candidate =
            Candidate::find(&in_namespace::<Pod>(cluster, &key.namespace), labels, &key.name);
        if let Some(sure) = candidate.filter(|it| it.likeness < Likeness::OtherValue) {
            return sure.verdict(cluster, field.child("matchLabels"), labels);
        }
        if let Some(elsewhere) = selector::in_other_namespace(cluster, &key, labels) {
            return elsewhere;
        }
    }
    let selector = format_typed(Some(typed));
    Verdict::unwell(Finding::SelectsNothing { policy: key, selector }).at_field(field)
}

/// Rules of a direction that `policyTypes` does not list.
fn ignored_rules(
    cluster: &Cluster,
    policy: &NetworkPolicy,
    direction: Direction,
) -> Option<Verdict> {
    if has_type(policy, direction) || rules_of(policy, direction).is_empty() {
        return None;
    }

    let field = Field::new(&key_of(policy), "/spec/policyTypes");
    let direction = direction.as_str();
    let both = json!(DIRECTIONS.map(Direction::as_str));
    let remedy = Remedy::set(Finding::AddType { direction }, cluster, &field, both);
    let finding = Finding::TypeMissing { policy: key_of(policy), direction };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// The name of a rule's list of peers.
pub(super) fn peers_name(direction: Direction) -> &'static str {
    if direction == Direction::Ingress { "from" } else { "to" }
}

/// The peers in the policy's own namespace that match no Pod.
fn empty_peers<'p>(
    pods: &[Arc<Pod>],
    policy: &'p NetworkPolicy,
    direction: Direction,
) -> Vec<(Field, &'p LabelSelector)> {
    let mut found = Vec::new();
    for rule in rules_of(policy, direction) {
        for (index, peer) in rule.peers.iter().enumerate() {
            let selector = peer.pod_selector.as_ref().filter(|_| peer.namespace_selector.is_none());
            let Some(selector) = selector else { continue };
            if !pods.iter().any(|pod| selects(selector, pod.metadata.label_map())) {
                let peer = rule.field.child(peers_name(direction)).child(&index.to_string());
                found.push((peer.child("podSelector"), selector));
            }
        }
    }
    found
}

fn misspelt_peer(
    cluster: &Cluster,
    policy: &NetworkPolicy,
    direction: Direction,
) -> Option<Verdict> {
    let mut pods = in_namespace::<Pod>(cluster, policy.metadata.namespace());
    let peers = empty_peers(&pods, policy, direction);
    // Its own Pods are seldom the peers that were meant.
    let own = pod_selector(policy);
    pods.retain(|pod| own == LabelSelector::default() || !selects(&own, pod.metadata.label_map()));

    peers.into_iter().find_map(|(field, selector)| {
        let labels = selector.match_labels.as_ref()?;
        let candidate = Candidate::find(&pods, labels, "")?;
        (candidate.likeness == Likeness::Misspelt)
            .then(|| candidate.verdict(cluster, field.child("matchLabels"), labels))
    })
}

fn direction_notes(
    cluster: &Cluster,
    policy: &NetworkPolicy,
    direction: Direction,
) -> Vec<Message> {
    let rules = rules_of(policy, direction);
    let name = direction.as_str();
    if rules.iter().any(|rule| rule.ports.is_empty() && rule.peers.is_empty()) {
        return vec![Finding::AllowsAll { direction: name }.into()];
    }

    let pods = in_namespace::<Pod>(cluster, policy.metadata.namespace());
    let empty = empty_peers(&pods, policy, direction).into_iter();
    let notes =
        empty.map(|(_, selector)| Finding::NoPeer { selector: format_typed(Some(selector)) });
    let summary = Finding::Allows { direction: name, rules: rules.len() };
    std::iter::once(summary).chain(notes).map(Message::from).collect()
}

fn may_ask_dns(cluster: &Cluster, pod: &Pod) -> bool {
    let server = Party::name_server(cluster);
    isolating(cluster, pod, Direction::Egress).iter().any(|policy| {
        rules_of(policy, Direction::Egress).iter().any(|rule| {
            let is_named =
                rule.ports.iter().any(|it| it.port == Some(IntOrString::String("dns".into())));
            (is_named || rule.allows_port("UDP", 53, None))
                && server.is_among(rule, pod.metadata.namespace())
        })
    })
}

/// A port of a Service for which no rule lets anybody in.
pub(super) fn shuts_everybody_out(cluster: &Cluster, service: &Service) -> Option<Verdict> {
    if !cluster.enforces_policies() {
        return None;
    }

    let pod =
        selected_pods(cluster, service).into_iter().find(|pod| gets_requests(service, pod))?;
    let policies = isolating(cluster, &pod, Direction::Ingress);
    let rules: Vec<Rule<'_>> =
        policies.iter().flat_map(|it| rules_of(it, Direction::Ingress)).collect();
    let targets: Vec<_> =
        ports_of(service).iter().filter_map(|it| Some((it, target_in(&pod, it)?))).collect();

    // To close some ports of a Service is what policies are for.
    let mut open = targets.iter();
    if open.any(|(port, target)| {
        rules.iter().any(|it| it.allows_port(protocol_of(port), *target, Some(&pod)))
    }) {
        return None;
    }

    let (port, target) = targets.first()?;
    let policy = key_of(policies.iter().max_by_key(|it| rules_of(it, Direction::Ingress).len())?);
    let packet = Packet {
        protocol: protocol_of(port),
        port: *target,
        service_port: u16::try_from(port.port).ok(),
    };
    let verdict = Verdict::unwell(Finding::ShutsService {
        service: service_key(service),
        port: *target,
        policy,
    });
    Some(denial::open_port(cluster, verdict, &policies, &packet))
}
