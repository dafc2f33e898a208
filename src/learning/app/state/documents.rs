//! The parsed texts of a session. A story is read several times for each frame, and parsed once.

use std::sync::{Arc, Mutex, PoisonError};

use podlab_engine::SortedMap;
use podlab_scenario::markdown::Document;

/// A text that tells a time is new every second, so the cache is emptied when it has this many.
const DOCUMENTS_MAX: usize = 256;

#[derive(Default)]
pub(crate) struct Documents(Mutex<SortedMap<String, Arc<Document>>>);

impl Documents {
    pub(crate) fn get(&self, markdown: &str) -> Arc<Document> {
        let mut parsed = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(document) = parsed.get(markdown) {
            return Arc::clone(document);
        }

        if parsed.len() >= DOCUMENTS_MAX {
            parsed.clear();
        }
        let document = Arc::new(Document::parse(markdown));
        parsed.insert(markdown.to_owned(), Arc::clone(&document));
        document
    }
}
