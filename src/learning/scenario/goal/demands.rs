//! The names, images, labels and numbers that an expression insists on. A learner has to be told
//! each of them.
//!
//! What is negated, or one of several alternatives, is no demand.

use cel::common::ast::operators::{
    EQUALS, GREATER_EQUALS, INDEX, LOGICAL_NOT, LOGICAL_OR, NOT_EQUALS,
};
use cel::common::ast::{CallExpr, Expr, IdedExpr};

use super::call::{Argument, Call};
use super::expression::object_names;
use super::type_check::{literal, subexpressions};

/// The fields whose value a learner chooses, and cannot work out.
const CHOSEN_TEXTS: [&str; 11] = [
    "name",
    "image",
    "claimName",
    "secretName",
    "serviceAccountName",
    "storageClassName",
    "priorityClassName",
    "mountPath",
    "host",
    "key",
    "schedule",
];
const CHOSEN_NUMBERS: [&str; 12] = [
    "replicas",
    "readyReplicas",
    "availableReplicas",
    "minReplicas",
    "maxReplicas",
    "port",
    "targetPort",
    "containerPort",
    "nodePort",
    "completions",
    "parallelism",
    "backoffLimit",
];

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Demand {
    /// The name of an object or of something in it, an image, or a label's key or value.
    Text(String),
    Number(i64),
}

pub(super) fn collect(expression: &IdedExpr, demands: &mut Vec<Demand>) {
    if let Expr::Call(call) = &expression.expr {
        if is_optional(call) {
            return;
        }
        add_arguments(call, demands);
        demands.extend(compared(call));
    }
    for part in subexpressions(&expression.expr) {
        collect(part, demands);
    }
}

fn is_optional(call: &CallExpr) -> bool {
    match (call.func_name.as_str(), call.args.as_slice()) {
        (LOGICAL_NOT | NOT_EQUALS, _) => true,
        // `exists` is expanded to a loop that joins its accumulator and the condition with `||`.
        (LOGICAL_OR, [first, _]) => !matches!(first.expr, Expr::Ident(_)),
        // As in `….size() == 0`.
        (EQUALS, [_, second]) => literal(second) == Some(Argument::Number(0)),
        _ => false,
    }
}

/// The namespace and the name or the labels of the objects that a call asks for.
fn add_arguments(call: &CallExpr, demands: &mut Vec<Demand>) {
    let arguments: Vec<Argument> = call.args.iter().map_while(literal).collect();
    let parsed = Call::new(&call.func_name, &arguments).ok();
    for text in parsed.as_ref().and_then(object_names).into_iter().flatten() {
        let words = text.split(['=', '!', ',', ' ', '(', ')']);
        let names = words.filter(|word| !matches!(*word, "" | "in" | "notin"));
        demands.extend(names.map(|name| Demand::Text(name.to_owned())));
    }
}

/// The constant that a call compares a chosen field with.
fn compared(call: &CallExpr) -> Option<Demand> {
    let (subject, constant) = match (call.func_name.as_str(), &call.target, call.args.as_slice()) {
        (EQUALS | GREATER_EQUALS, None, [subject, constant]) => (subject, constant),
        ("startsWith" | "endsWith" | "contains", Some(subject), [constant]) => {
            (&**subject, constant)
        }
        _ => return None,
    };

    match (field(subject)?, literal(constant)?) {
        (field, Argument::Text(text)) if CHOSEN_TEXTS.contains(&field) || is_label(subject) => {
            Some(Demand::Text(text))
        }
        (field, Argument::Number(number @ 2..)) if CHOSEN_NUMBERS.contains(&field) => {
            Some(Demand::Number(number))
        }
        _ => None,
    }
}

/// The last field of `a.b.c`, or of `a.b['c']` the one that is indexed.
fn field(expression: &IdedExpr) -> Option<&str> {
    match &expression.expr {
        Expr::Select(select) => Some(&select.field),
        Expr::Call(call) if call.func_name == INDEX => field(call.args.first()?),
        _ => None,
    }
}

/// Whether it is `….labels.KEY` or `….labels['KEY']`.
fn is_label(expression: &IdedExpr) -> bool {
    match &expression.expr {
        Expr::Select(select) => field(&select.operand) == Some("labels"),
        _ => field(expression) == Some("labels"),
    }
}
