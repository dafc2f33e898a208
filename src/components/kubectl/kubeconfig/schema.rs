//! The fields of a kubeconfig and their types.
//!
//! Source: `client-go/tools/clientcmd/api/v1/types.go`.

use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::general_purpose::{GeneralPurpose, PAD};
use serde_json::{Map, Value};

use podlab_model::decode::canonical_base64;
use podlab_model::json_error;

/// Go does not look at the unused bits of the last letter.
pub(crate) const BASE64: GeneralPurpose =
    GeneralPurpose::new(&STANDARD, PAD.with_decode_allow_trailing_bits(true));

#[derive(Clone, Copy)]
pub(crate) enum Type {
    Text,
    Switch,
    /// Written as base64.
    Bytes,
    List(&'static Type),
    Map(&'static Type),
    Struct(&'static Shape),
    Any,
}

pub(crate) struct Shape {
    /// The name of the Go type.
    pub(crate) name: &'static str,
    /// In Go's order, which is that of `-o json`.
    pub(crate) fields: &'static [Field],
}

pub(crate) struct Field {
    pub(crate) key: &'static str,
    pub(crate) r#type: Type,
    /// Whether it is written even if it is empty.
    is_always_written: bool,
}

const fn always(key: &'static str, r#type: Type) -> Field {
    Field { key, r#type, is_always_written: true }
}

const fn optional(key: &'static str, r#type: Type) -> Field {
    Field { key, r#type, is_always_written: false }
}

const NAME: Field = always("name", Type::Text);
const TEXTS: Type = Type::List(&Type::Text);
const EXTENSION: Shape =
    Shape { name: "NamedExtension", fields: &[NAME, always("extension", Type::Any)] };
const EXTENSIONS: Field = optional("extensions", Type::List(&Type::Struct(&EXTENSION)));

pub(crate) const CONFIG: Shape = Shape {
    name: "Config",
    fields: &[
        optional("kind", Type::Text),
        optional("apiVersion", Type::Text),
        optional("preferences", Type::Struct(&PREFERENCES)),
        always("clusters", Type::List(&Type::Struct(&NAMED_CLUSTER))),
        always("users", Type::List(&Type::Struct(&NAMED_USER))),
        always("contexts", Type::List(&Type::Struct(&NAMED_CONTEXT))),
        always("current-context", Type::Text),
        EXTENSIONS,
    ],
};

pub(crate) const PREFERENCES: Shape =
    Shape { name: "Preferences", fields: &[optional("colors", Type::Switch), EXTENSIONS] };

const NAMED_CLUSTER: Shape =
    Shape { name: "NamedCluster", fields: &[NAME, always("cluster", Type::Struct(&CLUSTER))] };
const NAMED_USER: Shape =
    Shape { name: "NamedAuthInfo", fields: &[NAME, always("user", Type::Struct(&USER))] };
const NAMED_CONTEXT: Shape =
    Shape { name: "NamedContext", fields: &[NAME, always("context", Type::Struct(&CONTEXT))] };

pub(crate) const CLUSTER: Shape = Shape {
    name: "Cluster",
    fields: &[
        always("server", Type::Text),
        optional("tls-server-name", Type::Text),
        optional("insecure-skip-tls-verify", Type::Switch),
        optional("certificate-authority", Type::Text),
        optional("certificate-authority-data", Type::Bytes),
        optional("proxy-url", Type::Text),
        optional("disable-compression", Type::Switch),
        EXTENSIONS,
    ],
};

pub(crate) const USER: Shape = Shape {
    name: "AuthInfo",
    fields: &[
        optional("client-certificate", Type::Text),
        optional("client-certificate-data", Type::Bytes),
        optional("client-key", Type::Text),
        optional("client-key-data", Type::Bytes),
        optional("token", Type::Text),
        optional("tokenFile", Type::Text),
        optional("as", Type::Text),
        optional("as-uid", Type::Text),
        optional("as-groups", TEXTS),
        optional("as-user-extra", Type::Map(&TEXTS)),
        optional("username", Type::Text),
        optional("password", Type::Text),
        optional("auth-provider", Type::Struct(&AUTH_PROVIDER)),
        optional("exec", Type::Struct(&EXEC)),
        EXTENSIONS,
    ],
};

pub(crate) const CONTEXT: Shape = Shape {
    name: "Context",
    fields: &[
        always("cluster", Type::Text),
        always("user", Type::Text),
        optional("namespace", Type::Text),
        EXTENSIONS,
    ],
};

const AUTH_PROVIDER: Shape =
    Shape { name: "AuthProviderConfig", fields: &[NAME, always("config", Type::Map(&Type::Text))] };

const EXEC_VARIABLE: Shape =
    Shape { name: "ExecEnvVar", fields: &[NAME, always("value", Type::Text)] };

const EXEC: Shape = Shape {
    name: "ExecConfig",
    fields: &[
        always("command", Type::Text),
        always("args", TEXTS),
        always("env", Type::List(&Type::Struct(&EXEC_VARIABLE))),
        optional("apiVersion", Type::Text),
        optional("installHint", Type::Text),
        always("provideClusterInfo", Type::Switch),
        optional("interactiveMode", Type::Text),
    ],
};

impl Shape {
    pub(crate) fn field(&self, key: &str) -> Option<&'static Field> {
        self.fields.iter().find(|field| field.key == key)
    }

    /// Fails as Go's `encoding/json` does for a value of the wrong type. `path` leads to this
    /// struct.
    pub(super) fn check(
        &self,
        fields: &Map<String, Value>,
        path: &mut Vec<&'static str>,
    ) -> Result<(), String> {
        for (key, value) in fields {
            let Some(field) = self.field(key) else { continue };
            path.push(field.key);
            field.r#type.check(value, self, path)?;
            path.pop();
        }
        Ok(())
    }

    /// Drops unknown fields and adds or removes empty ones, as Go does by reading and writing them.
    pub(crate) fn normalize(&self, fields: &mut Map<String, Value>) {
        fields.retain(|key, _| self.field(key).is_some());

        for field in self.fields {
            if field.is_always_written && fields.get(field.key).is_none_or(Value::is_null) {
                fields.insert(field.key.to_owned(), field.r#type.zero());
            }
            let Some(value) = fields.get_mut(field.key) else { continue };

            field.r#type.normalize(value);
            if !field.is_always_written && is_empty(value) {
                fields.remove(field.key);
            }
        }
    }
}

impl Type {
    fn check(
        self,
        value: &Value,
        owner: &Shape,
        path: &mut Vec<&'static str>,
    ) -> Result<(), String> {
        match (self, value) {
            (Self::Any, _)
            | (_, Value::Null)
            | (Self::Text, Value::String(_))
            | (Self::Switch, Value::Bool(_)) => Ok(()),
            (Self::Bytes, Value::String(text)) => decode(text).map(|_| ()),
            (Self::Struct(shape), Value::Object(fields)) => shape.check(fields, path),
            (Self::List(item), Value::Array(items)) => {
                items.iter().try_for_each(|value| item.check(value, owner, path))
            }
            (Self::Map(item), Value::Object(items)) => {
                items.values().try_for_each(|value| item.check(value, owner, path))
            }
            _ => {
                let field = format!("{}.{}", owner.name, path.join("."));
                Err(json_error::field_mismatch(value, &field, &self.go_name()))
            }
        }
    }

    fn go_name(self) -> String {
        match self {
            Self::Text => "string".to_owned(),
            Self::Switch => "bool".to_owned(),
            Self::Bytes => "[]uint8".to_owned(),
            Self::List(item) => format!("[]{}", item.go_name()),
            Self::Map(item) => format!("map[string]{}", item.go_name()),
            Self::Struct(shape) => format!("v1.{}", shape.name),
            Self::Any => "runtime.RawExtension".to_owned(),
        }
    }

    fn zero(self) -> Value {
        match self {
            Self::Text => "".into(),
            Self::Switch => false.into(),
            Self::Struct(_) => Map::new().into(),
            Self::Bytes | Self::List(_) | Self::Map(_) | Self::Any => Value::Null,
        }
    }

    fn normalize(self, value: &mut Value) {
        match (self, value) {
            (Self::Bytes, Value::String(text)) if text.contains('\n') => {
                *text = text.replace(['\r', '\n'], "");
            }
            (Self::Struct(shape), Value::Object(fields)) => shape.normalize(fields),
            (Self::List(item), Value::Array(items)) => {
                for value in items {
                    if value.is_null() {
                        *value = item.zero();
                    }
                    item.normalize(value);
                }
            }
            _ => {}
        }
    }

    /// JSON as kubectl indents it, with the fields of structs in Go's order. `indent` is that of
    /// the line on which the value begins.
    pub(crate) fn json(self, value: &Value, indent: &str) -> String {
        let inner = format!("{indent}    ");
        let mut lines = Vec::new();
        let (open, close) = match (self, value) {
            (Self::Struct(shape), Value::Object(fields)) if !fields.is_empty() => {
                for field in shape.fields {
                    let Some(value) = fields.get(field.key) else { continue };
                    lines.push(format!("\"{}\": {}", field.key, field.r#type.json(value, &inner)));
                }
                ('{', '}')
            }
            (Self::List(item), Value::Array(items)) if !items.is_empty() => {
                lines.extend(items.iter().map(|value| item.json(value, &inner)));
                ('[', ']')
            }
            _ => {
                let text = podlab_model::json_text::pretty(value);
                return text.trim_end().replace('\n', &format!("\n{indent}"));
            }
        };
        format!("{open}\n{inner}{}\n{indent}{close}", lines.join(&format!(",\n{inner}")))
    }
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(false) => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        Value::Bool(true) | Value::Number(_) => false,
    }
}

/// Decodes base64 as Go does: line breaks are skipped.
pub(crate) fn decode(text: &str) -> Result<Vec<u8>, String> {
    if let Ok(bytes) = BASE64.decode(text) {
        return Ok(bytes);
    }

    let letters = canonical_base64(text)
        .map_err(|offset| format!("illegal base64 data at input byte {offset}"))?;
    BASE64.decode(letters).map_err(|error| error.to_string())
}
