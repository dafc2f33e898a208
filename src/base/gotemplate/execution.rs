//! A set of templates, the functions of the caller, and one bounded run.

use std::sync::Arc;

use podlab_engine::SortedMap;

use crate::error::Error;
use crate::limits::{self, Limit};
use crate::parser;
use crate::tree::Tree;
use crate::value::Value;
use crate::walk::Frame;

/// The Go type of a parameter. Arguments are checked against it before a function is called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Parameter {
    Any,
    Bool,
    Int,
    Float,
    String,
    /// `map[string]interface {}`; the function may get [`Value::Nil`].
    Map,
    /// The type of this name.
    Named(&'static str),
}

#[derive(Clone, Copy, Debug)]
pub struct Signature {
    pub parameters: &'static [Parameter],
    /// The type of further arguments, if it takes any.
    pub rest: Option<Parameter>,
}

/// The functions and methods that a caller adds to Go's own, or puts in their place.
pub trait Functions {
    /// `name` is that of a function, or `TYPE.Method`. A signature leaves out the receiver.
    fn signature(&self, name: &str) -> Option<Signature>;

    /// The arguments fit the signature. The receiver of a method comes before them.
    fn call(
        &self,
        name: &str,
        arguments: &[Value],
        execution: &mut Execution<'_>,
    ) -> Result<Value, Error>;
}

/// What `.key` is in a map without that key: Go's option `missingkey`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissingKey {
    Invalid,
    Zero,
    Error,
}

/// Templates that can call each other by name.
#[derive(Clone, Debug)]
pub struct Templates {
    name: String,
    trees: SortedMap<String, Arc<Tree>>,
}

impl Templates {
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self { name: name.to_owned(), trees: SortedMap::new() }
    }

    /// Adds `text` under `name`, and the templates that it defines in place of earlier ones.
    pub fn parse(
        &mut self,
        name: &str,
        text: &str,
        functions: &dyn Functions,
    ) -> Result<(), Error> {
        for (name, tree) in parser::parse(name, text, functions)? {
            if !tree.is_empty() || !self.trees.contains_key(&name) {
                self.trees.insert(name, tree);
            }
        }
        Ok(())
    }
}

/// Runs templates. All that it runs shares one set of [`limits`].
pub struct Execution<'e> {
    templates: &'e Templates,
    /// What the texts of [`Self::execute_text`] define, innermost last.
    overlays: Vec<SortedMap<String, Arc<Tree>>>,
    pub(crate) functions: &'e dyn Functions,
    pub(crate) missing_key: MissingKey,
    steps: usize,
    bytes: usize,
    depth: usize,
}

impl<'e> Execution<'e> {
    pub fn new(
        templates: &'e Templates,
        functions: &'e dyn Functions,
        missing_key: MissingKey,
    ) -> Self {
        Self {
            templates,
            overlays: Vec::new(),
            functions,
            missing_key,
            steps: 0,
            bytes: 0,
            depth: 0,
        }
    }

    /// Appends to `output`, which keeps what was written before an error.
    pub fn execute(&mut self, name: &str, data: Value, output: &mut String) -> Result<(), Error> {
        let Some(tree) = self.find(name) else {
            return Err(Error::NoTemplate {
                name: name.to_owned(),
                set: self.templates.name.clone(),
            });
        };
        self.run(&tree, data, output)
    }

    /// Parses and runs `text`. It sees all templates; what it defines is forgotten afterwards.
    pub fn execute_text(
        &mut self,
        text: &str,
        data: Value,
        output: &mut String,
    ) -> Result<(), Error> {
        self.spend(text.len().saturating_mul(limits::ITEM_BYTES / 4))?;
        let name = &self.templates.name;
        let mut trees = parser::parse(name, text, self.functions)?;
        let tree = trees.remove(name).expect("a text is a template under its name");

        self.overlays.push(trees);
        let result = self.run(&tree, data, output);
        self.overlays.pop();
        result
    }

    /// Counts work towards [`limits::WORK_BYTES`]. The arguments and the result of a function are
    /// counted for it, but for what is nested in them.
    pub fn spend(&mut self, bytes: usize) -> Result<(), Limit> {
        self.bytes = self.bytes.saturating_add(bytes);
        if self.bytes > limits::WORK_BYTES { Err(Limit::Work) } else { Ok(()) }
    }

    /// Checks and counts a value before a function recurses over it.
    pub fn spend_deep(&mut self, value: &Value) -> Result<(), Limit> {
        self.spend(value.deep_bytes()?)
    }

    pub(crate) fn find(&self, name: &str) -> Option<Arc<Tree>> {
        let mut sets = self.overlays.iter().rev().chain([&self.templates.trees]);
        sets.find_map(|trees| trees.get(name)).cloned()
    }

    pub(crate) fn run(
        &mut self,
        tree: &Tree,
        data: Value,
        output: &mut String,
    ) -> Result<(), Error> {
        // A call through a function takes much more of the stack than a block does.
        const CALL_DEPTH: usize = 3;

        let depth = self.depth;
        self.depth += CALL_DEPTH;
        let result = Frame::run(self, tree, data, output);
        self.depth = depth;
        result
    }

    pub(crate) fn step(&mut self) -> Result<(), Limit> {
        self.steps += 1;
        if self.steps > limits::STEPS { Err(Limit::Steps) } else { Ok(()) }
    }

    pub(crate) fn descend(&mut self) -> Result<(), Limit> {
        self.depth += 1;
        if self.depth > limits::DEPTH { Err(Limit::Depth) } else { Ok(()) }
    }

    pub(crate) fn ascend(&mut self) {
        self.depth -= 1;
    }
}
