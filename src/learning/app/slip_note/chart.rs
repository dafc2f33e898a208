//! Slips in the `Chart.yaml` or `values.yaml` of a chart that helm has refused.

use podlab_explain::diagnosis::{HomeFile, Hunk};
use podlab_machine::fs::path;
use podlab_model::suggest::closest;
use podlab_session::quoted;

use super::Remark;
use super::ended::{Ended, Tried};
use super::finding::Finding;
use super::line::{CommandLine, statements};

/// podlab's own limits.
const TRIALS_MAX: usize = 6;
const FILE_BYTES_MAX: usize = 64 << 10;
/// The fields of `Chart.yaml` over which helm stumbles.
const FIELDS: [&str; 6] = ["apiVersion", "name", "version", "type", "description", "appVersion"];
const FIRST_VERSION: &str = "0.1.0";

struct Guess {
    finding: Finding,
    hunk: Hunk,
}

pub(super) fn examine(ended: &Ended<'_>) -> Vec<Remark> {
    let mut lines = statements(&ended.command.line).into_iter().map(CommandLine::new);
    let helm = lines.find(|line| line.words.first().is_some_and(|it| it == "helm"));
    helm.and_then(|line| corrected(ended, &line)).unwrap_or_default()
}

fn corrected(ended: &Ended<'_>, line: &CommandLine) -> Option<Vec<Remark>> {
    let read = |path: String| {
        let bytes = ended.cluster.workstation().read_file(&path::absolute(ended.folder, &path))?;
        let text =
            String::from_utf8(bytes.to_vec()).ok().filter(|it| it.len() <= FILE_BYTES_MAX)?;
        Some(HomeFile { path, text })
    };
    let mut folders = line.words.iter().rev().map(|it| it.trim_end_matches('/')).chain(["."]);
    let (folder, chart) = folders.find_map(|it| Some((it, read(format!("{it}/Chart.yaml"))?)))?;
    let values = read(format!("{folder}/values.yaml"));

    let name = path::base_name(&path::absolute(ended.folder, folder)).to_owned();
    let mut guesses = by_line(&chart, &|it| of_syntax(it).or_else(|| of_field(it)));
    guesses.extend(missing_fields(&chart, &name).map(|it| (&chart, it)));
    guesses.extend(values.iter().flat_map(|file| by_line(file, &of_syntax)));
    guesses.retain(|(file, _)| ended.given(file).all(|given| given != file.text));

    let command = line.first_command();
    if guesses.is_empty() || !matches!(ended.attempt(command), Tried::Fails { .. }) {
        return None;
    }
    let (file, guess) = guesses.into_iter().take(TRIALS_MAX).find(|(file, guess)| {
        let text = Hunk::apply_all(std::slice::from_ref(&guess.hunk), &file.text);
        ended.works(&format!("printf %s {} > {}\n{command}", quoted(&text), quoted(&file.path)))
    })?;
    Some(Remark::of_slip(guess.finding.in_file(file, guess.hunk)).collect())
}

/// What may be wrong with a line, and the line corrected.
type Rule<'r> = &'r dyn Fn(&str) -> Option<(Finding, String)>;

fn by_line<'f>(file: &'f HomeFile, rule: Rule<'_>) -> Vec<(&'f HomeFile, Guess)> {
    let guesses = file.text.lines().enumerate().filter_map(|(start, old)| {
        let (finding, new) = rule(old)?;
        let hunk = Hunk { start, old: vec![old.to_owned()], new: vec![new] };
        Some((file, Guess { finding, hunk }))
    });
    guesses.collect()
}

/// The key with which a line begins, and what follows it.
fn key_of(line: &str) -> Option<(&str, &str)> {
    let code = line.trim_start();
    let end = code.find(|it: char| !it.is_ascii_alphanumeric())?;
    (end > 0).then(|| code.split_at(end))
}

fn of_syntax(line: &str) -> Option<(Finding, String)> {
    let (key, rest) = key_of(line)?;
    let indent = line.strip_suffix(line.trim_start())?;
    if indent.contains('\t') {
        return Some((Finding::Tab {}, format!("{}{key}{rest}", indent.replace('\t', "  "))));
    }

    match rest.split_at_checked(1)? {
        (":", value) if !value.is_empty() && !value.starts_with(' ') => {
            Some((Finding::SpaceAfter { sign: ":" }, format!("{indent}{key}: {value}")))
        }
        (" " | "=", value) if !value.contains(": ") => {
            let value = value.trim_start_matches([' ', '=']);
            Some((Finding::Colon { name: key.to_owned() }, format!("{indent}{key}: {value}")))
        }
        _ => None,
    }
}

fn of_field(line: &str) -> Option<(Finding, String)> {
    let (key, rest) = key_of(line)?;
    let meant = closest(key, FIELDS)?;
    let (name, value) = (key.to_owned(), rest.strip_prefix(':')?.trim().trim_matches(['"', '\'']));
    let found = line.len() - line.trim_start().len();

    let misspelt = |right: &str| {
        let finding = Finding::MisspeltValue { value: value.to_owned(), meant: right.to_owned() };
        (value != right).then(|| (finding, format!("{key}: {right}")))
    };
    let is_version = value.trim_start_matches('v').split(['-', '+']).take(1).all(|numbers| {
        numbers.split('.').count() <= 3 && numbers.split('.').all(|it| it.parse::<u64>().is_ok())
    });
    match key {
        _ if key != meant => Some((
            Finding::MisspeltField { name, meant: meant.to_owned() },
            format!("{meant}{rest}"),
        )),
        _ if found > 0 => {
            Some((Finding::IndentTop { name, spaces: 0, found, lines: 0 }, format!("{key}{rest}")))
        }
        "version" if !is_version => {
            Some((Finding::ChartVersion {}, format!("{key}: {FIRST_VERSION}")))
        }
        "apiVersion" if value != "v1" => misspelt("v2"),
        "type" if value != "library" => misspelt("application"),
        _ => None,
    }
}

fn missing_fields(chart: &HomeFile, name: &str) -> impl Iterator<Item = Guess> {
    let required = [("apiVersion", "v2"), ("name", name), ("version", FIRST_VERSION)];
    let is_written = |key| chart.text.lines().filter_map(key_of).any(|(own, _)| own == key);
    required.into_iter().filter(move |(key, _)| !is_written(*key)).map(|(key, value)| Guess {
        finding: Finding::Missing { name: key.to_owned() },
        hunk: Hunk { start: 0, old: Vec::new(), new: vec![format!("{key}: {value}")] },
    })
}
