//! The PromQL syntax tree.

use std::sync::Arc;

use podlab_engine::SimDuration;

use super::series::Labels;

/// An expression.
#[derive(Clone, Debug, PartialEq)]
pub enum Query {
    /// `0.05`.
    Number(f64),
    /// `http_requests_total{code="500"}`.
    Select(Vec<Matcher>),
    /// `http_requests_total[5m]`.
    Range(Vec<Matcher>, SimDuration),
    /// `rate(…)`.
    Call(String, Vec<Query>),
    /// `sum by (code) (…)`.
    Aggregate(Box<Aggregate>),
    /// `… / …`.
    Binary(Box<Binary>),
}

impl Query {
    /// All selectors except those inside `absent`.
    #[must_use]
    pub(crate) fn selectors(&self) -> Vec<&[Matcher]> {
        match self {
            Self::Number(_) => Vec::new(),
            Self::Select(matchers) | Self::Range(matchers, _) => vec![matchers],
            Self::Call(name, _) if name == "absent" => Vec::new(),
            Self::Call(_, arguments) => arguments.iter().flat_map(Self::selectors).collect(),
            Self::Aggregate(aggregate) => aggregate.expr.selectors(),
            Self::Binary(binary) => {
                [&binary.left, &binary.right].into_iter().flat_map(Self::selectors).collect()
            }
        }
    }
}

/// An aggregation.
#[derive(Clone, Debug, PartialEq)]
pub struct Aggregate {
    /// `sum`, `avg`, `min`, `max`, `count`, `topk`.
    pub operator: String,
    pub group: Group,
    /// `5` in `topk(5, …)`.
    pub param: Option<Query>,
    pub expr: Query,
}

/// The labels used for grouping or vector matching.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Group {
    /// No labels: all series form one group.
    #[default]
    All,
    /// `by (…)`, or `on (…)` in a binary expression.
    By(Vec<Arc<str>>),
    /// `without (…)`, or `ignoring (…)`.
    Without(Vec<Arc<str>>),
}

/// A binary expression.
#[derive(Clone, Debug, PartialEq)]
pub struct Binary {
    /// `+`, `>`, `and`…
    pub operator: Operator,
    /// `> bool`: 0 or 1 instead of a filter.
    pub is_bool: bool,
    /// The labels used for vector matching; all if `None`.
    pub matching: Option<Group>,
    pub left: Query,
    pub right: Query,
}

/// A binary operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "they say what they are")]
pub enum Operator {
    Or,
    And,
    Unless,
    Equal,
    NotEqual,
    Greater,
    Less,
    GreaterOrEqual,
    LessOrEqual,
    Add,
    Subtract,
    Multiply,
    Divide,
    Modulo,
}

impl Operator {
    #[must_use]
    pub(crate) fn is_comparison(self) -> bool {
        use Operator::{Equal, Greater, GreaterOrEqual, Less, LessOrEqual, NotEqual};
        matches!(self, Equal | NotEqual | Greater | Less | GreaterOrEqual | LessOrEqual)
    }

    /// How tightly it binds. Source: `promql/parser/generated_parser.y`.
    #[must_use]
    pub(crate) fn precedence(self) -> u8 {
        match self {
            Self::Or => 1,
            Self::And | Self::Unless => 2,
            _ if self.is_comparison() => 3,
            Self::Add | Self::Subtract => 4,
            _ => 5,
        }
    }
}

/// `code="500"`, `code!="200"`, `code=~"5.."`, `code!~"2.."`.
#[derive(Clone, Debug)]
pub struct Matcher {
    /// The label name.
    pub name: Arc<str>,
    pub value: Arc<str>,
    /// The compiled `value`, for `=~` and `!~`.
    pub pattern: Option<regex::Regex>,
    pub is_negated: bool,
}

impl Matcher {
    /// A missing label counts as empty.
    #[must_use]
    pub fn matches(&self, labels: &Labels) -> bool {
        let value = labels.get(&self.name).map_or("", |value| &**value);
        let is_match =
            self.pattern.as_ref().map_or(*value == *self.value, |pattern| pattern.is_match(value));
        is_match != self.is_negated
    }
}

impl PartialEq for Matcher {
    fn eq(&self, other: &Self) -> bool {
        (&self.name, &self.value, self.pattern.is_some(), self.is_negated)
            == (&other.name, &other.value, other.pattern.is_some(), other.is_negated)
    }
}
