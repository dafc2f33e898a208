//! Recognises loops, lookups and comparisons in a syntax tree, in which macros are expanded.

use cel::common::ast::operators::{CONDITIONAL, INDEX, LOGICAL_AND, LOGICAL_OR};
use cel::common::ast::{ComprehensionExpr, Expr, IdedExpr};
use podlab_model::Kind;

use super::call::{Argument, Call};
use super::field::Field;
use super::target::Target;
use super::type_check::literal;

/// The macro that a loop was written as.
pub(super) enum Macro<'e> {
    All { condition: &'e IdedExpr },
    Exists { condition: &'e IdedExpr },
    Filter,
    Bind,
    Other,
}

/// A loop variable, and the kind of its objects if that is known.
pub(super) type Variable<'e> = (&'e str, Option<Kind>);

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

/// Returns the kind of an object, or of the objects in a list.
pub(super) fn kind_of(expression: &IdedExpr, variables: &[Variable<'_>]) -> Option<Kind> {
    let expression = unfiltered(expression);
    if let Expr::Ident(name) = &expression.expr {
        return variables.iter().rfind(|(own, _)| own == name)?.1;
    }

    match operation(expression)? {
        ("get" | "list", [kind, ..]) => match literal(kind)? {
            Argument::Text(word) => Kind::from_word(&word),
            Argument::Number(_) => None,
        },
        (INDEX, [list, index]) if matches!(literal(index), Some(Argument::Number(_))) => {
            kind_of(list, variables)
        }
        (name, _) => Kind::all().find(|kind| kind.plural() == name),
    }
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
