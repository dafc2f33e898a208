//! The learning paths by which home can be ordered.

use podlab_scenario::learning_path::{self, LearningPath};

use crate::state::lesson_list::LessonList;

/// The tabs. `None` is the course. The paths lead through podlab's own lessons.
pub fn paths(list: &LessonList) -> impl Iterator<Item = Option<&'static LearningPath>> {
    [None]
        .into_iter()
        .chain(learning_path::all().iter().filter(|_| !list.course().is_own()).map(Some))
}

pub fn is_shown(list: &LessonList, path: Option<&LearningPath>) -> bool {
    path.map(|path| &path.name) == list.path.map(|path| &path.name)
}
