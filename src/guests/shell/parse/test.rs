//! Parsing of `[[ … ]]` conditional expressions.

use super::error::SyntaxErrorKind;
use super::word::Until;
use super::{ExtendedGlobs, ParseResult, Parser};
use crate::ast::{Part, Test, Word};

/// Source: bash(1), "Conditional Expressions".
const UNARY: &[u8] = b"abcdefghknoprstuvwxzGLNORS";
const BINARY: [&str; 15] = [
    "==", "=~", "=", "!=", "<", ">", "-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot", "-ef",
];

impl Parser<'_> {
    /// Parses up to and including `]]`.
    pub(super) fn test(&mut self) -> ParseResult<Test> {
        let test = self.nested(Self::test_or)?;
        self.skip_lines();
        if !self.take_text("]]") {
            if !self.rest().is_empty() {
                return self.unexpected(None);
            }
            return Err(self.error(SyntaxErrorKind::Unclosed(']')));
        }
        Ok(test)
    }

    /// Blanks, comments and ends of lines.
    pub(super) fn skip_lines(&mut self) {
        loop {
            self.skip_blanks();
            if !self.rest().starts_with('\n') {
                return;
            }
            self.at += 1;
            self.line += 1;
        }
    }

    fn take_text(&mut self, text: &str) -> bool {
        self.skip_lines();
        let found = self.rest().starts_with(text);
        self.at += if found { text.len() } else { 0 };
        found
    }

    fn test_or(&mut self) -> ParseResult<Test> {
        let mut tests = vec![self.test_and()?];
        while self.take_text("||") {
            tests.push(self.test_and()?);
        }
        Ok(Test::Any(tests))
    }

    fn test_and(&mut self) -> ParseResult<Test> {
        let mut tests = vec![self.test_one()?];
        while self.take_text("&&") {
            tests.push(self.test_one()?);
        }
        Ok(Test::All(tests))
    }

    fn test_one(&mut self) -> ParseResult<Test> {
        if self.take_text("! ") {
            return Ok(Test::Not(Box::new(self.nested(Self::test_one)?)));
        }
        if self.take_text("(") {
            let inner = self.nested(Self::test_or)?;
            if !self.take_text(")") {
                return self.unexpected(Some(")"));
            }
            return Ok(inner);
        }

        let first = self.test_word(Until::Blank)?;
        // Only busybox takes an operator with nothing after it, as in `[[ -n ]]`, for a word.
        if let [Part::Text(operator)] = first.parts.as_slice()
            && matches!(operator.as_bytes(), [b'-', letter] if UNARY.contains(letter))
        {
            if !self.rest().trim_start().starts_with("]]") {
                let operand = self.test_word(Until::Blank)?;
                return Ok(Test::Unary(operator.clone(), operand));
            }
            if self.is_bash() {
                return self.unexpected(None);
            }
        }

        self.skip_lines();
        let rest = self.rest();
        let operator = BINARY.iter().find(|operator| {
            rest.strip_prefix(**operator).is_some_and(|after| {
                after.starts_with([' ', '\t', '\n']) || matches!(**operator, "<" | ">")
            })
        });
        let Some(operator) = operator else {
            // A word alone is true if it is not empty.
            return Ok(Test::Unary("-n".into(), first));
        };

        self.at += operator.len();
        let right = match *operator {
            "=~" if self.is_bash() => self.test_word(Until::Regex)?,
            "==" | "=" | "!=" => self.test_pattern()?,
            _ => self.test_word(Until::Blank)?,
        };
        Ok(Test::Binary((*operator).into(), first, right))
    }

    /// In bash it may be an extended pattern even without `extglob`.
    fn test_pattern(&mut self) -> ParseResult<Word> {
        let outer = std::mem::replace(&mut self.extended_globs, ExtendedGlobs::On);
        let word = self.test_word(Until::Blank);
        self.extended_globs = outer;
        word
    }

    fn test_word(&mut self, until: Until) -> ParseResult<Word> {
        self.skip_lines();
        let parts = self.parts(until)?;
        if parts.is_empty() {
            return self.unexpected(None);
        }
        Ok(Word::new(parts))
    }
}
