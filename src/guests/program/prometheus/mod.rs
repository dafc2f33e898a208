//! The simulated Prometheus: sample storage, PromQL and alerting.
//!
//! The cluster supplies the scrape results ([`Monitor::ingest`]). Everything else happens here, so
//! HTTP clients and `promtool` see the state of the process they query. Models Prometheus 3.5:
//! `promql/engine.go`, `promql/functions.go`, `rules/`, `web/api/v1`. **Simplified:** samples are
//! retained for an hour, in memory only. **Not modelled:** subqueries, `group_left`, native
//! histograms, `offset` and `@`, remote write, the web UI.
//!
//! Reading order: [`series`], [`query`], [`parse`], [`evaluate`], [`function`], [`configuration`],
//! [`alert`], [`monitor`], [`api`].

pub mod alert;
pub mod api;
pub mod configuration;
pub mod evaluate;
pub mod function;
pub mod monitor;
pub mod parse;
pub mod query;
pub mod series;

pub use alert::AlertInstance;
pub use configuration::{Job, Role};
pub use monitor::Monitor;
pub use series::Labels;
