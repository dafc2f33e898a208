//! What the configurations of all these servers are read into: sites with rules, and pools of
//! servers to pass requests to.

use regex::Regex;

use podlab_engine::{SimDuration, SortedMap, SortedSet};
use podlab_machine::cri::Certificate;

#[derive(Debug, Default)]
pub(super) struct Settings {
    pub(super) sites: Vec<Site>,
    pub(super) pools: SortedMap<String, Pool>,
    /// The names that are resolved once, each with the error if it does not exist. Others are
    /// resolved for each request.
    pub(super) hosts: Vec<(String, String)>,
    pub(super) logs_requests: bool,
    /// By port, for those that speak TLS.
    pub(super) certificates: SortedMap<u16, Certificate>,
    /// Directives that would change responses; the user is told that they do not.
    pub(super) not_modelled: SortedSet<String>,
}

/// A request goes to the first site of its port whose rule applies.
#[derive(Clone, Debug)]
pub(super) struct Site {
    pub(super) port: u16,
    pub(super) is_loopback: bool,
    /// Passes on any protocol.
    pub(super) is_tcp: bool,
    pub(super) rule: Rule,
}

#[derive(Clone, Debug)]
pub(super) struct Rule {
    pub(super) condition: Condition,
    pub(super) action: Action,
}

#[derive(Clone, Debug)]
pub(super) enum Condition {
    /// The groups of the pattern become [`Value::Group`].
    Matches(Value, Regex),
    /// Below the root.
    FileExists(Text),
    FolderExists(Text),
    All(Vec<Condition>),
    Any(Vec<Condition>),
    Not(Box<Condition>),
    /// Since [`Action::SetDraining`].
    Draining,
}

pub(super) const ALWAYS: Condition = Condition::All(Vec::new());
pub(super) const NEVER: Condition = Condition::Any(Vec::new());

#[derive(Clone, Debug)]
pub(super) enum Action {
    /// In order, until one answers.
    Each(Vec<Rule>),
    /// Only the first rule that applies, whether it answers or not.
    First(Vec<Rule>),
    Rewrite(Text),
    Root(String),
    RequestHeader(String, Text),
    ResponseHeader(String, Text),
    Respond(u16, Text),
    /// With the server's own page.
    Error(u16),
    Redirect(u16, Text),
    /// `unlisted` is the status for a folder without an index; `None` lists it.
    Files {
        indexes: Vec<String>,
        unlisted: Option<u16>,
    },
    /// Pools and their weights.
    Proxy(Vec<(String, u32)>),
    SetDraining(bool),
    Exit,
}

/// A text with placeholders, which are filled in for each request.
#[derive(Clone, Debug)]
pub(super) struct Text(pub(super) Vec<Value>);

/// A part of a [`Text`], or what a [`Condition`] tests.
#[derive(Clone, Debug)]
pub(super) enum Value {
    Literal(String),
    Path,
    /// Path and query.
    Target,
    Query,
    Method,
    /// Without the port.
    Host,
    Header(String),
    Client,
    Hostname,
    Variable(String),
    Group(usize),
}

/// Servers that take turns: a backend of HAProxy, a cluster of Envoy.
#[derive(Clone, Debug)]
pub(super) struct Pool {
    pub(super) members: Vec<Member>,
    pub(super) timeout: SimDuration,
}

#[derive(Clone, Debug)]
pub(super) struct Member {
    pub(super) name: String,
    pub(super) host: String,
    pub(super) port: u16,
    pub(super) weight: u32,
    pub(super) is_backup: bool,
    pub(super) check: Option<Check>,
}

/// An active health check.
#[derive(Clone, Debug)]
pub(super) struct Check {
    /// `None` only connects.
    pub(super) path: Option<String>,
    pub(super) interval: SimDuration,
    /// How many results in a row take a member out, and bring it back.
    pub(super) fall: u32,
    pub(super) rise: u32,
}

impl Settings {
    /// Notes something that podlab does not model, to tell the user.
    pub(super) fn leave_out(&mut self, directive: &str) {
        self.not_modelled.insert(directive.to_owned());
    }

    /// A pattern that podlab cannot compile never matches.
    pub(super) fn regex(&mut self, value: Value, pattern: &str) -> Condition {
        let Ok(regex) = Regex::new(pattern) else {
            self.leave_out(&format!("the pattern {pattern:.80}"));
            return NEVER;
        };
        Condition::Matches(value, regex)
    }

    /// Each `*` is a group that matches any text.
    pub(super) fn glob(&mut self, value: Value, pattern: &str) -> Condition {
        self.regex(value, &format!("^{}$", regex::escape(pattern).replace(r"\*", "(.*)")))
    }

    pub(super) fn any_glob(&mut self, value: &Value, patterns: &[&str]) -> Condition {
        Condition::Any(patterns.iter().map(|pattern| self.glob(value.clone(), pattern)).collect())
    }

    /// Applies to paths with the prefix `from`, and replaces it.
    pub(super) fn replace_prefix(&mut self, from: &str, to: &str) -> Rule {
        Rule::new(
            self.glob(Value::Path, &format!("{from}*")),
            Action::Rewrite(Text::before_rest(to)),
        )
    }

    /// For a pool that has no name.
    pub(super) fn proxy_to(&mut self, pool: Pool) -> Action {
        let name = self.pools.len().to_string();
        self.pools.insert(name.clone(), pool);
        Action::Proxy(vec![(name, 1)])
    }
}

impl Rule {
    pub(super) fn new(condition: Condition, action: Action) -> Self {
        Self { condition, action }
    }
}

impl Condition {
    pub(super) fn negated_if(self, is_negated: bool) -> Self {
        if is_negated { Self::Not(Box::new(self)) } else { self }
    }
}

impl Action {
    pub(super) fn all(actions: impl IntoIterator<Item = Self>) -> Self {
        Self::Each(actions.into_iter().map(|action| Rule::new(ALWAYS, action)).collect())
    }
}

impl Member {
    pub(super) fn new(host: &str, port: u16) -> Self {
        Self {
            name: format!("{host}:{port}"),
            host: host.to_owned(),
            port,
            weight: 1,
            is_backup: false,
            check: None,
        }
    }
}

impl Text {
    pub(super) fn literal(text: &str) -> Self {
        Self(vec![Value::Literal(text.to_owned())])
    }

    /// `text`, followed by the first group of the last match, which is what came after a prefix.
    pub(super) fn before_rest(text: &str) -> Self {
        Self(vec![Value::Literal(text.to_owned()), Value::Group(1)])
    }

    /// Placeholders stand between `open` and `close`, and the number of a group after `group`.
    /// Unknown ones stay as they are.
    pub(super) fn parse(
        mut rest: &str,
        (open, close): (&str, char),
        group: Option<char>,
        value_of: fn(&str) -> Option<Value>,
    ) -> Self {
        let mut values = Vec::new();
        while let Some(first) = rest.chars().next() {
            let after = &rest[first.len_utf8()..];
            let (value, after) = placeholder(rest, open, close, value_of)
                .or_else(|| group_number(rest, group?))
                .unwrap_or((Value::Literal(first.into()), after));

            match (values.last_mut(), value) {
                (Some(Value::Literal(text)), Value::Literal(more)) => *text += &more,
                (_, value) => values.push(value),
            }
            rest = after;
        }
        Self(values)
    }
}

/// The known placeholder at the start of `text`, and what follows it.
fn placeholder<'t>(
    text: &'t str,
    open: &str,
    close: char,
    value_of: fn(&str) -> Option<Value>,
) -> Option<(Value, &'t str)> {
    let inner = text.strip_prefix(open)?;
    // The search stops at the next opening, so that a text full of them is read in linear time.
    let (name, after) = inner.split_at(inner.find([close, open.chars().next()?])?);
    Some((value_of(name)?, after.strip_prefix(close)?))
}

/// The reference to a group at the start of `text`, such as `$1`, and what follows it.
fn group_number(text: &str, mark: char) -> Option<(Value, &str)> {
    let (digit, after) = text.strip_prefix(mark)?.split_at_checked(1)?;
    Some((Value::Group(digit.parse().ok()?), after))
}
