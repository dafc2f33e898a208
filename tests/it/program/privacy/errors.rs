//! An error quotes no Secret's value, and its report no other private value either.

use std::fs;

use super::{folder_with, has_marker};
use crate::harness::{podlab, slow};

const SECRET: &str = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n";
const PIN: &str = "987654";

/// Returns what the command has printed, and its two reports.
fn failed_run(files: &[(&str, &str)]) -> [String; 3] {
    let folder = folder_with(files);
    let (code, output) = podlab(folder.path(), "run app --report r.html --report r.xml");
    assert!(code == 2 && output.contains("app/"), "{output}");

    let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();
    [output, read("r.html"), read("r.xml")]
}

#[track_caller]
fn assert_no_value(texts: &[String]) {
    for text in texts {
        assert!(!has_marker(text) && !text.contains(PIN), "{text}");
    }
}

#[test]
fn an_error_in_a_secret_does_not_quote_its_value() {
    for data in [
        "stringData: {a: 987654}",
        "stringData: MARKER",
        "stringData:\n  a: *MARKER",
        "stringData:\n  a: !!int MARKER",
        "stringData:\n  a:MARKER",
    ] {
        assert_no_value(&failed_run(&[("app/secret.yaml", &format!("{SECRET}{data}\n"))]));
    }

    // The comma makes the rest of the value a key without a value, which `kubectl apply` drops.
    let folder =
        folder_with(&[("app/secret.yaml", &format!("{SECRET}stringData: {{a: x,MARKER!}}\n"))]);
    let (code, output) = podlab(folder.path(), "run app --report r.html");
    assert_eq!(code, 0, "{output}");
    assert_no_value(&[output, fs::read_to_string(folder.path().join("r.html")).unwrap()]);
}

#[slow]
#[test]
fn the_errors_of_kustomize_and_helm_do_not_quote_a_secret() {
    for source in ["literals: [a=MARKER, b]", "literals: a=MARKER", "envs: [.env]"] {
        let kustomization = format!("secretGenerator: [{{name: db, {source}}}]");
        let env = ("app/.env", "KEY=first line\nMARKER+/second\n");
        assert_no_value(&failed_run(&[("app/kustomization.yaml", &kustomization), env]));
    }

    for data in
        ["stringData: {a: {{ .Values.pin }}}", "data: {a: {{ range .Values.key }}{{ end }} }"]
    {
        let files = [
            ("app/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}"),
            ("app/values.yaml", "pin: 987654\nkey: MARKER\n"),
            ("app/templates/secret.yaml", &format!("{SECRET}{data}\n")),
        ];
        assert_no_value(&failed_run(&files));
        assert_no_value(&[podlab(folder_with(&files).path(), "check app").1]);
    }
}

#[test]
fn the_report_of_an_error_has_no_password_from_a_command_or_a_variable() {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: cache}\nspec:\n  containers:\n  - name: cache\n    image: redis\n";
    for field in ["args: --requirepass MARKER", "env: [{name: PASSWORD, value: 987654}]"] {
        assert_no_value(&failed_run(&[("app/pod.yaml", &format!("{pod}    {field}\n"))])[1..]);
    }
}
