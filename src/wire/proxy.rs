//! The `proxy` subresource of Pods and Services: the API server forwards an HTTP request into the
//! cluster.
//!
//! Source: `pkg/registry/core/{pod,service}`, `ResourceLocation`, `apimachinery/pkg/util/proxy`.
//! **Not modelled.** TLS to the backend: `https:` is requested as HTTP.

use axum::body::Body;
use axum::http::{HeaderName, HeaderValue, Method, Response, StatusCode, Uri};

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Body as ApiBody, Credentials, Reason, Request, Status, Subresource, Verb};
use podlab_cluster::streams::{ForwardOutcome, HttpResponse};
use podlab_cluster::{Cluster, ForwardedRequest, Input};
use podlab_model::core::{ContainerPort, Service, ServicePort};
use podlab_model::metav1::IntOrString;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Selector};
use podlab_session::CallAnswer;

use super::path::ResourcePath;
use super::session_channel::{Call, SessionSender};
use super::{http1, links, reply, users};

#[must_use]
pub fn matches_path(target: &ResourcePath) -> bool {
    target.group.is_empty()
        && target.version == "v1"
        && target.subresource == "proxy"
        && matches!(target.resource.as_str(), "pods" | "services")
}

/// The Pod and port that a request goes to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Backend {
    namespace: String,
    pod: String,
    address: String,
    port: u16,
}

/// Proxies the request; `None` if the session has ended.
///
/// # Errors
/// 401 and 403; 404 if the object does not exist; 503 if no backend is reachable.
pub async fn handle(
    sender: &SessionSender,
    credentials: Credentials,
    target: &ResourcePath,
    uri: &Uri,
    request: ForwardedRequest,
) -> Result<Option<Response<Body>>, Box<Status>> {
    let requested = target.clone();
    let verb = verb_for_method(&request.method);

    let found = sender.read(move |session| {
        authorize(session.cluster(), &credentials, verb, &requested)?;
        resolve_backend(session.cluster(), &requested)
    });
    let Some(found) = found.await else {
        return Ok(None);
    };
    let backend = found?;

    let prefix = format!(
        "/api/v1/namespaces/{}/{}/{}/proxy",
        target.namespace, target.resource, target.name
    );

    // Relative links of the page work only below the slash.
    if backend_path(uri).is_none() && matches!(request.method.as_str(), "GET" | "HEAD") {
        let mut redirect = Response::new(Body::empty());
        *redirect.status_mut() = StatusCode::MOVED_PERMANENTLY;
        reply::append_header(&mut redirect, "location", &format!("{prefix}{}", request.path));
        return Ok(Some(redirect));
    }

    Ok(match send(sender, &backend, request).await {
        Some(ForwardOutcome::Response(upstream)) => Some(response(upstream, &prefix)),
        Some(_) => {
            let address = &backend.address;
            let port = backend.port;
            let why = format!("dial tcp {address}:{port}: connect: connection refused");
            return Err(unavailable(&format!("error trying to reach service: {why}")));
        }
        None => None,
    })
}

fn authorize(
    cluster: &Cluster,
    credentials: &Credentials,
    verb: &str,
    target: &ResourcePath,
) -> Result<(), Box<Status>> {
    // As upstream, roles name the whole `scheme:name:port`.
    let attributes =
        Attributes::resource(&credentials.user, verb, "", &target.resource, &target.name)
            .in_namespace(&target.namespace);
    let attributes = Attributes { subresource: "proxy", ..attributes };
    cluster.authorize(credentials, &attributes).unwrap_or(Ok(()))
}

/// Connects, sends the request and waits for the response.
pub(super) async fn send(
    sender: &SessionSender,
    backend: &Backend,
    request: ForwardedRequest,
) -> Option<ForwardOutcome> {
    // The tunnel to the Pod uses the server's own privileges, not the client's.
    let user = std::sync::Arc::new(users::admin());
    let tunnel = Request::new(
        &user,
        &"kube-apiserver".into(),
        Verb::Create,
        Kind::Pod,
        backend.namespace.as_str(),
    );
    let tunnel = tunnel
        .named(backend.pod.as_str())
        .part(Subresource::PortForward)
        .body(ApiBody::PortForward);
    let call = &mut sender.call(tunnel).await?;

    let mut request = Some(request);
    loop {
        match call.next().await?.response {
            // The kubelet has accepted the port-forward.
            CallAnswer::Stream(_) => submit(call, backend, None),
            CallAnswer::Outcome(Ok(response)) => match response.payload {
                podlab_apiserver::Payload::Stream(_) => submit(call, backend, None),
                _ => return None,
            },
            CallAnswer::Outcome(Err(_)) => return Some(ForwardOutcome::Closed),
            CallAnswer::Forwarded { outcome: ForwardOutcome::Connected, .. } => {
                submit(call, backend, Some(request.take()?))
            }
            CallAnswer::Forwarded { outcome, .. } => return Some(outcome),
            CallAnswer::Watch(_) | CallAnswer::WatchClosed(_) => return None,
        }
    }
}

/// Sends a request over the tunnel's only connection; without one, dials the port.
fn submit(call: &Call, backend: &Backend, request: Option<ForwardedRequest>) {
    let input = Input::Forward { call: call.id(), connection: 0, port: backend.port, request };
    call.sender().act(move |session| session.submit(input));
}

/// What follows `/api/v1/namespaces/NAMESPACE/RESOURCE/NAME/proxy/`, as the client wrote it.
fn backend_path(uri: &Uri) -> Option<&str> {
    uri.path().splitn(9, '/').nth(8)
}

/// The backend's response, with `prefix` in front of its links and redirects.
pub(super) fn response(mut upstream: HttpResponse, prefix: &str) -> Response<Body> {
    for (_, value) in
        upstream.headers.iter_mut().filter(|(name, _)| name.eq_ignore_ascii_case("location"))
    {
        *value = links::rewrite_url(value, prefix);
    }

    // Simulated servers may leave the type out.
    let content_type =
        upstream.headers.iter().find(|(name, _)| name.eq_ignore_ascii_case("content-type"));
    if let Ok(page) = std::str::from_utf8(&upstream.body)
        && content_type.map_or(page.starts_with('<'), |(_, value)| value.starts_with("text/html"))
    {
        upstream.body = links::rewrite_html(page, prefix).into_bytes().into();
    }

    let mut response = Response::new(Body::from(upstream.body.to_vec()));
    *response.status_mut() =
        StatusCode::from_u16(upstream.status).unwrap_or(StatusCode::BAD_GATEWAY);
    for (name, value) in &upstream.headers {
        if !http1::is_framing_header(name)
            && let Ok(name) = HeaderName::try_from(name.as_str())
            && let Ok(value) = HeaderValue::try_from(value.as_str())
        {
            response.headers_mut().append(name, value);
        }
    }
    response
}

fn verb_for_method(method: &str) -> &'static str {
    match method {
        "POST" => "create",
        "PUT" => "update",
        "PATCH" => "patch",
        "DELETE" => "delete",
        _ => "get",
    }
}

/// `[scheme:]name[:port]`.
pub(super) fn split_name_and_port(name: &str) -> (&str, &str) {
    match name.split(':').collect::<Vec<_>>()[..] {
        [_, name, port] => (name, port),
        [name, port] => (name, port),
        _ => (name, ""),
    }
}

pub(super) fn resolve_backend(
    cluster: &Cluster,
    target: &ResourcePath,
) -> Result<Backend, Box<Status>> {
    let (name, port) = split_name_and_port(&target.name);
    let kind = if target.resource == "pods" { Kind::Pod } else { Kind::Service };
    let object = cluster.object(&ObjectKey::new(kind, target.namespace.as_str(), name));
    let object = object.ok_or_else(|| Box::new(Status::not_found(kind, name)))?;

    if let Some(pod) = object.get::<Pod>() {
        return backend_of_pod(pod, port);
    }
    match object.get::<Service>() {
        Some(service) => backend_of_service(cluster, service, port),
        None => Err(Box::new(Status::not_found(kind, name))),
    }
}

/// Without a port, the first one that the Pod declares, or else 80.
fn backend_of_pod(pod: &Pod, port: &str) -> Result<Backend, Box<Status>> {
    let number = if port.is_empty() {
        let first = container_ports(pod).next();
        first.and_then(|port| u16::try_from(port.container_port).ok()).unwrap_or(80)
    } else {
        port.parse().map_err(|_| Box::new(Status::bad_request(format!("invalid port {port:?}"))))?
    };
    pod_backend(pod, number).ok_or_else(|| unavailable("address not allowed"))
}

/// The first ready Pod of the Service. `port` is the name or number of one of its ports.
fn backend_of_service(
    cluster: &Cluster,
    service: &Service,
    port: &str,
) -> Result<Backend, Box<Status>> {
    let name = service.metadata.name();
    let spec = service.spec.as_ref();
    let ports: Vec<&ServicePort> =
        spec.and_then(|spec| spec.ports.as_ref()).into_iter().flatten().collect();

    let chosen = match (&ports[..], port) {
        ([only], "") => Some(*only),
        _ => ports.iter().copied().find(|candidate| {
            candidate.name.as_deref() == Some(port) || candidate.port.to_string() == port
        }),
    };
    let chosen = chosen.ok_or_else(|| {
        unavailable(&format!("no service port {port:?} found for service {name:?}"))
    })?;

    let selector = spec.and_then(|spec| spec.selector.as_ref()).map(Selector::from_labels);
    let pods = cluster.all::<Pod>();
    let mut ready_pods = pods.iter().filter(|pod| {
        pod.metadata.namespace() == service.metadata.namespace()
            && pod.is_ready()
            && selector.as_ref().is_some_and(|selector| selector.matches(pod.metadata.label_map()))
    });
    let found = ready_pods.find_map(|pod| pod_backend(pod, resolve_target_port(chosen, pod)?));
    found.ok_or_else(|| unavailable(&format!("no endpoints available for service {name:?}")))
}

fn container_ports(pod: &Pod) -> impl Iterator<Item = &ContainerPort> {
    pod.spec.containers.iter().flat_map(|container| container.ports.iter().flatten())
}

/// `None` until the Pod has an address.
fn pod_backend(pod: &Pod, port: u16) -> Option<Backend> {
    let address = pod.status.expanded().pod_ip.clone()?;
    Some(Backend {
        namespace: pod.metadata.namespace().to_owned(),
        pod: pod.metadata.name().to_owned(),
        address,
        port,
    })
}

/// Resolves a Service port's `targetPort` on `pod`.
fn resolve_target_port(port: &ServicePort, pod: &Pod) -> Option<u16> {
    let number = match &port.target_port {
        Some(IntOrString::String(name)) => {
            container_ports(pod).find(|port| port.name.as_ref() == Some(name))?.container_port
        }
        Some(IntOrString::Int(number)) => *number,
        None => port.port,
    };
    u16::try_from(number).ok()
}

/// Source: `errors.NewServiceUnavailable`.
fn unavailable(why: &str) -> Box<Status> {
    Box::new(Status::new(503, Reason::ServiceUnavailable, why))
}

/// Builds the request for the backend, without the `Authorization` and connection-level headers.
#[must_use]
pub fn forwarded_request(
    method: &Method,
    uri: &Uri,
    headers: &axum::http::HeaderMap,
    body: &[u8],
) -> ForwardedRequest {
    let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    let dropped = ["authorization", "connection", "host", "upgrade", "content-length"];
    let headers = headers.iter().filter(|(name, _)| !dropped.contains(&name.as_str()));
    let headers = headers.filter_map(|(name, value)| {
        Some((name.as_str().to_owned(), value.to_str().ok()?.to_owned()))
    });
    ForwardedRequest {
        method: method.as_str().to_owned(),
        path: format!("/{}{query}", backend_path(uri).unwrap_or_default()),
        headers: headers.collect(),
        body: body.to_vec(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_may_have_a_scheme_and_a_port() {
        assert_eq!(split_name_and_port("web"), ("web", ""));
        assert_eq!(split_name_and_port("web:80"), ("web", "80"));
        assert_eq!(split_name_and_port("http:web:"), ("web", ""));
        assert_eq!(split_name_and_port("http:web:http"), ("web", "http"));
    }
}
