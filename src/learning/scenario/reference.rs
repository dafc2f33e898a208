//! What authors look up. `podlab explain` prints these tables; a test compares
//! `docs/reference/scenarios.md` with them.

use serde::Serialize;

use podlab_cluster::Addon;

use super::command::COMMANDS;
use super::fault_syntax::FAULTS;
use super::goal::{FUNCTIONS, short_fields};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    pub usage: String,
    pub about: String,
}

fn entry(usage: &str, about: &str) -> Entry {
    Entry { usage: usage.to_owned(), about: about.replace('\n', " ") }
}

#[must_use]
pub fn goals() -> Vec<Entry> {
    let plurals = entry(
        "pods('default', 'app=web')",
        "each kind's plural name lists its objects: `deployments('default')`, `nodes()`",
    );
    std::iter::once(plurals)
        .chain(FUNCTIONS.iter().map(|function| entry(function.usage, function.about)))
        .collect()
}

/// The fields that objects have in goals beside those of their YAML.
#[must_use]
pub fn fields() -> Vec<Entry> {
    short_fields().map(|(kind, fields)| entry(kind, &fields.join(", "))).collect()
}

#[must_use]
pub fn faults() -> Vec<Entry> {
    FAULTS.iter().map(|fault| entry(&fault.usage(), &fault.about)).collect()
}

#[must_use]
pub fn commands() -> Vec<Entry> {
    COMMANDS.iter().map(|(usage, about)| entry(usage, about)).collect()
}

#[must_use]
pub fn addons() -> Vec<Entry> {
    let schema = schemars::schema_for!(Addon).to_value();
    let variants = schema["oneOf"].as_array().into_iter().flatten();
    variants
        .filter_map(|addon| Some(entry(addon["const"].as_str()?, addon["description"].as_str()?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::goal::Expression;

    #[test]
    fn the_page_has_every_function_command_fault_and_addon() {
        let page = std::fs::read_to_string(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../../docs/reference/scenarios.md"
        ))
        .unwrap();
        let rows = goals()
            .into_iter()
            .chain(commands())
            .map(|Entry { usage, about }| format!("| `{usage}` | {about} |"));
        let names = FAULTS
            .iter()
            .map(|fault| fault.name.clone())
            .chain(addons().into_iter().map(|addon| addon.usage));
        let missing: Vec<_> = rows
            .chain(names.map(|name| format!("`{name}`")))
            .filter(|text| !page.contains(text))
            .collect();
        assert!(missing.is_empty(), "docs/reference/scenarios.md lacks:\n{}", missing.join("\n"));
    }

    #[test]
    fn the_tables_are_complete_and_their_examples_work() {
        assert_eq!(
            addons().len(),
            Addon::ALL.len(),
            "an add-on lacks its doc comment or its place in Addon::ALL"
        );
        for Entry { usage, about } in faults() {
            assert!(!about.is_empty(), "{usage} lacks its doc comment");
        }
        for Entry { usage, .. } in goals() {
            assert_eq!(Expression::compile(&usage).err(), None, "{usage}");
        }
    }
}
