//! Runs a template. A missing value is `null`.

use std::borrow::Cow;
use std::ops::Range;

use serde_json::Value;

use podlab_model::patch::go_print;

use super::functions::{self, is_true};
use super::parser::{Control, Jump, Node, Operand, Pipeline, Term};
use super::{Error, GoTemplate};

/// Bounds time and memory, in bytes of text: nested loops would otherwise stall the simulation.
const BUDGET: usize = 32 << 20;
/// What an operand or an iteration counts for in the budget.
const STEP_COST: usize = 16;

/// A part of the object, or what a function has computed.
pub(super) type Datum<'v> = Cow<'v, Value>;

struct Executor<'v> {
    output: String,
    variables: Vec<(&'v str, Datum<'v>)>,
    allows_missing_keys: bool,
    budget: usize,
}

/// The output up to the first error.
pub(super) fn execute(template: &GoTemplate, root: &Value) -> (String, Option<Error>) {
    let root = Cow::Borrowed(root);
    let allows_missing_keys = template.allows_missing_keys;
    let mut executor = Executor {
        output: String::new(),
        variables: vec![("$", root.clone())],
        allows_missing_keys,
        budget: BUDGET,
    };

    let error = executor.list(&template.nodes, &root).err();
    (executor.output, error)
}

pub(super) fn member<'v>(parent: &Datum<'v>, key: impl serde_json::value::Index) -> Datum<'v> {
    match parent {
        Cow::Borrowed(parent) => Cow::Borrowed(&parent[key]),
        Cow::Owned(parent) => Cow::Owned(parent[key].clone()),
    }
}

impl<'v> Executor<'v> {
    fn spend(&mut self, amount: usize, span: &Range<usize>) -> Result<(), Error> {
        self.budget = self
            .budget
            .checked_sub(amount)
            .ok_or_else(|| Error::new(span, "the template does more than podlab allows"))?;
        Ok(())
    }

    fn list(&mut self, nodes: &'v [Node], dot: &Datum<'v>) -> Result<Option<Jump>, Error> {
        for node in nodes {
            let text = match node {
                Node::Text(text) => text.clone(),
                Node::Jump(jump) => return Ok(Some(*jump)),
                Node::Print(pipeline) => match &*self.pipeline(pipeline, dot)? {
                    _ if !pipeline.variables.is_empty() => continue,
                    Value::Null => "<no value>".to_owned(),
                    value => go_print(value),
                },

                Node::Control { kind, pipeline, body, otherwise } => {
                    let scope = self.variables.len();
                    let value = self.pipeline(pipeline, dot)?;
                    let jump = match kind {
                        _ if !is_true(&value) => self.list(otherwise, dot)?,
                        Control::If => self.list(body, dot)?,
                        Control::With => self.list(body, &value)?,
                        Control::Range => self.range(pipeline, body, &value).map(|()| None)?,
                    };

                    self.variables.truncate(scope);
                    if jump.is_some() {
                        return Ok(jump);
                    }
                    continue;
                }
            };

            self.spend(text.len(), &(0..0))?;
            self.output += &text;
        }
        Ok(None)
    }

    fn range(
        &mut self,
        pipeline: &'v Pipeline,
        body: &'v [Node],
        over: &Datum<'v>,
    ) -> Result<(), Error> {
        let span = &pipeline.commands[0][0].span;
        let scope = self.variables.len();
        let entries: Box<dyn Iterator<Item = (Value, Datum<'v>)>> = match (&**over, over.as_i64()) {
            (Value::Array(items), _) => {
                Box::new((0..items.len()).map(|index| (index.into(), member(over, index))))
            }
            (Value::Object(fields), _) => {
                Box::new(fields.keys().map(|key| (key.as_str().into(), member(over, key))))
            }
            (_, Some(count)) => {
                Box::new((0..count).map(|index| (index.into(), Cow::Owned(index.into()))))
            }
            (other, _) => {
                return Err(Error::new(
                    span,
                    format!("range can't iterate over {}", go_print(other)),
                ));
            }
        };

        for (key, element) in entries {
            self.spend(STEP_COST, span)?;
            self.variables.truncate(scope);
            // A single variable takes the element; of two, the first takes the key.
            self.variables.extend(
                pipeline
                    .variables
                    .iter()
                    .rev()
                    .map(String::as_str)
                    .zip([element.clone(), Cow::Owned(key)]),
            );
            if self.list(body, &element)? == Some(Jump::Break) {
                break;
            }
        }
        Ok(())
    }

    fn pipeline(&mut self, pipeline: &'v Pipeline, dot: &Datum<'v>) -> Result<Datum<'v>, Error> {
        let mut value = self.command(&pipeline.commands[0], None, dot)?;
        for command in &pipeline.commands[1..] {
            value = self.command(command, Some(value), dot)?;
        }

        for name in &pipeline.variables {
            if pipeline.declares {
                self.variables.push((name, value.clone()));
            } else {
                *self.variable(name, &pipeline.commands[0][0].span)? = value.clone();
            }
        }
        Ok(value)
    }

    fn variable(&mut self, name: &str, span: &Range<usize>) -> Result<&mut Datum<'v>, Error> {
        let found = self.variables.iter_mut().rfind(|(known, _)| *known == name);
        found
            .map(|(_, value)| value)
            .ok_or_else(|| Error::new(span, format!("undefined variable: {name}")))
    }

    fn command(
        &mut self,
        command: &'v [Operand],
        piped: Option<Datum<'v>>,
        dot: &Datum<'v>,
    ) -> Result<Datum<'v>, Error> {
        let span = command[0].span.start..command[command.len() - 1].span.end;
        let Term::Function(name) = &command[0].term else {
            if command.len() > 1 || piped.is_some() {
                return Err(Error::new(&span, "can't give argument to non-function"));
            }
            return self.operand(&command[0], dot);
        };

        let mut arguments = Vec::new();
        for operand in &command[1..] {
            let value = self.operand(operand, dot)?;
            // `or` and `and` stop at the first argument that decides.
            if name == if is_true(&value) { "or" } else { "and" } {
                return Ok(value);
            }
            arguments.push(value);
        }

        arguments.extend(piped);
        let result = functions::call(name, &arguments)
            .map_err(|why| Error::new(&span, format!("error calling {name}: {why}")))?;
        self.spend(result.as_str().map_or(0, str::len), &span)?;
        Ok(result)
    }

    fn operand(&mut self, operand: &'v Operand, dot: &Datum<'v>) -> Result<Datum<'v>, Error> {
        let mut value = match &operand.term {
            Term::Dot => dot.clone(),
            Term::Variable(name) => self.variable(name, &operand.span)?.clone(),
            Term::Literal(value) => Cow::Borrowed(value),
            Term::Function(_) => self.command(std::slice::from_ref(operand), None, dot)?,
            Term::Nested(pipeline) => self.pipeline(pipeline, dot)?,
        };

        self.spend(STEP_COST + value.as_str().map_or(0, str::len), &operand.span)?;
        for field in &operand.fields {
            if !value.is_object() && !value.is_null() {
                return Err(Error::new(
                    &operand.span,
                    format!("can't evaluate field {field} in type interface {{}}"),
                ));
            }
            if !self.allows_missing_keys && value.get(field).is_none() {
                return Err(Error::new(
                    &operand.span,
                    format!("map has no entry for key {field:?}"),
                ));
            }
            value = member(&value, field);
        }

        Ok(value)
    }
}
