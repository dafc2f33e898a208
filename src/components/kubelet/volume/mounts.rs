//! The volume mounts of a container, including `subPath`.
//!
//! Models `makeMounts` in `pkg/kubelet/kubelet_pods.go` and `pkg/volume/util/subpath`.

use podlab_engine::{Sort, SortedSet};
use podlab_machine::fs::{Directory, Errno, Node, path};
use podlab_machine::{Mount, MountSource, MountedVolume, VolumeHandle};
use podlab_model::core::{Container, VolumeMount};
use podlab_model::{Meta, Pod};

use crate::container::config::ConfigError;
use crate::container::environment::{self, Variables};
use crate::shared::Scope;
use crate::volume::manager::PodVolumes;

/// Makes the mounts of one instance of a container.
pub(crate) struct Mounter<'a> {
    pub(crate) pod: &'a Pod,
    pub(crate) container: &'a Container,
    /// The number of the instance. Each has its own copies for `subPath`.
    pub(crate) attempt: u32,
    /// For `subPathExpr`.
    pub(crate) env: &'a Variables,
    pub(crate) volumes: &'a mut PodVolumes,
}

impl Mounter<'_> {
    /// # Errors
    /// If the Pod does not have a volume of that name.
    pub(crate) fn mounts(&mut self, scope: &mut Scope<'_, '_>) -> Result<Vec<Mount>, ConfigError> {
        let wanted = self.container.volume_mounts.as_deref().unwrap_or_default();
        let mut mounts = Vec::with_capacity(wanted.len());
        for (index, mount) in wanted.iter().enumerate() {
            mounts.push(self.mount(index, mount, scope)?);
        }
        // Deeper paths are mounted later. Source: containerd's `orderedMounts`.
        mounts.stable_sort_by_key(|mount| path::parts("/", &mount.path).len());
        Ok(mounts)
    }

    fn mount(
        &mut self,
        index: usize,
        mount: &VolumeMount,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Mount, ConfigError> {
        let Some(mounted) = self.volumes.mounted.get(mount.name.as_str()).cloned() else {
            let name = self.pod.volume_name(&mount.name);
            let message = format!(
                "cannot find volume \"{name}\" to mount into container \"{}\"",
                self.container.name
            );
            return Err(ConfigError::Invalid(message));
        };

        let sub_path = match (&mount.sub_path, &mount.sub_path_expr) {
            (Some(path), _) if !path.is_empty() => path.clone(),
            (_, Some(expression)) => {
                expand_sub_path(expression, self.env).map_err(ConfigError::Invalid)?
            }
            _ => String::new(),
        };

        // With a file in the way, upstream does not get as far as creating the directory.
        let blocked = || {
            ConfigError::Invalid(format!(
                "failed to prepare subPath for volumeMount \"{}\" of container \"{}\"",
                mount.name, self.container.name
            ))
        };

        let mut source = mounted.source.clone();
        if mounted.is_live && !sub_path.is_empty() {
            let uid = self.pod.metadata.uid();
            let copy = VolumeHandle::new(&format!(
                "{uid}/{}/subpath/{}-{}-{index}",
                mount.name, self.container.name, self.attempt
            ));
            let error = blocked();
            source = self.copy_sub_path(&mounted, &sub_path, &copy, scope).ok_or(error)?;
        } else if !sub_path.is_empty() {
            create_sub_path(&source, &sub_path, scope).map_err(|_| blocked())?;
        }

        let read_only = mounted.read_only || mount.read_only == Some(true);
        Ok(Mount { path: mount.mount_path.clone(), source, sub_path, read_only })
    }

    /// Copies a `subPath` of a ConfigMap, Secret or similar volume: later changes do not reach the
    /// container.
    fn copy_sub_path(
        &mut self,
        mounted: &MountedVolume,
        sub_path: &str,
        copy: &VolumeHandle,
        scope: &mut Scope<'_, '_>,
    ) -> Option<MountSource> {
        if !scope.volumes.snapshot_sub_path(mounted, sub_path, copy, scope.machine) {
            return None;
        }

        if !self.volumes.copies.contains(copy) {
            self.volumes.copies.push(copy.clone());
        }
        Some(MountSource::Volume(copy.clone()))
    }
}

/// The API server can check only the expression, not the path that comes of it.
fn expand_sub_path(expression: &str, env: &Variables) -> Result<String, String> {
    let unescaped = expression.split("$$").flat_map(|part| part.split("$(").skip(1));
    let names = unescaped.filter_map(|rest| Some(rest.split_once(')')?.0));
    let missing: SortedSet<&str> =
        names.filter(|name| env.get(name).is_none_or(str::is_empty)).collect();
    if !missing.is_empty() {
        return Err(format!("missing value for {}", Vec::from_iter(missing).join(", ")));
    }

    let path = environment::expand(expression, env);
    if path.starts_with('/') {
        return Err(format!("error SubPath `{path}` must not be an absolute path"));
    }
    if path.split('/').any(|part| part == "..") {
        return Err(format!("unable to provision SubPath `{path}`: must not contain '..'"));
    }
    Ok(path)
}

/// Creates the directory of a `subPath` if it does not exist, with the mode of the volume. Source:
/// `makeMounts` in `pkg/kubelet/kubelet_pods.go`.
fn create_sub_path(
    source: &MountSource,
    sub_path: &str,
    scope: &mut Scope<'_, '_>,
) -> Result<(), Errno> {
    match source {
        MountSource::Volume(handle) => {
            let parts = path::parts("/", sub_path);
            let Some(volume) = scope.machine.volume(handle) else { return Ok(()) };
            let mut contents = volume.directory.clone();
            if leaves_volume(&contents, &parts) {
                return Err(Errno::NotDirectory);
            }
            let folder = sub_directory_of(&contents);
            if contents.follow(sub_path).is_none() && contents.get(&parts).is_none() {
                contents.put(&parts, folder)?;
                scope.machine.update_volume(handle, contents);
            }
        }
        MountSource::HostPath(base) => {
            let parts = path::parts(base, sub_path);
            let files = scope.machine.host_files_mut();
            if files.follow(&parts.join("/")).is_none() && files.get(&parts).is_none() {
                let folder = match files.get(&path::parts("/", base)) {
                    Some(Node::Directory(volume)) => sub_directory_of(volume),
                    _ => Node::Directory(Directory::default()),
                };
                files.put(&parts, folder)?;
            }
        }
    }
    Ok(())
}

/// Whether a link on the way leads out of the volume, or nowhere. Source: `doSafeOpen`.
fn leaves_volume(volume: &Directory, parts: &[String]) -> bool {
    (1..=parts.len()).any(|length| match volume.get(&parts[..length]) {
        Some(Node::Link(target)) => {
            let steps_up = target.split('/').take_while(|part| *part == "..").count();
            target.starts_with('/')
                || steps_up >= length
                || volume.follow(&parts[..length].join("/")).is_none()
        }
        _ => false,
    })
}

/// The kernel gives it the group of a volume that has one by `fsGroup`.
fn sub_directory_of(volume: &Directory) -> Node {
    let mut folder = Directory::with_mode(volume.meta.mode);
    folder.meta.group = volume.meta.group;
    Node::Directory(folder)
}
