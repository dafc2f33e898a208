//! The certificates that kubeadm issues, and the files that hold them.

pub mod files;
pub mod kubeconfig;
pub mod kubelet_serving;
pub(crate) mod loading;
pub mod x509;

use podlab_engine::SimTime;
use podlab_model::time;

pub const DAY: i64 = 86_400;
/// kubeadm's `certificateValidityPeriod`, and the controller manager's
/// `--cluster-signing-duration`.
pub const YEAR: i64 = 365 * DAY;

#[must_use]
pub fn unix_seconds(at: SimTime) -> i64 {
    time::EPOCH_UNIX_SECONDS.saturating_add_unsigned(at.as_secs())
}
