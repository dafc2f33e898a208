//! Faults as words, `SlowNetwork node-1 node-2 200`. The syntax follows from the schema of
//! [`Fault`], so every fault has one.

use std::sync::LazyLock;

use serde_json::{Value, json};

use podlab_cluster::Fault;
use podlab_cluster::fault::target::split_namespace;
use podlab_model::{from_value, suggest};

/// `fault Disconnect node-1` adds a machine to the partition. It is no [`Fault`] of its own, but
/// becomes one when it is called.
pub(super) const DISCONNECT: &str = "Disconnect";
/// `fault Reconnect node-1` takes a machine out of the partition.
pub(super) const RECONNECT: &str = "Reconnect";

pub struct FaultSyntax {
    pub name: String,
    pub about: String,
    /// The required ones first.
    fields: Vec<Field>,
}

struct Field {
    name: String,
    is_required: bool,
    is_number: bool,
    is_list: bool,
}

pub static FAULTS: LazyLock<Vec<FaultSyntax>> = LazyLock::new(|| {
    let schema = schemars::schema_for!(Fault).to_value();
    schema["oneOf"].as_array().into_iter().flatten().map(FaultSyntax::of).collect()
});

impl FaultSyntax {
    fn of(schema: &Value) -> Self {
        let properties = &schema["properties"];
        let required: Vec<&str> =
            schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        let all = properties.as_object().into_iter().flatten().map(|(name, _)| name.as_str());
        let names = required.iter().copied().chain(all.filter(|name| !required.contains(name)));

        let field = |name: &str| {
            let type_ = &properties[name]["type"];
            Field {
                name: name.to_owned(),
                is_required: required.contains(&name),
                is_number: type_ == "integer" || type_[0] == "integer",
                is_list: type_ == "array",
            }
        };

        Self {
            name: properties["kind"]["const"]
                .as_str()
                .expect("faults are tagged by kind")
                .to_owned(),
            about: schema["description"].as_str().unwrap_or_default().replace('\n', " "),
            fields: names.filter(|name| *name != "kind").map(field).collect(),
        }
    }

    /// `StopComponent component [node]`
    #[must_use]
    pub fn usage(&self) -> String {
        self.fields.iter().fold(
            self.name.clone(),
            |usage, Field { name, is_required, is_list, .. }| {
                let dots = if *is_list { "..." } else { "" };
                if *is_required {
                    format!("{usage} {name}{dots}")
                } else {
                    format!("{usage} [{name}{dots}]")
                }
            },
        )
    }

    /// A number goes to the next numeric field, any other word to the next other one.
    fn fill<'w>(&self, words: impl Iterator<Item = &'w str>) -> Value {
        let mut fault = json!({"kind": self.name});
        let has_namespace = self.fields.iter().any(|field| field.name == "namespace");

        for word in words {
            let number = word.parse::<i64>().ok();
            let is_free = |field: &&Field| field.is_list || fault.get(&field.name).is_none();
            let Some(field) = self
                .fields
                .iter()
                .filter(is_free)
                .find(|field| field.is_number == number.is_some())
            else {
                continue;
            };

            let (namespace, name) = split_namespace(word);
            match &mut fault[&field.name] {
                Value::Array(items) => items.push(word.into()),
                slot if field.is_list => *slot = json!([word]),
                // `shop/web-1` fills the namespace too.
                slot if has_namespace && name != word => {
                    *slot = name.into();
                    fault["namespace"] = namespace.into();
                }
                slot => *slot = number.map_or_else(|| word.into(), Value::from),
            }
        }

        fault
    }
}

/// Whether a word is written like a fault, and not like the name of a failure of the lab.
pub(super) fn is_meant(word: &str) -> bool {
    let plain = word.replace('-', "");
    !word.starts_with(|first: char| first.is_ascii_lowercase())
        || FAULTS.iter().any(|known| known.name.eq_ignore_ascii_case(&plain))
}

/// Reads a fault from its words, or from JSON.
pub(super) fn parse(text: &str) -> Result<Fault, String> {
    if text.starts_with('{') {
        return serde_json::from_str(text).map_err(|error| format!("fault: {error}"));
    }

    let mut words = text.split_whitespace();
    let kind =
        words.next().ok_or("fault: name what breaks: NodeDown, DeletePod, StopComponent, …")?;
    let Some(syntax) =
        FAULTS.iter().find(|known| known.name.eq_ignore_ascii_case(&kind.replace('-', "")))
    else {
        let close = suggest::closest(kind, FAULTS.iter().map(|known| known.name.as_str()));
        let hint = close.map_or("`podlab explain faults` lists them".to_owned(), |close| {
            format!("did you mean {close}?")
        });
        return Err(format!("there is no fault `{kind}`; {hint}"));
    };

    from_value(syntax.fill(words)).map_err(|error| {
        format!(
            "fault: {}; write `fault {}`",
            error.message.replace("variant", "name"),
            syntax.usage()
        )
    })
}

/// What a script writes behind `fault`: words where they are unambiguous, else JSON.
#[must_use]
pub fn to_text(fault: &Fault) -> String {
    let fields = json!(fault);
    let syntax = FAULTS
        .iter()
        .find(|known| fields["kind"] == known.name)
        .expect("the schema has every fault");

    let mut words = vec![syntax.name.clone()];
    for field in syntax
        .fields
        .iter()
        .filter(|field| field.name != "namespace" || fields["namespace"] != "default")
    {
        let value = &fields[&field.name];
        let values = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
        words.extend(
            values.iter().filter(|value| !value.is_null()).map(podlab_model::patch::go_print),
        );
    }

    // Words can be ambiguous, so they are used only if they are read back as the same fault.
    Some(words.join(" "))
        .filter(|text| parse(text).as_ref() == Ok(fault))
        .unwrap_or_else(|| fields.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_are_written_as_they_are_read() {
        for text in [
            "Heal",
            "NodeDown pod/db-0",
            "SlowNetwork a b 200",
            "RegistrySlow 5 docker.io",
            "DeletePod app=web",
        ] {
            assert_eq!(to_text(&parse(text).unwrap()), text);
        }
        let fault = parse("kill-container shop/web-1").unwrap();
        assert_eq!(fault.target(), "shop/web-1");
        assert_eq!(parse(&to_text(&fault)), Ok(fault));
        assert_eq!(
            parse("SlowDisk a").unwrap_err(),
            "fault: missing field `millis`; write `fault SlowDisk node millis`"
        );
    }
}
