//! The picture as SVG for paper. It has classes in place of colours, which `assets/handout.css`
//! gives, and every character has its position, so that the columns are right with any font.

use ratatui::layout::{Rect, Size};
use unicode_width::UnicodeWidthChar;

use podlab_app::handout::Print;
use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::text::escaped_html;
use podlab_engine::SortedMap;
use podlab_picture::Picture;

use super::Drawing;
use super::palette::Tint;
use super::sheet::{DOWN, LEFT, RIGHT, Sheet, UP, Wire};
use crate::memory::Density;

/// Across a page, the letters of so many columns have nearly 8 points. Three lanes then have room
/// for the whole names of most Pods.
const COLUMNS: u16 = 110;
/// About a third of a page. A picture that needs more gives up details.
const ROWS_MAX: u16 = 26;
const CELL_WIDTH: u32 = 10;
const CELL_HEIGHT: u32 = 22;
const BASE_LINE: u32 = 17;

/// The [`Printer`](podlab_app::handout::Printer) of handouts.
#[must_use]
pub fn print_picture(picture: &Picture, look: &Look<'_>) -> Print {
    let Drawing { sheet, density, .. } = lowest_drawing(picture, look);
    let letters = letters(&sheet);

    let width = u32::from(COLUMNS) * CELL_WIDTH;
    let areas = sheet.grounds.iter().chain(&sheet.fills).map(|(area, _)| area.bottom());
    let rows = areas.chain(sheet.texts.iter().map(|(at, _)| at.y + 1)).max().unwrap_or(0);
    let height = u32::from(rows) * CELL_HEIGHT;
    let mut svg = format!("<svg viewBox=\"-2 -2 {} {}\">", width + 4, height + 4);
    svg.extend(sheet.grounds.iter().chain(&sheet.fills).map(|(area, tint)| fill(*area, *tint)));
    svg += &wires(&sheet, &letters);
    svg += &texts(&letters);
    svg += "</svg>";

    Print {
        svg,
        marks: picture.pods().map(|pod| pod.mark).collect(),
        is_squeezed: density == Density::Squeezed,
    }
}

/// The characters by row and column. The second half of a wide one is `None`.
type Letters = SortedMap<(u16, u16), Option<(char, Ink)>>;

/// A drawing fills the rows that it gets, so it gets no more than it needs.
fn lowest_drawing(picture: &Picture, look: &Look<'_>) -> Drawing {
    let fit = |rows, least| Drawing::fit(picture, look, Size::new(COLUMNS, rows + 1), least);
    let roomy = fit(ROWS_MAX, Density::Plain);

    let mut lower = (1..ROWS_MAX).map(|rows| fit(rows, roomy.density));
    lower.find(|it| it.density == roomy.density && it.sheet.height <= it.window).unwrap_or(roomy)
}

/// As in a terminal, a later text covers an earlier one.
fn letters(sheet: &Sheet) -> Letters {
    let mut letters = Letters::new();
    for (at, phrase) in &sheet.texts {
        let mut x = at.x;
        for (letter, ink) in phrase.letters() {
            let columns = letter.width().unwrap_or(0) as u16;
            for half in 0..columns {
                letters.insert((at.y, x + half), (half == 0).then_some((letter, ink)));
            }
            x += columns;
        }
    }
    letters
}

fn fill(area: Rect, tint: Tint) -> String {
    let (x, y) = (u32::from(area.x) * CELL_WIDTH, u32::from(area.y) * CELL_HEIGHT);
    let width = u32::from(area.width) * CELL_WIDTH;
    // The outlines of two cards must not touch.
    let inset = u32::from(tint.is_card());
    let height = (u32::from(area.height) * CELL_HEIGHT).saturating_sub(2 * inset);
    format!(
        "<rect class=\"{tint:?}\" x=\"{x}\" y=\"{}\" width=\"{width}\" height=\"{height}\" rx=\"4\"/>",
        y + inset
    )
}

fn wires(sheet: &Sheet, letters: &Letters) -> String {
    let mut paths: SortedMap<&str, String> = SortedMap::new();
    for (&(column, row), &(directions, wire)) in sheet.wires.iter() {
        if letters.contains_key(&(row, column)) {
            continue;
        }

        let class = match wire {
            Wire::Idle | Wire::Busy(_) | Wire::Yours => "wire",
            Wire::Slim | Wire::Thin => "thin",
            Wire::Dashed(_) => "dashed",
        };
        let (across, down) = (CELL_WIDTH / 2, CELL_HEIGHT / 2);
        let x = u32::from(column) * CELL_WIDTH + across;
        let y = u32::from(row) * CELL_HEIGHT + down;

        let arms =
            [(UP, "v-", down), (DOWN, "v", down), (LEFT, "h-", across), (RIGHT, "h", across)];
        for (direction, line, length) in arms {
            if directions & direction != 0 {
                *paths.entry(class).or_default() += &format!("M{x} {y}{line}{length}");
            }
        }
    }
    paths.iter().map(|(class, path)| format!("<path class=\"{class}\" d=\"{path}\"/>")).collect()
}

/// Neighbouring characters of one ink.
struct Words {
    row: u16,
    ink: Ink,
    positions: Vec<String>,
    text: String,
}

fn texts(letters: &Letters) -> String {
    let mut all: Vec<Words> = Vec::new();
    for (&(row, column), cell) in letters.iter() {
        let Some((letter, ink)) = *cell else { continue };
        if all.last().is_none_or(|last| (last.row, last.ink) != (row, ink)) {
            all.push(Words { row, ink, positions: Vec::new(), text: String::new() });
        }

        let words = all.last_mut().expect("there is one now");
        words.positions.push((u32::from(column) * CELL_WIDTH).to_string());
        words.text.push(letter);
    }

    let visible = all.iter().filter(|words| !words.text.trim().is_empty());
    let elements = visible.map(|Words { row, ink, positions, text }| {
        let (x, y) = (positions.join(" "), u32::from(*row) * CELL_HEIGHT + BASE_LINE);
        format!("<text class=\"{ink:?}\" x=\"{x}\" y=\"{y}\">{}</text>", escaped_html(text))
    });
    elements.collect()
}
