// Written by generate.py.

mod wire {
    use podlab::wire::{accept as _, authority as _, bare as _, body as _, component_status as _, discovery as _, documents as _, framing as _, gate as _, handler as _, health as _, http1 as _, http_server as _, identity as _, kubeconfig as _, lingering as _, links as _, log_socket as _, node_proxy as _, openapi as _, path as _, port_forward as _, protobuf as _, proxy as _, query as _, remote_command as _, rendering as _, reply as _, server as _, serving as _, session_channel as _, signer as _, site as _, spdy as _, token_key as _, transport as _, upgrade as _, users as _};
}

mod wire__accept {
    use podlab::wire::accept::{Accept as _, Encoding as _, Representation as _};
    use podlab::apiserver::Status;
    use podlab::wire::accept::Accept;
    use podlab::wire::accept::Encoding;
    use podlab::wire::accept::Representation;
    use podlab::wire::query::Query;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(it: Representation) { match it { Representation::Object | Representation::Table | Representation::Metadata => () } } };
    const _: () = { fn f() { implements!(Representation: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: Encoding) { match it { Encoding::Json | Encoding::IndentedJson | Encoding::Yaml => () } } };
    const _: () = { fn f(a0: &Query, a1: &str) -> Encoding { Encoding::json(a0, a1) } };
    const _: () = { fn f(a0: Encoding, a1: &Value) -> String { Encoding::encode(a0, a1) } };
    const _: () = { fn f() { implements!(Encoding: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(representation: Representation, encoding: Encoding) -> Accept { Accept { representation, encoding } } };
    const _: () = { fn f(a0: &str) -> Accept { Accept::parse(a0) } };
    const _: () = { fn f(a0: &str) -> Result<Accept, Box<Status>> { Accept::parse_without_tables(a0) } };
    const _: () = { fn f(a0: Accept) -> &'static str { Accept::content_type(a0) } };
    const _: () = { fn f() { implements!(Accept: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod wire__authority {
    use podlab::wire::authority::{Authority as _};
    use podlab::wire::authority::Authority;
    const _: () = { fn f() { implements!(Authority: Send + Sync) } };
}

mod wire__bare {
    use podlab::wire::bare::{ClusterFile as _, ClusterFileError as _, DEFAULT_IMAGES as _, NodeLine as _, read as _, scenario as _};
    use podlab::cluster::Addon;
    use podlab::cluster::ClusterSpec;
    use podlab::cluster::KubeletConfiguration;
    use podlab::cluster::NodePool;
    use podlab::scenario::LoadError;
    use podlab::scenario::Scenario;
    use podlab::wire::bare::ClusterFile;
    use podlab::wire::bare::ClusterFileError;
    use podlab::wire::bare::NodeLine;
    use serde::de::Deserialize;
    use serde_json::Value;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(nodes: Vec<NodeLine>, addons: Vec<Addon>) -> ClusterFile { ClusterFile { nodes, addons } } };
    const _: () = { fn f() { implements!(ClusterFile: Send + Sync + Clone + Debug + Deserialize<'static>) } };
    const _: () = { fn f(name: String, count: Option<u32>, cpu: Option<Value>, memory: Option<Value>, pods: Option<Value>, labels: BTreeMap<String, String>, taints: Vec<String>, images: Option<Vec<String>>, kubelet: Option<KubeletConfiguration>) -> NodeLine { NodeLine { name, count, cpu, memory, pods, labels, taints, images, kubelet } } };
    const _: () = { fn f() { implements!(NodeLine: Send + Sync + Clone + Debug + Deserialize<'static>) } };
    const _: [&str; 1] = podlab::wire::bare::DEFAULT_IMAGES;
    const _: () = { fn f(it: ClusterFileError) { match it { ClusterFileError::Yaml { .. } | ClusterFileError::Content { .. } | ClusterFileError::Scenario { .. } => () } } };
    const _: () = { fn f(a0: String) -> ClusterFileError { ClusterFileError::Yaml(a0) } };
    const _: () = { fn f(a0: LoadError) -> ClusterFileError { ClusterFileError::Content(a0) } };
    const _: () = { fn f(a0: LoadError) -> ClusterFileError { ClusterFileError::Scenario(a0) } };
    const _: () = { fn f() { implements!(ClusterFileError: Send + Sync + Debug + Error + Display + From<LoadError>) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Result<(Vec<NodePool>, Vec<Addon>), ClusterFileError> { podlab::wire::bare::read(a0, a1) } };
    const _: () = { fn f(a0: &ClusterSpec) -> Result<Scenario, ClusterFileError> { podlab::wire::bare::scenario(a0) } };
}

mod wire__body {
    use podlab::wire::body::{BYTES_MAX as _, is_dry_run as _, object_name as _, read as _};
    use podlab::apiserver::Body;
    use podlab::apiserver::Options;
    use podlab::apiserver::Status;
    use podlab::apiserver::Subresource;
    use podlab::apiserver::Verb;
    use podlab::wire::query::Query;
    const _: usize = podlab::wire::body::BYTES_MAX;
    const _: () = { fn f(a0: Verb, a1: Subresource, a2: &Query, a3: &str, a4: &[u8], a5: &mut Options) -> Result<Body, Box<Status>> { podlab::wire::body::read(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f(a0: &str, a1: &[u8]) -> Result<String, Box<Status>> { podlab::wire::body::object_name(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &[u8]) -> Option<bool> { podlab::wire::body::is_dry_run(a0, a1) } };
}

mod wire__component_status {
    use podlab::wire::component_status::{handle as _, matches_path as _};
    use axum::body::Body;
    use axum::http::Method;
    use axum::http::Response;
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Status;
    use podlab::wire::accept::Accept;
    use podlab::wire::path::ResourcePath;
    use podlab::wire::session_channel::SessionSender;
    const _: () = { fn f(a0: &ResourcePath) -> bool { podlab::wire::component_status::matches_path(a0) } };
    const _: () = { async fn f(a0: &SessionSender, a1: Credentials, a2: &ResourcePath, a3: &Method, a4: Accept) -> Result<Option<Response<Body>>, Box<Status>> { podlab::wire::component_status::handle(a0, a1, a2, a3, a4).await } };
}

mod wire__discovery {
    use podlab::wire::discovery::{AGGREGATED as _, Catalog as _, GIT_VERSION as _, Group as _, Resource as _, SubresourceInfo as _, aggregated_apis as _, aggregated_core as _, group as _, groups as _, is_aggregated as _, resources as _, version as _, versions as _};
    use podlab::model::Kind;
    use podlab::model::version::Version;
    use podlab::wire::discovery::Catalog;
    use podlab::wire::discovery::Group;
    use podlab::wire::discovery::Resource;
    use podlab::wire::discovery::SubresourceInfo;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: &str = podlab::wire::discovery::AGGREGATED;
    const _: () = { fn f(a0: &Catalog) -> Value { podlab::wire::discovery::aggregated_apis(a0) } };
    const _: () = { fn f(a0: &Catalog) -> Value { podlab::wire::discovery::aggregated_core(a0) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::wire::discovery::is_aggregated(a0) } };
    const _: () = { fn f(core: Group, named: Vec<Group>) -> Catalog { Catalog { core, named } } };
    const _: () = { fn f() -> &'static Catalog { Catalog::built_in() } };
    const _: () = { fn f(a0: impl IntoIterator<Item = Resource>) -> Catalog { Catalog::with_custom(a0) } };
    const _: () = { fn f<'this>(a0: &'this Catalog, a1: &str) -> Option<&'this Group> { Catalog::group(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Catalog, a1: &str, a2: &str) -> Option<&'this [Resource]> { Catalog::resources(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Catalog) -> impl Iterator<Item = (&'this Group, &'this str, &'this [Resource])> { Catalog::versions(a0) } };
    const _: () = { fn f() { implements!(Catalog: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(name: String, versions: Vec<(String, Vec<Resource>)>) -> Group { Group { name, versions } } };
    const _: () = { fn f<'this>(a0: &'this Group, a1: &str) -> String { Group::api_version(a0, a1) } };
    const _: () = { fn f() { implements!(Group: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Catalog, a1: &str) -> Option<Value> { podlab::wire::discovery::group(a0, a1) } };
    const _: () = { fn f(a0: &Catalog) -> Value { podlab::wire::discovery::groups(a0) } };
    const _: () = { fn f(a0: &Catalog, a1: &str, a2: &str) -> Option<Value> { podlab::wire::discovery::resources(a0, a1, a2) } };
    const _: () = { fn f(a0: &Catalog, a1: &str) -> Value { podlab::wire::discovery::versions(a0, a1) } };
    const _: () = { fn f(group: String, version: String, kind: String, list_kind: String, plural: String, singular: String, short_names: Vec<String>, is_namespaced: bool, categories: Vec<String>, verbs: Vec<&'static str>, storage_gvk: Option<String>, subresources: Vec<SubresourceInfo>) -> Resource { Resource { group, version, kind, list_kind, plural, singular, short_names, is_namespaced, categories, verbs, storage_gvk, subresources } } };
    const _: () = { fn f() -> impl Iterator<Item = Resource> { Resource::built_in() } };
    const _: () = { fn f(a0: &[Kind]) -> Vec<Resource> { Resource::from_kinds(a0) } };
    const _: () = { fn f(a0: &str, a1: &str, a2: &str, a3: &str, a4: bool) -> Resource { Resource::custom(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Resource) -> String { Resource::api_version(a0) } };
    const _: () = { fn f<'this>(a0: &'this Resource) -> impl Iterator<Item = (String, Option<&'this SubresourceInfo>)> { Resource::paths(a0) } };
    const _: () = { fn f() { implements!(Resource: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: &'static str, group_version: Option<(&'static str, &'static str)>, kind: Option<&'static str>, verbs: &'static [&'static str]) -> SubresourceInfo { SubresourceInfo { name, group_version, kind, verbs } } };
    const _: () = { fn f(a0: &'static str) -> SubresourceInfo { SubresourceInfo::named(a0) } };
    const _: () = { fn f() { implements!(SubresourceInfo: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: &str = podlab::wire::discovery::GIT_VERSION;
    const _: () = { fn f(a0: Version) -> String { podlab::wire::discovery::version(a0) } };
}

mod wire__documents {
    use podlab::wire::documents::{Document as _, custom_kinds as _, find as _, openapi as _, resolve_kind as _};
    use podlab::cluster::discovery::Document;
    use podlab::model::Kind;
    const _: () = { fn f(a0: Vec<Kind>, a1: &str, a2: &str) -> Option<Document> { podlab::wire::documents::openapi(a0, a1, a2) } };
}

mod wire__framing {
    use podlab::wire::framing::{ClientEvent as _, Framing as _};
    use podlab::wire::framing::ClientEvent;
    use podlab::wire::framing::Framing;
    use podlab::wire::spdy::Reader;
    use podlab::wire::spdy::SpdyError;
    use podlab::wire::spdy::Writer;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f(it: ClientEvent) { match it { ClientEvent::Opened { .. } | ClientEvent::Data { .. } | ClientEvent::Reset { .. } => () } } };
    const _: () = { fn f(stream: u32, error_stream: u32, port: u16, is_ended: bool) -> ClientEvent { ClientEvent::Opened { stream, error_stream, port, is_ended } } };
    const _: () = { fn f(stream: u32, bytes: Vec<u8>, is_ended: bool) -> ClientEvent { ClientEvent::Data { stream, bytes, is_ended } } };
    const _: () = { fn f(a0: u32) -> ClientEvent { ClientEvent::Reset(a0) } };
    const _: () = { fn f() { implements!(ClientEvent: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Framing) { match it { Framing::Spdy { .. } | Framing::Channels { .. } => () } } };
    const _: () = { fn f(reader: Box<Reader>, writer: Writer, waiting: BTreeMap<String, u32>) -> Framing { Framing::Spdy { reader, writer, waiting } } };
    const _: () = { fn f(a0: Vec<u16>) -> Framing { Framing::Channels(a0) } };
    const _: () = { fn f() -> Framing { Framing::spdy() } };
    const _: () = { fn f<'this>(a0: &'this Framing) -> bool { Framing::ends_with_its_connections(a0) } };
    const _: () = { fn f<'this>(a0: &'this Framing, a1: &mut Vec<Vec<u8>>) -> Vec<ClientEvent> { Framing::handshake(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Framing, a1: &[u8], a2: &mut Vec<Vec<u8>>) -> Result<Vec<ClientEvent>, SpdyError> { Framing::decode(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Framing, a1: u32, a2: &[u8], a3: bool, a4: &mut Vec<Vec<u8>>) { Framing::encode(a0, a1, a2, a3, a4) } };
    const _: () = { fn f() { implements!(Framing: Send + Sync) } };
}

mod wire__gate {
    use podlab::wire::gate::{Door as _, Gate as _, open as _};
}

mod wire__handler {
    use podlab::wire::handler::{Peer as _, ServerState as _, handle as _};
    use axum::body::Body;
    use axum::http::Request;
    use axum::http::Response;
    use podlab::apiserver::User;
    use podlab::wire::authority::Authority;
    use podlab::wire::handler::Peer;
    use podlab::wire::handler::ServerState;
    use podlab::wire::session_channel::SessionSender;
    use std::convert::Infallible;
    use std::sync::Arc;
    const _: () = { fn f(sender: SessionSender, token: String, authority: Arc<Authority>) -> ServerState { ServerState { sender, token, authority } } };
    const _: () = { fn f() { implements!(ServerState: Send + Sync) } };
    const _: () = { fn f(a0: Option<Arc<User>>) -> Peer { Peer(a0) } };
    const _: () = { fn f() { implements!(Peer: Send + Sync + Clone) } };
    const _: () = { async fn f(a0: Arc<ServerState>, a1: Request<Body>) -> Result<Response<Body>, Infallible> { podlab::wire::handler::handle(a0, a1).await } };
}

mod wire__health {
    use podlab::wire::health::{check as _, response as _};
    use axum::body::Body;
    use axum::http::Response;
    use axum::http::StatusCode;
    use podlab::session::Session;
    use podlab::wire::query::Query;
    const _: () = { fn f(a0: &Session, a1: &str, a2: &Query) -> (StatusCode, String) { podlab::wire::health::check(a0, a1, a2) } };
    const _: () = { fn f(a0: (StatusCode, String)) -> Response<Body> { podlab::wire::health::response(a0) } };
}

mod wire__http1 {
    use podlab::wire::http1::{Parsed as _, parse as _, write as _};
    use podlab::cluster::ForwardedRequest;
    use podlab::machine::HttpResponse;
    use podlab::wire::http1::Parsed;
    use std::fmt::Debug;
    const _: () = { fn f(it: Parsed) { match it { Parsed::Request { .. } | Parsed::Incomplete | Parsed::NotHttp => () } } };
    const _: () = { fn f(request: ForwardedRequest, length: usize, closes: bool) -> Parsed { Parsed::Request { request, length, closes } } };
    const _: () = { fn f() { implements!(Parsed: Send + Sync + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &[u8]) -> Parsed { podlab::wire::http1::parse(a0) } };
    const _: () = { fn f(a0: &HttpResponse, a1: bool, a2: bool) -> Vec<u8> { podlab::wire::http1::write(a0, a1, a2) } };
}

mod wire__http_server {
    use podlab::wire::http_server::{Handler as _, Stream as _, accept as _, serve_connection as _, spawn as _};
    use axum::body::Body;
    use axum::http::Request;
    use axum::http::Response;
    use futures_util::future::BoxFuture;
    use hyper_util::rt::TokioExecutor;
    use hyper_util::server::conn::auto::Builder;
    use podlab::wire::http_server::Handler;
    use podlab::wire::http_server::Stream;
    use std::net::SocketAddr;
    use tokio::net::TcpListener;
    use tokio::net::TcpStream;
    const _: () = { fn f(_: &dyn Stream) {  } };
    const _: () = { fn f(it: *mut Handler) -> *mut (Box<dyn Fn(Request<Body>) -> BoxFuture<'static, Response<Body>> + Send>) { it } };
    const _: () = { fn f(a0: BoxFuture<'static, ()>) { podlab::wire::http_server::spawn(a0) } };
    const _: () = { async fn f(a0: &TcpListener) -> (TcpStream, SocketAddr) { podlab::wire::http_server::accept(a0).await } };
    const _: () = { fn f(a0: Builder<TokioExecutor>, a1: Box<dyn Stream>, a2: Handler) -> BoxFuture<'static, ()> { podlab::wire::http_server::serve_connection(a0, a1, a2) } };
}

mod wire__identity {
    use podlab::wire::identity::{ADMIN as _, ADMIN_GROUPS as _, Identity as _, IdentityError as _};
    use podlab::wire::authority::Authority;
    use podlab::wire::identity::Identity;
    use podlab::wire::identity::IdentityError;
    use rcgen::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::net::IpAddr;
    use std::sync::Arc;
    use tokio_rustls::rustls::ServerConfig;
    const _: &str = podlab::wire::identity::ADMIN;
    const _: [&str; 2] = podlab::wire::identity::ADMIN_GROUPS;
    const _: () = { fn f(ca: String, client_certificate: String, client_key: String, token: String, tls: Arc<ServerConfig>, authority: Arc<Authority>) -> Identity { Identity { ca, client_certificate, client_key, token, tls, authority } } };
    const _: () = { fn f(a0: IpAddr) -> Result<Identity, IdentityError> { Identity::new(a0) } };
    const _: () = { fn f() { implements!(Identity: Send + Sync) } };
    const _: () = { fn f(it: IdentityError) { match it { IdentityError::Certificate { .. } | IdentityError::Tls { .. } | IdentityError::Random { .. } => () } } };
    const _: () = { fn f(a0: Error) -> IdentityError { IdentityError::Certificate(a0) } };
    const _: () = { fn f(a0: String) -> IdentityError { IdentityError::Tls(a0) } };
    const _: () = { fn f(a0: getrandom::Error) -> IdentityError { IdentityError::Random(a0) } };
    const _: () = { fn f() { implements!(IdentityError: Send + Sync + Debug + std::error::Error + Display + From<Error>) } };
}

mod wire__kubeconfig {
    use podlab::wire::kubeconfig::{text as _, write as _};
    use podlab::wire::identity::Identity;
    use std::path::Path;
    const _: () = { fn f(a0: &Identity, a1: &str) -> String { podlab::wire::kubeconfig::text(a0, a1) } };
    const _: () = { fn f(a0: &Path, a1: &str) -> std::io::Result<()> { podlab::wire::kubeconfig::write(a0, a1) } };
}

mod wire__lingering {
    use podlab::wire::lingering::{Lingering as _};
    use podlab::wire::lingering::Lingering;
    use std::marker::Unpin;
    use tokio::io::AsyncRead;
    use tokio::io::AsyncWrite;
    const _: () = { fn f<S>(a0: S) -> Lingering<S> { <Lingering<S>>::new(a0) } };
    const _: () = { fn f<S: AsyncRead + Unpin>() where S: 'static { fn check<S: AsyncRead + Unpin, Checked: ?Sized + AsyncRead>() where S: 'static {} check::<S, Lingering<S>>() } };
    const _: () = { fn f<S: AsyncRead + AsyncWrite + Unpin>() where S: 'static { fn check<S: AsyncRead + AsyncWrite + Unpin, Checked: ?Sized + AsyncWrite>() where S: 'static {} check::<S, Lingering<S>>() } };
}

mod wire__links {
    use podlab::wire::links::{rewrite_html as _, rewrite_url as _};
    const _: () = { fn f(a0: &str, a1: &str) -> String { podlab::wire::links::rewrite_url(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &str) -> String { podlab::wire::links::rewrite_html(a0, a1) } };
}

mod wire__log_socket {
    use podlab::wire::log_socket::{relay as _};
    use axum::extract::ws::WebSocket;
    use podlab::apiserver::StreamChunk;
    use podlab::wire::session_channel::Call;
    const _: () = { async fn f(a0: WebSocket, a1: Call, a2: StreamChunk, a3: bool) { podlab::wire::log_socket::relay(a0, a1, a2, a3).await } };
}

mod wire__node_proxy {
    use podlab::wire::node_proxy::{handle as _, matches_path as _};
    use axum::body::Body;
    use axum::http::Method;
    use axum::http::Response;
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Status;
    use podlab::wire::path::ResourcePath;
    use podlab::wire::session_channel::SessionSender;
    const _: () = { fn f(a0: &ResourcePath) -> bool { podlab::wire::node_proxy::matches_path(a0) } };
    const _: () = { async fn f(a0: &SessionSender, a1: Credentials, a2: &ResourcePath, a3: &Method) -> Result<Option<Response<Body>>, Box<Status>> { podlab::wire::node_proxy::handle(a0, a1, a2, a3).await } };
}

mod wire__openapi {
    use podlab::wire::openapi::{Document as _, Documents as _, SWAGGER_PROTOBUF as _, SWAGGER_PROTOBUF_CONTENT_TYPE as _, custom as _, swagger as _, swagger_protobuf as _};
    use podlab::wire::discovery::Resource;
    use podlab::wire::openapi::Document;
    use podlab::wire::openapi::Documents;
    use serde_json::Value;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: &[(Resource, Value)]) -> Document { podlab::wire::openapi::custom(a0) } };
    const _: () = { fn f(body: Arc<[u8]>, hash: String) -> Document { Document { body, hash } } };
    const _: () = { fn f(a0: &Value) -> Document { Document::new(a0) } };
    const _: () = { fn f() { implements!(Document: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f() -> &'static Documents { Documents::built_in() } };
    const _: () = { fn f(a0: Documents, a1: &str, a2: Document) -> Documents { Documents::with(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Documents, a1: &str) -> Option<&'this Document> { Documents::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Documents) -> Value { Documents::index(a0) } };
    const _: () = { fn f() { implements!(Documents: Send + Sync + Clone + Debug + Default) } };
    const _: &str = podlab::wire::openapi::SWAGGER_PROTOBUF;
    const _: &str = podlab::wire::openapi::SWAGGER_PROTOBUF_CONTENT_TYPE;
    const _: () = { fn f(a0: &[(Resource, Value)]) -> Document { podlab::wire::openapi::swagger_protobuf(a0) } };
    const _: () = { fn f(a0: &[(Resource, Value)]) -> Document { podlab::wire::openapi::swagger(a0) } };
}

mod wire__path {
    use podlab::wire::path::{ResourcePath as _, parse as _, percent_decode as _, subresource as _};
    use podlab::apiserver::Subresource;
    use podlab::wire::path::ResourcePath;
    use std::fmt::Debug;
    const _: () = { fn f(group: String, version: String, resource: String, namespace: String, name: String, subresource: String, rest: String, is_watch: bool) -> ResourcePath { ResourcePath { group, version, resource, namespace, name, subresource, rest, is_watch } } };
    const _: () = { fn f() { implements!(ResourcePath: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str) -> Option<ResourcePath> { podlab::wire::path::parse(a0) } };
    const _: () = { fn f(a0: &str) -> Option<Subresource> { podlab::wire::path::subresource(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::wire::path::percent_decode(a0) } };
}

mod wire__port_forward {
    use podlab::wire::port_forward::{relay as _};
    use podlab::wire::framing::Framing;
    use podlab::wire::session_channel::Call;
    use podlab::wire::transport::Transport;
    const _: () = { async fn f(a0: impl Into<Transport>, a1: Call, a2: Framing) { podlab::wire::port_forward::relay(a0, a1, a2).await } };
}

mod wire__protobuf {
    use podlab::wire::protobuf::{DecodeError as _, MEDIA_TYPE as _, decode as _};
    use podlab::wire::protobuf::DecodeError;
    use serde_json::Value;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: DecodeError) { match it { DecodeError::NotProtobuf | DecodeError::Truncated | DecodeError::Overflow | DecodeError::IllegalTag { .. } | DecodeError::WrongWireType { .. } | DecodeError::MissingKind | DecodeError::MissingVersion | DecodeError::UnknownKind { .. } | DecodeError::Encoding { .. } | DecodeError::TooDeep | DecodeError::Year | DecodeError::Json { .. } => () } } };
    const _: () = { fn f(number: u64, wire_type: u64) -> DecodeError { DecodeError::IllegalTag { number, wire_type } } };
    const _: () = { fn f(wire_type: u64, field: &'static str) -> DecodeError { DecodeError::WrongWireType { wire_type, field } } };
    const _: () = { fn f(api_version: String, kind: String) -> DecodeError { DecodeError::UnknownKind { api_version, kind } } };
    const _: () = { fn f(a0: String) -> DecodeError { DecodeError::Encoding(a0) } };
    const _: () = { fn f(a0: String) -> DecodeError { DecodeError::Json(a0) } };
    const _: () = { fn f() { implements!(DecodeError: Send + Sync + Clone + Debug + Error + Display + PartialEq + Eq) } };
    const _: &str = podlab::wire::protobuf::MEDIA_TYPE;
    const _: () = { fn f(a0: &[u8]) -> Result<Value, DecodeError> { podlab::wire::protobuf::decode(a0) } };
}

mod wire__proxy {
    use podlab::wire::proxy::{forwarded_request as _, handle as _, matches_path as _};
    use axum::body::Body;
    use axum::http::HeaderMap;
    use axum::http::Method;
    use axum::http::Response;
    use axum::http::Uri;
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Status;
    use podlab::cluster::ForwardedRequest;
    use podlab::wire::path::ResourcePath;
    use podlab::wire::session_channel::SessionSender;
    const _: () = { fn f(a0: &ResourcePath) -> bool { podlab::wire::proxy::matches_path(a0) } };
    const _: () = { async fn f(a0: &SessionSender, a1: Credentials, a2: &ResourcePath, a3: &Uri, a4: ForwardedRequest) -> Result<Option<Response<Body>>, Box<Status>> { podlab::wire::proxy::handle(a0, a1, a2, a3, a4).await } };
    const _: () = { fn f(a0: &Method, a1: &Uri, a2: &HeaderMap, a3: &[u8]) -> ForwardedRequest { podlab::wire::proxy::forwarded_request(a0, a1, a2, a3) } };
}

mod wire__query {
    use podlab::wire::query::{Query as _, propagation as _};
    use podlab::apiserver::DeleteOptions;
    use podlab::apiserver::ExecOptions;
    use podlab::apiserver::LogOptions;
    use podlab::apiserver::Options;
    use podlab::apiserver::Propagation;
    use podlab::apiserver::Status;
    use podlab::apiserver::Verb;
    use podlab::wire::path::ResourcePath;
    use podlab::wire::query::Query;
    use std::fmt::Debug;
    const _: () = { fn f(a0: Option<&str>) -> Query { Query::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Query, a1: &str) -> Option<&'this str> { Query::get(a0, a1) } };
    const _: () = { fn f<'a>(a0: &'a Query, a1: &'a str) -> impl Iterator<Item = &'a str> { Query::all(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Query, a1: &str) -> bool { Query::is_true(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Query, a1: Verb) -> Result<Options, Box<Status>> { Query::options(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Query, a1: Option<&ResourcePath>) -> Result<(), Box<Status>> { Query::validate_timeout(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Query, a1: Verb) -> Result<(), Box<Status>> { Query::validate_write_options(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Query) -> Result<DeleteOptions, Box<Status>> { Query::delete_options(a0) } };
    const _: () = { fn f<'this>(a0: &'this Query) -> Result<LogOptions, Box<Status>> { Query::log_options(a0) } };
    const _: () = { fn f<'this>(a0: &'this Query) -> ExecOptions { Query::exec_options(a0) } };
    const _: () = { fn f() { implements!(Query: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &str) -> Option<Propagation> { podlab::wire::query::propagation(a0) } };
}

mod wire__remote_command {
    use podlab::wire::remote_command::{StatusFormat as _, relay as _};
    use axum::extract::ws::WebSocket;
    use podlab::apiserver::Status;
    use podlab::apiserver::StreamChunk;
    use podlab::wire::remote_command::StatusFormat;
    use podlab::wire::session_channel::Call;
    use std::fmt::Debug;
    const _: () = { fn f(it: StatusFormat) { match it { StatusFormat::Text | StatusFormat::Json => () } } };
    const _: () = { fn f() { implements!(StatusFormat: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { async fn f(a0: WebSocket, a1: Call, a2: Result<StreamChunk, Box<Status>>, a3: StatusFormat) { podlab::wire::remote_command::relay(a0, a1, a2, a3).await } };
}

mod wire__rendering {
    use podlab::wire::rendering::{IncludeObjectPolicy as _, Rendering as _};
    use podlab::apiserver::Payload;
    use podlab::apiserver::WatchEvent;
    use podlab::engine::SimTime;
    use podlab::model::Kind;
    use podlab::wire::accept::Representation;
    use podlab::wire::rendering::IncludeObjectPolicy;
    use podlab::wire::rendering::Rendering;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(it: IncludeObjectPolicy) { match it { IncludeObjectPolicy::None | IncludeObjectPolicy::Metadata | IncludeObjectPolicy::Object => () } } };
    const _: () = { fn f(a0: Option<&str>) -> IncludeObjectPolicy { IncludeObjectPolicy::parse(a0) } };
    const _: () = { fn f() { implements!(IncludeObjectPolicy: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(kind: Kind, version: (&'static str, &'static str), representation: Representation, include: IncludeObjectPolicy, without_headers: bool) -> Rendering { Rendering { kind, version, representation, include, without_headers } } };
    const _: () = { fn f<'this>(a0: &'this Rendering, a1: &Payload, a2: SimTime) -> Value { Rendering::payload(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Rendering, a1: &WatchEvent, a2: bool, a3: SimTime) -> Value { Rendering::event(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Rendering: Send + Sync + Clone + Copy + Debug) } };
}

mod wire__reply {
    use podlab::wire::reply::{ResponseOptions as _, append_header as _, document as _, from_bytes as _, log as _, outcome as _, status as _, watch as _};
    use axum::body::Body;
    use axum::http::Response;
    use podlab::apiserver::Outcome;
    use podlab::apiserver::Status;
    use podlab::apiserver::Verb;
    use podlab::engine::SimTime;
    use podlab::wire::accept::Accept;
    use podlab::wire::accept::Encoding;
    use podlab::wire::rendering::Rendering;
    use podlab::wire::reply::ResponseOptions;
    use podlab::wire::session_channel::Call;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(accept: Accept, rendering: Rendering, accepts_gzip: bool, verb: Verb, computes_ages: bool) -> ResponseOptions { ResponseOptions { accept, rendering, accepts_gzip, verb, computes_ages } } };
    const _: () = { fn f() { implements!(ResponseOptions: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(a0: &mut Response<Body>, a1: &'static str, a2: &str) { podlab::wire::reply::append_header(a0, a1, a2) } };
    const _: () = { fn f(a0: u16, a1: &Value, a2: Encoding, a3: bool) -> Response<Body> { podlab::wire::reply::document(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: u16, a1: &str, a2: Vec<u8>, a3: bool) -> Response<Body> { podlab::wire::reply::from_bytes(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &Status, a1: Encoding) -> Response<Body> { podlab::wire::reply::status(a0, a1) } };
    const _: () = { fn f(a0: &Outcome, a1: &ResponseOptions, a2: SimTime) -> Response<Body> { podlab::wire::reply::outcome(a0, a1, a2) } };
    const _: () = { fn f(a0: Call, a1: ResponseOptions) -> Response<Body> { podlab::wire::reply::watch(a0, a1) } };
    const _: () = { fn f(a0: &[u8], a1: bool, a2: Call) -> Response<Body> { podlab::wire::reply::log(a0, a1, a2) } };
}

mod wire__server {
    use podlab::wire::server::{Server as _};
    use podlab::wire::identity::Identity;
    use podlab::wire::server::Server;
    use podlab::wire::session_channel::SessionSender;
    use std::net::SocketAddr;
    const _: () = { fn f(a0: SocketAddr, a1: &Identity, a2: SessionSender) -> std::io::Result<Server> { Server::start(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Server) -> SocketAddr { Server::address(a0) } };
    const _: () = { fn f() { implements!(Server: Send + Sync) } };
}

mod wire__serving {
    use podlab::wire::serving::{Speed as _, serve as _, serve_and_report as _};
    use podlab::cluster::ExceededLimit;
    use podlab::session::Session;
    use podlab::wire::serving::Speed;
    use podlab::wire::session_channel::SessionReceiver;
    use std::fmt::Debug;
    use std::sync::Arc;
    use std::sync::atomic::AtomicBool;
    const _: () = { fn f(it: Speed) { match it { Speed::Times { .. } | Speed::Max => () } } };
    const _: () = { fn f(a0: f64) -> Speed { Speed::Times(a0) } };
    const _: () = { fn f(a0: &str) -> Result<Speed, String> { Speed::parse(a0) } };
    const _: () = { fn f() { implements!(Speed: Send + Sync + Clone + Copy + Debug + PartialEq) } };
    const _: () = { fn f(a0: &mut Session, a1: &mut SessionReceiver, a2: Speed, a3: &Arc<AtomicBool>) { podlab::wire::serving::serve(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Session, a1: &mut SessionReceiver, a2: Speed, a3: &Arc<AtomicBool>, a4: &mut dyn FnMut(&ExceededLimit)) { podlab::wire::serving::serve_and_report(a0, a1, a2, a3, a4) } };
}

mod wire__session_channel {
    use podlab::wire::session_channel::{Call as _, SessionReceiver as _, SessionSender as _, open as _};
    use podlab::apiserver::Request;
    use podlab::session::ExternalMessage;
    use podlab::session::Session;
    use podlab::wire::session_channel::Call;
    use podlab::wire::session_channel::SessionReceiver;
    use podlab::wire::session_channel::SessionSender;
    use std::time::Duration;
    const _: () = { async fn f<'this>(a0: &'this SessionSender, a1: Request) -> Option<Call> { SessionSender::call(a0, a1).await } };
    const _: () = { async fn f<'this, T: Send + 'static>(a0: &'this SessionSender, a1: impl FnOnce(&Session) -> T + Send + 'static) -> Option<T> { SessionSender::read::<T>(a0, a1).await } };
    const _: () = { fn f<'this>(a0: &'this SessionSender, a1: impl FnOnce(&mut Session) + Send + 'static) { SessionSender::act(a0, a1) } };
    const _: () = { fn f() { implements!(SessionSender: Send + Sync + Clone) } };
    const _: () = { fn f<'this>(a0: &'this mut SessionReceiver, a1: &mut Session) -> bool { SessionReceiver::pump(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut SessionReceiver, a1: &mut Session, a2: Duration, a3: impl FnOnce(&mut Session)) -> bool { SessionReceiver::wait(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this SessionReceiver) -> bool { SessionReceiver::has_callers(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut SessionReceiver) { SessionReceiver::reject_all(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut SessionReceiver) { SessionReceiver::disconnect_all(a0) } };
    const _: () = { fn f() { implements!(SessionReceiver: Send) } };
    const _: () = { async fn f<'this>(a0: &'this mut Call) -> Option<ExternalMessage> { Call::next(a0).await } };
    const _: () = { fn f<'this>(a0: &'this Call) -> u64 { Call::id(a0) } };
    const _: () = { fn f<'this>(a0: &'this Call) -> &'this SessionSender { Call::sender(a0) } };
    const _: () = { fn f() { implements!(Call: Send + Sync) } };
    const _: () = { fn f() -> (SessionSender, SessionReceiver) { podlab::wire::session_channel::open() } };
}

mod wire__signer {
    use podlab::wire::signer::{sign_if_approved as _};
    use k8s_openapi::api::certificates::v1::CertificateSigningRequest;
    use podlab::wire::authority::Authority;
    use podlab::wire::session_channel::SessionSender;
    const _: () = { async fn f(a0: &CertificateSigningRequest, a1: &Authority, a2: &SessionSender) { podlab::wire::signer::sign_if_approved(a0, a1, a2).await } };
}

mod wire__site {
    use podlab::wire::site::{Site as _};
    use axum::response::Response;
    use podlab::wire::site::Site;
    use std::net::TcpListener;
    use std::path::Path;
    const _: () = { fn f(a0: &Path) -> std::io::Result<Site> { Site::read(a0) } };
    const _: () = { fn f(a0: &[(&str, &'static [u8])]) -> Option<Site> { Site::of_files(a0) } };
    const _: () = { fn f<'this>(a0: &'this Site) -> impl Iterator<Item = (&'this str, &'this [u8])> { Site::files(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Site, a1: &str, a2: String) -> bool { Site::replace(a0, a1, a2) } };
    const _: () = { fn f(a0: Site, a1: TcpListener) -> std::io::Result<()> { Site::serve(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Site, a1: &str) -> Response { Site::respond(a0, a1) } };
    const _: () = { fn f() { implements!(Site: Send + Sync) } };
}

mod wire__spdy {
    use podlab::wire::spdy::{Frame as _, Headers as _, Reader as _, SpdyError as _, Writer as _};
    use podlab::wire::spdy::Frame;
    use podlab::wire::spdy::Headers;
    use podlab::wire::spdy::Reader;
    use podlab::wire::spdy::SpdyError;
    use podlab::wire::spdy::Writer;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: *mut Headers) -> *mut (BTreeMap<String, String>) { it } };
    const _: () = { fn f(it: Frame) { match it { Frame::Open { .. } | Frame::Data { .. } | Frame::Reset { .. } | Frame::Ping { .. } | Frame::GoAway | Frame::Other => () } } };
    const _: () = { fn f(stream: u32, headers: Headers, is_ended: bool) -> Frame { Frame::Open { stream, headers, is_ended } } };
    const _: () = { fn f(stream: u32, bytes: Vec<u8>, is_ended: bool) -> Frame { Frame::Data { stream, bytes, is_ended } } };
    const _: () = { fn f(a0: u32) -> Frame { Frame::Reset(a0) } };
    const _: () = { fn f(a0: u32) -> Frame { Frame::Ping(a0) } };
    const _: () = { fn f() { implements!(Frame: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f() -> SpdyError { SpdyError } };
    const _: () = { fn f() { implements!(SpdyError: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f<'this>(a0: &'this mut Reader, a1: &[u8]) { Reader::feed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Reader) -> Result<Option<Frame>, SpdyError> { Reader::next_frame(a0) } };
    const _: () = { fn f() { implements!(Reader: Send + Sync + Default) } };
    const _: () = { fn f<'this>(a0: &'this mut Writer, a1: u32) -> Vec<u8> { Writer::accept(a0, a1) } };
    const _: () = { fn f(a0: u32, a1: &[u8], a2: bool) -> Vec<u8> { Writer::data(a0, a1, a2) } };
    const _: () = { fn f(a0: u32) -> Vec<u8> { Writer::ping(a0) } };
    const _: () = { fn f() { implements!(Writer: Send + Sync + Clone + Debug + Default) } };
}

mod wire__token_key {
    use podlab::wire::token_key::{generate as _};
    use podlab::model::jwt::Key;
    const _: () = { fn f() -> std::io::Result<Key> { podlab::wire::token_key::generate() } };
}

mod wire__transport {
    use podlab::wire::transport::{Transport as _};
    use axum::extract::ws::WebSocket;
    use hyper::upgrade::Upgraded;
    use hyper_util::rt::TokioIo;
    use podlab::wire::transport::Transport;
    const _: () = { fn f(it: Transport) { match it { Transport::WebSocket { .. } | Transport::Bare { .. } => () } } };
    const _: () = { fn f(a0: Box<WebSocket>) -> Transport { Transport::WebSocket(a0) } };
    const _: () = { fn f(a0: TokioIo<Upgraded>) -> Transport { Transport::Bare(a0) } };
    const _: () = { fn f() { implements!(Transport: Send + From<WebSocket>) } };
}

mod wire__upgrade {
    use podlab::wire::upgrade::{handle as _, is_websocket as _};
    use axum::http::HeaderMap;
    use axum::http::Response;
    use axum::http::request::Parts;
    use podlab::apiserver::Body;
    use podlab::apiserver::Status;
    use podlab::wire::session_channel::Call;
    const _: () = { async fn f(a0: Parts, a1: Call, a2: &Body, a3: Vec<u16>) -> Result<Response<axum::body::Body>, Box<Status>> { podlab::wire::upgrade::handle(a0, a1, a2, a3).await } };
    const _: () = { fn f(a0: &HeaderMap) -> bool { podlab::wire::upgrade::is_websocket(a0) } };
}

mod wire__users {
    use podlab::wire::users::{admin as _, authenticate as _, from_certificate as _};
    use axum::http::HeaderMap;
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Status;
    use podlab::apiserver::User;
    use std::sync::Arc;
    const _: () = { fn f(a0: &[u8]) -> Option<User> { podlab::wire::users::from_certificate(a0) } };
    const _: () = { fn f() -> User { podlab::wire::users::admin() } };
    const _: () = { fn f(a0: &HeaderMap, a1: Option<&Arc<User>>, a2: &str) -> Result<Credentials, Box<Status>> { podlab::wire::users::authenticate(a0, a1, a2) } };
}
