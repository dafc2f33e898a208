//! Functions that take sequences and mappings apart, and put them together.

use super::comparison::holds;
use super::traversal::{children, text_of};
use super::{Call, Result};
use crate::yq::error::{Outcome, fail};
use crate::yq::evaluate::Evaluator;
use crate::yq::scalar::{Tag, integer};
use crate::yq::tree::{Depth, Id, Kind, Node, Tree};

pub(super) fn length(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let node = &it.tree[call.node];
    let length = match node.kind {
        Kind::Scalar if !node.is_null() => node.value.len(),
        Kind::Mapping => node.content.len() / 2,
        _ => node.content.len(),
    };
    it.tree.add_for(call.node, Node::count(length)).map(Some)
}

/// The keys of a mapping, or new nodes for the indices of a sequence.
fn keys_of(tree: &mut Tree, id: Id) -> Outcome<Vec<Id>> {
    match tree[id].kind {
        Kind::Mapping => Ok(tree[id].members().iter().map(|member| member.key).collect()),
        _ => (0..tree[id].content.len()).map(|index| tree.add(Node::count(index))).collect(),
    }
}

pub(super) fn is_collection(node: &Node) -> bool {
    matches!(node.kind, Kind::Mapping | Kind::Sequence)
}

pub(super) fn keys(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    if !is_collection(&it.tree[call.node]) {
        let tag = &it.tree[call.node].tag;
        return fail(format!("cannot get keys of {tag}, keys only works for maps and arrays"));
    }
    let keys = keys_of(it.tree, call.node)?;
    it.tree.sequence_of(&keys).map(Some)
}

/// A sequence in the style of another node.
fn sequence_like(tree: &mut Tree, model: Id, items: &[Id]) -> Result {
    let sequence = tree.add(Node { style: tree[model].style, ..Node::sequence() })?;
    tree.extend(sequence, items).map(Some)
}

pub(super) fn map(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let items = children(it.tree, call.node)?;
    if it.tree[call.node].is_null() {
        return it.tree.sequence_of(&[]).map(Some);
    }
    if items.is_empty() {
        return it.tree.copy(call.node).map(Some);
    }
    let results = it.evaluate(call.expr.right(), call.context.with(&items))?;
    sequence_like(it.tree, call.node, &results)
}

pub(super) fn filter(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let mut kept = Vec::new();
    for item in children(it.tree, call.node)? {
        if holds(it, call.expr.right(), call.context.on(&item))? {
            kept.push(item);
        }
    }
    sequence_like(it.tree, call.node, &kept)
}

pub(super) fn first(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let Some(condition) = call.expr.argument() else {
        return Ok(it.tree[call.node].content.first().copied());
    };
    for item in children(it.tree, call.node)? {
        if holds(it, condition, call.context.on(&item))? {
            return Ok(Some(item));
        }
    }
    Ok(None)
}

/// The items of the sequence that the argument gives.
fn listed(it: &mut Evaluator<'_>, call: Call<'_>) -> Outcome<Vec<Id>> {
    let list = it.first(call.expr.right(), call.context)?;
    Ok(list.map_or_else(Vec::new, |list| it.tree[list].content.clone()))
}

pub(super) fn pick(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    if !is_collection(&it.tree[call.node]) {
        let path = it.tree.nice_path(call.node);
        return fail(format!("cannot pick indices from type {} ({path})", it.tree[call.node].tag));
    }

    let mut picked = Vec::new();
    for key in listed(it, call)? {
        let key = text_of(it.tree, key);
        if it.tree[call.node].kind == Kind::Mapping {
            picked
                .extend(it.tree.member(call.node, &key)?.iter().flat_map(|it| [it.key, it.value]));
        } else {
            let Ok(index) = integer(&key) else {
                return fail(format!("cannot index array with {key}"));
            };
            picked.extend(
                usize::try_from(index).ok().and_then(|at| it.tree[call.node].content.get(at)),
            );
        }
    }
    it.tree.copy_with(call.node, &picked).map(Some)
}

pub(super) fn omit(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let unwanted = listed(it, call)?;
    let is_mapping = it.tree[call.node].kind == Kind::Mapping;

    let mut kept = Vec::new();
    for (key, value) in keys_of(it.tree, call.node)?.into_iter().zip(it.tree[call.node].values()) {
        it.tree.steps.take(unwanted.len() as u64)?;
        if unwanted.iter().all(|other| it.tree[*other].value != it.tree[key].value) {
            kept.extend(is_mapping.then_some(key).into_iter().chain([value]));
        }
    }
    it.tree.copy_with(call.node, &kept).map(Some)
}

pub(super) fn flatten(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    if it.tree[call.node].kind != Kind::Sequence {
        return fail("only arrays are supported for flatten");
    }
    let levels = call.expr.parameter().map_or(Ok(-1), integer)?;

    let mut flat = Vec::new();
    flatten_into(it.tree, call.node, levels, Depth::default(), &mut flat)?;
    it.tree.steps.take(flat.len() as u64)?;
    it.tree.set_content(call.node, &flat);
    Ok(Some(call.node))
}

fn flatten_into(
    tree: &Tree,
    sequence: Id,
    levels: i64,
    depth: Depth,
    flat: &mut Vec<Id>,
) -> Outcome<()> {
    for item in &tree[sequence].content {
        if tree[*item].kind == Kind::Sequence && levels != 0 {
            flatten_into(tree, *item, levels.saturating_sub(1), depth.deeper()?, flat)?;
        } else {
            flat.push(*item);
        }
    }
    Ok(())
}

/// An empty node that takes the place and the comments of another.
pub(super) fn successor(tree: &mut Tree, id: Id, empty: Node) -> Outcome<Id> {
    let successor = tree.add_for(id, Node { notes: tree[id].notes.clone(), ..empty })?;
    if !tree[id].notes().anchor.is_empty() {
        tree[successor].notes_mut().anchor.clear();
    }
    Ok(successor)
}

pub(super) fn to_entries(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let tree = &mut *it.tree;
    if !is_collection(&tree[call.node]) {
        let tag = &tree[call.node].tag;
        return if *tag == Tag::Null { Ok(None) } else { fail(format!("{tag} has no keys")) };
    }

    let entries = successor(tree, call.node, Node::sequence())?;
    for (key, value) in keys_of(tree, call.node)?.into_iter().zip(tree[call.node].values()) {
        let entry = tree.push(entries, Node::mapping())?;
        for (name, part) in [("key", key), ("value", value)] {
            tree.push(entry, Node::string(name))?;
            tree.extend(entry, &[part])?;
        }
    }
    Ok(Some(entries))
}

fn mapping_of_entries(tree: &mut Tree, model: Id, entries: &[Id]) -> Result {
    let mapping =
        tree.add(Node { kind: Kind::Mapping, tag: Tag::Map, ..tree[model].without_content() })?;
    for (position, entry) in entries.iter().enumerate() {
        for name in ["key", "value"] {
            let Some(member) = tree.member(*entry, name)? else {
                return fail(format!(
                    "expected to find one '{name}' entry but found 0 in position {position}"
                ));
            };
            tree.extend(mapping, &[member.value])?;
        }
    }
    Ok(Some(mapping))
}

pub(super) fn from_entries(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    if it.tree[call.node].kind != Kind::Sequence {
        return fail("from entries only runs against arrays");
    }
    mapping_of_entries(it.tree, call.node, &it.tree[call.node].content.clone())
}

pub(super) fn with_entries(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let Some(entries) = to_entries(it, call)? else { return Ok(None) };
    let mut changed = Vec::new();
    for entry in it.tree[entries].content.clone() {
        changed.extend(it.evaluate(call.expr.right(), call.context.on(&entry))?);
    }
    mapping_of_entries(it.tree, entries, &changed)
}
