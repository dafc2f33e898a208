//! A file that a program could not open: what is mounted there, and where the file really is.

use podlab_machine::fs::Node;
use podlab_machine::kernel::Container as Instance;
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, ObjectKey};
use serde_json::json;

use super::guess::{self, Aspect};
use super::references::{self, Variable};
use super::rehearsal::Stage;
use super::settings::{self, Mounted};
use super::site::{Member, field_of};
use super::{own_image, variation};
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::is_misspelt;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::{Loss, Remedy};
use crate::diagnosis::verdict::Verdict;

findings! {
    enum FileFinding {
        "file-elsewhere" => Elsewhere { container: String, path: String, volume: String, mount: String },
        "file-not-mounted" => NotMounted { container: String, path: String, volume: String },
        "file-not-in-object" => NotInObject { container: String, path: String, object: ObjectKey },
        "file-nowhere" => Nowhere { container: String, path: String },
        "file-near" => Near { path: String },
        "file-in-read-only-mount" => ReadOnlyMount { container: String, path: String, volume: String },
        "file-in-object" => InObject { container: String, path: String, object: ObjectKey },
        "file-in-read-only-root" => ReadOnlyRoot { container: String, path: String },
        "file-denied" => Denied { container: String, path: String, volume: String, user: u32 },
        "file-no-token" => NoToken { container: String, object: ObjectKey },
        "volume-unused" => Unused { container: String, volume: String },
        "volume-unshared" => Unshared { container: String, volume: String },
        "volume-misplaced" => Misplaced { container: String, volume: String, mount: String, path: String },
        "volume-empty" => Empty { container: String, object: ObjectKey, mount: String },
        "mount-volume-at" => MountAt { volume: String, path: String },
        "mount-volume" => Mount { volume: String },
        "add-file" => AddFile { object: ObjectKey, key: String },
        "use-file" => UseFile { path: String },
        "mount-writable" => MountWritable {},
        "mount-empty-dirs" => MountEmptyDirs { folders: Vec<String> },
        "set-file-group" => SetGroup { group: u32 },
        "mount-token" => MountToken {},
    }
}

const TOKEN_FOLDER: &str = "/run/secrets/kubernetes.io/serviceaccount";

#[derive(Clone, Copy)]
enum Refusal {
    NotFound,
    ReadOnly,
    Denied,
}

/// The words of the C library, of Go and of ash for each, in lower case.
const REFUSALS: [(&str, Refusal); 4] = [
    ("nonexistent directory", Refusal::NotFound),
    ("no such file", Refusal::NotFound),
    ("read-only file system", Refusal::ReadOnly),
    ("permission denied", Refusal::Denied),
];

/// A container that has complained of a path.
struct Access<'a> {
    member: Member<'a>,
    instance: &'a Instance,
    path: &'a str,
    volumes: Vec<Mounted<'a>>,
}

/// The log only says which file is meant. What is wrong with it is read off the container.
pub(super) fn named_in(member: Member<'_>, instance: &Instance, lines: &[&str]) -> Option<Verdict> {
    if lines.iter().any(|line| line.contains(TOKEN_FOLDER))
        && let Some(verdict) = without_token(member)
    {
        return Some(verdict);
    }

    lines.iter().find_map(|line| {
        let lower = line.to_ascii_lowercase();
        let (start, refusal) =
            REFUSALS.iter().find_map(|(it, kind)| Some((lower.find(it)?, *kind)))?;

        // Python and Node.js put the path after the error, and most others before it.
        let (before, after) = line.split_at(start);
        let quoted = settings::paths_in(after).next().filter(|_| after.contains('\''));
        let path = quoted.or_else(|| settings::paths_in(before).last())?;

        let access = Access { member, instance, path, volumes: settings::volumes(member) };
        match refusal {
            Refusal::NotFound => access.not_found(),
            Refusal::ReadOnly => access.read_only(),
            Refusal::Denied => access.denied(),
        }
    })
}

/// `None` if the container has the token of its ServiceAccount.
pub(super) fn without_token(member: Member<'_>) -> Option<Verdict> {
    let pod = member.site.pod;
    let mut mounts = member.spec.volume_mounts.iter().flatten();
    if mounts.any(|mount| mount.mount_path.ends_with(TOKEN_FOLDER)) {
        return None;
    }

    let name = pod.spec.service_account_name.as_deref().unwrap_or("default");
    let account = ObjectKey::new(Kind::ServiceAccount, pod.metadata.namespace(), name);
    let own = field_of(pod, "/spec/automountServiceAccountToken");
    let field = match pod.spec.automount_service_account_token {
        Some(_) => own.clone(),
        None => Field::new(&account, "/automountServiceAccountToken"),
    };

    let remedy = Remedy::set(FileFinding::MountToken {}, member.cluster(), &own, json!(true));
    let finding = FileFinding::NoToken { container: member.name(), object: account };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// What is odd about the volumes of a container that fails without naming a file.
pub(super) fn oddity(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let container = member.name();
    let volumes = settings::volumes(member);
    if let Some(verdict) = misplaced(member, instance, &volumes) {
        return Some(verdict);
    }
    if let Some(volume) = volumes.iter().find(|it| is_unused(member, it)) {
        let volume = volume.volume.name.clone();
        let verdict = Verdict::unwell(FileFinding::Unused { container, volume: volume.clone() });
        let advice = Remedy::advice(FileFinding::Mount { volume });
        return Some(verdict.at_field(member.field("/volumeMounts")).remedy(advice));
    }

    volumes.iter().find_map(|mounted| {
        let object = only_source(member, mounted).filter(|_| mounted.files(member).is_empty())?;
        member.cluster().object(&object)?;
        let field = Field::new(&object, "/data");
        let mount = mounted.path()?.to_owned();
        Some(
            Verdict::unwell(FileFinding::Empty { container: container.clone(), object, mount })
                .at_field(field),
        )
    })
}

/// Whether no container of the Pod mounts it.
fn is_unused(member: Member<'_>, mounted: &Mounted<'_>) -> bool {
    let mut mounts = member.site.members().flat_map(|it| it.spec.volume_mounts.iter().flatten());
    mounts.all(|mount| mount.name != mounted.volume.name)
}

/// Of a projected volume, the only one that has no files.
fn only_source(member: Member<'_>, mounted: &Mounted<'_>) -> Option<ObjectKey> {
    let mut all = references::of_volume(member.site, mounted.position, mounted.volume);
    if all.len() > 1 {
        all.retain(|source| source.files(member.cluster()).is_empty());
    }
    all.pop().filter(|_| all.is_empty()).map(|reference| reference.object)
}

fn mount_field(member: Member<'_>, mounted: &Mounted<'_>) -> Option<Field> {
    Some(member.field(&format!("/volumeMounts/{}", mounted.mount?.0)))
}

fn folder_and_name(path: &str) -> (&str, &str) {
    path.trim_end_matches('/').rsplit_once('/').unwrap_or(("", path))
}

/// A mount at a path that nothing knows, beside nearly the same path that the program does know.
fn misplaced(member: Member<'_>, instance: &Instance, volumes: &[Mounted<'_>]) -> Option<Verdict> {
    let mut texts = settings::program_texts(member, instance);
    texts.extend(instance.env.iter().map(|(_, value)| value.clone()));
    let known: Vec<&str> = texts.iter().flat_map(|text| settings::paths_in(text)).collect();

    volumes.iter().find_map(|mounted| {
        let mount = mounted.path()?;
        let is_known = known.iter().any(|path| settings::position_of(path, mount) == Some(0));
        if is_known || instance.image.root.follow(mount).is_some() {
            return None;
        }

        let (folder, name) = folder_and_name(mount);
        let named = known
            .iter()
            .filter_map(|it| it.strip_prefix(folder)?.strip_prefix('/')?.split('/').next());
        let mut names = named.map(str::to_owned).chain(entries_of(instance, folder));
        let path = format!("{folder}/{}", names.find(|other| is_misspelt(name, other))?);

        let volume = mounted.volume.name.clone();
        let field = mount_field(member, mounted)?.child("mountPath");
        let advice = FileFinding::MountAt { volume: volume.clone(), path: path.clone() };
        let remedy = Remedy::set(advice, member.cluster(), &field, json!(path));
        let setting = settings::naming(member, &path);
        let dockerfile = own_image::in_dockerfile_if_there(member, &path);
        let finding = FileFinding::Misplaced {
            container: member.name(),
            volume,
            mount: mount.to_owned(),
            path,
        };

        let verdict = Verdict::unwell(finding).at_field(field).remedy(remedy).note_if(dockerfile);
        Some(setting.iter().fold(verdict, |verdict, it| verdict.or_at(member.cluster(), &it.field)))
    })
}

/// The names in a folder of the image.
fn entries_of(instance: &Instance, folder: &str) -> Vec<String> {
    let root = &instance.image.root;
    let folder = match root.follow(folder) {
        _ if folder.is_empty() => root,
        Some(Node::Directory(folder)) => folder,
        _ => return Vec::new(),
    };
    folder.iter().map(|(name, _)| name.to_string()).collect()
}

impl<'a> Access<'a> {
    /// The volume in which the path lies.
    fn covering(&self) -> Option<&Mounted<'a>> {
        let covers = |mount: &str| format!("{}/", self.path).starts_with(&format!("{mount}/"));
        let all = self.volumes.iter().filter(|it| it.path().is_some_and(covers));
        all.max_by_key(|it| it.path().map(str::len))
    }

    fn names(&self) -> (String, String) {
        (self.member.name(), self.path.to_owned())
    }

    fn mount_at(&self, mounted: &Mounted<'_>, folder: &str) -> Remedy {
        let (volume, path) = (mounted.volume.name.clone(), folder.to_owned());
        let entry = json!({"name": volume, "mountPath": path});
        let cluster = self.member.cluster();
        let advice = FileFinding::MountAt { volume, path };

        // Another volume in that place has to move too, and podlab does not know where.
        match mount_field(self.member, mounted) {
            _ if self.covering().is_some_and(|it| it.path() == Some(folder)) => {
                Remedy::advice(advice)
            }
            Some(field) => Remedy::set(advice, cluster, &field.child("mountPath"), json!(folder)),
            None => Remedy::set(advice, cluster, &self.member.field("/volumeMounts/-"), entry),
        }
    }

    fn not_found(&self) -> Option<Verdict> {
        let member = self.member;
        let (_, name) = folder_and_name(self.path);
        let has_file = |it: &&Mounted<'_>| it.files(member).iter().any(|file| file.name == name);
        let covering = self.covering();
        if covering.is_some_and(|it| has_file(&it))
            || covering.is_none() && self.instance.root.follow(self.path).is_some()
        {
            return None;
        }

        let setting = settings::naming(member, self.path);
        let verdict = match (self.volumes.iter().find(has_file), covering) {
            (Some(holder), _) => self.in_other_volume(holder),
            (None, Some(covering)) => return self.not_in_volume(covering, setting),
            (None, None) => return Some(self.nowhere(setting)),
        };
        // The path may only be the program's default for a variable that is not set.
        let default = format!(":-{}}}", self.path);
        let is_default =
            settings::program_texts(member, self.instance).iter().any(|it| it.contains(&default));
        let other = setting.map(|it| it.field).or(is_default.then(|| member.field("/env")));
        Some(other.iter().fold(verdict, |verdict, field| verdict.or_at(member.cluster(), field)))
    }

    fn in_other_volume(&self, holder: &Mounted<'_>) -> Verdict {
        let (container, path) = self.names();
        let volume = holder.volume.name.clone();
        let remedy = self.mount_at(holder, folder_and_name(self.path).0);

        let verdict = match holder.path().zip(mount_field(self.member, holder)) {
            Some((mount, field)) => {
                let finding =
                    FileFinding::Elsewhere { container, path, volume, mount: mount.to_owned() };
                Verdict::unwell(finding).at_field(field.child("mountPath"))
            }
            None => Verdict::unwell(FileFinding::NotMounted { container, path, volume })
                .at_field(self.member.field("/volumeMounts")),
        };
        verdict.remedy(remedy)
    }

    /// `None` for a disk, whose files podlab has no reason to expect.
    fn not_in_volume(&self, covering: &Mounted<'_>, setting: Option<Variable>) -> Option<Verdict> {
        let member = self.member;
        let (container, path) = self.names();
        let (folder, name) = folder_and_name(self.path);
        let object = only_source(member, covering)?;

        // A ConfigMap that hides the folder of the image is in the wrong place.
        let data = Field::new(&object, "/data").child(name);
        let is_hidden = self.instance.image.root.follow(self.path).is_some();
        let verdict =
            Verdict::unwell(FileFinding::NotInObject { container, path, object: object.clone() });
        if is_hidden {
            return Some(
                verdict
                    .at_field(mount_field(member, covering)?.child("mountPath"))
                    .or_at(member.cluster(), &data),
            );
        }

        let files = covering.files(member);
        let near = files.iter().find(|file| is_misspelt(name, &file.name));
        let near = near.map(|file| format!("{folder}/{}", file.name));
        let verdict = verdict.note_if(near.clone().map(|path| FileFinding::Near { path }));
        Some(match (setting, near) {
            (Some(setting), Some(near)) => {
                self.with_other_path(verdict, &setting, near).or_at(member.cluster(), &data)
            }
            (setting, _) => {
                let advice = Remedy::advice(FileFinding::AddFile { object, key: name.to_owned() });
                let verdict = verdict.at_field(data).remedy(advice);
                setting
                    .iter()
                    .fold(verdict, |verdict, it| verdict.or_at(member.cluster(), &it.field))
            }
        })
    }

    fn with_other_path(&self, verdict: Verdict, setting: &Variable, path: String) -> Verdict {
        let value = setting.value.replace(self.path, &path);
        let remedy = setting.set(FileFinding::UseFile { path }, self.member, &value);
        verdict.at_field(setting.field.clone()).remedy(remedy)
    }

    /// Neither the image nor a volume has the file.
    fn nowhere(&self, setting: Option<Variable>) -> Verdict {
        let member = self.member;
        let (container, path) = self.names();
        let (folder, name) = folder_and_name(self.path);
        let verdict = Verdict::unwell(FileFinding::Nowhere { container, path })
            .guessing(guess::about(member, Aspect::Files));

        let entries = entries_of(self.instance, folder);
        let near =
            closest(name, entries.iter().map(String::as_str)).map(|it| format!("{folder}/{it}"));
        if let Some((setting, near)) = setting.as_ref().zip(near.clone()) {
            return self.with_other_path(
                verdict.note(FileFinding::Near { path: near.clone() }),
                setting,
                near,
            );
        }
        if let Some(odd) = self.stray_volume() {
            return verdict.followed_by(member.site.key(), odd);
        }

        let verdict = verdict.note_if(near.map(|path| FileFinding::Near { path }));
        match (setting, own_image::in_dockerfile(member, &["COPY", "ADD"], self.path)) {
            (Some(setting), _) => verdict.at_field(setting.field),
            (None, Some(line)) => verdict.note(line).at_field(member.field("/image")),
            (None, None) => verdict,
        }
    }

    /// A volume that was probably meant for the folder of the path.
    fn stray_volume(&self) -> Option<Verdict> {
        misplaced(self.member, self.instance, &self.volumes).or_else(|| {
            // An emptyDir that only one container of several mounts is shared with nobody.
            let is_unshared =
                |it: &&Mounted<'_>| it.mount.is_none() && it.volume.empty_dir.is_some();
            let unused = self.volumes.iter().find(|it| is_unused(self.member, it));
            let stray = unused.or_else(|| self.volumes.iter().find(is_unshared))?;

            let (container, volume) = (self.member.name(), stray.volume.name.clone());
            let finding = match unused {
                Some(_) => FileFinding::Unused { container, volume },
                None => FileFinding::Unshared { container, volume },
            };
            let remedy = self.mount_at(stray, folder_and_name(self.path).0);
            Some(
                Verdict::unwell(finding)
                    .at_field(self.member.field("/volumeMounts"))
                    .remedy(remedy),
            )
        })
    }

    /// The folder of the file, and those that the program would go on to write to.
    fn scratch_folders(&self) -> Vec<String> {
        let written = |stage| {
            variation::written_folders(self.member, self.instance, &stage, &|it| {
                it.read_only_root = false
            })
        };
        let mut folders = Stage::new(self.member, self.instance).map_or_else(Vec::new, written);
        if !folders.iter().any(|folder| self.path.starts_with(folder)) {
            folders.push(folder_and_name(self.path).0.to_owned());
        }
        folders
    }

    fn read_only(&self) -> Option<Verdict> {
        let member = self.member;
        let (container, path) = self.names();
        let Some(covering) = self.covering() else {
            let verdict = Verdict::unwell(FileFinding::ReadOnlyRoot { container, path });
            return self.instance.config.read_only_root.then(|| match self.stray_volume() {
                Some(odd) => verdict.followed_by(member.site.key(), odd),
                None => with_scratch_space(member, verdict, self.scratch_folders()),
            });
        };

        let mount = mount_field(member, covering)?;
        if let Some(object) = only_source(member, covering) {
            let verdict = Verdict::unwell(FileFinding::InObject { container, path, object });
            return Some(verdict.at_field(mount.child("mountPath")));
        }

        let field = Some(mount.child("readOnly"))
            .filter(|it| it.value(member.cluster()) == Some(json!(true)))?;
        let remedy =
            Remedy::set(FileFinding::MountWritable {}, member.cluster(), &field, json!(false));
        let finding =
            FileFinding::ReadOnlyMount { container, path, volume: covering.volume.name.clone() };
        Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
    }

    fn denied(&self) -> Option<Verdict> {
        let (container, path) = self.names();
        let user = Some(self.instance.user()).filter(|user| *user != 0)?;
        let Some(covering) = self.covering() else { return self.stray_volume() };

        // The kubelet does not change the group of a folder of the node.
        let field = field_of(self.member.site.pod, "/spec/securityContext/fsGroup");
        if covering.volume.host_path.is_some() || field.value(self.member.cluster()).is_some() {
            return None;
        }

        let remedy = Remedy::set(
            FileFinding::SetGroup { group: user },
            self.member.cluster(),
            &field,
            json!(user),
        );
        let finding =
            FileFinding::Denied { container, path, volume: covering.volume.name.clone(), user };
        Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
    }
}

/// Ends the verdict on a container that writes to these folders of a read-only root file system.
pub(super) fn with_scratch_space(
    member: Member<'_>,
    verdict: Verdict,
    folders: Vec<String>,
) -> Verdict {
    let cluster = member.cluster();
    let field = member.field("/securityContext/readOnlyRootFilesystem");
    let allow = Remedy::set(FileFinding::MountWritable {}, cluster, &field, json!(false));
    verdict
        .at_field(field)
        .or_at(cluster, &member.field("/volumeMounts"))
        .remedy(empty_dirs(member, folders))
        .remedy(allow.losing(Loss::ReadOnlyRoot {}))
}

/// Gives the container an emptyDir for each of these folders.
pub(super) fn empty_dirs(member: Member<'_>, folders: Vec<String>) -> Remedy {
    let name_of =
        |folder: &String| folder.trim_matches('/').replace(['/', '.', '_'], "-").to_lowercase();
    let volumes: Vec<_> =
        folders.iter().map(|it| json!({"name": name_of(it), "emptyDir": {}})).collect();
    let mounts: Vec<_> =
        folders.iter().map(|it| json!({"name": name_of(it), "mountPath": it})).collect();
    let list = if member.slot.is_init() { "initContainers" } else { "containers" };
    let spec =
        json!({"volumes": volumes, list: [{"name": member.spec.name, "volumeMounts": mounts}]});

    // A volume would hide what the image has in `/etc`, and nothing can be mounted on `/`.
    let is_scratch =
        !folders.is_empty() && folders.iter().all(|it| !matches!(it.as_str(), "" | "/" | "/etc"));
    let advice = FileFinding::MountEmptyDirs { folders };
    if !is_scratch {
        return Remedy::advice(advice);
    }
    Remedy::merge(advice, member.cluster(), &member.site.key(), spec)
}
