//! A command that has failed by itself: on a file, a flag or a template.

use podlab_cluster::Cluster;
use podlab_cluster::kubectl::FailedCommand;
use podlab_model::suggest::closest;

use crate::diagnosis::message::findings;
use crate::diagnosis::origin::{HomeFile, home_files};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy, Subject};

findings! {
    enum Finding {
        "command-failed" => Failed { line: String },
        "command-error" => Error { program: String, error: String },
        "command-bad-line" => BadLine { file: String, line: usize, text: String },
        "command-near-file" => NearFile { file: String },
        "command-correct-yaml" => CorrectYaml { has_tab: bool },
        "command-correct-template" => CorrectTemplate {},
        "command-one-namespace" => OneNamespace {},
    }
}

/// Of an error, so many characters are quoted.
const ERROR_MAX: usize = 400;

/// `line` is the command as it is to be shown.
pub(super) fn examine(cluster: &Cluster, command: &FailedCommand, line: String) -> Verdict {
    let words: Vec<&str> = command.error.split_whitespace().skip(1).collect();
    let error: String = words.join(" ").chars().take(ERROR_MAX).collect();
    let program = command.line.split(' ').next().unwrap_or_default().to_owned();
    let verdict = Verdict::unwell(Finding::Failed { line })
        .then(Subject::Refusal, Finding::Error { program, error: error.clone() });

    let files = home_files(cluster, &|_| true);
    if let Some((file, number)) = place_in(&error, &command.line, &files) {
        return at_line(verdict, file, number);
    }
    if error.contains("does not match the namespace") {
        return verdict.remedy(Remedy::advice(Finding::OneNamespace {}));
    }

    let missing = error.strip_prefix("the path \"").and_then(|rest| rest.split('"').next());
    let near = missing.and_then(|path| closest(path, files.iter().map(|it| it.path.as_str())));
    verdict.note_if(near.map(|file| Finding::NearFile { file: file.to_owned() }))
}

/// The file that an error names, and the line: `web.yaml: … line 7:` or `chart/templates/web.yaml:7`.
fn place_in<'f>(
    error: &str,
    command: &str,
    files: &'f [HomeFile],
) -> Option<(&'f HomeFile, usize)> {
    let number = |text: &str| text.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok();
    error.split([' ', '(', ')', '"']).find_map(|word| {
        let (path, rest) = word.split_once(':')?;
        // helm names a template after its chart, whose folder may have another name.
        let tail = path.find("/templates/").map_or(path, |start| &path[start..]);
        let tail = tail.trim_start_matches("./");
        let is_template = tail.starts_with("/templates/");
        let fitting = files.iter().filter(|it| {
            let own = format!("/{}", it.path);
            own.ends_with(&format!("/{}", tail.trim_start_matches('/')))
                || !is_template && tail.ends_with(&own)
        });

        // Of several files with that name, it is the one in the folder that the command was given.
        let is_in_argument = |file: &HomeFile| {
            let mut folders = command.split(' ').map(|it| it.trim_matches(['.', '/']));
            folders.any(|folder| file.path.starts_with(&format!("{folder}/")))
        };
        let file = fitting.max_by_key(|it| (is_in_argument(it), path.ends_with(&it.path)));
        let file = file.filter(|_| tail.contains('.'))?;

        // The lines of a YAML error in a template are those of its output.
        let of_yaml = error.split_once("yaml: line ").filter(|_| !is_template);
        Some((file, number(rest).or_else(|| number(of_yaml?.1))?))
    })
}

fn at_line(verdict: Verdict, file: &HomeFile, line: usize) -> Verdict {
    let text = file.text.lines().nth(line.saturating_sub(1)).unwrap_or_default().trim().to_owned();
    let advice = if file.path.contains("templates/") {
        Finding::CorrectTemplate {}
    } else {
        Finding::CorrectYaml {
            has_tab: file.text.lines().any(|it| it.trim_start_matches(' ').starts_with('\t')),
        }
    };
    verdict
        .note(Finding::BadLine { file: file.path.clone(), line, text })
        .rooted_in(Culprit::File { machine: "workstation".into(), path: file.path.clone() })
        .remedy(Remedy::advice(advice))
}
