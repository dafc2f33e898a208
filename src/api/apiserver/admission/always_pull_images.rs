//! AlwaysPullImages: sets every pull policy of a Pod to `Always`, so that nobody uses an image that
//! another's credentials have brought to the node.
//!
//! Source: `plugin/pkg/admission/alwayspullimages/admission.go`.

use podlab_model::core::Container;
use podlab_model::{Kind, Pod};

use super::display_name;
use crate::status::{Status, aggregate};

const ALWAYS: &str = "Always";

/// An update counts only if it brings a new image.
pub(super) fn applies(pod: &Pod, old: Option<&Pod>) -> bool {
    old.is_none_or(|old| {
        containers(pod).any(|new| containers(old).all(|known| known.image != new.image))
    })
}

pub(super) fn admit(pod: &mut Pod) {
    let spec = pod.spec_mut();
    for container in spec.init_containers.iter_mut().flatten().chain(&mut spec.containers) {
        container.image_pull_policy = Some(ALWAYS.into());
    }
    for image in spec.volumes.iter_mut().flatten().filter_map(|volume| volume.image.as_mut()) {
        image.pull_policy = Some(ALWAYS.into());
    }
}

/// A webhook or a policy may have changed a pull policy again.
pub(super) fn validate(pod: &Pod) -> Result<(), Box<Status>> {
    let name = display_name(pod.metadata.expanded());
    let init = pod.spec.init_containers.as_deref().unwrap_or_default();

    let mut messages = Vec::new();
    for (field, list) in [("initContainers", init), ("containers", &pod.spec.containers[..])] {
        for (index, container) in list.iter().enumerate() {
            let policy = container.image_pull_policy.as_deref().unwrap_or_default();
            if policy != ALWAYS {
                let detail = format!(
                    "spec.{field}[{index}].imagePullPolicy: Unsupported value: \"{policy}\": \
                     supported values: \"{ALWAYS}\""
                );
                messages.push(Status::forbidden(Kind::Pod, name, &detail).message);
            }
        }
    }

    if messages.is_empty() {
        return Ok(());
    }
    Err(Box::new(Status {
        message: aggregate(&messages),
        ..Status::forbidden(Kind::Pod, name, "")
    }))
}

fn containers(pod: &Pod) -> impl Iterator<Item = &Container> {
    pod.spec.init_containers.iter().flatten().chain(&pod.spec.containers)
}
