//! The volume manager: mounts the volumes of a Pod before its first container starts, and unmounts
//! them after the last one ended.
//!
//! Models `pkg/kubelet/volumemanager/` and the retry times of `pkg/volume/util/operationexecutor`.

use std::sync::Arc;

use podlab_client::{Ctx, EventType, Subresource, Verb};
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet, VecMap};
use podlab_machine::{
    Lookup, Machine, MountedVolume, VolumeError, VolumeHandle, VolumeObjects, VolumePlugins,
    VolumeRequest,
};
use podlab_model::core::Volume;
use podlab_model::jwt::AUTOMOUNT_TTL_SECONDS;
use podlab_model::{Kind, Meta, Object, Pod};

use crate::object_cache::ObjectCache;
use crate::shared::{PodNumber, Scope};
use crate::trace_path::TracePath;

/// The shortest and longest wait after a failed operation. Source:
/// `pkg/util/goroutinemap/exponentialbackoff`.
const RETRY_FIRST: SimDuration = SimDuration::from_millis(500);
const RETRY_LONGEST: SimDuration = SimDuration::from_secs(122);
/// Files of a ConfigMap volume are updated at the next sync of the Pod, after this time at the
/// latest. Source: `syncFrequency`.
const REFRESH_LONGEST: SimDuration = SimDuration::from_secs(60);
/// A Pod that has waited this long for a volume may have outdated files in its others.
const OUTDATED_AFTER: SimDuration = SimDuration::from_secs(1);

/// The state of the volumes of one Pod.
#[derive(Clone, Debug, Default)]
pub struct PodVolumes {
    /// Mounted volumes by name.
    pub mounted: VecMap<Arc<str>, MountedVolume>,
    /// Copies for `subPath` mounts.
    pub copies: Vec<VolumeHandle>,
    /// Those of the Pod's own volumes that an earlier kubelet has made.
    pub(crate) inherited: Vec<VolumeHandle>,
    failures: SortedMap<Arc<str>, Retry>,
    refresh_at: Option<SimTime>,
    /// When the first volume was mounted.
    first_mounted_at: Option<SimTime>,
    /// The indexes of the volumes on which podlab has given its advice.
    advised: Vec<usize>,
}

/// The back-off of a volume whose mount has failed.
#[derive(Clone, Copy, Debug)]
struct Retry {
    wait: SimDuration,
    at: SimTime,
}

/// Gives volume plugins access to the object cache of the kubelet.
struct Objects<'a, 'c> {
    pod: PodNumber,
    cache: &'a mut ObjectCache,
    ctx: &'a mut Ctx<'c>,
}

impl VolumeObjects for Objects<'_, '_> {
    fn lookup(&mut self, kind: Kind, namespace: &str, name: &str) -> Lookup {
        self.cache.lookup(self.pod, kind, namespace, name, self.ctx)
    }
}

/// How far the volumes of a Pod are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MountProgress {
    Mounted,
    /// For an object, an attachment or the end of a back-off.
    Waiting,
    /// A specification cannot be used. That has been reported.
    Invalid,
}

/// Mounts, refreshes and unmounts the volumes of one Pod.
pub(crate) struct VolumeManager<'a> {
    pub(crate) number: PodNumber,
    pub(crate) pod: &'a Arc<Pod>,
    pub(crate) volumes: &'a mut PodVolumes,
}

impl VolumeManager<'_> {
    pub(crate) fn is_mounted(&self) -> bool {
        self.missing_volumes().is_empty()
    }

    /// Whether the back-off of a failed mount is over.
    pub(crate) fn is_retry_due(&self, now: SimTime) -> bool {
        self.volumes.failures.values().any(|retry| retry.at <= now)
    }

    fn is_in_back_off(&self, name: &str, now: SimTime) -> bool {
        self.volumes.failures.get(name).is_some_and(|retry| retry.at > now)
    }

    /// The indexes of volumes that are used by a container and not mounted.
    fn missing_volumes(&self) -> Vec<usize> {
        let volumes = self.pod.spec.volumes.as_deref().unwrap_or_default();
        // The usual case, which needs no look at the containers.
        if volumes.iter().all(|volume| self.volumes.mounted.contains_key(volume.name.as_str())) {
            return Vec::new();
        }

        let wanted = mounted_names(self.pod);
        let mut missing = Vec::new();
        for (index, volume) in volumes.iter().enumerate() {
            let name = volume.name.as_str();
            // An image volume is mounted later, when its container starts.
            if volume.image.is_none()
                && wanted.contains(name)
                && !self.volumes.mounted.contains_key(name)
            {
                missing.push(index);
            }
        }
        missing
    }

    /// Mounts the missing volumes that are not in back-off.
    pub(crate) fn mount(&mut self, scope: &mut Scope<'_, '_>) -> MountProgress {
        let pod = self.pod;
        let volumes = pod.spec.volumes.as_deref().unwrap_or_default();
        let mut invalid = Vec::new();
        for index in self.missing_volumes() {
            let volume = &volumes[index];
            let name: Arc<str> = volume.name.as_str().into();
            if self.is_in_back_off(&name, scope.now()) {
                continue;
            }

            let result = self.with_plugins(index, scope, |plugins, request, objects, machine| {
                plugins.set_up(request, objects, machine)
            });
            if result.is_err() {
                self.advise(index, scope);
            }

            match result {
                Ok(mounted) => {
                    scope.ctx.record(
                        "mount volume",
                        TracePath::of(pod),
                        pod.volume_name(&volume.name),
                    );
                    scope.shared.disks_changed |= mounted.device.is_some();
                    self.volumes.failures.remove(&name);
                    self.volumes.mounted.insert(name, mounted);
                    self.volumes.first_mounted_at.get_or_insert(scope.now());
                    // The disk may have grown while it was not mounted.
                    self.expand_volume(index, scope);
                }
                // The plugin waits for an object or for the attachment, whose arrival tries again.
                Err(VolumeError::Wait) => {}
                Err(VolumeError::Process(error)) => {
                    invalid.push((pod.volume_name(&volume.name).to_owned(), error))
                }
                Err(error) => self.mount_failed(name, &error, scope),
            }
        }

        if !invalid.is_empty() {
            invalid.stable_sort();
            self.report_invalid_volumes(&invalid, scope);
            MountProgress::Invalid
        } else if self.is_mounted() {
            if self.volumes.first_mounted_at.is_some_and(|at| at + OUTDATED_AFTER <= scope.now()) {
                self.refresh_files(scope);
            }
            self.watch_tokens(scope);
            MountProgress::Mounted
        } else {
            MountProgress::Waiting
        }
    }

    /// Writes podlab's own hint on a volume that cannot be mounted, once.
    fn advise(&mut self, index: usize, scope: &mut Scope<'_, '_>) {
        let advice = self.with_plugins(index, scope, |plugins, request, objects, _| {
            plugins
                .advice(request, objects)
                .map(|advice| format!("podlab: volume \"{}\" {advice}", request.volume.name))
        });
        if let Some(advice) = advice.filter(|_| !self.volumes.advised.contains(&index)) {
            self.volumes.advised.push(index);
            scope.pod_event(self.pod, EventType::Normal, "Advice", advice);
        }
    }

    /// Grows the file system of a mounted volume whose disk has grown.
    fn expand_volume(&mut self, index: usize, scope: &mut Scope<'_, '_>) {
        let claim = self.with_plugins(index, scope, |plugins, request, objects, machine| {
            plugins.expand(request, objects, machine)
        });
        let Some(claim) = claim else { return };

        let volume =
            claim.spec.as_ref().and_then(|spec| spec.volume_name.as_deref()).unwrap_or_default();
        let message = format!(
            "MountVolume.NodeExpandVolume succeeded for volume \"{volume}\" {}",
            scope.node_name()
        );
        let claim = Object::from(claim);
        for about in [&Object::Pod(Arc::clone(self.pod)), &claim] {
            scope.shared.recorder.event(
                scope.ctx,
                about,
                EventType::Normal,
                "FileSystemResizeSuccessful",
                &*message,
            );
        }

        let request = scope.ctx.request_with(Verb::Update, claim).part(Subresource::Status);
        scope.ctx.send_and_forget(request);
        // The next refresh repeats the write if it was lost.
        self.schedule_refresh(scope);
    }

    /// Reports volumes with an invalid specification.
    fn report_invalid_volumes(&self, invalid: &[(String, String)], scope: &mut Scope<'_, '_>) {
        let pod = self.pod;
        let volumes = pod.spec.volumes.as_deref().unwrap_or_default();
        let missing = self.missing_volumes();
        let mut unmounted: Vec<_> =
            missing.iter().map(|index| pod.volume_name(&volumes[*index].name)).collect();
        unmounted.stable_sort();
        let unmounted = unmounted.join(" ");
        let names = invalid.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>().join(" ");
        let errors: SortedSet<_> = invalid.iter().map(|(_, error)| error.as_str()).collect();
        let errors = Vec::from_iter(errors).join("; ");

        let message = format!(
            "Unable to attach or mount volumes: unmounted volumes=[{unmounted}], unattached volumes=[], failed to process volumes=[{names}]: {errors}"
        );
        scope.pod_event(self.pod, EventType::Warning, "FailedMount", message);
    }

    /// Reports the error, and doubles the wait before this volume is tried again.
    fn mount_failed(&mut self, name: Arc<str>, error: &VolumeError, scope: &mut Scope<'_, '_>) {
        match error {
            VolumeError::Operation(operation, volume, error) => {
                let volume = self.pod.volume_name(volume);
                let message = format!("{operation} failed for volume \"{volume}\" : {error}");
                scope.ctx.record("mount failed", TracePath::of(self.pod), message.as_str());
                scope.pod_event(self.pod, EventType::Warning, "FailedMount", message);
            }
            VolumeError::NotModelled(note) => {
                scope.pod_event(
                    self.pod,
                    EventType::Warning,
                    "NotModelled",
                    format!("podlab: {note}"),
                );
            }
            VolumeError::Wait | VolumeError::Process(_) => {}
        }

        let before = self.volumes.failures.get(&name);
        let wait = before.map_or(RETRY_FIRST, |retry| (retry.wait * 2).min(RETRY_LONGEST));
        let at = scope.now() + wait;
        self.volumes.failures.insert(name, Retry { wait, at });
        scope.wake(self.number, at);
    }

    /// Updates the files of ConfigMap, Secret and similar volumes, and the size of file systems,
    /// within a minute.
    pub(crate) fn schedule_refresh(&mut self, scope: &mut Scope<'_, '_>) {
        let may_change = self
            .volumes
            .mounted
            .values()
            .any(|mounted| mounted.is_live || mounted.device.is_some());
        if may_change && self.volumes.refresh_at.is_none() {
            // Upstream the change waits for the periodic sync of the Pod, which may be at any
            // moment of that minute.
            let wait = scope.ctx.random.between(SimDuration::from_secs(1), REFRESH_LONGEST);
            let at = scope.now() + wait;
            self.volumes.refresh_at = Some(at);
            scope.wake(self.number, at);
        }
    }

    /// A token with a lifetime of its own is renewed by one of the periodic syncs.
    fn watch_tokens(&mut self, scope: &mut Scope<'_, '_>) {
        let mut volumes = self.pod.spec.volumes.iter().flatten();
        if self.volumes.refresh_at.is_none() && volumes.any(has_expiring_token) {
            let at = scope.now() + REFRESH_LONGEST;
            self.volumes.refresh_at = Some(at);
            scope.wake(self.number, at);
        }
    }

    pub(crate) fn refresh_if_due(&mut self, scope: &mut Scope<'_, '_>) {
        if self.volumes.mounted.is_empty() {
            self.volumes.refresh_at = None;
        } else if self.volumes.refresh_at.take_if(|at| *at <= scope.now()).is_some() {
            self.refresh_now(scope);
            self.watch_tokens(scope);
        } else if self.is_retry_due(scope.now()) {
            self.refresh_files(scope);
        }
    }

    /// Any sync of the Pod, such as the one that restarts a container, brings a pending change
    /// along. Source: `ReprocessPod` in `WaitForAttachAndMount`.
    pub(crate) fn refresh_if_pending(&mut self, scope: &mut Scope<'_, '_>) {
        if self.volumes.refresh_at.is_some() {
            self.refresh_files(scope);
        }
    }

    /// Updates downward API files at once, because labels, annotations or resources have changed.
    pub(crate) fn refresh_downward(&mut self, scope: &mut Scope<'_, '_>) {
        if self.volumes.mounted.values().any(|mounted| mounted.is_live) {
            self.refresh_now(scope);
        }
    }

    /// Rewrites the files of live volumes, and grows the file systems of the others.
    fn refresh_now(&mut self, scope: &mut Scope<'_, '_>) {
        self.refresh_files(scope);

        let pod = self.pod;
        for (index, volume) in pod.spec.volumes.iter().flatten().enumerate() {
            if self.volumes.mounted.get(volume.name.as_str()).is_some_and(|it| !it.is_live) {
                self.expand_volume(index, scope);
            }
        }
    }

    /// Sets the live volumes up again. One that fails keeps its files, and is tried again.
    fn refresh_files(&mut self, scope: &mut Scope<'_, '_>) {
        let pod = self.pod;
        for (index, volume) in pod.spec.volumes.iter().flatten().enumerate() {
            let name = volume.name.as_str();
            let is_live = self.volumes.mounted.get(name).is_some_and(|mounted| mounted.is_live);
            if !is_live || self.is_in_back_off(name, scope.now()) {
                continue;
            }

            let result = self.with_plugins(index, scope, |plugins, request, objects, machine| {
                plugins.set_up(request, objects, machine)
            });
            match result {
                // Upstream does not look at the volumes of a Pod that is being deleted.
                Err(error) if !pod.metadata.is_terminating() => {
                    self.mount_failed(name.into(), &error, scope);
                }
                _ => {
                    self.volumes.failures.remove(name);
                }
            }
        }
    }

    pub(crate) fn unmount(&mut self, scope: &mut Scope<'_, '_>) {
        for mounted in std::mem::take(&mut self.volumes.mounted).into_values() {
            scope.shared.disks_changed |= mounted.device.is_some();
            scope.volumes.tear_down(&mounted, scope.machine);
        }
        for handle in self.volumes.copies.drain(..).chain(self.volumes.inherited.drain(..)) {
            scope.machine.detach_volume(&handle);
        }
        self.volumes.failures.clear();
    }

    /// Calls the volume plugins for the volume with this index.
    fn with_plugins<R>(
        &self,
        index: usize,
        scope: &mut Scope<'_, '_>,
        action: impl FnOnce(
            &mut dyn VolumePlugins,
            &VolumeRequest<'_>,
            &mut dyn VolumeObjects,
            &mut Machine,
        ) -> R,
    ) -> R {
        let node = scope.node().map(Arc::clone);
        let volume = &self.pod.spec.volumes.as_deref().unwrap_or_default()[index];
        let request =
            VolumeRequest { now: scope.now(), pod: self.pod, volume, node: node.as_deref() };
        let mut objects =
            Objects { pod: self.number, cache: &mut scope.shared.objects, ctx: scope.ctx };
        action(scope.volumes, &request, &mut objects, scope.machine)
    }
}

/// The automounted token does not count, as it lasts for a year.
fn has_expiring_token(volume: &Volume) -> bool {
    let sources = volume.projected.iter().flat_map(|projected| projected.sources.iter().flatten());
    let mut tokens = sources.filter_map(|source| source.service_account_token.as_ref());
    tokens.any(|token| token.expiration_seconds != Some(AUTOMOUNT_TTL_SECONDS))
}

/// Names of volumes that at least one container uses.
fn mounted_names(pod: &Pod) -> SortedSet<&str> {
    let inits = pod.spec.init_containers.as_deref().unwrap_or_default();
    let all = inits.iter().chain(&pod.spec.containers);
    all.flat_map(|container| container.volume_mounts.as_deref().unwrap_or_default())
        .map(|mount| mount.name.as_str())
        .collect()
}
