//! The Pod type, whose clones share metadata, spec and status.

use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

use k8s_openapi::api::core::v1::{ContainerStatus, PodCondition, PodSpec, PodStatus};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize};

use super::lazy_meta::LazyMeta;
use super::meta::Meta;
use super::per_pod_spec::PerPodSpec;
use super::pod_phase::PodPhase;
use super::pod_status::LazyPodStatus;

/// A `core/v1` Pod. The `k8s_openapi` type holds spec and status inline (about 2.5 KB). Here a
/// status update does not copy the spec, and past revisions and checkpoints share whatever is
/// unchanged.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(from = "Wire")]
pub struct Pod {
    pub metadata: LazyMeta,
    /// The spec without the [per-Pod fields](PerPodSpec): its `node_name` is always `None`, and
    /// the token volume has a placeholder for a name. Use [`Pod::node_name`] and
    /// [`Pod::volume_name`] for those, and modify it through [`Pod::spec_mut`].
    pub spec: Arc<PodSpec>,
    /// Modify it through [`Pod::status_mut`].
    pub status: Arc<LazyPodStatus>,
    /// Separate from `spec`, so that binding the Pod does not copy the spec.
    own: PerPodSpec,
}

/// The serialized form of a Pod.
#[derive(Deserialize)]
struct Wire {
    #[serde(default)]
    metadata: ObjectMeta,
    #[serde(default)]
    spec: Arc<PodSpec>,
    #[serde(default)]
    status: PodStatus,
    #[serde(default, rename = "apiVersion")]
    _api_version: IgnoredString,
    #[serde(default, rename = "kind")]
    _kind: IgnoredString,
}

impl From<Wire> for Pod {
    fn from(wire: Wire) -> Self {
        Self { status: Arc::new(wire.status.into()), ..Self::new(wire.metadata, wire.spec) }
    }
}

/// A shared default status.
fn empty_status() -> Arc<LazyPodStatus> {
    static NONE: OnceLock<Arc<LazyPodStatus>> = OnceLock::new();
    Arc::clone(NONE.get_or_init(Arc::default))
}

/// A field that is accepted and discarded, so that it is not reported as unknown.
#[derive(Clone, Debug, Default, PartialEq)]
struct IgnoredString;

impl<'de> Deserialize<'de> for IgnoredString {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(|_| Self)
    }
}

impl Serialize for Pod {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut fields = serializer.serialize_struct("Pod", 5)?;
        fields.serialize_field("apiVersion", "v1")?;
        fields.serialize_field("kind", "Pod")?;
        fields.serialize_field("metadata", &*self.metadata.to_api())?;
        fields.serialize_field("spec", &*self.full_spec())?;
        fields.serialize_field("status", &*self.status.to_api())?;
        fields.end()
    }
}

impl Pod {
    /// A Pod with this metadata and spec and no status yet.
    pub fn new(metadata: ObjectMeta, spec: impl Into<Arc<PodSpec>>) -> Self {
        let mut spec = spec.into();
        let own = PerPodSpec::extract(&mut spec);
        Self::from_parts(metadata.into(), spec, own)
    }

    /// Like [`Pod::new`], for a spec whose per-Pod fields are already extracted.
    pub fn from_parts(metadata: LazyMeta, spec: Arc<PodSpec>, own: PerPodSpec) -> Self {
        Self { metadata, spec, status: empty_status(), own }
    }

    /// A Pod with an empty spec, for the kubelet's status updates.
    #[must_use]
    pub fn with_status_only(metadata: LazyMeta, status: Arc<LazyPodStatus>) -> Self {
        static NO_SPEC: OnceLock<Arc<PodSpec>> = OnceLock::new();
        let spec = Arc::clone(NO_SPEC.get_or_init(Arc::default));
        Self { metadata, spec, status, own: PerPodSpec::default() }
    }

    /// Whether a reader has built the API's type of its metadata or status beside the compact form.
    #[must_use]
    pub fn is_expanded(&self) -> bool {
        self.metadata.is_expanded() || self.status.is_expanded()
    }

    /// The same Pod without what [can be built again](Self::is_expanded).
    #[must_use]
    pub fn shrunk(&self) -> Self {
        Self { status: LazyPodStatus::shrunk(&self.status), ..self.clone() }
    }

    #[must_use]
    pub fn per_pod_spec(&self) -> &PerPodSpec {
        &self.own
    }

    /// Copy-on-write access to the spec. For the per-Pod fields, see [`Pod::set_node_name`] and
    /// [`Pod::extract_token_volume`].
    pub fn spec_mut(&mut self) -> &mut PodSpec {
        Arc::make_mut(&mut self.spec)
    }

    /// The spec as the API shows it, including the per-Pod fields.
    #[must_use]
    pub fn full_spec(&self) -> Cow<'_, PodSpec> {
        self.own.full_spec(&self.spec)
    }

    /// Moves the token volume's name out of the spec. Call this after a change that may have added
    /// the volume.
    pub fn extract_token_volume(&mut self) {
        if self.own.token_volume.is_none() {
            self.own.token_volume = PerPodSpec::extract(&mut self.spec).token_volume;
        }
    }

    /// Maps a volume name in the shared spec to its real name.
    #[must_use]
    pub fn volume_name<'a>(&'a self, name: &'a str) -> &'a str {
        self.own.volume_name(name)
    }

    /// `spec.nodeName` as a shared string.
    #[must_use]
    pub fn node(&self) -> Option<&Arc<str>> {
        self.own.node.as_ref()
    }

    pub fn set_node_name(&mut self, node: impl Into<Arc<str>>) {
        self.own.node = Some(node.into());
    }

    /// The real name of the token volume of a spec from which it has been
    /// [extracted](Self::extract_token_volume).
    pub fn set_token_volume(&mut self, name: impl Into<Arc<str>>) {
        self.own.token_volume = Some(name.into());
    }

    /// Copy-on-write access to the status.
    pub fn status_mut(&mut self) -> &mut PodStatus {
        LazyPodStatus::make_mut(&mut self.status)
    }

    /// Empty until the Pod is bound.
    #[must_use]
    pub fn node_name(&self) -> &str {
        self.own.node.as_deref().unwrap_or_default()
    }

    /// `Pending`, `Running`, `Succeeded`, `Failed` or `Unknown`; empty before the first defaulting.
    #[must_use]
    pub fn phase(&self) -> &str {
        self.status.phase()
    }

    #[must_use]
    pub fn has_phase(&self, phase: PodPhase) -> bool {
        self.phase() == phase.as_str()
    }

    /// Whether the phase is Succeeded or Failed.
    #[must_use]
    pub fn is_terminal(&self) -> bool {
        let phase = self
            .status
            .compact()
            .map(|compact| compact.phase)
            .or_else(|| PodPhase::parse(self.phase()));
        phase.is_some_and(PodPhase::is_final)
    }

    /// Neither terminal nor terminating; controllers count only active Pods.
    #[must_use]
    pub fn is_active(&self) -> bool {
        !self.is_terminal() && !self.metadata.is_terminating()
    }

    #[must_use]
    pub fn condition(&self, type_: &str) -> Option<&PodCondition> {
        self.status.condition(type_)
    }

    /// Whether its Ready condition is True.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.status.holds("Ready")
    }

    /// Empty until the sandbox has an address.
    #[must_use]
    pub fn ip(&self) -> &str {
        self.status.pod_ip().unwrap_or_default()
    }

    /// Excludes init and ephemeral containers. This [expands](LazyPodStatus::expanded) the status.
    #[must_use]
    pub fn container_statuses(&self) -> &[ContainerStatus] {
        self.status.expanded().container_statuses.as_deref().unwrap_or_default()
    }

    /// `spec.priority`, or 0 if unset.
    #[must_use]
    pub fn priority(&self) -> i32 {
        self.spec.priority.unwrap_or(0)
    }
}
