//! What a learner who follows a page would type: its commands, and those of its folded solution.
//!
//! Solutions are written for people. A block may mix commands, manifests and output, and a manifest
//! may be meant for an editor or for a file that a later command names.

use podlab_cluster::Cluster;
use podlab_guest_common::missing_tools::advice_for_missing;
use podlab_guest_shell::parse::Parser;
use podlab_guest_words::Word;
use podlab_kubectl::words::quoted;
use podlab_machine::image::Dialect;
use podlab_model::yaml;

use super::document::{Content, Document, Marker, Snippet};
use super::programs;
use crate::script::{Effect, only_looks};

const EDITORS: [&str; 5] = ["vi", "vim", "nano", "emacs", "code"];
const KEYWORDS: [&str; 5] = ["for", "while", "until", "if", "case"];
/// Blocks in any other language hold neither commands nor manifests.
const OTHER_LANGUAGES: [&str; 5] = ["", "plain", "plaintext", "yaml", "yml"];
/// With one of these, a sentence before `apply -f FILE` asks for a change to that file.
const EDITING_VERBS: [&str; 5] = ["edit", "fix", "change", "modify", "update"];
/// So many commands may stand between that sentence and the `apply`.
const EDIT_DISTANCE_MAX: usize = 8;
/// What kubectl prints after a command in a container, and pages show with it.
const EXIT_REPORT: &str = "command terminated with";
const STATIC_PODS: &str = "/etc/kubernetes/manifests/";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    /// In the page, from 1.
    pub(super) line: usize,
    /// The outermost fold around it.
    pub(super) fold: Option<usize>,
    pub(super) deed: Deed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Deed {
    Command(String),
    /// The first line of something that only a person can do.
    ByHand(String),
    /// A sentence that seems to ask for an edit, which no command makes.
    Hint(String),
}

/// Which unmarked blocks outside folds count on a page that has a solution or commands to click.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Examples {
    Skipped,
    Typed,
}

/// What a block holds.
enum Piece {
    Command(String),
    /// With the name of a file in the comments above it.
    Manifest {
        text: String,
        file: Option<String>,
    },
    Editor {
        command: String,
        file: Option<String>,
    },
    ByHand(String),
}

struct Placed {
    line: usize,
    fold: Option<usize>,
    piece: Piece,
}

pub(super) fn entries(document: &Document, cluster: &Cluster, examples: Examples) -> Vec<Entry> {
    // Beside a solution or commands to click, other code is mostly an example.
    let is_guide = |snippet: &Snippet, is_folded: bool| is_folded || snippet.marker.runs();
    let mut snippets = document.parts.iter().filter_map(|it| Some((it.snippet()?, it.fold)));
    let has_guide = snippets.any(|(snippet, fold)| is_guide(snippet, fold.is_some()));

    let mut pieces = Vec::new();
    for (index, part) in document.parts.iter().enumerate() {
        let Some(snippet) = part.snippet() else { continue };
        let is_block = matches!(part.content, Content::Block(_));
        let is_meant = match snippet.marker {
            Marker::Inert => false,
            Marker::Exec | Marker::ExecInterrupt => true,
            Marker::Copy => is_block,
            Marker::None => part.fold.is_some() || !has_guide || examples == Examples::Typed,
        };

        if is_meant && (snippet.is_shell() || OTHER_LANGUAGES.contains(&snippet.language.as_str()))
        {
            let fold = document.folds_around(index).last();
            let found = split(snippet, cluster).into_iter();
            pieces.extend(found.map(|(line, piece)| Placed {
                line: part.line + line,
                fold,
                piece,
            }));
        }
    }

    let entries = pieces.iter().enumerate().filter_map(|(index, placed)| {
        let deed = deed(&pieces, index)?;
        Some(Entry { line: placed.line, fold: placed.fold, deed })
    });
    let mut entries: Vec<Entry> = entries.collect();
    entries.extend(missing_edit(document, &pieces));
    entries
}

/// The first sentence or comment that asks for an edit, if a file is then applied that nothing has
/// written since.
fn missing_edit(document: &Document, pieces: &[Placed]) -> Option<Entry> {
    let lines = document.parts.iter().flat_map(|part| {
        let (text, is_prose) = match &part.content {
            Content::Prose(text) => (text.as_str(), true),
            Content::Block(snippet) => (snippet.code.as_str(), false),
            Content::Inline(_) | Content::Fold { .. } => ("", false),
        };
        let lines = (part.line..).zip(text.lines());
        lines.filter(move |(_, line)| is_prose || line.trim_start().starts_with('#'))
    });

    let (line, text) = lines.filter(|(_, text)| asks_for_edit(text)).find(|(line, _)| {
        let later = pieces.partition_point(|placed| placed.line <= *line);
        applies_unwritten_file(&pieces[later..])
    })?;
    Some(Entry { line, fold: None, deed: Deed::Hint(text.trim().to_owned()) })
}

fn asks_for_edit(sentence: &str) -> bool {
    let mut words = sentence.split(|letter: char| !letter.is_alphanumeric() && letter != '-');
    words.any(|word| EDITING_VERBS.iter().any(|verb| word.eq_ignore_ascii_case(verb)))
}

/// Whether the first file that these apply is one that none of them has written.
fn applies_unwritten_file(pieces: &[Placed]) -> bool {
    let mut earlier = Vec::new();
    for placed in pieces.iter().take(EDIT_DISTANCE_MAX) {
        let Piece::Command(command) = &placed.piece else { return false };
        if let Some(file) = applied_file(command) {
            let writes = |other: &&String| other.contains(file) && !other.contains(" delete ");
            return !earlier.iter().any(writes);
        }
        earlier.extend(Some(command).filter(|command| !only_looks(command)));
    }
    false
}

fn deed(pieces: &[Placed], index: usize) -> Option<Deed> {
    let later = pieces[index + 1..].iter().map(|placed| &placed.piece);
    let before = index.checked_sub(1).map(|before| &pieces[before].piece);

    let (text, named) = match &pieces[index].piece {
        Piece::Command(command) => return Some(Deed::Command(command.clone())),
        Piece::ByHand(text) => return Some(Deed::ByHand(text.clone())),
        Piece::Editor { command, .. } => {
            let has_result = matches!(later.clone().next(), Some(Piece::Manifest { .. }));
            return (!has_result).then(|| Deed::ByHand(command.clone()));
        }
        Piece::Manifest { text, file } => (text, file.as_deref()),
    };

    let edited = match before {
        Some(Piece::Editor { file, .. }) => file.as_deref(),
        _ => None,
    };
    let commands = later.filter_map(|piece| match piece {
        Piece::Command(command) => Some(command.as_str()),
        _ => None,
    });
    let next = pieces.get(index + 1..).into_iter().flatten();
    let next = next.take_while(|placed| matches!(placed.piece, Piece::Command(_))).count();

    // It goes into a file if something reads that. Otherwise a solution means it to be applied.
    let is_read = |file: &&str| {
        file.starts_with(STATIC_PODS) || commands.clone().any(|command| command.contains(file))
    };
    let file = edited
        .or(named)
        .filter(is_read)
        .or_else(|| commands.clone().take(next).find_map(applied_file));
    let head = match file {
        Some(file) if file.starts_with("~/") => format!("cat > {file}"),
        Some(file) => format!("cat > {}", quoted(file)),
        None if pieces[index].fold.is_some() => "kubectl apply -f -".to_owned(),
        None => return None,
    };
    Some(Deed::Command(format!("{head} <<'END-OF-MANIFEST'\n{text}\nEND-OF-MANIFEST")))
}

fn applied_file(command: &str) -> Option<&str> {
    let mut words = command.split_whitespace();
    words.find(|word| matches!(*word, "apply" | "create" | "replace"))?;
    words.find(|word| *word == "-f")?;
    words.next().filter(|file| is_manifest_name(file))
}

fn is_manifest_name(word: &str) -> bool {
    (word.ends_with(".yaml") || word.ends_with(".yml")) && !word.contains("://")
}

/// The pieces of a block, each with its line, from 0.
fn split(snippet: &Snippet, cluster: &Cluster) -> Vec<(usize, Piece)> {
    let text = format!("{}\n", snippet.code);
    let may_be_output = !snippet.is_shell() && !snippet.language.starts_with('y');

    let mut pieces = Vec::new();
    let mut rest = text.as_str();
    let mut number = 0;
    let mut named = None;

    while let Some(line) = rest.split_inclusive('\n').next() {
        let (piece, length) = if line.trim().is_empty() || line.trim() == "---" {
            (None, line.len())
        } else if line.trim_start().starts_with('#') {
            named = line.split([' ', '\n', '#', '`']).find(|word| is_manifest_name(word)).or(named);
            (None, line.len())
        } else if snippet.marker.runs() || is_command(line, cluster) {
            named = None;
            let (piece, length) = command(rest);
            (Some(piece), length)
        } else if is_yaml(line) {
            let length = yaml_length(rest);
            let piece = manifest(&rest[..length], named.take());
            let is_output = may_be_output && matches!(piece, Piece::ByHand(_));
            ((!is_output).then_some(piece), length)
        } else {
            (None, line.len())
        };

        pieces.extend(piece.map(|piece| (number, piece)));
        number += rest[..length].matches('\n').count();
        rest = &rest[length..];
    }
    pieces
}

fn is_command(line: &str, cluster: &Cluster) -> bool {
    let line = line.trim_prefix("$ ");
    let first = line.split_whitespace().next().filter(|_| !line.starts_with(EXIT_REPORT));
    let Some(first) = first else { return false };
    let first = first.split(['<', ';']).next().unwrap_or(first);

    let variable = first.split_once('=').map(|(name, _)| name).filter(|name| !name.is_empty());
    let is_assignment = variable.is_some_and(|name| {
        name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
    });

    // These are far more often output.
    let is_word = matches!(first, "yes" | "[") || Word::from_name(first).is_some();
    let is_program = programs::exists(first, cluster) || advice_for_missing(first).is_some();
    is_assignment || first.starts_with("./") || KEYWORDS.contains(&first) || is_program && !is_word
}

/// The command with which a text begins, and its length.
fn command(text: &str) -> (Piece, usize) {
    let start = if text.starts_with("$ ") { 2 } else { 0 };
    let first_line = text.split_inclusive('\n').next().unwrap_or(text);

    let mut parser = Parser::new(text, start, 1, Dialect::Bash);
    let is_whole = parser.next_line().is_ok() && parser.warnings.is_empty();
    if !is_whole {
        return (Piece::ByHand(first_line.trim().to_owned()), first_line.len());
    }

    let length = parser.position().0.max(first_line.len());
    let command = text[start..length].trim().to_owned();
    let words: Vec<&str> = first_line[start..].split_whitespace().collect();

    let piece = match words.trim_prefix(&["sudo"]) {
        _ if has_placeholder(&command) => Piece::ByHand(command),
        [editor, arguments @ ..] if EDITORS.contains(editor) => {
            let file = arguments.iter().find(|word| !word.starts_with(['-', '+']));
            Piece::Editor { file: file.map(|file| (*file).to_owned()), command }
        }
        ["kubectl" | "k", arguments @ ..]
            if arguments.contains(&"edit") && !command.contains('=') =>
        {
            Piece::Editor { command, file: None }
        }
        _ => Piece::Command(command),
    };
    (piece, length)
}

/// Whether it has something like `<pod-name>` or `web-xxx`, outside comments and here-documents.
fn has_placeholder(command: &str) -> bool {
    let head = command.split("<<").next().unwrap_or(command);
    let head = head.split(" #").next().unwrap_or(head);
    let mut unquoted = head.split(['"', '\'']).step_by(2);

    unquoted.any(|piece| bracketed_names(piece).next().is_some() || piece.contains("-xxx"))
        || has_placeholder_among_html(head)
}

/// In quotes and in manifests `<h1>` is more likely HTML, so only a name with a dash counts.
fn has_placeholder_among_html(text: &str) -> bool {
    bracketed_names(text).any(|name| name.contains('-') && !name.starts_with('-'))
}

fn bracketed_names(text: &str) -> impl Iterator<Item = &str> {
    let names = text.split('<').skip(1).filter_map(|behind| Some(behind.split_once('>')?.0));
    names.filter(|name| {
        let is_name = name.chars().all(|it| it.is_ascii_alphanumeric() || "-_ ".contains(it));
        is_name && !name.is_empty() && *name == name.trim()
    })
}

fn is_yaml(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    first == "-" || first.len() > 1 && first.ends_with(':') && first.starts_with(char::is_lowercase)
}

/// Up to its last line that is no comment. A second `apiVersion` without `---` begins another, and
/// so does one that stands apart from a fragment before it.
fn yaml_length(text: &str) -> usize {
    let mut length = 0;
    let mut seen = 0;
    let mut has_version = false;
    let mut has_kind = false;

    for line in text.split_inclusive('\n') {
        let is_filler = line.trim().is_empty() || line.starts_with('#');
        let is_version = line.starts_with("apiVersion:");
        let goes_on =
            line.starts_with([' ', '\t']) || line.starts_with("---") || line.starts_with("...");
        let follows_fragment = length > 0 && seen > length && !has_kind;
        if !(is_filler || goes_on || is_yaml(line))
            || is_version && (has_version || follows_fragment)
        {
            break;
        }

        has_version = (has_version || is_version) && !line.starts_with("---");
        has_kind |= line.starts_with("kind:");
        seen += line.len();
        if !is_filler {
            length = seen;
        }
    }
    length
}

fn manifest(text: &str, file: Option<&str>) -> Piece {
    let text = text.trim_end();
    let is_object = |document: &yaml::Document| {
        let value = &document.value;
        // A kubeconfig looks like one, but is merged into a file.
        value["kind"].is_string() && value["apiVersion"].is_string() && value["kind"] != "Config"
    };

    let is_cut =
        text.lines().any(|line| line.trim_start_matches([' ', '#', '-']).starts_with("..."));
    let is_whole = !is_cut && !has_placeholder_among_html(text);
    let documents = yaml::read("", text).ok().filter(|_| is_whole);
    if documents.is_some_and(|documents| documents.iter().any(is_object)) {
        Piece::Manifest { text: text.to_owned(), file: file.map(str::to_owned) }
    } else {
        Piece::ByHand(text.trim_start().to_owned())
    }
}

/// Whether a command cannot bring a check any closer.
pub(super) fn changes_nothing(command: &str) -> bool {
    Effect::of(command) < Effect::Change
}
