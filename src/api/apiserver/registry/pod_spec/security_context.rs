//! Validation of Pod and container security contexts. Source: `validatePodSpecSecurityContext`,
//! `ValidateSecurityContext`.

use podlab_model::core::{AppArmorProfile, PodSpec, SeccompProfile, SecurityContext, Sysctl};
use podlab_model::names;

use super::operating_system::validate_windows_options;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::internal_form;
use crate::registry::name_set::NameSet;
use crate::registry::text_rules::is_lowercase_word;

/// Of both seccomp and AppArmor.
pub(super) const PROFILE_TYPES: [&str; 3] = ["Localhost", "RuntimeDefault", "Unconfined"];
/// `PATH_MAX` without the terminating zero.
const APPARMOR_NAME_LENGTH_MAX: usize = 4095;
/// Beside `fs.mqueue.*`. Source: `component-helpers/node/util/sysctl/namespace.go`.
const IPC_SYSCTLS: [&str; 10] = [
    "kernel.msg",
    "kernel.msgmax",
    "kernel.msgmnb",
    "kernel.msgmni",
    "kernel.sem",
    "kernel.shm",
    "kernel.shm_rmid_forced",
    "kernel.shmall",
    "kernel.shmmax",
    "kernel.shmmni",
];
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
        spec,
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
    validate_windows_options(
        context.windows_options.as_ref(),
        field.child("windowsOptions"),
        errors,
    );
    validate_apparmor(context.app_armor_profile.as_ref(), field.child("appArmorProfile"), errors);

    let policies = ["Merge", "Strict"];
    errors.one_of(
        field.child("supplementalGroupsPolicy"),
        context.supplemental_groups_policy.as_deref(),
        &policies,
    );
    // `MountOption` needs the feature gate `SELinuxMount`.
    let policy = context.se_linux_change_policy.as_deref();
    errors.one_of(field.child("seLinuxChangePolicy"), policy, &["Recursive"]);
}

pub(super) fn validate_container(
    context: &SecurityContext,
    spec: &PodSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    validate_id(context.run_as_user, field.child("runAsUser"), errors);
    validate_id(context.run_as_group, field.child("runAsGroup"), errors);

    let proc_mount = context.proc_mount.as_deref();
    errors.one_of(field.child("procMount"), proc_mount, &["Default", "Unmasked"]);
    if proc_mount == Some("Unmasked") && spec.host_users != Some(false) {
        let detail = "`hostUsers` must be false to use `Unmasked`";
        errors.invalid(field.child("procMount"), "Unmasked", detail);
    }

    validate_seccomp(context.seccomp_profile.as_ref(), field.child("seccompProfile"), errors);
    if context.allow_privilege_escalation == Some(false) {
        forbid_escalation(context, field, errors);
    }
    validate_windows_options(
        context.windows_options.as_ref(),
        field.child("windowsOptions"),
        errors,
    );
    validate_apparmor(context.app_armor_profile.as_ref(), field.child("appArmorProfile"), errors);
}

/// Forbidding escalation contradicts the settings that always allow it.
fn forbid_escalation(context: &SecurityContext, field: Path<'_>, errors: &mut Errors) {
    let rendered = || internal_form::to_json("SecurityContext", context);
    if context.privileged == Some(true) {
        let detail = "cannot set `allowPrivilegeEscalation` to false and `privileged` to true";
        errors.invalid_preformatted(field, &rendered(), detail);
    }
    let added =
        context.capabilities.as_ref().and_then(|all| all.add.as_deref()).unwrap_or_default();
    if added.iter().any(|one| one == "CAP_SYS_ADMIN") {
        let detail =
            "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN";
        errors.invalid_preformatted(field, &rendered(), detail);
    }
}

fn validate_sysctls(sysctls: &[Sysctl], spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let mut seen = NameSet::default();
    for (index, sysctl) in sysctls.iter().enumerate() {
        let name = sysctl.name.as_str();
        let item = field.index(index);
        if name.is_empty() {
            errors.required(item.child("name"), "");
        } else if name.len() > SYSCTL_LENGTH_MAX || !name.split(['.', '/']).all(is_lowercase_word) {
            let detail = format!(
                "must have at most {SYSCTL_LENGTH_MAX} characters and match regex {SYSCTL_PATTERN}"
            );
            errors.invalid(item.child("name"), name, detail);
        } else if !seen.insert(name) {
            errors.duplicate(item.child("name"), name);
        }

        if let Some(shared) = shared_namespace(name, spec) {
            let detail = format_args!("may not be specified when '{shared}' is true");
            errors.invalid(item.child("name"), name, detail);
        }
    }
}

/// The field by which the Pod shares the sysctl's namespace with its node, if it does.
fn shared_namespace(sysctl: &str, spec: &PodSpec) -> Option<&'static str> {
    // The first separator decides whether it is written with dots or with slashes.
    let has_slashes = sysctl.chars().find(|letter| matches!(letter, '.' | '/')) == Some('/');
    let name = if has_slashes { sysctl.replace('/', ".") } else { sysctl.to_owned() };

    if spec.host_network == Some(true) && name.starts_with("net.") {
        return Some("hostNetwork");
    }
    let is_ipc = name.starts_with("fs.mqueue.") || IPC_SYSCTLS.contains(&name.as_str());
    (spec.host_ipc == Some(true) && is_ipc).then_some("hostIPC")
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
        type_ => errors.one_of(field.child("type"), Some(type_), &PROFILE_TYPES),
    }

    let is_local = profile.type_ == "Localhost";
    let place = field.child("localhostProfile");
    match profile.localhost_profile.as_deref() {
        None if is_local => errors.required(place, "must be set when seccomp type is Localhost"),
        Some(_) if !is_local => {
            let rendered = internal_form::to_json("Profile", profile);
            errors.invalid_preformatted(
                place,
                &rendered,
                "can only be set when seccomp type is Localhost",
            );
        }
        Some(path) => crate::registry::volume::validate_descending_path(path, place, errors),
        None => {}
    }
}

/// Source: `ValidateAppArmorProfileField`.
pub(super) fn validate_apparmor(
    profile: Option<&AppArmorProfile>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let Some(profile) = profile else { return };
    let place = field.child("localhostProfile");
    match (profile.type_.as_str(), profile.localhost_profile.as_deref()) {
        ("Localhost", None | Some("")) => {
            errors.required(place, "must be set when AppArmor type is Localhost");
        }
        ("Localhost", Some(name)) => {
            if name.trim() != name {
                errors.invalid(place, name, "must not be padded with whitespace");
            }
            if name.len() > APPARMOR_NAME_LENGTH_MAX {
                errors.too_long(place, APPARMOR_NAME_LENGTH_MAX);
            }
        }
        ("RuntimeDefault" | "Unconfined", Some(name)) => {
            errors.invalid(place, name, "can only be set when AppArmor type is Localhost");
        }
        ("", _) => {
            errors.required(field.child("type"), "type is required when appArmorProfile is set");
        }
        (type_, _) => errors.one_of(field.child("type"), Some(type_), &PROFILE_TYPES),
    }
}
