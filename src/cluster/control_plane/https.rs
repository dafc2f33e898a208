//! The API for programs in the cluster, such as `curl https://kubernetes` with the token of a Pod.
//!
//! **Not modelled.** Watches, streams, proxies, OpenAPI and impersonation, which return 501.

use std::sync::Arc;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::accept::{Accept, Encoding, Representation};
use podlab_apiserver::endpoints::path;
use podlab_apiserver::endpoints::query::Query;
use podlab_apiserver::endpoints::rendering::{IncludeObjectPolicy, Rendering};
use podlab_apiserver::endpoints::route::Route;
use podlab_apiserver::{CallId, Credentials, Reason, Request, Status, User, Verb};
use podlab_client::Incoming;
use podlab_engine::{CauseId, SimDuration, SortedMap};
use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse, OutgoingResult};

use crate::actor::{ActorId, Role};
use crate::control_plane::discovery;
use crate::index::ControlPlaneIndex;
use crate::networking::traffic::Origin;
use crate::state::Cluster;

/// Names that the certificate of every API server has. Source: kubeadm,
/// `cmd/kubeadm/app/util/pkiutil/pki_helpers.go`.
pub(crate) const CERTIFICATE_NAMES: [&str; 5] = [
    "kubernetes",
    "kubernetes.default",
    "kubernetes.default.svc",
    "kubernetes.default.svc.cluster.local",
    "10.96.0.1",
];
const TEXT: &str = "text/plain; charset=utf-8";

#[derive(Clone, Debug, Default)]
pub(crate) struct HttpsClients {
    /// One actor beside each server stands for all the programs that connect to it.
    actors: SortedMap<ControlPlaneIndex, ActorId>,
    waiting: SortedMap<(ActorId, CallId), (Connection, Format)>,
}

#[derive(Clone, Copy, Debug)]
struct Connection {
    server: ControlPlaneIndex,
    origin: Origin,
    round_trip: SimDuration,
}

#[derive(Clone, Copy, Debug)]
struct Format {
    accept: Accept,
    rendering: Rendering,
    verb: Verb,
}

impl HttpsClients {
    pub(crate) fn includes(&self, actor: ActorId) -> bool {
        self.actors.values().any(|known| *known == actor)
    }
}

impl Cluster {
    pub(crate) fn serve_https(
        &mut self,
        server: ControlPlaneIndex,
        origin: Origin,
        request: &HttpRequest,
        round_trip: SimDuration,
        cause: CauseId,
    ) {
        if request.tls.is_none() {
            // Source: Go's `net/http/server.go`.
            let body = b"Client sent an HTTP request to an HTTPS server.\n".as_slice().into();
            return self.send_result(
                origin,
                OutgoingResult::Http(HttpResponse::plain(400, Vec::new(), body)),
                round_trip,
            );
        }

        let connection = Connection { server, origin, round_trip };
        let (path, query) = request.path.split_once('?').unwrap_or((&request.path, ""));
        let query = Query::parse(Some(query));
        let user_agent = header(request, "user-agent").to_owned();
        let encoding = Encoding::json(&query, &user_agent);

        let Some(target) = path::parse(path) else {
            let result = self.serve_document(request, path, encoding);
            return self.send_https(connection, result.unwrap_or_else(|it| failure(&it, encoding)));
        };

        let route = Route { credentials: credentials(request), target, query, user_agent };
        match self.api_request(&route, request) {
            Ok((request, format)) => {
                let actor = self.https_actor(server);
                let call_id = self.send_as(actor, cause, request);
                let clients = &mut self.control_plane.https_clients;
                clients.waiting.insert((actor, call_id), (connection, format));
            }
            Err(status) => self.send_https(connection, failure(&status, encoding)),
        }
    }

    pub(crate) fn finish_https(&mut self, actor: ActorId, incoming: Option<Incoming>) {
        let Some(Incoming::Response { ticket: call_id, outcome }) = incoming else { return };
        let Some((connection, format)) =
            self.control_plane.https_clients.waiting.remove(&(actor, call_id))
        else {
            return;
        };

        match outcome {
            Ok(answer) => {
                let body = format
                    .accept
                    .encoding
                    .encode(&format.rendering.payload(&answer.payload, self.now));
                self.send_https(
                    connection,
                    response(
                        answer.http_status(format.verb),
                        format.accept.content_type(),
                        body.as_bytes(),
                    ),
                );
            }
            Err(status) if status.is(Reason::NoConnection) => {
                self.send_result(connection.origin, OutgoingResult::Reset, connection.round_trip)
            }
            Err(status) => self.send_https(connection, failure(&status, format.accept.encoding)),
        }
    }

    fn serve_document(
        &self,
        request: &HttpRequest,
        path: &str,
        encoding: Encoding,
    ) -> Result<HttpResponse, Box<Status>> {
        if matches!(path, "/healthz" | "/livez" | "/readyz") {
            return Ok(response(200, TEXT, b"ok"));
        }

        let credentials = credentials(request);
        let verb = request.method.to_ascii_lowercase();
        self.authorize(&credentials, &Attributes::path(&credentials.user, &verb, path))
            .unwrap_or(Ok(()))?;

        match discovery::find(self, path, header(request, "accept"), encoding) {
            Some(document) => Ok(response(200, &document.content_type, &document.bytes)),
            None if path.starts_with("/openapi/") => Err(not_modelled("OpenAPI")),
            None => Ok(response(404, TEXT, b"404 page not found\n")),
        }
    }

    fn api_request(
        &self,
        route: &Route,
        request: &HttpRequest,
    ) -> Result<(Request, Format), Box<Status>> {
        let verb = route.verb(&request.method)?;
        let subresource = path::subresource(&route.target.subresource);
        if verb == Verb::Watch
            || route.target.subresource == "proxy"
            || subresource.is_some_and(|it| it.is_stream())
        {
            return Err(not_modelled("a watch, stream or proxy"));
        }
        if !header(request, "impersonate-user").is_empty() {
            return Err(not_modelled("impersonation"));
        }

        let Some((kind, subresource)) =
            discovery::resolve_kind(self, &route.target).zip(subresource)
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

    fn https_actor(&mut self, server: ControlPlaneIndex) -> ActorId {
        let known = self.control_plane.https_clients.actors.get(&server).copied();
        let host = Arc::clone(&self.control_plane[server].name);
        let actor = known.unwrap_or_else(|| {
            self.add_actor(Role::External, "a program in a Pod", "client", &host, "", &[])
        });

        self.control_plane.https_clients.actors.insert(server, actor);
        self.actors[actor].is_up = true;
        self.actors[actor].server = Some(server);
        actor
    }

    fn send_https(&mut self, connection: Connection, response: HttpResponse) {
        let server = &*self.control_plane[connection.server].name;
        let address = crate::nodes::hardware::control_plane_address(connection.server).to_string();
        let names = CERTIFICATE_NAMES
            .iter()
            .copied()
            .chain([server, &address])
            .map(str::to_owned)
            .collect();
        let subject = "CN=kube-apiserver".to_owned();
        let issuer = "CN=kubernetes".to_owned();
        let certificate = Some(Arc::new(Certificate {
            subject,
            issuer,
            names,
            valid: (0, self.pki.serving_expiry(connection.server)),
        }));

        self.send_result(
            connection.origin,
            OutgoingResult::Http(HttpResponse { certificate, ..response }),
            connection.round_trip,
        );
    }
}

/// The last value, so that a header from the command line replaces the tool's own.
fn header<'r>(request: &'r HttpRequest, name: &str) -> &'r str {
    request
        .headers
        .iter()
        .rfind(|(known, _)| known.eq_ignore_ascii_case(name))
        .map_or("", |(_, value)| value.trim())
}

fn credentials(request: &HttpRequest) -> Credentials {
    let bearer = header(request, "authorization").strip_prefix("Bearer ").map(Arc::from);
    let user = if bearer.is_some() { User::default() } else { User::anonymous() };
    Credentials { user: Arc::new(user), bearer, impersonate: None }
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
