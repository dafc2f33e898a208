//! metrics-server: scrapes every kubelet periodically, stores the last two scrapes and serves
//! `metrics.k8s.io`.
//!
//! Models <https://github.com/kubernetes-sigs/metrics-server> 0.8: `pkg/server`, `pkg/scraper`,
//! `pkg/api`. Its data is lost when its container exits. **Simplified:** all kubelets are scraped
//! at one instant (upstream spreads them over up to 4 seconds).

use std::sync::Arc;

use podlab_client::{
    Caches, Component, Ctx, Incoming, List, Payload, Reason, Request, Status, Timer, Verb,
};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::core::Node;
use podlab_model::metrics::{self, NodeMetrics, PodMetrics};
use podlab_model::{FieldSelector, Kind, Meta, Object, Pod, Selector};

use super::points::{Batch, Points};

const SCRAPE_TIMER: u16 = 1;
/// `--metric-resolution` when it is not given. Source: `cmd/metrics-server/app/options`.
const DEFAULT_RESOLUTION: SimDuration = SimDuration::from_secs(60);
/// The server does not start with a shorter one. Source: `Validate` of the same options.
const MIN_RESOLUTION: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Debug)]
pub struct MetricsServer {
    caches: Caches,
    resolution: SimDuration,
    skips_tls_verify: bool,
    is_due: bool,
    points: Points,
}

impl MetricsServer {
    /// Parses the command line, ignoring flags that are not modelled.
    #[must_use]
    pub fn new<'a>(arguments: impl Iterator<Item = &'a str> + Clone) -> Self {
        let resolution = arguments.clone().find_map(|one| one.strip_prefix("--metric-resolution="));

        Self {
            caches: Caches::of([Kind::Node, Kind::Pod]),
            resolution: resolution.and_then(SimDuration::parse).unwrap_or(DEFAULT_RESOLUTION),
            skips_tls_verify: arguments.clone().any(|argument| {
                matches!(argument, "--kubelet-insecure-tls" | "--kubelet-insecure-tls=true")
            }),
            is_due: false,
            points: Points::default(),
        }
    }

    /// The error with which the server panics at its start, if its flags are invalid.
    #[must_use]
    pub fn flag_error(&self) -> Option<String> {
        let value = self.resolution;
        (value < MIN_RESOLUTION).then(|| {
            format!(
                "Metric-resolution should be a time duration at least 10s, but value {value} \
                 provided"
            )
        })
    }

    /// Whether `--kubelet-insecure-tls` is set.
    #[must_use]
    pub fn skips_tls_verify(&self) -> bool {
        self.skips_tls_verify
    }

    /// Returns the nodes to scrape, once per due scrape.
    pub fn take_due_scrape(&mut self) -> Option<Vec<Arc<Node>>> {
        std::mem::take(&mut self.is_due).then(|| self.caches.all::<Node>().cloned().collect())
    }

    /// Stores the result of a scrape.
    pub fn store(&mut self, batch: Batch) {
        self.points.store(batch, self.resolution);
    }

    /// The result of `/readyz`: true once two scrapes have returned data.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.points.is_ready()
    }

    /// Serves a request proxied by the API server.
    ///
    /// # Errors
    /// 404 without metrics of that name, 400 for a selector that cannot be read.
    pub fn serve(&self, request: &Request, now: SimTime) -> Result<Payload, Box<Status>> {
        // Objects come from the informers and only their usage from the scrapes, so a deleted Pod
        // vanishes at once.
        let is_node = request.kind == metrics::node_metrics();
        if request.verb == Verb::Get {
            let namespace = &*request.namespace;
            let name = &*request.name;
            let found = if is_node {
                let node = self
                    .caches
                    .get::<Node>("", name)
                    .ok_or_else(|| Status::not_found(Kind::Node, name))?;
                self.node(node, now).ok_or_else(|| metrics_not_found("nodemetrics", name))
            } else {
                let pod = self
                    .caches
                    .get::<Pod>(namespace, name)
                    .ok_or_else(|| Status::not_found(Kind::Pod, name))?;
                self.pod(pod, now)
                    .ok_or_else(|| metrics_not_found("podmetrics", &format!("{namespace}/{name}")))
            };
            return found.map(Payload::Object).map_err(Box::new);
        }

        let items = if is_node {
            self.caches.all::<Node>().filter_map(|node| self.node(node, now)).collect()
        } else if request.namespace.is_empty() {
            self.caches.all::<Pod>().filter_map(|pod| self.pod(pod, now)).collect()
        } else {
            self.caches
                .list::<Pod>(&request.namespace)
                .filter_map(|pod| self.pod(pod, now))
                .collect()
        };
        Ok(Payload::List(List { items: apply_selectors(items, request)?, ..List::default() }))
    }

    fn node(&self, node: &Node, now: SimTime) -> Option<Object> {
        let (measured, usage) = self.points.node(node.metadata.name())?;
        let metadata = metrics::metadata_for(&node.metadata, node.metadata.labels.clone(), now);
        NodeMetrics { metadata, sample_window: measured, usage }.to_object()
    }

    fn pod(&self, pod: &Pod, now: SimTime) -> Option<Object> {
        if pod.phase() != "Running" {
            return None;
        }
        let name = (pod.metadata.namespace().into(), pod.metadata.name().into());
        let (measured, containers) = self.points.pod(&name)?;
        let metadata =
            metrics::metadata_for(&pod.metadata, pod.metadata.common().labels.clone(), now);
        PodMetrics { metadata, sample_window: measured, containers }.to_object()
    }
}

/// The error for an object that exists but has no metrics yet.
fn metrics_not_found(resource: &str, name: &str) -> Status {
    Status::new(
        404,
        Reason::NotFound,
        format!("{resource}.{} \"{name}\" not found", metrics::GROUP),
    )
}

fn apply_selectors(mut items: Vec<Object>, request: &Request) -> Result<Vec<Object>, Box<Status>> {
    if let Some(text) = request.options.label_selector.as_deref().filter(|text| !text.is_empty()) {
        let selector =
            Selector::parse(text).map_err(|error| Status::bad_request(error.to_string()))?;
        items.retain(|item| selector.matches(item.label_map()));
    }
    if let Some(text) = request.options.field_selector.as_deref().filter(|text| !text.is_empty()) {
        let selector =
            FieldSelector::parse(text).map_err(|error| Status::bad_request(error.to_string()))?;
        items.retain(|item| {
            selector.matches(|field| match field {
                "metadata.name" => Some(item.name().to_owned().into()),
                "metadata.namespace" => Some(item.namespace().to_owned().into()),
                _ => None,
            })
        });
    }
    Ok(items)
}

/// The 503 for an unreachable aggregated API, worded like client-go's.
#[must_use]
pub fn unavailable(verb: &str, kind: Kind) -> Box<Status> {
    let message = format!(
        "the server is currently unable to handle the request ({verb} {})",
        kind.group_resource()
    );
    Box::new(Status::new(503, Reason::ServiceUnavailable, message))
}

impl Component for MetricsServer {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        for informer in self.caches.informers_mut() {
            informer.start(ctx);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let was_synced = self.caches.have_synced();
        let mut is_due = false;
        if let Some(informer) =
            self.caches.informers_mut().find(|informer| informer.expects(&incoming))
        {
            informer.handle(incoming, ctx);
        } else if matches!(incoming, Incoming::Timer(timer) if timer.purpose == SCRAPE_TIMER) {
            is_due = true;
        }

        // Scrape as soon as the informers have synced.
        if is_due || (!was_synced && self.caches.have_synced()) {
            self.is_due = true;
            // Even a server that is started despite its `flag_error` must let time pass.
            ctx.timer(self.resolution.max(MIN_RESOLUTION), Timer::new(SCRAPE_TIMER, 0));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_resolution_below_ten_seconds_is_refused() {
        let server = |flag| MetricsServer::new([flag].into_iter());
        assert_eq!(server("--metric-resolution=15s").resolution.as_secs(), 15);
        assert_eq!(server("--metric-resolution=10s").flag_error(), None);
        assert!(server("--metric-resolution=0s").flag_error().is_some());
        assert_eq!(
            server("--metric-resolution=5s").flag_error().unwrap(),
            "Metric-resolution should be a time duration at least 10s, but value 5s provided"
        );
    }
}
