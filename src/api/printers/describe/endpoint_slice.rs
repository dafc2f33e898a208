//! `kubectl describe` for EndpointSlices.

use podlab_model::discovery::{Endpoint, EndpointSlice};

use super::writer::{DescribeWriter, or_none};
use crate::field::{OptionalField, UNSET, shown_or};

pub(super) fn describe(text: &mut DescribeWriter, slice: &EndpointSlice) {
    text.header(&slice.metadata);
    text.field(0, "AddressType", &slice.address_type);

    match slice.ports.non_empty() {
        None => text.line(0, "Ports: <unset>"),
        Some(ports) => {
            text.line(0, "Ports:");
            text.line(1, "Name\tPort\tProtocol");
            text.line(1, "----\t----\t--------");
            for port in ports {
                let name = port.name.non_empty().unwrap_or(UNSET);
                let number = shown_or(port.port, UNSET);
                let protocol = port.protocol.as_deref().unwrap_or("TCP");
                text.line(1, format_args!("{name}\t{number}\t{protocol}"));
            }
        }
    }

    match slice.endpoints.non_empty() {
        None => text.line(0, "Endpoints: <none>"),
        Some(endpoints) => {
            text.line(0, "Endpoints:");
            for endpoint in endpoints {
                describe_endpoint(text, endpoint);
            }
        }
    }
}

fn describe_endpoint(text: &mut DescribeWriter, endpoint: &Endpoint) {
    text.field(1, "- Addresses", or_none(&endpoint.addresses.join(", ")));
    text.line(2, "Conditions:");
    let ready = endpoint.conditions.as_ref().and_then(|conditions| conditions.ready);
    text.field(3, "Ready", shown_or(ready, UNSET));
    text.field(2, "Hostname", endpoint.hostname.as_deref().unwrap_or(UNSET));

    if let Some(target) = &endpoint.target_ref {
        let kind = target.kind.or_empty();
        let name = target.name.or_empty();
        text.field(2, "TargetRef", format_args!("{kind}/{name}"));
    }
    text.field(2, "NodeName", endpoint.node_name.as_deref().unwrap_or(UNSET));
    text.field(2, "Zone", endpoint.zone.as_deref().unwrap_or(UNSET));
}
