//! The checks of the `baseline` Pod Security Standard, reported in order of their names.
//!
//! Source: `pod-security-admission/policy/check_*.go`.

use podlab_engine::SortedSet;
use podlab_model::core::{
    HTTPGetAction, LifecycleHandler, PodSpec, SELinuxOptions, TCPSocketAction,
};
use podlab_model::metav1::ObjectMeta;

use super::Violation;
use super::containers::{
    ContainerView, all_containers, format_containers, format_offenders, names_where, plural,
    quoted, quoted_set,
};
use super::policy::{Level, LevelVersion, Version};

/// Source: `capabilities_allowed_1_0`.
const ALLOWED_CAPABILITIES: [&str; 13] = [
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
];
/// Sysctls, with the minor version since which they are allowed. Source: `check_sysctls.go`.
const ALLOWED_SYSCTLS: [(&str, u32); 12] = [
    ("kernel.shm_rmid_forced", 0),
    ("net.ipv4.ip_local_port_range", 0),
    ("net.ipv4.tcp_syncookies", 0),
    ("net.ipv4.ping_group_range", 0),
    ("net.ipv4.ip_unprivileged_port_start", 0),
    ("net.ipv4.ip_local_reserved_ports", 27),
    ("net.ipv4.tcp_keepalive_time", 29),
    ("net.ipv4.tcp_fin_timeout", 29),
    ("net.ipv4.tcp_keepalive_intvl", 29),
    ("net.ipv4.tcp_keepalive_probes", 29),
    ("net.ipv4.tcp_rmem", 32),
    ("net.ipv4.tcp_wmem", 32),
];
/// The predecessor of the `appArmorProfile` field.
const APPARMOR_ANNOTATION_PREFIX: &str = "container.apparmor.security.beta.kubernetes.io/";

/// At the `restricted` level, checks that have a stricter version there are skipped.
pub(super) fn evaluate(level: LevelVersion, meta: &ObjectMeta, spec: &PodSpec) -> Vec<Violation> {
    let version = level.version;
    let containers = all_containers(spec);
    // The version is the one in which `restricted` got its own form of a check.
    let is_replaced_since = |minor| level.level == Level::Restricted && version.is_at_least(minor);

    let mut violations = Vec::new();
    violations.extend(app_armor(meta, spec, &containers));
    if !is_replaced_since(22) {
        violations.extend(capabilities(&containers));
    }
    violations.extend(host_namespaces(spec));
    if !is_replaced_since(0) {
        violations.extend(host_path_volumes(spec));
    }
    violations.extend(host_ports(&containers));
    if version.is_at_least(34) {
        violations.extend(probe_and_lifecycle_hosts(&containers));
    }
    violations.extend(privileged(&containers));
    if !is_replaced_since(35) {
        violations.extend(proc_mount(spec, &containers, version.is_at_least(35)));
    }
    violations.extend(se_linux(spec, &containers, version));
    if !is_replaced_since(19) {
        violations.extend(seccomp(spec, &containers, version));
    }
    violations.extend(sysctls(spec, version));
    violations.extend(host_process(spec, &containers));
    violations
}

/// Whether an AppArmor or seccomp profile of this type restricts a container.
pub(super) fn is_confining(profile_type: &str) -> bool {
    matches!(profile_type, "RuntimeDefault" | "Localhost")
}

fn app_armor(
    meta: &ObjectMeta,
    spec: &PodSpec,
    containers: &[ContainerView<'_>],
) -> Option<Violation> {
    let mut values = SortedSet::new();
    let pod_level =
        spec.security_context.as_ref().and_then(|context| context.app_armor_profile.as_ref());
    let pod_level =
        pod_level.map(|profile| profile.type_.as_str()).filter(|kind| !is_confining(kind));
    values.extend(pod_level);

    let mut bad = Vec::new();
    for one in containers {
        let profile = one.context.and_then(|context| context.app_armor_profile.as_ref());
        if let Some(profile) = profile
            && !is_confining(&profile.type_)
        {
            values.insert(profile.type_.as_str());
            bad.push(one.name);
        }
    }

    // A profile can also be set by annotation, and one violation reports both forms.
    let annotations = forbidden_app_armor_annotations(meta);
    let mut offenders: Vec<String> =
        format_offenders(pod_level.is_some(), &bad).into_iter().collect();
    if !annotations.is_empty() {
        offenders.push(plural("annotation", "annotations", annotations.len()).to_owned());
    }
    if offenders.is_empty() {
        return None;
    }

    let values: Vec<&str> =
        values.into_iter().chain(annotations.iter().map(String::as_str)).collect();
    let reason = plural("forbidden AppArmor profile", "forbidden AppArmor profiles", values.len());
    let detail = format!(
        "{} must not set AppArmor profile type to {}",
        offenders.join(" and "),
        quoted(&values)
    );
    Some(Violation::new(reason, detail))
}

/// Each as `key="value"`.
fn forbidden_app_armor_annotations(meta: &ObjectMeta) -> Vec<String> {
    let mut forbidden = Vec::new();
    for (key, value) in meta.annotations.iter().flatten() {
        let is_allowed =
            matches!(value.as_str(), "" | "runtime/default") || value.starts_with("localhost/");
        if key.starts_with(APPARMOR_ANNOTATION_PREFIX) && !is_allowed {
            forbidden.push(format!("{key}=\"{value}\""));
        }
    }
    forbidden
}

/// Only additions count here; `restricted` also requires that `ALL` be dropped.
fn capabilities(containers: &[ContainerView<'_>]) -> Option<Violation> {
    let mut bad = Vec::new();
    let mut values = SortedSet::new();
    for one in containers {
        let added = one
            .context
            .and_then(|context| context.capabilities.as_ref()?.add.as_deref())
            .unwrap_or_default();
        let forbidden: Vec<&str> = added
            .iter()
            .map(String::as_str)
            .filter(|name| !ALLOWED_CAPABILITIES.contains(name))
            .collect();
        if !forbidden.is_empty() {
            bad.push(one.name);
        }
        values.extend(forbidden);
    }

    if bad.is_empty() {
        return None;
    }

    let detail = format!(
        "{} must not include {} in securityContext.capabilities.add",
        format_containers(&bad),
        quoted_set(&values)
    );
    Some(Violation::new("non-default capabilities", detail))
}

fn host_namespaces(spec: &PodSpec) -> Option<Violation> {
    let requested = [
        ("hostNetwork=true", spec.host_network),
        ("hostPID=true", spec.host_pid),
        ("hostIPC=true", spec.host_ipc),
    ];
    let requested: Vec<_> = requested
        .into_iter()
        .filter(|(_, requested)| *requested == Some(true))
        .map(|(name, _)| name)
        .collect();
    (!requested.is_empty()).then(|| Violation::new("host namespaces", requested.join(", ")))
}

fn host_path_volumes(spec: &PodSpec) -> Option<Violation> {
    let volumes = spec.volumes.iter().flatten().filter(|volume| volume.host_path.is_some());
    let names: Vec<_> = volumes.map(|volume| volume.name.as_str()).collect();
    if names.is_empty() {
        return None;
    }

    let detail = format!("{} {}", plural("volume", "volumes", names.len()), quoted(&names));
    Some(Violation::new("hostPath volumes", detail))
}

fn host_ports(containers: &[ContainerView<'_>]) -> Option<Violation> {
    let mut bad = Vec::new();
    let mut ports = SortedSet::new();
    for one in containers {
        let taken: Vec<_> =
            // Port 0 means that no host port is taken.
            one.ports.iter().filter_map(|port| port.host_port.filter(|port| *port != 0)).collect();
        if !taken.is_empty() {
            bad.push(one.name);
        }
        // As text, because upstream sorts them as text: 8080 comes before 90.
        ports.extend(taken.iter().map(ToString::to_string));
    }

    if bad.is_empty() {
        return None;
    }

    let list = ports.iter().cloned().collect::<Vec<_>>().join(", ");
    let uses = plural("uses", "use", bad.len());
    let noun = plural("hostPort", "hostPorts", ports.len());
    let detail = format!("{} {uses} {noun} {list}", format_containers(&bad));
    Some(Violation::new("hostPort", detail))
}

/// A probe or hook with a `host` makes the kubelet connect to any address that the Pod names.
fn probe_and_lifecycle_hosts(containers: &[ContainerView<'_>]) -> Option<Violation> {
    fn action_hosts<'a>(
        http: Option<&'a HTTPGetAction>,
        tcp: Option<&'a TCPSocketAction>,
    ) -> impl Iterator<Item = &'a str> {
        let http = http.and_then(|one| one.host.as_deref());
        http.into_iter()
            .chain(tcp.and_then(|one| one.host.as_deref()))
            .filter(|host| !host.is_empty())
    }

    let mut bad = SortedSet::new();
    let mut values = SortedSet::new();
    for one in containers {
        let probes = one
            .probes
            .iter()
            .flatten()
            .flat_map(|probe| action_hosts(probe.http_get.as_ref(), probe.tcp_socket.as_ref()));
        let hooks =
            one.lifecycle.iter().flat_map(|hooks| [&hooks.post_start, &hooks.pre_stop]).flatten();
        let hooks = hooks.flat_map(|hook: &LifecycleHandler| {
            action_hosts(hook.http_get.as_ref(), hook.tcp_socket.as_ref())
        });
        for host in probes.chain(hooks) {
            bad.insert(one.name);
            values.insert(host);
        }
    }

    if bad.is_empty() {
        return None;
    }

    let names: Vec<_> = bad.iter().copied().collect();
    let uses = plural("uses", "use", bad.len());
    let noun = plural("probe or lifecycle host", "probe or lifecycle hosts", values.len());
    let detail = format!("{} {uses} {noun} {}", format_containers(&names), quoted_set(&values));
    Some(Violation::new("probe or lifecycle host", detail))
}

fn privileged(containers: &[ContainerView<'_>]) -> Option<Violation> {
    let bad = names_where(containers, |context| context.privileged == Some(true));
    if bad.is_empty() {
        return None;
    }

    let detail =
        format!("{} must not set securityContext.privileged=true", format_containers(&bad));
    Some(Violation::new("privileged", detail))
}

/// `relaxed` exempts Pods in a user namespace.
pub(super) fn proc_mount(
    spec: &PodSpec,
    containers: &[ContainerView<'_>],
    relaxed: bool,
) -> Option<Violation> {
    if relaxed && spec.host_users == Some(false) {
        return None;
    }

    let mut bad = Vec::new();
    let mut values = SortedSet::new();
    for one in containers {
        let mount = one.context.and_then(|context| context.proc_mount.as_deref());
        if let Some(mount) = mount.filter(|mount| *mount != "Default") {
            bad.push(one.name);
            values.insert(mount);
        }
    }

    if bad.is_empty() {
        return None;
    }

    let detail = format!(
        "{} must not set securityContext.procMount to {}",
        format_containers(&bad),
        quoted_set(&values)
    );
    Some(Violation::new("procMount", detail))
}

fn se_linux(
    spec: &PodSpec,
    containers: &[ContainerView<'_>],
    version: Version,
) -> Option<Violation> {
    let mut found = ForbiddenSeLinux::default();
    let pod_level =
        spec.security_context.as_ref().and_then(|context| context.se_linux_options.as_ref());
    let pod_is_bad = pod_level.is_some_and(|options| found.add(options, version));

    let mut bad = Vec::new();
    for one in containers {
        let options = one.context.and_then(|context| context.se_linux_options.as_ref());
        if options.is_some_and(|options| found.add(options, version)) {
            bad.push(one.name);
        }
    }

    let offenders = format_offenders(pod_is_bad, &bad)?;
    let detail =
        format!("{offenders} set forbidden securityContext.seLinuxOptions: {}", found.describe());
    Some(Violation::new("seLinuxOptions", detail))
}

/// The forbidden SELinux options of a Pod and its containers together.
#[derive(Default)]
struct ForbiddenSeLinux<'a> {
    types: SortedSet<&'a str>,
    has_user: bool,
    has_role: bool,
}

/// A Pod may choose only among the container types, and never its SELinux user or role.
impl<'a> ForbiddenSeLinux<'a> {
    /// Returns whether any of these options is forbidden.
    fn add(&mut self, options: &'a SELinuxOptions, version: Version) -> bool {
        let type_ = options.type_.as_deref().unwrap_or_default();
        let is_allowed_type =
            matches!(type_, "" | "container_t" | "container_init_t" | "container_kvm_t")
                || (version.is_at_least(31) && type_ == "container_engine_t");
        let has_user = options.user.as_ref().is_some_and(|user| !user.is_empty());
        let has_role = options.role.as_ref().is_some_and(|role| !role.is_empty());

        if !is_allowed_type {
            self.types.insert(type_);
        }
        self.has_user |= has_user;
        self.has_role |= has_role;
        !is_allowed_type || has_user || has_role
    }

    fn describe(&self) -> String {
        let mut details = Vec::new();
        if !self.types.is_empty() {
            let noun = plural("type", "types", self.types.len());
            details.push(format!("{noun} {}", quoted_set(&self.types)));
        }
        if self.has_user {
            details.push("user may not be set".to_owned());
        }
        if self.has_role {
            details.push("role may not be set".to_owned());
        }
        details.join("; ")
    }
}

/// Before v1.19 profiles were annotations, which no API server takes any more.
fn seccomp(
    spec: &PodSpec,
    containers: &[ContainerView<'_>],
    version: Version,
) -> Option<Violation> {
    if !version.is_at_least(19) {
        return None;
    }

    // A missing profile passes at this level; only `restricted` requires one.
    let pod_level =
        spec.security_context.as_ref().and_then(|context| context.seccomp_profile.as_ref());
    let pod_level =
        pod_level.map(|profile| profile.type_.as_str()).filter(|kind| !is_confining(kind));

    let mut bad = Vec::new();
    let mut values = SortedSet::new();
    values.extend(pod_level);
    for one in containers {
        let profile = one.context.and_then(|context| context.seccomp_profile.as_ref());
        if let Some(profile) = profile
            && !is_confining(&profile.type_)
        {
            bad.push(one.name);
            values.insert(profile.type_.as_str());
        }
    }

    let offenders = format_offenders(pod_level.is_some(), &bad)?;
    let detail = format!(
        "{offenders} must not set securityContext.seccompProfile.type to {}",
        quoted_set(&values)
    );
    Some(Violation::new("seccompProfile", detail))
}

fn sysctls(spec: &PodSpec, version: Version) -> Option<Violation> {
    let requested =
        spec.security_context.iter().flat_map(|context| context.sysctls.iter().flatten());
    let names = requested.map(|sysctl| sysctl.name.as_str());
    let bad: Vec<_> = names.filter(|name| !is_allowed_sysctl(name, version)).collect();
    (!bad.is_empty()).then(|| Violation::new("forbidden sysctls", bad.join(", ")))
}

fn is_allowed_sysctl(name: &str, version: Version) -> bool {
    ALLOWED_SYSCTLS.iter().any(|(allowed, since)| *allowed == name && version.is_at_least(*since))
}

fn host_process(spec: &PodSpec, containers: &[ContainerView<'_>]) -> Option<Violation> {
    let pod_level =
        spec.security_context.as_ref().and_then(|context| context.windows_options.as_ref());
    let pod_is_bad = pod_level.is_some_and(|options| options.host_process == Some(true));
    let bad = names_where(containers, |context| {
        context.windows_options.as_ref().is_some_and(|options| options.host_process == Some(true))
    });

    let offenders = format_offenders(pod_is_bad, &bad)?;
    Some(Violation::new(
        "hostProcess",
        format!("{offenders} must not set securityContext.windowsOptions.hostProcess=true"),
    ))
}
