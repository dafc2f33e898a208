//! Pods.
//!
//! Source: `pkg/registry/core/pod/strategy.go`, `pkg/apis/core/v1/defaults.go`,
//! `pkg/apis/core/validation/validation.go`.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::core::{
    Affinity, NodeAffinity, NodeSelectorRequirement, NodeSelectorTerm, PodCondition, PodIP,
    PodSpec, PodStatus, Toleration,
};
use podlab_model::resources::qos_class;
use podlab_model::{LazyPodStatus, Meta, Pod, time, well_known};

use super::pod_spec::{self, Owner, annotations};
use super::{Strategy, internal_form, pod_subresources, resources};
use crate::field_errors::Errors;
use crate::field_path::Path;

const UPDATE_FORBIDDEN: &str = "pod updates may not change fields other than \
    `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` \
    (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be \
    set to 1 if it was previously negative)";

impl Strategy for Pod {
    const HAS_GENERATION: bool = true;

    fn set_defaults(&mut self) {
        let spec = self.spec_mut();
        for container in spec.containers.iter_mut().chain(spec.init_containers.iter_mut().flatten())
        {
            resources::default_requests(container);
        }
        resources::default_pod_requests(spec);
        pod_spec::set_defaults(spec);
        pod_spec::default_host_ports(spec);

        for container in spec.ephemeral_containers.iter_mut().flatten() {
            pod_subresources::default_ephemeral_container(container);
        }
        spec.enable_service_links.get_or_insert(true);
        // Only in a Pod, not in a template. Source: `Convert_v1_Pod_To_core_Pod`.
        if spec.termination_grace_period_seconds.is_some_and(|seconds| seconds < 0) {
            spec.termination_grace_period_seconds = Some(1);
        }

        sync_pod_ips(&mut self.status);
    }

    fn prepare_for_create(&mut self, now: SimTime) {
        pod_spec::fill_in_label_keys(self);
        annotations::copy_apparmor_to_fields(self);

        let qos_class = Some(qos_class(&self.spec).as_str().to_owned());
        let mut status =
            PodStatus { phase: Some("Pending".into()), qos_class, ..PodStatus::default() };
        if self.spec.scheduling_gates.as_ref().is_some_and(|gates| !gates.is_empty()) {
            status.conditions = Some(vec![scheduling_gated_condition(now)]);
        }
        self.status = Arc::new(status.into());
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status = Arc::clone(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        self.status = Arc::clone(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        // Per-Pod fields are merged into the shared spec only if there is a node name to validate,
        // or an ephemeral container that may mount the token volume by its generated name.
        let needs_whole = self.node().is_some() || self.spec.ephemeral_containers.is_some();
        let whole = needs_whole.then(|| self.full_spec());
        let spec = whole.as_deref().unwrap_or(&self.spec);

        if let Some(all) = &self.metadata.common().annotations {
            annotations::validate(all, spec, Path::new("metadata.annotations"), errors);
        }
        pod_spec::validate(spec, Path::new("spec"), Owner::Pod(self), errors);
        pod_spec::validate_pod_only(spec, errors);
    }

    fn validate_create(&self, errors: &mut Errors) {
        if self.spec.ephemeral_containers.is_some() {
            errors.forbidden("spec.ephemeralContainers", "cannot be set on create");
        }

        let is_gated = self.spec.scheduling_gates.as_ref().is_some_and(|gates| !gates.is_empty());
        if is_gated && !self.node_name().is_empty() {
            let detail = "cannot be set until all schedulingGates have been cleared";
            errors.forbidden("spec.nodeName", detail);
        }

        if let Some(all) = &self.metadata.common().annotations {
            annotations::validate_profiles_match(all, &self.spec, Path::new("spec"), errors);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let before = old.metadata.common().annotations.as_ref();
        annotations::validate_update(self.metadata.common().annotations.as_ref(), before, errors);

        if !shares_spec(self, old) {
            validate_spec_update(&self.full_spec(), &old.full_spec(), errors);
        }
    }

    fn spec_differs(&self, old: &Self) -> bool {
        !shares_spec(self, old) && self.full_spec() != old.full_spec()
    }
}

/// Keeps `podIP` equal to `podIPs[0]`; on a conflict `podIP` wins. Source:
/// `Convert_v1_PodStatus_To_core_PodStatus`.
fn sync_pod_ips(status: &mut Arc<LazyPodStatus>) {
    let one = status.pod_ip().filter(|ip| !ip.is_empty());
    let first = status.pod_ips().next();
    match (one, first) {
        (Some(one), first) if first != Some(one) => {
            let ips = vec![PodIP { ip: one.to_owned() }];
            LazyPodStatus::make_mut(status).pod_ips = Some(ips);
        }
        (None, Some(first)) => {
            let ip = first.to_owned();
            LazyPodStatus::make_mut(status).pod_ip = Some(ip);
        }
        _ => {}
    }
}

/// Equality that skips the comparison of shared `Arc`s.
pub(crate) fn same_content(one: &Pod, other: &Pod) -> bool {
    (Arc::ptr_eq(&one.status, &other.status) || one.status == other.status)
        && one.metadata == other.metadata
        && (Arc::ptr_eq(&one.spec, &other.spec) || one.spec == other.spec)
        && one.per_pod_spec() == other.per_pod_spec()
}

fn shares_spec(one: &Pod, other: &Pod) -> bool {
    Arc::ptr_eq(&one.spec, &other.spec) && one.per_pod_spec() == other.per_pod_spec()
}

fn scheduling_gated_condition(now: SimTime) -> PodCondition {
    PodCondition {
        type_: "PodScheduled".into(),
        status: "False".into(),
        reason: Some("SchedulingGated".into()),
        message: Some("Scheduling is blocked due to non-empty scheduling gates".into()),
        last_transition_time: Some(time::time(now)),
        ..PodCondition::default()
    }
}

/// Source: `ValidatePodUpdate`.
fn validate_spec_update(new: &PodSpec, old: &PodSpec, errors: &mut Errors) {
    let inits = new.init_containers.as_deref().unwrap_or_default();
    let old_inits = old.init_containers.as_deref().unwrap_or_default();
    for (new, old, field) in [
        (new.containers.len(), old.containers.len(), "spec.containers"),
        (inits.len(), old_inits.len(), "spec.initContainers"),
    ] {
        if new != old {
            return errors.forbidden(field, "pod updates may not add or remove containers");
        }
    }

    // A deadline can be set or shortened, but never extended or removed.
    let deadline = "spec.activeDeadlineSeconds";
    match (old.active_deadline_seconds, new.active_deadline_seconds) {
        (_, Some(now)) if !(0..=i32::MAX.into()).contains(&now) => {
            let detail = format!("must be between 0 and {}, inclusive", i32::MAX);
            return errors.invalid(deadline, now, detail);
        }
        (Some(before), Some(now)) if now > before => {
            return errors.invalid(deadline, now, "must be less than or equal to previous value");
        }
        (Some(_), None) => {
            errors.invalid(
                deadline,
                serde_json::Value::Null,
                "must not update from a positive integer to nil value",
            );
        }
        _ => {}
    }

    let tolerations = new.tolerations.as_deref().unwrap_or_default();
    if !old
        .tolerations
        .iter()
        .flatten()
        .all(|old| tolerations.iter().any(|new| only_seconds_differ(new, old)))
    {
        errors.forbidden(
            "spec.tolerations",
            "existing toleration can not be modified except its tolerationSeconds",
        );
    }

    validate_gates(new, old, errors);

    // Reset what may change to its old value; any difference that remains is forbidden.
    let masked = mask_mutable_fields(new, old, errors);
    if masked != *old {
        let difference = internal_form::diff("PodSpec", old, &masked);
        errors.forbidden("spec", &format!("{UPDATE_FORBIDDEN}\n{difference}"));
    }
}

fn only_seconds_differ(new: &Toleration, old: &Toleration) -> bool {
    let seconds = new.toleration_seconds;
    *new == Toleration { toleration_seconds: seconds, ..old.clone() }
}

fn validate_gates(new: &PodSpec, old: &PodSpec, errors: &mut Errors) {
    let before = old.scheduling_gates.as_deref().unwrap_or_default();
    for (index, gate) in new.scheduling_gates.iter().flatten().enumerate() {
        if !before.contains(gate) {
            let detail =
                format!("only deletion is allowed, but found new scheduling gate '{}'", gate.name);
            errors.forbidden(format!("spec.schedulingGates[{index}].name"), &detail);
        }
    }
}

/// `new` with every mutable field reset to its old value.
fn mask_mutable_fields(new: &PodSpec, old: &PodSpec, errors: &mut Errors) -> PodSpec {
    let mut masked = new.clone();
    for (new, old) in masked.containers.iter_mut().zip(&old.containers) {
        new.image.clone_from(&old.image);
    }
    for (new, old) in
        masked.init_containers.iter_mut().flatten().zip(old.init_containers.iter().flatten())
    {
        new.image.clone_from(&old.image);
    }

    masked.active_deadline_seconds = old.active_deadline_seconds;
    masked.tolerations.clone_from(&old.tolerations);
    masked.scheduling_gates.clone_from(&old.scheduling_gates);

    if old.termination_grace_period_seconds.is_some_and(|seconds| seconds < 0)
        && new.termination_grace_period_seconds == Some(1)
    {
        masked.termination_grace_period_seconds = old.termination_grace_period_seconds;
    }

    if old.scheduling_gates.as_ref().is_some_and(|gates| !gates.is_empty()) {
        mask_scheduling_directives(&mut masked, old, errors);
    }
    masked
}

/// While a Pod has scheduling gates, its node selector and node affinity may be narrowed.
/// Source: `validateNodeSelectorMutation`, `validateNodeAffinityMutation`.
fn mask_scheduling_directives(masked: &mut PodSpec, old: &PodSpec, errors: &mut Errors) {
    let now = masked.node_selector.clone().unwrap_or_default();
    if !old.node_selector.iter().flatten().all(|(key, value)| now.get(key) == Some(value)) {
        let detail = "only additions to spec.nodeSelector are allowed (no mutations or deletions)";
        errors.invalid("spec.nodeSelector", serde_json::json!(masked.node_selector), detail);
    }
    masked.node_selector.clone_from(&old.node_selector);

    let new_nodes = masked.affinity.as_ref().and_then(|all| all.node_affinity.clone());
    let old_nodes = old.affinity.as_ref().and_then(|all| all.node_affinity.clone());
    validate_node_affinity_update(new_nodes.as_ref(), old_nodes.as_ref(), errors);

    // An affinity that was added only to hold the node affinity is masked as a whole.
    if let Some(affinity) = &mut masked.affinity {
        affinity.node_affinity = old_nodes;
        if *affinity == Affinity::default() && old.affinity.is_none() {
            masked.affinity = None;
        }
    } else if old_nodes.is_some() {
        masked.affinity = Some(Affinity { node_affinity: old_nodes, ..Affinity::default() });
    }
}

fn validate_node_affinity_update(
    new: Option<&NodeAffinity>,
    old: Option<&NodeAffinity>,
    errors: &mut Errors,
) {
    let new = required_terms(new);
    let old = required_terms(old);
    let field = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
    if !old.is_empty() && old.len() != new.len() {
        let detail = "no additions/deletions to non-empty NodeSelectorTerms list are allowed";
        let rendered = internal_form::field_json("[]NodeSelectorTerm", &new);
        return errors.invalid_preformatted(field, &rendered, detail);
    }

    for (index, (new, old)) in new.iter().zip(old).enumerate() {
        // An empty term matches no node, so adding to it would widen the selector.
        let is_empty = old.match_expressions.is_none() && old.match_fields.is_none();
        let only_adds = has_prefix(&new.match_expressions, &old.match_expressions)
            && has_prefix(&new.match_fields, &old.match_fields);

        if (is_empty && new != old) || !only_adds {
            let detail = "only additions are allowed (no mutations or deletions)";
            let rendered = internal_form::to_json("NodeSelectorTerm", new);
            errors.invalid_preformatted(format_args!("{field}[{index}]"), &rendered, detail);
        }
    }
}

fn required_terms(affinity: Option<&NodeAffinity>) -> &[NodeSelectorTerm] {
    let required = affinity
        .and_then(|affinity| affinity.required_during_scheduling_ignored_during_execution.as_ref());
    required.map_or(&[], |selector| &selector.node_selector_terms)
}

fn has_prefix(
    new: &Option<Vec<NodeSelectorRequirement>>,
    old: &Option<Vec<NodeSelectorRequirement>>,
) -> bool {
    new.as_deref().unwrap_or_default().starts_with(old.as_deref().unwrap_or_default())
}

/// Whether this is the mirror Pod by which a kubelet reports a static Pod.
pub(crate) fn is_mirror(pod: &Pod) -> bool {
    pod.metadata.annotation(well_known::MIRROR_POD_ANNOTATION).is_some()
}
