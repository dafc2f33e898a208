//! `podlab kubectl`: one command in a temporary cluster.

use std::collections::BTreeMap;
use std::fs;
use std::io::{IsTerminal, Write};
use std::path::Path;
use std::sync::Arc;

use anyhow::Context;

use podlab_cluster::workstation::{HOME, absolute_path};
use podlab_engine::{SimDuration, SortedSet};
use podlab_machine::fs::{Directory, Node};
use podlab_model::limits::DOCUMENT_BYTES;
use podlab_session::workspace::{self, Reading};
use podlab_session::{Input, Session, StreamName, quoted};

use super::failure::Failure;
use super::files::{read_bytes, read_stdin_text, too_large};
use super::{args, sources};

/// A command that goes on for ever (`get -w`, `logs -f`) is ended after this much simulated time.
const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(300);

const NEW_CLUSTER: &str = "note: each call starts a new cluster, so this change was discarded. To \
    run several commands in one cluster, use `podlab sh --in sandbox -c '…; …'`.";
const CHANGING_VERBS: [&str; 16] = [
    "run",
    "create",
    "apply",
    "replace",
    "delete",
    "expose",
    "scale",
    "autoscale",
    "set",
    "patch",
    "label",
    "annotate",
    "taint",
    "cordon",
    "uncordon",
    "drain",
];

/// Whether the command prints stored data, not text for people, into a file or a pipe. Such output
/// has to stay as it is.
pub(super) fn redirects_data(args: &args::Kubectl) -> bool {
    !std::io::stdout().is_terminal() && args.line.iter().any(|word| asks_for_data(word))
}

fn asks_for_data(word: &str) -> bool {
    matches!(word, "exec" | "logs" | "attach")
        || ["jsonpath", "template", "--raw"].iter().any(|format| word.contains(format))
}

/// Runs one command; its exit code is the command's.
pub(super) fn run(
    args: &args::Kubectl,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<u8, Failure> {
    let scenario = sources::scenario_or_sandbox(args.scenario.as_deref())?;
    let scenario = sources::with_one_cluster(scenario)?;
    let mut session = Session::open(scenario, args.seed).map_err(Failure::input)?;
    session.run_for(args.at);

    let line = args.line.iter().map(|word| quoted(word)).collect::<Vec<_>>().join(" ");
    let mut paths = workspace::named_paths(&line);
    let one_file = Reading::Files { is_recursive: false };
    paths.extend(
        workspace::kubeconfig_in(&args.line).map(|path| (workspace::clean(path), one_file)),
    );
    let stdin = if paths.iter().any(|(path, _)| path == "-") { stdin()? } else { None };
    let lesson_files =
        if args.scenario.is_some() { session.files().clone() } else { BTreeMap::new() };

    let files = Arc::new(with_disk_files(lesson_files, paths)?);
    let texts_before = session.files().clone();
    let root_before = session.cluster().workstation().machine().host_files().clone();

    let invocation = 1;
    session.submit(Input::Kubectl { invocation, line, files: Arc::clone(&files), stdin });
    let ended = session.run_until_done(invocation, COMMAND_TIME_MAX);

    let Some(running) = session.cluster().invocation(invocation) else {
        return Err(Failure::NotMet("the command did not start".into()));
    };
    if running.editing().is_some() {
        return Err(Failure::input("`edit` needs the app: podlab play"));
    }

    for exceeded in session.cluster().exceeded_limits() {
        writeln!(err, "warning: {exceeded}")?;
    }

    // What the command writes to a relative path comes back as a text; the rest stays on its machine.
    let texts = session.files().iter().filter(|(name, text)| texts_before.get(*name) != Some(text));
    let mut written: Vec<String> = texts.map(|(name, _)| name.clone()).collect();
    let root = session.cluster().workstation().machine().host_files();
    let mut changed = Vec::new();
    changed_files("", Some(&root_before), root, &mut changed);
    written.extend(changed.into_iter().filter(|file| may_have_written(&args.line, file)));

    let is_given = |name: &str| name.starts_with('/') && files.contains_key(name);
    for name in written.iter().filter(|name| !is_given(name)) {
        writeln!(
            err,
            "warning: {name:?} was not written: `podlab kubectl` does not change your files"
        )?;
    }

    for (stream, text) in running.output_by_stream() {
        match stream {
            StreamName::Stdout => out.write_all(text.as_bytes())?,
            StreamName::Stderr => {
                // Both may go to one terminal, and have to stay in order there.
                out.flush()?;
                err.write_all(text.as_bytes())?;
            }
        }
    }

    if !ended {
        return Err(Failure::NotMet(format!(
            "still running after {COMMAND_TIME_MAX} of simulated time"
        )));
    }
    if running.exit_code() == Some(0) && changes_cluster(&args.line) {
        out.flush()?;
        writeln!(err, "{NEW_CLUSTER}")?;
    }
    Ok(running.exit_code().and_then(|code| u8::try_from(code).ok()).unwrap_or(1))
}

/// Whether somebody may expect the command to last. One with `-o` is run for its output.
fn changes_cluster(line: &[String]) -> bool {
    let mut words = line.iter().map(String::as_str);
    let verb = match words.next() {
        Some("-n" | "--namespace") => words.nth(1),
        first => first,
    };
    verb.is_some_and(|verb| CHANGING_VERBS.contains(&verb))
        && !words.any(|word| {
            ["--dry-run", "-o", "--output", "--template"].iter().any(|it| word.starts_with(it))
        })
}

/// kubectl writes only into the home folder and to the paths that its line names. The workstation
/// may be a node, whose kubelet changes other files at the same time.
fn may_have_written(line: &[String], file: &str) -> bool {
    let own_words = line.iter().take_while(|word| *word != "--");
    let values =
        own_words.map(|word| word.split_once('=').map_or(word.as_str(), |(_, value)| value));
    let file = Path::new(file);
    values.chain([HOME]).map(absolute_path).any(|place| match place.as_str() {
        "/" => file.parent() == Some(Path::new("/")),
        place => file.starts_with(place),
    })
}

/// Adds the paths of the files below `after` that `before` does not have in that form.
fn changed_files(path: &str, before: Option<&Directory>, after: &Directory, all: &mut Vec<String>) {
    // The machine fills these itself.
    if before.is_some_and(|before| before.is_same_as(after)) || matches!(path, "/dev" | "/run") {
        return;
    }

    for (name, node) in after.iter() {
        let path = format!("{path}/{name}");
        match (before.and_then(|before| before.entry(name)), node) {
            (Some(Node::Directory(old)), Node::Directory(new)) => {
                changed_files(&path, Some(old), new, all)
            }
            (_, Node::Directory(new)) => changed_files(&path, None, new, all),
            (old, new) => all.extend((old != Some(new)).then_some(path)),
        }
    }
}

/// Adds what the command names from the disk. A folder that the lesson has is not mixed with one on
/// the disk.
fn with_disk_files(
    mut files: BTreeMap<String, String>,
    mut paths: Vec<(String, Reading)>,
) -> anyhow::Result<BTreeMap<String, String>> {
    paths.retain(|(path, _)| {
        !files.keys().any(|name| path == "." || name.starts_with(&format!("{path}/")))
    });

    let mut seen = SortedSet::new();
    let mut total_bytes = 0;
    while let Some((name, reading)) = paths.pop() {
        let path = Path::new(&name);
        if !path.exists() || !seen.insert((name.clone(), reading)) {
            continue;
        }

        if !path.is_dir() {
            let bytes = read_bytes(path)?;
            total_bytes += bytes.len();
            if total_bytes > DOCUMENT_BYTES {
                return Err(too_large())
                    .with_context(|| format!("{name} and the other files of the command"));
            }

            let held = workspace::hold(bytes);
            // A kustomization names further files.
            paths.extend(reading.paths_in(&name, &held));
            files.insert(name, held);
            continue;
        }

        files.insert(format!("{name}/"), String::new());
        for entry in fs::read_dir(path).with_context(|| name.clone())? {
            let entry = entry?;
            let inner = entry.file_name().to_string_lossy().into_owned();
            // Like kubectl, it follows no links to folders.
            if entry.file_type()?.is_dir() && reading.is_recursive()
                || entry.path().is_file() && reading.includes(&inner)
            {
                paths.push((workspace::join(&name, &inner), reading));
            }
        }
    }
    Ok(files)
}

fn stdin() -> Result<Option<String>, Failure> {
    if std::io::stdin().is_terminal() {
        return Ok(None);
    }
    Ok(Some(read_stdin_text()?))
}
