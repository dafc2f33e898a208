//! The JSON of `run`, `break` and `break --all` keeps its released fields and their figures.
//!
//! The samples in `cases/pinned` contain the fields of 0.7, with one lane of each kind.

use std::path::Path;

use serde_json::Value;

use crate::harness::{podlab, slow};

/// These contain prose or generated names, so only their type is pinned.
const FREE_FIELDS: [&str; 9] =
    ["assumed", "commands", "conclusion", "ending", "moments", "name", "result", "title", "undo"];

fn assert_pinned(sample: &str, arguments: &str) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/lab/cases/pinned");
    let pinned: Value = std::fs::read_to_string(folder.join(sample)).unwrap().parse().unwrap();
    let scratch = tempfile::tempdir().unwrap();
    std::fs::copy(folder.join("shop.yaml"), scratch.path().join("shop.yaml")).unwrap();

    let (code, output) = podlab(scratch.path(), &format!("{arguments} -o json"));
    assert_eq!(code, 0, "{output}");

    let mut differences = Vec::new();
    compare("", &pinned, &output.lines().last().unwrap().parse().unwrap(), true, &mut differences);
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

fn compare(path: &str, pinned: &Value, found: &Value, is_exact: bool, out: &mut Vec<String>) {
    let is_same = match (pinned, found) {
        (Value::Object(fields), Value::Object(found)) => {
            for (name, value) in fields {
                let is_exact = is_exact && !FREE_FIELDS.contains(&name.as_str());
                match found.get(name) {
                    Some(own) => compare(&format!("{path}/{name}"), value, own, is_exact, out),
                    None => out.push(format!("{path}/{name} is missing")),
                }
            }
            true
        }
        (Value::Array(lanes), Value::Array(found)) if path == "/lanes" => {
            for lane in lanes {
                let own = found.iter().find(|own| own["kind"] == lane["kind"]);
                compare(&format!("{path}/{}", lane["kind"]), lane, own.unwrap(), false, out);
            }
            true
        }
        (Value::Array(items), Value::Array(found)) => {
            for (index, (item, own)) in items.iter().zip(found).enumerate() {
                compare(&format!("{path}/{index}"), item, own, is_exact, out);
            }
            !is_exact || items.len() == found.len()
        }
        // A failure may fall between other requests than it did.
        (Value::Number(pinned), Value::Number(found)) => {
            let [pinned, found] = [pinned, found].map(|number| number.as_f64().unwrap());
            let slack = if path.contains("equests") || path.contains("range") { 12.0 } else { 1.0 };
            !is_exact || (pinned - found).abs() <= slack && (pinned == 0.0) == (found == 0.0)
        }
        (Value::String(_), Value::String(_)) | (Value::Bool(_), Value::Bool(_)) => {
            !is_exact || pinned == found
        }
        _ => pinned == found,
    };
    if !is_same {
        out.push(format!("{path} was {pinned}, and is {found}"));
    }
}

#[slow]
#[test]
fn run_keeps_its_fields() {
    assert_pinned("run.json", "run shop.yaml");
}

#[slow]
#[test]
fn break_keeps_its_fields() {
    assert_pinned("break.json", "break no-endpoints --in shop.yaml");
}

#[slow]
#[test]
fn break_all_keeps_its_fields() {
    assert_pinned("all.json", "break --all --in shop.yaml");
}
