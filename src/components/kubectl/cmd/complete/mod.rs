//! `kubectl completion`, and the hidden `kubectl __complete` that its script calls.
//!
//! `__complete` takes the words of a line, the last of which is being typed. It prints one
//! candidate to a line, and then a colon and a number that says what the shell should do.
//!
//! Source: `spf13/cobra`, `completions.go`; `kubectl/pkg/util/completion/completion.go`.

mod names;

use podlab_engine::Sort;
use podlab_model::Kind;

use crate::commands::manual::{self, FlagHelp};
use crate::commands::{self, CommandSpec};
use crate::failure::Failure;
use crate::flags::{self, Args, ValueKind};
use crate::kubeconfig::document::Section;
use crate::session::Session;

const BASH_SCRIPT: &str = include_str!("../../../../../assets/workstation/kubectl-completion.bash");

const REQUEST: &str = "__complete";

/// Commands and their flags. Source: the calls of `MarkFlagRequired`.
const REQUIRED: [(&str, &str); 8] = [
    ("autoscale", "max"),
    ("create clusterrolebinding", "clusterrole"),
    ("create cronjob", "image"),
    ("create cronjob", "schedule"),
    ("create deployment", "image"),
    ("create service externalname", "external-name"),
    ("run", "image"),
    ("scale", "replicas"),
];

/// Whether a first argument asks for completions, with descriptions or without.
pub(crate) fn is_request(word: &str) -> bool {
    matches!(word.strip_prefix(REQUEST), Some("" | "NoDesc"))
}

/// `kubectl completion`.
pub(crate) fn script(session: &mut Session<'_>, args: &Args) -> Result<(), Failure> {
    let message = match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["bash"] => {
            session.out(BASH_SCRIPT);
            return Ok(());
        }
        [shell @ ("zsh" | "fish" | "powershell")] => {
            return Err(Failure::not_modelled(&format!("completion for {shell}")));
        }
        [] => "Shell not specified.".to_owned(),
        [other] => format!("Unsupported shell type {other:?}."),
        _ => "Too many arguments. Expected only the shell type.".to_owned(),
    };
    Err(Failure::usage("completion", &message))
}

/// What the shell should do with the candidates.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Directive {
    /// Without candidates, it offers files.
    Default,
    NoFiles,
    /// Like `NoFiles`, and the word goes on.
    Unfinished,
}

struct Candidates {
    /// Each may have a description behind a tab.
    words: Vec<String>,
    directive: Directive,
}

impl Candidates {
    fn of(words: Vec<String>) -> Self {
        Self { words, directive: Directive::NoFiles }
    }

    fn files() -> Self {
        Self { words: Vec::new(), directive: Directive::Default }
    }
}

/// The first of the `words` is the [request](is_request).
pub(crate) fn run(session: &mut Session<'_>, words: &[String]) -> Result<(), Failure> {
    let [request, before @ .., current] = words else {
        return Err(Failure::client("requires at least 1 arg(s), only received 0"));
    };

    // A line that cannot work has no completions, and no error either.
    let found = candidates(session, before, current).unwrap_or(Candidates::of(Vec::new()));
    session.check_suspended()?;

    // The value of `--flag=value` is completed alone.
    let typed = flag_and_value(current).map_or(current.as_str(), |(_, value)| value);
    let lines = found.words.iter().filter(|line| line.starts_with(typed));
    let mut are_unfinished = Vec::new();
    for line in lines {
        let word = line.split('\t').next().unwrap_or_default();
        session.line(if request == REQUEST { line } else { word });
        are_unfinished.push(word.ends_with(['/', '=', ':']));
    }

    let goes_on = !are_unfinished.is_empty() && !are_unfinished.contains(&false);
    let directive = if goes_on { Directive::Unfinished } else { found.directive };
    let (number, name) = match directive {
        Directive::Default => (0, "ShellCompDirectiveDefault"),
        Directive::NoFiles => (4, "ShellCompDirectiveNoFileComp"),
        Directive::Unfinished => (6, "ShellCompDirectiveNoSpace, ShellCompDirectiveNoFileComp"),
    };
    session.line(&format!(":{number}"));
    session.err_line(&format!("Completion ended with directive: {name}"));
    Ok(())
}

fn flag_and_value(word: &str) -> Option<(&str, &str)> {
    word.split_once('=').filter(|_| word.starts_with('-'))
}

fn candidates(
    session: &mut Session<'_>,
    before: &[String],
    current: &str,
) -> Result<Candidates, Failure> {
    // What follows `--` is a command for a container.
    if before.iter().any(|word| word == "--") {
        return Ok(Candidates::files());
    }

    let (path, _) = commands::split_command_path(before);
    let command = commands::find(&path);
    let mut flags = command.map(|(command, _)| manual::flags(command)).unwrap_or_default();
    flags.extend(manual::global_flags());

    // The flag whose value is being typed is not part of the line yet.
    let open_flag =
        before.last().filter(|word| flags.iter().any(|flag| flag.spec.takes_word_after(word)));
    let complete = &before[..before.len() - usize::from(open_flag.is_some())];
    let specs: Vec<_> = flags.iter().map(|flag| flag.spec).collect();
    let parsed = flags::parse("", &specs, complete)?;

    // Commands and flags are completed even without a usable kubeconfig.
    let own = command.map(|(command, _)| command.own_flags()).unwrap_or_default();
    let _unusable = commands::apply_global_flags(session, &parsed.without(&own));

    let arguments = parsed.args.get(command.map_or(0, |(_, depth)| depth)..).unwrap_or_default();
    let flag = open_flag.map(String::as_str).or(flag_and_value(current).map(|(flag, _)| flag));
    if let Some(flag) = flag.and_then(|word| flags.iter().find(|flag| flag.spec.is_spelled(word))) {
        return flag_values(session, flag, arguments);
    }

    // A flag that is required comes before all others, and one that was given is not repeated.
    flags.retain(|flag| {
        flag.spec.kind == ValueKind::List
            || parsed.given.iter().all(|given| given.name != flag.spec.name)
    });
    let path = command.map_or("", |(command, _)| command.path);
    let is_missing = |flag: &&FlagHelp| {
        REQUIRED.iter().any(|(command, name)| *command == path && flag.spec.name.is(name))
            && parsed.given.iter().all(|given| given.name != flag.spec.name)
    };
    let mut missing = flag_names(flags.iter().filter(is_missing));
    missing.retain(|line| line.starts_with(current));
    if current.starts_with('-') {
        return Ok(Candidates::of(if missing.is_empty() {
            flag_names(flags.iter())
        } else {
            missing
        }));
    }

    let words = &parsed.args[..];
    let subcommands =
        subcommands(if words.first().is_some_and(|it| it == "help") { &words[1..] } else { words });
    let mut found = match command {
        _ if !subcommands.is_empty() => Candidates::of(subcommands),
        Some((command, _)) => argument_values(session, command, arguments, current)?,
        None => Candidates::files(),
    };
    found.words.splice(..0, missing);
    Ok(found)
}

/// The words that can follow `path`, with their descriptions.
fn subcommands(path: &[String]) -> Vec<String> {
    let prefix: String = path.iter().map(|word| format!("{word} ")).collect();
    let mut lines = Vec::new();
    for command in commands::all_commands() {
        let Some(rest) = command.path.strip_prefix(&prefix) else { continue };
        lines.push(match rest.split_once(' ') {
            Some((group, _)) => group.to_owned(),
            None => format!("{rest}\t{}", command.short),
        });
    }

    // A command that is also a group keeps the line with its description, which sorts last.
    lines.stable_sort();
    lines.reverse();
    lines.dedup_by(|one, other| one.split('\t').next() == other.split('\t').next());
    lines.reverse();
    lines
}

fn flag_names<'f>(flags: impl Iterator<Item = &'f FlagHelp>) -> Vec<String> {
    let mut lines = Vec::new();
    for FlagHelp { spec, description, .. } in flags.filter(|flag| flag.is_modelled()) {
        lines.push(format!("--{}\t{description}", spec.name));
        lines.extend(spec.shorthand.map(|letter| format!("-{letter}\t{description}")));
    }
    lines.stable_sort();
    lines.dedup_by(|one, other| one.split('\t').next() == other.split('\t').next());
    lines
}

fn flag_values(
    session: &mut Session<'_>,
    flag: &FlagHelp,
    arguments: &[String],
) -> Result<Candidates, Failure> {
    let words = match (flag.spec.name.to_string().as_str(), arguments) {
        ("namespace", _) => names::of_kind(session, Kind::Namespace)?,
        ("role", _) => names::of_kind(session, Kind::Role)?,
        ("clusterrole", _) => names::of_kind(session, Kind::ClusterRole)?,
        ("context", _) => names::of_section(session, Section::Contexts),
        ("cluster", _) => names::of_section(session, Section::Clusters),
        ("user", _) => names::of_section(session, Section::Users),
        ("container" | "target", [pod, ..]) => names::containers(session, pod)?,
        _ if flag.value.contains("FILE") || flag.value.contains("FOLDER") => {
            return Ok(Candidates::files());
        }
        _ => flag.choices().map(str::to_owned).collect(),
    };
    Ok(Candidates::of(words))
}

fn argument_values(
    session: &mut Session<'_>,
    command: &CommandSpec,
    arguments: &[String],
    current: &str,
) -> Result<Candidates, Failure> {
    let words = match (command.path, arguments) {
        ("logs" | "exec" | "attach" | "port-forward", []) => names::pods(session, current)?,
        ("logs", [pod]) => names::containers(session, pod)?,
        ("port-forward", [target]) => names::ports(session, target, current)?,
        ("cp", _) => {
            let pods = names::places(session, current)?;
            return Ok(if pods.is_empty() { Candidates::files() } else { Candidates::of(pods) });
        }
        ("kustomize", _) => return Ok(Candidates::files()),
        ("completion", []) => vec!["bash".to_owned()],
        (path, []) if path.starts_with("config ") && path.contains("-context") => {
            names::of_section(session, Section::Contexts)
        }
        ("config delete-cluster", []) => names::of_section(session, Section::Clusters),
        ("config delete-user", []) => names::of_section(session, Section::Users),
        _ => names::objects(session, command, arguments, current)?,
    };
    Ok(Candidates::of(words))
}
