//! The API client of the simulated components, after client-go: informers, work queue, event
//! recorder, leader election.
//!
//! A component is a value. It receives messages ([`Incoming`]) and asks for effects ([`Ctx`]). It
//! never waits: it sends a request, and the answer arrives later with the same [`CallId`].
//!
//! **Invariants.** Nothing here touches a store or another component. Everything a component knows
//! came through a request or a watch, so it may be out of date, as in Kubernetes.
//!
//! Reading order: [`component`], [`store`], [`informer`], [`caches`], [`workqueue`],
//! [`controller`], [`runner`], [`recorder`], [`leader_election`], [`tuning`].

pub mod caches;
pub mod component;
pub mod controller;
mod correlator;
mod fast_start;
mod index;
pub mod informer;
pub mod leader_election;
mod name_index;
pub mod recorder;
pub mod runner;
pub mod store;
pub mod tuning;
pub mod workqueue;

/// How objects are counted against a ResourceQuota. Admission and the quota controller share it.
pub mod quota {
    pub use podlab_apiserver::admission::resource_quota::{Usage, applies, usage_of};
}

pub use caches::Caches;
pub use component::{Component, Ctx, Effect, EffectBuffer, Identity, Incoming, Timer};
pub use controller::{Call, Controller, Enqueue, Plan, Verdict};
pub use informer::{Delta, Informer};
pub use leader_election::{Election, LeaderElector};
pub use recorder::{EventType, Recorder, reference};
pub use runner::Runner;
pub use store::Store;
pub use tuning::Tuning;
pub use workqueue::WorkQueue;

// The request types of the API server. Components know the server only through this crate.
pub use podlab_apiserver::flow_control::{dangling, default_objects as default_flow_objects};
pub use podlab_apiserver::server::{CauseDetail, CauseVerb};
pub use podlab_apiserver::static_pod;
pub use podlab_apiserver::{
    Body, CallId, DeleteOptions, ExecOptions, List, LogOptions, Options, Outcome, PatchType,
    Payload, Propagation, Reason, Request, Response, Scale, Status, StreamChunk, Subresource, User,
    Verb, WatchEvent, WatchEventKind,
};
