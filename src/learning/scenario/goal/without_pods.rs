//! Tells from the text of a goal which objects it needs, and which it wants to be absent.

use cel::common::ast::operators::{EQUALS, LESS, LESS_EQUALS, LOGICAL_AND, LOGICAL_NOT};
use cel::common::ast::{Expr, IdedExpr};
use podlab_model::Kind;

use super::call::{Argument, Call};
use super::field::Field;
use super::syntax::{Macro, lookup, operation, tested_for_existence, unfiltered};
use super::target::Target;
use super::type_check::literal;

/// Whether a goal tests Pods, and still holds if there are none. Any condition that is not
/// understood is assumed to require them.
pub(super) fn holds_without_pods<'e>(trees: impl Iterator<Item = &'e IdedExpr>) -> bool {
    let conditions = Vec::from_iter(trees.flat_map(conjuncts));
    let is_about_other_object = |condition: &IdedExpr| {
        let target = tested_for_existence(condition);
        target.and_then(|target| target.kind).is_some_and(|kind| kind != Kind::Pod)
    };

    conditions.iter().any(|condition| is_true_of_no_pods(condition))
        && conditions
            .iter()
            .all(|condition| is_true_of_no_pods(condition) || is_about_other_object(condition))
}

/// The objects that must not exist.
pub(super) fn absences(tree: &IdedExpr) -> impl Iterator<Item = Target> {
    conjuncts(tree).into_iter().filter_map(|condition| match operation(condition)? {
        (LOGICAL_NOT, [operand]) => tested_for_existence(operand),
        _ => None,
    })
}

fn conjuncts(expression: &IdedExpr) -> Vec<&IdedExpr> {
    match operation(expression) {
        Some((LOGICAL_AND, operands)) => operands.iter().flat_map(conjuncts).collect(),
        _ => vec![expression],
    }
}

fn is_true_of_no_pods(condition: &IdedExpr) -> bool {
    if let Expr::Comprehension(expanded) = &condition.expr {
        // Without a selector, the goal is a rule for whichever Pods there are.
        let list = lookup(unfiltered(&expanded.iter_range));
        return matches!(Macro::of(expanded), Macro::All { .. })
            && matches!(list, Some(Call::List { kind: Kind::Pod, selector, .. }) if !selector.is_empty());
    }

    let Some((operator, [count, limit])) = operation(condition) else { return false };
    let Some(Call::Field { target, field: Field::Restarts | Field::Pending, .. }) = lookup(count)
    else {
        return false;
    };
    let allows_zero = matches!(
        (operator, literal(limit)),
        (EQUALS, Some(Argument::Number(0))) | (LESS | LESS_EQUALS, Some(_))
    );
    allows_zero && target.kind.is_some_and(|kind| kind != Kind::Pod)
}
