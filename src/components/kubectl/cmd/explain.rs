//! `kubectl explain`: field documentation from the OpenAPI schema.
//!
//! Source: `kubectl/pkg/explain/v2/templates/plaintext.tmpl`.

use std::fmt::Write;

use serde_json::{Value, json};

use podlab_engine::SortedSet;
use podlab_model::{Kind, schema};

use super::api_resources;
use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::json::text_at;
use crate::resources::find_kind;
use crate::session::Session;

const DESCRIPTION_WIDTH: usize = 76;

flags! {
    pub(crate) struct ExplainFlags {
        args: Args,
        recursive: bool as 'R',
        _api_version: Ignored<Text>,
        output: Text as 'o',
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ExplainFlags) -> Result<(), Failure> {
    let word = match &flags.args[..] {
        [] => {
            return Err(Failure::client(
                "You must specify the type of resource to explain. Use \"kubectl api-resources\" \
                 for a complete list of supported resources.\n",
            ));
        }
        [word] => word,
        _ => return Err(Failure::client("We accept only this format: explain RESOURCE\n")),
    };

    api_resources::check_discovery(session)?;
    let (kind, path) = split_kind_and_path(session, word)?;
    match flags.output.get() {
        None | Some("plaintext") => {}
        Some("plaintext-openapiv2") => return Err(Failure::not_modelled("-o plaintext-openapiv2")),
        Some(other) => return Err(Failure::client(format!("unrecognized format: {other}"))),
    }
    let info = kind.info();
    if !info.group.is_empty() {
        session.line(&format!("GROUP:      {}", info.group));
    }
    session.out(&format!("KIND:       {}\nVERSION:    {}\n\n", info.name, info.version));

    let root = published_schema(kind);
    let explainer = Explainer { root: &root, is_recursive: flags.recursive };
    let mut text = String::new();
    if !explainer.walk(&root, &path, &mut text) {
        let missing = path.last().copied().unwrap_or_default();
        return Err(Failure::Plain(format!("error: field {missing:?} does not exist")));
    }
    session.line(&text);
    Ok(())
}

/// The API server adds the fields that every object has to the schema of a CRD.
/// Source: `addTypeMetaProperties` in `apiextensions-apiserver/pkg/controller/openapi/builder`.
fn published_schema(kind: Kind) -> Value {
    let mut root = schema::of(kind);
    if matches!(kind, Kind::Custom(_)) {
        let mut built_in = schema::of(Kind::ConfigMap);
        complete_embedded(&mut root, &built_in["properties"]["metadata"]);
        for field in ["apiVersion", "kind", "metadata"] {
            root["properties"][field] = built_in["properties"][field].take();
        }
        root["$defs"] = built_in["$defs"].take();
    }
    root
}

/// Gives those fields to the objects inside of it. Source: `addEmbeddedProperties`.
fn complete_embedded(schema: &mut Value, metadata: &Value) {
    const MORE: &str = "More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md";

    for (key, inner) in schema.as_object_mut().into_iter().flatten() {
        match (key.as_str(), inner) {
            ("properties", Value::Object(fields)) => {
                fields.values_mut().for_each(|field| complete_embedded(field, metadata));
            }
            ("items" | "additionalProperties", inner) => complete_embedded(inner, metadata),
            _ => {}
        }
    }
    if schema["x-kubernetes-embedded-resource"] != true {
        return;
    }

    schema["properties"]["metadata"] = metadata.clone();
    for (name, text, anchor) in [
        (
            "apiVersion",
            "defines the versioned schema of this representation of an object",
            "resources",
        ),
        (
            "kind",
            "is a string value representing the type of this object. In CamelCase",
            "types-kinds",
        ),
    ] {
        let description = format!("{name} {text}. {MORE}#{anchor}");
        schema["properties"][name] = json!({"type": "string", "description": description});
        match &mut schema["required"] {
            Value::Array(names) => names.push(name.into()),
            missing => *missing = json!([name]),
        }
    }
}

/// `deployments.apps.spec.strategy` as the kind and the path.
fn split_kind_and_path<'w>(
    session: &mut Session<'_>,
    word: &'w str,
) -> Result<(Kind, Vec<&'w str>), Failure> {
    // The word is read as a JSONPath, of which only the names of fields are allowed.
    let word = word.trim_suffix('.');
    if word.starts_with('.') || word.contains("..") || word.contains(['[', '*']) {
        return Err(Failure::client("invalid jsonpath syntax, first node must be field node"));
    }

    let mut parts: Vec<&str> = word.split('.').collect();
    let first = parts.remove(0);
    let Some(kind) = find_kind(session, first)? else {
        return Err(Failure::Plain(format!("the server doesn't have a resource type {first:?}")));
    };

    // Two groups may have the same plural, and then the word says which one is meant.
    let is_named = |kind: &Kind| {
        let rest = word.strip_prefix(&kind.group_resource());
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    let kind = if first == kind.plural() && !parts.is_empty() && !is_named(&kind) {
        session.custom_kinds()?.into_iter().find(is_named).unwrap_or(kind)
    } else {
        kind
    };

    // The group is separated by dots, too. It is no part of the path, but only after the plural.
    let info = kind.info();
    let group: Vec<&str> = info.group.split('.').filter(|part| !part.is_empty()).collect();
    if first == info.plural && parts.starts_with(&group) {
        parts.drain(..group.len());
    }
    Ok((kind, parts))
}

struct Explainer<'s> {
    root: &'s Value,
    is_recursive: bool,
}

impl<'s> Explainer<'s> {
    /// Follows `$ref`, if there is one.
    fn resolved(&self, schema: &'s Value) -> &'s Value {
        let reference = schema.get("$ref").and_then(Value::as_str);
        reference.and_then(|reference| schema::resolve(self.root, reference)).unwrap_or(schema)
    }

    /// Writes the documentation of the field at `path`. Returns whether it exists.
    fn walk(&self, schema: &'s Value, path: &[&str], text: &mut String) -> bool {
        let resolved = self.resolved(schema);
        let Some((first, rest)) = path.split_first() else {
            self.write(schema, text);
            return true;
        };

        if let Some(field) = resolved.get("properties").and_then(|properties| properties.get(first))
        {
            if rest.is_empty() {
                // Writing to a String cannot fail.
                let _ = writeln!(
                    text,
                    "FIELD: {first} <{}>\n{}\n",
                    self.type_of(field),
                    enum_section(field)
                );
            }
            return self.walk(field, rest, text);
        }

        // A path steps through lists and maps without naming an index or a key.
        element_schema(resolved).is_some_and(|inner| self.walk(inner, path, text))
    }

    fn write(&self, schema: &'s Value, text: &mut String) {
        let mut description = String::new();
        self.describe(schema, &mut description);
        let description = if description.is_empty() { "<empty>".to_owned() } else { description };
        let _ =
            writeln!(text, "DESCRIPTION:\n{}", indent(&wrap(&description, DESCRIPTION_WIDTH), 4));
        text.push_str(&external_docs(self.resolved(schema), 0, DESCRIPTION_WIDTH));

        let mut fields = String::new();
        self.write_fields(schema, 1, &mut SortedSet::new(), &mut fields);
        if !fields.is_empty() {
            let _ = write!(text, "FIELDS:\n{fields}");
        }
    }

    /// The description of a field, then that of its type.
    fn describe(&self, schema: &'s Value, text: &mut String) {
        let resolved = self.resolved(schema);
        text.extend(description_line(schema));
        if !std::ptr::eq(schema, resolved) {
            text.extend(description_line(resolved));
        }
        if let Some(inner) = element_schema(resolved) {
            self.describe(inner, text);
        }
    }

    fn write_fields(
        &self,
        schema: &'s Value,
        level: usize,
        seen: &mut SortedSet<&'s str>,
        text: &mut String,
    ) {
        let reference = schema.get("$ref").and_then(Value::as_str);
        // A type that contains itself would recurse forever.
        if reference.is_some_and(|reference| !seen.insert(reference)) {
            return;
        }

        let resolved = self.resolved(schema);
        for (name, field) in
            resolved.get("properties").and_then(Value::as_object).into_iter().flatten()
        {
            self.write_field(resolved, name, field, level, text);
            if self.is_recursive {
                self.write_fields(field, level + 1, seen, text);
            }
        }

        if let Some(inner) = element_schema(resolved) {
            self.write_fields(inner, level, seen, text);
        }
        // Only the types on the current path count, so that a type can appear in several fields.
        if let Some(reference) = reference {
            seen.remove(reference);
        }
    }

    fn write_field(
        &self,
        owner: &Value,
        name: &str,
        field: &'s Value,
        level: usize,
        text: &mut String,
    ) {
        let required = owner.get("required").and_then(Value::as_array);
        // The wire types always have metadata; upstream does not require it.
        let is_metadata = name == "metadata" && field.get("$ref").is_some();
        // They also always have the name in a reference, which upstream allows to be empty.
        let is_name = text_at(field, "/description").contains("This field is effectively required");
        let is_listed = required.is_some_and(|list| list.iter().any(|one| one == name));
        let is_required = is_listed && !is_metadata && !is_name;
        let mark = if is_required { " -required-" } else { "" };
        let depth = level * 2;
        let _ = writeln!(text, "{:depth$}{name}\t<{}>{mark}", "", self.type_of(field));
        let allowed = enum_summary(field);
        if !allowed.is_empty() {
            let _ = writeln!(text, "{:depth$}enum: {allowed}", "");
        }

        if !self.is_recursive {
            let description = description_of(field).unwrap_or("<no description>");
            let _ = writeln!(text, "{}", indent(&wrap(description, 78 - depth), depth + 2));
            let _ =
                writeln!(text, "{}", external_docs(field, depth + 2, DESCRIPTION_WIDTH - depth));
        }
    }

    /// `string`, `[]Container`, `map[string]Quantity`.
    fn type_of(&self, schema: &'s Value) -> String {
        if let Some(items) = schema.get("items") {
            return format!("[]{}", self.type_of(items));
        }
        if let Some(values) = schema.get("additionalProperties").filter(|values| values.is_object())
        {
            return format!("map[string]{}", self.type_of(values));
        }
        if let Some(reference) = schema.get("$ref").and_then(Value::as_str) {
            let name = reference.rsplit('.').next().unwrap_or("Object");
            let type_ =
                self.resolved(schema).get("type").and_then(Value::as_str).unwrap_or("object");
            // A quantity may be written as a number too, so upstream gives it no type.
            return if type_ == "object" || name == "Quantity" {
                name.to_owned()
            } else {
                type_.to_owned()
            };
        }
        match schema.get("type").and_then(Value::as_str) {
            Some("object") | None => "Object".into(),
            Some(other) => other.to_owned(),
        }
    }
}

/// The section for `externalDocs`, after a blank line; empty if there is none.
fn external_docs(schema: &Value, depth: usize, width: usize) -> String {
    let Some(docs) = schema.get("externalDocs") else { return String::new() };
    let description = docs["description"].as_str().map(|text| wrap(text, width));
    let url = docs["url"].as_str().map(|url| format!("URL: {url}"));

    let mut section = format!("\n{:depth$}EXTERNAL DOCS:\n", "");
    for part in description.into_iter().chain(url) {
        // The lines are indented by two below a field, and by four at the top.
        let _ = writeln!(section, "{}", indent(&part, (depth + 2).max(4)));
    }
    section
}

fn description_of(schema: &Value) -> Option<&str> {
    schema["description"].as_str().filter(|text| !text.is_empty())
}

fn description_line(schema: &Value) -> Option<String> {
    Some(format!("{}\n", description_of(schema)?))
}

/// How many enum values a field list shows.
const ENUM_SUMMARY_MAX: usize = 4;

/// The empty string is shown as `""`.
fn enum_values(field: &Value) -> impl Iterator<Item = String> {
    let values = field.get("enum").and_then(Value::as_array).into_iter().flatten();
    values.map(|value| match value {
        Value::String(text) if !text.is_empty() => text.clone(),
        other => other.to_string(),
    })
}

/// All enum values, one per line.
fn enum_section(field: &Value) -> String {
    let lines: String = enum_values(field).map(|value| format!("\n    {value}")).collect();
    if lines.is_empty() { lines } else { format!("ENUM:{lines}") }
}

/// The first few enum values, on one line.
fn enum_summary(field: &Value) -> String {
    let mut first: Vec<_> = enum_values(field).take(ENUM_SUMMARY_MAX + 1).collect();
    if first.len() > ENUM_SUMMARY_MAX {
        first[ENUM_SUMMARY_MAX] = "....".to_owned();
    }
    first.join(", ")
}

/// The schema of a list's items or a map's values.
fn element_schema(schema: &Value) -> Option<&Value> {
    schema
        .get("items")
        .or_else(|| schema.get("additionalProperties").filter(|values| values.is_object()))
}

fn indent(text: &str, depth: usize) -> String {
    let lines: Vec<String> = text.split('\n').map(|line| format!("{:depth$}{line}", "")).collect();
    lines.join("\n")
}

/// Breaks lines at blanks where they grow longer than `width` (mitchellh/go-wordwrap).
fn wrap(text: &str, width: usize) -> String {
    let lines: Vec<String> = text.split('\n').map(|line| wrap_line(line, width)).collect();
    lines.join("\n")
}

fn wrap_line(line: &str, width: usize) -> String {
    let mut wrapped = String::new();
    let mut column = 0;
    for part in line.split_inclusive(' ') {
        let word = part.trim_end_matches(' ');
        let is_blank = word.trim().is_empty();
        // A word that is longer than the width stays whole, on a line of its own.
        if !is_blank && column > 0 && column + word.chars().count() > width {
            wrapped.truncate(wrapped.trim_end_matches(' ').len());
            wrapped.push('\n');
            column = 0;
        }

        wrapped.push_str(part);
        column += part.chars().count();
    }
    wrapped
}
