//! Warnings about Pods and templates of Pods.
//!
//! Source: `pkg/api/pod/warnings.go`, `pkg/api/node/util.go`.

use podlab_engine::SortedMap;
use podlab_model::core::{
    Container, ContainerPort, EnvVar, NodeSelectorTerm, PodAffinityTerm, PodSpec,
    WeightedPodAffinityTerm,
};
use podlab_model::metav1::ObjectMeta;
use podlab_model::quantity::Quantity;
use podlab_model::well_known;

/// Source: `deprecatedNodeLabels`.
const DEPRECATED_NODE_LABELS: [(&str, &str); 5] = [
    (well_known::BETA_ARCH_LABEL, "deprecated since v1.14; use \"kubernetes.io/arch\" instead"),
    (well_known::BETA_OS_LABEL, "deprecated since v1.14; use \"kubernetes.io/os\" instead"),
    (
        well_known::BETA_REGION_LABEL,
        "deprecated since v1.17; use \"topology.kubernetes.io/region\" instead",
    ),
    (
        well_known::BETA_ZONE_LABEL,
        "deprecated since v1.17; use \"topology.kubernetes.io/zone\" instead",
    ),
    (
        "beta.kubernetes.io/instance-type",
        "deprecated since v1.17; use \"node.kubernetes.io/instance-type\" instead",
    ),
];
/// Annotations that became fields. Source: `deprecatedAnnotations`.
const DEPRECATED_ANNOTATIONS: [(&str, &str); 3] = [
    (
        "scheduler.alpha.kubernetes.io/critical-pod",
        "non-functional in v1.16+; use the \"priorityClassName\" field instead",
    ),
    (
        "security.alpha.kubernetes.io/sysctls",
        "non-functional in v1.11+; use the \"sysctls\" field instead",
    ),
    (
        "security.alpha.kubernetes.io/unsafe-sysctls",
        "non-functional in v1.11+; use the \"sysctls\" field instead",
    ),
];
const NO_SELECTOR: &str = "a null labelSelector results in matching no pod";

fn node_label_deprecation(key: &str) -> Option<&'static str> {
    DEPRECATED_NODE_LABELS.iter().find(|(label, _)| *label == key).map(|(_, message)| *message)
}

/// Adds the warnings for a Pod or template. `path` is the template's field path, empty for a Pod.
pub(super) fn collect(path: &str, meta: &ObjectMeta, spec: &PodSpec, warnings: &mut Vec<String>) {
    let prefix = if path.is_empty() { String::new() } else { format!("{path}.") };
    let spec_path = format!("{prefix}spec");

    warn_node_labels(&spec_path, spec, warnings);
    for (key, message) in DEPRECATED_ANNOTATIONS {
        if meta.annotations.as_ref().is_some_and(|annotations| annotations.contains_key(key)) {
            warnings.push(format!("{prefix}metadata.annotations[{key}]: {message}"));
        }
    }
    for (index, volume) in spec.volumes.iter().flatten().enumerate() {
        if let Some(warning) = removed_volume_type(volume) {
            warnings.push(format!("{spec_path}.volumes[{index}].{warning}"));
        }
    }

    let aliases = spec.host_aliases.iter().flatten().map(|alias| alias.ip.as_str());
    warn_duplicates(
        aliases,
        |index, ip| format!("{spec_path}.hostAliases[{index}].ip: duplicate ip \"{ip}\""),
        warnings,
    );

    let secrets = spec.image_pull_secrets.iter().flatten().map(|secret| secret.name.as_str());
    warn_duplicates(
        secrets.clone(),
        |index, name| {
            format!("{spec_path}.imagePullSecrets[{index}].name: duplicate name \"{name}\"")
        },
        warnings,
    );
    for (index, name) in secrets.enumerate() {
        if name.is_empty() {
            let path = format!("{spec_path}.imagePullSecrets[{index}].name");
            warnings.push(format!("{path}: invalid empty name \"\""));
        }
    }

    let init = spec.init_containers.iter().flatten().enumerate();
    let init = init.map(|(index, one)| (format!("{spec_path}.initContainers[{index}]"), one));
    let plain = spec.containers.iter().enumerate();
    let containers: Vec<_> = init
        .chain(plain.map(|(index, one)| (format!("{spec_path}.containers[{index}]"), one)))
        .collect();
    for (path, container) in &containers {
        warn_fractional_bytes(path, container, warnings);
        warn_shadowed_env(path, container.env.as_deref().unwrap_or_default(), warnings);
    }
    warn_ports(&containers, warnings);

    if spec.termination_grace_period_seconds.is_some_and(|seconds| seconds < 0) {
        let path = format!("{spec_path}.terminationGracePeriodSeconds");
        warnings.push(format!(
            "{path}: must be >= 0; negative values are invalid and will be treated as 1"
        ));
    }
    warn_affinity(&spec_path, spec, warnings);
}

fn warn_node_labels(spec_path: &str, spec: &PodSpec, warnings: &mut Vec<String>) {
    for key in spec.node_selector.iter().flatten().map(|(key, _)| key) {
        if let Some(message) = node_label_deprecation(key) {
            warnings.push(format!("{spec_path}.nodeSelector[{key}]: {message}"));
        }
    }

    let affinity = spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
    let required =
        affinity.and_then(|one| one.required_during_scheduling_ignored_during_execution.as_ref());
    for (index, one) in required.iter().flat_map(|one| &one.node_selector_terms).enumerate() {
        let path = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
        warn_node_term(&format!("{spec_path}.{path}[{index}]"), one, warnings);
    }

    let preferred =
        affinity.and_then(|one| one.preferred_during_scheduling_ignored_during_execution.as_ref());
    for (index, one) in preferred.into_iter().flatten().enumerate() {
        let path = "affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution";
        warn_node_term(
            &format!("{spec_path}.{path}[{index}].preference"),
            &one.preference,
            warnings,
        );
    }

    for (index, one) in spec.topology_spread_constraints.iter().flatten().enumerate() {
        let path = format!("{spec_path}.topologySpreadConstraints[{index}]");
        let key = &one.topology_key;
        if let Some(message) = node_label_deprecation(key) {
            warnings.push(format!("{path}.topologyKey: {key} is {message}"));
        }
        if one.label_selector.is_none() {
            warnings.push(format!("{path}.labelSelector: {NO_SELECTOR}"));
        }
    }
}

fn warn_node_term(path: &str, term: &NodeSelectorTerm, warnings: &mut Vec<String>) {
    for (index, expression) in term.match_expressions.iter().flatten().enumerate() {
        let key = &expression.key;
        if let Some(message) = node_label_deprecation(key) {
            warnings.push(format!("{path}.matchExpressions[{index}].key: {key} is {message}"));
        }
    }
}

/// Warns of each item that repeats an earlier one; `text` gets its index and its value.
fn warn_duplicates<'a>(
    items: impl Iterator<Item = &'a str>,
    text: impl Fn(usize, &str) -> String,
    warnings: &mut Vec<String>,
) {
    let mut seen = Vec::new();
    for (index, item) in items.enumerate() {
        if seen.contains(&item) {
            warnings.push(text(index, item));
        }
        seen.push(item);
    }
}

/// Catches `memory: 400m`, which is 0.4 bytes, where `400M` or `400Mi` was meant.
fn warn_fractional_bytes(path: &str, container: &Container, warnings: &mut Vec<String>) {
    let Some(resources) = &container.resources else { return };
    for resource in ["memory", "ephemeral-storage"] {
        for (field, amounts) in [("limits", &resources.limits), ("requests", &resources.requests)] {
            let amount = amounts
                .as_ref()
                .and_then(|amounts| Quantity::parse(&amounts.get(resource)?.0).ok());
            if let Some(amount) = amount.filter(|amount| amount.milli_value() % 1000 != 0) {
                let path = format!("{path}.resources.{field}[{resource}]");
                warnings.push(format!(
                    "{path}: fractional byte value \"{amount}\" is invalid, must be an integer"
                ));
            }
        }
    }
}

/// Warns of variables that redefine an earlier one without extending it.
fn warn_shadowed_env(path: &str, variables: &[EnvVar], warnings: &mut Vec<String>) {
    for (index, one) in variables.iter().enumerate() {
        let is_known = variables[..index].iter().any(|earlier| earlier.name == one.name);
        let reference = format!("$({})", one.name);
        let value = one.value.as_deref().unwrap_or_default();
        // `PATH=$(PATH):/bin` extends the earlier value; a bare `$(PATH)` adds nothing to it.
        let hides = one.value_from.is_some() || value == reference || !value.contains(&reference);
        if is_known && hides {
            let name = &one.name;
            warnings.push(format!(
                "{path}.env[{index}]: hides previous definition of \"{name}\", which may be \
                 dropped when using apply"
            ));
        }
    }
}

fn warn_ports(containers: &[(String, &Container)], warnings: &mut Vec<String>) {
    // Most Pods have at most one port, and need no paths formatted.
    if containers.iter().flat_map(|(_, one)| one.ports.iter().flatten()).count() < 2 {
        return;
    }

    let mut ports = Vec::new();
    for (path, container) in containers {
        for (index, port) in container.ports.iter().flatten().enumerate() {
            ports.push((format!("{path}.ports[{index}]"), port));
        }
    }

    // Each port is compared with the earlier ones of its number and protocol, in any container.
    let mut by_number: SortedMap<(i32, &str), Vec<(&str, &ContainerPort)>> = SortedMap::new();
    for (path, port) in &ports {
        let protocol = port.protocol.as_deref().unwrap_or_default();
        let earlier = by_number.entry((port.container_port, protocol)).or_default();
        for (other_path, other) in earlier.iter() {
            if let Some(clash) = port_clash(port, other) {
                warnings.push(format!("{path}: {clash} port definition with {other_path}"));
            }
        }
        earlier.push((path, port));
    }

    let mut by_name: SortedMap<&str, &str> = SortedMap::new();
    for (path, port) in &ports {
        let Some(name) = port.name.as_deref().filter(|name| !name.is_empty()) else { continue };
        let first = *by_name.entry(name).or_insert(path);
        if first != path {
            warnings.push(format!(
                "{path}: duplicate port name \"{name}\" with {first}, services and probes that \
                 select ports by name will use {first}"
            ));
        }
    }
}

/// How two ports of the same number and protocol clash, if they do.
fn port_clash(one: &ContainerPort, other: &ContainerPort) -> Option<&'static str> {
    let [ip, other_ip] = [one, other].map(|port| port.host_ip.as_deref().unwrap_or_default());
    let [host_port, other_host_port] = [one, other].map(|port| port.host_port.unwrap_or(0));

    if ip == other_ip && host_port == other_host_port {
        Some("duplicate")
    } else if host_port == 0 || other_host_port == 0 {
        Some("overlapping")
    // An empty host IP stands for all addresses, and so includes the other one.
    } else if host_port == other_host_port && ip.is_empty() != other_ip.is_empty() {
        Some("dangerously ambiguous")
    } else {
        None
    }
}

fn warn_affinity(spec_path: &str, spec: &PodSpec, warnings: &mut Vec<String>) {
    let Some(affinity) = &spec.affinity else { return };
    if let Some(pods) = &affinity.pod_affinity {
        let required = pods.required_during_scheduling_ignored_during_execution.as_deref();
        let preferred = pods.preferred_during_scheduling_ignored_during_execution.as_deref();
        warn_pod_terms(&format!("{spec_path}.affinity.podAffinity"), required, preferred, warnings);
    }
    if let Some(pods) = &affinity.pod_anti_affinity {
        let required = pods.required_during_scheduling_ignored_during_execution.as_deref();
        let preferred = pods.preferred_during_scheduling_ignored_during_execution.as_deref();
        warn_pod_terms(
            &format!("{spec_path}.affinity.podAntiAffinity"),
            required,
            preferred,
            warnings,
        );
    }
}

fn warn_pod_terms(
    path: &str,
    required: Option<&[PodAffinityTerm]>,
    preferred: Option<&[WeightedPodAffinityTerm]>,
    warnings: &mut Vec<String>,
) {
    const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
    const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

    for (index, term) in required.unwrap_or_default().iter().enumerate() {
        if term.label_selector.is_none() {
            warnings.push(format!("{path}.{REQUIRED}[{index}].labelSelector: {NO_SELECTOR}"));
        }
    }
    for (index, weighted) in preferred.unwrap_or_default().iter().enumerate() {
        if weighted.pod_affinity_term.label_selector.is_none() {
            let path = format!("{path}.{PREFERRED}[{index}].podAffinityTerm");
            warnings.push(format!("{path}.labelSelector: {NO_SELECTOR}"));
        }
    }
}

/// The warning for a volume whose plug-in Kubernetes has removed or disabled.
fn removed_volume_type(volume: &podlab_model::core::Volume) -> Option<&'static str> {
    let types = [
        (
            volume.git_repo.is_some(),
            "gitRepo: deprecated in v1.11, and disabled by default in v1.33+",
        ),
        (
            volume.photon_persistent_disk.is_some(),
            "photonPersistentDisk: deprecated in v1.11, non-functional in v1.16+",
        ),
        (volume.scale_io.is_some(), "scaleIO: deprecated in v1.16, non-functional in v1.22+"),
        (volume.flocker.is_some(), "flocker: deprecated in v1.22, non-functional in v1.25+"),
        (volume.quobyte.is_some(), "quobyte: deprecated in v1.22, non-functional in v1.25+"),
        (volume.storageos.is_some(), "storageOS: deprecated in v1.22, non-functional in v1.25+"),
        (volume.glusterfs.is_some(), "glusterfs: deprecated in v1.25, non-functional in v1.26+"),
        (volume.cephfs.is_some(), "cephfs: deprecated in v1.28, non-functional in v1.31+"),
        (volume.rbd.is_some(), "rbd: deprecated in v1.28, non-functional in v1.31+"),
    ];
    types.into_iter().find_map(|(is_set, warning)| is_set.then_some(warning))
}
