//! The rows of home: the lessons by track or along a path, with the exams and the attempt to go on
//! with.

use std::sync::Arc;

use podlab_scenario::Scenario;
use podlab_scenario::learning_path::{LearningPath, Section};

use crate::state::lesson_list::LessonList;

pub(super) enum Row<'l> {
    /// A heading, the number of its solved lessons, and the number of all.
    Heading(Heading<'l>, usize, usize),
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
        !matches!(self, Self::Heading(..))
    }
}

/// Without a path, by track.
pub(super) fn rows<'l>(list: &'l LessonList, path: Option<&'static LearningPath>) -> Vec<Row<'l>> {
    let group = |heading, lessons: Vec<&'l Arc<Scenario>>, section| {
        let solved = lessons.iter().filter(|lesson| list.is_solved(lesson.name())).count();
        let heading = Row::Heading(heading, solved, lessons.len());
        [heading]
            .into_iter()
            .chain(lessons.into_iter().map(move |lesson| Row::Lesson(lesson, section)))
    };

    let Some(path) = path else {
        let mut rows: Vec<Row<'l>> =
            list.last_unfinished().map(Row::Continue).into_iter().collect();
        for track in list.tracks() {
            rows.extend(group(
                Heading::Track(track.name),
                track.scenarios.iter().map(|index| &list.scenarios[*index]).collect(),
                None,
            ));
        }

        rows.push(Row::Heading(Heading::Track("practice"), 0, 0));
        let certificates =
            podlab_scenario::learning_path::all().iter().filter(|path| path.pass_mark.is_some());
        rows.extend(certificates.map(Row::Exam).chain([Row::Night]));
        return rows;
    };

    // Only a path to a certificate has an exam.
    let mut rows: Vec<Row<'l>> = path.pass_mark.map(|_| Row::Exam(path)).into_iter().collect();
    for section in &path.sections {
        let lessons = list.scenarios.iter().filter(|lesson| section.contains(lesson)).collect();
        rows.extend(group(Heading::Section(section), lessons, Some(section)));
    }
    rows
}
