//! The learner's history with its store, and the clock that dates it.

use std::cell::RefCell;
use std::rc::Rc;

use podlab_scenario::course::Course;
use podlab_session::review::{Log, LogStore, Standing};
use podlab_session::{Lesson, Progress};

/// Tells the seconds since 1970.
pub type Clock = Box<dyn Fn() -> u64>;

/// Without a clock nothing is recorded, and nothing is ever due.
#[derive(Default)]
pub struct Review {
    pub log: Log,
    pub clock: Option<Clock>,
    pub store: Option<Box<dyn LogStore>>,
    /// An author's course, whose cards come up in place of all of podlab's.
    course: Option<&'static Course>,
    cache: RefCell<Option<Cached>>,
}

/// Home asks for the standing in every frame.
struct Cached {
    log_size: usize,
    minute: u64,
    standing: Rc<Standing>,
}

impl Review {
    pub(crate) fn course(&self) -> &'static Course {
        self.course.unwrap_or_else(Course::get)
    }

    pub(crate) fn set_course(&mut self, course: &'static Course) {
        self.course = Some(course);
        self.cache.take();
    }

    fn now(&self) -> Option<u64> {
        self.clock.as_ref().map(|clock| clock())
    }

    pub fn standing(&self) -> Rc<Standing> {
        let now = self.now().unwrap_or(0);
        let (log_size, minute) = (self.log.size(), now / 60);

        let mut cache = self.cache.borrow_mut();
        cache.take_if(|cached| (cached.log_size, cached.minute) != (log_size, minute));
        let fresh = || Cached {
            log_size,
            minute,
            standing: Rc::new(Standing::of(self.course(), &self.log, now)),
        };
        Rc::clone(&cache.get_or_insert_with(fresh).standing)
    }

    /// The seed of the next card. Each answer changes it, and so does the day.
    pub(crate) fn next_seed(&self) -> u64 {
        let days = self.now().unwrap_or(0) / 86_400;
        days * 10_000 + self.log.size() as u64
    }

    pub(crate) fn record(&mut self, lesson: &Lesson) {
        if let Some(now) = self.now() {
            self.log.record(lesson, now);
        }
    }

    /// Adds the solved lessons that an older podlab has stored without a date.
    pub(crate) fn migrate(&mut self, progress: &Progress) {
        if let Some(now) = self.now() {
            self.log.migrate(progress, now);
        }
    }

    /// Saves the history, and takes up what another podlab has saved in the meantime.
    pub(crate) fn merge_and_save(&mut self) -> Result<(), String> {
        if let Some(store) = &self.store {
            self.log = store.merge(&self.log)?;
        }
        Ok(())
    }
}
