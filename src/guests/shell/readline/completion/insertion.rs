//! Puts the only completion into the line, or what all have in common, and lists them.

use podlab_engine::Sort;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Matches;
use super::request::{Request, Role};
use super::spec::Flag;
use crate::Shell;
use crate::readline::editor::Editor;
use crate::readline::listing::Label;

/// Source: bash's `default_filename_quote_characters`, and what its `sh_backslash_quote` adds once
/// one of those is there.
const SPECIAL: &str = " \t\n\\\"'@<>=;|&()#$`?*[!:{~";
const ALSO_QUOTED: &str = "]},^";

pub(super) enum Outcome {
    Nothing,
    One {
        text: String,
        ending: Ending,
    },
    /// `common` replaces the word, unless it is shorter.
    Several {
        common: Option<String>,
        labels: Vec<Label>,
    },
}

/// What follows the only completion.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    /// The closing quote, if one is open, and a space.
    Space,
    Quote,
    Slash,
    Nothing,
}

impl Shell {
    pub(super) fn decide(
        &self,
        request: &Request,
        matches: Matches,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let Matches { mut names, flags } = matches;
        if !flags.has(Flag::NoSort) {
            names.stable_sort();
        }
        names.dedup();

        let are_files = flags.has(Flag::Filenames);
        let quotes = are_files && !flags.has(Flag::NoQuote);
        match &names[..] {
            [] => Outcome::Nothing,
            [name] if name.is_empty() => Outcome::Nothing,
            [name] => {
                let ending = match flags.has(Flag::NoSpace) {
                    _ if are_files && self.is_directory(name, host, kernel) => Ending::Slash,
                    true if request.role == Role::Variable => Ending::Nothing,
                    true => Ending::Quote,
                    false => Ending::Space,
                };
                let text = if quotes { quote_file(name, request) } else { name.clone() };
                Outcome::One { text, ending }
            }
            [first, others @ ..] => {
                let common = others.iter().fold(first.as_str(), |it, name| common_prefix(it, name));
                let common = (!common.is_empty() && common.len() >= request.unquoted().len())
                    .then(|| if quotes { quote_file(common, request) } else { common.to_owned() });

                let mut labels = Vec::new();
                for name in &names {
                    let is_directory = are_files && self.is_directory(name, host, kernel);
                    let name = if are_files { last_part(name) } else { name };
                    labels.push(Label { name: name.to_owned(), is_directory });
                }
                Outcome::Several { common, labels }
            }
        }
    }
}

impl Editor {
    pub(super) fn apply(&mut self, request: &Request, outcome: Outcome) {
        let cursor = self.line.cursor;
        let word = cursor - request.word.chars().count()..cursor;
        match outcome {
            Outcome::Nothing => self.ring(),
            Outcome::One { mut text, ending } => {
                let next = self.line.letters().get(cursor).copied();
                match ending {
                    Ending::Slash if !text.ends_with('/') && next != Some('/') => text.push('/'),
                    Ending::Space | Ending::Quote if next.is_none() => {
                        text.extend(request.quote);
                        text.extend((ending == Ending::Space).then_some(' '));
                    }
                    _ => {}
                }
                self.replace_text(word, &text);
            }
            Outcome::Several { common, labels } => {
                self.list(&labels);
                if let Some(common) = common.filter(|common| *common != request.word) {
                    self.replace_text(word, &common);
                }
            }
        }
    }
}

fn common_prefix<'a>(one: &'a str, other: &str) -> &'a str {
    let same = one.chars().zip(other.chars()).take_while(|(own, other)| own == other);
    &one[..same.map(|(letter, _)| letter.len_utf8()).sum()]
}

fn last_part(file: &str) -> &str {
    let file = file.trim_suffix('/');
    file.rsplit('/').next().unwrap_or(file)
}

/// Quotes the name of a file so that the shell reads it back, within the quote that is open.
fn quote_file(file: &str, request: &Request) -> String {
    // A tilde or a variable that the user has typed keeps its meaning.
    let typed_folder = request.word.rfind('/').map_or("", |slash| &request.word[..=slash]);
    let kept = match file.strip_prefix('~') {
        _ if typed_folder.contains('$') && file.starts_with(typed_folder) => typed_folder.len(),
        Some(_) if request.word.starts_with('~') => 1,
        _ => 0,
    };
    let (kept, rest) = file.split_at(kept);

    let has_special = rest.contains(|letter| SPECIAL.contains(letter));
    let mut out = kept.to_owned();
    for (at, letter) in rest.char_indices() {
        match (request.quote, letter) {
            (Some('\''), '\'') => out.push_str("'\\''"),
            (Some('"'), '!') => out.push_str("\"\\!\""),
            (Some('"'), '"' | '$' | '\\' | '`') => out.extend(['\\', letter]),
            (Some(_), _) => out.push(letter),
            (None, '\n') => out.push_str("$'\\n'"),
            // These two are special only at the start of a word.
            (None, '#' | '~') if at > 0 || !kept.is_empty() => out.push(letter),
            _ if SPECIAL.contains(letter) || (has_special && ALSO_QUOTED.contains(letter)) => {
                out.extend(['\\', letter]);
            }
            _ => out.push(letter),
        }
    }
    out
}
