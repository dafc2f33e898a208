//! Compares validation errors with those recorded from a real API server.

use podlab_model::yaml;

use super::{cluster, create};

const RECORDED: &str = include_str!("refusals.yaml");

/// The expected errors at the top of a document: each starts with `#!`, and ` |` marks a
/// continuation line.
fn recorded(document: &str) -> Vec<String> {
    let mut errors: Vec<String> = Vec::new();
    for line in document.lines().filter_map(|line| line.strip_prefix("#! ")) {
        match (line.strip_prefix(" |"), errors.last_mut()) {
            (Some(rest), Some(last)) => *last += &format!("\n |{rest}"),
            _ => errors.push(line.to_owned()),
        }
    }
    errors
}

#[test]
fn objects_are_refused_as_by_a_real_api_server() {
    let mut mismatches = String::new();
    for text in RECORDED.split("\n---\n").skip(1) {
        let manifest = yaml::read("refusals.yaml", text).unwrap().remove(0).value;
        let status = create(&mut cluster(), manifest.clone()).unwrap_err();
        let causes = status.details.map(|details| details.causes).unwrap_or_default();
        let actual: Vec<_> =
            causes.iter().map(|cause| format!("{}: {}", cause.field, cause.message)).collect();
        let recorded = recorded(text);
        if actual != recorded {
            let name = &manifest["metadata"]["name"];
            let kind = &manifest["kind"];
            mismatches += &format!(
                "{kind} {name}: {}\n",
                if actual.is_empty() { &status.message } else { "" }
            );
            let only_in = |these: &[String], those: &[String], sign: char| -> String {
                these
                    .iter()
                    .filter(|line| !those.contains(line))
                    .map(|line| format!("{sign} {line}\n"))
                    .collect()
            };
            let lines = only_in(&recorded, &actual, '-') + &only_in(&actual, &recorded, '+');
            // If only the order differs, print all errors.
            let lines = if lines.is_empty() { format!("{}\n", actual.join("\n")) } else { lines };
            mismatches += &lines;
        }
    }
    assert!(mismatches.is_empty(), "recorded -, podlab +\n{mismatches}");
}
