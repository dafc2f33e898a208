//! Pathname expansion (globbing).

use podlab_engine::Sort;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{View, path};

use super::pattern;

/// bash's `dotglob` and `globstar`.
#[derive(Clone, Copy, Debug, Default)]
pub struct GlobOptions {
    pub includes_hidden: bool,
    /// Whether `**` stands for any number of folders.
    pub is_recursive: bool,
}

/// The paths that match a pattern, sorted; hidden files only when the pattern begins with a dot.
#[must_use]
pub fn expand_path(view: &View<'_>, cwd: &str, pattern: &str) -> Vec<String> {
    expand_path_with(view, cwd, pattern, GlobOptions::default())
}

#[must_use]
pub fn expand_path_with(
    view: &View<'_>,
    cwd: &str,
    pattern: &str,
    options: GlobOptions,
) -> Vec<String> {
    let is_absolute = pattern.starts_with('/');
    let mut found = vec![if is_absolute { "/".to_owned() } else { String::new() }];
    let mut parts = pattern.split('/').filter(|part| !part.is_empty()).peekable();
    while let Some(part) = parts.next() {
        if part == "**" && options.is_recursive {
            found = with_descendants(found, view, cwd, options);
            found.retain(|file| !file.is_empty() || parts.peek().is_some());
            continue;
        }
        found = found.iter().flat_map(|base| matches_in(base, part, view, cwd, options)).collect();
    }

    // `*/` stands for folders only.
    if pattern.ends_with('/') {
        found.retain(|file| {
            matches!(view.find(&path::absolute(cwd, file)), Ok(NodeRef::Directory(_)))
        });
        found = found.iter().map(|folder| join(folder, "")).collect();
    }
    if options.is_recursive {
        found.stable_sort();
    }
    found
}

fn matches_in(
    base: &str,
    part: &str,
    view: &View<'_>,
    cwd: &str,
    options: GlobOptions,
) -> Vec<String> {
    if !pattern::is_pattern(part) {
        let file = join(base, &part.replace('\\', ""));
        return view.find(&path::absolute(cwd, &file)).map(|_| vec![file]).unwrap_or_default();
    }

    // As in a shell, a folder that cannot be listed has no matches and gives no error.
    let folder = path::absolute(cwd, if base.is_empty() { "." } else { base });
    let shows_hidden = options.includes_hidden || part.starts_with('.');
    let mut names = view.list(&folder).unwrap_or_default();
    names.retain(|name| (shows_hidden || !name.starts_with('.')) && pattern::matches(part, name));
    names.iter().map(|name| join(base, name)).collect()
}

/// The paths and all below them, each once. Links are not followed, so this ends.
fn with_descendants(
    mut paths: Vec<String>,
    view: &View<'_>,
    cwd: &str,
    options: GlobOptions,
) -> Vec<String> {
    let mut next = 0;
    while let Some(base) = paths.get(next) {
        let place = view.resolve_link(&path::absolute(cwd, base));
        if !place.is_ok_and(|place| matches!(view.node_at(&place), Some(NodeRef::Link(_)))) {
            paths.extend(matches_in(base, "*", view, cwd, options));
        }
        next += 1;
    }

    paths.stable_sort();
    paths.dedup();
    paths
}

fn join(base: &str, name: &str) -> String {
    if base.is_empty() || base.ends_with('/') {
        format!("{base}{name}")
    } else {
        format!("{base}/{name}")
    }
}
