//! Rows of EndpointSlices.

use super::{Column, UNSET, age, column, join_truncated, name};
use podlab_engine::SimTime;
use podlab_model::discovery::EndpointSlice;

pub(super) const COLUMNS: &[Column] =
    &[column("Name"), column("AddressType"), column("Ports"), column("Endpoints"), column("Age")];

pub(super) fn cells(slice: &EndpointSlice, now: SimTime) -> Vec<String> {
    // A port without a number stands for all ports.
    let port = |port: &podlab_model::discovery::EndpointPort| {
        port.port.map_or_else(|| "*".into(), |number| number.to_string())
    };
    let ports: Vec<String> = slice.ports.iter().flatten().map(port).collect();
    let endpoints = slice.endpoints.iter().flatten();
    let addresses: Vec<String> =
        endpoints.flat_map(|endpoint| endpoint.addresses.iter().cloned()).collect();
    vec![
        name(&slice.metadata),
        slice.address_type.clone(),
        join_truncated(&ports, UNSET),
        join_truncated(&addresses, UNSET),
        age(&slice.metadata, now),
    ]
}
