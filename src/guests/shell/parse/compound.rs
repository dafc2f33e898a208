//! Parsing of compound commands (`if`, `while`, `for`, `case`, groups) and function definitions.

use std::sync::Arc;

use podlab_machine::image::Dialect;

use super::error::SyntaxErrorKind;
use super::lexer::{KEYWORDS, Token};
use super::parameter::name_length;
use super::word::{Until, closes_together};
use super::{ParseResult, Parser};
use crate::ast::*;
use crate::compound_lines::CompoundLine;

/// What follows `for` or `select`: `name in words; do body; done`.
struct WordLoop {
    name: Arc<str>,
    words: Option<Vec<Word>>,
    body: List,
}

impl Parser<'_> {
    /// One command of a pipeline.
    pub(super) fn command(&mut self) -> ParseResult<Command> {
        self.nested(Self::read_command)
    }

    fn read_command(&mut self) -> ParseResult<Command> {
        self.peek()?;
        let first_line = self.line;
        let compound = match self.peek()? {
            Token::Operator("(") => Some(self.parenthesis()?),
            Token::Word(word) => match word.plain.clone() {
                Some(plain) => self.keyword_command(&plain)?,
                None => None,
            },
            _ => None,
        };

        match compound {
            Some(Command::Compound(node, _)) => {
                let last_line = self.line;
                let redirects = self.redirects()?;
                self.note_lines(&node, first_line, last_line, &redirects);
                Ok(Command::Compound(node, redirects))
            }
            Some(other) => Ok(other),
            None => self.simple(),
        }
    }

    /// Notes the lines that bash gives to the command that has just been read.
    fn note_lines(
        &mut self,
        node: &Arc<Compound>,
        first_line: usize,
        last_line: usize,
        redirects: &[Redirect],
    ) {
        let line = match **node {
            _ if !self.is_bash() => return,
            Compound::Case { .. } => first_line,
            Compound::Arithmetic(_) | Compound::Subshell(_) | Compound::Test(_) => last_line,
            _ if redirects.is_empty() => return,
            _ => first_line,
        };
        self.compound_lines.push(CompoundLine { node: Arc::downgrade(node), line, last_line });
    }

    /// The command that a reserved word begins; `None` for any other word.
    fn keyword_command(&mut self, keyword: &str) -> ParseResult<Option<Command>> {
        let compound = match keyword {
            "if" => self.if_clause()?,
            "while" | "until" => {
                self.take()?;
                let condition = self.list(false)?;
                Compound::Loop {
                    is_until: keyword == "until",
                    condition,
                    body: self.body()?,
                    step: None,
                }
            }
            "for" => self.for_clause()?,
            "select" if self.is_bash() => self.select_clause()?,
            "case" => self.case_clause()?,
            "{" => {
                self.take()?;
                let items = self.list(false)?;
                self.expect("}")?;
                Compound::Group(items)
            }
            "[[" if self.has_bashisms() => {
                self.take()?;
                Compound::Test(self.test()?)
            }
            "function" if self.has_bashisms() => {
                self.take()?;
                let Token::Word(name) = self.take()? else { return self.unexpected(None) };
                // After `function name`, the parentheses are optional.
                if self.take_operator("(")? && !self.take_operator(")")? {
                    return self.unexpected(Some(")"));
                }
                return self.function(&self.text[name.start..name.end]).map(Some);
            }
            "coproc" if self.is_bash() => {
                return Err(self.error(SyntaxErrorKind::NotModelled("coproc")));
            }
            // `fi`, `done` and the like cannot begin a command.
            keyword if KEYWORDS.contains(&keyword) && keyword != "in" => {
                return self.unexpected(None);
            }
            _ => return Ok(None),
        };
        Ok(Some(unredirected(compound)))
    }

    pub(super) fn expect(&mut self, keyword: &'static str) -> ParseResult<()> {
        if self.take_keyword(keyword)? { Ok(()) } else { self.unexpected(Some(keyword)) }
    }

    /// `do …; done`
    fn body(&mut self) -> ParseResult<List> {
        self.expect("do")?;
        let body = self.list(false)?;
        self.expect("done")?;
        Ok(body)
    }

    /// `( … )`, or `(( … ))` in bash.
    fn parenthesis(&mut self) -> ParseResult<Command> {
        self.take()?;
        if self.is_bash() && self.rest().starts_with('(') && closes_together(&self.rest()[1..]) {
            self.at += 1;
            let inner = self.parts(Until::Parentheses)?;
            if !self.rest().starts_with("))") {
                return Err(self.unclosed(')'));
            }
            self.at += 2;
            return Ok(unredirected(Compound::Arithmetic(Word::new(inner))));
        }

        let items = self.list(false)?;
        if !self.take_operator(")")? {
            return self.unexpected(Some(")"));
        }
        Ok(unredirected(Compound::Subshell(items)))
    }

    fn if_clause(&mut self) -> ParseResult<Compound> {
        let mut arms = Vec::new();
        loop {
            // `if`, later `elif`.
            self.take()?;
            let condition = self.list(false)?;
            self.expect("then")?;
            arms.push((condition, self.list(false)?));
            if self.peek_plain()? != Some("elif") {
                break;
            }
        }

        let otherwise = if self.take_keyword("else")? { Some(self.list(false)?) } else { None };
        self.expect("fi")?;
        Ok(Compound::If(arms, otherwise))
    }

    fn for_clause(&mut self) -> ParseResult<Compound> {
        let line = self.line;
        self.take()?;
        if self.is_bash()
            && matches!(self.peek()?, Token::Operator("("))
            && self.rest().starts_with('(')
        {
            return self.arithmetic_for();
        }

        let WordLoop { name, words, body } = self.word_loop()?;
        Ok(Compound::For { name, line, words, body })
    }

    fn select_clause(&mut self) -> ParseResult<Compound> {
        let line = self.line;
        self.take()?;
        let WordLoop { name, words, body } = self.word_loop()?;
        Ok(Compound::Select { name, line, words, body })
    }

    fn word_loop(&mut self) -> ParseResult<WordLoop> {
        let Token::Word(name) = self.peek()?.clone() else {
            return if self.is_bash() {
                self.unexpected(None)
            } else {
                Err(self.error(SyntaxErrorKind::BadLoopVariable))
            };
        };
        let name = self.text[name.start..name.end].to_owned();
        // bash checks the name only when the loop runs.
        if !self.is_bash() && name_length(&name) != name.len() {
            return Err(self.error(SyntaxErrorKind::BadLoopVariable));
        }

        self.take()?;
        self.skip_newlines()?;
        let mut words = None;
        if self.take_keyword("in")? {
            let mut found = Vec::new();
            while let Token::Word(_) = self.peek()? {
                let Token::Word(word) = self.take()? else { break };
                if self.is_bash() {
                    found.extend(self.expand_braces(word.word, word.start..word.end)?);
                } else {
                    found.push(word.word);
                }
            }
            if !self.take_operator(";")? && !matches!(self.peek()?, Token::Newline) {
                return self.unexpected(None);
            }
            words = Some(found);
        } else {
            self.take_operator(";")?;
        }

        self.skip_newlines()?;
        Ok(WordLoop { name: name.into(), words, body: self.for_body()? })
    }

    /// bash also takes braces for `do` and `done`.
    fn for_body(&mut self) -> ParseResult<List> {
        if !self.is_bash() || !self.take_keyword("{")? {
            return self.body();
        }
        let body = self.list(false)?;
        self.expect("}")?;
        Ok(body)
    }

    /// `for ((a; b; c))` is `a; while b; do …; c; done`, where `continue` does not skip `c`.
    fn arithmetic_for(&mut self) -> ParseResult<Compound> {
        self.take()?;
        self.at += 1;
        let start = self.at;
        self.parts(Until::Parentheses)?;
        let inside = &self.text[start..self.at];
        if !self.rest().starts_with("))") {
            return self.unexpected(None);
        }
        self.at += 2;

        let pieces: Vec<&str> = inside.split(';').collect();
        let [first, condition, step] = pieces.as_slice() else {
            return Err(self.error(SyntaxErrorKind::NotModelled("such a for ((…))")));
        };
        // An empty condition is true.
        let first = self.arithmetic_command(first, "0")?;
        let step = self.arithmetic_command(step, "0")?;
        let condition = self.arithmetic_command(condition, "1")?;

        self.take_operator(";")?;
        self.skip_newlines()?;
        let body = self.for_body()?;

        let run = Compound::Loop { is_until: false, condition, body, step: Some(step) };
        let items: Vec<Item> = first.iter().cloned().chain([item(unredirected(run))]).collect();
        Ok(Compound::Group(items.into()))
    }

    /// `((text))` as a list. `empty` stands in for a blank text.
    fn arithmetic_command(&mut self, text: &str, empty: &str) -> ParseResult<List> {
        let text = if text.trim().is_empty() { empty } else { text };
        let mut parser = Parser::new(text, 0, self.line, self.dialect);
        parser.depth = self.depth;
        let word = Word::new(parser.parts(Until::Parentheses)?);
        let node = Arc::new(Compound::Arithmetic(word));
        self.note_lines(&node, self.line, self.line, &[]);
        Ok(Arc::new([item(Command::Compound(node, Arc::new([])))]))
    }

    fn case_clause(&mut self) -> ParseResult<Compound> {
        self.take()?;
        let Token::Word(subject) = self.peek()?.clone() else { return self.unexpected(None) };
        self.take()?;
        self.skip_newlines()?;
        self.expect("in")?;

        let mut branches = Vec::new();
        loop {
            self.skip_newlines()?;
            if self.take_keyword("esac")? {
                return Ok(Compound::Case { word: subject.word, branches });
            }
            branches.push(self.branch()?);
        }
    }

    fn branch(&mut self) -> ParseResult<CaseBranch> {
        self.take_operator("(")?;
        let mut patterns = Vec::new();
        loop {
            let Token::Word(_) = self.peek()? else {
                let expecting = if matches!(self.peek()?, Token::Eof) { Some(")") } else { None };
                return self.unexpected(expecting);
            };
            if let Token::Word(pattern) = self.take()? {
                patterns.push(pattern.word);
            }
            if !self.take_operator("|")? {
                break;
            }
        }

        if !self.take_operator(")")? {
            return self.unexpected(Some(")"));
        }

        self.skip_newlines()?;
        let is_empty = matches!(self.peek()?, Token::Operator(";;" | ";&" | ";;&"))
            || self.peek_plain()? == Some("esac");
        let body = if is_empty { None } else { Some(self.list(false)?) };

        // The last branch needs no `;;`.
        if self.peek_plain()? == Some("esac") {
            return Ok(CaseBranch { patterns, body, next: CaseTerminator::End });
        }
        let next = match self.peek()? {
            Token::Operator(";;") => CaseTerminator::End,
            Token::Operator(";&") => CaseTerminator::FallThrough,
            Token::Operator(";;&") => CaseTerminator::ContinueMatching,
            _ => return self.unexpected(Some(";;")),
        };
        self.take()?;
        Ok(CaseBranch { patterns, body, next })
    }

    /// The body of a function.
    pub(super) fn function(&mut self, name: &str) -> ParseResult<Command> {
        self.skip_newlines()?;
        let (body, redirects) = match self.command()? {
            Command::Compound(body, redirects) => (body, redirects),
            // bash requires a compound command; the others accept any.
            command if self.dialect != Dialect::Bash => (
                Arc::new(Compound::Group(Arc::new([item(command)]))),
                Arc::new([]) as Arc<[Redirect]>,
            ),
            _ => return self.unexpected(None),
        };
        Ok(Command::Function(Arc::new(Function {
            name: name.into(),
            body,
            redirects,
            source: None,
        })))
    }
}

/// Wraps a single command as a list item.
fn item(command: Command) -> Item {
    let first = Pipeline { is_negated: false, commands: vec![command] };
    Item { chain: Arc::new(AndOrList { first, rest: Vec::new() }), is_background: false }
}

fn unredirected(compound: Compound) -> Command {
    Command::Compound(Arc::new(compound), Arc::new([]))
}
