//! Service endpoints, read from EndpointSlices and indexed by Service.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Meta, well_known};

use super::service_table::ServiceName;

/// The label by which a slice names its Service. Source: `k8s.io/api/discovery/v1`,
/// `LabelServiceName`.
pub(crate) const SERVICE_NAME: &str = well_known::SERVICE_NAME_LABEL;

/// One address behind a Service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endpoint {
    pub ip: IpAddr,
    /// Gets new connections.
    pub is_ready: bool,
    /// Passes its readiness probe, although it may be terminating.
    pub is_serving: bool,
    pub is_terminating: bool,
    /// Its slice is labelled as that of a headless Service, which kube-proxy does not watch.
    pub is_headless: bool,
    /// Ports by the name that the Service gives them; empty for an unnamed port. All endpoints of a
    /// slice share them.
    pub ports: Arc<BTreeMap<Arc<str>, u16>>,
    pub node: Arc<str>,
    /// Gives the endpoint its own DNS name.
    pub hostname: Option<Arc<str>>,
    /// The name of the Pod behind it.
    pub pod: Arc<str>,
    /// Topology hints, if the Service prefers nearby endpoints.
    pub hints: Option<Arc<Hints>>,
}

/// The nodes and zones that should use an endpoint.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    nodes: Vec<String>,
    zones: Vec<String>,
}

impl Hints {
    #[must_use]
    pub(crate) fn is_for_node(&self, node: &str) -> bool {
        self.nodes.iter().any(|one| one == node)
    }

    #[must_use]
    pub(crate) fn is_for_zone(&self, zone: &str) -> bool {
        self.zones.iter().any(|one| one == zone)
    }
}

/// The endpoints of a Service, slice by slice: when one slice changes, the others are not touched.
#[derive(Clone, Debug, Default)]
pub struct Endpoints(Arc<[Arc<[Endpoint]>]>);

impl Endpoints {
    pub fn iter(&self) -> impl Iterator<Item = &Endpoint> {
        self.0.iter().flat_map(|slice| slice.iter())
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.0.iter().map(|slice| slice.len()).sum()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl FromIterator<Arc<[Endpoint]>> for Endpoints {
    fn from_iter<T: IntoIterator<Item = Arc<[Endpoint]>>>(slices: T) -> Self {
        Self(slices.into_iter().collect())
    }
}

/// The slices of each Service.
#[derive(Clone, Debug, Default)]
pub(crate) struct SliceIndex(SortedMap<ServiceName, SortedMap<Arc<str>, Arc<[Endpoint]>>>);

/// A slice's endpoints before and after a change.
#[derive(Clone, Debug)]
pub(crate) struct SliceChange {
    pub service: ServiceName,
    pub before: Arc<[Endpoint]>,
    pub after: Arc<[Endpoint]>,
}

impl SliceIndex {
    /// Stores or removes a slice. Ignores slices that belong to no Service.
    pub(crate) fn update(
        &mut self,
        slice: &EndpointSlice,
        is_deleted: bool,
    ) -> Option<SliceChange> {
        let service: ServiceName =
            (slice.metadata.namespace().into(), slice.metadata.label(SERVICE_NAME)?.into());
        let slices = self.0.entry(service.clone()).or_default();
        let after: Arc<[Endpoint]> =
            if is_deleted { Arc::default() } else { Endpoint::from_slice(slice).collect() };
        let before = if is_deleted {
            slices.remove(slice.metadata.name())
        } else {
            slices.insert(slice.metadata.name().into(), Arc::clone(&after))
        };

        if slices.is_empty() {
            self.0.remove(&service);
        }
        Some(SliceChange { service, before: before.unwrap_or_default(), after })
    }

    #[must_use]
    pub(crate) fn endpoints(&self, service: &ServiceName) -> Endpoints {
        self.0.get(service).into_iter().flat_map(SortedMap::values).cloned().collect()
    }
}

impl Endpoint {
    /// Missing conditions take the API's defaults: ready and serving, not terminating.
    pub fn from_slice(slice: &EndpointSlice) -> impl Iterator<Item = Self> + '_ {
        let ports = Arc::new(ports_of(slice));
        let is_headless = slice.metadata.label(well_known::HEADLESS_LABEL).is_some();
        slice.endpoints.iter().flatten().filter_map(move |endpoint| {
            let ip = endpoint.addresses.first()?.parse().ok()?;
            let conditions = endpoint.conditions.clone().unwrap_or_default();
            let is_ready = conditions.ready.unwrap_or(true);
            Some(Self {
                ip,
                is_ready,
                is_serving: conditions.serving.unwrap_or(is_ready),
                is_terminating: conditions.terminating.unwrap_or(false),
                is_headless,
                ports: Arc::clone(&ports),
                node: endpoint.node_name.as_deref().unwrap_or_default().into(),
                hostname: endpoint.hostname.as_deref().map(Arc::from),
                pod: endpoint
                    .target_ref
                    .as_ref()
                    .and_then(|target| target.name.as_deref())
                    .unwrap_or_default()
                    .into(),
                hints: hints_of(endpoint),
            })
        })
    }
}

fn ports_of(slice: &EndpointSlice) -> BTreeMap<Arc<str>, u16> {
    let mut by_name = BTreeMap::new();
    for port in slice.ports.iter().flatten() {
        if let Some(Ok(number)) = port.port.map(u16::try_from) {
            by_name.insert(Arc::from(port.name.as_deref().unwrap_or_default()), number);
        }
    }
    by_name
}

fn hints_of(endpoint: &podlab_model::discovery::Endpoint) -> Option<Arc<Hints>> {
    let hints = endpoint.hints.as_ref()?;
    let nodes = hints.for_nodes.iter().flatten().map(|node| node.name.clone()).collect();
    let zones = hints.for_zones.iter().flatten().map(|zone| zone.name.clone()).collect();
    Some(Arc::new(Hints { nodes, zones }))
}
