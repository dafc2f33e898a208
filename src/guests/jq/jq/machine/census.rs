//! Counts the memory that a machine holds.
//!
//! Values know their size, so only the frames, forks and scopes are walked. A value that is held
//! in several places counts once, but a part of it that is also held alone counts again.

use std::sync::Arc;

use indexmap::IndexSet;

use super::state::{Bound, Fork, Frame, Item, Scope, Stack, Tracking, Waiting};
use super::{LINK_BYTES, Machine, Next};
use crate::json::Value;

#[derive(Default)]
pub(super) struct Census {
    pub(super) bytes: u64,
    pub(super) work: u64,
    /// The addresses of what has been counted. They are never put in order.
    seen: IndexSet<usize, foldhash::fast::FixedState>,
}

pub(super) fn take(machine: &Machine) -> Census {
    let mut census = Census::default();

    match &machine.next {
        Next::Enter(closure, item) => {
            census.scope(&closure.scope);
            census.item(item);
        }
        Next::Deliver(item) | Next::Await(_, item) => census.item(item),
        Next::Unwind(value) => census.value(value),
        Next::Backtrack => {}
    }

    census.stack(&machine.stack);
    for choice in &machine.choices {
        census.bytes += LINK_BYTES;
        census.fork(&choice.fork);
        census.stack(&choice.stack);
    }
    census
}

impl Census {
    /// Counts the bytes at an address, and tells whether they are new.
    fn count(&mut self, address: usize, bytes: u64) -> bool {
        self.work += 1;
        let is_new = self.seen.insert(address);
        if is_new {
            self.bytes += bytes;
        }
        is_new
    }

    fn value(&mut self, value: &Value) {
        if let Some(address) = value.address() {
            self.count(address, value.bytes());
        }
    }

    fn trail(&mut self, trail: &Tracking) {
        if let Some(trail) = trail
            && self.count(Arc::as_ptr(trail).addr(), LINK_BYTES + 16 * trail.keys.len() as u64)
        {
            self.value(&trail.end);
            for key in &trail.keys {
                self.value(key);
            }
        }
    }

    fn item(&mut self, item: &Item) {
        self.value(&item.value);
        self.trail(&item.trail);
    }

    fn waiting(&mut self, waiting: &Waiting) {
        self.scope(&waiting.at.scope);
        self.item(&waiting.input);
    }

    fn scope(&mut self, scope: &Scope) {
        let mut unseen = vec![scope];
        while let Some(scope) = unseen.pop() {
            if let Some(binding) = &scope.0
                && self.count(Arc::as_ptr(binding).addr(), LINK_BYTES)
            {
                unseen.push(&binding.outer);
                match &binding.bound {
                    Bound::Value(value) => self.value(value),
                    Bound::Argument(closure) => unseen.push(&closure.scope),
                }
            }
        }
    }

    fn stack(&mut self, mut stack: &Stack) {
        while let Some(link) = &stack.0
            && self.count(Arc::as_ptr(link).addr(), LINK_BYTES)
        {
            self.frame(&link.frame);
            stack = &link.below;
        }
    }

    fn frame(&mut self, frame: &Frame) {
        match frame {
            Frame::Pipe(closure)
            | Frame::Try { handler: closure, .. }
            | Frame::Folded { extract: Some(closure), .. }
            | Frame::UpdatePath { update: closure, .. } => self.scope(&closure.scope),
            Frame::FirstPart(waiting) => self.waiting(waiting),
            Frame::Argument(waiting, values) => {
                self.waiting(waiting);
                self.bytes += 16 * values.len() as u64;
                for value in values {
                    self.value(value);
                }
            }
            Frame::Source(binder) | Frame::Parts(binder, _) => self.waiting(&binder.waiting),
            Frame::NextPattern { binder, source, .. } => {
                self.waiting(&binder.waiting);
                self.value(source);
            }
            Frame::Index { key: value, .. } | Frame::Label { thrown: value, .. } => {
                self.value(value)
            }
            Frame::PathEnd(trail) => self.trail(trail),
            Frame::Collect(_)
            | Frame::Alternative(_)
            | Frame::Folded { .. }
            | Frame::Updated(_) => {}
        }
    }

    fn fork(&mut self, fork: &Fork) {
        match fork {
            Fork::Run(waiting) | Fork::Otherwise(Some(waiting)) => self.waiting(waiting),
            Fork::Iterate { container: item, .. } | Fork::Fold { state: item, .. } => {
                self.item(item)
            }
            Fork::Collected { items, .. } => self.bytes += items.bytes(),
            Fork::Update { state, deleted } => {
                self.item(state);
                self.bytes += deleted.bytes();
            }
            Fork::Unchanged { path, .. } => self.value(path),
            Fork::Range { trail, .. } => self.trail(trail),
            Fork::Otherwise(None) => {}
        }
    }
}
