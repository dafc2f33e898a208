//! Evaluates commands: fields, calls of functions and methods, and their arguments.
//!
//! Source: `text/template/exec.go`.

use std::fmt::Display;

use crate::builtins;
use crate::error::Error;
use crate::execution::{MissingKey, Parameter, Signature};
use crate::limits::{self, Limit};
use crate::literal::Number;
use crate::text::quote;
use crate::tree::{Base, Command, Term};
use crate::value::{Map, Value};
use crate::walk::{Datum, Frame};

const INTERFACE: &str = "interface {}";

/// The arguments of a call: those that are written, and the value from the pipe.
#[derive(Default)]
struct Arguments<'f> {
    terms: &'f [Term],
    piped: Option<Value>,
}

impl Arguments<'_> {
    fn len(&self) -> usize {
        self.terms.len() + usize::from(self.piped.is_some())
    }
}

/// A function or method about to be called.
struct Callee<'f> {
    name: &'f str,
    signature: Signature,
    is_builtin: bool,
    receiver: Option<Value>,
    /// The expression that its error is about, and the place.
    context: &'f dyn Display,
    offset: usize,
}

impl<'f> Frame<'f, '_> {
    pub(crate) fn command(
        &mut self,
        dot: &Datum,
        command: &'f Command,
        piped: Option<Value>,
    ) -> Result<Value, Error> {
        let first = &command.terms[0];
        let arguments = Arguments { terms: &command.terms[1..], piped };

        match &first.base {
            Base::Function(name) if first.fields.is_empty() => {
                self.at(first.offset, first);
                let callee = self.function(name, command.offset, command);
                self.call(dot, callee, arguments)
            }
            Base::Nil if arguments.len() == 0 => {
                self.at(first.offset, first);
                Err(self.error("nil is not a command".to_owned()))
            }
            _ => self.term(dot, first, arguments),
        }
    }

    fn function(&self, name: &'f str, offset: usize, context: &'f dyn Display) -> Callee<'f> {
        let own = self.execution.functions.signature(name);
        let signature = own.or_else(|| builtins::signature(name)).expect("the parser knew it");
        Callee { name, signature, is_builtin: own.is_none(), receiver: None, context, offset }
    }

    /// Counts a term, and makes it the subject of errors.
    fn enter(&mut self, term: &'f Term) -> Result<(), Limit> {
        self.execution.step()?;
        self.at(term.offset, term);

        // One term can be a long chain of fields, or a long text that is copied.
        let text_bytes = if let Base::String { text, .. } = &term.base { text.len() } else { 0 };
        self.execution.spend(text_bytes + term.fields.iter().map(String::len).sum::<usize>())
    }

    fn term(
        &mut self,
        dot: &Datum,
        term: &'f Term,
        arguments: Arguments<'f>,
    ) -> Result<Value, Error> {
        self.enter(term)?;
        if term.fields.is_empty() && arguments.len() > 0 {
            return Err(self.error(format!("can't give argument to non-function {term}")));
        }

        let base = match &term.base {
            Base::Pipeline(pipeline) => self.pipeline(dot, pipeline)?.into(),
            Base::Function(name) => {
                let callee = self.function(name, term.offset, term);
                self.call(dot, callee, Arguments::default())?.into()
            }
            Base::Dot => dot.clone(),
            Base::Variable(name) => self.variable(name)?.clone(),
            constant => constant_value(constant).into(),
        };
        self.chain(dot, base, term, arguments)
    }

    /// Follows the fields of `term`. Only the last can take arguments.
    fn chain(
        &mut self,
        dot: &Datum,
        mut receiver: Datum,
        term: &'f Term,
        mut arguments: Arguments<'f>,
    ) -> Result<Value, Error> {
        for (index, name) in term.fields.iter().enumerate() {
            let is_last = index + 1 == term.fields.len();
            let arguments =
                if is_last { std::mem::take(&mut arguments) } else { Arguments::default() };

            receiver = match self.method(&receiver.value, name, term) {
                Some(callee) => self.call(dot, callee, arguments)?.into(),
                None => self.field(&receiver, name, arguments.len() > 0)?,
            };
        }
        Ok(receiver.value)
    }

    fn method(&self, receiver: &Value, name: &'f str, term: &'f Term) -> Option<Callee<'f>> {
        // Most fields are keys of plain maps, which have no methods.
        if receiver.type_name() == Map::ANY || !name.starts_with(char::is_uppercase) {
            return None;
        }

        let signature = self.execution.functions.signature(&method_name(receiver, name))?;
        let receiver = Some(receiver.clone());
        Some(Callee {
            name,
            signature,
            is_builtin: false,
            receiver,
            context: term,
            offset: term.offset,
        })
    }

    fn field(&self, receiver: &Datum, name: &str, has_arguments: bool) -> Result<Datum, Error> {
        let missing_key = self.execution.missing_key;
        let message = match &receiver.value {
            Value::Missing if missing_key == MissingKey::Error => {
                format!("nil data; no entry for key {}", quote(name))
            }
            Value::Missing => return Ok(Value::Missing.into()),
            Value::Nil => format!("nil pointer evaluating {INTERFACE}.{name}"),
            Value::Map(_) if has_arguments => format!("{name} is not a method but has arguments"),
            Value::Map(map) => {
                let is_boxed = map.type_name != Map::STRINGS;
                match (map.get(name), missing_key) {
                    (Some(value), _) => return Ok(Datum { value, is_boxed }),
                    (None, MissingKey::Zero) => return Ok(Datum { value: map.zero(), is_boxed }),
                    (None, MissingKey::Invalid) => return Ok(Value::Missing.into()),
                    (None, MissingKey::Error) => {
                        format!("map has no entry for key {}", quote(name))
                    }
                }
            }
            other => {
                let field = match other {
                    Value::Record(record) if name.starts_with(char::is_uppercase) => {
                        record.field(name)
                    }
                    _ => None,
                };
                let type_name = if receiver.is_boxed { INTERFACE } else { other.type_name() };
                match field {
                    Some(_) if has_arguments => {
                        format!("{name} has arguments but cannot be invoked as function")
                    }
                    Some(value) => return Ok(value.clone().into()),
                    None => format!("can't evaluate field {name} in type {type_name}"),
                }
            }
        };
        Err(self.error(message))
    }

    fn call(
        &mut self,
        dot: &Datum,
        callee: Callee<'f>,
        arguments: Arguments<'f>,
    ) -> Result<Value, Error> {
        self.execution.step()?;
        self.check_count(&callee, &arguments)?;
        if callee.is_builtin && matches!(callee.name, "and" | "or") {
            return self.short_circuit(dot, callee.name == "or", arguments);
        }

        let mut values: Vec<Value> = callee.receiver.iter().cloned().collect();
        for (index, term) in arguments.terms.iter().enumerate() {
            values.push(self.argument(dot, term, parameter(callee.signature, index))?);
        }
        if let Some(piped) = arguments.piped {
            values.push(self.fit(piped, parameter(callee.signature, arguments.terms.len()))?);
        }

        // Only `len` tells a missing value from nil.
        if callee.name != "len" {
            values.iter_mut().filter(|value| value.is_nil()).for_each(|value| *value = Value::Nil);
        }

        match self.invoke(&callee, &values) {
            Err(Error::Limit(limit)) => Err(limit.into()),
            Err(cause) => {
                self.at(callee.offset, callee.context);
                Err(self.error_from(format!("error calling {}:", callee.name), Some(cause)))
            }
            value => value,
        }
    }

    fn invoke(&mut self, callee: &Callee<'_>, values: &[Value]) -> Result<Value, Error> {
        let text_bytes =
            values.iter().filter_map(Value::as_str).map(str::len).fold(0, usize::saturating_add);
        if text_bytes > 2 * limits::TEXT_BYTES {
            return Err(Limit::Text.into());
        }
        self.execution.spend(text_bytes)?;

        let functions = self.execution.functions;
        let value = match &callee.receiver {
            Some(receiver) => {
                functions.call(&method_name(receiver, callee.name), values, self.execution)
            }
            None if callee.is_builtin => builtins::call(callee.name, values),
            None => functions.call(callee.name, values, self.execution),
        }?;

        // What is handed through, as by `set` or `default`, has cost nothing.
        if !value.is_shared() {
            if value.own_bytes() > limits::TEXT_BYTES {
                return Err(Limit::Text.into());
            }
            self.execution.spend(value.own_bytes() + value.new_text_bytes())?;
        }
        Ok(value)
    }

    fn check_count(&self, callee: &Callee<'_>, arguments: &Arguments<'_>) -> Result<(), Error> {
        let wanted = callee.signature.parameters.len();
        let counts = match callee.signature.rest {
            Some(_) if arguments.len() < wanted => {
                format!("at least {wanted} got {}", arguments.terms.len())
            }
            None if arguments.len() != wanted => format!("{wanted} got {}", arguments.len()),
            _ => return Ok(()),
        };
        Err(self.error(format!("wrong number of args for {}: want {counts}", callee.name)))
    }

    /// `and` and `or` stop at the first argument whose truth is `deciding`.
    fn short_circuit(
        &mut self,
        dot: &Datum,
        deciding: bool,
        arguments: Arguments<'f>,
    ) -> Result<Value, Error> {
        let mut last = Value::Missing;
        for term in arguments.terms {
            last = self.argument(dot, term, Parameter::Any)?;
            if last.is_true() == deciding {
                return Ok(last);
            }
        }
        Ok(arguments.piped.unwrap_or(last))
    }

    fn argument(
        &mut self,
        dot: &Datum,
        term: &'f Term,
        parameter: Parameter,
    ) -> Result<Value, Error> {
        if matches!(
            term.base,
            Base::Nil | Base::Bool(_) | Base::Number { .. } | Base::String { .. }
        ) {
            self.enter(term)?;
            return convert_constant(term, parameter).map_err(|message| self.error(message));
        }

        let value = self.term(dot, term, Arguments::default())?;
        self.fit(value, parameter)
    }

    /// Checks a value against the type of its parameter.
    fn fit(&self, value: Value, parameter: Parameter) -> Result<Value, Error> {
        let wanted = type_name(parameter);
        let message = match (&value, parameter) {
            (Value::Missing, Parameter::Map) | (_, Parameter::Any) => return Ok(value),
            (Value::Map(map), Parameter::Map) if map.type_name != Map::STRINGS => return Ok(value),
            _ if value.type_name() == wanted => return Ok(value),
            (Value::Missing, _) => format!("invalid value; expected {wanted}"),
            (Value::Nil, _) => format!("wrong type for value; expected {wanted}; got {INTERFACE}"),
            _ => format!("wrong type for value; expected {wanted}; got {}", value.type_name()),
        };
        Err(self.error(message))
    }
}

fn method_name(receiver: &Value, name: &str) -> String {
    format!("{}.{name}", receiver.type_name())
}

fn parameter(signature: Signature, index: usize) -> Parameter {
    signature.parameters.get(index).copied().or(signature.rest).expect("the count was checked")
}

fn type_name(parameter: Parameter) -> &'static str {
    match parameter {
        Parameter::Any => INTERFACE,
        Parameter::Bool => "bool",
        Parameter::Int => "int",
        Parameter::Float => "float64",
        Parameter::String => "string",
        Parameter::Map => Map::ANY,
        Parameter::Named(name) => name,
    }
}

fn constant_value(constant: &Base) -> Value {
    match constant {
        Base::Bool(flag) => Value::Bool(*flag),
        Base::Number { number: Number::Int(whole), .. } => Value::Int(*whole),
        Base::Number { number: Number::Float(float), .. } => Value::Float(*float),
        Base::String { text, .. } => text.as_str().into(),
        _ => Value::Nil,
    }
}

/// A constant takes the type of its parameter if it can, as in Go.
fn convert_constant(term: &Term, parameter: Parameter) -> Result<Value, String> {
    let value = constant_value(&term.base);
    let wanted = match (&value, parameter) {
        (_, Parameter::Any) | (Value::Nil, Parameter::Map) => return Ok(value),
        _ if value.type_name() == type_name(parameter) => return Ok(value),
        (Value::Nil, _) => return Err(format!("cannot assign nil to {}", type_name(parameter))),
        (Value::Int(whole), Parameter::Float) => return Ok(Value::Float(*whole as f64)),
        (Value::Float(float), Parameter::Int) if float.fract() == 0.0 => {
            return Ok(Value::Int(*float as i64));
        }
        (_, Parameter::Bool) => "bool",
        (_, Parameter::Int) => "integer",
        (_, Parameter::Float) => "float",
        (_, Parameter::String) => "string",
        _ => return Err(format!("can't handle {term} for arg of type {}", type_name(parameter))),
    };
    Err(format!("expected {wanted}; found {term}"))
}
