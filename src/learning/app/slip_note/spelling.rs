//! Guesses about what a paste has brought along, and about the program and the verb.

use podlab_kubectl::commands::{children, is_name, names};
use podlab_model::Kind;
use podlab_model::suggest::closest;

use super::call::Call;
use super::finding::Finding;
use super::line::{CommandLine, unquoted};
use super::refused::Guess;

const DASHES: [char; 7] = ['‐', '‑', '‒', '–', '—', '−', '－'];
const DOUBLE_QUOTES: [char; 3] = ['“', '”', '„'];
const SINGLE_QUOTES: [char; 2] = ['‘', '’'];
const ZERO_WIDTH: [char; 2] = ['\u{200b}', '\u{feff}'];
/// How far the full-width forms of Unicode are from ASCII.
const WIDE_OFFSET: u32 = 0xfee0;
const USUAL_TYPES: [(&str, &str); 2] =
    [("create secret", "generic"), ("create service", "clusterip")];
/// What other programs call kubectl's verbs.
const SYNONYMS: [(&str, &str); 9] = [
    ("list", "get"),
    ("ls", "get"),
    ("show", "get"),
    ("inspect", "describe"),
    ("remove", "delete"),
    ("rm", "delete"),
    ("undrain", "uncordon"),
    ("rollback", "rollout undo"),
    ("revert", "rollout undo"),
];

/// Corrects all characters of one sort. Between plain quotes, anything may be meant.
pub(super) fn of_characters(text: &str) -> Option<Guess> {
    if let Some(rest) = text.strip_prefix("$ ") {
        return Some(Guess { finding: Finding::Prompt {}, line: rest.trim_start().to_owned() });
    }

    let is_space = |sign: char| sign.is_whitespace() && !sign.is_ascii();
    let narrow = |sign: char| {
        ('！'..='～').contains(&sign).then(|| char::from_u32(u32::from(sign) - WIDE_OFFSET))?
    };
    let mut code = unquoted(text).take_while(|&(at, _)| !text[at..].starts_with(" #"));
    code.find_map(|(_, sign)| {
        let (finding, line) = if DASHES.contains(&sign) {
            let words = Vec::from_iter(text.split(' ').map(with_plain_dashes));
            (Finding::Dash { sign: sign.into() }, words.join(" "))
        } else if DOUBLE_QUOTES.contains(&sign) || SINGLE_QUOTES.contains(&sign) {
            (Finding::Quotes {}, with_plain_quotes(text))
        } else if is_space(sign) || ZERO_WIDTH.contains(&sign) {
            let code = format!("U+{:04X}", u32::from(sign));
            (Finding::Space { code }, text.replace(is_space, " ").replace(ZERO_WIDTH, ""))
        } else {
            narrow(sign)?;
            let line = text.chars().map(|it| narrow(it).unwrap_or(it)).collect();
            (Finding::Wide { sign: sign.into() }, line)
        };
        Some(Guess { finding, line })
    })
}

pub(super) fn with_plain_quotes(text: &str) -> String {
    text.replace(DOUBLE_QUOTES, "\"").replace(SINGLE_QUOTES, "'")
}

/// A word processor makes one dash of `-` as well as of `--`.
fn with_plain_dashes(word: &str) -> String {
    let plain = word.replace(DASHES, "-");
    let name = plain.trim_start_matches('-');
    let is_short = matches!(name.split('=').next().map(str::len), Some(1 | 2)) && name != "rm";
    match (word.starts_with(DASHES), is_short) {
        (true, true) => format!("-{name}"),
        (true, false) => format!("--{name}"),
        (false, _) => plain,
    }
}

/// `<pod-name>`, which the shell takes for two redirections.
pub(super) fn bracketed_placeholder(line: &CommandLine) -> Option<Finding> {
    let mut starts = unquoted(&line.text).filter(|(_, sign)| *sign == '<');
    starts.find_map(|(at, _)| {
        let (name, _) = line.text[at + 1..].split_once('>')?;
        let is_name = name.starts_with(char::is_alphabetic)
            && !name.ends_with([' ', '2'])
            && name.chars().all(|it| it.is_alphanumeric() || "-_ ".contains(it));
        (is_name && !line.text.contains("<<"))
            .then(|| Finding::Placeholder { word: format!("<{name}>") })
    })
}

/// `POD_NAME` where an object's name belongs, if the error is about it.
pub(super) fn capital_placeholder(call: &Call, output: &str) -> Option<Finding> {
    let operands = call.operands.iter().map(|&index| &call.line.words[index]);
    let mut names =
        operands.chain(call.namespace().map(|it| &it.text)).flat_map(|it| it.split('/'));
    let word = names.find(|word| {
        let is_capital = word.chars().all(|it| it.is_ascii_uppercase() || "_-".contains(it));
        let is_known = |part| part == "NAME" || Kind::from_word(&str::to_lowercase(part)).is_some();
        is_capital
            && word.split(['_', '-']).any(is_known)
            && output.contains(&format!("\"{word}\""))
    })?;
    Some(Finding::Placeholder { word: word.to_owned() })
}

pub(super) fn misspelt(line: &CommandLine, index: usize, word: &str, meant: &str) -> Guess {
    let finding = Finding::Misspelt { word: word.to_owned(), meant: meant.to_owned() };
    Guess { finding, line: line.replacing_end(index, word, meant) }
}

pub(super) fn of_program(line: &CommandLine) -> Option<Guess> {
    let [first, second, ..] = &line.words[..] else { return None };
    if first == "kubectl" && second == first {
        let finding = Finding::Twice { word: first.clone() };
        return Some(Guess { finding, line: line.replacing(0, "") });
    }

    let meant = match first.strip_prefix("kubectl") {
        Some(verb) if is_name(verb) => format!("kubectl {verb}"),
        _ if is_name(first) || first == "kubelet" => return None,
        _ => closest(first, ["kubectl", "helm"]).filter(|it| it != first)?.to_owned(),
    };
    Some(misspelt(line, 0, first, &meant))
}

pub(super) fn of_verb(call: &Call) -> Vec<Guess> {
    let Some((index, word)) = call.operand(0) else { return Vec::new() };
    let line = &call.line;
    let mut found = Vec::new();

    if call.verb == "create" && Kind::from_word(word) == Some(Kind::Pod) && index > 0 {
        let line = line.replacing_all(index - 1, index, "run");
        found.push(Guess { finding: Finding::Run {}, line });
    } else if !call.verb.is_empty() {
        let meant = closest(word, children(&call.verb));
        found.extend(meant.map(|meant| misspelt(line, index, word, meant)));

        let usual =
            USUAL_TYPES.iter().find(|(verb, _)| *verb == call.verb && call.operands.len() == 1);
        found.extend(usual.map(|(_, usual)| Guess {
            finding: Finding::NeedsType { verb: call.verb.clone() },
            line: line.inserting(index, usual),
        }));
    } else if Kind::from_word(word).is_some() {
        let line = match call.operand(1).filter(|(next, it)| *next == index + 1 && is_name(it)) {
            Some((next, verb)) => line.replacing_all(index, next, &format!("{verb} {word}")),
            None => line.inserting(index, "get"),
        };
        found.push(Guess { finding: Finding::VerbFirst {}, line });
    } else {
        let groups = ["rollout", "config"].into_iter();
        for group in groups.filter(|group| children(group).any(|it| it == word)) {
            let finding = Finding::Subcommand { word: word.to_owned(), group };
            found.push(Guess { finding, line: line.inserting(index, group) });
        }
        let synonym = SYNONYMS.iter().find(|(other, _)| *other == word).map(|(_, verb)| *verb);
        let meant = synonym.or_else(|| closest(word, names()));
        found.extend(meant.map(|meant| misspelt(line, index, word, meant)));
    }
    found
}
