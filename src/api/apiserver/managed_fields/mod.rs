//! Field management (`metadata.managedFields`) and server-side apply.
//!
//! Source: `apimachinery/pkg/util/managedfields`.
//!
//! **Lazy evaluation.** Upstream computes the field sets on every write. Components write hundreds
//! of thousands of objects whose managed fields are rarely read, so podlab only records each
//! write's manager, time and previous state ([`Ownership`]). The sets are computed when a client
//! requests `managedFields` or applies. Recorded states share memory with the object or with each
//! other, so a record costs a few hundred bytes and negligible time.
//!
//! The result matches upstream with one exception: consecutive writes by one manager are compared
//! only by their first and last state, so it does not own a field that it changed and changed back.
//! Informers get objects without the sets, as those of kube-scheduler and kube-controller-manager
//! trim them.
//!
//! Reading order: `manager`, `update`, `apply`, `conflict`, `ownership`, `snapshot`.

mod apply;
mod conflict;
mod manager;
mod ownership;
mod snapshot;
mod update;

pub(super) use apply::{ApplyRequest, apply};
pub(super) use manager::{Managers, SubmittedManagers};
pub(crate) use ownership::Ownership;
pub(super) use ownership::{Submitted, Writer};
pub(crate) use snapshot::same_meta;
