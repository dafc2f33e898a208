//! The patterns of `.gitignore` files. Source: gitignore(5), "PATTERN FORMAT".
//!
//! The crate `ignore` walks only a real disk, and a browser has its folders in memory. Its matcher
//! alone is not worth the crates that it adds to every build.

use std::sync::Arc;

use podlab_guest_common::pattern;
use podlab_model::text;

use crate::folder::EntryKind;

pub const FILE: &str = ".gitignore";

/// It stands for any number of folders.
const ANY_DEPTH: &str = "**";

/// Those of a folder and of the folders above it, the outermost first.
#[derive(Clone, Default)]
pub struct Rules {
    files: Vec<Arc<[Rule]>>,
    /// The names that lead from the top of the repository to the folder.
    folder: Vec<String>,
    /// `core.ignoreCase`
    ignores_case: bool,
    /// Whether the folder, or one above it, is ignored.
    is_folder_ignored: bool,
}

struct Rule {
    /// The number of names in the path of the file's folder.
    depth: usize,
    /// A pattern for each name of a path.
    parts: Vec<String>,
    is_negated: bool,
    is_for_folders: bool,
}

impl Rules {
    #[must_use]
    pub fn new(ignores_case: bool) -> Self {
        Self { ignores_case, ..Self::default() }
    }

    /// Adds a file whose patterns begin in this folder. It overrides the earlier ones.
    pub fn add(&mut self, content: &[u8]) {
        // For git, a comment in another encoding is no error.
        let text = self.folded(&text::with_line_feeds(&text::decode_lossy(content)));
        let depth = self.folder.len();
        self.files.push(text.lines().filter_map(|line| Rule::parse(line, depth)).collect());
    }

    /// The rules that a subfolder inherits.
    #[must_use]
    pub fn inside(&self, name: &str) -> Self {
        let mut inner = self.clone();
        inner.folder.push(self.folded(name));
        inner.is_folder_ignored |= self.ignore(name, EntryKind::Folder);
        inner
    }

    fn folded(&self, text: &str) -> String {
        if self.ignores_case { text.to_ascii_lowercase() } else { text.to_owned() }
    }

    /// Whether an entry of this folder is left out. The last rule that matches decides.
    pub fn ignore(&self, name: &str, kind: EntryKind) -> bool {
        let name = self.folded(name);
        let names: Vec<&str> = self.folder.iter().chain([&name]).map(String::as_str).collect();
        let mut rules = self.files.iter().flat_map(|file| file.iter());
        rules.rfind(|rule| rule.matches(&names, kind)).is_some_and(|rule| !rule.is_negated)
    }

    /// Whether git ignores a file of this folder, as `git check-ignore` says it.
    #[must_use]
    pub fn ignore_file_or_its_folders(&self, name: &str) -> bool {
        self.is_folder_ignored || self.ignore(name, EntryKind::File)
    }
}

impl Rule {
    fn parse(line: &str, depth: usize) -> Option<Self> {
        // Of the spaces at its end, only one behind a backslash counts.
        let trimmed = line.trim_end_matches(' ');
        let escaped = line.get(..=trimmed.len()).filter(|_| trimmed.ends_with('\\'));
        let line = &escaped.unwrap_or(trimmed).replace("\\/", "/");
        if line.is_empty() || line.starts_with('#') {
            return None;
        }

        let negated = line.strip_prefix('!');
        let line = negated.unwrap_or(line);
        let folder = line.strip_suffix('/');
        let line = folder.unwrap_or(line);

        // Without a slash, it matches at any depth. `a/**` matches what is in `a`, and not `a`.
        let start = (!line.contains('/')).then_some(ANY_DEPTH);
        let end = line.rsplit_once('/').is_some_and(|(_, last)| is_any_depth(last)).then_some("*");
        let parts = start.into_iter().chain(line.trim_start_matches('/').split('/')).chain(end);
        Some(Self {
            depth,
            parts: parts.map(str::to_owned).collect(),
            is_negated: negated.is_some(),
            is_for_folders: folder.is_some(),
        })
    }

    fn matches(&self, path: &[&str], kind: EntryKind) -> bool {
        if self.is_for_folders && kind != EntryKind::Folder {
            return false;
        }

        // For each count of names from the start: whether the parts so far match exactly those.
        let names = &path[self.depth..];
        let mut reached = vec![false; names.len() + 1];
        reached[0] = true;
        for part in &self.parts {
            if is_any_depth(part) {
                (1..reached.len()).for_each(|count| reached[count] |= reached[count - 1]);
                continue;
            }
            for (count, name) in names.iter().enumerate().rev() {
                reached[count + 1] = reached[count] && pattern::matches(part, name);
            }
            reached[0] = false;
        }
        reached[names.len()]
    }
}

/// git takes more than two stars for two.
fn is_any_depth(part: &str) -> bool {
    part.starts_with(ANY_DEPTH) && part.bytes().all(|byte| byte == b'*')
}
