//! What the list of problems is made of.

use podlab_cluster::Cluster;
use podlab_model::{Kind, ObjectKey};
use podlab_picture::Picture;
use podlab_scenario::own_manifests::OwnManifests;

use crate::recording::Recording;

/// A cluster at one instant. Nothing in it needs a working API server.
#[derive(Clone, Copy)]
pub struct Sight<'a> {
    pub cluster: &'a Cluster,
    pub picture: &'a Picture,
    /// It adds what one instant does not show, such as slow requests.
    pub recording: Option<&'a Recording>,
    pub own: Option<&'a OwnManifests>,
    /// Whether only symptoms may be shown, as in an exam.
    pub is_secret: bool,
    /// Whether *why* is also asked about the objects that show no symptom.
    pub examines_all: bool,
}

impl Sight<'_> {
    pub(super) fn is_silent(&self, machine: &str) -> bool {
        is_silent(self.cluster, machine)
    }
}

/// Whether a machine is powered off or disconnected.
#[must_use]
pub fn is_silent(cluster: &Cluster, machine: &str) -> bool {
    !cluster.is_on(machine) || cluster.is_partitioned(machine)
}

#[must_use]
pub fn node_key(name: &str) -> ObjectKey {
    ObjectKey::new(Kind::Node, "", name)
}
