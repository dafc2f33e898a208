//! Helpers for PodSecurity checks: a common view of init, regular and ephemeral containers, and
//! message formatting.
//!
//! Source: `pod-security-admission/policy/{visitor,helpers}.go`.

use podlab_engine::SortedSet;
use podlab_model::core::{ContainerPort, Lifecycle, PodSpec, Probe, SecurityContext};

pub(super) struct ContainerView<'a> {
    pub(super) name: &'a str,
    pub(super) context: Option<&'a SecurityContext>,
    pub(super) ports: &'a [ContainerPort],
    pub(super) probes: [Option<&'a Probe>; 3],
    pub(super) lifecycle: Option<&'a Lifecycle>,
}

/// In reporting order: init, regular, ephemeral.
pub(super) fn all_containers(spec: &PodSpec) -> Vec<ContainerView<'_>> {
    let regular =
        spec.init_containers.iter().flatten().chain(&spec.containers).map(|one| ContainerView {
            name: &one.name,
            context: one.security_context.as_ref(),
            ports: one.ports.as_deref().unwrap_or_default(),
            probes: [
                one.liveness_probe.as_ref(),
                one.readiness_probe.as_ref(),
                one.startup_probe.as_ref(),
            ],
            lifecycle: one.lifecycle.as_ref(),
        });
    let ephemeral = spec.ephemeral_containers.iter().flatten().map(|one| ContainerView {
        name: &one.name,
        context: one.security_context.as_ref(),
        ports: one.ports.as_deref().unwrap_or_default(),
        probes: [
            one.liveness_probe.as_ref(),
            one.readiness_probe.as_ref(),
            one.startup_probe.as_ref(),
        ],
        lifecycle: one.lifecycle.as_ref(),
    });
    regular.chain(ephemeral).collect()
}

/// The names of the containers that have a security context with this property.
pub(super) fn names_where<'a>(
    containers: &[ContainerView<'a>],
    has_property: fn(&SecurityContext) -> bool,
) -> Vec<&'a str> {
    let matching =
        containers.iter().filter(|container| container.context.is_some_and(has_property));
    matching.map(|container| container.name).collect()
}

/// `container "a"` or `containers "a", "b"`.
pub(super) fn format_containers(names: &[&str]) -> String {
    format!("{} {}", plural("container", "containers", names.len()), quoted(names))
}

/// `"a", "b"`.
pub(super) fn quoted(items: &[&str]) -> String {
    items.iter().map(|item| format!("\"{item}\"")).collect::<Vec<_>>().join(", ")
}

pub(super) fn quoted_set(items: &SortedSet<&str>) -> String {
    quoted(&items.iter().copied().collect::<Vec<_>>())
}

pub(super) fn plural(one: &'static str, many: &'static str, count: usize) -> &'static str {
    if count == 1 { one } else { many }
}

/// `pod`, `containers "a", "b"`, or both joined by "and"; `None` if there is no offender.
pub(super) fn format_offenders(pod: bool, containers: &[&str]) -> Option<String> {
    let mut setters = Vec::new();
    if pod {
        setters.push("pod".to_owned());
    }
    if !containers.is_empty() {
        setters.push(format_containers(containers));
    }
    (!setters.is_empty()).then(|| setters.join(" and "))
}
