//! `paste`: lines side by side.

use podlab_guest_common::escape::unescape;
use podlab_machine::image::executable::Flavour;

use super::{Outcome, TextTool, lines};

pub(super) fn paste(tool: &TextTool) -> Outcome {
    let delimiters =
        tool.arguments.value('d').map_or_else(|| "\t".to_owned(), |text| unescape(&text, false).0);
    if delimiters.is_empty() && tool.flavour == Flavour::Busybox {
        return Outcome { err: "-d '' is not supported".into(), code: 1, ..Outcome::default() };
    }

    let separators: Vec<char> = delimiters.chars().collect();
    let separator = |at: usize| match separators.get(at % separators.len().max(1)) {
        // `\0` is the empty delimiter.
        None | Some('\0') => String::new(),
        Some(separator) => separator.to_string(),
    };

    let mut out = Vec::new();
    if tool.has('s') {
        for text in &tool.inputs {
            for (at, line) in lines(&text.bytes).into_iter().enumerate() {
                if at > 0 {
                    out.extend_from_slice(separator(at - 1).as_bytes());
                }
                out.extend_from_slice(line);
            }
            out.push(b'\n');
        }
        return Outcome { out, ..Outcome::default() };
    }

    let mut texts: Vec<_> = tool.inputs.iter().map(|text| lines(&text.bytes).into_iter()).collect();
    // Several `-` operands take lines from stdin in turn.
    let first = tool.inputs.iter().position(|text| text.name == "-");
    loop {
        let row: Vec<Option<&[u8]>> = (0..texts.len())
            .map(|at| {
                let source = if tool.inputs[at].name == "-" { first.unwrap_or(at) } else { at };
                texts[source].next()
            })
            .collect();
        if row.iter().all(Option::is_none) {
            return Outcome { out, ..Outcome::default() };
        }

        for (at, line) in row.iter().enumerate() {
            out.extend_from_slice(line.unwrap_or_default());
            let is_last = at + 1 == row.len();
            // busybox writes a delimiter only after a line that exists.
            if line.is_some() || tool.flavour == Flavour::Gnu {
                let end = if is_last { "\n".to_owned() } else { separator(at) };
                out.extend_from_slice(end.as_bytes());
            }
        }
    }
}
