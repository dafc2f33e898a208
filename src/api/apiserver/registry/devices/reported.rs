//! What drivers report about the devices of a claim, in `status.devices`.
//!
//! Source: `validateDeviceStatus`, and `dropDeallocatedStatusDevices` of the claim's strategy.

use podlab_engine::SortedSet;
use podlab_model::names;
use podlab_model::resource::{AllocatedDeviceStatus, NetworkDeviceData, ResourceClaimStatus};
use serde_json::json;

use super::parts::{self, up_to, validate_unique};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::{addresses, status_validation};

const CONDITIONS_MAX: usize = 8;
const ADDRESSES_MAX: usize = 16;
const INTERFACE_NAME_MAX: usize = 256;
const HARDWARE_ADDRESS_MAX: usize = 128;

/// A device, or one share of it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct DeviceId<'a> {
    driver: &'a str,
    pool: &'a str,
    device: &'a str,
    share: &'a str,
}

impl<'a> DeviceId<'a> {
    fn of(report: &'a AllocatedDeviceStatus) -> Self {
        let share = report.share_id.as_deref().unwrap_or_default();
        Self { driver: &report.driver, pool: &report.pool, device: &report.device, share }
    }

    /// As Go writes the struct into an error.
    fn in_message(self) -> String {
        let [driver, pool, device, share] =
            [self.driver, self.pool, self.device, self.share].map(|text| json!(text));
        format!(r#"{{"Driver":{driver},"Pool":{pool},"Device":{device},"ShareID":{share}}}"#)
    }
}

fn allocated(status: Option<&ResourceClaimStatus>) -> SortedSet<DeviceId<'_>> {
    let devices = status.and_then(|status| status.allocation.as_ref()?.devices.as_ref());
    let results = devices.and_then(|devices| devices.results.as_deref()).unwrap_or_default();

    let ids = results.iter().map(|result| DeviceId {
        driver: &result.driver,
        pool: &result.pool,
        device: &result.device,
        share: result.share_id.as_deref().unwrap_or_default(),
    });
    ids.collect()
}

/// `new` without the reports on devices that it has just given up.
pub(super) fn without_deallocated(
    new: &ResourceClaimStatus,
    old: Option<&ResourceClaimStatus>,
) -> ResourceClaimStatus {
    let before = allocated(old);
    let after = allocated(Some(new));
    let is_given_up = |id| before.contains(&id) && !after.contains(&id);

    let reports = new.devices.iter().flatten();
    let kept: Vec<_> = reports.filter(|one| !is_given_up(DeviceId::of(one))).cloned().collect();
    ResourceClaimStatus { devices: Some(kept).filter(|kept| !kept.is_empty()), ..new.clone() }
}

pub(super) fn validate(status: &ResourceClaimStatus, errors: &mut Errors) {
    let list = Path::new("status.devices");
    let reports = status.devices.as_deref().unwrap_or_default();
    let allocated = allocated(Some(status));
    for (index, report) in reports.iter().enumerate() {
        validate_report(report, &allocated, list.index(index), errors);
    }

    let mut seen = SortedSet::new();
    for (index, id) in reports.iter().map(DeviceId::of).enumerate() {
        if !seen.insert(id) {
            errors.duplicate_preformatted(list.index(index), &id.in_message());
        }
    }
}

fn validate_report(
    report: &AllocatedDeviceStatus,
    allocated: &SortedSet<DeviceId<'_>>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    parts::validate_driver(&report.driver, field.child("driver"), errors);
    parts::validate_pool(&report.pool, field.child("pool"), errors);
    errors.all_invalid(field.child("device"), &report.device, names::dns1123_label(&report.device));
    if let Some(share) = &report.share_id {
        parts::validate_uid(share, field.child("shareID"), errors);
    }

    let id = DeviceId::of(report);
    if !allocated.contains(&id) {
        let detail = "must be an allocated device in the claim";
        errors.invalid_preformatted(field, &id.in_message(), detail);
    }

    let conditions = report.conditions.as_deref().unwrap_or_default();
    errors.exceeds(field.child("conditions"), conditions.len(), CONDITIONS_MAX);
    status_validation::validate_conditions_at(conditions, field.child("conditions"), errors);

    if let Some(data) = &report.data {
        parts::validate_json_object(&data.0, field.child("data"), errors);
    }
    if let Some(network) = &report.network_data {
        validate_network(network, field.child("networkData"), errors);
    }
}

fn validate_network(network: &NetworkDeviceData, field: Path<'_>, errors: &mut Errors) {
    if network.interface_name.as_ref().is_some_and(|name| name.len() > INTERFACE_NAME_MAX) {
        errors.too_long(field.child("interfaceName"), INTERFACE_NAME_MAX);
    }
    if network.hardware_address.as_ref().is_some_and(|text| text.len() > HARDWARE_ADDRESS_MAX) {
        errors.too_long(field.child("hardwareAddress"), HARDWARE_ADDRESS_MAX);
    }

    let list = field.child("ips");
    let items = up_to(ADDRESSES_MAX, network.ips.as_deref(), list, errors);
    for (index, address) in items.clone() {
        errors.all_invalid(list.index(index), address, addresses::interface_address(address));
    }
    validate_unique(items, list, errors);
}
