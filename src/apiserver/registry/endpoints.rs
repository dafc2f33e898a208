//! Endpoints, the older form of EndpointSlices. Source: `validation.ValidateEndpoints`.

use std::net::IpAddr;

use crate::field_errors::Errors;
use podlab_model::core::{EndpointAddress, Endpoints};
use podlab_model::names;

use super::Strategy;

impl Strategy for Endpoints {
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
            }
        }
    }
}

fn validate_addresses(addresses: &[EndpointAddress], field: &str, errors: &mut Errors) {
    for (index, address) in addresses.iter().enumerate() {
        let field = format!("{field}[{index}].ip");
        errors.all_invalid(&field, &address.ip, names::endpoint_ip(&address.ip));
        // Upstream has two address rules, and both report an unparsable IP.
        if address.ip.parse::<IpAddr>().is_err() {
            errors.invalid(field, address.ip.as_str(), "must be a valid IP address");
        }
    }
}
