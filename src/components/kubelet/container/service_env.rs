//! Environment variables for the Services that exist when a container is created.
//!
//! Models `pkg/kubelet/envvars/envvars.go` and `getServiceEnvVarMap` in
//! `pkg/kubelet/kubelet_pods.go`.

use std::sync::Arc;

use podlab_client::{Informer, Store};
use podlab_engine::VecMap;
use podlab_machine::ServiceVariables;
use podlab_model::core::Service;
use podlab_model::{Meta, Object};

/// The variables of earlier containers. They are reused until a Service changes.
#[derive(Clone, Debug, Default)]
pub struct ServiceEnvCache {
    /// The revision of the Services.
    revision: u64,
    /// By namespace and `enableServiceLinks`.
    variables: VecMap<(Arc<str>, bool), ServiceVariables>,
}

impl ServiceEnvCache {
    pub(crate) fn variables(
        &mut self,
        services: &Informer,
        namespace: &str,
        links: bool,
    ) -> ServiceVariables {
        if self.revision != services.revision() {
            self.revision = services.revision();
            self.variables.clear();
        }

        let variables = self.variables.get_or_insert_with((namespace.into(), links), || {
            let linked = linked_services(services.store(), namespace, links);
            ServiceVariables::new(move || service_variables(&linked))
        });
        variables.clone()
    }
}

/// Without `links` there is only the Service `kubernetes` in `default`.
fn linked_services(services: &Store, namespace: &str, links: bool) -> Vec<Arc<Service>> {
    let api_service = services.get("default", "kubernetes");
    // A Service `kubernetes` of the Pod's own namespace hides that of the API server.
    let has_own = links && services.get(namespace, "kubernetes").is_some();
    let own = services.in_namespace(namespace).filter(|_| links);
    own.chain(api_service.filter(|_| !has_own))
        .filter_map(Object::get::<Service>)
        .cloned()
        .collect()
}

fn service_variables(services: &[Arc<Service>]) -> Vec<(String, String)> {
    let mut variables = Vec::new();
    for service in services {
        add_service(service, &mut variables);
    }
    variables
}

fn add_service(service: &Service, variables: &mut Vec<(String, String)>) {
    let Some(spec) = &service.spec else { return };
    let ip = spec.cluster_ip.as_deref().unwrap_or_default();
    let ports = spec.ports.as_deref().unwrap_or_default();
    // Headless Services get no variables.
    let Some(first) = ports.first().filter(|_| !matches!(ip, "" | "None")) else { return };

    let name = env_name(service.metadata.name());
    let mut put = |suffix: &str, value: String| variables.push((format!("{name}_{suffix}"), value));
    put("SERVICE_HOST", ip.to_owned());
    put("SERVICE_PORT", first.port.to_string());
    for port in ports {
        if let Some(port_name) = port.name.as_deref().filter(|name| !name.is_empty()) {
            put(&format!("SERVICE_PORT_{}", env_name(port_name)), port.port.to_string());
        }
    }

    // The variables of Docker links.

    put("PORT", link_url(ip, first.port, first.protocol.as_deref().unwrap_or("TCP")));
    for port in ports {
        let protocol = port.protocol.as_deref().unwrap_or("TCP");
        let prefix = format!("PORT_{}_{protocol}", port.port);
        put(&prefix, link_url(ip, port.port, protocol));
        put(&format!("{prefix}_PROTO"), protocol.to_lowercase());
        put(&format!("{prefix}_PORT"), port.port.to_string());
        put(&format!("{prefix}_ADDR"), ip.to_owned());
    }
}

fn env_name(name: &str) -> String {
    name.to_uppercase().replace('-', "_")
}

/// `tcp://10.96.0.1:443`.
fn link_url(ip: &str, port: i32, protocol: &str) -> String {
    // IPv6 addresses need brackets in a URL.
    let host = if ip.contains(':') { format!("[{ip}]") } else { ip.to_owned() };
    format!("{}://{host}:{port}", protocol.to_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::Kind;
    use serde_json::json;

    #[test]
    fn a_service_has_seven_variables_and_one_per_named_port() {
        let service = json!({"metadata": {"name": "my-db", "namespace": "shop"}, "spec": {"clusterIP": "10.96.0.7",
            "ports": [{"name": "pg", "port": 5432, "protocol": "TCP"}]}});
        let headless = json!({"metadata": {"name": "hl", "namespace": "shop"}, "spec": {"clusterIP": "None",
            "ports": [{"port": 80}]}});
        let mut store = Store::default();
        for value in [service, headless] {
            store.insert(Object::from_value(Kind::Service, value, &mut Vec::new()).unwrap());
        }
        let shown: Vec<String> = service_variables(&linked_services(&store, "shop", true))
            .iter()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        assert_eq!(
            shown,
            [
                "MY_DB_SERVICE_HOST=10.96.0.7",
                "MY_DB_SERVICE_PORT=5432",
                "MY_DB_SERVICE_PORT_PG=5432",
                "MY_DB_PORT=tcp://10.96.0.7:5432",
                "MY_DB_PORT_5432_TCP=tcp://10.96.0.7:5432",
                "MY_DB_PORT_5432_TCP_PROTO=tcp",
                "MY_DB_PORT_5432_TCP_PORT=5432",
                "MY_DB_PORT_5432_TCP_ADDR=10.96.0.7",
            ]
        );
        assert!(linked_services(&store, "shop", false).is_empty());
    }
}
