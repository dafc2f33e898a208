//! `kubectl config set` and `unset`, which take a path such as `users.NAME.token`.

use base64::Engine;
use serde_json::{Map, Value};

use podlab_engine::go_parse;

use super::{save, unexpected_args};
use crate::failure::Failure;
use crate::flags::{Args, flags};
use crate::kubeconfig::document::{Document, Section};
use crate::kubeconfig::loading::{Files, Paths};
use crate::kubeconfig::schema::{self, BASE64, Field, Shape, Type};
use crate::session::Session;

const NO_PROPERTY: &str = "you must specify a property";
/// The real one prints the map too, with the addresses of its entries.
const NO_VALUE_FOR_MAP: &str = "can't set a map to a value: map[]";

/// What a path leads to.
enum Property {
    CurrentContext,
    /// `kind` and `apiVersion`, which are written as they have to be whatever is set.
    TypeField,
    Preferences,
    Preference(&'static Field),
    Section(Section),
    Entry(Section, String),
    Field(Section, String, &'static Field),
}

impl Property {
    /// Source: `navigation_step_parser.go`.
    fn parse(path: &str) -> Result<Self, Failure> {
        let steps: Vec<&str> = path.split('.').collect();
        let too_deep =
            Failure::client(format!("unable to parse one or more field values of {path}"));
        if steps[0] == "extensions" || steps.starts_with(&["preferences", "extensions"]) {
            return Err(Failure::not_modelled(&format!("the property {path:?}")));
        }

        let Some(section) = Section::ALL.into_iter().find(|section| section.plural() == steps[0])
        else {
            return match steps[..] {
                ["current-context"] => Ok(Self::CurrentContext),
                ["kind" | "apiVersion"] => Ok(Self::TypeField),
                ["preferences"] => Ok(Self::Preferences),
                ["preferences", "colors"] => Ok(Self::Preference(&schema::PREFERENCES.fields[0])),
                ["current-context" | "kind" | "apiVersion" | "preferences", ..] => Err(too_deep),
                _ => Err(Failure::client(format!("unable to parse {path} after [] at api.Config"))),
            };
        };
        if steps.len() == 1 {
            return Ok(Self::Section(section));
        }

        // A name may contain dots. It ends before the first step that is the name of a field.
        for (index, step) in steps.iter().enumerate().skip(2) {
            let Some(field) = field_named(section.shape(), step) else { continue };
            if index + 1 < steps.len() {
                return Err(too_deep);
            }
            return Ok(Self::Field(section, steps[1..index].join("."), field));
        }
        Ok(Self::Entry(section, steps[1..].join(".")))
    }
}

/// Paths use the names of client-go's internal types, in which `as` is `act-as`.
fn field_named(shape: &Shape, name: &str) -> Option<&'static Field> {
    let is_impersonation = |key: &&str| key.split('-').next() == Some("as");
    match name.strip_prefix("act-") {
        Some(key) => shape.field(Some(key).filter(is_impersonation)?),
        None => shape.field(name).filter(|field| !is_impersonation(&field.key)),
    }
}

flags! {
    pub(crate) struct SetFlags {
        args: Args,
        set_raw_bytes: bool,
    }
}

pub(crate) fn set(
    session: &mut Session<'_>,
    files: &Files,
    flags: &SetFlags,
) -> Result<(), Failure> {
    let [path, text] = &flags.args[..] else {
        return Err(unexpected_args(session, "set", &flags.args));
    };
    if text.is_empty() {
        return Err(Failure::client("you cannot use set to unset a property"));
    }
    if path.is_empty() {
        return Err(Failure::client(NO_PROPERTY));
    }

    let mut new = files.merged.clone();
    match Property::parse(path)? {
        Property::CurrentContext => new.current.clone_from(text),
        Property::TypeField => {}
        Property::Preference(field) => {
            set_preference(&mut new, field, value_of(field, text, flags)?);
        }
        Property::Field(section, name, field) => {
            let value = value_of(field, text, flags)?;
            new.entry(section, &name).fields.insert(field.key.to_owned(), value);
        }
        Property::Preferences | Property::Section(_) | Property::Entry(..) => {
            return Err(Failure::client(NO_VALUE_FOR_MAP));
        }
    }
    save(session, files, &new, Paths::AsTheyAre, &format!("Property {path:?} set."))
}

fn value_of(field: &Field, text: &str, flags: &SetFlags) -> Result<Value, Failure> {
    let value = match field.r#type {
        Type::Text => Ok(text.into()),
        Type::Switch => go_parse::boolean(text).map(Value::Bool),
        Type::Bytes if flags.set_raw_bytes => Ok(BASE64.encode(text).into()),
        Type::Bytes => schema::decode(text)
            .map(|bytes| BASE64.encode(bytes).into())
            .map_err(|error| format!("error decoding input value: {error}")),
        Type::List(Type::Text) => Err("unrecognized slice type. string".to_owned()),
        Type::List(_) | Type::Map(_) | Type::Struct(_) | Type::Any => {
            Err(NO_VALUE_FOR_MAP.to_owned())
        }
    };
    value.map_err(Failure::client)
}

fn set_preference(document: &mut Document, field: &Field, value: Value) {
    let preferences = document.others.entry("preferences").or_insert_with(|| Map::new().into());
    preferences[field.key] = value;
}

pub(crate) fn unset(session: &mut Session<'_>, files: &Files, args: &Args) -> Result<(), Failure> {
    let [path] = &args[..] else { return Err(unexpected_args(session, "unset", args)) };
    if path.is_empty() {
        return Err(Failure::client(NO_PROPERTY));
    }

    let mut new = files.merged.clone();
    match Property::parse(path)? {
        Property::CurrentContext => new.current.clear(),
        Property::TypeField => {}
        Property::Preferences => drop(new.others.remove("preferences")),
        Property::Preference(field) => set_preference(&mut new, field, Value::Null),
        Property::Section(section) => new.entries_mut(section).clear(),
        Property::Entry(section, name) => drop(new.entries_mut(section).remove(&name)),
        Property::Field(section, name, field) => {
            let Some(entry) = new.entries_mut(section).get_mut(&name) else {
                return Err(Failure::client(format!("current map key `{name}` is invalid")));
            };
            entry.fields.remove(field.key);
        }
    }
    save(session, files, &new, Paths::AsTheyAre, &format!("Property {path:?} unset."))
}
