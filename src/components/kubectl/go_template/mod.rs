//! `-o go-template`: Go's `text/template` over JSON, with kubectl's functions `exists` and
//! `base64decode`.
//!
//! Source: `cli-runtime/pkg/printers/template.go`.

use serde_json::Value as Json;

use podlab_gotemplate::{
    Error, Execution, Functions, MissingKey, Numbers, Parameter, Signature, Templates, Value, text,
};
use podlab_model::json_text;
use podlab_model::patch::go_print;

use crate::failure::Failure;
use crate::kubeconfig::schema;
use crate::session::Session;

/// What kubectl calls the template.
const NAME: &str = "output";

#[derive(Clone, Debug)]
pub struct GoTemplate {
    source: String,
    templates: Templates,
    missing_key: MissingKey,
}

impl GoTemplate {
    pub fn parse(source: &str, allows_missing_keys: bool) -> Result<Self, Failure> {
        let mut templates = Templates::new(NAME);
        templates.parse(NAME, source, &Kubectl).map_err(|error| {
            Failure::client(format!("error parsing template {source}, {error}"))
        })?;

        let missing_key = if allows_missing_keys { MissingKey::Invalid } else { MissingKey::Error };
        Ok(Self { source: source.to_owned(), templates, missing_key })
    }

    /// The output up to the first error, and that error.
    fn execute(&self, value: &Json) -> (String, Option<Error>) {
        let mut output = String::new();
        let data = Value::from_json(value, Numbers::Int64);
        let result = Execution::new(&self.templates, &Kubectl, self.missing_key).execute(
            NAME,
            data,
            &mut output,
        );
        (output, result.err())
    }

    /// The output and the error, for the target in `fuzz/`.
    #[cfg(fuzzing)]
    pub fn output(&self, value: &Json) -> String {
        let (output, error) = self.execute(value);
        output + &error.map(|error| error.to_string()).unwrap_or_default()
    }

    pub fn print(&self, session: &mut Session<'_>, value: &Json) -> Result<(), Failure> {
        let (output, error) = self.execute(value);
        session.out(&String::from_utf8_lossy(&text::to_bytes(&output)));

        let source = &self.source;
        let error = match error {
            None => return Ok(()),
            Some(Error::Limit(limit)) => return Err(Failure::Plain(limit.to_string())),
            Some(error) => error,
        };

        session.line(&format!(
            "Error executing template: {error}. Printing more information for debugging the \
             template:"
        ));
        session.line(&format!(
            "\ttemplate was:\n\t\t{source}\n\traw data was:\n\t\t{}",
            json_text::compact(value).trim_end()
        ));
        session.line(&format!("\tobject given to template engine was:\n\t\t{}\n", go_print(value)));

        Err(Failure::client(format!("error executing template {}: {error}", text::quote(source))))
    }
}

struct Kubectl;

impl Functions for Kubectl {
    fn signature(&self, name: &str) -> Option<Signature> {
        match name {
            "exists" => {
                Some(Signature { parameters: &[Parameter::Any], rest: Some(Parameter::Any) })
            }
            "base64decode" => Some(Signature { parameters: &[Parameter::String], rest: None }),
            _ => None,
        }
    }

    fn call(&self, name: &str, arguments: &[Value], _: &mut Execution<'_>) -> Result<Value, Error> {
        match (name, arguments) {
            ("exists", [value, keys @ ..]) => {
                let found = keys.iter().try_fold(value.clone(), member);
                Ok(found.is_some_and(|found| !found.is_nil()).into())
            }
            (_, [Value::String(encoded)]) => match schema::decode(encoded) {
                Ok(bytes) => Ok(text::from_bytes(&bytes).into()),
                Err(why) => Err(format!("base64 decode failed: {why}").into()),
            },
            _ => unreachable!("the arguments of {name} fit its signature"),
        }
    }
}

fn member(parent: Value, key: &Value) -> Option<Value> {
    match parent {
        Value::Map(map) => map.get(key.as_str()?),
        Value::List(list) => list.items.get(usize::try_from(key.as_integer()?).ok()?).cloned(),
        // A byte has no members, so it matters only that there is one.
        Value::String(string) => {
            let index = usize::try_from(key.as_integer()?).ok()?;
            (index < text::to_bytes(&string).len()).then(|| true.into())
        }
        _ => None,
    }
}
