//! The texts of a scenario that explains itself, as paragraphs, and the lines of its file.

use podlab_engine::Sort;
use std::ops::Range;

use crate::markdown::{Document, Kind, Node};
use crate::scenario::Scenario;

/// More would not fit below the results on a small screen.
const TAKEAWAYS_MAX: usize = 3;

/// Markdown as one paragraph, with its code in backticks.
#[must_use]
pub fn in_one_paragraph(markdown: &str) -> String {
    paragraph(&Document::parse(markdown).nodes)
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

/// The indices of the lines of the value at a JSON pointer. `None` if the file does not have it.
#[must_use]
pub fn lines_of(scenario: &Scenario, pointer: &str) -> Option<Range<usize>> {
    let origin = &scenario.origins.lesson;
    let bytes = bytes_of(scenario, pointer)?;
    let first = origin.text.get(..bytes.start)?.matches('\n').count();
    Some(first..first + origin.text[bytes].lines().count().max(1))
}

fn bytes_of(scenario: &Scenario, pointer: &str) -> Option<Range<usize>> {
    let origin = &scenario.origins.lesson;
    let span = origin.spans.find(pointer)?.value;

    // The span of a block reaches to the next entry, and so includes that one's comments.
    let mut text = origin.text.get(span.bytes())?.trim_end();
    while let Some((rest, last)) = text.rsplit_once('\n')
        && (last.trim() == "-" || last.trim().starts_with('#'))
    {
        text = rest.trim_end();
    }
    Some(span.start.offset..span.start.offset + text.len())
}

/// The text of the file with `mask` in place of the values at these pointers. Every line stays where
/// it is.
#[must_use]
pub fn masked(scenario: &Scenario, pointers: &[String], mask: &str) -> String {
    let mut text = scenario.origins.lesson.text.to_string();
    let mut places = Vec::from_iter(pointers.iter().filter_map(|at| bytes_of(scenario, at)));
    places.stable_sort_by_key(|bytes| bytes.start);

    // From the end, so that the other places stay valid. An alias has the place of its anchor.
    let mut end = text.len();
    for bytes in places.into_iter().rev() {
        if bytes.end <= end {
            let line_ends = "\n".repeat(text[bytes.clone()].matches('\n').count());
            end = bytes.start;
            text.replace_range(bytes, &format!("{mask}{line_ends}"));
        }
    }
    text
}
