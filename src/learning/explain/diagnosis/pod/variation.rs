//! Finds the setting that breaks a container, by starting it again without one after the other.

use podlab_engine::SimDuration;
use podlab_machine::fs::{Directory, Node};
use podlab_machine::kernel::Container as Instance;
use podlab_machine::{ContainerConfig, Privileges, SecurityProfile, ServiceVariables};
use podlab_model::ObjectKey;
use podlab_model::suggest::closest;
use serde_json::{Value, json};

use super::references::{self, PLACEHOLDER};
use super::rehearsal::{Rehearsal, Stage};
use super::site::{Member, field_of, one_line};
use crate::diagnosis::field::Field;
use crate::diagnosis::message::{Message, findings};
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum VariationFinding {
        "needs-writable-root" => WritableRoot { container: String },
        "needs-other-user" => OtherUser { container: String, user: u32, own: u32 },
        "needs-capabilities" => Capabilities { container: String },
        "blocked-by-profile" => Profile { container: String, profile: &'static str },
        "confused-by-service-links" => ServiceLinks { container: String, variable: String },
        "needs-variable" => NeedsVariable { container: String, variable: String },
        "bad-variable" => BadVariable { container: String, variable: String, value: String },
        "bad-variable-source" => BadSource {
            container: String,
            variable: String,
            object: ObjectKey,
        },
        "bad-mount" => BadMount { container: String, volume: String, path: String },
        "bad-mount-source" => BadFiles { container: String, object: ObjectKey, path: String },
        "complains-of-mount" => Named { container: String, object: ObjectKey, path: String },
        "read-only-mount" => ReadOnlyMount { container: String, path: String },
        "near-variable" => NearVariable { variable: String },
        "mount-empty-dirs" => MountEmptyDirs { folders: Vec<String> },
        "allow-writing" => AllowWriting {},
        "prepare-for-user" => PrepareForUser { user: u32 },
        "run-as-image-user" => RunAsImageUser {},
        "keep-capabilities" => KeepCapabilities {},
        "correct-profile" => CorrectProfile {},
        "disable-service-links" => DisableLinks {},
        "set-variable" => SetVariable { variable: String },
        "rename-variable" => RenameVariable { variable: String },
        "correct-variable" => CorrectVariable { variable: String },
        "correct-files" => CorrectFiles { object: ObjectKey },
        "correct-mount" => CorrectMount {},
    }
}

/// Of variables, and of mounts, only this many are tried.
const TRIES_MAX: usize = 8;

/// A setting without which the container is well.
pub(super) struct Variation {
    pod: ObjectKey,
    finding: Message,
    note: Option<Message>,
    field: Field,
    remedies: Vec<Remedy>,
}

impl Variation {
    /// Makes it the cause of what a verdict has found.
    pub(super) fn add_to(self, verdict: Verdict) -> Verdict {
        let verdict = verdict.then(Subject::Object(self.pod), self.finding).note_if(self.note);
        self.remedies.into_iter().fold(verdict.at_field(self.field), Verdict::remedy)
    }

    fn remedy(mut self, remedy: Remedy) -> Self {
        self.remedies.push(remedy);
        self
    }
}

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
) -> Option<Variation> {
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
        .or_else(|| search.variable())
        .or_else(|| search.mount())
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

    fn found(&self, finding: VariationFinding, field: Field) -> Variation {
        let pod = self.member.site.key();
        Variation { pod, finding: finding.into(), note: None, field, remedies: Vec::new() }
    }

    fn set(&self, advice: VariationFinding, field: &Field, value: Value) -> Remedy {
        Remedy::set(advice, self.member.cluster(), field, value)
    }

    fn remove(&self, advice: VariationFinding, field: &Field) -> Remedy {
        Remedy::remove(advice, self.member.cluster(), field)
    }

    fn read_only_root(&self) -> Option<Variation> {
        self.cures(&|config| config.read_only_root = false).then(|| {
            let field = self.member.field("/securityContext/readOnlyRootFilesystem");
            let allow = self.set(VariationFinding::AllowWriting {}, &field, json!(false));
            self.found(VariationFinding::WritableRoot { container: self.member.name() }, field)
                .remedy(Remedy::advice(VariationFinding::MountEmptyDirs {
                    folders: self.written_folders(),
                }))
                .remedy(allow)
        })
    }

    /// Where it writes in its first seconds if it may.
    fn written_folders(&self) -> Vec<String> {
        let config = ContainerConfig { read_only_root: false, ..self.stage.config.clone() };
        let span = self.member.lifetime(self.instance) + SimDuration::from_secs(1);
        let mut folders = Vec::new();
        if let Some(run) = self.stage.start_with(config).map(|it| it.run_for(span)) {
            add_written("", &run.instance().root, &run.instance().image.root, &mut folders);
        }
        folders
    }

    fn user(&self) -> Option<Variation> {
        self.cures(&|config| config.user = None).then(|| {
            let user = self.instance.user();
            let own = self.instance.image.user;
            let field = security_field(self.member, "runAsUser");
            let finding = VariationFinding::OtherUser { container: self.member.name(), user, own };
            let variation = self
                .found(finding, field.clone())
                .remedy(Remedy::advice(VariationFinding::PrepareForUser { user }));

            let non_root = security_field(self.member, "runAsNonRoot").value(self.member.cluster());
            if own == 0 && non_root == Some(json!(true)) {
                return variation;
            }
            variation.remedy(self.remove(VariationFinding::RunAsImageUser {}, &field))
        })
    }

    fn capabilities(&self) -> Option<Variation> {
        let usual = Privileges::default().capabilities;
        self.cures(&|config| config.privileges.capabilities |= usual).then(|| {
            let field = self.member.field("/securityContext/capabilities/drop");
            let keep = self.remove(VariationFinding::KeepCapabilities {}, &field);
            self.found(VariationFinding::Capabilities { container: self.member.name() }, field)
                .remedy(keep)
        })
    }

    fn profile(&self) -> Option<Variation> {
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

    fn service_links(&self) -> Option<Variation> {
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

    fn missing_variable(&self) -> Option<Variation> {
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
        Some(self.needs(variable))
    }

    fn needs(&self, variable: &str) -> Variation {
        let member = self.member;
        let finding = VariationFinding::NeedsVariable {
            container: member.name(),
            variable: variable.to_owned(),
        };
        let own = member.spec.env.as_deref().unwrap_or_default();
        let near = closest(variable, own.iter().map(|it| it.name.as_str()));

        let Some(index) = own.iter().position(|it| Some(it.name.as_str()) == near) else {
            let entry = json!({"name": variable, "value": PLACEHOLDER});
            let advice = VariationFinding::SetVariable { variable: variable.to_owned() };
            let remedy = self.set(advice, &member.field("/env/-"), entry);
            return self.found(finding, member.field("/env")).remedy(remedy);
        };

        // It is there, but empty: its optional source may be missing.
        let entry = member.field(&format!("/env/{index}"));
        if own[index].name == variable {
            let advice = VariationFinding::CorrectVariable { variable: variable.to_owned() };
            return self.found(finding, entry).remedy(Remedy::advice(advice));
        }

        let field = entry.child("name");
        let advice = VariationFinding::RenameVariable { variable: variable.to_owned() };
        let remedy = self.set(advice, &field, json!(variable));
        let note = VariationFinding::NearVariable { variable: own[index].name.clone() };
        Variation { note: Some(note.into()), ..self.found(finding, field).remedy(remedy) }
    }

    fn variable(&self) -> Option<Variation> {
        let mut all = references::variables(self.member).into_iter().take(TRIES_MAX);
        let culprit =
            all.find(|it| self.cures(&|config| config.env.retain(|(name, _)| *name != it.name)))?;

        let container = self.member.name();
        let variable = culprit.name.clone();
        let advice = VariationFinding::CorrectVariable { variable: variable.clone() };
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

    fn mount(&self) -> Option<Variation> {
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

    /// A volume either brings bad files, or hides good ones.
    fn bad_mount(&self, volume: &str, path: &str, field: Field) -> Variation {
        let container = self.member.name();
        let path = path.to_owned();
        let Some(object) = source_of(self.member, volume) else {
            let finding = VariationFinding::BadMount { container, volume: volume.to_owned(), path };
            let advice = Remedy::advice(VariationFinding::CorrectMount {});
            return self.found(finding, field.child("mountPath")).remedy(advice);
        };

        let finding = VariationFinding::BadFiles { container, object: object.clone(), path };
        in_files(self.member, finding, object)
    }
}

/// A ConfigMap or a Secret of whose files the last line of the log speaks.
pub(super) fn named_in_log(member: Member<'_>, instance: &Instance) -> Option<Variation> {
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

fn in_files(member: Member<'_>, finding: VariationFinding, object: ObjectKey) -> Variation {
    let data = Field::new(&object, "/data");
    let keys = member.cluster().object(&object).map(|it| references::keys_of(&it));
    let field = match keys.as_deref() {
        Some([only]) => data.child(only),
        _ => data,
    };

    let remedies = vec![Remedy::advice(VariationFinding::CorrectFiles { object })];
    Variation { pod: member.site.key(), finding: finding.into(), note: None, field, remedies }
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
