//! The size of a PersistentVolumeClaim.

use super::Quantity;
use super::core::PersistentVolumeClaim;
use super::metav1::WireQuantity;

/// The size that a bound claim asks for, if that is more than it has.
#[must_use]
pub fn pending_size(claim: &PersistentVolumeClaim) -> Option<&WireQuantity> {
    let requested = claim.spec.as_ref()?.resources.as_ref()?.requests.as_ref()?.get("storage")?;
    let capacity = claim.status.as_ref()?.capacity.as_ref()?.get("storage")?;
    (Quantity::parse(&requested.0).ok()? > Quantity::parse(&capacity.0).ok()?).then_some(requested)
}
