//! The awk parser for rules, functions and statements.

use podlab_machine::image::executable::Flavour;

use super::ast::{Expression, Function, Lvalue, Pattern, Program, Redirection, Rule, Statement};
use super::lexer::{InvalidToken, Lexeme, Token, tokenize};

#[derive(Clone, Debug, PartialEq)]
pub(super) struct SyntaxError {
    pub(super) line: usize,
    /// mawk's message.
    pub(super) text: String,
}

/// The construct that encloses a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scope {
    BeginOrEnd,
    MainRule,
    Function,
}

/// The maximum nesting depth of statements and expressions.
const DEPTH_MAX: usize = 60;
/// How many operators that group to the left one statement may have. Each makes the tree deeper,
/// and the compiler recurses.
const LINKS_MAX: usize = 500;

pub(super) struct Parser {
    lexemes: Vec<Lexeme>,
    at: usize,
    /// Set in the arguments of `print`, outside parentheses, where `>` is a redirection.
    pub(super) is_printing: bool,
    depth: usize,
    /// Operators that group to the left, since the statement or rule began.
    links: usize,
    scope: Scope,
    loop_depth: usize,
    flavour: Flavour,
}

pub(super) type ParseResult<T> = Result<T, SyntaxError>;

/// # Errors
/// The first syntax error.
pub(super) fn parse(text: &str, flavour: Flavour) -> ParseResult<Program> {
    let lexemes = tokenize(text, flavour)
        .map_err(|InvalidToken { line, near }| SyntaxError { line, text: unexpected(&near) })?;
    let mut parser = Parser {
        lexemes,
        at: 0,
        is_printing: false,
        depth: 0,
        links: 0,
        scope: Scope::BeginOrEnd,
        loop_depth: 0,
        flavour,
    };

    let mut program = Program::default();
    loop {
        parser.skip_terminators();
        if *parser.peek() == Token::End {
            return Ok(program);
        }
        if parser.eat("function") || parser.eat("func") {
            program.functions.push(parser.function()?);
        } else {
            program.rules.push(parser.rule()?);
        }
    }
}

fn unexpected(near: &str) -> String {
    format!("syntax error at or near {near}")
}

impl Parser {
    pub(super) fn peek(&self) -> &Token {
        &self.lexemes[self.at].token
    }

    pub(super) fn peek_second(&self) -> &Token {
        &self.lexemes[(self.at + 1).min(self.lexemes.len() - 1)].token
    }

    pub(super) fn precedes_paren(&self) -> bool {
        self.lexemes[self.at].precedes_paren
    }

    pub(super) fn next(&mut self) -> Token {
        let token = self.lexemes[self.at].token.clone();
        // The last token is `End`, and the parser stays there.
        self.at = (self.at + 1).min(self.lexemes.len() - 1);
        token
    }

    pub(super) fn is_at(&self, symbol: &str) -> bool {
        matches!(self.peek(), Token::Symbol(found) if *found == symbol)
    }

    pub(super) fn eat(&mut self, symbol: &str) -> bool {
        let found = self.is_at(symbol);
        if found {
            self.next();
        }
        found
    }

    pub(super) fn expect_symbol(&mut self, symbol: &str) -> ParseResult<()> {
        if self.eat(symbol) { Ok(()) } else { Err(self.syntax_error()) }
    }

    pub(super) fn syntax_error(&self) -> SyntaxError {
        let near = match self.peek() {
            Token::Number(number) => number.to_string(),
            Token::Text(text) => format!("\"{text}\""),
            Token::Regex(text) => format!("/{text}/"),
            Token::Name(name) => name.clone(),
            Token::Symbol(symbol) => (*symbol).to_owned(),
            Token::Newline => "end of line".to_owned(),
            Token::End => "end of file".to_owned(),
        };
        self.error_here(unexpected(&near))
    }

    fn error_here(&self, text: String) -> SyntaxError {
        SyntaxError { line: self.lexemes[self.at].line, text }
    }

    /// Parses one nesting level deeper. Exceeding the limit is a syntax error.
    pub(super) fn nested<T>(
        &mut self,
        read: impl FnOnce(&mut Self) -> ParseResult<T>,
    ) -> ParseResult<T> {
        if self.depth >= DEPTH_MAX {
            return Err(self.syntax_error());
        }
        self.depth += 1;
        let read = read(self);
        self.depth -= 1;
        read
    }

    /// Counts an operator of a chain such as `a + b + c`.
    pub(super) fn count_link(&mut self) -> ParseResult<()> {
        self.links += 1;
        if self.links > LINKS_MAX {
            return Err(self.error_here(format!(
                "podlab takes {LINKS_MAX} operators in one statement; split it"
            )));
        }
        Ok(())
    }

    pub(super) fn name(&mut self) -> ParseResult<String> {
        match self.peek() {
            Token::Name(name) => {
                let name = name.clone();
                self.next();
                Ok(name)
            }
            _ => Err(self.syntax_error()),
        }
    }

    pub(super) fn skip_newlines(&mut self) {
        while *self.peek() == Token::Newline {
            self.next();
        }
    }

    fn skip_terminators(&mut self) {
        while *self.peek() == Token::Newline || self.is_at(";") {
            self.next();
        }
    }

    fn function(&mut self) -> ParseResult<Function> {
        let name = self.name()?;
        self.expect_symbol("(")?;
        let mut parameters = Vec::new();
        while !self.eat(")") {
            parameters.push(self.name()?);
            if !self.is_at(")") {
                self.expect_symbol(",")?;
                self.skip_newlines();
                if self.is_at(")") {
                    return Err(self.syntax_error());
                }
            }
        }

        self.skip_newlines();
        self.expect_symbol("{")?;
        self.scope = Scope::Function;
        Ok(Function { name, parameters, body: self.body()? })
    }

    fn rule(&mut self) -> ParseResult<Rule> {
        self.links = 0;
        let pattern = if self.eat("BEGIN") {
            Pattern::Begin
        } else if self.eat("END") {
            Pattern::End
        } else if self.is_at("{") {
            Pattern::Always
        } else {
            let first = self.expression()?;
            if self.eat(",") {
                self.skip_newlines();
                Pattern::Range(first, self.expression()?)
            } else {
                Pattern::When(first)
            }
        };

        if self.eat("{") {
            self.scope = if matches!(pattern, Pattern::Begin | Pattern::End) {
                Scope::BeginOrEnd
            } else {
                Scope::MainRule
            };
            return Ok(Rule { pattern, body: Some(self.body()?) });
        }
        match pattern {
            Pattern::Begin | Pattern::End => Err(self.syntax_error()),
            _ => Ok(Rule { pattern, body: None }),
        }
    }

    /// Statements up to the closing brace.
    fn body(&mut self) -> ParseResult<Vec<Statement>> {
        let mut body = Vec::new();
        loop {
            self.skip_terminators();
            if self.eat("}") {
                return Ok(body);
            }
            body.push(self.nested(Self::statement)?);
        }
    }

    /// The end of a simple statement: `;`, a newline, or a closing brace.
    fn expect_terminator(&mut self) -> ParseResult<()> {
        if self.is_at("}") || *self.peek() == Token::End || self.eat(";") {
            return Ok(());
        }
        if *self.peek() != Token::Newline {
            return Err(self.syntax_error());
        }
        self.next();
        Ok(())
    }

    /// The body of a loop or `if`. It may be on the next line, or empty.
    fn substatement(&mut self) -> ParseResult<Box<Statement>> {
        self.skip_newlines();
        if self.eat(";") {
            return Ok(Box::new(Statement::Block(Vec::new())));
        }
        self.nested(Self::statement).map(Box::new)
    }

    /// A substatement in which `break` and `continue` are allowed.
    fn loop_body(&mut self) -> ParseResult<Box<Statement>> {
        self.loop_depth += 1;
        let body = self.substatement();
        self.loop_depth -= 1;
        body
    }

    fn statement(&mut self) -> ParseResult<Statement> {
        self.links = 0;
        if self.eat("{") {
            return self.body().map(Statement::Block);
        }
        if self.eat("if") {
            return self.if_statement();
        }
        if self.eat("while") {
            let condition = self.condition()?;
            return Ok(Statement::While(condition, self.loop_body()?));
        }
        if self.eat("for") {
            return self.for_statement();
        }
        if self.eat("do") {
            let body = self.loop_body()?;
            self.skip_terminators();
            self.expect_symbol("while")?;
            let condition = self.condition()?;
            self.expect_terminator()?;
            return Ok(Statement::Do(body, condition));
        }

        let statement = self.simple_statement()?;
        self.expect_terminator()?;
        Ok(statement)
    }

    fn condition(&mut self) -> ParseResult<Expression> {
        self.expect_symbol("(")?;
        let condition = self.expression()?;
        self.expect_symbol(")")?;
        Ok(condition)
    }

    fn if_statement(&mut self) -> ParseResult<Statement> {
        let condition = self.condition()?;
        let yes = self.substatement()?;

        // `else` may follow after newlines or a semicolon. If it does not, they belong to the
        // enclosing block.
        let before = self.at;
        self.skip_terminators();
        if self.eat("else") {
            return Ok(Statement::If(condition, yes, Some(self.substatement()?)));
        }
        self.at = before;
        Ok(Statement::If(condition, yes, None))
    }

    fn for_statement(&mut self) -> ParseResult<Statement> {
        self.expect_symbol("(")?;
        // `for (k in a)`, unless `k in a` only begins a longer expression.
        if let (Token::Name(name), Token::Symbol("in")) = (self.peek().clone(), self.peek_second())
        {
            let before = self.at;
            self.next();
            self.next();
            if let Ok(array) = self.name()
                && self.eat(")")
            {
                return Ok(Statement::ForIn(Lvalue::Name(name), array, self.loop_body()?));
            }
            self.at = before;
        }

        let init = if self.is_at(";") { None } else { Some(Box::new(self.simple_statement()?)) };
        self.expect_symbol(";")?;
        self.skip_newlines();
        let condition = if self.is_at(";") { None } else { Some(self.expression()?) };
        self.expect_symbol(";")?;
        self.skip_newlines();
        let step = if self.is_at(")") { None } else { Some(Box::new(self.simple_statement()?)) };
        self.expect_symbol(")")?;
        Ok(Statement::For { init, condition, step, body: self.loop_body()? })
    }

    /// The error for a keyword that is not allowed in this scope. busybox accepts `next` anywhere.
    fn check_placement(&self, symbol: &str) -> Option<SyntaxError> {
        let is_allowed = match symbol {
            "break" | "continue" => self.loop_depth > 0,
            "next" | "nextfile" => {
                self.scope == Scope::MainRule || self.flavour == Flavour::Busybox
            }
            "return" => self.scope == Scope::Function,
            _ => true,
        };
        (!is_allowed).then(|| match symbol {
            "return" => self.error_here("return outside function body".to_owned()),
            "break" | "continue" => self.error_here(format!("{symbol} statement outside of loop")),
            _ => self.error_here(format!("improper use of {symbol}")),
        })
    }

    fn simple_statement(&mut self) -> ParseResult<Statement> {
        let Token::Symbol(symbol) = *self.peek() else {
            return self.expression().map(Statement::Expression);
        };
        if let Some(error) = self.check_placement(symbol) {
            return Err(error);
        }

        let plain = match symbol {
            "next" => Statement::Next,
            "nextfile" => Statement::NextFile,
            "break" => Statement::Break,
            "continue" => Statement::Continue,
            "print" | "printf" => {
                self.next();
                return self.print(symbol == "printf");
            }
            "exit" | "return" => {
                self.next();
                let is_alone = matches!(self.peek(), Token::Newline | Token::End)
                    || self.is_at(";")
                    || self.is_at("}");
                let value = if is_alone { None } else { Some(self.expression()?) };
                return Ok(if symbol == "exit" {
                    Statement::Exit(value)
                } else {
                    Statement::Return(value)
                });
            }
            "delete" => {
                self.next();
                let array = self.name()?;
                let place = if self.eat("[") { Some(self.expression_list("]")?) } else { None };
                return Ok(Statement::Delete(array, place));
            }
            _ => return self.expression().map(Statement::Expression),
        };
        self.next();
        Ok(plain)
    }

    fn print(&mut self, is_formatted: bool) -> ParseResult<Statement> {
        self.is_printing = true;
        let mut values = Vec::new();

        while !ends_print_list(self) {
            values.push(self.expression()?);
            if !self.eat(",") {
                break;
            }
            self.skip_newlines();
        }

        // `print (a, b)` is an argument list in parentheses.
        if let [Expression::Group(group)] = values.as_slice() {
            values = group.clone();
        }

        let mut to = None;
        for (symbol, redirection) in
            [(">>", Redirection::Append), (">", Redirection::File), ("|", Redirection::Command)]
        {
            if to.is_none() && self.eat(symbol) {
                to = Some((redirection, self.concatenation()?));
            }
        }
        self.is_printing = false;

        if is_formatted && values.is_empty() {
            return Err(self.syntax_error());
        }
        Ok(Statement::Print { values, is_formatted, to })
    }

    /// Comma-separated expressions up to `end`.
    pub(super) fn expression_list(&mut self, end: &str) -> ParseResult<Vec<Expression>> {
        // Inside brackets `>` is a comparison again.
        let was_printing = std::mem::take(&mut self.is_printing);
        let mut list = Vec::new();
        self.skip_newlines();
        while !self.eat(end) {
            list.push(self.expression()?);
            self.skip_newlines();
            if !self.is_at(end) {
                self.expect_symbol(",")?;
                self.skip_newlines();
            }
        }
        self.is_printing = was_printing;
        Ok(list)
    }
}

fn ends_print_list(parser: &Parser) -> bool {
    matches!(parser.peek(), Token::Newline | Token::End)
        || [";", "}", ">", ">>", "|"].iter().any(|symbol| parser.is_at(symbol))
}
