//! A goal split into its parts, each with its value: why the goal is not reached.
//!
//! The text is split, not the syntax tree, in which macros are expanded and the author's spelling
//! is lost.

use std::fmt;

use podlab_cluster::Cluster;

use super::expression::Expression;
use super::resolver::Resolver;
use super::scripts::SCRIPT_TIME_MAX;
use crate::format::Goal;
use crate::lesson::Lesson;

/// The binary operators of CEL, the weakest first.
pub(super) const OPERATORS: [&[&str]; 4] =
    [&["?", ":"], &["||"], &["&&"], &["==", "!=", "<=", ">=", "<", ">", " in "]];
/// Of a log or a file, so many characters at the end are shown.
const TEXT_SHOWN: usize = 30;

#[derive(Clone, Debug, Default)]
pub struct Breakdown {
    probes: Vec<Probe>,
}

#[derive(Clone, Debug)]
struct Probe {
    depth: usize,
    source: String,
    value: Expression,
    /// For a condition on the elements of a list, where `value` counts the matches: the length of
    /// the list.
    total: Option<Expression>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part<'b> {
    /// 0 for what the goal joins with `&&`.
    pub depth: usize,
    pub source: &'b str,
    pub value: PartValue,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PartValue {
    Flag(bool),
    Number(i64),
    Text(String),
    /// So many elements of a list meet a condition.
    Share {
        matching: i64,
        total: i64,
    },
    /// A list, an object or a fraction.
    Other,
    /// The object or field does not exist.
    Missing,
    Broken(String),
}

impl Breakdown {
    #[must_use]
    pub fn of(goal: &Goal) -> Self {
        Self::of_expressions(std::iter::once(&goal.expr).chain(&goal.always))
    }

    pub(crate) fn of_expressions<'s>(sources: impl IntoIterator<Item = &'s String>) -> Self {
        let mut breakdown = Self::default();
        for source in sources {
            for part in conditions(source) {
                breakdown.add(&part, 0);
            }
        }
        breakdown
    }

    /// `lesson` has to be of the goal's scenario.
    #[must_use]
    pub fn evaluate(&self, cluster: &Cluster, lesson: &Lesson) -> Vec<Part<'_>> {
        let resolver =
            Resolver { cluster, observed: lesson.observed(), arrived_at: lesson.arrived_at() };
        self.parts(&resolver)
    }

    pub(super) fn parts(&self, resolver: &Resolver<'_>) -> Vec<Part<'_>> {
        let parts = self.probes.iter().flat_map(|probe| {
            std::iter::once(probe.evaluate(resolver)).chain(probe.script_parts(resolver))
        });

        // Below the top level, a list or an object has no value that is worth a line.
        parts.filter(|part| part.depth == 0 || part.value != PartValue::Other).collect()
    }

    fn add(&mut self, source: &str, depth: usize) {
        let source = without_parentheses(source);
        // A part that calls nothing is a constant.
        if (depth == 0 || source.contains('('))
            && let Ok(value) = Expression::compile(source)
        {
            self.probes.push(Probe { depth, source: source.to_owned(), value, total: None });
            self.add_operands(source, depth + 1);
        }
    }

    fn add_operands(&mut self, source: &str, depth: usize) {
        // The weakest operator splits first, as in the syntax tree.
        if let Some(operands) =
            OPERATORS.iter().map(|level| split(source, level)).find(|operands| operands.len() > 1)
        {
            for operand in operands {
                self.add(operand, depth);
            }
            return;
        }
        if let Some(negated) = source.strip_prefix('!') {
            return self.add_operands(without_parentheses(negated), depth);
        }

        let Some((receiver, method, arguments)) = last_call(source) else { return };
        match (method, arguments.split_once(',')) {
            ("size", _) => {
                self.add_operands(if receiver.is_empty() { arguments } else { receiver }, depth)
            }
            ("contains" | "startsWith" | "endsWith", _) => self.add(receiver, depth),
            ("all" | "exists" | "exists_one" | "filter", Some((variable, condition)))
                if !receiver.is_empty() =>
            {
                // Each condition on the elements is shown as "so many of all".
                let Ok(total) = Expression::compile(&format!("{receiver}.size()")) else { return };
                self.add_operands(receiver, depth);
                for part in conjuncts(condition) {
                    if let Ok(value) = Expression::compile(&format!(
                        "{receiver}.filter({variable}, {part}).size()"
                    )) {
                        self.probes.push(Probe {
                            depth,
                            source: part.to_owned(),
                            value,
                            total: Some(total.clone()),
                        });
                        // Of its operands, only those without the loop's variable compile.
                        self.add_operands(without_parentheses(part), depth + 1);
                    }
                }
            }
            _ => {}
        }
    }
}

impl Probe {
    /// If it is a call of `script()`: how the last run ended.
    fn script_parts(&self, resolver: &Resolver<'_>) -> Vec<Part<'_>> {
        let is_call = matches!(last_call(&self.source), Some(("", "script", _)));
        let script = self.value.scripts().next().filter(|_| is_call);
        let Some(outcome) = script.and_then(|script| resolver.observed.scripts.outcome(script))
        else {
            return Vec::new();
        };

        let code = outcome.code.map_or_else(
            || PartValue::Broken(format!("none after {SCRIPT_TIME_MAX}")),
            |code| PartValue::Number(code.into()),
        );
        let depth = self.depth + 1;
        let mut parts = vec![Part { depth, source: "its exit code", value: code }];
        if !outcome.last_line.is_empty() {
            let value = PartValue::Text(outcome.last_line.clone());
            parts.push(Part { depth, source: "its last line", value });
        }
        parts
    }

    fn evaluate(&self, resolver: &Resolver<'_>) -> Part<'_> {
        let value = self.value.value(resolver);
        let total = self.total.as_ref().map(|total| total.value(resolver));

        let value = match (value, total) {
            (PartValue::Number(matching), Some(PartValue::Number(total))) => {
                PartValue::Share { matching, total }
            }
            (value, _) => value,
        };
        Part { depth: self.depth, source: &self.source, value }
    }
}

impl fmt::Display for PartValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&match self {
            Self::Flag(flag) => flag.to_string(),
            Self::Number(number) => number.to_string(),
            Self::Text(text) => match text.char_indices().nth_back(TEXT_SHOWN) {
                Some((start, _)) => format!("...{:?}", &text[start..]),
                None => format!("{text:?}"),
            },
            Self::Share { matching, total } => format!("{matching} of {total}"),
            Self::Other => "...".to_owned(),
            Self::Missing => "missing".to_owned(),
            Self::Broken(error) => error.clone(),
        })
    }
}

/// What an expression joins with `&&` at its top, each in one line.
pub(crate) fn conditions(source: &str) -> Vec<String> {
    // Comments go first: once the lines are joined, one would swallow the rest.
    let lines: Vec<&str> = source.lines().map(|line| split(line, &["//"])[0]).collect();
    conjuncts(&lines.join(" ")).into_iter().map(str::to_owned).collect()
}

/// The offsets of the characters outside quotes and brackets, and of the outermost opening
/// brackets.
pub(super) fn top_level(source: &str) -> impl Iterator<Item = usize> {
    let mut depth = 0_usize;
    let mut quote = None;
    let mut is_escaped = false;
    source.char_indices().filter_map(move |(offset, letter)| {
        let is_outside = depth == 0 && quote.is_none();
        match (quote, letter) {
            _ if std::mem::take(&mut is_escaped) => {}
            (Some(_), '\\') => is_escaped = true,
            (Some(open), _) if open == letter => quote = None,
            (None, '\'' | '"') => quote = Some(letter),
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth = depth.saturating_sub(1),
            _ => {}
        }
        is_outside.then_some(offset)
    })
}

pub(super) fn split<'s>(source: &'s str, operators: &[&str]) -> Vec<&'s str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for offset in top_level(source) {
        if offset >= start
            && let Some(operator) =
                operators.iter().find(|operator| source[offset..].starts_with(**operator))
        {
            parts.push(source[start..offset].trim());
            start = offset + operator.len();
        }
    }
    parts.push(source[start..].trim());
    parts
}

pub(super) fn conjuncts(source: &str) -> Vec<&str> {
    // `&&` binds more tightly than `?` and `||`, so beside these it joins no conjuncts.
    if split(source, &["?", "||"]).len() > 1 { vec![source.trim()] } else { split(source, &["&&"]) }
}

pub(super) fn without_parentheses(source: &str) -> &str {
    let inner = source.strip_circumfix('(', ')');
    inner.filter(|_| top_level(source).count() == 1).map_or(source, str::trim)
}

/// The receiver (empty for a function), the name and the arguments of the call that `source` ends
/// with.
pub(super) fn last_call(source: &str) -> Option<(&str, &str, &str)> {
    let (callee, arguments) = source.split_at(top_level(source).last()?);
    let (receiver, name) = callee.rsplit_once('.').unwrap_or(("", callee));
    Some((receiver.trim(), name, arguments.strip_circumfix('(', ')')?))
}
