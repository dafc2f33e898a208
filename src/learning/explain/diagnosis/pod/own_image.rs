//! An image that was built on the workstation: not pushed, or pushed again under its old tag.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_cluster::workstation::LocalImage;
use podlab_machine::image::{OWN_REGISTRY, Reference};
use podlab_model::Kind;
use serde_json::json;

use super::site::{Member, Site};
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{kubectl, workload_of};
use crate::diagnosis::message::{Message, findings};
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Health, field_command, origin};

findings! {
    enum OwnImageFinding {
        "image-not-pushed" => NotPushed { image: String, tool: &'static str },
        "image-only-local" => OnlyLocal { image: String, local: String, tool: &'static str },
        "image-rebuilt" => Rebuilt { image: String, tool: &'static str },
        "image-tag-cached" => Cached { container: String, image: String, node: Arc<str> },
        "image-tag-moved" => Moved { container: String, image: String },
        "push-image" => Push {},
        "push-and-use-image" => PushAndUse { image: String },
        "pull-always" => PullAlways {},
        "use-new-tag" => NewTag {},
        "replace-old-pods" => ReplacePods {},
        "copy-executable" => CopyExecutable {},
        "origin-dockerfile" => InDockerfile { file: String, line: usize, text: String },
        "origin-dockerfile-lacks" => NotInDockerfile { file: String, instruction: &'static str, word: String },
        "add-image-user" => AddUser {},
        "image-user-unknown" => UnknownUser { container: String, image: String, user: String },
    }
}

/// The newest image on the workstation that was probably meant, and first that of this very name.
fn local_like(cluster: &Cluster, wanted: &Reference) -> Option<LocalImage> {
    let alike = cluster.workstation().images_like(wanted).into_iter();
    alike.max_by_key(|local| (local.reference == *wanted, local.created))
}

/// For an image that no registry has; `None` unless the workstation has it.
pub(super) fn not_pushed(member: Member<'_>, field: &Field, wanted: &Reference) -> Option<Verdict> {
    let cluster = member.cluster();
    let LocalImage { tool, name, reference, .. } = local_like(cluster, wanted)?;
    let tool = tool.name();
    let image = field.value(cluster)?.as_str()?.to_owned();

    if reference == *wanted && wanted.registry == OWN_REGISTRY {
        let push = Remedy::commands(OwnImageFinding::Push {}, format!("{tool} push {name}"));
        return Some(Verdict::unwell(OwnImageFinding::NotPushed { image, tool }).remedy(push));
    }

    let pushed = if wanted.registry == OWN_REGISTRY {
        wanted.clone()
    } else if reference.registry == OWN_REGISTRY {
        reference.clone()
    } else {
        let repository = wanted.repository.rsplit('/').next()?.to_owned();
        Reference { registry: OWN_REGISTRY.to_owned(), repository, ..wanted.clone() }
    };

    let mut commands = Vec::new();
    commands.extend((pushed != reference).then(|| format!("{tool} tag {name} {pushed}")));
    commands.push(format!("{tool} push {pushed}"));
    if pushed != *wanted {
        commands.extend(field_command::command(cluster, field, Some(&json!(pushed.to_string()))));
    }

    let advice = OwnImageFinding::PushAndUse { image: pushed.to_string() };
    let verdict = Verdict::unwell(OwnImageFinding::OnlyLocal { image, local: name, tool });
    Some(verdict.at_field(field.clone()).remedy(Remedy::commands(advice, commands.join("\n"))))
}

/// The image of a container, if it is in the registry that takes pushes.
fn own_reference(member: Member<'_>) -> Option<Reference> {
    let image = member.spec.image.as_deref().filter(|image| image.starts_with(OWN_REGISTRY))?;
    Reference::parse(image).ok()
}

/// For a container whose tag stands for another image by now.
fn outdated(member: Member<'_>) -> Option<Verdict> {
    let reference = own_reference(member)?;
    let machine = member.site.machine();
    let latest = machine.catalogue().get(&reference)?;
    let own = &member.current()?.image;
    // While a new image is pulled, the old one is no news.
    if own.reference != reference || own.info.id == latest.info.id || member.step().is_some() {
        return None;
    }

    let cluster = member.cluster();
    let container = member.name();
    let image = reference.to_string();
    let policy = member.field("/imagePullPolicy");
    let cached = machine.image_status(&image).ok().flatten();

    if policy.value(cluster) != Some(json!("Always"))
        && cached.is_some_and(|it| it.id != latest.info.id)
    {
        let node = Arc::clone(&member.site.node.name);
        let always = Remedy::set(OwnImageFinding::PullAlways {}, cluster, &policy, json!("Always"));
        let verdict = Verdict::unwell(OwnImageFinding::Cached { container, image, node });
        return Some(
            verdict
                .at_field(policy)
                .remedy(always)
                .remedy(Remedy::advice(OwnImageFinding::NewTag {})),
        );
    }

    let workload = workload_of(cluster, &member.site.key());
    let remedy = match workload.kind {
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet => {
            Remedy::commands(OwnImageFinding::ReplacePods {}, kubectl("rollout restart", &workload))
        }
        _ => Remedy::advice(OwnImageFinding::ReplacePods {}),
    };
    Some(Verdict::unwell(OwnImageFinding::Moved { container, image }).remedy(remedy))
}

/// A note for an image that has been built again, but not pushed again.
fn rebuilt(member: Member<'_>) -> Option<Message> {
    let reference = own_reference(member)?;
    let pushed = member.site.machine().catalogue().get(&reference)?;
    let mut all = member.cluster().workstation().images_like(&reference);
    // With two tools, the one that has not pushed may just be behind.
    let pushed_at = all.iter().find(|it| *it.id == *pushed.info.id).map(|it| it.created);
    all.retain(|local| local.reference == reference && Some(local.created) >= pushed_at);

    let newest = all.iter().max_by_key(|local| local.created)?;
    let image = reference.to_string();
    (*newest.id != *pushed.info.id)
        .then(|| OwnImageFinding::Rebuilt { image, tool: newest.tool.name() }.into())
}

/// Adds to the verdict on a Pod that it does not run what was built last.
pub(super) fn with_old_images(site: Site<'_>, verdict: Verdict) -> Verdict {
    let verdict = match (site.members().find_map(outdated), verdict.health) {
        (Some(old), Health::Healthy) => old.minor(),
        // The new image has probably been made to cure just this.
        (Some(old), Health::Unwell) => {
            let remedies = [old.remedies, verdict.remedies].concat();
            Verdict { remedies, ..verdict }.note(old.finding)
        }
        _ => verdict,
    };
    verdict.note_if(site.members().find_map(rebuilt))
}

/// A note for a workload whose image has been built again, but not pushed again.
pub(super) fn rebuilt_in(site: Site<'_>) -> Option<Message> {
    site.members().find_map(rebuilt)
}

/// The Dockerfile of an image that was built on the workstation: the only one there, or that in a
/// folder which is named like the image.
fn dockerfile(member: Member<'_>) -> Option<origin::HomeFile> {
    let reference = own_reference(member)?;
    local_like(member.cluster(), &reference).filter(|local| local.reference == reference)?;

    let mut all = origin::home_files(member.cluster(), &|name| {
        matches!(name, "Dockerfile" | "Containerfile")
    });
    let name = reference.repository.rsplit('/').next()?;
    if all.len() > 1 {
        all.retain(|file| file.path.rsplit('/').nth(1) == Some(name));
    }
    all.pop()
}

fn line_with(file: &origin::HomeFile, is_wanted: &dyn Fn(&str) -> bool) -> Option<Message> {
    let (index, text) = file.text.lines().enumerate().filter(|(_, line)| is_wanted(line)).last()?;
    let text = text.trim().to_owned();
    Some(OwnImageFinding::InDockerfile { file: file.path.clone(), line: index + 1, text }.into())
}

/// A note with the line of the image's Dockerfile that has this word.
pub(super) fn in_dockerfile_if_there(member: Member<'_>, word: &str) -> Option<Message> {
    line_with(&dockerfile(member)?, &|line| super::settings::position_of(line, word).is_some())
}

/// A note with the instruction of the image's Dockerfile that is about `word`, or that says that it
/// has none. An empty word stands for any.
pub(super) fn in_dockerfile(
    member: Member<'_>,
    instructions: &[&'static str],
    word: &str,
) -> Option<Message> {
    let file = dockerfile(member)?;
    let name = word.rsplit('/').next().unwrap_or(word);
    let is_about =
        |line: &str| instructions.iter().any(|it| line.starts_with(it)) && line.contains(name);
    let lacks = OwnImageFinding::NotInDockerfile {
        file: file.path.clone(),
        instruction: instructions[0],
        word: word.to_owned(),
    };
    line_with(&file, &is_about).or(Some(lacks.into()))
}

/// Advice for a command that may not be executed, if the image is the learner's own.
pub(super) fn make_executable(member: Member<'_>) -> Option<Remedy> {
    own_reference(member).map(|_| Remedy::advice(OwnImageFinding::CopyExecutable {}))
}

/// For a container that cannot be created.
pub(super) fn unknown_user(member: Member<'_>) -> Option<Verdict> {
    let reference = own_reference(member)?;
    let machine = member.site.machine();
    let message = &member.slot.reason.as_ref()?.message;
    if !message.ends_with("no users found") {
        return None;
    }

    let image = reference.to_string();
    let user = machine.image_status(&image).ok()??.user.to_string();
    let finding = OwnImageFinding::UnknownUser { container: member.name(), image, user };
    let verdict = Verdict::unwell(finding).at_field(member.field("/image"));
    Some(verdict.remedy(Remedy::advice(OwnImageFinding::AddUser {})))
}
