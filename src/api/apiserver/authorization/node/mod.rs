//! The Node authoriser: a kubelet may read the objects that its Pods refer to, and write its own
//! objects.
//!
//! Source:
//! `plugin/pkg/auth/authorizer/node/node_authorizer.go`, `pkg/auth/nodeidentifier/default.go`.

mod graph;
mod references;

#[cfg(test)]
mod tests;

use podlab_etcd::Store;
use podlab_model::Kind;
use podlab_model::storage::VolumeAttachment;

use super::{Attributes, Decision};
use crate::request::User;
use crate::storage_key;
use crate::stored::Stored;

pub(super) use graph::Graph;

/// The group of kubelets. Source: `user.NodesGroup`.
const GROUP: &str = "system:nodes";
const USER_PREFIX: &str = "system:node:";
/// Source: `corev1.NamespaceNodeLease`.
const LEASE_NAMESPACE: &str = "kube-node-lease";
const ALLOWED: CheckResult = Ok(());

/// `Err`: no opinion, for this reason.
type CheckResult = Result<(), String>;

/// The node name of a kubelet user, which may be empty; `None` for other users.
#[must_use]
pub fn node_identity(user: &User) -> Option<&str> {
    let name = user.name.strip_prefix(USER_PREFIX)?;
    // The name alone is not enough: the user must also be in the group of kubelets.
    user.is_in(GROUP).then_some(name)
}

/// The decision and its reason.
pub(super) fn decide(
    attributes: &Attributes<'_>,
    graph: &Graph,
    store: &Store<Stored>,
) -> (Decision, String) {
    let Some(node) = node_identity(attributes.user) else {
        return (Decision::NoOpinion, String::new());
    };
    if node.is_empty() {
        return (
            Decision::NoOpinion,
            format!("unknown node for user \"{}\"", attributes.user.name),
        );
    }

    let authorizer = NodeAuthorizer { node, graph, store };
    match authorizer.authorize(attributes) {
        Ok(()) => (Decision::Allow, String::new()),
        // This mode never denies, so RBAC can still give a kubelet more.
        Err(reason) => (Decision::NoOpinion, reason),
    }
}

/// The checks for one requesting node.
struct NodeAuthorizer<'a> {
    node: &'a str,
    graph: &'a Graph,
    store: &'a Store<Stored>,
}

impl NodeAuthorizer<'_> {
    fn authorize(&self, attrs: &Attributes<'_>) -> CheckResult {
        match (attrs.group, attrs.resource) {
            ("", "secrets") => self.authorize_read(Kind::Secret, attrs),
            ("", "configmaps") => self.authorize_read(Kind::ConfigMap, attrs),
            ("", "persistentvolumeclaims") if attrs.subresource == "status" => {
                self.authorize_status_update(attrs)
            }
            ("", "persistentvolumeclaims") => {
                self.authorize_get(Kind::PersistentVolumeClaim, attrs)
            }
            ("", "persistentvolumes") => self.authorize_get(Kind::PersistentVolume, attrs),
            ("resource.k8s.io", "resourceclaims") => self.authorize_get(Kind::ResourceClaim, attrs),
            ("storage.k8s.io", "volumeattachments") => {
                self.authorize_get(Kind::VolumeAttachment, attrs)
            }
            ("", "serviceaccounts") => self.authorize_create_token(attrs),
            ("coordination.k8s.io", "leases") => self.authorize_lease(attrs),
            ("storage.k8s.io", "csinodes") => self.authorize_own_object(attrs, "CSINode"),
            ("", "nodes") => self.authorize_node(attrs),
            ("", "pods") => self.authorize_pod(attrs),
            _ if is_allowed_for_all_nodes(attrs) => ALLOWED,
            // An empty reason adds nothing to the message of a refusal.
            _ => Err(String::new()),
        }
    }

    /// Get, list and watch of single objects that a Pod refers to.
    fn authorize_read(&self, kind: Kind, attrs: &Attributes<'_>) -> CheckResult {
        if !matches!(attrs.verb, "get" | "list" | "watch") {
            return Err("can only read resources of this type".into());
        }
        if !attrs.subresource.is_empty() {
            return Err("cannot read subresource".into());
        }
        if attrs.namespace.is_empty() {
            return Err("can only read namespaced object of this type".into());
        }

        self.authorize_related(kind, attrs)
    }

    /// Upstream's kubelet gets claims and volumes one by one; podlab's watches the single objects
    /// that its Pods refer to.
    fn authorize_get(&self, kind: Kind, attrs: &Attributes<'_>) -> CheckResult {
        let is_claim = matches!(kind, Kind::PersistentVolumeClaim | Kind::PersistentVolume);
        if attrs.verb != "get" && !(is_claim && matches!(attrs.verb, "list" | "watch")) {
            return Err("can only get individual resources of this type".into());
        }
        if !attrs.subresource.is_empty() {
            return Err("cannot get subresource".into());
        }

        self.authorize_related(kind, attrs)
    }

    fn authorize_status_update(&self, attrs: &Attributes<'_>) -> CheckResult {
        if !matches!(attrs.verb, "update" | "patch") {
            return Err("can only get/update/patch this type".into());
        }
        self.authorize_related(Kind::PersistentVolumeClaim, attrs)
    }

    /// A kubelet requests the tokens that it mounts into its Pods.
    fn authorize_create_token(&self, attrs: &Attributes<'_>) -> CheckResult {
        if attrs.verb != "create" || attrs.name.is_empty() {
            return Err("can only create tokens for individual service accounts".into());
        }
        if attrs.subresource != "token" {
            return Err("can only create token subresource of serviceaccount".into());
        }
        self.authorize_related(Kind::ServiceAccount, attrs)
    }

    /// The Lease by which a kubelet shows that it is alive has the name of its node.
    fn authorize_lease(&self, attrs: &Attributes<'_>) -> CheckResult {
        if !matches!(attrs.verb, "get" | "create" | "update" | "patch" | "delete") {
            return Err("can only get, create, update, patch, or delete a node lease".into());
        }
        if attrs.namespace != LEASE_NAMESPACE {
            return Err(format!(
                "can only access leases in the \"{LEASE_NAMESPACE}\" system namespace"
            ));
        }
        // A create has no name in its URL, so the name cannot be checked here.
        if attrs.verb != "create" && attrs.name != self.node {
            return Err(
                "can only access node lease with the same name as the requesting node".into()
            );
        }

        ALLOWED
    }

    /// For a kind of which each node has one object, under the node's name.
    fn authorize_own_object(&self, attrs: &Attributes<'_>, kind: &str) -> CheckResult {
        if !matches!(attrs.verb, "get" | "create" | "update" | "patch" | "delete") {
            return Err(format!("can only get, create, update, patch, or delete a {kind}"));
        }
        if !attrs.subresource.is_empty() {
            return Err(format!("cannot authorize {kind} subresources"));
        }
        // A create has no name in its URL, so the name cannot be checked here.
        if attrs.verb != "create" && attrs.name != self.node {
            return Err(format!(
                "can only access {kind} with the same name as the requesting node"
            ));
        }

        ALLOWED
    }

    fn authorize_node(&self, attrs: &Attributes<'_>) -> CheckResult {
        let node = self.node;
        match (attrs.subresource, attrs.verb) {
            // Kubernetes leaves it to the NodeRestriction plug-in to check which Node is written.
            ("", "create" | "update" | "patch") | ("status", "update" | "patch") => ALLOWED,
            ("", "get" | "list" | "watch") => match attrs.name {
                name if name == node => ALLOWED,
                "" => Err(format!("node '{node}' cannot read all nodes, only its own Node object")),
                name => {
                    Err(format!("node '{node}' cannot read '{name}', only its own Node object"))
                }
            },
            _ => Err(String::new()),
        }
    }

    fn authorize_pod(&self, attrs: &Attributes<'_>) -> CheckResult {
        match (attrs.subresource, attrs.verb) {
            // A kubelet creates mirror Pods, and deletes a terminating Pod once it has stopped.
            ("", "create" | "delete") | ("status", "update" | "patch") | ("eviction", "create") => {
                ALLOWED
            }
            ("", "get") => self.authorize_related(Kind::Pod, attrs),
            // A list has no name to check, so its field selector must restrict it to this node.
            ("", "list" | "watch") if attrs.required_field("spec.nodeName") == self.node => ALLOWED,
            ("", "list" | "watch") if !attrs.name.is_empty() => {
                self.authorize_related(Kind::Pod, attrs)
            }
            ("", "list" | "watch") => {
                Err("can only list/watch pods with spec.nodeName field selector".into())
            }
            _ => Err(String::new()),
        }
    }

    /// Allows access to an object that is reachable from the node in the graph.
    fn authorize_related(&self, kind: Kind, attrs: &Attributes<'_>) -> CheckResult {
        if attrs.name.is_empty() {
            return Err("No Object name found".into());
        }

        let found = match kind {
            // An attachment names its node itself; no Pod leads to it.
            Kind::VolumeAttachment => self.owns_attachment(attrs.name),
            _ => self.graph.has_path(self.node, kind, attrs.namespace, attrs.name, self.store),
        };

        let node = self.node;
        if found {
            ALLOWED
        } else {
            Err(format!("no relationship found between node '{node}' and this object"))
        }
    }

    fn owns_attachment(&self, name: &str) -> bool {
        let entry = self.store.get(&storage_key::for_object(Kind::VolumeAttachment, "", name));
        let attachment = entry.and_then(|entry| Stored::read_as::<VolumeAttachment>(entry));
        attachment.is_some_and(|attachment| attachment.spec.node_name == self.node)
    }
}

/// The static rules of `system:node` that no other check in this file covers.
fn is_allowed_for_all_nodes(attrs: &Attributes<'_>) -> bool {
    if !attrs.is_resource() || !attrs.subresource.is_empty() {
        return false;
    }

    let reads = matches!(attrs.verb, "get" | "list" | "watch");
    match (attrs.group, attrs.resource) {
        ("", "services") | ("storage.k8s.io", "csidrivers") | ("node.k8s.io", "runtimeclasses") => {
            reads
        }
        ("", "events") => matches!(attrs.verb, "create" | "update" | "patch"),
        ("", "endpoints") => attrs.verb == "get",
        ("certificates.k8s.io", "certificatesigningrequests") => reads || attrs.verb == "create",
        ("authentication.k8s.io", "tokenreviews") => attrs.verb == "create",
        ("authorization.k8s.io", "subjectaccessreviews" | "localsubjectaccessreviews") => {
            attrs.verb == "create"
        }
        ("resource.k8s.io", "resourceslices") => {
            attrs.verb == "create"
                || (matches!(attrs.verb, "list" | "watch" | "deletecollection")
                    && Some(attrs.required_field("spec.nodeName")) == node_identity(attrs.user))
        }
        _ => false,
    }
}
