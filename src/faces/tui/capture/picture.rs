//! A screen as SVG or plain text.

use std::fmt::Write;
use std::ops::Range;

use ratatui::buffer::{Buffer, Cell};
use ratatui::layout::Position;
use ratatui::style::{Color, Modifier};
use unicode_width::UnicodeWidthStr;

use podlab_engine::SortedMap;

/// In pixels.
pub(super) const CELL_WIDTH: u32 = 9;
pub(super) const CELL_HEIGHT: u32 = 19;
const BASE_LINE: u32 = 14;
pub(super) const MARGIN: u32 = 12;
/// The default colours of the terminal.
pub(super) const FOREGROUND: &str = "#d7dae0";
const BACKGROUND: &str = "#0c0c14";
/// The sixteen colours of a terminal.
const SIXTEEN: [&str; 16] = [
    "#0c0c14", "#e06c75", "#98c379", "#e5c07b", "#61afef", "#c678dd", "#56b6c2", "#c8ccd4",
    "#5c6370", "#ff7b86", "#b5e890", "#ffd68a", "#82c4ff", "#dd9bf0", "#7fdbe6", "#ffffff",
];

pub(super) const SVG_END: &str = "</g>\n</svg>\n";

/// The screen as text, one line per row, without trailing spaces.
#[must_use]
pub fn text(buffer: &Buffer) -> String {
    let mut out = String::new();
    for row in 0..buffer.area.height {
        let mut line = String::new();
        for (_, cell) in row_cells(buffer, row) {
            line.push_str(cell.symbol());
        }
        out.push_str(line.trim_end());
        out.push('\n');
    }
    out
}

/// The cell in which `wanted` begins. If the screen has it several times, the last one.
#[must_use]
pub fn find(buffer: &Buffer, wanted: &str) -> Option<Position> {
    let screen = text(buffer);
    let rows = (0..buffer.area.height).zip(screen.lines());
    let found = rows.filter_map(|(row, line)| Some((line[..line.rfind(wanted)?].width(), row)));
    found.last().map(|(column, row)| Position::new(column as u16, row))
}

/// The screen as SVG. Every character is positioned by itself, so that the columns are right with
/// any font.
#[must_use]
pub fn svg(buffer: &Buffer) -> String {
    let mut out = svg_head(buffer.area.width, u32::from(buffer.area.height) * CELL_HEIGHT);
    for row in 0..buffer.area.height {
        backgrounds(&mut out, buffer, row);
        characters(&mut out, buffer, row);
    }
    out + SVG_END
}

/// The beginning of a picture whose content is `height` pixels high.
pub(super) fn svg_head(columns: u16, height: u32) -> String {
    let full_width = u32::from(columns) * CELL_WIDTH + 2 * MARGIN;
    let full_height = height + 2 * MARGIN;
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{full_width}" height="{full_height}" viewBox="0 0 {full_width} {full_height}">
<rect width="100%" height="100%" rx="8" fill="{BACKGROUND}"/>
<g transform="translate({MARGIN} {MARGIN})" font-family="DejaVu Sans Mono, Menlo, Consolas, WenQuanYi Zen Hei, Noto Sans Mono CJK TC, monospace" font-size="15" xml:space="preserve">
"#
    )
}

/// One row as SVG, with one element for all characters of a style. A film has many rows.
pub(super) fn row(buffer: &Buffer, row: u16) -> String {
    let mut out = String::new();
    backgrounds(&mut out, buffer, row);

    // By their attributes: the positions of the characters, and the characters.
    let mut styles: SortedMap<String, (Vec<String>, String)> = SortedMap::new();
    for (column, cell) in
        row_cells(buffer, row).filter(|(_, cell)| !cell.symbol().trim().is_empty())
    {
        let (positions, letters) = styles.entry(attributes(cell)).or_default();
        // SVG wants a position for each character, also for a combining one.
        let x = (u32::from(column) * CELL_WIDTH).to_string();
        positions.extend(cell.symbol().chars().map(|_| x.clone()));
        letters.push_str(cell.symbol());
    }

    let y = u32::from(row) * CELL_HEIGHT + BASE_LINE;
    for (attributes, (positions, letters)) in styles.iter() {
        let x = positions.join(" ");
        // Writing into a String cannot fail.
        let _ = write!(out, r#"<text x="{x}" y="{y}" {attributes}>{}</text>"#, escaped(letters));
    }
    out
}

/// The cells of a row with their columns, without the second halves of wide characters.
fn row_cells(buffer: &Buffer, row: u16) -> impl Iterator<Item = (u16, &Cell)> {
    let mut skip = 0;
    (0..buffer.area.width).filter_map(move |column| {
        let cell = buffer.cell((buffer.area.x + column, buffer.area.y + row))?;
        if skip > 0 {
            skip -= 1;
            return None;
        }
        skip = cell.symbol().width().saturating_sub(1);
        Some((column, cell))
    })
}

/// The colours that a cell is drawn with, after reversing.
struct Paint {
    foreground: String,
    /// `None` leaves the picture's own background.
    background: Option<String>,
}

impl Paint {
    fn of(cell: &Cell) -> Self {
        let foreground = colour(cell.fg).unwrap_or_else(|| FOREGROUND.to_owned());
        let background = colour(cell.bg);
        if cell.modifier.contains(Modifier::REVERSED) {
            let text = background.unwrap_or_else(|| BACKGROUND.to_owned());
            return Self { foreground: text, background: Some(foreground) };
        }
        Self { foreground, background }
    }
}

/// Neighbouring cells with the same background, which become one rectangle.
struct Run {
    columns: Range<u32>,
    colour: String,
}

fn backgrounds(out: &mut String, buffer: &Buffer, row: u16) {
    let mut runs: Vec<Run> = Vec::new();
    for (column, cell) in row_cells(buffer, row) {
        let Some(colour) = Paint::of(cell).background else { continue };
        let from = u32::from(column);
        let to = from + cell.symbol().width().max(1) as u32;
        match runs.last_mut() {
            Some(run) if run.colour == colour && run.columns.end == from => run.columns.end = to,
            _ => runs.push(Run { columns: from..to, colour }),
        }
    }

    let y = u32::from(row) * CELL_HEIGHT;
    for Run { columns, colour } in runs {
        let x = columns.start * CELL_WIDTH;
        let width = (columns.end - columns.start) * CELL_WIDTH;
        let _ = writeln!(
            out,
            r#"<rect x="{x}" y="{y}" width="{width}" height="{CELL_HEIGHT}" fill="{colour}"/>"#
        );
    }
}

fn characters(out: &mut String, buffer: &Buffer, row: u16) {
    let y = u32::from(row) * CELL_HEIGHT + BASE_LINE;
    for (column, cell) in row_cells(buffer, row) {
        let symbol = cell.symbol();
        // A space is invisible unless it is underlined; its background is drawn already.
        if symbol.trim().is_empty() && !cell.modifier.contains(Modifier::UNDERLINED) {
            continue;
        }

        let x = u32::from(column) * CELL_WIDTH;
        let attributes = attributes(cell);
        let _ = writeln!(out, r#"<text x="{x}" y="{y}" {attributes}>{}</text>"#, escaped(symbol));
    }
}

/// The colour and the style of a cell's character.
fn attributes(cell: &Cell) -> String {
    let mut attributes = format!(r#"fill="{}""#, Paint::of(cell).foreground);
    for (modifier, attribute) in [
        (Modifier::BOLD, r#" font-weight="bold""#),
        (Modifier::ITALIC, r#" font-style="italic""#),
        (Modifier::UNDERLINED, r#" text-decoration="underline""#),
        (Modifier::DIM, r#" opacity="0.6""#),
    ] {
        if cell.modifier.contains(modifier) {
            attributes.push_str(attribute);
        }
    }
    attributes
}

pub(super) fn escaped(text: &str) -> String {
    html_escape::encode_text(text).into_owned()
}

pub(crate) fn colour(colour: Color) -> Option<String> {
    let index = match colour {
        Color::Reset => return None,
        Color::Rgb(red, green, blue) => return Some(format!("#{red:02x}{green:02x}{blue:02x}")),
        Color::Indexed(index) => index,
        Color::Black => 0,
        Color::Red => 1,
        Color::Green => 2,
        Color::Yellow => 3,
        Color::Blue => 4,
        Color::Magenta => 5,
        Color::Cyan => 6,
        Color::Gray => 7,
        Color::DarkGray => 8,
        Color::LightRed => 9,
        Color::LightGreen => 10,
        Color::LightYellow => 11,
        Color::LightBlue => 12,
        Color::LightMagenta => 13,
        Color::LightCyan => 14,
        Color::White => 15,
    };
    Some(indexed(index))
}

/// One of the 256 colours: sixteen named ones, a cube of 6×6×6, 24 greys.
fn indexed(index: u8) -> String {
    const STEPS: [u8; 6] = [0, 95, 135, 175, 215, 255];
    match index {
        0..16 => SIXTEEN[usize::from(index)].to_owned(),
        16..232 => {
            let cube = usize::from(index - 16);
            format!("#{:02x}{:02x}{:02x}", STEPS[cube / 36], STEPS[cube / 6 % 6], STEPS[cube % 6])
        }
        _ => {
            let grey = 8 + (index - 232) * 10;
            format!("#{grey:02x}{grey:02x}{grey:02x}")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ratatui::layout::Rect;
    use ratatui::style::Style;

    #[test]
    fn wide_characters_take_two_cells_and_markup_is_escaped() {
        let mut buffer = Buffer::empty(Rect::new(0, 0, 8, 2));
        buffer.set_string(0, 0, "節點 <&", Style::new().fg(Color::Red).bg(Color::Indexed(237)));
        assert_eq!(text(&buffer), "節點 <&\n\n");
        let picture = svg(&buffer);
        assert!(picture.contains(r##"<text x="18" y="14" fill="#e06c75">點</text>"##), "{picture}");
        assert!(picture.contains("&lt;") && picture.contains("&amp;"));
    }
}
