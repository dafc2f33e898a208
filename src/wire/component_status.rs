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

#[must_use]
pub fn matches_path(target: &ResourcePath) -> bool {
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
    let read_cluster = move |cluster: &Cluster| {
        let verb = if name.is_empty() { "list" } else { "get" };
        let attributes =
            Attributes::resource(&credentials.user, verb, "", "componentstatuses", &name);
        cluster.authorize(&credentials, &attributes).unwrap_or(Ok(()))?;

        let mut all = conditions(cluster);
        if name.is_empty() {
            return Ok((all, true));
        }
        all.retain(|one| one.name == name);
        let unknown =
            || Box::new(Status::new(500, Reason::Unknown, format!("Component not found: {name}")));
        if all.is_empty() { Err(unknown()) } else { Ok((all, false)) }
    };

    let Some(found) = sender.read(move |session| read_cluster(session.cluster())).await else {
        return Ok(None);
    };
    let (all, is_list) = found?;

    let mut response =
        reply::document(200, &render(&all, is_list, accept.representation), accept.encoding, false);
    reply::append_header(&mut response, "warning", DEPRECATED);
    Ok(Some(response))
}

/// Probes the components on the node of the first running API server.
fn conditions(cluster: &Cluster) -> Vec<Condition> {
    let server = cluster.control_plane_nodes().iter().find(|node| node.is_server_running());
    let states = cluster.components();
    let is_up = |component: ComponentName| {
        states.iter().any(|one| {
            one.component == component && server.is_some_and(|it| it.name == one.node) && one.is_up
        })
    };

    let check = |name, component, port: u16, path: &str| {
        let is_healthy = is_up(component);
        let connection_error = format!(
            "Get \"https://127.0.0.1:{port}/{path}\": dial tcp 127.0.0.1:{port}: connect: connection refused"
        );
        Condition {
            name,
            is_healthy,
            message: if is_healthy { "ok".to_owned() } else { connection_error },
        }
    };

    vec![
        check("scheduler", ComponentName::KubeScheduler, 10259, "healthz"),
        check("controller-manager", ComponentName::KubeControllerManager, 10257, "healthz"),
        check("etcd-0", ComponentName::Etcd, 2379, "health"),
    ]
}

fn render(all: &[Condition], is_list: bool, representation: Representation) -> Value {
    let row = |one: &Condition| {
        let status = if one.is_healthy { "Healthy" } else { "Unhealthy" };
        json!({"cells": [one.name, status, one.message, ""], "object": {"kind": "PartialObjectMetadata",
            "apiVersion": "meta.k8s.io/v1", "metadata": {"name": one.name}}})
    };
    let item = |one: &Condition| {
        let status = if one.is_healthy { "True" } else { "False" };
        json!({"metadata": {"name": one.name},
            "conditions": [{"type": "Healthy", "status": status, "message": one.message}]})
    };
    let with_type_meta = |mut item: Value| {
        item["kind"] = "ComponentStatus".into();
        item["apiVersion"] = "v1".into();
        item
    };

    match (representation, all) {
        (Representation::Table, _) => {
            json!({"kind": "Table", "apiVersion": "meta.k8s.io/v1", "metadata": {},
            "columnDefinitions": columns(), "rows": all.iter().map(row).collect::<Vec<_>>()})
        }
        (_, [only]) if !is_list => with_type_meta(item(only)),
        _ => json!({"kind": "ComponentStatusList", "apiVersion": "v1", "metadata": {},
            "items": all.iter().map(item).collect::<Vec<_>>()}),
    }
}

fn columns() -> Value {
    let column = |name: &str| {
        let format = if name == "Name" { "name" } else { "" };
        json!({"name": name, "type": "string", "format": format, "description": "", "priority": 0})
    };
    ["Name", "Status", "Message", "Error"].map(column).to_vec().into()
}
