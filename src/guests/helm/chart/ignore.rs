//! `.helmignore`.
//!
//! Source: helm's `pkg/ignore/rules.go`.

use crate::error::{Result, bail};
use crate::path;

pub(super) struct Rules(Vec<Rule>);

struct Rule {
    pattern: Pattern,
    is_negated: bool,
    is_for_folders: bool,
    /// Otherwise only the last name of a path is matched.
    is_for_whole_path: bool,
}

/// Most rules need no regular expression, which takes long to compile.
enum Pattern {
    Exact(String),
    Ending(String),
    Glob(regex::Regex),
}

impl Pattern {
    fn parse(text: &str) -> Result<Self> {
        let ending = text.trim_prefix('*');
        if text.contains("**") {
            bail!("double-star (**) syntax is not supported");
        } else if ending.contains(['*', '?', '[', '\\', '/']) {
            let Some(glob) = path::glob(text) else { bail!("syntax error in pattern") };
            Ok(Self::Glob(glob))
        } else if ending == text {
            Ok(Self::Exact(text.to_owned()))
        } else {
            Ok(Self::Ending(ending.to_owned()))
        }
    }

    fn matches(&self, name: &str) -> bool {
        match self {
            Self::Exact(exact) => name == exact,
            Self::Ending(ending) => name.ends_with(ending) && !name.contains('/'),
            Self::Glob(glob) => glob.is_match(name),
        }
    }
}

impl Rules {
    pub(super) fn parse(text: &str) -> Result<Self> {
        let mut rules = Vec::new();
        for line in
            text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'))
        {
            let pattern = line.trim_prefix('!');
            let pattern = pattern.trim_suffix('/');
            rules.push(Rule {
                pattern: Pattern::parse(pattern.trim_prefix('/'))?,
                is_negated: line.starts_with('!'),
                is_for_folders: line.ends_with('/'),
                is_for_whole_path: pattern.contains('/'),
            });
        }
        Ok(Self(rules))
    }

    /// As in helm, a negated rule leaves out all that it does not match.
    pub(super) fn ignores(&self, name: &str, is_folder: bool) -> bool {
        let is_hidden_template =
            name.strip_prefix("templates/.").is_some_and(|rest| !rest.contains('/'));
        is_hidden_template
            || self.0.iter().any(|rule| {
                let subject = if rule.is_for_whole_path { name } else { path::base(name) };
                ((is_folder || !rule.is_for_folders) && rule.pattern.matches(subject))
                    != rule.is_negated
            })
    }
}
