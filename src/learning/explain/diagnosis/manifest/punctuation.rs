//! Guesses about the signs within a line: colons, spaces, quotes and brackets.

use serde_json::json;

use super::Finding;
use super::draft::{Draft, Line, indented};
use super::search::Guess;

/// What word processors and Chinese input methods write in place of YAML's signs.
const WIDE_SIGNS: [(&str, &str); 9] = [
    ("： ", ": "),
    ("：", ": "),
    ("，", ", "),
    ("“", "\""),
    ("”", "\""),
    ("‘", "'"),
    ("’", "'"),
    ("–", "-"),
    ("\u{a0}", " "),
];
const PAIRS: [(char, char); 4] = [('"', '"'), ('\'', '\''), ('[', ']'), ('{', '}')];
/// Each place in a line is a guess of its own, so longer lines are left alone.
const LINE_BYTES_MAX: usize = 400;

/// What is wrong with a line, and its code without that.
type Rewording = (Finding, String);

pub(super) fn guesses(draft: &Draft<'_>, suspects: &[usize], is_parsed: bool) -> Vec<Guess> {
    let mut guesses = Vec::from_iter(separator(draft));
    guesses.extend(stray_lines(draft).filter(|_| !is_parsed));
    for &index in suspects.iter().filter(|it| draft.lines[**it].text.len() <= LINE_BYTES_MAX) {
        let line = draft.lines[index];
        let mut codes = signs(line);
        codes.extend(pairs(line.code()));
        if !is_parsed {
            guesses.extend(own_line(draft, index));
            codes.extend(in_quotes(line));
        }

        guesses.extend(codes.into_iter().map(|(finding, code)| {
            Guess::new(finding, draft.hunk(index..index + 1, vec![line.with_code(&code)]))
        }));
    }
    guesses
}

fn inserted(code: &str, at: usize, sign: char) -> String {
    format!("{}{sign}{}", &code[..at], &code[at..])
}

fn signs(line: Line<'_>) -> Vec<Rewording> {
    let code = line.code();
    let mut codes = Vec::new();

    let narrow = WIDE_SIGNS.iter().fold(code.to_owned(), |code, (wide, it)| code.replace(wide, it));
    let is_wide = |sign: &char| WIDE_SIGNS.iter().any(|(wide, _)| wide.starts_with(*sign));
    if let Some(sign) = code.chars().find(is_wide) {
        let sign = format!("U+{:04X}", u32::from(sign));
        codes.push((Finding::WideSign { sign }, narrow.trim_end().to_owned()));
    }
    if code.starts_with('-') && !line.is_item() {
        codes.push((Finding::SpaceAfter { sign: "-" }, inserted(code, 1, ' ')));
    }
    if line.entry().is_none() || code.contains('{') {
        let tight = code.match_indices(':').filter(|(at, _)| !code[at + 1..].starts_with(' '));
        let tight = tight.filter(|(at, _)| code.contains('{') || !code[..*at].contains([' ', '=']));
        codes.extend(
            tight.map(|(at, _)| (Finding::SpaceAfter { sign: ":" }, inserted(code, at + 1, ' '))),
        );
    }
    if line.entry().is_none_or(|(key, _)| key.contains(' ')) {
        let (name, value) = code.split_once([' ', '=', ';']).unwrap_or((code, ""));
        let entry = format!("{name}: {}", value.trim_start_matches([' ', '=']));
        if !name.contains(':') {
            codes.push((Finding::Colon { name: name.to_owned() }, entry.trim_end().to_owned()));
        }
    }
    if let Some(rest) = code.strip_suffix([',', ';', ':']).filter(|it| it.contains(':')) {
        codes.push((Finding::Stray { sign: code[rest.len()..].to_owned() }, rest.to_owned()));
    }
    codes.extend(
        code.match_indices("\" \"").map(|(at, _)| (Finding::Comma {}, inserted(code, at + 1, ','))),
    );
    codes
}

/// A sign that lacks its partner gets it at the end or at the beginning of a word.
fn pairs(code: &str) -> Vec<Rewording> {
    let mut codes = Vec::new();
    for (open, close) in PAIRS {
        let (opened, closed) = (code.matches(open).count(), code.matches(close).count());
        let is_odd = open == close && opened % 2 == 1;
        let with =
            |at, sign: char| (Finding::Unpaired { sign: sign.into() }, inserted(code, at, sign));

        if opened > closed || is_odd {
            let ends = code.rmatch_indices([',', ']', '}']).map(|(at, _)| at);
            codes.extend([code.len()].into_iter().chain(ends).map(|at| with(at, close)));
        }
        if opened < closed || is_odd {
            codes.extend(code.match_indices([' ', '[']).map(|(at, _)| with(at + 1, open)));
        }
    }
    codes
}

/// For a value with a sign that means something to YAML.
fn in_quotes(line: Line<'_>) -> Option<Rewording> {
    let code = line.code();
    let value = line.entry().map_or(code, |(_, value)| value);
    let head = code.strip_suffix(value)?;

    if value.contains(": ") && value.matches(' ').count() == 1 && !head.is_empty() {
        return Some((Finding::InnerSpace {}, format!("{head}{}", value.replace(' ', ""))));
    }

    let is_special = value.starts_with(['*', '@', '%', '`', '&', '!']) || value.contains(": ");
    let quoted = match value {
        "[*]" => json!(["*"]),
        _ if is_special && !value.starts_with(['"', '\'', '[', '{']) => json!(value),
        _ => return None,
    };
    Some((Finding::SpecialValue {}, format!("{head}{quoted}")))
}

/// For `labels: app: shop`.
fn own_line(draft: &Draft<'_>, index: usize) -> Option<Guess> {
    let line = draft.lines[index];
    let (key, value) = line.entry().filter(|(_, it)| it.contains(": ") || it.starts_with("- "))?;
    let new = vec![line.with_code(&format!("{key}:")), indented(line.column + draft.step, value)];
    Some(Guess::new(Finding::OwnLine { name: key.to_owned() }, draft.hunk(index..index + 1, new)))
}

/// For a second object in the same document.
fn separator(draft: &Draft<'_>) -> Option<Guess> {
    let second = |key: &str| {
        (0..draft.lines.len()).filter(|it| draft.lines[*it].text.starts_with(key)).nth(1)
    };
    let index = second("apiVersion:")?.min(second("kind:")?);

    let is_attempt = |it: &usize| !draft.lines[*it].text.contains(char::is_alphanumeric);
    let replaced =
        draft.above(index).next().filter(is_attempt).map_or(index..index, |it| it..it + 1);
    Some(Guess::new(Finding::Separator {}, draft.hunk(replaced, vec!["---".to_owned()])))
}

/// What comes along when a manifest is copied: a fence, the end of a here-document, a comment of
/// another language.
fn stray_lines(draft: &Draft<'_>) -> Option<Guess> {
    let is_stray = |line: Line<'_>| {
        let is_mark = line.indent == 0 && line.code().chars().all(|it| it.is_ascii_uppercase());
        !line.is_blank()
            && !line.is_item()
            && (is_mark || ["```", "//", "$ "].iter().any(|it| line.body.starts_with(it)))
    };
    let stray = (0..draft.lines.len()).filter(|it| is_stray(draft.lines[*it]));
    let hunks = Vec::from_iter(stray.map(|index| draft.hunk(index..index + 1, Vec::new())));
    Some(Guess { line: hunks.first()?.start, finding: Finding::StrayLine {}, hunks })
}
