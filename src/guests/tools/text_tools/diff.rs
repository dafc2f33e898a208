//! `diff`: compares two files, in normal or unified format.

use podlab_machine::fs::View;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::{CommandError, Context, format_time as time_of, unix_millis};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::options::Arguments;
use similar::{Algorithm, DiffOp, capture_diff_slices, group_diff_ops};

use super::{Input, Outcome, TextTool, lossy_string};
use crate::terminal::wants_colour;
use crate::usage::CommandLine;

/// Lines around a change in `diff -u`.
const CONTEXT: usize = 3;

/// A larger differing region is reported as one change, which is correct but not minimal.
const LINES_MAX: usize = 10_000;

/// The letter that stands for `--color`, if colours are wanted.
const COLOURED: char = '*';

/// Notes the options that have no letter of their own.
pub(super) fn add_long_options(
    arguments: &mut Arguments,
    context: &Context<'_, '_>,
) -> Result<(), CommandError> {
    let line = CommandLine::of(context);
    match line.value("--unified") {
        Some("") => arguments.letters.push('u'),
        Some(count) => arguments.values.push(('U', count.to_owned())),
        None => {}
    }

    if let Some(when) = line.value("--color") {
        let is_wanted = wants_colour(if when.is_empty() { "auto" } else { when }, context);
        let is_wanted = is_wanted.ok_or_else(|| (2, format!("invalid color '{when}'")))?;
        arguments.letters.extend(is_wanted.then_some(COLOURED));
    }
    Ok(())
}

/// Colours the lines by how they begin. Source: diff(1), `--palette`.
fn paint(changes: &[u8]) -> Vec<u8> {
    let is_unified = changes.starts_with(b"--- ");
    let mut painted = Vec::new();
    for (number, line) in super::lines(changes).into_iter().enumerate() {
        let colour = match (is_unified, line.first()) {
            (true, _) if number < 2 => "\x1b[1m",
            (true, Some(b'-')) | (false, Some(b'<')) => "\x1b[31m",
            (true, Some(b'+')) | (false, Some(b'>')) => "\x1b[32m",
            (true, Some(b'@')) | (false, Some(b'0'..=b'9')) => "\x1b[36m",
            _ => "",
        };
        let end = if colour.is_empty() { "\n" } else { "\x1b[0m\n" };
        painted.extend([colour.as_bytes(), line, end.as_bytes()].concat());
    }
    painted
}

/// Normalizes a line for `-i`, `-b` and `-w`.
fn comparison_key(line: &[u8], tool: &TextTool) -> Vec<u8> {
    let mut key = if tool.has('i') { line.to_ascii_lowercase() } else { line.to_vec() };
    if tool.has('w') {
        key.retain(|byte| !byte.is_ascii_whitespace());
    } else if tool.has('b') {
        let words = key.trim_ascii_end().split(u8::is_ascii_whitespace).enumerate();
        let words: Vec<&[u8]> =
            words.filter(|(at, word)| *at == 0 || !word.is_empty()).map(|(_, word)| word).collect();
        key = words.join(&b' ');
    }
    key
}

fn operations(one: &[Vec<u8>], two: &[Vec<u8>]) -> Vec<DiffOp> {
    // Only what lies between the common start and the common end counts against the limit.
    let first = one.iter().zip(two).take_while(|(one, two)| one == two).count();
    let rest = (&one[first..], &two[first..]);
    let last =
        rest.0.iter().rev().zip(rest.1.iter().rev()).take_while(|(one, two)| one == two).count();
    let old_len = rest.0.len() - last;
    let new_len = rest.1.len() - last;

    if old_len + new_len <= LINES_MAX {
        return capture_diff_slices(Algorithm::RawMyers, one, two);
    }

    let same = |old_index, new_index, len| DiffOp::Equal { old_index, new_index, len };
    let change = DiffOp::Replace { old_index: first, old_len, new_index: first, new_len };
    let mut all = vec![same(0, 0, first), change, same(first + old_len, first + new_len, last)];
    all.retain(|operation| !matches!(operation, DiffOp::Equal { len: 0, .. }));
    all
}

fn write_lines(mark: &str, lines: &[&[u8]], out: &mut Vec<u8>) {
    for line in lines {
        out.extend_from_slice(mark.as_bytes());
        out.extend_from_slice(line);
        if !line.ends_with(b"\n") {
            out.extend_from_slice(b"\n\\ No newline at end of file\n");
        }
    }
}

/// `first,last`, 1-based. An empty range is shown as the preceding line.
fn normal_range(from: usize, length: usize) -> String {
    match length {
        0 => from.to_string(),
        1 => (from + 1).to_string(),
        _ => format!("{},{}", from + 1, from + length),
    }
}

/// `first,count`, as in `diff -u`.
fn unified_range(from: usize, length: usize) -> String {
    match length {
        0 => format!("{from},0"),
        1 => (from + 1).to_string(),
        _ => format!("{},{length}", from + 1),
    }
}

/// Empty if the files are equal.
fn format_changes(one: &Input, two: &Input, headers: [String; 2], tool: &TextTool) -> Vec<u8> {
    let lines = [one, two]
        .map(|text| text.bytes.split_inclusive(|byte| *byte == b'\n').collect::<Vec<_>>());
    let keys = [0, 1].map(|side: usize| {
        lines[side].iter().map(|line| comparison_key(line, tool)).collect::<Vec<_>>()
    });
    let all = operations(&keys[0], &keys[1]);

    let mut out = Vec::new();
    if all.iter().all(|operation| matches!(operation, DiffOp::Equal { .. })) {
        return out;
    }

    let context = tool.arguments.number('U').unwrap_or(CONTEXT);
    // GNU defaults to the normal format; busybox only has the unified one.
    if tool.flavour == Flavour::Gnu && !tool.has('u') && tool.arguments.value('U').is_none() {
        for operation in all {
            let old = operation.old_range();
            let new = operation.new_range();
            let letter = match operation {
                DiffOp::Equal { .. } => continue,
                DiffOp::Delete { .. } => 'd',
                DiffOp::Insert { .. } => 'a',
                DiffOp::Replace { .. } => 'c',
            };
            let from = normal_range(old.start, old.len());
            let to = normal_range(new.start, new.len());
            out.extend_from_slice(format!("{from}{letter}{to}\n").as_bytes());
            write_lines("< ", &lines[0][old], &mut out);
            if letter == 'c' {
                out.extend_from_slice(b"---\n");
            }
            write_lines("> ", &lines[1][new], &mut out);
        }
        return out;
    }

    out.extend_from_slice(format!("--- {}\n+++ {}\n", headers[0], headers[1]).as_bytes());
    for group in group_diff_ops(all, context) {
        let (Some(first), Some(last)) = (group.first(), group.last()) else { continue };
        let old = first.old_range().start..last.old_range().end;
        let new = first.new_range().start..last.new_range().end;
        let head = format!(
            "@@ -{} +{} @@\n",
            unified_range(old.start, old.len()),
            unified_range(new.start, new.len())
        );
        out.extend_from_slice(head.as_bytes());

        for operation in group {
            let old = operation.old_range();
            let new = operation.new_range();
            if let DiffOp::Equal { .. } = operation {
                write_lines(" ", &lines[0][old], &mut out);
            } else {
                write_lines("-", &lines[0][old], &mut out);
                write_lines("+", &lines[1][new], &mut out);
            }
        }
    }
    out
}

/// The file name, to which GNU adds the mtime.
pub(super) fn file_header(
    text: &Input,
    view: Option<&View<'_>>,
    now: i64,
    tool: &TextTool,
) -> String {
    if tool.flavour == Flavour::Busybox {
        return text.name.clone();
    }
    let found = text.path.as_deref().zip(view).and_then(|(path, view)| match view.find(path) {
        Ok(NodeRef::File(file)) => Some(unix_millis(file.meta.modified)),
        _ => None,
    });
    let modified = if text.is_missing { 0 } else { found.unwrap_or(now) };
    format!("{}\t{}", text.name, time_of(modified, "%Y-%m-%d %H:%M:%S.%9f +0000"))
}

/// Prints the result and returns whether the files differ.
pub(super) fn compare(
    one: &Input,
    two: &Input,
    headers: [String; 2],
    tool: &TextTool,
    out: &mut Vec<u8>,
) -> bool {
    let is_same = one.bytes == two.bytes;
    let is_binary = !tool.has('a') && [one, two].iter().any(|text| text.bytes.contains(&0));
    if is_binary && !is_same {
        let has_word = tool.flavour == Flavour::Gnu && !tool.has('q');
        let files = if has_word { "Binary files" } else { "Files" };
        out.extend_from_slice(format!("{files} {} and {} differ\n", one.name, two.name).as_bytes());
        return true;
    }

    let found = if is_same { Vec::new() } else { format_changes(one, two, headers, tool) };
    let differs = !found.is_empty();

    if tool.has('q') {
        if differs {
            out.extend_from_slice(
                format!("Files {} and {} differ\n", one.name, two.name).as_bytes(),
            );
        }
    } else {
        out.extend(if tool.has(COLOURED) { paint(&found) } else { found });
    }

    if !differs && tool.has('s') {
        out.extend_from_slice(
            format!("Files {} and {} are identical\n", one.name, two.name).as_bytes(),
        );
    }
    differs
}

pub(super) fn diff(tool: &TextTool, kernel: &mut Kernel<'_>, host: HostPid) -> Outcome {
    let [one, two] = tool.inputs.as_slice() else { return Outcome::default() };
    let now = unix_millis(kernel.now);

    let at = kernel
        .sandbox
        .processes
        .get(&host)
        .and_then(|process| Some((process.container?, process.user)));
    let view = at.and_then(|(container, user)| kernel.view(container, user));
    let headers = [one, two].map(|text| file_header(text, view.as_ref(), now, tool));

    let mut out = Vec::new();
    let code = i32::from(compare(one, two, headers, tool, &mut out));
    Outcome { out, code, ..Outcome::default() }
}

/// The option arguments, as `diff` repeats them.
pub(super) fn option_args(argv: &[String]) -> String {
    let options = argv.iter().filter(|arg| arg.len() > 1 && arg.starts_with('-'));
    options.map(|word| format!("{} ", lossy_string(word.as_bytes()))).collect()
}
