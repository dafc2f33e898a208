//! Monitoring add-ons: metrics-server, Heapster and the APIService availability controller.
//!
//! Inputs: kubelet counters and requests proxied by the API server. Outputs: NodeMetrics,
//! PodMetrics and the `Available` condition of APIServices. In a cluster without these add-ons,
//! only the APIService watch runs.
//!
//! Reading order: [`points`], [`metrics_server`], [`heapster`], [`api_services`].

pub mod api_services;
pub mod heapster;
pub mod metrics_server;
pub mod points;

pub use api_services::ApiServices;
pub use heapster::Heapster;
pub use metrics_server::MetricsServer;
pub use points::{Batch, Point};
