//! The page's storage and network, as the app sees them. What the app writes here leaves with the
//! next response.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use podlab_classroom::connection::{Call, Reply, Transport};
use podlab_engine::Sort;
use podlab_session::attempt::AttemptStore;

/// A handle that the app holds as its store of attempts and as its transport.
#[derive(Clone, Default)]
pub(crate) struct Page(pub(crate) Rc<RefCell<PageState>>);

#[derive(Default)]
pub(crate) struct PageState {
    /// A copy of the stored attempts, by lesson. Browsers have room for one each.
    pub(crate) attempts: BTreeMap<String, String>,
    pub(crate) changed_attempts: BTreeMap<String, String>,
    /// The lesson that was played last.
    pub(crate) lesson: String,
    /// The text of the open attempt. Another tab may replace the stored one.
    open: String,
    pub(crate) changed_seat: Option<String>,
    pub(crate) calls: Vec<Call>,
    pub(crate) replies: VecDeque<Reply>,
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

    fn begin(&mut self, lesson: &str, _is_continued: bool) {
        lesson.clone_into(&mut self.0.borrow_mut().lesson);
    }

    fn replace(&mut self, text: &str) -> Result<(), String> {
        self.0.borrow_mut().open.clear();
        self.append(text)
    }

    fn append(&mut self, lines: &str) -> Result<(), String> {
        let state = &mut *self.0.borrow_mut();
        state.open += lines;
        state.attempts.insert(state.lesson.clone(), state.open.clone());
        state.changed_attempts.insert(state.lesson.clone(), state.open.clone());
        Ok(())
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
