//! `kubectl describe` for Secrets. Values are shown as sizes, except for a service account token.

use podlab_model::core::Secret;

use super::writer::DescribeWriter;
use crate::field::OptionalField;

pub(super) fn describe(text: &mut DescribeWriter, secret: &Secret) {
    text.header(&secret.metadata);
    let type_ = secret.type_.or_empty();
    text.line(0, format_args!("\nType:\t{type_}"));

    text.line(0, "\nData\n====");
    for (key, value) in secret.data.iter().flatten() {
        if key == "token" && type_ == "kubernetes.io/service-account-token" {
            text.field(0, key, String::from_utf8_lossy(&value.0));
        } else {
            text.field(0, key, format_args!("{} bytes", value.0.len()));
        }
    }
}
