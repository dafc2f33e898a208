//! Makes trees from tokens.
//!
//! Source: `text/template/parse/parse.go`.

use std::sync::Arc;

use podlab_engine::SortedMap;

use crate::error::Error;
use crate::execution::Functions;
use crate::lexer::{self, Kind, Token, Tokens};
use crate::limits::{self, Limit};
use crate::text::quote;
use crate::tree::{Base, Branch, Command, Node, Pipeline, Source, TemplateCall, Term, Tree};
use crate::{builtins, literal};

/// The templates of a text by name: those that it defines, and the rest of it under `name`.
pub(crate) fn parse(
    name: &str,
    text: &str,
    functions: &dyn Functions,
) -> Result<SortedMap<String, Arc<Tree>>, Error> {
    let source = Arc::new(Source { name: name.to_owned(), text: text.to_owned() });
    let mut parser = Parser {
        source: &source,
        functions,
        tokens: lexer::tokens(text),
        cursor: 0,
        furthest: 0,
        action_start: None,
        variables: Vec::new(),
        loops: 0,
        depth: 0,
        trees: SortedMap::new(),
    };

    let nodes = parser.top_level()?;
    parser.add(name.to_owned(), nodes)?;
    Ok(parser.trees)
}

/// What a text or an action turns out to be.
enum Item {
    Node(Node),
    Stop(Stop),
}

/// What ends a list of nodes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stop {
    End,
    Else,
}

impl Stop {
    fn written(self) -> &'static str {
        if self == Self::End { "{{end}}" } else { "{{else}}" }
    }
}

struct Parser<'s> {
    source: &'s Arc<Source>,
    functions: &'s dyn Functions,
    tokens: Tokens<'s>,
    cursor: usize,
    /// The last token that was looked at. Errors name its line.
    furthest: usize,
    action_start: Option<usize>,
    /// Those in scope, besides `$`.
    variables: Vec<&'s str>,
    loops: usize,
    depth: usize,
    trees: SortedMap<String, Arc<Tree>>,
}

impl<'s> Parser<'s> {
    fn peek(&mut self) -> Token<'s> {
        let index = self.cursor.min(self.tokens.list.len() - 1);
        self.furthest = self.furthest.max(index);
        self.tokens.list[index]
    }

    fn take(&mut self) -> Token<'s> {
        let token = self.peek();
        self.cursor += 1;
        token
    }

    fn peek_word(&mut self) -> Token<'s> {
        while self.peek().kind == Kind::Space {
            self.cursor += 1;
        }
        self.peek()
    }

    fn take_word(&mut self) -> Token<'s> {
        self.peek_word();
        self.take()
    }

    fn error(&self, message: impl Into<String>) -> Error {
        let line = self.source.line(self.tokens.list[self.furthest].offset);
        Error::Parse { source: self.source.name.clone(), line, message: message.into() }
    }

    fn unexpected(&self, token: Token<'_>, context: &str) -> Error {
        let Some(message) = self.tokens.error.as_ref().filter(|_| token.kind == Kind::End) else {
            return self.error(format!("unexpected {} in {context}", token.describe()));
        };

        match self.action_start.map(|start| self.source.line(start)) {
            Some(line) if line != self.source.line(token.offset) => {
                let subject = if message.ends_with(" action") { "" } else { " in action" };
                self.error(format!("{message}{subject} started at {}:{line}", self.source.name))
            }
            _ => self.error(message),
        }
    }

    fn expect_close(&mut self, context: &str) -> Result<(), Error> {
        let token = self.take_word();
        if token.kind == Kind::Close { Ok(()) } else { Err(self.unexpected(token, context)) }
    }

    fn is_at_end(&mut self) -> bool {
        self.peek().kind == Kind::End && self.tokens.error.is_none()
    }

    fn descend(&mut self) -> Result<(), Error> {
        self.depth += 1;
        if self.depth > limits::DEPTH { Err(Limit::Depth.into()) } else { Ok(()) }
    }

    fn add(&mut self, name: String, nodes: Vec<Node>) -> Result<(), Error> {
        let tree = Tree { name: name.clone(), source: Arc::clone(self.source), nodes };
        if self.trees.get(&name).is_none_or(|old| old.is_empty()) {
            self.trees.insert(name, Arc::new(tree));
        } else if !tree.is_empty() {
            return Err(
                self.error(format!("template: multiple definition of template {}", quote(&name)))
            );
        }
        Ok(())
    }

    fn top_level(&mut self) -> Result<Vec<Node>, Error> {
        let mut nodes = Vec::new();
        while !self.is_at_end() {
            let start = self.cursor;
            if self.take().kind == Kind::Open && self.take_word().is("define") {
                let name = self.template_name("define clause")?;
                self.expect_close("define clause")?;
                self.definition(name, "define clause")?;
                continue;
            }

            self.cursor = start;
            match self.item()? {
                Item::Node(node) => nodes.push(node),
                Item::Stop(stop) => {
                    return Err(self.error(format!("unexpected {}", stop.written())));
                }
            }
        }
        Ok(nodes)
    }

    /// The body of `define` or `block`, which sees no variable and no loop around it.
    fn definition(&mut self, name: String, context: &str) -> Result<(), Error> {
        let variables = std::mem::take(&mut self.variables);
        let loops = std::mem::take(&mut self.loops);

        let (nodes, stop) = self.list()?;
        if stop != Stop::End {
            return Err(self.error(format!("unexpected {} in {context}", stop.written())));
        }

        self.variables = variables;
        self.loops = loops;
        self.add(name, nodes)
    }

    fn template_name(&mut self, context: &str) -> Result<String, Error> {
        let token = self.take_word();
        if token.kind != Kind::String {
            return Err(self.unexpected(token, context));
        }
        literal::unquote(token.text).ok_or_else(|| self.error("invalid syntax"))
    }

    fn list(&mut self) -> Result<(Vec<Node>, Stop), Error> {
        self.descend()?;
        let mut nodes = Vec::new();
        while !self.is_at_end() {
            match self.item()? {
                Item::Node(node) => nodes.push(node),
                Item::Stop(stop) => {
                    self.depth -= 1;
                    return Ok((nodes, stop));
                }
            }
        }
        Err(self.error("unexpected EOF"))
    }

    fn item(&mut self) -> Result<Item, Error> {
        let token = self.take_word();
        match token.kind {
            Kind::Text => Ok(Item::Node(Node::Text(token.offset..token.offset + token.text.len()))),
            Kind::Open => {
                self.action_start = Some(token.offset);
                let item = self.action();
                self.action_start = None;
                item
            }
            _ => Err(self.unexpected(token, "input")),
        }
    }

    fn action(&mut self) -> Result<Item, Error> {
        let token = self.take_word();
        let node = match if token.kind == Kind::Keyword { token.text } else { "" } {
            "end" => return self.expect_close("end").map(|()| Item::Stop(Stop::End)),
            "else" => {
                // In `else if` and `else with`, the branch takes the second keyword.
                let next = self.peek_word();
                if !next.is("if") && !next.is("with") {
                    self.expect_close("else")?;
                }
                return Ok(Item::Stop(Stop::Else));
            }
            "if" | "with" | "range" => self.branch(token.text),
            "break" | "continue" => self.jump(token.text),
            "template" | "block" => self.template_call(token.text),
            _ => {
                self.cursor -= 1;
                self.pipeline("command").map(Node::Action)
            }
        };
        node.map(Item::Node)
    }

    fn jump(&mut self, keyword: &str) -> Result<Node, Error> {
        let written = format!("{{{{{keyword}}}}}");
        self.expect_close(&written)?;
        if self.loops == 0 {
            return Err(self.error(written + " outside {{range}}"));
        }
        Ok(if keyword == "break" { Node::Break } else { Node::Continue })
    }

    fn template_call(&mut self, keyword: &str) -> Result<Node, Error> {
        let context = format!("{keyword} clause");
        let offset = self.peek_word().offset;
        let name = self.template_name(&context)?;

        let pipeline = if keyword == "template" && self.peek_word().kind == Kind::Close {
            self.take();
            None
        } else {
            Some(self.pipeline(&context)?)
        };

        if keyword == "block" {
            self.definition(name.clone(), &context)?;
        }
        Ok(Node::Template(TemplateCall { offset, name, pipeline }))
    }

    fn branch(&mut self, keyword: &str) -> Result<Node, Error> {
        let scope = self.variables.len();
        let pipeline = self.pipeline(keyword)?;

        let is_loop = usize::from(keyword == "range");
        self.loops += is_loop;
        let (body, stop) = self.list()?;
        self.loops -= is_loop;

        let otherwise = if stop == Stop::Else { self.otherwise(keyword)? } else { Vec::new() };
        self.variables.truncate(scope);

        let branch = Branch { pipeline, body, otherwise };
        Ok(match keyword {
            "if" => Node::If(branch),
            "with" => Node::With(branch),
            _ => Node::Range(branch),
        })
    }

    fn otherwise(&mut self, keyword: &str) -> Result<Vec<Node>, Error> {
        if keyword != "range" && self.peek().is(keyword) {
            self.take();
            self.descend()?;
            let chained = self.branch(keyword)?;
            self.depth -= 1;
            return Ok(vec![chained]);
        }

        match self.list()? {
            (nodes, Stop::End) => Ok(nodes),
            (_, Stop::Else) => Err(self.error("expected end; found {{else}}")),
        }
    }

    fn pipeline(&mut self, context: &str) -> Result<Pipeline, Error> {
        let offset = self.peek_word().offset;
        let mut pipeline =
            Pipeline { offset, variables: Vec::new(), is_assignment: false, commands: Vec::new() };
        self.declarations(&mut pipeline, context)?;

        loop {
            let token = self.peek_word();
            let is_end =
                if context == PARENTHESES { token.is(")") } else { token.kind == Kind::Close };
            if is_end {
                self.take();
                return self.check(&pipeline, context).map(|()| pipeline);
            }

            let is_operand =
                !matches!(token.kind, Kind::Keyword | Kind::Sign | Kind::Close | Kind::End);
            if !is_operand && !token.is("(") && !token.is("nil") {
                return Err(self.unexpected(token, context));
            }
            pipeline.commands.push(self.command()?);
        }
    }

    fn declarations(&mut self, pipeline: &mut Pipeline, context: &str) -> Result<(), Error> {
        while self.peek_word().kind == Kind::Variable {
            let start = self.cursor;
            let variable = self.take().text;
            let next = self.take_word();
            if !next.is(":=") && !next.is("=") && !next.is(",") {
                self.cursor = start;
                break;
            }

            pipeline.variables.push(variable.to_owned());
            self.variables.push(variable);
            if self.variables.len() > limits::VARIABLES {
                return Err(Limit::Variables.into());
            }
            if !next.is(",") {
                pipeline.is_assignment = next.is("=");
                break;
            }

            if context != "range" || pipeline.variables.len() > 1 {
                return Err(self.error(format!("too many declarations in {context}")));
            }
            if !matches!(self.peek_word().kind, Kind::Variable | Kind::Close) {
                return Err(self.error("range can only initialize variables"));
            }
        }
        Ok(())
    }

    fn check(&self, pipeline: &Pipeline, context: &str) -> Result<(), Error> {
        if pipeline.commands.is_empty() {
            return Err(self.error(format!("missing value for {context}")));
        }

        match pipeline.commands.iter().skip(1).position(|command| is_constant(&command.terms[0])) {
            Some(index) => {
                Err(self.error(format!("non executable command in pipeline stage {}", index + 2)))
            }
            None => Ok(()),
        }
    }

    fn command(&mut self) -> Result<Command, Error> {
        let offset = self.peek_word().offset;
        let mut terms = Vec::new();
        loop {
            terms.extend(self.operand()?);

            let token = self.take();
            if token.kind == Kind::Close || token.is(")") {
                self.cursor -= 1;
            } else if token.kind == Kind::Space {
                continue;
            } else if !token.is("|") {
                return Err(self.unexpected(token, "operand"));
            }
            return Ok(Command { offset, terms });
        }
    }

    fn operand(&mut self) -> Result<Option<Term>, Error> {
        let Some(mut term) = self.term()? else { return Ok(None) };
        if self.peek().kind != Kind::Field {
            return Ok(Some(term));
        }
        if is_constant(&term) {
            return Err(self.error(format!("unexpected . after term {}", quote(&term.to_string()))));
        }

        // Go places a chain at its second link.
        term.offset = self.peek().offset;
        while self.peek().kind == Kind::Field {
            term.fields.push(self.take().text[1..].to_owned());
        }
        Ok(Some(term))
    }

    fn term(&mut self) -> Result<Option<Term>, Error> {
        let token = self.take_word();
        let mut term = Term { offset: token.offset, base: Base::Dot, fields: Vec::new() };
        match token.kind {
            Kind::Dot => {}
            Kind::Field => term.fields.push(token.text[1..].to_owned()),
            Kind::Keyword if token.is("nil") => term.base = Base::Nil,
            Kind::Sign if token.is("(") => {
                self.descend()?;
                let pipeline = self.pipeline(PARENTHESES)?;
                self.depth -= 1;
                term.offset = pipeline.offset;
                term.base = Base::Pipeline(pipeline);
            }
            Kind::Identifier | Kind::Variable | Kind::Bool | Kind::Number | Kind::String => {
                term.base = self.word(token).map_err(|message| self.error(message))?;
            }
            _ => {
                self.cursor -= 1;
                return Ok(None);
            }
        }
        Ok(Some(term))
    }

    fn word(&self, token: Token<'_>) -> Result<Base, String> {
        let written = token.text.to_owned();
        match token.kind {
            Kind::Bool => Ok(Base::Bool(written == "true")),
            Kind::Number => Ok(Base::Number { number: literal::number(&written)?, written }),
            Kind::String => Ok(Base::String {
                text: literal::unquote(&written).ok_or("invalid syntax")?,
                written,
            }),
            Kind::Variable
                if written == "$" || self.variables.iter().rev().any(|name| *name == written) =>
            {
                Ok(Base::Variable(written))
            }
            Kind::Variable => Err(format!("undefined variable {}", quote(&written))),
            _ if self
                .functions
                .signature(&written)
                .or_else(|| builtins::signature(&written))
                .is_some() =>
            {
                Ok(Base::Function(written))
            }
            _ => Err(format!("function {} not defined", quote(&written))),
        }
    }
}

const PARENTHESES: &str = "parenthesized pipeline";

fn is_constant(term: &Term) -> bool {
    term.fields.is_empty()
        && !matches!(term.base, Base::Variable(_) | Base::Function(_) | Base::Pipeline(_))
}
