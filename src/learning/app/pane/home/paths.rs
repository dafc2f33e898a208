//! The learning paths by which home can be ordered.

use podlab_scenario::learning_path::{self, LearningPath};

use crate::state::lesson_list::LessonList;

/// The tabs. `None` is the course.
pub fn paths() -> impl Iterator<Item = Option<&'static LearningPath>> {
    [None].into_iter().chain(learning_path::all().iter().map(Some))
}

pub fn is_shown(list: &LessonList, path: Option<&LearningPath>) -> bool {
    path.map(|path| &path.name) == list.path.map(|path| &path.name)
}
