//! A parsed template. Its expressions print as Go prints them in errors.

use std::fmt;
use std::sync::Arc;

use crate::literal::Number;

/// A text that was parsed, under the name that errors give it.
#[derive(Debug)]
pub(crate) struct Source {
    pub(crate) name: String,
    pub(crate) text: String,
}

impl Source {
    /// The line, from 1.
    pub(crate) fn line(&self, offset: usize) -> usize {
        self.text[..offset].matches('\n').count() + 1
    }

    /// `NAME:LINE:COLUMN`. Go counts the column in bytes, from 0.
    pub(crate) fn location(&self, offset: usize) -> String {
        let line_start = self.text[..offset].rfind('\n').map_or(0, |end| end + 1);
        format!("{}:{}:{}", self.name, self.line(offset), offset - line_start)
    }
}

#[derive(Debug)]
pub(crate) struct Tree {
    pub(crate) name: String,
    pub(crate) source: Arc<Source>,
    pub(crate) nodes: Vec<Node>,
}

impl Tree {
    /// Whether it is only white space. Such a definition replaces no other.
    pub(crate) fn is_empty(&self) -> bool {
        self.nodes.iter().all(|node| match node {
            Node::Text(range) => self.source.text[range.clone()].trim().is_empty(),
            _ => false,
        })
    }
}

#[derive(Debug)]
pub(crate) enum Node {
    /// Bytes of the source.
    Text(std::ops::Range<usize>),
    Action(Pipeline),
    If(Branch),
    With(Branch),
    Range(Branch),
    Template(TemplateCall),
    Break,
    Continue,
}

#[derive(Debug)]
pub(crate) struct Branch {
    pub(crate) pipeline: Pipeline,
    pub(crate) body: Vec<Node>,
    pub(crate) otherwise: Vec<Node>,
}

#[derive(Debug)]
pub(crate) struct TemplateCall {
    pub(crate) offset: usize,
    pub(crate) name: String,
    pub(crate) pipeline: Option<Pipeline>,
}

#[derive(Debug)]
pub(crate) struct Pipeline {
    pub(crate) offset: usize,
    pub(crate) variables: Vec<String>,
    /// `=`, and not `:=`.
    pub(crate) is_assignment: bool,
    pub(crate) commands: Vec<Command>,
}

#[derive(Debug)]
pub(crate) struct Command {
    pub(crate) offset: usize,
    /// Never empty.
    pub(crate) terms: Vec<Term>,
}

#[derive(Debug)]
pub(crate) struct Term {
    pub(crate) offset: usize,
    pub(crate) base: Base,
    /// The names in `.a.b`, `$x.a.b` and `(…).a.b`.
    pub(crate) fields: Vec<String>,
}

#[derive(Debug)]
pub(crate) enum Base {
    Dot,
    Nil,
    Bool(bool),
    Number { written: String, number: Number },
    String { written: String, text: String },
    Variable(String),
    Function(String),
    Pipeline(Pipeline),
}

impl fmt::Display for TemplateCall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{{{{template {}", crate::text::quote(&self.name))?;
        if let Some(pipeline) = &self.pipeline {
            write!(f, " {pipeline}")?;
        }
        f.write_str("}}")
    }
}

impl fmt::Display for Pipeline {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.variables.is_empty() {
            let operator = if self.is_assignment { "=" } else { ":=" };
            write!(f, "{} {operator} ", self.variables.join(", "))?;
        }

        for (index, command) in self.commands.iter().enumerate() {
            write!(f, "{}{command}", if index > 0 { " | " } else { "" })?;
        }
        Ok(())
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, term) in self.terms.iter().enumerate() {
            f.write_str(if index > 0 { " " } else { "" })?;
            match &term.base {
                Base::Pipeline(pipeline) if term.fields.is_empty() => write!(f, "({pipeline})")?,
                _ => term.fmt(f)?,
            }
        }
        Ok(())
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.base {
            Base::Dot if self.fields.is_empty() => f.write_str(".")?,
            Base::Dot => {}
            Base::Nil => f.write_str("nil")?,
            Base::Bool(flag) => flag.fmt(f)?,
            Base::Number { written, .. } | Base::String { written, .. } => f.write_str(written)?,
            Base::Variable(name) | Base::Function(name) => f.write_str(name)?,
            Base::Pipeline(pipeline) if self.fields.is_empty() => pipeline.fmt(f)?,
            Base::Pipeline(pipeline) => write!(f, "({pipeline})")?,
        }
        self.fields.iter().try_for_each(|field| write!(f, ".{field}"))
    }
}
