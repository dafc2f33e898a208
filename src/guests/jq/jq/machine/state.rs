//! The parts of the machine's state. Lists are linked and shared, so that a fork copies nothing.

use std::sync::Arc;

use crate::jq::program::NodeId;
use crate::json::{Array, Value};

/// A value on its way through a filter.
#[derive(Clone, Default)]
pub(super) struct Item {
    pub(super) value: Value,
    pub(super) trail: Tracking,
}

/// `Some` inside `path(…)` and on the left of an assignment.
pub(super) type Tracking = Option<Arc<Trail>>;

/// The path that has been walked, and the value at its end. If an item's value is another one, it
/// was computed, and has no path.
pub(super) struct Trail {
    pub(super) keys: Vec<Value>,
    pub(super) end: Value,
}

impl From<Value> for Item {
    fn from(value: Value) -> Self {
        Self { value, trail: None }
    }
}

impl Item {
    pub(super) fn has_left_trail(&self) -> bool {
        self.trail.as_ref().is_some_and(|trail| !trail.end.is_same(&self.value))
    }

    /// The item for a value that lies at `keys` within this one.
    pub(super) fn descend(&self, keys: &[Value], value: Value) -> Self {
        let trail = self.trail.as_ref().map(|trail| {
            Arc::new(Trail { keys: [&trail.keys, keys].concat(), end: value.clone() })
        });
        Self { value, trail }
    }
}

/// The variables and arguments that are visible, innermost first.
#[derive(Clone, Default)]
pub(super) struct Scope(pub(super) Option<Arc<Binding>>);

pub(super) struct Binding {
    pub(super) bound: Bound,
    pub(super) outer: Scope,
}

#[derive(Clone)]
pub(super) enum Bound {
    Value(Value),
    Argument(Closure),
}

/// A node, with the scope in which it was written.
#[derive(Clone)]
pub(super) struct Closure {
    pub(super) node: NodeId,
    pub(super) scope: Scope,
}

impl Scope {
    pub(super) fn with(self, bound: Bound) -> Self {
        Self(Some(Arc::new(Binding { bound, outer: self })))
    }

    pub(super) fn close(&self, node: NodeId) -> Closure {
        Closure { node, scope: self.clone() }
    }

    pub(super) fn outer(&self, hops: usize) -> &Self {
        (0..hops).fold(self, |scope, _| &scope.innermost().outer)
    }

    fn innermost(&self) -> &Binding {
        self.0.as_ref().expect("the parser has counted the bindings")
    }

    pub(super) fn value(&self, hops: usize) -> Value {
        match &self.outer(hops).innermost().bound {
            Bound::Value(value) => value.clone(),
            Bound::Argument(_) => unreachable!("the parser found a variable here"),
        }
    }

    pub(super) fn argument(&self, hops: usize) -> Closure {
        match &self.outer(hops).innermost().bound {
            Bound::Argument(closure) => closure.clone(),
            Bound::Value(_) => unreachable!("the parser found a parameter here"),
        }
    }
}

/// Frees a long list without recursion.
impl Drop for Scope {
    fn drop(&mut self) {
        let mut next = self.0.take();
        let mut later = Vec::new();
        while let Some(shared) = next.take().or_else(|| later.pop()) {
            if let Some(mut binding) = Arc::into_inner(shared) {
                next = binding.outer.0.take();
                if let Bound::Argument(closure) = &mut binding.bound {
                    later.extend(closure.scope.0.take());
                }
            }
        }
    }
}

/// The position of a [`Fork`], or the number of forks at some moment.
pub(super) type ForkIndex = usize;

/// A node that waits for a part of itself, with its input.
#[derive(Clone)]
pub(super) struct Waiting {
    pub(super) at: Closure,
    pub(super) input: Item,
}

/// A node that binds variables and waits for their values. For a fold, `state` is its fork.
#[derive(Clone)]
pub(super) struct Binder {
    pub(super) waiting: Waiting,
    pub(super) state: ForkIndex,
}

/// What to do with an output.
#[derive(Clone)]
pub(super) enum Frame {
    /// Makes it the input of this.
    Pipe(Closure),
    /// It is the condition of an `if`, the key of an index, or the start of a fold.
    FirstPart(Waiting),
    /// It is the argument before these, which are in reverse.
    Argument(Waiting, Vec<Value>),
    Index {
        key: Value,
        is_optional: bool,
    },
    Collect(ForkIndex),
    Alternative(ForkIndex),
    /// Passes it on. Catches errors, and drops the forks that were made since.
    Try {
        handler: Closure,
        forks: ForkIndex,
        trail: Tracking,
    },
    Label {
        thrown: Value,
        forks: ForkIndex,
    },
    /// It is to be matched with the patterns.
    Source(Binder),
    /// It holds the parts that the pattern with this index names.
    Parts(Binder, usize),
    /// Passes it on. After an error, matches `source` with the pattern at `next`.
    NextPattern {
        binder: Binder,
        source: Value,
        next: usize,
        forks: ForkIndex,
    },
    /// It is the new state of a fold.
    Folded {
        state: ForkIndex,
        extract: Option<Closure>,
    },
    PathEnd(Tracking),
    /// It is a path whose value is to be updated.
    UpdatePath {
        state: ForkIndex,
        update: Closure,
    },
    /// It is the new value at the path in the [`Fork::Unchanged`] at this place.
    Updated(ForkIndex),
}

/// The frames that an output passes, first on top.
#[derive(Clone, Default)]
pub(super) struct Stack(pub(super) Option<Arc<Link>>);

#[derive(Clone)]
pub(super) struct Link {
    pub(super) frame: Frame,
    pub(super) below: Stack,
    depth: usize,
}

impl Stack {
    pub(super) fn depth(&self) -> usize {
        self.0.as_ref().map_or(0, |link| link.depth)
    }

    pub(super) fn push(&mut self, frame: Frame) {
        let below = std::mem::take(self);
        self.0 = Some(Arc::new(Link { frame, depth: below.depth() + 1, below }));
    }

    /// Moves the frame out unless a fork shares it, so that its values can be changed in place.
    pub(super) fn pop(&mut self) -> Option<Frame> {
        let link = Arc::unwrap_or_clone(self.0.take()?);
        *self = link.below;
        Some(link.frame)
    }
}

/// Frees a long list without recursion.
impl Drop for Stack {
    fn drop(&mut self) {
        while let Some(mut link) = self.0.take().and_then(Arc::into_inner) {
            self.0 = link.below.0.take();
        }
    }
}

/// What to do when everything after it has no more outputs. Forks also hold all mutable state.
#[derive(Clone)]
pub(super) enum Fork {
    Run(Waiting),
    Iterate {
        container: Item,
        next: usize,
    },
    Range {
        next: f64,
        end: f64,
        trail: Tracking,
    },
    Collected {
        items: Array,
        trail: Tracking,
    },
    /// The right side of `//`, until the left one has given something true.
    Otherwise(Option<Waiting>),
    /// `reduce` gives its state in the end, `foreach` does not.
    Fold {
        state: Item,
        is_output: bool,
    },
    Update {
        state: Item,
        deleted: Array,
    },
    /// An update has given nothing, which deletes the path from the fork at `state`.
    Unchanged {
        state: ForkIndex,
        path: Value,
    },
}

#[derive(Clone)]
pub(super) struct Choice {
    pub(super) fork: Fork,
    pub(super) stack: Stack,
}
