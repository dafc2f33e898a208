//! Pathname expansion (globbing).

use super::pattern;
use podlab_machine::fs::{View, path};

/// The paths that match a pattern, sorted; hidden files only when the pattern begins with a dot.
#[must_use]
pub fn expand_path(view: &View<'_>, cwd: &str, pattern: &str) -> Vec<String> {
    let is_absolute = pattern.starts_with('/');
    let mut found = vec![if is_absolute { "/".to_owned() } else { String::new() }];
    for part in pattern.split('/').filter(|part| !part.is_empty()) {
        let mut next = Vec::new();
        for base in found {
            if !pattern::is_pattern(part) {
                let file = join(&base, &part.replace('\\', ""));
                if view.find(&path::absolute(cwd, &file)).is_ok() {
                    next.push(file);
                }
                continue;
            }

            // As in a shell, a folder that cannot be listed has no matches and gives no error.
            let folder = path::absolute(cwd, if base.is_empty() { "." } else { &base });
            let Ok(names) = view.list(&folder) else { continue };
            for name in names {
                let is_hidden = name.starts_with('.') && !part.starts_with('.');
                if !is_hidden && pattern::matches(part, &name) {
                    next.push(join(&base, &name));
                }
            }
        }
        found = next;
    }
    found
}

fn join(base: &str, name: &str) -> String {
    if base.is_empty() || base.ends_with('/') {
        format!("{base}{name}")
    } else {
        format!("{base}/{name}")
    }
}
