//! The parsed texts of a session. A story is read several times for each frame, and parsed once.

use std::sync::{Arc, Mutex, PoisonError};

use podlab_engine::SortedMap;
use podlab_scenario::markdown::Document;

/// A text that tells a time is new every second, so the cache is emptied when it has this many.
const DOCUMENTS_MAX: usize = 256;

#[derive(Default)]
pub(crate) struct Documents {
    pub(crate) trees: ByText<Arc<Document>>,
    /// Finding the place of a question parses the step's commands.
    pub(crate) question_places: ByText<Option<usize>>,
}

pub(crate) struct ByText<T>(Mutex<SortedMap<String, T>>);

impl<T> Default for ByText<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Clone> ByText<T> {
    pub(crate) fn get(&self, markdown: &str, work_out: impl FnOnce() -> T) -> T {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(value) = known.get(markdown) {
            return value.clone();
        }

        if known.len() >= DOCUMENTS_MAX {
            known.clear();
        }
        let value = work_out();
        known.insert(markdown.to_owned(), value.clone());
        value
    }
}
