//! Finds a value that was left empty, where a failure would then be judged without it.

use serde_json::Value;

use crate::lint::finding::path_of;
use crate::load_failure::LoadFailure;
use crate::origins::{Origins, items, pointer_step, set_ups};

/// The fields that an entry of a timeline and a part of a goal have for a failure.
const FIELDS: [&str; 12] = [
    "break", "target", "for", "expect", "count", "delay", "every", "times", "addNodes", "check",
    "predict", "goal",
];
/// With one of these, an author or a program leaves such a field out on purpose.
const NULLS: [&str; 4] = ["null", "Null", "NULL", "~"];

pub(crate) fn refuse(document: &Value, origins: &Origins) -> Result<(), LoadFailure> {
    let timelines = set_ups(document).into_iter().map(|it| it + "/timeline");
    let goals = items(document, "/spec/steps").into_iter().map(|it| it + "/goal/parts");

    for entry in
        timelines.chain(goals).flat_map(|list| items(document, &list)).chain(["/spec".to_owned()])
    {
        for field in FIELDS {
            let pointer = format!("{entry}/{field}");
            if document.pointer(&pointer) == Some(&Value::Null) && !says_null(origins, &pointer) {
                return Err(mistake(origins, &pointer, field));
            }
        }

        let expected = document.pointer(&format!("{entry}/expect")).and_then(Value::as_object);
        if let Some((name, _)) = expected.into_iter().flatten().find(|(_, it)| it.is_null()) {
            return Err(mistake(origins, &format!("{entry}/expect/{}", pointer_step(name)), name));
        }
    }
    Ok(())
}

fn says_null(origins: &Origins, pointer: &str) -> bool {
    let written = origins.written(pointer);
    let text = written.source.text.get(written.nearest().value.bytes());
    text.is_some_and(|it| NULLS.contains(&it.trim()))
}

fn mistake(origins: &Origins, pointer: &str, field: &str) -> LoadFailure {
    let written = origins.written(pointer);
    let span = written.nearest();
    let place = span.key.map_or(span.value.start, |key| key.start);

    let message = format!("`{field}` has no value");
    let hint = "give it a value, or remove it".to_owned();
    LoadFailure::at(&written.source.file, place, &path_of(pointer), message, Some(hint))
}
