//! Images and failures that a lesson takes from its course, or from podlab's, by their names.

use serde_json::Value;

use super::Bundler;
use crate::course::file::{CourseFile, Part, Shared, is_in};
use crate::load_failure::LoadFailure;

impl Bundler<'_> {
    pub(super) fn shared(&mut self, document: &mut Value, kind: Shared) -> Result<(), LoadFailure> {
        let pointer = format!("/spec{}", kind.list());
        let has_name =
            |list: &&mut Value| list.as_array().is_some_and(|it| it.iter().any(Value::is_string));
        let Some(list) = document.pointer_mut(&pointer).filter(has_name) else { return Ok(()) };
        self.bytes_read.get_or_insert(0);

        let folder = self.folder.map(|own| own.course.as_deref().unwrap_or(own));
        let course = folder.filter(|it| is_in(it)).map(CourseFile::read).transpose()?;
        let written = Part::new(self.lesson.clone(), pointer.clone(), list.take()).items("");
        let entries = with_shared(kind, written, course.as_ref())?;

        for (index, entry) in entries.iter().enumerate() {
            self.moved.insert(format!("{pointer}/{index}"), entry.origin());
        }
        *list = entries.into_iter().map(|entry| entry.value).collect();
        Ok(())
    }
}

/// The entries of a list, with those of a course in place of each name.
pub(crate) fn with_shared(
    kind: Shared,
    written: Vec<Part>,
    own: Option<&CourseFile>,
) -> Result<Vec<Part>, LoadFailure> {
    let courses = || own.into_iter().chain([CourseFile::built_in()]);
    let mut entries: Vec<Part> = Vec::new();
    for entry in written {
        let Some(name) = entry.value.as_str() else {
            entries.push(entry);
            continue;
        };

        let Some(mut shared) = courses().map(|it| it.named(kind, name)).find(|it| !it.is_empty())
        else {
            let (noun, command) = match kind {
                Shared::Images => ("image of the course", "podlab images"),
                Shared::Failures => ("failure of the course", "podlab break"),
            };
            let known = Vec::from_iter(courses().flat_map(|it| it.names(kind)));
            let mut error = entry.unknown(noun, known.iter().map(String::as_str));
            error.hint.get_or_insert_with(|| {
                format!("describe it here or in course.yaml; those of `{command}` need no entry")
            });
            return Err(error);
        };
        shared.retain(|new| entries.iter().all(|earlier| earlier.value != new.value));
        entries.append(&mut shared);
    }
    Ok(entries)
}
