//! The rows of home: the lessons by track or along a path, with the exams and the attempt to go on
//! with.

use std::sync::Arc;

use podlab_scenario::Scenario;
use podlab_scenario::learning_path;
use podlab_scenario::learning_path::{LearningPath, Section};

use crate::state::lesson_list::LessonList;

pub(super) enum Row<'l> {
    /// With how many of the lessons below it are solved, and how many there are.
    Heading {
        title: Heading<'l>,
        solved: usize,
        count: usize,
    },
    /// The name of the lesson that was played last and is not finished.
    Continue(&'l str),
    Lesson(&'l Arc<Scenario>, Option<&'static Section>),
    Exam(&'static LearningPath),
    Night,
}

pub(super) enum Heading<'l> {
    Track(&'l str),
    Section(&'static Section),
}

impl Row<'_> {
    pub(super) fn is_selectable(&self) -> bool {
        !matches!(self, Self::Heading { .. })
    }
}

/// The rows along a path, or without one by track.
pub(super) fn rows<'l>(list: &'l LessonList, path: Option<&'static LearningPath>) -> Vec<Row<'l>> {
    match path {
        Some(path) => along_path(list, path),
        None => by_track(list),
    }
}

fn by_track(list: &LessonList) -> Vec<Row<'_>> {
    let mut rows = Vec::from_iter(list.last_unfinished().map(Row::Continue));
    for track in list.tracks() {
        let lessons = track.scenarios.iter().map(|index| &list.scenarios[*index]).collect();
        rows.extend(group(list, Heading::Track(track.name), lessons));
    }

    rows.push(Row::Heading { title: Heading::Track("practice"), solved: 0, count: 0 });
    let certificates = learning_path::all().iter().filter(|path| path.pass_mark.is_some());
    rows.extend(certificates.map(Row::Exam).chain([Row::Night]));
    rows
}

fn along_path<'l>(list: &'l LessonList, path: &'static LearningPath) -> Vec<Row<'l>> {
    // Only a path to a certificate has an exam.
    let mut rows = Vec::from_iter(path.pass_mark.map(|_| Row::Exam(path)));
    for section in &path.sections {
        let lessons = list.scenarios.iter().filter(|lesson| section.contains(lesson)).collect();
        rows.extend(group(list, Heading::Section(section), lessons));
    }
    rows
}

/// A heading and its lessons.
fn group<'l>(
    list: &LessonList,
    title: Heading<'l>,
    lessons: Vec<&'l Arc<Scenario>>,
) -> Vec<Row<'l>> {
    let section = match title {
        Heading::Section(section) => Some(section),
        Heading::Track(_) => None,
    };
    let solved = lessons.iter().filter(|lesson| list.is_solved(lesson.name())).count();

    let mut rows = vec![Row::Heading { title, solved, count: lessons.len() }];
    rows.extend(lessons.into_iter().map(|lesson| Row::Lesson(lesson, section)));
    rows
}
