//! Validation of Pod and container security contexts. Source: `validatePodSpecSecurityContext`,
//! `ValidateSecurityContext`.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_engine::SortedSet;
use podlab_model::core::{PodSpec, SeccompProfile, SecurityContext, Sysctl};
use podlab_model::names;

const PROFILES: [&str; 3] = ["Localhost", "RuntimeDefault", "Unconfined"];
/// Source: `SysctlMaxLength`, `SysctlContainSlashFmt`.
const SYSCTL_LENGTH_MAX: usize = 253;
const SYSCTL_PATTERN: &str =
    r"^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$";

pub(super) fn validate(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let Some(context) = &spec.security_context else { return };
    for (name, id) in [
        ("fsGroup", context.fs_group),
        ("runAsUser", context.run_as_user),
        ("runAsGroup", context.run_as_group),
    ] {
        validate_id(id, field.child(name), errors);
    }
    let groups = field.child("supplementalGroups");
    for (index, group) in context.supplemental_groups.iter().flatten().enumerate() {
        validate_id(Some(*group), groups.index(index), errors);
    }

    if spec.share_process_namespace == Some(true) && spec.host_pid == Some(true) {
        let detail = "ShareProcessNamespace and HostPID cannot both be enabled";
        errors.invalid(field.child("shareProcessNamespace"), true, detail);
    }

    validate_sysctls(
        context.sysctls.as_deref().unwrap_or_default(),
        field.child("sysctls"),
        errors,
    );
    let changes = ["Always", "OnRootMismatch"];
    errors.one_of(
        field.child("fsGroupChangePolicy"),
        context.fs_group_change_policy.as_deref(),
        &changes,
    );

    validate_seccomp(context.seccomp_profile.as_ref(), field.child("seccompProfile"), errors);
    let policies = ["Merge", "Strict"];
    errors.one_of(
        field.child("supplementalGroupsPolicy"),
        context.supplemental_groups_policy.as_deref(),
        &policies,
    );
}

pub(super) fn validate_container(context: &SecurityContext, field: Path<'_>, errors: &mut Errors) {
    validate_id(context.run_as_user, field.child("runAsUser"), errors);
    validate_id(context.run_as_group, field.child("runAsGroup"), errors);
    errors.one_of(
        field.child("procMount"),
        context.proc_mount.as_deref(),
        &["Default", "Unmasked"],
    );
    validate_seccomp(context.seccomp_profile.as_ref(), field.child("seccompProfile"), errors);

    // Forbidding escalation contradicts the settings that always allow it.
    if context.allow_privilege_escalation != Some(false) {
        return;
    }
    let reported = serde_json::json!(context);
    if context.privileged == Some(true) {
        let detail = "cannot set `allowPrivilegeEscalation` to false and `privileged` to true";
        errors.invalid(field, reported.clone(), detail);
    }
    let added =
        context.capabilities.as_ref().and_then(|all| all.add.as_deref()).unwrap_or_default();
    if added.iter().any(|one| one == "CAP_SYS_ADMIN") {
        let detail =
            "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN";
        errors.invalid(field, reported, detail);
    }
}

fn validate_sysctls(sysctls: &[Sysctl], field: Path<'_>, errors: &mut Errors) {
    let mut seen = SortedSet::new();
    for (index, sysctl) in sysctls.iter().enumerate() {
        let name = sysctl.name.as_str();
        let item = field.index(index);
        if name.is_empty() {
            errors.required(item.child("name"), "");
        } else if name.len() > SYSCTL_LENGTH_MAX || !name.split(['.', '/']).all(is_sysctl_segment) {
            let detail = format!(
                "must have at most {SYSCTL_LENGTH_MAX} characters and match regex {SYSCTL_PATTERN}"
            );
            errors.invalid(item.child("name"), name, detail);
        } else if !seen.insert(name) {
            errors.duplicate(item.child("name"), name);
        }
    }
}

fn is_sysctl_segment(text: &str) -> bool {
    let is_plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    text.starts_with(is_plain)
        && text.ends_with(is_plain)
        && text.chars().all(|letter| is_plain(letter) || matches!(letter, '-' | '_'))
}

fn validate_id(id: Option<i64>, field: Path<'_>, errors: &mut Errors) {
    let Some(id) = id else { return };
    for message in names::in_range(id, 0, i32::MAX.into()) {
        errors.invalid(field, id, message);
    }
}

/// Source: `validateSeccompProfileField`.
fn validate_seccomp(profile: Option<&SeccompProfile>, field: Path<'_>, errors: &mut Errors) {
    let Some(profile) = profile else { return };
    match profile.type_.as_str() {
        "" => errors.required(field.child("type"), "type is required when seccompProfile is set"),
        type_ => errors.one_of(field.child("type"), Some(type_), &PROFILES),
    }

    let is_local = profile.type_ == "Localhost";
    let place = field.child("localhostProfile");
    match profile.localhost_profile.as_deref() {
        None if is_local => errors.required(place, "must be set when seccomp type is Localhost"),
        Some(_) if !is_local => {
            let reported = serde_json::json!(profile);
            errors.invalid(place, reported, "can only be set when seccomp type is Localhost");
        }
        Some(path) => crate::registry::volume::validate_descending_path(path, place, errors),
        None => {}
    }
}
