//! Rows of Leases.

use podlab_engine::SimTime;
use podlab_model::coordination::Lease;

use super::{Column, age, column, name};

pub(super) const COLUMNS: &[Column] = &[column("Name"), column("Holder"), column("Age")];

pub(super) fn cells(lease: &Lease, now: SimTime) -> Vec<String> {
    let holder =
        lease.spec.as_ref().and_then(|spec| spec.holder_identity.clone()).unwrap_or_default();
    vec![name(&lease.metadata), holder, age(&lease.metadata, now)]
}
