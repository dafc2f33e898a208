//! What is behind a volume: a type that works, a disk that exists, a path of the right kind.

use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_machine::fs::{Directory, Node, path};
use podlab_model::core::{HostPathVolumeSource, PersistentVolume, Volume};
use podlab_model::suggest::closest;
use podlab_storage::VolumeSpec;
use podlab_storage::disks::{DiskId, DiskType};
use serde_json::{Value, json};

use super::{driver, key_of, persistent};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::ssh;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};
use crate::volume_problem::{RemovedType, Successor};

findings! {
    enum Finding {
        "volume-type-removed" => Removed { kind: &'static str, since: &'static str },
        "volume-use-driver" => UseDriver { driver: &'static str },
        "volume-use-init-container" => UseInitContainer {},
        "volume-use-other-storage" => UseOtherStorage {},
        "volume-type-not-modelled" => NotModelled { kind: String },
        "volume-disk-missing" => DiskMissing { disk: String },
        "volume-export-missing" => ExportMissing { server: String, path: String },
        "volume-server-silent" => ServerSilent { server: String },
        "volume-disks" => Disks { disks: Vec<String> },
        "volume-use-disk" => UseDisk { disk: String },
        "volume-path-missing" => PathMissing { path: String, node: String, kind: String },
        "volume-path-other-type" => OtherType {
            path: String,
            node: String,
            kind: String,
            is_file: bool,
        },
        "volume-local-path-missing" => LocalPathMissing { path: String, node: String },
        "volume-near-path" => NearPath { path: String },
        "volume-use-path" => UsePath { path: String },
        "volume-use-type" => UseType { kind: &'static str },
        "volume-create-path" => CreatePath { node: String, is_file: bool },
    }
}

/// The types of volume that are not the business of storage, or never wait.
const OTHER_TYPES: [&str; 8] = [
    "configMap",
    "secret",
    "projected",
    "downwardAPI",
    "emptyDir",
    "image",
    "persistentVolumeClaim",
    "ephemeral",
];

/// The fields in which the types name their disk.
const NAME_FIELDS: [&str; 3] =
    ["/gcePersistentDisk/pdName", "/awsElasticBlockStore/volumeID", "/csi/volumeHandle"];

/// The source of a volume, in a Pod or in a PersistentVolume. Both have the same fields.
pub(super) struct Source {
    /// What holds the field of the type, such as `nfs`.
    field: Field,
    fields: Value,
    spec: Option<VolumeSpec>,
    removed: Option<RemovedType>,
    host_path: Option<HostPathVolumeSource>,
}

impl Source {
    pub(super) fn persistent(volume: &PersistentVolume) -> Self {
        let spec = VolumeSpec::persistent(volume);
        Self {
            field: Field::new(&key_of(volume), "/spec"),
            fields: json!(volume.spec),
            removed: RemovedType::of_persistent(&spec.spec),
            host_path: spec.spec.host_path.clone(),
            spec: Some(spec),
        }
    }

    /// `None` for a type that is none of storage.
    pub(super) fn inline(volume: &Volume, field: &Field) -> Option<Self> {
        let fields = json!(volume);
        if OTHER_TYPES.iter().any(|type_| fields.get(type_).is_some()) {
            return None;
        }
        Some(Self {
            field: field.clone(),
            fields,
            spec: VolumeSpec::inline(volume),
            removed: RemovedType::of_inline(volume),
            host_path: volume.host_path.clone(),
        })
    }

    fn field_at(&self, pointer: &str) -> Field {
        Field::new(&self.field.object, format!("{}{pointer}", self.field.pointer))
    }

    /// The name of the field that holds the type.
    fn type_name(&self) -> &str {
        let others = ["capacity", "claimRef", "nodeAffinity"];
        let mut fields = self.fields.as_object().into_iter().flatten();
        let found =
            fields.find(|(name, value)| value.is_object() && !others.contains(&name.as_str()));
        found.map_or("", |(name, _)| name)
    }
}

/// What is wrong with it on any node.
pub(super) fn problem(cluster: &Cluster, source: &Source) -> Option<Verdict> {
    let field = source.field.child(source.type_name());
    if let Some(removed) = source.removed {
        let advice = match removed.successor {
            Successor::CsiDriver(driver) => Finding::UseDriver { driver },
            Successor::InitContainer => Finding::UseInitContainer {},
            Successor::OtherStorage => Finding::UseOtherStorage {},
        };
        let finding = Finding::Removed { kind: removed.name, since: removed.since };
        return Some(Verdict::unwell(finding).at_field(field).remedy(Remedy::advice(advice)));
    }

    let volume = source.spec.as_ref();
    let migrated =
        volume.and_then(|volume| volume.spec.csi.as_ref()).map(|csi| csi.driver.as_str());
    if let Some(name) = migrated.or(source.fields["csi"]["driver"].as_str()) {
        // Without its driver, nobody looks for the disk.
        let named = if source.type_name() == "csi" { field.child("driver") } else { field.clone() };
        if let Some(verdict) = driver::controller_problem(cluster, name, &named) {
            return Some(verdict);
        }
    }

    match volume.and_then(VolumeSpec::disk) {
        Some(disk) if cluster.disks().is_available(&disk) => None,
        Some(disk) => Some(missing_disk(cluster, source, &disk)),
        None if matches!(source.type_name(), "hostPath" | "local") => None,
        None => {
            let verdict = Verdict::unwell(Finding::NotModelled { kind: source.type_name().into() });
            Some(verdict.at_field(field).remedy(Remedy::advice(Finding::UseOtherStorage {})))
        }
    }
}

fn missing_disk(cluster: &Cluster, source: &Source, disk: &DiskId) -> Verdict {
    let declared = cluster.spec().disks.iter().filter(|it| it.type_ == disk.type_);
    let disks: Vec<String> = declared.map(|it| it.name.clone()).collect();
    let near = closest(&disk.name, disks.iter().map(String::as_str));
    let near = near.or(disks.first().filter(|_| disks.len() == 1).map(String::as_str));

    let (finding, pointer, value) = match disk.name.split_once(":/") {
        Some((server, path)) if disk.type_ == DiskType::Nfs => {
            let near = near.and_then(|near| near.split_once(':'));
            if disks.iter().any(|known| known.starts_with(&format!("{server}:"))) {
                let finding =
                    Finding::ExportMissing { server: server.into(), path: format!("/{path}") };
                (finding, "/nfs/path", near.map(|(_, path)| path))
            } else {
                (
                    Finding::ServerSilent { server: server.into() },
                    "/nfs/server",
                    near.map(|(server, _)| server),
                )
            }
        }
        _ => {
            let finding = Finding::DiskMissing { disk: disk.name.to_string() };
            match NAME_FIELDS.into_iter().find(|pointer| source.fields.pointer(pointer).is_some()) {
                Some(pointer) => (finding, pointer, near),
                None => (finding, "/iscsi", None),
            }
        }
    };

    let field = source.field_at(pointer);
    let remedy = value.map(|value| {
        persistent::rewrite(Finding::UseDisk { disk: value.into() }, cluster, &field, json!(value))
    });
    let note = (!disks.is_empty()).then(|| Finding::Disks { disks: disks.clone() });
    remedy.into_iter().fold(Verdict::unwell(finding).note_if(note).at_field(field), Verdict::remedy)
}

/// What is wrong with a path of this node.
pub(super) fn problem_on(cluster: &Cluster, source: &Source, node: &str) -> Option<Verdict> {
    let files = cluster.node(node)?.machine.host_files();
    if let Some(host_path) = &source.host_path {
        return host_path_problem(cluster, source, host_path, files, node);
    }

    let path = source.fields.pointer("/local/path")?.as_str()?;
    if files.get(&path::parts("/", path)).is_some() {
        return None;
    }
    let verdict =
        Verdict::unwell(Finding::LocalPathMissing { path: path.into(), node: node.into() });
    Some(verdict.at_field(source.field_at("/local/path")).remedy(create(node, path, false)))
}

/// Source: `checkTypeInternal` in `pkg/volume/hostpath/host_path.go`.
fn host_path_problem(
    cluster: &Cluster,
    source: &Source,
    host_path: &HostPathVolumeSource,
    files: &Directory,
    node: &str,
) -> Option<Verdict> {
    let parts = path::parts("/", &host_path.path);
    let (name, folders) = parts.split_last()?;
    let parent = match files.get(folders) {
        _ if folders.is_empty() => Some(files),
        Some(Node::Directory(parent)) => Some(parent),
        _ => None,
    };

    let type_ = host_path.type_.clone().unwrap_or_default();
    let path = host_path.path.clone();
    let is_file = match (type_.as_str(), files.get(&parts)) {
        ("", _) | ("DirectoryOrCreate", None) => return None,
        ("FileOrCreate", None) if parent.is_some() => return None,
        ("Directory" | "DirectoryOrCreate", Some(Node::Directory(_))) => return None,
        ("File" | "FileOrCreate", Some(Node::File(_))) => return None,
        (_, Some(found)) => !matches!(found, Node::Directory(_)),
        (_, None) => {
            let field = source.field_at("/hostPath/path");
            let is_file = type_.starts_with("File");
            let can_create = is_file || type_ == "Directory";
            let remedy = can_create.then(|| create(node, &path, is_file));
            let mut verdict =
                Verdict::unwell(Finding::PathMissing { path, node: node.into(), kind: type_ });

            let siblings = parent.into_iter().flat_map(Directory::iter).map(|(name, _)| &**name);
            if let Some(near) = closest(name, siblings) {
                let path = format!("/{}", [folders, &[near.to_owned()]].concat().join("/"));
                let advice = Finding::UsePath { path: path.clone() };
                verdict = verdict
                    .remedy(persistent::rewrite(advice, cluster, &field, json!(path)))
                    .note(Finding::NearPath { path });
            }
            return Some(remedy.into_iter().fold(verdict.at_field(field), Verdict::remedy));
        }
    };

    let field = source.field_at("/hostPath/type");
    let right = if is_file { "File" } else { "Directory" };
    let remedy =
        persistent::rewrite(Finding::UseType { kind: right }, cluster, &field, json!(right));
    let finding = Finding::OtherType { path, node: node.into(), kind: type_, is_file };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

fn create(node: &str, path: &str, is_file: bool) -> Remedy {
    let command = match path.rsplit_once('/').filter(|_| is_file) {
        Some(("", _)) => format!("touch {}", quoted(path)),
        Some((folder, _)) => format!("mkdir -p {} && touch {}", quoted(folder), quoted(path)),
        None => format!("mkdir -p {}", quoted(path)),
    };
    Remedy::commands(Finding::CreatePath { node: node.into(), is_file }, ssh(node, &command))
}
