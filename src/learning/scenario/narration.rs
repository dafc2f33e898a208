//! `say` on the entries of a timeline: a scenario that explains itself.

use std::ops::Range;

use crate::markdown::{Document, Kind, Node};
use crate::scenario::Scenario;
use crate::text::Language;

const FIELD: &str = "say";
/// More would not fit below the results on a small screen.
const TAKEAWAYS_MAX: usize = 3;

fn markdown_of(scenario: &Scenario, entry: usize, language: Language) -> Option<&str> {
    let written = scenario.spec().timeline.get(entry).map(|entry| entry.say.get(language));
    written.filter(|text| !text.is_empty())
}

#[must_use]
pub fn has_text(scenario: &Scenario, entry: usize) -> bool {
    markdown_of(scenario, entry, Language::English).is_some()
}

/// What the entry with this index says, as one paragraph with its code in backticks.
#[must_use]
pub fn of_entry(scenario: &Scenario, entry: usize, language: Language) -> Option<String> {
    markdown_of(scenario, entry, language).map(|text| paragraph(&Document::parse(text).nodes))
}

#[must_use]
pub fn is_narrated(scenario: &Scenario) -> bool {
    (0..scenario.spec().timeline.len()).any(|entry| has_text(scenario, entry))
}

/// The first items of the debrief's list, or else its first paragraphs.
#[must_use]
pub fn takeaways(debrief: &str) -> Vec<String> {
    let document = Document::parse(debrief);
    let has_list = document.elements().any(|element| element.kind == Kind::Item);
    let wanted = if has_list { Kind::Item } else { Kind::Paragraph };
    let parts = document.elements().filter(|element| element.kind == wanted);
    parts.take(TAKEAWAYS_MAX).map(|element| paragraph(&element.children)).collect()
}

fn paragraph(nodes: &[Node]) -> String {
    let mut text = String::new();
    append(nodes, &mut text);
    Vec::from_iter(text.replace(char::is_control, " ").split_whitespace()).join(" ")
}

fn append(nodes: &[Node], text: &mut String) {
    for node in nodes {
        match node {
            Node::Text(words) => text.push_str(words),
            Node::Code(code) => text.extend(["`", code, "`"]),
            Node::CodeBlock(block) => text.extend([" `", block.code.trim(), "` "]),
            Node::LineBreak | Node::Rule => text.push(' '),
            Node::Element(element) => {
                append(&element.children, text);
                let is_inline = matches!(
                    element.kind,
                    Kind::Strong | Kind::Emphasis | Kind::Strikethrough | Kind::Link { .. }
                );
                if !is_inline {
                    text.push(' ');
                }
            }
        }
    }
}

/// The name and the text of the file that has the timeline.
#[must_use]
pub fn file_of(scenario: &Scenario) -> SourceFile<'_> {
    let origin = &scenario.origins.lesson;
    let name = origin.file.rsplit(['/', '\\']).next().unwrap_or_default();
    SourceFile { name, text: &origin.text }
}

pub struct SourceFile<'a> {
    /// Without its folder.
    pub name: &'a str,
    pub text: &'a str,
}

/// An entry as its author has written it.
pub struct EntrySource {
    /// The indices of its lines.
    pub lines: Range<usize>,
    /// Its YAML in one line, without `say` and without comments.
    pub excerpt: String,
}

/// `None` if the file takes its timeline from elsewhere.
#[must_use]
pub fn source_of(scenario: &Scenario, entry: usize) -> Option<EntrySource> {
    let origin = &scenario.origins.lesson;
    let pointer = format!("/spec/timeline/{entry}");
    let span = origin.spans.find(&pointer)?.value;
    let (start, end) = (span.start.offset, span.end.offset);

    let say = origin.spans.find(&format!("{pointer}/{FIELD}"));
    let say = say.and_then(|say| Some(say.key?.start.offset..say.value.end.offset));
    let say = say.filter(|say| start <= say.start && say.end <= end).unwrap_or(end..end);
    let before = origin.text.get(start..say.start)?;
    let after = origin.text.get(say.end..end)?;
    let after = after.trim_prefix(',');
    let lines = before.lines().chain(after.lines()).map(str::trim);
    let lines = lines.filter(|line| !matches!(*line, "" | "-") && !line.starts_with('#'));

    // The span of a block reaches to the next entry, and so includes that one's comments.
    let mut own = Vec::from_iter(origin.text.get(start..end)?.lines().map(str::trim));
    while own.pop_if(|line| matches!(*line, "" | "-") || line.starts_with('#')).is_some() {}
    let first = origin.text.get(..start)?.matches('\n').count();
    Some(EntrySource {
        lines: first..first + own.len().max(1),
        excerpt: Vec::from_iter(lines).join("  ").replace(",  }", "}").replace(",  ", ", "),
    })
}
