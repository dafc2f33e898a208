//! Parsing of lists, and-or lists, pipelines, simple commands and redirections.

use std::sync::{Arc, OnceLock};

use podlab_machine::image::Dialect;

use super::error::SyntaxErrorKind;
use super::lexer::{KEYWORDS, Lexeme, PendingHeredoc, Token};
use super::parameter::name_length;
use super::word::Until;
use super::{ExtendedGlobs, ParseResult, Parser};
use crate::ast::*;

/// Commands whose `name=value` arguments are not split.
const DECLARATIONS: [&str; 5] = ["export", "readonly", "local", "declare", "typeset"];

impl Parser<'_> {
    /// Commands up to the end of a line.
    pub(super) fn line_of_commands(&mut self) -> ParseResult<List> {
        let mut items = Vec::new();
        loop {
            let chain = Arc::new(self.chain()?);
            let is_background = self.take_operator("&")?;
            let has_separator = is_background || self.take_operator(";")?;
            items.push(Item { chain, is_background });

            match self.peek()? {
                // Consume the newline, and its here-documents, before the next line is parsed.
                Token::Newline | Token::Eof => {
                    self.take()?;
                    return Ok(items.into());
                }
                _ if has_separator => {}
                _ => return self.unexpected(None),
            }
        }
    }

    /// Commands up to something that cannot begin one; `may_be_empty` for `$( )`.
    pub(super) fn list(&mut self, may_be_empty: bool) -> ParseResult<List> {
        let mut items = Vec::new();
        loop {
            self.skip_newlines()?;
            // Most lists must not be empty, so at their start these tokens are syntax errors.
            let is_over = match self.peek()? {
                Token::Eof => true,
                Token::Operator(operator) => {
                    (!items.is_empty() || may_be_empty)
                        && matches!(*operator, ")" | ";;" | ";&" | ";;&")
                }
                Token::Word(word) => {
                    !items.is_empty() && word.plain.as_deref().is_some_and(ends_list)
                }
                _ => false,
            };
            if is_over {
                return Ok(items.into());
            }

            let chain = Arc::new(self.chain()?);
            let is_background = self.take_operator("&")?;
            let has_separator =
                is_background || self.take_operator(";")? || matches!(self.peek()?, Token::Newline);
            items.push(Item { chain, is_background });
            if !has_separator {
                return Ok(items.into());
            }
        }
    }

    /// Pipelines joined by `&&` and `||`.
    fn chain(&mut self) -> ParseResult<AndOrList> {
        let first = self.pipeline()?;
        let mut rest = Vec::new();
        loop {
            let connector = match self.peek()? {
                Token::Operator("&&") => Connector::And,
                Token::Operator("||") => Connector::Or,
                _ => return Ok(AndOrList { first, rest }),
            };
            self.take()?;
            // The next pipeline may stand on a later line.
            self.skip_newlines()?;
            rest.push((connector, self.pipeline()?));
        }
    }

    fn pipeline(&mut self) -> ParseResult<Pipeline> {
        if !self.is_bash() || !self.take_keyword("time")? {
            return self.untimed_pipeline(false);
        }

        let is_portable = self.take_keyword("-p")?;
        let chain = Arc::new(AndOrList { first: self.untimed_pipeline(true)?, rest: Vec::new() });
        let timed = Compound::Timed {
            items: Arc::new([Item { chain, is_background: false }]),
            is_portable,
        };
        let command = Command::Compound(Arc::new(timed), Arc::new([]));
        Ok(Pipeline { is_negated: false, commands: vec![command] })
    }

    fn untimed_pipeline(&mut self, mut is_timed: bool) -> ParseResult<Pipeline> {
        let mut is_negated = false;
        loop {
            // Only bash allows `! !`.
            if (self.is_bash() || !is_negated) && self.take_negation()? {
                is_negated.toggle();
            } else if self.is_bash() && !is_timed && self.take_keyword("time")? {
                is_timed = true;
            } else {
                break;
            }
        }

        // bash lets `!` and `time` stand alone.
        if self.is_bash()
            && (is_negated || is_timed)
            && matches!(self.peek()?, Token::Newline | Token::Eof | Token::Operator(";"))
        {
            return Ok(Pipeline { is_negated, commands: vec![true_command()] });
        }

        let mut commands = vec![self.command()?];
        loop {
            let both = matches!(self.peek()?, Token::Operator("|&"));
            if !both && !matches!(self.peek()?, Token::Operator("|")) {
                return Ok(Pipeline { is_negated, commands });
            }

            self.take()?;
            if both && let Some(last) = commands.pop() {
                commands.push(with_stderr_piped(last));
            }
            self.skip_newlines()?;
            commands.push(self.command()?);
        }
    }

    /// Consumes `!` if it is next.
    fn take_negation(&mut self) -> ParseResult<bool> {
        if self.extended_globs == ExtendedGlobs::Unknown
            && let Token::Word(Lexeme { start, line, .. }) = *self.peek()?
            && self.text[start..].starts_with("!(")
        {
            // The lexer has taken it for a pattern, and reads the parenthesis again.
            self.peeked = None;
            self.at = start + 1;
            self.line = line;
            return Ok(true);
        }
        self.take_keyword("!")
    }

    /// A simple command, or a function definition.
    pub(super) fn simple(&mut self) -> ParseResult<Command> {
        let mut assignments = Vec::new();
        let mut words = Vec::new();
        let mut lists = Vec::new();
        let mut redirects: Vec<Redirect> = Vec::new();
        let mut first: Option<Lexeme> = None;
        let mut start = None;
        let mut end = self.at;
        let mut line = self.line;
        let mut declares = false;

        loop {
            match self.peek()? {
                Token::Word(_) => {
                    let Token::Word(word) = self.take()? else { break };
                    start = start.or(Some(word.start));
                    // Assignments come before the command's name, or are arguments of `export` and
                    // the like.
                    if words.is_empty() || declares {
                        let assignment = self.parse_assignment(&word)?;
                        end = self.at;
                        match assignment {
                            Some(assignment) if words.is_empty() => {
                                line = if assignments.is_empty() { word.line } else { line };
                                assignments.push(assignment);
                                continue;
                            }
                            Some(list @ Assignment { value: AssignedValue::List(_), .. }) => {
                                // `local a=(x y)`: the builtin gets the name, and the elements are
                                // assigned after it.
                                words.push(Word::new(vec![Part::Quoted(list.name.to_string())]));
                                lists.push(list);
                                continue;
                            }
                            _ => {}
                        }
                    }

                    let is_let =
                        first.as_ref().is_some_and(|it| it.plain.as_deref() == Some("let"));
                    if is_let && self.opens_list(&word) {
                        words.push(self.parenthesized_expression(word.word)?);
                        end = self.at;
                        continue;
                    }

                    end = word.end;
                    if words.is_empty() {
                        line = word.line;
                        declares =
                            word.plain.as_deref().is_some_and(|name| DECLARATIONS.contains(&name));
                        first = Some(word.clone());
                        if let Some(names) = &mut self.command_names {
                            names.push(word.start..word.end);
                        }
                    }

                    // The value in `export a=$b` is not split into fields.
                    let value = word.value.filter(|_| declares);
                    if let (Some(value), Some(length)) = (value, word.assignment_prefix_len) {
                        let mut parts = vec![Part::Quoted(
                            self.text[word.start..word.start + length].to_owned(),
                        )];
                        parts.extend(value.parts);
                        words.push(Word { parts, is_assignment: true });
                    } else if !self.is_bash() {
                        // Only bash expands braces.
                        words.push(word.word);
                    } else {
                        words.extend(self.expand_braces(word.word, word.start..word.end)?);
                    }
                }
                Token::Redirect(..) => {
                    start = start.or(Some(self.at));
                    redirects.extend(self.redirects()?.iter().cloned());
                    end = self.at;
                }
                // Only a single word before the parenthesis is the name of a function.
                Token::Operator("(") => match first {
                    Some(name)
                        if words.len() == 1 && assignments.is_empty() && redirects.is_empty() =>
                    {
                        return self.function_after_name(&name);
                    }
                    _ => break,
                },
                _ => break,
            }
        }

        if words.is_empty() && assignments.is_empty() && redirects.is_empty() {
            return self.unexpected(None);
        }

        let text = self.text[start.unwrap_or(end).min(end)..end].trim().into();
        let redirects = redirects.into();
        Ok(Command::Simple(Arc::new(Simple { assignments, words, lists, redirects, line, text })))
    }

    /// Makes a word that begins with `name=`, `name+=` or `name[i]=` an assignment; `None` when it
    /// is just a word.
    fn parse_assignment(&mut self, word: &Lexeme) -> ParseResult<Option<Assignment>> {
        let source = &self.text[word.start..word.end];
        let name = &source[..name_length(source)];
        let Some(length) = word.assignment_prefix_len else { return Ok(None) };
        let is_append = source[..length].ends_with("+=");

        let value = if self.opens_list(word) {
            self.at += 1;
            AssignedValue::List(self.elements()?)
        } else {
            AssignedValue::Text(word.value.clone().unwrap_or_default())
        };
        Ok(Some(Assignment {
            name: name.into(),
            subscript: word.subscript.clone(),
            value,
            is_append,
        }))
    }

    /// Whether the word just read ends in the `=` of an assignment, and a parenthesis follows.
    fn opens_list(&self, word: &Lexeme) -> bool {
        self.is_bash()
            && word.assignment_prefix_len == Some(word.end - word.start)
            && self.rest().starts_with('(')
            && self.peeked.is_none()
    }

    /// The rest of the argument in `let x=( y + 2 )*3`, which is one word in spite of its blanks.
    fn parenthesized_expression(&mut self, prefix: Word) -> ParseResult<Word> {
        let mut parts = prefix.parts;
        self.at += 1;
        parts.push(Part::Quoted("(".into()));
        parts.extend(self.parts(Until::Parentheses)?);
        if !self.rest().starts_with(')') {
            return Err(self.unclosed(')'));
        }

        self.at += 1;
        parts.push(Part::Quoted(")".into()));
        parts.extend(self.parts(Until::Blank)?);
        Ok(Word { parts, is_assignment: true })
    }

    /// The elements of `(a b [5]=c)`.
    fn elements(&mut self) -> ParseResult<Vec<(Option<Word>, Word)>> {
        let mut elements = Vec::new();
        loop {
            self.skip_lines();
            let rest = self.rest();
            if rest.is_empty() {
                return Err(self.unclosed(')'));
            }
            if rest.starts_with(')') {
                self.at += 1;
                return Ok(elements);
            }

            // `[5]=c`
            if assignment_subscript_length(rest).is_some() {
                let subscript = self.subscript()?;
                self.at += 1;
                elements.push((Some(subscript), Word::new(self.parts(Until::Blank)?)));
                continue;
            }

            let Token::Word(word) = self.peek()?.clone() else { return self.unexpected(None) };
            self.peeked = None;
            elements.extend(
                self.expand_braces(word.word, word.start..word.end)?
                    .into_iter()
                    .map(|word| (None, word)),
            );
        }
    }

    /// `name()`, and its body.
    fn function_after_name(&mut self, name: &Lexeme) -> ParseResult<Command> {
        self.take()?;
        if !self.take_operator(")")? {
            return self.unexpected(Some(")"));
        }

        let name = self.text[name.start..name.end].to_owned();
        if self.dialect == Dialect::Dash && name_length(&name) != name.len() {
            return Err(self.error(SyntaxErrorKind::BadFunctionName));
        }
        self.function(&name)
    }

    pub(super) fn redirects(&mut self) -> ParseResult<Arc<[Redirect]>> {
        let mut redirects = Vec::new();
        while let Token::Redirect(descriptor, operator) = self.peek()? {
            let descriptor = *descriptor;
            let operator = *operator;
            self.take()?;
            let Token::Word(_) = self.peek()? else {
                // bash appends a newline to every script.
                if self.is_bash() && matches!(self.peek()?, Token::Eof) {
                    self.peeked = Some(Token::Newline);
                }
                return self.unexpected(None);
            };

            let Token::Word(target) = self.take()? else { break };
            redirects
                .push(Redirect { descriptor, action: self.redirect_action(operator, target)? });
        }
        Ok(redirects.into())
    }

    fn redirect_action(&mut self, operator: &str, target: Lexeme) -> ParseResult<RedirectAction> {
        let Lexeme { word, plain, start, end, .. } = target;
        Ok(match operator {
            "<" => RedirectAction::Read(word),
            ">" => RedirectAction::Write(word),
            ">|" => RedirectAction::Clobber(word),
            ">>" => RedirectAction::Append(word),
            "<>" => RedirectAction::ReadWrite(word),
            "&>" => RedirectAction::Both(word, false),
            "&>>" => RedirectAction::Both(word, true),
            "<<<" => {
                let mut parts = word.parts;
                // A here-string ends in a newline.
                parts.push(Part::Quoted("\n".into()));
                RedirectAction::HereString(Word::new(parts))
            }
            "<&" | ">&" => {
                if self.dialect == Dialect::Dash
                    && plain.as_deref().is_some_and(|text| !is_descriptor(text))
                {
                    return Err(self.error(SyntaxErrorKind::BadDescriptor));
                }
                // `>& file` is bash's old way to write `&> file`.
                if self.has_bashisms()
                    && operator == ">&"
                    && plain.as_deref().is_some_and(|text| !is_descriptor(text))
                {
                    return Ok(RedirectAction::Both(word, false));
                }
                RedirectAction::Duplicate { is_input: operator == "<&", target: word }
            }
            _ => {
                // `<<` or `<<-`. The text begins on the next line, and the lexer fills it in there.
                let source = &self.text[start..end];
                let text = Arc::new(OnceLock::new());
                self.pending_heredocs.push(PendingHeredoc {
                    line: self.line,
                    delimiter: source.replace(['\'', '"', '\\'], ""),
                    is_quoted: source.contains(['\'', '"', '\\']),
                    strips_tabs: operator == "<<-",
                    text: Arc::clone(&text),
                });
                RedirectAction::HereDocument(text)
            }
        })
    }
}

/// Whether a word after `>&` means a descriptor: `2`, `2-` or `-`.
fn is_descriptor(text: &str) -> bool {
    text == "-" || text.trim_suffix('-').parse::<u32>().is_ok()
}

/// Whether a list of commands ends before this word.
fn ends_list(word: &str) -> bool {
    matches!(word, "then" | "do" | "done" | "fi" | "else" | "elif" | "esac" | "}")
        && KEYWORDS.contains(&word)
}

/// The length of a leading `[…]`, if `=` or `+=` follows it.
pub(super) fn assignment_subscript_length(text: &str) -> Option<usize> {
    let mut depth = 0;
    let end = text.find(|c: char| {
        depth += i32::from(c == '[') - i32::from(c == ']');
        depth <= 0 || c == '\n'
    })?;
    (end > 0 && (text[end..].starts_with("]=") || text[end..].starts_with("]+=")))
        .then_some(end + 1)
}

/// Stands in for the missing command after a lone `!` or `time`.
fn true_command() -> Command {
    let words = vec![Word::new(vec![Part::Text("true".into())])];
    Command::Simple(Arc::new(Simple {
        assignments: Vec::new(),
        words,
        lists: Vec::new(),
        redirects: Arc::new([]),
        line: 1,
        text: "true".into(),
    }))
}

/// `|&`: standard error goes into the pipe as well.
fn with_stderr_piped(command: Command) -> Command {
    let both = Redirect {
        descriptor: Some(2),
        action: RedirectAction::Duplicate {
            is_input: false,
            target: Word::new(vec![Part::Text("1".into())]),
        },
    };

    match command {
        Command::Simple(simple) => {
            let redirects = simple.redirects.iter().cloned().chain([both]).collect();
            Command::Simple(Arc::new(Simple { redirects, ..(*simple).clone() }))
        }
        Command::Compound(node, redirects) => {
            Command::Compound(node, redirects.iter().cloned().chain([both]).collect())
        }
        function => function,
    }
}
