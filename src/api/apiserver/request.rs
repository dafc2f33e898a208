//! API request types, shared by all components, `kubectl` and the HTTP front end.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use podlab_model::pod_event::PodEvent;
use podlab_model::{Kind, Object, ObjectKey};

pub use super::response::{
    List, Outcome, Payload, Response, Scale, StreamChunk, WatchEvent, WatchEventKind,
};

/// An authenticated user (`user.Info`).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct User {
    /// `system:kube-scheduler`, `system:node:node-1`, `kubernetes-admin`.
    pub name: Arc<str>,
    /// `system:masters`, `system:nodes`, …
    pub groups: Vec<Arc<str>>,
    /// Distinguishes successive users of the same name, such as recreated ServiceAccounts; usually
    /// empty.
    #[serde(default, skip_serializing_if = "str::is_empty")]
    pub uid: Arc<str>,
    /// Extra attributes from the authenticator: a token's Pod and node, a certificate's ID.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub extra: BTreeMap<Arc<str>, Vec<Arc<str>>>,
}

impl User {
    /// The superuser group. Source: `user.SystemPrivilegedGroup`.
    pub const MASTERS: &'static str = "system:masters";
    /// The group of all authenticated users. Source: `user.AllAuthenticated`.
    pub const AUTHENTICATED: &'static str = "system:authenticated";
    /// The name of a client without credentials. Source: `user.Anonymous`.
    pub const ANONYMOUS: &'static str = "system:anonymous";

    #[must_use]
    pub fn anonymous() -> Self {
        Self::new(Self::ANONYMOUS, &["system:unauthenticated"])
    }

    #[must_use]
    pub fn new(name: &str, groups: &[&str]) -> Self {
        Self {
            name: name.into(),
            groups: groups.iter().map(|group| Arc::from(*group)).collect(),
            ..Self::default()
        }
    }

    #[must_use]
    pub fn is_in(&self, group: &str) -> bool {
        self.groups.iter().any(|one| **one == *group)
    }
}

/// What a client presents to say who it is, and whom it wants to act as.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Credentials {
    /// The name is empty if the HTTP front end could not identify the user.
    pub user: Arc<User>,
    /// A token that the HTTP front end does not recognise.
    pub bearer: Option<Arc<str>>,
    pub impersonate: Option<Arc<User>>,
}

/// A connection to an API server, as the server sees it. The cluster knows which component is
/// behind it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Caller(pub u32);

impl Caller {
    /// For requests whose response is discarded.
    pub const NOBODY: Self = Self(u32::MAX);
}

/// Correlates a response, or the events of a watch, with the caller's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId(pub u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[expect(missing_docs, reason = "each variant is the API verb of that name")]
pub enum Verb {
    Get,
    List,
    Watch,
    Create,
    Update,
    Patch,
    Delete,
    DeleteCollection,
}

impl Verb {
    /// The spelling used by RBAC, audit logs and the causal trace.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Get => "get",
            Self::List => "list",
            Self::Watch => "watch",
            Self::Create => "create",
            Self::Update => "update",
            Self::Patch => "patch",
            Self::Delete => "delete",
            Self::DeleteCollection => "deletecollection",
        }
    }
}

#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[expect(missing_docs, reason = "each variant is the subresource of that name")]
pub enum Subresource {
    /// The object itself.
    #[default]
    None,
    Status,
    Scale,
    Approval,
    Binding,
    Eviction,
    Finalize,
    Log,
    Exec,
    Attach,
    PortForward,
    EphemeralContainers,
    Resize,
    Token,
}

impl Subresource {
    /// Whether the API server only proxies the connection to a kubelet, which streams the response.
    #[must_use]
    pub fn is_stream(self) -> bool {
        self == Self::Log || self.is_upgraded()
    }

    /// Whether the connection is upgraded to a bidirectional protocol.
    #[must_use]
    pub fn is_upgraded(self) -> bool {
        matches!(self, Self::Exec | Self::Attach | Self::PortForward)
    }
}

/// One call of the API.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// The user identified by the connection. If the name is empty, [`Request::bearer`] identifies
    /// the user.
    pub user: Arc<User>,
    /// An `Authorization: Bearer` token that the HTTP front end did not recognise; the server
    /// authenticates it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bearer: Option<Arc<str>>,
    /// `--as`, `--as-group`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub impersonate: Option<Arc<User>>,
    /// The user agent (`kubectl`, `kube-scheduler`, `kubelet`), which is the default field manager.
    pub agent: Arc<str>,
    pub verb: Verb,
    pub kind: Kind,
    /// Empty for cluster-scoped kinds, or to list all namespaces.
    pub namespace: Arc<str>,
    /// Empty when listing, watching, or creating with a generated name.
    pub name: Arc<str>,
    pub subresource: Subresource,
    pub body: Body,
    pub options: Options,
}

/// The body of a request, in the form that its verb and subresource call for.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub enum Body {
    #[default]
    None,
    /// A typed object from a component. External clients never send one, so it is never journaled.
    #[serde(skip)]
    Object(Object),
    /// Untyped JSON, so that unknown fields and wrong types can be reported.
    Manifest(Value),
    Patch(PatchType, Value),
    /// A status patch whose outcome is this object's status: conditions are merged by type, every
    /// other field of the status is replaced. What the kubelet's strategic merge patch amounts to,
    /// without the detour through JSON.
    #[serde(skip)]
    StatusOf(Object),
    /// A new Event about a Pod, from a recorder.
    #[serde(skip)]
    PodEvent(Box<PodEvent>),
    /// The number of replicas, for `scale`.
    Scale(i32),
    /// The node, for `binding`.
    Binding(Arc<str>),
    /// Also used for `eviction`.
    Delete(DeleteOptions),
    Log(LogOptions),
    Exec(ExecOptions),
    /// The `command` is empty.
    Attach(ExecOptions),
    /// The ports are chosen later, on the open connection.
    PortForward,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PatchType {
    /// RFC 6902, a list of operations.
    Json,
    /// RFC 7386.
    Merge,
    /// Strategic merge patch.
    Strategic,
    /// Server-side apply.
    Apply,
}

/// Request options; most correspond to query parameters.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Options {
    pub label_selector: Option<Arc<str>>,
    pub field_selector: Option<Arc<str>>,
    /// The revision to start from, or `Some(0)` for whatever the watch cache holds. `None` is a
    /// read of the latest state.
    pub resource_version: Option<u64>,
    pub limit: Option<usize>,
    pub continue_token: Option<Arc<str>>,
    /// Whether a watch wants bookmarks.
    pub bookmarks: bool,
    /// Go through every stage but do not store.
    pub dry_run: bool,
    /// How unknown and duplicate fields are handled.
    pub field_validation: FieldValidation,
    /// Defaults to the user agent.
    pub field_manager: Option<Arc<str>>,
    /// Server-side apply takes fields over from other managers.
    pub force: bool,
    /// How `resource_version` of a list or a watch is to be understood (`resourceVersionMatch`).
    pub resource_version_match: Option<VersionMatch>,
    /// `sendInitialEvents`: the watch starts with the existing objects, followed by a bookmark.
    pub send_initial_events: Option<bool>,
    /// The watch timeout; the server chooses one if absent.
    pub timeout_seconds: Option<u64>,
    /// Whether responses and events include `metadata.managedFields`. The HTTP front end always
    /// sets this, as a real server always sends them. Components do not, as the informers of
    /// kube-scheduler and kube-controller-manager trim them.
    pub managed_fields: bool,
    /// Paths of duplicate fields in the body, found by [`podlab_model::json_read::parse`].
    pub duplicate_fields: Vec<Arc<str>>,
    /// Paths of the fields of a JSON body in its order, which is that of the errors. If empty,
    /// errors are sorted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub field_order: Vec<Arc<str>>,
    /// The duplicate keys of a YAML body: `line 9: key "foo" already set in map`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub yaml_errors: Vec<Arc<str>>,
    /// The `apiVersion` in the URL, if it is not that of the request's kind.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub api_version: Option<Arc<str>>,
}

/// The `resourceVersionMatch` parameter of a list or watch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum VersionMatch {
    Exact,
    NotOlderThan,
}

/// The `fieldValidation` parameter: how unknown fields are handled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldValidation {
    /// Drop them silently.
    #[default]
    Ignore,
    /// Drop them with a warning.
    Warn,
    /// Reject the request.
    Strict,
}

/// `metav1.DeleteOptions`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeleteOptions {
    /// Seconds to wait before the process is killed; the object's own default when absent.
    pub grace_period_seconds: Option<i64>,
    pub propagation: Option<Propagation>,
    /// Precondition on the object's UID.
    pub uid: Option<Arc<str>>,
    /// Precondition on the object's revision.
    pub resource_version: Option<u64>,
}

impl DeleteOptions {
    pub(crate) fn from_value(value: &Value) -> Self {
        // `orphanDependents` is the deprecated form of `propagationPolicy`.
        let orphans = value["orphanDependents"].as_bool();
        let orphans = orphans.map(|orphan| if orphan { "Orphan" } else { "Background" });
        let conditions = &value["preconditions"];

        Self {
            grace_period_seconds: value["gracePeriodSeconds"].as_i64(),
            propagation: value["propagationPolicy"]
                .as_str()
                .or(orphans)
                .and_then(Propagation::from_name),
            uid: conditions["uid"].as_str().map(Arc::from),
            resource_version: conditions["resourceVersion"]
                .as_str()
                .and_then(|text| text.parse().ok()),
        }
    }

    /// The fields that are set, as JSON has them.
    pub(crate) fn fields(&self) -> Map<String, Value> {
        let mut value = json!({});
        if let Some(seconds) = self.grace_period_seconds {
            value["gracePeriodSeconds"] = seconds.into();
        }
        if let Some(propagation) = self.propagation {
            value["propagationPolicy"] = format!("{propagation:?}").into();
        }
        if let Some(uid) = &self.uid {
            value["preconditions"]["uid"] = json!(uid);
        }
        if let Some(revision) = self.resource_version {
            value["preconditions"]["resourceVersion"] = revision.to_string().into();
        }

        let Value::Object(fields) = value else { unreachable!("it was made as an object") };
        fields
    }
}

/// What happens to the dependents of a deleted object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Propagation {
    /// The garbage collector deletes them afterwards.
    Background,
    /// Dependents are deleted before the owner.
    Foreground,
    /// Dependents remain and lose their owner reference.
    Orphan,
}

impl Propagation {
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        match name {
            "Background" => Some(Self::Background),
            "Foreground" => Some(Self::Foreground),
            "Orphan" => Some(Self::Orphan),
            _ => None,
        }
    }
}

/// `PodLogOptions`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogOptions {
    /// The container; the Pod's only or default one when absent.
    pub container: Option<Arc<str>>,
    /// Read the log of the previous container instance.
    pub previous: bool,
    pub follow: bool,
    /// The number of lines to return from the end.
    pub tail: Option<usize>,
    /// The maximum age of a line.
    pub since_seconds: Option<u64>,
    /// Only lines from this instant on, in RFC 3339.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since_time: Option<Arc<str>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit_bytes: Option<usize>,
    /// Prefix each line with its timestamp.
    pub timestamps: bool,
}

/// `PodExecOptions`; also used for `attach`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExecOptions {
    /// The container; the Pod's only or default one when absent.
    pub container: Option<Arc<str>>,
    /// The command and its arguments.
    pub command: Vec<Arc<str>>,
    /// The complete standard input, if the caller has it up front.
    pub stdin: Option<Arc<str>>,
    /// Keep the connection open and stream input and output.
    #[serde(default)]
    pub live: bool,
    /// With `live`: whether standard input is attached.
    #[serde(default)]
    pub takes_stdin: bool,
    /// With `live`: whether the command gets a terminal.
    #[serde(default)]
    pub tty: bool,
}

impl Request {
    /// A request without name, body or options.
    pub fn new(
        user: &Arc<User>,
        agent: &Arc<str>,
        verb: Verb,
        kind: Kind,
        namespace: impl Into<Arc<str>>,
    ) -> Self {
        Self {
            user: Arc::clone(user),
            bearer: None,
            impersonate: None,
            agent: Arc::clone(agent),
            verb,
            kind,
            namespace: namespace.into(),
            name: Arc::default(),
            subresource: Subresource::None,
            body: Body::None,
            options: Options::default(),
        }
    }

    #[must_use]
    pub fn named(mut self, name: impl Into<Arc<str>>) -> Self {
        self.name = name.into();
        self
    }

    /// Addresses a subresource of the object.
    #[must_use]
    pub fn part(mut self, subresource: Subresource) -> Self {
        self.subresource = subresource;
        self
    }

    #[must_use]
    pub fn body(mut self, body: Body) -> Self {
        self.body = body;
        self
    }

    #[must_use]
    pub fn key(&self) -> ObjectKey {
        ObjectKey::new(self.kind, Arc::clone(&self.namespace), Arc::clone(&self.name))
    }
}
