//! Rows of EndpointSlices.

use podlab_engine::SimTime;
use podlab_model::discovery::EndpointSlice;

use super::{Column, age, column, join_truncated, name};
use crate::field::{OptionalField, UNSET, shown_or};

pub(super) const COLUMNS: &[Column] =
    &[column("Name"), column("AddressType"), column("Ports"), column("Endpoints"), column("Age")];

pub(super) fn cells(slice: &EndpointSlice, now: SimTime) -> Vec<String> {
    // A port without a number stands for all ports.
    let ports: Vec<String> =
        slice.ports.or_empty().iter().map(|port| shown_or(port.port, "*")).collect();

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
