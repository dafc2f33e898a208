//! `cmp`: the first byte in which two files differ, or all of them.

use podlab_machine::image::executable::Flavour;

use super::{Outcome, TextTool};

pub(super) fn cmp(tool: &TextTool) -> Outcome {
    let [one, two] = tool.inputs.as_slice() else { return Outcome::default() };

    let first = after_skip(tool, &one.bytes, 2);
    let second = after_skip(tool, &two.bytes, 3);

    let is_gnu = tool.flavour == Flavour::Gnu;
    let differing = first.iter().zip(second).enumerate().filter(|(_, (one, two))| one != two);
    let shorter = first.len().min(second.len());
    let line_at = |end: usize| first[..end].iter().filter(|byte| **byte == b'\n').count();

    let mut output = Outcome::default();
    if tool.has('l') {
        let width = if is_gnu { shorter.to_string().len() } else { 1 };
        for (at, (one, two)) in differing {
            let line = format!("{:>width$} {one:>3o} {two:>3o}\n", at + 1);
            output.out.extend_from_slice(line.as_bytes());
            output.code = 1;
        }
    } else if let Some((at, _)) = differing.into_iter().next() {
        let line = line_at(at) + 1;
        if !tool.has('s') {
            output.out =
                format!("{} {} differ: char {}, line {line}\n", one.name, two.name, at + 1)
                    .into_bytes();
        }
        return Outcome { code: 1, ..output };
    }

    // One file is a prefix of the other, or `-l` has listed the differences in their common length.
    if first.len() != second.len() {
        output.code = 1;
        let name = if first.len() < second.len() { &one.name } else { &two.name };
        let lines = line_at(shorter);
        let ends_with_newline = shorter > 0 && first[shorter - 1] == b'\n';
        output.err = match (is_gnu, shorter) {
            _ if tool.has('s') => String::new(),
            (false, _) => format!("EOF on {name}"),
            (true, 0) => format!("EOF on {name} which is empty"),
            _ if tool.has('l') => format!("EOF on {name} after byte {shorter}"),
            _ if ends_with_newline => format!("EOF on {name} after byte {shorter}, line {lines}"),
            _ => format!("EOF on {name} after byte {shorter}, in line {}", lines + 1),
        };
    }
    output
}

/// `bytes` without as many as the operand at `index` says: `cmp FILE1 FILE2 SKIP1 SKIP2`.
fn after_skip<'a>(tool: &TextTool, bytes: &'a [u8], index: usize) -> &'a [u8] {
    let skip = tool.arguments.operands.get(index).and_then(|text| text.parse::<usize>().ok());
    bytes.get(skip.unwrap_or(0)..).unwrap_or_default()
}
