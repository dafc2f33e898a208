//! What a request would have been over HTTP: its URI, its user agent and its body.

use std::fmt::Write as _;

use podlab_engine::percent;
use serde_json::{Value, json};

use podlab_model::version::Version;
use podlab_printers::manifest;

use crate::authorization::subresource_name;
use crate::request::{Body, DeleteOptions, FieldValidation, Request, Subresource, Verb};
use crate::{decode, registry};

/// The name in the URL. An object is created by a request to its collection.
pub(super) fn name(request: &Request) -> &str {
    let is_creation = request.verb == Verb::Create && request.subresource == Subresource::None;
    if is_creation { "" } else { &request.name }
}

pub(super) fn uri(request: &Request) -> String {
    let info = request.kind.info();
    let mut uri = match info.group {
        "" => format!("/api/{}", info.version),
        group => format!("/apis/{group}/{}", info.version),
    };
    if request.kind.is_namespaced() && !request.namespace.is_empty() {
        uri.push_str("/namespaces/");
        uri.push_str(&request.namespace);
    }
    for step in [info.plural, name(request), subresource_name(request.subresource)] {
        if !step.is_empty() {
            uri.push('/');
            uri.push_str(step);
        }
    }

    for (index, (key, value)) in parameters(request).0.into_iter().enumerate() {
        let mark = if index == 0 { '?' } else { '&' };
        let value = percent::encode_query(value.as_bytes());
        write!(uri, "{mark}{key}={value}").expect("a string takes all");
    }
    uri
}

#[derive(Default)]
struct Parameters(Vec<(&'static str, String)>);

impl Parameters {
    fn add(&mut self, key: &'static str, value: Option<&str>) {
        self.0.extend(value.map(|value| (key, value.to_owned())));
    }

    fn number(&mut self, key: &'static str, value: Option<u64>) {
        self.0.extend(value.map(|value| (key, value.to_string())));
    }

    fn flag(&mut self, key: &'static str, is_set: bool) {
        self.add(key, is_set.then_some("true"));
    }
}

/// Sorted by key, as Go's client sends them.
fn parameters(request: &Request) -> Parameters {
    let mut all = Parameters::default();
    match &request.body {
        Body::Exec(exec) | Body::Attach(exec) => {
            for word in &exec.command {
                all.add("command", Some(word));
            }
            all.add("container", exec.container.as_deref());
            all.flag("stderr", !exec.tty);
            all.flag("stdin", exec.takes_stdin || exec.stdin.is_some());
            all.flag("stdout", true);
            all.flag("tty", exec.tty);
        }
        Body::Log(log) => {
            all.add("container", log.container.as_deref());
            all.flag("follow", log.follow);
            all.flag("previous", log.previous);
            all.number("sinceSeconds", log.since_seconds);
            all.number("tailLines", log.tail.map(|lines| lines as u64));
            all.flag("timestamps", log.timestamps);
        }
        _ => {
            let options = &request.options;
            // The other two are defaults, which a client leaves out.
            let validation =
                (options.field_validation == FieldValidation::Strict).then_some("Strict");
            all.flag("allowWatchBookmarks", options.bookmarks);
            all.add("continue", options.continue_token.as_deref());
            all.add("dryRun", options.dry_run.then_some("All"));
            all.add("fieldManager", options.field_manager.as_deref());
            all.add("fieldSelector", options.field_selector.as_deref());
            all.add("fieldValidation", validation);
            all.flag("force", options.force);
            all.add("labelSelector", options.label_selector.as_deref());
            all.number("limit", options.limit.map(|limit| limit as u64));
            all.number("resourceVersion", options.resource_version);
            all.number("timeoutSeconds", options.timeout_seconds);
            all.flag("watch", request.verb == Verb::Watch);
        }
    }
    all
}

/// A request keeps only the program's name. Source of the rest: `rest.DefaultKubernetesUserAgent`.
pub(super) fn user_agent(program: &str) -> String {
    if !program.starts_with("kube") || program.contains('/') {
        return program.to_owned();
    }
    format!("{program}/{} (linux/amd64) kubernetes/unknown", Version::CURRENT)
}

/// An object is logged as it was decoded, which is with its defaults and before admission.
pub(super) fn body(request: &Request) -> Option<Value> {
    let metadata = json!({"name": request.name, "namespace": request.namespace});
    Some(match &request.body {
        Body::Patch(_, patch) => patch.clone(),
        Body::StatusOf(object) => json!({"status": object.to_value()["status"]}),
        Body::Manifest(value)
            if matches!(request.subresource, Subresource::Binding | Subresource::Token) =>
        {
            value.clone()
        }
        Body::Object(_) | Body::Manifest(_) | Body::PodEvent(_) => {
            let mut object = decode::object(request, &mut Vec::new()).ok()?;
            registry::apply_defaults(&mut object);
            manifest::with_managed_fields(&object)
        }
        Body::Scale(replicas) => json!({"kind": "Scale", "apiVersion": "autoscaling/v1",
            "metadata": metadata, "spec": {"replicas": replicas}}),
        Body::Binding(node) => json!({"kind": "Binding", "apiVersion": "v1",
            "metadata": metadata, "target": {"kind": "Node", "name": node}}),
        Body::Delete(_) if request.subresource == Subresource::Eviction => {
            json!({"kind": "Eviction", "apiVersion": "policy/v1", "metadata": metadata})
        }
        Body::Delete(options) => delete_options(options),
        Body::None | Body::Log(_) | Body::Exec(_) | Body::Attach(_) | Body::PortForward => {
            return None;
        }
    })
}

fn delete_options(options: &DeleteOptions) -> Value {
    let mut value = Value::Object(options.fields());
    value["kind"] = "DeleteOptions".into();
    value["apiVersion"] = "meta.k8s.io/__internal".into();
    value
}
