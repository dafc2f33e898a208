//! Adds a solution to the text of a scenario, and leaves its comments and layout as they are.

use serde_json::{Value, json};

use podlab_model::yaml;

use super::format::Solution;

impl Solution {
    /// An entry of `solutions:`, with one command a line.
    #[must_use]
    pub fn to_yaml(&self) -> String {
        let commands: String =
            self.run.iter().map(|command| format!("  - {}\n", scalar(command))).collect();
        format!("- name: {}\n  run:\n{commands}", scalar(&self.name))
    }

    /// The text of a scenario with this as its last solution; `None` if its layout allows no such
    /// edit.
    #[must_use]
    pub fn added_to(&self, text: &str) -> Option<String> {
        let document = only_document(text)?;
        let existing = document.spans.find("/spec/solutions");
        let key = existing.or_else(|| document.spans.find("/spec/steps"))?.key?.start;

        let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
        let (end, indent) = block_below(&lines, key.line, key.column - 1);
        lines.splice(end..end, self.to_yaml().lines().map(|line| " ".repeat(indent) + line));
        match existing {
            None => lines.insert(end, " ".repeat(key.column - 1) + "solutions:"),
            Some(_) => lines[key.line - 1] = lines[key.line - 1].replacen(" []", "", 1),
        }

        let newline = if text.contains("\r\n") { "\r\n" } else { "\n" };
        let edited = lines.join(newline) + newline;

        // The edit works on lines, so it counts only if the result reads back as intended.
        let mut expected = document.value;
        match &mut expected["spec"]["solutions"] {
            Value::Array(solutions) => solutions.push(json!(self)),
            absent => *absent = json!([self]),
        }
        (only_document(&edited)?.value == expected).then_some(edited)
    }
}

fn only_document(text: &str) -> Option<yaml::Document> {
    let [document] = yaml::read("", text).ok()?.try_into().ok()?;
    Some(document)
}

/// The end of the list that begins at the index `first`, below a key with this indentation; and the
/// list's own indentation.
fn block_below(lines: &[String], first: usize, key_indent: usize) -> (usize, usize) {
    let mut end = first;
    let mut list_indent = None;

    for (index, line) in lines.iter().enumerate().skip(first) {
        let indent = line.len() - line.trim_start().len();
        let content = line.trim();
        if content.is_empty() || content.starts_with('#') && indent <= key_indent {
            continue;
        }

        // YAML lets the dashes of a list stand in the column of its key.
        let is_entry = content.starts_with('-');
        let is_inside = indent > key_indent || indent == key_indent && is_entry;
        if !is_inside {
            break;
        }

        end = index + 1;
        if is_entry {
            list_indent.get_or_insert(indent);
        }
    }

    (end.min(lines.len()), list_indent.unwrap_or(key_indent))
}

/// The plainest spelling that is read back as `text`.
fn scalar(text: &str) -> String {
    let block = text.trim_end().replace('\n', "\n    ");

    let spellings = [text.to_owned(), format!("|\n    {block}"), format!("|-\n    {block}")];
    spellings
        .into_iter()
        .find(|spelling| reads_as(spelling, text))
        .unwrap_or_else(|| json!(text).to_string())
}

fn reads_as(spelling: &str, text: &str) -> bool {
    let documents = yaml::read("", &format!("  - {spelling}\n"));
    matches!(documents.as_deref(), Ok([document]) if document.value == json!([text]))
}
