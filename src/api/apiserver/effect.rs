//! The server's inputs and effects. The cluster delivers etcd requests and responses to callers,
//! and adds latency.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime, Trace};
use podlab_etcd::{LeaseId, RequestId, Revision, Store, Txn};

use super::request::{CallId, Caller, Outcome, Request, WatchEvent};
use super::status::Status;
use super::stored::Stored;

/// An incoming request.
#[derive(Clone, Debug)]
pub struct Inbound {
    pub caller: Caller,
    /// The call ID that the response will carry.
    pub ticket: CallId,
    /// The caller's name in the causal trace: `kube-scheduler`, `kubelet node-1`, `kubectl`.
    pub actor: Arc<str>,
    pub cause: CauseId,
    pub request: Request,
}

/// An action that the driver must perform for the server.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Propose a transaction to the server's etcd member; reply with
    /// [`on_txn_result`](super::ApiServer::on_txn_result).
    Propose {
        request: RequestId,
        txn: Txn<Stored>,
    },
    /// Request a linearizable read from the member; reply with
    /// [`on_read_ready`](super::ApiServer::on_read_ready).
    ReadIndex {
        request: RequestId,
    },
    /// Grant a lease; reply with [`on_etcd_response`](super::ApiServer::on_etcd_response).
    GrantLease {
        request: RequestId,
        lease: LeaseId,
        ttl: SimDuration,
    },
    /// Compact the history up to `revision`; reply with
    /// [`on_etcd_response`](super::ApiServer::on_etcd_response).
    Compact {
        request: RequestId,
        revision: Revision,
    },
    /// Send an AdmissionReview to a webhook; reply with
    /// [`on_webhook_result`](super::ApiServer::on_webhook_result).
    CallWebhook(Box<WebhookCall>),
    Respond {
        caller: Caller,
        call_id: CallId,
        outcome: Outcome,
    },
    /// Send events of a watch, oldest first.
    Watch {
        caller: Caller,
        call_id: CallId,
        events: Vec<WatchEvent>,
    },
    /// End a watch.
    WatchClosed {
        caller: Caller,
        call_id: CallId,
        /// The error event that ends the watch; `None` if it timed out.
        status: Option<Box<Status>>,
    },
}

/// An HTTP request from the server to an admission webhook, over the cluster network.
#[derive(Clone, Debug)]
pub struct WebhookCall {
    /// The pending API request that waits for this call.
    pub request: RequestId,
    /// Distinguishes the calls made for one request.
    pub number: u32,
    pub to: SocketAddr,
    /// The name that the certificate must have.
    pub host: String,
    /// The trusted authorities, in PEM.
    pub ca_bundle: Vec<u8>,
    /// Path and query.
    pub path: String,
    /// JSON.
    pub body: Vec<u8>,
    pub cause: CauseId,
}

/// The result of a webhook call. There is no timeout variant: the server's own deadline handles a
/// silent peer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WebhookCallResult {
    Responded {
        /// The HTTP status.
        status: u16,
        body: Arc<[u8]>,
    },
    /// The connection was refused.
    Refused,
    Reset,
    NoRoute,
    /// The certificate was not accepted; carries Go's `x509` message.
    Untrusted(String),
}

/// The context passed to every entry point of the server.
pub struct Ctx<'a> {
    pub now: SimTime,
    /// The state that the server's etcd member has applied; cached reads use it.
    pub store: &'a Store<Stored>,
    pub trace: &'a mut Trace,
    pub effects: &'a mut Vec<Effect>,
}
