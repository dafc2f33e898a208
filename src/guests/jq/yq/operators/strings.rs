//! Functions for strings.

use std::sync::Arc;

use podlab_guest_regex::perl::{Dialect, translate};
use regex::{Captures, Match, Regex};

use super::assignment::two_arguments;
use super::conversion::as_text;
use super::traversal::text_of;
use super::{Call, Result};
use crate::limits::check_bytes;
use crate::process::BYTES_PER_WORK;
use crate::yq::error::{Outcome, fail};
use crate::yq::evaluate::{Context, Evaluator};
use crate::yq::expression::{Expr, Operation};
use crate::yq::scalar::Tag;
use crate::yq::tree::{Id, Kind, Node, Tree};

const HINT: &str = "Hint: Most often you'll want to use '|=' over '=' for this operation";

/// A string literal for each node, with what its `\(…)` give.
pub(in crate::yq) fn interpolate(
    it: &mut Evaluator<'_>,
    template: &str,
    context: Context<'_>,
) -> Outcome<Vec<Id>> {
    let mut results = Vec::new();
    for index in 0..context.nodes.len().max(1) {
        let nodes = context.nodes.get(index..=index).unwrap_or(&[]);
        let text = fill(it, template, context.with(nodes))?;
        results.push(it.tree.add(Node::string(&text))?);
    }
    Ok(results)
}

fn fill(it: &mut Evaluator<'_>, template: &str, context: Context<'_>) -> Outcome<String> {
    let mut text = String::new();
    let mut rest = template;

    while let Some((before, after)) = rest.split_once('\\') {
        text += before;
        let Some(inner) = after.strip_prefix('(') else {
            text.push('\\');
            rest = after.trim_prefix('\\');
            continue;
        };

        let Some(end) = closing_parenthesis(inner) else { return Ok(template.to_owned()) };
        if let Some(first) = it.evaluate_text(&inner[..end], context)?.first() {
            text += &as_text(it, *first)?;
        }
        check_bytes(text.len() as u64)?;
        rest = &inner[end + 1..];
    }
    Ok(text + rest)
}

fn closing_parenthesis(text: &str) -> Option<usize> {
    let mut open = 1;
    text.bytes().position(|byte| {
        open += i64::from(byte == b'(') - i64::from(byte == b')');
        open == 0
    })
}

/// The text of a string. The complaint follows `cannot`, and has `{}` for the tag.
pub(super) fn string(tree: &mut Tree, id: Id, complaint: &str) -> Outcome<Arc<str>> {
    if tree[id].plain_tag() != Tag::Str {
        return fail(format!("cannot {}", complaint.replace("{}", &tree[id].tag.to_string())));
    }
    tree.steps.take(tree[id].value.len() as u64 / BYTES_PER_WORK)?;
    Ok(text_of(tree, id))
}

pub(super) fn substitutable(tree: &mut Tree, id: Id) -> Outcome<Arc<str>> {
    string(tree, id, &format!("substitute with {{}}, can only substitute strings. {HINT}"))
}

fn matchable(tree: &mut Tree, id: Id) -> Outcome<Arc<str>> {
    string(tree, id, &format!("match with {{}}, can only match strings. {HINT}"))
}

pub(super) fn change(
    it: &mut Evaluator<'_>,
    call: Call<'_>,
    verb: &str,
    change: fn(&str) -> String,
) -> Result {
    let text = string(it.tree, call.node, &format!("{verb} {{}}, can only operate on strings. "))?;
    let Node { tag, style, .. } = it.tree[call.node].without_content();
    it.tree.add_for(call.node, Node { style, ..Node::scalar(tag, &change(&text)) }).map(Some)
}

pub(super) fn upcase(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    change(it, call, "change case with", str::to_uppercase)
}

pub(super) fn downcase(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    change(it, call, "change case with", str::to_lowercase)
}

pub(super) fn join(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let separator = it.text(call.expr.right(), call.context)?;
    let node = &it.tree[call.node];
    if node.kind != Kind::Sequence {
        return fail(format!("cannot join with {}, can only join arrays of scalars", node.tag));
    }
    check_bytes(node.content.len() as u64 * separator.len() as u64)?;

    let items = node.content.iter().map(|item| &it.tree[*item]);
    let parts: Vec<&str> =
        items.map(|item| if item.is_null() { "" } else { &item.value }).collect();
    let joined = Node::string(&parts.join(&separator));
    it.tree.steps.take(parts.len() as u64)?;
    it.tree.add_for(call.node, joined).map(Some)
}

pub(super) fn split(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let separator = it.text(call.expr.right(), call.context)?;
    if it.tree[call.node].is_null() {
        return Ok(None);
    }
    split_text(it.tree, call.node, &separator).map(Some)
}

pub(super) fn split_text(tree: &mut Tree, id: Id, separator: &str) -> Outcome<Id> {
    let text = string(tree, id, "split {}, can only split strings")?;
    let keeps_empty = !text.is_empty() && !separator.is_empty();

    let parts = tree.add_for(id, Node::sequence())?;
    for part in text.split(separator).filter(|part| keeps_empty || !part.is_empty()) {
        tree.push(parts, Node::string(part))?;
    }
    Ok(parts)
}

fn compile(it: &mut Evaluator<'_>, pattern: Expr<'_>, context: Context<'_>) -> Outcome<Arc<Regex>> {
    let pattern = it.text(pattern, context)?;

    let translated = translate(&pattern, Dialect::Go);
    let message = match it.patterns.compile(&translated.pattern) {
        _ if translated.is_possessive => "invalid nested repetition operator".to_owned(),
        Ok(regex) => {
            it.tree.steps.take(it.patterns.take_work())?;
            return Ok(regex);
        }
        Err(error) => error.to_string(),
    };

    // The crate tells the kind of an error only as text.
    let complaint = match message.rsplit("error: ").next().unwrap_or(&message) {
        "unclosed group" => "missing closing )",
        "unopened group" => "unexpected )",
        "unclosed character class" => "missing closing ]",
        "repetition operator missing expression" => "missing argument to repetition operator",
        reason => reason,
    };
    fail(format!("error parsing regexp: {complaint}: `{pattern}`"))
}

pub(super) fn substitute(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let (pattern, replacement) = two_arguments(call.expr, "sub")?;
    let regex = compile(it, pattern, call.context)?;
    let replacement = it.text(replacement, call.context)?;
    let text = substitutable(it.tree, call.node)?;

    // Each `$` can bring in as much as the whole match.
    let groups = replacement.matches('$').count() as u64;

    let mut changed = String::new();
    let mut copied = 0;
    for captures in regex.captures_iter(&text) {
        let whole = captures.get_match();
        it.tree.steps.take(1)?;
        check_bytes(changed.len() as u64 + groups * whole.len() as u64)?;
        changed += &text[copied..whole.start()];
        captures.expand(&replacement, &mut changed);
        copied = whole.end();
    }
    changed += &text[copied..];
    it.tree.add_for(call.node, Node::string(&changed)).map(Some)
}

/// The expression of `test`, `match` or `capture`, and the number of matches that it wants.
fn search(
    it: &mut Evaluator<'_>,
    argument: Expr<'_>,
    context: Context<'_>,
) -> Outcome<(Arc<Regex>, usize)> {
    if !matches!(argument.operation(), Operation::Block) {
        return Ok((compile(it, argument, context)?, 1));
    }

    let flags = it.text(argument.right(), context)?;
    match flags.replace('g', "") {
        others if others.contains('i') => fail(
            "'i' is not a valid option for match. \
             To ignore case, use an expression like match(\"(?i)cat\")",
        ),
        others if !others.is_empty() => fail(format!(
            "unrecognised match params '{others}', please see docs at \
             https://mikefarah.gitbook.io/yq/operators/string-operators"
        )),
        _ => Ok((
            compile(it, argument.left(), context)?,
            if flags.is_empty() { 1 } else { usize::MAX },
        )),
    }
}

pub(super) fn test(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let (regex, _) = search(it, call.expr.right(), call.context)?;
    let is_match = regex.is_match(&matchable(it.tree, call.node)?);
    it.tree.add_for(call.node, Node::boolean(is_match)).map(Some)
}

/// Fills a mapping with what a match has found.
type Describe = fn(&mut Tree, Id, &Regex, &Captures<'_>) -> Outcome<()>;

pub(super) fn matches(
    it: &mut Evaluator<'_>,
    expr: Expr<'_>,
    context: Context<'_>,
    describe: Describe,
) -> Outcome<Vec<Id>> {
    let (regex, count) = search(it, expr.right(), context)?;

    let mut results = Vec::new();
    for node in context.nodes {
        for captures in regex.captures_iter(&matchable(it.tree, *node)?).take(count) {
            let mapping = it.tree.add_for(*node, Node::mapping())?;
            describe(it.tree, mapping, &regex, &captures)?;
            results.push(mapping);
        }
    }
    Ok(results)
}

fn put(tree: &mut Tree, mapping: Id, key: &str, value: Node) -> Outcome<Id> {
    tree.push(mapping, Node::string(key))?;
    tree.push(mapping, value)
}

fn matched(group: Option<Match<'_>>) -> Node {
    group.map_or_else(Node::null, |group| Node::string(group.as_str()))
}

fn put_position(tree: &mut Tree, mapping: Id, group: Option<Match<'_>>) -> Outcome<Id> {
    put(tree, mapping, "string", matched(group))?;
    put(
        tree,
        mapping,
        "offset",
        group.map_or_else(|| Node::scalar(Tag::Int, "-1"), |it| Node::count(it.start())),
    )?;
    put(tree, mapping, "length", Node::count(group.map_or(0, |it| it.len())))
}

pub(super) fn details(
    tree: &mut Tree,
    mapping: Id,
    regex: &Regex,
    captures: &Captures<'_>,
) -> Outcome<()> {
    put_position(tree, mapping, captures.get(0))?;

    let list = put(tree, mapping, "captures", Node::sequence())?;
    for (group, name) in captures.iter().zip(regex.capture_names()).skip(1) {
        let entry = tree.push(list, Node::mapping())?;
        put_position(tree, entry, group)?;
        if let Some(name) = name {
            put(tree, entry, "name", Node::string(name))?;
        }
    }
    Ok(())
}

pub(super) fn groups(
    tree: &mut Tree,
    mapping: Id,
    regex: &Regex,
    captures: &Captures<'_>,
) -> Outcome<()> {
    for (group, name) in captures.iter().zip(regex.capture_names()).skip(1) {
        put(tree, mapping, name.unwrap_or(""), matched(group))?;
    }
    Ok(())
}
