//! The editor for a `kubectl edit` that an attempt of an earlier version has left open. The shell's
//! editors are programs of the workstation.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::widgets::Widget;
use ratatui_textarea::{CursorMove, DataCursor, Input, Key, TextArea, WrapMode};

use super::ui_command::{EditResult, EditTarget, UiCommand};
use super::{Cover, PastedKeys, Screen, ScreenName};
use crate::action::Action;
use crate::event::{KeyCode, KeyEvent};
use crate::screen_context::ScreenContext;
use crate::theme::{Meaning, Theme};
use crate::widget::{pane, text};

/// Spaces per level of indentation.
const LEVEL: usize = 2;
/// Comments that kubectl puts above an object are wrapped at this column, so that they fit beside a
/// story.
const COMMENT_WIDTH: usize = 55;

pub struct Editor {
    target: EditTarget,
    area: TextArea<'static>,
    /// The original text.
    opened: String,
    /// The lines that the editor began with.
    before: Vec<String>,
    /// Whether the question about unsaved changes is shown.
    is_leaving: bool,
    /// Whether the editor is reduced to three rows, so that the story can be read.
    is_aside: bool,
}

impl Editor {
    #[must_use]
    pub fn new(target: EditTarget, text: &str, theme: Theme) -> Self {
        let is_file = matches!(target, EditTarget::File(_));
        let before = if is_file {
            text.lines().map(str::to_owned).collect()
        } else {
            with_wrapped_comments(text)
        };

        let mut area = TextArea::new(before.clone());
        area.set_tab_length(LEVEL as u8);
        // Objects have an annotation with their last manifest, one very long line. It is cut, not
        // wrapped.
        area.set_wrap_mode(if is_file { WrapMode::WordOrGlyph } else { WrapMode::None });
        area.set_style(theme.style(Meaning::Text));
        area.set_line_number_style(theme.style(Meaning::Muted));
        area.set_cursor_line_style(theme.style(Meaning::Bar));
        Self { target, area, opened: text.to_owned(), before, is_leaving: false, is_aside: false }
    }

    /// The indentation of a new line: that of the present line, and one level more after the first
    /// field of a list element, after a field without a value, and inside a block. If the text
    /// after the cursor begins with spaces, it keeps those.
    fn indentation(&self) -> String {
        let DataCursor(row, column) = self.area.cursor();
        let (before, behind) = text::split(&self.area.lines()[row], column);
        if behind.starts_with(' ') {
            return String::new();
        }

        let text = before.trim_start_matches(' ');
        let is_element = text.starts_with("- ") && text.contains(':');
        let field = before.len() - text.len() + if is_element { LEVEL } else { 0 };
        // These open a block in nginx's configuration, a shell script or YAML.
        let opens = ["{", " do", " then", "else", " |"].iter().any(|end| text.ends_with(end));
        let columns = if text.ends_with(':') {
            self.below_field(row, field)
        } else {
            field + if opens { LEVEL } else { 0 }
        };
        " ".repeat(columns)
    }

    /// The indentation below a field: that of existing lines, else one level. A list may begin in
    /// the column of its field.
    fn below_field(&self, row: usize, field: usize) -> usize {
        let next = self.area.lines()[row + 1..].iter().find(|line| !line.trim().is_empty());
        let (blanks, is_element) = next.map_or((0, false), |line| {
            let text = line.trim_start_matches(' ');
            (line.len() - text.len(), text.starts_with("- "))
        });
        if blanks > field || blanks == field && is_element { blanks } else { field + LEVEL }
    }

    /// Cuts the line with the cursor; ctrl-y inserts it again.
    fn cut_line(&mut self) {
        self.area.cancel_selection();
        self.area.move_cursor(CursorMove::Head);
        self.area.start_selection();
        self.area.move_cursor(CursorMove::End);
        // One further takes the line break too.
        self.area.move_cursor(CursorMove::Forward);
        self.area.cut();
    }

    fn key(&mut self, key: &KeyEvent) {
        let is_ctrl = key.modifiers.ctrl;
        match key.code {
            KeyCode::Char('k') if is_ctrl => self.cut_line(),
            KeyCode::Enter => {
                let indentation = self.indentation();
                self.area.input(text_area_input(key));
                self.area.insert_str(indentation);
            }
            _ => {
                // In the indentation, backspace deletes a whole level.
                let column = self.column_in_indentation();
                if key.code == KeyCode::Backspace
                    && column > 0
                    && column.is_multiple_of(LEVEL)
                    && !self.area.is_selecting()
                {
                    // This deletes one space, and the key itself the other.
                    self.area.delete_char();
                }
                self.area.input(text_area_input(key));
            }
        }
    }

    /// Moves the cursor by a page, so that a short text stays in view.
    fn page(&mut self, key: KeyCode, rows: u16) -> bool {
        let step = match key {
            KeyCode::PageDown => CursorMove::Down,
            KeyCode::PageUp => CursorMove::Up,
            _ => return false,
        };
        for _ in 0..rows {
            self.area.move_cursor(step);
        }
        true
    }

    /// The column of the cursor if there are only spaces before it, else 0.
    fn column_in_indentation(&self) -> usize {
        let DataCursor(row, column) = self.area.cursor();
        let is_blank = self.area.lines()[row].chars().take(column).all(|letter| letter == ' ');
        if is_blank { column } else { 0 }
    }

    fn end(&self, text: Option<String>) -> Vec<UiCommand> {
        vec![UiCommand::FinishEdit(EditResult { target: self.target.clone(), text })]
    }

    fn text(&self) -> String {
        // An unchanged text goes back as it came, without the wrapping of its comments.
        if self.is_changed() { self.area.lines().join("\n") + "\n" } else { self.opened.clone() }
    }

    fn save(&self) -> Vec<UiCommand> {
        self.end(Some(self.text()))
    }

    /// An empty file is opened as one empty line, which is no change.
    fn is_changed(&self) -> bool {
        self.area.lines() != self.before && !(is_empty(&self.before) && is_empty(self.area.lines()))
    }

    /// Handles the answer to the question about unsaved changes. The keys `:wq` and `:q!` work as
    /// in vi.
    fn leave(&mut self, action: &Action) -> Vec<UiCommand> {
        match action {
            Action::Save => return self.save(),
            Action::Key(key) => match key.code {
                KeyCode::Enter => return self.save(),
                KeyCode::Char('n' | '!') => return self.end(None),
                _ => {}
            },
            Action::Back | Action::Interrupt => self.is_leaving = false,
            _ => {}
        }
        vec![UiCommand::Handled]
    }
}

fn text_area_input(event: &KeyEvent) -> Input {
    let key = match event.code {
        KeyCode::Char(letter) => Key::Char(letter),
        KeyCode::Enter => Key::Enter,
        KeyCode::Esc => Key::Esc,
        KeyCode::Tab => Key::Tab,
        KeyCode::Backspace => Key::Backspace,
        KeyCode::Delete => Key::Delete,
        KeyCode::Up => Key::Up,
        KeyCode::Down => Key::Down,
        KeyCode::Left => Key::Left,
        KeyCode::Right => Key::Right,
        KeyCode::Home => Key::Home,
        KeyCode::End => Key::End,
        KeyCode::PageUp => Key::PageUp,
        KeyCode::PageDown => Key::PageDown,
        KeyCode::Function(number) => Key::F(number),
    };
    Input {
        key,
        ctrl: event.modifiers.ctrl,
        alt: event.modifiers.alt,
        shift: event.modifiers.shift,
    }
}

/// The lines of an object for `kubectl edit`, with its leading comments wrapped. kubectl ignores
/// those comments.
fn with_wrapped_comments(object: &str) -> Vec<String> {
    let mut is_head = true;
    let mut lines = Vec::new();
    for line in object.lines() {
        is_head &= line.starts_with('#');
        match line.strip_prefix("# ").filter(|_| is_head) {
            Some(comment) => {
                lines.extend(
                    text::wrap(comment, COMMENT_WIDTH).into_iter().map(|part| format!("# {part}")),
                );
            }
            None => lines.push(line.to_owned()),
        }
    }
    lines
}

/// Indents pasted lines to the column of the first one, because columns matter in YAML. Lines that
/// already have that indentation stay as they are.
fn indented(pasted: &str, column: usize) -> String {
    // Terminals send the line breaks of a paste as carriage returns.
    let text = pasted.replace("\r\n", "\n").replace('\r', "\n");
    let rest = text.lines().skip(1).filter(|line| !line.trim().is_empty());
    if rest.map(leading_spaces).min().is_none_or(|least| least >= column) {
        return text;
    }

    let indentation = " ".repeat(column);
    let last = text.matches('\n').count();
    let lines = text.split('\n').enumerate().map(|(row, line)| {
        // An empty last line is indented too, because the cursor is there.
        let is_moved = row > 0 && (!line.is_empty() || row == last);
        if is_moved { format!("{indentation}{line}") } else { line.to_owned() }
    });
    lines.collect::<Vec<_>>().join("\n")
}

fn leading_spaces(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn is_empty(lines: &[String]) -> bool {
    lines.iter().all(String::is_empty)
}

impl Screen for Editor {
    fn name(&self) -> ScreenName {
        ScreenName::Editor
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        match &self.target {
            EditTarget::Invocation(_) => context.text("editor-title"),
            EditTarget::File(name) => name.clone(),
        }
    }

    fn unsaved_edit(&self) -> Option<EditResult> {
        Some(EditResult { target: self.target.clone(), text: Some(self.text()) })
    }

    fn pasted_keys(&self) -> PastedKeys {
        if self.is_leaving || self.is_aside { PastedKeys::None } else { PastedKeys::Lines }
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        if self.is_aside { Cover::Bottom(3) } else { Cover::Beside }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        if self.is_leaving {
            return self.leave(action);
        }

        // Any key brings the editor back, and does nothing else.
        if std::mem::take(&mut self.is_aside) {
            return vec![UiCommand::Handled];
        }

        match action {
            Action::NextPane => self.is_aside = true,
            Action::Save => return self.save(),
            Action::Back | Action::Interrupt if self.is_changed() => self.is_leaving = true,
            Action::Back | Action::Interrupt => return self.end(None),
            Action::Key(key) if self.page(key.code, context.body.height.saturating_sub(3)) => {}
            Action::Key(key) => self.key(key),
            Action::Paste(pasted) => {
                self.area.insert_str(indented(pasted, self.column_in_indentation()));
            }
            _ => {}
        }
        vec![UiCommand::Handled]
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        if self.is_aside {
            text::put_at(
                buffer,
                inside,
                (1, 0),
                &context.text("editor-aside"),
                context.style(Meaning::Key),
            );
            return;
        }

        (&self.area).render(inside, buffer);
        if self.is_leaving {
            let line = Rect { y: inside.bottom().saturating_sub(1), height: 1, ..inside };
            buffer.set_style(line, context.style(Meaning::Selected));
            let question = format!("{:<1$}", context.text("editor-leave"), usize::from(line.width));
            text::put_at(buffer, line, (0, 0), &question, context.style(Meaning::Selected));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::theme::{Colours, Glyphs};

    #[test]
    fn what_is_pasted_stands_in_line() {
        let snippet = "function shutdown {\n  rm /data/lock\n}\ntrap shutdown SIGTERM SIGINT";
        assert_eq!(
            indented(snippet, 4),
            "function shutdown {\n      rm /data/lock\n    }\n    trap shutdown SIGTERM SIGINT"
        );
        assert_eq!(indented(snippet, 0), snippet);
        // Copied from such a block, without the indentation of the first line.
        let copied = "if true; then\n      echo\n    fi";
        assert_eq!(indented(copied, 4), copied);
    }

    #[test]
    fn a_new_line_begins_below_the_one_before() {
        let theme = Theme { colours: Colours::None, glyphs: Glyphs::Unicode };
        let after = |line: &str| {
            let mut editor = Editor::new(EditTarget::File("a.yaml".into()), line, theme);
            editor.area.move_cursor(CursorMove::End);
            editor.indentation().len()
        };
        assert_eq!(
            ["spec:", "    image: nginx", "  - name: web", "  - get", "  - |"].map(after),
            [2, 4, 4, 2, 4]
        );
        assert_eq!(["  - httpGet:", "    env:", "  - run: |"].map(after), [6, 6, 6]);
        assert_eq!(
            [after("    while true; do"), after("  function shutdown {"), after("    done")],
            [6, 4, 4]
        );
        // In the column of the existing elements.
        assert_eq!([after("  env:\n  - name: PORT"), after("  env:\n    - name: PORT")], [2, 4]);
        // Before an existing line with its indentation.
        assert!(
            Editor::new(EditTarget::File("a.yaml".into()), "  - name: web", theme)
                .indentation()
                .is_empty()
        );
    }
}
