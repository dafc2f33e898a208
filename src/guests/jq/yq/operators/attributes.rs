//! What a node has beside its value: tag, style, anchor, comments, and its place.

use super::{Call, Result};
use crate::yq::error::{Outcome, fail, not_modelled};
use crate::yq::evaluate::{Context, Evaluator};
use crate::yq::expression::Expr;
use crate::yq::scalar::{Tag, integer};
use crate::yq::tree::{Id, Kind, Node, Origin, Place, Style, Tree};

/// What can be read and assigned, as in `.a style="double"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::yq) enum Attribute {
    Tag,
    Style,
    Anchor,
    Alias,
    HeadComment,
    LineComment,
    FootComment,
    /// All three. It can only be assigned.
    Comments,
}

const STYLE_NAMES: &[(Style, &str)] = &[
    (Style::Default, ""),
    (Style::Tagged, "tagged"),
    (Style::Double, "double"),
    (Style::Single, "single"),
    (Style::Literal, "literal"),
    (Style::Folded, "folded"),
    (Style::Flow, "flow"),
];

impl Attribute {
    pub(in crate::yq) fn name(self) -> &'static str {
        match self {
            Self::Tag => "tag",
            Self::Style => "style",
            Self::Anchor => "anchor",
            Self::Alias => "alias",
            Self::HeadComment => "head_comment",
            Self::LineComment => "line_comment",
            Self::FootComment => "foot_comment",
            Self::Comments => "comments",
        }
    }

    fn of(self, node: &Node) -> String {
        let notes = node.notes();
        let comment = match self {
            Self::Tag => return node.tag.to_string(),
            Self::Style => {
                return STYLE_NAMES.iter().filter(|it| it.0 == node.style).map(|it| it.1).collect();
            }
            Self::Anchor => return notes.anchor.clone(),
            Self::Alias => return node.value.to_string(),
            Self::HeadComment if !notes.leading.is_empty() => &notes.leading,
            Self::HeadComment | Self::Comments => &notes.head,
            Self::LineComment => &notes.line,
            Self::FootComment => &notes.foot,
        };
        let lines = comment.lines().filter(|line| *line != "---");
        lines.map(|line| line.trim_prefix("# ")).collect::<Vec<_>>().join("\n")
    }

    fn assign(self, node: &mut Node, text: &str) -> Outcome<()> {
        match self {
            Self::Tag => node.tag = Tag::named(text),
            Self::Style => match STYLE_NAMES.iter().find(|(_, name)| *name == text) {
                Some((style, _)) => node.style = *style,
                None => return fail(format!("unknown style {text}")),
            },
            Self::Anchor => text.clone_into(&mut node.notes_mut().anchor),
            Self::Alias => return not_modelled("assigning to `alias`"),
            Self::HeadComment => {
                text.clone_into(&mut node.notes_mut().head);
                node.notes_mut().leading.clear();
            }
            Self::LineComment => text.clone_into(&mut node.notes_mut().line),
            Self::FootComment => text.clone_into(&mut node.notes_mut().foot),
            Self::Comments => {
                for comment in [Self::HeadComment, Self::LineComment, Self::FootComment] {
                    comment.assign(node, text)?;
                }
            }
        }
        Ok(())
    }
}

pub(in crate::yq) fn get(tree: &mut Tree, attribute: Attribute, nodes: &[Id]) -> Outcome<Vec<Id>> {
    nodes.iter().map(|id| tree.add_for(*id, Node::string(&attribute.of(&tree[*id])))).collect()
}

pub(in crate::yq) fn set(
    it: &mut Evaluator<'_>,
    expr: Expr<'_>,
    attribute: Attribute,
    is_relative: bool,
    context: Context<'_>,
) -> Outcome<Vec<Id>> {
    let common = if is_relative { None } else { Some(it.text(expr.right(), context)?) };
    for target in it.evaluate(expr.left(), context)? {
        let text = common.clone().map_or_else(|| it.text(expr.right(), context.on(&target)), Ok)?;
        it.tree.allocate(3 * text.len() as u64)?;
        attribute.assign(&mut it.tree[target], &text)?;
    }
    Ok(context.nodes.to_vec())
}

pub(super) fn kind(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let name = match it.tree[call.node].kind {
        Kind::Scalar => "scalar",
        Kind::Sequence => "seq",
        Kind::Mapping => "map",
        Kind::Alias(_) => "alias",
    };
    it.tree.add_for(call.node, Node::string(name)).map(Some)
}

pub(super) fn key(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    match it.tree[call.node].place {
        Place::ValueOf(key) => Ok(Some(key)),
        Place::Item(index) => it.tree.add_for(call.node, Node::count(index)).map(Some),
        Place::Key | Place::Nowhere => Ok(None),
    }
}

pub(super) fn is_key(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    it.tree.add_for(call.node, Node::boolean(it.tree[call.node].place == Place::Key)).map(Some)
}

pub(super) fn path(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let path = it.tree.add_for(call.node, Node::sequence())?;
    for key in it.tree.path(call.node) {
        it.tree.push(path, key)?;
    }
    Ok(Some(path))
}

/// A negative level counts from the root.
pub(super) fn parent(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let ancestry: Vec<Id> = it.tree.ancestry(call.node).collect();
    let level = call.expr.parameter().map_or(Ok(1), integer)?;
    let level = if level < 0 { (ancestry.len() as i64 + level).max(0) } else { level };
    Ok(usize::try_from(level).ok().and_then(|level| ancestry.get(level)).copied())
}

pub(super) fn parents(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let parents: Vec<Id> = it.tree.ancestry(call.node).skip(1).collect();
    it.tree.sequence_of(&parents).map(Some)
}

pub(super) fn number(it: &mut Evaluator<'_>, call: Call<'_>, number: u32) -> Result {
    it.tree.add_for(call.node, Node::count(number as usize)).map(Some)
}

pub(super) fn document_index(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    number(it, call, it.tree.origin(call.node).document)
}

pub(super) fn file_index(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    number(it, call, it.tree.origin(call.node).file)
}

pub(super) fn file_name(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let name = it.files.get(it.tree.origin(call.node).file as usize).map_or("", String::as_str);
    it.tree.add_for(call.node, Node::string(name)).map(Some)
}

pub(super) fn split_documents(
    it: &mut Evaluator<'_>,
    _: Expr<'_>,
    context: Context<'_>,
) -> Outcome<Vec<Id>> {
    for (id, document) in context.nodes.iter().zip(0..) {
        it.tree[*id].origin = Origin { document, ..it.tree.origin(*id) };
        it.tree[*id].parent = None;
    }
    Ok(context.nodes.to_vec())
}
