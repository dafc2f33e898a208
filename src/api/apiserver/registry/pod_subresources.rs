//! The `ephemeralcontainers` and `resize` subresources of Pods.
//!
//! Source: `pkg/registry/core/pod/strategy.go` (`podEphemeralContainersStrategy`,
//! `podResizeStrategy`), `ValidatePodEphemeralContainersUpdate`, `ValidatePodResize`.

use std::sync::Arc;

use podlab_model::core::{Container, EphemeralContainer};
use podlab_model::resources::{is_sidecar, qos_class};
use podlab_model::{Meta, Object, Pod};

use super::{Strategy, internal_form, pod_spec};
use crate::field_errors::Errors;
use crate::status::Status;

/// How upstream prints an empty path.
pub(super) const NO_FIELD: &str = "[]";

/// The stored Pod with the ephemeral containers that were sent.
///
/// # Errors
/// 422 if a new ephemeral container is invalid, or an existing one is changed or removed.
pub(crate) fn with_ephemeral_containers(
    sent: &Object,
    old: &Object,
) -> Result<Object, Box<Status>> {
    let (Object::Pod(sent), Object::Pod(old)) = (sent, old) else { return Ok(old.clone()) };
    let mut pod = Pod::clone(old);
    pod.spec_mut().ephemeral_containers.clone_from(&sent.spec.ephemeral_containers);

    let mut errors = Errors::default();
    if super::pod::is_mirror(old) {
        errors.forbidden(NO_FIELD, "static pods do not support ephemeral containers");
        return finish(pod, old, errors);
    }

    pod.validate(&mut errors);
    let present = pod.spec.ephemeral_containers.as_deref().unwrap_or_default();
    for before in old.spec.ephemeral_containers.iter().flatten() {
        let (verb, difference) = match present.iter().find(|one| one.name == before.name) {
            None => ("removed", String::new()),
            Some(after) if after != before => {
                ("changed", internal_form::diff("EphemeralContainer", before, after))
            }
            Some(_) => continue,
        };
        let detail = format!(
            "existing ephemeral containers {:?} may not be {verb}\n{difference}",
            before.name
        );
        errors.forbidden("spec.ephemeralContainers", &detail);
    }

    finish(pod, old, errors)
}

/// The stored Pod with the container resources of `sent`; its other fields are ignored.
///
/// # Errors
/// 422 if the QoS class or a resource other than CPU and memory would change.
pub(crate) fn resized(sent: &Object, old: &Object) -> Result<Object, Box<Status>> {
    let (Object::Pod(sent), Object::Pod(old)) = (sent, old) else { return Ok(old.clone()) };
    let mut pod = Pod::clone(old);
    let spec = pod.spec_mut();
    copy_resources(&mut spec.containers, &sent.spec.containers);
    let inits = sent.spec.init_containers.as_deref().unwrap_or_default();
    let mut own_inits = spec.init_containers.take().unwrap_or_default();
    copy_resources(&mut own_inits, inits);
    spec.init_containers = Some(own_inits).filter(|all| !all.is_empty());

    let mut errors = Errors::default();
    validate_resize(&pod, old, &mut errors);
    finish(pod, old, errors)
}

/// A list with other containers is taken as it is, so that validation refuses it. Source:
/// `dropNonResizeUpdates`.
fn copy_resources(into: &mut Vec<Container>, sent: &[Container]) {
    if !into.iter().map(|own| &own.name).eq(sent.iter().map(|wanted| &wanted.name)) {
        return sent.clone_into(into);
    }

    for (container, wanted) in into.iter_mut().zip(sent) {
        container.resources.clone_from(&wanted.resources);
        container.resize_policy.clone_from(&wanted.resize_policy);
    }
}

/// Source: `ValidatePodResize`.
fn validate_resize(pod: &Pod, old: &Pod, errors: &mut Errors) {
    if super::pod::is_mirror(old) {
        return errors.forbidden(NO_FIELD, "static pods cannot be resized");
    }
    if pod_spec::is_windows(&old.spec) {
        return errors.forbidden(NO_FIELD, "windows pods cannot be resized");
    }
    pod.validate(errors);

    // The QoS class is fixed when the Pod is created.
    let before = old.status.qos_class().unwrap_or_else(|| qos_class(&old.spec).as_str());
    if before != qos_class(&pod.spec).as_str() {
        errors.invalid("spec", before, "Pod QOS Class may not change as a result of resizing");
    }

    let count = errors.count();
    require_same_containers("containers", &pod.spec.containers, &old.spec.containers, errors);
    let inits = pod.spec.init_containers.as_deref().unwrap_or_default();
    let old_inits = old.spec.init_containers.as_deref().unwrap_or_default();
    require_same_containers("initContainers", inits, old_inits, errors);
    if errors.count() > count {
        return;
    }

    // Each rule is checked for all containers before the next, which is upstream's order of errors.
    let resizes = Resize::all(pod, old);
    for resize in &resizes {
        resize.forbid_removals(errors);
    }
    for resize in &resizes {
        resize.forbid_other_changes(errors);
    }
}

/// `list` is the name of the field. Source: `validatePodResizeContainerOrdering`.
fn require_same_containers(list: &str, new: &[Container], old: &[Container], errors: &mut Errors) {
    if new.len() != old.len() {
        let detail = format!("{list} may not be added or removed on resize");
        return errors.forbidden(format_args!("spec.{list}"), &detail);
    }

    for (index, _) in new.iter().zip(old).enumerate().filter(|(_, (new, old))| new.name != old.name)
    {
        let detail = format!("{list} may not be renamed or reordered on resize");
        errors.forbidden(format_args!("spec.{list}[{index}].name"), &detail);
    }
}

/// One container before and after a resize.
struct Resize<'a> {
    field: String,
    is_init: bool,
    new: &'a Container,
    old: &'a Container,
}

impl<'a> Resize<'a> {
    /// Init containers first. A resize adds and removes none, so they pair up by position.
    fn all(pod: &'a Pod, old: &'a Pod) -> Vec<Self> {
        let inits = pod.spec.init_containers.iter().flatten();
        let inits = inits.zip(old.spec.init_containers.iter().flatten());
        let regular = pod.spec.containers.iter().zip(&old.spec.containers);

        let mut all = Vec::new();
        for (index, (new, old)) in inits.enumerate() {
            all.push(Self {
                field: format!("spec.initContainers[{index}]"),
                is_init: true,
                new,
                old,
            });
        }
        for (index, (new, old)) in regular.enumerate() {
            all.push(Self { field: format!("spec.containers[{index}]"), is_init: false, new, old });
        }
        all
    }

    fn forbid_removals(&self, errors: &mut Errors) {
        let Some(old) = &self.old.resources else { return };
        let new = self.new.resources.clone().unwrap_or_default();

        let lists =
            [("requests", &old.requests, new.requests), ("limits", &old.limits, new.limits)];
        for (name, before, after) in lists {
            let after = after.unwrap_or_default();
            if before.iter().flatten().any(|(resource, _)| !after.contains_key(resource)) {
                let detail = format!("resource {name} cannot be removed");
                errors.forbidden(format_args!("{}.resources.{name}", self.field), &detail);
            }
        }
    }

    fn forbid_other_changes(&self, errors: &mut Errors) {
        let changes_more = without_cpu_and_memory(self.new) != without_cpu_and_memory(self.old);
        if !self.is_init {
            if changes_more {
                errors.forbidden("spec", "only cpu and memory resources are mutable");
            }
            return;
        }

        let mut policies = self.new.resize_policy.iter().flatten();
        let restarts = policies.any(|policy| policy.restart_policy == "RestartContainer");
        if changes_more {
            let detail = "only cpu and memory resources for init or sidecar containers are mutable";
            errors.forbidden(&self.field, detail);
        } else if self.new != self.old && restarts && !is_sidecar(self.new) {
            let detail = "non-sidecar init containers with a resize policy of RestartContainer \
                cannot be resized";
            errors.forbidden(&self.field, detail);
        }
    }
}

fn without_cpu_and_memory(container: &Container) -> Container {
    let mut container = container.clone();
    let resources = container.resources.get_or_insert_default();
    for list in [&mut resources.requests, &mut resources.limits] {
        let list = list.get_or_insert_default();
        list.remove("cpu");
        list.remove("memory");
    }
    container
}

fn finish(mut pod: Pod, old: &Arc<Pod>, errors: Errors) -> Result<Object, Box<Status>> {
    if !errors.is_empty() {
        return Err(Box::new(errors.into_status(podlab_model::Kind::Pod, old.metadata.name())));
    }

    // A request that changes nothing does not raise the generation.
    if pod.spec == old.spec {
        return Ok(Object::Pod(Arc::clone(old)));
    }

    pod.metadata.make_mut().generation = Some(old.metadata.common().generation.unwrap_or(0) + 1);
    Ok(pod.into())
}

pub(super) fn default_ephemeral_container(container: &mut EphemeralContainer) {
    container.termination_message_path.get_or_insert_with(|| "/dev/termination-log".into());
    container.termination_message_policy.get_or_insert_with(|| "File".into());
    let image = container.image.as_deref();
    container.image_pull_policy.get_or_insert_with(|| pod_spec::default_pull_policy(image));
}
