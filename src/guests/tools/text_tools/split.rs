//! `split`: splits a file into pieces.

use podlab_machine::guest::GuestContext;
use podlab_machine::image::units::parse_bytes;
use podlab_machine::kernel::descriptor::OpenMode;

use super::{Outcome, TextTool};
use crate::whole_input::write_file;

const DEFAULT_LINES: usize = 1_000;

/// How many pieces podlab makes at most.
const PIECES_MAX: usize = 10_000;

enum PieceSize {
    Lines(usize),
    Bytes(usize),
    /// `-n`: the number of pieces.
    Parts(usize),
}

fn parse_size(tool: &TextTool) -> Result<PieceSize, String> {
    if let Some(bytes) = parse_count(tool, 'b', "bytes")? {
        return Ok(PieceSize::Bytes(bytes));
    }
    if let Some(parts) = parse_count(tool, 'n', "chunks")? {
        return Ok(PieceSize::Parts(parts));
    }
    Ok(PieceSize::Lines(parse_count(tool, 'l', "lines")?.unwrap_or(DEFAULT_LINES)))
}

/// It stops after the first piece that is too many.
fn pieces(text: &[u8], size: &PieceSize) -> Vec<Vec<u8>> {
    match size {
        PieceSize::Bytes(bytes) => {
            text.chunks(*bytes).take(PIECES_MAX + 1).map(<[u8]>::to_vec).collect()
        }
        PieceSize::Lines(count) => {
            let lines: Vec<&[u8]> = text.split_inclusive(|byte| *byte == b'\n').collect();
            lines.chunks(*count).take(PIECES_MAX + 1).map(<[&[u8]]>::concat).collect()
        }
        PieceSize::Parts(count) => {
            // The last piece takes what is left.
            let length = text.len() / count;
            (0..*count)
                .map(|at| {
                    let end = if at + 1 == *count { text.len() } else { (at + 1) * length };
                    text[at * length..end].to_vec()
                })
                .collect()
        }
    }
}

/// `aa`, `ab`, …; with `-d` `00`, `01`, ….
fn suffix(mut number: usize, length: usize, is_numeric: bool) -> Option<String> {
    let (base, first) = if is_numeric { (10, b'0') } else { (26, b'a') };
    let mut letters = Vec::new();
    for _ in 0..length {
        letters.push(char::from(first + u8::try_from(number % base).ok()?));
        number /= base;
    }
    (number == 0).then(|| letters.iter().rev().collect())
}

pub(super) fn split(tool: &TextTool, ctx: &mut GuestContext<'_, '_>) -> Outcome {
    let size = match parse_size(tool) {
        Ok(PieceSize::Parts(PIECES_MAX..)) => {
            return failed("podlab makes at most 10000 pieces".into());
        }
        Ok(size) => size,
        Err(err) => return failed(err),
    };

    let prefix = tool.arguments.operands.get(1).map_or("x", String::as_str);
    let length = tool.arguments.number('a').filter(|length| (1..=16).contains(length)).unwrap_or(2);
    let pieces = tool.inputs.first().map(|text| pieces(&text.bytes, &size)).unwrap_or_default();
    if pieces.len() > PIECES_MAX {
        return failed("podlab makes at most 10000 pieces".into());
    }

    for (number, piece) in pieces.into_iter().enumerate() {
        let Some(suffix) = suffix(number, length, tool.has('d')) else {
            return failed("output file suffixes exhausted".into());
        };

        let name = format!("{prefix}{suffix}");
        if let Err(error) = write_file(&name, OpenMode::Write, &piece, ctx) {
            return failed(format!("{name}: {error}"));
        }
    }
    Outcome::default()
}

fn failed(err: String) -> Outcome {
    Outcome { err, code: 1, ..Outcome::default() }
}

/// The positive value of the option `letter`, which may have a suffix such as `K`.
fn parse_count(tool: &TextTool, letter: char, unit: &str) -> Result<Option<usize>, String> {
    let Some(text) = tool.arguments.value(letter) else { return Ok(None) };
    match text.parse::<usize>().ok().or_else(|| usize::try_from(parse_bytes(&text)?).ok()) {
        Some(count @ 1..) => Ok(Some(count)),
        _ => Err(format!("invalid number of {unit}: '{text}'")),
    }
}
