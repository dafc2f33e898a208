//! The CEL function `jsonpatch.escapeKey`. Source: `jsonpatch.go`.

use ::cel::common::types::CelString;
use ::cel::{DeclarationError, Env, add_overload};

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    add_overload!(env, fn escape_key: (CelString) -> CelString, name = "jsonpatch.escapeKey")
}

fn escape_key(key: &CelString<'_>) -> CelString<'static> {
    CelString::from(key.inner().replace('~', "~0").replace('/', "~1"))
}
