//! The compare-and-swap by which a write is charged to a quota.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_etcd::{KeyValue, Txn};
use podlab_model::Object;
use podlab_model::core::ResourceQuota;

use super::admission::resource_quota::{self, Charge};
use super::stored::{Record, Stored};

/// The transaction that adds `charge` to the quota's `status.used`; `None` if the quota no longer
/// exists.
///
/// # Errors
/// `exceeded quota: …`.
pub(super) fn charge_txn(
    quota: Option<&KeyValue<Stored>>,
    charge: &Charge,
    cause: CauseId,
) -> Result<Option<Txn<Stored>>, String> {
    let Some(entry) = quota else { return Ok(None) };
    let Some(quota) = Stored::read_as::<ResourceQuota>(entry) else { return Ok(None) };
    let charged = Object::ResourceQuota(Arc::new(resource_quota::apply_charge(&quota, charge)?));
    let value =
        Stored::with_ownership(Record::Object(charged), cause, entry.value.ownership().clone());
    Ok(Some(Txn::update(Arc::clone(&entry.key), entry.mod_revision, value, None)))
}
