//! Loads an author's course from its folder, and packs it into one text for a site or a class.
//!
//! A course is never freed. Screens and the review keep references to its terms and cards as they
//! do to podlab's own, and a process opens a course only when a person asks for it.

use std::sync::Arc;

use serde_json::Value;

use super::file::{CourseFile, FILE_NAME, Part, Shared, lesson_folder};
use super::{Course, check};
use crate::bundle::{lesson_paths, parent, unreadable, with_shared};
use crate::catalog;
use crate::draw::card::Card;
use crate::folder::Folder;
use crate::glossary::{self, Glossary};
use crate::load::{LoadError, load_in};
use crate::load_failure::LoadFailure;
use crate::scenario::Scenario;
use crate::sources::Sources;

#[derive(Debug)]
pub(super) struct Contents {
    pub(super) glossary: Glossary,
    pub(super) cards: Vec<Card>,
    /// As it is written.
    document: Value,
}

/// A course with its lessons.
pub struct CourseFolder {
    pub course: &'static Course,
    /// In the order of its chapters, with those that come with podlab.
    pub lessons: Vec<Arc<Scenario>>,
    /// The lessons of the folder that no chapter has.
    pub unlisted: Vec<Arc<Scenario>>,
    /// The git-ignored files that the course's own text has content from.
    pub ignored_files: Vec<String>,
}

/// Who gets the text of a course.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reader {
    Trainer,
    /// Gets no notes.
    Visitor,
    /// Gets no cards either, since they have solutions and a class has no review.
    Seat,
}

impl CourseFolder {
    /// # Errors
    /// The first mistake in the course or in one of its lessons, with its place.
    pub fn load(folder: &Folder) -> Result<Self, LoadError> {
        let sources = Sources::in_folder(folder);
        let file = CourseFile::read(&sources.folder())?;
        let course = Course::of_file(&file)?;
        let text = course.text_for(Reader::Visitor).expect("it is an author's course");
        let ignored_files = sources.ignored(&text, &[FILE_NAME], &|folder| {
            Course::of_file(&CourseFile::read(folder).ok()?).ok()?.text_for(Reader::Visitor)
        });
        let mut unlisted = lessons_in(folder)?;

        let mut lessons: Vec<Arc<Scenario>> = Vec::new();
        let chapters = file.root.items("/chapters");
        for entry in
            chapters.iter().flat_map(|it| [it.items("/lessons"), it.items("/extras")].concat())
        {
            if lessons.iter().any(|earlier| entry.value == earlier.name()) {
                return Err(entry
                    .error("", format!("the course has {} twice", entry.value), None)
                    .into());
            }
            lessons.push(take_lesson(&entry, &mut unlisted)?);
        }
        check::names(&file, course)?;
        Ok(Self { course, lessons, unlisted, ignored_files })
    }
}

fn lessons_in(folder: &Folder) -> Result<Vec<Arc<Scenario>>, LoadError> {
    let mut lessons: Vec<Arc<Scenario>> = Vec::new();
    for path in lesson_paths(folder).map_err(unreadable)? {
        let beside = lesson_folder(folder.subfolder(parent(&path)).map_err(unreadable)?, folder);
        let lesson =
            load_in(&beside, &folder.display(&path), &folder.text(&path).map_err(unreadable)?)?;
        if let Some(other) = lessons.iter().find(|other| other.name() == lesson.name()) {
            let message = format!("{} has the same name", other.source);
            return Err(check::at_name(&lesson, message, "change one").into());
        }
        lessons.push(Arc::new(lesson));
    }
    Ok(lessons)
}

/// One of the folder comes before one of podlab with the same name.
fn take_lesson(entry: &Part, own: &mut Vec<Arc<Scenario>>) -> Result<Arc<Scenario>, LoadError> {
    let name: String = entry.decode()?;
    if let Some(index) = own.iter().position(|lesson| lesson.name() == name) {
        return Ok(own.remove(index));
    }

    // `exam-cka` finds `exam-cka-1`, and an author may have written the name of a file.
    let meant = match catalog::find(&name)? {
        Some(lesson) if lesson.name() == name => return Ok(lesson),
        found => found.or_else(|| {
            own.iter()
                .find(|it| it.source.contains(&format!("{}.y", name.trim_end_matches(".yaml"))))
                .cloned()
        }),
    };
    let mut known = Vec::from_iter(own.iter().map(|lesson| lesson.name()));
    known.extend(Course::get().lessons());
    let mut error = entry.unknown("lesson", known);
    error.hint = meant.map(|it| format!("did you mean {}?", it.name())).or(error.hint);
    error.hint.get_or_insert_with(|| {
        "write a lesson's `metadata.name`, or a name from `podlab list`".to_owned()
    });
    Err(error.into())
}

impl Course {
    /// Reads what [`Course::text_for`] has written.
    ///
    /// # Errors
    /// When it is no course.
    pub fn from_text(text: &str) -> Result<&'static Self, LoadError> {
        Ok(Self::of_file(&CourseFile::read(&Folder::in_memory("", [(FILE_NAME, text)]))?)?)
    }

    /// A `course.yaml` that names no other file. podlab's own course needs none.
    #[must_use]
    pub fn text_for(&self, reader: Reader) -> Option<String> {
        let mut document = self.own.as_ref()?.document.clone();
        document["terms"] = self.terms.clone().into();
        document["cards"] =
            if reader == Reader::Seat { Vec::new() } else { self.cards.clone() }.into();
        // Each lesson and card holds those that it needs.
        document.as_object_mut()?.remove("images");
        document.as_object_mut()?.remove("failures");

        if reader != Reader::Trainer {
            document.as_object_mut()?.remove("notes");
            for chapter in document["chapters"].as_array_mut()? {
                chapter.as_object_mut()?.remove("notes");
            }
        }
        Some(podlab_model::yaml::write(&document))
    }

    fn of_file(file: &CourseFile) -> Result<&'static Self, LoadFailure> {
        let mut course = file.outline()?;
        check::chapters(file, &course)?;

        let terms = file.parts("/terms")?;
        let (groups, single): (Vec<&Part>, Vec<&Part>) =
            terms.iter().partition(|it| it.value.get("entries").is_some());
        let entries = single.into_iter().map(Part::decode).collect::<Result<_, _>>()?;
        let mut chapters = vec![glossary::Chapter { title: course.title.clone(), entries }];
        for group in groups {
            chapters.push(group.decode()?);
        }
        chapters.retain(|chapter| !chapter.entries.is_empty());
        course.terms = terms.into_iter().map(|part| part.value).collect();

        let mut cards = Vec::new();
        course.cards.clear();
        for mut part in file.parts("/cards")? {
            for kind in Shared::ALL {
                let pointer = format!("/setup{}", kind.list());
                let entries = with_shared(kind, part.items(&pointer), Some(file))?;
                if let Some(Value::Array(list)) = part.value.pointer_mut(&pointer) {
                    *list = entries.into_iter().map(|entry| entry.value).collect();
                }
            }
            cards.push(check::card(&part)?);
            course.cards.push(part.value);
        }

        let glossary = Glossary::with(chapters.leak());
        course.own = Some(Contents { glossary, cards, document: file.root.value.clone() });
        Ok(Box::leak(Box::new(course)))
    }
}
