//! Recognises loops, lookups and comparisons in a syntax tree, in which macros are expanded.

use cel::common::ast::operators::{CONDITIONAL, INDEX, LOGICAL_AND, LOGICAL_OR};
use cel::common::ast::{ComprehensionExpr, Expr, IdedExpr};
use podlab_model::Kind;

use super::call::{Argument, Call};
use super::field::Field;
use super::target::Target;
use super::type_check::{literal, subexpressions};

/// The macro that a loop was written as.
pub(super) enum Macro<'e> {
    All { condition: &'e IdedExpr },
    Exists { condition: &'e IdedExpr },
    Filter,
    Bind,
    Other,
}

/// A variable of a loop or of `cel.bind`.
#[derive(Clone, Copy)]
pub(super) struct Variable<'e> {
    name: &'e str,
    /// The list or the value that it comes from.
    source: &'e IdedExpr,
}

/// The field that an expression reads.
pub(super) struct Subject {
    pub(super) kind: Option<Kind>,
    /// `None` for the field of a loop variable.
    pub(super) target: Option<Target>,
    pub(super) field: Field,
    /// The value that replaces a field that is not set.
    pub(super) default: Option<Argument>,
}

impl<'e> Macro<'e> {
    pub(super) fn of(expanded: &'e ComprehensionExpr) -> Self {
        if !expanded.accu_var.starts_with('@') {
            return Self::Bind;
        }

        match operation(&expanded.loop_step) {
            Some((LOGICAL_AND, [_, condition])) => Self::All { condition },
            Some((LOGICAL_OR, [_, condition])) => Self::Exists { condition },
            Some((CONDITIONAL, [_, append, _])) if appends(append, &expanded.iter_var) => {
                Self::Filter
            }
            _ => Self::Other,
        }
    }
}

/// Whether a step appends the unchanged element. `map` with a condition appends something else.
fn appends(step: &IdedExpr, variable: &str) -> bool {
    let Some((_, [_, IdedExpr { expr: Expr::List(added), .. }])) = operation(step) else {
        return false;
    };
    matches!(&added.elements[..], [IdedExpr { expr: Expr::Ident(name), .. }] if name == variable)
}

/// Returns the name and the arguments of an operator or a function, but not of a method.
pub(super) fn operation(expression: &IdedExpr) -> Option<(&str, &[IdedExpr])> {
    match &expression.expr {
        Expr::Call(call) if call.target.is_none() => Some((&call.func_name, &call.args)),
        _ => None,
    }
}

/// Returns the call of a podlab function whose arguments are all literals.
pub(super) fn lookup(expression: &IdedExpr) -> Option<Call> {
    let (name, arguments) = operation(expression)?;
    let arguments: Vec<Argument> = arguments.iter().map(literal).collect::<Option<_>>()?;
    Call::new(name, &arguments).ok()
}

/// Returns the object whose existence an expression tests.
pub(super) fn tested_for_existence(expression: &IdedExpr) -> Option<Target> {
    match lookup(expression)? {
        Call::TargetExists(target) => Some(target),
        Call::Exists { kind, namespace, name } => Some(target(kind, namespace, name)),
        _ => None,
    }
}

/// Returns the list before any `filter`.
pub(super) fn unfiltered(list: &IdedExpr) -> &IdedExpr {
    match &list.expr {
        Expr::Comprehension(expanded) if matches!(Macro::of(expanded), Macro::Filter) => {
            unfiltered(&expanded.iter_range)
        }
        _ => list,
    }
}

/// Calls `visitor` with each part of an expression, and the variables in scope there.
pub(super) fn visit<'e>(
    expression: &'e IdedExpr,
    variables: &[Variable<'e>],
    visitor: &mut dyn FnMut(&'e IdedExpr, &[Variable<'e>]),
) {
    if let Expr::Comprehension(expanded) = &expression.expr {
        let (name, source, body) = match Macro::of(expanded) {
            Macro::Bind => (&expanded.accu_var, &expanded.accu_init, &expanded.result),
            _ => (&expanded.iter_var, &expanded.iter_range, &expanded.loop_step),
        };
        visit(source, variables, visitor);
        return visit(body, &[variables, &[Variable { name, source }]].concat(), visitor);
    }

    visitor(expression, variables);
    for part in subexpressions(&expression.expr) {
        visit(part, variables, visitor);
    }
}

/// Splits an expression into the call that its value comes from, and the fields that lead from there
/// to the value. It follows variables, filters and list indices.
pub(super) fn origin<'e>(
    expression: &'e IdedExpr,
    variables: &[Variable<'e>],
) -> (&'e IdedExpr, Vec<String>) {
    let expression = unfiltered(expression);
    if let Expr::Ident(name) = &expression.expr
        && let Some(place) = variables.iter().rposition(|variable| variable.name == name)
    {
        return origin(variables[place].source, &variables[..place]);
    }

    if let Some((outer, field)) = selection(expression) {
        let (call, mut fields) = origin(outer, variables);
        fields.push(field);
        return (call, fields);
    }
    match operation(expression) {
        Some((INDEX, [list, index])) if matches!(literal(index), Some(Argument::Number(_))) => {
            origin(list, variables)
        }
        _ => (expression, Vec::new()),
    }
}

/// Returns the kind of an object, or of the objects in a list.
pub(super) fn kind_of(expression: &IdedExpr, variables: &[Variable<'_>]) -> Option<Kind> {
    let (call, fields) = origin(expression, variables);
    match operation(call).filter(|_| fields.is_empty())? {
        ("get" | "list", [kind, ..]) => match literal(kind)? {
            Argument::Text(word) => Kind::from_word(&word),
            Argument::Number(_) => None,
        },
        ("quota", _) => Some(Kind::ResourceQuota),
        (name, _) => Kind::all().find(|kind| kind.plural() == name),
    }
}

/// Returns the names of the fields that an expression reads, from the outermost, in a plain check too.
pub(super) fn fields_of(expression: &IdedExpr, variables: &[Variable<'_>]) -> Vec<String> {
    let (call, fields) = origin(expression, variables);
    let Some(Call::Field { field, .. }) = lookup(call) else { return fields };

    let pointer = field.pointer().unwrap_or_default();
    pointer.split('/').skip(1).map(|step| step.replace("~1", "/").replace("~0", "~")).collect()
}

impl Subject {
    pub(super) fn of(expression: &IdedExpr, variables: &[Variable<'_>]) -> Option<Self> {
        if let Some(Call::Field { target, field, default }) = lookup(expression) {
            return Some(Self { kind: target.kind, target: Some(target), field, default });
        }

        let mut steps = Vec::new();
        let mut object = expression;
        while let Some((outer, step)) = selection(object) {
            steps.insert(0, step);
            object = outer;
        }

        let kind = kind_of(object, variables)?;
        let field = match (kind, &Vec::from_iter(steps.iter().map(String::as_str))[..]) {
            (_, []) => return None,
            (Kind::Pod, ["reason"]) => Field::Status,
            (Kind::Pod, ["restarts"]) => Field::Restarts,
            (Kind::Pod, ["node"]) => Field::named("spec.nodeName"),
            (_, ["phase"]) => Field::named("status.phase"),
            (_, steps) => Field::Path(steps.iter().map(|step| format!("[{step}]")).collect()),
        };
        let target = match lookup(object) {
            Some(Call::Get { kind, namespace, name }) => Some(target(kind, namespace, name)),
            _ => None,
        };
        Some(Self { kind: Some(kind), target, field, default: None })
    }
}

/// Splits `a.b` or `a['b']` into `a` and `b`.
fn selection(expression: &IdedExpr) -> Option<(&IdedExpr, String)> {
    if let Expr::Select(select) = &expression.expr {
        return Some((&select.operand, select.field.clone()));
    }

    let (INDEX, [outer, key]) = operation(expression)? else { return None };
    let Argument::Text(key) = literal(key)? else { return None };
    Some((outer, key))
}

fn target(kind: Kind, namespace: String, name: String) -> Target {
    Target { namespace: kind.is_namespaced().then_some(namespace), kind: Some(kind), name }
}
