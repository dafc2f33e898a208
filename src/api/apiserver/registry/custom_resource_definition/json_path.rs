//! Paths that name a field of a schema: those of selectable fields, and the `fieldPath` of a rule.
//!
//! Source: `ValidFieldPath` in `apiextensions-apiserver/pkg/apiserver/schema/cel`.

use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::custom_schema;

const DELIMITERS: [char; 3] = ['.', '[', ']'];

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Notation {
    /// `.spec.color`.
    Dots,
    /// Also `.labels['example.com/color']`.
    DotsAndBrackets,
}

/// The schema at `path`, or why there is none.
pub(super) fn resolve<'s>(
    path: &str,
    notation: Notation,
    mut schema: &'s JSONSchemaProps,
) -> Result<&'s JSONSchemaProps, String> {
    let mut rest = path;
    while !rest.is_empty() {
        let name;
        (name, rest) = first_step(rest, notation)?;
        schema = custom_schema::field(schema, &name).ok_or("does not refer to a valid field")?;
    }
    Ok(schema)
}

/// The first name, and what follows it.
fn first_step(path: &str, notation: Notation) -> Result<(String, &str), String> {
    match (path.strip_prefix('.'), path.strip_prefix('[')) {
        (Some(""), _) => Err("unexpected end of JSON path".into()),
        (Some(rest), _) => {
            let (name, rest) = rest.split_at(rest.find(DELIMITERS).unwrap_or(rest.len()));
            Ok((name.into(), rest))
        }
        (_, Some(_)) if notation == Notation::Dots => Err("array notation is not allowed".into()),
        (_, Some(rest)) => {
            let quoted = rest.strip_prefix('\'').and_then(|rest| rest.split_once("']"));
            let (name, rest) = quoted.ok_or("expected a single quoted string")?;
            Ok((name.replace("\\'", "'").replace("\\\\", "\\"), rest))
        }
        (None, None) => {
            let word = path.split(DELIMITERS).next().filter(|word| !word.is_empty());
            Err(format!("expected [ or . but got: {}", word.unwrap_or("]")))
        }
    }
}
