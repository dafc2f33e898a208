//! The Kubernetes CEL list library. Source: `lists.go`.

use std::cmp::Ordering;

use ::cel::common::types::{CelBool, CelInt, DYN_TYPE, Kind, LIST_TYPE};
use ::cel::common::value::{CowVal, Val};
use ::cel::{DeclarationError, Env, ExecutionError};

use super::elements;

type CallResult<'b, 'v> = Result<CowVal<'b, 'v>, ExecutionError>;

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    env.add_member_overload("isSorted", "list_is_sorted", LIST_TYPE, vec![], is_sorted)?;
    env.add_member_overload("sum", "list_sum", LIST_TYPE, vec![], sum)?;
    env.add_member_overload("min", "list_min", LIST_TYPE, vec![], min)?;
    env.add_member_overload("max", "list_max", LIST_TYPE, vec![], max)?;
    env.add_member_overload("indexOf", "list_index_of", LIST_TYPE, vec![DYN_TYPE], index_of)?;
    env.add_member_overload(
        "lastIndexOf",
        "list_last_index_of",
        LIST_TYPE,
        vec![DYN_TYPE],
        last_index_of,
    )
}

fn no_overload(function: &str) -> ExecutionError {
    ExecutionError::function_error(function, "no such overload")
}

fn compare(one: &dyn Val, other: &dyn Val, function: &str) -> Result<Ordering, ExecutionError> {
    one.as_comparer().ok_or_else(|| no_overload(function))?.compare(other)
}

fn is_sorted<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    for pair in elements(&*args[0]).windows(2) {
        if compare(pair[0], pair[1], "isSorted")?.is_gt() {
            return Ok(CowVal::owned(CelBool::from(false)));
        }
    }
    Ok(CowVal::owned(CelBool::from(true)))
}

fn sum<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    let mut total: Option<Box<dyn Val + 'v>> = None;
    for element in elements(&*args[0]) {
        if !matches!(element.get_type().kind(), Kind::Int | Kind::UInt | Kind::Double) {
            return Err(no_overload("sum"));
        }
        total = Some(match total {
            Some(before) => {
                before.as_adder().ok_or_else(|| no_overload("sum"))?.add(element)?.into_owned()
            }
            None => element.clone_as_boxed(),
        });
    }

    Ok(CowVal::Owned(total.unwrap_or_else(|| Box::new(CelInt::from(0)))))
}

fn min<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    extreme("min", Ordering::Less, &*args[0])
}

fn max<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    extreme("max", Ordering::Greater, &*args[0])
}

/// The first minimum (`side` is `Less`) or maximum (`Greater`).
fn extreme<'b, 'v>(function: &str, side: Ordering, list: &(dyn Val + 'v)) -> CallResult<'b, 'v> {
    let mut best: Option<&(dyn Val + 'v)> = None;
    for element in elements(list) {
        if best.map_or(Ok(side), |best| compare(element, best, function))? == side {
            best = Some(element);
        }
    }

    match best {
        Some(best) => Ok(CowVal::Owned(best.clone_as_boxed())),
        None => Err(ExecutionError::function_error(
            function,
            format!("{function} called on empty list"),
        )),
    }
}

fn index_of<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    let index = elements(&*args[0]).iter().position(|element| element.equals(&*args[1]));
    Ok(index_or_minus_one(index))
}

fn last_index_of<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    let index = elements(&*args[0]).iter().rposition(|element| element.equals(&*args[1]));
    Ok(index_or_minus_one(index))
}

fn index_or_minus_one<'b, 'v>(index: Option<usize>) -> CowVal<'b, 'v> {
    CowVal::owned(CelInt::from(index.and_then(|index| i64::try_from(index).ok()).unwrap_or(-1)))
}
