//! Finds the command of a line and fills its flags, with the errors of Go's `cobra`.

use podlab_engine::go_parse;
use podlab_model::suggest::levenshtein;
use podlab_pflag::{ErrorKind, FlagSet, FlagSpec, Name, Parsed, Parser};

use crate::error::{Result, bail, error, log_line, not_modelled};
use crate::flags::Flags;
use crate::help::{Command, Flag, Manual, Support};
use crate::host::Host;

/// Variables that stand in for flags.
const VARIABLES: [(&str, &str); 13] = [
    ("HELM_DEBUG", "debug"),
    ("HELM_KUBEAPISERVER", "kube-apiserver"),
    ("HELM_KUBECAFILE", "kube-ca-file"),
    ("HELM_KUBEINSECURE_SKIP_TLS_VERIFY", "kube-insecure-skip-tls-verify"),
    ("HELM_KUBETLS_SERVER_NAME", "kube-tls-server-name"),
    ("HELM_KUBEASUSER", "kube-as-user"),
    ("HELM_KUBEASGROUPS", "kube-as-group"),
    ("HELM_KUBECONTEXT", "kube-context"),
    ("HELM_KUBETOKEN", "kube-token"),
    ("HELM_MAX_HISTORY", "history-max"),
    ("HELM_NAMESPACE", "namespace"),
    ("HELM_REPOSITORY_CACHE", "repository-cache"),
    ("HELM_REPOSITORY_CONFIG", "repository-config"),
];

pub(crate) struct Arguments {
    /// Such as `repo add`.
    pub(crate) command: &'static str,
    pub(crate) flags: Flags,
    /// The text to print in place of running the command.
    pub(crate) help: Option<String>,
    /// For standard error.
    pub(crate) warnings: String,
    /// `$HELM_DRIVER`.
    pub(crate) driver: Option<String>,
}

impl Arguments {
    pub(crate) fn parse(words: &[String], host: &dyn Host) -> Result<Self> {
        let manual = Manual::read();
        let (command, rest) = find_command(&manual, words);
        let known: Vec<Flag> = command.flags.iter().chain(&manual.root().flags).copied().collect();

        // An unknown command is reported before its flags.
        let specs: Vec<FlagSpec> = known.iter().map(|flag| flag.spec).collect();
        let parser = Parser::new(&specs).interspersed(!command.path.is_empty());
        let mut warnings = String::new();
        let parsed = parser.parse_with(&rest, &mut |spec, value| {
            let flag = known.iter().find(|flag| flag.spec.name == spec.name);
            check(flag.expect("the parser has only these"), value, &mut warnings)
        });
        let mut parsed = parsed.map_err(|wrong| error(refusal(command, &wrong)))?;

        for flag in &known {
            apply_support(flag, &mut parsed)?;
        }
        for flag in &known {
            fill_in(flag, &mut parsed, host);
        }

        let flags = Flags::from_parsed(&parsed);
        let help = match flags.operands.first() {
            Some(word) if command.path.is_empty() => return Err(unknown_command(&manual, word)),
            _ if command.path == "help" && !flags.help => {
                Some(manual.help(manual.find(&flags.operands)))
            }
            _ if flags.help || !manual.children(command).is_empty() => Some(manual.help(command)),
            _ => {
                check_count(command, flags.operands.len())?;
                None
            }
        };
        let driver = host.variable("HELM_DRIVER");
        Ok(Self { command: command.path, flags, help, warnings, driver })
    }
}

/// Courses still teach `helm ls -a`, which Helm 4 has dropped.
fn refusal(command: &Command, wrong: &podlab_pflag::Error) -> String {
    let is_all = matches!(&wrong.kind, ErrorKind::Unknown(flag) if flag == "-a" || flag == "--all");
    if is_all && command.path == "list" {
        return format!(
            "{wrong}\npodlab: Helm 4 lists releases in every state without -a; -A is for all namespaces"
        );
    }
    wrong.to_string()
}

/// Parses the values of helm's own types, and warns of what is old or has no effect.
fn check(flag: &Flag, value: &str, warnings: &mut String) -> std::result::Result<(), String> {
    let name = flag.spec.name;
    match (flag.type_name, flag.support) {
        ("format", _) if !["table", "json", "yaml"].contains(&value) => {
            return Err("invalid format type".to_owned());
        }
        ("stringToString", _) if !value.split(',').all(|pair| pair.contains('=')) => {
            return Err(format!("{value} must be formatted as key=value"));
        }
        ("WaitStrategy", _) if let Ok(is_on) = go_parse::boolean(value) => {
            let strategy = if is_on { "watcher" } else { "hookOnly" };
            let message = format!(
                "--wait={is_on} is deprecated (boolean value) and can be replaced with \
                 --wait={strategy}"
            );
            *warnings += &log_line("WARN", &message, &[]);
        }
        ("WaitStrategy", _) if !["watcher", "hookOnly", "legacy"].contains(&value) => {
            return Err(format!(
                "invalid wait input {value:?}. Valid inputs are watcher, hookOnly, and legacy"
            ));
        }
        (_, Support::NoEffect) => *warnings += &format!("podlab: --{name} has no effect here\n"),
        (_, Support::Deprecated) => {
            *warnings += &format!("Flag --{name} has been deprecated, {}\n", flag.description);
        }
        _ => {}
    }
    Ok(())
}

/// Fails for a flag that podlab refuses, and gives an old one the name of its successor.
fn apply_support(flag: &Flag, parsed: &mut Parsed) -> Result<()> {
    let Some(given) = parsed.given.iter_mut().find(|given| given.name == flag.spec.name) else {
        return Ok(());
    };

    let successor = flag.description.split(' ').find_map(|word| word.strip_prefix("--"));
    match (flag.support, successor) {
        (Support::Refused, _) => return Err(not_modelled(&format!("--{}", given.name))),
        (Support::Deprecated, Some(successor)) => given.name = Name::new(successor),
        _ => {}
    }
    Ok(())
}

/// Gives a flag that the line lacks the value of its variable, or else its default.
fn fill_in(flag: &Flag, parsed: &mut Parsed, host: &dyn Host) {
    if parsed.given.iter().any(|given| given.name == flag.spec.name) {
        return;
    }

    let variable = VARIABLES.iter().find(|(_, name)| flag.spec.name.is(name));
    let text = variable.and_then(|(variable, _)| host.variable(variable));
    let is_set = text.filter(|text| !text.is_empty()).is_some_and(|text| {
        let is_list = flag.type_name == "stringArray";
        // Like helm, this takes a variable of the wrong type for none.
        text.split(|letter| is_list && letter == ',')
            .all(|value| parsed.set(&flag.spec, value).is_ok())
    });
    if !is_set && !flag.default.is_empty() {
        parsed.set(&flag.spec, flag.default).expect("a default has the type of its flag");
    }
}

/// The command, and the words without its names. Flags may stand before and between those.
fn find_command<'m>(manual: &'m Manual, words: &[String]) -> (&'m Command, Vec<String>) {
    let mut command = manual.root();
    let mut rest = Vec::new();
    let mut words = words.iter().map(String::as_str);

    while let Some(word) = words.next() {
        if let Some(child) = manual.child(command, word) {
            command = child;
            continue;
        }

        rest.push(word);
        if !word.starts_with('-') || manual.children(command).is_empty() {
            break;
        }

        let is_complete = word.contains('=')
            || matches!(word, "--debug" | "--help" | "-h")
            || !word.starts_with("--") && word.len() > 2;
        if !is_complete {
            rest.extend(words.next());
        }
    }

    rest.extend(words);
    (command, rest.into_iter().map(str::to_owned).collect())
}

fn unknown_command(manual: &Manual, word: &str) -> podlab_kubectl::Failure {
    let names = manual.children(manual.root()).into_iter().map(Command::name);
    let similar: String = names
        .filter(|name| levenshtein(name, word) <= 2 || name.starts_with(word))
        .map(|name| format!("\t{name}\n"))
        .collect();
    let suggestion =
        if similar.is_empty() { similar } else { format!("\n\nDid you mean this?\n{similar}") };
    error(format!(
        "unknown command {word:?} for \"helm\"{suggestion}\nRun 'helm --help' for usage."
    ))
}

fn check_count(command: &Command, count: usize) -> Result<()> {
    let demand = match (command.count, count) {
        ("0", 1..) => "accepts no arguments",
        ("1", 0 | 2..) => "requires 1 argument",
        ("2", 0 | 1 | 3..) => "requires 2 arguments",
        ("1+", 0) => "requires at least 1 argument",
        ("0-1", 2..) => "accepts at most 1 argument",
        _ => return Ok(()),
    };
    bail!("{:?} {demand}\n\nUsage:  {}", command.full_name(), command.usage())
}
