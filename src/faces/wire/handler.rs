//! The HTTP handler: authenticates and routes a request, and builds its response.

use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes, to_bytes};
use axum::http::{HeaderMap, Method, Request as HttpRequest, Response};
use futures_util::future::join;
use tokio::time::timeout;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::route::Route;
use podlab_apiserver::{
    Credentials, Payload, Reason, Request, Status, Subresource, User, Verb, metrics,
};
use podlab_cluster::Cluster;
use podlab_model::{Kind, Object};
use podlab_session::{CallAnswer, ExternalMessage, Session};

use super::accept::{Accept, Encoding};
use super::authority::Authority;
use super::documents::Document;
use super::query::Query;
use super::reply::{self, ResponseOptions};
use super::run_tokens::RunTokens;
use super::session_channel::{Call, SessionSender};
use super::{
    aggregator, body, client_clock, component_status, documents, flow_headers, health, node_proxy,
    path, proxy, signer, upgrade, users,
};

/// Source: `--request-timeout`, 60 s.
const BODY_TIMEOUT: Duration = Duration::from_secs(60);

/// State shared by all connections.
pub struct ServerState {
    pub sender: SessionSender,
    /// The administrator's token.
    pub token: String,
    pub authority: Arc<Authority>,
    pub run_tokens: RunTokens,
}

/// The user of the client certificate of a connection.
#[derive(Clone)]
pub struct Peer(pub Option<Arc<User>>);

/// Handles one request. Errors become `Status` responses, such as 503 when no API server is
/// available.
pub async fn handle(
    state: Arc<ServerState>,
    request: HttpRequest<Body>,
) -> Result<Response<Body>, !> {
    let encoding = Encoding::json(
        &Query::parse(request.uri().query()),
        header_value(request.headers(), "user-agent"),
    );

    let peer = request.extensions().get::<Peer>().cloned().unwrap_or(Peer(None));
    let credentials = match users::authenticate(request.headers(), peer.0.as_ref(), &state.token) {
        Ok(credentials) => credentials,
        Err(rejection) => return Ok(reply::status(&rejection, encoding)),
    };
    if !is_of_this_run(&state, &credentials).await {
        return Ok(reply::status(&Status::unauthorized(), encoding));
    }

    let caller = credentials.clone();
    let method = request.method().clone();
    let uri = request.uri().clone();
    let classification = state
        .sender
        .read(move |session| flow_headers::classify(session.cluster(), caller, &method, &uri));

    // Together, so that the session answers both in one turn.
    let (classification, response) =
        join(classification, route(&state, credentials, request)).await;
    let mut response = response.unwrap_or_else(|rejection| reply::status(&rejection, encoding));
    if let Some(classification) = classification.flatten() {
        flow_headers::add(&mut response, &classification);
    }
    Ok(response)
}

/// A user with a name has shown a certificate or the administrator's token, which are both random.
async fn is_of_this_run(state: &ServerState, credentials: &Credentials) -> bool {
    match &credentials.bearer {
        Some(token) => state.run_tokens.contains(token, &state.sender).await,
        None => !credentials.user.name.is_empty(),
    }
}

async fn route(
    state: &ServerState,
    credentials: Credentials,
    request: HttpRequest<Body>,
) -> Result<Response<Body>, Box<Status>> {
    let path = request.uri().path().to_owned();
    let query = Query::parse(request.uri().query());
    let target = path::parse(&path);
    query.validate_timeout(target.as_ref())?;

    let Some(target) = target else {
        let verb = request.method().as_str().to_ascii_lowercase();
        return nonresource(state, credentials, &verb, &path, &query, request.headers()).await;
    };

    let user_agent = header_value(request.headers(), "user-agent").to_owned();
    let resource_request =
        ResourceRequest { state, route: Route { credentials, target, query, user_agent } };
    resource_request.handle(request).await
}

/// `/version`, `/healthz`, `/metrics`, discovery, OpenAPI.
async fn nonresource(
    state: &ServerState,
    credentials: Credentials,
    verb: &str,
    path: &str,
    query: &Query,
    headers: &HeaderMap,
) -> Result<Response<Body>, Box<Status>> {
    // These paths never reach the simulated API server, so they are authorized here.
    let verb = verb.to_owned();
    let requested_path = path.to_owned();
    let decision = state.sender.read(move |session| {
        let attributes = Attributes::path(&credentials.user, &verb, &requested_path);
        session.cluster().authorize(&credentials, &attributes)
    });
    decision.await.ok_or_else(session_gone)?.unwrap_or(Ok(()))?;

    let first = path.trim_matches('/').split('/').next().unwrap_or_default();
    if matches!(first, "healthz" | "livez" | "readyz") {
        let path = path.to_owned();
        let query = query.clone();
        let health_result = state
            .sender
            .read(move |session| health::check(session, &path, &query))
            .await
            .ok_or_else(session_gone)?;
        return Ok(health::response(health_result));
    }

    let accepts_gzip = accepts_gzip(headers);
    let exposition: Option<fn(&Cluster) -> Option<String>> = match path {
        "/metrics" => Some(Cluster::api_server_metrics),
        "/metrics/slis" => Some(Cluster::api_server_slis),
        _ => None,
    };
    if let Some(exposition) = exposition {
        let text = state.sender.read(move |session| exposition(session.cluster())).await;
        let text = text.flatten().ok_or_else(session_gone)?;
        return Ok(reply::from_bytes(200, metrics::CONTENT_TYPE, text.into_bytes(), accepts_gzip));
    }

    let accept = header_value(headers, "accept").to_owned();
    let path = path.to_owned();
    let found = if first == "openapi" {
        // Building the documents must not hold up the cluster.
        let custom = state
            .sender
            .read(|session: &Session| documents::custom_kinds(session.cluster()))
            .await
            .ok_or_else(session_gone)?;
        tokio::task::spawn_blocking(move || documents::openapi(custom, &path, &accept))
            .await
            .map_err(|_| session_gone())?
    } else {
        let encoding = Encoding::json(query, header_value(headers, "user-agent"));
        discovery(&state.sender, &path, accept, encoding).await?
    };

    let Some(found) = found else { return Ok(not_found()) };
    Ok(reply::from_bytes(200, &found.content_type, found.bytes.to_vec(), accepts_gzip))
}

/// The discovery document at `path`, including the APIs of APIServices.
async fn discovery(
    sender: &SessionSender,
    path: &str,
    accept: String,
    encoding: Encoding,
) -> Result<Option<Document>, Box<Status>> {
    let requested = path.to_owned();
    let local = sender
        .read(move |session| documents::find(session.cluster(), &requested, &accept, encoding));
    let local = local.await.ok_or_else(session_gone)?;

    let local_bytes = local.as_ref().map(|document| &*document.bytes);
    let Some(merged) = aggregator::discovery(sender, path, local_bytes).await? else {
        return Ok(local);
    };
    let content_type = local.map_or("application/json".into(), |document| document.content_type);
    Ok(Some(Document { content_type, bytes: encoding.encode(&merged).into_bytes().into() }))
}

/// A request for a path below `/api/v1` or `/apis/GROUP/VERSION`.
struct ResourceRequest<'e> {
    state: &'e ServerState,
    route: Route,
}

impl ResourceRequest<'_> {
    async fn handle(mut self, request: HttpRequest<Body>) -> Result<Response<Body>, Box<Status>> {
        let request = self.redirect_binding(request).await?;

        // These three are not stored, so they are answered here instead of by the simulated server.
        if component_status::matches_path(&self.route.target) {
            let accept = Accept::parse(header_value(request.headers(), "accept"));
            let sender = &self.state.sender;
            let method = request.method();
            let response = component_status::handle(
                sender,
                self.route.credentials,
                &self.route.target,
                method,
                accept,
            )
            .await?;
            return response.ok_or_else(session_gone);
        }

        if node_proxy::matches_path(&self.route.target) {
            let sender = &self.state.sender;
            let method = request.method();
            return node_proxy::handle(sender, self.route.credentials, &self.route.target, method)
                .await?
                .ok_or_else(session_gone);
        }

        if proxy::matches_path(&self.route.target) {
            let (parts, body) = request.into_parts();
            let bytes = read_body(body).await?;
            let forwarded =
                proxy::forwarded_request(&parts.method, &parts.uri, &parts.headers, &bytes);
            let response = proxy::handle(
                &self.state.sender,
                self.route.credentials,
                &self.route.target,
                &parts.uri,
                forwarded,
            )
            .await?;
            return response.ok_or_else(session_gone);
        }

        // A resource that is neither built in nor custom may belong to an APIService.
        let target = self.route.target.clone();
        let kind = self
            .state
            .sender
            .read(move |session| documents::resolve_kind(session.cluster(), &target))
            .await
            .ok_or_else(session_gone)?;
        let Some(kind) = kind else { return self.forward_to_remote_api(request).await };
        let Some(subresource) = path::subresource(&self.route.target.subresource) else {
            return Ok(not_found());
        };

        let verb = self.route.verb(request.method().as_str())?;
        let (accept, rendering) =
            self.route.negotiate(kind, subresource, header_value(request.headers(), "accept"))?;
        let response_options = ResponseOptions {
            accept,
            rendering,
            accepts_gzip: accepts_gzip(request.headers()),
            verb,
            computes_ages: client_clock::computes_ages(request.headers()),
        };
        let content_type = header_value(request.headers(), "content-type").to_owned();

        if subresource.is_upgraded()
            || subresource == Subresource::Log && upgrade::is_websocket(request.headers())
        {
            return self.upgrade(request, kind, verb, subresource, &content_type).await;
        }

        let bytes = read_body(request.into_body()).await;
        let api_request = bytes.and_then(|bytes| {
            self.route.build_request(kind, verb, subresource, &content_type, &bytes)
        });
        let api_request = match api_request {
            Ok(api_request) => api_request,
            Err(rejection) => {
                return Err(self.prefer_auth_error(kind, verb, subresource, rejection).await);
            }
        };

        let may_approve = subresource == Subresource::Approval
            && verb != Verb::Get
            && !api_request.options.dry_run;
        let mut call = self.state.sender.call(api_request).await.ok_or_else(session_gone)?;
        let mut first_reply = call.next().await.ok_or_else(session_gone)?;

        if let CallAnswer::Outcome(Ok(response)) = &mut first_reply.response {
            self.issue_credentials(&mut response.payload, may_approve).await?;
        }
        respond(first_reply, call, response_options)
    }

    /// Makes a requested token or an approved certificate valid at this port. That happens before
    /// the response, so that the client finds the certificate when it looks next.
    async fn issue_credentials(
        &self,
        payload: &mut Payload,
        may_approve: bool,
    ) -> Result<(), Box<Status>> {
        let ServerState { sender, authority, run_tokens, .. } = self.state;
        match payload {
            Payload::Token(response) => run_tokens.adopt(response, sender).await?,
            Payload::Object(Object::CertificateSigningRequest(request)) if may_approve => {
                signer::sign_if_approved(request, authority, sender).await;
            }
            _ => {}
        }
        Ok(())
    }

    /// Turns a request for `bindings` into one for `pods/NAME/binding`, which does the same.
    async fn redirect_binding(
        &mut self,
        request: HttpRequest<Body>,
    ) -> Result<HttpRequest<Body>, Box<Status>> {
        let target = &mut self.route.target;
        let is_bindings = target.group.is_empty() && target.resource == "bindings";
        if !is_bindings || !target.name.is_empty() || request.method() != Method::POST {
            return Ok(request);
        }

        let (parts, body) = request.into_parts();
        let bytes = read_body(body).await?;
        target.name = body::object_name(header_value(&parts.headers, "content-type"), &bytes)?;
        target.resource = "pods".to_owned();
        target.subresource = "binding".to_owned();
        Ok(HttpRequest::from_parts(parts, bytes.into()))
    }

    /// Handles exec, attach, port-forward, and a log that is requested over a WebSocket.
    async fn upgrade(
        &self,
        request: HttpRequest<Body>,
        kind: Kind,
        verb: Verb,
        subresource: Subresource,
        content_type: &str,
    ) -> Result<Response<Body>, Box<Status>> {
        let (parts, _) = request.into_parts();
        let mut api_request =
            match self.route.build_request(kind, verb, subresource, content_type, b"") {
                Ok(api_request) => api_request,
                Err(rejection) => {
                    return Err(self.prefer_auth_error(kind, verb, subresource, rejection).await);
                }
            };

        // Without an upgrade the request must have no effect, but a dry run still reports why it
        // would be rejected.
        api_request.options.dry_run |=
            !upgrade::is_websocket(&parts.headers) && !upgrade::is_spdy(&parts.headers);
        let body = api_request.body.clone();
        let call = self.state.sender.call(api_request).await.ok_or_else(session_gone)?;

        let ports = self.route.query.all("ports").flat_map(|ports| ports.split(','));
        let ports = ports.filter_map(|port| port.parse().ok()).collect();
        upgrade::handle(parts, call, &body, ports).await
    }

    async fn forward_to_remote_api(
        self,
        request: HttpRequest<Body>,
    ) -> Result<Response<Body>, Box<Status>> {
        let apis = aggregator::remote_apis(&self.state.sender).await.ok_or_else(session_gone)?;
        let target = &self.route.target;
        let Some(api) =
            apis.iter().find(|api| api.group == target.group && api.version == target.version)
        else {
            return Ok(not_found());
        };

        let (parts, body) = request.into_parts();
        let mut forwarded = proxy::forwarded_request(
            &parts.method,
            &parts.uri,
            &parts.headers,
            &read_body(body).await?,
        );
        // The backend gets the whole path, not only what follows `/proxy/`.
        if let Some(path) = parts.uri.path_and_query() {
            forwarded.path = path.to_string();
        }
        api.forward(&self.state.sender, self.route, forwarded).await
    }

    /// For a malformed request, an authentication or authorization failure takes precedence over
    /// `rejection`.
    async fn prefer_auth_error(
        &self,
        kind: Kind,
        verb: Verb,
        subresource: Subresource,
        rejection: Box<Status>,
    ) -> Box<Status> {
        let credentials = self.route.credentials.clone();
        let target = self.route.target.clone();
        let decision = self.state.sender.read(move |session| {
            let user = &credentials.user;
            let request = Request::new(user, &"".into(), verb, kind, target.namespace.as_str());
            let request = request.named(target.name.as_str()).part(subresource);
            session.cluster().authorize(&credentials, &Attributes::from_request(&request, user))
        });

        match decision.await {
            Some(Some(Err(denial))) => denial,
            _ => rejection,
        }
    }
}

/// Builds the response from the first reply. For a watch or a log, its body streams the others.
fn respond(
    first_reply: ExternalMessage,
    call: Call,
    response_options: ResponseOptions,
) -> Result<Response<Body>, Box<Status>> {
    match first_reply.response {
        CallAnswer::Outcome(Err(rejection)) if rejection.is(Reason::NoConnection) => {
            Err(unavailable(&rejection))
        }
        CallAnswer::Outcome(Ok(response)) => match response.payload {
            Payload::Watching => Ok(reply::watch(call, response_options)),
            Payload::Stream(chunk) => {
                Ok(reply::log(&chunk.stdout, chunk.exit_code.is_some(), call))
            }
            _ => Ok(reply::outcome(&Ok(response), &response_options, first_reply.at)),
        },
        CallAnswer::Outcome(outcome) => {
            Ok(reply::outcome(&outcome, &response_options, first_reply.at))
        }
        CallAnswer::Stream(chunk) => Ok(reply::log(&chunk.stdout, chunk.exit_code.is_some(), call)),
        CallAnswer::Watch(_) | CallAnswer::WatchClosed(_) | CallAnswer::Forwarded { .. } => {
            Err(session_gone())
        }
    }
}

async fn read_body(body: Body) -> Result<Bytes, Box<Status>> {
    timeout(BODY_TIMEOUT, to_bytes(body, body::BYTES_MAX))
        .await
        .map_err(|_| too_slow())?
        .map_err(|_| too_large())
}

/// Empty if the header is absent or not ASCII.
fn header_value<'h>(headers: &'h HeaderMap, name: &str) -> &'h str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
}

fn accepts_gzip(headers: &HeaderMap) -> bool {
    header_value(headers, "accept-encoding")
        .split(',')
        .any(|encoding| encoding.trim().starts_with("gzip"))
}

fn not_found() -> Response<Body> {
    reply::from_bytes(404, "text/plain; charset=utf-8", b"404 page not found\n".to_vec(), false)
}

fn too_large() -> Box<Status> {
    let message = format!("Request entity too large: limit is {}", body::BYTES_MAX);
    Box::new(Status::new(413, Reason::RequestEntityTooLarge, message))
}

fn too_slow() -> Box<Status> {
    let message = "Timeout: request did not complete within the allotted timeout";
    Box::new(Status::new(504, Reason::Timeout, message))
}

/// The session has ended or was rewound.
pub(super) fn session_gone() -> Box<Status> {
    Box::new(Status::new(
        503,
        Reason::ServiceUnavailable,
        "the cluster that was asked is gone; ask again",
    ))
}

/// The load balancer has no API server available.
fn unavailable(why: &Status) -> Box<Status> {
    Box::new(Status::new(503, Reason::ServiceUnavailable, why.message.clone()))
}
