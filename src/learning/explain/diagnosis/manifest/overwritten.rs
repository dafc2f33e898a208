//! What a manifest loses although kubectl accepts it: of a key that is written twice, YAML keeps only
//! the last value. Without a `---`, that is a whole object.

use podlab_model::yaml::{self, Document, Duplicate};
use serde_json::Value;

use super::draft::Draft;
use super::search::{Guess, slip};
use super::{Finding, Slip};
use crate::diagnosis::origin::HomeFile;

/// The first of these that is repeated begins the next object.
const FIRST_KEYS: [&str; 3] = ["/apiVersion", "/kind", "/metadata"];

#[derive(Clone, Debug)]
pub struct Overwritten {
    pub slip: Slip,
    /// The object that is never created. `None` if only a value is lost.
    pub object: Option<Value>,
}

/// What the manifests in a text lose. A text that is no YAML is refused, and has
/// [`slips`](super::slips).
#[must_use]
pub fn overwritten(file: &str, text: &str) -> Vec<Overwritten> {
    let text = text.trim_start_matches('\u{feff}');
    let Ok(documents) = yaml::Reader::default().read_manifests(file, text) else {
        return Vec::new();
    };
    let draft = Draft::new(text);
    let file = HomeFile { path: file.to_owned(), text: text.to_owned() };

    let mut found = Vec::new();
    for document in &documents {
        let objects = lost_objects(&draft, document);
        let is_secret = document.value["kind"] == "Secret"
            || objects.iter().any(|(_, object)| object["kind"] == "Secret");

        // The missing separator accounts for the keys at the top.
        let mut keys = Vec::from_iter(&document.duplicates);
        keys.retain(|it| objects.is_empty() || it.pointer.rfind('/') != Some(0));
        let values = keys.into_iter().filter_map(|it| Some((lost_value(&draft, it)?, None)));

        let all = objects.into_iter().map(|(guess, object)| (guess, Some(object))).chain(values);
        for (guess, object) in all {
            found.push(Overwritten { slip: slip(&file, 0, guess, is_secret), object });
        }
    }
    found
}

/// All objects of a document but the last, each with the separator that is missing below it.
fn lost_objects(draft: &Draft<'_>, document: &Document) -> Vec<(Guess, Value)> {
    let repeated = || document.duplicates.iter().filter(|it| it.again.start.column == 1);
    let has_two = |pointer| repeated().any(|it| it.pointer == pointer);
    let first = repeated().find(|it| FIRST_KEYS.contains(&it.pointer.as_str()));
    let Some(first) = first.filter(|_| has_two("/kind") && has_two("/metadata")) else {
        return Vec::new();
    };

    let mut start = document.spans.nearest("").value.start.line - 1;
    let lost = repeated().filter(|it| it.pointer == first.pointer).filter_map(|next| {
        let end = next.again.start.line - 1;
        let lines = draft.lines.get(std::mem::replace(&mut start, end)..end)?;
        let text = Vec::from_iter(lines.iter().map(|line| line.text)).join("\n");
        let value = yaml::read("", &text).ok()?.pop()?.value;

        let name = value["metadata"]["name"].as_str().unwrap_or_default();
        let object = format!("{}/{name}", value["kind"].as_str()?.to_lowercase());
        let hunk = draft.hunk(end..end, vec!["---".to_owned()]);
        Some((Guess::new(Finding::ObjectLost { object }, hunk), value))
    });
    lost.collect()
}

/// `None` if the same is written twice, as charts often do with a label.
fn lost_value(draft: &Draft<'_>, duplicate: &Duplicate) -> Option<Guess> {
    let [first, line] = [duplicate.first, duplicate.again].map(|span| span.start.line - 1);
    draft.lines.get(line)?;
    let entry = |index| draft.lines[draft.entry(index)].iter().map(|it| it.code());

    let key = duplicate.pointer.rsplit('/').next()?.replace("~1", "/").replace("~0", "~");
    let finding = Finding::KeyTwice { name: key, other: first + 1 };
    (first == line || entry(first).ne(entry(line))).then_some(Guess {
        line,
        finding,
        hunks: Vec::new(),
    })
}
