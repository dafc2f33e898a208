//! A container that the kubelet cannot configure or create, or whose postStart hook fails.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::kernel::Container as Instance;
use podlab_machine::{ContainerConfig, SecurityProfile};
use serde_json::{Value, json};

use super::image::in_catalogue;
use super::site::{Member, last_words, one_line};
use super::variation::security_field;
use super::{guess, own_image, references};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum CreationFinding {
        "image-runs-as-root" => ImageIsRoot { container: String, image: String },
        "user-is-root" => UserIsRoot { container: String },
        "image-user-is-a-name" => NamedUser { container: String, image: String, user: String },
        "missing-profile" => Profile {
            container: String,
            kind: &'static str,
            profile: String,
            node: Arc<str>,
        },
        "container-has-no-command" => NoCommand { container: String, image: String },
        "container-not-created" => NotCreated { container: String, message: String },
        "container-is-retried" => Retried { container: String, message: String },
        "post-start-fails" => HookFails { container: String, message: String },
        "post-start-runs" => HookRuns { container: String, time: SimDuration },
        "run-as-user" => RunAs { user: u32 },
        "install-profile" => InstallProfile {},
        "correct-hook" => CorrectHook {},
    }
}

/// The user that is proposed for an image that has none but root.
const SOME_USER: u32 = 1000;
/// A hook that takes longer than this is taken to hang.
const HOOK_MAX: SimDuration = SimDuration::from_secs(60);

pub(super) fn examine(member: Member<'_>) -> Option<Verdict> {
    let waiting = member.slot.reason.as_ref()?;
    let container = member.name();
    let message = one_line(&waiting.message);

    match waiting.reason {
        "CreateContainerConfigError" => {
            let references = references::of_environment(member);
            let verdict = references::first_broken(member.cluster(), &references)
                .or_else(|| root_user(member));
            Some(verdict.unwrap_or_else(|| other_configuration(member, message)))
        }
        "CreateContainerError" => Some(
            missing_profile(member)
                .or_else(|| own_image::unknown_user(member))
                .or_else(|| without_command(member))
                .unwrap_or(Verdict::unwell(CreationFinding::NotCreated { container, message })),
        ),
        "PostStartHookError" => Some(hook_fails(member, message)),
        _ => None,
    }
}

/// Neither the image nor the spec says what to run.
fn without_command(member: Member<'_>) -> Option<Verdict> {
    let image = member.spec.image.clone()?;
    let spec = &in_catalogue(member, &image)?.spec;
    let is_written = member.spec.command.is_some() || member.spec.args.is_some();
    (!is_written && spec.entrypoint.is_empty() && spec.cmd.is_empty()).then(|| {
        let dockerfile = own_image::in_dockerfile(member, &["CMD", "ENTRYPOINT"], "");
        let root = member.field(if dockerfile.is_some() { "/image" } else { "/command" });
        Verdict::unwell(CreationFinding::NoCommand { container: member.name(), image })
            .note_if(dockerfile)
            .at_field(root)
    })
}

/// What the kubelet has complained of may have been put right since.
fn other_configuration(member: Member<'_>, message: String) -> Verdict {
    let container = member.name();
    let mut mounts = member.spec.volume_mounts.iter().flatten();
    if let Some(index) = mounts.position(|mount| mount.sub_path_expr.is_some()) {
        return Verdict::unwell(CreationFinding::NotCreated { container, message })
            .at_field(member.field(&format!("/volumeMounts/{index}/subPathExpr")));
    }

    if references::of_environment(member).is_empty() {
        Verdict::unwell(CreationFinding::NotCreated { container, message })
    } else {
        Verdict::progressing(CreationFinding::Retried { container, message })
    }
}

/// Source: `verifyRunAsNonRoot` in `pkg/kubelet/kuberuntime/security_context_others.go`.
fn root_user(member: Member<'_>) -> Option<Verdict> {
    let cluster = member.cluster();
    let non_root = security_field(member, "runAsNonRoot");
    non_root.value(cluster).filter(|value| *value == Value::Bool(true))?;

    let container = member.name();
    let user_field = security_field(member, "runAsUser");
    let run_as =
        |user| Remedy::set(CreationFinding::RunAs { user }, cluster, &user_field, json!(user));
    if let Some(user) = user_field.value(cluster) {
        let verdict = Verdict::unwell(CreationFinding::UserIsRoot { container });
        return (user == 0).then(|| verdict.remedy(run_as(SOME_USER)).at_field(user_field.clone()));
    }

    let image = member.spec.image.clone()?;
    let found = in_catalogue(member, &image)?;
    let user = found.info.user.split(':').next().unwrap_or_default().to_owned();
    if found.user == 0 {
        let verdict = Verdict::unwell(CreationFinding::ImageIsRoot { container, image });
        let dockerfile = own_image::in_dockerfile(member, &["USER"], "");
        let root = if dockerfile.is_some() { member.field("/image") } else { user_field.clone() };
        return Some(verdict.at_field(root).note_if(dockerfile).remedy(run_as(SOME_USER)));
    }

    user.parse::<u32>().is_err().then(|| {
        let verdict = Verdict::unwell(CreationFinding::NamedUser { container, image, user });
        verdict.at_field(user_field.clone()).remedy(run_as(found.user))
    })
}

/// The runtime refuses a container only for a profile that it cannot load.
fn missing_profile(member: Member<'_>) -> Option<Verdict> {
    let profiles = [("seccomp", "seccompProfile"), ("AppArmor", "appArmorProfile")];
    profiles.into_iter().find_map(|(kind, name)| {
        let field = security_field(member, name).child("localhostProfile");
        let profile = field.value(member.cluster())?.as_str()?.to_owned();
        if can_load(member, kind, &profile) {
            return None;
        }

        let node = member.site.node.name.clone();
        let finding = CreationFinding::Profile { container: member.name(), kind, profile, node };
        let verdict = Verdict::unwell(finding).at_field(field);
        Some(verdict.remedy(Remedy::advice(CreationFinding::InstallProfile {})))
    })
}

/// Asks the runtime of a copy of the machine.
fn can_load(member: Member<'_>, kind: &str, profile: &str) -> bool {
    let Some(sandbox) = member.site.worker.sandbox else { return true };
    let mut config = ContainerConfig {
        image: member.spec.image.as_deref().unwrap_or_default().into(),
        command: vec!["true".to_owned()],
        ..Default::default()
    };
    let place = if kind == "seccomp" { &mut config.seccomp } else { &mut config.apparmor };
    *place = SecurityProfile::Localhost(profile.into());

    let now = member.cluster().now();
    let mut machine = member.site.machine().clone();
    machine.create_container(now, sandbox.id, config, CauseId::NONE).is_ok()
}

pub(super) fn hook_fails(member: Member<'_>, message: String) -> Verdict {
    Verdict::unwell(CreationFinding::HookFails { container: member.name(), message })
        .guessing(member.current().and_then(|instance| guess::of_program(member, instance)))
        .at_field(member.field("/lifecycle/postStart"))
        .remedy(Remedy::advice(CreationFinding::CorrectHook {}))
}

pub(super) fn hook_runs(member: Member<'_>, instance: &Instance) -> Verdict {
    let time = member.lifetime(instance);
    let finding = CreationFinding::HookRuns { container: member.name(), time };
    if time < HOOK_MAX {
        return Verdict::progressing(finding);
    }

    Verdict::unwell(finding)
        .note_if(last_words(instance))
        .at_field(member.field("/lifecycle/postStart"))
        .remedy(Remedy::advice(CreationFinding::CorrectHook {}))
}
