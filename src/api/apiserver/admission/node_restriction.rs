//! NodeRestriction: a kubelet may change only its own Node and its own Pods. The Node authoriser
//! cannot see to that, because it does not look into objects.
//!
//! Source: `plugin/pkg/admission/noderestriction/admission.go`. **Not modelled:** its checks of
//! tokens, certificate requests, claims, and of what a mirror Pod refers to.

use podlab_engine::SortedSet;
use podlab_model::core::Node;
use podlab_model::well_known::MIRROR_POD_ANNOTATION;
use podlab_model::{Kind, Meta, Object, Pod};

use super::{AdmissionCtx, Plugin, display_name};
use crate::authorization::node::node_identity;
use crate::registry::pod::is_mirror;
use crate::request::{Body, Request, Subresource};
use crate::status::Status;

/// Source: `kubeletLabels` in `kubelet/pkg/apis/well_known_labels.go`.
const KUBELET_LABELS: [&str; 11] = [
    "kubernetes.io/hostname",
    "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region",
    "beta.kubernetes.io/instance-type",
    "node.kubernetes.io/instance-type",
    "kubernetes.io/os",
    "kubernetes.io/arch",
    "beta.kubernetes.io/os",
    "beta.kubernetes.io/arch",
];
const KUBELET_DOMAINS: [&str; 2] = ["kubelet.kubernetes.io", "node.kubernetes.io"];
const RESERVED_DOMAINS: [&str; 2] = ["kubernetes.io", "k8s.io"];

/// `Err` holds the reason for a refusal.
type Verdict = Result<(), String>;

/// `new` is absent for a deletion, an eviction and a binding, and `old` for a creation.
pub(super) fn admit(
    new: Option<&Object>,
    old: Option<&Object>,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let request = ctx.request;
    let node = node_identity(&request.user).filter(|_| ctx.has(Plugin::NodeRestriction));
    let (Some(node), Some(object)) = (node, old.or(new)) else { return Ok(()) };

    let verdict = match (object, new, old) {
        _ if node.is_empty() => {
            Err(format!("could not determine node from user \"{}\"", request.user.name))
        }
        (Object::Pod(pod), _, None) => check_new_pod(node, pod, request),
        (Object::Pod(pod), new, _) => check_pod_change(node, pod, new.is_some(), request),
        (Object::Node(_), ..) if object.name() != node => {
            Err(format!("node \"{node}\" is not allowed to modify node \"{}\"", object.name()))
        }
        (_, Some(Object::Node(new)), Some(Object::Node(old))) => check_node_update(node, new, old),
        (Object::Node(new), _, None) => check_new_node(node, new, request),
        _ if request.kind == Kind::Lease && object.name() != node => {
            Err("can only access node lease with the same name as the requesting node".into())
        }
        _ if request.kind == Kind::CSINode && object.name() != node => {
            Err("can only access CSINode with the same name as the requesting node".into())
        }
        _ => Ok(()),
    };
    let result = verdict.map_err(|reason| {
        Box::new(Status::forbidden(request.kind, display_name(object.meta()), &reason))
    });
    ctx.blame(Plugin::NodeRestriction, result)
}

/// Only podlab's own kubelets send typed objects. Theirs stand for several steps of a real cluster:
/// a Node comes with the labels that an administrator would add, and a mirror Pod may precede it.
fn is_from_own_kubelet(request: &Request) -> bool {
    !matches!(request.body, Body::Manifest(_) | Body::Patch(..))
}

fn check_new_pod(node: &str, pod: &Pod, request: &Request) -> Verdict {
    if !is_mirror(pod) {
        return Err(format!(
            "pod does not have \"{MIRROR_POD_ANNOTATION}\" annotation, node \"{node}\" can only \
             create mirror pods"
        ));
    }

    let lack = match pod.metadata.common().owner_references.as_deref().unwrap_or_default() {
        _ if pod.node_name() != node => "spec.nodeName",
        _ if is_from_own_kubelet(request) => return Ok(()),
        [_, _, ..] => "a single owner reference",
        [owner] if owner.kind == "Node" && owner.name == node => match owner.controller {
            Some(true) => return Ok(()),
            _ => "a controller owner reference",
        },
        _ => "an owner reference",
    };
    Err(format!("node \"{node}\" can only create pods with {lack} set to itself"))
}

fn check_pod_change(node: &str, pod: &Pod, is_update: bool, request: &Request) -> Verdict {
    let refusal = match request.subresource {
        Subresource::None if is_update => {
            return Err(format!(
                "unexpected operation \"UPDATE\", node \"{node}\" can only create and delete \
                 mirror pods"
            ));
        }
        Subresource::None | Subresource::Status | Subresource::Eviction
            if pod.node_name() == node =>
        {
            return Ok(());
        }
        Subresource::None => format!("node \"{node}\" can only delete pods"),
        Subresource::Status => format!("node \"{node}\" can only update pod status for pods"),
        Subresource::Eviction => format!("node {node} can only evict pods"),
        other => {
            return Err(format!(
                "unexpected pod subresource \"{}\", only 'status' and 'eviction' are allowed",
                crate::authorization::subresource_name(other)
            ));
        }
    };
    Err(format!("{refusal} with spec.nodeName set to itself"))
}

fn check_new_node(node: &str, new: &Node, request: &Request) -> Verdict {
    if is_from_own_kubelet(request) {
        return Ok(());
    }

    forbidden_labels(new, &Node::default()).map_or(Ok(()), |labels| {
        Err(format!("node \"{node}\" is not allowed to set the following labels: {labels}"))
    })
}

fn check_node_update(node: &str, new: &Node, old: &Node) -> Verdict {
    let [taints, old_taints] = [new, old]
        .map(|one| one.spec.as_ref().and_then(|spec| spec.taints.as_deref()).unwrap_or_default());
    if taints != old_taints {
        return Err(format!("node \"{node}\" is not allowed to modify taints"));
    }
    if new.metadata.owner_references != old.metadata.owner_references {
        return Err(format!("node \"{node}\" is not allowed to modify ownerReferences"));
    }

    forbidden_labels(new, old)
        .map_or(Ok(()), |labels| Err(format!("is not allowed to modify labels: {labels}")))
}

/// The labels that differ and that a kubelet may not set, as a list for a message.
fn forbidden_labels(new: &Node, old: &Node) -> Option<String> {
    let new = new.metadata.label_map();
    let old = old.metadata.label_map();
    let changed = new.keys().chain(old.keys()).filter(|key| new.get(*key) != old.get(*key));
    let forbidden: SortedSet<&str> =
        changed.map(String::as_str).filter(|key| is_forbidden(key)).collect();
    (!forbidden.is_empty()).then(|| forbidden.into_iter().collect::<Vec<_>>().join(", "))
}

fn is_forbidden(label: &str) -> bool {
    let domain = label.split_once('/').map_or("", |(domain, _)| domain);
    is_within(domain, &RESERVED_DOMAINS)
        && !is_within(domain, &KUBELET_DOMAINS)
        && !KUBELET_LABELS.contains(&label)
}

fn is_within(domain: &str, parents: &[&str]) -> bool {
    let mut rests = parents.iter().filter_map(|parent| domain.strip_suffix(parent));
    rests.any(|rest| rest.is_empty() || rest.ends_with('.'))
}
