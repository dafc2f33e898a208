//! EndpointSlices. Source: `pkg/registry/discovery/endpointslice/strategy.go`.

use std::net::IpAddr;

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_engine::SortedSet;
use podlab_model::discovery::{Endpoint, EndpointPort, EndpointSlice};
use podlab_model::names;

use super::Strategy;

/// Endpoints in one slice. Source: `validation.maxEndpoints`.
const ENDPOINTS_MAX: i64 = 1000;
/// Source: `maxPorts`.
const PORTS_MAX: i64 = 20_000;
/// Addresses of one endpoint. Source: `maxAddresses`.
const ADDRESSES_MAX: i64 = 100;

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
    if exceeds(ports.len(), PORTS_MAX, list, errors) {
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
    if exceeds(endpoints.len(), ENDPOINTS_MAX, list, errors) {
        return;
    }

    for (index, endpoint) in endpoints.iter().enumerate() {
        let field = list.index(index);
        let addresses = field.child("addresses");
        if endpoint.addresses.is_empty() {
            errors.required(addresses, "must contain at least 1 address");
        }
        exceeds(endpoint.addresses.len(), ADDRESSES_MAX, addresses, errors);
        for (index, address) in endpoint.addresses.iter().enumerate() {
            validate_address(address, family, addresses, index, errors);
        }

        if let Some(hostname) = endpoint.hostname.as_deref() {
            errors.all_invalid(field.child("hostname"), hostname, names::dns1123_label(hostname));
        }
    }
}

/// Only IPv4 and IPv6 addresses are validated. A family mismatch is reported at the path of the
/// list.
fn validate_address(
    address: &str,
    family: &str,
    list: Path<'_>,
    index: usize,
    errors: &mut Errors,
) {
    if !matches!(family, "IPv4" | "IPv6") {
        return;
    }

    if address.parse::<IpAddr>().is_ok_and(|address| address.is_ipv4() != (family == "IPv4")) {
        errors.invalid(list, address, format_args!("must be an {family} address"));
    }
    errors.all_invalid(list.index(index), address, names::endpoint_ip(address));
}

/// Reports too many items, and returns whether there are.
fn exceeds(count: usize, max: i64, field: Path<'_>, errors: &mut Errors) -> bool {
    let count = i64::try_from(count).unwrap_or(i64::MAX);
    if count > max {
        errors.too_many(field, count, max);
    }
    count > max
}
