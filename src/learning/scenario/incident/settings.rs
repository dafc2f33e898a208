//! Mistakes in what a program is told: variables, arguments, configuration files and Dockerfiles.
//! Their text has no structure that podlab knows, so it is searched for hosts, ports and paths.

use std::ops::Range;

use podlab_engine::random::Stream;

use super::application::{Application, word};
use super::edits::{misspelt, other_path, other_port, pick};
use super::name::Topic;
use super::operator::{Mistake, Operator};
use super::site::{Edit, Replacement, Site};

/// A word of a text, and what stands before and after it.
struct Token<'t> {
    before: &'t str,
    word: &'t str,
    after: &'t str,
    bytes: Range<usize>,
}

/// The words of a text that begins at this offset of its file. They have letters, digits and `signs`.
fn tokens<'t>(text: &'t str, offset: usize, signs: &'t str) -> impl Iterator<Item = Token<'t>> {
    let words = text.split(move |it: char| !it.is_ascii_alphanumeric() && !signs.contains(it));
    let mut searched = 0;
    words.filter(|word| !word.is_empty()).filter_map(move |word| {
        let start = searched + text[searched..].find(word)?;
        searched = start + word.len();
        let bytes = offset + start..offset + searched;
        Some(Token { before: &text[..start], word, after: &text[searched..], bytes })
    })
}

fn tokens_of<'a>(site: &Site<'a>, signs: &'a str) -> Vec<Token<'a>> {
    let written = site.written().into_iter();
    written.flat_map(|(text, bytes)| tokens(text, bytes.start, signs)).collect()
}

pub(super) fn is_setting(site: &Site<'_>) -> bool {
    let is_data = site.steps.len() == 2 && site.is(&["data/*", "stringData/*"]);
    site.value.is_string()
        && (is_data || site.is(&["env/*/value", "literals/*", "args/*", "command/*"]))
}

/// The name of the variable or key that has the setting, in lower case.
fn name_of(site: &Site<'_>) -> String {
    let variable = site.parent().and_then(|it| it.value["name"].as_str());
    let literal = word(site.value).split_once('=').filter(|_| site.is(&["literals/*"]));
    let name = match (literal, variable) {
        (Some((name, _)), _) => name,
        (None, Some(name)) if site.is(&["env/*/value"]) => name,
        _ => site.key(),
    };
    name.to_lowercase()
}

pub(super) fn service_names<'a>(sites: &[Site<'a>]) -> Vec<&'a str> {
    let services = sites.iter().filter(|it| it.steps.is_empty() && it.kind() == "Service");
    services.map(|service| word(&service.value["metadata"]["name"])).collect()
}

pub(super) fn misspell_hosts(site: &Site<'_>, services: &[&str], stream: &mut Stream) -> Vec<Edit> {
    let mut words = tokens_of(site, "-_");
    if site.key() == "host" && site.value.is_string() {
        words.truncate(1);
    } else {
        let is_named = is_setting(site) && name_of(site).contains("host");
        words.retain(|Token { before, word, after, .. }| {
            let has_port = after.get(1..).is_some_and(|it| it.starts_with(char::is_numeric));
            let is_dialled = has_port || ["//", "@", "-h "].iter().any(|it| before.ends_with(it));
            is_setting(site) && services.contains(word) && (is_named || is_dialled)
        });
    }
    words.into_iter().map(|it| site.edit(it.bytes, &misspelt(it.word, stream))).collect()
}

fn changed_ports(words: Vec<Token<'_>>, is_named: bool, stream: &mut Stream) -> Vec<Replacement> {
    let ports = words.into_iter().filter_map(|Token { before, word, bytes, .. }| {
        let port = word.parse().ok().filter(|port| (80..65_535).contains(port))?;
        let is_port = is_named || [":", "listen ", "PORT="].iter().any(|it| before.ends_with(it));
        is_port.then(|| Replacement { bytes, text: other_port(port, stream).to_string() })
    });
    ports.collect()
}

fn changed_paths(words: Vec<Token<'_>>, stream: &mut Stream) -> Vec<Replacement> {
    let paths = words.into_iter().filter(|it| it.word.starts_with('/') && !it.word.contains("//"));
    paths
        .filter_map(|it| Some(Replacement { text: other_path(it.word, stream)?, bytes: it.bytes }))
        .collect()
}

pub(super) fn change_ports(site: &Site<'_>, stream: &mut Stream) -> Vec<Edit> {
    let is_named = name_of(site).ends_with("port") || site.is(&["args/*", "command/*"]);
    let changed = changed_ports(tokens_of(site, "."), is_named, stream);
    changed.into_iter().map(|it| site.edit(it.bytes, &it.text)).collect()
}

pub(super) fn change_paths(site: &Site<'_>, stream: &mut Stream) -> Vec<Edit> {
    let changed = changed_paths(tokens_of(site, "/.-_"), stream);
    changed.into_iter().map(|it| site.edit(it.bytes, &it.text)).collect()
}

pub(super) fn misspell_variable(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    let name = word(site.value).split('=').next()?;
    let is_variable = site.is(&["env/*/name", "literals/*"]);
    site.replace(name, &misspelt(name, stream)).filter(|_| is_variable)
}

/// The program, or an option or a subcommand of it. A script is left alone.
pub(super) fn misspell_command(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    let name = site.value.as_str()?.trim_start_matches('-');
    let is_word = name.len() > 3 && name.chars().all(|it| it.is_ascii_lowercase() || it == '_');
    (is_word && site.is(&["command/*", "args/*"]))
        .then(|| site.replace(name, &misspelt(name, stream)))?
}

/// It was changed on one side only.
pub(super) fn change_password(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    let password = word(site.value).rsplit('=').next()?;
    let other = pick(&["hollow-maple-77", "changeme", "silver-canyon-30"], stream);
    let is_password = name_of(site).contains("pass") && !password.starts_with('/');
    (is_setting(site) && is_password).then(|| site.replace(password, other))?
}

pub(super) fn in_dockerfiles(application: &Application, stream: &mut Stream) -> Vec<Mistake> {
    let mut mistakes = Vec::new();
    for (file, text) in application.files.iter().filter(|(it, _)| it.ends_with("Dockerfile")) {
        let mut add = |operator, Replacement { bytes, text }| {
            mistakes.push(Mistake::in_file(
                operator,
                Topic::Images,
                Edit::of_text(file, bytes, &text),
            ));
        };

        for port in changed_ports(tokens(text, 0, ".").collect(), false, stream) {
            add(Operator::ChangePort, port);
        }
        for path in changed_paths(tokens(text, 0, "/.-_").collect(), stream) {
            add(Operator::ChangePath, path);
        }

        let mut start = 0;
        for line in text.split_inclusive('\n') {
            if !line.starts_with("FROM") {
                let bytes = start..start + line.len();
                add(Operator::DropField, Replacement { bytes, text: String::new() });
            }
            start += line.len();
        }
    }
    mistakes
}
