//! Finds the setting that breaks a container, by starting it again without one after the other.

use podlab_engine::SimDuration;
use podlab_machine::fs::{Directory, Node};
use podlab_machine::kernel::Container as Instance;
use podlab_machine::{ContainerConfig, Privileges, SecurityProfile, ServiceVariables};
use podlab_model::ObjectKey;
use serde_json::{Value, json};

use super::files;
use super::references::{self, PLACEHOLDER};
use super::rehearsal::{Rehearsal, Stage};
use super::site::{Member, field_of, one_line};
use super::variables::{self, Proof};
use super::{complaint, settings};
use crate::diagnosis::field::Field;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::{Loss, Remedy};
use crate::diagnosis::verdict::Verdict;

findings! {
    enum VariationFinding {
        "needs-writable-root" => WritableRoot { container: String },
        "needs-other-user" => OtherUser { container: String, user: u32, own: u32 },
        "needs-capabilities" => Capabilities { container: String },
        "blocked-by-profile" => Profile { container: String, profile: &'static str },
        "confused-by-service-links" => ServiceLinks { container: String, variable: String },
        "bad-variable" => BadVariable { container: String, variable: String, value: String },
        "bad-variable-source" => BadSource {
            container: String,
            variable: String,
            object: ObjectKey,
        },
        "bad-mount" => BadMount {
            container: String,
            volume: String,
            path: String,
            obstacle: &'static str,
        },
        "bad-mount-source" => BadFiles { container: String, object: ObjectKey, path: String },
        "complains-of-mount" => Named { container: String, object: ObjectKey, path: String },
        "read-only-mount" => ReadOnlyMount { container: String, path: String },
        "swapped-mounts" => Swapped { container: String, one: String, other: String },
        "swap-mounts" => Swap {},
        "correct-value" => CorrectValue { variable: String },
        "allow-writing" => AllowWriting {},
        "prepare-for-user" => PrepareForUser { user: u32 },
        "run-as-image-user" => RunAsImageUser {},
        "keep-capabilities" => KeepCapabilities {},
        "correct-profile" => CorrectProfile {},
        "disable-service-links" => DisableLinks {},
        "correct-files" => CorrectFiles { object: ObjectKey },
        "use-data-subfolder" => UseSubfolder { folder: String },
        "correct-mount" => CorrectMount {},
    }
}

/// Of variables, and of mounts, only this many are tried.
const TRIES_MAX: usize = 8;
const WRITING_TIME_MAX: SimDuration = SimDuration::from_secs(60);

struct Search<'a> {
    member: Member<'a>,
    instance: &'a Instance,
    stage: &'a Stage,
    is_well: &'a dyn Fn(Rehearsal) -> bool,
}

/// `is_well` judges a container that has just been started.
pub(super) fn find(
    member: Member<'_>,
    instance: &Instance,
    stage: &Stage,
    is_well: &dyn Fn(Rehearsal) -> bool,
) -> Option<Verdict> {
    let search = Search { member, instance, stage, is_well };
    // If it is well as it is, every variation would seem to help.
    if search.helps(&|_| {}) {
        return None;
    }

    search
        .missing_variable()
        .or_else(|| search.read_only_root())
        .or_else(|| search.user())
        .or_else(|| search.capabilities())
        .or_else(|| search.profile())
        .or_else(|| search.service_links())
        .or_else(|| search.swapped_mounts())
        .or_else(|| search.variable())
        .or_else(|| search.mount())
}

/// Where a container writes in its first seconds, with a change that lets it.
pub(super) fn written_folders(
    member: Member<'_>,
    instance: &Instance,
    stage: &Stage,
    change: &dyn Fn(&mut ContainerConfig),
) -> Vec<String> {
    let mut config = stage.config.clone();
    change(&mut config);
    let span = member.lifetime(instance).min(WRITING_TIME_MAX) + SimDuration::from_secs(1);
    let mut folders = Vec::new();
    if let Some(run) = stage.start_with(config).map(|it| it.run_for(span)) {
        add_written("", &run.instance().root, &run.instance().image.root, &mut folders);
    }
    folders
}

impl Search<'_> {
    /// Whether the container is well with a change. A change that changes nothing is not tried.
    fn cures(&self, change: &dyn Fn(&mut ContainerConfig)) -> bool {
        let mut config = self.stage.config.clone();
        change(&mut config);
        config != self.stage.config && self.helps(change)
    }

    fn helps(&self, change: &dyn Fn(&mut ContainerConfig)) -> bool {
        let mut config = self.stage.config.clone();
        change(&mut config);
        self.stage.start_with(config).is_some_and(self.is_well)
    }

    fn found(&self, finding: VariationFinding, field: Field) -> Verdict {
        Verdict::unwell(finding).at_field(field)
    }

    fn set(&self, advice: VariationFinding, field: &Field, value: Value) -> Remedy {
        Remedy::set(advice, self.member.cluster(), field, value)
    }

    fn remove(&self, advice: VariationFinding, field: &Field) -> Remedy {
        Remedy::remove(advice, self.member.cluster(), field)
    }

    fn read_only_root(&self) -> Option<Verdict> {
        self.cures(&|config| config.read_only_root = false).then(|| {
            let finding = VariationFinding::WritableRoot { container: self.member.name() };
            files::with_scratch_space(
                self.member,
                Verdict::unwell(finding),
                self.written_folders(&|it| it.read_only_root = false),
            )
        })
    }

    fn written_folders(&self, change: &dyn Fn(&mut ContainerConfig)) -> Vec<String> {
        written_folders(self.member, self.instance, self.stage, change)
    }

    fn user(&self) -> Option<Verdict> {
        self.cures(&|config| config.user = None).then(|| {
            let user = self.instance.user();
            let own = self.instance.image.user;
            let field = security_field(self.member, "runAsUser");
            let finding = VariationFinding::OtherUser { container: self.member.name(), user, own };
            let mut variation = self.found(finding, field.clone());
            let folders = self.written_folders(&|config| config.user = None);
            if !folders.is_empty() {
                variation = variation.remedy(files::empty_dirs(self.member, folders));
            }
            variation = variation.remedy(Remedy::advice(VariationFinding::PrepareForUser { user }));

            let non_root = security_field(self.member, "runAsNonRoot").value(self.member.cluster());
            if own == 0 && non_root == Some(json!(true)) {
                return variation;
            }
            variation.remedy(
                self.remove(VariationFinding::RunAsImageUser {}, &field).losing(Loss::User {}),
            )
        })
    }

    fn capabilities(&self) -> Option<Verdict> {
        let usual = Privileges::default().capabilities;
        self.cures(&|config| config.privileges.capabilities |= usual).then(|| {
            let field = self.member.field("/securityContext/capabilities/drop");
            let keep = self
                .remove(VariationFinding::KeepCapabilities {}, &field)
                .losing(Loss::Capabilities {});
            self.found(VariationFinding::Capabilities { container: self.member.name() }, field)
                .remedy(keep)
        })
    }

    fn profile(&self) -> Option<Verdict> {
        let (profile, name) = if self.cures(&|it| it.seccomp = SecurityProfile::Unconfined) {
            ("seccomp", "seccompProfile")
        } else if self.cures(&|it| it.apparmor = SecurityProfile::Unconfined) {
            ("AppArmor", "appArmorProfile")
        } else {
            return None;
        };

        let finding = VariationFinding::Profile { container: self.member.name(), profile };
        let variation = self.found(finding, security_field(self.member, name));
        Some(variation.remedy(Remedy::advice(VariationFinding::CorrectProfile {})))
    }

    fn service_links(&self) -> Option<Verdict> {
        if !self.cures(&|config| config.service_env = ServiceVariables::default()) {
            return None;
        }

        let links = &self.stage.config.service_env;
        let mut names = self.mentioned_names().into_iter();
        let named = names.find_map(|name| Some(format!("{name}={}", links.get(&name)?)));
        let variable = named.unwrap_or_else(|| "NAME_PORT=tcp://…".to_owned());

        // Only a Pod gets the default of this field, so a neighbour leads to the template.
        let neighbour =
            field_of(self.member.site.pod, "/spec/dnsPolicy").source(self.member.cluster());
        let field = Field::new(
            &neighbour.object,
            neighbour.pointer.replace("dnsPolicy", "enableServiceLinks"),
        );
        let remedy = self.set(VariationFinding::DisableLinks {}, &field, json!(false));
        let finding = VariationFinding::ServiceLinks { container: self.member.name(), variable };
        Some(self.found(finding, field).remedy(remedy))
    }

    /// Words that look like variables, in what the image requires, the log and the command.
    fn mentioned_names(&self) -> Vec<String> {
        let programs = self.instance.image.spec.programs.iter();
        let required = programs.flat_map(|it| &it.requires_env).flat_map(|it| &it.any_of);
        let log = self.instance.log.lines().rev().take(20).map(|line| &*line.text);
        let lines: Vec<&str> = log.collect();
        let texts = lines.into_iter().rev().chain(self.instance.argv.iter().map(String::as_str));
        let words = texts.flat_map(|text| text.split(|ch: char| !is_name_char(ch)));

        let mut names: Vec<String> = Vec::new();
        for word in required.map(String::as_str).chain(words) {
            let is_name = word.len() > 2
                && word.starts_with(|ch: char| ch.is_ascii_uppercase())
                && !word.contains(|ch: char| ch.is_ascii_lowercase());
            if is_name && names.len() < 2 * TRIES_MAX && !names.iter().any(|known| known == word) {
                names.push(word.to_owned());
            }
        }
        names
    }

    fn missing_variable(&self) -> Option<Verdict> {
        let mut unset = self.mentioned_names();
        unset.retain(|name| self.instance.env.get(name).is_none_or(String::is_empty));
        unset.truncate(TRIES_MAX);
        let assign = |config: &mut ContainerConfig, name: &String| {
            config.env.push((name.clone(), PLACEHOLDER.to_owned()));
        };

        // If it needs several, the first is one without which the others are not enough.
        let with_all_but = |left_out: Option<&String>| {
            let names = || unset.iter().filter(|name| Some(*name) != left_out);
            self.cures(&|config| names().for_each(|name| assign(config, name)))
        };
        let variable =
            unset.iter().find(|name| self.cures(&|config| assign(config, name))).or_else(|| {
                unset.iter().find(|name| !with_all_but(Some(name)) && with_all_but(None))
            })?;
        Some(variables::unset_variable(self.member, self.instance, variable, Proof::Needed))
    }

    fn variable(&self) -> Option<Verdict> {
        let mut all = references::variables(self.member).into_iter().take(TRIES_MAX);
        let culprit =
            all.find(|it| self.cures(&|config| config.env.retain(|(name, _)| *name != it.name)))?;

        let container = self.member.name();
        let variable = culprit.name.clone();
        let advice = VariationFinding::CorrectValue { variable: variable.clone() };
        let Some(entry) =
            culprit.field.pointer.strip_suffix("/value").filter(|_| culprit.is_in_pod())
        else {
            let object = culprit.field.object.clone();
            let finding = VariationFinding::BadSource { container, variable, object };
            return Some(self.found(finding, culprit.field).remedy(Remedy::advice(advice)));
        };

        let remedy = self.remove(advice, &field_of(self.member.site.pod, entry));
        let value = one_line(&culprit.value);
        let finding = VariationFinding::BadVariable { container, variable, value };
        Some(self.found(finding, culprit.field).remedy(remedy))
    }

    fn swapped_mounts(&self) -> Option<Verdict> {
        let mounts = self.member.spec.volume_mounts.as_deref()?;
        let written = settings::volumes(self.member).iter().filter(|it| it.mount.is_some()).count();
        let count = written.min(TRIES_MAX / 2);

        // A program that complains of a mounted file has found it, and a swap would only hide it.
        let errors = complaint::last_errors(self.instance);
        let mut files =
            settings::all(self.member).into_iter().filter(|it| it.name.starts_with('/'));
        if files.any(|file| errors.iter().any(|line| line.contains(&file.name))) {
            return None;
        }

        let mut pairs = (0..count).flat_map(|one| (0..one).map(move |other| (other, one)));
        let (one, other) = pairs.find(|(one, other)| {
            let paths = [&mounts[*one].mount_path, &mounts[*other].mount_path];
            self.cures(&|config| {
                for mount in &mut config.mounts {
                    let own = paths.iter().position(|path| **path == mount.path);
                    mount.path = own.map_or(&mount.path, |own| paths[1 - own]).clone();
                }
            })
        })?;

        let list = self.member.field("/volumeMounts");
        let mut written = list.source(self.member.cluster()).value(self.member.cluster())?;
        written.get(other)?;
        written[one]["mountPath"] = json!(mounts[other].mount_path);
        written[other]["mountPath"] = json!(mounts[one].mount_path);

        let [first, second] = [one, other].map(|index| mounts[index].name.clone());
        let finding =
            VariationFinding::Swapped { container: self.member.name(), one: first, other: second };
        let remedy = self.set(VariationFinding::Swap {}, &list, written);
        Some(self.found(finding, list.child(&one.to_string()).child("mountPath")).remedy(remedy))
    }

    fn mount(&self) -> Option<Verdict> {
        let mounts = self.member.spec.volume_mounts.iter().flatten().enumerate();
        mounts.take(TRIES_MAX).find_map(|(index, mount)| {
            let path = &mount.mount_path;
            let field = self.member.field(&format!("/volumeMounts/{index}"));
            let container = self.member.name();

            let writable = |config: &mut ContainerConfig| {
                let own = config.mounts.iter_mut().filter(|it| it.path == *path);
                own.for_each(|it| it.read_only = false);
            };
            if mount.read_only == Some(true) && self.cures(&writable) {
                let field = field.child("readOnly");
                let remedy = self.remove(VariationFinding::AllowWriting {}, &field);
                let finding = VariationFinding::ReadOnlyMount { container, path: path.clone() };
                return Some(self.found(finding, field).remedy(remedy));
            }

            self.cures(&|config| config.mounts.retain(|it| it.path != *path))
                .then(|| self.bad_mount(&mount.name, path, field))
        })
    }

    /// A new disk has `lost+found`, and PostgreSQL wants an empty folder. Source: the image's
    /// documentation of `PGDATA`.
    fn with_data_folder(&self, verdict: Verdict) -> Verdict {
        let mut mounts = self.member.spec.volume_mounts.iter().flatten();
        let folder = self
            .instance
            .env
            .get("PGDATA")
            .filter(|it| mounts.any(|mount| mount.mount_path == **it));
        let Some(folder) = folder else { return verdict };

        let value = format!("{folder}/pgdata");
        let advice = VariationFinding::UseSubfolder { folder: value.clone() };
        let remedy = self.set(
            advice,
            &self.member.field("/env/-"),
            json!({"name": "PGDATA", "value": value}),
        );
        verdict
            .without_remedies()
            .or_at(self.member.cluster(), &self.member.field("/env"))
            .remedy(remedy)
    }

    fn is_refused_as_data_folder(&self, path: &str) -> bool {
        self.instance.env.get("PGDATA").is_some_and(|folder| folder == path)
            && self.instance.log.lines().any(|line| line.text.contains("lost+found"))
    }

    /// A volume either brings bad files, or hides good ones.
    fn bad_mount(&self, volume: &str, path: &str, field: Field) -> Verdict {
        let container = self.member.name();
        let path = path.to_owned();
        let Some(object) = source_of(self.member, volume) else {
            let volume = volume.to_owned();
            let obstacle =
                if self.is_refused_as_data_folder(&path) { "lost-found" } else { "unknown" };
            let finding = VariationFinding::BadMount { container, volume, path, obstacle };
            let advice = Remedy::advice(VariationFinding::CorrectMount {});
            let verdict = self.found(finding, field.child("mountPath")).remedy(advice);
            return self.with_data_folder(verdict);
        };

        let finding = VariationFinding::BadFiles { container, object: object.clone(), path };
        in_files(self.member, finding, object)
    }
}

/// A ConfigMap or a Secret of whose files the last line of the log speaks.
pub(super) fn named_in_log(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let line = &instance.log.lines().next_back()?.text;
    member.spec.volume_mounts.iter().flatten().find_map(|mount| {
        let path = Some(mount.mount_path.clone()).filter(|path| line.contains(path.as_str()))?;
        let object = source_of(member, &mount.name)?;
        let finding =
            VariationFinding::Named { container: member.name(), object: object.clone(), path };
        Some(in_files(member, finding, object))
    })
}

/// The ConfigMap or the Secret that a volume is made of.
fn source_of(member: Member<'_>, name: &str) -> Option<ObjectKey> {
    let mut volumes = member.site.pod.spec.volumes.iter().flatten().enumerate();
    let (index, volume) = volumes.find(|(_, it)| it.name == name && it.projected.is_none())?;
    Some(references::of_volume(member.site, index, volume).pop()?.object)
}

fn in_files(member: Member<'_>, finding: VariationFinding, object: ObjectKey) -> Verdict {
    let data = Field::new(&object, "/data");
    let keys = member.cluster().object(&object).map(|it| references::keys_of(&it));
    let field = match keys.as_deref() {
        Some([only]) => data.child(only),
        _ => data,
    };

    Verdict::unwell(finding)
        .at_field(field)
        .remedy(Remedy::advice(VariationFinding::CorrectFiles { object }))
}

/// Adds the folders of the image in which an entry is new or has changed.
fn add_written(path: &str, folder: &Directory, image: &Directory, found: &mut Vec<String>) {
    if folder.is_same_as(image) {
        return;
    }

    let mut is_written = false;
    for (name, node) in folder.iter() {
        match (node, image.entry(name)) {
            (Node::Directory(inner), Some(Node::Directory(before))) => {
                add_written(&format!("{path}/{name}"), inner, before, found);
            }
            (node, before) => is_written |= before != Some(node),
        }
    }
    if is_written {
        found.push(if path.is_empty() { "/" } else { path }.to_owned());
    }
}

fn is_name_char(ch: char) -> bool {
    ch.is_ascii_alphanumeric() || ch == '_'
}

/// A field of the container's security context, or of the Pod's if only that has it.
pub(super) fn security_field(member: Member<'_>, name: &str) -> Field {
    let own = member.field("/securityContext").child(name);
    let of_pod = field_of(member.site.pod, "/spec/securityContext").child(name);
    let is_inherited =
        own.value(member.cluster()).is_none() && of_pod.value(member.cluster()).is_some();
    if is_inherited { of_pod } else { own }
}
