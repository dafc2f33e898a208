//! Creates Pods from the template of a workload.
//!
//! Models `pkg/controller/controller_utils.go`, `GetPodFromTemplate`.

use std::sync::Arc;

use podlab_model::core::PodTemplateSpec;
use podlab_model::meta::controller_reference;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, LazyMeta, Meta, Pod, names};

/// The Pod that a template describes. Its copies share their metadata and spec.
#[derive(Clone, Debug)]
pub struct PodTemplate(Pod);

impl PodTemplate {
    /// The template of `owner`, an object of `kind`.
    #[must_use]
    pub fn new(template: &PodTemplateSpec, kind: Kind, owner: &ObjectMeta) -> Self {
        let own = template.metadata.clone().unwrap_or_default();
        let mut metadata = LazyMeta::from(ObjectMeta {
            generate_name: Some(name_prefix(owner.name())),
            namespace: Some(owner.namespace().to_owned()),
            labels: own.labels,
            annotations: own.annotations,
            finalizers: own.finalizers,
            owner_references: Some(vec![controller_reference(kind, owner)]),
            ..ObjectMeta::default()
        });
        metadata.make_compact(Arc::new);

        let mut pod = Pod::new(ObjectMeta::default(), template.spec.clone().unwrap_or_default());
        pod.metadata = metadata;
        Self(pod)
    }

    #[must_use]
    pub fn pod(&self) -> Pod {
        self.0.clone()
    }
}

/// `web-` for `web`; without the dash where the prefix would be invalid.
fn name_prefix(owner: &str) -> String {
    let prefix = format!("{owner}-");
    if names::dns1123_subdomain(&names::mask_trailing_dash(&prefix)).is_empty() {
        prefix
    } else {
        owner.to_owned()
    }
}
