//! Rows of ServiceAccounts.

use podlab_engine::SimTime;
use podlab_model::core::ServiceAccount;

use super::{Column, age, column, name};

pub(super) const COLUMNS: &[Column] = &[column("Name"), column("Age")];

pub(super) fn cells(account: &ServiceAccount, now: SimTime) -> Vec<String> {
    vec![name(&account.metadata), age(&account.metadata, now)]
}
