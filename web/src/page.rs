//! The page's storage and network, as the app sees them. What the app writes here leaves with the
//! next response.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use podlab_classroom::connection::{Call, Reply, Transport};
use podlab_engine::Sort;
use podlab_session::attempt::{AttemptStore, WorkWatch, last_work};

/// A handle that the app holds as its store of attempts and as its transport.
#[derive(Clone, Default)]
pub(crate) struct Page(pub(crate) Rc<RefCell<PageState>>);

#[derive(Default)]
pub(crate) struct PageState {
    /// A copy of the stored attempts, by lesson. Browsers have room for one each.
    pub(crate) attempts: BTreeMap<String, String>,
    pub(crate) changed_attempts: BTreeMap<String, String>,
    /// The stored attempts that the next response replaces, and that have to be kept elsewhere.
    pub(crate) replaced_attempts: BTreeMap<String, String>,
    /// The lesson that was played last.
    pub(crate) lesson: String,
    /// The text of the open attempt. Another tab may replace the stored one.
    open: String,
    is_continued: bool,
    work: WorkWatch,
    pub(crate) changed_seat: Option<String>,
    pub(crate) calls: Vec<Call>,
    pub(crate) replies: VecDeque<Reply>,
}

impl Page {
    /// A store that has these attempts, of which the one under `last` was played last.
    pub(crate) fn store_of(
        &self,
        attempts: BTreeMap<String, String>,
        last: Option<String>,
    ) -> Box<dyn AttemptStore> {
        let state = &mut *self.0.borrow_mut();
        state.attempts = attempts;
        state.lesson = last.unwrap_or_default();
        Box::new(self.clone())
    }

    pub(crate) fn transport(&self) -> Box<dyn Transport> {
        Box::new(self.clone())
    }
}

impl AttemptStore for Page {
    fn lessons(&self) -> Vec<String> {
        let state = self.0.borrow();
        let mut lessons: Vec<String> = state.attempts.keys().cloned().collect();
        // The lesson that was played last comes first.
        lessons.stable_sort_by_key(|lesson| *lesson != state.lesson);
        lessons
    }

    fn latest(&self, lesson: &str) -> Result<Option<String>, String> {
        Ok(self.0.borrow().attempts.get(lesson).cloned())
    }

    fn begin(&mut self, lesson: &str, is_continued: bool) {
        let state = &mut *self.0.borrow_mut();
        lesson.clone_into(&mut state.lesson);
        state.open.clear();
        state.is_continued = is_continued;
        state.work = WorkWatch::default();
    }

    fn replace(&mut self, text: &str) -> Result<(), String> {
        let state = &mut *self.0.borrow_mut();
        let is_work = state.work.on_replace(text);
        state.store(text.to_owned(), is_work);
        Ok(())
    }

    fn append(&mut self, lines: &str) -> Result<(), String> {
        let state = &mut *self.0.borrow_mut();
        let is_work = state.work.on_append(lines);
        state.store(state.open.clone() + lines, is_work);
        Ok(())
    }
}

impl PageState {
    fn store(&mut self, text: String, is_work: bool) {
        let before = std::mem::replace(&mut self.open, text);
        let is_first = before.is_empty();

        if let Some(stored) = self.attempts.get(&self.lesson).filter(|stored| **stored != before) {
            let is_kept = if is_first {
                // Starting over with the same podlab, text and seed is the learner's own wish.
                !self.is_continued && stored.lines().next() != self.open.lines().next()
            } else {
                // Another tab has stored its copy. If it has other work, it stays the latest
                // attempt until the learner works in this tab again.
                let has_other_work = last_work(stored) != last_work(&before);
                if has_other_work && !is_work {
                    return;
                }
                has_other_work
            };

            if is_kept && last_work(stored).is_some() {
                self.replaced_attempts.insert(self.lesson.clone(), stored.clone());
            }
        }

        self.attempts.insert(self.lesson.clone(), self.open.clone());
        self.changed_attempts.insert(self.lesson.clone(), self.open.clone());
    }
}

impl Transport for Page {
    fn send(&mut self, call: Call) {
        self.0.borrow_mut().calls.push(call);
    }

    fn receive(&mut self) -> Option<Reply> {
        self.0.borrow_mut().replies.pop_front()
    }
}
