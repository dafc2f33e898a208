//! Request, response and event types of the container runtime interface (CRI).
//!
//! Models `k8s.io/cri-api/pkg/apis/runtime/v1` as containerd implements it. The calls are methods
//! of [`Machine`](super::Machine). They take effect at once; slow operations complete later with a
//! [`MachineEvent`]. Every call that can affect a process takes a cause, which the resulting events
//! carry.

pub mod certificate;
pub mod container;
pub mod error;
pub mod event;
pub mod id;
pub mod image;
mod message;
pub mod privileges;
pub mod sandbox;
pub mod service_variables;
pub mod signal_outcome;
pub mod socket;

pub use certificate::*;
pub use container::*;
pub use error::*;
pub use event::*;
pub use id::*;
pub use image::*;
pub use message::Message;
pub use privileges::*;
pub use sandbox::*;
pub use service_variables::ServiceVariables;
pub use signal_outcome::*;
pub use socket::*;
