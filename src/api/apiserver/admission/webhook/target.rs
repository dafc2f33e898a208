//! Resolves a webhook's `clientConfig`, a Service reference or a URL, to an address.
//!
//! Source: `apiserver/pkg/util/webhook/client.go`, `apiserver/pkg/util/proxy/proxy.go`
//! (`ResolveEndpoint`: the API server picks an endpoint itself, as with
//! `--enable-aggregator-routing`; there is no kube-proxy beside it).

use std::net::{IpAddr, SocketAddr};

use podlab_engine::{Sort, Stream};
use podlab_etcd::Store;
use podlab_model::admissionregistration::{ServiceReference, WebhookClientConfig};
use podlab_model::core::Service;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Meta, well_known};

use crate::admission::{lookup, lookup_all};
use crate::stored::Stored;

/// Source: `SetDefaults_ServiceReference`.
const DEFAULT_PORT: i32 = 443;

pub(super) struct Target {
    pub(super) url: String,
    pub(super) host: String,
    pub(super) path: String,
    /// The address, or the resolution error.
    pub(super) to: Result<SocketAddr, String>,
}

pub(super) fn resolve(
    client: &WebhookClientConfig,
    store: &Store<Stored>,
    random: &mut Stream,
) -> Target {
    if let Some(service) = &client.service {
        let path = service.path.clone().unwrap_or_default();
        let slash = if path.starts_with('/') { "" } else { "/" };
        let path = format!("{slash}{path}");
        let port = service.port.unwrap_or(DEFAULT_PORT);
        let host = format!("{}.{}.svc", service.name, service.namespace);
        let url = format!("https://{host}:{port}{path}");
        return Target { url, host, path, to: pick_endpoint(service, port, store, random) };
    }

    let url = client.url.clone().unwrap_or_default();
    let rest = url.trim_prefix("https://");
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let (host, port) = match authority.rsplit_once(':') {
        Some((host, port)) => (host, port.parse().unwrap_or(443)),
        None => (authority, 443_u16),
    };

    // External host names do not resolve; only IP addresses work in a URL.
    let to = match host.parse::<IpAddr>() {
        Ok(ip) => Ok(SocketAddr::new(ip, port)),
        Err(_) => Err(format!("dial tcp: lookup {host}: no such host")),
    };
    Target { path: format!("/{path}"), host: host.to_owned(), url, to }
}

/// A random ready endpoint of the Service.
fn pick_endpoint(
    reference: &ServiceReference,
    port: i32,
    store: &Store<Stored>,
    random: &mut Stream,
) -> Result<SocketAddr, String> {
    let name = &reference.name;
    let Some(service) = lookup::<Service>(store, &reference.namespace, name) else {
        return Err(format!("service \"{name}\" not found"));
    };

    let spec = service.spec.clone().unwrap_or_default();
    if spec.type_.as_deref() == Some("ExternalName") {
        return Err(format!(
            "dial tcp: lookup {}: no such host",
            spec.external_name.unwrap_or_default()
        ));
    }
    let Some(service_port) = spec.ports.iter().flatten().find(|one| one.port == port) else {
        return Err(format!("no service port {port} found for service \"{name}\""));
    };

    let port_name = service_port.name.as_deref().unwrap_or_default();
    let mut found = Vec::new();
    for slice in lookup_all::<EndpointSlice>(store, &reference.namespace) {
        if slice.metadata.label(well_known::SERVICE_NAME_LABEL) == Some(name) {
            found.extend(ready_addresses(&slice, port_name));
        }
    }

    // Sorted, so that the draw does not depend on how endpoints are spread over slices.
    found.stable_sort();
    match found.len() {
        0 => Err(format!("no endpoints available for service \"{name}\"")),
        count => Ok(found[random.below(count as u64) as usize]),
    }
}

fn ready_addresses(slice: &EndpointSlice, port_name: &str) -> Vec<SocketAddr> {
    // A Service port and the port of its endpoints are matched by name.
    let port = slice
        .ports
        .iter()
        .flatten()
        .find(|port| port.name.as_deref().unwrap_or_default() == port_name);
    let Some(port) = port.and_then(|port| u16::try_from(port.port?).ok()) else {
        return Vec::new();
    };

    let mut found = Vec::new();
    for endpoint in slice.endpoints.iter().flatten() {
        // An endpoint whose readiness is unknown counts as ready.
        if endpoint.conditions.as_ref().is_none_or(|conditions| conditions.ready != Some(false)) {
            let addresses =
                endpoint.addresses.iter().filter_map(|address| address.parse::<IpAddr>().ok());
            found.extend(addresses.map(|ip| SocketAddr::new(ip, port)));
        }
    }
    found
}
