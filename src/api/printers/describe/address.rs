//! `kubectl describe` for ServiceCIDRs and IPAddresses.

use podlab_model::networking::{IPAddress, ServiceCIDR};

use super::writer::DescribeWriter;
use crate::date;
use crate::field::OptionalField;

pub(super) fn describe_range(text: &mut DescribeWriter, range: &ServiceCIDR) {
    text.cluster_header(&range.metadata);
    let cidrs = range.spec.as_ref().map(|spec| spec.cidrs.or_empty().join(", "));
    text.field(0, "CIDRs", cidrs.unwrap_or_default());

    let conditions = range.status.as_ref().and_then(|status| status.conditions.non_empty());
    let Some(conditions) = conditions else { return };
    text.line(0, "Status:");
    text.line(0, "Conditions:");
    text.line(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage");
    text.line(1, "----\t------\t------------------\t------\t-------");
    for one in conditions {
        let at = date::rfc1123(Some(&one.last_transition_time));
        let cells = [&one.type_, &one.status, &at, &one.reason, &one.message];
        text.line(1, cells.map(String::as_str).join("\t"));
    }
}

pub(super) fn describe_address(text: &mut DescribeWriter, address: &IPAddress) {
    text.cluster_header(&address.metadata);

    let parent = &address.spec.parent_ref;
    text.line(0, "Parent Reference:");
    text.field(1, "Group", parent.group.or_empty());
    text.field(1, "Resource", &parent.resource);
    text.field(1, "Namespace", parent.namespace.or_empty());
    text.field(1, "Name", &parent.name);
}
