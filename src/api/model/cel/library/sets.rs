//! The CEL sets extension: set operations on lists. Source: `cel-go/ext/sets.go`.

use ::cel::common::types::{CelBool, LIST_TYPE};
use ::cel::common::value::{CowVal, Val};
use ::cel::{DeclarationError, Env, ExecutionError};

use super::elements;

type CallResult<'b, 'v> = Result<CowVal<'b, 'v>, ExecutionError>;

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    let lists = || vec![LIST_TYPE, LIST_TYPE];
    env.add_overload("sets.contains", "list_sets_contains_list", lists(), contains)?;
    env.add_overload("sets.equivalent", "list_sets_equivalent_list", lists(), equivalent)?;
    env.add_overload("sets.intersects", "list_sets_intersects_list", lists(), intersects)
}

fn has(list: &dyn Val, wanted: &dyn Val) -> bool {
    elements(list).iter().any(|element| element.equals(wanted))
}

fn has_all(list: &dyn Val, wanted: &dyn Val) -> bool {
    elements(wanted).iter().all(|wanted| has(list, *wanted))
}

fn bool_result<'b, 'v>(flag: bool) -> CallResult<'b, 'v> {
    Ok(CowVal::owned(CelBool::from(flag)))
}

fn contains<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    bool_result(has_all(&*args[0], &*args[1]))
}

fn equivalent<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    bool_result(has_all(&*args[0], &*args[1]) && has_all(&*args[1], &*args[0]))
}

fn intersects<'b, 'v>(args: Vec<CowVal<'b, 'v>>) -> CallResult<'b, 'v> {
    bool_result(elements(&*args[1]).iter().any(|wanted| has(&*args[0], *wanted)))
}
