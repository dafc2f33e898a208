//! `kubectl describe` for ServiceAccounts.

use podlab_model::core::ServiceAccount;

use super::writer::DescribeWriter;
use crate::field::NONE;

pub(super) fn describe(text: &mut DescribeWriter, account: &ServiceAccount) {
    text.header(&account.metadata);
    let secrets = account.image_pull_secrets.iter().flatten();
    let names: Vec<&str> = secrets.map(|secret| secret.name.as_str()).collect();
    if names.is_empty() {
        text.field(0, "Image pull secrets", NONE);
    }
    for (index, name) in names.into_iter().enumerate() {
        let header = if index == 0 { "Image pull secrets:" } else { "                   " };
        text.line(0, format_args!("{header}\t{name}"));
    }
}
