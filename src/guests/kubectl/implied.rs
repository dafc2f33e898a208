//! `get pods` without `kubectl`. Where a verb is also a command of the shell, its arguments decide.

use podlab_engine::SimDuration;
use podlab_kubectl::commands::{self, is_name};

/// The program that the words of a command leave out.
#[must_use]
pub fn implied_program(words: &[String]) -> Option<&'static str> {
    let (first, arguments) = words.split_first()?;
    let is_kubectl = match (first.as_str(), arguments) {
        // With a unit it is no process ID.
        ("wait", [span])
            if span.ends_with(['s', 'm', 'h']) && SimDuration::parse(span).is_some() =>
        {
            return Some("podlab-wait");
        }
        ("wait", _) => arguments.iter().any(|word| word.starts_with("--for") || word.contains('/')),
        ("set", [what, ..]) => commands::children("set").any(|name| name == what),
        ("set", []) => false,
        ("exec", _) => is_remote_exec(arguments),
        ("top", _) => has_any(arguments, &["node", "nodes", "no", "pod", "pods", "po"]),
        ("cp", _) => arguments.iter().any(|word| is_path_in_pod(word)),
        ("diff", _) => arguments.iter().any(|word| names_manifests(word)),
        ("help", _) => arguments.first().is_none_or(|word| is_name(word)),
        ("kustomize", _) => !has_any(arguments, &["build", "edit", "create", "version"]),
        (flag, _) if flag.starts_with('-') => arguments.iter().any(|word| is_name(word)),
        (word, _) => is_name(word),
    };
    is_kubectl.then_some("kubectl")
}

fn has_any(arguments: &[String], wanted: &[&str]) -> bool {
    arguments.iter().any(|word| wanted.contains(&word.as_str()))
}

/// `exec web -- ls`, but not `exec /bin/grep -- -x` or `exec env -- ls`.
fn is_remote_exec(arguments: &[String]) -> bool {
    let Some((first, rest)) = arguments.split_first() else { return false };
    match first.as_str() {
        "-it" | "-ti" | "-i" | "-t" | "-n" => true,
        "env" | "kubectl" | "k" | "ssh" | "sudo" => false,
        target => !target.starts_with(['/', '.']) && has_any(rest, &["--"]),
    }
}

/// `[NAMESPACE/]POD:PATH`. A name with a time in it, such as `backup.12:30`, is not.
fn is_path_in_pod(word: &str) -> bool {
    let Some((pod, path)) = word.split_once(':') else { return false };
    let is_pod = pod.starts_with(|first: char| first.is_ascii_alphanumeric())
        && pod.matches('/').count() <= 1;
    is_pod && !path.starts_with(|first: char| first.is_ascii_digit())
}

fn names_manifests(word: &str) -> bool {
    let flag = word.split_once('=').map_or(word, |(flag, _)| flag);
    matches!(flag, "-f" | "-k" | "--filename" | "--kustomize")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn implied(line: &str) -> Option<&'static str> {
        implied_program(&line.split(' ').map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn the_arguments_decide_whose_word_it_is() {
        let kubectl = "get pods|-n shop get pods|set image deploy/web web=nginx|wait pod/web --for=delete|\
                       exec web -- ls|exec -it web -- sh|top nodes|cp web:/etc/hosts .|diff -f a.yaml";
        for line in kubectl.split('|') {
            assert_eq!(implied(line), Some("kubectl"), "{line}");
        }

        let shell = "ls|set -euo pipefail|set -- image|set|wait|wait 1234|wait %1|exec bash|exec|\
                     exec /bin/grep -- x|top -bn1|cp a b|cp a backup.12:30|diff -u a b|help cd";
        for line in shell.split('|') {
            assert_eq!(implied(line), None, "{line}");
        }

        assert_eq!(implied("wait 1m30s"), Some("podlab-wait"));
    }
}
