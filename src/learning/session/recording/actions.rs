//! The inputs of a session as commands that work with any seed, and without an editor or a
//! terminal.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::Verb;
use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::{SimTime, Sort, SortedMap, SortedSet};
use podlab_kubectl::commands::is_read_only;
use podlab_kubectl::words::{self, quoted};
use podlab_model::patch::{Schema, merge_two_way, two_way};
use podlab_model::{Kind, Meta, ObjectKey, Pod, well_known, yaml};
use podlab_scenario::failure::Purpose;
use podlab_scenario::{Command, LessonAction, fault_syntax};

use super::shell;
use crate::session::Session;

pub(super) struct Action {
    pub(super) at: SimTime,
    /// The step in which it was done.
    pub(super) step: usize,
    pub(super) command: String,
    pub(super) is_answer: bool,
}

/// The actions up to the solution of the lesson, and what had to be left out.
pub(super) fn of(session: &Session) -> (Vec<Action>, Vec<String>) {
    let mut actions = Vec::new();
    let mut omitted = SortedSet::new();
    // A copy looks at the past, so that the session keeps its view.
    let mut past = session.clone();
    let mut known_files = session.scenario.files().clone();
    let steps = session.lesson.steps();
    let mut answers = steps
        .iter()
        .enumerate()
        .filter_map(|(step, progress)| Some((step, progress.answer?.option)));

    for entry in session
        .learner_inputs()
        .take_while(|entry| session.lesson.solved_at().is_none_or(|end| entry.at <= end))
    {
        let at = entry.at;
        let step = step_at(session, at);
        let mut add = |command| actions.push(Action { at, step, command, is_answer: false });

        match &entry.input {
            Input::Kubectl { invocation, line, files, .. }
            | Input::AtTerminal { invocation, line, files }
                if !is_read_only(line) && !was_refused(session, *invocation) =>
            {
                // A file is written just before the first command that could read it.
                for (name, text) in
                    files.iter().filter(|(name, text)| known_files.get(*name) != Some(text))
                {
                    add(format!("write {name}\n{text}"));
                }
                known_files.clone_from(files);
                // Pod names are random, so they are looked up as they were at that instant.
                past.look_at(at);
                match kubectl(session, past.cluster(), *invocation, line) {
                    Some(commands) => {
                        for command in commands {
                            add(command);
                        }
                    }
                    None => {
                        omitted.insert(format!("what was typed into `{line}`"));
                    }
                }
            }
            Input::Fault(fault) => {
                past.look_at(at);
                add(format!(
                    "fault {}",
                    fault_syntax::to_text(&by_label(past.cluster(), fault.clone()))
                ));
            }
            input if let Some(purpose) = Purpose::of(input) => match purpose.command() {
                Some(command) => add(command),
                None => _ = omitted.insert("the repairs that were chosen in the lab".to_owned()),
            },
            Input::Api { request, .. }
                if !matches!(request.verb, Verb::Get | Verb::List | Verb::Watch) =>
            {
                omitted.insert("what other programs did through the API".to_owned());
            }
            input
                if matches!(
                    LessonAction::of_input(input),
                    Some(LessonAction::Answer(_) | LessonAction::AnswerLate(_))
                ) =>
            {
                // A late answer belongs to an earlier step, which only the lesson knows.
                if let Some((step, option)) = answers.next() {
                    let command = format!("answer {}", option + 1);
                    actions.push(Action { at, step, command, is_answer: true });
                }
            }
            _ => {}
        }
    }

    for (terminal, command) in session.shell_commands() {
        let at = command.started_at;
        if session.lesson.solved_at().is_some_and(|end| at > end) {
            break;
        }

        let step = step_at(session, at);
        match shell::lines(&mut past, terminal, command) {
            Some(lines) => actions.extend(lines.into_iter().map(|command| Action {
                at,
                step,
                command,
                is_answer: false,
            })),
            None => _ = omitted.insert(format!("what was typed into `{}`", command.line)),
        }
    }

    actions.stable_sort_by_key(|action| action.at);
    (actions, omitted.into_iter().collect())
}

fn step_at(session: &Session, at: SimTime) -> usize {
    let mut steps = session.lesson.steps().iter();
    steps.rposition(|step| step.began_at.is_some_and(|began| began <= at)).unwrap_or(0)
}

/// A command that fails halfway has reported what it did before its error.
fn was_refused(session: &Session, invocation: u64) -> bool {
    let outcome = session.cluster.outcome_of(invocation);
    outcome.is_some_and(|(code, output)| code == 1 && is_refusal(output))
}

pub(super) fn is_refusal(output: &str) -> bool {
    ["error", "Error", "The "].iter().any(|start| output.starts_with(start))
}

/// `cluster` is as it was when the command began.
fn kubectl(session: &Session, cluster: &Cluster, number: u64, line: &str) -> Option<Vec<String>> {
    let mut typed = Vec::new();
    let mut edits = Vec::new();
    for entry in session.learner_inputs() {
        match &entry.input {
            Input::Typed { invocation, bytes } if *invocation == number => typed.extend(bytes),
            Input::Edited { invocation, text } if *invocation == number => {
                edits.push(text.as_deref())
            }
            _ => {}
        }
    }

    let lines = if !edits.is_empty() {
        // An editor opens again after an error, so the last text of each object counts.
        let patches: SortedMap<_, _> =
            edits.into_iter().flatten().filter_map(|text| as_patch(cluster, text)).collect();
        patches.into_values().collect()
    } else if !typed.is_empty() {
        vec![with_script(words::split(line).ok()?, &typed)?]
    } else {
        vec![words::split(line).ok()?]
    };

    Some(lines.iter().map(|words| portable_command(words, cluster)).collect())
}

/// The command with these arguments of kubectl, or with these words of `ssh`.
pub(super) fn portable_command(words: &[String], cluster: &Cluster) -> String {
    let pods = cluster.all::<Pod>();
    let words: Vec<String> = words.iter().map(|word| portable_word(word, &pods)).collect();
    Command::Kubectl(words.join(" ")).to_string()
}

/// A quoted word, with `$(pod SELECTOR)` in place of a Pod's name that depends on the seed.
fn portable_word(word: &str, pods: &[Arc<Pod>]) -> String {
    let pod =
        pods.iter().find(|pod| word.split(['/', ':']).any(|part| part == pod.metadata.name()));
    pod.map_or_else(|| quoted(word), |pod| without_name_of(pod, &quoted(word)))
}

/// A text with `$(pod SELECTOR)` in place of this Pod's name, if that depends on the seed.
pub(super) fn without_name_of(pod: &Pod, text: &str) -> String {
    let Some(selector) = selector_of(pod) else { return text.to_owned() };
    let reference = format!("{}/{selector}", pod.metadata.namespace());
    let placeholder = format!("$(pod {})", reference.trim_start_matches("default/"));
    text.replace(pod.metadata.name(), &placeholder)
}

/// `kubectl patch` for the text that `kubectl edit` saved; `None` if it is invalid or changes
/// nothing.
fn as_patch(cluster: &Cluster, text: &str) -> Option<(ObjectKey, Vec<String>)> {
    let edited = yaml::read("edited", text).ok()?.into_iter().next()?.value;
    let version = edited["apiVersion"].as_str()?;
    let name = edited["kind"].as_str()?;
    let custom = podlab_cluster::discovery::custom_kinds(cluster);
    let kind = Kind::all().chain(custom).find(|kind| kind.decodes(version, name))?;

    let meta = &edited["metadata"];
    let key = ObjectKey::new(
        kind,
        meta["namespace"].as_str().unwrap_or_default(),
        meta["name"].as_str()?,
    );

    Some((key.clone(), patch_to(cluster, &key, edited)?))
}

/// The arguments of the `kubectl patch` that turns an object into `edited`.
pub(super) fn patch_to(cluster: &Cluster, key: &ObjectKey, edited: Value) -> Option<Vec<String>> {
    let kind = key.kind;
    let [before, after] = [cluster.object(key)?.to_value(), edited].map(|mut object| {
        // These change by themselves, and must not end up in the patch.
        object["status"] = Value::Null;
        for field in ["resourceVersion", "managedFields", "generation"] {
            object["metadata"][field] = Value::Null;
        }
        object
    });

    let mut words = vec!["patch".to_owned(), kind.info().singular.to_owned(), key.name.to_string()];
    if kind.is_namespaced() && *key.namespace != *cluster.namespace() {
        words.extend(["-n".to_owned(), key.namespace.to_string()]);
    }

    // Custom resources do not support strategic merge patches.
    let patch = if matches!(kind, Kind::Custom(_)) {
        words.push("--type=merge".to_owned());
        merge_two_way(&before, &after)
    } else {
        two_way(&before, &after, Schema::for_kind(kind.name())).ok()?
    };
    words.extend(["-p".to_owned(), patch.to_string()]);
    (patch != json!({})).then_some(words)
}

/// `exec -it POD -- sh` or `ssh NODE`, with its keys as a script; `None` for other programs, and
/// for keys like tab and up.
pub(super) fn with_script(mut words: Vec<String>, keys: &[u8]) -> Option<Vec<String>> {
    let mut script = String::new();
    for key in String::from_utf8_lossy(keys).chars() {
        match key {
            '\r' | '\n' => script.push('\n'),
            '\u{7f}' | '\u{8}' if !script.ends_with('\n') => drop(script.pop()),
            '\u{7f}' | '\u{8}' | '\u{4}' => {}
            _ if key.is_control() => return None,
            _ => script.push(key),
        }
    }

    let script = script.trim().trim_end_matches("\nexit").to_owned();
    if words.len() == 2 && words[0] == "ssh" {
        words.push(script);
        return Some(words);
    }

    if !words.iter().any(|word| word == "exec") || !words.last()?.ends_with("sh") {
        return None;
    }
    words
        .retain(|word| !matches!(word.as_str(), "-it" | "-ti" | "-i" | "-t" | "--stdin" | "--tty"));
    words.extend(["-c".to_owned(), script]);
    Some(words)
}

fn by_label(cluster: &Cluster, mut fault: Fault) -> Fault {
    if let Fault::DeletePod { namespace, pod } | Fault::KillContainer { namespace, pod, .. } =
        &mut fault
        && let Some(selector) = cluster
            .find_pod(&format!("{namespace}/{pod}"))
            .ok()
            .and_then(|found| selector_of(&found))
    {
        *pod = selector;
    }
    fault
}

/// The labels of a Pod whose name is random, without the generated ones.
fn selector_of(pod: &Pod) -> Option<String> {
    let labels = pod.metadata.label_map();
    // A StatefulSet's Pods have a `generateName` too, but their names are stable.
    let is_random = pod.metadata.common().generate_name.is_some()
        && !labels.contains_key(well_known::STATEFUL_SET_POD_NAME_LABEL);
    let stable = labels
        .iter()
        .filter(|(key, _)| !["-hash", "-uid", "-generation"].iter().any(|end| key.ends_with(end)));
    let terms: Vec<String> = stable.map(|(key, value)| format!("{key}={value}")).collect();
    (is_random && !terms.is_empty()).then(|| terms.join(","))
}
