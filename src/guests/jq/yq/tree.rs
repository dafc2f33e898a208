//! Documents as yq holds them: nodes that know their parent, their style and their comments, and
//! are edited in place. Source: yq's `candidate_node.go`.
//!
//! All nodes live in one [`Tree`] until it is cleared, which counts their memory and the work done.

use std::ops::{Index, IndexMut};
use std::sync::Arc;

use super::error::{Outcome, fail};
use super::scalar::{Tag, matches_wildcards};
use crate::limits::{Refusal, Steps, TOTAL_BYTES, VALUE_DEPTH};
use crate::process::BYTES_PER_WORK;

/// What a node counts. The same on every platform.
const NODE_BYTES: u64 = 160;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Id(u32);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Kind {
    #[default]
    Scalar,
    Sequence,
    Mapping,
    Alias(Id),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Style {
    /// Plain if possible, and collections as blocks.
    #[default]
    Default,
    /// With its tag, even if that is the obvious one.
    Tagged,
    Double,
    Single,
    Literal,
    Folded,
    Flow,
}

/// Where a node is in its parent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Place {
    #[default]
    Nowhere,
    Item(usize),
    Key,
    ValueOf(Id),
}

/// What few nodes have. Comments include their `#`.
#[derive(Clone, Debug, Default)]
pub(super) struct Notes {
    pub(super) anchor: String,
    pub(super) head: String,
    pub(super) line: String,
    pub(super) foot: String,
    /// The comments, empty lines and `---` with which a file starts.
    pub(super) leading: String,
}

static NO_NOTES: Notes = Notes {
    anchor: String::new(),
    head: String::new(),
    line: String::new(),
    foot: String::new(),
    leading: String::new(),
};

/// Which document of which file. It counts only in a node without a parent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Origin {
    pub(super) file: u32,
    pub(super) document: u32,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Node {
    pub(super) kind: Kind,
    pub(super) tag: Tag,
    pub(super) style: Style,
    /// The text of a scalar, or the name in an alias.
    pub(super) value: Arc<str>,
    /// The items of a sequence, or keys and values in turn.
    pub(super) content: Vec<Id>,
    pub(super) notes: Option<Arc<Notes>>,
    /// A result that is computed from a node has its parent and place, but is not in its content.
    pub(super) parent: Option<Id>,
    pub(super) place: Place,
    pub(super) origin: Origin,
    /// A document of `eval-all`, which operators take together with the others.
    pub(super) is_together: bool,
    pub(super) line: u32,
    pub(super) column: u32,
}

impl Node {
    pub(super) fn scalar(tag: Tag, value: &str) -> Self {
        Self { tag, value: value.into(), ..Self::default() }
    }

    pub(super) fn null() -> Self {
        Self::scalar(Tag::Null, "null")
    }

    pub(super) fn string(text: &str) -> Self {
        Self::scalar(Tag::Str, text)
    }

    pub(super) fn boolean(value: bool) -> Self {
        Self::scalar(Tag::Bool, if value { "true" } else { "false" })
    }

    pub(super) fn count(count: usize) -> Self {
        Self::scalar(Tag::Int, &count.to_string())
    }

    pub(super) fn sequence() -> Self {
        Self { kind: Kind::Sequence, tag: Tag::Seq, ..Self::default() }
    }

    pub(super) fn mapping() -> Self {
        Self { kind: Kind::Mapping, tag: Tag::Map, ..Self::default() }
    }

    pub(super) fn without_content(&self) -> Self {
        Self {
            tag: self.tag.clone(),
            value: Arc::clone(&self.value),
            content: Vec::new(),
            notes: self.notes.clone(),
            ..*self
        }
    }

    pub(super) fn notes(&self) -> &Notes {
        self.notes.as_deref().unwrap_or(&NO_NOTES)
    }

    pub(super) fn notes_mut(&mut self) -> &mut Notes {
        Arc::make_mut(self.notes.get_or_insert_default())
    }

    /// The tag that it would have without a custom one.
    pub(super) fn plain_tag(&self) -> Tag {
        let is_guessed =
            self.tag.is_custom() && self.kind == Kind::Scalar && !self.value.is_empty();
        if is_guessed { Tag::of_plain(&self.value) } else { self.tag.clone() }
    }

    pub(super) fn is_null(&self) -> bool {
        self.tag == Tag::Null
    }

    pub(super) fn is_true(&self) -> bool {
        match self.tag {
            Tag::Null => false,
            Tag::Bool => {
                ["true", "y", "yes", "on"].iter().any(|it| self.value.eq_ignore_ascii_case(it))
            }
            _ => true,
        }
    }

    /// The items of a sequence, or the values of a mapping.
    pub(super) fn values(&self) -> Vec<Id> {
        match self.kind {
            Kind::Mapping => self.members().into_iter().map(|member| member.value).collect(),
            _ => self.content.clone(),
        }
    }

    pub(super) fn members(&self) -> Vec<Member> {
        let (pairs, _) = self.content.as_chunks();
        pairs.iter().map(|&[key, value]| Member { key, value }).collect()
    }

    fn bytes(&self) -> u64 {
        let Notes { anchor, head, line, foot, leading } = self.notes();
        let notes = anchor.len() + head.len() + line.len() + foot.len() + leading.len();
        NODE_BYTES + (self.value.len() + notes) as u64
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Member {
    pub(super) key: Id,
    pub(super) value: Id,
}

/// How far a recursive walk has gone down.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Depth(u32);

impl Depth {
    pub(super) fn deeper(self) -> Result<Self, Refusal> {
        if self.0 > VALUE_DEPTH { Err(Refusal::ValueDepth) } else { Ok(Self(self.0 + 1)) }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Tree {
    nodes: Vec<Node>,
    pub(super) bytes: u64,
    pub(super) steps: Steps,
}

impl Index<Id> for Tree {
    type Output = Node;

    fn index(&self, id: Id) -> &Node {
        &self.nodes[id.0 as usize]
    }
}

impl IndexMut<Id> for Tree {
    fn index_mut(&mut self, id: Id) -> &mut Node {
        &mut self.nodes[id.0 as usize]
    }
}

impl Tree {
    pub(super) fn clear(&mut self) {
        self.nodes = Vec::new();
        self.bytes = 0;
    }

    /// Accounts for memory, and for the time to fill it.
    pub(super) fn allocate(&mut self, bytes: u64) -> Result<(), Refusal> {
        self.bytes += bytes;
        if self.bytes > TOTAL_BYTES {
            return Err(Refusal::TotalBytes);
        }
        self.steps.take(bytes / BYTES_PER_WORK)
    }

    pub(super) fn add(&mut self, node: Node) -> Outcome<Id> {
        self.allocate(node.bytes())?;
        self.nodes.push(node);
        Ok(Id(self.nodes.len() as u32 - 1))
    }

    /// Adds a result that stands in the place of the node that it was computed from.
    pub(super) fn add_for(&mut self, source: Id, node: Node) -> Outcome<Id> {
        let Node { parent, place, .. } = self[source];
        let place = if place == Place::Key { Place::ValueOf(source) } else { place };
        self.add(Node { parent, place, ..node })
    }

    /// Makes a node that is in no other the last child of a collection.
    pub(super) fn attach(&mut self, parent: Id, child: Id) {
        let content = &self[parent].content;
        self[child].place = match content.last() {
            _ if self[parent].kind != Kind::Mapping => Place::Item(content.len()),
            Some(key) if content.len() % 2 == 1 => Place::ValueOf(*key),
            _ => Place::Key,
        };
        self[child].parent = Some(parent);
        self[parent].content.push(child);
    }

    /// Adds a new last child.
    pub(super) fn push(&mut self, parent: Id, child: Node) -> Outcome<Id> {
        let child = self.add(child)?;
        self.attach(parent, child);
        Ok(child)
    }

    /// Replaces the children by nodes that are in no other collection.
    pub(super) fn set_content(&mut self, parent: Id, children: &[Id]) {
        self[parent].content.clear();
        for child in children {
            self.attach(parent, *child);
        }
    }

    /// Appends copies of `children`.
    pub(super) fn extend(&mut self, parent: Id, children: &[Id]) -> Outcome<Id> {
        self.extend_at(parent, children, Depth::default())
    }

    fn extend_at(&mut self, parent: Id, children: &[Id], depth: Depth) -> Outcome<Id> {
        for child in children {
            let copy = self.push(parent, self[*child].without_content())?;
            self.extend_at(copy, &self[*child].content.clone(), depth.deeper()?)?;
        }
        Ok(parent)
    }

    pub(super) fn copy(&mut self, id: Id) -> Outcome<Id> {
        self.copy_with(id, &self[id].content.clone())
    }

    /// A copy of a collection that has copies of other children.
    pub(super) fn copy_with(&mut self, id: Id, children: &[Id]) -> Outcome<Id> {
        let copy = self.add(self[id].without_content())?;
        self.extend(copy, children)
    }

    /// A new sequence of copies.
    pub(super) fn sequence_of(&mut self, items: &[Id]) -> Outcome<Id> {
        let sequence = self.add(Node::sequence())?;
        self.extend(sequence, items)
    }

    /// The node itself, then its parent, and so on.
    pub(super) fn ancestry(&self, id: Id) -> impl Iterator<Item = Id> {
        std::iter::successors(Some(id), |id| self[*id].parent).take(VALUE_DEPTH as usize + 2)
    }

    pub(super) fn origin(&self, id: Id) -> Origin {
        self[self.ancestry(id).last().unwrap_or(id)].origin
    }

    /// The keys and indices that lead to a node.
    pub(super) fn path(&self, id: Id) -> Vec<Node> {
        let keys = self.ancestry(id).filter_map(|id| match self[id].place {
            Place::Nowhere => None,
            Place::Item(index) => Some(Node::count(index)),
            Place::Key => Some(Node::string(&self[id].value)),
            Place::ValueOf(key) if self[key].tag == Tag::Int => {
                Some(Node::scalar(Tag::Int, &self[key].value))
            }
            Place::ValueOf(key) => Some(Node::string(&self[key].value)),
        });
        let mut keys: Vec<Node> = keys.collect();
        keys.reverse();
        keys
    }

    /// The path as messages give it. Source: `GetNicePath`.
    pub(super) fn nice_path(&self, id: Id) -> String {
        let mut text = String::new();
        for Node { tag, value, .. } in self.path(id) {
            if tag == Tag::Int || (!text.is_empty() && value.contains('.')) {
                text.extend(["[", &value, "]"]);
            } else {
                text.extend([if text.is_empty() { "" } else { "." }, &value]);
            }
        }
        text
    }

    /// What an alias stands for; any other node stands for itself.
    pub(super) fn resolve(&self, mut id: Id) -> Outcome<Id> {
        for _ in 0..VALUE_DEPTH {
            match self[id].kind {
                Kind::Alias(target) => id = target,
                _ => return Ok(id),
            }
        }
        fail("alias cycle detected")
    }

    /// The member with exactly this key.
    pub(super) fn member(&mut self, mapping: Id, key: &str) -> Outcome<Option<Member>> {
        let content = &self[mapping].content;
        let found = content.as_chunks::<2>().0.iter().find(|pair| *self[pair[0]].value == *key);
        let found = found.map(|pair| Member { key: pair[0], value: pair[1] });
        self.steps.take(1 + content.len() as u64 / 32)?;
        Ok(found)
    }

    pub(super) fn matches(&mut self, id: Id, pattern: &str) -> Outcome<bool> {
        let tries = if pattern.contains('*') { self[id].value.len() as u64 } else { 1 };
        self.steps.take(tries * pattern.len() as u64 / BYTES_PER_WORK)?;
        Ok(matches_wildcards(&self[id].value, pattern))
    }

    /// Gives a node the value of another. It keeps its comments, and its style if the type stays.
    /// Source: `UpdateFrom`.
    pub(super) fn assign(&mut self, target: Id, source: Id) -> Outcome<()> {
        if target == source {
            return Ok(());
        }
        let copy = self.copy(source)?;

        let was_empty = self[target].kind != Kind::Scalar && self[target].content.is_empty();
        if was_empty || self[target].plain_tag() != self[copy].plain_tag() {
            self[target].style = self[copy].style;
        }
        self.assign_attributes(target, copy);

        self[target].value = Arc::clone(&self[copy].value);
        let content = std::mem::take(&mut self[copy].content);
        self.set_content(target, &content);
        Ok(())
    }

    /// Source: `UpdateAttributesFrom`.
    pub(super) fn assign_attributes(&mut self, target: Id, source: Id) {
        let source = self[source].without_content();
        let target = &mut self[target];

        if target.kind != source.kind {
            target.kind = source.kind;
            target.content.clear();
            target.value = Arc::default();
        }
        if !target.tag.is_custom() {
            target.tag = source.tag.clone();
        }
        if target.style == Style::Default {
            target.style = source.style;
        }

        if let Some(new) = &source.notes {
            let Notes { head, line, foot, .. } = target.notes_mut();
            for (own, new) in [(head, &new.head), (line, &new.line), (foot, &new.foot)] {
                if !new.is_empty() {
                    own.clone_from(new);
                }
            }
        }
    }
}
