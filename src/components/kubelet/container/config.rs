//! The configuration that the container runtime gets for a container: command, environment, limits,
//! user.
//!
//! Models `generateContainerConfig` in `pkg/kubelet/kuberuntime/kuberuntime_container.go`.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_machine::{Cgroup, ContainerConfig, Lookup};
use podlab_model::core::{Container, PersistentVolumeClaim, ResourceRequirements};
use podlab_model::{Kind, Meta, Pod, Quantity, claim};

use crate::container::environment::{self, Environment, Variables};
use crate::container::security::Security;
use crate::container::slot::ContainerSlot;
use crate::container::{ephemeral, stand_in};
use crate::resources::qos;
use crate::shared::{PodNumber, Scope};
use crate::volume::manager::PodVolumes;
use crate::volume::mounts::Mounter;

const GROUP_ANNOTATION: &str = "pv.beta.kubernetes.io/gid";

/// Why a container has no configuration yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// An object that the container refers to has not been read yet.
    NotRead,
    /// The message of `CreateContainerConfigError`.
    Invalid(String),
}

/// A request or limit of a container.
pub(crate) fn amount(
    list: Option<&ResourceRequirements>,
    is_limit: bool,
    name: &str,
) -> Option<Quantity> {
    let list = list?;
    let map = if is_limit { list.limits.as_ref() } else { list.requests.as_ref() };
    Quantity::parse(&map?.get(name)?.0).ok()
}

pub(crate) fn request_of(list: Option<&ResourceRequirements>, name: &str) -> Option<Quantity> {
    amount(list, false, name)
}

pub(crate) fn limit_of(list: Option<&ResourceRequirements>, name: &str) -> Option<Quantity> {
    amount(list, true, name)
}

/// The limits and requests of a container as its cgroup gets them.
///
/// A container without a limit of its own has that of the Pod. Source: `getCPULimit`,
/// `getMemoryLimit`.
pub(crate) fn cgroup(container: &Container, pod: &Pod) -> Cgroup {
    let own = container.resources.as_ref();
    let of_pod = pod.spec.resources.as_ref();
    let cpu_limit = |resources| limit_of(resources, "cpu").map(millicores);
    let cpu_limit_milli = first_limit([cpu_limit(own), cpu_limit(of_pod)]);
    Cgroup {
        memory_limit: first_limit([memory_limit(own), memory_limit(of_pod)]),
        cpu_limit_milli,
        // Without a request, its share follows from the limit. Source: `calculateLinuxResources`.
        cpu_request_milli: request_of(own, "cpu").map(millicores).or(cpu_limit_milli).unwrap_or(0),
    }
}

/// A limit of 0 is none.
fn first_limit(limits: [Option<u64>; 2]) -> Option<u64> {
    limits.into_iter().flatten().find(|limit| *limit > 0)
}

/// In bytes.
pub(crate) fn memory_limit(resources: Option<&ResourceRequirements>) -> Option<u64> {
    limit_of(resources, "memory").map(|limit| limit.value().max(0) as u64)
}

fn millicores(cpu: Quantity) -> u64 {
    cpu.milli_value().max(0) as u64
}

/// Builds the configurations of the containers of one Pod.
pub(crate) struct ConfigBuilder<'a> {
    pub(crate) number: PodNumber,
    pub(crate) pod: &'a Arc<Pod>,
    pub(crate) pod_ip: Option<IpAddr>,
    pub(crate) slots: &'a [ContainerSlot],
    /// Gains the copies that `subPath` mounts need.
    pub(crate) volumes: &'a mut PodVolumes,
}

impl ConfigBuilder<'_> {
    /// The configuration of a container at this moment.
    ///
    /// # Errors
    /// If an object that it refers to is missing or not read yet, or if it must not run as its
    /// user.
    pub(crate) fn build(
        &mut self,
        slot: usize,
        scope: &mut Scope<'_, '_>,
    ) -> Result<ContainerConfig, ConfigError> {
        let pod = self.pod;
        let slot = &self.slots[slot];
        let spec = slot.spec(pod);
        let attempt = slot.current.map_or(0, |_| slot.restart_count(scope.machine).wrapping_add(1));

        // Each of these can fail. Their order decides which error a user sees.
        let target = ephemeral::target(pod, &spec.name, self.slots)?;
        let environment =
            Environment { number: self.number, pod, pod_ip: self.pod_ip, container: spec };
        let env = environment.resolve(scope)?;
        let mut mounter =
            Mounter { pod, container: spec, attempt, env: &env, volumes: self.volumes };
        let mounts = mounter.mounts(scope)?;
        let security = Security::of(pod, spec);
        let user = security.user(scope.machine)?;

        let mut groups = security.groups(user, scope.machine);
        for group in self.groups_of_volumes(scope) {
            if !groups.supplementary.contains(&group) {
                groups.supplementary.push(group);
            }
        }

        let cgroup = cgroup(spec, pod);
        let image = spec.image.as_deref().unwrap_or_default();

        Ok(ContainerConfig {
            name: spec.name.as_str().into(),
            attempt,
            image: image.into(),
            command: expand_all(spec.command.as_deref(), &env),
            args: expand_all(spec.args.as_deref(), &env),
            working_dir: spec.working_dir.clone().filter(|dir| !dir.is_empty()),
            user,
            group: groups.primary,
            groups: groups.supplementary,
            cpus: scope.shared.cpus.exclusive_cpus_of(pod.metadata.uid(), &spec.name),
            mounts,
            memory_limit: cgroup.memory_limit,
            cpu_limit_milli: cgroup.cpu_limit_milli,
            cpu_request_milli: cgroup.cpu_request_milli,
            oom_score_adj: qos::oom_score_adj(pod, spec, scope.machine.config().memory_bytes),
            read_only_root: security.has_read_only_root(),
            privileges: security.privileges(),
            seccomp: security.seccomp(),
            apparmor: security.apparmor(),
            stdin: spec.stdin == Some(true),
            stdin_once: spec.stdin_once == Some(true),
            tty: spec.tty == Some(true),
            target,
            termination_message_path: spec.termination_message_path.clone(),
            stand_in: stand_in::expectations(pod, spec, scope.machine).map(Box::new),
            env: env.own,
            service_env: env.services,
        })
    }

    /// The groups that mounted PersistentVolumes ask for. Source:
    /// `GetExtraSupplementalGroupsForPod`.
    fn groups_of_volumes(&self, scope: &mut Scope<'_, '_>) -> Vec<u32> {
        let mut find = |kind: Kind, namespace: &str, name: &str| match scope.shared.objects.lookup(
            self.number,
            kind,
            namespace,
            name,
            scope.ctx,
        ) {
            Lookup::Found(object) => Some(object),
            Lookup::Missing | Lookup::Unknown => None,
        };

        let volumes = self.pod.spec.volumes.iter().flatten();
        let mounted = volumes.filter(|it| self.volumes.mounted.contains_key(it.name.as_str()));
        let groups = mounted.filter_map(|volume| {
            let name = claim::name_for(self.pod, volume)?;
            let claim = find(Kind::PersistentVolumeClaim, self.pod.metadata.namespace(), &name)?;
            let spec = claim.get::<PersistentVolumeClaim>()?.spec.as_ref()?;
            let bound = find(Kind::PersistentVolume, "", spec.volume_name.as_deref()?)?;
            bound.meta().annotation(GROUP_ANNOTATION)?.parse::<u32>().ok()
        });
        groups.collect()
    }
}

/// Replaces `$(VAR)` in each word of `command` or `args`. No shell is involved.
fn expand_all(words: Option<&[String]>, env: &Variables) -> Vec<String> {
    words.unwrap_or_default().iter().map(|word| environment::expand(word, env)).collect()
}
