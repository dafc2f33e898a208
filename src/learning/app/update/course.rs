//! Opens an author's course in the app, and keeps its attempts apart from others.

use std::rc::Rc;
use std::sync::Arc;

use podlab_scenario::course::Course;
use podlab_scenario::{Language, Scenario};

use crate::model::App;
use crate::state::attempt_key::CourseKeys;
use crate::state::attempts::FindFile;
use crate::state::scenario_folder::ScenarioFolder;

/// Home, the reference and the review are those of this course from now on. Where there are no
/// folders, a course is known by its title.
pub fn open(app: &mut App, course: &'static Course, lessons: Vec<Arc<Scenario>>) {
    let keys = CourseKeys::new(course.title.get(Language::English), &lessons);
    app.lesson_list.open_course(course, lessons);
    keep_attempts_under(app, keys);
}

pub fn keep_attempts_under(app: &mut App, keys: CourseKeys) {
    app.attempts.set_course(keys, &mut app.lesson_list);
    app.renew_home();
    app.is_dirty = true;
}

/// Lets the app name the file of an attempt that it passes over.
pub fn name_attempts_with(app: &mut App, find_file: Box<FindFile>) {
    app.attempts.find_file = Some(find_file);
}

/// Home lists the scenario files of this folder from now on.
pub fn list_scenarios_of(app: &mut App, folder: Rc<dyn ScenarioFolder>) {
    app.scenario_folder = Some(folder);
    app.renew_home();
}
