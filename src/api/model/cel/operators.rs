//! The scalar types of CEL, and which of them its binary operators take.
//!
//! Source: `cel-go/common/stdlib/standard.go`. Kubernetes turns on `CrossTypeNumericComparisons`.

use ::cel::common::ast::LiteralValue;

use crate::api_types::Type;
use crate::apiextensions::JSONSchemaProps;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scalar {
    Bool,
    Double,
    Int,
    String,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Operator {
    Equality,
    Order,
    Add,
    /// Subtraction, multiplication and division.
    Arithmetic,
    Remainder,
}

impl Scalar {
    pub(super) fn of_literal(literal: &LiteralValue) -> Option<Self> {
        match literal {
            LiteralValue::Boolean(_) => Some(Self::Bool),
            LiteralValue::Double(_) => Some(Self::Double),
            LiteralValue::Int(_) => Some(Self::Int),
            LiteralValue::String(_) => Some(Self::String),
            _ => None,
        }
    }

    pub(super) fn of_field(type_: Type) -> Option<Self> {
        match type_ {
            Type::Bool => Some(Self::Bool),
            Type::Double => Some(Self::Double),
            Type::Int | Type::Long => Some(Self::Int),
            Type::Text => Some(Self::String),
            Type::Bytes | Type::Message(_) => None,
        }
    }

    /// Source: `SchemaDeclType` in `apiserver/pkg/cel/common/schemas.go`.
    pub(super) fn of_schema(schema: &JSONSchemaProps) -> Option<Self> {
        if schema.x_kubernetes_int_or_string == Some(true) {
            return None;
        }

        match (schema.type_.as_deref()?, schema.format.as_deref()) {
            ("boolean", _) => Some(Self::Bool),
            ("number", _) => Some(Self::Double),
            ("integer", _) => Some(Self::Int),
            ("string", Some("byte" | "date" | "date-time" | "duration")) => None,
            ("string", _) => Some(Self::String),
            _ => None,
        }
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Bool => "bool",
            Self::Double => "double",
            Self::Int => "int",
            Self::String => "string",
        }
    }

    fn is_number(self) -> bool {
        matches!(self, Self::Double | Self::Int)
    }
}

impl Operator {
    /// `function` is the name in the syntax tree, such as `_>_`.
    pub(super) fn named(function: &str) -> Option<Self> {
        match function {
            "_==_" | "_!=_" => Some(Self::Equality),
            "_<_" | "_<=_" | "_>_" | "_>=_" => Some(Self::Order),
            "_+_" => Some(Self::Add),
            "_-_" | "_*_" | "_/_" => Some(Self::Arithmetic),
            "_%_" => Some(Self::Remainder),
            _ => None,
        }
    }

    /// The type of the result; `None` if there is no such overload.
    pub(super) fn apply(self, left: Scalar, right: Scalar) -> Option<Scalar> {
        let is_same = left == right;
        let are_numbers = left.is_number() && right.is_number();
        match self {
            Self::Equality => is_same.then_some(Scalar::Bool),
            Self::Order => (is_same || are_numbers).then_some(Scalar::Bool),
            Self::Add => (is_same && left != Scalar::Bool).then_some(left),
            Self::Arithmetic => (is_same && are_numbers).then_some(left),
            Self::Remainder => (is_same && left == Scalar::Int).then_some(left),
        }
    }
}
