//! Comparisons, `and`, `or`, `//`, and the functions that ask something of a node.

use std::cmp::Ordering;

use super::traversal::text_of;
use super::{Call, Result};
use crate::process::BYTES_PER_WORK;
use crate::yq::error::{Outcome, fail};
use crate::yq::evaluate::{Context, Evaluator};
use crate::yq::expression::{Expr, Operation};
use crate::yq::scalar::{Tag, float, integer};
use crate::yq::tree::{Depth, Id, Kind, Node, Tree};

/// A boolean in the place of the node that it is about.
fn verdict(tree: &mut Tree, about: Option<Id>, value: bool) -> Result {
    Ok(Some(match about {
        Some(about) => tree.add_for(about, Node::boolean(value))?,
        None => tree.add(Node::boolean(value))?,
    }))
}

fn is_true(tree: &Tree, id: Option<Id>) -> bool {
    id.is_some_and(|id| tree[id].is_true())
}

pub(in crate::yq) fn evaluate(
    it: &mut Evaluator<'_>,
    expr: Expr<'_>,
    context: Context<'_>,
) -> Outcome<Vec<Id>> {
    match *expr.operation() {
        Operation::Equals { is_negated } => {
            let context = if is_negated { context.reading() } else { context };
            it.cross(expr, context, &|tree, left, right| {
                let is_match = is_match(tree, left, right)?;
                verdict(tree, left.or(right), is_match != is_negated)
            })
        }
        Operation::Compare { is_greater, or_equal } => {
            it.cross(expr, context, &|tree, left, right| {
                let ordering = match (left, right) {
                    (Some(left), Some(right)) => compare(tree, left, right)?,
                    _ => left.or(right).is_none().then_some(Ordering::Equal),
                };
                let holds = ordering
                    .is_some_and(|it| if it.is_eq() { or_equal } else { it.is_gt() == is_greater });
                verdict(tree, left.or(right), holds)
            })
        }
        Operation::Logic { decided_by } => {
            short_circuit(it, expr, Some(decided_by), context.reading())
        }
        _ => short_circuit(it, expr, None, context),
    }
}

/// `and` and `or`, which give booleans, or without `decided_by` `//`, which gives its operands.
fn short_circuit(
    it: &mut Evaluator<'_>,
    expr: Expr<'_>,
    decided_by: Option<bool>,
    context: Context<'_>,
) -> Outcome<Vec<Id>> {
    let mut results = Vec::new();
    for group in it.groups(context) {
        for left in it.operand(expr.left(), group)? {
            let is_decided = is_true(it.tree, left) == decided_by.unwrap_or(true);
            let deciding = if is_decided { vec![left] } else { it.operand(expr.right(), group)? };

            for operand in deciding {
                let value = is_true(it.tree, operand);
                results.extend(match decided_by {
                    Some(_) => verdict(it.tree, left.or(operand), value)?,
                    // `.a // (.a = 0)` has changed its left operand by now.
                    None if is_true(it.tree, left) => left,
                    None => operand.or(left),
                });
            }
        }
    }
    Ok(results)
}

/// `==` compares the texts of scalars, and the right one may have wildcards.
fn is_match(tree: &mut Tree, left: Option<Id>, right: Option<Id>) -> Outcome<bool> {
    let (Some(left), Some(right)) = (left, right) else {
        return Ok(left.or(right).is_none_or(|only| tree[only].is_null()));
    };
    if tree[left].is_null() {
        return Ok(tree[right].is_null());
    }
    let are_scalars = tree[left].kind == Kind::Scalar && tree[right].kind == Kind::Scalar;
    Ok(are_scalars && tree.matches(left, &text_of(tree, right))?)
}

/// `None` if one is null, or not a number.
pub(super) fn compare(tree: &Tree, left: Id, right: Id) -> Outcome<Option<Ordering>> {
    let first = &tree[left];
    let second = &tree[right];
    match (first.kind, second.kind) {
        (Kind::Mapping, _) => return fail("maps not yet supported for comparison"),
        (Kind::Sequence, _) => return fail("arrays not yet supported for comparison"),
        (_, Kind::Scalar) => {}
        _ => {
            let path = tree.nice_path(right);
            return fail(format!(
                "{} ({path}) cannot be subtracted from {}",
                second.tag, first.tag
            ));
        }
    }

    Ok(match (first.plain_tag(), second.plain_tag()) {
        (Tag::Int, Tag::Int) => Some(integer(&first.value)?.cmp(&integer(&second.value)?)),
        (Tag::Int | Tag::Float, Tag::Int | Tag::Float) => {
            float(&first.value)?.partial_cmp(&float(&second.value)?)
        }
        (Tag::Str | Tag::Timestamp, Tag::Str | Tag::Timestamp) => {
            Some(match (instant(first), instant(second)) {
                (Some(first), Some(second)) => first.cmp(&second),
                _ => first.value.cmp(&second.value),
            })
        }
        (Tag::Null, Tag::Null) => Some(Ordering::Equal),
        (Tag::Null, _) | (_, Tag::Null) => None,
        _ => return fail(format!("{} not yet supported for comparison", first.tag)),
    })
}

pub(super) fn instant(node: &Node) -> Option<jiff::Timestamp> {
    node.value.parse().ok()
}

/// Whether two nodes hold the same data. Source: `recursiveNodeEqual`.
pub(super) fn are_equal(tree: &mut Tree, left: Id, right: Id, depth: Depth) -> Outcome<bool> {
    tree.steps.take(1 + tree[left].value.len() as u64 / BYTES_PER_WORK)?;
    let first = &tree[left];
    let second = &tree[right];
    if first.kind != second.kind || first.content.len() != second.content.len() {
        return Ok(false);
    }

    match first.kind {
        Kind::Mapping => has_members(tree, left, right, depth, are_equal),
        Kind::Sequence => {
            for (left, right) in first.content.clone().into_iter().zip(second.content.clone()) {
                if !are_equal(tree, left, right, depth.deeper()?)? {
                    return Ok(false);
                }
            }
            Ok(true)
        }
        _ => Ok(first.plain_tag() == second.plain_tag()
            && (first.is_null() || first.value == second.value)),
    }
}

type Relation = fn(&mut Tree, Id, Id, Depth) -> Outcome<bool>;

/// Whether `whole` has each key of `part`, with a value in this relation to that of `part`.
fn has_members(
    tree: &mut Tree,
    whole: Id,
    part: Id,
    depth: Depth,
    relation: Relation,
) -> Outcome<bool> {
    for wanted in tree[part].members() {
        match tree.member(whole, &text_of(tree, wanted.key))? {
            Some(found) if relation(tree, found.value, wanted.value, depth.deeper()?)? => {}
            _ => return Ok(false),
        }
    }
    Ok(true)
}

fn includes(tree: &mut Tree, whole: Id, part: Id, depth: Depth) -> Outcome<bool> {
    tree.steps.take(1 + tree[whole].value.len() as u64 / BYTES_PER_WORK)?;

    match (tree[whole].kind, tree[part].kind) {
        (Kind::Mapping, Kind::Mapping) => has_members(tree, whole, part, depth, includes),
        (Kind::Sequence, kind) => {
            let parts =
                if kind == Kind::Sequence { tree[part].content.clone() } else { vec![part] };
            'parts: for part in parts {
                for item in tree[whole].content.clone() {
                    if includes(tree, item, part, depth.deeper()?)? {
                        continue 'parts;
                    }
                }
                return Ok(false);
            }
            Ok(true)
        }
        _ if tree[whole].tag == Tag::Str && tree[part].tag == Tag::Str => {
            Ok(tree[whole].value.contains(&*tree[part].value))
        }
        _ => are_equal(tree, whole, part, depth),
    }
}

pub(super) fn contains(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let Some(part) = it.first(call.expr.right(), call.context.reading())? else { return Ok(None) };
    if it.tree[part].kind != it.tree[call.node].kind {
        return fail(format!(
            "{} cannot check contained in {}",
            it.tree[part].tag, it.tree[call.node].tag
        ));
    }
    let is_contained = includes(it.tree, call.node, part, Depth::default())?;
    verdict(it.tree, Some(call.node), is_contained)
}

/// Whether any result of the condition is true.
pub(super) fn holds(
    it: &mut Evaluator<'_>,
    condition: Expr<'_>,
    context: Context<'_>,
) -> Outcome<bool> {
    Ok(it.evaluate(condition, context.reading())?.iter().any(|id| it.tree[*id].is_true()))
}

pub(super) fn select(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    Ok(holds(it, call.expr.right(), call.context)?.then_some(call.node))
}

pub(super) fn not(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    verdict(it.tree, Some(call.node), !it.tree[call.node].is_true())
}

pub(super) fn has(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let key = it.first(call.expr.right(), call.context.reading())?;
    let key = key.map_or_else(Node::null, |key| it.tree[key].without_content());

    let has = match it.tree[call.node].kind {
        Kind::Mapping => it.tree.member(call.node, &key.value)?.is_some(),
        Kind::Sequence if key.tag == Tag::Int => {
            integer(&key.value)? < it.tree[call.node].content.len() as i64
        }
        _ => false,
    };
    verdict(it.tree, Some(call.node), has)
}

/// `any` looks for an item that is true, `all` for one that is false.
pub(super) fn any_is(it: &mut Evaluator<'_>, call: Call<'_>, wanted: bool) -> Result {
    if it.tree[call.node].kind != Kind::Sequence {
        let name = if wanted { "any" } else { "all" };
        return fail(format!("{name} only supports arrays, was {}", it.tree[call.node].tag));
    }

    for item in it.tree[call.node].content.clone() {
        it.tree.steps.take(1)?;
        let tested = match call.expr.argument() {
            Some(condition) => it.first(condition, call.context.on(&item).reading())?,
            None => Some(item),
        };
        if tested.is_some_and(|tested| it.tree[tested].is_true() == wanted) {
            return verdict(it.tree, Some(call.node), wanted);
        }
    }
    verdict(it.tree, Some(call.node), !wanted)
}

pub(super) fn error(
    it: &mut Evaluator<'_>,
    expr: Expr<'_>,
    context: Context<'_>,
) -> Outcome<Vec<Id>> {
    let message = it.first(expr.right(), context.reading())?;
    fail(message.map_or("aborted", |message| &it.tree[message].value))
}
