//! Writes a scalar in its own style, or in the next one that can hold its text.
//! Source: `yaml_emitter_analyze_scalar` and `yaml_emitter_select_scalar_style` in go-yaml.

use super::write::as_comment;
use crate::limits::check_bytes;
use crate::yq::error::Outcome;
use crate::yq::scalar::Tag;
use crate::yq::tree::{Node, Style};

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Setting {
    #[default]
    Block,
    /// A key that stands on one line with its colon.
    Key,
    Flow,
}

/// `indent` is that of further lines, and `step` what one level adds.
pub(super) fn format_scalar(
    node: &Node,
    setting: Setting,
    indent: usize,
    step: usize,
) -> Outcome<String> {
    let text = &*node.value;
    check_bytes(text.matches('\n').count() as u64 * indent as u64)?;

    let is_obvious = node.tag != Tag::Merge && Tag::of_plain(text) == node.tag;
    let has_tag = node.style == Style::Tagged || !(is_obvious || node.tag == Tag::Str);
    let wanted = match node.style {
        Style::Double | Style::Single | Style::Literal | Style::Folded => node.style,
        _ if text.contains('\n') => Style::Literal,
        _ if !is_obvious && !has_tag => Style::Double,
        _ => Style::Default,
    };

    let margin = " ".repeat(indent);
    let body = match possible_style(text, wanted, setting) {
        Style::Double => double_quoted(text),
        Style::Single => single_quoted(text, &margin),
        style @ (Style::Literal | Style::Folded) => {
            block(node, style == Style::Folded, &margin, step)
        }
        _ => text.to_owned(),
    };
    let tag = if has_tag { node.tag.to_string() } else { String::new() };
    Ok([tag.as_str(), if tag.is_empty() || body.is_empty() { "" } else { " " }, &body].concat())
}

fn is_printable(character: char) -> bool {
    matches!(character, '\n' | ' '..='~' | '\u{a0}'..='\u{fffd}') && character != '\u{feff}'
}

fn possible_style(text: &str, wanted: Style, setting: Setting) -> Style {
    let needs_escapes = text.contains(" \n") || text.contains(|it| it != '\t' && !is_printable(it));
    let fits_single = !needs_escapes && !text.contains("\n ") && !text.contains('\t');
    let fits_block =
        !needs_escapes && setting == Setting::Block && !text.is_empty() && !text.ends_with(' ');

    match wanted {
        Style::Default if fits_single && fits_plain(text, setting) => Style::Default,
        Style::Default | Style::Single if fits_single => Style::Single,
        Style::Literal | Style::Folded if fits_block => wanted,
        _ => Style::Double,
    }
}

fn fits_plain(text: &str, setting: Setting) -> bool {
    if text.is_empty() {
        return setting == Setting::Block;
    }

    let has_indicator = text.starts_with(|first| "#,[]{}&*!|>'\"%@` ".contains(first))
        || ["---", "...", "- ", "? "].iter().any(|start| text.starts_with(start))
        || ["-", "?"].contains(&text)
        || text.ends_with([':', ' '])
        || [": ", " #", "\n"].iter().any(|part| text.contains(part));
    let has_flow_indicator = text.contains([',', '?', ':', '[', ']', '{', '}']);
    !(has_indicator || setting == Setting::Flow && has_flow_indicator)
}

fn double_quoted(text: &str) -> String {
    const NAMED: &[(char, char)] = &[
        ('\0', '0'),
        ('\u{7}', 'a'),
        ('\u{8}', 'b'),
        ('\t', 't'),
        ('\n', 'n'),
        ('\u{b}', 'v'),
        ('\u{c}', 'f'),
        ('\r', 'r'),
        ('\u{1b}', 'e'),
        ('"', '"'),
        ('\\', '\\'),
        ('\u{85}', 'N'),
        ('\u{2028}', 'L'),
        ('\u{2029}', 'P'),
    ];

    let mut quoted = String::from('"');
    for character in text.chars() {
        match (NAMED.iter().find(|(named, _)| *named == character), u32::from(character)) {
            (Some((_, letter)), _) => quoted.extend(['\\', *letter]),
            _ if is_printable(character) => quoted.push(character),
            (_, code @ ..=0xff) => quoted += &format!("\\x{code:02X}"),
            (_, code @ ..=0xffff) => quoted += &format!("\\u{code:04X}"),
            (_, code) => quoted += &format!("\\U{code:08X}"),
        }
    }
    quoted + "\""
}

/// A single newline would be read as a space, so each run of them gets one more.
fn single_quoted(text: &str, margin: &str) -> String {
    let mut quoted = String::from('\'');
    for character in text.chars() {
        match (character, quoted.ends_with('\n')) {
            ('\n', false) => quoted.push('\n'),
            ('\n', true) | (_, false) => {}
            (_, true) => quoted += margin,
        }
        quoted.extend(std::iter::repeat_n(character, if character == '\'' { 2 } else { 1 }));
    }
    if quoted.ends_with('\n') {
        quoted += margin;
    }
    quoted + "'"
}

/// Ends with a newline.
fn block(node: &Node, is_folded: bool, margin: &str, step: usize) -> String {
    let text = &*node.value;

    let mut written = String::from(if is_folded { '>' } else { '|' });
    if text.starts_with([' ', '\n']) {
        written += &step.to_string();
    }
    if !text.ends_with('\n') {
        written.push('-');
    } else if text == "\n" || text.ends_with("\n\n") {
        written.push('+');
    }
    if !node.notes().line.is_empty() {
        written.extend([" ", &as_comment(&node.notes().line)]);
    }
    written.push('\n');

    for line in text.split_inclusive('\n') {
        written.extend([if line == "\n" { "" } else { margin }, line]);
        // Folding takes one newline away after a line that is not indented.
        let is_folding = is_folded && line.ends_with('\n') && !line.starts_with([' ', '\t', '\n']);
        if is_folding || !line.ends_with('\n') {
            written.push('\n');
        }
    }
    written
}
