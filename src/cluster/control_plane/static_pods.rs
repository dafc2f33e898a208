//! The state of the four static Pods of a control plane node: the manifests that are in force, how
//! each component was set up by them, and why one does not work.

use std::sync::Arc;

use podlab_engine::{SortedMap, SortedSet};
use podlab_host::manifests::manifest_file;
use podlab_kubelet::static_pods::manifests;
use podlab_model::version::Version;

use super::installation::Installation;
use super::launch::Controllers;
use super::launch::failure::Failure;
use super::static_pod::StaticPod;
use crate::fault::ComponentName;

pub(crate) use podlab_host::component::COMPONENTS;

#[derive(Clone, Debug)]
pub(crate) struct StaticPods {
    /// The manifests that the kubelet has acted on.
    applied: SortedMap<ComponentName, Arc<str>>,
    /// Manifests that a fault has taken away.
    parked: SortedMap<ComponentName, Arc<str>>,
    /// Why a component does not work.
    failures: SortedMap<ComponentName, Failure>,
    /// The components whose container has ended again, and which wait for the kubelet's back-off.
    pub(super) backing_off: SortedSet<ComponentName>,
    /// What the manifest of a component asks for and podlab does not do.
    pub(super) notes: SortedMap<ComponentName, Arc<str>>,
    /// The release with which each component but etcd was last started.
    versions: SortedMap<ComponentName, Version>,
    /// What the scheduler's `--config` has.
    pub(crate) scheduler: Option<podlab_scheduler::Configuration>,
    pub(crate) controllers: Controllers,
}

/// How a manifest differs from the one that was last acted on.
pub(super) enum ManifestChange {
    None,
    Added,
    EditedOrRemoved,
}

impl StaticPods {
    pub(crate) fn new(installation: Installation<'_>) -> Self {
        let version = installation.version;
        Self {
            applied: COMPONENTS
                .map(|component| (component, installation.manifest(component).text.into()))
                .into(),
            parked: SortedMap::new(),
            failures: SortedMap::new(),
            backing_off: SortedSet::new(),
            notes: SortedMap::new(),
            versions: COMPONENTS[1..].iter().map(|component| (*component, version)).collect(),
            scheduler: None,
            controllers: Controllers::default(),
        }
    }

    /// `None` if the component has no manifest.
    pub(crate) fn pod(&self, component: ComponentName) -> Option<Result<StaticPod, String>> {
        let text = self.applied.get(&component)?;
        Some(manifests::read(&manifest_file(component), text.as_bytes()).map(StaticPod))
    }

    /// Not for etcd, whose releases are not those of Kubernetes.
    pub(crate) fn version(&self, component: ComponentName) -> Version {
        self.versions[&component]
    }

    pub(crate) fn versions(&self) -> impl Iterator<Item = (ComponentName, Version)> {
        self.versions.iter().map(|(component, version)| (*component, *version))
    }

    pub(super) fn set_version(&mut self, component: ComponentName, version: Version) {
        self.versions.insert(component, version);
    }

    pub(super) fn failures(&self) -> &SortedMap<ComponentName, Failure> {
        &self.failures
    }

    /// Returns whether the error differs from that of the last attempt.
    pub(super) fn note_failure(&mut self, component: ComponentName, failure: Failure) -> bool {
        let message = failure.message.clone();
        self.failures.insert(component, failure).is_none_or(|last| last.message != message)
    }

    pub(super) fn clear_failure(&mut self, component: ComponentName) {
        self.failures.remove(&component);
        self.backing_off.remove(&component);
    }

    /// Takes note of a component's manifest, or of its absence.
    pub(super) fn apply(
        &mut self,
        component: ComponentName,
        text: Option<Arc<str>>,
    ) -> ManifestChange {
        if self.applied.get(&component) == text.as_ref() {
            return ManifestChange::None;
        }
        let before = match text {
            Some(text) => self.applied.insert(component, text),
            None => self.applied.remove(&component),
        };
        if before.is_some() { ManifestChange::EditedOrRemoved } else { ManifestChange::Added }
    }

    /// Sets the manifest aside, so that the component stays stopped.
    pub(super) fn park(&mut self, component: ComponentName) {
        self.parked.extend(self.applied.remove_entry(&component));
    }

    pub(super) fn unpark(&mut self, component: ComponentName) -> Option<Arc<str>> {
        self.parked.remove(&component)
    }
}
