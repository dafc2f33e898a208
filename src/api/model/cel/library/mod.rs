//! The functions that Kubernetes adds to CEL, one file per library.
//!
//! Source: `apiserver/pkg/cel/library`.

/// Implements an opaque CEL type for a Rust type.
macro_rules! opaque {
    ($type:ty, $name:literal) => {
        impl ::cel::common::value::Val for $type {
            fn get_type(&self) -> &::cel::common::types::Type {
                <Self as ::cel::common::value::Val>::cel_type()
            }

            fn cel_type() -> &'static ::cel::common::types::Type {
                static TYPE: ::cel::common::types::Type =
                    ::cel::common::types::Type::new_unspecified_type($name);
                &TYPE
            }

            fn equals(&self, other: &dyn ::cel::common::value::Val) -> bool {
                other.downcast_ref::<Self>().is_some_and(|other| self == other)
            }

            fn clone_as_boxed<'v>(&self) -> Box<dyn ::cel::common::value::Val + 'v> {
                Box::new(self.clone())
            }

            fn as_any(&self) -> Option<&dyn std::any::Any> {
                Some(self)
            }
        }

        impl ::cel::common::value::StaticVal for $type {}
    };
}

mod addresses;
mod format;
mod json_patch;
mod lists;
mod quantities;
mod regular_expressions;
mod semver;
mod sets;
mod urls;

use std::cmp::Ordering;

use ::cel::common::types::CelInt;
use ::cel::common::value::Val;
use ::cel::{DeclarationError, Env};

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    for library in [
        addresses::declare,
        format::declare,
        json_patch::declare,
        lists::declare,
        quantities::declare,
        regular_expressions::declare,
        semver::declare,
        sets::declare,
        urls::declare,
    ] {
        library(env)?;
    }
    Ok(())
}

/// The elements of any list implementation.
fn elements<'b, 'v>(list: &'b (dyn Val + 'v)) -> Vec<&'b (dyn Val + 'v)> {
    let mut elements = Vec::new();
    if let Some(list) = list.as_iterable() {
        let mut rest = list.iter();
        while let Some(element) = rest.next() {
            elements.push(element);
        }
    }
    elements
}

/// The result of `compareTo`: -1, 0 or 1.
fn sign(order: Ordering) -> CelInt {
    CelInt::from(order as i64)
}

#[cfg(test)]
mod tests;
