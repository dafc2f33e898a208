//! A command that is not there, may not be executed, or does not stay as the image's own does.

use podlab_engine::SimDuration;
use podlab_machine::fs::{Errno, Node, path};
use podlab_machine::kernel::Container as Instance;
use podlab_machine::{ContainerConfig, Exit};
use podlab_model::core::VolumeMount;
use podlab_model::suggest::closest;
use serde_json::json;

use super::guess::{self, Aspect};
use super::rehearsal::Stage;
use super::site::{Member, field_of, one_line};
use crate::diagnosis::field::Field;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum CommandFinding {
        "command-not-found" => NotFound { container: String, command: String, image: String },
        "command-is-a-line" => WholeLine { container: String, command: String },
        "command-is-hidden" => Hidden { container: String, command: String, path: String },
        "command-not-in-volume" => NotInVolume {
            container: String,
            command: String,
            volume: String,
        },
        "command-not-executable" => NotExecutable { container: String, command: String },
        "command-cannot-start" => CannotStart { container: String, message: String },
        "command-is-an-option" => IsOption { container: String, command: String },
        "command-leaves-foreground" => Leaves { container: String, command: String, own: String },
        "command-lacks-interpreter" => NoInterpreter { container: String, command: String },
        "change-interpreter" => ChangeInterpreter {},
        "keep-entrypoint" => KeepEntrypoint {},
        "stay-in-foreground" => StayInForeground {},
        "use-command" => UseCommand { command: String },
        "run-in-shell" => RunInShell {},
        "split-command" => Split {},
        "use-image-command" => UseImageCommand {},
        "mount-elsewhere" => MountElsewhere {},
        "make-executable" => MakeExecutable {},
    }
}

pub(super) fn examine(member: Member<'_>, instance: &Instance, exit: &Exit) -> Verdict {
    let program = instance.argv.first().map_or("", String::as_str);
    let container = member.name();
    let command = one_line(program);
    let field = match (&member.spec.command, &member.spec.args) {
        (Some(_), _) => member.field("/command"),
        _ => member.program_field(),
    };

    // The real image has this program, so the manifest is not to blame.
    if let Some(at) = exit.message.find("podlab: ") {
        let message = one_line(exit.message[at..].trim_end_matches(": unknown"));
        return Verdict::unwell(CommandFinding::CannotStart { container, message })
            .guessing(guess::about(member, Aspect::Program))
            .at_field(field);
    }

    if let Some(verdict) = super::sub_path::left_out(member, instance) {
        return verdict;
    }

    // runc's error ends in that of the system call.
    if exit.message.ends_with(&Errno::Denied.go_message()) {
        let verdict = Verdict::unwell(CommandFinding::NotExecutable { container, command });
        let Some(mode) = mount_over(member, program).and_then(|(_, it)| mode_field(member, it))
        else {
            let remedy = super::own_image::make_executable(member);
            return remedy.into_iter().fold(verdict.at_field(field), Verdict::remedy);
        };
        let advice = CommandFinding::MakeExecutable {};
        return verdict
            .remedy(Remedy::set(advice, member.cluster(), &mode, json!(0o755)))
            .at_field(mode);
    }

    let is_in_image = has_program(instance, program);
    match mount_over(member, program) {
        Some((index, mount)) if is_in_image => {
            let path = mount.mount_path.clone();
            Verdict::unwell(CommandFinding::Hidden { container, command, path })
                .at_field(member.field(&format!("/volumeMounts/{index}/mountPath")))
                .remedy(Remedy::advice(CommandFinding::MountElsewhere {}))
        }
        Some((_, mount)) => {
            let volume = mount.name.clone();
            Verdict::unwell(CommandFinding::NotInVolume { container, command, volume })
                .at_field(field)
        }
        None if is_in_image => {
            let message =
                one_line(exit.message.rsplit_once("exec: ").map_or(&*exit.message, |(_, it)| it));
            Verdict::unwell(CommandFinding::CannotStart { container, message }).at_field(field)
        }
        None => not_found(member, instance, field),
    }
}

fn not_found(member: Member<'_>, instance: &Instance, field: Field) -> Verdict {
    let program = instance.argv.first().map_or("", String::as_str);
    let container = member.name();
    let command = one_line(program);
    let entrypoint = &instance.image.spec.entrypoint;
    if program.starts_with('-') {
        let own = if entrypoint.is_empty() { &instance.image.spec.cmd } else { entrypoint };
        let written = member.spec.command.as_ref().or(member.spec.args.as_ref());
        let words: Vec<&String> =
            own.iter().take(entrypoint.len().max(1)).chain(written.into_iter().flatten()).collect();
        let remedy =
            Remedy::set(CommandFinding::KeepEntrypoint {}, member.cluster(), &field, json!(words));
        return Verdict::unwell(CommandFinding::IsOption { container, command })
            .at_field(field)
            .remedy(remedy);
    }

    let verdict = if program.contains(' ') {
        Verdict::unwell(CommandFinding::WholeLine { container, command })
    } else {
        let image = instance.config.image.to_string();
        Verdict::unwell(CommandFinding::NotFound { container, command, image })
            .guessing(guess::of_program(member, instance))
    };

    let verdict = verdict.at_field(field.clone());
    let Some(written) = member.spec.command.as_ref().or(member.spec.args.as_ref()) else {
        return verdict.note_if(super::own_image::in_dockerfile(member, &["COPY", "ADD"], program));
    };
    verdict.remedy(correction(member, instance, &field, written).unwrap_or_else(|| {
        Remedy::remove(CommandFinding::UseImageCommand {}, member.cluster(), &field)
    }))
}

/// For a script that runc has found, and that Linux could not run.
pub(super) fn missing_interpreter(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let program = instance.argv.first()?;
    let complaint = format!("exec {program}: {}", Errno::NotFound.go_message());
    (*instance.log.lines().next()?.text == complaint).then(|| {
        let command = one_line(program);
        Verdict::unwell(CommandFinding::NoInterpreter { container: member.name(), command })
            .at_field(member.program_field())
            .remedy(Remedy::advice(CommandFinding::ChangeInterpreter {}))
    })
}

/// For a container that has ended with 0: the image's own server, started with other options, with
/// which it does not stay.
pub(super) fn leaves_foreground(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let image = &instance.image.spec;
    let program = path::base_name(member.spec.command.as_ref()?.first()?);
    let is_server = !image.expose.is_empty()
        && image.cmd.first().is_some_and(|it| path::base_name(it) == program);
    if !is_server || member.spec.args.is_some() {
        return None;
    }

    let stage = Stage::new(member, instance)?;
    let config = ContainerConfig { command: Vec::new(), ..stage.config.clone() };
    let own =
        stage.start_with(config)?.run_for(member.lifetime(instance) + SimDuration::from_secs(10));
    own.exit().is_none().then(|| {
        let field = member.field("/command");
        let remedy = Remedy::remove(CommandFinding::StayInForeground {}, member.cluster(), &field);
        let finding = CommandFinding::Leaves {
            container: member.name(),
            command: one_line(&instance.argv.join(" ")),
            own: one_line(&image.cmd.join(" ")),
        };
        Verdict::unwell(finding).at_field(field).remedy(remedy)
    })
}

/// What was probably meant by a command whose program the image does not have. `field` holds it.
pub(super) fn correction(
    member: Member<'_>,
    instance: &Instance,
    field: &Field,
    written: &[String],
) -> Option<Remedy> {
    let cluster = member.cluster();
    let (program, arguments) = written.split_first()?;
    if program.contains(' ') {
        if arguments.is_empty() && has_program(instance, "sh") {
            let command = json!(["sh", "-c", program]);
            return Some(Remedy::set(CommandFinding::RunInShell {}, cluster, field, command));
        }
        let words = program.split_whitespace().chain(arguments.iter().map(String::as_str));
        let words: Vec<&str> = words.collect();
        return Some(Remedy::set(CommandFinding::Split {}, cluster, field, json!(words)));
    }

    let name = path::base_name(program);
    let near = match name {
        "bash" => "sh".to_owned(),
        _ if has_program(instance, name) => name.to_owned(),
        _ => near_program(instance, program)?,
    };
    has_program(instance, &near).then(|| {
        let value = json!(near);
        Remedy::set(CommandFinding::UseCommand { command: near }, cluster, &field.child("0"), value)
    })
}

/// The folders in which the runtime looks for a program.
fn folders<'a>(instance: &'a Instance, program: &'a str) -> Vec<&'a str> {
    match program.rsplit_once('/') {
        Some((folder, _)) => vec![folder],
        None => instance.env.get("PATH").map_or("", String::as_str).split(':').collect(),
    }
}

fn has_program(instance: &Instance, program: &str) -> bool {
    let name = path::base_name(program);
    folders(instance, program).into_iter().any(|folder| names_in(instance, folder).contains(&name))
}

fn near_program(instance: &Instance, program: &str) -> Option<String> {
    let names = folders(instance, program).into_iter().flat_map(|it| names_in(instance, it));
    let near = closest(path::base_name(program), names)?;
    Some(program.rsplit_once('/').map_or(near.to_owned(), |(folder, _)| format!("{folder}/{near}")))
}

/// What the image has in a folder. `/bin` is a link to `/usr/bin` in many.
fn names_in<'i>(instance: &'i Instance, folder: &str) -> Vec<&'i str> {
    let root = &instance.image.root;
    let parts = path::parts("/", folder);
    let directory = match root.get(&parts) {
        _ if parts.is_empty() => root,
        Some(Node::Directory(directory)) => directory,
        Some(Node::Link(target)) => match root.get(&path::parts("/", target)) {
            Some(Node::Directory(directory)) => directory,
            _ => return Vec::new(),
        },
        _ => return Vec::new(),
    };
    directory.iter().map(|(name, _)| &**name).collect()
}

/// The mount that a path lies in, with its index.
fn mount_over<'c>(member: Member<'c>, program: &str) -> Option<(usize, &'c VolumeMount)> {
    let parts = path::parts(member.spec.working_dir.as_deref().unwrap_or("/"), program);
    let mut mounts = member.spec.volume_mounts.iter().flatten().enumerate();
    mounts.find(|(_, it)| {
        program.contains('/') && parts.starts_with(&path::parts("/", &it.mount_path))
    })
}

/// The field with the permissions of a volume's files, if it is made from API objects.
fn mode_field(member: Member<'_>, mount: &VolumeMount) -> Option<Field> {
    let mut volumes = member.site.pod.spec.volumes.iter().flatten().enumerate();
    let (index, volume) = volumes.find(|(_, volume)| volume.name == mount.name)?;
    let source = match volume {
        _ if volume.config_map.is_some() => "configMap",
        _ if volume.secret.is_some() => "secret",
        _ if volume.projected.is_some() => "projected",
        _ => return None,
    };
    Some(field_of(member.site.pod, &format!("/spec/volumes/{index}/{source}/defaultMode")))
}
