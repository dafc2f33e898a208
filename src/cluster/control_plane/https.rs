//! The API for programs in the cluster, such as `curl https://kubernetes` with the token of a Pod.
//!
//! **Not modelled.** Watches, streams, proxies, OpenAPI and impersonation, which return 501.

use std::sync::Arc;

use podlab_apiserver::audit::PathRequest;
use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::accept::{Accept, Encoding, Representation};
use podlab_apiserver::endpoints::path;
use podlab_apiserver::endpoints::query::Query;
use podlab_apiserver::endpoints::rendering::{IncludeObjectPolicy, Rendering};
use podlab_apiserver::endpoints::route::Route;
use podlab_apiserver::{CallId, Credentials, Outcome, Reason, Request, Status, User, Verb};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_kubectl::kubeconfig::KeyPair;
use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse, OutgoingResult};

use super::ControlPlaneNodes;
use crate::actor::ActorId;
use crate::control_plane::discovery;
use crate::index::ControlPlaneIndex;
use crate::networking::hop::Origin;
use crate::pki::files::serving_names;
use crate::pki::{self, Pki};
use crate::state::Cluster;

const TEXT: &str = "text/plain; charset=utf-8";

/// The requests that programs in the cluster have sent to the API servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct HttpsClients {
    /// One actor beside each server stands for all the programs that connect to it.
    actors: SortedMap<ControlPlaneIndex, ActorId>,
    waiting: SortedMap<(ActorId, CallId), (Connection, Format)>,
}

/// A program's connection to an API server.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Connection {
    pub(crate) server: ControlPlaneIndex,
    pub(crate) origin: Origin,
    pub(crate) round_trip: SimDuration,
}

/// How a client wants its response.
#[derive(Clone, Copy, Debug)]
pub(super) struct Format {
    accept: Accept,
    rendering: Rendering,
    verb: Verb,
}

impl HttpsClients {
    pub(crate) fn includes(&self, actor: ActorId) -> bool {
        self.actors.values().any(|known| *known == actor)
    }

    pub(super) fn actor_at(&self, server: ControlPlaneIndex) -> Option<ActorId> {
        self.actors.get(&server).copied()
    }

    pub(super) fn origin_of(&self, actor: ActorId, call_id: CallId) -> Option<Origin> {
        self.waiting.get(&(actor, call_id)).map(|(connection, _)| connection.origin)
    }

    /// Remembers a request that `actor` has sent for a program.
    pub(super) fn wait(
        &mut self,
        actor: ActorId,
        call_id: CallId,
        connection: Connection,
        format: Format,
    ) {
        self.actors.insert(connection.server, actor);
        self.waiting.insert((actor, call_id), (connection, format));
    }

    /// Renders the outcome of a request, and says which connection gets it.
    pub(super) fn finish(
        &mut self,
        actor: ActorId,
        call_id: CallId,
        outcome: Outcome,
        pki: &Pki,
        servers: &ControlPlaneNodes,
        now: SimTime,
    ) -> Option<(Connection, OutgoingResult)> {
        let (connection, Format { accept, rendering, verb }) =
            self.waiting.remove(&(actor, call_id))?;
        let response = match outcome {
            Ok(answer) => {
                let body = accept.encoding.encode(&rendering.payload(&answer.payload, now));
                response(answer.http_status(verb), accept.content_type(), body.as_bytes())
            }
            Err(status) if status.is(Reason::NoConnection) => {
                return Some((connection, OutgoingResult::Reset));
            }
            Err(status) => failure(&status, accept.encoding),
        };
        Some((connection, over_tls(response, connection.server, pki, servers)))
    }
}

/// What an API server makes of an HTTP request.
pub(super) enum Routed {
    Answered(OutgoingResult),
    /// It concerns a resource, and is handled like any other API request.
    Api(Box<Request>, Format),
}

/// Answers a request at once, or turns it into an API request that the caller has to send.
pub(super) fn route(cluster: &Cluster, server: ControlPlaneIndex, request: &HttpRequest) -> Routed {
    if request.tls.is_none() {
        // Source: Go's `net/http/server.go`.
        let body = b"Client sent an HTTP request to an HTTPS server.\n".as_slice().into();
        return Routed::Answered(OutgoingResult::Http(HttpResponse::plain(400, Vec::new(), body)));
    }

    let (path, query) = request.path.split_once('?').unwrap_or((&request.path, ""));
    let query = Query::parse(Some(query));
    let user_agent = header(request, "user-agent").to_owned();
    let encoding = Encoding::json(&query, &user_agent);

    let target = path::parse(path);
    let result = match (query.validate_timeout(target.as_ref()), target) {
        (Err(status), _) => Err(status),
        (Ok(()), None) => serve_document(cluster, server, request, path, encoding),
        (Ok(()), Some(target)) => {
            let route =
                Route { credentials: credentials(request, cluster.now), target, query, user_agent };
            match api_request(cluster, &route, request) {
                Ok((request, format)) => return Routed::Api(Box::new(request), format),
                Err(status) => Err(status),
            }
        }
    };
    let response = result.unwrap_or_else(|status| failure(&status, encoding));
    Routed::Answered(over_tls(response, server, &cluster.pki, &cluster.control_plane.nodes))
}

/// Tells the audit log of a request that was answered at once, if its path is no resource.
pub(super) fn audit(
    cluster: &mut Cluster,
    connection: Connection,
    request: &HttpRequest,
    result: &OutgoingResult,
) {
    let OutgoingResult::Http(response) = result else { return };
    let path = request.path.split_once('?').map_or(&*request.path, |(path, _)| path);
    if !cluster.control_plane[connection.server].server.is_auditing()
        || request.tls.is_none()
        || path::parse(path).is_some()
    {
        return;
    }

    let logged = PathRequest {
        credentials: &credentials(request, cluster.now),
        verb: &request.method.to_ascii_lowercase(),
        uri: &request.path,
        agent: header(request, "user-agent"),
        source: cluster.router().address_of_origin(connection.origin),
        code: response.status,
    };
    cluster.with_server(connection.server, |server, ctx| server.audit_path(&logged, ctx));
}

/// Serves the paths that are no resources: health and discovery.
fn serve_document(
    cluster: &Cluster,
    server: ControlPlaneIndex,
    request: &HttpRequest,
    path: &str,
    encoding: Encoding,
) -> Result<HttpResponse, Box<Status>> {
    let credentials = credentials(request, cluster.now);
    if credentials.bearer.is_none()
        && *credentials.user == User::anonymous()
        && !cluster.control_plane[server].server.options().allows_anonymous()
    {
        return Err(Box::new(Status::unauthorized()));
    }
    if matches!(path, "/healthz" | "/livez" | "/readyz") {
        return Ok(response(200, TEXT, b"ok"));
    }

    // `None` means that no API server runs, and then the connection would have failed earlier.
    let verb = request.method.to_ascii_lowercase();
    cluster
        .authorize(&credentials, &Attributes::path(&credentials.user, &verb, path))
        .unwrap_or(Ok(()))?;

    match discovery::find(cluster, path, header(request, "accept"), encoding) {
        Some(document) => Ok(response(200, &document.content_type, &document.bytes)),
        None if path.starts_with("/openapi/") => Err(not_modelled("OpenAPI")),
        None => Ok(response(404, TEXT, b"404 page not found\n")),
    }
}

fn api_request(
    cluster: &Cluster,
    route: &Route,
    request: &HttpRequest,
) -> Result<(Request, Format), Box<Status>> {
    let verb = route.verb(&request.method)?;
    let subresource = path::subresource(&route.target.subresource);
    if verb == Verb::Watch
        || route.target.subresource == "proxy"
        || subresource.is_some_and(|subresource| subresource.is_stream())
    {
        return Err(not_modelled("a watch, stream or proxy"));
    }
    if !header(request, "impersonate-user").is_empty() {
        return Err(not_modelled("impersonation"));
    }

    let Some((kind, subresource)) =
        discovery::resolve_kind(cluster, &route.target).zip(subresource)
    else {
        return Err(Box::new(Status::new(
            404,
            Reason::NotFound,
            "the server could not find the requested resource",
        )));
    };

    let (accept, rendering) = route.negotiate(kind, subresource, header(request, "accept"))?;
    let mut request = route.build_request(
        kind,
        verb,
        subresource,
        header(request, "content-type"),
        &request.body,
    )?;

    // Managed fields are costly to compute, and a table without objects does not show them.
    request.options.managed_fields &= (rendering.representation, rendering.include)
        != (Representation::Table, IncludeObjectPolicy::None);
    Ok((request, Format { accept, rendering, verb }))
}

/// Adds the certificate that the server presents.
fn over_tls(
    response: HttpResponse,
    server: ControlPlaneIndex,
    pki: &Pki,
    servers: &ControlPlaneNodes,
) -> OutgoingResult {
    let names = serving_names(&servers[server].name, servers[server].address);
    let certificate = Certificate {
        subject: "CN=kube-apiserver".to_owned(),
        issuer: "CN=kubernetes".to_owned(),
        names,
        valid: (0, pki.serving_expiry(server)),
    };
    OutgoingResult::Http(HttpResponse { certificate: Some(Arc::new(certificate)), ..response })
}

/// The last value, so that a header from the command line replaces the tool's own.
fn header<'r>(request: &'r HttpRequest, name: &str) -> &'r str {
    request
        .headers
        .iter()
        .rfind(|(known, _)| known.eq_ignore_ascii_case(name))
        .map_or("", |(_, value)| value.trim())
}

/// A token is only passed on here; the API server finds out whose it is.
pub(crate) fn credentials(request: &HttpRequest, now: SimTime) -> Credentials {
    if let Some(user) = certified_user(request, now) {
        return Credentials { user: Arc::new(user), bearer: None, impersonate: None };
    }

    let bearer = header(request, "authorization").strip_prefix("Bearer ").map(Arc::from);
    // A certificate that is not accepted is answered like a token that is not.
    let has_certificate = !header(request, HttpRequest::CLIENT_CERTIFICATE).is_empty();
    let bearer = bearer.or_else(|| has_certificate.then(|| "rejected-certificate".into()));

    let user = if bearer.is_some() { User::default() } else { User::anonymous() };
    Credentials { user: Arc::new(user), bearer, impersonate: None }
}

fn certified_user(request: &HttpRequest, now: SimTime) -> Option<User> {
    let pem = Some(header(request, HttpRequest::CLIENT_CERTIFICATE)).filter(|it| !it.is_empty())?;
    let pem = Arc::new(pem.as_bytes().to_vec());
    let pair = KeyPair { certificate: Arc::clone(&pem), key: pem };

    let certificate = pki::kubeconfig::verify(&pair).ok()??;
    let is_valid = (certificate.valid.0..=certificate.valid.1).contains(&pki::unix_seconds(now));
    Some(pki::user_of(&certificate.subject)).filter(|user| is_valid && !user.name.is_empty())
}

fn response(code: u16, content_type: &str, body: &[u8]) -> HttpResponse {
    HttpResponse::plain(
        code,
        vec![("Content-Type".to_owned(), content_type.to_owned())],
        body.into(),
    )
}

fn failure(status: &Status, encoding: Encoding) -> HttpResponse {
    response(
        status.code,
        Accept { encoding, ..Accept::default() }.content_type(),
        encoding.encode(&status.to_value()).as_bytes(),
    )
}

fn not_modelled(what: &str) -> Box<Status> {
    Box::new(Status::new(
        501,
        Reason::Unknown,
        format!("podlab: {what} is not modelled for programs in Pods"),
    ))
}
