//! Endpoints, the older form of EndpointSlices. Source: `validation.ValidateEndpoints`.

use podlab_model::core::{EndpointAddress, Endpoints};
use podlab_model::names;

use super::{Strategy, addresses};
use crate::field_errors::Errors;
use crate::field_path::Path;

impl Strategy for Endpoints {
    fn is_stored_as_sent(&self) -> bool {
        let subsets = self.subsets.iter().flatten();
        let mut ports = subsets.flat_map(|subset| subset.ports.iter().flatten());
        ports.all(|port| port.protocol.is_some())
    }

    fn set_defaults(&mut self) {
        let subsets = self.subsets.iter_mut().flatten();
        for port in subsets.flat_map(|subset| subset.ports.iter_mut().flatten()) {
            port.protocol.get_or_insert_with(|| "TCP".into());
        }
    }

    fn validate(&self, errors: &mut Errors) {
        for (index, subset) in self.subsets.iter().flatten().enumerate() {
            let field = format!("subsets[{index}]");
            let ready = subset.addresses.as_deref().unwrap_or_default();
            let unready = subset.not_ready_addresses.as_deref().unwrap_or_default();
            if ready.is_empty() && unready.is_empty() {
                errors.required(&field, "must specify `addresses` or `notReadyAddresses`");
            }
            validate_addresses(ready, &format!("{field}.addresses"), errors);
            validate_addresses(unready, &format!("{field}.notReadyAddresses"), errors);

            let ports = subset.ports.as_deref().unwrap_or_default();
            for (index, port) in ports.iter().enumerate() {
                let field = format!("{field}.ports[{index}]");
                match port.name.as_deref().unwrap_or_default() {
                    "" if ports.len() > 1 => errors.required(format_args!("{field}.name"), ""),
                    "" => {}
                    name => errors.all_invalid(
                        format_args!("{field}.name"),
                        name,
                        names::dns1123_label(name),
                    ),
                }

                errors.port_number(format_args!("{field}.port"), port.port);
                let protocols = ["SCTP", "TCP", "UDP"];
                errors.one_of(
                    format_args!("{field}.protocol"),
                    port.protocol.as_deref(),
                    &protocols,
                );
                if let Some(protocol) = &port.app_protocol {
                    let field = format!("{field}.appProtocol");
                    errors.all_invalid(field, protocol, names::label_key(protocol));
                }
            }
        }
    }
}

fn validate_addresses(all: &[EndpointAddress], list: &str, errors: &mut Errors) {
    let list = Path::new(list);
    for (index, address) in all.iter().enumerate() {
        let field = list.index(index);
        let ip = address.ip.as_str();
        errors.all_invalid(field.child("ip"), ip, addresses::endpoint_ip(ip));

        if let Some(name) = address.hostname.as_deref().filter(|name| !name.is_empty()) {
            errors.all_invalid(field.child("hostname"), name, names::dns1123_label(name));
        }
        if let Some(name) = &address.node_name {
            errors.all_invalid(field.child("nodeName"), name, names::dns1123_subdomain(name));
        }

        // Upstream has two address rules, and both report an unparsable IP.
        if !addresses::is_ip(ip) {
            errors.invalid(field.child("ip"), ip, "must be a valid IP address");
        }
    }
}
