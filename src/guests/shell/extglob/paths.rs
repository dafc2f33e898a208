//! Pathname expansion with extended patterns. The plain glob lists each folder, and the groups
//! choose among its names.

use podlab_engine::Sort;
use podlab_guest_common::glob::{GlobOptions, expand_path_with};
use podlab_guest_common::pattern;
use podlab_machine::fs::{View, path};

use super::matcher::Matcher;
use super::{Element, Extended, TooComplex};

impl Extended {
    /// The paths that match, sorted.
    pub(crate) fn expand_path(
        &self,
        view: &View<'_>,
        cwd: &str,
        options: GlobOptions,
        effort: &mut usize,
    ) -> Result<Vec<String>, TooComplex> {
        // Plain patterns for the paths so far.
        let mut bases = vec![String::new()];

        for (index, part) in self.0.split(|element| *element == Element::Literal('/')).enumerate() {
            let slash = if index == 0 { "" } else { "/" };
            if let Some(plain) = plain_pattern(part) {
                bases = bases.iter().map(|base| format!("{base}{slash}{plain}")).collect();
                continue;
            }

            let mut chosen = Vec::new();
            for base in &bases {
                for file in all_below(&format!("{base}{slash}"), view, cwd, options) {
                    let name: Vec<char> = path::base_name(&file).chars().collect();
                    let mut matcher = Matcher::new(&name, effort);
                    matcher.is_hidden = name.first() == Some(&'.') && !options.includes_hidden;
                    if matcher.matches_all(part)? {
                        chosen.push(pattern::escape(&file));
                    }
                }
            }
            bases = chosen;
        }

        let found = bases.iter().flat_map(|base| expand_path_with(view, cwd, base, options));
        let mut found: Vec<String> = found.collect();
        found.stable_sort();
        Ok(found)
    }
}

/// The entries of the folders that a plain pattern stands for, hidden ones too.
fn all_below(folders: &str, view: &View<'_>, cwd: &str, options: GlobOptions) -> Vec<String> {
    let mut files = expand_path_with(view, cwd, &format!("{folders}*"), options);
    if !options.includes_hidden {
        files.extend(expand_path_with(view, cwd, &format!("{folders}.*"), options));
    }
    files
}

/// `None` if there is a group among the elements.
fn plain_pattern(elements: &[Element]) -> Option<String> {
    let mut text = String::new();
    for element in elements {
        match element {
            Element::Literal(c) => text += &pattern::escape(c.encode_utf8(&mut [0; 4])),
            Element::Any => text.push('?'),
            Element::Bracket(bracket) => text += bracket,
            Element::Star => text.push('*'),
            Element::Group(..) => return None,
        }
    }
    Some(text)
}
