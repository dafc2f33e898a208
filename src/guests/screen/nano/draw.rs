//! Draws nano's title bar, text, status bar and two help lines.

use super::Nano;
use super::prompt::{Purpose, Question};
use crate::editor::Field;
use crate::glyph::text_width;
use crate::grid::{Grid, Row, Style};
use crate::text::{at, weight};
use crate::yaml;

const BRAND: &str = "  GNU nano 7.2";
/// The entries of the help lines, column by column. A key ends at the first blank after its start.
const MAIN_KEYS: &str = "^G Help|^X Exit|^O Write Out|^R Read File|^W Where Is|^\\ Replace|^K Cut|^U Paste|\
    ^T Execute|^J Justify|^C Location|^/ Go To Line|M-U Undo|M-E Redo|M-A Set Mark|M-6 Copy";
const HELP: &str = "\
 The keys of podlab's nano. ^ is Ctrl; M- is Alt, or Esc and then the key.

 ^X       close, and ask about changes     ^S   save
 ^O       save under a name                ^R   insert a file
 ^K       cut the line or the marked text  ^U   paste it
 M-6      copy instead of cutting          M-A  set the mark, or unset it
 M-U      undo                             M-E  redo
 ^W  ^Q   search forward, backward         M-W  find the next one
 ^\\       replace                          ^/   go to a line
 M-}  M-{ indent, unindent                 M-3  comment, or uncomment
 ^A  ^E   start, end of the line           M-\\  M-/  first, last line
 ^Y  ^V   page up, page down               ^C   say where the cursor is
 M-N      line numbers                     M-I  auto indent
 M-S      wrap long lines                  M-O  spaces for tabs

 Press any key to go on.";

impl Nano {
    /// The rows for text.
    pub(super) fn height(&self) -> usize {
        self.size.rows - 4
    }

    fn gutter(&self) -> usize {
        if self.settings.line_numbers { self.text.len().to_string().len().max(2) + 1 } else { 0 }
    }

    fn text_width(&self) -> usize {
        self.size.columns - self.gutter()
    }

    fn rows_of(&self, index: usize) -> usize {
        let line = self.text.line(index);
        if self.settings.soft_wrap {
            self.tabs().cell_of(line, self.size.rows * self.size.columns) / self.text_width() + 1
        } else {
            1
        }
    }

    /// Scrolls by a line; after a jump the cursor is in the middle.
    pub(super) fn follow_cursor(&mut self) {
        let line = self.cursor.line;
        let height = self.height();
        if line + 1 < self.top || line > self.top + height {
            self.top = line.saturating_sub(height / 2).min(self.text.len().saturating_sub(height));
        }

        self.top = self.top.min(line);
        while self.top < line
            && (self.top..=line).map(|index| self.rows_of(index)).sum::<usize>() > height
        {
            self.top += 1;
        }
    }

    pub(super) fn grid(&self) -> Grid {
        let mut grid = Grid::new(self.size);
        grid.set(0, &self.title());
        if self.is_showing_help {
            for (index, line) in HELP.lines().enumerate() {
                grid.set(index + 2, &Row::of(line.trim_start(), Style::PLAIN));
            }
            return grid;
        }

        self.draw_text(&mut grid);
        self.draw_status(&mut grid);
        self.draw_keys(&mut grid);
        grid
    }

    fn title(&self) -> Row {
        let name = self.name.as_deref().unwrap_or("New Buffer");
        let columns = self.size.columns;
        let room = columns.saturating_sub(BRAND.len() + 11 + text_width(name));
        let mut row = Row::of(if room > 0 { BRAND } else { "" }, Style::REVERSE);
        row.pad(row.len() + 1 + room / 2, Style::REVERSE);
        row.print(name, Style::REVERSE);
        row.print(if self.is_modified() { " *" } else { "" }, Style::REVERSE);

        // Source: `stateflags`, which Ubuntu's `/etc/nanorc` sets.
        row.pad(columns - 7, Style::REVERSE);
        let flags = [
            (self.settings.autoindent, "I"),
            (self.mark.is_some(), "M"),
            (false, ""),
            (false, ""),
            (self.settings.soft_wrap, "S"),
        ];
        for (is_on, letter) in flags {
            row.print(if is_on { letter } else { " " }, Style::REVERSE);
        }
        row.pad(columns, Style::REVERSE);
        row
    }

    fn text_row(&self, index: usize) -> Row {
        let line = self.text.line(index);
        let reach = self.size.rows * self.size.columns
            + if index == self.cursor.line { self.cursor.column } else { 0 };
        let line = &line[..line.len().min(reach)];
        let styles = if self.settings.colours && self.is_yaml() {
            yaml::styles(line)
        } else {
            vec![Style::PLAIN; line.len()]
        };

        let marked = match (&self.question, self.mark) {
            (Some(Question::Instance(_, found)), _) => found.start..found.end,
            (_, Some(mark)) => mark.min(self.cursor)..mark.max(self.cursor),
            _ => self.cursor..self.cursor,
        };
        let mut row = Row::default();
        for (column, (letter, style)) in line.iter().zip(styles).enumerate() {
            row.push(
                *letter,
                if marked.contains(&at(index, column)) { Style::REVERSE } else { style },
                self.tabs(),
            );
        }
        row
    }

    fn draw_text(&self, grid: &mut Grid) {
        let width = self.text_width();
        let mut next = 0;
        for index in (self.top..self.text.len()).take(self.height()) {
            let mut row = self.text_row(index);
            let cell = if index == self.cursor.line { self.cursor_cell() } else { 0 };

            // Without wrapping, only the cursor's line is scrolled, nearly a screen at a time.
            let mut starts =
                vec![if cell + 2 < width { 0 } else { cell - 6 - (cell - 6) % (width - 8) }];
            if self.settings.soft_wrap {
                row.pad(row.len() + 1, Style::PLAIN);
                starts = row.breaks(width);
            }
            let own = starts.partition_point(|start| *start <= cell) - 1;
            if index == self.cursor.line {
                let hidden = (next + own + 1).saturating_sub(self.height()).min(own);
                grid.place_cursor(1 + next + own - hidden, self.gutter() + cell - starts[own]);
                starts.drain(..hidden);
            }

            for start in starts.into_iter().take(self.height() - next) {
                next += 1;
                grid.set(next, &self.shown_part(index, &row, start));
            }
        }
    }

    /// One row of the screen: the line's number, and its cells from `start`.
    fn shown_part(&self, index: usize, row: &Row, start: usize) -> Row {
        let width = self.text_width();
        let is_cut = !self.settings.soft_wrap;
        let mut shown = Row::default();
        if let Some(digits) = self.gutter().checked_sub(1).filter(|_| start == 0 || is_cut) {
            shown.print(&format!("{:digits$}", index + 1), Style::REVERSE);
        }
        shown.pad(self.gutter(), Style::PLAIN);

        let before = usize::from(is_cut && start > 0);
        let after = usize::from(is_cut && row.len() > start + width);
        shown.print(&"<".repeat(before), Style::REVERSE);
        shown.0.extend(row.part(start + before, width - before - after).0);
        shown.print(&">".repeat(after), Style::REVERSE);
        shown
    }

    fn draw_status(&self, grid: &mut Grid) {
        let index = self.size.rows - 3;
        if let Some(question) = &self.question {
            let text = match question {
                Question::Save => "Save modified buffer? ".to_owned(),
                Question::OtherName { .. } => "Save file under DIFFERENT NAME? ".to_owned(),
                Question::Overwrite { name, .. } => format!("File \"{name}\" exists; OVERWRITE? "),
                Question::Instance(..) => "Replace this instance?".to_owned(),
            };
            return Field::default().draw(&text, Style::REVERSE, index, self.size, grid);
        }
        if let Some(prompt) = &self.prompt {
            return prompt.field.draw(
                &format!("{}: ", self.label(prompt.purpose)),
                Style::REVERSE,
                index,
                self.size,
                grid,
            );
        }

        let (text, style) = match &self.message {
            Some(message)
                if !self.settings.constant_show || message.keys_left == super::MESSAGE_KEYS =>
            {
                (message.text.clone(), message.style)
            }
            _ if self.settings.constant_show => (self.location(), Style::REVERSE),
            _ => return,
        };
        let mut row = Row::default();
        row.pad(
            (self.size.columns.saturating_sub(text_width(&text)) / 2).saturating_sub(2),
            Style::PLAIN,
        );
        row.print(&format!("[ {text} ]"), style);
        grid.set(index, &row);
    }

    fn label(&self, purpose: Purpose) -> String {
        let search = &self.search;
        match purpose {
            Purpose::Write { closes } => {
                let what = if self.writes_selection(closes) {
                    "Write Selection to File"
                } else {
                    "File Name to Write"
                };
                format!("{what}{}", if self.format.is_dos { " [DOS Format]" } else { "" })
            }
            Purpose::Insert => "File to insert [from ./]".to_owned(),
            Purpose::ReplaceWith => "Replace with".to_owned(),
            Purpose::GoTo => "Enter line number, column number".to_owned(),
            Purpose::Search | Purpose::SearchToReplace => {
                let replaces = purpose == Purpose::SearchToReplace;
                let last = format!(" [{}]", search.text);
                let parts = [
                    (true, "Search"),
                    (search.heeds_case, " [Case Sensitive]"),
                    (search.is_regex, " [Regexp]"),
                    (search.is_backward && !replaces, " [Backwards]"),
                    (replaces, " (to replace)"),
                    (replaces && self.mark.is_some(), " in selection"),
                    (!search.text.is_empty(), &last),
                ];
                parts.into_iter().filter(|(is_shown, _)| *is_shown).map(|(_, part)| part).collect()
            }
        }
    }

    fn draw_keys(&self, grid: &mut Grid) {
        let keys = match (&self.question, self.prompt.as_ref().map(|prompt| prompt.purpose)) {
            (Some(Question::Instance(..)), _) => " Y Yes| N No| A All|^C Cancel",
            (Some(_), _) => " Y Yes| N No||^C Cancel",
            (None, None) => MAIN_KEYS,
            (None, Some(Purpose::Write { .. })) => {
                "^G Help|^C Cancel|M-D DOS Format|M-M Mac Format|M-A Append|M-P Prepend|M-B Backup File|^T Browse"
            }
            (None, Some(Purpose::Insert)) => {
                "^G Help|^C Cancel|M-F New Buffer|M-N No Conversion|^X Execute Command|^T Browse"
            }
            (None, Some(Purpose::Search)) => {
                "^G Help|^C Cancel|M-C Case Sens|M-R Reg.exp.|M-B Backwards|^R Replace|^P Older|^N Newer|^T Go To Line"
            }
            (None, Some(Purpose::SearchToReplace)) => {
                "^G Help|^C Cancel|M-C Case Sens|M-R Reg.exp.|M-B Backwards|^R No Replace|^P Older|^N Newer"
            }
            (None, Some(Purpose::ReplaceWith)) => "^G Help|^C Cancel|^P Older|^N Newer",
            (None, Some(Purpose::GoTo)) => {
                "^G Help|^C Cancel|^W Begin of Paragr.|^O End of Paragraph|^Y First Line|^V Last Line|^T Go To Text"
            }
        };

        let entries: Vec<&str> = keys.split('|').take((self.size.columns + 40) / 20 * 2).collect();
        let width = if self.question.is_some() {
            16
        } else {
            self.size.columns / entries.len().div_ceil(2)
        };
        let mut rows = [Row::default(), Row::default()];
        for (index, entry) in entries.into_iter().enumerate().filter(|(_, entry)| !entry.is_empty())
        {
            let (key, meaning) =
                entry.split_at(1 + entry[1..].find(' ').expect("a key has a meaning"));
            let row = &mut rows[index % 2];
            *row = row.part(0, index / 2 * width);
            row.pad(index / 2 * width, Style::PLAIN);
            row.print(key, Style::REVERSE);
            row.print(meaning, Style::PLAIN);
        }
        grid.set(self.size.rows - 2, &rows[0]);
        grid.set(self.size.rows - 1, &rows[1]);
    }

    /// What ^C says.
    pub(super) fn location(&self) -> String {
        let lines = self.text.len();
        let line = self.cursor.line + 1;
        let letters = self.text.line(self.cursor.line);
        let cells = self.tabs().cell_of(letters, letters.len()) + 1;
        let cell = self.cursor_cell() + 1;
        let total = self.text.size() - 1;
        let before = weight(&self.text.between(at(0, 0), self.cursor)) - 1;

        let line_digits = lines.to_string().len().max(2);
        let digits = total.to_string().len().max(2);
        format!(
            "line {line:line_digits$}/{lines} ({:2}%), col {cell:2}/{cells:2} ({:3}%), char {before:digits$}/{total} ({:2}%)",
            100 * line / lines,
            100 * cell as u64 / cells as u64,
            100 * before / total.max(1),
        )
    }
}
