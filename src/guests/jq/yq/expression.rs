//! Parses an expression into a tree of operations.
//!
//! yq has no grammar: it orders tokens by precedence, so that operators of equal precedence group
//! to the right and a function is an operator with one operand. Source: `expression_postfix.go`.

use std::sync::Arc;

use super::error::{Outcome, fail};
use super::lexer::{Bracket, Operator, Token, tokenise};
use super::operators::{Arithmetic, Attribute, Each, Whole};
use super::scalar::Tag;
use crate::limits::check_expression;

#[derive(Clone, Debug)]
pub(super) enum Operation {
    Identity,
    /// What stands between `[]` and `{}`.
    Nothing,
    Literal(Tag, Arc<str>),
    /// A string, with its interpolations still in it.
    Text(Arc<str>),
    Variable(Arc<str>),
    /// `.name`
    Key {
        name: Arc<str>,
        is_optional: bool,
    },
    /// `left[right]`
    Index {
        is_optional: bool,
    },
    /// `..`, or with keys `...`
    Descend {
        has_keys: bool,
    },
    Collect,
    Object,
    /// `:`, in an object or a slice.
    Pair,
    /// `;`, between arguments.
    Block,
    Pipe,
    Union,
    /// `as`, or without a copy `ref`.
    Bind {
        is_reference: bool,
    },
    Reduce,
    /// `=`, or relative to each target `|=`.
    Assign {
        is_relative: bool,
    },
    Arithmetic(Arithmetic),
    /// As `+=`.
    Compound(Arithmetic),
    Equals {
        is_negated: bool,
    },
    Compare {
        is_greater: bool,
        or_equal: bool,
    },
    Alternative,
    /// `or` is decided by a true operand, `and` by a false one.
    Logic {
        decided_by: bool,
    },
    Get(Attribute),
    Set {
        attribute: Attribute,
        is_relative: bool,
    },
    /// A function that looks at one node at a time.
    Each(Each),
    /// A function that looks at all nodes.
    Whole(Whole),
}

#[derive(Clone, Debug)]
struct Step {
    operator: Operator,
    left: Option<usize>,
    right: Option<usize>,
}

/// Operands come before their operators, and the root is last.
#[derive(Clone, Debug)]
pub(super) struct Expression(Vec<Step>);

/// A part of an [`Expression`].
#[derive(Clone, Copy, Debug)]
pub(super) struct Expr<'e> {
    steps: &'e [Step],
    index: usize,
}

impl<'e> Expr<'e> {
    pub(super) fn operation(self) -> &'e Operation {
        &self.steps[self.index].operator.operation
    }

    /// What stood in parentheses that belong to the name, as in `env(HOME)` and `flatten(1)`.
    pub(super) fn parameter(self) -> Option<&'e str> {
        self.steps[self.index].operator.parameter.as_deref()
    }

    pub(super) fn argument(self) -> Option<Self> {
        self.steps[self.index].right.map(|index| Self { index, ..self })
    }

    pub(super) fn left(self) -> Self {
        Self { index: self.steps[self.index].left.expect("it has two operands"), ..self }
    }

    pub(super) fn right(self) -> Self {
        self.argument().expect("it has an operand")
    }
}

impl Expression {
    pub(super) fn parse(source: &str) -> Outcome<Self> {
        check_expression(source)?;
        let tokens = tokenise(source)?;
        let operators = if tokens.is_empty() {
            vec![Operator::operand(Operation::Identity)]
        } else {
            postfix(tokens)?
        };

        let mut steps = Vec::new();
        let mut operands: Vec<usize> = Vec::new();
        for operator in operators {
            let Operator { arity, name, .. } = &operator;
            match (arity, operands.len()) {
                (1, 0) if &**name != "first" => {
                    return fail(format!("'{name}' expects 1 arg but received none"));
                }
                (2, found @ ..2) => {
                    return fail(format!("'{name}' expects 2 args but there is {found}"));
                }
                _ => {}
            }

            let right = if *arity > 0 { operands.pop() } else { None };
            let left = if *arity > 1 { operands.pop() } else { None };
            operands.push(steps.len());
            steps.push(Step { operator, left, right });
        }

        if operands.len() != 1 {
            return fail("bad expression, please check expression syntax");
        }
        Ok(Self(steps))
    }

    pub(super) fn root(&self) -> Expr<'_> {
        Expr { steps: &self.0, index: self.0.len() - 1 }
    }
}

fn postfix(tokens: Vec<Token>) -> Outcome<Vec<Operator>> {
    let mut ordered = Vec::new();
    let mut waiting = vec![Token::Open(Bracket::Round)];

    for token in
        tokens.into_iter().chain([Token::Close { bracket: Bracket::Round, is_optional: false }])
    {
        match &token {
            Token::Open(_) => waiting.push(token),
            Token::Operator(operator) => {
                release(&mut waiting, &mut ordered, Some(operator.precedence));
                waiting.push(token);
            }
            Token::Close { bracket, is_optional } => {
                release(&mut waiting, &mut ordered, None);
                check_pair(waiting.pop(), *bracket)?;
                close(*bracket, *is_optional, &mut waiting, &mut ordered);
            }
        }
    }

    let unclosed = match waiting.last() {
        None => return Ok(ordered),
        Some(Token::Operator(operator)) => operator.name.to_uppercase(),
        Some(_) => "(".to_owned(),
    };
    fail(format!("bad expression - probably missing close bracket on {unclosed}"))
}

/// Moves on the waiting operators that bind tighter than `precedence`, or all up to a bracket.
fn release(waiting: &mut Vec<Token>, ordered: &mut Vec<Operator>, precedence: Option<u8>) {
    while let Some(Token::Operator(top)) = waiting.last()
        && Some(top.precedence) > precedence
    {
        ordered.push(top.clone());
        waiting.pop();
    }
}

fn check_pair(opened: Option<Token>, closed: Bracket) -> Outcome<()> {
    let missing = match (opened, closed) {
        (Some(Token::Open(opened)), _) if opened == closed => return Ok(()),
        (Some(Token::Open(Bracket::Round)), _) => ')',
        (Some(Token::Open(Bracket::Square)), _) => ']',
        (Some(_), _) => '}',
        (None, _) => {
            return fail("bad expression, got close brackets without matching opening bracket");
        }
    };
    fail(format!("bad expression, could not find matching `{missing}`"))
}

fn close(
    bracket: Bracket,
    is_optional: bool,
    waiting: &mut Vec<Token>,
    ordered: &mut Vec<Operator>,
) {
    let operation = match bracket {
        Bracket::Round => return,
        Bracket::Square => Operation::Collect,
        Bracket::Curly => Operation::Object,
    };
    ordered.push(Operator { arity: 1, ..Operator::operand(operation) });

    if let Some(Token::Operator(top)) = waiting.last()
        && matches!(top.operation, Operation::Index { .. })
    {
        ordered.push(Operator { operation: Operation::Index { is_optional }, ..top.clone() });
        waiting.pop();
    }
}
