//! Runs the nodes of one template: text, actions, branches and loops.
//!
//! Source: `text/template/exec.go`.

use std::fmt::Display;

use crate::error::{Error, ExecError};
use crate::execution::Execution;
use crate::format;
use crate::limits::{self, Limit};
use crate::text::quote;
use crate::tree::{Branch, Node, Pipeline, TemplateCall, Tree};
use crate::value::{List, Map, Value};

/// A value as dot or in a variable.
#[derive(Clone)]
pub(crate) struct Datum {
    pub(crate) value: Value,
    /// Whether Go holds it as an `interface {}`, which errors then name as its type.
    pub(crate) is_boxed: bool,
}

impl From<Value> for Datum {
    fn from(value: Value) -> Self {
        Self { value, is_boxed: false }
    }
}

/// How a list of nodes ended.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flow {
    Done,
    Break,
    Continue,
}

/// One call of a template.
pub(crate) struct Frame<'f, 'e> {
    pub(crate) execution: &'f mut Execution<'e>,
    tree: &'f Tree,
    output: &'f mut String,
    variables: Vec<(&'f str, Datum)>,
    /// The expression that an error would be about, and its place.
    context: &'f dyn Display,
    offset: usize,
}

impl<'f, 'e> Frame<'f, 'e> {
    pub(crate) fn run(
        execution: &'f mut Execution<'e>,
        tree: &'f Tree,
        data: Value,
        output: &'f mut String,
    ) -> Result<(), Error> {
        let dot = Datum::from(if data.is_nil() { Value::Missing } else { data });
        let variables = vec![("$", dot.clone())];
        let mut frame = Self { execution, tree, output, variables, context: &"", offset: 0 };
        frame.walk(&dot, &tree.nodes).map(|_| ())
    }

    pub(crate) fn at(&mut self, offset: usize, context: &'f dyn Display) {
        self.offset = offset;
        self.context = context;
    }

    pub(crate) fn error(&self, message: String) -> Error {
        self.error_from(message, None)
    }

    pub(crate) fn error_from(&self, message: String, cause: Option<Error>) -> Error {
        Error::Execute(Box::new(ExecError {
            location: self.tree.source.location(self.offset),
            template: self.tree.name.clone(),
            context: self.context.to_string(),
            message,
            cause,
        }))
    }

    pub(crate) fn variable(&mut self, name: &str) -> Result<&mut Datum, Error> {
        let Some(index) = self.variables.iter().rposition(|(known, _)| *known == name) else {
            return Err(self.error(format!("undefined variable: {name}")));
        };

        self.execution.spend(self.variables.len() - index)?;
        Ok(&mut self.variables[index].1)
    }

    pub(crate) fn pipeline(&mut self, dot: &Datum, pipeline: &'f Pipeline) -> Result<Value, Error> {
        self.execution.descend()?;
        let mut piped = None;
        for command in &pipeline.commands {
            let value = self.command(dot, command, piped)?;
            piped = Some(if value.is_nil() { Value::Missing } else { value });
        }
        self.execution.ascend();

        let value = piped.expect("a pipeline has a command");
        for name in &pipeline.variables {
            if pipeline.is_assignment {
                *self.variable(name)? = value.clone().into();
            } else {
                self.variables.push((name, value.clone().into()));
            }
        }
        Ok(value)
    }

    fn write(&mut self, text: &str) -> Result<(), Error> {
        if self.output.len() + text.len() > limits::TEXT_BYTES {
            return Err(Limit::Text.into());
        }
        self.execution.spend(text.len())?;
        self.output.push_str(text);
        Ok(())
    }

    fn walk(&mut self, dot: &Datum, nodes: &'f [Node]) -> Result<Flow, Error> {
        self.execution.descend()?;
        let mut flow = Flow::Done;
        for node in nodes {
            self.execution.step()?;
            flow = self.node(dot, node)?;
            if flow != Flow::Done {
                break;
            }
        }
        self.execution.ascend();
        Ok(flow)
    }

    fn node(&mut self, dot: &Datum, node: &'f Node) -> Result<Flow, Error> {
        let tree = self.tree;
        let done = match node {
            Node::Text(range) => self.write(&tree.source.text[range.clone()]),
            Node::Action(pipeline) => self.action(dot, pipeline),
            Node::Template(call) => self.template(dot, call),
            Node::If(branch) => return self.branch(dot, branch, false),
            Node::With(branch) => return self.branch(dot, branch, true),
            Node::Range(branch) => return self.range(dot, branch),
            Node::Break => return Ok(Flow::Break),
            Node::Continue => return Ok(Flow::Continue),
        };
        done.map(|()| Flow::Done)
    }

    fn action(&mut self, dot: &Datum, pipeline: &'f Pipeline) -> Result<(), Error> {
        match self.pipeline(dot, pipeline)? {
            _ if !pipeline.variables.is_empty() => Ok(()),
            Value::Missing => self.write("<no value>"),
            Value::String(text) => self.write(&text),
            other => self.write(&format::display(&other)?),
        }
    }

    fn template(&mut self, dot: &Datum, call: &'f TemplateCall) -> Result<(), Error> {
        self.at(call.offset, call);
        let Some(tree) = self.execution.find(&call.name) else {
            return Err(self.error(format!("template {} not defined", quote(&call.name))));
        };

        let data = match &call.pipeline {
            Some(pipeline) => self.pipeline(dot, pipeline)?,
            None => Value::Missing,
        };
        self.execution.run(&tree, data, self.output)
    }

    fn branch(&mut self, dot: &Datum, branch: &'f Branch, sets_dot: bool) -> Result<Flow, Error> {
        let scope = self.variables.len();
        let value = self.pipeline(dot, &branch.pipeline)?;

        let flow = match value.is_true() {
            true if sets_dot => self.walk(&value.into(), &branch.body),
            true => self.walk(dot, &branch.body),
            false => self.walk(dot, &branch.otherwise),
        };
        self.variables.truncate(scope);
        flow
    }

    fn range(&mut self, dot: &Datum, branch: &'f Branch) -> Result<Flow, Error> {
        let scope = self.variables.len();
        let value = self.pipeline(dot, &branch.pipeline)?;

        let mut is_empty = true;
        for (key, item) in self.items(&value, &branch.pipeline)? {
            is_empty = false;
            if self.iteration(branch, key, &item)? == Flow::Break {
                break;
            }
        }

        let flow = if is_empty { self.walk(dot, &branch.otherwise) } else { Ok(Flow::Done) };
        self.variables.truncate(scope);
        flow
    }

    /// The keys and items that `range` goes through.
    fn items<'v>(
        &mut self,
        value: &'v Value,
        pipeline: &Pipeline,
    ) -> Result<Box<dyn Iterator<Item = (Value, Datum)> + 'v>, Error> {
        Ok(match value {
            Value::Missing | Value::Nil => Box::new(std::iter::empty()),
            Value::List(list) => {
                let is_boxed = list.type_name == List::ANY;
                let items = list.items.iter().cloned().map(move |value| Datum { value, is_boxed });
                Box::new((0..).map(Value::Int).zip(items))
            }
            Value::Map(map) => {
                self.execution.spend(value.own_bytes())?;
                let is_boxed = map.type_name != Map::STRINGS;
                Box::new(
                    map.entries()
                        .into_iter()
                        .map(move |(key, value)| (Value::String(key), Datum { value, is_boxed })),
                )
            }
            Value::Int(count) | Value::Int64(count) if pipeline.variables.len() > 1 => {
                return Err(
                    self.error(format!("can't use {count} to iterate over more than one variable"))
                );
            }
            Value::Int(count) => {
                Box::new((0..*count).map(|index| (Value::Nil, Value::Int(index).into())))
            }
            Value::Int64(count) => {
                Box::new((0..*count).map(|index| (Value::Nil, Value::Int64(index).into())))
            }
            other => {
                return Err(
                    self.error(format!("range can't iterate over {}", format::display(other)?))
                );
            }
        })
    }

    fn iteration(&mut self, branch: &'f Branch, key: Value, item: &Datum) -> Result<Flow, Error> {
        self.execution.step()?;
        match branch.pipeline.variables.as_slice() {
            [] => {}
            [only] => *self.variable(only)? = item.clone(),
            [first, second, ..] => {
                *self.variable(first)? = key.into();
                *self.variable(second)? = item.clone();
            }
        }

        let scope = self.variables.len();
        let flow = self.walk(item, &branch.body);
        self.variables.truncate(scope);
        flow
    }
}
