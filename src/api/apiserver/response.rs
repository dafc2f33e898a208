//! API response types, including watch events and stream chunks.

use std::borrow::Cow;
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_engine::{CauseId, SimTime};
use podlab_model::authentication::TokenRequest;
use podlab_model::metav1::Time;
use podlab_model::{Object, ObjectKey};
use podlab_printers::date;

use super::request::Verb;
use super::status::Status;

pub type Outcome = Result<Response, Box<Status>>;

/// A successful response.
#[derive(Clone, Debug)]
pub struct Response {
    pub payload: Payload,
    /// `Warning:` headers, in order.
    pub warnings: Vec<Arc<str>>,
    /// Whether an update or patch created the object, which makes the HTTP status 201.
    pub is_new: bool,
}

#[derive(Clone, Debug)]
pub enum Payload {
    /// One object, in the state in which the request left it.
    Object(Object),
    List(List),
    /// A `Success` Status, returned by bindings and some deletions.
    Status(Status),
    Scale(Scale),
    /// The token of a ServiceAccount.
    Token(Box<TokenRequest>),
    /// The watch is open; its events carry the request's call ID.
    Watching,
    /// The connection is proxied to the kubelet of this node (log, exec).
    Proxy(Arc<str>),
    /// The request is proxied to this Service, which serves an aggregated API.
    Aggregated {
        namespace: Arc<str>,
        name: Arc<str>,
    },
    /// Text or bytes from a kubelet: log lines, or what a command printed.
    Stream(StreamChunk),
}

/// A list of objects at one revision.
#[derive(Clone, Debug, Default)]
pub struct List {
    /// The objects, ordered by namespace and name.
    pub items: Vec<Object>,
    /// The revision of the store.
    pub revision: u64,
    /// Set if `limit` truncated the list.
    pub continue_token: Option<Arc<str>>,
    /// How many items the limit left out.
    pub remaining: Option<usize>,
}

/// `autoscaling/v1` Scale of a workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scale {
    pub key: ObjectKey,
    pub spec_replicas: i32,
    pub status_replicas: i32,
    /// The selector of its Pods, in string form.
    pub selector: Arc<str>,
    /// The revision of the workload.
    pub revision: u64,
    pub uid: Arc<str>,
    pub created: Option<Time>,
}

impl Scale {
    pub const COLUMNS: [&str; 4] = ["Name", "Desired", "Available", "Age"];

    /// One for each of [`Self::COLUMNS`].
    #[must_use]
    pub fn cells(&self, now: SimTime) -> Vec<String> {
        vec![
            self.key.name.to_string(),
            self.spec_replicas.to_string(),
            self.status_replicas.to_string(),
            date::since(self.created.as_ref(), now),
        ]
    }

    #[must_use]
    pub fn to_value(&self) -> Value {
        let mut metadata = json!({
            "name": self.key.name,
            "uid": self.uid,
            "resourceVersion": self.revision.to_string(),
            "creationTimestamp": self.created,
        });
        if !self.key.namespace.is_empty() {
            metadata["namespace"] = (*self.key.namespace).into();
        }
        json!({
            "kind": "Scale",
            "apiVersion": "autoscaling/v1",
            "metadata": metadata,
            "spec": {"replicas": self.spec_replicas},
            "status": {"replicas": self.status_replicas, "selector": self.selector}
        })
    }
}

/// A chunk of a log or of a command's output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StreamChunk {
    /// Standard output, or log lines.
    pub stdout: Arc<[u8]>,
    pub stderr: Arc<[u8]>,
    /// Set on the last chunk: the exit code of an exec, or 0 for a log.
    pub exit_code: Option<i32>,
}

impl StreamChunk {
    #[must_use]
    pub fn stdout_text(&self) -> Cow<'_, str> {
        String::from_utf8_lossy(&self.stdout)
    }

    #[must_use]
    pub fn stderr_text(&self) -> Cow<'_, str> {
        String::from_utf8_lossy(&self.stderr)
    }
}

/// One event of a watch.
#[derive(Clone, Debug)]
pub struct WatchEvent {
    pub kind: WatchEventKind,
    /// The new state; for `Deleted`, the last state.
    pub object: Object,
    /// The revision of the change.
    pub revision: u64,
    pub cause: CauseId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WatchEventKind {
    /// The object was created or started to match the selector.
    Added,
    Modified,
    /// The object was removed or stopped matching the selector.
    Deleted,
    /// The watch has seen all changes up to this revision.
    Bookmark,
}

impl Payload {
    pub(super) fn objects_mut(&mut self) -> &mut [Object] {
        match self {
            Self::Object(object) => std::slice::from_mut(object),
            Self::List(list) => &mut list.items,
            _ => &mut [],
        }
    }
}

impl From<Payload> for Response {
    fn from(payload: Payload) -> Self {
        Self { payload, warnings: Vec::new(), is_new: false }
    }
}

impl Payload {
    pub(crate) fn http_status(&self, verb: Verb, is_new: bool) -> u16 {
        match self {
            Self::Status(status) => status.code,
            _ if verb == Verb::Create || is_new => 201,
            _ => 200,
        }
    }
}

impl Response {
    #[must_use]
    pub fn http_status(&self, verb: Verb) -> u16 {
        self.payload.http_status(verb, self.is_new)
    }

    #[must_use]
    pub fn object(&self) -> Option<&Object> {
        match &self.payload {
            Payload::Object(object) => Some(object),
            _ => None,
        }
    }
}
