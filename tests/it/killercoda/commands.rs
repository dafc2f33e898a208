//! `podlab test`, `lint` and `sh --in` with a folder.

use std::process::Command;

use serde_json::Value;

use super::course;
use crate::harness::{podlab, program};

#[test]
fn test_plays_solutions_past_watches_logins_and_editors() {
    let (code, output) = podlab(&course(), "test shop");

    insta::assert_snapshot!(output, @r"
    shop
      ok           set-up: set-up.sh has ended, wait.sh has ended after 3s
      ok           step 1: 2 commands; the check passes
      ok           step 2: 6 commands; the check passes
    1 scenario, 1 ok
    ");
    assert_eq!(code, 0);
}

#[test]
fn test_tells_hidden_errors_missing_solutions_and_lacks_apart() {
    let (code, output) = podlab(&course(), "test needs linux -o json");

    let lines = output.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    let results = lines.map(|line| {
        let problems = line["problems"].as_array().into_iter().flatten();
        let commands: Vec<&str> = problems.map(|it| it["command"].as_str().unwrap()).collect();
        format!("{} {} {commands:?}\n", line["check"], line["result"])
    });
    insta::assert_snapshot!(results.collect::<String>(), @r#"
    "set-up" "errors" ["kubectl -n shop create configmap a"]
    "step 1" "no-solution" []
    "step 2" "by-hand" ["kubectl edit pod till"]
    "step 3" "lacks" ["istioctl analyze"]
    "all" "lacks" []
    "all" "skipped" []
    "#);
    assert_eq!(code, 1);
}

#[test]
fn lint_names_what_a_course_needs() {
    let (code, output) = podlab(&course(), "lint .");

    for expected in [
        "needs/index.json:4:1: warning: the field \"forground\" has no effect; did you mean \"foreground\"?",
        "needs/set-up.sh:3:1: warning: podlab does not know the image acme/till:1",
        "needs/product.sh:1:1: warning: it uses `istioctl`, a product that podlab does not simulate",
        "linux/index.json:1:1: warning: this scenario is for a machine without Kubernetes",
        "3 scenarios, 4 findings",
    ] {
        assert!(output.contains(expected), "no {expected:?} in\n{output}");
    }
    assert_eq!(code, 0);
}

#[test]
fn a_script_begins_at_the_first_step_with_the_assets_in_place() {
    let script = "stat -c %a count.sh; cat /opt/conf/motto.txt; ssh node01 cat /srv/conf/motto.txt; \
                  check 2>&1; kubectl scale deployment shop --replicas=2; check";
    let mut command = Command::new(program());
    let output = command.args(["sh", "--in", "shop", "-c", script]).current_dir(course()).output();

    insta::assert_snapshot!(String::from_utf8(output.unwrap().stdout).unwrap(), @r"
    700
    Always open
    Always open
    shop does not have two Pods
    check: not passed
    deployment.apps/shop scaled
    check: passed
    ");
}
