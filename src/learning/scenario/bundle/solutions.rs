//! Lets a solution apply a file beside the lesson that the learner does not get.

use serde_json::Value;

use super::Bundler;
use crate::folder;
use crate::load_failure::LoadFailure;
use crate::origins::{items, set_ups};

/// Ends the here-document that takes the place of the file.
const END: &str = "END_OF_SOLUTION_FILE";

impl Bundler<'_> {
    /// To be called once the learner's `files` are known.
    pub(super) fn solution_files(&mut self, document: &mut Value) -> Result<(), LoadFailure> {
        let Some(folder) = self.folder else { return Ok(()) };
        let lists = [
            ("solutions", "run"),
            ("wrong", "run"),
            ("steps", "solution"),
            ("timeline", "solution"),
        ]
        .map(|(list, field)| {
            items(document, &format!("/spec/{list}"))
                .into_iter()
                .map(move |item| format!("{item}/{field}"))
        });

        for script in lists.into_iter().flatten() {
            for pointer in items(document, &script) {
                let line =
                    document.pointer(&pointer).and_then(Value::as_str).unwrap_or_default().trim();
                let Some(name) = applied_file(line) else { continue };
                if !folder::normalize(name).is_some_and(|path| folder.is_file(&path))
                    || is_made(document, name)
                {
                    continue;
                }

                let named = self.find(name, &pointer)?;
                let text = self.text(&named, &named.path)?;
                let words = line.split(' ').map(|word| if word == name { "-" } else { word });
                let command = Vec::from_iter(words).join(" ");
                let inlined = format!("{command} <<'{END}'\n{}\n{END}", text.trim_end());
                *document.pointer_mut(&pointer).expect("it was just read") = inlined.into();
            }
        }
        Ok(())
    }
}

/// The path behind `-f`, if the line is one call of kubectl with one such path.
fn applied_file(line: &str) -> Option<&str> {
    let words = Vec::from_iter(line.split(' '));
    let is_simple =
        matches!(words[0], "kubectl" | "k") && !line.contains(['\n', '|', ';', '&', '<', '>']);

    let mut paths = words.windows(2).filter(|pair| matches!(pair[0], "-f" | "--filename"));
    let path = paths.next()?[1];
    (is_simple && paths.next().is_none() && !words.contains(&"logs")).then_some(path)
}

/// Whether the learner gets a file of that name, or a command of the lesson may write one.
fn is_made(document: &Value, path: &str) -> bool {
    fn may_write(value: &Value, name: &str) -> bool {
        match value {
            Value::String(line) => line.contains(name) && applied_file(line.trim()).is_none(),
            Value::Array(items) => items.iter().any(|item| may_write(item, name)),
            Value::Object(fields) => {
                let scripts =
                    ["run", "solution", "setup"].into_iter().filter_map(|field| fields.get(field));
                scripts.into_iter().any(|script| may_write(script, name))
            }
            _ => false,
        }
    }

    let (spec, name) = (&document["spec"], super::file_name(path));
    let is_given = set_ups(document).iter().any(|set_up| {
        let files = document.pointer(&format!("{set_up}/files")).and_then(Value::as_object);
        files.into_iter().flatten().any(|(file, _)| super::file_name(file) == name)
    });
    is_given
        || ["solutions", "wrong", "steps", "timeline"]
            .into_iter()
            .any(|list| may_write(&spec[list], name))
}
