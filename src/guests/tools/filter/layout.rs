//! Line layout filters: `fold`, `nl`, `rev`, `tac`.

use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

/// The most bytes buffered for one line, or for the whole input of `tac`.
const BUFFER_MAX: usize = 8 << 20;

/// The widest number or line.
const WIDTH_MAX: usize = 10_000;

#[derive(Clone, Debug)]
enum Mode {
    Fold {
        width: usize,
        /// `-s`: breaks between words where possible.
        at_spaces: bool,
    },
    Nl {
        next: i64,
        step: i64,
        width: usize,
        separator: String,
        /// `-b`: `a` all lines, `t` those that are not empty, `n` none.
        body_style: char,
        /// `-n`: `ln`, `rn`, `rz`
        format: String,
    },
    /// Reverses each line.
    Rev,
    /// Reverses the order of lines.
    Tac,
}

#[derive(Clone, Debug)]
pub struct Layout {
    mode: Mode,
    /// An incomplete line, or the whole input of `tac`.
    buffer: Vec<u8>,
}

impl Layout {
    pub fn new(name: &str, arguments: &Arguments, flavour: Flavour) -> Result<Self, String> {
        let number = |letter: char, fallback: usize, what: &str| match arguments.value(letter) {
            None => Ok(fallback),
            Some(text) => match (text.parse::<usize>(), flavour) {
                (Ok(number @ 1..=WIDTH_MAX), _) => Ok(number),
                (Ok(number), Flavour::Busybox) => {
                    Err(format!("number {number} is not in 1..{WIDTH_MAX} range"))
                }
                (Ok(_), _) => {
                    Err(format!("invalid {what}: '{text}': Numerical result out of range"))
                }
                (Err(_), Flavour::Busybox) => Err(format!("invalid number '{text}'")),
                (Err(_), _) => Err(format!("invalid {what}: '{text}'")),
            },
        };
        let integer = |letter: char, fallback: i64| {
            arguments.value(letter).and_then(|text| text.parse().ok()).unwrap_or(fallback)
        };

        let mode = match name {
            "fold" => Mode::Fold {
                width: number('w', 80, "number of columns")?,
                at_spaces: arguments.letters.contains('s'),
            },
            "nl" => Mode::Nl {
                next: integer('v', 1),
                step: integer('i', 1),
                width: number('w', 6, "line number field width")?,
                separator: arguments.value('s').unwrap_or_else(|| "\t".to_owned()),
                body_style: arguments
                    .value('b')
                    .and_then(|text| text.chars().next())
                    .unwrap_or('t'),
                format: arguments.value('n').unwrap_or_else(|| "rn".to_owned()),
            },
            "rev" => Mode::Rev,
            _ => Mode::Tac,
        };
        Ok(Self { mode, buffer: Vec::new() })
    }

    pub(super) fn is_out_of_memory(&self) -> bool {
        self.buffer.len() > BUFFER_MAX
    }

    /// Flushes what remains of the previous file.
    pub(super) fn start_file(&mut self, out: &mut Vec<u8>) {
        if !matches!(self.mode, Mode::Nl { .. }) {
            self.finish(out);
        }
    }

    pub(super) fn feed(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        self.buffer.extend_from_slice(bytes);
        if let Mode::Tac = self.mode {
            return;
        }

        let complete_len =
            self.buffer.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
        let lines: Vec<u8> = self.buffer.drain(..complete_len).collect();
        for line in lines.split_inclusive(|byte| *byte == b'\n') {
            self.write_line(line, out);
        }
    }

    /// Writes what is left.
    pub(super) fn finish(&mut self, out: &mut Vec<u8>) {
        let buffer = std::mem::take(&mut self.buffer);
        match self.mode {
            Mode::Tac => buffer
                .split_inclusive(|byte| *byte == b'\n')
                .rev()
                .for_each(|line| out.extend_from_slice(line)),
            _ if buffer.is_empty() => {}
            _ => self.write_line(&buffer, out),
        }
    }

    fn write_line(&mut self, line: &[u8], out: &mut Vec<u8>) {
        let (text, end) =
            line.strip_suffix(b"\n").map_or((line, &b""[..]), |text| (text, &b"\n"[..]));

        match &mut self.mode {
            Mode::Fold { width, at_spaces } => fold_line(text, *width, *at_spaces, out),
            Mode::Nl { next, step, width, separator, body_style, format } => {
                let width = *width;
                let is_counted = *body_style == 'a' || *body_style == 't' && !text.is_empty();
                if is_counted {
                    let number = match format.as_str() {
                        "ln" => format!("{next:<width$}"),
                        "rz" => format!("{next:0>width$}"),
                        _ => format!("{next:>width$}"),
                    };
                    out.extend_from_slice(format!("{number}{separator}").as_bytes());
                    *next = next.saturating_add(*step);
                } else {
                    out.extend_from_slice(" ".repeat(width + separator.len()).as_bytes());
                }
                out.extend_from_slice(text);
                // `nl` adds a missing final newline.
                return out.push(b'\n');
            }
            Mode::Rev => out.extend(
                String::from_utf8_lossy(text).chars().rev().collect::<String>().into_bytes(),
            ),
            Mode::Tac => {}
        }
        out.extend_from_slice(end);
    }
}

fn column_after(column: usize, byte: u8) -> usize {
    match byte {
        b'\t' => column + 8 - column % 8,
        8 => column.saturating_sub(1),
        b'\r' => 0,
        _ => column + 1,
    }
}

fn fold_line(text: &[u8], width: usize, at_spaces: bool, out: &mut Vec<u8>) {
    let mut from = 0;
    let mut column = 0;
    let mut at = 0;
    while at < text.len() {
        let next = column_after(column, text[at]);
        // A character that is wider than the line still gets a line of its own.
        if next <= width || at == from {
            (column, at) = (next, at + 1);
            continue;
        }

        let space = text[from..at]
            .iter()
            .rposition(|byte| matches!(byte, b' ' | b'\t'))
            .filter(|_| at_spaces);
        let to = space.map_or(at, |space| from + space + 1);
        out.extend_from_slice(&text[from..to]);
        out.push(b'\n');
        (from, at, column) = (to, to, 0);
    }
    out.extend_from_slice(&text[from..]);
}
