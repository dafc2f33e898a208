//! Abridged `--help` output.

use super::manual::{self, FlagHelp};
use super::{CommandSpec, all_commands, children, find, groups, has_subcommands};

/// The output of `kubectl` without arguments.
pub(super) fn overview() -> String {
    let mut text = "kubectl controls the Kubernetes cluster manager.\n\nCommands:\n".to_owned();
    for command in all_commands().filter(|command| !command.path.contains(' ')) {
        text.push_str(&format!("  {:<15} {}\n", command.path, command.short));
    }
    for group in groups() {
        text.push_str(&format!(
            "  {group:<15} {}\n",
            children(group).collect::<Vec<_>>().join(", ")
        ));
    }

    text.push_str(
        "\n\
         Usage:\n  kubectl [flags] [options]\n\
         \nUse \"kubectl <command> --help\" for more about a command.\n",
    );
    text
}

/// For `kubectl help WORDS`: the help of the deepest command or group that the words begin with.
pub(super) fn for_topic(words: &[String]) -> String {
    let mut words = words.to_vec();
    if let [_, group, ..] = &mut words[..]
        && group == "svc"
    {
        "service".clone_into(group);
    }

    let is_topic = |path: &[String]| {
        has_subcommands(path) || find(path).is_some_and(|(_, depth)| depth == path.len())
    };
    let mut paths = (1..=words.len()).rev().map(|depth| &words[..depth]);
    paths.find(|path| is_topic(path)).map_or_else(overview, |path| for_path(&path.join(" ")))
}

/// The help of a command, or of a group of commands.
pub(super) fn for_path(path: &str) -> String {
    let words: Vec<String> = path.split(' ').map(str::to_owned).collect();
    if let Some((command, depth)) = find(&words)
        && depth == words.len()
    {
        return for_command(command);
    }

    let prefix = format!("{path} ");
    let mut text = "Available Commands:\n".to_owned();
    for command in all_commands().filter(|command| command.path.starts_with(&prefix)) {
        text.push_str(&format!("  {:<15} {}\n", &command.path[prefix.len()..], command.short));
    }
    text.push_str(&format!("\nUsage:\n  kubectl {path} [flags] [options]\n"));
    text
}

pub(super) fn for_command(command: &CommandSpec) -> String {
    let mut text = format!("{}.\n", command.short);
    text.push_str("\nExamples:\n");
    for (line, purpose) in manual::examples(command) {
        text.push_str(&format!("  # {purpose}\n  kubectl {line}\n"));
    }

    if children(command.path).next().is_some() {
        text.push_str("\nAvailable Commands:\n");
        let prefix = format!("{} ", command.path);
        for child in all_commands().filter(|child| child.path.starts_with(&prefix)) {
            text.push_str(&format!("  {:<20} {}\n", &child.path[prefix.len()..], child.short));
        }
    }

    text.push_str("\nOptions:\n");
    text.push_str(&options(manual::flags(command)));
    text.push_str(&format!("\nUsage:\n  kubectl {} {} [options]\n", command.path, command.usage));
    text
}

pub(crate) fn options(flags: Vec<FlagHelp>) -> String {
    let mut text = String::new();
    let (modelled, others): (Vec<_>, Vec<_>) = flags.into_iter().partition(FlagHelp::is_modelled);
    for FlagHelp { spec, value, description } in modelled {
        let name = spec.name;
        let shorthand = spec.shorthand.map_or_else(String::new, |letter| format!("-{letter}, "));
        let equals = if value.is_empty() { "" } else { "=" };
        text.push_str(&format!("    {shorthand}--{name}{equals}{value}\n        {description}\n"));
    }

    if !others.is_empty() {
        let names: Vec<String> =
            others.iter().map(|flag| format!("--{}", flag.spec.name)).collect();
        text.push_str(&format!("\nNot modelled by podlab: {}\n", names.join(", ")));
    }
    text
}
