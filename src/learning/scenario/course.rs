//! The course in `assets/course.yaml`: its concepts, and its lessons by chapter.

use std::sync::LazyLock;

use serde::Deserialize;

use super::load::decode_asset;
use super::text::Text;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Course {
    pub concepts: Vec<Concept>,
    pub chapters: Vec<Chapter>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Concept {
    pub name: String,
    pub title: Text,
    /// The concepts that have to be taught first.
    #[serde(default)]
    pub needs: Vec<String>,
    /// The English words that mean nothing to a learner who was not taught it.
    #[serde(default)]
    pub terms: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    pub title: Text,
    /// What one does in it, in a sentence.
    pub about: Text,
    /// The names of the lessons that everybody is to play.
    #[serde(default)]
    pub lessons: Vec<String>,
    #[serde(default)]
    pub extras: Vec<String>,
}

impl Course {
    #[must_use]
    pub fn get() -> &'static Self {
        static COURSE: LazyLock<Course> =
            LazyLock::new(|| decode_asset(include_str!("../../../assets/course.yaml")));
        &COURSE
    }

    #[must_use]
    pub fn concept(&self, name: &str) -> Option<&Concept> {
        self.concepts.iter().find(|concept| concept.name == name)
    }

    /// The names of all lessons in their order, with the extras.
    pub fn lessons(&self) -> impl Iterator<Item = &str> {
        let chapters = self.chapters.iter();
        chapters.flat_map(|it| it.lessons.iter().chain(&it.extras)).map(String::as_str)
    }

    #[must_use]
    pub fn is_extra(&self, lesson: &str) -> bool {
        self.chapters.iter().flat_map(|chapter| &chapter.extras).any(|extra| extra == lesson)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog;
    use crate::teaching::Teaching;

    #[test]
    fn the_course_has_every_lesson_once() {
        assert_eq!(catalog::all().unwrap().len(), catalog::FILES.len());
    }

    #[test]
    fn each_concept_is_taught_once_and_after_those_that_it_needs() {
        let course = Course::get();
        let mut taught: Vec<&str> = Vec::new();
        for lesson in catalog::all().unwrap() {
            for name in &Teaching::of(&lesson).teaches {
                let concept = course.concept(name).unwrap();
                assert!(!taught.contains(&name.as_str()), "{name}");
                assert!(concept.needs.iter().all(|need| taught.contains(&need.as_str())), "{name}");
                taught.push(&concept.name);
            }
        }
        assert_eq!(taught.len(), course.concepts.len());
    }
}
