//! The way down: what each node does with an input.

use std::sync::Arc;

use super::state::{Binder, Bound, Closure, Fork, Frame, Item, Scope, Trail, Waiting};
use super::{Machine, Next};
use crate::jq::builtins::{Cost, Operation, matching, paths};
use crate::jq::error::{Error, Outcome, shorten};
use crate::jq::program::{Node, NodeId, Program};
use crate::json::{Array, Value};

/// Changing a value takes no time unless it is shared. It is charged as a copy of this share of it.
const SHARE_OF_COPY: u64 = 512;

impl Machine {
    pub(super) fn enter(&mut self, program: &Program, at: Closure, input: Item) -> Outcome<Next> {
        let scope = &at.scope;
        let forks = self.choices.len();

        let first = match program[at.node] {
            Node::Identity => return Ok(Next::Deliver(input)),
            Node::Empty => return Ok(Next::Backtrack),
            Node::Constant(ref value) => {
                return Ok(Next::Deliver(Item { value: value.clone(), ..input }));
            }
            Node::Variable(hops) => {
                return Ok(Next::Deliver(Item { value: scope.value(hops), ..input }));
            }
            Node::Parameter(hops) => return Ok(Next::Enter(scope.argument(hops), input)),
            Node::Call { body, hops, ref args } => {
                return Ok(Next::Enter(call(program, scope, body, hops, args), input));
            }
            Node::Apply { .. } => return self.apply(program, Waiting { at, input }, Vec::new()),
            Node::Iterate { is_optional } => return self.start_iterating(input, is_optional),
            Node::Index { key: part, .. }
            | Node::If { condition: part, .. }
            | Node::Fold { init: part, .. } => {
                return self.start_with(program, part, Waiting { at, input });
            }
            Node::Bind { source, .. } => {
                let next = Next::Enter(scope.close(source), input.value.clone().into());
                self.stack
                    .push(Frame::Source(Binder { waiting: Waiting { at, input }, state: forks }));
                return Ok(next);
            }
            Node::Label(body) => return Ok(self.label(at.scope, body, input)),
            Node::Path(paths) => return Ok(self.track(scope.close(paths), input)),
            Node::Update { paths, update } => {
                // However many paths there are, no part of the input is copied twice.
                self.touch(input.value.bytes() / SHARE_OF_COPY);
                self.allocated_bytes += input.value.bytes();

                let state =
                    self.fork(Fork::Update { state: input.clone(), deleted: Array::default() });
                self.stack.push(Frame::UpdatePath { state, update: scope.close(update) });
                return Ok(self.track(scope.close(paths), input));
            }

            Node::Pipe(left, right) => {
                self.stack.push(Frame::Pipe(scope.close(right)));
                left
            }
            Node::Comma(left, right) => {
                self.fork(Fork::Run(Waiting { at: scope.close(right), input: input.clone() }));
                left
            }
            Node::Collect(items) => {
                self.fork(Fork::Collected { items: Array::default(), trail: input.trail.clone() });
                self.stack.push(Frame::Collect(forks));
                items
            }
            Node::Alternative(left, right) => {
                let right = Waiting { at: scope.close(right), input: input.clone() };
                self.fork(Fork::Otherwise(Some(right)));
                self.stack.push(Frame::Alternative(forks));
                left
            }
            Node::Try { body, handler } => {
                let trail = input.trail.clone();
                self.stack.push(Frame::Try { handler: scope.close(handler), forks, trail });
                body
            }
        };
        Ok(Next::Enter(Closure { node: first, ..at }, input))
    }

    /// Computes a part of a node that is no part of a path.
    fn start_with(&mut self, program: &Program, part: NodeId, waiting: Waiting) -> Outcome<Next> {
        if let Some(value) = at_once(program, part, &waiting) {
            return self.deliver(program, Frame::FirstPart(waiting), value.into());
        }
        let next = Next::Enter(waiting.at.scope.close(part), waiting.input.value.clone().into());
        self.stack.push(Frame::FirstPart(waiting));
        Ok(next)
    }

    fn start_iterating(&mut self, input: Item, is_optional: bool) -> Outcome<Next> {
        if input.has_left_trail() {
            let value = shorten(&input.value, 29);
            return Err(Error::new(format!(
                "Invalid path expression near attempt to iterate through {value}"
            )));
        }
        if !is_optional && !matches!(input.value, Value::Array(_) | Value::Object(_)) {
            return Err(Error::not_iterable(&input.value));
        }
        Ok(self.iterate(input, 0))
    }

    fn label(&mut self, scope: Scope, body: NodeId, input: Item) -> Next {
        // A `catch` between the label and its `break` sees this value.
        let thrown = Value::object(&[("__jq", self.labels.into())]);
        self.labels = (self.labels + 1) % (1 << 31);

        let scope = scope.with(Bound::Value(thrown.clone()));
        self.stack.push(Frame::Label { thrown, forks: self.choices.len() });
        Next::Enter(Closure { node: body, scope }, input)
    }

    /// Runs a filter for the paths of its outputs.
    fn track(&mut self, paths: Closure, input: Item) -> Next {
        self.stack.push(Frame::PathEnd(input.trail));
        let trail = Trail { keys: Vec::new(), end: input.value.clone() };
        Next::Enter(paths, Item { value: input.value, trail: Some(Arc::new(trail)) })
    }

    /// Computes the arguments before `values`, and then runs the operation.
    pub(super) fn apply(
        &mut self,
        program: &Program,
        mut waiting: Waiting,
        mut values: Vec<Value>,
    ) -> Outcome<Next> {
        let Node::Apply { operation, args } = &program[waiting.at.node] else {
            unreachable!("only an operation has arguments");
        };

        for arg in args.iter().rev().skip(values.len()) {
            if let Some(value) = at_once(program, *arg, &waiting) {
                values.push(value);
                continue;
            }
            self.touch(16 * values.len() as u64);
            let next =
                Next::Enter(waiting.at.scope.close(*arg), waiting.input.value.clone().into());
            self.stack.push(Frame::Argument(waiting, values));
            return Ok(next);
        }
        values.reverse();

        // With the input out of the way, `. + [1]` can extend its array in place.
        if matches!(operation, Operation::Operator(..) | Operation::Build(_)) {
            waiting.input.value = Value::Null;
        }
        self.operate(*operation, waiting.input, values)
    }

    fn operate(
        &mut self,
        operation: Operation,
        input: Item,
        mut args: Vec<Value>,
    ) -> Outcome<Next> {
        let (cost, bytes) = cost(operation, &input.value, &args);
        self.touch(bytes);

        let value = match operation {
            Operation::Function(function, _) => function(input.value, &args)?,
            Operation::Math(function) => function.apply(&input.value, &args)?,
            Operation::Build(build) => build(&args)?,
            Operation::Operator(operator, _) => {
                let right = std::mem::take(&mut args[1]);
                operator(std::mem::take(&mut args[0]), right)?
            }
            Operation::Match(wanted) => {
                let found = matching::run(wanted, &input.value, &args, &mut self.patterns);
                self.work += self.patterns.take_work();
                found?
            }
            Operation::GetPath => {
                let keys = paths::keys(&args[0])?;
                let value = paths::get_all(&input.value, keys)?;
                if !input.has_left_trail() {
                    self.touch_trail(&input);
                    return Ok(Next::Deliver(input.descend(keys, value)));
                }
                value
            }
            Operation::Range => {
                let (Some(start), Some(end)) = (args[0].as_number(), args[1].as_number()) else {
                    return Err(Error::new("Range bounds must be numeric"));
                };
                return Ok(self.count(start, end, input.trail));
            }
            Operation::Effect(effect) => {
                let value = args.pop().unwrap_or(input.value);
                return Ok(Next::Await(effect, Item { value, trail: input.trail }));
            }
        };

        match cost {
            Cost::Whole => self.touch(value.bytes()),
            Cost::Product if value.as_str().is_some() => self.touch(value.bytes()),
            Cost::Sum => self.allocated_bytes += surface(&value),
            Cost::Product | Cost::Change => self.allocated_bytes += value.bytes(),
            Cost::Constant | Cost::Smaller => {}
        }
        Ok(Next::Deliver(Item { value: value.within_limits()?, trail: input.trail }))
    }

    /// Accounts for copying the path of an item.
    pub(super) fn touch_trail(&mut self, item: &Item) {
        if let Some(trail) = &item.trail {
            self.touch(16 * trail.keys.len() as u64);
        }
    }
}

/// The one output of a node that needs no step.
fn at_once(program: &Program, node: NodeId, waiting: &Waiting) -> Option<Value> {
    match &program[node] {
        Node::Identity => Some(waiting.input.value.clone()),
        Node::Constant(value) => Some(value.clone()),
        Node::Variable(hops) => Some(waiting.at.scope.value(*hops)),
        _ => None,
    }
}

fn call(
    program: &Program,
    caller: &Scope,
    body: NodeId,
    hops: Option<usize>,
    args: &[NodeId],
) -> Closure {
    let mut scope = hops.map_or_else(Scope::default, |hops| caller.outer(hops).clone());
    for arg in args {
        // A parameter is handed on as it is, or recursion would wrap it again and again.
        let closure = match program[*arg] {
            Node::Parameter(hops) => caller.argument(hops),
            _ => caller.close(*arg),
        };
        scope = scope.with(Bound::Argument(closure));
    }
    Closure { node: body, scope }
}

/// The kind of cost of an operation, and the bytes that it reads.
fn cost(operation: Operation, input: &Value, args: &[Value]) -> (Cost, u64) {
    let cost = match operation {
        Operation::Function(_, cost) | Operation::Operator(_, cost) => cost,
        Operation::Match(_) => Cost::Whole,
        Operation::Build(_) => Cost::Change,
        _ => Cost::Constant,
    };

    let whole = input.bytes() + args.iter().map(Value::bytes).sum::<u64>();
    let bytes = match cost {
        Cost::Whole => whole,
        Cost::Smaller => args.iter().map(Value::bytes).min().unwrap_or(0),
        Cost::Sum => surface(&args[0]) / SHARE_OF_COPY + surface(&args[1]),
        Cost::Product => whole / SHARE_OF_COPY + args[1].bytes(),
        Cost::Change => whole / SHARE_OF_COPY + args.last().map_or(0, surface),
        Cost::Constant => {
            input.as_str().map_or(0, str::len) as u64 + args.iter().map(surface).sum::<u64>()
        }
    };
    (cost, bytes)
}

/// The size of a value without the contents of its children.
fn surface(value: &Value) -> u64 {
    match value {
        Value::Array(array) => 16 * array.len() as u64,
        Value::Object(object) => 64 * object.len() as u64,
        _ => value.bytes(),
    }
}
