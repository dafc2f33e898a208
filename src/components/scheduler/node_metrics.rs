//! Requests the actual usage of nodes from `metrics.k8s.io`, if a profile has the plugin
//! [`real_use`].
//!
//! This is not a part of kube-scheduler, but real clusters have such plugins (Trimaran of
//! scheduler-plugins also collects metrics every 30 s). As in a real cluster, the scheduler's
//! account needs an additional permission for `nodes.metrics.k8s.io`. Without metrics, all nodes
//! count as not measured.

use std::collections::BTreeMap;

use podlab_client::{CallId, Ctx, Outcome, Payload, Timer, Verb};
use podlab_engine::SimDuration;
use podlab_model::Meta;
use podlab_model::metrics::{self, NodeMetrics};

use super::component::{Scheduler, TIMER_METRICS};
use super::node_info::NodeUsage;
use super::plugins::real_use;

/// Source: Trimaran, `metricsUpdateIntervalSeconds`.
const PERIOD: SimDuration = SimDuration::from_secs(30);

impl Scheduler {
    /// Requests metrics only if a profile uses them.
    pub(super) fn start_node_metrics(&mut self, ctx: &mut Ctx<'_>) {
        let mut scorers = self.algorithm.profiles.iter().flat_map(|profile| profile.scorers());
        if scorers.any(|(_, plugin, _)| plugin.name() == real_use::NAME) {
            ctx.timer(PERIOD, Timer::new(TIMER_METRICS, 0));
        }
    }

    /// Requests the metrics of all nodes, and starts the timer for the next request.
    pub(super) fn request_node_metrics(&mut self, ctx: &mut Ctx<'_>) {
        ctx.timer(PERIOD, Timer::new(TIMER_METRICS, 0));
        let request = ctx.request(Verb::List, metrics::node_metrics(), "");
        self.metrics_call = Some(ctx.send(request));
    }

    /// Returns `false` if the outcome belongs to something else.
    pub(super) fn on_node_metrics(&mut self, call: CallId, outcome: &Outcome) -> bool {
        if self.metrics_call != Some(call) {
            return false;
        }
        self.metrics_call = None;

        let mut used = BTreeMap::new();
        if let Ok(response) = outcome
            && let Payload::List(list) = &response.payload
        {
            for node in list.items.iter().filter_map(NodeMetrics::from_object) {
                let milli_cpu = node.usage.cpu.milli_value();
                let memory = node.usage.memory.value();
                used.insert(node.metadata.name().to_owned(), NodeUsage { milli_cpu, memory });
            }
        }

        self.cache.snapshot.set_usage(&used);
        true
    }
}
