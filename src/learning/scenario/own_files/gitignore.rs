//! The patterns of `.gitignore` files. Source: gitignore(5), "PATTERN FORMAT".

use std::sync::Arc;

use podlab_guest_common::pattern;

use crate::folder::EntryKind;

pub(super) const FILE: &str = ".gitignore";

/// It stands for any number of folders.
const ANY_DEPTH: &str = "**";

/// Those of a folder and of the folders above it, the outermost first.
#[derive(Clone, Default)]
pub(super) struct Rules(Vec<Arc<[Rule]>>);

struct Rule {
    /// The number of names in the path of the file's folder.
    depth: usize,
    /// A pattern for each name of a path.
    parts: Vec<String>,
    is_negated: bool,
    is_for_folders: bool,
}

impl Rules {
    pub(super) fn add(&mut self, folder: &str, text: &str) {
        let depth = folder.split_terminator('/').count();
        self.0.push(text.lines().filter_map(|line| Rule::parse(line, depth)).collect());
    }

    /// The last rule that matches decides.
    pub(super) fn ignore(&self, path: &str, kind: EntryKind) -> bool {
        let names: Vec<&str> = path.split('/').collect();
        let mut rules = self.0.iter().flat_map(|file| file.iter());
        rules.rfind(|rule| rule.matches(&names, kind)).is_some_and(|rule| !rule.is_negated)
    }
}

impl Rule {
    fn parse(line: &str, depth: usize) -> Option<Self> {
        let line = if line.ends_with("\\ ") { line } else { line.trim_end_matches(' ') };
        if line.is_empty() || line.starts_with('#') {
            return None;
        }

        let negated = line.strip_prefix('!');
        let line = negated.unwrap_or(line);
        let folder = line.strip_suffix('/');
        let line = folder.unwrap_or(line);

        // Without a slash, it matches at any depth. `a/**` matches what is in `a`, and not `a`.
        let start = (!line.contains('/')).then_some(ANY_DEPTH);
        let end = line.ends_with("/**").then_some("*");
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
            if part == ANY_DEPTH {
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
