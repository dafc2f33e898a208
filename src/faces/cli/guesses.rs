//! What users type before they have read the help: it is understood, or led to the right command.

use std::ffi::OsString;
use std::path::Path;

use clap::CommandFactory;
use podlab_session::quoted;

use super::next_steps::NextSteps;
use super::{names, sources};

/// The options of `podlab kubectl` itself. Each takes a value, and kubectl has none of them.
const OWN_OPTIONS: [&str; 4] = ["--in", "--at", "--seed", "--lang"];
/// The verbs of kubectl that are typed most, and are no commands of podlab.
const KUBECTL_VERBS: [&str; 7] = ["get", "describe", "logs", "apply", "create", "delete", "exec"];

/// What to type in place of a first word that is no command.
pub(super) fn for_first_word(word: &str) -> Option<NextSteps> {
    let steps = NextSteps::default();
    if word == "version" {
        return Some(steps.and("--version", "print the version"));
    }
    if KUBECTL_VERBS.contains(&word) {
        return Some(steps.and(format!("kubectl {word} …"), "run one kubectl command"));
    }
    if let Ok(Some(_)) = sources::named(word) {
        let name = quoted(word);
        let steps = steps.and(format!("play {name}"), "open this scenario in the app");
        return Some(steps.and(format!("run {name}"), "run it without the app"));
    }
    for_failure(word)
}

/// The command that causes the failure of this name, if the lab has one.
pub(super) fn for_failure(name: &str) -> Option<NextSteps> {
    let failure = names::failure(name)?;
    let steps = NextSteps::default().and(format!("break {failure}"), "inject this failure");
    Some(steps.and(format!("play {failure}"), "watch it in the dashboard"))
}

/// Turns `podlab kubectl get pods --in lab` into `podlab kubectl --in lab -- get pods`. clap alone
/// would hand all that follows `get` to kubectl.
pub(super) fn with_kubectl_separator(words: Vec<OsString>) -> Vec<OsString> {
    let mut own = Vec::from_iter(words.first().cloned());
    let mut others = Vec::new();
    let mut rest = words.iter().skip(1).peekable();
    while let Some(word) = rest.next_if(|word| *word != "--") {
        let text = word.to_string_lossy();
        if OWN_OPTIONS.contains(&text.split('=').next().unwrap_or_default()) {
            own.push(word.clone());
            own.extend(rest.next_if(|_| !text.contains('=')).cloned());
        } else {
            others.push(word.clone());
        }
    }

    match &others[..] {
        [_, help] if help == "--help" || help == "-h" => words,
        [command, line @ ..] if command == "kubectl" && !line.is_empty() => {
            own.insert(1, command.clone());
            own.push("--".into());
            own.extend(line.iter().chain(rest).cloned());
            own
        }
        _ => words,
    }
}

/// Drops the `-f` that users of kubectl put before a path, and turns `podlab a.yaml b.yaml` into
/// `podlab lab a.yaml b.yaml`.
pub(super) fn with_plain_paths(mut words: Vec<OsString>) -> Vec<OsString> {
    let is_command =
        |word: &OsString| super::CommandLine::command().find_subcommand(word).is_some();
    let is_path = |word: &OsString| Path::new(word).exists();
    let is_operand = |word: &OsString| !word.to_string_lossy().starts_with('-');
    let Some(first) = words.get(1) else { return words };
    let starts_with_flag = first == "-f";
    if !starts_with_flag && first != "lab" && (!is_path(first) || is_command(first)) {
        return words;
    }

    // One without a path stays, so that the parser refuses it.
    while let Some(at) = words.windows(2).position(|pair| pair[0] == "-f" && is_operand(&pair[1])) {
        words.remove(at);
    }

    // `lab` also names a path that does not exist, where the parser would see a wrong command.
    let has_several = words.get(2).is_some_and(|word| is_operand(word) && !is_command(word));
    let is_missing = starts_with_flag && !is_path(&words[1]);
    if words[1] != "lab" && is_operand(&words[1]) && (has_several || is_missing) {
        words.insert(1, "lab".into());
    }
    words
}
