//! Finds the options of a command line that a program's description does not read, so that the user
//! can be told.

use podlab_machine::guest::GuestContext;
use podlab_machine::image::spec::ProgramSpec;
use podlab_machine::kernel::process::ExitStatus;

/// With one of these alone, a real program prints something and exits.
const QUESTIONS: [&str; 7] = ["--version", "-version", "-v", "-V", "--help", "-help", "-h"];
/// On a node's network these are parts of the cluster, which does their work and reads their options.
const PARTS_OF_CLUSTER: [&str; 5] =
    ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "speaker"];

/// None for a program whose code or component reads the command line, or that passes it on.
pub(super) fn unread(spec: &ProgramSpec, argv: &[String]) -> Vec<String> {
    let is_data = |spec: &ProgramSpec| {
        spec.builtin.is_none()
            && spec.keeps.is_none()
            && spec.component.is_none()
            && spec.tells.is_none()
            && !spec.then_arguments
    };
    let chosen = argv.iter().skip(1).find_map(|word| spec.subcommands.get(word));
    let options = argv.iter().skip(1).filter(|word| {
        word.starts_with('-') && word.trim_start_matches('-').starts_with(char::is_alphabetic)
    });
    // A stand-in has no path of its own, and says itself that it replaces the whole command.
    let is_described =
        spec.path.starts_with('/') && !podlab_machine::image::stand_in::takes_any_port(spec);
    if !is_described || !is_data(chosen.unwrap_or(spec)) || options.clone().next().is_none() {
        return Vec::new();
    }

    let description = serde_json::to_string(chosen.unwrap_or(spec)).expect("a description is data");
    let names = options.map(|word| word.split('=').next().unwrap_or(word));
    let is_read = |option: &str| {
        let name = option.trim_start_matches('-');
        spec.subcommands.contains_key(option)
            || [':', '}'].iter().any(|end| description.contains(&format!("${{arg:{name}{end}")))
    };
    names.filter(|option| !is_read(option)).map(str::to_owned).collect()
}

/// Says that options have no effect, except those that the image gives itself. Returns the exit
/// status if nothing else is left of the command.
pub(super) fn report(
    mut options: Vec<String>,
    ctx: &mut GuestContext<'_, '_>,
) -> Option<ExitStatus> {
    let sandbox = &ctx.kernel.sandbox;
    let process = sandbox.processes.get(&ctx.host)?;
    if sandbox.config.host_network && PARTS_OF_CLUSTER.contains(&process.name()) {
        return None;
    }

    let container = sandbox.containers.get(&process.container?)?;
    let image = &container.image.spec;
    // `docker run` puts its command into the image, so a question counts even if it stands there.
    let is_question = |option: &str| process.argv.len() == 2 && QUESTIONS.contains(&option);
    options.retain(|option| {
        is_question(option)
            || !image
                .entrypoint
                .iter()
                .chain(&image.cmd)
                .any(|own| own.split('=').next() == Some(option))
    });

    let name = process.name().to_owned();
    let is_main = container.init == Some(ctx.host);
    match &options[..] {
        [] => None,
        [only] if is_question(only) => {
            ctx.eprintln(&format!("podlab: {name} {only} is not modelled"));
            Some(ExitStatus::Code(1))
        }
        _ => {
            let note = format!(
                "these options of {name} are not modelled, and have no effect: {}.",
                options.join(" ")
            );
            ctx.eprintln(&format!("podlab: {note}"));
            if is_main {
                ctx.note_not_modelled(&note);
            }
            None
        }
    }
}
