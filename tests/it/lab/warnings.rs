//! Results that pass with a warning, and `run --strict`.

use std::fs;

use super::command::folder_with;
use super::experiments::experiment;
use crate::harness::{podlab, slow};

/// The exit codes without and with `--strict`.
fn exit_codes(command: &str) -> [i32; 2] {
    let spec = format!("timeline: [{{at: 1s, run: ['{command}'], expect: {{requestsLost: 0}}}}]");
    let folder = folder_with("day.yaml", &experiment(&spec));
    ["", " --strict"].map(|flag| {
        let (code, output) = podlab(folder.path(), &format!("run day.yaml --report r.xml{flag}"));
        let report = fs::read_to_string(folder.path().join("r.xml")).expect(&output);
        assert_eq!(report.contains("<failure"), code == 1, "{report}");
        code
    })
}

#[slow]
#[test]
fn a_bad_image_that_fails_no_request_passes_unless_the_run_is_strict() {
    assert_eq!(exit_codes("kubectl set image deployment/web *=nginx:nope"), [0, 1]);
}

#[slow]
#[test]
fn an_unchanged_object_is_a_warning_and_a_selector_without_a_match_is_a_failure() {
    for (command, expected) in [
        ("kubectl label service web a=b", [0, 0]),
        (r#"kubectl patch service web -p "{}""#, [0, 1]),
        ("kubectl set env deployment/web UNSET-", [0, 1]),
        ("kubectl uncordon node-1", [0, 1]),
        ("kubectl delete pod -l app=typo", [1, 1]),
        ("kubectl set env deployment -l app=typo A=b", [1, 1]),
    ] {
        assert_eq!(exit_codes(command), expected, "{command}");
    }
}
