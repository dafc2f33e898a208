//! The author's course that a class is given, and how it reaches the seats and the teacher.

use serde::{Deserialize, Serialize};

use podlab_scenario::LoadError;
use podlab_scenario::course::{Course, Reader};

use super::class::Class;
use super::recovery::Stamp;

/// Each text is a `course.yaml` that names no other file.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ClassCourse {
    for_teacher: String,
    for_seats: String,
}

/// The last text that a client has got, and what it says.
pub(super) struct Received {
    text: String,
    course: Result<&'static Course, LoadError>,
}

impl ClassCourse {
    #[must_use]
    pub fn of(course: &Course) -> Option<Self> {
        Some(Self {
            for_teacher: course.text_for(Reader::Trainer)?,
            for_seats: course.text_for(Reader::Seat)?,
        })
    }
}

impl Class {
    pub(super) fn put_course(&mut self, course: ClassCourse) {
        self.arrangements.course = Some(course);
        self.announce_programme();
    }
}

/// The course is sent whenever the programme is.
pub fn stamp(stamp: &mut Stamp, class: &Class, reader: Reader) {
    let course = class.arrangements.course.as_ref().filter(|_| stamp.programme.is_some());
    stamp.course = course
        .map(|it| if reader == Reader::Trainer { &it.for_teacher } else { &it.for_seats })
        .cloned();
}

impl Received {
    pub(super) fn update(slot: &mut Option<Self>, stamp: &Stamp) {
        if let Some(text) = &stamp.course
            && slot.as_ref().is_none_or(|last| last.text != *text)
        {
            *slot = Some(Self { text: text.clone(), course: Course::from_text(text) });
        }
    }

    /// The lessons can be played without a course that this podlab cannot read.
    pub(super) fn course(&self) -> Option<&'static Course> {
        self.course.as_ref().ok().copied()
    }
}
