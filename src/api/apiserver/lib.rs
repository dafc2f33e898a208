//! kube-apiserver, the only client of etcd: authentication, authorisation, admission, defaulting,
//! validation, storage and watches.
//!
//! Input: a [`Request`] and its [`Caller`]. Output: the request's [`Outcome`], and events for open
//! watches.
//!
//! The server is a pure state machine that emits [`Effect`]s. Its driver (the cluster, or
//! [`Standalone`] in tests) performs them and adds latency.
//!
//! **Invariants.** Every write passes the whole pipeline: authentication, authorisation, mutating
//! admission, defaulting and validation, validating admission with the quota last, etcd. Equal Pods
//! of one controller share the result of admission. A server holds no state that it could not
//! rebuild from etcd.
//!
//! Reading order: [`request`], [`status`], [`effect`], [`server`], `authentication`,
//! [`authorization`], [`flow_control`], `verbs`, [`admission`], `registry`, `managed_fields`,
//! `watch`, `bootstrap`, [`audit`], [`encryption`], [`standalone`], [`preview`].

pub mod admission;
mod aggregation;
mod allocation;
pub mod audit;
mod authentication;
pub mod authorization;
mod bootstrap;
mod config_file;
mod conversion;
mod custom_resources;
mod decode;
mod deprecation;
pub mod effect;
pub mod encryption;
pub mod endpoints;
mod field_errors;
mod field_path;
pub mod flow_control;
mod go_json;
pub mod health;
mod held_bytes;
mod managed_fields;
pub mod metrics;
mod object_cell;
mod options;
mod pack_queue;
mod pod_interner;
mod pod_totals;
mod port_range;
pub mod preview;
mod quota_writes;
mod registry;
pub mod request;
pub mod response;
mod selectable_fields;
mod selection;
pub mod server;
mod service_addresses;
pub mod standalone;
pub mod status;
pub mod storage_key;
pub mod stored;
mod verbs;
mod watch;
pub mod write_options;

pub use authorization::{DEFAULT_MODES, Mode};
pub use bootstrap::bootstrap_objects;
pub use effect::{Ctx, Effect, Inbound, WebhookCall, WebhookCallResult};
pub use health::{Check, Health};
pub use options::ServerOptions;
pub use registry::static_pod;
pub use registry::warnings::unread::UnreadField;
pub use request::{
    Body, CallId, Caller, Credentials, DeleteOptions, ExecOptions, FieldValidation, List,
    LogOptions, Options, Outcome, PatchType, Payload, Propagation, Request, Response, Scale,
    StreamChunk, Subresource, User, Verb, VersionMatch, WatchEvent, WatchEventKind,
};
pub use server::ApiServer;
pub use standalone::Standalone;
pub use status::{Details, FieldCause, Reason, Status};
pub use stored::{Record, Stored};
pub(crate) use write_options::WriteOptions;

#[cfg(test)]
mod tests;
