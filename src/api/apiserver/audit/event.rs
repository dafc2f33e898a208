//! An audit event, which fills as its request advances, and its line in the log.
//!
//! Source: `apiserver/pkg/apis/audit/v1/types.go`, `apiserver/pkg/audit/{request,format}.go`.

use std::net::IpAddr;
use std::sync::Arc;

use serde_json::{Map, Value, json};

use podlab_engine::{SimTime, SortedMap};
use podlab_model::{json_text, time};

use super::http;
use super::options::Format;
use super::policy::{Level, Stage, Treatment};
use crate::authorization::Attributes;
use crate::endpoints::accept::Representation;
use crate::endpoints::rendering::{IncludeObjectPolicy, Rendering};
use crate::request::{Payload, Request, Subresource, User, Verb};
use crate::status::Status;

/// podlab's own limit: a longer list is left out of its event.
const LIST_ITEMS_MAX: usize = 500;
/// podlab's own limit: a longer event loses its bodies.
const LINE_BYTES_MAX: usize = 1 << 20;
/// Source: `apiserver/plugin/pkg/audit/truncate`.
const TRUNCATED: &str = "audit.k8s.io/truncated";

pub(crate) type Annotations = SortedMap<&'static str, String>;

#[derive(Clone, Debug)]
pub(super) struct Event {
    pub(super) treatment: Treatment,
    pub(super) id: String,
    pub(super) uri: String,
    pub(super) verb: String,
    /// Without a name if authentication has failed.
    pub(super) user: Arc<User>,
    pub(super) source: IpAddr,
    pub(super) agent: String,
    pub(super) received: SimTime,
    pub(super) details: Details,
}

/// What not every event has.
#[derive(Clone, Debug, Default)]
pub(super) struct Details {
    pub(super) impersonated: Option<Arc<User>>,
    pub(super) object: Option<ObjectRef>,
    pub(super) status: Option<Value>,
    pub(super) request: Option<Value>,
    pub(super) response: Option<Value>,
    pub(super) annotations: Annotations,
}

#[derive(Clone, Debug, Default)]
pub(super) struct ObjectRef {
    resource: String,
    namespace: String,
    name: String,
    uid: String,
    group: String,
    version: &'static str,
    revision: String,
    subresource: String,
}

impl ObjectRef {
    pub(super) fn new(request: &Attributes<'_>, version: &'static str) -> Self {
        Self {
            resource: request.resource.to_owned(),
            namespace: request.namespace.to_owned(),
            name: request.name.to_owned(),
            group: request.group.to_owned(),
            version,
            subresource: request.subresource.to_owned(),
            ..Self::default()
        }
    }

    fn complete_from(&mut self, metadata: &Value) {
        for (field, key) in [
            (&mut self.name, "name"),
            (&mut self.uid, "uid"),
            (&mut self.revision, "resourceVersion"),
        ] {
            if field.is_empty() {
                metadata[key].as_str().unwrap_or_default().clone_into(field);
            }
        }
    }

    fn to_json(&self) -> String {
        Fields::default()
            .text("resource", &self.resource)
            .text("namespace", &self.namespace)
            .text("name", &self.name)
            .text("uid", &self.uid)
            .text("apiGroup", &self.group)
            .text("apiVersion", self.version)
            .text("resourceVersion", &self.revision)
            .text("subresource", &self.subresource)
            .finish()
    }
}

impl Event {
    /// The server reads the body only of a request that is authorised.
    pub(super) fn add_request(&mut self, request: &Request) {
        let has_object = matches!(request.verb, Verb::Create | Verb::Update);
        if !has_object && self.treatment.level < Level::Request {
            return;
        }
        let Some(body) = http::body(request) else { return };

        if let Some(object) = self.details.object.as_mut().filter(|_| has_object) {
            object.complete_from(&body["metadata"]);
        }
        if self.treatment.level >= Level::Request {
            self.details.request = Some(self.trimmed(body));
        }
    }

    pub(super) fn add_failure(&mut self, status: &Status) {
        self.details.status = Some(status_summary(status));
        if self.treatment.level == Level::RequestResponse {
            self.details.response = Some(status.to_value());
        }
    }

    pub(super) fn add_code(&mut self, code: u16) {
        self.details.status = Some(json!({"metadata": {}, "code": code}));
    }

    pub(super) fn add_response(
        &mut self,
        request: &Request,
        payload: &Payload,
        is_new: bool,
        now: SimTime,
    ) {
        match payload {
            Payload::Status(status) => self.details.status = Some(status_summary(status)),
            _ if request.subresource.is_upgraded() => self.add_code(101),
            _ if request.verb == Verb::Create || is_new => self.add_code(201),
            _ => self.add_code(200),
        }
        if self.treatment.level < Level::RequestResponse || request.subresource == Subresource::Log
        {
            return;
        }
        if matches!(payload, Payload::List(list) if list.items.len() > LIST_ITEMS_MAX) {
            self.details.annotations.insert(TRUNCATED, "true".into());
            return;
        }

        let info = request.kind.info();
        let rendering = Rendering {
            kind: request.kind,
            version: (info.group, info.version),
            representation: Representation::Object,
            include: IncludeObjectPolicy::default(),
            without_headers: false,
        };
        self.details.response = Some(self.trimmed(rendering.payload(payload, now)));
    }

    /// Applies `omitManagedFields` to an object or a list.
    fn trimmed(&self, mut body: Value) -> Value {
        if self.treatment.omits_managed_fields {
            remove_managed_fields(&mut body);
            for item in body.get_mut("items").and_then(Value::as_array_mut).into_iter().flatten() {
                remove_managed_fields(item);
            }
        }
        body
    }

    /// Without its line break.
    pub(super) fn line(&mut self, stage: Stage, format: Format, now: SimTime) -> String {
        if format == Format::Legacy {
            return self.legacy_line(stage);
        }

        let line = self.json_line(stage, now);
        if line.len() <= LINE_BYTES_MAX {
            return line;
        }
        self.details.request = None;
        self.details.response = None;
        self.details.annotations.insert(TRUNCATED, "true".into());
        self.json_line(stage, now)
    }

    fn json_line(&self, stage: Stage, now: SimTime) -> String {
        let details = &self.details;
        let annotations = Some(&details.annotations).filter(|all| !all.is_empty());
        Fields::default()
            .text("kind", "Event")
            .text("apiVersion", "audit.k8s.io/v1")
            .text("level", self.treatment.level.as_str())
            .text("auditID", &self.id)
            .text("stage", stage.as_str())
            .text("requestURI", &self.uri)
            .text("verb", &self.verb)
            .json("user", Some(user_info(&self.user)))
            .json("impersonatedUser", details.impersonated.as_deref().map(user_info))
            .value("sourceIPs", &json!([self.source.to_string()]))
            .text("userAgent", &self.agent)
            .json("objectRef", details.object.as_ref().map(ObjectRef::to_json))
            .json("responseStatus", details.status.as_ref().map(in_go_order))
            .json("requestObject", details.request.as_ref().and_then(body_json))
            .json("responseObject", details.response.as_ref().and_then(body_json))
            .text("requestReceivedTimestamp", &format!("{:.6}", time::timestamp(self.received)))
            .text("stageTimestamp", &format!("{:.6}", time::timestamp(now)))
            .value("annotations", &json!(annotations))
            .finish()
    }

    fn legacy_line(&self, stage: Stage) -> String {
        let details = &self.details;
        let namespace = details.object.as_ref().map_or("", |object| &object.namespace);
        let impersonated = details.impersonated.as_deref();
        let response = details.status.as_ref().map(|status| status["code"].to_string());
        let fields = [
            ("id", self.id.as_str()),
            ("stage", stage.as_str()),
            ("ip", &self.source.to_string()),
            ("method", &self.verb),
            ("user", or_none(&self.user.name)),
            ("groups", &quoted_groups(&self.user)),
            ("as", impersonated.map_or("<self>", |user| &user.name)),
            ("asgroups", &impersonated.map_or("<lookup>".into(), quoted_groups)),
            ("user-agent", &self.agent),
            ("namespace", or_none(namespace)),
            ("uri", &self.uri),
            ("response", response.as_deref().unwrap_or("<deferred>")),
        ]
        .map(|(key, value)| format!("{key}={value:?}"));
        format!("{} AUDIT: {}", time::timestamp(self.received), fields.join(" "))
    }
}

fn or_none(text: &str) -> &str {
    if text.is_empty() { "<none>" } else { text }
}

fn quoted_groups(user: &User) -> String {
    let groups: Vec<_> = user.groups.iter().map(|group| format!("{group:?}")).collect();
    or_none(&groups.join(",")).to_owned()
}

fn user_info(user: &User) -> String {
    Fields::default()
        .text("username", &user.name)
        .text("uid", &user.uid)
        .value("groups", &json!(Some(&user.groups).filter(|groups| !groups.is_empty())))
        .value("extra", &json!(Some(&user.extra).filter(|extra| !extra.is_empty())))
        .finish()
}

/// Without its kind, and always with its code.
fn status_summary(status: &Status) -> Value {
    let mut value = status.to_value();
    value["kind"] = Value::Null;
    value["apiVersion"] = Value::Null;
    value["code"] = status.code.into();
    value
}

fn body_json(body: &Value) -> Option<String> {
    match body {
        Value::Null => None,
        Value::Object(_) if body["kind"].is_string() => Some(in_go_order(body)),
        patch => Some(json_text::compact(patch)),
    }
}

/// Orders the outermost fields of an object or a Status. Those within them stay sorted.
fn in_go_order(object: &Value) -> String {
    const FIRST: [&str; 8] =
        ["kind", "apiVersion", "metadata", "spec", "status", "message", "reason", "details"];
    let keys = object.as_object().into_iter().flat_map(Map::keys).map(String::as_str);
    let keys = FIRST.into_iter().chain(keys.filter(|key| !FIRST.contains(key)));
    keys.fold(Fields::default(), |fields, key| fields.value(key, &object[key])).finish()
}

fn remove_managed_fields(object: &mut Value) {
    if let Some(metadata) = object.get_mut("metadata").and_then(Value::as_object_mut) {
        metadata.retain(|key, _| key != "managedFields");
    }
}

/// A JSON object whose fields keep their order. It leaves out what Go's `omitempty` would.
#[derive(Default)]
struct Fields(Vec<String>);

impl Fields {
    fn text(self, key: &str, text: &str) -> Self {
        if text.is_empty() { self } else { self.value(key, &text.into()) }
    }

    fn value(self, key: &str, value: &Value) -> Self {
        self.json(key, (!value.is_null()).then(|| json_text::compact(value)))
    }

    fn json(mut self, key: &str, json: Option<String>) -> Self {
        self.0.extend(json.map(|json| format!("{}:{json}", Value::from(key))));
        self
    }

    fn finish(self) -> String {
        format!("{{{}}}", self.0.join(","))
    }
}
