//! `componentstatuses`: the health of the scheduler, controller manager and etcd on the responding
//! API server's node. They are probed on request, not stored.
//!
//! Source: `pkg/registry/core/componentstatus/rest.go`, `pkg/printers/internalversion/printers.go`,
//! `printComponentStatus`.

use axum::body::Body;
use axum::http::{Method, Response};
use serde_json::{Value, json};

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Credentials, Reason, Status};
use podlab_cluster::{Cluster, ComponentName};

use super::accept::{Accept, Representation};
use super::path::ResourcePath;
use super::reply;
use super::session_channel::SessionSender;

const DEPRECATED: &str = "299 - \"v1 ComponentStatus is deprecated in v1.19+\"";
/// The name of each status, its component, and the port and path that are probed.
const PROBES: [(&str, ComponentName, u16, &str); 3] = [
    ("scheduler", ComponentName::KubeScheduler, 10259, "healthz"),
    ("controller-manager", ComponentName::KubeControllerManager, 10257, "healthz"),
    ("etcd-0", ComponentName::Etcd, 2379, "health"),
];

#[must_use]
pub(crate) fn matches_path(target: &ResourcePath) -> bool {
    (target.group.as_str(), target.version.as_str(), target.resource.as_str())
        == ("", "v1", "componentstatuses")
        && target.subresource.is_empty()
}

/// The health of one component.
struct Condition {
    name: &'static str,
    is_healthy: bool,
    message: String,
}

impl Condition {
    fn table_row(&self) -> Value {
        let status = if self.is_healthy { "Healthy" } else { "Unhealthy" };
        json!({
            "cells": [self.name, status, self.message, ""],
            "object": {
                "kind": "PartialObjectMetadata",
                "apiVersion": "meta.k8s.io/v1",
                "metadata": {"name": self.name},
            },
        })
    }

    /// The object as a list holds it, without `kind` and `apiVersion`.
    fn list_item(&self) -> Value {
        let status = if self.is_healthy { "True" } else { "False" };
        json!({
            "metadata": {"name": self.name},
            "conditions": [{"type": "Healthy", "status": status, "message": self.message}],
        })
    }
}

/// Returns `None` if the session has ended.
///
/// # Errors
/// 401 and 403; 405 for methods other than GET and HEAD; 500 for an unknown component.
pub async fn handle(
    sender: &SessionSender,
    credentials: Credentials,
    target: &ResourcePath,
    method: &Method,
    accept: Accept,
) -> Result<Option<Response<Body>>, Box<Status>> {
    if !matches!(*method, Method::GET | Method::HEAD) {
        let message = "the server does not allow this method on the requested resource";
        return Err(Box::new(Status::new(405, Reason::MethodNotAllowed, message)));
    }

    let name = target.name.clone();
    let is_list = name.is_empty();
    let found = sender.read(move |session| read(session.cluster(), &credentials, &name));
    let Some(all) = found.await.transpose()? else { return Ok(None) };

    let mut response =
        reply::document(200, &render(&all, is_list, accept.representation), accept.encoding, false);
    reply::append_header(&mut response, "warning", DEPRECATED);
    Ok(Some(response))
}

/// The component with this name, or with an empty name all of them.
fn read(
    cluster: &Cluster,
    credentials: &Credentials,
    name: &str,
) -> Result<Vec<Condition>, Box<Status>> {
    let verb = if name.is_empty() { "list" } else { "get" };
    let attributes = Attributes::resource(&credentials.user, verb, "", "componentstatuses", name);
    cluster.authorize(credentials, &attributes).unwrap_or(Ok(()))?;

    let mut found = conditions(cluster);
    found.retain(|condition| name.is_empty() || condition.name == name);
    if found.is_empty() {
        let message = format!("Component not found: {name}");
        return Err(Box::new(Status::new(500, Reason::Unknown, message)));
    }
    Ok(found)
}

/// Probes the components on the node of the first running API server.
fn conditions(cluster: &Cluster) -> Vec<Condition> {
    let server = cluster.control_plane_nodes().iter().find(|node| node.is_server_running());
    let mut running = cluster.components();
    running.retain(|state| state.is_up && server.is_some_and(|server| server.name == state.node));

    let mut conditions = Vec::new();
    for (name, component, port, path) in PROBES {
        let is_healthy = running.iter().any(|state| state.component == component);
        let message = if is_healthy {
            "ok".to_owned()
        } else {
            format!(
                "Get \"https://127.0.0.1:{port}/{path}\": dial tcp 127.0.0.1:{port}: connect: connection refused"
            )
        };
        conditions.push(Condition { name, is_healthy, message });
    }
    conditions
}

fn render(all: &[Condition], is_list: bool, representation: Representation) -> Value {
    match (representation, all) {
        (Representation::Table, _) => json!({
            "kind": "Table",
            "apiVersion": "meta.k8s.io/v1",
            "metadata": {},
            "columnDefinitions": (["Name", "Status", "Message", "Error"].map(column)),
            "rows": all.iter().map(Condition::table_row).collect::<Value>(),
        }),
        (_, [only]) if !is_list => {
            let mut object = only.list_item();
            object["kind"] = "ComponentStatus".into();
            object["apiVersion"] = "v1".into();
            object
        }
        _ => json!({
            "kind": "ComponentStatusList",
            "apiVersion": "v1",
            "metadata": {},
            "items": all.iter().map(Condition::list_item).collect::<Value>(),
        }),
    }
}

fn column(name: &str) -> Value {
    let format = if name == "Name" { "name" } else { "" };
    json!({"name": name, "type": "string", "format": format, "description": "", "priority": 0})
}
