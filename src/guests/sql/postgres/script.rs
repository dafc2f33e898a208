//! Splits a script like `psql`: a semicolon ends a statement, and a backslash starts a
//! meta-command.

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ScriptItem {
    /// A statement with its semicolon, and the line that it ends on.
    Sql(String, usize),
    /// A meta-command such as `\dt`, without the backslash.
    Command(String),
}

/// Splits input that arrives line by line.
#[derive(Clone, Debug, Default)]
pub(crate) struct ScriptSplitter {
    /// The unfinished statement.
    text: String,
    lines: usize,
    /// The open quote character; `depth` counts open parentheses.
    quote: Option<char>,
    depth: u32,
}

impl ScriptSplitter {
    /// Returns the items that this line completes.
    pub(crate) fn push_line(&mut self, line: &str) -> Vec<ScriptItem> {
        self.lines += 1;
        if self.text.is_empty()
            && let Some(command) = line.trim_start().strip_prefix('\\')
        {
            return vec![ScriptItem::Command(command.trim_end().to_owned())];
        }

        let mut items = Vec::new();
        if !self.text.is_empty() {
            self.text.push('\n');
        }

        let mut chars = line.chars().peekable();
        while let Some(ch) = chars.next() {
            match (self.quote, ch) {
                // A comment, to the end of the line.
                (None, '-') if chars.peek() == Some(&'-') => break,
                (None, ch) if self.text.is_empty() && ch.is_whitespace() => continue,
                (None, '\'' | '"') => self.quote = Some(ch),
                // A doubled quote closes and opens again, which comes to the same.
                (Some(open), ch) if open == ch => self.quote = None,
                (None, '(') => self.depth += 1,
                (None, ')') => self.depth = self.depth.saturating_sub(1),
                (None, ';') if self.depth == 0 => {
                    self.text.push(';');
                    items.push(ScriptItem::Sql(std::mem::take(&mut self.text), self.lines));
                    continue;
                }
                _ => {}
            }
            self.text.push(ch);
        }

        // Trailing white space does not begin a statement.
        if self.text.trim().is_empty() {
            self.text.clear();
        }
        items
    }

    /// Returns the last statement if it has no semicolon.
    pub(crate) fn finish(&mut self) -> Option<ScriptItem> {
        let text = std::mem::take(&mut self.text);
        (!text.trim().is_empty()).then_some(ScriptItem::Sql(text, self.lines))
    }

    /// The continuation character of the `psql` prompt; `=` between statements.
    pub(crate) fn prompt_char(&self) -> char {
        match self.quote {
            Some(quote) => quote,
            None if self.depth > 0 => '(',
            None if self.text.is_empty() => '=',
            None => '-',
        }
    }

    /// Discards the unfinished statement (`\r`, Ctrl-C).
    pub(crate) fn reset(&mut self) {
        *self = Self { lines: self.lines, ..Self::default() };
    }

    pub(crate) fn split(text: &str) -> Vec<ScriptItem> {
        let mut script = Self::default();
        let mut items: Vec<ScriptItem> =
            text.lines().flat_map(|line| script.push_line(line)).collect();
        items.extend(script.finish());
        items
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_ends_at_its_semicolon_and_no_other() {
        let sql = |text: &str, line| ScriptItem::Sql(text.into(), line);
        let pieces = ScriptSplitter::split(
            "-- made by hand\nselect ';' as \"a;b\"; select 1 -- one\n;\n\\dt\nselect 2",
        );
        let wanted = [
            sql("select ';' as \"a;b\";", 2),
            sql("select 1 \n;", 3),
            ScriptItem::Command("dt".into()),
            sql("select 2", 5),
        ];
        assert_eq!(pieces, wanted);
    }
}
