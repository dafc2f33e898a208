//! The spec fields that differ between Pods of one template: the node name and the name of the
//! service account token volume.
//!
//! They are stored outside the spec, so that all Pods of a template, even 30,000, share one
//! `PodSpec`.

use std::borrow::Cow;
use std::sync::Arc;

use k8s_openapi::api::core::v1::PodSpec;

/// Source: `plugin/pkg/admission/serviceaccount/admission.go`, `ServiceAccountVolumeName`.
pub const TOKEN_VOLUME_PREFIX: &str = "kube-api-access-";
/// Length of the random suffix. Source: `apiserver/pkg/storage/names/generate.go`, `randomLength`.
pub const TOKEN_VOLUME_SUFFIX_LENGTH: usize = 5;
/// The token volume's name in a shared spec.
const TOKEN_VOLUME_PLACEHOLDER: &str = "kube-api-access-token";

/// The unshared part of a Pod's spec.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PerPodSpec {
    /// `spec.nodeName`.
    pub(super) node: Option<Arc<str>>,
    /// The real name of the volume that the shared spec calls [`TOKEN_VOLUME_PLACEHOLDER`].
    pub(super) token_volume: Option<Arc<str>>,
}

impl PerPodSpec {
    /// Moves the per-Pod fields out of `spec`.
    #[expect(clippy::disallowed_fields, reason = "this is where the node leaves the spec")]
    pub(super) fn extract(spec: &mut Arc<PodSpec>) -> Self {
        let node = spec.node_name.as_deref().map(Arc::from);
        // `make_mut` copies a shared spec, so it is called only if there is something to take out.
        if node.is_some() {
            Arc::make_mut(spec).node_name = None;
        }

        let token_volume: Option<Arc<str>> = token_volume(spec).map(Arc::from);
        if let Some(name) = &token_volume {
            rename_volume(Arc::make_mut(spec), name, TOKEN_VOLUME_PLACEHOLDER);
        }
        Self { node, token_volume }
    }

    /// `spec` with the per-Pod fields restored.
    #[expect(clippy::disallowed_fields, reason = "this is where the node returns")]
    pub(super) fn full_spec<'a>(&self, spec: &'a PodSpec) -> Cow<'a, PodSpec> {
        if self.node.is_none() && self.token_volume.is_none() {
            return Cow::Borrowed(spec);
        }

        let mut full = spec.clone();
        if let Some(name) = &self.token_volume {
            rename_volume(&mut full, TOKEN_VOLUME_PLACEHOLDER, name);
        }
        full.node_name = self.node.as_deref().map(str::to_owned);
        Cow::Owned(full)
    }

    /// Maps a volume name in the shared spec to its real name.
    pub(super) fn volume_name<'a>(&'a self, name: &'a str) -> &'a str {
        volume_name(self.token_volume.as_deref(), name)
    }

    #[must_use]
    pub fn token_volume(&self) -> Option<&Arc<str>> {
        self.token_volume.as_ref()
    }
}

pub(crate) fn volume_name<'a>(token_volume: Option<&'a str>, name: &'a str) -> &'a str {
    token_volume.filter(|_| name == TOKEN_VOLUME_PLACEHOLDER).unwrap_or(name)
}

/// The name of the token volume, if there is exactly one candidate.
fn token_volume(spec: &PodSpec) -> Option<&str> {
    let is_token = |name: &str| {
        name.strip_prefix(TOKEN_VOLUME_PREFIX).is_some_and(|suffix| {
            suffix.len() == TOKEN_VOLUME_SUFFIX_LENGTH
                && suffix.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
        })
    };
    let projected = spec.volumes.iter().flatten().filter(|volume| volume.projected.is_some());
    let mut names = projected.map(|volume| volume.name.as_str()).filter(|name| is_token(name));
    // One placeholder cannot stand for two names.
    names.next().filter(|_| names.next().is_none())
}

/// Renames a volume and all its mounts.
fn rename_volume(spec: &mut PodSpec, from: &str, to: &str) {
    let volumes = spec.volumes.iter_mut().flatten().map(|volume| &mut volume.name);
    let ephemeral =
        spec.ephemeral_containers.iter_mut().flatten().map(|one| &mut one.volume_mounts);
    let mounts = spec.containers.iter_mut().chain(spec.init_containers.iter_mut().flatten());
    let mounts = mounts.map(|container| &mut container.volume_mounts).chain(ephemeral);
    let mounts = mounts.flat_map(|all| all.iter_mut().flatten()).map(|mount| &mut mount.name);

    for name in volumes.chain(mounts).filter(|name| **name == from) {
        to.clone_into(name);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::Pod;

    fn manifest(volumes: &[&str]) -> serde_json::Value {
        let mount = |(index, name)| json!({"name": name, "mountPath": format!("/{index}")});
        let mounts: Vec<_> = volumes.iter().enumerate().map(mount).collect();
        let volumes: Vec<_> =
            volumes.iter().map(|name| json!({"name": name, "projected": {}})).collect();
        let containers = json!([{"name": "web", "resources": {}, "volumeMounts": mounts}]);
        json!({
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "web"},
            "spec": {"containers": containers, "nodeName": "node-1", "volumes": volumes},
            "status": {},
        })
    }

    fn read(value: serde_json::Value) -> Pod {
        crate::from_value(value).expect("a Pod")
    }

    #[test]
    fn pods_that_differ_in_the_token_volume_only_have_the_same_spec_and_are_written_as_they_were_read()
     {
        let one = manifest(&["kube-api-access-x7x2p", "data"]);
        let other = manifest(&["kube-api-access-abcde", "data"]);
        let a = read(one.clone());
        let b = read(other.clone());
        assert_eq!(a.spec, b.spec);
        assert_ne!(a, b);
        assert_eq!(serde_json::to_value(a).expect("JSON"), one);
        assert_eq!(serde_json::to_value(b).expect("JSON"), other);
    }

    #[test]
    fn ambiguous_token_volumes_are_left_alone() {
        let both = manifest(&["kube-api-access-x7x2p", "kube-api-access-token"]);
        assert_eq!(serde_json::to_value(read(both.clone())).expect("JSON"), both);
    }
}
