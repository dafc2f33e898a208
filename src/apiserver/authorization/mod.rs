//! Authorisation. The modes of `--authorization-mode` run in order and the first with an opinion decides; if none has one, the
//! request is denied. Members of `system:masters` are always allowed.
//!
//! Modelled: [`Mode`]. Not modelled yet: AlwaysDeny, ABAC, Webhook.
//!
//! Reading order: [`attributes`], [`rbac`], [`node`].

pub mod attributes;
pub mod node;
pub mod rbac;

use std::collections::BTreeMap;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_etcd::{Event, Store};
use podlab_model::{Kind, Object};

use super::request::{Request, Subresource, User};
use super::status::Status;
use super::storage_key;
use super::stored::Stored;

pub use attributes::Attributes;

/// A mode of `--authorization-mode`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum Mode {
    /// Everybody may do everything.
    AlwaysAllow,
    /// Kubelets may do what the Pods on their node need.
    Node,
    /// Roles and their bindings say who may do what.
    #[serde(rename = "RBAC")]
    Rbac,
}

/// What kubeadm sets.
pub const DEFAULT_MODES: [Mode; 2] = [Mode::Node, Mode::Rbac];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Allow,
    /// Defer to the next mode.
    NoOpinion,
}

/// The decision cache is cleared when it holds this many users.
const CACHED_USERS_MAX: usize = 256;

/// Kind, `Verb` discriminant and subresource.
type AllowedAction = (Kind, u8, Subresource);

/// The authoriser chain of one server, with its caches.
#[derive(Clone, Debug)]
pub(super) struct Authorizer {
    modes: Arc<[Mode]>,
    /// `None` after a role or binding has changed; rebuilt on demand.
    index: Option<Arc<rbac::Index>>,
    graph: node::Graph,
    /// Cached decisions that hold for every namespace and name, keyed by the user's pointer. The entry keeps the `Arc` alive so
    /// that the address cannot be reused.
    allowed: BTreeMap<usize, (Arc<User>, Vec<AllowedAction>)>,
}

impl Authorizer {
    pub(super) fn new(modes: &[Mode]) -> Self {
        let (modes, graph) = (modes.into(), node::Graph::default());
        Self { modes, index: None, graph, allowed: BTreeMap::new() }
    }

    pub(super) fn allows_all(&self) -> bool {
        self.modes.contains(&Mode::AlwaysAllow)
    }

    pub(super) fn has_rbac(&self) -> bool {
        self.modes.contains(&Mode::Rbac)
    }

    /// Clears the caches and rebuilds the node graph.
    pub(super) fn reset(&mut self, store: &Store<Stored>) {
        self.index = None;
        self.allowed.clear();
        self.graph = node::Graph::from_store(store);
    }

    /// Updates the caches after a change to the store.
    pub(super) fn on_applied(&mut self, events: &[Event<Stored>]) {
        for event in events {
            if rbac::is_rbac_key(&event.key) {
                self.index = None;
                self.allowed.clear();
            } else if event.key.starts_with(storage_key::prefix(Kind::Pod)) {
                self.graph.on_pod_event(event);
            }
        }
    }

    /// The cached RBAC index, or a freshly built one.
    pub(super) fn index(&self, store: &Store<Stored>) -> Arc<rbac::Index> {
        self.index.clone().unwrap_or_else(|| Arc::new(rbac::Index::from_store(store)))
    }

    /// Like `authorize`, using the decision cache.
    pub(super) fn authorize_request(&mut self, request: &Request, store: &Store<Stored>) -> Result<(), Box<Status>> {
        let user = &request.user;
        let action = (request.kind, request.verb as u8, request.subresource);
        let address = Arc::as_ptr(user) as usize;
        if self.allowed.get(&address).is_some_and(|(_, allowed)| allowed.contains(&action)) {
            return Ok(());
        }
        let attributes = Attributes::from_request(request, user);
        if self.index.is_none() && self.modes.contains(&Mode::Rbac) && node::node_identity(user).is_none() {
            self.index = Some(self.index(store));
        }
        self.authorize(&attributes, store)?;
        if self.is_unconditional(&attributes) {
            if self.allowed.len() >= CACHED_USERS_MAX {
                self.allowed.clear();
            }
            self.allowed.entry(address).or_insert_with(|| (Arc::clone(user), Vec::new())).1.push(action);
        }
        Ok(())
    }

    /// Whether this would be allowed in every namespace and for every name.
    fn is_unconditional(&self, attributes: &Attributes<'_>) -> bool {
        let index = self.index.as_ref().filter(|_| self.modes.contains(&Mode::Rbac));
        let anywhere = Attributes { namespace: "", name: "", ..*attributes };
        node::node_identity(attributes.user).is_none() && index.is_some_and(|index| index.find(&anywhere).is_ok())
    }

    /// Fails with 403 and the reasons of all modes if none allows the action.
    pub(super) fn authorize(&self, attributes: &Attributes<'_>, store: &Store<Stored>) -> Result<(), Box<Status>> {
        match self.decide(attributes, store) {
            (Decision::Allow, _) => Ok(()),
            (Decision::NoOpinion, reason) => Err(attributes.forbidden(&reason)),
        }
    }

    /// The decision of the chain and its reason.
    pub(super) fn decide(&self, attributes: &Attributes<'_>, store: &Store<Stored>) -> (Decision, String) {
        if attributes.user.is_in(User::MASTERS) {
            return (Decision::Allow, String::new());
        }
        let mut reasons = Vec::new();
        for mode in self.modes.iter() {
            let (decision, reason) = match mode {
                Mode::AlwaysAllow => (Decision::Allow, String::new()),
                Mode::Node => node::decide(attributes, &self.graph, store),
                Mode::Rbac => self.index(store).decide(attributes),
            };
            if decision == Decision::Allow {
                return (decision, reason);
            }
            reasons.extend(Some(reason).filter(|reason| !reason.is_empty()));
        }
        (Decision::NoOpinion, reasons.join("\n"))
    }

    /// Whether the user may grant what a new role or binding (or with `old`, a changed one) grants.
    ///
    /// # Errors
    /// 403 with the list of what the user does not hold, 404 when the role that is to be bound is missing.
    pub(super) fn check_escalation(
        &self,
        object: &Object,
        old: Option<&Object>,
        request: &Request,
        store: &Store<Stored>,
    ) -> Result<(), Box<Status>> {
        let is_rbac = matches!(
            object,
            Object::Role(_) | Object::ClusterRole(_) | Object::RoleBinding(_) | Object::ClusterRoleBinding(_)
        );
        if !is_rbac || request.user.is_in(User::MASTERS) || !self.modes.contains(&Mode::Rbac) {
            return Ok(());
        }
        rbac::escalation::check(object, old, request, self, store)
    }
}

/// `status`, `scale`, …; empty for the object itself.
#[must_use]
pub fn subresource_name(subresource: Subresource) -> &'static str {
    match subresource {
        Subresource::None => "",
        Subresource::Status => "status",
        Subresource::Scale => "scale",
        Subresource::Approval => "approval",
        Subresource::Binding => "binding",
        Subresource::Eviction => "eviction",
        Subresource::Finalize => "finalize",
        Subresource::Log => "log",
        Subresource::Exec => "exec",
        Subresource::Attach => "attach",
        Subresource::PortForward => "portforward",
        Subresource::EphemeralContainers => "ephemeralcontainers",
        Subresource::Resize => "resize",
        Subresource::Token => "token",
    }
}
