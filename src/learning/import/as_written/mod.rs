//! A repository as it is written: the ways in which it can be deployed, and a sandbox for each.
//!
//! | step | file |
//! |---|---|
//! | reading what kubectl and helm would read | `reading`, `object` |
//! | the files, kustomizations and charts, each with its objects | `source`, `unit` |
//! | which of them belong together | `need`, `grouping` |
//! | applying them | `way`, `sandbox`, `disks`; `experiment` for `run` and `play`, `redacted` for `play --from FILE` |

mod disks;
mod experiment;
mod grouping;
mod need;
pub(crate) mod object;
mod reading;
mod redacted;
mod sandbox;
mod source;
mod unit;
mod way;

pub use disks::Disks;
pub use experiment::{Experiment, Machines};
pub use need::Need;
pub use object::{has_placeholder, is_blank, is_custom_kind, is_for_kubectl};
pub use reading::{Manifests, read};
pub use redacted::redacted;
pub use sandbox::{Sandbox, WAIT_MAX, execute};
pub use source::Source;
pub use way::{Preparation, Way, Ways};
