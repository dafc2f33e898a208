//! Sizes, ages, tables and `--format`, as both tools print them.

use podlab_engine::SimTime;
use podlab_gotemplate::{
    Error, Execution, Functions, MissingKey, Parameter, Signature, Templates, Value,
};
use podlab_guest_common::format::{format_float, human_duration};
use podlab_machine::guest::{format_time, unix_millis};
use podlab_model::json_text;
use podlab_printers::tabwriter::{Spacing, align};

use crate::tool::{Failure, Tool};

/// A record of this type leaves its empty fields out of JSON.
pub(crate) const SPARSE: &str = "*v1.ImageConfig";

/// Source: docker/go-units, `HumanSizeWithPrecision`.
pub(crate) fn size(bytes: u64, digits: usize) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "kB")];
    let (unit, name) = units.into_iter().find(|(unit, _)| bytes >= *unit).unwrap_or((1, "B"));
    format_float(bytes as f64 / unit as f64, 'g', Some(digits)) + name
}

/// The time from `millis` after 1970 until now.
pub(crate) fn age(millis: i64, now: SimTime) -> String {
    let seconds = (unix_millis(now) - millis) / 1_000;
    human_duration(seconds.try_into().unwrap_or(0))
}

pub(crate) fn rfc3339(millis: i64) -> String {
    format_time(millis, "%Y-%m-%dT%H:%M:%S%.fZ")
}

/// As Go prints a `time.Time`.
pub(crate) fn go_time(millis: i64) -> String {
    format_time(millis, "%Y-%m-%d %H:%M:%S +0000 UTC")
}

/// A text of more than `width` characters keeps `kept` of them, and gets `mark`.
pub(crate) fn cut(text: &str, width: usize, kept: usize, mark: &str) -> String {
    if text.chars().count() <= width {
        return text.to_owned();
    }
    text.chars().take(kept).chain(mark.chars()).collect()
}

/// The first twelve digits of an id.
pub(crate) fn short(id: &str) -> &str {
    let digits = id.trim_prefix("sha256:");
    digits.get(..12).unwrap_or(digits)
}

/// What `images`, `ps` and `history` list.
pub(crate) struct Listing {
    /// The Go type of a row, for errors.
    pub(crate) type_name: &'static str,
    /// The fields of a row, with their headings.
    pub(crate) fields: &'static [(&'static str, &'static str)],
    pub(crate) rows: Vec<Vec<String>>,
}

impl Listing {
    /// `format` is `json`, a template, or `table` and a template.
    pub(crate) fn render(&self, tool: Tool, format: &str) -> Result<String, Failure> {
        if format == "json" && tool == Tool::Podman {
            return Err(Failure::not_modelled("podman's --format json for lists"));
        }
        let table = format.strip_prefix("table");
        let text = if format == "json" { "{{json .}}" } else { table.unwrap_or(format) };
        let text = text.trim_matches(' ').replace("\\t", "\t").replace("\\n", "\n");

        let headings = self.fields.iter().map(|(_, heading)| (*heading).to_owned()).collect();
        let rows = table.map(|_| &headings).into_iter().chain(&self.rows);
        let values: Vec<Value> = rows.map(|row| self.record(row)).collect();
        let lines = execute(&text, values).map_err(|error| {
            if let Some(failure) = missing_field(&error) {
                return failure;
            }
            let step = if matches!(error, Error::Parse { .. }) { "parse" } else { "execute" };
            tool.error(&tool.pick(format!("failed to {step} template: {error}"), error.to_string()))
        })?;

        // Source: the tabwriters of `cli/command/formatter` and of `common/pkg/report`.
        Ok(match (tool, table) {
            (Tool::Docker, None) => lines,
            (Tool::Docker, Some(_)) => align(&lines, Spacing { width_min: 10, padding: 3 }),
            (Tool::Podman, _) => align(&lines, Spacing { width_min: 12, padding: 2 }),
        })
    }

    fn record(&self, row: &[String]) -> Value {
        let names = self.fields.iter().map(|(name, _)| *name);
        let fields = names.zip(row.iter().map(|cell| cell.as_str().into()));
        Value::record(self.type_name, fields.collect(), None)
    }
}

/// podlab has only some of the real fields, so it cannot tell whether one that it lacks is a mistake.
pub(crate) fn missing_field(error: &Error) -> Option<Failure> {
    let text = error.to_string();
    let (name, _) = text.split_once("can't evaluate field ")?.1.split_once(' ')?;
    Some(Failure::not_modelled(&format!("the field {name} is misspelt, or it")))
}

/// Runs a template once for each value, with a newline after each.
pub(crate) fn execute(text: &str, values: Vec<Value>) -> Result<String, Error> {
    let mut templates = Templates::new("");
    templates.parse("", text, &Builtins)?;

    let mut output = String::new();
    let mut execution = Execution::new(&templates, &Builtins, MissingKey::Invalid);
    for value in values {
        execution.execute("", value, &mut output)?;
        output.push('\n');
    }
    Ok(output)
}

pub(crate) fn strings(items: &[String]) -> Value {
    Value::list(items.iter().map(|item| item.as_str().into()).collect())
}

/// Compact, with the fields of records in their order.
pub(crate) fn json(value: &Value) -> String {
    let member = |name: &str, value: &Value| format!("{}:{}", json(&name.into()), json(value));
    match value {
        Value::Missing | Value::Nil => "null".to_owned(),
        Value::Bool(flag) => flag.to_string(),
        Value::Int(number) | Value::Int64(number) => number.to_string(),
        Value::Float(number) => number.to_string(),
        Value::String(text) => json_text::compact(&(**text).into()),
        Value::List(list) => {
            format!("[{}]", list.items.iter().map(json).collect::<Vec<_>>().join(","))
        }
        Value::Map(map) => {
            let members: Vec<_> = map.entries().iter().map(|(key, it)| member(key, it)).collect();
            format!("{{{}}}", members.join(","))
        }
        Value::Record(record) => {
            let mut members = Vec::new();
            for (name, value) in &record.fields {
                // Templates know the field `Id` also by its name in Go.
                let is_alias = *name == "ID" && record.field("Id").is_some();
                if !is_alias && (record.type_name != SPARSE || value.is_true()) {
                    members.push(member(name, value));
                }
            }
            format!("{{{}}}", members.join(","))
        }
    }
}

/// Docker indents by four spaces, and podman by five.
pub(crate) fn indented_json(tool: Tool, value: &Value) -> String {
    let mut text = String::new();
    for line in json_text::indent(&json(value)).lines() {
        let content = line.trim_start();
        let depth = (line.len() - content.len()) / 2;
        text += &format!("{}{content}\n", " ".repeat(depth * tool.pick(4, 5)));
    }
    text
}

/// Source: docker/cli, `templates/templates.go`.
struct Builtins;

impl Functions for Builtins {
    fn signature(&self, name: &str) -> Option<Signature> {
        let parameters: &[Parameter] = match name {
            "json" => &[Parameter::Any],
            "lower" | "upper" => &[Parameter::String],
            "join" => &[Parameter::Any, Parameter::String],
            "split" => &[Parameter::String, Parameter::String],
            _ => return None,
        };
        Some(Signature { parameters, rest: None })
    }

    fn call(&self, name: &str, arguments: &[Value], _: &mut Execution<'_>) -> Result<Value, Error> {
        Ok(match (name, arguments) {
            ("json", [value]) => json(value).into(),
            ("lower", [Value::String(text)]) => text.to_lowercase().into(),
            ("upper", [Value::String(text)]) => text.to_uppercase().into(),
            ("split", [Value::String(text), Value::String(separator)]) => {
                Value::list(text.split(&**separator).map(Value::from).collect())
            }
            ("join", [Value::List(list), Value::String(separator)]) => {
                let items: Vec<&str> = list.items.iter().filter_map(Value::as_str).collect();
                items.join(&**separator).into()
            }
            ("join", [Value::Nil, _]) => "".into(),
            _ => return Err("expected a slice of strings".into()),
        })
    }
}
