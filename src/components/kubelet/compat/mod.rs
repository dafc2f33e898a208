//! What released versions had in this crate and podlab no longer uses.

mod victims;
mod worker_methods;

use std::net::IpAddr;

use crate::config::KubeletConfig;
use crate::kubelet::Kubelet;

#[deprecated(note = "moved to `resources::admission`")]
pub mod admission {
    pub use crate::resources::admission::*;
}

#[deprecated(note = "moved to `server::cadvisor`")]
pub mod cadvisor {
    pub use crate::server::cadvisor::*;
}

#[deprecated(note = "moved to `status::conditions`")]
pub mod conditions {
    pub use crate::status::conditions::*;
}

#[deprecated(note = "moved to `container::config`")]
pub mod container_config {
    pub use crate::container::config::*;
}

#[deprecated(note = "moved to `container::slot`")]
pub mod container_slot {
    pub use crate::container::slot::*;
}

#[deprecated(note = "moved to `pod::start`")]
pub mod container_start {}

#[deprecated(note = "moved to `resources::cpu_manager`")]
pub mod cpu_manager {
    pub use crate::resources::cpu_manager::*;
}

#[deprecated(note = "moved to `volume::csi_node`")]
pub mod csi_node {
    pub use crate::volume::csi_node::*;
}

#[deprecated(note = "moved to `container::environment`")]
pub mod environment {
    pub use super::worker_methods::container_variables;
    pub use crate::container::environment::*;
}

#[deprecated(note = "moved to `container::ephemeral`")]
pub mod ephemeral {
    pub use crate::container::ephemeral::*;
}

#[deprecated(note = "moved to `container::hook`")]
pub mod hook {
    pub use crate::container::hook::*;
}

#[deprecated(note = "moved to `image::gc`")]
pub mod image_gc {
    pub use crate::image::gc::*;
}

#[deprecated(note = "moved to `image::pull`")]
pub mod image_pull {
    pub use crate::image::pull::*;
}

#[deprecated(note = "moved to `node::ipam`")]
pub mod ipam {
    pub use crate::node::ipam::*;
}

#[deprecated(note = "moved to `container::kill`")]
pub mod kill {
    pub use crate::container::kill::*;
}

#[deprecated(note = "moved to `static_pods::manifests`")]
pub mod manifests {
    pub use crate::static_pods::manifests::*;
}

#[deprecated(note = "moved to `volume::mounts`")]
pub mod mounts {}

#[deprecated(note = "moved to `node::lease`")]
pub mod node_lease {
    pub use crate::node::lease::*;
}

#[deprecated(note = "moved to `node::shutdown`")]
pub mod node_shutdown {
    pub use crate::node::shutdown::*;
}

#[deprecated(note = "moved to `node::status`")]
pub mod node_status {
    pub use crate::node::status::*;
}

#[deprecated(note = "moved to `pod::pleg`")]
pub mod pleg {
    pub use crate::pod::pleg::*;
}

#[deprecated(note = "moved to `status::generator`")]
pub mod pod_status {}

#[deprecated(note = "moved to `pod::worker`")]
pub mod pod_worker {
    pub use crate::pod::sandbox::PodSandbox;
    pub use crate::pod::worker::*;
    pub use crate::status::manager::StatusReport;
}

#[deprecated(note = "moved to `resources::preemption`")]
pub mod preemption {
    pub use super::victims::victims;
    pub use crate::resources::preemption::*;
}

#[deprecated(note = "a step that the worker takes by itself")]
pub mod probe_result {
    pub use super::worker_methods::interpret;
}

#[deprecated(note = "moved to `image::pull_secrets`")]
pub mod pull_secrets {
    pub use crate::image::pull_secrets::*;
}

#[deprecated(note = "moved to `resources::qos`")]
pub mod qos {
    pub use crate::resources::qos::*;
}

#[deprecated(note = "moved to `pod::recovery`")]
pub mod recovery {
    pub use crate::pod::recovery::*;
}

#[deprecated(note = "moved to `resources::resize`")]
pub mod resize {
    pub use crate::resources::resize::*;
}

#[deprecated(note = "moved to `pod::restart_policy`")]
pub mod restart_policy {
    pub use crate::pod::restart_policy::*;
}

#[deprecated(note = "moved to `pod::sandbox`")]
pub mod sandbox {}

#[deprecated(note = "moved to `container::service_env`")]
pub mod service_env {
    pub use crate::container::service_env::*;
}

#[deprecated(note = "moved to `status::manager`")]
pub mod status_manager {}

#[deprecated(note = "moved to `server::streams`")]
pub mod streams {
    pub use crate::server::streams::*;
}

#[deprecated(note = "moved to `server::summary`")]
pub mod summary {}

#[deprecated(note = "moved to `pod::sync`")]
pub mod sync_pod {}

#[deprecated(note = "moved to `pod::termination`")]
pub mod termination {}

#[deprecated(note = "moved to `status::termination_message`")]
pub mod termination_message {
    pub use crate::status::termination_message::*;
}

#[deprecated(note = "moved to `volume::manager`")]
pub mod volume_manager {
    pub use crate::volume::manager::*;
}

impl KubeletConfig {
    #[deprecated(note = "renamed to `new`")]
    #[must_use]
    pub fn worker(node: &str, address: IpAddr) -> Self {
        Self::new(node, address)
    }
}

impl Kubelet {
    #[deprecated(note = "renamed to `take_shutdown_done`")]
    pub fn take_leave(&mut self) -> bool {
        self.take_shutdown_done()
    }
}
