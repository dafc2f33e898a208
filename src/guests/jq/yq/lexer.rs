//! Splits an expression into tokens, and adds those that are implied, as the pipe in `.a.b`.
//! Source: yq's `lexer_participle.go` and `lexer.go`, and the precedences in `operation.go`.

use std::sync::Arc;

use super::error::{Outcome, fail, not_modelled};
use super::expression::Operation;
use super::operators::{Arithmetic, Attribute, Merge, OTHER_WORDS, WORDS};
use super::scalar::Tag;

/// The precedence of most operands and functions.
pub(super) const OPERAND: u8 = 50;
/// That of the functions which a path may follow directly, as in `select(.a).b`.
pub(super) const BEFORE_PATH: u8 = 52;
const PATH: u8 = 55;
/// That of assignments and comparisons.
pub(super) const ASSIGNMENT: u8 = 40;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Bracket {
    Round,
    Square,
    Curly,
}

#[derive(Clone, Debug)]
pub(super) enum Token {
    Operator(Operator),
    Open(Bracket),
    Close { bracket: Bracket, is_optional: bool },
}

#[derive(Clone, Debug)]
pub(super) struct Operator {
    pub(super) operation: Operation,
    /// As it was written.
    pub(super) name: Arc<str>,
    pub(super) arity: u8,
    pub(super) precedence: u8,
    pub(super) parameter: Option<Arc<str>>,
}

impl Operator {
    pub(super) fn operand(operation: Operation) -> Self {
        Self { operation, name: Arc::default(), arity: 0, precedence: OPERAND, parameter: None }
    }
}

fn operand(operation: Operation, precedence: u8) -> Token {
    Token::Operator(Operator { precedence, ..Operator::operand(operation) })
}

fn binary(operation: Operation, precedence: u8, name: &str) -> Token {
    Token::Operator(Operator {
        operation,
        name: name.into(),
        arity: 2,
        precedence,
        parameter: None,
    })
}

/// Longer ones come before their prefixes.
const SYMBOLS: &[(&str, Operation, u8)] = &[
    (":", Operation::Pair, 15),
    (";", Operation::Block, 2),
    (",", Operation::Union, 10),
    ("//", Operation::Alternative, 42),
    ("==", Operation::Equals { is_negated: false }, ASSIGNMENT),
    ("!=", Operation::Equals { is_negated: true }, ASSIGNMENT),
    (">=", Operation::Compare { is_greater: true, or_equal: true }, ASSIGNMENT),
    ("<=", Operation::Compare { is_greater: false, or_equal: true }, ASSIGNMENT),
    (">", Operation::Compare { is_greater: true, or_equal: false }, ASSIGNMENT),
    ("<", Operation::Compare { is_greater: false, or_equal: false }, ASSIGNMENT),
    ("|=", Operation::Assign { is_relative: true }, ASSIGNMENT),
    ("=", Operation::Assign { is_relative: false }, ASSIGNMENT),
    ("|", Operation::Pipe, 30),
    ("+=", Operation::Compound(Arithmetic::Add), ASSIGNMENT),
    ("-=", Operation::Compound(Arithmetic::Subtract), ASSIGNMENT),
    ("+", Operation::Arithmetic(Arithmetic::Add), 42),
    ("-", Operation::Arithmetic(Arithmetic::Subtract), 42),
    ("/", Operation::Arithmetic(Arithmetic::Divide), 42),
    ("%", Operation::Arithmetic(Arithmetic::Modulo), 42),
];

/// A token and the length of its text.
type Found = (Token, usize);

pub(super) fn tokenise(source: &str) -> Outcome<Vec<Token>> {
    let mut tokens = Vec::new();
    let mut rest = source;

    loop {
        rest = rest.trim_start_matches([' ', '\t', '\n']);
        if rest.starts_with('#') {
            rest = rest.trim_start_matches(|character| character != '\n');
        } else if let Some(after) = rest.strip_prefix(".[") {
            push_path_start(&mut tokens, operand(Operation::Identity, PATH));
            tokens.extend([index(), Token::Open(Bracket::Square)]);
            rest = after;
        } else if rest.is_empty() {
            return Ok(tokens);
        } else if let Some((token, length)) = next_token(rest)? {
            push(&mut tokens, token);
            rest = &rest[length..];
        } else {
            return invalid(source, rest);
        }
    }
}

fn invalid<T>(source: &str, rest: &str) -> Outcome<T> {
    let before = &source[..source.len() - rest.len()];
    let line = before.matches('\n').count() + 1;
    let column = before.chars().rev().take_while(|character| *character != '\n').count() + 1;

    let mut sample: String = rest.chars().take(16).collect();
    if sample.len() < rest.len() {
        sample += "...";
    }
    fail(format!("{line}:{column}: lexer: invalid input text {sample:?}"))
}

fn index() -> Token {
    binary(Operation::Index { is_optional: false }, OPERAND, "")
}

fn operation(token: Option<&Token>) -> Option<&Operation> {
    if let Some(Token::Operator(operator)) = token { Some(&operator.operation) } else { None }
}

/// Whether a path after this token goes on from it.
fn can_be_followed(token: Option<&Token>) -> bool {
    match token {
        Some(Token::Close { .. }) => true,
        Some(Token::Operator(Operator { operation, precedence, .. })) => {
            *precedence >= BEFORE_PATH && !matches!(operation, Operation::Identity)
        }
        _ => false,
    }
}

fn push_path_start(tokens: &mut Vec<Token>, token: Token) {
    if can_be_followed(tokens.last()) {
        tokens.push(binary(Operation::Pipe, 45, "."));
    }
    tokens.push(token);
}

/// Adds a token, with what is implied between it and the last one.
fn push(tokens: &mut Vec<Token>, token: Token) {
    let last = tokens.last();
    let is_first_inside = matches!(last, Some(Token::Open(Bracket::Square | Bracket::Curly)));

    let implied = match (operation(last), operation(Some(&token)), &token) {
        (_, Some(Operation::Key { .. }), _) => return push_path_start(tokens, token),
        (Some(&Operation::Get(attribute)), Some(&Operation::Assign { is_relative }), _) => {
            tokens.pop();
            return tokens.push(binary(
                Operation::Set { attribute, is_relative },
                ASSIGNMENT,
                attribute.name(),
            ));
        }
        (_, _, Token::Open(Bracket::Square)) if can_be_followed(last) => index(),
        (_, Some(Operation::Pair), _) if is_first_inside => {
            operand(Operation::Literal(Tag::Int, "0".into()), OPERAND)
        }
        // The end of an open slice is beyond every length.
        (Some(Operation::Pair), _, Token::Close { bracket: Bracket::Square, .. }) => {
            operand(Operation::Literal(Tag::Int, i64::MAX.to_string().into()), OPERAND)
        }
        (_, _, Token::Close { .. }) if is_first_inside => operand(Operation::Nothing, OPERAND),
        _ => return tokens.push(token),
    };
    tokens.extend([implied, token]);
}

fn span(text: &str, belongs: fn(char) -> bool) -> usize {
    text.find(|character| !belongs(character)).unwrap_or(text.len())
}

fn next_token(rest: &str) -> Outcome<Option<Found>> {
    let (first, after) = rest.split_at(rest.ceil_char_boundary(1));
    let is_optional = rest.starts_with("]?");

    Ok(match first {
        "(" => Some((Token::Open(Bracket::Round), 1)),
        "[" => Some((Token::Open(Bracket::Square), 1)),
        "{" => Some((Token::Open(Bracket::Curly), 1)),
        ")" => Some((Token::Close { bracket: Bracket::Round, is_optional }, 1)),
        "]" => Some((
            Token::Close { bracket: Bracket::Square, is_optional },
            1 + usize::from(is_optional),
        )),
        "}" => Some((Token::Close { bracket: Bracket::Curly, is_optional }, 1)),
        "." => Some(path(after)),
        "\"" => text(after),
        "*" => Some(product(rest)?),
        "$" => {
            let name =
                &after[..span(after, |it| it.is_ascii_alphanumeric() || it == '_' || it == '-')];
            (!name.is_empty())
                .then(|| (operand(Operation::Variable(name.into()), PATH), 1 + name.len()))
        }
        _ if rest.starts_with("=c") && !rest.starts_with("=co") => return not_modelled("`=c`"),
        _ => literal(rest)
            .or_else(|| symbol(rest))
            .map_or_else(|| word(rest), |found| Ok(Some(found)))?,
    })
}

fn symbol(rest: &str) -> Option<Found> {
    let (name, operation, precedence) = SYMBOLS.iter().find(|(name, ..)| rest.starts_with(name))?;
    Some((binary(operation.clone(), *precedence, name), name.len()))
}

/// What follows a dot.
fn path(after: &str) -> Found {
    if after.starts_with('.') {
        let has_keys = after.starts_with("..");
        return (operand(Operation::Descend { has_keys }, OPERAND), 2 + usize::from(has_keys));
    }

    let quoted = after.strip_prefix('"').and_then(|inner| inner.split_once('"'));
    let (name, length, is_optional) = match quoted {
        Some((name, behind)) if !name.is_empty() && !name.contains(' ') => {
            let is_optional = behind.starts_with('?');
            (name, name.len() + 2 + usize::from(is_optional), is_optional)
        }
        _ => {
            let written = &after[..span(after, |it| !" ;}{:[],|.()=\n!".contains(it))];
            (written.trim_suffix('?'), written.len(), written.ends_with('?'))
        }
    };

    let operation = if length == 0 {
        Operation::Identity
    } else {
        Operation::Key { name: name.into(), is_optional }
    };
    (operand(operation, PATH), 1 + length)
}

/// What follows an opening quote. An unknown escape keeps its backslash.
fn text(after: &str) -> Option<Found> {
    let mut text = String::new();
    let mut rest = after.chars();

    loop {
        match rest.next()? {
            '"' => break,
            '\\' => match rest.next()? {
                '\\' if rest.as_str().starts_with('(') => text += "\\\\",
                same @ ('\\' | '"') => text.push(same),
                letter => match "ntrfvba".find(letter) {
                    Some(index) => text.push(char::from(b"\n\t\r\x0c\x0b\x08\x07"[index])),
                    None => text.extend(['\\', letter]),
                },
            },
            other => text.push(other),
        }
    }
    Some((operand(Operation::Text(text.into()), OPERAND), 1 + after.len() - rest.as_str().len()))
}

/// `*` or `*=`, with the flags of a merge.
fn product(rest: &str) -> Outcome<Found> {
    let start = if rest.starts_with("*=") { 2 } else { 1 };
    let flags = &rest[start..start + span(&rest[start..], |flag| "+|?cdn".contains(flag))];
    if flags.contains('c') {
        return not_modelled("`*c`");
    }

    let arithmetic = Arithmetic::Multiply(Merge {
        appends: flags.contains('+'),
        only_existing: flags.contains('?'),
        only_new: flags.contains('n'),
        enters_sequences: flags.contains('d'),
    });
    let operation = if start == 2 {
        Operation::Compound(arithmetic)
    } else {
        Operation::Arithmetic(arithmetic)
    };
    let length = start + flags.len();
    Ok((binary(operation, 42, &rest[..length]), length))
}

fn digits(text: &str) -> usize {
    span(text, |character| character.is_ascii_digit())
}

fn literal(rest: &str) -> Option<Found> {
    let constants =
        [("true", Tag::Bool), ("false", Tag::Bool), ("null", Tag::Null), ("~", Tag::Null)];
    let constant = constants
        .into_iter()
        .find(|(name, _)| rest.get(..name.len()).is_some_and(|it| it.eq_ignore_ascii_case(name)));

    let (tag, length) = constant.map(|(name, tag)| (tag, name.len())).or_else(|| number(rest))?;
    Some((operand(Operation::Literal(tag, rest[..length].into()), OPERAND), length))
}

fn number(rest: &str) -> Option<(Tag, usize)> {
    if let Some(hex) = rest.strip_prefix("0x").or(rest.strip_prefix("0X"))
        && let length @ 1.. = span(hex, |digit| digit.is_ascii_hexdigit())
    {
        return Some((Tag::Int, 2 + length));
    }

    let sign = usize::from(rest.starts_with('-'));
    let whole = Some(sign + digits(&rest[sign..])).filter(|length| *length > sign)?;

    let mut length = whole;
    if let Some(count @ 1..) = rest[length..].strip_prefix('.').map(digits) {
        length += 1 + count;
    }
    if let Some(exponent) = rest[length..].strip_prefix(['e', 'E']) {
        let sign = usize::from(exponent.starts_with(['+', '-']));
        if let count @ 1.. = digits(&exponent[sign..]) {
            length += 1 + sign + count;
        }
    }
    Some((if length == whole { Tag::Int } else { Tag::Float }, length))
}

/// The length of `name` at the start of `rest`, where it may also be written as `tojson` or
/// `splitDoc`.
fn spelling(rest: &str, name: &str) -> Option<usize> {
    let Some((first, second)) = name.split_once('_') else {
        return rest.starts_with(name).then_some(name.len());
    };
    let after = rest.strip_prefix(first)?;
    let after = after.trim_prefix('_');

    let is_same = after.get(..1)?.eq_ignore_ascii_case(&second[..1]);
    let length = spelling(&after[1..], &second[1..]).filter(|_| is_same)?;
    Some(rest.len() - after.len() + 1 + length)
}

/// Words need no space between them, so the longest that fits is taken.
fn word(rest: &str) -> Outcome<Option<Found>> {
    let words = WORDS.iter().filter_map(|word| Some((spelling(rest, word.name)?, word)));
    let found = words.max_by_key(|(length, _)| *length);

    let other = OTHER_WORDS.iter().filter_map(|name| spelling(rest, name)).max();
    if let Some(length) = other.filter(|other| found.is_none_or(|(length, _)| *other > length)) {
        return not_modelled(format!("the operator `{}`", &rest[..length]));
    }
    let Some((mut length, word)) = found else { return Ok(None) };

    let mut operator = Operator {
        operation: word.operation.clone(),
        name: rest[..length].into(),
        arity: word.arity,
        precedence: word.precedence,
        parameter: None,
    };
    let parentheses = rest[length..].strip_prefix('(').and_then(|inner| inner.split_once(')'));
    if let Some((parameter, _)) = parentheses.filter(|_| word.has_parameter) {
        operator.parameter = Some(parameter.into());
        length += parameter.len() + 2;
    }

    // Alone, these are no words.
    let is_incomplete = match operator.operation {
        Operation::Get(Attribute::Comments) => !rest[length..].trim_start().starts_with(['=', '|']),
        _ => word.name.ends_with("env") && operator.parameter.is_none(),
    };
    Ok((!is_incomplete).then_some((Token::Operator(operator), length)))
}
