//! EndpointSlices. Source: `pkg/registry/discovery/endpointslice/strategy.go`.

use podlab_engine::SortedSet;
use podlab_model::discovery::{Endpoint, EndpointHints, EndpointPort, EndpointSlice};
use podlab_model::names;

use super::metadata::NameRule;
use super::{Strategy, addresses};
use crate::field_errors::Errors;
use crate::field_path::Path;

/// Endpoints in one slice. Source: `validation.maxEndpoints`.
const ENDPOINTS_MAX: usize = 1000;
/// Source: `maxPorts`.
const PORTS_MAX: usize = 20_000;
/// Addresses of one endpoint. Source: `maxAddresses`.
const ADDRESSES_MAX: usize = 100;
/// Zones or nodes in the hints of one endpoint.
const HINTS_MAX: usize = 8;

impl Strategy for EndpointSlice {
    const HAS_GENERATION: bool = true;

    fn set_defaults(&mut self) {
        for port in self.ports.iter_mut().flatten() {
            port.name.get_or_insert_default();
            port.protocol.get_or_insert_with(|| "TCP".into());
        }
    }

    fn validate(&self, errors: &mut Errors) {
        if self.address_type.is_empty() {
            errors.required("addressType", "");
        } else {
            errors.one_of("addressType", Some(&self.address_type), &["FQDN", "IPv4", "IPv6"]);
        }

        validate_ports(self.ports.as_deref().unwrap_or_default(), Path::new("ports"), errors);
        let endpoints = self.endpoints.as_deref().unwrap_or_default();
        validate_endpoints(endpoints, &self.address_type, Path::new("endpoints"), errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.address_type != old.address_type {
            // Drops the errors from validating the addresses against the new type.
            *errors = Errors::default();
            errors.invalid("addressType", self.address_type.as_str(), "field is immutable");
        }
    }

    fn spec_differs(&self, old: &Self) -> bool {
        self.endpoints != old.endpoints
            || self.ports != old.ports
            || self.address_type != old.address_type
    }
}

fn validate_ports(ports: &[EndpointPort], list: Path<'_>, errors: &mut Errors) {
    if errors.exceeds(list, ports.len(), PORTS_MAX) {
        return;
    }

    let mut seen = SortedSet::new();
    for (index, port) in ports.iter().enumerate() {
        let field = list.index(index);
        let name = port.name.as_deref().unwrap_or_default();
        if !name.is_empty() {
            errors.all_invalid(field.child("name"), name, names::dns1123_label(name));
        }
        if !seen.insert(name) {
            errors.duplicate(field.child("name"), name);
        }

        errors.one_of(field.child("protocol"), port.protocol.as_deref(), &["SCTP", "TCP", "UDP"]);
        if let Some(protocol) = &port.app_protocol {
            errors.all_invalid(field.child("appProtocol"), protocol, names::label_key(protocol));
        }
    }
}

fn validate_endpoints(endpoints: &[Endpoint], family: &str, list: Path<'_>, errors: &mut Errors) {
    if errors.exceeds(list, endpoints.len(), ENDPOINTS_MAX) {
        return;
    }

    for (index, endpoint) in endpoints.iter().enumerate() {
        let field = list.index(index);
        let addresses = field.child("addresses");
        if endpoint.addresses.is_empty() {
            errors.required(addresses, "must contain at least 1 address");
        }
        errors.exceeds(addresses, endpoint.addresses.len(), ADDRESSES_MAX);
        for (index, address) in endpoint.addresses.iter().enumerate() {
            validate_address(address, family, addresses, index, errors);
        }

        if let Some(name) = &endpoint.node_name {
            errors.all_invalid(field.child("nodeName"), name, names::dns1123_subdomain(name));
        }
        if let Some(hostname) = endpoint.hostname.as_deref() {
            errors.all_invalid(field.child("hostname"), hostname, names::dns1123_label(hostname));
        }
        if let Some(hints) = &endpoint.hints {
            validate_hints(hints, field.child("hints"), errors);
        }
    }
}

fn validate_hints(hints: &EndpointHints, field: Path<'_>, errors: &mut Errors) {
    let zones: Vec<_> = hints.for_zones.iter().flatten().map(|zone| &zone.name).collect();
    let nodes: Vec<_> = hints.for_nodes.iter().flatten().map(|node| &node.name).collect();
    let lists: [(_, _, NameRule); 2] =
        [("forZones", zones, names::label_value), ("forNodes", nodes, names::dns1123_subdomain)];

    for (list, all, rule) in lists {
        let list = field.child(list);
        if errors.exceeds(list, all.len(), HINTS_MAX) {
            return;
        }

        for (index, name) in all.iter().enumerate() {
            let item = list.index(index);
            if all[..index].contains(name) {
                errors.duplicate(item.child("name"), name.as_str());
            }
            errors.all_invalid(item.child("name"), name, rule(name));
        }
    }
}

/// A family mismatch is reported at the path of the list.
fn validate_address(
    address: &str,
    family: &str,
    list: Path<'_>,
    index: usize,
    errors: &mut Errors,
) {
    let messages = match family {
        "IPv4" => addresses::ip(address),
        "IPv6" => addresses::canonical_ip(address),
        "FQDN" => return validate_domain(address, list.index(index), errors),
        _ => return,
    };
    if !messages.is_empty() {
        return errors.all_invalid(list.index(index), address, messages);
    }

    if addresses::is_v6(address) != (family == "IPv6") {
        errors.invalid(list, address, format_args!("must be an {family} address"));
    }
    errors.all_invalid(list.index(index), address, names::endpoint_ip(address));
}

/// Source: `IsFullyQualifiedDomainName`.
fn validate_domain(domain: &str, field: Path<'_>, errors: &mut Errors) {
    let name = domain.trim_suffix('.');
    let messages = names::dns1123_subdomain(name);

    if domain.is_empty() {
        errors.required(field, "");
    } else if !messages.is_empty() {
        errors.joined_invalid(field, name, "", &messages);
    } else if !name.contains('.') {
        let detail = "should be a domain with at least two segments separated by dots";
        errors.invalid(field, name, detail);
    } else if let Some(label) = name.split('.').find(|one| one.len() > names::LABEL_LENGTH_MAX) {
        errors.joined_invalid(field, label, "", &names::dns1123_label(label));
    }
}
