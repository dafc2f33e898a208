//! Guesses about flags: those that are written wrongly, left out, or name no file.

use podlab_machine::fs::{Node, path};
use podlab_model::suggest::{closest, edit_distance};
use podlab_model::{Kind, ObjectKey};
use podlab_session::quoted;

use super::call::{Call, Flag};
use super::ended::Ended;
use super::finding::Finding;
use super::refused::Guess;
use super::spelling::misspelt;

const FORMATS: [&str; 4] = ["wide", "yaml", "json", "name"];
const EFFECTS: [&str; 3] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
const EXTENSIONS: [&str; 3] = [".yaml", ".yml", ".json"];
/// Flags that differ by more are two flags.
const EDITS_MAX: usize = 2;

pub(super) fn guesses(ended: &Ended<'_>, call: &Call, output: &str) -> Vec<Guess> {
    let mut found = Vec::from_iter(split_flag(call));
    found.extend(call.flags.iter().filter_map(|flag| of_flag(call, flag, output)));
    found.extend(of_file(ended, call));
    found.extend(missing_separator(call));
    found.extend(pair_with_colon(call));
    found.extend(taint_effect(call));
    found.extend((0..call.operands.len()).rev().find_map(|it| missing_flag(ended, call, it)));
    found
}

/// `apply` takes no operands, so a file without `-f` is a slip even if the file is missing or wrong.
pub(super) fn operand_of_apply(ended: &Ended<'_>, call: &Call) -> Option<Finding> {
    missing_flag(ended, call, 0).filter(|_| call.verb == "apply").map(|guess| guess.finding)
}

/// `- n`, `-- replicas=3` or `--replicas = 3`.
fn split_flag(call: &Call) -> Option<Guess> {
    let words = &call.line.words;
    (1..words.len().min(call.end + 2)).find_map(|index| {
        let (word, next) = (words[index - 1].as_str(), words[index].as_str());
        let last = match (word, next) {
            ("-", _) if (1..=2).contains(&next.len()) && !next.starts_with('-') => index,
            ("--", _) if call.verb != "exec" && call.knows(next.split('=').next()?) => index,
            (_, "=") if index + 1 < words.len() => index + 1,
            _ if word.starts_with("--") && word.ends_with('=') && !next.starts_with('-') => index,
            _ => return None,
        };
        let flag: String = (index - 1..=last).map(|it| call.line.typed(it)).collect();
        let line = call.line.replacing_all(index - 1, last, &flag);
        Some(Guess { finding: Finding::SplitFlag { flag }, line })
    })
}

fn of_flag(call: &Call, flag: &Flag, output: &str) -> Option<Guess> {
    let name = flag.name.trim_start_matches('-');
    let is_long = flag.name.starts_with("--");
    let renamed = |new: &str| {
        call.line.replacing(flag.index, &call.line.typed(flag.index).replacen(&flag.name, new, 1))
    };

    if matches!(name, "o" | "output") && flag.value.is_some() && is_long == (name != "o") {
        let value = flag.value.as_ref()?;
        let meant = closest(&value.text, FORMATS).filter(|it| *it != value.text)?;
        Some(misspelt(&call.line, value.index, &value.text, meant))
    } else if call.knows(name) {
        let flag = format!("--{name}");
        (!is_long).then(|| Guess { line: renamed(&flag), finding: Finding::TwoDashes { flag } })
    } else if is_long && (name.len() == 1 || name == "it") {
        let flag = format!("-{name}");
        Some(Guess { line: renamed(&flag), finding: Finding::OneDash { flag } })
    } else {
        // podlab does not list every flag that kubectl has, so the error has to be about this one.
        let is_blamed = name.len() > 2 && output.contains(&flag.name);
        let near =
            closest(name, call.long_flags()).filter(|it| edit_distance(name, it) <= EDITS_MAX);
        let meant = format!("--{}", near.filter(|_| is_blamed)?);
        let line = renamed(&meant);
        Some(Guess { finding: Finding::Misspelt { word: flag.name.clone(), meant }, line })
    }
}

/// `room: east` or `room:east`.
fn pair_with_colon(call: &Call) -> Option<Guess> {
    let takes_pairs = matches!(&*call.verb, "label" | "annotate" | "set env");
    let is_meant = |index: &&usize| {
        call.line.words[**index].contains(':') && !call.line.words[**index].contains('=')
    };
    let index = *call.operands.iter().find(is_meant).filter(|_| takes_pairs)?;

    let (key, value) = call.line.typed(index).split_once(':')?;
    let last = index + usize::from(value.is_empty() && call.operands.contains(&(index + 1)));
    let value = if last > index { call.line.typed(last) } else { value };
    let line = call.line.replacing_all(index, last, &format!("{key}={value}"));
    Some(Guess { finding: Finding::Pair { verb: call.verb.clone() }, line })
}

fn taint_effect(call: &Call) -> Option<Guess> {
    let index = *call.operands.last().filter(|_| call.verb == "taint")?;
    let (_, typed) = call.line.words[index].rsplit_once(':')?;
    let in_other_case = EFFECTS.into_iter().find(|it| it.eq_ignore_ascii_case(typed));
    let meant = in_other_case.or_else(|| closest(typed, EFFECTS)).filter(|it| *it != typed)?;

    let finding = Finding::Misspelt { word: typed.to_owned(), meant: meant.to_owned() };
    Some(Guess { finding, line: call.line.replacing_end(index, typed, meant) })
}

fn missing_separator(call: &Call) -> Option<Guess> {
    let (index, _) = call.operand(1)?;
    let is_missing = matches!(&*call.verb, "exec" | "debug") && call.end == call.line.words.len();
    is_missing
        .then(|| Guess { finding: Finding::Separator {}, line: call.line.inserting(index, "--") })
}

/// An operand that looks like the value of one of the verb's flags.
fn missing_flag(ended: &Ended<'_>, call: &Call, position: usize) -> Option<Guess> {
    let (index, word) = call.operand(position)?;
    let lacks = |long: &str| call.knows(long) && call.value(&[&format!("--{long}")]).is_none();
    if let Some((name, _)) = word.split_once('=').filter(|(name, _)| lacks(name)) {
        let line = call.line.replacing(index, &format!("--{}", call.line.typed(index)));
        return Some(Guess { finding: Finding::TwoDashes { flag: format!("--{name}") }, line });
    }

    let is_manifest = EXTENSIONS.iter().any(|it| word.ends_with(it));
    let is_path = is_manifest || call.verb == "apply" && ended.node(word).is_some();
    let is_number = word.parse::<u16>().is_ok();
    let namespace = ObjectKey::new(Kind::Namespace, "", word);
    let is_of_all = call.operand(0).is_some_and(|(_, it)| {
        Kind::from_word(it).is_some_and(|kind| kind.is_namespaced() && kind.plural() == it)
    });
    let flag = match call.verb.as_str() {
        _ if is_path && call.knows("filename") => "-f",
        _ if position == 0 => return None,
        "scale" if is_number && lacks("replicas") => "--replicas",
        "expose" if is_number && lacks("port") => "--port",
        verb if verb != "debug" && lacks("image") => "--image",
        "get" if FORMATS.contains(&word) => "-o",
        "get" | "describe" if word.contains('=') => "-l",
        "get"
            if is_of_all
                && call.namespace().is_none()
                && ended.cluster.object(&namespace).is_some() =>
        {
            "-n"
        }
        _ => return None,
    };

    // A file says by itself what kind it has.
    let kind =
        call.operand(0).filter(|(own, it)| own + 1 == index && Kind::from_word(it).is_some());
    let first = kind.filter(|_| flag == "-f").map_or(index, |(own, _)| own);
    let joint = if flag.starts_with("--") { '=' } else { ' ' };
    let line =
        call.line.replacing_all(first, index, &format!("{flag}{joint}{}", call.line.typed(index)));
    Some(Guess {
        finding: Finding::NeedsFlag { word: word.to_owned(), flag: flag.to_owned() },
        line,
    })
}

fn of_file(ended: &Ended<'_>, call: &Call) -> Option<Guess> {
    let value = call.value(&["-f", "--filename"]).filter(|it| it.text != "-")?;
    let word = value.text.clone();
    match ended.node(&word) {
        Some(Node::Directory(_)) => {
            ended.node(&format!("{word}/kustomization.yaml"))?;
            let flag = call.flags.iter().find(|it| it.name == "-f" && it.index != value.index)?;
            let line = call.line.replacing(flag.index, "-k");
            Some(Guess { finding: Finding::Kustomization { word }, line })
        }
        Some(_) => None,
        None => {
            let meant = near_file(ended, &word)?;
            let typed =
                meant.strip_prefix("~/").map_or(quoted(&meant), |it| format!("~/{}", quoted(it)));
            Some(Guess {
                line: call.with_value(value, &typed),
                finding: Finding::NoFile { word, meant },
            })
        }
    }
}

/// One that is spelt nearly so, or has that name in a folder nearby.
fn near_file(ended: &Ended<'_>, missing: &str) -> Option<String> {
    fn stem(name: &str) -> &str {
        EXTENSIONS.iter().find_map(|it| name.strip_suffix(it)).unwrap_or(name)
    }

    let name = path::base_name(missing);
    let folder = missing.strip_suffix(name)?;
    let siblings = ended.entries(&format!("{folder}."));
    let near = super::names::near(stem(name), siblings.iter().map(|it| stem(it)));
    let sibling = siblings.iter().find(|it| {
        stem(it) == stem(name) || closest(name, [it.as_str()]).is_some() && Some(stem(it)) == near
    });

    let below = ended.entries(".").into_iter().map(|it| format!("{it}/{name}"));
    let mut elsewhere =
        [name.to_owned(), format!("../{missing}"), format!("~/{missing}")].into_iter().chain(below);
    elsewhere.find(|it| ended.node(it).is_some()).or_else(|| Some(format!("{folder}{}", sibling?)))
}
