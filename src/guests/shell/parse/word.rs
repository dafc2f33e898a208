//! Parsing of words: quotes, backslashes, `$` and backquotes.

use std::sync::Arc;

use podlab_guest_common::escape;
use podlab_machine::image::Dialect;

use super::error::SyntaxErrorKind;
use super::lexer::Token;
use super::{ExtendedGlobs, ParseResult, Parser};
use crate::ast::{Command, List, Part, Quotes, Redirect, RedirectAction, Word};
use crate::extglob;

/// Where the parts of a word end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Until {
    /// At a blank or an operator.
    Blank,
    /// At a blank outside parentheses, bars being ordinary: the right side of `=~`.
    Regex,
    /// At `"`.
    Quote,
    /// At `}`, outside quotes.
    Brace,
    /// At `}`, inside double quotes.
    QuotedBrace,
    /// At `/` or `}`: the pattern of `${x/pattern/text}`.
    Slash,
    /// At `]`.
    Bracket,
    /// At `))`.
    Parentheses,
    /// At `:` or `}`, colons of `?:` being counted: `${x:1:2}`.
    Colon,
    /// At the end: a here-document.
    End,
}

impl Until {
    /// Whether text in this context counts as quoted.
    fn quotes(self) -> Quotes {
        match self {
            Self::Blank | Self::Regex | Self::Brace | Self::Slash => Quotes::Outside,
            _ => Quotes::Inside,
        }
    }

    /// `open` counts the brackets of [`Self::pair`] that are not closed yet.
    fn is_end(self, rest: &str, open: usize) -> bool {
        match self {
            Self::Blank => {
                open == 0 && rest.starts_with([' ', '\t', '\n', ';', '&', '|', '<', '>', '(', ')'])
            }
            Self::Regex => {
                open == 0 && rest.starts_with([' ', '\t', '\n', ')', ';', '&', '<', '>'])
            }
            Self::Quote => rest.starts_with('"'),
            Self::Brace | Self::QuotedBrace => rest.starts_with('}'),
            Self::Slash => rest.starts_with(['/', '}']),
            Self::Colon => open == 0 && rest.starts_with([':', '}']),
            Self::Bracket => open == 0 && rest.starts_with(']'),
            Self::Parentheses => open == 0 && rest.starts_with(')'),
            Self::End => false,
        }
    }

    /// The bracket pair that nests in this context.
    fn pair(self) -> Option<(char, char)> {
        match self {
            Self::Blank | Self::Regex | Self::Parentheses | Self::Colon => Some(('(', ')')),
            Self::Bracket => Some(('[', ']')),
            _ => None,
        }
    }
}

/// Collects parts, merging adjacent text with the same quoting.
#[derive(Default)]
struct PartsBuilder {
    done: Vec<Part>,
    text: String,
    quotes: Option<Quotes>,
}

impl PartsBuilder {
    fn add(&mut self, text: &str, quotes: Quotes) {
        if self.quotes != Some(quotes) {
            self.finish();
            self.quotes = Some(quotes);
        }
        self.text.push_str(text);
    }

    fn finish(&mut self) {
        if let Some(quotes) = self.quotes.take() {
            let text = std::mem::take(&mut self.text);
            self.done.push(if quotes == Quotes::Inside {
                Part::Quoted(text)
            } else {
                Part::Text(text)
            });
        }
    }

    fn push(&mut self, part: Part) {
        self.finish();
        self.done.push(part);
    }
}

impl Parser<'_> {
    /// Parses a word up to its terminator, which is not consumed.
    pub(super) fn parts(&mut self, until: Until) -> ParseResult<Vec<Part>> {
        self.nested(|this| this.read_parts(until))
    }

    fn read_parts(&mut self, until: Until) -> ParseResult<Vec<Part>> {
        let quotes = until.quotes();
        let start = self.at;
        let mut parts = PartsBuilder::default();
        let mut open = 0;
        let mut in_inner_quotes = false;
        let mut in_apostrophes = false;

        // These are special only at the start of a word.
        if until == Until::Blank {
            self.process_substitution(&mut parts)?;
        }
        if matches!(until, Until::Blank | Until::Brace | Until::Regex | Until::Slash) {
            self.tilde(&mut parts);
        }

        loop {
            let rest = self.rest();
            let Some(c) = rest.chars().next() else { break };
            if until.is_end(rest, open) && !in_inner_quotes && !in_apostrophes {
                break;
            }
            if until == Until::Blank && self.begins_group(rest) {
                open += 1;
                self.at += 2;
                parts.add(&rest[..2], quotes);
                continue;
            }
            if let Some((opening, closing)) = until.pair() {
                open += usize::from(c == opening);
                open -= usize::from(c == closing && open > 0);
            }

            if until == Until::Colon {
                open += usize::from(c == '?');
                open -= usize::from(c == ':' && open > 0);
            }

            match c {
                '\\' => self.backslash(until, &mut parts),
                '\'' if quotes == Quotes::Outside => {
                    let text = self.single_quoted()?;
                    parts.add(text, Quotes::Inside);
                }
                // In bash's `"${x-'}'}"` the apostrophes stay, but protect the brace.
                '\'' if until == Until::QuotedBrace && self.is_bash() && !in_inner_quotes => {
                    let next = rest[1..].chars().find(|c| matches!(c, '\'' | '"' | '\n'));
                    in_apostrophes = !in_apostrophes && next == Some('\'');
                    self.at += 1;
                    parts.add("'", quotes);
                }
                '"' if quotes == Quotes::Outside => {
                    self.at += 1;
                    // An empty pair of quotes still makes a word.
                    parts.add("", Quotes::Inside);
                    for part in self.double_quoted()? {
                        match part {
                            Part::Quoted(text) => parts.add(&text, Quotes::Inside),
                            part => parts.push(part),
                        }
                    }
                }
                // Quotes within quotes, as in `"${x:-"a"}"`, disappear, but protect a brace.
                '"' if until != Until::End => {
                    self.at += 1;
                    in_inner_quotes ^= until == Until::QuotedBrace;
                }
                '$' => self.dollar(until, &mut parts)?,
                '`' => {
                    let part = self.backquoted(quotes, until)?;
                    parts.push(part);
                }
                c => {
                    self.at += c.len_utf8();
                    self.line += usize::from(c == '\n');
                    parts.add(c.encode_utf8(&mut [0; 4]), quotes);
                    // `PATH=~/a:~/b`.
                    let is_assigned = match until {
                        Until::Blank => follows_assignment(&self.text[..start]),
                        Until::Brace => self.is_in_assignment,
                        _ => false,
                    };
                    if c == ':' && is_assigned {
                        self.tilde(&mut parts);
                    }
                }
            }
        }

        if until == Until::Blank && open > 0 {
            return Err(self.unclosed(')'));
        }
        parts.finish();
        Ok(parts.done)
    }

    /// Whether `text` begins with the `@(` of an extended pattern, or its like.
    fn begins_group(&self, text: &str) -> bool {
        self.is_bash()
            && self.extended_globs != ExtendedGlobs::Off
            && text.strip_prefix(extglob::SIGNS).is_some_and(|rest| rest.starts_with('('))
    }

    fn backslash(&mut self, until: Until, parts: &mut PartsBuilder) {
        let rest = self.rest();
        self.at += 1;
        let Some(next) = rest[1..].chars().next() else { return parts.add("\\", Quotes::Inside) };
        // A line continuation disappears.
        if next == '\n' {
            self.at += 1;
            self.line += 1;
            return;
        }

        // Within quotes, a backslash stays unless it escapes something.
        let is_special = match until {
            _ if until.quotes() == Quotes::Outside => true,
            Until::End => matches!(next, '$' | '`' | '\\'),
            Until::QuotedBrace => matches!(next, '$' | '`' | '\\' | '"' | '}'),
            _ => matches!(next, '$' | '`' | '\\' | '"'),
        };
        if !is_special {
            return parts.add("\\", Quotes::Inside);
        }
        self.at += next.len_utf8();
        parts.add(next.encode_utf8(&mut [0; 4]), Quotes::Inside);
    }

    fn single_quoted(&mut self) -> ParseResult<&str> {
        let inside = &self.rest()[1..];
        let Some(end) = inside.find('\'') else { return Err(self.unclosed('\'')) };
        self.at += end + 2;
        self.line += inside[..end].matches('\n').count();
        Ok(&inside[..end])
    }

    fn double_quoted(&mut self) -> ParseResult<Vec<Part>> {
        let line = self.line;
        let inner = self.parts(Until::Quote)?;
        if !self.rest().starts_with('"') {
            let mut error = self.unclosed('"');
            // bash names the line on which the quote opens.
            error.line = if self.is_bash() { line } else { error.line };
            return Err(error);
        }
        self.at += 1;
        Ok(inner)
    }

    /// The error for an unterminated quote or bracket.
    pub(super) fn unclosed(&self, quote: char) -> super::SyntaxError {
        let mut error = self.error(SyntaxErrorKind::Unclosed(quote));
        if !self.is_bash() {
            // dash has read all the lines by then.
            error.line += self.rest().matches('\n').count();
        }
        error
    }

    /// `~`, `~/x`, `~name`.
    fn tilde(&mut self, parts: &mut PartsBuilder) {
        let Some(after) = self.rest().strip_prefix('~') else { return };
        let length = after
            .find(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '-' | '+'))
            .unwrap_or(after.len());
        let is_whole = after[length..].is_empty()
            || after[length..].starts_with(['/', ':', ' ', '\t', '\n', ';', '&', '|', ')', '}']);
        if is_whole {
            self.at += 1 + length;
            parts.push(Part::Tilde(after[..length].to_owned()));
        }
    }

    /// `<(…)`, `>(…)`.
    fn process_substitution(&mut self, parts: &mut PartsBuilder) -> ParseResult<()> {
        let is_input = self.rest().starts_with("<(");
        if !self.has_bashisms() || !(is_input || self.rest().starts_with(">(")) {
            return Ok(());
        }

        self.at += 2;
        let list = self.inner_list()?;
        parts.push(Part::Process(list, is_input));
        Ok(())
    }

    fn dollar(&mut self, until: Until, parts: &mut PartsBuilder) -> ParseResult<()> {
        let quotes = until.quotes();
        // After a line continuation, its newline stands in for the `$`.
        while self.rest()[1..].starts_with("\\\n") {
            self.at += 2;
            self.line += 1;
        }

        let after = &self.rest()[1..];
        let Some(next) = after.chars().next() else {
            self.at += 1;
            parts.add("$", quotes);
            return Ok(());
        };

        match next {
            // bash falls back to a command substitution that begins with a subshell.
            '(' if after.starts_with("((") => {
                if let Some(part) = self.arithmetic(quotes)? {
                    parts.push(part);
                    return Ok(());
                }
                self.at += 2;
                let list = self.inner_list()?;
                parts.push(Part::Substitution(list, quotes));
            }
            '(' => {
                self.at += 2;
                let list = self.inner_list()?;
                let list = file_content(&list).filter(|_| self.is_bash()).unwrap_or(list);
                parts.push(Part::Substitution(list, quotes));
            }
            // `$[…]` is the old way to write `$((…))`.
            '[' if self.is_bash() => {
                self.at += 1;
                parts.push(Part::Arithmetic(self.subscript()?, quotes));
            }
            '\'' if quotes == Quotes::Outside && self.dialect != Dialect::Dash => {
                self.at += 1;
                let inside = &self.rest()[1..];
                let Some(end) = find_unescaped(inside, '\'') else {
                    return Err(self.unclosed('\''));
                };
                if self.is_bash() && inside[..end].replace("\\\\", "").contains("\\c") {
                    return Err(self.error(SyntaxErrorKind::NotModelled("\\c in $'…'")));
                }
                self.at += end + 2;
                parts.add(&escape::ansi_c(&inside[..end]), Quotes::Inside);
            }
            // `$"…"` is locale translation, which is a no-op here.
            '"' if quotes == Quotes::Outside && self.is_bash() => self.at += 1,
            '"' if until == Until::Parentheses && self.is_bash() => self.at += 1,
            _ => {
                self.at += 1;
                match self.parameter(quotes)? {
                    Some(part) => parts.push(part),
                    None => parts.add("$", quotes),
                }
            }
        }
        Ok(())
    }

    /// `$((…))`; `None` when it turns out to be `$( (…) )`.
    fn arithmetic(&mut self, quotes: Quotes) -> ParseResult<Option<Part>> {
        if self.is_bash() && !closes_together(&self.rest()[3..]) {
            return Ok(None);
        }

        self.at += 3;
        let line = self.line;
        let inner = self.parts(Until::Parentheses)?;
        if !self.rest().starts_with("))") {
            let error = self.unclosed(')');
            return Err(if self.is_bash() { super::SyntaxError { line, ..error } } else { error });
        }
        self.at += 2;
        Ok(Some(Part::Arithmetic(Word::new(inner), quotes)))
    }

    /// Parses commands up to and including a closing parenthesis.
    pub(super) fn inner_list(&mut self) -> ParseResult<List> {
        // Here-documents and the peeked token of the outer line wait until the substitution ends.
        let outer = (std::mem::take(&mut self.pending_heredocs), self.peeked.take());
        let list = self.nested(|this| {
            let list = this.list(true)?;
            if !this.take_operator(")")? {
                return this.unexpected(Some(")"));
            }
            Ok(list)
        });

        let list = list.map_err(|mut error| {
            if self.is_bash() && matches!(error.kind, SyntaxErrorKind::UnexpectedEof(_)) {
                error.kind = SyntaxErrorKind::Unclosed(')');
            }
            error
        })?;
        (self.pending_heredocs, self.peeked) = outer;
        Ok(list)
    }

    fn backquoted(&mut self, quotes: Quotes, until: Until) -> ParseResult<Part> {
        let inside = &self.rest()[1..];
        let Some(end) = find_unescaped(inside, '`') else { return Err(self.unclosed('`')) };

        // The text is unescaped first and then parsed by itself, which is how backquotes nest.
        let text = escape::unescape_backquoted(
            &inside[..end],
            quotes == Quotes::Inside && until != Until::End,
        );

        let mut parser = self.inner(&text);
        let list = parser.whole_list().or_else(|error| self.postponed(error))?;

        self.adopt_names(parser, self.at + 1);
        self.at += end + 2;
        self.line += inside[..end].matches('\n').count();
        Ok(Part::Substitution(list, quotes))
    }

    fn whole_list(&mut self) -> ParseResult<List> {
        let list = self.nested(|parser| parser.list(true))?;
        if !matches!(self.peek()?, Token::Eof) {
            return self.unexpected(None);
        }
        Ok(list)
    }

    /// bash parses backquotes only when it runs them, so a syntax error fails just the
    /// substitution. This gives commands that report it in the same way.
    fn postponed(&self, error: super::SyntaxError) -> ParseResult<List> {
        let is_of_podlab =
            matches!(error.kind, SyntaxErrorKind::NotModelled(_) | SyntaxErrorKind::TooDeep);
        if !self.is_bash() || is_of_podlab {
            return Err(error);
        }

        let mut script = String::new();
        for message in error.message_lines(self.dialect) {
            let text = format!("command substitution: line {}: {message}", error.line);
            script += &format!("printf '%s: %s\\n' \"$0\" {} >&2; ", escape::quote_always(&text));
        }
        script += "exit 2";
        self.inner(&script).whole_list()
    }
}

/// In bash `$(<file)` means `$(cat <file)`.
fn file_content(list: &List) -> Option<List> {
    let [item] = &list[..] else { return None };
    let ([Command::Simple(simple)], []) = (&item.chain.first.commands[..], &item.chain.rest[..])
    else {
        return None;
    };
    let ([], [Redirect { action: RedirectAction::Read(_), .. }]) =
        (&simple.words[..], &simple.redirects[..])
    else {
        return None;
    };

    let mut item = item.clone();
    let mut simple = Arc::clone(simple);
    Arc::make_mut(&mut simple).words.push(Word::new(vec![Part::Text("/bin/cat".into())]));
    Arc::make_mut(&mut item.chain).first.commands[0] = Command::Simple(simple);
    Some([item].into())
}

/// Whether what comes next is the value of an assignment.
fn follows_assignment(before: &str) -> bool {
    before.ends_with('=')
}

/// Whether the `((` just read is closed by `))`, rather than by two separate parentheses.
pub(super) fn closes_together(text: &str) -> bool {
    let mut depth = 1;
    let end = text.find(|c: char| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth == 0
    });
    end.is_none_or(|end| text[end..].starts_with("))"))
}

/// Whether it can be the name of a variable.
pub(crate) fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// The position of the first `quote` that no backslash escapes.
fn find_unescaped(text: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    text.find(|c: char| {
        let is_end = c == quote && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        is_end
    })
}
