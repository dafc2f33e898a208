//! Checks a CEL expression for references to fields that a kind or a schema does not have, and for
//! operators between scalars that do not go together.
//!
//! The other type checks of `cel-go` are not modelled. Source:
//! `apiserver/pkg/admission/plugin/policy/validating/typechecking.go`.

use ::cel::Program;
use ::cel::common::ast::{EntryExpr, Expr, IdedExpr};

use crate::Kind;
use crate::api_types::{Cardinality, Field, Fields, META, MessageId, Type};
use crate::apiextensions::JSONSchemaProps;
use crate::custom_schema;
use crate::zero_value::SCALAR_MESSAGES;

use super::ENVIRONMENT;
use super::operators::{Operator, Scalar};
use super::schema_value::escape_field_name;
use super::type_check::format_error;

#[derive(Clone, Copy, Debug)]
enum StaticType<'a> {
    Unknown,
    Scalar(Scalar),
    Message(MessageId),
    /// A whole object of a built-in kind.
    Object(MessageId),
    List(Type),
    Map(Type),
    Schema(&'a JSONSchemaProps),
    /// A whole custom object.
    Resource(&'a JSONSchemaProps),
    /// A whole custom object as a policy sees it, with all its metadata.
    Custom(&'a JSONSchemaProps),
    /// What a rule sees of the metadata of a custom object: its names.
    Names,
}

impl<'a> StaticType<'a> {
    fn from_schema(schema: &'a JSONSchemaProps) -> Self {
        if let Some(scalar) = Scalar::of_schema(schema) {
            return Self::Scalar(scalar);
        }

        // The metadata of an embedded object may have a schema of its own.
        let is_embedded = schema.x_kubernetes_embedded_resource == Some(true);
        if is_embedded { Self::Unknown } else { Self::Schema(schema) }
    }

    fn is_list(self) -> bool {
        match self {
            Self::Schema(schema) => schema.items.is_some(),
            other => matches!(other, Self::List(_)),
        }
    }

    /// `None` if there is no such field.
    fn field(self, name: &str) -> Option<Self> {
        match (self, name) {
            (Self::Custom(_), "metadata") => Some(Self::Message((META, "ObjectMeta"))),
            (Self::Custom(schema), _) => Self::Resource(schema).field(name),
            (Self::Object(_) | Self::Resource(_), "apiVersion" | "kind") => Some(Self::Unknown),
            (Self::Resource(_), "metadata") => Some(Self::Names),
            (Self::Names, _) => matches!(name, "name" | "generateName").then_some(Self::Unknown),
            (Self::Object(id) | Self::Message(id), _) => find_field(id, name).map(Self::from_field),
            (Self::Resource(schema) | Self::Schema(schema), _) if is_struct(schema) => {
                let mut properties = schema.properties.iter().flatten();
                let found =
                    properties.find(|(key, _)| *key == name || escape_field_name(key) == name);
                found.map(|(_, inner)| Self::from_schema(inner))
            }
            _ => Some(self.element()),
        }
    }

    fn single(type_: Type) -> Self {
        match type_ {
            Type::Message(id @ (_, name)) if !SCALAR_MESSAGES.contains(&name) => Self::Message(id),
            _ => Scalar::of_field(type_).map_or(Self::Unknown, Self::Scalar),
        }
    }

    fn from_field(field: &Field) -> Self {
        match field.cardinality {
            Cardinality::Single => Self::single(field.type_),
            Cardinality::List => Self::List(field.type_),
            Cardinality::Map => Self::Map(field.type_),
        }
    }

    /// An element of a list, a value of a map.
    fn element(self) -> Self {
        match self {
            Self::List(type_) | Self::Map(type_) => Self::single(type_),
            Self::Schema(schema) => {
                // No property has the empty name, so that finds the schema of a map's values.
                let inner =
                    custom_schema::items(schema).or_else(|| custom_schema::field(schema, ""));
                inner.map_or(Self::Unknown, Self::from_schema)
            }
            _ => Self::Unknown,
        }
    }
}

/// An object with fixed fields. Rules cannot reach the unknown fields that it may preserve.
fn is_struct(schema: &JSONSchemaProps) -> bool {
    schema.type_.as_deref() == Some("object") && schema.additional_properties.is_none()
}

/// Returns the errors in `cel-go`'s format.
/// `params` is the kind of the policy's parameters, if it is known.
#[must_use]
pub fn undefined_fields(source: &str, kind: Kind, params: Option<Kind>) -> Vec<String> {
    let Some(object) = type_of(kind) else { return Vec::new() };
    let params = params.and_then(type_of).unwrap_or(StaticType::Unknown);
    check(source, &[("object", object), ("oldObject", object), ("params", params)])
}

fn type_of(kind: Kind) -> Option<StaticType<'static>> {
    match kind {
        Kind::Custom(custom) => custom.definition().schema.as_ref().map(StaticType::Custom),
        _ => {
            Fields::get().message_for_kind(&kind.api_version(), kind.name()).map(StaticType::Object)
        }
    }
}

/// Like [`undefined_fields`], for a rule of `schema`, which may be that of the whole object.
#[must_use]
pub fn undefined_properties(source: &str, schema: &JSONSchemaProps, is_root: bool) -> Vec<String> {
    let type_ =
        if is_root { StaticType::Resource(schema) } else { StaticType::from_schema(schema) };
    check(source, &[("self", type_), ("oldSelf", type_)])
}

fn check(source: &str, names: &[(&str, StaticType<'_>)]) -> Vec<String> {
    let Ok(program) = ENVIRONMENT.compile(source) else { return Vec::new() };

    let names = names.iter().map(|(name, type_)| ((*name).to_owned(), *type_)).collect();
    let mut checker = Checker { source, program: &program, names, errors: Vec::new() };
    checker.infer(program.expression());
    checker.errors
}

struct Checker<'a> {
    source: &'a str,
    program: &'a Program,
    /// Names in scope, the innermost last.
    names: Vec<(String, StaticType<'a>)>,
    errors: Vec<String>,
}

impl<'a> Checker<'a> {
    fn infer(&mut self, expression: &IdedExpr) -> StaticType<'a> {
        match &expression.expr {
            Expr::Ident(name) => {
                let known = self.names.iter().rev().find(|(known, _)| known == name);
                known.map_or(StaticType::Unknown, |(_, known)| *known)
            }
            Expr::Literal(literal) => {
                Scalar::of_literal(literal).map_or(StaticType::Unknown, StaticType::Scalar)
            }
            Expr::Select(select) => {
                let container = self.infer(&select.operand);
                let field = self.select(container, &select.field, expression.id);
                // `has(a.b)` checks the field like any other access, but gives a bool.
                if select.test { StaticType::Unknown } else { field }
            }
            Expr::Call(call) => {
                if let Some(target) = &call.target {
                    self.infer(target);
                }
                let arg_types: Vec<StaticType<'a>> =
                    call.args.iter().map(|one| self.infer(one)).collect();
                match (call.func_name.as_str(), &arg_types[..]) {
                    ("_[_]", [container, _]) => container.element(),
                    // The other branch may be `dyn`, and then the result is.
                    ("_?_:_", [_, StaticType::Scalar(_), _]) => StaticType::Unknown,
                    ("_?_:_", [_, one, _]) => *one,
                    (function, [StaticType::Scalar(left), StaticType::Scalar(right)]) => {
                        self.apply(function, *left, *right, expression.id)
                    }
                    _ => StaticType::Unknown,
                }
            }
            Expr::Comprehension(loop_) => {
                let range = self.infer(&loop_.iter_range);
                // Of two variables, the first is the index or the key.
                let is_element = range.is_list() && loop_.iter_var2.is_none();
                let element = if is_element { range.element() } else { StaticType::Unknown };

                let before = self.names.len();
                self.infer(&loop_.accu_init);
                self.names.push((loop_.accu_var.clone(), StaticType::Unknown));
                self.names.push((loop_.iter_var.clone(), element));
                self.names
                    .extend(loop_.iter_var2.iter().map(|name| (name.clone(), range.element())));
                for part in [&loop_.loop_cond, &loop_.loop_step, &loop_.result] {
                    self.infer(part);
                }
                self.names.truncate(before);
                StaticType::Unknown
            }
            Expr::List(list) => {
                for element in &list.elements {
                    self.infer(element);
                }
                StaticType::Unknown
            }
            Expr::Map(map) => {
                for entry in &map.entries {
                    if let EntryExpr::MapEntry(entry) = &entry.expr {
                        self.infer(&entry.key);
                        self.infer(&entry.value);
                    }
                }
                StaticType::Unknown
            }
            _ => StaticType::Unknown,
        }
    }

    fn apply(&mut self, function: &str, left: Scalar, right: Scalar, id: u64) -> StaticType<'a> {
        let Some(operator) = Operator::named(function) else { return StaticType::Unknown };
        if let Some(result) = operator.apply(left, right) {
            return StaticType::Scalar(result);
        }

        let message = format!(
            "found no matching overload for '{function}' applied to '({}, {})'",
            left.name(),
            right.name()
        );
        self.errors.push(format_error(self.source, self.program, id, &message));
        StaticType::Unknown
    }

    fn select(&mut self, container: StaticType<'a>, name: &str, id: u64) -> StaticType<'a> {
        if let Some(field) = container.field(name) {
            return field;
        }

        self.errors.push(format_error(
            self.source,
            self.program,
            id,
            &format!("undefined field '{name}'"),
        ));
        StaticType::Unknown
    }
}

/// Also searches inlined messages.
fn find_field(message: MessageId, name: &str) -> Option<&'static Field> {
    let fields = &Fields::get().message(message)?.fields;
    fields.iter().find(|field| field.json == Some(name)).or_else(|| {
        fields.iter().filter(|field| field.json.is_none()).find_map(|inlined| match inlined.type_ {
            Type::Message(inner) => find_field(inner, name),
            _ => None,
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error_text(source: &str, kind: Kind) -> String {
        undefined_fields(source, kind, None).join("\n")
    }

    #[test]
    fn undefined_fields_are_reported_with_their_position() {
        insta::assert_snapshot!(error_text("object.replicas > 1", Kind::Deployment), @r"
        ERROR: <input>:1:7: undefined field 'replicas'
         | object.replicas > 1
         | ......^
        ");
        insta::assert_snapshot!(error_text("object.spec.containers.all(c,\n  c.images != 'x')", Kind::Pod), @r"
        ERROR: <input>:2:4: undefined field 'images'
         |   c.images != 'x')
         | ...^
        ");
    }

    #[test]
    fn an_operator_between_types_that_do_not_go_together_is_reported() {
        for (source, overload) in [
            ("object.spec.replicas > '1'", "'_>_' applied to '(int, string)'"),
            ("'got ' + object.spec.replicas", "'_+_' applied to '(string, int)'"),
            ("object.spec.replicas * 2 == 1.0", "'_==_' applied to '(int, double)'"),
            ("object.metadata.labels['on'] != true", "'_!=_' applied to '(string, bool)'"),
        ] {
            let text = error_text(source, Kind::Deployment);
            assert!(text.contains(&format!("found no matching overload for {overload}")), "{text}");
        }
    }

    #[test]
    fn defined_fields_are_accepted() {
        for (source, kind) in [
            ("object.spec.replicas % 2 < 0.5", Kind::Deployment),
            ("object.spec.strategy.rollingUpdate.maxSurge == '25%'", Kind::Deployment),
            ("(has(object.spec) ? 1 : params.data.limit) == 'a'", Kind::Deployment),
            ("object.spec.replicas <= 5 && object.kind == 'Deployment'", Kind::Deployment),
            (
                "object.metadata.labels.team == 'a' && has(object.spec.template.spec.nodeName)",
                Kind::Deployment,
            ),
            ("object.spec.containers[0].resources.limits.cpu == '1'", Kind::Pod),
            ("variables.any.thing || request.userInfo.username == params.data.who", Kind::Pod),
        ] {
            assert_eq!(error_text(source, kind), "", "{source}");
        }
    }
}
