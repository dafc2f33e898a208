//! Results that pass with a warning, and `run --strict`.

use std::fs;

use super::command::folder_with;
use super::experiments::experiment;
use crate::harness::{podlab, slow};

const EXPECTATION: &str = ", expect: {requestsLost: 0}";

/// The exit codes without and with `--strict`.
fn exit_codes(command: &str, expect: &str) -> [i32; 2] {
    let spec = format!("timeline: [{{at: 1s, run: ['{command}']{expect}}}]");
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
fn a_stuck_rollout_without_expectations_passes_unless_the_run_is_strict() {
    let command = "kubectl set image deployment/web *=nginx:nope";
    assert_eq!(exit_codes(command, ""), [0, 1]);

    let text = experiment(&format!("timeline: [{{at: 1s, run: ['{command}']}}]"));
    let folder = folder_with("day.yaml", &text);
    let codes = ["test", "test --strict"].map(|command| podlab(folder.path(), command).0);
    assert_eq!(codes, [0, 1]);
}

#[slow]
#[test]
fn a_command_that_changes_nothing_meets_no_expectation() {
    for (command, expected) in [
        ("kubectl label service web a=b", [0, 0]),
        (r#"kubectl patch service web -p "{}""#, [1, 1]),
        ("kubectl set env deployment/web UNSET-", [1, 1]),
        ("kubectl uncordon node-1", [1, 1]),
        ("kubectl delete pod -l app=typo", [1, 1]),
        ("kubectl set env deployment -l app=typo A=b", [1, 1]),
    ] {
        assert_eq!(exit_codes(command, EXPECTATION), expected, "{command}");
    }
    assert_eq!(exit_codes("kubectl uncordon node-1", ""), [0, 1]);
}
