//! Writes HTML. What authors have written gets into a handout only through this file, as text.

use crate::markup::{Node, Tag};
use crate::text::escaped_html;

/// A block of code with more lines may be divided between two pages.
const UNDIVIDED_LINES_MAX: usize = 14;
/// A line of code with no more characters fits wherever it stands.
const UNWRAPPED_LENGTH_MAX: usize = 72;

/// A string of CSS, with its quotes.
pub(super) fn css_string(text: &str) -> String {
    let letters = text.chars().map(|letter| match letter.is_alphanumeric() || letter == ' ' {
        true => letter.to_string(),
        false => format!("\\{:x} ", u32::from(letter)),
    });
    format!("\"{}\"", letters.collect::<String>())
}

/// Each line is an element, so that one which is wrapped can be told from the next.
pub(super) fn listing(code: &str) -> String {
    let class = if code.lines().count() > UNDIVIDED_LINES_MAX { " class=\"long\"" } else { "" };
    let lines = code.lines().map(|line| format!("<span>{}\n</span>", line_of_code(line)));
    format!("<pre{class}>{}</pre>\n", lines.collect::<String>())
}

/// A browser would wrap a long line behind any dash, even within `--flag`.
fn line_of_code(line: &str) -> String {
    let words =
        line.split(' ').map(|word| match line.len() > UNWRAPPED_LENGTH_MAX && word.contains('-') {
            true => format!("<samp>{}</samp>", escaped_html(word)),
            false => escaped_html(word),
        });
    words.collect::<Vec<_>>().join(" ")
}

pub(super) fn of_nodes(nodes: &[Node]) -> String {
    nodes.iter().map(of_node).collect()
}

fn of_node(node: &Node) -> String {
    match node {
        Node::Text(text) => escaped_html(text),
        Node::Element { tag: Tag::Br, .. } => "<br>".to_owned(),
        Node::Element { tag: Tag::Hr, .. } => "<hr>".to_owned(),
        Node::Element { tag, children } => {
            // The headings of a text stand below those of lesson and step.
            let name = match tag {
                Tag::H2 | Tag::H3 => "h4".to_owned(),
                _ => format!("{tag:?}").to_lowercase(),
            };
            format!("<{name}>{}</{name}>", of_nodes(children))
        }
        Node::Numbered { start, children } => {
            format!("<ol start=\"{start}\">{}</ol>", of_nodes(children))
        }
        Node::Link { address, children } => link(address, children),
        Node::Image { source, description } => {
            format!("<img src=\"{}\" alt=\"{}\">", escaped_html(source), escaped_html(description))
        }
        Node::Listing(code) => {
            let runs = code.lines.iter().map(|line| line.iter().map(|run| run.text.as_str()));
            listing(&runs.map(|line| line.collect::<String>() + "\n").collect::<String>())
        }
        // The others can be clicked, and a reader for paper makes none of them.
        _ => String::new(),
    }
}

/// Nobody can click on paper, so the address is written out.
fn link(address: &str, children: &[Node]) -> String {
    let (words, address) = (of_nodes(children), escaped_html(address));
    if words == address {
        return format!("<a href=\"{address}\">{words}</a>");
    }
    let shown = address.trim_start_matches("https://");
    format!("<a href=\"{address}\">{words}</a> <span class=\"address\">({shown})</span>")
}
