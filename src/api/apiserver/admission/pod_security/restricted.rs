//! The checks that the `restricted` Pod Security Standard adds to `baseline`.
//!
//! Source: `pod-security-admission/policy/check_*.go`.

use podlab_engine::SortedSet;

use podlab_model::core::{PodSpec, Volume};

use super::Violation;
use super::baseline::{is_confining, proc_mount};
use super::containers::{
    ContainerView, all_containers, format_containers, format_offenders, names_where, plural,
    quoted, quoted_set,
};
use super::policy::Version;

const ALLOWED_VOLUME_TYPES: [&str; 9] = [
    "configMap",
    "csi",
    "downwardAPI",
    "emptyDir",
    "ephemeral",
    "image",
    "persistentVolumeClaim",
    "projected",
    "secret",
];

pub(super) fn evaluate(version: Version, spec: &PodSpec) -> Vec<Violation> {
    let containers = all_containers(spec);
    // Linux-only settings are not required of Windows Pods, and root in a user namespace is not
    // root on the node.
    let is_windows =
        version.is_at_least(25) && spec.os.as_ref().is_some_and(|os| os.name == "windows");
    let user_namespace = version.is_at_least(35) && spec.host_users == Some(false);

    let mut violations = Vec::new();
    if version.is_at_least(8) && !is_windows {
        violations.extend(privilege_escalation(&containers));
    }
    if version.is_at_least(22) && !is_windows {
        violations.extend(capabilities(&containers));
    }
    if version.is_at_least(35) {
        violations.extend(proc_mount(spec, &containers, false));
    }
    violations.extend(volumes(spec));
    if !user_namespace {
        violations.extend(run_as_non_root(spec, &containers));
    }
    if version.is_at_least(23) && !user_namespace {
        violations.extend(run_as_user(spec, &containers));
    }
    if version.is_at_least(19) && !is_windows {
        violations.extend(seccomp(spec, &containers));
    }
    violations
}

fn privilege_escalation(containers: &[ContainerView<'_>]) -> Option<Violation> {
    // Escalation is allowed by default, so a container that says nothing fails too.
    let mut bad = Vec::new();
    for container in containers {
        if container.context.and_then(|context| context.allow_privilege_escalation) != Some(false) {
            bad.push(container.name);
        }
    }
    if bad.is_empty() {
        return None;
    }

    let detail = format!(
        "{} must set securityContext.allowPrivilegeEscalation=false",
        format_containers(&bad)
    );
    Some(Violation::new("allowPrivilegeEscalation != false", detail))
}

fn capabilities(containers: &[ContainerView<'_>]) -> Option<Violation> {
    let mut missing_drop_all = Vec::new();
    let mut adding = Vec::new();
    let mut added = SortedSet::new();
    for one in containers {
        let capabilities = one.context.and_then(|context| context.capabilities.as_ref());
        let dropped = capabilities.and_then(|one| one.drop.as_deref()).unwrap_or_default();
        if !dropped.iter().any(|one| one == "ALL") {
            missing_drop_all.push(one.name);
        }

        let more = capabilities.and_then(|one| one.add.as_deref()).unwrap_or_default();
        let more: Vec<&str> =
            more.iter().map(String::as_str).filter(|one| *one != "NET_BIND_SERVICE").collect();
        if !more.is_empty() {
            adding.push(one.name);
        }
        added.extend(more);
    }

    let mut details = Vec::new();
    if !missing_drop_all.is_empty() {
        details.push(format!(
            "{} must set securityContext.capabilities.drop=[\"ALL\"]",
            format_containers(&missing_drop_all)
        ));
    }
    if !adding.is_empty() {
        let offenders = format_containers(&adding);
        let what = quoted_set(&added);
        details.push(format!(
            "{offenders} must not include {what} in securityContext.capabilities.add"
        ));
    }

    (!details.is_empty()).then(|| Violation::new("unrestricted capabilities", details.join("; ")))
}

fn volumes(spec: &PodSpec) -> Option<Violation> {
    let mut bad = Vec::new();
    let mut kinds = SortedSet::new();
    for volume in spec.volumes.iter().flatten() {
        let kind = volume_type(volume);
        if !ALLOWED_VOLUME_TYPES.contains(&kind.as_str()) {
            bad.push(volume.name.as_str());
            kinds.insert(kind);
        }
    }

    if bad.is_empty() {
        return None;
    }

    let kinds: Vec<&str> = kinds.iter().map(String::as_str).collect();
    let volumes = plural("volume", "volumes", bad.len());
    let uses = plural("uses", "use", bad.len());
    let noun = plural("restricted volume type", "restricted volume types", kinds.len());
    let detail = format!("{volumes} {} {uses} {noun} {}", quoted(&bad), quoted(&kinds));
    Some(Violation::new("restricted volume types", detail))
}

/// The name of the volume's source field.
fn volume_type(volume: &Volume) -> String {
    let fields = serde_json::to_value(volume).expect("a volume is JSON");
    let found =
        fields.as_object().into_iter().flat_map(|fields| fields.keys()).find(|key| *key != "name");
    found.cloned().unwrap_or_else(|| "unknown".to_owned())
}

fn run_as_non_root(spec: &PodSpec, containers: &[ContainerView<'_>]) -> Option<Violation> {
    const REASON: &str = "runAsNonRoot != true";

    let pod_level = spec.security_context.as_ref().and_then(|context| context.run_as_non_root);
    let mut bad = Vec::new();
    let mut unset = Vec::new();
    for container in containers {
        match container.context.and_then(|context| context.run_as_non_root) {
            Some(true) => {}
            Some(false) => bad.push(container.name),
            None => unset.push(container.name),
        }
    }

    if let Some(offenders) = format_offenders(pod_level == Some(false), &bad) {
        return Some(Violation::new(
            REASON,
            format!("{offenders} must not set securityContext.runAsNonRoot=false"),
        ));
    }

    // A container that says nothing inherits the Pod's setting.
    if pod_level == Some(true) || unset.is_empty() {
        return None;
    }

    let detail =
        format!("pod or {} must set securityContext.runAsNonRoot=true", format_containers(&unset));
    Some(Violation::new(REASON, detail))
}

fn run_as_user(spec: &PodSpec, containers: &[ContainerView<'_>]) -> Option<Violation> {
    let pod_level = spec.security_context.as_ref().and_then(|context| context.run_as_user);
    let bad = names_where(containers, |context| context.run_as_user == Some(0));
    let offenders = format_offenders(pod_level == Some(0), &bad)?;
    Some(Violation::new("runAsUser=0", format!("{offenders} must not set runAsUser=0")))
}

fn seccomp(spec: &PodSpec, containers: &[ContainerView<'_>]) -> Option<Violation> {
    const REASON: &str = "seccompProfile";

    let pod_level =
        spec.security_context.as_ref().and_then(|context| context.seccomp_profile.as_ref());
    let pod_level = pod_level.map(|profile| profile.type_.as_str());

    let mut bad = Vec::new();
    let mut unset = Vec::new();
    let mut values = SortedSet::new();
    values.extend(pod_level.filter(|kind| !is_confining(kind)));
    for one in containers {
        let profile = one.context.and_then(|context| context.seccomp_profile.as_ref());
        match profile.map(|profile| profile.type_.as_str()) {
            Some(kind) if is_confining(kind) => {}
            Some(kind) => {
                bad.push(one.name);
                values.insert(kind);
            }
            None => unset.push(one.name),
        }
    }

    let pod_is_bad = pod_level.is_some_and(|kind| !is_confining(kind));
    if let Some(offenders) = format_offenders(pod_is_bad, &bad) {
        let detail = format!(
            "{offenders} must not set securityContext.seccompProfile.type to {}",
            quoted_set(&values)
        );
        return Some(Violation::new(REASON, detail));
    }

    // A container that says nothing inherits the Pod's profile.
    if pod_level.is_some() || unset.is_empty() {
        return None;
    }

    let offenders = format_containers(&unset);
    let detail = format!(
        "pod or {offenders} must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \
         \"Localhost\""
    );
    Some(Violation::new(REASON, detail))
}
