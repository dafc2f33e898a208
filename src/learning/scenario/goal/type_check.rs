//! Checks a compiled expression before there is a cluster: whether its functions exist, take such
//! arguments, and objects have such fields.

use cel::Program;
use cel::common::ast::{
    CallExpr, ComprehensionExpr, EntryExpr, Expr, IdedExpr, LiteralValue, SelectExpr,
};
use podlab_engine::SortedMap;
use podlab_model::{Kind, Object, suggest};
use serde_json::{Value, json};

use super::call::{self, Argument, Call};
use super::expression::ExpressionError;
use super::hall_value;
use super::{container_exit, environment, object_value, resolver};
use crate::field_suggestion;

/// Names of CEL types; they may be used as values.
const TYPES: &[&str] =
    &["int", "uint", "double", "bool", "string", "bytes", "list", "map", "null_type", "type"];

/// The static type of a value, as far as it is known.
#[derive(Clone, Debug)]
enum Shape {
    Unknown,
    /// An object of a kind, or the part of it at this path (`*` for a list element).
    Object(Kind, Vec<String>),
    List(Box<Self>),
    /// Exactly these fields.
    Fields(&'static [&'static str]),
}

pub(super) struct TypeCheck<'p> {
    program: &'p Program,
    source: &'p str,
    variables: SortedMap<String, Vec<Shape>>,
}

impl<'p> TypeCheck<'p> {
    pub(super) fn run(program: &'p Program, source: &'p str) -> Result<(), ExpressionError> {
        let mut check = Self { program, source, variables: SortedMap::new() };
        check.shape(program.expression()).map(|_| ())
    }

    fn error(&self, at: &IdedExpr, message: String, hint: Option<String>) -> ExpressionError {
        let offset =
            self.program.source_info().offset_for(at.id).map_or(0, |(start, _)| start as usize);
        let before = self.source.get(..offset).unwrap_or_default();
        // The parser gives the position of the parenthesis; the error is shown at the name.
        let before = match &at.expr {
            Expr::Call(called) => before.trim_suffix(called.func_name.as_str()),
            _ => before,
        };

        let line = before.matches('\n').count() + 1;
        let column = before.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
        ExpressionError { message, line, column, hint }
    }

    fn shape(&mut self, expression: &IdedExpr) -> Result<Shape, ExpressionError> {
        match &expression.expr {
            Expr::Call(called) => self.call(expression, called),
            Expr::Comprehension(loops) => self.comprehension(loops),
            Expr::Ident(name) => self.variable(expression, name),
            Expr::Select(select) => self.select(expression, select),
            other => {
                for part in subexpressions(other) {
                    self.shape(part)?;
                }
                Ok(Shape::Unknown)
            }
        }
    }

    fn variable(&self, at: &IdedExpr, name: &str) -> Result<Shape, ExpressionError> {
        if let Some(shape) = self.variables.get(name).and_then(|shapes| shapes.last()) {
            return Ok(shape.clone());
        }
        // Macros expand to variables that begin with `@`.
        if name.starts_with('@') || TYPES.contains(&name) {
            return Ok(Shape::Unknown);
        }

        let known = || self.variables.keys().map(String::as_str);
        let hint = if call::find(name, false).is_some() {
            Some(format!("{name} is a function: {}", call::usage(name)))
        } else {
            suggest::closest(name, known())
                .or_else(|| suggest::closest(name, call::names(false)))
                .map(|close| format!("did you mean `{close}`?"))
        };
        Err(self.error(at, format!("there is no variable `{name}`"), hint))
    }

    fn select(&mut self, at: &IdedExpr, select: &SelectExpr) -> Result<Shape, ExpressionError> {
        let operand = self.shape(&select.operand)?;
        let field = select.field.as_str();
        match operand {
            Shape::Fields(fields) if !fields.contains(&field) => {
                let hint = suggest::closest(field, fields.iter().copied());
                let hint = hint.map_or_else(
                    || format!("there are {}", fields.join(", ")),
                    |close| format!("did you mean `{close}`?"),
                );
                Err(self.error(at, format!("there is no field `{field}` here"), Some(hint)))
            }
            // Only `etcd()` has these two fields.
            Shape::Fields(fields) if fields.contains(&"quorum") && field == "members" => {
                Ok(Shape::List(Box::new(Shape::Unknown)))
            }
            Shape::Object(kind, path) => {
                if path.is_empty() && object_value::has_field(kind, field) {
                    let shape = if field == "metadata" {
                        Shape::Object(kind, vec![field.to_owned()])
                    } else {
                        Shape::Unknown
                    };
                    return Ok(shape);
                }

                let path: Vec<String> = path.into_iter().chain([field.to_owned()]).collect();
                if is_unknown(kind, &path) {
                    let own = suggest::closest(field, object_value::fields(kind))
                        .filter(|_| path.len() == 1);
                    let close =
                        own.map(str::to_owned).or_else(|| field_suggestion::suggest(kind, &path));
                    let hint = close.map_or_else(
                        || {
                            format!(
                                "`podlab kubectl -- explain {}` lists the fields",
                                kind.info().singular
                            )
                        },
                        |close| format!("did you mean `{close}`?"),
                    );
                    let message = format!("a {} has no field `{}`", kind.name(), path.join("."));
                    return Err(self.error(at, message, Some(hint)));
                }
                Ok(Shape::Object(kind, path))
            }
            _ => Ok(Shape::Unknown),
        }
    }

    fn call(&mut self, at: &IdedExpr, called: &CallExpr) -> Result<Shape, ExpressionError> {
        // In `sets.contains(a, b)`, what looks like a target is a part of the function's name.
        let is_qualified = match called.target.as_deref().map(|target| &target.expr) {
            Some(Expr::Ident(prefix)) => {
                environment::declares(&format!("{prefix}.{}", called.func_name))
            }
            _ => false,
        };
        let target = called.target.as_deref().filter(|_| !is_qualified);
        let target = target.map(|target| self.shape(target)).transpose()?;
        let mut shapes = Vec::with_capacity(called.args.len());
        for argument in &called.args {
            shapes.push(self.shape(argument)?);
        }

        let name = called.func_name.as_str();
        // CEL's name for the index operator.
        if name == "_[_]" {
            return Ok(match shapes.into_iter().next() {
                Some(Shape::List(element)) => *element,
                Some(Shape::Object(kind, path)) => {
                    Shape::Object(kind, path.into_iter().chain(["*".to_owned()]).collect())
                }
                _ => Shape::Unknown,
            });
        }

        let is_operator = !name.starts_with(|first: char| first.is_ascii_alphabetic());
        if is_operator
            || call::STANDARD.contains(&name)
            || is_qualified
            || environment::declares(name)
        {
            return Ok(Shape::Unknown);
        }

        let Some((least, most)) = call::find(name, target.is_some()) else {
            return Err(self.unknown_function(at, name, target.is_some()));
        };
        if called.args.len() < least || called.args.len() > most {
            let message = format!(
                "{name}() takes {}, but got {}",
                count_text(least, most),
                called.args.len()
            );
            return Err(self.error(
                at,
                message,
                Some(format!("for example {}", call::usage(name))),
            ));
        }

        self.arguments(at, called)?;
        Ok(result_shape(called))
    }

    fn unknown_function(&self, at: &IdedExpr, name: &str, is_method: bool) -> ExpressionError {
        let close = suggest::closest(name, call::names(is_method))
            .map(|close| format!("did you mean `{close}()`?"));
        let other = call::find(name, !is_method).map(|_| format!("write {}", call::usage(name)));
        self.error(
            at,
            format!("there is no function `{name}()`"),
            close.or(other).or(Some("`podlab explain goals` lists the functions".to_owned())),
        )
    }

    /// Literal arguments can be parsed before there is a cluster.
    fn arguments(&self, at: &IdedExpr, called: &CallExpr) -> Result<(), ExpressionError> {
        let Some(mut arguments) =
            called.args.iter().map(literal).collect::<Option<Vec<Argument>>>()
        else {
            // Scripts are run before the expression is evaluated.
            if called.func_name == "script" {
                return Err(self.error(at, "script() takes a quoted string".to_owned(), None));
            }
            return Ok(());
        };

        if called.target.is_some() {
            arguments.insert(0, Argument::Text(String::new()));
        }
        Call::new(&called.func_name, &arguments)
            .map(|_| ())
            .map_err(|message| self.error(at, message, None))
    }

    fn comprehension(&mut self, loops: &ComprehensionExpr) -> Result<Shape, ExpressionError> {
        let range = self.shape(&loops.iter_range)?;
        let element = match &range {
            Shape::List(element) => (**element).clone(),
            Shape::Object(kind, path) => {
                Shape::Object(*kind, path.iter().cloned().chain(["*".to_owned()]).collect())
            }
            _ => Shape::Unknown,
        };

        let accumulator = self.shape(&loops.accu_init)?;
        let names =
            [Some(loops.iter_var.clone()), loops.iter_var2.clone(), Some(loops.accu_var.clone())];
        let shapes = [element, Shape::Unknown, accumulator];
        let bound: Vec<(String, Shape)> = names
            .into_iter()
            .zip(shapes)
            .filter_map(|(name, shape)| Some((name?, shape)))
            .collect();

        for (name, shape) in &bound {
            // A stack for each name, since an inner macro may reuse the name of an outer one.
            self.variables.entry(name.clone()).or_default().push(shape.clone());
        }
        for part in [&loops.loop_cond, &loops.loop_step, &loops.result] {
            self.shape(part)?;
        }

        for (name, _) in &bound {
            if let Some(shapes) = self.variables.get_mut(name) {
                shapes.pop();
                if shapes.is_empty() {
                    self.variables.remove(name);
                }
            }
        }

        // `filter` keeps the type of its elements. It is the only macro with a conditional loop
        // step.
        let is_conditional =
            matches!(&loops.loop_step.expr, Expr::Call(step) if step.func_name == "_?_:_");
        let is_filter = is_conditional && matches!(loops.accu_init.expr, Expr::List(_));
        Ok(if is_filter { range } else { Shape::Unknown })
    }
}

fn count_text(least: usize, most: usize) -> String {
    match (least, most) {
        (0, 0) => "no argument".to_owned(),
        (1, 1) => "1 argument".to_owned(),
        (least, most) if least == most => format!("{least} arguments"),
        (least, most) => format!("{least} to {most} arguments"),
    }
}

fn result_shape(called: &CallExpr) -> Shape {
    let object = |kind: Kind| Shape::Object(kind, Vec::new());
    let name = called.func_name.as_str();
    if let Some(kind) = Kind::all().find(|kind| kind.plural() == name) {
        return Shape::List(Box::new(object(kind)));
    }

    let kind = match called.args.first().and_then(literal) {
        Some(Argument::Text(word)) => Kind::from_word(&word),
        _ => None,
    };

    match (name, kind) {
        ("get", Some(kind)) => object(kind),
        ("list", Some(kind)) => Shape::List(Box::new(object(kind))),
        ("quota", _) => object(Kind::ResourceQuota),
        ("load", _) => Shape::Fields(resolver::LOAD_FIELDS),
        ("etcd", _) => Shape::Fields(resolver::ETCD_FIELDS),
        ("hall", _) => Shape::Fields(hall_value::HALL_FIELDS),
        ("racks", _) => Shape::List(Box::new(Shape::Fields(hall_value::RACK_FIELDS))),
        ("servers", _) => Shape::List(Box::new(Shape::Fields(hall_value::SERVER_FIELDS))),
        ("machine", _) => Shape::Fields(super::machine_value::FIELDS),
        ("problems", _) => Shape::List(Box::new(Shape::Fields(resolver::PROBLEM_FIELDS))),
        ("components", _) => Shape::List(Box::new(Shape::Fields(resolver::COMPONENT_FIELDS))),
        ("alerts", _) => Shape::List(Box::new(Shape::Fields(resolver::ALERT_FIELDS))),
        ("exits", _) => Shape::List(Box::new(Shape::Fields(container_exit::FIELDS))),
        _ => Shape::Unknown,
    }
}

/// Whether objects of this kind lack a field. Found out by decoding an object that has nothing but
/// the field in question.
fn is_unknown(kind: Kind, path: &[String]) -> bool {
    let inner = path.iter().rev().fold(Value::Null, |inner, step| match step.as_str() {
        "*" => json!([inner]),
        field => json!({ field: inner }),
    });
    let mut unknown = Vec::new();
    // A decoding error means that the field has a type, so it exists, or that a field before it is
    // no object.
    let decoded = Object::from_value(kind, inner, &mut unknown);
    decoded.is_ok() && !unknown.is_empty()
}

pub(super) fn literal(expression: &IdedExpr) -> Option<Argument> {
    match &expression.expr {
        Expr::Literal(LiteralValue::String(text)) => Some(Argument::Text(text.inner().to_owned())),
        Expr::Literal(LiteralValue::Int(number)) => Some(Argument::Number(*number.inner())),
        _ => None,
    }
}

pub(super) fn subexpressions(expression: &Expr) -> Vec<&IdedExpr> {
    match expression {
        Expr::Call(call) => call.target.as_deref().into_iter().chain(&call.args).collect(),
        Expr::Comprehension(loops) => {
            vec![
                &loops.iter_range,
                &loops.accu_init,
                &loops.loop_cond,
                &loops.loop_step,
                &loops.result,
            ]
        }
        Expr::List(list) => list.elements.iter().collect(),
        Expr::Select(select) => vec![&select.operand],
        Expr::Map(map) => {
            map.entries.iter().flat_map(|entry| entry_subexpressions(&entry.expr)).collect()
        }
        Expr::Struct(fields) => {
            fields.entries.iter().flat_map(|entry| entry_subexpressions(&entry.expr)).collect()
        }
        Expr::Unspecified | Expr::Ident(_) | Expr::Literal(_) => Vec::new(),
    }
}

fn entry_subexpressions(entry: &EntryExpr) -> Vec<&IdedExpr> {
    match entry {
        EntryExpr::StructField(field) => vec![&field.value],
        EntryExpr::MapEntry(entry) => vec![&entry.key, &entry.value],
    }
}
