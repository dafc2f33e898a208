//! A `subPath` that is left out, or that names no file of its ConfigMap or Secret. For the latter the
//! kubelet mounts an empty directory, so the mistake shows only when the program fails.

use podlab_machine::fs::{Node, path};
use podlab_machine::kernel::Container as Instance;
use podlab_model::ObjectKey;
use podlab_model::core::VolumeMount;
use podlab_model::suggest::closest;
use serde_json::json;

use super::references;
use super::site::Member;
use crate::diagnosis::field::Field;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum SubPathFinding {
        "missing-sub-path" => SubPath {
            container: String,
            path: String,
            object: ObjectKey,
            keys: Vec<String>, count: usize
        },
        "folder-over-file" => FolderOverFile { container: String, volume: String, path: String },
        "mount-one-file" => MountOneFile {},
        "use-sub-path" => UseSubPath { path: String },
    }
}

pub(super) fn missing(member: Member<'_>) -> Option<Verdict> {
    let mut mounts = member.spec.volume_mounts.iter().flatten().enumerate();
    mounts.find_map(|(index, mount)| missing_sub_path(member, index, mount))
}

/// A whole volume that is mounted where the image has a file.
pub(super) fn left_out(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let mut mounts = member.spec.volume_mounts.iter().flatten().enumerate();
    let (index, mount) = mounts.find(|(_, mount)| {
        let covered = instance.image.root.get(&path::parts("/", &mount.mount_path));
        mount.sub_path.is_none()
            && mount.sub_path_expr.is_none()
            && matches!(covered, Some(Node::File(_)))
    })?;
    let (_, keys) = files_of(member, mount)?;

    let field = member.field(&format!("/volumeMounts/{index}/subPath"));
    let name = path::base_name(&mount.mount_path);
    let remedy = match keys.iter().find(|key| *key == name || keys.len() == 1) {
        Some(key) => {
            Remedy::set(SubPathFinding::MountOneFile {}, member.cluster(), &field, json!(key))
        }
        None => Remedy::advice(SubPathFinding::MountOneFile {}),
    };
    let (volume, path) = (mount.name.clone(), mount.mount_path.clone());
    let finding = SubPathFinding::FolderOverFile { container: member.name(), volume, path };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// The ConfigMap or Secret behind a mount, and the names of its files.
fn files_of(member: Member<'_>, mount: &VolumeMount) -> Option<(ObjectKey, Vec<String>)> {
    let mut volumes = member.site.pod.spec.volumes.iter().flatten().enumerate();
    let (position, volume) = volumes.find(|(_, volume)| volume.name == mount.name)?;
    let object = references::of_volume(member.site, position, volume).into_iter().next()?.object;

    // With `items`, the files have other names than the keys.
    let of_map = volume.config_map.as_ref().and_then(|source| source.items.as_ref());
    let keys: Vec<String> = match of_map.or_else(|| volume.secret.as_ref()?.items.as_ref()) {
        Some(items) => items.iter().map(|item| item.path.clone()).collect(),
        None => references::keys_of(&member.cluster().object(&object)?),
    };
    Some((object, keys))
}

fn missing_sub_path(member: Member<'_>, index: usize, mount: &VolumeMount) -> Option<Verdict> {
    let path = mount.sub_path.clone().filter(|path| !path.is_empty())?;
    let (object, keys) = files_of(member, mount)?;
    if keys
        .iter()
        .any(|key| key.starts_with(&path) && key[path.len()..].starts_with('/') || *key == path)
    {
        return None;
    }

    let field = member.field(&format!("/volumeMounts/{index}/subPath"));
    let only = keys.first().map(String::as_str).filter(|_| keys.len() == 1);
    let remedy = closest(&path, keys.iter().map(String::as_str)).or(only).map(|near| {
        let advice = SubPathFinding::UseSubPath { path: near.to_owned() };
        Remedy::set(advice, member.cluster(), &field, json!(near))
    });

    // Without a key that could have been meant, it is more likely the key that is missing.
    let key = Field::new(&object, "/data").child(&path);
    let (root, other) = if remedy.is_some() { (field, key) } else { (key, field) };
    let count = keys.len();
    let finding = SubPathFinding::SubPath { container: member.name(), path, object, keys, count };
    let verdict = Verdict::unwell(finding).at_field(root).or_at(member.cluster(), &other);
    Some(remedy.into_iter().fold(verdict, Verdict::remedy))
}
