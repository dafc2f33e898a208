//! Validation of `spec.os`, of the fields that only one operating system has, and of
//! `windowsOptions`.

use podlab_model::core::{
    PodSecurityContext, PodSpec, SecurityContext, WindowsSecurityContextOptions,
};
use podlab_model::names;

use super::visit_containers;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::text_rules::forbid_given;

const NOT_ON_WINDOWS: &str = "cannot be set for a windows pod";
const CREDENTIAL_SPEC_KIB_MAX: usize = 64;
/// The parts of `DOMAIN\USER`, in bytes.
const DOMAIN_LENGTH_MAX: usize = 255;
const USER_LENGTH_MAX: usize = 104;
const NETBIOS_LENGTH_MAX: usize = 15;
const NOT_IN_NETBIOS: &str = r#"\/:*?"<>|"#;
const NOT_IN_USER: &str = r#""/\:;|=,+*?<>@[]"#;

pub(in crate::registry) fn is_windows(spec: &PodSpec) -> bool {
    spec.os.as_ref().is_some_and(|os| os.name == "windows")
}

/// `field` is the spec's path. Source: `validateOS`, `validateLinux`, `validateWindows`.
pub(super) fn validate(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let Some(os) = &spec.os else { return };
    match os.name.as_str() {
        "" => errors.required(field.child("os.name"), ""),
        "linux" => forbid_windows_options(spec, field, errors),
        "windows" => {
            if let Some(context) = &spec.security_context {
                forbid_linux_in_pod(spec, context, field, errors);
            }
            visit_containers(spec, field, &mut |container, field| {
                if let Some(context) = &container.security_context {
                    forbid_linux_in_container(context, field.child("securityContext"), errors);
                }
            });
        }
        other => errors.unsupported(field.child("os"), other, &["linux", "windows"]),
    }
}

fn forbid_windows_options(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    const OPTIONS: &str = "securityContext.windowsOptions";
    const DETAIL: &str = "windows options cannot be set for a linux pod";

    if spec.security_context.as_ref().is_some_and(|it| it.windows_options.is_some()) {
        errors.forbidden(field.child(OPTIONS), DETAIL);
    }
    visit_containers(spec, field, &mut |container, field| {
        if container.security_context.as_ref().is_some_and(|it| it.windows_options.is_some()) {
            errors.forbidden(field.child(OPTIONS), DETAIL);
        }
    });
}

fn forbid_linux_in_pod(
    spec: &PodSpec,
    context: &PodSecurityContext,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let given = [
        ("securityContext.appArmorProfile", context.app_armor_profile.is_some()),
        ("securityContext.seLinuxOptions", context.se_linux_options.is_some()),
        ("hostUsers", spec.host_users.is_some()),
        ("hostPID", spec.host_pid == Some(true)),
        ("hostIPC", spec.host_ipc == Some(true)),
        ("securityContext.seccompProfile", context.seccomp_profile.is_some()),
        ("securityContext.fsGroup", context.fs_group.is_some()),
        ("securityContext.fsGroupChangePolicy", context.fs_group_change_policy.is_some()),
        ("securityContext.sysctls", context.sysctls.is_some()),
        ("shareProcessNamespace", spec.share_process_namespace.is_some()),
        ("securityContext.runAsUser", context.run_as_user.is_some()),
        ("securityContext.runAsGroup", context.run_as_group.is_some()),
        ("securityContext.supplementalGroups", context.supplemental_groups.is_some()),
        ("securityContext.supplementalGroupsPolicy", context.supplemental_groups_policy.is_some()),
        ("securityContext.seLinuxChangePolicy", context.se_linux_change_policy.is_some()),
    ];
    forbid_given(&given, NOT_ON_WINDOWS, field, errors);
}

fn forbid_linux_in_container(context: &SecurityContext, field: Path<'_>, errors: &mut Errors) {
    let given = [
        ("appArmorProfile", context.app_armor_profile.is_some()),
        ("seLinuxOptions", context.se_linux_options.is_some()),
        ("seccompProfile", context.seccomp_profile.is_some()),
        ("capabilities", context.capabilities.is_some()),
        ("readOnlyRootFilesystem", context.read_only_root_filesystem.is_some()),
        ("privileged", context.privileged.is_some()),
        ("allowPrivilegeEscalation", context.allow_privilege_escalation.is_some()),
        ("procMount", context.proc_mount.is_some()),
        ("runAsUser", context.run_as_user.is_some()),
        ("runAsGroup", context.run_as_group.is_some()),
    ];
    forbid_given(&given, NOT_ON_WINDOWS, field, errors);
}

/// Either all containers run as processes of a Windows node, or none does. Source:
/// `validateWindowsHostProcessPod`.
pub(super) fn validate_host_process(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let context = spec.security_context.as_ref();
    let of_pod = context.and_then(|context| context.windows_options.as_ref()?.host_process);

    let mut has_host_process = false;
    let mut has_other = false;
    visit_containers(spec, field, &mut |container, field| {
        let context = container.security_context.as_ref();
        let own = context.and_then(|context| context.windows_options.as_ref()?.host_process);
        if let (Some(own), Some(of_pod)) = (own, of_pod)
            && own != of_pod
        {
            errors.invalid(
                field.child("securityContext.windowsOptions.hostProcess"),
                own,
                format_args!(
                    "pod hostProcess value must be identical if both are specified, was {of_pod}"
                ),
            );
        }

        let is_host_process = own.or(of_pod) == Some(true);
        has_host_process |= is_host_process;
        has_other |= !is_host_process;
    });

    if has_host_process && has_other {
        let detail = "If pod contains any hostProcess containers then all containers must be \
            HostProcess containers";
        errors.invalid(field, "", detail);
    }
    if has_host_process && spec.host_network != Some(true) {
        let detail = "hostNetwork must be true if pod contains any hostProcess containers";
        errors.invalid(field.child("hostNetwork"), false, detail);
    }
}

/// Source: `validateWindowsSecurityContextOptions`.
pub(super) fn validate_windows_options(
    options: Option<&WindowsSecurityContextOptions>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let Some(options) = options else { return };
    if let Some(name) = &options.gmsa_credential_spec_name {
        let field = field.child("gmsaCredentialSpecName");
        errors.all_invalid(field, name, names::dns1123_subdomain(name));
    }

    let spec_field = field.child("gmsaCredentialSpec");
    match options.gmsa_credential_spec.as_deref() {
        Some("") => errors.invalid(spec_field, "", "gmsaCredentialSpec cannot be an empty string"),
        Some(text) if text.len() > CREDENTIAL_SPEC_KIB_MAX * 1024 => {
            let detail =
                format!("gmsaCredentialSpec size must be under {CREDENTIAL_SPEC_KIB_MAX} KiB");
            errors.invalid(spec_field, text, detail);
        }
        _ => {}
    }

    if let Some(name) = &options.run_as_user_name {
        errors.all_invalid(field.child("runAsUserName"), name, user_name(name));
    }
}

/// One message per rule that `USER` or `DOMAIN\USER` violates.
fn user_name(name: &str) -> Vec<String> {
    if name.is_empty() {
        return vec!["runAsUserName cannot be an empty string".into()];
    }
    if name.contains(|letter: char| letter.is_ascii_control()) {
        return vec!["runAsUserName cannot contain control characters".into()];
    }
    if name.matches('\\').count() > 1 {
        return vec!["runAsUserName cannot contain more than one backslash".into()];
    }

    let mut problems = Vec::new();
    let mut user = name;
    if let Some((domain, rest)) = name.split_once('\\') {
        user = rest;
        if domain.len() > DOMAIN_LENGTH_MAX {
            problems
                .push(format!("Domain length must be under {} characters", DOMAIN_LENGTH_MAX + 1));
        }
        if !is_netbios_name(domain) && !is_dns_name(domain) {
            problems.push("Domain doesn't match the NetBios nor the DNS format".into());
        }
    }

    if user.is_empty() {
        problems.push("User cannot be empty".into());
    } else if user.len() > USER_LENGTH_MAX {
        problems.push(format!("User length must not be longer than {USER_LENGTH_MAX} characters"));
    }
    if !user.is_empty() && user.chars().all(|letter| matches!(letter, '.' | ' ')) {
        problems.push("User cannot contain only periods or spaces".into());
    }
    if user.contains(|letter| NOT_IN_USER.contains(letter)) {
        problems.push(format!("User cannot contain the following characters: {NOT_IN_USER}"));
    }

    problems.iter().map(|problem| format!("runAsUserName's {problem}")).collect()
}

fn is_netbios_name(name: &str) -> bool {
    (1..=NETBIOS_LENGTH_MAX).contains(&name.chars().count())
        && !name.starts_with('.')
        && !name.contains(|letter| NOT_IN_NETBIOS.contains(letter))
}

/// Unlike the name of an object, it may have capitals.
fn is_dns_name(name: &str) -> bool {
    name.to_ascii_lowercase().split('.').all(|label| names::dns1123_label(label).is_empty())
}
