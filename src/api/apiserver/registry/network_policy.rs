//! NetworkPolicies. Source: `pkg/apis/networking/{v1/defaults.go,validation/validation.go}`.

use ipnet::IpNet;
use podlab_engine::SimTime;
use podlab_model::metav1::IntOrString;
use podlab_model::names;
use podlab_model::networking::{
    IPAddress, IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, ParentReference,
    ServiceCIDR,
};

use super::{Strategy, addresses, label_selector};
use crate::field_errors::Errors;
use crate::field_path::Path;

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

        let types = spec.policy_types.as_deref().unwrap_or_default();
        if types.len() > 2 {
            let detail = "may not specify more than two policyTypes";
            return errors.invalid("spec.policyTypes", types, detail);
        }
        for (index, type_) in types.iter().enumerate() {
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
            &["TCP", "UDP", "SCTP"],
        );

        match &port.port {
            Some(IntOrString::Int(number)) => {
                errors.port_number(format_args!("{field}.port"), *number);
                if port.end_port.is_some_and(|end| end < *number) {
                    // Upstream reports the value of `port`, not of `endPort`.
                    let detail = "must be greater than or equal to `port`";
                    errors.invalid(format_args!("{field}.endPort"), *number, detail);
                }
                if let Some(end) = port.end_port {
                    errors.port_number(format_args!("{field}.endPort"), end);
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
    errors.required_name(format_args!("{field}.cidr"), &block.cidr, addresses::cidr);
    let Ok(network) = block.cidr.parse::<IpNet>() else { return };

    for (index, except) in block.except.iter().flatten().enumerate() {
        let field = format!("{field}.except[{index}]");
        errors.all_invalid(&field, except, addresses::cidr(except));

        let Ok(excluded) = except.parse::<IpNet>() else { continue };
        if !network.contains(&excluded) || network.prefix_len() == excluded.prefix_len() {
            errors.invalid(field, except.as_str(), "must be a strict subset of `cidr`");
        }
    }
}

impl Strategy for IPAddress {
    has_generation!();

    fn validate_name(name: &str) -> Vec<String> {
        addresses::canonical_ip(name)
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
        let field = Path::new("spec.parentRef");
        if *parent == ParentReference::default() {
            return errors.required(field, "");
        }

        if let Some(group) = parent.group.as_deref().filter(|group| !group.is_empty()) {
            errors.all_invalid(field.child("group"), group, names::dns1123_subdomain(group));
        }
        errors.required_name(field.child("resource"), &parent.resource, names::path_segment_name);
        errors.required_name(field.child("name"), &parent.name, names::path_segment_name);
        if let Some(name) = &parent.namespace {
            errors.all_invalid(field.child("namespace"), name, names::path_segment_name(name));
        }
    }
}

impl Strategy for ServiceCIDR {
    has_generation!();
    has_status!();

    fn validate(&self, errors: &mut Errors) {
        let list = Path::new("spec.cidrs");
        let cidrs = ranges_of(self);
        if cidrs.is_empty() {
            errors.required(list, "at least one CIDR required");
        } else if cidrs.len() > 2 {
            let spec = serde_json::json!({"CIDRs": cidrs});
            return errors.invalid(list, spec, "may only hold up to 2 values");
        }

        for (index, cidr) in cidrs.iter().enumerate() {
            errors.all_invalid(list.index(index), cidr, addresses::canonical_cidr(cidr));
        }

        if let [one, other] = cidrs
            && let (Ok(one), Ok(other)) = (one.parse::<IpNet>(), other.parse::<IpNet>())
            && one.addr().is_ipv4() == other.addr().is_ipv4()
        {
            let detail = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 \
                and 2001:db8::/64";
            errors.invalid(list, cidrs, detail);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        // A range of the other family may be added, and nothing else.
        let list = Path::new("spec.cidrs");
        let [now, before] = [self, old].map(ranges_of);
        if now.len() < before.len() {
            return errors.invalid(list, now, "field is immutable");
        }

        for (index, (range, old)) in now.iter().zip(before).enumerate() {
            if range != old {
                errors.invalid(list.index(index), range.as_str(), "field is immutable");
            }
        }
    }
}

fn ranges_of(object: &ServiceCIDR) -> &[String] {
    object.spec.as_ref().and_then(|spec| spec.cidrs.as_deref()).unwrap_or_default()
}
