//! A compiled filter: a tree in which names are resolved and sugar is gone.
//!
//! Each node takes one input and gives any number of outputs. Nodes refer to each other by index,
//! so that a suspended [machine](super::machine) needs no pointers into the tree.

use super::builtins::Operation;
use crate::json::Value;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct NodeId(pub(super) usize);

#[derive(Debug)]
pub(super) struct Program {
    pub(super) nodes: Vec<Node>,
    pub(super) main: NodeId,
}

impl std::ops::Index<NodeId> for Program {
    type Output = Node;

    fn index(&self, id: NodeId) -> &Node {
        &self.nodes[id.0]
    }
}

#[derive(Clone, Debug)]
pub(super) enum Node {
    Identity,
    Empty,
    Constant(Value),
    /// The value that was bound so many bindings ago.
    Variable(usize),
    /// Runs the argument that was bound so many bindings ago.
    Parameter(usize),
    /// `hops` bindings have been made since the function was defined; a builtin sees none at all.
    Call {
        body: NodeId,
        hops: Option<usize>,
        args: Vec<NodeId>,
    },
    /// Runs the operation for every combination of arguments. The last one varies slowest.
    Apply {
        operation: Operation,
        args: Vec<NodeId>,
    },
    Pipe(NodeId, NodeId),
    Comma(NodeId, NodeId),
    Index {
        target: NodeId,
        key: NodeId,
        is_optional: bool,
    },
    Iterate {
        is_optional: bool,
    },
    Collect(NodeId),
    If {
        condition: NodeId,
        then: NodeId,
        otherwise: NodeId,
    },
    /// `//`
    Alternative(NodeId, NodeId),
    Try {
        body: NodeId,
        handler: NodeId,
    },
    /// Binds a value that `break` throws, and catches it.
    Label(NodeId),
    /// `source as patterns | body`
    Bind {
        source: NodeId,
        patterns: Patterns,
        body: NodeId,
    },
    /// `foreach`, or without `extract`, `reduce`.
    Fold {
        source: NodeId,
        patterns: Patterns,
        init: NodeId,
        update: NodeId,
        extract: Option<NodeId>,
    },
    Path(NodeId),
    /// `paths |= update`
    Update {
        paths: NodeId,
        update: NodeId,
    },
}

#[derive(Clone, Debug)]
pub(super) enum Patterns {
    /// Just `$name`.
    Variable,
    /// Each alternative of `?//` binds all variables; those that it lacks are null.
    Destructure { variables: usize, alternatives: Vec<Pattern> },
}

#[derive(Clone, Debug)]
pub(super) struct Pattern {
    /// Gives an array of the parts of its input that the pattern names.
    pub(super) parts: NodeId,
    /// The variable that receives each part.
    pub(super) variables: Vec<usize>,
}
