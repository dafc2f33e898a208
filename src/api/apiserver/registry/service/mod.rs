//! Services. Addresses and node ports are handed out by [`allocation`](crate::allocation).
//!
//! Source: `pkg/registry/core/service/strategy.go`, `pkg/apis/core/v1/defaults.go`,
//! `validation.ValidateService`.

mod update;
pub(super) mod validation;

use podlab_engine::SimTime;
use podlab_model::core::{LoadBalancerStatus, Service, ServiceSpec, ServiceStatus};
use podlab_model::metav1::IntOrString;
use podlab_model::names;

use super::Strategy;
use crate::field_errors::Errors;

/// Source: `DefaultClientIPServiceAffinitySeconds`.
const DEFAULT_AFFINITY_SECONDS: i32 = 10_800;

/// Properties of a Service that depend on its type.
pub(crate) trait ServiceSpecExt {
    /// `ClusterIP`, `NodePort`, `LoadBalancer` or `ExternalName`.
    fn kind(&self) -> &str;
    fn needs_node_ports(&self) -> bool;
    fn may_have_node_ports(&self) -> bool;
    fn needs_cluster_ip(&self) -> bool;
    /// Whether the Service needs a `healthCheckNodePort`.
    fn needs_health_check(&self) -> bool;
}

impl ServiceSpecExt for ServiceSpec {
    fn kind(&self) -> &str {
        self.type_.as_deref().unwrap_or("ClusterIP")
    }

    fn needs_node_ports(&self) -> bool {
        self.kind() == "NodePort"
            || (self.kind() == "LoadBalancer"
                && self.allocate_load_balancer_node_ports != Some(false))
    }

    fn may_have_node_ports(&self) -> bool {
        matches!(self.kind(), "NodePort" | "LoadBalancer")
    }

    fn needs_cluster_ip(&self) -> bool {
        self.kind() != "ExternalName" && self.cluster_ip.as_deref() != Some("None")
    }

    fn needs_health_check(&self) -> bool {
        self.kind() == "LoadBalancer" && self.external_traffic_policy.as_deref() == Some("Local")
    }
}

impl Strategy for Service {
    const VALIDATES_UPDATE_FIRST: bool = true;

    fn validate_name(name: &str) -> Vec<String> {
        // Relaxed since v1.36 (`RelaxedServiceNameValidation`).
        names::dns1123_label(name)
    }

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.type_.get_or_insert_with(|| "ClusterIP".into());

        spec.session_affinity.get_or_insert_with(|| "None".into());
        if spec.session_affinity.as_deref() == Some("ClientIP") {
            let config = spec.session_affinity_config.get_or_insert_default();
            let client_ip = config.client_ip.get_or_insert_default();
            client_ip.timeout_seconds.get_or_insert(DEFAULT_AFFINITY_SECONDS);
        } else if spec.session_affinity.as_deref() == Some("None") {
            spec.session_affinity_config = None;
        }

        for port in spec.ports.iter_mut().flatten() {
            port.protocol.get_or_insert_with(|| "TCP".into());
            // The target port defaults to the Service's own, also where it is zero or empty.
            let number = port.port;
            let target = port.target_port.get_or_insert(IntOrString::Int(number));
            if matches!(target, IntOrString::Int(0))
                || matches!(target, IntOrString::String(name) if name.is_empty())
            {
                *target = IntOrString::Int(number);
            }
        }

        if is_externally_accessible(spec) {
            spec.external_traffic_policy.get_or_insert_with(|| "Cluster".into());
        }
        if spec.kind() != "ExternalName" {
            spec.internal_traffic_policy.get_or_insert_with(|| "Cluster".into());
        }

        if spec.kind() == "LoadBalancer" {
            spec.allocate_load_balancer_node_ports.get_or_insert(true);
            let ingress = self
                .status
                .as_mut()
                .and_then(|status| status.load_balancer.as_mut()?.ingress.as_mut());
            for one in ingress.into_iter().flatten().filter(|one| one.ip.is_some()) {
                one.ip_mode.get_or_insert_with(|| "VIP".into());
            }
        }
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        self.status = Some(ServiceStatus {
            load_balancer: Some(LoadBalancerStatus::default()),
            ..ServiceStatus::default()
        });
        default_families(self.spec.get_or_insert_default());
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);
        let (Some(new), Some(old)) = (&mut self.spec, &old.spec) else { return };
        if old.kind() == "LoadBalancer" && new.kind() != "LoadBalancer" {
            self.status.get_or_insert_default().load_balancer = Some(LoadBalancerStatus::default());
        }

        update::drop_type_dependent_fields(new, old);
        update::patch_allocated(new, old);
        update::normalize_cluster_ips(new, old);
        default_families(new);
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        if let Some(spec) = &self.spec {
            validation::validate(spec, &self.metadata, errors);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let (Some(new), Some(old)) = (&self.spec, &old.spec) else { return };
        let before = old.cluster_ips.as_deref().unwrap_or_default();
        let now = new.cluster_ips.as_deref().unwrap_or_default();

        // A cluster IP can be given up only by becoming an ExternalName.
        let is_immutable =
            old.kind() != "ExternalName" && new.kind() != "ExternalName" && !before.is_empty();
        if is_immutable && now.first() != before.first() {
            errors.invalid("spec.clusterIPs[0]", serde_json::json!(now), "may not change once set");
        }

        if [old, new].iter().all(|spec| spec.kind() == "LoadBalancer")
            && new.load_balancer_class != old.load_balancer_class
        {
            let class = serde_json::json!(new.load_balancer_class);
            errors.invalid("spec.loadBalancerClass", class, "may not change once set");
        }

        let is_checked = old.needs_health_check() && new.needs_health_check();
        if is_checked && new.health_check_node_port != old.health_check_node_port {
            errors.forbidden("spec.healthCheckNodePort", "field is immutable");
        }
    }
}

fn default_families(spec: &mut ServiceSpec) {
    if let Some(address) = spec.cluster_ip.clone().filter(|address| !address.is_empty()) {
        spec.cluster_ips.get_or_insert_with(|| vec![address]);
    }

    // Manually managed endpoints can be of either family, so a headless Service without a selector
    // defaults to dual-stack.
    let is_headless_without_selector = spec.cluster_ip.as_deref() == Some("None")
        && spec.selector.as_ref().is_none_or(|one| one.is_empty());
    if spec.kind() != "ExternalName" {
        let policy = spec.ip_family_policy.get_or_insert_with(|| {
            if is_headless_without_selector {
                "RequireDualStack".into()
            } else {
                "SingleStack".into()
            }
        });
        let has_both = is_headless_without_selector && policy != "SingleStack";
        let families = spec.ip_families.get_or_insert_with(|| vec!["IPv4".into()]);
        if has_both && families.len() == 1 {
            families.push(if families[0] == "IPv4" { "IPv6".into() } else { "IPv4".into() });
        }
    }
}

/// Source: `pkg/api/v1/service`, `ExternallyAccessible`.
fn is_externally_accessible(spec: &ServiceSpec) -> bool {
    matches!(spec.kind(), "NodePort" | "LoadBalancer")
        || (spec.kind() == "ClusterIP"
            && spec.external_ips.as_ref().is_some_and(|addresses| !addresses.is_empty()))
}
