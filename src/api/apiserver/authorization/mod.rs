//! Authorisation. The modes of `--authorization-mode` run in order and the first with an opinion
//! decides; if none has one, the request is denied. Members of `system:masters` are always allowed.
//!
//! Reading order: [`attributes`], [`rbac`], [`node`], `abac`, `webhook`.

pub(crate) mod abac;
pub mod attributes;
pub mod node;
pub mod rbac;
pub(crate) mod webhook;

use std::str::FromStr;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_engine::{SimTime, SortedMap};
use podlab_etcd::{Event, Store};
use podlab_model::{Kind, Object};

use super::options::ServerOptions;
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
    /// Allows nothing. Despite its name it has no opinion, so a later mode may still allow.
    AlwaysDeny,
    /// The lines of `--authorization-policy-file` say who may do what.
    #[serde(rename = "ABAC")]
    Abac,
    /// The server in `--authorization-webhook-config-file` allows, denies or has no opinion.
    Webhook,
    /// Kubelets may do what the Pods on their node need.
    Node,
    /// Roles and their bindings say who may do what.
    #[serde(rename = "RBAC")]
    Rbac,
}

impl Mode {
    pub const ALL: [Self; 6] =
        [Self::AlwaysAllow, Self::AlwaysDeny, Self::Abac, Self::Webhook, Self::Node, Self::Rbac];

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::AlwaysAllow => "AlwaysAllow",
            Self::AlwaysDeny => "AlwaysDeny",
            Self::Abac => "ABAC",
            Self::Webhook => "Webhook",
            Self::Node => "Node",
            Self::Rbac => "RBAC",
        }
    }
}

impl FromStr for Mode {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|mode| mode.as_str() == name);
        found.ok_or_else(|| format!("authorization-mode \"{name}\" is not a valid mode"))
    }
}

/// What kubeadm sets.
pub const DEFAULT_MODES: [Mode; 2] = [Mode::Node, Mode::Rbac];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Allow,
    /// Defer to the next mode.
    NoOpinion,
    /// Refuse without asking the later modes.
    Deny,
}

/// What one mode says about an action.
#[derive(Clone, Debug)]
pub struct Opinion {
    pub mode: Mode,
    /// `None` for a webhook that has never been asked about this action.
    pub decision: Option<Decision>,
    pub reason: String,
}

/// The decision cache is cleared when it holds this many users.
const CACHED_USERS_MAX: usize = 256;

/// Kind, `Verb` discriminant and subresource.
type AllowedAction = (Kind, u8, Subresource);

const CACHED_LEASES_MAX: usize = 16;

#[derive(Clone, Debug)]
struct LeaseAccess {
    user: Arc<User>,
    action: AllowedAction,
    namespace: String,
    name: String,
}

/// The authoriser chain of one server, with its caches.
#[derive(Clone, Debug)]
pub(super) struct Authorizer {
    pub(super) options: Arc<ServerOptions>,
    pub(super) webhook_answers: webhook::Answers,
    /// `None` after a role or binding has changed; rebuilt on demand.
    index: Option<Arc<rbac::Index>>,
    graph: node::Graph,
    /// Cached decisions that hold for every namespace and name, keyed by the user's pointer. The
    /// entry keeps the `Arc` alive so that the address cannot be reused.
    allowed: SortedMap<usize, (Arc<User>, Vec<AllowedAction>)>,
    /// The latest allowed requests for a Lease. Every candidate of a leader election repeats its
    /// own every two seconds, and has the right only for that name.
    allowed_leases: Vec<LeaseAccess>,
}

impl Authorizer {
    pub(super) fn new(options: ServerOptions) -> Self {
        let options = Arc::new(options);
        let graph = node::Graph::default();
        Self {
            options,
            webhook_answers: webhook::Answers::default(),
            index: None,
            graph,
            allowed: SortedMap::new(),
            allowed_leases: Vec::new(),
        }
    }

    pub(super) fn allows_all(&self) -> bool {
        self.options.modes.contains(&Mode::AlwaysAllow)
    }

    pub(super) fn has_rbac(&self) -> bool {
        self.options.modes.contains(&Mode::Rbac)
    }

    /// Clears the caches and rebuilds the node graph.
    pub(super) fn reset(&mut self, store: &Store<Stored>) {
        self.index = None;
        self.allowed.clear();
        self.allowed_leases.clear();
        self.graph = node::Graph::from_store(store);
    }

    /// Updates the caches after a change to the store.
    pub(super) fn on_applied(&mut self, events: &[Event<Stored>]) {
        for event in events {
            if rbac::is_rbac_key(&event.key) {
                self.index = None;
                self.allowed.clear();
                self.allowed_leases.clear();
            } else if event.key.starts_with(storage_key::prefix(Kind::Pod)) {
                self.graph.on_pod_event(event);
            }
        }
    }

    /// The keys of the Pods that are bound to a node, in order.
    pub(super) fn pod_keys(&self, node: &str) -> impl Iterator<Item = &podlab_etcd::Key> {
        self.graph.pod_keys(node)
    }

    /// The cached RBAC index, or a freshly built one.
    pub(super) fn index(&self, store: &Store<Stored>) -> Arc<rbac::Index> {
        self.index.clone().unwrap_or_else(|| Arc::new(rbac::Index::from_store(store)))
    }

    /// Like `authorize`, using the decision cache.
    pub(super) fn authorize_request(
        &mut self,
        request: &Request,
        store: &Store<Stored>,
    ) -> Result<(), Box<Status>> {
        let user = &request.user;
        let action = (request.kind, request.verb as u8, request.subresource);
        let address = Arc::as_ptr(user) as usize;
        if self.allowed.get(&address).is_some_and(|(_, allowed)| allowed.contains(&action)) {
            return Ok(());
        }

        let attributes = Attributes::from_request(request, user);
        let Attributes { namespace, name, .. } = attributes;
        let is_lease = request.kind == Kind::Lease;
        let is_same = |known: &LeaseAccess| {
            Arc::ptr_eq(&known.user, user)
                && known.action == action
                && known.namespace == namespace
                && known.name == name
        };
        if is_lease && self.allowed_leases.iter().any(is_same) {
            return Ok(());
        }

        // Kubelets are mostly allowed by the Node mode, so they do not cause the index to be built.
        if self.index.is_none() && self.has_rbac() && node::node_identity(user).is_none() {
            self.index = Some(self.index(store));
        }

        self.authorize(&attributes, store)?;

        // A webhook's answers expire, so nothing is cached while there is one.
        if self.options.webhook.is_some() {
            return Ok(());
        }
        if self.is_unconditional(&attributes) {
            if self.allowed.len() >= CACHED_USERS_MAX {
                self.allowed.clear();
            }
            let (_, actions) =
                self.allowed.entry(address).or_insert_with(|| (Arc::clone(user), Vec::new()));
            actions.push(action);
        } else if is_lease && node::node_identity(user).is_none() {
            if self.allowed_leases.len() == CACHED_LEASES_MAX {
                self.allowed_leases.remove(0);
            }
            self.allowed_leases.push(LeaseAccess {
                user: Arc::clone(user),
                action,
                namespace: namespace.to_owned(),
                name: name.to_owned(),
            });
        }

        Ok(())
    }

    /// Whether this would be allowed in every namespace and for every name.
    fn is_unconditional(&self, attributes: &Attributes<'_>) -> bool {
        // Without a namespace and a name, only a ClusterRoleBinding to a rule without
        // `resourceNames` matches.
        let anywhere = Attributes { namespace: "", name: "", ..*attributes };
        attributes.user.is_in(User::MASTERS)
            || self.has_rbac()
                && node::node_identity(attributes.user).is_none()
                && self.index.as_ref().is_some_and(|index| index.find(&anywhere).is_ok())
    }

    /// Fails with 403 and the reasons of all modes if none allows the action, or with 500 if the
    /// webhook failed too.
    pub(super) fn authorize(
        &self,
        attributes: &Attributes<'_>,
        store: &Store<Stored>,
    ) -> Result<(), Box<Status>> {
        match self.decide(attributes, store) {
            (Decision::Allow, _) => Ok(()),
            (_, reason) => Err(match self.webhook_error(attributes) {
                Some(error) => Box::new(Status::internal(error)),
                None => attributes.forbidden(&reason),
            }),
        }
    }

    /// The decision of the chain and its reason.
    pub(super) fn decide(
        &self,
        attributes: &Attributes<'_>,
        store: &Store<Stored>,
    ) -> (Decision, String) {
        // `system:masters` comes before every mode, so not even a webhook can lock it out.
        if attributes.user.is_in(User::MASTERS) {
            return (Decision::Allow, String::new());
        }

        let mut reasons = Vec::new();
        for mode in &self.options.modes {
            let Opinion { decision, reason, .. } = self.opinion(*mode, attributes, store);
            if let Some(decision @ (Decision::Allow | Decision::Deny)) = decision {
                return (decision, reason);
            }
            // If no mode decides, the refusal lists the reasons of all of them.
            if !reason.is_empty() {
                reasons.push(reason);
            }
        }

        (Decision::NoOpinion, reasons.join("\n"))
    }

    fn opinion(&self, mode: Mode, attributes: &Attributes<'_>, store: &Store<Stored>) -> Opinion {
        let (decision, reason) = match mode {
            Mode::AlwaysAllow => (Decision::Allow, String::new()),
            Mode::AlwaysDeny => (Decision::NoOpinion, "Everything is forbidden.".into()),
            Mode::Abac => self.options.policy.decide(attributes),
            Mode::Node => node::decide(attributes, &self.graph, store),
            Mode::Rbac => self.index(store).decide(attributes),
            Mode::Webhook => match self.webhook_answers.get(attributes) {
                Some(answer) => (answer.decision, answer.reason.clone()),
                None => return Opinion { mode, decision: None, reason: String::new() },
            },
        };
        Opinion { mode, decision: Some(decision), reason }
    }

    /// The modes up to the one that decides; none for `system:masters`.
    pub(super) fn opinions(
        &self,
        attributes: &Attributes<'_>,
        store: &Store<Stored>,
    ) -> Vec<Opinion> {
        if attributes.user.is_in(User::MASTERS) {
            return Vec::new();
        }

        let mut opinions = Vec::new();
        for mode in &self.options.modes {
            let opinion = self.opinion(*mode, attributes, store);
            let is_decided = matches!(opinion.decision, Some(Decision::Allow | Decision::Deny));
            opinions.push(opinion);
            if is_decided {
                break;
            }
        }
        opinions
    }

    /// The `spec` of the review to send, if the chain reaches the webhook and has no valid answer
    /// from it.
    pub(super) fn missing_review(
        &self,
        attributes: &Attributes<'_>,
        store: &Store<Stored>,
        now: SimTime,
    ) -> Option<serde_json::Value> {
        let opinions = self.opinions(attributes, store);
        if !opinions.iter().any(|opinion| opinion.mode == Mode::Webhook) {
            return None;
        }

        let answer = self.webhook_answers.get(attributes);
        // An expired answer counts as missing, so the webhook is asked again.
        let is_missing = answer.is_none_or(|answer| answer.valid_until < now);
        is_missing.then(|| webhook::review_spec(attributes))
    }

    /// Why the last call to the webhook about this action failed, if it did.
    pub(super) fn webhook_error(&self, attributes: &Attributes<'_>) -> Option<&str> {
        self.webhook_answers.get(attributes)?.error.as_deref()
    }

    /// Whether the user may grant what a new role or binding (or with `old`, a changed one) grants.
    ///
    /// # Errors
    /// 403 with the list of what the user does not hold, 404 when the role that is to be bound is
    /// missing.
    pub(super) fn check_escalation(
        &self,
        object: &Object,
        old: Option<&Object>,
        request: &Request,
        store: &Store<Stored>,
    ) -> Result<(), Box<Status>> {
        let is_rbac = matches!(
            object,
            Object::Role(_)
                | Object::ClusterRole(_)
                | Object::RoleBinding(_)
                | Object::ClusterRoleBinding(_)
        );
        // `system:masters` holds every right already, and without RBAC a role grants nothing.
        if !is_rbac || request.user.is_in(User::MASTERS) || !self.has_rbac() {
            return Ok(());
        }

        rbac::escalation::check(object, old, request, self, store)
    }
}

/// `status`, `scale`, …; empty for the object itself.
#[must_use]
pub(crate) fn subresource_name(subresource: Subresource) -> &'static str {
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
