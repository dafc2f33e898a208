//! Checks values against `values.schema.json`.
//!
//! **Not modelled:** a `$ref` to another file is refused; `format` and the `unevaluated…` keywords
//! are not checked.
//!
//! Source: the messages of `github.com/santhosh-tekuri/jsonschema` v6. It reports properties in a
//! random order; here they are sorted.

use podlab_engine::SortedMap;
use podlab_model::json_error;
use podlab_model::yaml::number_text;
use serde_json::Value as Json;

use super::metaschema::Draft;
use crate::chart::{Chart, File};
use crate::encoding::{self, Table, items_of, text_of};
use crate::error::{Result, bail, error, not_modelled};
use crate::go_regex;
use crate::limits::{SCHEMA_DEPTH, SCHEMA_STEPS};

/// What helm's errors call the schema.
const ADDRESS: &str = "file:///values.schema.json";

/// Checks the values of a chart and of its subcharts.
pub(crate) fn check_chart(chart: &Chart, values: &Table) -> Result<()> {
    match report(chart, values) {
        report if report.is_empty() => Ok(()),
        report => bail!(
            "values don't meet the specifications of the schema(s) in the following \
             chart(s):\n{report}"
        ),
    }
}

fn report(chart: &Chart, values: &Table) -> String {
    let mut text = String::new();
    if let Some(Err(failure)) = chart.schema.as_ref().map(|schema| check(schema, values)) {
        text = format!("{}:\n{}", chart.name(), failure.message());
    }

    for subchart in &chart.subcharts {
        if let Some(Json::Object(own)) = values.get(subchart.name()) {
            text += &report(subchart, own);
        }
    }
    text
}

pub(crate) fn check(schema: &File, values: &Table) -> Result<()> {
    let root = encoding::read_json(&schema.text())?;
    check_schema(&root)?;

    let problems = problems(&root, &encoding::with_floats(values.clone().into()))?;
    if problems.is_empty() { Ok(()) } else { Err(error(problems)) }
}

fn check_schema(schema: &Json) -> Result<()> {
    let draft = Draft::of(schema);

    // A schema that is too large to be checked itself may still check the values.
    match problems(&draft.metaschema(), schema) {
        Ok(problems) if !problems.is_empty() => bail!(
            "\"{ADDRESS}#\" is not valid against metaschema: jsonschema validation failed with \
             '{}'\n{}",
            draft.address(),
            problems.trim_end()
        ),
        _ => Ok(()),
    }
}

/// A line for each problem of a value.
fn problems(root: &Json, value: &Json) -> Result<String> {
    let mut checker = Checker { root, steps: 0, depth: 0, patterns: SortedMap::new() };
    let mut text = String::new();
    write(&checker.check(root, value, "")?, "", &mut text);
    Ok(text)
}

struct Problem {
    pointer: String,
    message: String,
    causes: Vec<Problem>,
}

fn write(problems: &[Problem], margin: &str, text: &mut String) {
    for Problem { pointer, message, causes } in problems {
        *text += &format!("{margin}- at '{pointer}': {message}\n");
        write(causes, &format!("{margin}  "), text);
    }
}

/// The problems of one value.
struct Findings<'p> {
    pointer: &'p str,
    problems: Vec<Problem>,
}

impl Findings<'_> {
    fn add(&mut self, message: String) {
        self.add_with(message, Vec::new());
    }

    fn add_with(&mut self, message: String, causes: Vec<Problem>) {
        self.problems.push(Problem { pointer: self.pointer.to_owned(), message, causes });
    }

    /// Checks `minNAME` and `maxNAME`.
    fn count(&mut self, schema: &Json, name: &str, count: usize) {
        let count = count as f64;
        self.bound(schema, &format!("min{name}"), count, |count, least| count >= least);
        self.bound(schema, &format!("max{name}"), count, |count, most| count <= most);
    }

    fn number(&mut self, schema: &Json, number: f64) {
        self.bound(schema, "minimum", number, |number, bound| number >= bound);
        self.bound(schema, "maximum", number, |number, bound| number <= bound);
        self.bound(schema, "exclusiveMinimum", number, |number, bound| number > bound);
        self.bound(schema, "exclusiveMaximum", number, |number, bound| number < bound);
        self.bound(schema, "multipleOf", number, |number, unit| {
            (number / unit - (number / unit).round()).abs() < 1e-9
        });

        // In draft 4 these are switches on the plain bounds.
        for (keyword, plain) in [("exclusiveMinimum", "minimum"), ("exclusiveMaximum", "maximum")] {
            if schema[keyword] == true && schema[plain] == number {
                self.add(format!("{keyword}: got {0}, want {0}", grouped(number)));
            }
        }
    }

    /// `matched` are the indexes of the items that fit `contains`; `causes` tell why others do not.
    fn contained(&mut self, schema: &Json, matched: &[String], causes: Vec<Problem>) {
        const RULE: &str = "items required to match contains schema";

        let count = matched.len() as f64;
        let found = match matched {
            [] => "none matched".to_owned(),
            _ => format!("matched {count} items at {}", matched.join(" ")),
        };

        match schema["minContains"].as_f64() {
            Some(least) if count < least => {
                self.add_with(format!("min {least} {RULE}, but {found}"), causes)
            }
            None if matched.is_empty() => {
                self.add_with("no items match contains schema".to_owned(), causes)
            }
            _ => {}
        }
        if let Some(most) = schema["maxContains"].as_f64().filter(|most| count > *most) {
            self.add(format!("max {most} {RULE}, but {found}"));
        }
    }

    fn bound(&mut self, schema: &Json, keyword: &str, number: f64, holds: fn(f64, f64) -> bool) {
        if let Some(bound) = schema[keyword].as_f64().filter(|bound| !holds(number, *bound)) {
            self.add(format!("{keyword}: got {}, want {}", grouped(number), grouped(bound)));
        }
    }
}

struct Checker<'s> {
    root: &'s Json,
    steps: usize,
    depth: usize,
    patterns: SortedMap<String, regex::Regex>,
}

impl Checker<'_> {
    fn check(&mut self, schema: &Json, value: &Json, pointer: &str) -> Result<Vec<Problem>> {
        self.steps += 1;
        self.depth += 1;
        if self.steps > SCHEMA_STEPS || self.depth > SCHEMA_DEPTH {
            bail!("podlab: a schema may take {SCHEMA_STEPS} steps, nested {SCHEMA_DEPTH} deep\n");
        }

        let mut findings = Findings { pointer, problems: Vec::new() };
        match first_mismatch(schema, value) {
            Some(message) => findings.add(message),
            None => {
                self.reference(schema, value, &mut findings)?;
                self.by_type(schema, value, &mut findings)?;
                self.combinations(schema, value, &mut findings)?;
            }
        }

        self.depth -= 1;
        Ok(findings.problems)
    }

    /// Checks against a part of the schema. Several problems are grouped into one.
    fn nested(&mut self, schema: &Json, value: &Json, pointer: &str) -> Result<Option<Problem>> {
        if schema.is_null() {
            return Ok(None);
        }

        let mut causes = self.check(schema, value, pointer)?;
        Ok(if causes.len() > 1 {
            Some(Problem {
                pointer: pointer.to_owned(),
                message: "validation failed".to_owned(),
                causes,
            })
        } else {
            causes.pop()
        })
    }

    fn reference(
        &mut self,
        schema: &Json,
        value: &Json,
        findings: &mut Findings<'_>,
    ) -> Result<()> {
        let Some(reference) = schema["$ref"].as_str() else { return Ok(()) };
        let Some(pointer) = reference.strip_prefix('#') else {
            return Err(not_modelled(&format!("the schema at {reference}")));
        };
        let pointer = percent_encoding::percent_decode_str(pointer).decode_utf8_lossy();
        let Some(target) = self.root.pointer(&pointer) else {
            bail!("json-pointer in \"{ADDRESS}{reference}\" not found")
        };

        findings.problems.extend(self.nested(target, value, findings.pointer)?);
        Ok(())
    }

    fn matches(&mut self, pattern: &str, text: &str) -> Result<bool> {
        if !self.patterns.contains_key(pattern) {
            self.steps += SCHEMA_STEPS / 1000;
            self.patterns.insert(pattern.to_owned(), go_regex::compile(pattern).map_err(error)?);
        }
        Ok(self.patterns.get(pattern).is_some_and(|regex| regex.is_match(text)))
    }

    fn by_type(&mut self, schema: &Json, value: &Json, findings: &mut Findings<'_>) -> Result<()> {
        match value {
            Json::Object(table) => {
                self.object(schema, table, findings)?;
                self.dependencies(schema, value, findings)?;
            }
            Json::Array(items) => self.array(schema, items, findings)?,
            Json::String(text) => {
                findings.count(schema, "Length", text.chars().count());
                if let Some(pattern) = schema["pattern"].as_str()
                    && !self.matches(pattern, text)?
                {
                    findings.add(format!(
                        "{} does not match pattern {}",
                        shown(value),
                        shown(&schema["pattern"])
                    ));
                }
            }
            Json::Number(number) => {
                findings.number(schema, number.as_f64().expect("numbers were read as floats"));
            }
            Json::Null | Json::Bool(_) => {}
        }
        Ok(())
    }

    fn object(&mut self, schema: &Json, table: &Table, findings: &mut Findings<'_>) -> Result<()> {
        findings.count(schema, "Properties", table.len());
        let missing: Vec<String> = items_of(&schema["required"])
            .iter()
            .filter(|name| !table.contains_key(text_of(name)))
            .map(shown)
            .collect();
        if !missing.is_empty() {
            findings.add(format!(
                "missing {} {}",
                if missing.len() == 1 { "property" } else { "properties" },
                missing.join(", ")
            ));
        }

        let mut additional = Vec::new();
        for (key, value) in table {
            let pointer =
                format!("{}/{}", findings.pointer, key.replace('~', "~0").replace('/', "~1"));
            let mut parts: Vec<&Json> = schema["properties"].get(key).into_iter().collect();
            for (pattern, part) in schema["patternProperties"].as_object().into_iter().flatten() {
                if self.matches(pattern, key)? {
                    parts.push(part);
                }
            }

            match &schema["additionalProperties"] {
                _ if !parts.is_empty() => {}
                Json::Bool(false) => additional.push(format!("'{key}'")),
                part => parts.push(part),
            }
            for part in parts {
                findings.problems.extend(self.nested(part, value, &pointer)?);
            }

            if let Some(cause) = self.nested(&schema["propertyNames"], &key.as_str().into(), "")? {
                findings.add_with(format!("invalid propertyName '{key}'"), vec![cause]);
            }
        }

        if !additional.is_empty() {
            findings.add(format!("additional properties {} not allowed", additional.join(", ")));
        }
        Ok(())
    }

    /// Checks what one property asks of the whole object: other properties, or a schema.
    fn dependencies(
        &mut self,
        schema: &Json,
        object: &Json,
        findings: &mut Findings<'_>,
    ) -> Result<()> {
        let keywords = ["dependencies", "dependentRequired", "dependentSchemas"];
        let rules =
            keywords.into_iter().filter_map(|keyword| schema[keyword].as_object()).flatten();

        for (key, rule) in rules.filter(|(key, _)| object.get(key).is_some()) {
            let Json::Array(names) = rule else {
                findings.problems.extend(self.nested(rule, object, findings.pointer)?);
                continue;
            };

            let lacking = names.iter().filter(|name| object.get(text_of(name)).is_none());
            let lacking = lacking.map(shown).collect::<Vec<_>>().join(", ");
            if !lacking.is_empty() {
                findings.add(format!("properties {lacking} required, if '{key}' exists"));
            }
        }
        Ok(())
    }

    fn array(&mut self, schema: &Json, items: &[Json], findings: &mut Findings<'_>) -> Result<()> {
        findings.count(schema, "Items", items.len());
        if schema["uniqueItems"] == true {
            let mut seen = SortedMap::new();
            let twice = items
                .iter()
                .enumerate()
                .find_map(|(index, item)| Some((seen.insert(item.to_string(), index)?, index)));
            if let Some((first, second)) = twice {
                findings.add(format!("items at {first} and {second} are equal"));
            }
        }

        let mut contained = Vec::new();
        let mut causes = Vec::new();
        for (index, item) in items.iter().enumerate() {
            let pointer = format!("{}/{index}", findings.pointer);
            let part = match &schema["items"] {
                Json::Array(parts) => parts.get(index).unwrap_or(&schema["additionalItems"]),
                part => schema["prefixItems"].get(index).unwrap_or(part),
            };
            findings.problems.extend(self.nested(part, item, &pointer)?);
            match self.nested(&schema["contains"], item, &pointer)? {
                Some(cause) => causes.push(cause),
                None => contained.push(index.to_string()),
            }
        }

        if !schema["contains"].is_null() {
            findings.contained(schema, &contained, causes);
        }
        Ok(())
    }

    fn combinations(
        &mut self,
        schema: &Json,
        value: &Json,
        findings: &mut Findings<'_>,
    ) -> Result<()> {
        let pointer = findings.pointer;
        if !schema["not"].is_null() && self.nested(&schema["not"], value, pointer)?.is_none() {
            findings.add("'not' failed".to_owned());
        }

        for keyword in ["allOf", "anyOf", "oneOf"] {
            let mut matched = Vec::new();
            let mut causes = Vec::new();
            for (index, part) in items_of(&schema[keyword]).iter().enumerate() {
                match self.nested(part, value, pointer)? {
                    Some(cause) => causes.push(cause),
                    None => matched.push(index),
                }
            }

            match (keyword, matched.as_slice()) {
                ("oneOf", [first, second, ..]) => {
                    findings.add(format!("'oneOf' failed, subschemas {first}, {second} matched"))
                }
                _ if causes.is_empty() => {}
                ("oneOf", []) => {
                    findings.add_with("'oneOf' failed, none matched".to_owned(), causes)
                }
                ("allOf", _) | ("anyOf", []) => {
                    findings.add_with(format!("'{keyword}' failed"), causes)
                }
                _ => {}
            }
        }

        if !schema["if"].is_null() {
            let branch =
                if self.nested(&schema["if"], value, pointer)?.is_none() { "then" } else { "else" };
            findings.problems.extend(self.nested(&schema[branch], value, pointer)?);
        }
        Ok(())
    }
}

/// The checks after whose failure no other is made.
fn first_mismatch(schema: &Json, value: &Json) -> Option<String> {
    const TYPES: [&str; 7] = ["null", "boolean", "number", "integer", "string", "array", "object"];

    if *schema == false {
        return Some("false schema".to_owned());
    }

    let found = if value.is_boolean() { "boolean" } else { json_error::type_name(value) };
    let is_whole = value.as_f64().is_some_and(|number| number.fract() == 0.0);
    let wanted: Vec<&str> = TYPES
        .into_iter()
        .filter(|name| {
            schema["type"] == *name || items_of(&schema["type"]).iter().any(|given| given == name)
        })
        .collect();
    let fits = wanted.contains(&found) || is_whole && wanted.contains(&"integer");
    if !wanted.is_empty() && !fits {
        return Some(format!("got {found}, want {}", wanted.join(" or ")));
    }

    match schema.get("const").map_or(items_of(&schema["enum"]), std::slice::from_ref) {
        allowed if allowed.is_empty() || allowed.contains(value) => None,
        [only] => Some(format!("value must be {}", shown(only))),
        allowed => Some(format!(
            "value must be one of {}",
            allowed.iter().map(shown).collect::<Vec<_>>().join(", ")
        )),
    }
}

fn shown(value: &Json) -> String {
    match value {
        Json::String(text) => format!("'{}'", text.replace('\\', "\\\\")),
        Json::Number(number) => number_text(number),
        Json::Null => "<nil>".to_owned(),
        other => other.to_string(),
    }
}

/// `65,535`.
fn grouped(number: f64) -> String {
    let mut text = number.to_string();
    let mut end = text.find('.').unwrap_or(text.len());
    while end > 3 + usize::from(number < 0.0) {
        end -= 3;
        text.insert(end, ',');
    }
    text
}
