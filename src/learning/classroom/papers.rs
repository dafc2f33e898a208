//! The text of an exam that one seat gets: one of its papers, with that seat's time limit.

use std::sync::{Arc, Mutex, PoisonError};

use serde::{Deserialize, Serialize};

use podlab_engine::{SimDuration, SortedMap};
use podlab_scenario::{Scenario, paper};

use super::class::{Class, SeatAttempt};
use super::handout::ClassLesson;

/// The same tasks with other names and numbers. They are stored, since another release may draw
/// them differently.
#[derive(Clone, Serialize, Deserialize)]
pub struct Papers {
    /// The text of the exam in the programme.
    exam: Arc<str>,
    texts: Vec<Arc<str>>,
}

/// The texts that have been loaded. Many seats share each.
#[derive(Default)]
pub(super) struct LoadedPapers(Mutex<SortedMap<PaperKey, Arc<ClassLesson>>>);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct PaperKey {
    lesson: usize,
    paper: Option<usize>,
    extra_seconds: u64,
}

impl Papers {
    /// `None` if the lesson is the same for everybody.
    #[must_use]
    pub fn make(lesson: &ClassLesson) -> Option<Self> {
        let source = paper::Source::of(&lesson.scenario)?;
        let texts = (0..source.count()).map(|number| source.text(number).into()).collect();
        Some(Self { exam: Arc::clone(&lesson.scenario.text), texts })
    }

    #[must_use]
    pub fn of<'c>(class: &'c Class, exam: &Scenario) -> Option<&'c Self> {
        class.arrangements.papers.iter().find(|papers| papers.exam == exam.text)
    }

    #[must_use]
    pub fn count(&self) -> usize {
        self.texts.len()
    }
}

/// The lesson as it is played in this attempt. `None` if its stored text is damaged.
#[must_use]
pub(crate) fn lesson_of(class: &Class, attempt: &SeatAttempt) -> Option<Arc<ClassLesson>> {
    let lesson = &class.lessons[attempt.lesson];
    let key = attempt.sitting.as_ref().map(|sitting| PaperKey {
        lesson: attempt.lesson,
        paper: sitting.paper,
        extra_seconds: sitting.extra_seconds,
    });
    let Some(key) = key.filter(|key| key.paper.is_some() || key.extra_seconds > 0) else {
        return Some(Arc::clone(lesson));
    };

    let mut loaded = class.loaded_papers.0.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = loaded.get(&key) {
        return Some(Arc::clone(known));
    }

    let text = match key.paper {
        Some(number) => Papers::of(class, &lesson.scenario)?.texts.get(number)?,
        None => &lesson.scenario.text,
    };
    let text = paper::with_extra_time(text, SimDuration::from_secs(key.extra_seconds))?;
    let own = Arc::new(ClassLesson::try_from(text).ok()?);
    loaded.insert(key, Arc::clone(&own));
    Some(own)
}

/// The place that an option of the attempt's paper has in the exam of the programme.
#[must_use]
pub fn common_option(class: &Class, attempt: &SeatAttempt, step: usize, option: usize) -> usize {
    let moved = || {
        let own = lesson_of(class, attempt)?;
        let [own, common] = [&own, &class.lessons[attempt.lesson]]
            .map(|lesson| lesson.scenario.spec().steps.get(step)?.predict.as_ref());
        let (own, common) = (&own?.options, &common?.options);

        // A paper either has the same options in another order, or other words in the same places.
        let is_shuffled = own.iter().all(|mine| common.iter().any(|other| other.say == mine.say));
        let chosen = own.get(option).map(|choice| &choice.say);
        common.iter().position(|other| is_shuffled && Some(&other.say) == chosen)
    };
    moved().unwrap_or(option)
}

impl Class {
    /// Servers that start together may each bring the papers.
    pub(super) fn add_papers(&mut self, papers: Papers) {
        if self.arrangements.papers.iter().all(|known| known.exam != papers.exam) {
            self.arrangements.papers.push(papers);
        }
    }
}
