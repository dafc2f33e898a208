//! What the cluster had beside what a goal asked for, for the report of an exam.
//!
//! The text of a condition that does not hold is taken apart until a field is compared with a value.
//! What has no such form is left out, and the part's `unmet` has to say it.

use podlab_cluster::Cluster;
use podlab_model::Kind;

use super::breakdown::{
    OPERATORS, PartValue, conditions, conjuncts, last_call, split, top_level, without_parentheses,
};
use super::call::{Argument, Call};
use super::expression::Expression;
use super::resolver::Resolver;
use super::rights;
use crate::assessment::AssessmentKind;
use crate::lesson::Lesson;
use crate::step_progress::GoalState;

/// Of one goal.
const MISMATCHES_MAX: usize = 5;
/// Of a list, so many elements are looked at.
const ELEMENTS_MAX: i64 = 12;
/// Of a file or a log, so many characters are kept.
const TEXT_MAX: usize = 80;
/// Their values mean nothing to a learner.
const CLOCKS: [&str; 3] = ["step_began(", "since_arrival(", "now("];
const UNITS: [&str; 2] = ["amount", "milli"];

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mismatch {
    /// `deployment/web spec.replicas`, or the path of a file.
    pub subject: String,
    pub asked: Fact,
    pub found: Fact,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// `3`, `>= 3`, `[a, b]`.
    Value(String),
    OneOf(String),
    Containing(String),
    Lacking(String),
    Present,
    Absent,
}

impl Lesson {
    /// For a task that was missed: what the cluster had when the exam ended.
    #[must_use]
    pub fn mismatches(&self, step: usize) -> &[Mismatch] {
        match self.host(step) {
            Some(host) => host.lesson().mismatches(0),
            None => self.steps[step].mismatches.as_deref().unwrap_or_default(),
        }
    }

    /// To be called whenever an exam may have ended, since the cluster runs on.
    pub(crate) fn note_mismatches(&mut self, cluster: &Cluster) {
        let is_exam = self.assessment().is_some_and(|rules| rules.kind == AssessmentKind::Exam);
        if !is_exam || self.scenario.has_hosts() {
            return;
        }

        let arrived_at = self.arrived_at();
        let reader = Reader(Resolver { cluster, observed: &self.observed, arrived_at });
        for (index, state) in self.steps.iter_mut().enumerate() {
            if matches!(state.goal, GoalState::Missed { .. })
                && state.mismatches.is_none()
                && let Some(goal) = &self.scenario.spec().steps[index].goal
            {
                state.mismatches = Some(reader.mismatches(&goal.expr));
            }
        }
    }
}

struct Reader<'r>(Resolver<'r>);

impl Reader<'_> {
    fn mismatches(&self, goal: &str) -> Vec<Mismatch> {
        let mut found: Vec<Mismatch> = Vec::new();
        for mismatch in conditions(goal).iter().flat_map(|condition| self.explain(condition)) {
            if found.iter().all(|known| known.subject != mismatch.subject) {
                found.push(mismatch);
            }
        }
        found.truncate(MISMATCHES_MAX);
        found
    }

    fn value(&self, source: &str) -> PartValue {
        match Expression::compile(source) {
            Ok(expression) => expression.value(&self.0),
            Err(error) => PartValue::Broken(error.message),
        }
    }

    fn holds(&self, condition: &str) -> bool {
        self.value(condition) == PartValue::Flag(true)
    }

    /// Why a condition does not hold; nothing if it does.
    fn explain(&self, condition: &str) -> Vec<Mismatch> {
        let condition = without_parentheses(condition.trim());
        if self.holds(condition) || split(condition, &["?"]).len() > 1 {
            return Vec::new();
        }

        // Of several ways the first is the usual one, but an exception does not say what is asked.
        let alternatives = split(condition, &["||"]);
        if let [ways @ .., last] = alternatives.as_slice()
            && !ways.is_empty()
        {
            return self.explain(ways.iter().find(|way| !is_exception(way)).unwrap_or(last));
        }

        let parts = conjuncts(condition);
        if parts.len() > 1 {
            return parts.into_iter().flat_map(|part| self.explain(part)).collect();
        }

        match (split(condition, OPERATORS[3]).as_slice(), last_call(condition)) {
            ([_, _], _) if CLOCKS.iter().any(|clock| condition.contains(clock)) => Vec::new(),
            ([left, right], _) => {
                let operator = condition[left.len()..condition.len() - right.len()].trim();
                Vec::from_iter(self.comparison(left, operator, right))
            }
            _ if let Some(negated) = condition.strip_prefix('!') => {
                Vec::from_iter(self.unwanted(without_parentheses(negated)))
            }
            (_, Some((list, "all", body))) => self.for_all(list, body),
            (_, Some((list, "exists" | "exists_one", body))) if !list.is_empty() => {
                Vec::from_iter(self.for_one(list, body))
            }
            _ => Vec::from_iter(self.wanted(condition)),
        }
    }

    fn comparison(&self, left: &str, operator: &str, right: &str) -> Option<Mismatch> {
        // Quantities are shown as they are written, if both sides still are.
        let (left, right) = match (quantity_in(left), quantity_in(right)) {
            (Some(left), Some(right)) => (left, right),
            (None, None) => (left, right),
            _ => return None,
        };

        match operator {
            "in" if left.starts_with('\'') => self.row(right, Fact::Containing(self.shown(left)?)),
            "in" => self.row(left, Fact::OneOf(self.shown(right)?)),
            "==" => self.row(left, Fact::Value(self.shown(right)?)),
            _ => self.row(left, Fact::Value(format!("{operator} {}", self.shown(right)?))),
        }
    }

    /// A test without an operator, which is false.
    fn wanted(&self, test: &str) -> Option<Mismatch> {
        match last_call(test) {
            Some(("", "exists", object)) => self.row(&format!("get({object})"), Fact::Present),
            Some(("", "file_exists", path)) => self.row(&format!("file({path})"), Fact::Present),
            Some(("", "has", field)) => self.row(field, Fact::Present),
            Some(("", "can_only", arguments)) => self.right_too_many(arguments),
            Some((text, "contains", part)) => self.row(text, Fact::Containing(self.shown(part)?)),
            Some((text, "startsWith", start)) => {
                self.row(text, Fact::Value(format!("{}…", self.shown(start)?)))
            }
            Some((text, "endsWith", end)) => {
                self.row(text, Fact::Value(format!("…{}", self.shown(end)?)))
            }
            _ => self.row(test, Fact::Value("true".to_owned())),
        }
    }

    /// One right that `can_only()` has found and does not grant.
    fn right_too_many(&self, arguments: &str) -> Option<Mismatch> {
        let text = |source: &str| match self.value(source) {
            PartValue::Text(text) => Some(Argument::Text(text)),
            _ => None,
        };
        let arguments: Vec<Argument> =
            split(arguments, &[","]).into_iter().map(text).collect::<Option<_>>()?;
        let Ok(Call::CanOnly { who, grants }) = Call::new("can_only", &arguments) else {
            return None;
        };

        let question = rights::excess(self.0.cluster, &who, &grants)?.question();
        Some(Mismatch {
            subject: format!("can-i {question} --as {who}"),
            asked: Fact::Value("false".to_owned()),
            found: Fact::Value("true".to_owned()),
        })
    }

    /// A test that had to be false, and is not.
    fn unwanted(&self, test: &str) -> Option<Mismatch> {
        match last_call(test) {
            Some(("", "exists", object)) => self.row(&format!("get({object})"), Fact::Absent),
            Some(("", "has", field)) => self.row(field, Fact::Absent),
            Some((text, "contains", part)) => self.row(text, Fact::Lacking(self.shown(part)?)),
            Some((list, "exists", body)) => {
                let elements = self.elements(list);
                let culprit = elements.iter().find(|element| self.holds(&bound(body, element)))?;
                self.row(culprit, Fact::Absent)
            }
            _ => self.row(test, Fact::Value("false".to_owned())),
        }
    }

    fn for_all(&self, list: &str, body: &str) -> Vec<Mismatch> {
        if self.value(list) == PartValue::Missing {
            return Vec::from_iter(self.missing(list));
        }

        let mut conditions = self.elements(list).into_iter().map(|element| bound(body, &element));
        conditions.find(|it| !self.holds(it)).map_or_else(Vec::new, |it| self.explain(&it))
    }

    /// What the element that comes closest lacks first.
    fn for_one(&self, list: &str, body: &str) -> Option<Mismatch> {
        let conditions = self.elements(list).into_iter().map(|element| bound(body, &element));
        let holding = |condition: &String| {
            conjuncts(condition).into_iter().filter(|part| self.holds(part)).count()
        };

        // Of equals, `max_by_key` takes the last.
        match conditions.rev().max_by_key(holding) {
            Some(closest) => self.explain(&closest).into_iter().next(),
            None => self.missing(list),
        }
    }

    /// For a list that is missing or empty.
    fn missing(&self, list: &str) -> Option<Mismatch> {
        // `[x].all(…)` only gives `x` a name.
        let list = literal_elements(list).and_then(|it| it.first().copied()).unwrap_or(list);
        Some(Mismatch { found: Fact::Absent, ..self.row(list, Fact::Present)? })
    }

    /// An expression for each element of a list.
    fn elements(&self, list: &str) -> Vec<String> {
        if let Some(written) = literal_elements(list) {
            return written.into_iter().map(str::to_owned).collect();
        }

        let PartValue::Number(length) = self.value(&format!("{list}.size()")) else {
            return Vec::new();
        };
        (0..length.min(ELEMENTS_MAX)).map(|index| format!("{list}[{index}]")).collect()
    }

    fn row(&self, source: &str, asked: Fact) -> Option<Mismatch> {
        let source = match last_call(source) {
            Some(("", "trim", text)) => text,
            _ => source,
        };
        let (head, field) = self.subject(source)?;

        // The fields of an object that does not exist are no news.
        let found = match self.value(source) {
            PartValue::Missing if self.value(first_call(source)?) == PartValue::Missing => {
                let asked = if field.is_empty() { asked } else { Fact::Present };
                return Some(Mismatch { subject: head, asked, found: Fact::Absent });
            }
            PartValue::Missing => Fact::Absent,
            PartValue::Broken(_) => return None,
            _ => self.shown(source).map_or(Fact::Present, Fact::Value),
        };
        Some(Mismatch { subject: format!("{head} {field}").trim_end().to_owned(), asked, found })
    }

    /// What an expression reads, as kubectl would name it, and the field in that.
    fn subject(&self, source: &str) -> Option<(String, String)> {
        let call = first_call(source)?;
        let (_, function, arguments) = last_call(call)?;
        let arguments: Vec<String> =
            split(arguments, &[","]).into_iter().filter_map(|it| self.shown(it)).collect();
        let mut field = &source[call.len()..];

        let head = match (function, arguments.as_slice()) {
            ("get", [kind, .., name]) => format!("{}/{name}", kind.to_lowercase()),
            ("field", [target, name, ..]) => format!("{target} {name}"),
            ("etcd", []) => "etcd".to_owned(),
            ("leader", [component]) => format!("leader {component}"),
            ("quota", [_, name]) => format!("resourcequota/{name}"),
            ("file", [path]) => path.clone(),
            ("file", [_, pod, _, path]) => format!("{pod}:{path}"),
            ("logs", [_, pod, ..]) => format!("logs {pod}"),
            ("can", [user, verb, what, ..]) => format!("can-i {verb} {what} --as {user}"),
            (plural, _) if let Some(rest) = field.strip_prefix('[') => {
                let (index, rest) = rest.split_once(']')?;
                field = rest;
                let kind = Kind::from_word(plural)?.name().to_lowercase();
                format!("{kind}/{}", self.shown(&format!("{call}[{index}].name"))?)
            }
            (plural, _) => {
                let selector = arguments.last().filter(|last| last.contains('='));
                let selector = selector.map(|it| format!(" -l {it}")).unwrap_or_default();
                format!("{}{selector}", Kind::from_word(plural)?.plural())
            }
        };
        Some((head, readable(field)?))
    }

    /// The value of an expression, if it is plain or a list of plain ones.
    fn shown(&self, source: &str) -> Option<String> {
        match self.value(source) {
            PartValue::Flag(flag) => Some(flag.to_string()),
            PartValue::Number(number) => Some(number.to_string()),
            PartValue::Text(text) => Some(abridged(text.trim())),
            PartValue::Other => {
                let PartValue::Number(_) = self.value(&format!("{source}.size()")) else {
                    return None;
                };
                let elements = self.elements(source).into_iter().map(|it| self.shown(&it));
                Some(format!("[{}]", elements.collect::<Option<Vec<_>>>()?.join(", ")))
            }
            _ => None,
        }
    }
}

/// As in `!has(x) || x == 1`, `p.deleting || p.ready` and `c.name != 'web' || c.ready`.
fn is_exception(alternative: &str) -> bool {
    alternative.starts_with('!')
        || alternative.ends_with(".deleting")
        || split(alternative, &["!="]).len() > 1
}

/// The call with which an expression begins: `get(…)` of `get(…).spec`.
fn first_call(source: &str) -> Option<&str> {
    let mut offsets = top_level(source).skip_while(|offset| !source[*offset..].starts_with('('));
    let open = offsets.next()?;
    let is_name = source[..open].chars().all(|it| it.is_ascii_alphabetic() || it == '_');
    (is_name && open > 0).then(|| &source[..offsets.next().unwrap_or(source.len())])
}

/// A path of fields, which may end with a count; `None` if it computes anything else.
fn readable(field: &str) -> Option<String> {
    let (path, count) = match field.strip_suffix(".size()") {
        None => (field, String::new()),
        Some(list) => match last_call(list) {
            Some((path, "filter", body)) => {
                let (variable, condition) = body.split_once(',')?;
                let condition = condition.trim().replace(&format!("{}.", variable.trim()), "");
                (!condition.contains('(')).then(|| (path, format!(" count({condition})")))?
            }
            _ => (list, " count".to_owned()),
        },
    };

    let is_path = !path.contains(['(', ' ']);
    is_path.then(|| format!("{}{count}", path.trim_start_matches('.')).trim_start().to_owned())
}

fn quantity_in(source: &str) -> Option<&str> {
    let (receiver, function, argument) = last_call(source)?;
    (receiver.is_empty() && UNITS.contains(&function)).then_some(argument)
}

/// The elements of `[a, b]`.
fn literal_elements(list: &str) -> Option<Vec<&str>> {
    let inner = list.strip_circumfix('[', ']')?;
    (top_level(list).count() == 1 && !inner.trim().is_empty()).then(|| split(inner, &[","]))
}

/// The condition of a macro's arguments, `p, p.ready`, with an element in place of its variable.
fn bound(body: &str, element: &str) -> String {
    let (variable, condition) = body.split_once(',').unwrap_or(("", body));
    let mut text = String::new();
    let mut word = String::new();
    let mut quote = None;

    // The blank ends the last word.
    for letter in condition.chars().chain([' ']) {
        if quote.is_none() && (letter.is_ascii_alphanumeric() || letter == '_') {
            word.push(letter);
            continue;
        }

        let is_variable = word == variable.trim() && !text.ends_with('.');
        text += if is_variable { element } else { &word };
        word.clear();

        match quote {
            None if matches!(letter, '\'' | '"') => quote = Some(letter),
            Some(open) if open == letter && !text.ends_with('\\') => quote = None,
            _ => {}
        }
        text.push(letter);
    }
    text.trim().to_owned()
}

fn abridged(text: &str) -> String {
    match text.char_indices().nth(TEXT_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
