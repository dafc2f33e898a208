//! Functions that sort and group.

use std::cmp::Ordering;
use std::sync::Arc;

use indexmap::IndexMap;
use podlab_engine::Sort;

use super::collections::{is_collection, successor};
use super::comparison::{compare, instant};
use super::conversion::as_text;
use super::traversal::children;
use super::{Call, Result};
use crate::json::Value;
use crate::yq::error::{Outcome, fail};
use crate::yq::evaluate::Evaluator;
use crate::yq::scalar::{Tag, float};
use crate::yq::tree::{Id, Kind, Node, Place};

/// What the argument gives for an item, or without an argument the item.
fn keys_for(it: &mut Evaluator<'_>, call: Call<'_>, item: Id) -> Outcome<Vec<Id>> {
    match call.expr.argument() {
        Some(key) => it.evaluate(key, call.context.on(&item).reading()),
        None => Ok(vec![item]),
    }
}

/// yq compares a number with a string as text, which is no order; here numbers come first.
fn sort_key(node: &Node) -> Value {
    match (node.plain_tag(), float(&node.value)) {
        (Tag::Null, _) => Value::Null,
        (Tag::Bool, _) => node.is_true().into(),
        (Tag::Int | Tag::Float, Ok(number)) => number.into(),
        (Tag::Timestamp, _) => {
            instant(node).map_or_else(|| (*node.value).into(), |it| it.to_string().into())
        }
        _ => (*node.value).into(),
    }
}

pub(super) fn sort(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    if !is_collection(&it.tree[call.node]) {
        let path = it.tree.nice_path(call.node);
        return fail(format!(
            "node at path [{path}] is not an array or map (it's a {})",
            it.tree[call.node].tag
        ));
    }

    let mut keyed = Vec::new();
    for item in it.tree[call.node].values() {
        let key: Value =
            keys_for(it, call, item)?.iter().map(|key| sort_key(&it.tree[*key])).collect();
        it.tree.allocate(key.bytes())?;
        keyed.push((key, item));
    }
    keyed.stable_sort_by(|left, right| left.0.order(&right.0));

    let mut content = Vec::new();
    for (_, item) in keyed {
        if let Place::ValueOf(key) = it.tree[item].place {
            content.push(key);
        }
        content.push(item);
    }
    it.tree.copy_with(call.node, &content).map(Some)
}

pub(super) fn sort_keys(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    for id in it.evaluate(call.expr.right(), call.context.reading())? {
        if it.tree[id].kind == Kind::Mapping {
            let mut members = it.tree[id].members();
            it.tree.steps.take(members.len() as u64)?;
            members.stable_sort_by(|left, right| {
                it.tree[left.key].value.cmp(&it.tree[right.key].value)
            });
            it.tree[id].content =
                members.iter().flat_map(|member| [member.key, member.value]).collect();
        }
    }
    Ok(Some(call.node))
}

/// A sequence of other items, with the style and comments of the one that was called on.
fn rearranged(it: &mut Evaluator<'_>, call: Call<'_>, items: &[Id]) -> Result {
    let empty = Node { style: it.tree[call.node].style, ..Node::sequence() };
    let sequence = successor(it.tree, call.node, empty)?;
    it.tree.extend(sequence, items).map(Some)
}

pub(super) fn reverse(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    if it.tree[call.node].kind != Kind::Sequence {
        let path = it.tree.nice_path(call.node);
        return fail(format!(
            "node at path [{path}] is not an array (it's a {})",
            it.tree[call.node].tag
        ));
    }
    let items: Vec<Id> = it.tree[call.node].content.iter().rev().copied().collect();
    rearranged(it, call, &items)
}

/// The items by the text of their keys, in the order in which each key first appears.
fn groups(it: &mut Evaluator<'_>, call: Call<'_>, name: &str) -> Outcome<Vec<Vec<Id>>> {
    if it.tree[call.node].kind != Kind::Sequence {
        return fail(format!("only arrays are supported for {name}"));
    }

    let mut groups: IndexMap<Arc<str>, Vec<Id>, foldhash::fast::FixedState> = IndexMap::default();
    for item in it.tree[call.node].content.clone() {
        let key = match keys_for(it, call, item)?.first() {
            Some(key) => as_text(it, *key)?,
            None => "null".into(),
        };
        it.tree.allocate(key.len() as u64)?;
        groups.entry(key).or_default().push(item);
    }
    Ok(groups.into_values().collect())
}

pub(super) fn unique(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let firsts: Vec<Id> = groups(it, call, "unique")?.iter().map(|group| group[0]).collect();
    rearranged(it, call, &firsts)
}

pub(super) fn group(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let all = it.tree.add_for(call.node, Node::sequence())?;
    for items in groups(it, call, "group by")? {
        let group = it.tree.sequence_of(&items)?;
        it.tree.attach(all, group);
    }
    Ok(Some(all))
}

pub(super) fn extreme(it: &mut Evaluator<'_>, call: Call<'_>, is_greatest: bool) -> Result {
    let better = if is_greatest { Ordering::Greater } else { Ordering::Less };
    let mut best = None;
    for item in children(it.tree, call.node)? {
        if best.map_or(Ok(Some(better)), |best| compare(it.tree, item, best))? == Some(better) {
            best = Some(item);
        }
    }
    Ok(best)
}
