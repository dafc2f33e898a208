//! Finds where one output of kubectl ends and the next begins, in a file that both were appended to.
//!
//! kubectl prints no `---`, so two outputs read as one mapping whose keys are repeated. Of each,
//! YAML keeps only the last.

use podlab_engine::SortedSet;

/// A part of a text that can be read by itself.
pub(crate) struct Output<'t> {
    pub(crate) text: &'t str,
    pub(crate) lines_before: usize,
}

pub(crate) fn outputs(text: &str) -> Vec<Output<'_>> {
    let mut outputs = vec![Output { text, lines_before: 0 }];
    let mut keys = SortedSet::new();
    let mut is_json = false;
    let mut previous = "";
    let mut rest = text;

    for (number, line) in text.split_inclusive('\n').enumerate() {
        // Only at the top level does a line begin without a blank.
        let key = ["apiVersion:", "kind:"].into_iter().find(|key| line.starts_with(key));
        let is_marker = line.starts_with("---");
        let ends_json = is_json && previous.ends_with('}') && (key.is_some() || is_marker);
        let begins_json = !is_json && (line.starts_with("{\"") || line.trim_end() == "{");

        if ends_json || begins_json && !keys.is_empty() || key.is_some_and(|it| keys.contains(it)) {
            if let Some(last) = outputs.last_mut() {
                last.text = &last.text[..last.text.len() - rest.len()];
            }
            outputs.push(Output { text: rest, lines_before: number });
            keys.clear();
        }

        is_json = begins_json || is_json && !ends_json;
        if is_marker {
            keys.clear();
        }
        keys.extend(key.filter(|_| !is_json));

        previous = if line.trim().is_empty() { previous } else { line.trim_end() };
        rest = &rest[line.len()..];
    }
    outputs
}
