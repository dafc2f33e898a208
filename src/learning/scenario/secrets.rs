//! Finds Secrets in texts that need not parse: their values in a broken file, and their names in
//! what somebody has typed.

use podlab_engine::{Sort, SortedSet};
use podlab_model::text;

/// What stands in a message in place of a private value.
pub const HIDDEN: &str = "***";
/// A shorter value occurs by chance, so it is hidden only between quotes.
const LETTERS_MIN: usize = 4;
const QUOTES: [char; 3] = ['`', '"', '\''];
/// The words of kubectl after which a Secret's values are typed.
const WRITING_VERBS: [&str; 3] = ["create", "edit", "patch"];
const SECRET_TYPES: [&str; 3] = ["generic", "tls", "docker-registry"];

/// The values that some files give to Secrets. The YAML parser, kustomize and helm quote what they
/// reject, so their errors pass through [`Self::hide`].
#[derive(Default)]
pub struct SecretValues {
    /// The longest first, since one may contain another.
    values: Vec<String>,
}

impl SecretValues {
    /// `files` are names with contents.
    pub fn in_files<'f>(files: impl IntoIterator<Item = (&'f str, &'f [u8])>) -> Self {
        let decoded = |content| text::decode_lossy(content).into_owned();
        let files = Vec::from_iter(files.into_iter().map(|(name, bytes)| (name, decoded(bytes))));

        let mut blocks = Vec::new();
        for (name, text) in &files {
            if name.ends_with(".env") || name.contains(".env.") {
                blocks.push(text.as_str());
            }
            for document in text.split("\n---") {
                if has_secret_kind(document) {
                    blocks.extend(
                        ["data", "stringData"].map(|key| values_of(document, key)).concat(),
                    );
                } else if document.contains("secretGenerator") {
                    blocks.extend(values_of(document, "literals"));
                }
            }
        }

        // A chart's template takes them from its values.
        let keys = SortedSet::from_iter(blocks.iter().flat_map(|block| chart_keys(block)));
        for (_, text) in files.iter().filter(|(name, _)| !name.contains("templates/")) {
            blocks.extend(keys.iter().flat_map(|key| values_of(text, key)));
        }

        // A value such as `postgres` may be a name too, and names stay readable.
        let names = files.iter().flat_map(|(_, text)| values_of(text, "name"));
        let names = SortedSet::from_iter(names.map(bare));
        let entries = blocks.iter().flat_map(|block| block.split(['\n', ',']));
        let values = SortedSet::from_iter(entries.map(value_in));

        let values = values.into_iter().filter(|value| !value.is_empty() && !names.contains(value));
        let mut values = Vec::from_iter(values.map(str::to_owned));
        values.stable_sort_by_key(|value| usize::MAX - value.len());
        Self { values }
    }

    #[must_use]
    pub(crate) fn in_text(text: &str) -> Self {
        Self::in_files([("", text.as_bytes())])
    }

    #[must_use]
    pub fn hide(&self, message: &str) -> String {
        self.values.iter().fold(message.to_owned(), |message, value| without(&message, value))
    }
}

fn without(message: &str, value: &str) -> String {
    let (mut result, mut done) = (String::new(), 0);
    for (start, _) in message.match_indices(value) {
        let (before, after) = (&message[..start], &message[start + value.len()..]);
        let is_word = !before.ends_with(char::is_alphanumeric)
            && !after.starts_with(char::is_alphanumeric)
            && value.len() >= LETTERS_MIN;
        if is_word || before.ends_with(QUOTES) && after.starts_with(QUOTES) {
            result.extend([&message[done..start], HIDDEN]);
            done = start + value.len();
        }
    }
    result + &message[done..]
}

fn has_secret_kind(document: &str) -> bool {
    values_of(document, "kind").into_iter().any(|kind| bare(kind) == "Secret")
}

/// Returns the text of each value that follows `key:`, in block or flow style.
fn values_of<'t>(text: &'t str, key: &str) -> Vec<&'t str> {
    let mut values = Vec::new();
    for (start, _) in text.match_indices(key) {
        let after = text[start + key.len()..].trim_start_matches(QUOTES);
        let Some(rest) = after.strip_prefix(':') else { continue };
        let before = text[..start].trim_end_matches(QUOTES);
        if before.ends_with(|sign: char| sign.is_alphanumeric() || "_-./".contains(sign)) {
            continue;
        }

        let line_start = before.rsplit('\n').next().unwrap_or_default();
        let is_flow =
            line_start.contains(['{', '[']) || rest.trim_start_matches(' ').starts_with(['{', '[']);
        let length = if is_flow { flow_length(rest) } else { block_length(rest, line_start.len()) };
        values.push(&rest[..length]);
    }
    values
}

/// A value in flow style ends at a comma or a bracket that it has not opened.
fn flow_length(text: &str) -> usize {
    let mut depth = 0_usize;
    for (index, sign) in text.char_indices() {
        match sign {
            '{' | '[' => depth += 1,
            '}' | ']' | ',' | '\n' if depth == 0 => return index,
            '}' | ']' => depth -= 1,
            _ => {}
        }
    }
    text.len()
}

/// A value in block style has the rest of its line, and the lines that are nested below its key.
fn block_length(text: &str, key_column: usize) -> usize {
    let is_nested = |line: &&str| {
        let content = line.trim_start();
        let column = line.len() - content.len();
        content.is_empty()
            || column > key_column
            || column == key_column && content.starts_with(['-', '{', '#'])
    };
    let mut lines = text.split_inclusive('\n');
    let first = lines.next().map_or(0, str::len);
    first + lines.take_while(is_nested).map(str::len).sum::<usize>()
}

/// The last key of each path such as `.Values.db.password`.
fn chart_keys(template: &str) -> impl Iterator<Item = &str> {
    template.split(".Values.").skip(1).filter_map(|rest| {
        let path =
            rest.split(|sign: char| !sign.is_alphanumeric() && !"._".contains(sign)).next()?;
        path.rsplit('.').find(|key| !key.is_empty())
    })
}

/// Returns the value of `key: value` or `key=value`. An entry without both is a value as a whole,
/// such as the second line of one.
fn value_in(entry: &str) -> &str {
    let entry = bare(entry.trim().trim_start_matches("- "));
    let key_end = entry.find(|sign: char| !sign.is_alphanumeric() && !"-_. \"'".contains(sign));
    let rest = &entry[key_end.unwrap_or(entry.len())..];

    let value = rest.strip_prefix([':', '=']).unwrap_or(entry).trim_start();
    // In `!!int 12ab`, the value follows a tag.
    let value = value
        .strip_prefix("!!")
        .map_or(value, |tagged| tagged.trim_start_matches(char::is_alphabetic));
    bare(bare(value).trim_start_matches(['*', '!', '&', '|', '>']).trim_end_matches(':'))
}

fn bare(text: &str) -> &str {
    text.trim_matches(|sign: char| sign.is_whitespace() || "{}[]\"'".contains(sign))
}

/// Returns the Secrets that commands or manifests give values to. A name that is not found is empty.
#[must_use]
pub fn names_in(text: &str) -> Vec<String> {
    let mut names = Vec::new();
    for document in text.split("\n---").filter(|document| has_secret_kind(document)) {
        // A scenario has several objects in one document.
        let own = document.find("Secret").map_or(document, |kind| &document[kind..]);
        let name =
            [own, document].into_iter().find_map(|text| values_of(text, "name").first().copied());
        names.push(
            bare(name.unwrap_or_default().trim().lines().next().unwrap_or_default()).to_owned(),
        );
    }

    for line in text.replace("\\\n", " ").split(['\n', ';', '|', '&']) {
        let words = line.split([' ', '\t', '/']).filter(|word| !word.is_empty());
        let mut words = words.skip_while(|word| !WRITING_VERBS.contains(word)).skip(1);
        let mut operands = Vec::new();
        while let Some(word) = words.next() {
            match word {
                "-n" | "--namespace" => drop(words.next()),
                _ if word.starts_with('-') || SECRET_TYPES.contains(&word) => {}
                _ => operands.push(word),
            }
        }
        // The Tab key may have completed the word.
        if let [kind, rest @ ..] = &operands[..]
            && kind.starts_with("sec")
            && "secrets".starts_with(kind)
        {
            names.push(bare(rest.first().unwrap_or(&"")).to_owned());
        }
    }

    // What is not a name may be a value.
    let is_name =
        |sign: char| sign.is_ascii_lowercase() || sign.is_ascii_digit() || "-.".contains(sign);
    names
        .into_iter()
        .map(|name| if name.chars().all(is_name) { name } else { String::new() })
        .collect()
}
