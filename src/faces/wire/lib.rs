//! Serves the Kubernetes API over HTTPS, so that the real kubectl, k9s, helm and client libraries
//! can use the simulated cluster.
//!
//! HTTP requests on loopback become session inputs, each with a cause, and the session's replies
//! become responses. The session stays on its own thread; the network threads reach it only through
//! the channel in [`session_channel`].
//!
//! **Invariants.** Every request is authenticated. The server listens only on loopback unless
//! configured otherwise. Every change to the cluster goes through the journal, so that it can be
//! rewound and replayed.
//!
//! Reading order: [`session_channel`], [`identity`], [`run_tokens`], [`kubeconfig`], [`server`], [`http_server`],
//! [`handler`], [`path`], [`query`], [`body`], [`accept`], [`rendering`], [`reply`], [`upgrade`],
//! [`remote_command`], [`port_forward`], [`framing`], [`spdy`], [`http1`], [`documents`],
//! [`health`], [`component_status`], [`proxy`], [`node_proxy`], [`serving`].

mod aggregator;
pub mod authority;
pub mod bare;
mod channels;
mod client_clock;
pub mod component_status;
pub mod crypto;
pub mod documents;
mod flow_headers;
pub mod framing;
pub mod handler;
pub mod health;
pub mod http1;
pub mod http_server;
pub mod identity;
pub mod kubeconfig;
pub mod lingering;
pub mod links;
pub mod log_socket;
pub mod node_proxy;
pub mod openapi;
pub mod port_forward;
pub mod proxy;
pub mod remote_command;
pub mod reply;
pub mod run_tokens;
pub mod server;
pub mod serving;
pub mod session_channel;
pub mod signer;
pub mod site;
pub mod spdy;
pub mod token_key;
pub mod transport;
pub mod upgrade;
pub mod users;
mod wall_clock;

pub(crate) use podlab_apiserver::endpoints::rendering;
pub use podlab_apiserver::endpoints::{accept, body, discovery, path, protobuf, query};

#[cfg(test)]
podlab_guests::link!();
