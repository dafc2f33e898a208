//! Slips in a command that has succeeded.

use podlab_explain::diagnosis::{self, HomeFile, Hunk, Slip};
use podlab_machine::fs::{Node, path};
use podlab_model::{Kind, ObjectKey, yaml};

use super::call::Call;
use super::ended::Ended;
use super::finding::Finding;
use super::line::CommandLine;
use super::refused::Guess;
use super::{REMARKS_MAX, Remark, names, quantity, service, spelling};

const EDITORS: [&str; 3] = ["vi", "vim", "nano"];
/// All events are searched for each described object, so only for the first ones.
const DESCRIBED_MAX: usize = 20;

pub(super) fn examine(ended: &Ended<'_>) -> Vec<Remark> {
    let mut remarks = Vec::from_iter(ended.calls().find_map(|call| in_line(ended, &call)));

    let mut files = ended.sent_files();
    remarks.extend(files.iter().find_map(|file| unsaved(ended, file)));
    files.retain(|file| ended.given(file).all(|given| given != file.text));
    let lost = files.iter().flat_map(|file| diagnosis::overwritten(&file.path, &file.text));
    let slips = lost
        .map(|it| it.slip)
        .chain(quantity::in_files(ended, &files))
        .chain(files.iter().flat_map(curly_quotes));
    remarks.extend(slips.take(REMARKS_MAX).flat_map(Remark::of_slip));

    // What a script, a chart or the lesson's own file brings is no slip of this command.
    let writes_itself = ended.calls().any(|call| {
        matches!(call.verb.split(' ').next(), Some("set" | "edit" | "patch" | "expose" | "run"))
            || call.verb.starts_with("create service")
    });
    if writes_itself && !ended.names_file() {
        remarks.extend(quantity::in_objects(ended));
    }
    if remarks.is_empty() && (writes_itself || !files.is_empty()) {
        remarks = service::examine(ended);
    }
    remarks
}

fn in_line(ended: &Ended<'_>, call: &Call) -> Option<Remark> {
    // An apostrophe or a quotation inside a sentence is meant.
    let is_quoted = |word: &String| word.split('=').any(|it| it.starts_with(['“', '‘']));
    let quotes = spelling::of_characters(&call.line.text).filter(|guess| {
        matches!(guess.finding, Finding::Quotes {}) && call.line.words.iter().any(is_quoted)
    });
    // A manifest may be written for a namespace that is made later.
    let is_for_later = call.flags.iter().any(|flag| flag.name == "--dry-run");
    let namespace = || names::of_namespace(ended.cluster, call).filter(|_| !is_for_later);

    let Guess { finding, line } = quotes
        .or_else(namespace)
        .or_else(|| kind_as_name(call))
        .or_else(|| names::of_label(ended.cluster, call))
        .or_else(|| hidden_warnings(ended, call))?;
    let works = ended.works(CommandLine::new(&line).first_command());
    Some(Remark::new(finding).with_commands(if works { &line } else { "" }))
}

/// Values that are enclosed in them. A text of several lines may quote as it likes.
fn curly_quotes(file: &HomeFile) -> Vec<Slip> {
    let documents = yaml::read(&file.path, &file.text).into_iter().flatten();
    let values: String = documents.map(|it| it.value.to_string()).collect();

    let slips = file.text.lines().enumerate().filter_map(|(start, old)| {
        let (before, quoted) = old.split_at(old.find(['“', '‘'])?);
        let first = quoted.split_inclusive(['”', '’']).next()?;
        let is_value = before.trim_end().ends_with([':', '-', '['])
            && values.contains(&format!("\"{first}\""));
        let new = vec![spelling::with_plain_quotes(old)];
        is_value.then(|| {
            Finding::YamlQuotes {}.in_file(file, Hunk { start, old: vec![old.to_owned()], new })
        })
    });
    slips.collect()
}

/// `run pod web` makes a Pod named `pod`, whose argument is `web`.
fn kind_as_name(call: &Call) -> Option<Guess> {
    let (index, word) =
        call.operand(0).filter(|_| call.verb == "run" && call.operands.len() == 2)?;
    let finding = Finding::RunKind { word: word.to_owned() };
    (Kind::from_word(word) == Some(Kind::Pod))
        .then(|| Guess { finding, line: call.line.replacing(index, "") })
}

/// `describe pod web` finds the Pods of `web` by their prefix, and leaves out their events.
fn hidden_warnings(ended: &Ended<'_>, call: &Call) -> Option<Guess> {
    let is_whole_line = call.line.first_command() == ended.command.line.trim();
    let has_chosen = call.flags.iter().any(|flag| flag.name == "--show-events");
    if call.verb != "describe" || !is_whole_line || has_chosen {
        return None;
    }

    let output = ended.terminal.output(ended.command);
    if output.lines().any(|line| line.starts_with("Events:")) {
        return None;
    }

    let kind = Kind::from_word(call.operand(0)?.1.split('/').next()?)?;
    let namespace = match call.namespace() {
        _ if !kind.is_namespaced() => "",
        Some(given) => &given.text,
        None => ended.cluster.namespace(),
    };
    let names = output.lines().filter_map(|line| line.strip_prefix("Name:"));
    let has_warning = names
        .take(DESCRIBED_MAX)
        .flat_map(|name| ended.cluster.events_about(&ObjectKey::new(kind, namespace, name.trim())))
        .any(|event| event.type_.as_deref() == Some("Warning"));
    if !has_warning {
        return None;
    }
    Some(Guess { finding: Finding::NoEvents {}, line: format!("{} --show-events", call.line.text) })
}

/// The command before has opened the file and not written it, and this one has changed nothing.
fn unsaved(ended: &Ended<'_>, file: &HomeFile) -> Option<Remark> {
    let editor = ended.terminal.commands().iter().rfind(|it| it.number < ended.command.number)?;
    let [program, .., opened] = &CommandLine::new(&editor.line).words[..] else { return None };
    let Node::File(saved) = ended.node(&file.path)? else { return None };

    let is_unsaved = EDITORS.contains(&program.as_str())
        && path::absolute(ended.folder, opened) == path::absolute(ended.folder, &file.path)
        && saved.meta.modified < editor.started_at
        && ended
            .calls()
            .any(|it| it.verb == "apply" && it.flags.iter().all(|it| it.name != "--dry-run"))
        && Kind::all()
            .all(|kind| diagnosis::written(ended.cluster, kind, &ended.during).is_empty());
    is_unsaved.then(|| Remark::new(Finding::Unsaved { file: file.path.clone() }))
}
