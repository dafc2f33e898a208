//! NetworkPolicies. Source: `pkg/apis/networking/{v1/defaults.go,validation/validation.go}`.

use ipnet::IpNet;

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_model::metav1::IntOrString;
use podlab_model::names;
use podlab_model::networking::{
    IPAddress, IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, ServiceCIDR,
};

use podlab_engine::SimTime;

use super::{Strategy, label_selector};

impl Strategy for NetworkPolicy {
    has_generation!();

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        let incoming =
            spec.ingress.iter_mut().flatten().flat_map(|rule| rule.ports.iter_mut().flatten());
        let outgoing =
            spec.egress.iter_mut().flatten().flat_map(|rule| rule.ports.iter_mut().flatten());
        for port in incoming.chain(outgoing) {
            port.protocol.get_or_insert_with(|| "TCP".into());
        }

        // A policy always restricts ingress by default, but egress only if it has egress rules.
        let has_egress = spec.egress.as_ref().is_some_and(|rules| !rules.is_empty());
        spec.policy_types.get_or_insert_with(|| {
            let types = if has_egress { &["Ingress", "Egress"][..] } else { &["Ingress"] };
            types.iter().map(|one| (*one).to_owned()).collect()
        });

        spec.pod_selector.get_or_insert_default();
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        label_selector::validate(spec.pod_selector.as_ref(), Path::new("spec.podSelector"), errors);

        for (index, rule) in spec.ingress.iter().flatten().enumerate() {
            let field = format!("spec.ingress[{index}]");
            validate_ports(rule.ports.as_deref(), &field, errors);
            validate_peers(rule.from.as_deref(), &format!("{field}.from"), errors);
        }
        for (index, rule) in spec.egress.iter().flatten().enumerate() {
            let field = format!("spec.egress[{index}]");
            validate_ports(rule.ports.as_deref(), &field, errors);
            validate_peers(rule.to.as_deref(), &format!("{field}.to"), errors);
        }

        for (index, type_) in spec.policy_types.iter().flatten().enumerate() {
            errors.one_of(
                format_args!("spec.policyTypes[{index}]"),
                Some(type_),
                &["Ingress", "Egress"],
            );
        }
    }
}

fn validate_ports(ports: Option<&[NetworkPolicyPort]>, field: &str, errors: &mut Errors) {
    for (index, port) in ports.unwrap_or_default().iter().enumerate() {
        let field = format!("{field}.ports[{index}]");
        errors.one_of(
            format_args!("{field}.protocol"),
            port.protocol.as_deref(),
            &["SCTP", "TCP", "UDP"],
        );

        match &port.port {
            Some(IntOrString::Int(number)) => {
                errors.port_number(format_args!("{field}.port"), *number);
                if port.end_port.is_some_and(|end| end < *number) {
                    // Upstream reports the value of `port`, not of `endPort`.
                    let detail = "must be greater than or equal to `port`";
                    errors.invalid(format_args!("{field}.endPort"), *number, detail);
                }
            }
            Some(IntOrString::String(name)) => {
                if let Some(end) = port.end_port {
                    let detail = "may not be specified when `port` is non-numeric";
                    errors.invalid(format_args!("{field}.endPort"), end, detail);
                }
                errors.all_invalid(format_args!("{field}.port"), name, names::port_name(name));
            }
            None => {
                if let Some(end) = port.end_port {
                    let detail = "may not be specified when `port` is not specified";
                    errors.invalid(format_args!("{field}.endPort"), end, detail);
                }
            }
        }
    }
}

fn validate_peers(peers: Option<&[NetworkPolicyPeer]>, field: &str, errors: &mut Errors) {
    for (index, peer) in peers.unwrap_or_default().iter().enumerate() {
        let field = format!("{field}[{index}]");
        let path = Path::new(&field);
        label_selector::validate(peer.pod_selector.as_ref(), path.child("podSelector"), errors);
        label_selector::validate(
            peer.namespace_selector.as_ref(),
            path.child("namespaceSelector"),
            errors,
        );

        let selects = peer.pod_selector.is_some() || peer.namespace_selector.is_some();
        match &peer.ip_block {
            Some(block) => {
                validate_ip_block(block, &format!("{field}.ipBlock"), errors);
                if selects {
                    errors.forbidden(&field, "may not specify both ipBlock and another peer");
                }
            }
            None if !selects => errors.required(&field, "must specify a peer"),
            None => {}
        }
    }
}

fn validate_ip_block(block: &IPBlock, field: &str, errors: &mut Errors) {
    if block.cidr.is_empty() {
        return errors.required(format_args!("{field}.cidr"), "");
    }
    let Ok(network) = block.cidr.parse::<IpNet>() else {
        return errors.all_invalid(
            format_args!("{field}.cidr"),
            &block.cidr,
            names::cidr(&block.cidr),
        );
    };

    for (index, except) in block.except.iter().flatten().enumerate() {
        let field = format!("{field}.except[{index}]");
        match except.parse::<IpNet>() {
            Err(_) => errors.all_invalid(field, except, names::cidr(except)),
            Ok(excluded)
                if !network.contains(&excluded.addr())
                    || network.prefix_len() >= excluded.prefix_len() =>
            {
                errors.invalid(field, except.as_str(), "must be a strict subset of `cidr`");
            }
            Ok(_) => {}
        }
    }
}

impl Strategy for IPAddress {
    has_generation!();

    fn validate_name(name: &str) -> Vec<String> {
        match name.parse::<std::net::IpAddr>() {
            Ok(address) if address.to_string() != name => {
                vec![format!("must be in canonical form (\"{address}\")")]
            }
            _ => names::ip(name),
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.spec != old.spec {
            errors.invalid(
                "spec.parentRef",
                serde_json::json!(self.spec.parent_ref),
                "field is immutable",
            );
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let parent = &self.spec.parent_ref;
        for (name, text) in [("resource", &parent.resource), ("name", &parent.name)] {
            if text.is_empty() {
                errors.required(format_args!("spec.parentRef.{name}"), "");
            }
        }
    }
}

impl Strategy for ServiceCIDR {
    has_generation!();
    has_status!();

    fn validate(&self, errors: &mut Errors) {
        let cidrs = self.spec.as_ref().and_then(|spec| spec.cidrs.clone()).unwrap_or_default();
        if cidrs.is_empty() {
            errors.required("spec.cidrs", "at least one CIDR required");
        }
        for (index, cidr) in cidrs.iter().enumerate() {
            errors.all_invalid(format_args!("spec.cidrs[{index}]"), cidr, names::cidr(cidr));
        }
    }
}
