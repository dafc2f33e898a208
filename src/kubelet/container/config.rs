//! The configuration that the container runtime gets for a container: command, environment, limits,
//! user.
//!
//! Models `generateContainerConfig` in `pkg/kubelet/kuberuntime/kuberuntime_container.go`.

use podlab_machine::{ContainerConfig, Privileges, SecurityProfile};
use podlab_model::core::{Container, ResourceRequirements, SecurityContext};
use podlab_model::{Meta, Quantity};

use crate::container::{environment, stand_in};
use crate::pod::worker::PodWorker;
use crate::resources::qos;
use crate::shared::Scope;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// An object that the container refers to has not been read yet.
    NotRead,
    /// The message of `CreateContainerConfigError`.
    Invalid(String),
}

/// A request or limit of a container.
pub fn amount(list: Option<&ResourceRequirements>, is_limit: bool, name: &str) -> Option<Quantity> {
    let list = list?;
    let map = if is_limit { list.limits.as_ref() } else { list.requests.as_ref() };
    Quantity::parse(&map?.get(name)?.0).ok()
}

fn privileges(context: &SecurityContext) -> Privileges {
    let capabilities = context.capabilities.as_ref();
    let add = capabilities.and_then(|it| it.add.as_deref()).unwrap_or_default();
    let drop = capabilities.and_then(|it| it.drop.as_deref()).unwrap_or_default();
    Privileges::new(
        context.privileged == Some(true),
        add,
        drop,
        context.allow_privilege_escalation == Some(false),
    )
}

fn security_profile(kind: &str, name: Option<&str>) -> SecurityProfile {
    match kind {
        "Localhost" => SecurityProfile::Localhost(name.unwrap_or_default().into()),
        "RuntimeDefault" => SecurityProfile::RuntimeDefault,
        _ => SecurityProfile::Unconfined,
    }
}

impl PodWorker {
    /// The configuration of a container at this moment.
    ///
    /// # Errors
    /// If an object that it refers to is missing or not read yet, or if it must not run as its
    /// user.
    pub fn container_config(
        &mut self,
        slot: usize,
        scope: &mut Scope<'_, '_>,
    ) -> Result<ContainerConfig, ConfigError> {
        let pod = std::sync::Arc::clone(&self.pod);
        let spec = self.slots[slot].spec(&pod);
        let env = environment::container_variables(self, spec, scope)?;
        let user = self.user(spec, scope)?;

        let resources = spec.resources.as_ref();
        let milli = |quantity: Quantity| quantity.milli_value().max(0) as u64;
        let context = spec.security_context.as_ref();
        let expand = |texts: &Option<Vec<String>>| {
            texts.iter().flatten().map(|text| environment::expand(text, &env)).collect::<Vec<_>>()
        };

        let attempt = match self.slots[slot].current {
            Some(_) => self.slots[slot].restart_count(scope.machine).wrapping_add(1),
            None => 0,
        };
        let image =
            scope.machine.image_status(spec.image.as_deref().unwrap_or_default()).ok().flatten();

        Ok(ContainerConfig {
            name: spec.name.as_str().into(),
            attempt,
            image: spec.image.as_deref().unwrap_or_default().into(),
            command: expand(&spec.command),
            args: expand(&spec.args),
            working_dir: spec.working_dir.clone().filter(|dir| !dir.is_empty()),
            user,
            group: self.group(spec),
            groups: self.groups(),
            cpus: scope.shared.cpus.exclusive_cpus_of(self.pod.metadata.uid(), &spec.name),
            mounts: self.mounts(spec, attempt, &env, scope)?,
            memory_limit: amount(resources, true, "memory")
                .map(|limit| limit.value().max(0) as u64),
            cpu_limit_milli: amount(resources, true, "cpu").map(milli),
            cpu_request_milli: amount(resources, false, "cpu").map_or(0, milli),
            oom_score_adj: qos::oom_score_adj(&self.pod, spec, scope.machine.config().memory_bytes),
            read_only_root: context
                .is_some_and(|context| context.read_only_root_filesystem == Some(true)),
            privileges: context.map(privileges).unwrap_or_default(),
            seccomp: self.seccomp(context),
            apparmor: self.apparmor(context),
            stdin: spec.stdin == Some(true),
            stdin_once: spec.stdin_once == Some(true),
            tty: spec.tty == Some(true),
            target: self.target_of(&self.slots[slot]),
            termination_message_path: spec.termination_message_path.clone(),
            stand_in: image
                .filter(|image| image.is_stand_in)
                .map(|_| Box::new(stand_in::expectations(&pod, spec))),
            env: env.own,
            service_env: env.services,
        })
    }

    /// A privileged container has no filter, whatever it asks for.
    fn seccomp(&self, own: Option<&SecurityContext>) -> SecurityProfile {
        let of_pod =
            self.pod.spec.security_context.as_ref().and_then(|pod| pod.seccomp_profile.as_ref());
        match own.and_then(|own| own.seccomp_profile.as_ref()).or(of_pod) {
            Some(profile) if own.is_none_or(|own| own.privileged != Some(true)) => {
                security_profile(&profile.type_, profile.localhost_profile.as_deref())
            }
            _ => SecurityProfile::Unconfined,
        }
    }

    /// Unlike with seccomp, the runtime's profile is the default, except in a privileged container.
    fn apparmor(&self, own: Option<&SecurityContext>) -> SecurityProfile {
        let of_pod =
            self.pod.spec.security_context.as_ref().and_then(|pod| pod.app_armor_profile.as_ref());
        let named = own.and_then(|own| own.app_armor_profile.as_ref()).or(of_pod);
        match named.map_or(SecurityProfile::RuntimeDefault, |it| {
            security_profile(&it.type_, it.localhost_profile.as_deref())
        }) {
            SecurityProfile::RuntimeDefault
                if own.is_some_and(|own| own.privileged == Some(true)) =>
            {
                SecurityProfile::Unconfined
            }
            profile => profile,
        }
    }

    /// `runAsGroup` of the container, or else of the Pod.
    fn group(&self, spec: &Container) -> Option<u32> {
        let of_pod = self.pod.spec.security_context.as_ref().and_then(|pod| pod.run_as_group);
        let own = spec.security_context.as_ref().and_then(|own| own.run_as_group);
        own.or(of_pod).and_then(|group| u32::try_from(group).ok())
    }

    /// `supplementalGroups` and `fsGroup`.
    fn groups(&self) -> Vec<u32> {
        let Some(context) = &self.pod.spec.security_context else { return Vec::new() };
        let all = context.supplemental_groups.iter().flatten().chain(&context.fs_group);
        all.filter_map(|group| u32::try_from(*group).ok()).collect()
    }

    /// The numeric user ID. Checks `runAsNonRoot` (`pkg/kubelet/kuberuntime/security_context.go`).
    fn user(&self, spec: &Container, scope: &Scope<'_, '_>) -> Result<Option<u32>, ConfigError> {
        let own = spec.security_context.as_ref();
        let of_pod = self.pod.spec.security_context.as_ref();
        let user =
            own.and_then(|own| own.run_as_user).or_else(|| of_pod.and_then(|pod| pod.run_as_user));
        let non_root = own
            .and_then(|own| own.run_as_non_root)
            .or_else(|| of_pod.and_then(|pod| pod.run_as_non_root))
            == Some(true);

        let container_path = std::fmt::from_fn(|f| {
            write!(f, "(pod: \"{}\", container: {})", self.full_name(), spec.name)
        });
        let image_user = || {
            let image = spec.image.as_deref().unwrap_or_default();
            let info = scope.machine.image_status(image).ok().flatten();
            info.map(|info| info.user.split(':').next().unwrap_or_default().to_owned())
                .unwrap_or_default()
        };

        let invalid = |text: String| Err(ConfigError::Invalid(text));
        match (non_root, user) {
            (true, Some(0)) => {
                invalid(format!("container's runAsUser breaks non-root policy {container_path}"))
            }
            (true, None) => match image_user().as_str() {
                "" | "0" | "root" => invalid(format!(
                    "container has runAsNonRoot and image will run as root {container_path}"
                )),
                // The kubelet does not read the image's `/etc/passwd`, so a name could be root's.
                name if name.parse::<u32>().is_err() => invalid(format!(
                    "container has runAsNonRoot and image has non-numeric user ({name}), cannot verify user is non-root {container_path}"
                )),
                _ => Ok(None),
            },
            (_, user) => Ok(user.and_then(|user| u32::try_from(user).ok())),
        }
    }
}
