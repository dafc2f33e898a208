//! The line numbers of `[[ ]]`, `(( ))`, `( )`, `case` and redirected compound commands, for
//! `$LINENO` and for messages.
//!
//! The syntax tree is public and has no place for them, so they are kept beside it.

use std::collections::BTreeMap;
use std::sync::{Arc, Weak};

use crate::ast::Compound;

/// The line of one command.
#[derive(Clone, Debug)]
pub(crate) struct CompoundLine {
    /// While this exists, no other command gets the same address.
    pub(crate) node: Weak<Compound>,
    pub(crate) line: usize,
    pub(crate) last_line: usize,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct CompoundLines {
    /// Only for looking up: nothing may depend on the order of addresses.
    by_address: Arc<BTreeMap<usize, CompoundLine>>,
    /// How many were left when those of dropped commands were last removed.
    kept: usize,
}

impl CompoundLines {
    pub(crate) fn extend(&mut self, lines: Vec<CompoundLine>) {
        if lines.is_empty() {
            return;
        }

        let known = Arc::make_mut(&mut self.by_address);
        if known.len() > 2 * self.kept {
            known.retain(|_, entry| entry.node.strong_count() > 0);
            self.kept = known.len();
        }
        known.extend(lines.into_iter().map(|entry| (entry.node.as_ptr().addr(), entry)));
    }

    pub(crate) fn of(&self, node: &Arc<Compound>) -> Option<usize> {
        self.by_address.get(&Arc::as_ptr(node).addr()).map(|entry| entry.line)
    }

    pub(crate) fn last_of(&self, node: &Arc<Compound>) -> Option<usize> {
        self.by_address.get(&Arc::as_ptr(node).addr()).map(|entry| entry.last_line)
    }
}
