//! The defaults and the validation of Pods, which a kubelet applies to its static ones too.
//!
//! Source: `tryDecodeSinglePod` in `pkg/kubelet/config/common.go`.

use std::sync::Arc;

use podlab_model::{Meta, Object, Pod};

use super::{Strategy, metadata};
use crate::field_errors::Errors;

pub fn set_defaults(pod: &mut Pod) {
    pod.set_defaults();
}

/// What is wrong with a manifest, each as `field: message`.
#[must_use]
pub fn errors(manifest: &Pod) -> Vec<String> {
    // The kubelet fills these in first.
    let mut pod = manifest.clone();
    pod.set_defaults();
    pod.set_node_name("node");
    if pod.metadata.namespace().is_empty() {
        pod.metadata.make_mut().namespace = Some("default".to_owned());
    }

    let pod = Arc::new(pod);
    let mut errors = Errors::default();
    metadata::validate(&Object::Pod(Arc::clone(&pod)), Pod::validate_name, &mut errors);
    pod.validate(&mut errors);
    pod.validate_create(&mut errors);
    errors.texts()
}
