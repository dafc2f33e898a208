//! AppArmor profiles: rules for files, capabilities and the network. What no rule allows is denied,
//! and `deny` wins.
//!
//! Source: apparmor.d(5). **Not modelled.** Includes, variables, child profiles, address families
//! and `apparmor_parser`: every profile in `/etc/apparmor.d` counts as loaded.

use regex::Regex;

use crate::fs::{Directory, Node};

#[derive(Debug)]
pub(super) struct Profile {
    pub(super) only_complains: bool,
    rules: Vec<Rule>,
}

#[derive(Debug)]
struct Rule {
    denies: bool,
    target: Target,
}

#[derive(Debug)]
enum Target {
    AllFiles,
    Files {
        paths: Regex,
        access: String,
    },
    /// Empty for all.
    Capabilities(Vec<String>),
    Network,
}

impl Profile {
    pub(super) fn find(name: &str, host: &Directory) -> Option<Self> {
        let Node::Directory(folder) = host.get(&["etc", "apparmor.d"])? else { return None };
        folder.iter().find_map(|(file, _)| Self::parse(name, &folder.text(file)?))
    }

    fn parse(name: &str, text: &str) -> Option<Self> {
        let lines = text.lines().map(|line| line.split_once('#').map_or(line, |(code, _)| code));
        let words: Vec<&str> = lines.flat_map(str::split_whitespace).collect();
        let start = words
            .windows(2)
            .position(|pair| pair[0] == "profile" && pair[1].trim_matches('"') == name)?;

        // The flags stand before the opening brace, and the rules after it.
        let mut blocks = words[start + 2..].split(|word| matches!(*word, "{" | "}"));
        let only_complains = blocks.next()?.iter().any(|flags| flags.contains("complain"));

        // A rule ends with a comma, and an `include <…>` with its bracket.
        let rules = blocks.next()?.split_inclusive(|word| word.ends_with([',', '>']));
        let rules = rules.filter_map(Rule::parse).collect();
        Some(Self { only_complains, rules })
    }

    pub(super) fn allows_file(&self, path: &str, wanted: char) -> bool {
        self.allows(|target| match target {
            Target::Files { paths, access } => access.contains(wanted) && paths.is_match(path),
            other => matches!(other, Target::AllFiles),
        })
    }

    pub(super) fn allows_capability(&self, name: &str) -> bool {
        self.allows(|target| match target {
            Target::Capabilities(names) => {
                names.is_empty() || names.iter().any(|listed| listed.eq_ignore_ascii_case(name))
            }
            _ => false,
        })
    }

    pub(super) fn allows_network(&self) -> bool {
        self.allows(|target| matches!(target, Target::Network))
    }

    /// `deny` rules hold in complain mode too.
    fn allows(&self, covers: impl Fn(&Target) -> bool) -> bool {
        let mut covering = self.rules.iter().filter(|rule| covers(&rule.target)).peekable();
        let is_covered = covering.peek().is_some();
        !covering.any(|rule| rule.denies) && (is_covered || self.only_complains)
    }
}

impl Rule {
    /// `None` for a rule about something else, such as mounts.
    fn parse(words: &[&str]) -> Option<Self> {
        let denies = words.contains(&"deny");
        let words = words.iter().map(|word| word.trim_end_matches(','));
        let words: Vec<&str> = words
            .skip_while(|word| matches!(*word, "audit" | "allow" | "deny" | "owner"))
            .collect();

        let target = match words.as_slice() {
            ["file"] => Target::AllFiles,
            ["capability", names @ ..] => {
                Target::Capabilities(names.iter().map(|name| (*name).to_owned()).collect())
            }
            ["network", kinds @ ..]
                if kinds.iter().all(|kind| matches!(*kind, "inet" | "tcp" | "stream")) =>
            {
                Target::Network
            }
            ["file", glob, access] | [glob, access] | [access, glob] if glob.starts_with('/') => {
                Target::Files { paths: glob_to_regex(glob)?, access: (*access).to_owned() }
            }
            _ => return None,
        };
        Some(Self { denies, target })
    }
}

fn glob_to_regex(glob: &str) -> Option<Regex> {
    const SYNTAX: [(&str, &str); 10] = [
        (r"\*\*", ".*"),
        (r"\*", "[^/]*"),
        (r"\?", "[^/]"),
        (r"\{", "("),
        (",", "|"),
        (r"\}", ")"),
        (r"\[\^", "[^"),
        (r"\[", "["),
        (r"\]", "]"),
        (r"\-", "-"),
    ];
    // The glob is escaped whole, and its own syntax is then put back; `**` has to go first.
    let pattern =
        SYNTAX.iter().fold(regex::escape(glob), |pattern, (from, to)| pattern.replace(from, to));
    Regex::new(&format!("^({pattern})$")).ok()
}
