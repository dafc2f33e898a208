//! Turns frames into escape sequences for xterm.js. ratatui's own backends need an operating
//! system.

use ratatui::buffer::{Buffer, Cell};
use ratatui::layout::{Position, Rect};
use ratatui::style::{Color, Modifier};

const RESET_AND_CLEAR: &str = "\x1b[0m\x1b[2J";
const SHOW_CURSOR: &str = "\x1b[?25h";
const HIDE_CURSOR: &str = "\x1b[?25l";
/// Parameters of "select graphic rendition" (ECMA-48).
const MODIFIERS: [(Modifier, &str); 6] = [
    (Modifier::BOLD, ";1"),
    (Modifier::DIM, ";2"),
    (Modifier::ITALIC, ";3"),
    (Modifier::UNDERLINED, ";4"),
    (Modifier::REVERSED, ";7"),
    (Modifier::CROSSED_OUT, ";9"),
];

/// What the terminal shows.
pub(crate) struct AnsiScreen {
    shown: Buffer,
    cursor: Option<Position>,
    is_new: bool,
}

impl AnsiScreen {
    pub(crate) fn new(columns: u16, rows: u16) -> Self {
        Self { shown: Buffer::empty(Rect::new(0, 0, columns, rows)), cursor: None, is_new: true }
    }

    /// `draw` fills a frame and returns the cursor. Only cells that differ from the last frame are
    /// written.
    pub(crate) fn draw(&mut self, draw: impl FnOnce(&mut Buffer) -> Option<Position>) -> String {
        let mut frame = Buffer::empty(self.shown.area);
        let cursor = draw(&mut frame);

        let mut out =
            String::from(if std::mem::take(&mut self.is_new) { RESET_AND_CLEAR } else { "" });
        // Where the terminal's cursor is known to be, and the style that it writes with.
        let mut next = None;
        let mut style = None;

        for (column, row, cell) in self.shown.diff(&frame) {
            if next != Some((column, row)) {
                out += &move_to(column, row);
            }
            if style.replace(cell.style()) != Some(cell.style()) {
                out += &rendition(cell);
            }
            // Text of a scenario or a container must not reach the terminal as a command.
            out.extend(
                cell.symbol()
                    .chars()
                    .map(|character| if character.is_control() { ' ' } else { character }),
            );
            // Beyond ASCII the terminal may count another width.
            next = (cell.symbol().len() == 1).then_some((column + 1, row));
        }

        if !out.is_empty() || cursor != self.cursor {
            out += &match cursor {
                Some(cursor) => move_to(cursor.x, cursor.y) + SHOW_CURSOR,
                None => HIDE_CURSOR.to_owned(),
            };
        }

        self.shown = frame;
        self.cursor = cursor;
        out
    }
}

fn move_to(column: u16, row: u16) -> String {
    format!("\x1b[{};{}H", row + 1, column + 1)
}

fn rendition(cell: &Cell) -> String {
    let modifiers: String = MODIFIERS
        .iter()
        .filter(|(modifier, _)| cell.modifier.contains(*modifier))
        .map(|(_, code)| *code)
        .collect();
    format!("\x1b[0{modifiers}{}{}m", colour(38, cell.fg), colour(48, cell.bg))
}

/// The parameters that set a colour. `layer` is 38 for the foreground and 48 for the background.
fn colour(layer: u8, colour: Color) -> String {
    match colour {
        Color::Indexed(index) => format!(";{layer};5;{index}"),
        // The one colour that is not the theme's: the selection of the text area.
        Color::LightBlue => format!(";{layer};5;12"),
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_terminal_shows_each_frame_and_gets_no_control_characters() {
        let mut screen = AnsiScreen::new(80, 24);
        let mut terminal = vt100::Parser::default();
        for text in ["Pod 叢集 ready", "Pods 叢集", "ok"] {
            let mut draw = || {
                screen.draw(|frame| {
                    frame.set_string(0, 0, text, Color::Indexed(75));
                    frame[(20, 0)].set_symbol("\u{9b}");
                    None
                })
            };
            let ansi = draw();
            terminal.process(ansi.as_bytes());
            assert_eq!(terminal.screen().contents().trim_end(), text);
            assert!(ansi.contains(";38;5;75m") && !ansi.contains('\u{9b}'));
            assert_eq!(draw(), "");
        }
    }
}
