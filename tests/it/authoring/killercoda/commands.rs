//! `podlab test`, `lint` and `sh --in` with a folder.

use serde_json::Value;

use super::course;
use crate::harness::{isolated, podlab, program};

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
        "shop/intro.md:1:33: warning: the picture ./shop.png does not exist",
        "3 scenarios, 5 findings",
    ] {
        assert!(output.contains(expected), "no {expected:?} in\n{output}");
    }
    assert_eq!(code, 0);
}

#[test]
fn a_script_begins_at_the_first_step_with_the_assets_in_place() {
    let script = "stat -c %a count.sh; cat /opt/conf/motto.txt; ssh node01 cat /srv/conf/motto.txt; \
                  check 2>&1; kubectl scale deployment shop --replicas=2; check";
    let mut command = isolated(program());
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

#[test]
fn test_follows_pages_that_are_written_for_people() {
    let steps = [
        // The edit is in a sentence.
        "Edit `a.yaml`, and then:\n\n```bash\nkubectl apply -f a.yaml\n```",
        // The manifest has a placeholder.
        "<details>\n\n```yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: <your-name>}\n```\n</details>",
        // A command of the task stands outside the solution.
        "```bash\ntouch first\n```\n<details>\n\n```bash\nmv first done\n```\n</details>",
        // Output among the commands, and a help text.
        "```\nkubectl create --help\nStatus: Running\n```{{exec}}",
    ];
    let steps = steps.map(|text| {
        serde_json::json!({"text": {"content": text}, "verify": {"content": "test -f done"}})
    });
    let scenario = serde_json::json!({
        "apiVersion": "podlab.dev/v1", "kind": "Scenario", "metadata": {"name": "people"},
        "spec": {
            "title": "People",
            "cluster": {"profile": "killercoda", "nodes": []},
            "pages": {"steps": steps},
        },
    });
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("people.yaml"), scenario.to_string()).unwrap();

    let (code, output) = podlab(folder.path(), "test people.yaml -o json");
    let lines: Vec<Value> =
        output.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let results: Vec<&Value> = lines.iter().map(|line| &line["result"]).collect();
    assert_eq!(results, ["by-hand", "by-hand", "ok", "ok", "by-hand"], "{output}");
    assert!(!output.contains(r#""lacks":true"#), "{output}");
    assert_eq!(code, 0);
}

#[test]
fn a_folder_without_a_scenario_or_a_manifest_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("k8s")).unwrap();

    let (code, output) = podlab(folder.path(), "play k8s");
    assert!(code == 2 && output.contains("k8s: it contains no manifest"), "{output}");
}
