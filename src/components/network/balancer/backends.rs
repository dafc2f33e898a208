//! A balancer's informers for Services and EndpointSlices.

use std::net::SocketAddr;

use podlab_client::Informer;
use podlab_model::core::{Service, ServicePort};
use podlab_model::discovery::EndpointSlice;
use podlab_model::metav1::IntOrString;
use podlab_model::{Kind, Meta, Resource};

use crate::endpoint::{Endpoint, SERVICE_NAME};
use crate::service_table::load_balancer_ips;

#[derive(Clone, Debug)]
pub(super) struct Backends {
    pub(super) services: Informer,
    pub(super) slices: Informer,
}

/// The part of a backend reference that was not found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Missing {
    Service,
    Port,
}

/// A port of a Service: by number or by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Port<'a> {
    Number(i32),
    Name(&'a str),
}

impl Port<'_> {
    fn selects(self, port: &ServicePort) -> bool {
        match self {
            Self::Name(name) => port.name.as_deref() == Some(name),
            Self::Number(number) => port.port == number,
        }
    }
}

impl Backends {
    /// The arguments are the informer numbers.
    pub(super) fn new(services: u16, slices: u16) -> Self {
        Self {
            services: Informer::new(services, Kind::Service),
            slices: Informer::new(slices, Kind::EndpointSlice),
        }
    }

    pub(super) fn service(&self, namespace: &str, name: &str) -> Option<&Service> {
        self.services.store().get(namespace, name).and_then(Service::of).map(|service| &**service)
    }

    /// The addresses of the ready endpoints for one Service port.
    pub(super) fn endpoints(
        &self,
        namespace: &str,
        name: &str,
        port: Port<'_>,
    ) -> Result<Vec<SocketAddr>, Missing> {
        let service = self.service(namespace, name).ok_or(Missing::Service)?;
        let ports = service.spec.iter().flat_map(|spec| spec.ports.iter().flatten());
        let found =
            ports.into_iter().find(|candidate| port.selects(candidate)).ok_or(Missing::Port)?;

        let port_name = found.name.as_deref().unwrap_or_default();
        let numeric_target = match &found.target_port {
            Some(IntOrString::Int(number)) => u16::try_from(*number).ok(),
            _ => None,
        };

        // A balancer connects to the Pods themselves, not to the cluster IP.
        let slices = self.slices.store().in_namespace(namespace).filter_map(EndpointSlice::of);
        let service_slices =
            slices.filter(|slice| slice.metadata.label(SERVICE_NAME) == Some(name));
        let mut addresses = Vec::new();
        for endpoint in service_slices.flat_map(|slice| Endpoint::from_slice(slice)) {
            let target = endpoint.ports.get(port_name).copied().or(numeric_target);
            if endpoint.is_ready
                && let Some(target) = target
            {
                addresses.push(SocketAddr::new(endpoint.ip, target));
            }
        }
        Ok(addresses)
    }

    /// The load balancer IPs of a LoadBalancer Service, or the cluster IP of any other type.
    pub(super) fn published_addresses(&self, namespace: &str, name: &str) -> Vec<String> {
        let Some(service) = self.service(namespace, name) else { return Vec::new() };
        let spec = service.spec.as_ref();
        if spec.and_then(|spec| spec.type_.as_deref()) == Some("LoadBalancer") {
            return load_balancer_ips(service).map(str::to_owned).collect();
        }
        let cluster_ip = spec.and_then(|spec| spec.cluster_ip.clone());
        cluster_ip.filter(|ip| ip != "None").into_iter().collect()
    }
}
