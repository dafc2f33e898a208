//! Evaluates an expression: each operation takes a list of nodes and gives a list of nodes.
//!
//! A path gives the document's own nodes, so an assignment is a path whose nodes are then changed.
//! Source: yq's `operators.go` and the `operator_*.go` of each operation.

use std::sync::Arc;

use super::error::{Outcome, fail, not_modelled};
use super::expression::{Expr, Expression, Operation};
use super::formats::Encoder;
use super::operators::{Call, assignment, attributes, comparison, strings, traversal};
use super::tree::{Id, Node, Tree};
use crate::limits::{EXPRESSION_DEPTH, Refusal};
use crate::pattern::Patterns;
use crate::process::Host;

/// What a path does about a key that is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mode {
    /// It adds the key, with null as its value.
    Creating,
    /// It gives nothing.
    Reading,
}

/// The input of an operation.
#[derive(Clone, Copy, Debug)]
pub(super) struct Context<'n> {
    pub(super) nodes: &'n [Id],
    pub(super) mode: Mode,
}

impl Context<'_> {
    pub(super) fn with(self, nodes: &[Id]) -> Context<'_> {
        Context { nodes, mode: self.mode }
    }

    pub(super) fn on(self, node: &Id) -> Context<'_> {
        self.with(std::slice::from_ref(node))
    }

    pub(super) fn reading(self) -> Self {
        Self { mode: Mode::Reading, ..self }
    }
}

pub(super) struct Evaluator<'a> {
    pub(super) tree: &'a mut Tree,
    pub(super) host: &'a mut dyn Host,
    pub(super) patterns: &'a mut Patterns<regex::Regex>,
    pub(super) files: &'a [String],
    /// How `to_yaml` writes.
    pub(super) encoder: Encoder,
    /// The strings that `from_yaml` has read, which `to_yaml` imitates.
    pub(super) decoded: Vec<Id>,
    pub(super) variables: Vec<(Arc<str>, Id)>,
    pub(super) depth: usize,
}

/// Combines a node of the left operand with one of the right; `None` stands for an empty operand.
pub(super) type Combine<'c> = &'c dyn Fn(&mut Tree, Option<Id>, Option<Id>) -> Outcome<Option<Id>>;

impl Evaluator<'_> {
    pub(super) fn evaluate(&mut self, expr: Expr<'_>, context: Context<'_>) -> Outcome<Vec<Id>> {
        if self.depth == EXPRESSION_DEPTH {
            return Err(Refusal::ExpressionDepth.into());
        }
        self.tree.steps.take(1 + context.nodes.len() as u64)?;

        self.depth += 1;
        let results = self.dispatch(expr, context);
        self.depth -= 1;

        let results = results?;
        self.tree.steps.take(results.len() as u64)?;
        Ok(results)
    }

    pub(super) fn evaluate_text(&mut self, source: &str, context: Context<'_>) -> Outcome<Vec<Id>> {
        self.tree.steps.take(source.len() as u64)?;
        self.evaluate(Expression::parse(source)?.root(), context)
    }

    pub(super) fn first(&mut self, expr: Expr<'_>, context: Context<'_>) -> Outcome<Option<Id>> {
        Ok(self.evaluate(expr, context)?.first().copied())
    }

    /// The text of the first result, which is empty if there is none.
    pub(super) fn text(&mut self, expr: Expr<'_>, context: Context<'_>) -> Outcome<Arc<str>> {
        let first = self.first(expr, context.reading())?;
        Ok(first.map_or_else(Arc::default, |id| Arc::clone(&self.tree[id].value)))
    }

    fn dispatch(&mut self, expr: Expr<'_>, context: Context<'_>) -> Outcome<Vec<Id>> {
        match expr.operation() {
            Operation::Identity => Ok(context.nodes.to_vec()),
            Operation::Nothing => Ok(Vec::new()),
            Operation::Literal(tag, text) => {
                let copies = 0..context.nodes.len().max(1);
                copies.map(|_| self.tree.add(Node::scalar(tag.clone(), text))).collect()
            }
            Operation::Text(text) => strings::interpolate(self, text, context),
            Operation::Variable(name) => {
                let found = self.variables.iter().rev().find(|(bound, _)| bound == name);
                Ok(found.map(|(_, id)| *id).into_iter().collect())
            }
            Operation::Key { name, is_optional } => {
                traversal::key(self.tree, name, *is_optional, context)
            }
            Operation::Index { is_optional } => traversal::index(self, expr, *is_optional, context),
            Operation::Descend { has_keys } => {
                traversal::descend(self.tree, context.nodes, *has_keys)
            }
            Operation::Collect => self.collect(expr.right(), context),
            Operation::Object => assignment::object(self, expr.right(), context),
            Operation::Pair => not_modelled("`:` outside of an object or a slice"),
            Operation::Block => Ok(Vec::new()),
            Operation::Pipe => self.pipe(expr, context),
            Operation::Union => self.union(expr, context),
            Operation::Bind { .. } => fail("must use variable with a pipe, e.g. `exp as $x | ...`"),
            Operation::Reduce => self.reduce(expr, context),
            Operation::Assign { is_relative } => {
                assignment::assign(self, expr, *is_relative, context)
            }
            Operation::Compound(arithmetic) => {
                assignment::compound(self, expr, *arithmetic, context)
            }
            Operation::Arithmetic(arithmetic) => {
                self.cross(expr, context.reading(), &|tree, left, right| {
                    arithmetic.apply(tree, left, right)
                })
            }
            Operation::Equals { .. }
            | Operation::Compare { .. }
            | Operation::Alternative
            | Operation::Logic { .. } => comparison::evaluate(self, expr, context),
            Operation::Get(attribute) => attributes::get(self.tree, *attribute, context.nodes),
            Operation::Set { attribute, is_relative } => {
                attributes::set(self, expr, *attribute, *is_relative, context)
            }
            Operation::Whole(function) => function(self, expr, context),
            Operation::Each(function) => {
                let mut results = Vec::new();
                for node in context.nodes {
                    results.extend(function(
                        self,
                        Call { node: *node, expr, context: context.on(node) },
                    )?);
                }
                Ok(results)
            }
        }
    }

    /// Each node alone, except that the documents of `eval-all` stay together.
    pub(super) fn groups<'n>(&self, context: Context<'n>) -> Vec<Context<'n>> {
        if context.nodes.iter().all(|id| self.tree[*id].is_together) {
            return vec![context];
        }
        context.nodes.chunks(1).map(|nodes| Context { nodes, ..context }).collect()
    }

    /// Combines each result of the left operand with each of the right one.
    pub(super) fn cross(
        &mut self,
        expr: Expr<'_>,
        context: Context<'_>,
        combine: Combine<'_>,
    ) -> Outcome<Vec<Id>> {
        let mut results = Vec::new();
        for group in self.groups(context) {
            for left in self.operand(expr.left(), group)? {
                for right in self.operand(expr.right(), group)? {
                    results.extend(combine(self.tree, left, right)?);
                }
            }
        }
        Ok(results)
    }

    /// The results of an operand, or one `None` if it has an input and gives nothing.
    pub(super) fn operand(
        &mut self,
        expr: Expr<'_>,
        context: Context<'_>,
    ) -> Outcome<Vec<Option<Id>>> {
        let results = self.evaluate(expr, context)?;
        let is_missing = results.is_empty() && !context.nodes.is_empty();
        Ok(if is_missing { vec![None] } else { results.into_iter().map(Some).collect() })
    }

    /// A chain of pipes is a loop, so that its length is no depth.
    fn pipe(&mut self, mut expr: Expr<'_>, context: Context<'_>) -> Outcome<Vec<Id>> {
        let mut nodes = context.nodes.to_vec();
        while let Operation::Pipe = expr.operation() {
            if let Operation::Bind { is_reference } = expr.left().operation() {
                return self.bind(expr, *is_reference, context.with(&nodes));
            }
            nodes = self.evaluate(expr.left(), context.with(&nodes))?;
            expr = expr.right();
        }
        self.evaluate(expr, context.with(&nodes))
    }

    fn union(&mut self, mut expr: Expr<'_>, context: Context<'_>) -> Outcome<Vec<Id>> {
        let mut results = Vec::new();
        let mut has_input = false;
        while let Operation::Union = expr.operation() {
            results.extend(self.evaluate(expr.left(), context)?);
            has_input = gives_its_input(expr.left());
            expr = expr.right();
        }

        // `.a = 1, .b = 2` gives the document once.
        let last = self.evaluate(expr, context)?;
        if !(has_input && gives_its_input(expr)) {
            results.extend(last);
        }
        Ok(results)
    }

    fn collect(&mut self, items: Expr<'_>, context: Context<'_>) -> Outcome<Vec<Id>> {
        let mut sequences = Vec::new();
        for group in self.groups(context) {
            let (sequence, group) = match group.nodes {
                [only] if !self.tree[*only].is_together => {
                    (self.tree.add_for(*only, Node::sequence())?, group)
                }
                _ => (self.tree.add(Node::sequence())?, group.reading()),
            };
            for node in group.nodes {
                let found = self.evaluate(items, group.on(node))?;
                self.tree.extend(sequence, &found)?;
            }
            sequences.push(sequence);
        }
        Ok(sequences)
    }

    fn with_variable(
        &mut self,
        binding: Expr<'_>,
        value: Id,
        body: Expr<'_>,
        context: Context<'_>,
    ) -> Outcome<Vec<Id>> {
        let Operation::Variable(name) = binding.right().operation() else {
            return fail("RHS of 'as' operator must be a variable name e.g. $foo");
        };
        self.variables.push((Arc::clone(name), value));
        let results = self.evaluate(body, context);
        self.variables.pop();
        results
    }

    /// `source as $name | body`
    fn bind(
        &mut self,
        pipe: Expr<'_>,
        is_reference: bool,
        context: Context<'_>,
    ) -> Outcome<Vec<Id>> {
        let mut results = Vec::new();
        for group in self.groups(context) {
            let values = self.evaluate(pipe.left().left(), group.reading())?;
            if values.is_empty() {
                results.extend(self.evaluate(pipe.right(), group)?);
            }
            for value in values {
                let value = if is_reference { value } else { self.tree.copy(value)? };
                results.extend(self.with_variable(pipe.left(), value, pipe.right(), group)?);
            }
        }
        Ok(results)
    }

    /// `source as $name ireduce (start; step)`
    fn reduce(&mut self, expr: Expr<'_>, context: Context<'_>) -> Outcome<Vec<Id>> {
        let binding = expr.left();
        let block = expr.right();
        if !matches!(binding.operation(), Operation::Bind { .. }) {
            return fail("reduce must be given a variables assignment");
        }
        if !matches!(block.operation(), Operation::Block) {
            return fail("reduce must be given a block");
        }

        let values = self.evaluate(binding.left(), context)?;
        let mut state = self.evaluate(block.left(), context)?;
        for value in values {
            state = self.with_variable(binding, value, block.right(), context.with(&state))?;
        }
        Ok(state)
    }
}

fn gives_its_input(expr: Expr<'_>) -> bool {
    matches!(
        expr.operation(),
        Operation::Identity
            | Operation::Assign { .. }
            | Operation::Compound(_)
            | Operation::Set { .. }
    )
}
