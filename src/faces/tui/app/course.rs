//! Opens an author's course in the app, and keeps its attempts apart from others.

use std::sync::Arc;

use podlab_app::state::attempt_key::CourseKeys;
use podlab_app::state::attempts::FindFile;
use podlab_scenario::course::Course;
use podlab_scenario::{Language, Scenario};

use super::App;

/// Home, the reference and the review are those of this course from now on. Where there are no
/// folders, a course is known by its title.
pub fn open(app: &mut App, course: &'static Course, lessons: Vec<Arc<Scenario>>) {
    let keys = CourseKeys::new(course.title.get(Language::English), &lessons);
    app.ui.lesson_list.open_course(course, lessons);
    keep_attempts_under(app, keys);
}

pub fn keep_attempts_under(app: &mut App, keys: CourseKeys) {
    app.ui.attempts.set_course(keys, &mut app.ui.lesson_list);
    app.ui.renew_home();
    app.ui.is_dirty = true;
}

/// Lets the app name the file of an attempt that it passes over.
pub fn name_attempts_with(app: &mut App, find_file: Box<FindFile>) {
    app.ui.attempts.find_file = Some(find_file);
}
