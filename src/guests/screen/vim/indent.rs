//! Indentation: new lines, the tab key, shifting, and what vim works out for YAML.

use super::Vim;
use super::buffer::REPORT;
use super::error::{Error, Outcome};
use super::yaml_indent;
use crate::glyph::{blanks, is_blank};
use crate::text::{Line, at};

impl Vim {
    pub(super) fn indents_yaml(&self) -> bool {
        self.options.has_yaml_indent && !self.options.is_pasting()
    }

    fn indent_of(&self, line: &[char]) -> usize {
        self.tabs().cell_of(line, blanks(line))
    }

    fn with_indent(&self, line: &[char], cells: usize) -> Line {
        [&self.options.blanks_between(0, cells), &line[blanks(line)..]].concat().into()
    }

    /// The beginning of a comment, which the next line gets too. Source: `formatoptions+=ro` and
    /// `comments=:#` in `ftplugin/yaml.vim`.
    fn comment_leader<'a>(&self, line: &'a [char]) -> &'a [char] {
        let start = blanks(line);
        if !self.options.continues_comments
            || self.options.is_pasting()
            || line.get(start) != Some(&'#')
        {
            return &[];
        }
        &line[..start + 1 + blanks(&line[start + 1..])]
    }

    /// How a line begins that is opened beside `line`.
    fn new_line_start(&self, line: &[char]) -> Vec<char> {
        let leader = self.comment_leader(line);
        if !self.options.autoindent {
            return leader.to_vec();
        }
        self.with_indent(leader, self.indent_of(line)).to_vec()
    }

    /// `o` and `O`.
    pub(super) fn open_line(&mut self, is_below: bool) {
        let start = self.new_line_start(&self.line());
        let index = self.cursor.line + usize::from(is_below);
        self.splice(index, 0, vec![start.as_slice().into()]);
        self.go(at(index, start.len()));

        self.inserting().is_indent_unused = self.options.autoindent || !start.is_empty();
        self.reindent_typed();
    }

    /// Enter.
    pub(super) fn break_line(&mut self) -> Outcome {
        let line = self.line();
        let (mut left, mut right) = line.split_at(self.cursor.column);
        let start = self.new_line_start(left);
        self.reserve(start.len() + 1, 1)?;

        let has_leader = !self.comment_leader(left).is_empty();
        if self.options.autoindent {
            right = &right[blanks(right)..];
        }
        if self.inserting().is_indent_unused {
            left = &left
                [..left.iter().rposition(|letter| !is_blank(*letter)).map_or(0, |last| last + 1)];
        }
        let index = self.cursor.line;
        self.splice(index, 1, vec![left.into(), [&start, right].concat().into()]);
        self.go(at(index + 1, start.len()));

        let is_indent_unused = has_leader || self.options.autoindent;
        let insert = self.inserting();
        insert.is_indent_unused = is_indent_unused;
        insert.is_indent_manual = false;
        insert.has_typed_space = false;
        insert
            .replaced
            .extend(std::iter::repeat_n(None, if insert.is_replace { start.len() + 1 } else { 0 }));
        self.reindent_typed();
        Ok(())
    }

    /// Gives the cursor's line the indentation that YAML suggests.
    pub(super) fn reindent_typed(&mut self) {
        if let Some(cells) =
            self.indents_yaml().then(|| self.suggested_indent(self.cursor.line)).flatten()
        {
            self.indent_typed(cells);
            self.inserting().is_indent_unused |= blanks(&self.line()) == self.line().len();
        }
    }

    fn suggested_indent(&mut self, index: usize) -> Option<usize> {
        let mut rules = yaml_indent::Rules::new(&self.text, self.tabs(), self.options.shift());
        let cells = rules.indent(index);
        self.text.work += rules.work;
        cells.filter(|cells| self.text.has_room_for(*cells))
    }

    /// Changes the indentation, and keeps the cursor at its place in the text.
    fn indent_typed(&mut self, cells: usize) {
        let old = self.line();
        let new = self.with_indent(&old, cells);
        let from = self.cursor;
        let column = match from.column.checked_sub(blanks(&old)) {
            Some(behind) => blanks(&new) + behind,
            None => {
                let distance = self.indent_of(&old) - self.tabs().cell_of(&old, from.column);
                self.tabs().index_at(&new, cells.saturating_sub(distance))
            }
        };

        let insert = self.inserting();
        if insert.start.line == from.line && insert.start.column > 0 {
            insert.start.column = (insert.start.column + new.len()).saturating_sub(old.len());
        }
        self.splice(from.line, 1, vec![new]);
        self.go(at(from.line, column));
    }

    /// ctrl-t and ctrl-d, which round to a multiple of `shiftwidth`.
    pub(super) fn shift_typed(&mut self, is_right: bool) -> Outcome {
        let shift = self.options.shift();
        self.reserve(shift, 1)?;
        let cells = self.indent_of(&self.line());
        self.indent_typed(
            if is_right { cells / shift + 1 } else { cells.div_ceil(shift).saturating_sub(1) }
                * shift,
        );

        let is_white = blanks(&self.line()) == self.line().len();
        self.inserting().is_indent_unused &= is_white;
        self.inserting().is_indent_manual = true;
        Ok(())
    }

    /// Source: `:help ins-expandtab`, `:help ins-smarttab`, `:help ins-softtabstop`.
    pub(super) fn insert_tab(&mut self) -> Outcome {
        let is_in_indent = self.is_in_indent();
        self.inserting().is_indent_manual |= is_in_indent;
        self.inserting().has_typed_space = false;

        let soft = (self.options.smart_tab && is_in_indent)
            .then(|| self.options.shift())
            .or(self.options.soft_tab());
        if soft.is_none() && !self.options.expand_tab {
            return self.put_letter('\t');
        }

        let stop = soft.unwrap_or(self.options.tab_stop);
        let cell = self.tabs().cell_of(&self.line(), self.cursor.column);
        let count = stop - cell % stop;
        self.reserve(count, 1)?;
        self.put_letter(' ')?;

        let line = self.line();
        let column = self.cursor.column;
        if self.options.expand_tab || self.inserting().is_replace {
            self.replace_columns(column, column, &vec![' '; count - 1]);
            let insert = self.inserting();
            insert
                .replaced
                .extend(std::iter::repeat_n(None, if insert.is_replace { count - 1 } else { 0 }));
        } else {
            let start =
                column - line[..column].iter().rev().take_while(|it| is_blank(**it)).count();
            let filling =
                self.options.blanks_between(self.tabs().cell_of(&line, start), cell + count);
            self.replace_columns(start, column, &filling);
        }
        Ok(())
    }

    /// `>` and `<`.
    pub(super) fn shift_lines(
        &mut self,
        first: usize,
        last: usize,
        is_right: bool,
        levels: usize,
    ) -> Outcome {
        let shift = self.options.shift();
        let count = last - first + 1;
        self.reserve(if is_right { shift.saturating_mul(levels) } else { 0 }, count)?;

        let mut lines = self.text.lines(first, last);
        for line in lines.iter_mut().filter(|line| !line.is_empty()) {
            let mut cells = self.indent_of(line);
            if self.options.shift_round {
                cells = if is_right { cells / shift } else { cells.div_ceil(shift) } * shift;
            }
            let amount = shift.saturating_mul(levels);
            *line = self.with_indent(
                line,
                if is_right { cells + amount } else { cells.saturating_sub(amount) },
            );
        }
        if !self.text.is_void {
            self.splice(first, count, lines);
        }
        self.go_to_text(first);

        if count > REPORT {
            let sign = if is_right { '>' } else { '<' };
            self.say(&format!(
                "{count} lines {sign}ed {levels} time{}",
                if levels == 1 { "" } else { "s" }
            ));
        }
        Ok(())
    }

    /// `=`.
    pub(super) fn indent_lines(&mut self, first: usize, last: usize) -> Outcome {
        if !self.options.has_yaml_indent {
            return Err(Error::NotModelled("= but for YAML with `filetype indent on`".to_owned()));
        }

        for index in first..=last {
            self.spend(0)?;
            let line = Line::clone(self.text.line(index));
            let cells =
                if blanks(&line) == line.len() { Some(0) } else { self.suggested_indent(index) };
            if !self.text.is_void {
                self.splice(
                    index,
                    1,
                    vec![cells.map_or(Line::clone(&line), |cells| self.with_indent(&line, cells))],
                );
            }
        }
        self.go_to_text(first);
        if last - first >= REPORT {
            self.say(&format!("{} lines indented ", last - first + 1));
        }
        Ok(())
    }
}
