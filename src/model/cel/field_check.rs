//! Checks a CEL expression for references to fields that a kind does not have.
//!
//! The other type checks of `cel-go` are not modelled. Source:
//! `apiserver/pkg/admission/plugin/policy/validating/typechecking.go`.

use ::cel::Program;
use ::cel::common::ast::{EntryExpr, Expr, IdedExpr};

use crate::Kind;
use crate::api_types::{Cardinality, Field, Fields, MessageId, Type};

use super::ENVIRONMENT;
use super::type_check::format_error;

/// Types with a custom JSON encoding, which an expression may treat as strings or numbers.
const SCALAR_MESSAGES: [&str; 7] =
    ["Quantity", "IntOrString", "Time", "MicroTime", "FieldsV1", "RawExtension", "JSON"];

#[derive(Clone, Copy, Debug)]
enum StaticType {
    Unknown,
    Message(MessageId),
    List(Type),
    Map(Type),
}

impl StaticType {
    fn single(type_: Type) -> Self {
        match type_ {
            Type::Message(id @ (_, name)) if !SCALAR_MESSAGES.contains(&name) => Self::Message(id),
            _ => Self::Unknown,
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
            _ => Self::Unknown,
        }
    }
}

/// Returns the errors in `cel-go`'s format. Custom kinds are not checked.
#[must_use]
pub fn undefined_fields(source: &str, kind: Kind) -> Vec<String> {
    if matches!(kind, Kind::Custom(_)) {
        return Vec::new();
    }

    let root = Fields::get().message_for_kind(&kind.api_version(), kind.name());
    let (Some(root), Ok(program)) = (root, ENVIRONMENT.compile(source)) else { return Vec::new() };

    let names = ["object", "oldObject"].map(|name| (name.to_owned(), StaticType::Message(root)));
    let mut checker =
        Checker { source, program: &program, root, names: names.into(), errors: Vec::new() };
    checker.infer(program.expression());
    checker.errors
}

struct Checker<'a> {
    source: &'a str,
    program: &'a Program,
    root: MessageId,
    /// Names in scope, the innermost last.
    names: Vec<(String, StaticType)>,
    errors: Vec<String>,
}

impl Checker<'_> {
    fn infer(&mut self, expression: &IdedExpr) -> StaticType {
        match &expression.expr {
            Expr::Ident(name) => {
                let known = self.names.iter().rev().find(|(known, _)| known == name);
                known.map_or(StaticType::Unknown, |(_, known)| *known)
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
                let arg_types: Vec<StaticType> =
                    call.args.iter().map(|one| self.infer(one)).collect();
                match (call.func_name.as_str(), &arg_types[..]) {
                    ("_[_]", [container, _]) => container.element(),
                    ("_?_:_", [_, one, _]) => *one,
                    _ => StaticType::Unknown,
                }
            }
            Expr::Comprehension(loop_) => {
                let range = self.infer(&loop_.iter_range);
                let element = if let StaticType::List(_) = range {
                    range.element()
                } else {
                    StaticType::Unknown
                };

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

    fn select(&mut self, container: StaticType, name: &str, id: u64) -> StaticType {
        let StaticType::Message(message) = container else { return container.element() };
        // Every object has these two.
        if message == self.root && matches!(name, "apiVersion" | "kind") {
            return StaticType::Unknown;
        }
        if let Some(field) = find_field(message, name) {
            return StaticType::from_field(field);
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
        undefined_fields(source, kind).join("\n")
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
    fn defined_fields_are_accepted() {
        for (source, kind) in [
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
