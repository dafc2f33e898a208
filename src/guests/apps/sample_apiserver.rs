//! `sample-apiserver`, Kubernetes' example of an aggregated API server: Flunders and Fischers of
//! `wardle.example.com/v1alpha1`.
//!
//! **Simplified:** objects are kept in memory instead of in etcd, and only their metadata is
//! validated. There are no watches, and only merge patches.

use serde_json::{Value, json};

use podlab_engine::{Seed, SimTime, SortedMap};
use podlab_guest_common::server::{LATENCY, not_found, reply};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::{parameter, split_target};
use podlab_model::field_selector::FieldSelector;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Selector, patch, time};

const GROUP: &str = "wardle.example.com";
const API_VERSION: &str = "wardle.example.com/v1alpha1";

/// A status code with its body. As an error, the body is a Status.
type Answer = (u16, Value);

#[derive(Clone, Debug, Default)]
pub(super) struct SampleApiServer {
    objects: SortedMap<Key, Value>,
    revision: u64,
}

/// In a request, an empty namespace or name stands for all.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    kind: &'static str,
    namespace: String,
    name: String,
}

impl Guest for SampleApiServer {
    fn serve(
        &mut self,
        _socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let parts: Vec<&str> = split_target(&request.path).0.trim_matches('/').split('/').collect();
        let (code, body) = match &parts[..] {
            ["healthz" | "livez" | "readyz"] => return reply(200, "ok"),
            ["apis", GROUP, "v1alpha1"] => (200, discovery()),
            ["apis", GROUP, "v1alpha1", rest @ ..] => match Key::parse(rest) {
                Some(key) => self.handle(key, request, ctx.now()).unwrap_or_else(|failure| failure),
                None => return not_found(),
            },
            _ => return not_found(),
        };

        let response = HttpResponse::text(code, format!("{body}\n"));
        Some((response.with_header("Content-Type", "application/json"), LATENCY))
    }
}

impl SampleApiServer {
    fn handle(&mut self, key: Key, request: &HttpRequest, now: SimTime) -> Result<Answer, Answer> {
        let stored = self.objects.get(&key).cloned();
        let stored = stored.ok_or_else(|| key.failure(404, "NotFound", "not found"));
        let is_merge =
            request.header("content-type").is_some_and(|kind| kind.contains("merge-patch"));
        let is_plain = ["watch", "dryRun"]
            .iter()
            .all(|name| matches!(&*parameter(request, name), "" | "false"));

        match (&*request.method, key.name.is_empty()) {
            _ if !is_plain => Err(failure(
                405,
                "MethodNotAllowed",
                "podlab: this server has no watches and dry runs",
            )),
            ("GET" | "DELETE", true) => self.collection(&key, request),
            ("GET", false) => Ok((200, stored?)),
            ("DELETE", false) => {
                self.objects.remove(&key);
                Ok((200, stored?))
            }
            ("POST", true) => self.create(key, body(request)?, now),
            ("PUT", false) => self.store(key, body(request)?, &stored?["metadata"]),
            ("PATCH", false) if is_merge => {
                let old = stored?;
                self.store(key, patch::apply_merge(&old, &body(request)?), &old["metadata"])
            }
            _ => Err(failure(
                405,
                "MethodNotAllowed",
                "the server does not allow this method on the requested resource",
            )),
        }
    }

    /// Lists or deletes what the selectors match.
    fn collection(&mut self, scope: &Key, request: &HttpRequest) -> Result<Answer, Answer> {
        let labels = Selector::parse(&parameter(request, "labelSelector")).map_err(bad_request)?;
        let fields =
            FieldSelector::parse(&parameter(request, "fieldSelector")).map_err(bad_request)?;

        let mut selected = Vec::new();
        let mut items = Vec::new();
        for (key, object) in &self.objects {
            let meta = &object["metadata"];
            let is_in_scope = key.kind == scope.kind
                && (scope.namespace.is_empty() || scope.namespace == key.namespace);
            // `labels` is `null` in an object without any.
            let own_labels = serde_json::from_value(meta["labels"].clone()).unwrap_or_default();
            if is_in_scope
                && labels.matches(&own_labels)
                && fields
                    .matches(|field| Some(meta[field.strip_prefix("metadata.")?].as_str()?.into()))
            {
                selected.push(key.clone());
                items.push(object);
            }
        }

        let kind = format!("{}List", scope.kind);
        let meta = json!({"resourceVersion": self.revision.to_string()});
        let list =
            json!({"apiVersion": API_VERSION, "kind": kind, "metadata": meta, "items": items});

        if &*request.method == "DELETE" {
            for key in &selected {
                self.objects.remove(key);
            }
        }
        Ok((200, list))
    }

    fn create(&mut self, scope: Key, object: Value, now: SimTime) -> Result<Answer, Answer> {
        let key = Key {
            name: object["metadata"]["name"].as_str().unwrap_or_default().to_owned(),
            ..scope
        };
        if key.name.is_empty() {
            return Err(key.failure(422, "Invalid", "is invalid: metadata.name: Required value"));
        }
        if self.objects.contains_key(&key) {
            return Err(key.failure(409, "AlreadyExists", "already exists"));
        }

        let uid = Seed(now.as_micros()).stream(&key.name).uuid();
        let meta = json!({"uid": uid, "creationTimestamp": time::time(now)});
        let (_, stored) = self.store(key, object, &meta)?;
        Ok((201, stored))
    }

    fn store(&mut self, key: Key, object: Value, old_meta: &Value) -> Result<Answer, Answer> {
        let meta: ObjectMeta =
            serde_json::from_value(object["metadata"].clone()).map_err(bad_request)?;
        if meta.resource_version.is_some_and(|version| old_meta["resourceVersion"] != version) {
            return Err(key.failure(409, "Conflict", "has been modified"));
        }

        // These fields are the server's, whatever the client has sent.
        self.revision += 1;
        let own = json!({
            "apiVersion": API_VERSION,
            "kind": key.kind,
            "metadata": {
                "name": key.name,
                "namespace": (!key.namespace.is_empty()).then_some(&key.namespace),
                "uid": old_meta["uid"],
                "creationTimestamp": old_meta["creationTimestamp"],
                "resourceVersion": self.revision.to_string(),
            },
        });
        let object = patch::apply_merge(&object, &own);
        self.objects.insert(key, object.clone());
        Ok((200, object))
    }
}

impl Key {
    fn parse(path: &[&str]) -> Option<Self> {
        let (kind, namespace, name) = match *path {
            ["flunders"] => ("Flunder", "", ""),
            ["namespaces", namespace, "flunders"] => ("Flunder", namespace, ""),
            ["namespaces", namespace, "flunders", name] => ("Flunder", namespace, name),
            ["fischers"] => ("Fischer", "", ""),
            ["fischers", name] => ("Fischer", "", name),
            _ => return None,
        };
        Some(Self { kind, namespace: namespace.to_owned(), name: name.to_owned() })
    }

    fn failure(&self, code: u16, reason: &str, what: &str) -> Answer {
        let message = format!("{}s.{GROUP} {:?} {what}", self.kind.to_lowercase(), self.name);
        failure(code, reason, &message)
    }
}

fn body(request: &HttpRequest) -> Result<Value, Answer> {
    serde_json::from_slice(&request.body).map_err(bad_request)
}

fn discovery() -> Value {
    let resources = [("Fischer", false), ("Flunder", true)].map(|(kind, is_namespaced)| {
        let singular = kind.to_lowercase();
        json!({
            "name": format!("{singular}s"),
            "singularName": singular,
            "namespaced": is_namespaced,
            "kind": kind,
            "verbs": ["create", "delete", "deletecollection", "get", "list", "patch", "update"],
        })
    });
    json!({
        "kind": "APIResourceList",
        "apiVersion": "v1",
        "groupVersion": API_VERSION,
        "resources": resources,
    })
}

fn failure(code: u16, reason: &str, message: &str) -> Answer {
    let status = json!({
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Failure",
        "message": message,
        "reason": reason,
        "code": code,
    });
    (code, status)
}

fn bad_request(error: impl ToString) -> Answer {
    failure(400, "BadRequest", &error.to_string())
}
