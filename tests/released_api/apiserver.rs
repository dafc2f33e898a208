// Written by generate.py.

mod apiserver {
    use podlab::apiserver::{ApiServer as _, Body as _, CallId as _, Caller as _, Check as _, Credentials as _, Ctx as _, DEFAULT_MODES as _, DeleteOptions as _, Details as _, Effect as _, ExecOptions as _, FieldCause as _, FieldValidation as _, Health as _, Inbound as _, List as _, LogOptions as _, Mode as _, Options as _, Outcome as _, Ownership as _, PatchType as _, Payload as _, Propagation as _, Reason as _, Record as _, Request as _, Response as _, Scale as _, ServerOptions as _, Standalone as _, Status as _, Stored as _, StreamChunk as _, Subresource as _, Ticket as _, UnreadField as _, User as _, Verb as _, VersionMatch as _, WatchEvent as _, WatchEventKind as _, WebhookCall as _, WebhookCallResult as _, WriteOptions as _, admission as _, audit as _, authorization as _, bootstrap_objects as _, effect as _, encryption as _, endpoints as _, flow_control as _, health as _, metrics as _, preview as _, request as _, response as _, server as _, standalone as _, status as _, storage_key as _, stored as _, write_options as _};
    use k8s_openapi::api::authentication::v1::TokenRequest;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    use podlab::apiserver::ApiServer;
    use podlab::apiserver::Body;
    use podlab::apiserver::CallId;
    use podlab::apiserver::Caller;
    use podlab::apiserver::Check;
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Ctx;
    use podlab::apiserver::DeleteOptions;
    use podlab::apiserver::Details;
    use podlab::apiserver::Effect;
    use podlab::apiserver::ExecOptions;
    use podlab::apiserver::FieldCause;
    use podlab::apiserver::FieldValidation;
    use podlab::apiserver::Health;
    use podlab::apiserver::Inbound;
    use podlab::apiserver::List;
    use podlab::apiserver::Mode;
    use podlab::apiserver::Options;
    use podlab::apiserver::Outcome;
    use podlab::apiserver::Ownership;
    use podlab::apiserver::PatchType;
    use podlab::apiserver::Payload;
    use podlab::apiserver::Propagation;
    use podlab::apiserver::Reason;
    use podlab::apiserver::Record;
    use podlab::apiserver::Request;
    use podlab::apiserver::Response;
    use podlab::apiserver::Scale;
    use podlab::apiserver::ServerOptions;
    use podlab::apiserver::Standalone;
    use podlab::apiserver::Status;
    use podlab::apiserver::Stored;
    use podlab::apiserver::StreamChunk;
    use podlab::apiserver::Subresource;
    use podlab::apiserver::Ticket;
    use podlab::apiserver::UnreadField;
    use podlab::apiserver::User;
    use podlab::apiserver::Verb;
    use podlab::apiserver::VersionMatch;
    use podlab::apiserver::WatchEvent;
    use podlab::apiserver::WatchEventKind;
    use podlab::apiserver::WebhookCall;
    use podlab::apiserver::WebhookCallResult;
    use podlab::apiserver::WriteOptions;
    use podlab::apiserver::audit::LogOptions;
    use podlab::apiserver::audit::PathRequest;
    use podlab::apiserver::authorization::Attributes;
    use podlab::apiserver::authorization::Opinion;
    use podlab::apiserver::encryption::Unreadable;
    use podlab::apiserver::flow_control::Classification;
    use podlab::apiserver::flow_control::FlowControl;
    use podlab::apiserver::flow_control::Limits;
    use podlab::apiserver::preview::Preview;
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::Stream;
    use podlab::engine::Trace;
    use podlab::etcd::AdminResponse;
    use podlab::etcd::EtcdError;
    use podlab::etcd::Event;
    use podlab::etcd::KeyValue;
    use podlab::etcd::LeaseId;
    use podlab::etcd::RequestId;
    use podlab::etcd::Revision;
    use podlab::etcd::Store;
    use podlab::etcd::Txn;
    use podlab::etcd::TxnResponse;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::model::Resource;
    use podlab::model::feature_gates::FeatureGates;
    use podlab::model::jwt::Key;
    use podlab::model::limits::Limit;
    use podlab::model::pod_event::PodEvent;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use serde_json::Value;
    use std::borrow::Cow;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    use std::net::IpAddr;
    use std::net::SocketAddr;
    use std::str::FromStr;
    use std::sync::Arc;
    const _: [Mode; 2] = podlab::apiserver::DEFAULT_MODES;
    const _: () = { fn f(it: Mode) { match it { Mode::AlwaysAllow | Mode::AlwaysDeny | Mode::Abac | Mode::Webhook | Mode::Node | Mode::Rbac => () } } };
    const _: () = { fn f() -> [Mode; 6] { Mode::ALL } };
    const _: () = { fn f(a0: Mode) -> &'static str { Mode::as_str(a0) } };
    const _: () = { fn f() { implements!(Mode: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema + FromStr) } };
    const _: () = { fn f(a0: &[IpAddr]) -> Vec<Object> { podlab::apiserver::bootstrap_objects(a0) } };
    const _: () = { fn f(it: *mut Ticket) -> *mut (CallId) { it } };
    const _: () = { fn f(a0: u64) -> CallId { podlab::apiserver::Ticket(a0) } };
    const _: () = { fn f<'a>(now: SimTime, store: &'a Store<Stored>, trace: &'a mut Trace, effects: &'a mut Vec<Effect>) -> Ctx<'a> { Ctx { now, store, trace, effects } } };
    const _: () = { fn f() { implements!(Ctx<'static>: Send + Sync) } };
    const _: () = { fn f(it: Effect) { match it { Effect::Propose { .. } | Effect::ReadIndex { .. } | Effect::GrantLease { .. } | Effect::Compact { .. } | Effect::CallWebhook { .. } | Effect::Respond { .. } | Effect::Watch { .. } | Effect::WatchClosed { .. } => () } } };
    const _: () = { fn f(request: RequestId, txn: Txn<Stored>) -> Effect { Effect::Propose { request, txn } } };
    const _: () = { fn f(request: RequestId) -> Effect { Effect::ReadIndex { request } } };
    const _: () = { fn f(request: RequestId, lease: LeaseId, ttl: SimDuration) -> Effect { Effect::GrantLease { request, lease, ttl } } };
    const _: () = { fn f(request: RequestId, revision: Revision) -> Effect { Effect::Compact { request, revision } } };
    const _: () = { fn f(a0: Box<WebhookCall>) -> Effect { Effect::CallWebhook(a0) } };
    const _: () = { fn f(caller: Caller, call_id: CallId, outcome: Outcome) -> Effect { Effect::Respond { caller, call_id, outcome } } };
    const _: () = { fn f(caller: Caller, call_id: CallId, events: Vec<WatchEvent>) -> Effect { Effect::Watch { caller, call_id, events } } };
    const _: () = { fn f(caller: Caller, call_id: CallId, status: Option<Box<Status>>) -> Effect { Effect::WatchClosed { caller, call_id, status } } };
    const _: () = { fn f() { implements!(Effect: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(caller: Caller, ticket: CallId, actor: Arc<str>, cause: CauseId, request: Request) -> Inbound { Inbound { caller, ticket, actor, cause, request } } };
    const _: () = { fn f() { implements!(Inbound: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(request: RequestId, number: u32, to: SocketAddr, host: String, ca_bundle: Vec<u8>, path: String, body: Vec<u8>, cause: CauseId) -> WebhookCall { WebhookCall { request, number, to, host, ca_bundle, path, body, cause } } };
    const _: () = { fn f() { implements!(WebhookCall: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: WebhookCallResult) { match it { WebhookCallResult::Responded { .. } | WebhookCallResult::Refused | WebhookCallResult::Reset | WebhookCallResult::NoRoute | WebhookCallResult::Untrusted { .. } => () } } };
    const _: () = { fn f(status: u16, body: Arc<[u8]>) -> WebhookCallResult { WebhookCallResult::Responded { status, body } } };
    const _: () = { fn f(a0: String) -> WebhookCallResult { WebhookCallResult::Untrusted(a0) } };
    const _: () = { fn f() { implements!(WebhookCallResult: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: &'static str, passed: bool) -> Check { Check { name, passed } } };
    const _: () = { fn f() { implements!(Check: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(endpoint: &'static str, checks: Vec<Check>) -> Health { Health { endpoint, checks } } };
    const _: () = { fn f<'this>(a0: &'this Health) -> bool { Health::is_ok(a0) } };
    const _: () = { fn f<'this>(a0: &'this Health) -> String { Health::text(a0) } };
    const _: () = { fn f() { implements!(Health: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this Ownership, a1: Object) -> Object { Ownership::with_managed_fields(a0, a1) } };
    const _: () = { fn f() { implements!(Ownership: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: &mut ServerOptions, value: Vec<Mode>) { it.modes = value } };
    const _: () = { fn f(it: &mut ServerOptions, value: Limits) { it.limits = value } };
    const _: () = { fn f() -> &'static [&'static str] { ServerOptions::FLAGS } };
    const _: () = { fn f(a0: &[String], a1: &[Mode], a2: &dyn Fn(&str) -> Option<String>) -> Result<ServerOptions, String> { ServerOptions::parse(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ServerOptions) -> Option<&'this LogOptions> { ServerOptions::audit_log(a0) } };
    const _: () = { fn f<'this>(a0: &'this ServerOptions) -> Option<String> { ServerOptions::audit_warning(a0) } };
    const _: () = { fn f<'this>(a0: &'this ServerOptions) -> Option<&'this str> { ServerOptions::encryption_file(a0) } };
    const _: () = { fn f<'this>(a0: &'this ServerOptions) -> bool { ServerOptions::allows_anonymous(a0) } };
    const _: () = { fn f() { implements!(ServerOptions: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &Object) -> Vec<UnreadField> { UnreadField::all_in(a0) } };
    const _: () = { fn f<'this>(a0: &'this UnreadField) -> &'this str { UnreadField::path(a0) } };
    const _: () = { fn f() { implements!(UnreadField: Send + Sync + Debug + Display) } };
    const _: () = { fn f(it: Body) { match it { Body::None | Body::Object { .. } | Body::Manifest { .. } | Body::Patch { .. } | Body::StatusOf { .. } | Body::PodEvent { .. } | Body::Scale { .. } | Body::Binding { .. } | Body::Delete { .. } | Body::Log { .. } | Body::Exec { .. } | Body::Attach { .. } | Body::PortForward => () } } };
    const _: () = { fn f(a0: Object) -> Body { Body::Object(a0) } };
    const _: () = { fn f(a0: Value) -> Body { Body::Manifest(a0) } };
    const _: () = { fn f(a0: PatchType, a1: Value) -> Body { Body::Patch(a0, a1) } };
    const _: () = { fn f(a0: Object) -> Body { Body::StatusOf(a0) } };
    const _: () = { fn f(a0: Box<PodEvent>) -> Body { Body::PodEvent(a0) } };
    const _: () = { fn f(a0: i32) -> Body { Body::Scale(a0) } };
    const _: () = { fn f(a0: Arc<str>) -> Body { Body::Binding(a0) } };
    const _: () = { fn f(a0: DeleteOptions) -> Body { Body::Delete(a0) } };
    const _: () = { fn f(a0: podlab::apiserver::LogOptions) -> Body { Body::Log(a0) } };
    const _: () = { fn f(a0: ExecOptions) -> Body { Body::Exec(a0) } };
    const _: () = { fn f(a0: ExecOptions) -> Body { Body::Attach(a0) } };
    const _: () = { fn f() { implements!(Body: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(a0: u64) -> CallId { CallId(a0) } };
    const _: () = { fn f() { implements!(CallId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(a0: u32) -> Caller { Caller(a0) } };
    const _: () = { fn f() -> Caller { Caller::NOBODY } };
    const _: () = { fn f() { implements!(Caller: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(user: Arc<User>, bearer: Option<Arc<str>>, impersonate: Option<Arc<User>>) -> Credentials { Credentials { user, bearer, impersonate } } };
    const _: () = { fn f() { implements!(Credentials: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(grace_period_seconds: Option<i64>, propagation: Option<Propagation>, uid: Option<Arc<str>>, resource_version: Option<u64>) -> DeleteOptions { DeleteOptions { grace_period_seconds, propagation, uid, resource_version } } };
    const _: () = { fn f() { implements!(DeleteOptions: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(container: Option<Arc<str>>, command: Vec<Arc<str>>, stdin: Option<Arc<str>>, live: bool, takes_stdin: bool, tty: bool) -> ExecOptions { ExecOptions { container, command, stdin, live, takes_stdin, tty } } };
    const _: () = { fn f() { implements!(ExecOptions: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: FieldValidation) { match it { FieldValidation::Ignore | FieldValidation::Warn | FieldValidation::Strict => () } } };
    const _: () = { fn f() { implements!(FieldValidation: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(items: Vec<Object>, revision: u64, continue_token: Option<Arc<str>>, remaining: Option<usize>) -> List { List { items, revision, continue_token, remaining } } };
    const _: () = { fn f() { implements!(List: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(container: Option<Arc<str>>, previous: bool, follow: bool, tail: Option<usize>, since_seconds: Option<u64>, since_time: Option<Arc<str>>, limit_bytes: Option<usize>, timestamps: bool) -> podlab::apiserver::LogOptions { podlab::apiserver::LogOptions { container, previous, follow, tail, since_seconds, since_time, limit_bytes, timestamps } } };
    const _: () = { fn f() { implements!(podlab::apiserver::LogOptions: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(label_selector: Option<Arc<str>>, field_selector: Option<Arc<str>>, resource_version: Option<u64>, limit: Option<usize>, continue_token: Option<Arc<str>>, bookmarks: bool, dry_run: bool, field_validation: FieldValidation, field_manager: Option<Arc<str>>, force: bool, resource_version_match: Option<VersionMatch>, send_initial_events: Option<bool>, timeout_seconds: Option<u64>, managed_fields: bool, duplicate_fields: Vec<Arc<str>>, field_order: Vec<Arc<str>>, yaml_errors: Vec<Arc<str>>, api_version: Option<Arc<str>>) -> Options { Options { label_selector, field_selector, resource_version, limit, continue_token, bookmarks, dry_run, field_validation, field_manager, force, resource_version_match, send_initial_events, timeout_seconds, managed_fields, duplicate_fields, field_order, yaml_errors, api_version } } };
    const _: () = { fn f() { implements!(Options: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize) } };
    const _: () = { fn f() where Options: Default { implements!(Options: Deserialize<'static>) } };
    const _: () = { fn f(it: *mut Outcome) -> *mut (Result<Response, Box<Status>>) { it } };
    const _: () = { fn f(it: PatchType) { match it { PatchType::Json | PatchType::Merge | PatchType::Strategic | PatchType::Apply => () } } };
    const _: () = { fn f() { implements!(PatchType: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: Payload) { match it { Payload::Object { .. } | Payload::List { .. } | Payload::Status { .. } | Payload::Scale { .. } | Payload::Token { .. } | Payload::Watching | Payload::Proxy { .. } | Payload::Aggregated { .. } | Payload::Stream { .. } => () } } };
    const _: () = { fn f(a0: Object) -> Payload { Payload::Object(a0) } };
    const _: () = { fn f(a0: List) -> Payload { Payload::List(a0) } };
    const _: () = { fn f(a0: Status) -> Payload { Payload::Status(a0) } };
    const _: () = { fn f(a0: Scale) -> Payload { Payload::Scale(a0) } };
    const _: () = { fn f(a0: Box<TokenRequest>) -> Payload { Payload::Token(a0) } };
    const _: () = { fn f(a0: Arc<str>) -> Payload { Payload::Proxy(a0) } };
    const _: () = { fn f(namespace: Arc<str>, name: Arc<str>) -> Payload { Payload::Aggregated { namespace, name } } };
    const _: () = { fn f(a0: StreamChunk) -> Payload { Payload::Stream(a0) } };
    const _: () = { fn f() { implements!(Payload: Send + Sync + Clone + Debug) } };
    const _: () = { fn f() { implements!(Response: From<Payload>) } };
    const _: () = { fn f(it: Propagation) { match it { Propagation::Background | Propagation::Foreground | Propagation::Orphan => () } } };
    const _: () = { fn f() { implements!(Propagation: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(user: Arc<User>, bearer: Option<Arc<str>>, impersonate: Option<Arc<User>>, agent: Arc<str>, verb: Verb, kind: Kind, namespace: Arc<str>, name: Arc<str>, subresource: Subresource, body: Body, options: Options) -> Request { Request { user, bearer, impersonate, agent, verb, kind, namespace, name, subresource, body, options } } };
    const _: () = { fn f(a0: &Arc<User>, a1: &Arc<str>, a2: Verb, a3: Kind, a4: impl Into<Arc<str>>) -> Request { Request::new(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: Request, a1: impl Into<Arc<str>>) -> Request { Request::named(a0, a1) } };
    const _: () = { fn f(a0: Request, a1: Subresource) -> Request { Request::part(a0, a1) } };
    const _: () = { fn f(a0: Request, a1: Body) -> Request { Request::body(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Request) -> ObjectKey { Request::key(a0) } };
    const _: () = { fn f() { implements!(Request: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(payload: Payload, warnings: Vec<Arc<str>>, is_new: bool) -> Response { Response { payload, warnings, is_new } } };
    const _: () = { fn f<'this>(a0: &'this Response, a1: Verb) -> u16 { Response::http_status(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Response) -> Option<&'this Object> { Response::object(a0) } };
    const _: () = { fn f() { implements!(Response: Send + Sync + Clone + Debug + From<Payload>) } };
    const _: () = { fn f(key: ObjectKey, spec_replicas: i32, status_replicas: i32, selector: Arc<str>, revision: u64, uid: Arc<str>, created: Option<Time>) -> Scale { Scale { key, spec_replicas, status_replicas, selector, revision, uid, created } } };
    const _: () = { fn f() -> [&'static str; 4] { Scale::COLUMNS } };
    const _: () = { fn f<'this>(a0: &'this Scale, a1: SimTime) -> Vec<String> { Scale::cells(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scale) -> Value { Scale::to_value(a0) } };
    const _: () = { fn f() { implements!(Scale: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(stdout: Arc<[u8]>, stderr: Arc<[u8]>, exit_code: Option<i32>) -> StreamChunk { StreamChunk { stdout, stderr, exit_code } } };
    const _: () = { fn f<'this>(a0: &'this StreamChunk) -> Cow<'this, str> { StreamChunk::stdout_text(a0) } };
    const _: () = { fn f<'this>(a0: &'this StreamChunk) -> Cow<'this, str> { StreamChunk::stderr_text(a0) } };
    const _: () = { fn f() { implements!(StreamChunk: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: Subresource) { match it { Subresource::None | Subresource::Status | Subresource::Scale | Subresource::Approval | Subresource::Binding | Subresource::Eviction | Subresource::Finalize | Subresource::Log | Subresource::Exec | Subresource::Attach | Subresource::PortForward | Subresource::EphemeralContainers | Subresource::Resize | Subresource::Token => () } } };
    const _: () = { fn f(a0: Subresource) -> bool { Subresource::is_stream(a0) } };
    const _: () = { fn f(a0: Subresource) -> bool { Subresource::is_upgraded(a0) } };
    const _: () = { fn f() { implements!(Subresource: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(name: Arc<str>, groups: Vec<Arc<str>>, uid: Arc<str>, extra: BTreeMap<Arc<str>, Vec<Arc<str>>>) -> User { User { name, groups, uid, extra } } };
    const _: () = { fn f() -> &'static str { User::MASTERS } };
    const _: () = { fn f() -> &'static str { User::AUTHENTICATED } };
    const _: () = { fn f() -> &'static str { User::ANONYMOUS } };
    const _: () = { fn f() -> User { User::anonymous() } };
    const _: () = { fn f(a0: &str, a1: &[&str]) -> User { User::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this User, a1: &str) -> bool { User::is_in(a0, a1) } };
    const _: () = { fn f() { implements!(User: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: Verb) { match it { Verb::Get | Verb::List | Verb::Watch | Verb::Create | Verb::Update | Verb::Patch | Verb::Delete | Verb::DeleteCollection => () } } };
    const _: () = { fn f(a0: Verb) -> &'static str { Verb::as_str(a0) } };
    const _: () = { fn f() { implements!(Verb: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: VersionMatch) { match it { VersionMatch::Exact | VersionMatch::NotOlderThan => () } } };
    const _: () = { fn f(a0: VersionMatch) -> &'static str { VersionMatch::as_str(a0) } };
    const _: () = { fn f() { implements!(VersionMatch: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(kind: WatchEventKind, object: Object, revision: u64, cause: CauseId) -> WatchEvent { WatchEvent { kind, object, revision, cause } } };
    const _: () = { fn f() { implements!(WatchEvent: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: WatchEventKind) { match it { WatchEventKind::Added | WatchEventKind::Modified | WatchEventKind::Deleted | WatchEventKind::Bookmark => () } } };
    const _: () = { fn f() { implements!(WatchEventKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: RequestId, a2: Result<TxnResponse<Stored>, EtcdError>, a3: &mut Ctx<'_>) { ApiServer::on_done(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: bool) -> Health { ApiServer::livez(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: bool) -> Health { ApiServer::readyz(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: &Credentials, a2: &Attributes<'_>, a3: &Store<Stored>, a4: SimTime) -> Result<Arc<User>, Box<Status>> { ApiServer::identify(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: &Credentials, a2: &Attributes<'_>, a3: &Store<Stored>, a4: SimTime) -> Result<(), Box<Status>> { ApiServer::authorize(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: &Credentials, a2: &Attributes<'_>, a3: &Store<Stored>, a4: SimTime) -> Option<Classification> { ApiServer::classify(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: &Attributes<'_>, a2: &Store<Stored>) -> Vec<Opinion> { ApiServer::opinions(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> bool { ApiServer::is_auditing(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: SimTime) -> String { ApiServer::take_audit_lines(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: &PathRequest<'_>, a2: &Ctx<'_>) { ApiServer::audit_path(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> impl Iterator<Item = &'this Unreadable> { ApiServer::unreadable(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: SimTime) -> Option<&'this str> { ApiServer::encryption_file_due(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: Option<String>, a2: &Ctx<'_>) -> Result<(), String> { ApiServer::reload_encryption(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: u64) { ApiServer::set_limits_for_nodes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer) -> Option<Limit> { ApiServer::take_exceeded_limit(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: &Store<Stored>, a2: &[Kind]) -> String { ApiServer::metrics(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer, a1: &Request, a2: &Store<Stored>, a3: SimTime) -> Preview { ApiServer::preview(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 's>(a0: &'this ApiServer, a1: &str, a2: &'s Store<Stored>) -> Option<Vec<&'s Arc<KeyValue<Stored>>>> { ApiServer::pods_on(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> u64 { ApiServer::evaluated_objects(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> Option<SimTime> { ApiServer::next_wake(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: &mut Ctx<'_>) { ApiServer::wake(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: RequestId, a2: u32, a3: WebhookCallResult, a4: &mut Ctx<'_>) { ApiServer::on_webhook_result(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: RequestId, a2: Result<TxnResponse<Stored>, EtcdError>, a3: &mut Ctx<'_>) { ApiServer::on_txn_result(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: impl Into<Arc<str>>, a1: Stream) -> ApiServer { ApiServer::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: ServerOptions) { ApiServer::configure(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> &'this ServerOptions { ApiServer::options(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> &'this FlowControl { ApiServer::flow_control(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: bool) { ApiServer::set_fast_start(a0, a1) } };
    const _: () = { fn f(a0: ApiServer, a1: FeatureGates) -> ApiServer { ApiServer::with_feature_gates(a0, a1) } };
    const _: () = { fn f(a0: ApiServer, a1: Key) -> ApiServer { ApiServer::with_signing_key(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> &'this Arc<str> { ApiServer::name(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> bool { ApiServer::is_running(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> bool { ApiServer::is_ready(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> usize { ApiServer::watch_count(a0) } };
    const _: () = { fn f<'this>(a0: &'this ApiServer) -> usize { ApiServer::pending_count(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: &mut Ctx<'_>) { ApiServer::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: &mut Ctx<'_>) { ApiServer::stop(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: impl Into<Box<Inbound>>, a2: &mut Ctx<'_>) { ApiServer::handle(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: Box<Inbound>, a2: IpAddr, a3: &mut Ctx<'_>) { ApiServer::handle_from(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: Caller) { ApiServer::disconnect(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: Caller, a2: CallId) { ApiServer::cancel(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: RequestId, a2: Result<Revision, EtcdError>, a3: &mut Ctx<'_>) { ApiServer::on_read_ready(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: RequestId, a2: Result<AdminResponse, EtcdError>, a3: &mut Ctx<'_>) { ApiServer::on_etcd_response(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: Revision, a2: &[Event<Stored>], a3: &mut Ctx<'_>) { ApiServer::on_applied(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: &mut Ctx<'_>) { ApiServer::on_snapshot(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ApiServer, a1: &mut Ctx<'_>) { ApiServer::on_watches_cancelled(a0, a1) } };
    const _: () = { fn f() { implements!(ApiServer: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: SimTime) -> Standalone { Standalone::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone, a1: ServerOptions) { Standalone::restart(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone, a1: fn(&WebhookCall) -> WebhookCallResult) { Standalone::set_webhook(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone, a1: &str) { Standalone::add_account(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone, a1: Request) -> Outcome { Standalone::call(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone, a1: &str, a2: Request) -> (CallId, Outcome) { Standalone::call_as(a0, a1, a2) } };
    const _: () = { fn f(a0: Verb, a1: Kind, a2: &str, a3: &str) -> Request { Standalone::request(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone, a1: impl Into<Object>) -> Object { Standalone::create(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Standalone, a1: Kind, a2: &str, a3: &str) -> Option<Object> { Standalone::get(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone) -> Vec<(CallId, Vec<WatchEvent>)> { Standalone::take_watched(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone) -> Vec<(CallId, Option<Box<Status>>)> { Standalone::take_closed(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone, a1: SimTime) { Standalone::advance(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Standalone) -> String { Standalone::take_audit_lines(a0) } };
    const _: () = { fn f<'this>(a0: &'this Standalone) -> SimTime { Standalone::now(a0) } };
    const _: () = { fn f<'this>(a0: &'this Standalone) -> &'this ApiServer { Standalone::server(a0) } };
    const _: () = { fn f<'this>(a0: &'this Standalone) -> &'this Store<Stored> { Standalone::store(a0) } };
    const _: () = { fn f<'this>(a0: &'this Standalone) -> &'this Trace { Standalone::trace(a0) } };
    const _: () = { fn f<'this>(a0: &'this Standalone) -> Revision { Standalone::revision(a0) } };
    const _: () = { fn f() { implements!(Standalone: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(name: String, group: String, kind: String, uid: String, causes: Vec<FieldCause>, retry_after_seconds: Option<u32>, continue_token: Option<Arc<str>>) -> Details { Details { name, group, kind, uid, causes, retry_after_seconds, continue_token } } };
    const _: () = { fn f() { implements!(Details: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(reason: String, message: String, field: String) -> FieldCause { FieldCause { reason, message, field } } };
    const _: () = { fn f() { implements!(FieldCause: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Reason) { match it { Reason::Unknown | Reason::BadRequest | Reason::Unauthorized | Reason::Forbidden | Reason::NotFound | Reason::AlreadyExists | Reason::Conflict | Reason::Gone | Reason::Invalid | Reason::Expired | Reason::MethodNotAllowed | Reason::NotAcceptable | Reason::RequestEntityTooLarge | Reason::UnsupportedMediaType | Reason::TooManyRequests | Reason::InternalError | Reason::ServiceUnavailable | Reason::Timeout | Reason::ServerTimeout | Reason::NoConnection => () } } };
    const _: () = { fn f(a0: &str) -> Reason { Reason::from_name(a0) } };
    const _: () = { fn f(a0: Reason) -> &'static str { Reason::as_str(a0) } };
    const _: () = { fn f() { implements!(Reason: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(code: u16, reason: Reason, message: String, details: Option<Box<Details>>, warnings: Vec<Arc<str>>) -> Status { Status { code, reason, message, details, warnings } } };
    const _: () = { fn f(a0: u16, a1: Reason, a2: impl Into<String>) -> Status { Status::new(a0, a1, a2) } };
    const _: () = { fn f(a0: Kind, a1: &str) -> Status { Status::not_found(a0, a1) } };
    const _: () = { fn f(a0: Kind, a1: &str) -> Status { Status::already_exists(a0, a1) } };
    const _: () = { fn f(a0: Kind, a1: &str, a2: &str) -> Status { Status::conflict(a0, a1, a2) } };
    const _: () = { fn f(a0: &ObjectKey) -> Status { Status::modified(a0) } };
    const _: () = { fn f(a0: Kind, a1: &str, a2: &str) -> Status { Status::forbidden(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: &str, a2: &str, a3: &str) -> Status { Status::forbidden_resource(a0, a1, a2, a3) } };
    const _: () = { fn f() -> Status { Status::unauthorized() } };
    const _: () = { fn f(a0: impl Into<String>) -> Status { Status::bad_request(a0) } };
    const _: () = { fn f(a0: &str) -> Status { Status::internal(a0) } };
    const _: () = { fn f(a0: impl Into<String>) -> Status { Status::no_connection(a0) } };
    const _: () = { fn f<'this>(a0: &'this Status, a1: Reason) -> bool { Status::is(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Status) -> Value { Status::to_value(a0) } };
    const _: () = { fn f() { implements!(Status: Send + Sync + Clone + Debug + PartialEq + Eq + Display + Error) } };
    const _: () = { fn f(it: Record) { match it { Record::Object { .. } | Record::Allocation { .. } | Record::Deletion { .. } => () } } };
    const _: () = { fn f(a0: Object) -> Record { Record::Object(a0) } };
    const _: () = { fn f(a0: ObjectKey) -> Record { Record::Allocation(a0) } };
    const _: () = { fn f(a0: ObjectKey) -> Record { Record::Deletion(a0) } };
    const _: () = { fn f() { implements!(Record: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(a0: &KeyValue<Stored>) -> Option<Object> { Stored::of(a0) } };
    const _: () = { fn f(a0: Record, a1: CauseId) -> Stored { Stored::new(a0, a1) } };
    const _: () = { fn f(a0: Record, a1: CauseId, a2: Ownership) -> Stored { Stored::with_ownership(a0, a1, a2) } };
    const _: () = { fn f(a0: u64, a1: CauseId) -> Stored { Stored::opaque(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Stored) -> CauseId { Stored::cause(a0) } };
    const _: () = { fn f<'this>(a0: &'this Stored) -> &'this Ownership { Stored::ownership(a0) } };
    const _: () = { fn f<'this>(a0: &'this Stored) -> Option<&'this ObjectKey> { Stored::holder(a0) } };
    const _: () = { fn f<'this>(a0: &'this Stored) -> Option<&'this ObjectKey> { Stored::deleted(a0) } };
    const _: () = { fn f<'this>(a0: &'this Stored, a1: Revision) -> Option<Object> { Stored::object_at(a0, a1) } };
    const _: () = { fn f(a0: &KeyValue<Stored>) -> Option<Object> { Stored::read(a0) } };
    const _: () = { fn f(a0: &KeyValue<Stored>, a1: bool) -> Option<Object> { Stored::read_for_response(a0, a1) } };
    const _: () = { fn f<R: Resource>(a0: &KeyValue<Stored>) -> Option<Arc<R>> { Stored::read_as::<R>(a0) } };
    const _: () = { fn f<'this>(a0: &'this Stored) -> Option<Kind> { Stored::kind(a0) } };
    const _: () = { fn f<'this>(a0: &'this Stored, a1: &str) -> bool { Stored::may_involve(a0, a1) } };
    const _: () = { fn f() { implements!(Stored: Send + Sync + Clone + Debug + PartialEq + podlab::etcd::Value) } };
    const _: () = { fn f<'a>(field_manager: &'a str, dry_run: Vec<&'a str>, field_validation: &'a str, propagation: Option<&'a str>, has_orphan_dependents: bool) -> WriteOptions<'a> { WriteOptions { field_manager, dry_run, field_validation, propagation, has_orphan_dependents } } };
    const _: () = { fn f<'this, 'own>(a0: &'this WriteOptions<'own>, a1: Verb) -> Result<(), Box<Status>> { <WriteOptions<'own>>::check(a0, a1) } };
    const _: () = { fn f() { implements!(WriteOptions<'static>: Send + Sync + Clone + Debug + Default) } };
}

mod apiserver__admission {
    use podlab::apiserver::admission::{resource_quota as _};
}

mod apiserver__admission__resource_quota {
    use podlab::apiserver::admission::resource_quota::{Charge as _, Usage as _, applies as _, usage_of as _};
    use podlab::apiserver::admission::resource_quota::Charge;
    use podlab::client::quota::Usage;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(quota: Arc<str>, delta: Usage) -> Charge { Charge { quota, delta } } };
    const _: () = { fn f() { implements!(Charge: Send + Sync + Clone + Debug) } };
}

mod apiserver__audit {
    use podlab::apiserver::audit::{LogOptions as _, PathRequest as _};
    use podlab::apiserver::Credentials;
    use podlab::apiserver::audit::LogOptions;
    use podlab::apiserver::audit::PathRequest;
    use std::fmt::Debug;
    use std::net::IpAddr;
    const _: () = { fn f(it: &mut LogOptions, value: String) { it.path = value } };
    const _: () = { fn f(it: &mut LogOptions, value: u64) { it.megabytes_max = value } };
    const _: () = { fn f(it: &mut LogOptions, value: u64) { it.backups_max = value } };
    const _: () = { fn f(it: &mut LogOptions, value: u64) { it.days_max = value } };
    const _: () = { fn f() { implements!(LogOptions: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'a>(credentials: &'a Credentials, verb: &'a str, uri: &'a str, agent: &'a str, source: IpAddr, code: u16) -> PathRequest<'a> { PathRequest { credentials, verb, uri, agent, source, code } } };
    const _: () = { fn f() { implements!(PathRequest<'static>: Send + Sync + Clone + Copy + Debug) } };
}

mod apiserver__authorization {
    use podlab::apiserver::authorization::{Attributes as _, DEFAULT_MODES as _, Decision as _, Mode as _, Opinion as _, attributes as _, node as _, rbac as _, subresource_name as _};
    use podlab::apiserver::Mode;
    use podlab::apiserver::Request;
    use podlab::apiserver::Status;
    use podlab::apiserver::Subresource;
    use podlab::apiserver::User;
    use podlab::apiserver::authorization::Attributes;
    use podlab::apiserver::authorization::Decision;
    use podlab::apiserver::authorization::Opinion;
    use std::fmt::Debug;
    const _: () = { fn f<'a>(user: &'a User, verb: &'a str, group: &'a str, resource: &'a str, subresource: &'a str, namespace: &'a str, name: &'a str, fields: &'a str, path: &'a str) -> Attributes<'a> { Attributes { user, verb, group, resource, subresource, namespace, name, fields, path } } };
    const _: () = { fn f<'a>(a0: &'a Request, a1: &'a User) -> Attributes<'a> { <Attributes<'a>>::from_request(a0, a1) } };
    const _: () = { fn f<'a>(a0: &'a User, a1: &'a str, a2: &'a str, a3: &'a str, a4: &'a str) -> Attributes<'a> { <Attributes<'a>>::resource(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'a>(a0: &'a User, a1: &'a str, a2: &'a str) -> Attributes<'a> { <Attributes<'a>>::path(a0, a1, a2) } };
    const _: () = { fn f<'a>(a0: Attributes<'a>, a1: &'a str) -> Attributes<'a> { <Attributes<'a>>::in_namespace(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Attributes<'a>) -> bool { <Attributes<'a>>::is_resource(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Attributes<'a>) -> bool { <Attributes<'a>>::is_read_only(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Attributes<'a>, a1: &str) -> &'a str { <Attributes<'a>>::required_field(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Attributes<'a>, a1: &str) -> Box<Status> { <Attributes<'a>>::forbidden(a0, a1) } };
    const _: () = { fn f() { implements!(Attributes<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(it: Decision) { match it { Decision::Allow | Decision::NoOpinion | Decision::Deny => () } } };
    const _: () = { fn f() { implements!(Decision: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(mode: Mode, decision: Option<Decision>, reason: String) -> Opinion { Opinion { mode, decision, reason } } };
    const _: () = { fn f() { implements!(Opinion: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: Subresource) -> &'static str { podlab::apiserver::authorization::subresource_name(a0) } };
}

mod apiserver__authorization__attributes {
    use podlab::apiserver::authorization::attributes::{Attributes as _};
}

mod apiserver__authorization__node {
    use podlab::apiserver::authorization::node::{node_identity as _};
    use podlab::apiserver::User;
    const _: () = { fn f(a0: &User) -> Option<&str> { podlab::apiserver::authorization::node::node_identity(a0) } };
}

mod apiserver__authorization__rbac {
    use podlab::apiserver::authorization::rbac::{GROUP as _, Index as _, escalation as _, index as _, is_rbac_key as _, rule as _};
    use k8s_openapi::api::rbac::v1::PolicyRule;
    use podlab::apiserver::Stored;
    use podlab::apiserver::User;
    use podlab::apiserver::authorization::Attributes;
    use podlab::apiserver::authorization::Decision;
    use podlab::apiserver::authorization::rbac::Index;
    use podlab::etcd::Store;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &Store<Stored>) -> Index { Index::from_store(a0) } };
    const _: () = { fn f<'this>(a0: &'this Index, a1: &Attributes<'_>) -> (Decision, String) { Index::decide(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Index, a1: &Attributes<'_>) -> Result<usize, Vec<String>> { Index::find(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Index, a1: &User, a2: &str) -> (Vec<&'this PolicyRule>, Vec<String>) { Index::rules_for(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Index: Send + Sync + Clone + Debug + Default) } };
    const _: &str = podlab::apiserver::authorization::rbac::GROUP;
    const _: () = { fn f(a0: &str) -> bool { podlab::apiserver::authorization::rbac::is_rbac_key(a0) } };
}

mod apiserver__authorization__rbac__escalation {
    use podlab::apiserver::authorization::rbac::escalation::{break_down_rule as _, compact as _};
    use k8s_openapi::api::rbac::v1::PolicyRule;
    const _: () = { fn f(a0: &PolicyRule) -> Vec<PolicyRule> { podlab::apiserver::authorization::rbac::escalation::break_down_rule(a0) } };
    const _: () = { fn f(a0: Vec<PolicyRule>) -> Vec<PolicyRule> { podlab::apiserver::authorization::rbac::escalation::compact(a0) } };
}

mod apiserver__authorization__rbac__index {
    use podlab::apiserver::authorization::rbac::index::{Index as _, referenced_rules as _};
    use k8s_openapi::api::rbac::v1::PolicyRule;
    use k8s_openapi::api::rbac::v1::RoleRef;
    use podlab::apiserver::Stored;
    use podlab::etcd::Store;
    const _: () = { fn f(a0: &RoleRef, a1: &str, a2: &Store<Stored>) -> Option<Vec<PolicyRule>> { podlab::apiserver::authorization::rbac::index::referenced_rules(a0, a1, a2) } };
}

mod apiserver__authorization__rbac__rule {
    use podlab::apiserver::authorization::rbac::rule::{allows as _, covers_url as _, or_empty as _};
    use k8s_openapi::api::rbac::v1::PolicyRule;
    use podlab::apiserver::authorization::Attributes;
    const _: () = { fn f(a0: &PolicyRule, a1: &Attributes<'_>) -> bool { podlab::apiserver::authorization::rbac::rule::allows(a0, a1) } };
    const _: () = { fn f(a0: &Option<Vec<String>>) -> &[String] { podlab::apiserver::authorization::rbac::rule::or_empty(a0) } };
    const _: () = { fn f(a0: &str, a1: &str) -> bool { podlab::apiserver::authorization::rbac::rule::covers_url(a0, a1) } };
}

mod apiserver__effect {
    use podlab::apiserver::effect::{Ctx as _, Effect as _, Inbound as _, WebhookCall as _, WebhookCallResult as _};
}

mod apiserver__encryption {
    use podlab::apiserver::encryption::{Unreadable as _, bytes_at_rest as _};
    use podlab::apiserver::Stored;
    use podlab::apiserver::encryption::Unreadable;
    use podlab::etcd::KeyValue;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &KeyValue<Stored>) -> Vec<u8> { podlab::apiserver::encryption::bytes_at_rest(a0) } };
    const _: () = { fn f(object: ObjectKey, error: &'static str) -> Unreadable { Unreadable { object, error } } };
    const _: () = { fn f<'this>(a0: &'this Unreadable) -> String { Unreadable::cache_error(a0) } };
    const _: () = { fn f() { implements!(Unreadable: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod apiserver__endpoints {
    use podlab::apiserver::endpoints::{accept as _, body as _, discovery as _, openid as _, path as _, protobuf as _, query as _, rendering as _, route as _};
}

mod apiserver__endpoints__accept {
    use podlab::apiserver::endpoints::accept::{Accept as _, Encoding as _, Representation as _};
}

mod apiserver__endpoints__body {
    use podlab::apiserver::endpoints::body::{BYTES_MAX as _, is_dry_run as _, object_name as _, read as _};
}

mod apiserver__endpoints__discovery {
    use podlab::apiserver::endpoints::discovery::{AGGREGATED as _, Catalog as _, GIT_VERSION as _, Group as _, Resource as _, SubresourceInfo as _, aggregated_apis as _, aggregated_core as _, group as _, groups as _, is_aggregated as _, resources as _, version as _, versions as _};
}

mod apiserver__endpoints__openid {
    use podlab::apiserver::endpoints::openid::{configuration as _, key_set as _};
    use serde_json::Value;
    const _: () = { fn f(a0: &str, a1: Option<Value>) -> Value { podlab::apiserver::endpoints::openid::configuration(a0, a1) } };
    const _: () = { fn f(a0: Option<Value>) -> Value { podlab::apiserver::endpoints::openid::key_set(a0) } };
}

mod apiserver__endpoints__path {
    use podlab::apiserver::endpoints::path::{ResourcePath as _, parse as _, percent_decode as _, subresource as _};
}

mod apiserver__endpoints__protobuf {
    use podlab::apiserver::endpoints::protobuf::{DecodeError as _, MEDIA_TYPE as _, decode as _};
}

mod apiserver__endpoints__query {
    use podlab::apiserver::endpoints::query::{Query as _, propagation as _};
}

mod apiserver__endpoints__rendering {
    use podlab::apiserver::endpoints::rendering::{IncludeObjectPolicy as _, Rendering as _};
}

mod apiserver__endpoints__route {
    use podlab::apiserver::endpoints::route::{Route as _};
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Request;
    use podlab::apiserver::Status;
    use podlab::apiserver::Subresource;
    use podlab::apiserver::Verb;
    use podlab::apiserver::endpoints::route::Route;
    use podlab::model::Kind;
    use podlab::wire::accept::Accept;
    use podlab::wire::path::ResourcePath;
    use podlab::wire::query::Query;
    use podlab::wire::rendering::Rendering;
    const _: () = { fn f(credentials: Credentials, target: ResourcePath, query: Query, user_agent: String) -> Route { Route { credentials, target, query, user_agent } } };
    const _: () = { fn f<'this>(a0: &'this Route, a1: &str) -> Result<Verb, Box<Status>> { Route::verb(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Route, a1: Kind, a2: Subresource, a3: &str) -> Result<(Accept, Rendering), Box<Status>> { Route::negotiate(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Route, a1: Kind, a2: Verb, a3: Subresource, a4: &str, a5: &[u8]) -> Result<Request, Box<Status>> { Route::build_request(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f() { implements!(Route: Send + Sync) } };
}

mod apiserver__flow_control {
    use podlab::apiserver::flow_control::{Classification as _, DEFAULT_OBJECTS as _, FlowControl as _, Level as _, Limits as _, Usage as _, dangling as _};
    use podlab::apiserver::flow_control::Classification;
    use podlab::apiserver::flow_control::FlowControl;
    use podlab::apiserver::flow_control::Level;
    use podlab::apiserver::flow_control::Limits;
    use podlab::apiserver::flow_control::Usage;
    use podlab::engine::SimDuration;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: &str = podlab::apiserver::flow_control::DEFAULT_OBJECTS;
    const _: () = { fn f<'this>(a0: &'this Level) -> u64 { Level::seats(a0) } };
    const _: () = { fn f<'this>(a0: &'this Level) -> u64 { Level::seats_in_use(a0) } };
    const _: () = { fn f<'this>(a0: &'this Level) -> u64 { Level::waiting(a0) } };
    const _: () = { fn f<'this>(a0: &'this Level) -> u64 { Level::rejected(a0) } };
    const _: () = { fn f() { implements!(Level: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(read_only: u32, mutating: u32, has_fairness: bool, micros_per_pod: u32) -> Limits { Limits { read_only, mutating, has_fairness, micros_per_pod } } };
    const _: () = { fn f() { implements!(Limits: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(schema: Arc<str>, served: u64, rejected: u64, seat_time: SimDuration, last_list: u64) -> Usage { Usage { schema, served, rejected, seat_time, last_list } } };
    const _: () = { fn f() { implements!(Usage: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(schema_uid: String, level_uid: String) -> Classification { Classification { schema_uid, level_uid } } };
    const _: () = { fn f() { implements!(Classification: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this FlowControl) -> &'this BTreeMap<Arc<str>, Level> { FlowControl::levels(a0) } };
    const _: () = { fn f<'this>(a0: &'this FlowControl) -> &'this BTreeMap<Arc<str>, Usage> { FlowControl::usage(a0) } };
    const _: () = { fn f() { implements!(FlowControl: Send + Sync + Clone + Debug + Default) } };
}

mod apiserver__flow_control__dangling {
    use podlab::apiserver::flow_control::dangling::{level_of as _, update as _};
}

mod apiserver__health {
    use podlab::apiserver::health::{Check as _, ETCD_TIMEOUT as _, Health as _, is_overdue as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    const _: SimDuration = podlab::apiserver::health::ETCD_TIMEOUT;
    const _: () = { fn f(a0: SimTime, a1: SimTime) -> bool { podlab::apiserver::health::is_overdue(a0, a1) } };
}

mod apiserver__metrics {
    use podlab::apiserver::metrics::{CONTENT_TYPE as _};
    const _: &str = podlab::apiserver::metrics::CONTENT_TYPE;
}

mod apiserver__preview {
    use podlab::apiserver::preview::{Objection as _, Preview as _, WebhookName as _};
    use podlab::apiserver::Status;
    use podlab::apiserver::User;
    use podlab::apiserver::preview::Objection;
    use podlab::apiserver::preview::Preview;
    use podlab::apiserver::preview::WebhookName;
    use podlab::client::quota::Usage;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(user: Option<Arc<User>>, refusal: Option<Box<Status>>, objection: Option<Objection>, object: Option<Object>, webhooks: Vec<WebhookName>) -> Preview { Preview { user, refusal, objection, object, webhooks } } };
    const _: () = { fn f() { implements!(Preview: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(configuration: ObjectKey, name: Arc<str>) -> WebhookName { WebhookName { configuration, name } } };
    const _: () = { fn f() { implements!(WebhookName: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Objection) { match it { Objection::Token { .. } | Objection::Authorization | Objection::Escalation | Objection::Missing { .. } | Objection::Plugin { .. } | Objection::LimitRange { .. } | Objection::PodSecurity { .. } | Objection::Policy { .. } | Objection::QuotaExceeded { .. } | Objection::QuotaUnspecified { .. } => () } } };
    const _: () = { fn f(a0: String) -> Objection { Objection::Token(a0) } };
    const _: () = { fn f(a0: ObjectKey) -> Objection { Objection::Missing(a0) } };
    const _: () = { fn f(a0: String) -> Objection { Objection::Plugin(a0) } };
    const _: () = { fn f(range: ObjectKey, violations: Vec<String>) -> Objection { Objection::LimitRange { range, violations } } };
    const _: () = { fn f(level: String, checks: Vec<&'static str>) -> Objection { Objection::PodSecurity { level, checks } } };
    const _: () = { fn f(policy: ObjectKey, binding: ObjectKey, message: String) -> Objection { Objection::Policy { policy, binding, message } } };
    const _: () = { fn f(quota: ObjectKey, added: Usage) -> Objection { Objection::QuotaExceeded { quota, added } } };
    const _: () = { fn f(quota: ObjectKey, resources: Vec<String>, container: String) -> Objection { Objection::QuotaUnspecified { quota, resources, container } } };
    const _: () = { fn f() { implements!(Objection: Send + Sync + Clone + Debug) } };
}

mod apiserver__request {
    use podlab::apiserver::request::{Body as _, CallId as _, Caller as _, Credentials as _, DeleteOptions as _, ExecOptions as _, FieldValidation as _, List as _, LogOptions as _, Options as _, Outcome as _, PatchType as _, Payload as _, Propagation as _, Request as _, Response as _, Scale as _, StreamChunk as _, Subresource as _, Ticket as _, User as _, Verb as _, VersionMatch as _, WatchEvent as _, WatchEventKind as _};
}

mod apiserver__response {
    use podlab::apiserver::response::{List as _, Outcome as _, Payload as _, Response as _, Scale as _, StreamChunk as _, WatchEvent as _, WatchEventKind as _};
}

mod apiserver__server {
    use podlab::apiserver::server::{ApiServer as _, CauseDetail as _};
}

mod apiserver__standalone {
    use podlab::apiserver::standalone::{Standalone as _};
}

mod apiserver__status {
    use podlab::apiserver::status::{Details as _, FieldCause as _, Reason as _, Status as _};
}

mod apiserver__storage_key {
    use podlab::apiserver::storage_key::{LAST_DELETION as _, cluster_ip as _, for_object as _, node_port as _, prefix as _, range as _};
    use podlab::etcd::Key;
    use podlab::etcd::KeyRange;
    use podlab::model::Kind;
    const _: &str = podlab::apiserver::storage_key::LAST_DELETION;
    const _: () = { fn f(a0: Kind) -> &'static str { podlab::apiserver::storage_key::prefix(a0) } };
    const _: () = { fn f(a0: Kind, a1: &str, a2: &str) -> Key { podlab::apiserver::storage_key::for_object(a0, a1, a2) } };
    const _: () = { fn f(a0: Kind, a1: &str) -> KeyRange { podlab::apiserver::storage_key::range(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Key { podlab::apiserver::storage_key::cluster_ip(a0) } };
    const _: () = { fn f(a0: i32) -> Key { podlab::apiserver::storage_key::node_port(a0) } };
}

mod apiserver__stored {
    use podlab::apiserver::stored::{Record as _, Stored as _};
}

mod apiserver__write_options {
    use podlab::apiserver::write_options::{WriteOptions as _};
}
