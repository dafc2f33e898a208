//! Explanations of a cluster: why an object is as it is, and what goes on where kubectl cannot see.
//!
//! In goes a [`Cluster`](podlab_cluster::Cluster) at some instant. Out come plain values, which the
//! screens put into the user's language.
//!
//! **Invariants.** An explanation only reads, and keeps no state between two calls. It knows
//! nothing of lessons, so it works on any cluster, and on any instant of its past. It finds a cause
//! by its [`CauseVerb`] or its detail, such as a [`CauseDetail`] or a fault, and never by its wording.
//!
//! | module | the question that it answers |
//! |---|---|
//! | [`diagnosis`] | What is wrong with this, where does that come from, and what would cure it? |
//! | [`why`], with `status_summary` | What has led to the present state of this object? |
//! | [`refusal`] | Which rule has denied a request? |
//! | [`pod_termination`] | How did this Pod end, event by event? |
//! | [`inspect`] | What runs inside this Pod? |
//! | [`service_backends`](mod@service_backends) | Which Pods does this Service reach, and do they listen? |
//! | [`volume_chain`], [`volume_problem`] | Where is the data of this Pod, and what keeps the Pod from it? |

mod actor;
pub mod diagnosis;
pub mod inspect;
pub mod pod_termination;
pub mod refusal;
pub mod service_backends;
mod status_summary;
#[cfg(test)]
mod tests;
pub mod timed_event;
pub mod volume_chain;
pub mod volume_problem;
pub mod why;

pub use podlab_apiserver::server::{CauseDetail, CauseVerb};

pub use actor::Actor;
pub use inspect::{ContainerInspection, PodInspection};
pub use pod_termination::{PodTermination, TerminationEvent};
pub use service_backends::{Backend, PortState, ServiceBackends, service_backends};
pub use status_summary::AbsentComponent;
pub use timed_event::TimedEvent;
pub use why::{Why, WhyLink};

#[cfg(test)]
podlab_guests::link!();
