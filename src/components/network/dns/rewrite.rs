//! The CoreDNS `rewrite name` plugin, which changes the name in a query. Source:
//! `plugin/rewrite/name.go`.
//!
//! The response carries the rewritten name. Only `exact` rules and those with `answer auto` restore
//! the original automatically; clients ignore records for other names and report that the name does
//! not exist.

use regex::Regex;

use podlab_machine::cri::{DnsData, DnsOutcome, DnsRecord};

use super::corefile::Directive;

#[derive(Clone, Debug)]
pub(super) struct Rewrite {
    from: NameMatch,
    to: String,
    answers: AnswerRewrite,
    /// `continue`: later rules are evaluated too.
    pub(super) continues: bool,
}

#[derive(Clone, Debug)]
enum NameMatch {
    Exact(String),
    Prefix(String),
    Suffix(String),
    Substring(String),
    Regex(Regex),
}

/// How the names in a response are rewritten.
#[derive(Clone, Debug)]
enum AnswerRewrite {
    Unchanged,
    /// `answer auto`: restores the queried name.
    Auto,
    /// `answer name`: an explicit pattern and replacement.
    Regex(Regex, String),
}

impl Rewrite {
    /// Parses the single-line or block form; `None` for a rule that is not modelled.
    pub(super) fn from_directive(directive: &Directive) -> Option<Self> {
        let inner = directive.lines.iter().flatten();
        let args: Vec<&str> = directive.args.iter().chain(inner).map(String::as_str).collect();
        let (continues, args) = match args.as_slice() {
            ["continue", rest @ ..] => (true, rest),
            ["stop", rest @ ..] => (false, rest),
            all => (false, all),
        };

        let (match_type, from, to, answers) = match args {
            [
                "name",
                match_type @ ("exact" | "prefix" | "suffix" | "substring" | "regex"),
                from,
                to,
                rest @ ..,
            ] => (*match_type, *from, *to, rest),
            ["name", from, to] => ("exact", *from, *to, &[][..]),
            _ => return None,
        };

        let answers = match answers {
            [] if match_type == "exact" => AnswerRewrite::Auto,
            [] => AnswerRewrite::Unchanged,
            ["answer", "auto"] => AnswerRewrite::Auto,
            ["answer", "name", from, to] => {
                AnswerRewrite::Regex(Regex::new(from).ok()?, normalize(to))
            }
            _ => return None,
        };

        let from = match match_type {
            "prefix" => NameMatch::Prefix(normalize(from)),
            "suffix" => NameMatch::Suffix(normalize(from)),
            "substring" => NameMatch::Substring(normalize(from)),
            "regex" => NameMatch::Regex(Regex::new(from).ok()?),
            _ => NameMatch::Exact(normalize(from)),
        };
        Some(Self { from, to: normalize(to), answers, continues })
    }

    /// The rewritten name, if the rule matches.
    pub(super) fn apply(&self, name: &str) -> Option<String> {
        let to = &self.to;
        match &self.from {
            NameMatch::Exact(from) => (name == from).then(|| to.clone()),
            NameMatch::Prefix(from) => {
                name.strip_prefix(from.as_str()).map(|rest| format!("{to}{rest}"))
            }
            NameMatch::Suffix(from) => {
                name.strip_suffix(from.as_str()).map(|rest| format!("{rest}{to}"))
            }
            NameMatch::Substring(from) => {
                name.contains(from.as_str()).then(|| name.replace(from.as_str(), to))
            }
            NameMatch::Regex(from) => substitute(from, to, name),
        }
    }

    /// Rewrites the names in the response to a query that was changed from `original` to
    /// `rewritten`.
    pub(super) fn rewrite_response(
        &self,
        outcome: &mut DnsOutcome,
        original: &str,
        rewritten: &str,
    ) {
        let (DnsOutcome::Records(records) | DnsOutcome::NoSuchName(records)) = outcome else {
            return;
        };
        for DnsRecord { name, data } in records {
            self.answers.apply(name, original, rewritten);
            if let (DnsData::Alias(target) | DnsData::Pointer(target), AnswerRewrite::Auto) =
                (data, &self.answers)
            {
                self.answers.apply(target, original, rewritten);
            }
        }
    }
}

impl AnswerRewrite {
    fn apply(&self, name: &mut String, original: &str, rewritten: &str) {
        let renamed = match self {
            Self::Unchanged => None,
            Self::Auto if name == rewritten => Some(original.to_owned()),
            Self::Auto => {
                name.strip_suffix(&format!(".{rewritten}")).map(|rest| format!("{rest}.{original}"))
            }
            Self::Regex(from, to) => substitute(from, to, name),
        };
        if let Some(renamed) = renamed {
            *name = renamed;
        }
    }
}

fn normalize(name: &str) -> String {
    name.trim_end_matches('.').to_ascii_lowercase()
}

/// Replaces `{1}`, `{2}`, … with the capture groups. CoreDNS matches names with their trailing dot.
fn substitute(from: &Regex, to: &str, name: &str) -> Option<String> {
    let name = format!("{name}.");
    let groups = from.captures(&name)?;
    let mut result = to.to_owned();
    for (index, group) in groups.iter().enumerate() {
        result = result.replace(&format!("{{{index}}}"), group.map_or("", |group| group.as_str()));
    }
    Some(result.trim_end_matches('.').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rule(line: &str) -> Rewrite {
        let args = line.split_whitespace().map(str::to_owned).collect();
        Rewrite::from_directive(&Directive {
            name: "rewrite".into(),
            args,
            lines: Vec::new(),
            line: 1,
        })
        .unwrap()
    }

    /// Returns the name that is looked up and the name in the response.
    fn rewrite_names(line: &str, original: &str) -> (String, String) {
        let rule = rule(line);
        let rewritten = rule.apply(original).unwrap();
        let record =
            DnsRecord { name: rewritten.clone(), data: DnsData::Address([10, 0, 0, 1].into()) };
        let mut outcome = DnsOutcome::Records(vec![record]);
        rule.rewrite_response(&mut outcome, original, &rewritten);
        let DnsOutcome::Records(records) = outcome else { panic!("it had one") };
        (rewritten, records[0].name.clone())
    }

    #[test]
    fn only_some_rules_give_the_old_name_back() {
        let pair = |one: &str, other: &str| (one.to_owned(), other.to_owned());
        assert_eq!(
            rewrite_names("name shop.corp db.example", "shop.corp"),
            pair("db.example", "shop.corp")
        );
        let suffix = "name suffix .corp .default.svc.cluster.local";
        let rewritten = "web.default.svc.cluster.local";
        assert_eq!(rewrite_names(suffix, "web.corp"), pair(rewritten, rewritten));
        assert_eq!(
            rewrite_names(&format!("stop {suffix} answer auto"), "web.corp"),
            pair(rewritten, "web.corp")
        );
        let regex = r"name regex (.*)\.corp\.$ {1}.default.svc.cluster.local answer name (.*)\.default\.svc\..* {1}.corp";
        assert_eq!(rewrite_names(regex, "web.corp"), pair(rewritten, "web.corp"));
    }
}
