//! The `log`, `exec`, `attach` and `portforward` subresources: validates the container, then
//! proxies to the kubelet.
//!
//! Source: `pkg/registry/core/pod/strategy.go`, `LogLocation`, `ExecLocation`, `AttachLocation`,
//! `PortForwardLocation`.

use podlab_etcd::Store;
use podlab_model::{Kind, Meta, Pod, well_known};
use serde_json::{Value, json};

use super::{Step, WriteCtx};
use crate::admission;
use crate::request::{Body, Payload, Request};
use crate::status::Status;
use crate::storage_key;
use crate::stored::Stored;

/// Finds the node whose kubelet serves the request.
///
/// # Errors
/// 404 without such a Pod, 400 without such a container or node.
pub(crate) fn locate(request: &Request, store: &Store<Stored>) -> Result<Payload, Box<Status>> {
    let key = storage_key::for_object(Kind::Pod, &request.namespace, &request.name);
    let pod = store.get(&key).and_then(|entry| Stored::read_as::<Pod>(entry));
    let Some(pod) = pod else { return Err(Box::new(Status::not_found(Kind::Pod, &request.name))) };

    let container = match &request.body {
        Body::Log(options) => options.container.as_deref(),
        Body::Exec(options) | Body::Attach(options) => options.container.as_deref(),
        _ => None,
    };

    // Ports belong to the Pod, and not to one of its containers.
    if request.body != Body::PortForward {
        check_container(&pod, container.unwrap_or_default())?;
    }

    let node = pod.node_name();
    if !node.is_empty() {
        return Ok(Payload::Proxy(node.into()));
    }
    match request.body {
        // A Pod without a node has no logs yet.
        Body::Log(_) => {
            Ok(Payload::Stream(crate::StreamChunk { exit_code: Some(0), ..Default::default() }))
        }
        _ => Err(Box::new(Status::bad_request(format!(
            "pod {} does not have a host assigned",
            pod.metadata.name()
        )))),
    }
}

/// Like [`locate`], and also runs validating admission for the connection.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>) -> Result<Step, Box<Status>> {
    let found = locate(&ctx.inbound.request, ctx.store)?;
    let request = &ctx.inbound.request;
    let (kind, options) = match &request.body {
        Body::Exec(options) => (
            "PodExecOptions",
            json!({"container": options.container, "command": options.command,
            "stdin": options.takes_stdin || options.stdin.is_some(), "stdout": true, "stderr": true, "tty": options.tty}),
        ),
        Body::Attach(options) => (
            "PodAttachOptions",
            json!({"container": options.container,
            "stdin": options.takes_stdin, "stdout": true, "stderr": true, "tty": options.tty}),
        ),
        _ => ("PodPortForwardOptions", json!({})),
    };

    let mut object = json!({"apiVersion": "v1", "kind": kind});
    for (field, value) in
        options.as_object().into_iter().flatten().filter(|(_, value)| !value.is_null())
    {
        object[field] = value.clone();
    }

    admission::validate_subresource(|| (object, Value::Null), None, &mut ctx.admission_ctx())?;
    Ok(found.into())
}

fn check_container(pod: &Pod, container: &str) -> Result<(), Box<Status>> {
    let name = pod.metadata.name();
    let init: Vec<_> =
        pod.spec.init_containers.iter().flatten().map(|one| one.name.as_str()).collect();
    let main: Vec<_> = pod.spec.containers.iter().map(|one| one.name.as_str()).collect();

    if container.is_empty() {
        if main.len() == 1
            || pod.metadata.annotation(well_known::DEFAULT_CONTAINER_ANNOTATION).is_some()
        {
            return Ok(());
        }
        let mut choice = format!("choose one of: [{}]", main.join(" "));
        if !init.is_empty() {
            choice.push_str(&format!(" or one of the init containers: [{}]", init.join(" ")));
        }
        let message = format!("a container name must be specified for pod {name}, {choice}");
        return Err(Box::new(Status::bad_request(message)));
    }

    let mut ephemeral = pod.spec.ephemeral_containers.iter().flatten();
    if main.contains(&container)
        || init.contains(&container)
        || ephemeral.any(|one| one.name == container)
    {
        return Ok(());
    }
    let message = format!("container {container} is not valid for pod {name}");
    Err(Box::new(Status::bad_request(message)))
}
