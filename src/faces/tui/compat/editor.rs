//! The screen `Editor` for programs that send it keys. The app's own editors are vim and nano on the
//! workstation, so this only joins one [`Input`] for each line.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Position, Rect};
use unicode_segmentation::UnicodeSegmentation;

use podlab_app::action::Action;
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;

use crate::hit::HitAreas;
use crate::screen::ui_command::{EditResult, EditTarget, UiCommand};
use crate::screen::{Cover, PastedKeys, Screen};
use crate::screen_context::ScreenContext;
use crate::theme::Theme;
use crate::widget::input::Input;
use crate::widget::{pane, text};

pub struct Editor {
    target: EditTarget,
    theme: Theme,
    original: String,
    /// There is always one at least.
    lines: Vec<Input>,
    row: usize,
    /// Whether the question about unsaved changes is shown.
    is_leaving: bool,
}

impl Editor {
    #[must_use]
    pub fn new(target: EditTarget, text: &str, theme: Theme) -> Self {
        let lines = lines_of(text).map(|line| line_with_cursor("", line)).collect();
        Self { target, theme, original: text.to_owned(), lines, row: 0, is_leaving: false }
    }

    fn is_changed(&self) -> bool {
        self.lines.iter().map(Input::text).ne(lines_of(&self.original))
    }

    fn text(&self) -> String {
        if !self.is_changed() {
            return self.original.clone();
        }
        self.lines.iter().map(|line| line.text() + "\n").collect()
    }

    fn end(&self, text: Option<String>) -> Vec<UiCommand> {
        vec![UiCommand::FinishEdit(EditResult { target: self.target.clone(), text })]
    }

    /// The present line before the cursor, and behind it.
    fn halves(&self) -> (String, String) {
        let before = self.lines[self.row].before();
        let behind = self.lines[self.row].text().split_off(before.len());
        (before, behind)
    }

    fn press(&mut self, key: &KeyEvent, page: usize) {
        let (before, behind) = self.halves();
        let (row, column) = (self.row, before.graphemes(true).count());
        let is_after_break = before.is_empty() && row > 0;
        let is_before_break = behind.is_empty() && row + 1 < self.lines.len();

        match key.code {
            KeyCode::Up => self.move_to(row.saturating_sub(1), column),
            KeyCode::Down => self.move_to(row + 1, column),
            KeyCode::PageUp => self.move_to(row.saturating_sub(page), column),
            KeyCode::PageDown => self.move_to(row + page, column),
            KeyCode::Left if is_after_break => self.move_to(row - 1, usize::MAX),
            KeyCode::Right if is_before_break => self.move_to(row + 1, 0),
            KeyCode::Backspace if is_after_break => self.join_with_next(row - 1),
            KeyCode::Delete if is_before_break => self.join_with_next(row),
            KeyCode::Tab => self.insert("  "),
            KeyCode::Enter if behind.starts_with(' ') => self.insert("\n"),
            KeyCode::Enter => self.insert(&format!("\n{}", " ".repeat(indentation_after(&before)))),
            _ => _ = self.lines[row].key(key),
        }
    }

    fn move_to(&mut self, row: usize, column: usize) {
        self.row = row.min(self.lines.len() - 1);
        let text = self.lines[self.row].text();
        let cursor: usize = text.graphemes(true).take(column).map(str::len).sum();
        self.lines[self.row] = line_with_cursor(&text[..cursor], &text[cursor..]);
    }

    fn join_with_next(&mut self, row: usize) {
        let next = self.lines.remove(row + 1);
        self.lines[row] = line_with_cursor(&self.lines[row].text(), &next.text());
        self.row = row;
    }

    fn insert(&mut self, text: &str) {
        let (before, behind) = self.halves();
        let text = before + &text.replace("\r\n", "\n").replace('\r', "\n");

        self.lines.splice(self.row..=self.row, text.split('\n').map(Input::of));
        self.row += text.matches('\n').count();
        self.lines[self.row] = line_with_cursor(&self.lines[self.row].text(), &behind);
    }

    /// The first visible line, in a pane of this size.
    fn top(&self, inside: Rect) -> usize {
        self.row.saturating_sub(inside.height.saturating_sub(1).into())
    }
}

/// An empty text has one empty line.
fn lines_of(text: &str) -> impl Iterator<Item = &str> {
    text.lines().chain(text.is_empty().then_some(""))
}

fn line_with_cursor(before: &str, behind: &str) -> Input {
    let mut line = Input::of(&[before, behind].concat());
    for _ in behind.graphemes(true) {
        line.key(&KeyEvent::new(KeyCode::Left, KeyModifiers::NONE));
    }
    line
}

/// The column of the next line, which is deeper inside a list's element or a block.
fn indentation_after(line: &str) -> usize {
    let text = line.trim_start_matches(' ');
    let is_element = text.starts_with("- ") && text.contains(':');
    let opens_block =
        [":", " |", "{", " do", " then", "else"].iter().any(|end| text.ends_with(end));
    line.len() - text.len() + 2 * (usize::from(is_element) + usize::from(opens_block))
}

impl Screen for Editor {
    fn name(&self) -> ScreenName {
        ScreenName::Editor
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        match &self.target {
            _ if self.is_leaving => context.text("editor-leave"),
            EditTarget::Invocation(_) => context.text("editor-title"),
            EditTarget::File(name) => name.clone(),
        }
    }

    fn cover(&self, _: &ScreenContext<'_>) -> Cover {
        Cover::Beside
    }

    fn pasted_keys(&self) -> PastedKeys {
        if self.is_leaving { PastedKeys::None } else { PastedKeys::Lines }
    }

    fn unsaved_edit(&self) -> Option<EditResult> {
        Some(EditResult { target: self.target.clone(), text: Some(self.text()) })
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match action {
            Action::Save => return self.end(Some(self.text())),
            Action::Back | Action::Interrupt if !self.is_changed() => return self.end(None),
            Action::Back | Action::Interrupt => self.is_leaving = !self.is_leaving,
            Action::Key(key) if self.is_leaving => match key.code {
                KeyCode::Enter => return self.end(Some(self.text())),
                KeyCode::Char('n' | '!') => return self.end(None),
                _ => {}
            },
            Action::Key(key) => self.press(key, context.body.height.saturating_sub(3).into()),
            Action::Paste(text) if !self.is_leaving => self.insert(text),
            _ => {}
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        pane::popup(buffer, area, context.theme, &self.title(context));
        let inside = inside(area);

        for (y, row) in (0..inside.height).zip(self.top(inside)..self.lines.len()) {
            let line = &self.lines[row];
            let shown =
                if row == self.row { line.window(inside.width.into()).0 } else { line.text() };
            text::put_at(buffer, inside, (0, y), &shown, self.theme.style(Meaning::Text));
        }
    }

    fn cursor(&self, _: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let inside = inside(area);
        let (_, column) = self.lines[self.row].window(inside.width.into());
        let row = self.row - self.top(inside);
        Some(Position::new(inside.x + column as u16, inside.y + row as u16))
    }
}

/// The area without the frame, and without a blank column on each side.
fn inside(area: Rect) -> Rect {
    area.inner(Margin::new(2, 1))
}
