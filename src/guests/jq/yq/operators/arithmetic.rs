//! `+`, `-`, `*`, `/` and `%`. For mappings, `+` is a shallow merge and `*` a deep one.

use super::Result;
use super::comparison::are_equal;
use super::strings::split_text;
use super::traversal::{push_into, text_of};
use crate::yq::error::{Outcome, fail, not_modelled};
use crate::yq::scalar::{Tag, float, format_float, format_integer_like, integer};
use crate::yq::tree::{Depth, Id, Kind, Node, Style, Tree};

/// Source: `repeatString`.
const REPEATED_BYTES: i64 = 10 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::yq) enum Arithmetic {
    Add,
    Subtract,
    Multiply(Merge),
    Divide,
    Modulo,
}

/// The flags after `*`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::yq) struct Merge {
    /// `+`
    pub(in crate::yq) appends: bool,
    /// `?`
    pub(in crate::yq) only_existing: bool,
    /// `n`
    pub(in crate::yq) only_new: bool,
    /// `d`
    pub(in crate::yq) enters_sequences: bool,
}

impl Arithmetic {
    pub(in crate::yq) fn apply(
        self,
        tree: &mut Tree,
        left: Option<Id>,
        right: Option<Id>,
    ) -> Result {
        let (left, right) = match (left, right) {
            (Some(left), Some(right)) => (left, right),
            (Some(only), None) | (None, Some(only)) if self == Self::Add => {
                return tree.copy(only).map(Some);
            }
            _ => return Ok(None),
        };
        let kinds = (tree[left].kind, tree[right].kind);

        Ok(Some(match (self, kinds) {
            (Self::Add | Self::Subtract, _) if tree[left].is_null() => {
                let copy = tree.add_for(left, tree[right].without_content())?;
                tree.extend(copy, &tree[right].content.clone())?
            }
            (Self::Multiply(_), _) if tree[right].is_null() => tree.copy(left)?,
            (_, (Kind::Scalar, Kind::Scalar)) => self.scalars(tree, left, right)?,
            (Self::Add, (Kind::Sequence, _)) => append(tree, left, right)?,
            (Self::Add, (Kind::Mapping, Kind::Mapping)) => add_members(tree, left, right)?,
            (Self::Subtract, (Kind::Sequence, Kind::Sequence)) => {
                subtract_items(tree, left, right)?
            }
            (Self::Multiply(merge), (_, Kind::Mapping | Kind::Sequence))
                if kinds.0 == kinds.1 || tree[left].is_null() =>
            {
                merge.apply(tree, left, right)?
            }
            _ => return fail(self.complaint(tree, left, right)),
        }))
    }

    fn complaint(self, tree: &Tree, left: Id, right: Id) -> String {
        let [first, second] =
            [left, right].map(|id| format!("{} ({})", tree[id].tag, tree.nice_path(id)));
        match self {
            Self::Add => format!("{second} cannot be added to a {first}"),
            Self::Subtract if tree[left].kind == Kind::Mapping => {
                "maps not yet supported for subtraction".to_owned()
            }
            Self::Subtract => format!("{second} cannot be subtracted from {}", tree[left].tag),
            Self::Multiply(_) => {
                format!("cannot multiply {} with {}", tree[left].tag, tree[right].tag)
            }
            Self::Divide => format!("{first} cannot be divided by {second}"),
            Self::Modulo => format!("{first} cannot modulo by {second}"),
        }
    }

    fn scalars(self, tree: &mut Tree, left: Id, right: Id) -> Outcome<Id> {
        let first = text_of(tree, left);
        let second = text_of(tree, right);
        let tags = (tree[left].plain_tag(), tree[right].plain_tag());

        let (tag, text) = match (self, &tags.0, &tags.1) {
            (Self::Add | Self::Subtract, Tag::Timestamp, _) => {
                return not_modelled("arithmetic with dates");
            }
            (Self::Add, Tag::Str, Tag::Null) => (Tag::Str, first.to_string()),
            (Self::Add, Tag::Str, _) | (Self::Add, _, Tag::Str) => {
                (Tag::Str, [first, second].concat())
            }
            (Self::Multiply(_), Tag::Str, Tag::Int) => {
                (Tag::Str, repeat(&first, integer(&second)?)?)
            }
            (Self::Multiply(_), Tag::Int, Tag::Str) => {
                (Tag::Str, repeat(&second, integer(&first)?)?)
            }
            (Self::Divide, Tag::Str, Tag::Str) => return split_text(tree, left, &second),
            (_, Tag::Int, Tag::Int) if self != Self::Divide => (
                Tag::Int,
                format_integer_like(&first, self.integers(integer(&first)?, integer(&second)?)?),
            ),
            (_, Tag::Int | Tag::Float, Tag::Int | Tag::Float) => {
                (Tag::Float, format_float(self.floats(float(&first)?, float(&second)?)))
            }
            (Self::Add, left, right) => return fail(format!("{left} cannot be added to {right}")),
            (Self::Subtract, Tag::Str, _) => return fail("strings cannot be subtracted"),
            (Self::Subtract, left, right) => {
                return fail(format!("{left} cannot be added to {right}"));
            }
            (Self::Divide, left, right) if *left != Tag::Null => {
                return fail(format!("{left} cannot be divided by {right}"));
            }
            (Self::Modulo, left, right) if *left != Tag::Null => {
                return fail(format!("{left} cannot modulo by {right}"));
            }
            _ => return fail(self.complaint(tree, left, right)),
        };

        let model = tree[left].without_content();
        let tag = if model.tag.is_custom() { model.tag.clone() } else { tag };
        tree.add(Node { tag, value: text.into(), ..model })
    }

    fn integers(self, left: i64, right: i64) -> Outcome<i64> {
        Ok(match self {
            Self::Add => left.wrapping_add(right),
            Self::Subtract => left.wrapping_sub(right),
            Self::Multiply(_) => left.wrapping_mul(right),
            Self::Modulo if right == 0 => return fail("cannot modulo by 0"),
            Self::Modulo => left.wrapping_rem(right),
            Self::Divide => unreachable!("a quotient is a float"),
        })
    }

    fn floats(self, left: f64, right: f64) -> f64 {
        match self {
            Self::Add => left + right,
            Self::Subtract => left - right,
            Self::Multiply(_) => left * right,
            Self::Divide => left / right,
            Self::Modulo => libm::fmod(left, right),
        }
    }
}

fn repeat(text: &str, count: i64) -> Outcome<String> {
    if count < 0 {
        return fail(format!("cannot repeat string by a negative number ({count})"));
    }
    if count.saturating_mul(text.len() as i64) > REPEATED_BYTES {
        let length = text.len();
        return fail(format!(
            "result of repeating string ({length} bytes) by {count} \
             would exceed {REPEATED_BYTES} bytes"
        ));
    }
    Ok(text.repeat(count.min(REPEATED_BYTES) as usize))
}

/// A copy to add to. What was `[]` or `{}` becomes a block.
fn growing_copy(tree: &mut Tree, id: Id) -> Outcome<Id> {
    let copy = tree.copy(id)?;
    if tree[copy].content.is_empty() {
        tree[copy].style = Style::Default;
    }
    Ok(copy)
}

fn append(tree: &mut Tree, sequence: Id, more: Id) -> Outcome<Id> {
    let sum = growing_copy(tree, sequence)?;
    if tree[more].kind == Kind::Sequence || tree[more].is_null() {
        return tree.extend(sum, &tree[more].content.clone());
    }

    // A single item is written like the first.
    let item = tree.copy(more)?;
    if let Some(first) = tree[sum].content.first() {
        tree[item].style = tree[*first].style;
    }
    tree.attach(sum, item);
    Ok(sum)
}

fn add_members(tree: &mut Tree, mapping: Id, more: Id) -> Outcome<Id> {
    let sum = growing_copy(tree, mapping)?;
    for member in tree[more].members() {
        let Some(old) = tree.member(sum, &text_of(tree, member.key))? else {
            tree.extend(sum, &[member.key, member.value])?;
            continue;
        };
        let Node { parent, place, .. } = tree[old.value];
        tree[old.value] = Node { parent, place, ..tree[member.value].without_content() };
        tree.extend(old.value, &tree[member.value].content.clone())?;
    }
    Ok(sum)
}

fn subtract_items(tree: &mut Tree, sequence: Id, unwanted: Id) -> Outcome<Id> {
    let mut kept = Vec::new();
    'items: for item in tree[sequence].content.clone() {
        for other in tree[unwanted].content.clone() {
            if are_equal(tree, item, other, Depth::default())? {
                continue 'items;
            }
        }
        kept.push(item);
    }
    tree.copy_with(sequence, &kept)
}

impl Merge {
    pub(super) fn apply(self, tree: &mut Tree, left: Id, right: Id) -> Outcome<Id> {
        let merged = tree.copy(left)?;
        self.merge_into(tree, merged, right, Depth::default())?;

        // The comments around the left document come first.
        if tree[left].notes.is_some() || tree[right].notes.is_some() {
            let own = tree[left].notes().clone();
            let has_head = !own.head.is_empty() || !own.leading.is_empty();
            let start = if has_head { own.clone() } else { tree[right].notes().clone() };

            let notes = tree[merged].notes_mut();
            notes.head = start.head;
            notes.leading = start.leading;
            if !own.foot.is_empty() {
                notes.foot = own.foot;
            }
        }
        Ok(merged)
    }

    fn merge_into(self, tree: &mut Tree, target: Id, source: Id, depth: Depth) -> Outcome<()> {
        let is_writable = !self.only_new || tree[target].is_null();
        if is_writable && !tree[source].notes().anchor.is_empty() {
            tree[target].notes_mut().anchor = tree[source].notes().anchor.clone();
        }

        match tree[source].kind {
            Kind::Sequence if self.appends => {
                let sum = Arithmetic::Add.apply(tree, Some(target), Some(source))?;
                sum.filter(|_| is_writable).map_or(Ok(()), |sum| tree.assign(target, sum))
            }
            Kind::Sequence if self.enters_sequences => {
                self.merge_children(tree, target, source, depth)
            }
            Kind::Mapping => self.merge_children(tree, target, source, depth),
            _ if is_writable => tree.assign(target, source),
            _ => Ok(()),
        }
    }

    fn merge_children(self, tree: &mut Tree, target: Id, source: Id, depth: Depth) -> Outcome<()> {
        if !self.only_new || tree[target].is_null() {
            tree.assign_attributes(target, source);
        }
        if tree[target].kind != tree[source].kind {
            return Ok(());
        }

        if tree[source].kind == Kind::Sequence {
            for (index, item) in tree[source].content.clone().into_iter().enumerate() {
                let own = tree[target].content.get(index).copied();
                let own = own.map_or_else(|| push_into(tree, target, Node::null()), Ok)?;
                self.merge_into(tree, own, item, depth.deeper()?)?;
            }
            return Ok(());
        }

        for member in tree[source].members() {
            let value = match tree.member(target, &text_of(tree, member.key))? {
                Some(own) if self.only_new => own.value,
                Some(own) => {
                    tree.assign_attributes(own.key, member.key);
                    own.value
                }
                None if self.only_existing => continue,
                None => {
                    push_into(tree, target, tree[member.key].without_content())?;
                    tree.push(target, Node::null())?
                }
            };
            self.merge_into(tree, value, member.value, depth.deeper()?)?;
        }
        Ok(())
    }
}
