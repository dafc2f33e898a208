//! The files below a directory that `grep -r` searches.

use podlab_engine::SortedSet;
use podlab_guest_common::pattern::matches;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{View, path};
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::invocation::values_of;
use crate::files::link_at;

/// The files and directories that `grep` searches.
#[derive(Clone, Debug, Default)]
pub(crate) struct FileSelection {
    /// `--include`
    include: Vec<String>,
    /// `--exclude`
    exclude: Vec<String>,
    /// `--exclude-dir`
    exclude_directories: Vec<String>,
    links: FollowedLinks,
}

/// The links below an operand that are followed.
#[derive(Clone, Copy, Debug, Default)]
enum FollowedLinks {
    /// GNU's `-r`
    #[default]
    None,
    /// busybox's `-r`
    ToFiles,
    /// `-R`
    All,
}

impl FileSelection {
    /// The letters under which [`Arguments`] reports the three options, which have no short form.
    pub(super) const OPTIONS: &str = "&!/";

    pub(super) fn new(arguments: &Arguments, flavour: Flavour) -> Self {
        Self {
            include: patterns(arguments, '&'),
            exclude: patterns(arguments, '!'),
            exclude_directories: patterns(arguments, '/'),
            links: match flavour {
                _ if arguments.letters.contains('R') => FollowedLinks::All,
                Flavour::Busybox => FollowedLinks::ToFiles,
                Flavour::Gnu => FollowedLinks::None,
            },
        }
    }

    #[must_use]
    pub(crate) fn includes(&self, file: &str, is_directory: bool) -> bool {
        let name = path::base_name(file);
        if is_directory {
            return !matches_any(&self.exclude_directories, name);
        }
        !matches_any(&self.exclude, name)
            && (self.include.is_empty() || matches_any(&self.include, name))
    }

    /// Replaces each directory among `roots` by the selected files below it, depth first.
    pub(super) fn expand(&self, roots: &[String], cwd: &str, view: &View<'_>) -> Vec<String> {
        let mut files = Vec::new();
        let mut pending: Vec<String> = roots.iter().rev().cloned().collect();
        let roots: SortedSet<&String> = roots.iter().collect();

        while let Some(file) = pending.pop() {
            let absolute = path::absolute(cwd, &file);
            let is_directory = matches!(view.find(&absolute), Ok(NodeRef::Directory(_)));
            let follows_link = match self.links {
                FollowedLinks::None => false,
                FollowedLinks::ToFiles => !is_directory,
                FollowedLinks::All => true,
            };
            if !follows_link && !roots.contains(&file) && link_at(view, &absolute).is_some() {
                continue;
            }

            if !is_directory {
                // A missing file stays in the list, so that opening it reports the error.
                if self.includes(&file, false) {
                    files.push(file);
                }
            } else if (roots.contains(&file) || self.includes(&file, true))
                && let Ok(names) = view.list(&absolute)
            {
                let directory = file.trim_end_matches('/');
                pending.extend(names.iter().rev().map(|name| format!("{directory}/{name}")));
            }
        }
        files
    }
}

fn patterns(arguments: &Arguments, letter: char) -> Vec<String> {
    let given = values_of(arguments, letter);
    given.iter().map(|pattern| pattern.trim_end_matches('/').to_owned()).collect()
}

fn matches_any(patterns: &[String], name: &str) -> bool {
    patterns.iter().any(|pattern| matches(pattern, name))
}
