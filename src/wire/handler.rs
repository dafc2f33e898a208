//! The HTTP handler: authenticates and routes a request, and builds its response.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, Method, Request as HttpRequest, Response};
use tokio::time::timeout;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Body as ApiBody, Credentials, Payload, Reason, Request, Status, Subresource, User, Verb};
use podlab_model::{Kind, Object};
use podlab_session::{CallAnswer, ExternalMessage, Session};

use super::accept::{Accept, Encoding};
use super::authority::Authority;
use super::path::{self, ResourcePath};
use super::query::Query;
use super::rendering::{IncludeObjectPolicy, Rendering};
use super::reply::{self, ResponseOptions};
use super::session_channel::{Call, SessionSender};
use super::{body, component_status, documents, health, node_proxy, proxy, signer, upgrade, users};

/// Source: `--request-timeout`, 60 s.
const BODY_TIMEOUT: Duration = Duration::from_secs(60);

/// State shared by all connections.
pub struct ServerState {
    pub sender: SessionSender,
    /// The administrator's token.
    pub token: String,
    pub authority: Arc<Authority>,
}

/// The user of the client certificate of a connection.
#[derive(Clone)]
pub struct Peer(pub Option<Arc<User>>);

/// Handles one request. Errors become `Status` responses, such as 503 when no API server is available.
pub async fn handle(state: Arc<ServerState>, request: HttpRequest<Body>) -> Result<Response<Body>, Infallible> {
    let encoding = Encoding::json(&Query::parse(request.uri().query()), header_value(request.headers(), "user-agent"));
    Ok(route(&state, request).await.unwrap_or_else(|rejection| reply::status(&rejection, encoding)))
}

async fn route(state: &ServerState, request: HttpRequest<Body>) -> Result<Response<Body>, Box<Status>> {
    let peer = request.extensions().get::<Peer>().cloned().unwrap_or(Peer(None));
    let credentials = users::authenticate(request.headers(), peer.0.as_ref(), &state.token)?;
    let path = request.uri().path().to_owned();
    let query = Query::parse(request.uri().query());
    let Some(target) = path::parse(&path) else {
        let verb = request.method().as_str().to_ascii_lowercase();
        return nonresource(state, credentials, (&verb, &path), &query, request.headers()).await;
    };
    let resource_request = ResourceRequest { state, credentials, target, query };
    resource_request.handle(request).await
}

/// `/version`, `/healthz`, discovery, OpenAPI.
async fn nonresource(
    state: &ServerState,
    credentials: Credentials,
    (verb, path): (&str, &str),
    query: &Query,
    headers: &HeaderMap,
) -> Result<Response<Body>, Box<Status>> {
    let (verb, requested_path) = (verb.to_owned(), path.to_owned());
    let authorize = move |session: &Session| {
        session.cluster().authorize(&credentials, &Attributes::path(&credentials.user, &verb, &requested_path))
    };
    let decision = state.sender.read(authorize).await;
    decision.ok_or_else(session_gone)?.unwrap_or(Ok(()))?;
    let first = path.trim_matches('/').split('/').next().unwrap_or_default();
    if matches!(first, "healthz" | "livez" | "readyz") {
        let (path, query) = (path.to_owned(), query.clone());
        let health_result =
            state.sender.read(move |session| health::check(session, &path, &query)).await.ok_or_else(session_gone)?;
        return Ok(health::response(health_result));
    }
    let accept = header_value(headers, "accept").to_owned();
    let accepts_gzip = accepts_gzip(headers);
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
        let read_session = move |session: &Session| documents::find(session.cluster(), &path, &accept, encoding);
        state.sender.read(read_session).await.ok_or_else(session_gone)?
    };
    let Some(found) = found else { return Ok(not_found()) };
    Ok(reply::from_bytes(200, &found.content_type, found.bytes.to_vec(), accepts_gzip))
}

struct ResourceRequest<'e> {
    state: &'e ServerState,
    credentials: Credentials,
    target: ResourcePath,
    query: Query,
}

impl ResourceRequest<'_> {
    async fn handle(self, request: HttpRequest<Body>) -> Result<Response<Body>, Box<Status>> {
        if component_status::matches_path(&self.target) {
            let accept = Accept::parse(header_value(request.headers(), "accept"));
            let (sender, method) = (&self.state.sender, request.method());
            let response = component_status::handle(sender, self.credentials, &self.target, method, accept).await?;
            return response.ok_or_else(session_gone);
        }
        if node_proxy::matches_path(&self.target) {
            let (sender, method) = (&self.state.sender, request.method());
            return node_proxy::handle(sender, self.credentials, &self.target, method).await?.ok_or_else(session_gone);
        }
        if proxy::matches_path(&self.target) {
            let (parts, body) = request.into_parts();
            let bytes = to_bytes(body, body::BYTES_MAX).await.map_err(|_| too_large())?;
            let forwarded = proxy::forwarded_request(&parts.method, &parts.uri, &parts.headers, &bytes);
            let response =
                proxy::handle(&self.state.sender, self.credentials, &self.target, &parts.uri, forwarded).await?;
            return response.ok_or_else(session_gone);
        }
        let target = self.target.clone();
        let kind = self
            .state
            .sender
            .read(move |session| documents::resolve_kind(session.cluster(), &target))
            .await
            .ok_or_else(session_gone)?;
        let Some(kind) = kind else { return Ok(not_found()) };
        let Some(subresource) = path::subresource(&self.target.subresource) else { return Ok(not_found()) };
        let verb = self.verb(request.method())?;
        let response_options = self.response_options(kind, verb, subresource, request.headers())?;
        let agent = user_agent_name(header_value(request.headers(), "user-agent"));
        let content_type = header_value(request.headers(), "content-type").to_owned();
        if subresource.is_upgraded() || subresource == Subresource::Log && upgrade::is_websocket(request.headers()) {
            let parts = request.into_parts().0;
            let mut api_request = match self.build_request(kind, verb, subresource, &agent, &content_type, b"") {
                Ok(api_request) => api_request,
                Err(rejection) => return Err(self.prefer_auth_error(kind, verb, subresource, rejection).await),
            };
            // Without a WebSocket the request must have no effect, but a dry run still reports why it would be rejected.
            api_request.options.dry_run |= !upgrade::is_websocket(&parts.headers);
            let body = api_request.body.clone();
            let call = self.state.sender.call(api_request).await.ok_or_else(session_gone)?;
            let ports = self.query.all("ports").flat_map(|ports| ports.split(','));
            let ports = ports.filter_map(|port| port.parse().ok()).collect();
            return upgrade::handle(parts, call, &body, ports).await;
        }
        let bytes = match timeout(BODY_TIMEOUT, to_bytes(request.into_body(), body::BYTES_MAX)).await {
            Ok(bytes) => bytes.map_err(|_| too_large()),
            Err(_) => Err(too_slow()),
        };
        let api_request =
            bytes.and_then(|bytes| self.build_request(kind, verb, subresource, &agent, &content_type, &bytes));
        let api_request = match api_request {
            Ok(api_request) => api_request,
            Err(rejection) => return Err(self.prefer_auth_error(kind, verb, subresource, rejection).await),
        };
        let may_approve = subresource == Subresource::Approval && verb != Verb::Get && !api_request.options.dry_run;
        let mut call = self.state.sender.call(api_request).await.ok_or_else(session_gone)?;
        let first_reply = call.next().await.ok_or_else(session_gone)?;
        if may_approve
            && let CallAnswer::Outcome(Ok(response)) = &first_reply.response
            && let Some(Object::CertificateSigningRequest(request)) = response.object()
        {
            signer::sign_if_approved(request, &self.state.authority, &self.state.sender).await;
        }
        respond(first_reply, call, response_options)
    }

    /// For a malformed request, an authentication or authorization failure takes precedence over `rejection`.
    async fn prefer_auth_error(
        &self,
        kind: Kind,
        verb: Verb,
        subresource: Subresource,
        rejection: Box<Status>,
    ) -> Box<Status> {
        let (credentials, target) = (self.credentials.clone(), self.target.clone());
        let read_session = move |session: &Session| {
            let user = &credentials.user;
            let request = Request::new(user, &"".into(), verb, kind, target.namespace.as_str());
            let request = request.named(target.name.as_str()).part(subresource);
            session.cluster().authorize(&credentials, &Attributes::from_request(&request, user))
        };
        match self.state.sender.read(read_session).await {
            Some(Some(Err(first))) => first,
            _ => rejection,
        }
    }

    fn verb(&self, method: &Method) -> Result<Verb, Box<Status>> {
        let is_collection = self.target.name.is_empty();
        Ok(match *method {
            // Streams are requested with GET over a WebSocket, and with POST otherwise.
            _ if self.target.subresource == "log" => Verb::Get,
            Method::GET | Method::HEAD if self.target.is_watch || (is_collection && self.query.is_true("watch")) => {
                Verb::Watch
            }
            Method::GET | Method::HEAD if is_collection => Verb::List,
            Method::GET | Method::HEAD => Verb::Get,
            Method::POST => Verb::Create,
            Method::PUT => Verb::Update,
            Method::PATCH => Verb::Patch,
            Method::DELETE if is_collection => Verb::DeleteCollection,
            Method::DELETE => Verb::Delete,
            _ => {
                let message = "the server does not allow this method on the requested resource";
                return Err(Box::new(Status::new(405, Reason::MethodNotAllowed, message)));
            }
        })
    }

    fn response_options(
        &self,
        kind: Kind,
        verb: Verb,
        subresource: Subresource,
        headers: &HeaderMap,
    ) -> Result<ResponseOptions, Box<Status>> {
        let has_table =
            kind.is_stored() && matches!(subresource, Subresource::None | Subresource::Status | Subresource::Scale);
        let header = header_value(headers, "accept");
        let mut accept = if has_table { Accept::parse(header) } else { Accept::parse_without_tables(header)? };
        if accept.encoding == Encoding::Json {
            accept.encoding = Encoding::json(&self.query, header_value(headers, "user-agent"));
        }
        let include = IncludeObjectPolicy::parse(self.query.get("includeObject"));
        let info = kind.info();
        let is_requested =
            |(group, version): &(&str, &str)| *group == self.target.group && *version == self.target.version;
        let version = info.served().find(is_requested).unwrap_or((info.group, info.version));
        let rendering =
            Rendering { kind, version, representation: accept.representation, include, without_headers: false };
        Ok(ResponseOptions { accept, rendering, accepts_gzip: accepts_gzip(headers), verb })
    }

    fn build_request(
        &self,
        kind: Kind,
        verb: Verb,
        subresource: Subresource,
        agent: &str,
        content_type: &str,
        bytes: &[u8],
    ) -> Result<Request, Box<Status>> {
        let mut options = self.query.options(verb)?;
        let mut body = body::read(verb, subresource, &self.query, content_type, bytes, &mut options)?;
        if matches!(verb, Verb::Delete | Verb::DeleteCollection) {
            options.dry_run = body::is_dry_run(content_type, bytes).unwrap_or(options.dry_run);
        }
        let mut name = self.target.name.clone();
        if verb == Verb::Watch && !name.is_empty() {
            let given = options.field_selector.as_deref().map(|given| format!(",{given}")).unwrap_or_default();
            options.field_selector = Some(format!("metadata.name={name}{given}").into());
            name.clear();
        }
        if let (Verb::Create, ApiBody::Manifest(value)) = (verb, &mut body) {
            self.fill_namespace(kind, value);
        }
        Ok(Request {
            user: Arc::clone(&self.credentials.user),
            bearer: self.credentials.bearer.clone(),
            impersonate: self.credentials.impersonate.clone(),
            agent: agent.into(),
            verb,
            kind,
            namespace: self.target.namespace.as_str().into(),
            name: name.into(),
            subresource,
            body,
            options,
        })
    }

    /// Defaults `metadata.namespace` to the namespace in the URL.
    fn fill_namespace(&self, kind: Kind, value: &mut serde_json::Value) {
        if !kind.is_namespaced() {
            return;
        }
        if let Some(meta) = value.get_mut("metadata").and_then(serde_json::Value::as_object_mut) {
            meta.entry("namespace").or_insert_with(|| self.target.namespace.as_str().into());
        }
    }
}

/// Replies after the first are streamed.
fn respond(
    first_reply: ExternalMessage,
    call: Call,
    response_options: ResponseOptions,
) -> Result<Response<Body>, Box<Status>> {
    match first_reply.response {
        CallAnswer::Outcome(Err(rejection)) if rejection.is(Reason::NoConnection) => Err(unavailable(&rejection)),
        CallAnswer::Outcome(Ok(response)) => match response.payload {
            Payload::Watching => Ok(reply::watch(call, response_options)),
            Payload::Stream(chunk) => Ok(reply::log(&chunk.stdout, chunk.exit_code.is_some(), call)),
            _ => Ok(reply::outcome(&Ok(response), &response_options, first_reply.at)),
        },
        CallAnswer::Outcome(outcome) => Ok(reply::outcome(&outcome, &response_options, first_reply.at)),
        CallAnswer::Stream(chunk) => Ok(reply::log(&chunk.stdout, chunk.exit_code.is_some(), call)),
        CallAnswer::Watch(_) | CallAnswer::WatchClosed(_) | CallAnswer::Forwarded { .. } => Err(session_gone()),
    }
}

fn header_value<'h>(headers: &'h HeaderMap, name: &str) -> &'h str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
}

fn accepts_gzip(headers: &HeaderMap) -> bool {
    header_value(headers, "accept-encoding").split(',').any(|one| one.trim().starts_with("gzip"))
}

/// The User-Agent up to the first `/`, as used for field managers. Source: `apiserver/pkg/endpoints/handlers/create.go`,
/// `prefixFromUserAgent`.
fn user_agent_name(header: &str) -> String {
    let name: String =
        header.split('/').next().unwrap_or_default().chars().filter(|c| !c.is_control()).take(128).collect();
    if name.is_empty() { "unknown".to_owned() } else { name }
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
fn session_gone() -> Box<Status> {
    Box::new(Status::new(503, Reason::ServiceUnavailable, "the cluster that was asked is gone; ask again"))
}

/// The load balancer has no API server available.
fn unavailable(why: &Status) -> Box<Status> {
    Box::new(Status::new(503, Reason::ServiceUnavailable, why.message.clone()))
}
