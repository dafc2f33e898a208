//! A course: its title, its lessons by chapter, its concepts, terms and cards.
//!
//! podlab's own is `assets/course.yaml`. An author's has the same format, and adds to the concepts,
//! terms and cards of that one.
//!
//! Reading order: this file, `file`, `own`, `check`.

mod check;
pub(crate) mod file;
mod own;

use std::sync::LazyLock;

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use super::draw::card::Card;
use super::failure::Failure;
use super::format::{ApiVersion, Image};
use super::glossary::Glossary;
use super::text::Text;

pub use check::lint;
use file::CourseFile;
pub use file::{FILE_NAME, is_in, is_meant, lesson_folder};
pub use own::{CourseFolder, Reader};

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Course {
    pub api_version: ApiVersion,
    pub kind: CourseKind,
    pub title: Text,
    #[serde(default)]
    pub summary: Text,
    /// For the trainer, in Markdown.
    #[serde(default)]
    pub notes: Text,
    pub chapters: Vec<Chapter>,
    #[serde(default)]
    pub concepts: Vec<Concept>,
    /// A lesson takes one by naming it among its own `images`.
    #[serde(default)]
    pub images: Vec<Image>,
    /// A lesson takes one by naming it among its own `failures`.
    #[serde(default)]
    failures: Vec<Failure>,
    /// Entries of the reference, and the paths of files with more.
    #[serde(default)]
    terms: Vec<Value>,
    /// Cards, and the paths of files with more.
    #[serde(default)]
    cards: Vec<Value>,
    /// `None` in podlab's own course, whose terms and cards are read when they are first needed.
    #[serde(skip)]
    own: Option<own::Contents>,
}

#[derive(Debug, Deserialize, JsonSchema)]
pub enum CourseKind {
    Course,
}

#[derive(Debug, Deserialize, JsonSchema)]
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

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    pub title: Text,
    /// What one does in it, in a sentence.
    #[serde(default)]
    pub about: Text,
    /// For the trainer, in Markdown.
    #[serde(default)]
    pub notes: Text,
    /// The names of the lessons that everybody is to play.
    #[serde(default)]
    pub lessons: Vec<String>,
    #[serde(default)]
    pub extras: Vec<String>,
}

impl Course {
    /// podlab's own course.
    #[must_use]
    pub fn get() -> &'static Self {
        static COURSE: LazyLock<Course> =
            LazyLock::new(|| CourseFile::built_in().outline().expect("a test reads it"));
        &COURSE
    }

    #[must_use]
    pub fn concept(&self, name: &str) -> Option<&Concept> {
        self.known_concepts().find(|concept| concept.name == name)
    }

    /// Its own concepts, and then those of podlab's course.
    pub(crate) fn known_concepts(&self) -> impl Iterator<Item = &Concept> {
        self.concepts.iter().chain(&Self::get().concepts)
    }

    /// Whether it is an author's course.
    #[must_use]
    pub fn is_own(&self) -> bool {
        self.own.is_some()
    }

    #[must_use]
    pub fn glossary(&self) -> &Glossary {
        match &self.own {
            Some(own) => &own.glossary,
            None => Glossary::built_in(),
        }
    }

    /// Its own cards, and then podlab's for the lessons that it has.
    pub fn cards(&'static self) -> impl Iterator<Item = &'static Card> {
        let is_wanted = move |card: &&Card| {
            !self.is_own() || card.lessons.iter().any(|lesson| self.chapter_of(lesson).is_some())
        };
        self.own_cards().iter().chain(Card::all().iter().filter(is_wanted))
    }

    /// Those that an author has written.
    #[must_use]
    pub fn own_cards(&self) -> &[Card] {
        self.own.as_ref().map_or(&[], |own| &own.cards)
    }

    #[must_use]
    pub fn chapter_of(&self, lesson: &str) -> Option<&Chapter> {
        self.chapters
            .iter()
            .find(|it| it.lessons.iter().chain(&it.extras).any(|name| name == lesson))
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

    #[test]
    fn the_course_has_every_lesson_once() {
        assert_eq!(catalog::all().unwrap().len(), catalog::FILES.len());
    }

    #[test]
    fn the_course_names_every_file_of_cards_and_terms() {
        let course = Course::get();
        assert_eq!(course.cards.len() + course.terms.len(), file::BUILT_IN_FILES.len());
    }

    #[test]
    fn each_concept_is_taught_once_and_after_those_that_it_needs() {
        let course = Course::get();
        let mut taught: Vec<&str> = Vec::new();
        for lesson in catalog::all().unwrap() {
            for name in &lesson.spec().teaches {
                let concept = course.concept(name).unwrap();
                assert!(!taught.contains(&name.as_str()), "{name}");
                assert!(concept.needs.iter().all(|need| taught.contains(&need.as_str())), "{name}");
                taught.push(&concept.name);
            }
        }
        assert_eq!(taught.len(), course.concepts.len());
    }
}
