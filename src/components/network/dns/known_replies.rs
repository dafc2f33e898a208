//! Replies that CoreDNS has already worked out from its Services. The default Corefile turns the
//! `cache` plugin off for these, and a load asks for the same names with every request.
//!
//! Unlike that cache, this cannot be observed: it is emptied whenever a reply could change.

use podlab_machine::cri::RecordType;

use super::query::{Query, Reply};

const REPLIES_MAX: usize = 32;

#[derive(Clone, Debug, Default)]
pub(super) struct KnownReplies(Vec<(RecordType, String, Reply)>);

impl KnownReplies {
    pub(super) fn get(&self, query: &Query) -> Option<&Reply> {
        for (record, name, reply) in &self.0 {
            if *record == query.record && *name == query.name {
                return Some(reply);
            }
        }
        None
    }

    pub(super) fn is_full(&self) -> bool {
        self.0.len() >= REPLIES_MAX
    }

    pub(super) fn insert(&mut self, query: &Query, reply: Reply) {
        self.0.push((query.record, query.name.clone(), reply));
    }

    pub(super) fn clear(&mut self) {
        self.0.clear();
    }
}
