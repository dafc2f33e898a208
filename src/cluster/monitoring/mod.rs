//! The monitoring add-ons. Exited processes are kept, because signals and actors refer to them by
//! index.
//!
//! Reading order: `metrics_server`, `heapster`, `prometheus`.

pub(crate) mod heapster;
pub(crate) mod metrics_server;
pub(crate) mod prometheus;

use podlab_engine::SimTime;
use podlab_guest_program::prometheus::AlertInstance;

use crate::index::{HeapsterIndex, IndexVec, MetricsServerIndex, PrometheusIndex};
use crate::monitoring::heapster::HeapsterProcess;
use crate::monitoring::metrics_server::MetricsProcess;
use crate::monitoring::prometheus::PrometheusProcess;

#[derive(Clone, Default)]
pub(crate) struct Monitoring {
    pub(crate) metrics_servers: IndexVec<MetricsServerIndex, MetricsProcess>,
    heapsters: IndexVec<HeapsterIndex, HeapsterProcess>,
    prometheuses: IndexVec<PrometheusIndex, PrometheusProcess>,
    /// The alerts that paged someone, oldest first.
    pages: Vec<AlertInstance>,
}

impl Monitoring {
    fn end_pages(&mut self, now: SimTime) {
        for page in self.pages.iter_mut().filter(|page| page.is_firing()) {
            page.ended_at = Some(now);
        }
    }
}
